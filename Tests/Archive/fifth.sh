# shellcheck shell=bash disable=SC2154
# Fills the stores for `make` with content that release 5 added. The other scripts here define variables and helpers.

# Succeeds if the response to a command meets a condition of jq.
shows() { at "$2" "${@:3}" --json | jq -e "$1" >/dev/null; } # CONDITION NODE WORD…

await() { until_true 60 "$*" shows "$@"; } # CONDITION NODE WORD…

await_pairing() { await '.copies == 2' "$1" node status; } # NODE

# Runs a function, then restores the centre from a backup that lacks its effects. Territories send the lost decisions
# back, and the centre skips confirmed numbers and author numbers.
lose_at_the_centre() { # FUNCTION
    local backup=$work/earlier
    "$esep" backup key --to "$backup.key" >"$backup.pub"
    at centre-1 backup create --to "$backup" --key "$backup.pub" --keys-to "$backup.keys" >&2
    "$1"
    at_rest kz-75-1
    say "a restored centre"
    stop_node centre-1
    rm -r "${work:?}/centre-1"
    at centre-1 backup restore "$backup" --key "$backup.key" --keys "$backup.keys" >&2
    taken_for_moved centre-1
    start_node centre-1
    await 'length == 1' centre-1 journal show --action edition.enacted
    until_true 60 "all territories to report" all_have_reported
    at_rest kz-75-1
    until_true 120 "the derivation" is_derived
}

# One of two partners is lost offline, and the survivor delivers its log. A third node replaces the lost one.
replace_a_partner() {
    local survivor
    say "partners, a carried log and a closed seat"
    survivor=127.0.0.1:$(free_port)
    join KZ-59 kz-59-1 --listen "$survivor"
    join KZ-59 kz-59-0 --partner "$survivor"
    await_pairing kz-59-0
    register kz-59-1 KZ-59 4 1 CR-1
    at_rest kz-59-1
    stop_node centre-1
    shared=("$(opened_at_partner kz-59-0 1)")
    stop_node kz-59-0 KILL
    start_node centre-1
    until_true 120 "the carried log" has_confirmed centre-1 "${shared[0]}" 2>/dev/null
    at centre-1 territory reseat KZ-59 --node kz-59-0 "${act[@]}" >/dev/null
    join KZ-59 kz-59-2 --partner "$survivor"
    await_pairing kz-59-2
    shared+=("$(opened_at_partner kz-59-2 2)")
    at kz-59-1 record correct "${shared[1]}" --set person.name=Айдар --reason ERR >&2
    at kz-59-2 record correct "${shared[0]}" --set person.name=Дамир --reason ERR >&2
    at_rest kz-59-1
    at_rest kz-59-2
}

opened_at_partner() { # NODE SEED
    "$esep" generate --kind AD-1 --territory KZ-59 --count 9 --seed "59$2" --from "$first" --to "$last" |
        jq -cs 'map(select(.person))[0]' | hand_in "$1"
}

register_newer_cards() {
    local number
    say "a name as in the document, a derived severity, a replaced list and an outdated step"
    shown+=("$(opened kz-75-1 WN-1 original-name '.case_no = "2675000319050"
        | .person |= (del(.iin, .id_document, .previous_names, .patronymic) + {surname: "Чжан", name: "Вэй",
            surname_orig: "Cheung", name_orig: "Wai", citizenship: "CN", no_iin_reason: "FOREIGN",
            birth_date: "1979-02-11"})')")
    shown+=("$(offence 51 '.articles = [{code: "CC-207", part: "1"}, {code: "CC-208", part: "1"}] | del(.severity)' |
        hand_in kz-75-1)")
    offence 51 '{form_code, doc_date, sender_subject, sender_unit, official, kind: "COR", doc_id: "shorter-list",
        supersedes: .doc_id, correction_reason: "ERR", articles: [{code: "CC-207", part: "1"}]}' | hand_in kz-75-1 >&2
    number=$(opened kz-75-1 RQ-1 reopened)
    at kz-75-1 desk take "$number" outcome=REFUSED reasons=SR-09 >&2
    at kz-75-1 record correct "$number" --set "received_on=$today" --reason ERR >&2
    at kz-75-1 desk take "$number" outcome=REFUSED reasons=SR-09 >&2
    decided+=("$number")
    at_rest kz-75-1
}

# Blocks and destroys personal data, and sets `matter`.
destroy() { # FIRST SECOND OPTION…
    matter=$(at centre-1 personal block "${@:3}" --ground 94-V/24/1/4 "${act[@]}" --json | jq -r .matter)
    agreed "$1" "$2" personal destroy "$matter"
}

destroy_parts_of_cards() {
    say "a destroyed person in a list, and a destroyed inspection with a former subject"
    shown+=("$(opened kz-75-1 CR-3 two-persons '.case_no = "2675000319051" | .per_person |= [.[0] + {
        iin: "571009201605", surname: "Нұрова", name: "Сәуле", birth_date: "1957-10-09"}] + .')")
    shown+=("$(opened kz-75-1 IN-1 other-subject '.act_no = "18-Т" | .registration_decision = "REG"
        | .registration_no = "75-18" | .registered_on = .act_date')")
    at kz-75-1 record correct "${shown[-1]}" --set subject.bin=050140000656 --reason ERR >&2
    at_rest kz-75-1
    destroy first.dpo second.dpo --iin 571009201605
    destroy first.dpo second.dpo --record "${shown[-1]}"
    until_true 60 "the keys to be deleted everywhere" is_destroyed "$matter"
}

