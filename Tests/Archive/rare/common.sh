# shellcheck shell=bash disable=SC2034,SC2154
# Functions of `make` and `run`, here and in ../broken and ../voters, which set `esep`.
# Time limits only end a run that fails.
# shellcheck source=/dev/null
source "$(dirname "${BASH_SOURCE[0]}")/../../../ops/lib.sh"
# shellcheck source=/dev/null
source cluster/nodes.sh

need_tools curl jq openssl sqlite3
umask 077
make_work rare
finish() {
    local verdict=$? pid
    for pid in "${started[@]}"; do if is_own_process "$pid"; then kill -KILL "$pid" || true; fi; done
    if [ $verdict -eq 0 ]; then rm -rf "$work"; else say "the nodes' directories and logs stay in $work"; fi
}
trap finish EXIT
export XDG_RUNTIME_DIR=$work

archive=Tests/Archive/rare/5.0.0.tgz
act=(--act 41 --basis "Order 25")
why=(--basis "case 1-11" --purpose "check before a trial")
draft='cards/CR-1?form=page-abcdefghijklmnopqrst'

# Sets the clock of all later processes.
shift_clock() { # SECONDS
    [ -f "$work/clock.so" ] ||
        "$(command -v cc || command -v clang)" -shared -fPIC -o "$work/clock.so" Tests/Support/Shims/clock.c -ldl
    export LD_PRELOAD=$work/clock.so ESEP_CLOCK_AHEAD=$1
}

must() { "$@" || { say "BROKEN: $*"; exit 1; }; }

at() { timeout --kill-after 5 180 "$esep" "${@:2}" --data "$work/$1"; } # NODE WORD…

# Succeeds if the response to a command meets a condition of jq.
shows() { at "$2" "${@:3}" --json | jq -en "input | $1" >/dev/null; } # CONDITION NODE WORD…

await() { until_true 180 "$*" shows "$@"; } # CONDITION NODE WORD…

at_rest() { await '.log.backlog == 0' "$1" cluster status; } # NODE

sql() { sqlite3 -cmd '.timeout 60000' "$work/$1/store.sqlite" "$2"; } # NODE STATEMENT

has_rows() { [ "$(sql "$1" "SELECT EXISTS(SELECT 1 FROM $2)")" = 1 ]; } # NODE SOURCE

start() { # NODE [OPTION…]
    node_options=("${@:2}")
    start_node "$1"
}

has_ended() { ! is_own_process "$(node_pid "$1")"; } # NODE

stop() { # NODE…
    local node
    for node in "$@"; do kill "$(node_pid "$node")"; done
    for node in "$@"; do
        until_true 180 "the end of $node" has_ended "$node"
        must wait "$(node_pid "$node")"
    done
}

sentence() { sed -n 's/.*--sentence "\(.*\)".*/\1/p'; }

# Registers a generated card, and prints its number.
register() { # NODE TERRITORY KIND SEED
    at "$1" generate --territory "$2" --kind "$3" --count 1 --seed "$4" |
        at "$1" register --kind auto --file - --json | jq -er .first
}

start_portal() { # [OPTION…]
    start portal --http-routes all --http-cert "$work/web/cert.pem" --http-key "$work/web/key.pem" "$@"
}

browse() { # PAGE [OPTION of curl…]
    local origin
    origin=https://$(jq -r .http "$work/portal/node.json")
    curl --silent --show-error --fail --location --max-time 180 --noproxy '*' --cacert "$work/web/authority.pem" \
        --cookie "$work/cookies" --cookie-jar "$work/cookies" --header "Origin: $origin" "${@:2}" \
        --output "$work/page" "$origin/en/$1"
}

sign_in() { browse sign-in --data login=clerk --data-urlencode "password=$(fact password)"; }

# Sends the form of the last page.
save_draft() { # REGISTRATION_NO
    local token
    token=$(sed -n '/name="form-token"/{s/.*name="form-token" value="\([^"]*\)".*/\1/p;q}' "$work/page")
    browse "$draft" --data-urlencode "form-token=$token" --data "do=check&doc_id=${draft#*=}&registration_no=$1"
    must grep -q "value=\"$1\"" "$work/page"
}

# Prints a value that `make` has recorded.
fact() { cat "$work/facts/$1"; } # NAME

join() { # CENTRE TERRITORY NODE [OPTION…]
    at "$3" node join --token "$(at "$1" cluster token --territory "$2")" --name "$3" "${@:4}"
}

configure() { # NODE MEMBER ADDRESS
    local changed
    changed=$(jq --arg address "$3" ".$2 = \$address" "$work/$1/node.json")
    printf '%s' "$changed" >"$work/$1/node.json"
}

confirm_move() { at "$1" node moved "${@:2}" --sentence "$(at "$1" node moved "${@:2}" | sentence)"; } # NODE [OPTION]

# Gives a centre a free port, and sets `peer` to its address.
move_centre() { # NODE
    peer=127.0.0.1:$(free_port)
    configure "$1" listen "$peer"
    confirm_move "$1" --complete
}

record_shows() { shows "$1" "$2" record show "$(fact "$3")" "${why[@]}"; } # CONDITION NODE FACT

await_record() { until_true 180 "the record: $*" record_shows "$@"; } # CONDITION NODE FACT

stop_and_verify() { # NODE…
    local node
    # Registers cannot be verified during a derivation.
    for node in "$@"; do await '.derived_percent == null' "$node" node status; done
    stop "$@"
    for node in "$@"; do must at "$node" node verify; done
}

# Checks the rows that no command shows. Call it only for stores that the released program wrote last.
has_rare_rows() {
    must has_rows deriving "counter WHERE name = 'stale done' AND value = 200"
    must has_rows deriving stale_scope
    must has_rows centre-1 "due WHERE code = 'unread'"
    must has_rows centre-1 reseat
    must has_rows rekeyed "counter WHERE name = 'early records' AND value = 1"
    must has_rows partner-2 unread_copy
    must has_rows third unlinked
}
