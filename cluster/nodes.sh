# Starts and ends real nodes on loopback, for the demo and the drills. Source this file after ops/lib.sh.
# `started` lists every process that is started here. Each is ended by its id, and no other process gets a signal.

work=''
started=()
relays=()

make_work() {
    work=$(mktemp -d "${TMPDIR:-/tmp}/esep-$1.XXXXXX")
    mkdir -p "$work/log"
    mkfifo "$work/pause"
}

# Prints a free port below the range that the kernel uses for outgoing connections. A link to this script's process
# reserves the port against other calls and scripts. The link dangles once the script has ended.
free_port() {
    local port reserved=${TMPDIR:-/tmp}/esep-ports.$UID
    mkdir -p "$reserved"
    find "$reserved" -xtype l -delete 2>/dev/null || true
    for _ in {1..200}; do
        port=$((20000 + RANDOM % 12000))
        if { ln -sT "/proc/$$" "$reserved/$port" && ! (exec 3<>"/dev/tcp/127.0.0.1/$port"); } 2>/dev/null; then
            printf '%s' "$port"
            return
        fi
    done
    echo "cannot reserve a port in $reserved" >&2
    return 1
}

# start_node NAME: runs the node in $work/NAME and returns once it has printed "ready". If the node ends before, the
# pipe closes, so nothing here polls. `node_options` are further options of `esep node start`.
node_options=()
start_node() {
    local name=$1 pipe="$work/$1.ready" line=''
    rm -f "$pipe"
    mkfifo "$pipe"
    "$esep" node start --data "$work/$name" "${node_options[@]}" >"$pipe" 2>>"$work/log/$name.log" &
    local pid=$!
    started+=("$pid")
    printf '%s' "$pid" >"$work/$name.pid"
    exec {ready}<"$pipe"
    # The limit only ends a run that fails. On a busy machine a start can take a minute.
    if ! read -r -t 180 line <&"$ready" || [[ $line != ready* ]]; then
        say "node $name did not become ready; its log ends with:"
        tail -n 15 "$work/log/$name.log" >&2
        exit 1
    fi
    exec {ready}<&-
}

node_pid() { cat "$work/$1.pid"; }

# stop_node NAME [SIGNAL]: ends the node and waits until its process is gone.
stop_node() {
    local pid
    pid=$(node_pid "$1")
    kill "-${2:-TERM}" "$pid" 2>/dev/null || true
    wait "$pid" 2>/dev/null || true
}

# The line of a territory is a relay process. Ending the process cuts the line, and a new process restores it.
line_up() {
    local name=$1 listen=$2 target=$3
    setsid socat "TCP-LISTEN:$listen,bind=127.0.0.1,fork,reuseaddr" "TCP:127.0.0.1:$target" 2>>"$work/log/line-$name.log" &
    local pid=$!
    relays+=("$pid")
    printf '%s' "$pid" >"$work/line-$name.pid"
}

line_cut() {
    local pid
    pid=$(cat "$work/line-$1.pid")
    kill -TERM -- "-$pid" 2>/dev/null || true
    wait "$pid" 2>/dev/null || true
}

# The id of a process that has ended can belong to another program by now.
is_own_process() { grep -qsx "PPid:[[:space:]]*$$" "/proc/$1/status"; }

end_all() {
    local pid
    for pid in "${relays[@]:-}"; do is_own_process "$pid" && kill -TERM -- "-$pid" 2>/dev/null || true; done
    for pid in "${started[@]:-}"; do is_own_process "$pid" && kill -TERM "$pid" 2>/dev/null || true; done
    for pid in "${started[@]:-}" "${relays[@]:-}"; do [ -n "$pid" ] && wait "$pid" 2>/dev/null || true; done
}

# join_territory CODE NAME LINE_PORT [OPTION…]: gets a token from the centre, and joins over the territory's own line.
join_territory() {
    local token
    token=$("$esep" cluster token --role territory --territory "$1" --data "$work/centre-1")
    "$esep" node join --token "$token" --data "$work/$2" --name "$2" --peer "127.0.0.1:$3" "${@:4}" \
        >>"$work/log/$2.log" 2>&1
}

# until_true SECONDS "expected state" COMMAND…: repeats the command until it succeeds. The limit only ends a run that
# fails.
until_true() {
    local limit=$1 what=$2
    shift 2
    local end=$((SECONDS + limit))
    until "$@"; do
        if [ $SECONDS -ge $end ]; then
            say "gave up after ${limit} s waiting for: $what"
            return 1
        fi
        read -r -t 0.1 <>"$work/pause" || true
    done
}

status() { "$esep" cluster status --data "$work/$1" --json; }

backlog() { status "$1" | jq -r '.log.backlog'; }

backlog_is_empty() { [ "$(backlog "$1")" = 0 ]; }