change_local_state() {
    local token
    say "a suspended officer and a refused card of a program"
    at kz-75-1 officer suspend b.deputy "${act[@]}" >&2
    officer program-75 registrar --territory KZ-75
    token=$(at centre-1 officer token program-75 --sender POLICE-75 --to "$(date -u -d '+300 days' +%F)" "${act[@]}" \
        --json | jq -r .token)
    until_true 60 "the refusal of a card" is_refused "$token"
}

is_refused() { # TOKEN
    [ "$(offence 52 '.sender_subject = "POLICE-75" | del(.case_no)' |
        curl --silent --unix-socket "$work/kz-75-1/esep.sock" --header "Authorization: Bearer $1" --json @- \
            --output /dev/null --write-out '%{http_code}' http://node/v1/documents)" = 422 ]
}

replace_the_edition() {
    say "a replaced edition"
    edit "$work/2040-01-01/storage_terms.json" '.terms[0].years = 6'
    at centre-1 catalogue enact "$work/2040-01-01" "${act[@]}" >&2
}

# The centre keeps the facts that these changes replace. Sets `position` to the log position before them.
change_counted_cards() {
    say "changes after a filing"
    # shellcheck disable=SC2034
    position=$(at centre-1 report run 1-M --period "${today%-*}" --json | jq .position)
    at kz-75-1 record cancel "$(number_of kz-75-1 7 true 1)" --reason DUP >&2
    at kz-75-1 record cancel "$(number_of kz-75-1 1 '.form_code == "CR-1"' 3)" --reason DUP >&2
    at kz-59-1 record correct "$(number_of kz-59-1 1 true 1)" --set victims_count=7 --reason ERR >&2
    register kz-75-1 KZ-75 2 8 RA-1
    at centre-1 person link "$(subject_of "$(iin_of 9)")" "$(subject_of "$(iin_of 10)")" --basis "letter 3" >&2
    at_rest kz-75-1
    at_rest kz-59-1
}

# The partners stay offline from here on, so the centre keeps the fingerprints of this person.
leave_a_destruction_unconfirmed() {
    local number
    say "a destruction that the partners have not confirmed"
    number=$(opened_at_partner kz-59-1 3)
    until_true 60 "the confirmed number of $number" has_confirmed kz-59-2 "$number"
    stop_node kz-59-1
    stop_node kz-59-2
    # A restart of the centre has signed the other officers out.
    officer third.dpo dpo --iin - <<<"$(iin_of 15)"
    officer fourth.dpo dpo --iin - <<<"$(iin_of 16)"
    destroy third.dpo fourth.dpo --record "$number"
    await '[.holders[] | select(.state != "done").name] == ["KZ-59"]' centre-1 personal status "$matter"
}

# The centre is stopped. Each partner has an entry of the other that the centre lacks, and one entry has no copy yet.
ask_the_partners() {
    local node number
    start_node kz-59-1
    start_node kz-59-2
    await_pairing kz-59-1
    await_pairing kz-59-2
    shared+=("$(opened_at_partner kz-59-1 4)")
    at kz-59-2 record correct "${shared[-1]}" --set person.name=Арман --reason ERR >&2
    for node in kz-59-1 kz-59-2; do
        if [ $node = kz-59-2 ]; then opened_at_partner $node 5 >&2; fi
        ask $node record list
        for number in "${shared[@]}"; do
            ask $node record show "$number" "${why[@]}"
            ask $node record history "$number" "${why[@]}"
        done
        stop_node $node
    done
}

# A second cluster's centre is stored with a derivation pending. Its recorded response is from after the derivation.
interrupt_a_derivation() {
    local token
    say "a pending derivation"
    at deriving node init --role centre --name deriving --listen "127.0.0.1:$(free_port)" >&2
    start_node deriving
    await '.leader != null' deriving cluster status
    token=$(at deriving cluster token --role territory --territory KZ-75)
    at sending node join --token "$token" --name sending >&2
    start_node sending
    at deriving sender register KUI-2025 --before 2025-03-15 "${act[@]}" >&2
    until_true 60 "the register at the territory" has_sender sending KUI-2025
    "$esep" generate --kind CR-1 --territory KZ-75 --count 9 --seed 6 --from 2025-03-01 --to 2025-03-31 |
        jq -c '.sender_subject = "KUI-2025"' | hand_in sending >&2
    at_rest sending
    reject_a_batch
    node_options=(--hold-work)
    start_node deriving
    # shellcheck disable=SC2034
    node_options=()
    at deriving sender register KUI-2025 --before 2026-01-01 "${act[@]}" >&2
    shows '.derived_percent != null' deriving node status
    stop_node deriving
    cp -a "$work/deriving" "$work/pending"
    start_node deriving
    await '.derived_percent == null' deriving node status
    ask deriving report run 1-M --period 2025-03
    stop_node deriving
    rm -r "${work:?}/deriving"
    mv "$work/pending" "$work/deriving"
}
