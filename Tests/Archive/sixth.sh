# shellcheck shell=bash disable=SC2154
# Fills the stores for `make` with content that release 6 added. The other scripts here define variables and helpers.
# Their content already yields the new cipher, indexes, checkpoints, feed changes, and closed seats and offices.

# The centre is reset to an image, and a territory proves the loss. The directory `reset` keeps that state. After the
# recovery, territories return the lost officer and cards.
roll_the_centre_back() {
    local sentence
    say "a rollback, its recovery and an expired join token"
    at centre-1 cluster token --role territory --territory KZ-19 >/dev/null
    stop_node centre-1
    take_image image
    start_node centre-1
    officer returned registrar --territory KZ-75
    await 'any(.login == "returned")' kz-75-1 officer list
    returned=$(offence 60 . | hand_in kz-75-1)
    until_true 60 "the confirmed number of $returned" has_confirmed kz-75-1 "$returned"
    stop_node centre-1 KILL
    rm -r "${work:?}/centre-1"
    mv "$work/image" "$work/centre-1"
    start_node centre-1
    await '.warnings | tostring | contains("reset to an older state")' centre-1 node status
    stop_node centre-1
    take_image reset
    sentence=$(at centre-1 centre recover apply --json | jq -r .sentence)
    at centre-1 centre recover apply --sentence "$sentence" >&2
    start_node centre-1
    until_true 60 "all territories to report" all_have_reported
    await 'any(.login == "returned")' centre-1 officer list
    at_rest kz-75-1
}

take_image() { # DIRECTORY
    cp -a "$work/centre-1" "$work/$1"
    # A real image keeps the inodes, so it does not look like a copy.
    rm "$work/$1/raft/place"
}

# Prints a card of the legacy register OLD-75, with all its dates in 2009.
legacy() { # KIND ID FILTER
    card kz-75-1 "$1" "$2" '.sender_subject = "OLD-75" | .event_date = "2009-03-02" | .doc_date = "2009-07-01"
        | .case_no = "0975-117" | walk(if type == "string" then sub("^2026-"; "2009-") else . end) | del(.official)
        | if .person then .person = {surname: "Байжанов", name: "Серік", birth_date: "1961-04-12"} else . end | '"$3"
}

