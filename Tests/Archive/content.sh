# Fills the stores for `make`, which sources this file. Each function adds one kind of content. Functions leave the
# numbers of records in global variables, for the questions at the end.

at() { # NODE WORD…
    local node=$1
    shift
    "$esep" "$@" --data "$work/$node"
}

at_rest() { until_true 60 "the backlog of $1" backlog_is_empty "$1"; }

join() { # TERRITORY NODE [OPTION…]
    local token
    token=$(at centre-1 cluster token --role territory --territory "$1")
    "$esep" node join --token "$token" --data "$work/$2" --name "$2" "${@:3}" >&2
    start_node "$2"
}

register() { # NODE TERRITORY COUNT SEED [KIND]
    local file="$work/$1.$4.ndjson"
    "$esep" generate --kind "${5:-all}" --territory "$2" --count "$3" --seed "$4" --from "$first" --to "$last" >"$file"
    at "$1" register --kind auto --file "$file" --receipts "$file.receipts" --json >"$file.outcome"
    [ "$(jq .accepted "$file.outcome")" = "$3" ] || { cat "$file.outcome" >&2; exit 1; }
}

# Prints the provisional number of the Nth document for which the condition of jq holds.
number_of() { # NODE SEED CONDITION N
    local file="$work/$1.$2.ndjson" line
    line=$(jq -r "if $3 then input_line_number else empty end" "$file" | sed -n "$4p")
    jq -r --argjson line "$line" 'select(.line == $line) | .number' "$file.receipts"
}

has_confirmed() { # NODE NUMBER
    at "$1" record show "$2" "${why[@]}" --json | jq -e '.number != null' >/dev/null
}

# Confirms that a directory was moved, although it was copied.
taken_for_moved() { # NODE
    local sentence
    sentence=$(at "$1" node moved | sed -n 's/.*--sentence "\(.*\)"/\1/p')
    at "$1" node moved --sentence "$sentence" >&2
}

# The centre gets a second voter, loses it, and continues from the first one.
lose_the_quorum_once() {
    local token sentence
    say "a lost quorum"
    token=$(at centre-1 cluster token --role centre)
    "$esep" node join --token "$token" --data "$work/centre-2" --name centre-2 --listen "127.0.0.1:$(free_port)" >&2
    start_node centre-2
    at centre-1 centre member add centre-2 >&2
    until_true 60 "centre-2 to be a voter" at centre-1 centre member promote centre-2 >&2
    stop_node centre-2 KILL
    stop_node centre-1 KILL
    rm -r "${work:?}/centre-2"
    sentence=$(at centre-1 centre recover apply | sed -n 's/.*--sentence "\(.*\)"/\1/p')
    at centre-1 centre recover apply --sentence "$sentence" >&2
    start_node centre-1
    all_have_reported() { status centre-1 | jq -e 'all(.territories[]; .seating.state != "awaited")' >/dev/null; }
    until_true 60 "all territories to report" all_have_reported
}

# A member of the centre is stolen. All other nodes get certificates of a new authority.
replace_the_authority() {
    local token
    say "a new authority"
    token=$(at centre-1 cluster token --role centre)
    "$esep" node join --token "$token" --data "$work/centre-3" --name centre-3 --listen "127.0.0.1:$(free_port)" >&2
    start_node centre-3
    at centre-1 centre member add centre-3 >&2
    stop_node centre-3 KILL
    at centre-1 centre member rekey centre-3 >&2
    have_renewed() {
        at centre-1 journal show --action certificate.renewed --json 2>/dev/null | jq -e 'length >= 2' >/dev/null
    }
    until_true 120 "the new certificates of the territories" have_renewed
}

# The territory gets another node, which fetches the earlier records.
replace_the_node_of() { # TERRITORY OLD NEW
    local token
    say "a reseated territory"
    token=$(at centre-1 territory reseat "$1" "${act[@]}" --json | jq -r .token)
    stop_node "$2"
    "$esep" node join --rebuild --token "$token" --data "$work/$3" --name "$3" >&2
    start_node "$3"
    is_complete() { at "$1" node status --json | jq -e '.seating.state == "restored"' >/dev/null; }
    until_true 60 "the records of $3" is_complete "$3"
}

