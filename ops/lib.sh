# Shared by the scripts of ops/ and cluster/: what a fresh Debian machine lacks, and one way to build.
# Sourced, not run. The caller has set `set -euo pipefail`.

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
source "$root/ops/cache.sh"
cd "$root"
# A crashing child must end, not stop to draw a backtrace.
export SWIFT_BACKTRACE=enable=no

say() { printf '%s\n' "$*" >&2; }

# The toolchain is the one thing we do not install: it is 2 GB and the operator's choice where it lies.
need_toolchain() {
    if ! command -v swift >/dev/null 2>&1; then
        say "No Swift toolchain on PATH. Install Swift 6.3 or newer for this system from https://www.swift.org/install/linux/"
        say "and put its usr/bin on PATH; then run this command again."
        exit 69
    fi
    local version
    version=$(swift --version 2>&1 | sed -n 's/.*Swift version \([0-9.]*\).*/\1/p')
    if [ -n "$version" ] && ! printf '6.3\n%s\n' "$version" | sort -CV; then
        say "Esep needs Swift 6.3 or newer, but PATH has Swift $version. Nothing was built."
        say "Install a newer toolchain from https://www.swift.org/install/linux/, then run this command again."
        exit 69
    fi
}

# Prints `installed`, `absent` or `unfinished`. An interrupted installation leaves commands on PATH that do not work.
package_state() { # PACKAGE
    case $(dpkg-query -W -f='${db:Status-Status}\n' "$1" 2>/dev/null | head -n 1) in
    installed) echo installed ;;
    '' | not-installed | config-files) echo absent ;;
    *) echo unfinished ;;
    esac
}

# Installs packages of Debian, and finishes an interrupted installation first. The options are those of apt-get.
install_packages() { # [OPTION…] PACKAGE…
    local as_root=(env DEBIAN_FRONTEND=noninteractive) repair=(true)
    if [ "$(id -u)" != 0 ]; then as_root=(sudo "${as_root[@]}"); fi
    say "installing $*"
    # dpkg cannot configure a package whose dependencies were never unpacked. apt-get then fetches them.
    "${as_root[@]}" dpkg --configure --pending >/dev/null 2>&1 || true
    if [ -n "$(dpkg --audit 2>/dev/null)" ]; then
        repair=("${as_root[@]}" apt-get install -y -qq --fix-broken --no-remove --no-install-recommends)
    fi
    if ! { "${as_root[@]}" apt-get update -qq && "${repair[@]}" &&
        "${as_root[@]}" apt-get install -y -qq "$@"; } >/dev/null; then
        say "could not install $*: run 'apt-get install $*' as root, then this command again."
        exit 69
    fi
}

# Installs the packages unless dpkg has installed all of them.
need_packages() { # [OPTION…] PACKAGE…
    local word
    for word in "$@"; do
        if [[ $word != -* ]] && [ "$(package_state "$word")" != installed ]; then
            install_packages "$@"
            return
        fi
    done
}

# The C libraries that the program links: SQLite and LZ4 for the stores, zlib for workbooks.
need_libraries() { need_packages libsqlite3-dev liblz4-dev zlib1g-dev; }

