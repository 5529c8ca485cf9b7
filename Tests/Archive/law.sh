# shellcheck shell=bash disable=SC2154
# Fills the stores for `make` with what follows from the law: editions, cards at the edge of the rules, proceedings,
# decisions about persons, and filed forms. `make` and `content.sh` define the variables and the other functions.

# Prints the catalogue's example of a card, dated today, at the place of the node. A filter of jq changes it.
card() { # NODE KIND ID [FILTER]
    local place
    place=$(jq -cs 'map(select(.settlement))[0] | {region, settlement}' "$work/${1/kz-10-1/kz-10-0}.1.ndjson")
    at "$1" catalogue show "$2" --example | jq -c --arg day "$today" --arg id "$3" --argjson place "$place" \
        ". + {doc_id: \$id, doc_date: \$day, event_date: \$day} + \$place | ${4:-.}"
}

# Registers the card on standard input, and prints its number.
hand_in() { # NODE
    local outcome
    rm -f "$work/rejects"
    outcome=$(at "$1" register --kind auto --file - --rejects "$work/rejects" --json) ||
        { cat "$work/rejects" >&2; return 1; }
    jq -r .first <<<"$outcome"
}

opened() { card "$@" | hand_in "$1"; } # NODE KIND ID [FILTER]

# Prints a card CR-1 of a case of its own.
offence() { # N FILTER
    card kz-75-1 CR-1 "offence-$1" ".case_no = \"26750003190$1\" | .registration_no = .case_no + \"-1\" | $2"
}

signed() { "$esep" sender sign --key "$work/body.key" --cert "$work/body.pem"; }

has_sender() { at "$1" sender list --json | jq -e --arg code "$2" 'any(.code == $code)' >/dev/null; } # NODE CODE

confirmed() { at centre-1 record show "$1" "${why[@]}" --json | jq -r .number; } # PROVISIONAL

is_derived() { at centre-1 node status --json | jq -e '.derived_percent == null' >/dev/null; }

edit() { # FILE FILTER
    jq "$2" "$1" >"$1.new"
    mv "$1.new" "$1"
}

# Enacts an edition from today on. The nation adds a code, an article, a rule, a proceeding and a storage term. It
# renames a code, and turns a rule that refuses into one that warns. The folder `law` gets cards that show the changes.
change_the_law() {
    local edition=$work/$today
    say "an edition in force with changes of the nation"
    at centre-1 catalogue export "$edition" >&2
    edit "$edition/code_lists.json" '
        (.lists[] | select(.name == "correction_reason") | .codes) |=
            map(if .code == "ERR" then .labels[0] = "slip of the pen" else . end)
            + [{code: "LETTER", labels: ["letter of a body", "органның хаты", "письмо органа"]}]
        | (.lists[] | select(.name == "article") | .codes) += [{
            code: "CC-187-9", labels: ["petty theft", "ұсақ-түйек жымқыру", "мелкое хищение"],
            with: {severity: ["MISD"], iccs: ["05"], liable_from: ["16"]}}]'
    edit "$edition/rules.json" '
        (.rules[] | select(.code == "V203") | .severity) = "W"
        | .rules += [{
            code: "V299", severity: "E", scope: "document", kinds: ["CR-1"], basis: "Order 25",
            message: ["more than 5,000 victims", "жәбірленушілер 5 000-нан көп", "потерпевших больше 5 000"],
            remedy: ["check the number", "санын тексеріңіз", "проверьте число"],
            when: [{if: ["cmp", "victims_count", ">", 5000], path: "victims_count"}]}]'
    sed -n '/^{"proceeding":"COMPLAINT"/,/^```/p' ops/docs/using/editing-the-law.md | sed '$d' >"$edition/COMPLAINT.json"
    printf '{"terms":[{"kind":"CR-4","law":"Order 7","after":"handed_on","years":0}]}\n' >"$edition/storage_terms.json"
    at centre-1 catalogue enact "$edition" "${act[@]}" >&2
    until_true 60 "the edition at the territory" at kz-75-1 catalogue show CM-1 --example >/dev/null 2>&1
    until_true 120 "the derivation" is_derived

    local petty='.articles = [{code: "CC-187-9", part: "1"}] | .severity = "MISD"' early='.act_to = "2026-03-04"'
    shown+=("$(offence 10 "$petty" | hand_in kz-75-1)")
    shown+=("$(offence 11 "$early" | hand_in kz-75-1)")
    at kz-75-1 record correct "${shown[-1]}" --set victims_count=2 --reason LETTER >&2
    decided+=("$(opened kz-75-1 CM-1 complaint)")
    at kz-75-1 desk take "${decided[-1]}" outcome=UPHELD >&2
    mkdir "$work/law"
    { offence 12 "$petty"; offence 13 "$early"; card kz-75-1 CM-1 later-complaint; } >"$work/law/accepted.ndjson"
    offence 14 '.victims_count = 5001' >"$work/law/refused-V299.ndjson"
}