close_a_body() {
    say "a closed body with a successor"
    join KZ-47 kz-47-1
    register kz-47-1 KZ-47 4 1
    at_rest kz-47-1
    at centre-1 territory add KZ-62 --name Ulytau "${act[@]}" >&2
    at centre-1 territory retire KZ-47 --successor KZ-10 "${act[@]}" >&2
    stop_node kz-47-1
}

# The centre and a territory write one field, and neither knows of the other's value.
disagree_about_a_field() {
    say "a correction, a cancellation and a discrepancy"
    disputed=$(number_of kz-75-1 1 '.form_code == "CR-1"' 1)
    corrected=$(number_of kz-75-1 1 '.form_code == "CR-1"' 2)
    cancelled=$(number_of kz-10-0 1 '.form_code == "CR-1"' 1)
    at kz-75-1 record correct "$corrected" --set victims_count=2 --reason ERR >&2
    at kz-10-1 record cancel "$cancelled" --reason ERR >&2
    until_true 60 "the confirmed number of $disputed" has_confirmed kz-75-1 "$disputed"
    stop_node centre-1
    at kz-75-1 record correct "$disputed" --set victims_count=3 --reason ERR >&2
    stop_node kz-75-1
    start_node centre-1
    at centre-1 record correct "$disputed" --set victims_count=5 --reason ERR >&2
}

# Two copies of a directory register documents. The accepted one adopts those of the other.
adopt_a_copy() {
    say "moved entries"
    cp -r "$work/kz-75-1" "$work/copy"
    stop_node centre-1
    taken_for_moved copy
    start_node copy
    register copy KZ-75 3 3
    stop_node copy
    start_node centre-1
    start_node kz-75-1
    register kz-75-1 KZ-75 3 4
    at_rest kz-75-1
    stop_node kz-75-1
    at kz-75-1 node adopt "$work/copy" >&2
    start_node kz-75-1
    at_rest kz-75-1
    at_rest kz-10-1
}

# Adds an officer, and signs in with a session of their own.
officer() { # LOGIN ROLE [OPTION…]
    local answer key
    answer=$(at centre-1 officer add "$1" --name "$1" --post officer --body Centre --role "$2" "${act[@]}" --json "${@:3}")
    key=$(jq -r '.one_time_secret // ""' <<<"$answer" | sed -n 's/.*[?&]secret=\([A-Z2-7]*\).*/\1/p')
    [ -n "$key" ] || return 0
    mkdir -p "$work/sessions/$1"
    { jq -r .password <<<"$answer"; cluster/one-time-code "$key"; } |
        XDG_RUNTIME_DIR="$work/sessions/$1" at centre-1 sign-in "$1" --password - >&2
}

by() { # LOGIN WORD…
    XDG_RUNTIME_DIR="$work/sessions/$1" at centre-1 "${@:2}"
}

# Lets two officers of a role agree to a request.
agreed() { # FIRST SECOND WORD…
    local number
    # The first officer's command ends with status 3.
    number=$(by "$1" "${@:3}" "${act[@]}" 2>&1 >/dev/null | sed -n 's/.*esep approve \([0-9]*\).*/\1/p') || [ -n "$number" ]
    by "$2" approve "$number" >&2
}

appoint_officers() {
    say "officers with roles, a token and requests for a second officer"
    officer a.serikova registrar --territory KZ-75
    officer b.deputy registrar --territory KZ-75 --deputy-for a.serikova --to 2040-12-31
    officer former registrar --territory KZ-10
    at centre-1 officer disable former "${act[@]}" >&2
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 7300 -subj /CN=auditor \
        -keyout "$work/auditor.key" -out "$work/auditor.pem" 2>/dev/null
    officer auditor auditor --cert "$work/auditor.pem"
    officer first.dpo dpo --iin - <<<"$(iin_of 11)"
    officer second.dpo dpo --iin - <<<"$(iin_of 12)"
    officer first.operator operator --iin - <<<"$(iin_of 13)"
    officer second.operator operator --iin - <<<"$(iin_of 14)"
    by first.operator bundle rekey --close >&2 || [ $? = 3 ]
    by first.operator approve withdraw 1 >&2
    by first.operator cluster config --officers required "${act[@]}" >&2 || [ $? = 3 ]
}

