# shellcheck shell=bash
# Chooses the folder in which the scripts build: the checkout, or a copy of it in ESEP_CACHE. Sourced by ops/lib.sh.
# SwiftPM reuses a build only for the same paths and modification times, so all clones of a machine share one copy.

: "${root:?}"
workspace=$root
# Tests read and update the checkout's files, also if they were compiled from the copy.
export ESEP_CHECKOUT=$root

if [ -n "${ESEP_CACHE:-}" ]; then
    ESEP_CACHE=$(realpath -m -- "$ESEP_CACHE")
    toolchain=$({ readlink -f "$(command -v swift)" && swiftc --version; } 2>&1 | sha256sum | cut -c 1-12) || true
    workspace=$ESEP_CACHE/swift-$toolchain
    # The outermost script. The scripts that it starts share its lock.
    export ESEP_CACHE ESEP_RUN=${ESEP_RUN:-$$}
fi

# Locks the workspace until the outermost script ends, so that no other run replaces the programs under its tests.
lock_workspace() {
    if [ "$workspace" = "$root" ]; then return; fi
    local lock=$workspace.lock second
    if ! { mkdir -p "$workspace" && touch "$lock"; }; then
        say "Cannot write to $ESEP_CACHE. Nothing was built. Set ESEP_CACHE to another directory, or to ''."
        exit 73
    fi
    for ((second = 0; second < 6 * 3600; second++)); do
        # Only `tail` keeps the descriptor. Nodes that outlive the run would otherwise keep the lock.
        if (
            flock -n 9 || exit 1
            echo "$ESEP_RUN" >"$lock"
            tail -s 0.2 --pid="$ESEP_RUN" -f /dev/null >/dev/null 2>&1 &
        ) 9>>"$lock" || [ "$(<"$lock")" = "$ESEP_RUN" ]; then return; fi
        if ((second % 60 == 1)); then say "Waiting for process $(<"$lock"), which uses $workspace."; fi
        sleep 1
    done
    say "Process $(<"$lock") still uses $workspace. Nothing was built. End it, or set another ESEP_CACHE."
    exit 75
}

# Makes the workspace equal to the checkout. Files with unchanged content keep their modification times.
update_workspace() {
    if [ "$workspace" = "$root" ]; then return; fi
    lock_workspace
    need_tools rsync
    rsync --recursive --links --perms --checksum --delete --force --exclude=/.git --exclude='/.build*' \
        --exclude=/.swiftpm --exclude=/Package.resolved "$root/" "$workspace/"
}

# Filters the compiler's output, so that it names the checkout's files.
with_checkout_paths() {
    local line top
    while IFS= read -r line || [ -n "$line" ]; do
        for top in Package.swift Sources/ Tests/; do line=${line//"$workspace/$top"/"$root/$top"}; done
        printf '%s\n' "$line"
    done
}