# Registers cards that the release accepts although they are wrong. Later programs must show what they state.
register_odd_cards() {
    say "severities that differ from the law, a part that does not exist, a fine above its limit"
    shown+=("$(offence 20 '.articles[0].part = "3" | .severity = "MEDIUM"' | hand_in kz-75-1)")
    shown+=("$(offence 21 '.articles = [{code: "CC-99", part: "1"}] | .severity = "MISD" | .severity_reason = "QUAL"' |
        hand_in kz-75-1)")
    shown+=("$(offence 22 '.articles[0].part = "77"' | hand_in kz-75-1)")
    shown+=("$(offence 23 'del(.articles[0].part)' | hand_in kz-75-1)")
    shown+=("$(opened kz-75-1 AD-1 high-fine '.articles = [{code: "AC-599", part: "1"}] | .fine.amount = "259500.00"')")
}

load_an_earlier_register() {
    say "an earlier register"
    at centre-1 sender register KUI-2025 --before 2026-01-01 "${act[@]}" >&2
    until_true 60 "the register at the territory" has_sender kz-75-1 KUI-2025
    "$esep" generate --kind CR-1 --territory KZ-75 --count 3 --seed 6 --from 2025-03-01 --to 2025-03-31 |
        jq -c '.sender_subject = "KUI-2025"' | hand_in kz-75-1 >/dev/null
}

# Two territories use one document id twice. The records of one id are joined.
share_document_ids() {
    local id one other
    say "equal document ids"
    for id in 31 32; do
        one=$(offence $id . | hand_in kz-75-1)
        at_rest kz-75-1
        other=$(opened kz-10-1 CR-1 "offence-$id" ".case_no = \"26100003190$id\" | .registration_no = .case_no + \"-1\"")
        at_rest kz-10-1
        shown+=("$other")
    done
    at centre-1 record join "$(confirmed "$one")" "$(confirmed "$other")" --basis "letter 75-12" >&2
}