# Installs missing commands. Each comes from the package of its name, or from the one that follows it. A command from
# another source counts, too.
need_tools() { # COMMAND[=PACKAGE]…
    local tool missing=()
    for tool in "$@"; do
        if ! command -v "${tool%%=*}" >/dev/null 2>&1 || [ "$(package_state "${tool#*=}")" = unfinished ]; then
            missing+=("${tool#*=}")
        fi
    done
    if [ ${#missing[@]} -gt 0 ]; then install_packages "${missing[@]}"; fi
}

# Puts nginx on PATH. Debian's package is only unpacked, because its installation starts a server on port 80.
need_nginx() {
    local folder=$workspace/.build/nginx
    export PATH=$PATH:/usr/sbin:$folder/usr/sbin
    if command -v nginx >/dev/null; then return; fi
    # This also fetches the lists of packages.
    install_packages libpcre2-8-0 openssl
    mkdir -p "$folder"
    if ! (cd "$folder" && apt-get download -qq nginx && dpkg-deb -x nginx_*.deb . && nginx -v) >&2; then
        say "could not unpack nginx: run 'apt-get install nginx' as root, then this command again."
        exit 69
    fi
}

# Runs a command. If TEST_CLOCK names a moment in the words of `date -d`, the clocks of the command and its children
# show that moment at the start of the run, and go on from there. Clocks that measure durations stay unchanged.
# Builds and installations stay outside, because they compare the clock with their files.
with_test_clock() { # COMMAND…
    if [ -z "${TEST_CLOCK:-}" ]; then
        "$@"
        return
    fi
    need_tools faketime
    local library=$root/.build/test-clock/steady.so
    if [ ! "$library" -nt Tests/Support/Shims/steady.c ]; then
        mkdir -p "${library%/*}"
        clang -shared -fPIC -o "$library" Tests/Support/Shims/steady.c -ldl || return
    fi
    LD_PRELOAD=$library faketime -m --exclude-monotonic -f "$TEST_CLOCK_OFFSET" "$@"
}
if [ -n "${TEST_CLOCK:-}" ] && [ -z "${TEST_CLOCK_OFFSET:-}" ]; then
    TEST_CLOCK_OFFSET=$(date -d "$TEST_CLOCK" +%s)
    TEST_CLOCK_OFFSET=$(printf '%+d' $((TEST_CLOCK_OFFSET - $(date +%s))))
    export TEST_CLOCK_OFFSET
fi

# Installs packages of PyPI in a virtual environment of their own, whose folder is then $venv.
need_python() { # NAME "MODULE, …" PACKAGE==VERSION…
    lock_workspace
    venv=$workspace/.build/$1
    if grep -sqxFe "${*:3}" "$venv/installed" && "$venv/bin/python" -c "import $2" 2>/dev/null; then return; fi
    say "installing ${*:3} from PyPI"
    rm -rf "$venv"
    python3 -c 'import ensurepip' 2>/dev/null || need_packages python3-venv
    # No time limit: a slow machine must not skip a check, and pip itself gives up on a silent server.
    if ! { python3 -m venv "$venv" && "$venv/bin/pip" install --quiet --disable-pip-version-check "${@:3}"; } >&2; then
        rm -rf "$venv"
        say "could not install ${*:3}: this needs python3 with venv (apt-get install python3-venv) and PyPI."
        exit 69
    fi
    printf '%s\n' "${*:3}" >"$venv/installed"
}

need_ansible() { need_python ansible 'ansible, ansiblelint' 'ansible-core==2.19.15' 'ansible-lint==26.11.0'; }

# Sets $release and $mirror for debootstrap. A tree has the release of this machine, because a package is built for its
# libraries.
find_mirror() {
    release=$(. /etc/os-release && printf '%s' "$VERSION_CODENAME")
    mirror=$(apt-get indextargets --format '$(CODENAME) $(REPO_URI)' 'Created-By: Packages' |
        sed -n "s/^$release //p" | head -n 1)
    if [ -z "$mirror" ]; then
        say "apt knows no mirror of $release. Name one in /etc/apt/sources.list and run apt-get update, then this command."
        exit 69
    fi
}

# Prints the name and the version of each Swift library in a file of SwiftPM.
versions_in() { sed -n 's/^ *"\(identity\|version\)" : "\(.*\)",\{0,1\}$/\2/p' "$1" | paste -d ' ' - -; }

# Names each library whose version in FILE differs from ops/libraries.json. Fails if there is one.
same_versions() { # FILE
    diff --unchanged-line-format='' --old-line-format='expected: %L' --new-line-format='found:    %L' \
        <(versions_in ops/libraries.json) <(versions_in "$1") >&2
}

# Has SwiftPM use the versions of ops/libraries.json instead of the newest ones of the day. The file names no commits,
# because those of mirrors can differ. SwiftPM adds them to its copy, Package.resolved.
# Only a program for use must contain exactly these versions. Other builds go on after the message.
need_versions() (
    cd "$workspace" || return
    if ! same_versions Package.resolved 2>/dev/null; then
        cp ops/libraries.json Package.resolved
    elif [ Package.resolved -nt Package.swift ]; then
        return
    fi
    say "fetching the libraries"
    mkdir -p .build
    if ! swift package resolve 2>&1 | tee .build/resolve.log | report_until_end say "  still fetching"; then
        cat .build/resolve.log >&2
        # Builds for tests then take the newest versions.
        rm -f Package.resolved
        return 1
    fi
    if ! same_versions Package.resolved; then
        say "These libraries differ from ops/libraries.json. Tests/README.md says how to change their versions."
        return 1
    fi
    touch Package.resolved
)

clock() { printf '%d:%02d' $((SECONDS / 60)) $((SECONDS % 60)); }

# Reads standard input to its end, and runs a command every 30 seconds meanwhile.
report_until_end() { # COMMAND…
    local status
    while true; do
        status=0
        timeout --foreground 30 cat >/dev/null || status=$?
        if [ $status -ne 124 ]; then return; fi
        "$@" || true
    done
}

# Counts modules, because SwiftPM's own counter gives a small C file the weight of a whole module.
build_progress() { # SCRATCH PRODUCT
    local all modules files
    all=$(grep -s -m 1 -A 2 -F "/$2.product/Objects.LinkFileList\":" "$1/release.yaml" | tr , '\n' |
        sed -n 's|\.build/[^/]*\.swift\.o.*||p' | sort -u | wc -l)
    if [ "$all" -eq 0 ]; then say "  $(clock)  preparing the libraries"; return; fi
    modules=$(sed -n 's/.* Compiling \([^ ]*\) .*\.swift$/\1/p' "$1/build.log" | sort -u | wc -l)
    files=$(grep -cE ' Compiling .*\.(c|cc|S)$' "$1/build.log")
    say "  $(clock)  compiled $modules of at most $((modules > all ? modules : all)) Swift modules, and $files C files"
}

# Runs `swift build` with its output in SCRATCH/build.log, which is shown if the build fails.
logged_build() { # SCRATCH PRODUCT, ARGUMENTS of swift build
    local log=$1/build.log
    mkdir -p "$1"
    # Huge pages save the compiler 7 % of its time.
    if ! (cd "$workspace" && GLIBC_TUNABLES=glibc.malloc.hugetlb=1 swift build --scratch-path "$1" "${@:3}") 2>&1 |
        with_checkout_paths | tee "$log" | report_until_end build_progress "$1" "$2"; then
        grep -vE '^\[[0-9]+/[0-9]+\] ' "$log" | tail -n 200 >&2 || true
        say "The build has failed. The compiler's whole output is in $log."
        return 1
    fi
}

# For use: everything is optimised. The program contains the Swift runtime and no symbols, so the same file is tested,
# drilled and packed.
optimised=(-c release --static-swift-stdlib --disable-index-store -debug-info-format none -Xswiftc -num-threads
    -Xswiftc 2 -Xlinker -s)

build_program() {
    update_workspace || return
    if ! need_versions; then say "No program was built."; return 1; fi
    logged_build "$workspace/.build" esep "${optimised[@]}" --product esep "$@"
}

esep_program() {
    printf '%s/esep' "$(swift build --package-path "$workspace" "${optimised[@]}" --show-bin-path)"
}

# Prints the optimised program: ESEP_PROGRAM if it is set, else a new build.
optimised_program() {
    if [ -z "${ESEP_PROGRAM:-}" ]; then
        say "building (optimised)"
        build_program >&2 || return
        ESEP_PROGRAM=$(esep_program)
    fi
    printf '%s' "$ESEP_PROGRAM"
}

# For tests and the demo. The release configuration compiles each module in one job and leaves out the libraries' debug
# checks; `-Onone` keeps assertions. C stays optimised. The tests' entry point is XCTMain.swift, so no index is
# needed. Plain `swift build` has other flags, and would discard this build if they shared a folder.
quick_scratch=$workspace/.build-quick
quick=(-c release --disable-index-store -debug-info-format none -Xswiftc -Onone -Xswiftc -enable-testing
    -Xswiftc -no-emit-module-separately-wmo -Xswiftc -Xfrontend -Xswiftc -disable-llvm-verify
    -Xswiftc -Xfrontend -Xswiftc -sil-verify-none)

# Sets $header_flags to a precompiled header of the C++ standard library, which each file of BoringSSL would parse
# again. Without one, the build only takes longer. It changes the object of `bio/file.cc`, so a release does not use it.
precompile_header() { # SCRATCH
    local clang compile source=$1/std.hpp header=$1/std.pch
    header_flags=()
    if [ -n "${CC:-}" ]; then return; fi
    clang=$(dirname "$(readlink -f "$(command -v swift)")")/clang
    compile=("$clang" -O2 -fblocks -fPIC -std=c++17)
    # The compiler refuses a header after a change of the toolchain or of the system's headers. For an empty file,
    # it checks those only on request.
    if ! "${compile[@]}" -Xclang -fmodules-validate-system-headers -include-pch "$header" -fsyntax-only \
        -x c++ /dev/null 2>/dev/null; then
        mkdir -p "$1"
        printf '#include <%s>\n' algorithm array atomic bitset functional limits memory optional string_view utility \
            variant >"$source"
        "${compile[@]}" -fpch-instantiate-templates -x c++-header "$source" -o "$header" 2>/dev/null || return 0
    fi
    header_flags=(-Xcxx -include-pch -Xcxx "$header")
}

build_quick() { # SCRATCH PRODUCT, ARGUMENTS of swift build
    update_workspace || return
    need_versions || true
    precompile_header "$1"
    logged_build "$1" "$2" "${quick[@]}" "${header_flags[@]}" "${@:3}"
}

# Builds for our own checks: warnings are errors, and the modules that tests keep busy are optimised (Package.swift).
build_checked() { # PRODUCT, ARGUMENTS of swift build
    lock_workspace
    mkdir -p "$quick_scratch"
    touch "$quick_scratch/checked"
    ESEP_CHECKS=1 build_quick "$quick_scratch" "$@"
}

build_tests() { build_checked esepPackageTests --build-tests --explicit-target-dependency-import-check error "$@"; }

# Builds some test modules with their imports. `build_tests` then compiles only the others.
build_test_modules() { # MODULE…
    ESEP_TESTS="$*" build_checked esepPackageTests --product esepPackageTests \
        --explicit-target-dependency-import-check error
}

# Uses the settings of the tests if they have been built, so that neither build discards the other.
build_quick_program() {
    lock_workspace
    if [ -e "$quick_scratch/checked" ]; then
        build_checked esep --product esep
    else
        build_quick "$quick_scratch" esep --product esep
    fi
}

quick_folder() { printf '%s\n' "$quick_scratch/release"; }

# For the loop of editing and testing. Without whole modules the first build is slower, but after a change the compiler
# translates only the files that depend on it. Other flags need another folder, or each build would undo the other.
loop_folder=$workspace/.build-loop
loop=(--package-path "$workspace" --scratch-path "$loop_folder" --disable-index-store -debug-info-format none
    -Xcc -O2 -Xswiftc -use-ld=lld)

# Builds the named test modules with their imports, and the program if one of them starts it.
build_loop() { # MODULE…
    update_workspace || return
    need_versions || true
    local module products=(esepPackageTests)
    for module in "$@"; do
        if grep -rqE '\bProgram\.(run|start|path)\b' "Tests/${module}Tests"; then products=(esep esepPackageTests); fi
    done
    precompile_header "$loop_folder"
    for product in "${products[@]}"; do
        ESEP_CHECKS=1 ESEP_TESTS="$*" swift build "${loop[@]}" "${header_flags[@]}" \
            --explicit-target-dependency-import-check error --product "$product" 2>&1 | with_checkout_paths || return
    done
}

# Prints the path of the simulator.
# Inside `$(…)` bash does not end at an error. Without `|| return`, a failed build would run the simulator before it.
quick_simulate() {
    build_checked simulate --product simulate || return
    printf '%s/simulate' "$(quick_folder)"
}

# The simulator for long runs. It shares the optimised modules and libraries of the released program.
optimised_simulate() {
    update_workspace || return
    need_versions || true
    logged_build "$workspace/.build" simulate "${optimised[@]}" --product simulate || return
    printf '%s/simulate' "$(swift build --package-path "$workspace" "${optimised[@]}" --show-bin-path)"
}

# Builds products from a copy of the sources with the planted bugs in it, and prints their folder. The copy has only
# the test modules that the direct tests are in.
build_planted() { # PRODUCT…
    local copy=$workspace/.build-planted modules product
    lock_workspace
    Tests/Planted/plant "$copy/package" >&2 || return
    if ! same_versions "$copy/package/Package.resolved" 2>/dev/null; then
        cp ops/libraries.json "$copy/package/Package.resolved"
    fi
    modules=$(sed -nE 's/^\w+ (\w+)Tests\..*/\1/p' Tests/Seeds/planted-unfound.txt | sort -u | paste -sd ' ')
    for product in "$@"; do
        ESEP_CHECKS=1 ESEP_TESTS=$modules build_quick "$copy/build" "$product" --package-path "$copy/package" \
            --product "$product" || return
    done
    printf '%s/build/release' "$copy"
}