register_senders() {
    local kind
    say "senders with keys and duties"
    for kind in "ec -pkeyopt ec_paramgen_curve:P-256" "rsa:2048"; do
        # shellcheck disable=SC2086
        openssl req -x509 -newkey $kind -nodes -days 3650 -subj /CN=POLICE-75 -keyout "$work/police.key" \
            -out "$work/police.pem" 2>/dev/null
        at centre-1 sender register POLICE-75 --name "Police of Ulytau" --cert "$work/police.pem" "${act[@]}" >&2
    done
    at centre-1 sender register COURT-10 --owes CT-1 --territory KZ-10 "${act[@]}" >&2
    at centre-1 sender register GONE-10 --name "Closed office" --cert "$work/police.pem" "${act[@]}" >&2
    at centre-1 sender revoke GONE-10 "${act[@]}" >&2
    officer police-75 registrar --territory KZ-75
    at centre-1 officer token police-75 --sender POLICE-75 --to "$(date -u -d '+300 days' +%Y-%m-%d)" "${act[@]}" >&2
}

# Registers the catalogue's example of a card, and prints its number. The place is that of a generated card.
example() { # NODE KIND
    local place
    place=$(head -n 1 "$work/$1.1.ndjson" | jq -c '{region, settlement}')
    at "$1" catalogue show "$2" --example |
        jq -c --arg day "$today" --arg id "x-$2" --argjson place "$place" \
            '. + {doc_id: $id, doc_date: $day, event_date: $day} + $place' >"$work/$2.json"
    at "$1" register --kind "$2" --file "$work/$2.json" --json | jq -r .first
}

decide_proceedings() {
    say "proceedings with and without steps"
    request=$(example kz-75-1 RQ-1)
    claim=$(example kz-75-1 PD-1)
    example kz-75-1 IN-1 >/dev/null
    at kz-75-1 desk take "$request" outcome=REFUSED reasons=SR-09 >&2
    at_rest kz-75-1
    until_true 60 "the claim at the centre" has_confirmed centre-1 "$claim"
    by first.dpo desk take "$claim" outcome=REFUSED reasons=CL-02 >&2
}

link_and_transfer() {
    local subjects
    say "a bond, and a record that goes to another territory"
    subjects=$(for n in 5 6; do
        at centre-1 person find --iin "$(iin_of $n)" "${why[@]}" --json | jq -r '.subjects[0].subject'
    done)
    # shellcheck disable=SC2086
    at centre-1 person link $subjects --basis "answer of the civil registry" >&2
    at centre-1 record transfer "$corrected" --to KZ-10 --release "${act[@]}" >&2
}

iin_of() { # N
    jq -r 'select(.person.iin != null and .person.iin != "unknown") | .person.iin' "$work/kz-75-1.1.ndjson" |
        awk '!seen[$0]++' | sed -n "$1p"
}