# Opens each kind of proceeding, and takes steps in most of them.
keep_registers() {
    local kind step steps number
    say "a proceeding of each kind"
    while IFS='|' read -r kind steps; do
        number=$(opened kz-75-1 "$kind" "register-$kind")
        until_true 60 "$number at the centre" has_confirmed centre-1 "$number" 2>/dev/null
        IFS='|' read -ra steps <<<"$steps"
        for step in "${steps[@]}"; do
            # shellcheck disable=SC2086
            at centre-1 desk take "$number" $step >&2
        done
        if [ ${#steps[@]} -gt 0 ]; then decided+=("$number"); fi
    done <<STEPS
TR-1|outcome=APPLIED|outcome=ENDED why=denounced
SO-1|outcome=AGREED agreement_no=1 agreement_date=2026-03-02|outcome=STARTED
SI-1|outcome=FIXED action=repaired|outcome=CLOSED checked_by=auditor
DM-1|outcome=FULFILLED act_no=1 measures=repaired
IN-6|outcome=FULFILLED proof=letter
PO-1|outcome=PUBLISHED
UN-1|outcome=ENDED why=dismissed
AG-1|outcome=ENDED why=closed
SD-1|outcome=FULFILLED proof=letter
SC-1|outcome=CLEAN
BR-1|outcome=REPORTED proof=receipt|outcome=REMEDIED remedied=repaired
CN-1|outcome=REVOKED
XS-1|outcome=CONFIRMED
IX-2|outcome=ACTIVE
IX-4|outcome=GRANTED
XB-1|
ER-1|
RS-1|
SG-1|
STEPS
}

# The examples of the catalogue tell the story of one man, from the suspicion to the public list.
follow_a_case() {
    local number
    say "a case with a verdict, a search, a question of a body, a publication and a case file"
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 3650 -subj /CN=body \
        -keyout "$work/body.key" -out "$work/body.pem" 2>/dev/null
    at centre-1 sender register INV-KZ-39-0117 --cert "$work/body.pem" "${act[@]}" >&2
    until_true 60 "the asker at the territory" has_sender kz-75-1 INV-KZ-39-0117
    number=$(opened kz-75-1 IX-2 asker '.valid_to = "2099-12-31"')
    until_true 60 "the registration of the asker" at centre-1 desk take "$number" outcome=ACTIVE >&2
    opened kz-75-1 CR-1 cr1-000017 '.case_user = "INV-KZ-39-0117"' >/dev/null
    opened kz-75-1 CR-2 suspect '.victim_age = 9' >/dev/null
    opened kz-75-1 WN-1 wanted >/dev/null
    number=$(card kz-75-1 IX-1 question 'del(.signature, .cert_id) | .case_no = "263900031000017"' | signed |
        hand_in kz-75-1)
    until_true 60 "the answer to the question" at kz-75-1 desk answer "$number" "${why[@]}" >&2
    shown+=("$(opened kz-75-1 CT-1 verdict '.marks = ["SEXMIN"] | .articles = [{code: "CC-121", part: "1"}]')")
    decided+=("$(opened kz-75-1 PB-1 proposal '.verdict_ref = "COURT-KZ-39/verdict"')")
    at_rest kz-75-1
    until_true 60 "the publication" at centre-1 desk take "${decided[-1]}" outcome=PUBLISHED >&2

    opened kz-75-1 CR-3 ended '.case_no = "2675000319023" | .decision = "TERM-N" | del(.per_person)' >/dev/null
    number=$(opened kz-75-1 CR-4 file '.case_no = "2675000319023" | .decision_ref = "ended" | del(.archived_on, .shelf)')
    at kz-75-1 desk take "$number" movement=ACCEPTED volumes=2 sheets=418 shelf=4-12 >&2
    at kz-75-1 desk take "$number" movement=ISSUED to_body=POL-KZ-75 "return_by=$today" request_no=4-12/118 \
        "request_date=$today" signed_by=investigator issue_ground=request volumes=2 sheets=418 >&2
    at kz-75-1 desk take "$number" movement=STORED >&2
    decided+=("$number")
    at_rest kz-75-1
}

subject_of() { at centre-1 person find --iin "$1" "${why[@]}" --json | jq -r '.subjects[0].subject'; } # IIN

# A namesake of the wanted man is another person, and a third card is about a man with stolen papers.
decide_who_is_who() {
    local number
    say "namesakes, stolen papers, an open question and a certificate"
    opened kz-75-1 WN-1 namesake '.case_no = "2675000319040" | .person.iin = "850707100027"' >/dev/null
    number=$(opened kz-75-1 AD-1 stolen-papers '.case_no = "2675-0778"')
    # One IIN with two names stays an open question.
    opened kz-75-1 AD-1 mistyped ".case_no = \"2675-0779\" | .person.iin = \"$(iin_of 7)\" | .person.name = \"Марат\"
        | .person.surname = \"Оспанов\" | del(.person.id_document)
        | .person += $(jq -cs --arg iin "$(iin_of 7)" 'map(.person | select(.iin == $iin))[0] | {birth_date, sex}' \
        "$work/kz-75-1.1.ndjson")" >/dev/null
    at_rest kz-75-1
    at centre-1 person unlink "$(subject_of 850707100017)" "$(subject_of 850707100027)" --basis "letter 1" >&2
    at centre-1 person part "$(confirmed "$number")" --of "$(subject_of 850707100017)" --basis "letter 2" >&2
    at centre-1 personal certify --iin 850707100017 --surname Әбдірахманов --name Қайрат --birth 1985-07-07 \
        "${why[@]}" --to "$work/certificate.txt" >"$work/interim.txt" || grep -q '^Interim answer' "$work/interim.txt"
}

# A suspect's data are destroyed, and figures keep their facts. A later card about him is blocked. A correction puts
# another person on a third card.
follow_a_destruction() {
    local number matter man='.person |= (del(.id_document, .previous_names) + {
        iin: "520314100012", surname: "Омаров", name: "Болат", birth_date: "1952-03-14"})'
    say "a destroyed suspect, a later card about him, and a replaced person"
    shown+=("$(opened kz-75-1 CR-2 destroyed-suspect "$man | .case_no = \"2675000319020\" | .offence = \"offence-20\"")")
    at_rest kz-75-1
    matter=$(at centre-1 personal block --iin 520314100012 --ground 94-V/24/1/4 "${act[@]}" --json | jq -r .matter)
    agreed first.dpo second.dpo personal destroy "$matter"
    until_true 60 "the keys to be deleted everywhere" is_destroyed "$matter"
    shown+=("$(opened kz-75-1 AD-1 later-card "$man | .case_no = \"2675-0780\"")")
    number=$(opened kz-75-1 AD-1 wrong-person '.case_no = "2675-0781"')
    at_rest kz-75-1
    at kz-75-1 record correct "$number" --set person.iin=850707100027 --set person.name=Ерлан --reason ERR >&2
    shown+=("$number")
    at_rest kz-75-1
}

