# shellcheck shell=bash disable=SC2154 # ops/gate sets record.
# The parts of the release gate, and their commands.

# Prints the variables that change what the tests do.
changed_settings() {
    local name found=()
    for name in $(compgen -e | sort); do
        case $name in
        ESEP_CACHE | ESEP_CHECKOUT | ESEP_RUN) ;;
        ESEP_* | OLD_PROGRAM | *MINUTES | *CARDS | *_SEEDS | *_REWRITE | SIMULATION_BASE | SYSTEM_BASE | ROUNDS | \
            SECONDS_MOST | TEST_CLOCK) found+=("$name=${!name}") ;;
        esac
    done
    echo "${found[*]}"
}

# Runs a command with the release binary.
with_release() { # COMMAND…
    if [ -z "${ESEP_PROGRAM:-}" ]; then
        need_toolchain
        need_libraries
    fi
    ESEP_PROGRAM=$(optimised_program)
    export ESEP_PROGRAM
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
    local folder module
    for folder in Tests/*Tests; do
        module=${folder#Tests/}
        if [ "$module" = ProcessTests ]; then continue; fi
        part "sweeps/${module%Tests}" "SHEET_CARDS=${SHEET_CARDS:-3000} long_tests '^$module\\.'"
    done
    part processes process_tests
    part planted 'ops/test --full planted'
}

define_interop_parts() {
    local name scenarios
    for name in schemas api agency; do part "interop/$name" "with_release Tests/Interop/$name --built"; done
    for name in clickhouse uploads agreement offences; do part "interop/$name" "with_release Tests/Interop/$name"; done
    for name in opendata formats; do part "interop/$name" "Tests/Interop/$name"; done
    for name in 1 2 3 4; do part "workload/$name" 'with_release Tests/Interop/documents --minutes 15'; done
    for name in $(seq 10); do part "operator/$name" 'with_release Tests/Interop/operator'; done
    part interop/alerts ops/watching/check
    scenarios=$(Tests/Browser/pages --list | awk '$1 != "pictures" { print $1 }')
    for name in $scenarios; do part "pages/$name" "with_release Tests/Browser/pages $name"; done
}

define_cluster_parts() {
    local drill range
    part demo 'with_release with_test_clock cluster/demo'
    for drill in cluster/drills/*; do
        if [[ $drill == *.sh ]]; then continue; fi
        # Only the endurance drill reads MINUTES.
        part "${drill#cluster/}" "with_release with_test_clock env MINUTES=${MINUTES:-60} $drill"
    done
    part soak/consensus "ops/simulate --rung consensus --minutes ${SOAK_MINUTES:-15}"
    part soak/system "ops/simulate --rung system --minutes ${SOAK_MINUTES:-26}"
    # Editions, backups and rotations of the authority have a model of their own, outside the mixed range.
    for range in 15000000000 60000000000; do
        part "soak/$range" \
            "ops/simulate --rung system --seed \$(($range + RANDOM * 30000)) --minutes ${SOAK_MINUTES:-2}"
    done
}

define_parts() {
    part linters 'ops/check --built'
    define_interop_parts
    define_swift_parts
    define_cluster_parts
    part package 'with_release ops/test --full package'
}
