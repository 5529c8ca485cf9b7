# shellcheck shell=bash disable=SC2154 # ops/gate sets records, record and product.
# The parts of the release gate: the files on which each one depends beside the product, and its command.

product_checksum() {
    { checksum Package.swift Sources ':!*.md' ops/libraries.json ops/lib.sh && swiftc --version 2>&1; } |
        sha256sum | cut -c 1-20
}

# Prints the variables that change what the tests do.
changed_settings() {
    local name found=()
    for name in $(compgen -e | sort); do
        case $name in
        ESEP_CACHE | ESEP_CHECKOUT | ESEP_RUN) ;;
        ESEP_PROGRAM | OLD_PROGRAM)
            if [ -n "${!name}" ]; then found+=("$name=sha256:$(sha256sum <"${!name}" | cut -c 1-20)") || return; fi
            ;;
        ESEP_* | *MINUTES | *CARDS | *_SEEDS | *_REWRITE | SIMULATION_BASE | SYSTEM_BASE | OLD_LEVEL | ROUNDS | \
            SECONDS_MOST | TEST_CLOCK) found+=("$name=${!name}") ;;
        esac
    done
    echo "${found[*]}"
}

# Runs a command with the release binary. For new sources, its build starts from nothing.
with_release() { # COMMAND…
    local program=$records/release-$product/esep
    if [ -z "${ESEP_PROGRAM:-}" ] && [ ! -e "$program" ]; then
        need_toolchain
        need_libraries
        if [ ! -d "${program%/*}" ]; then rm -rf "$records"/release-* "$workspace"/.build/*-linux-*/release; fi
        mkdir -p "${program%/*}"
        say "building (optimised)"
        build_program
        cp "$(esep_program)" "$program.new"
        [ "$product" = "$(product_checksum)" ]
        mv "$program.new" "$program"
    fi
    export ESEP_PROGRAM=${ESEP_PROGRAM:-$program}
    "$@"
}

# Runs Swift tests in their long form. Batches that have passed do not run again.
long_tests() { # PATTERN
    need_toolchain
    need_libraries
    need_tools curl jq openssl python3 rsync sqlite3 xz=xz-utils
    python3 -c 'import cryptography' 2>/dev/null || need_packages python3-cryptography
    build_tests
    mkdir -p "$record-logs"
    with_test_clock env ESEP_LONG=1 ESEP_INSECURE_TEST_KEYS=1 python3 -uB Tests/Support/runner.py run "$record-logs" \
        "$(quick_folder)/esepPackageTests.xctest" --filter "$1" --passed "$record.tests" --strict
}

process_tests() {
    need_tools btrfs=btrfs-progs etcd=etcd-server etcdctl=etcd-client h2load=nghttp2-client wrk pg_ctlcluster=postgresql
    with_release long_tests '^ProcessTests\.'
}

define_swift_parts() {
    local folder module inputs
    local shared='Tests/Support Tests/Seeds Tests/Samples Tests/Persons Tests/Released'
    for folder in Tests/*Tests; do
        module=${folder#Tests/}
        inputs="$folder $shared"
        case $module in
        ProcessTests) continue ;;
        TidyTests) inputs=. ;;
        LawTests) inputs+=' ops/docs *Tests.swift' ;;
        PagesTests) inputs+=' ops/docs Tests/Browser/browser/places.py' ;;
        *) if grep -rq '"ops/' "$folder"; then inputs+=' ops'; fi ;;
        esac
        part "sweeps/${module%Tests}" "$inputs" "SHEET_CARDS=${SHEET_CARDS:-3000} long_tests '^$module\\.'"
    done
    part processes "Tests/ProcessTests $shared Tests/Archive ops *.md cluster/*.sh cluster/one-time-code" process_tests
    part planted "Tests/Planted Tests/*Tests/* $shared ops/test" 'ops/test --full planted'
}

define_interop_parts() {
    local name scenarios shared='Tests/Interop/nodes.py Tests/Interop/proxy.py ops/docs/operating/security.md'
    for name in schemas api; do
        part "interop/$name" "Tests/Interop/$name* $shared" "with_release Tests/Interop/$name --built"
    done
    part interop/clickhouse "Tests/Interop/clickhouse* $shared" 'with_release Tests/Interop/clickhouse'
    part interop/agency "Tests/Interop/agency Tests/Interop/AgencyClient $shared ops/docs/using/agencies.md" \
        'with_release Tests/Interop/agency --built'
    part interop/uploads "Tests/Interop/uploads* $shared ops/clients" 'with_release Tests/Interop/uploads'
    part interop/opendata "Tests/Interop/opendata* $shared Tests/PagesTests Tests/Support" Tests/Interop/opendata
    part interop/agreement "Tests/Interop/agreement* Tests/Interop/figures Tests/Interop/postgres.sh ops/docs/using $shared" \
        'with_release Tests/Interop/agreement'
    part interop/formats 'Tests/Interop/formats Tests/WireTests/Golden' Tests/Interop/formats
    for name in 1 2 3 4; do
        part "workload/$name" "Tests/Interop/documents* Tests/Interop/workload $shared" \
            'with_release Tests/Interop/documents --minutes 15'
    done
    part interop/alerts ops/watching ops/watching/check
    scenarios=$(Tests/Browser/pages --list | awk '$1 != "pictures" { print $1 }')
    shared+=" Tests/Samples ops/docs/reference/http-api.md"
    shared+=" $(git ls-files -co --exclude-standard Tests/Browser ':!*/job_*' | paste -sd ' ')"
    for name in $scenarios; do
        part "pages/$name" "$shared Tests/Browser/browser/job_${name//-/_}.py" "with_release Tests/Browser/pages $name"
    done
}

define_cluster_parts() {
    local drill inputs range simulators='Tests/Support ops/simulate'
    local shared='cluster/*.* cluster/one-time-code Tests/Support/Shims ops/clients'
    shared+=' ops/docs/operating/security.md'
    part demo "cluster/demo $shared :!cluster/endurance.py" 'with_release with_test_clock cluster/demo'
    for drill in cluster/drills/*; do
        if [[ $drill == *.sh ]]; then continue; fi
        inputs=':!cluster/endurance.py'
        if [[ $drill == *endurance ]]; then inputs=Tests/Interop/nodes.py; fi
        # Only the endurance drill reads MINUTES.
        part "${drill#cluster/}" "$drill $shared $inputs" "with_release with_test_clock env MINUTES=${MINUTES:-60} $drill"
    done
    part soak/consensus "$simulators" "ops/simulate --rung consensus --minutes ${SOAK_MINUTES:-15}"
    part soak/system "$simulators" "ops/simulate --rung system --minutes ${SOAK_MINUTES:-26}"
    # Editions, backups and rotations of the authority have a model of their own, outside the mixed range.
    for range in 15000000000 60000000000; do
        part "soak/$range" "$simulators" \
            "ops/simulate --rung system --seed \$(($range + RANDOM * 30000)) --minutes ${SOAK_MINUTES:-2}"
    done
}

define_parts() {
    part linters . 'ops/check --built'
    define_interop_parts
    define_swift_parts
    define_cluster_parts
    part package 'ops README.md cluster/*.* cluster/one-time-code' 'with_release ops/test --full package'
}