# Registers the examples of the kinds that no other function uses.
register_every_kind() {
    local kind
    say "the other kinds of cards"
    for kind in CT-2 WN-2 AD-2 RA-2 FP-1 FC-1 CO-1 MR-1 CF-1 MS-1 MS-2 UC-1 UC-2 UP-1 UP-2 CV-1 CV-2 DS-1 DS-2 ED-1 \
        ED-2 IN-2 IN-3 IN-4 PL-1; do
        opened kz-10-1 "$kind" "example-$kind" >/dev/null
    done
    at_rest kz-10-1
}

# Files a form, and the collection of its quarter. Late cards then make a revision necessary.
file_forms() {
    local quarter
    say "a submitted figure, filed forms, a revision and a collection"
    at centre-1 sender register AKIM-KZ-75 --cert "$work/body.pem" --owes RF-1 --territory KZ-75 "${act[@]}" >&2
    until_true 60 "the body at the territory" has_sender kz-75-1 AKIM-KZ-75
    card kz-75-1 RF-1 figure "del(.part, .signature, .cert_id, .whole, .settlement) + {
        sender_subject: \"AKIM-KZ-75\", body: \"AKIM-KZ-75\", figure: \"OL-REC\", value: 100, event_date: \"$last\",
        period_from: \"$month-01\", period_to: \"$last\"}" | signed | hand_in kz-75-1 >/dev/null
    at_rest kz-75-1
    place 1-OL "$month"
    place DTP-1 "$month"
    register kz-75-1 KZ-75 12 7 RA-1
    at_rest kz-75-1
    place DTP-1 "$month" "late cards"
    quarter=$(at centre-1 collection list --json | jq -r '[.copies[] | select(.collection == "DRUGS").period] | max')
    place 1-N "$quarter"
    at centre-1 collection take DRUGS "$work/collections" --period "$quarter" >&2
    at centre-1 collection confirm DRUGS --period "$quarter" --by GPO-LEAD --proof "letter 7" >&2
}

place() { at centre-1 report place "$1" --period "$2" --note "${3:-}" "${act[@]}" >/dev/null; } # FORM PERIOD [NOTE]