close_personal_data() {
    say "blocked, held and destroyed data, and an answer sheet"
    blocked=$(number_of kz-75-1 1 ".person.iin == \"$(iin_of 1)\"" 1)
    destroyed=$(number_of kz-75-1 1 ".person.iin == \"$(iin_of 2)\"" 1)
    rewritten=$(number_of kz-75-1 1 ".person.iin == \"$(iin_of 3)\"" 1)
    at centre-1 person find --iin "$(iin_of 2)" "${why[@]}" >&2
    at centre-1 person find --iin 900101300017 "${why[@]}" >&2 # finds nobody
    at centre-1 personal block --iin "$(iin_of 1)" --ground 94-V/24/1/4 "${act[@]}" >&2
    at centre-1 personal block --iin "$(iin_of 2)" --ground 94-V/24/1/4 "${act[@]}" >&2
    by first.dpo record correct "$rewritten" --set person.surname=Серікова --reason CLAIM --erase-old 94-V/25/2/8 \
        "${act[@]}" >&2
    at centre-1 personal hold --record "$corrected" --ground 510/9/3 --until 2099-12-31 "${act[@]}" >&2
    agreed first.dpo second.dpo personal destroy 2
    agreed first.dpo second.dpo personal destroy 3
    at centre-1 personal disclose --iin "$(iin_of 4)" "${why[@]}" --language kk --to "$work/sheet.txt" >&2
    is_destroyed() { at centre-1 personal status "$1" --json | jq -e .destroyed_everywhere >/dev/null; }
    until_true 60 "the keys to be deleted everywhere" is_destroyed 2
    until_true 60 "the keys to be deleted everywhere" is_destroyed 3
}

lift_a_block() {
    local matter
    say "a block that was lifted"
    matter=$(at centre-1 personal block --iin "$(iin_of 8)" --ground 94-V/24/1/4 "${act[@]}" --json | jq -r .matter)
    at centre-1 personal unblock "$matter" "${act[@]}" >&2
}

send_notices() {
    local message
    say "notices that were taken and confirmed"
    at centre-1 outbox take "$work/letters" >&2
    message=$(at centre-1 outbox list --json | jq -r '[.messages[] | select(.state == "taken").id][0]')
    at centre-1 outbox confirm "$message" --proof "receipt 4-77" >&2
}

change_settings() {
    say "settings and a limited line"
    at centre-1 cluster config --unregistered-senders refuse "${act[@]}" >&2
    at centre-1 cluster config --unregistered-senders take "${act[@]}" >&2
    at centre-1 cluster config --looks-without-basis refuse "${act[@]}" >&2
    at centre-1 cluster config --territory KZ-10 --bandwidth 100M "${act[@]}" >&2
}

# Enacts an edition that is not in force yet, with a new field and storage terms.
enact_an_edition() {
    local edition=$work/2040-01-01
    say "an enacted edition"
    at centre-1 catalogue export "$edition" >&2
    sed -i 's/"fields":\[/&{"n":3900,"path":"at_night","type":"flag","labels":["At night","Түнде","Ночью"],"fact":true},/' \
        "$edition/CR-1.json"
    printf '{"terms":[{"kind":"AD-1","law":"Order 7","after":"event_date","years":5}]}\n' >"$edition/storage_terms.json"
    at centre-1 catalogue enact "$edition" "${act[@]}" >&2
}

# A territory without a line sends a bundle and gets the receipt.
carry_bundles() {
    say "a bundle with its receipt, and a new key for bundles"
    stop_node centre-1
    register kz-75-1 KZ-75 3 5
    at kz-75-1 bundle export --to "$work/first.bundle" >&2
    stop_node kz-75-1
    start_node centre-1
    at centre-1 bundle import "$work/first.bundle" --receipt "$work/first.receipt" >&2
    at centre-1 bundle rekey >&2
    stop_node centre-1
    start_node kz-75-1
    at kz-75-1 bundle import "$work/first.receipt" >&2
    start_node centre-1
    at_rest kz-75-1
}

make_proofs() {
    say "a signed head and proofs"
    mkdir "$work/proofs"
    at centre-1 journal proof "$corrected" --to "$work/proofs/record.txt" >&2
    at centre-1 journal heads --to "$work/proofs/head.txt" >&2
    cp "$work/centre-1/tls/authority.pem" "$work/proofs"
}

back_up() { # NODE
    say "a backup of $1 with its keys"
    if [ ! -d "$work/backups" ]; then
        mkdir "$work/backups"
        "$esep" backup key --to "$work/backups/backup.key" >"$work/backups/backup.pub"
    fi
    at "$1" backup create --to "$work/backups/$1" --key "$work/backups/backup.pub" --keys-to "$work/backups/$1.keys" >&2
}
