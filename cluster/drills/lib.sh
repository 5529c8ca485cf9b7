# Runs a centre of three voters and one territory on this machine, for the drills. Source this file after ops/lib.sh and
# cluster/nodes.sh. ESEP_PROGRAM names a program that is already built.

drill() {
    if [ -n "${ESEP_PROGRAM:-}" ]; then
        esep=$ESEP_PROGRAM
    else
        need_toolchain
        need_libraries
        say "building (release)"
        build_program >&2
        esep=$(esep_program)
    fi
    need_tools jq
    make_work "$1"
    trap drill_end EXIT
    # An interrupted drill has not passed.
    trap 'exit 130' INT
    trap 'exit 143' TERM
}

drill_end() {
    local verdict=$?
    # A load in progress ends as soon as this file exists.
    touch "$work/enough"
    end_all
    # A drill can define this function to remove what it has created besides nodes.
    if declare -F drill_cleans >/dev/null; then drill_cleans; fi
    if [ -n "${load_pid:-}" ]; then wait "$load_pid" 2>/dev/null || true; fi
    if [ $verdict -eq 0 ]; then
        report "verdict: held"
        rm -rf "$work"
    else
        report "verdict: BROKEN"
        say "the nodes' directories and logs stay in $work"
    fi
    exit $verdict
}

report() { printf '    %s\n' "$*"; }
broken() { printf '    BROKEN PROMISE: %s\n' "$*"; exit 1; }
now() { date +%s.%N; }
since() { awk -v a="$1" -v b="$(now)" 'BEGIN { printf "%.2f", b - a }'; }

# percentile P VALUE…: prints the smallest value that is not less than P percent of the values.
percentile() {
    local p=$1
    shift
    printf '%s\n' "$@" | sort -n | sed -n "$((($# * p + 99) / 100))p"
}

# within VALUE LIMIT NAME: fails the drill if the value is above the limit.
within() { awk -v v="$1" -v l="$2" 'BEGIN { exit !(v <= l) }' || broken "$3: $1, at most $2"; }

centre_nodes=(centre-1 centre-2 centre-3)

# Creates a centre of three voters. A drill can define `host_of NODE` to give each node its own address.
group_of_three() {
    local node
    declare -gA address=()
    for node in "${centre_nodes[@]}"; do address[$node]="$(host_of "$node"):$(free_port)"; done
    "$esep" node init --role centre --data "$work/centre-1" --name centre-1 --listen "${address[centre-1]}" \
        >>"$work/log/centre-1.log" 2>&1
    run_node centre-1
    add_two_voters
}

# Adds both voters in one change: the group never has two voters.
add_two_voters() {
    local node token
    for node in "${centre_nodes[@]:1}"; do
        token=$("$esep" cluster token --role centre --data "$work/centre-1")
        at_node "$node" "$esep" node join --token "$token" --data "$work/$node" --name "$node" \
            --listen "${address[$node]}" >>"$work/log/$node.log" 2>&1
        run_node "$node"
    done
    "$esep" centre member add "${centre_nodes[@]:1}" --data "$work/centre-1" >/dev/null
    until_true 60 "the learners to catch up" promoted
}

host_of() { printf '127.0.0.1'; }
run_node() { start_node "$1"; }
at_node() { shift; "$@"; }
promoted() { "$esep" centre member promote "${centre_nodes[@]:1}" --data "$work/centre-1" >/dev/null 2>&1; }

territory_joins() { # CODE NAME
    local token
    token=$("$esep" cluster token --role territory --territory "$1" --data "$work/centre-1")
    at_node "$2" "$esep" node join --token "$token" --data "$work/$2" --name "$2" >>"$work/log/$2.log" 2>&1
    run_node "$2"
}

are_paired() { # NODE…
    local node
    for node in "$@"; do
        "$esep" node status --data "$work/$node" --json 2>/dev/null | jq -e '.copies == 2' >/dev/null || return
    done
}

# Prints the name of the leader, as a running node reports it; nothing if there is no leader.
leader() {
    local node
    for node in "${centre_nodes[@]}"; do
        [ -e "$work/$node.down" ] && continue
        "$esep" cluster status --data "$work/$node" --json 2>/dev/null |
            jq -er '.leader // empty' 2>/dev/null && return
    done
    return 0
}

# Options with which a territory starts without a line. Nothing listens at port 1, and a node dials no other address
# before the centre has answered at the one of its start command.
no_line=(--peer 127.0.0.1:1)

leads_another() { local l; l=$(leader); [ -n "$l" ] && [ "$l" != "$1" ] && [ ! -e "$work/$l.down" ]; }

kill_centre() { stop_node "$1" KILL; touch "$work/$1.down"; }
raise_centre() { rm -f "$work/$1.down"; run_node "$1"; }

# Prints the name of a running node other than the given one.
other_than() {
    local node
    for node in "${centre_nodes[@]}"; do
        if [ "$node" != "$1" ] && [ ! -e "$work/$node.down" ]; then
            printf '%s' "$node"
            return
        fi
    done
}

# Commits an entry of the centre: requests a token at a node that does not lead. That node itself waits for a leader.
acknowledged() { "$esep" cluster token --role territory --territory KZ-10 --data "$work/$1" >/dev/null 2>&1; }