# The load of KUI-2025 stays open.
close_a_load() {
    local theft='.articles = [{code: "175", part: "2"}]'
    say "a closed load with gaps, printed numbers, ended codes and a former Code"
    at centre-1 sender register OLD-75 --before 2020-01-01 "${act[@]}" >&2
    until_true 60 "the register at the territory" has_sender kz-75-1 OLD-75
    loaded=("$(legacy CR-1 РД-117/2009 "$theft | .registration_no = \"117\" | del(.fabula_kk)" | hand_in kz-75-1)")
    loaded+=("$(legacy CT-1 П-4/2009 "$theft"' | .sentence_kind = "FORMER" | .person.birth_place.country = "SU"
        | del(.court.in_force, .sentence_months, .conditional)' | hand_in kz-75-1)")
    loaded+=("$(legacy WN-1 Р-9/2009 '.case_no = "б/н" | del(.wanted_ground)' | hand_in kz-75-1)")
    at_rest kz-75-1
    until_true 120 "the derivation" is_derived
    at centre-1 sender close OLD-75 --territory KZ-75 --cards 3 --complete-from 2009-01-01 "${act[@]}" >&2
    at centre-1 cluster config --article-prefix required "${act[@]}" >&2
    at kz-75-1 record correct "${loaded[0]}" --set victims_count=2 --reason ERR >&2
    legacy CR-1 forgotten "$theft" >"$work/law/refused-D030.ndjson"
    offence 61 "$theft"' | .act_from = "2014-03-02" | .act_to = .act_from | .event_date = .act_from | del(.severity)' \
        >"$work/law/refused-V010.ndjson"
}

# The centre and a territory change four records concurrently. Only the last conflict is resolved.
cause_newer_conflicts() {
    local number
    say "conflicts of lists, of a wanted person's name, and of corrections with cancellations"
    conflicting=("$(offence 62 . | hand_in kz-75-1)")
    conflicting+=("$(opened kz-75-1 WN-1 two-names '.case_no = "2675000319063"
        | .person |= (del(.id_document, .previous_names) + {iin: "900101300027", surname: "Тілеуов", name: "Мұрат",
            birth_date: "1990-01-01"})')")
    conflicting+=("$(offence 64 . | hand_in kz-75-1)")
    conflicting+=("$(offence 65 . | hand_in kz-75-1)")
    until_true 60 "the confirmed numbers" has_confirmed kz-75-1 "${conflicting[3]}"
    stop_node centre-1
    change_article_and_name kz-75-1 CC-189 Жақыпов
    for number in "${conflicting[@]:2}"; do
        at kz-75-1 record correct "$number" --set victims_count=4 --reason ERR >&2
    done
    stop_node kz-75-1
    start_node centre-1
    change_article_and_name centre-1 CC-190 Сүлейменов
    for number in "${conflicting[@]:2}"; do at centre-1 record cancel "$number" --reason DUP >&2; done
    start_node kz-75-1
    at_rest kz-75-1
    at centre-1 discrepancy resolve "${conflicting[3]}" --field kind --value COR --reason ERR "${why[@]}" >&2
}

change_article_and_name() { # NODE ARTICLE SURNAME
    at "$1" record correct "${conflicting[0]}" --set "articles=[{\"code\":\"$2\",\"part\":\"2\"}]" --reason ERR >&2
    at "$1" record correct "${conflicting[1]}" --set "person.surname=$3" --reason ERR >&2
}

# Each partner runs alone. It accepts the same whole-card correction, and a different card with the same id.
separate_the_partners() {
    local accident node
    say "a retried correction, and two records with one id"
    accident=$(card kz-59-1 RA-1 retried)
    shared+=("$(hand_in kz-59-1 <<<"$accident")")
    until_true 60 "the record at the partner" has_confirmed kz-59-2 "${shared[-1]}"
    for node in centre-1 kz-59-1 kz-59-2; do stop_node $node; done
    for node in kz-59-1 kz-59-2; do
        start_node $node
        jq -c '. + {kind: "COR", doc_id: "retried-2", supersedes: .doc_id, correction_reason: "ERR", injured: 3}' \
            <<<"$accident" | hand_in $node >&2
        shared+=("$(jq -c --arg road "A-${node##*-}" '. + {doc_id: "one-id", $road}' <<<"$accident" | hand_in $node)")
        stop_node $node
    done
    for node in centre-1 kz-59-1 kz-59-2; do start_node $node; done
    for node in kz-59-1 kz-59-2; do
        await_pairing $node
        at_rest $node
    done
}

approve_an_export() {
    local number export=(record export --out "$work/export.ndjson" --basis "Order 61" --purpose archive)
    [[ $("$esep" record export --help) != *--without-restricted* ]] || export+=(--without-restricted)
    say "an approved export, a load that awaits approval, and an audited query"
    officer first.supervisor supervisor --iin - <<<"$(iin_of 17)"
    officer second.supervisor supervisor --iin - <<<"$(iin_of 18)"
    by first.supervisor "${export[@]}" >&2 || [ $? = 3 ]
    number=$(by second.supervisor approve list --json | jq 'map(.number) | max')
    by second.supervisor approve "$number" >&2
    # The exit status is 2 if the export lacks restricted values.
    by first.supervisor "${export[@]}" >&2 || [ $? = 2 ]
    by first.supervisor query CR-1 --period 2009 --list "${why[@]}" >&2
    at centre-1 cluster config --load-approval required "${act[@]}" >&2
    by first.supervisor sender register OLD-10 --before 2020-01-01 "${act[@]}" >&2 || [ $? = 3 ]
}

# A trigger stands for a bug, so that the centre `deriving` rejects a batch. Its territory never sends the batch again.
# Stops both nodes.
reject_a_batch() {
    local store=$work/deriving/store.sqlite
    say "a rejected batch"
    stop_node deriving
    sqlite3 "$store" "CREATE TRIGGER fault BEFORE INSERT ON record BEGIN SELECT RAISE(ABORT, 'planted'); END"
    start_node deriving
    register sending KZ-75 1 9 RA-1
    until_true 60 "the rejection" names_the_rejection
    stop_node sending
    stop_node deriving
    sqlite3 "$store" "DROP TRIGGER fault"
}

names_the_rejection() { [[ $(at deriving cluster check --json) == *"sending (KZ-75): planted"* ]]; }

# The queries name fixed periods and no deadlines, so their responses are the same on any day.
ask_the_centre_since_release_6() {
    ask_any_node_since_release_6 centre-1
    ask centre-1 query CR-1 --where territory=KZ-75 --period 2009 --by articles.code --sum damage.tenge
    ask centre-1 query CR-1 --by territory --by severity
    ask centre-1 query CR-2 --persons --by person.sex
    ask centre-1 query CR-1 --period 2009 --list "${why[@]}"
    ask centre-1 report run 1-M --period 2009-03 --section 1 --territory KZ-75
    ask centre-1 account list --type 3 --territory KZ-75 --open --to 2009-12-31 "${why[@]}"
    # A query for the hidden surname is not recorded: its response counts the territories that are silent now.
    ask centre-1 person find --surname Сүлейменов --name Мұрат --birth 1990-01-01 "${why[@]}"
    ask centre-1 journal show --action record.export
    ask centre-1 journal show --officer first.supervisor
    ask centre-1 journal show --basis "Order 61"
}

ask_the_territory_since_release_6() {
    ask_any_node_since_release_6 kz-75-1
    ask kz-75-1 record unsent
    ask kz-75-1 record search --iin 850707100017 "${why[@]}"
    ask kz-75-1 record search --surname Жақыпов "${why[@]}"
    ask kz-75-1 record search --case 0975-117 "${why[@]}"
    ask kz-75-1 sender list
}

ask_any_node_since_release_6() { # NODE
    local number plate
    for number in "$returned" "${loaded[@]}" "${conflicting[@]}"; do ask "$1" record show "$number" "${why[@]}"; done
    ask "$1" record history "${conflicting[3]}" "${why[@]}"
    ask "$1" record list --document РД-117/2009
    ask "$1" record list --number 2675000319062-1
    ask "$1" record list --sender OLD-75 --kind WN-1
    plate=$(jq -rs '[.[].vehicles[]?.plate // empty][-1]' "$work/kz-75-1.7.ndjson")
    ask "$1" record list --plate "$plate" "${why[@]}"
}
