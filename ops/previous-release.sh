# shellcheck shell=bash
# Provides the program of the previous release, for the tests of an upgrade. Source this file after ops/lib.sh.

# The commit of the oldest release whose territories the centre accepts.
previous_commit=00b651e49

# Exports OLD_PROGRAM. Unless it is set already, the first call builds the program, and later calls find it.
need_previous_release() {
    local folder=${workspace:?}/.build-previous/$previous_commit
    export OLD_PROGRAM=${OLD_PROGRAM:-$folder/esep}
    if [ -x "$OLD_PROGRAM" ]; then return; fi
    if [ "$OLD_PROGRAM" != "$folder/esep" ]; then
        say "OLD_PROGRAM must be the path of an esep program, but is $OLD_PROGRAM."
        exit 64
    fi
    if ! git cat-file -e "$previous_commit^{commit}" 2>/dev/null; then
        say "This checkout lacks commit $previous_commit. Run 'git fetch --unshallow', or set OLD_PROGRAM."
        exit 69
    fi
    need_toolchain
    need_libraries
    lock_workspace
    say "building the previous release, once"
    mkdir -p "$folder/sources"
    git archive "$previous_commit" | tar -x -C "$folder/sources"
    # That release's scripts know how to build it. A build must not see the clock of TEST_CLOCK.
    # shellcheck disable=SC2016 # The inner shell expands these words.
    env -u ESEP_PROGRAM -u LD_PRELOAD ESEP_CACHE= bash -euo pipefail -c \
        'source "$1/sources/ops/lib.sh"; program=$(optimised_program); cp "$program" "$1/esep.new"' build "$folder"
    mv "$folder/esep.new" "$OLD_PROGRAM"
    rm -rf "$folder/sources"
}