# applied_of LEADER NODE: prints the index up to which NODE has applied, as LEADER knows it.
applied_of() {
    "$esep" cluster status --data "$work/$1" --json 2>/dev/null |
        jq -r --arg n "$2" '[.members[] | select(.name == $n) | .applied] | max // 0'
}

frontier() { status "$1" 2>/dev/null | jq -r '.log.frontier // 0'; }
frontier_passed() { [ "$(frontier "$1")" -gt "$2" ]; }

# Prints the provisional and the confirmed number of each record that has both.
numbers_at() { # NODE [OPTION…]
    "$esep" record list --data "$work/$1" "${@:2}" --json |
        jq -r 'select(.number != null) | "\(.provisional) \(.number)"' | sort
}

cards() { # COUNT SEED FILE [TERRITORY [OPTION…]]
    "$esep" generate --kind all --territory "${4:-KZ-75}" --count "$1" --seed "$2" "${@:5}" \
        --from "$(date -u -d '-60 days' +%Y-%m-%d)" --to "$(date -u +%Y-%m-%d)" >"$3"
}

# Writes the cards of a load. A drill can define this function again.
cards_of_load() { cards "${@:2}"; } # NODE COUNT SEED FILE TERRITORY

# Registers file after file until $work/enough exists. The receipts stay beside the files. Loads of several territories
# need different first numbers.
load() { # NODE [TERRITORY FIRST]
    local n=${3:-0}
    while [ ! -e "$work/enough" ]; do
        n=$((n + 1))
        cards_of_load "$1" "${batch:-400}" "$((1000 + n))" "$work/load-$n.ndjson" "${2:-KZ-75}"
        "$esep" register --kind auto --file "$work/load-$n.ndjson" --data "$work/$1" \
            --receipts "$work/load-$n.receipts" --json >>"$work/log/load.log" 2>&1 || true
    done
}

load_begins() {
    rm -f "$work/enough"
    load "$@" &
    load_pid=$!
}

load_ends() {
    touch "$work/enough"
    wait "$load_pid" || true
}

# Waits until all nodes have applied what the leader has applied now. Under load, the nodes never all have the same
# index.
all_come_to_where() { # NODE SECONDS WHAT
    local mark
    mark=$(applied_of "$1" "$1")
    until_true "$2" "$3" all_have_applied "$1" "$mark"
}
all_have_applied() {
    local least
    least=$("$esep" cluster status --data "$work/$1" --json 2>/dev/null | jq -r '[.members[].applied] | min // 0')
    [ "${least:-0}" -ge "$2" ]
}

all_even() {
    local applied
    applied=$("$esep" cluster status --data "$work/$1" --json 2>/dev/null | jq -r '[.members[].applied] | unique | length')
    [ "$applied" = 1 ]
}

# The leader can still have background work, which it proposes in steps.
all_even_for_a_while() { all_even "$1" && sleep 3 && all_even "$1" && sleep 3 && all_even "$1"; }

# Checks that no number was given to two documents, by any node. Each receipt names the line of the document in its
# file.
given_once() {
    local twice
    cat "$work"/*.receipts | jq -r 'select(.number != null) | .number' | sort | uniq -d >"$work/twice"
    twice=$(wc -l <"$work/twice")
    report "$(cat "$work"/*.receipts | wc -l) receipts: numbers given to two documents: $twice"
    [ "$twice" = 0 ] || broken "$twice numbers were given twice, $(head -1 "$work/twice") among them"
}

# Checks that every acknowledged number is confirmed once, and that all nodes of the centre have the same rows.
# `territories` are those that have registered documents.
territories=(KZ-75)
nothing_lost() {
    local l lost twice node digests territory
    cat "$work"/load-*.receipts | jq -r 'select(.number != null) | .number' | sort -u >"$work/acknowledged"
    l=$(leader)
    for territory in "${territories[@]}"; do
        numbers_at "$l" --territory "$territory"
    done | sort >"$work/confirmed"
    lost=$(comm -23 "$work/acknowledged" <(cut -d' ' -f1 "$work/confirmed" | sort -u) | wc -l)
    twice=$(cut -d' ' -f1 "$work/confirmed" | uniq -d | wc -l)
    report "$(wc -l <"$work/acknowledged") numbers were acknowledged; lost: $lost, confirmed twice: $twice"
    [ "$lost" = 0 ] || broken "$lost acknowledged numbers are lost"
    [ "$twice" = 0 ] || broken "$twice numbers were confirmed twice"
    until_true 300 "all nodes to have applied the same" all_even_for_a_while "$l"
    # All nodes are killed at once. If one ended first, the others would apply entries of a new leader.
    for node in "${centre_nodes[@]}"; do kill -KILL "$(node_pid "$node")"; done
    for node in "${centre_nodes[@]}"; do stop_node "$node"; done
    digests=$(for node in "${centre_nodes[@]}"; do
        "$esep" node verify --data "$work/$node" --json | jq -r '.[] | select(.check == "state") | .finding'
    done | sort -u)
    [ "$(wc -l <<<"$digests")" = 1 ] || broken "the nodes have different states: $digests"
    report "all three nodes: $digests"
}
