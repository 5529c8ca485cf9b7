# shellcheck shell=bash disable=SC2154
# Fills the stores for `make` with content that release 7 added. The other scripts here define variables and helpers.
# Their content already yields the new facts and name keys, and a conflict of whole lists.

register_slips_and_future_dates() {
    local man='.person |= (del(.id_document, .previous_names) + {
        iin: "660130305113", surname: "Мұқанәлиев", name: "Ғабит", birth_date: "1966-01-30"})'
    say "an end card that contradicts its notice, a verdict that is not in force, and an empty correction"
    doubtful=("$(opened kz-75-1 WN-1 doubted "$man"' | .case_no = "2675000319070"')")
    doubtful+=("$(opened kz-75-1 WN-2 other-case '.start_ref = "POL-KZ-39/doubted" | .case_no = "2675000319071"')")
    doubtful+=("$(opened kz-75-1 CT-1 not-in-force "$man"' | .case_no = "2675000319072"
        | .court.in_force = "2099-01-05"')")
    doubtful+=("$(offence 73 'del(.address_text)' | hand_in kz-75-1)")
    offence 73 '{form_code, doc_date, sender_subject, sender_unit, official, kind: "COR", doc_id: "absent-value",
        supersedes: .doc_id, correction_reason: "ERR", address_text: null}' | hand_in kz-75-1 >&2
    at_rest kz-75-1
    await 'any(.kind == "WN-2")' centre-1 finding list --code R324 --open
}

# No request names these resources, so their address is never called.
connect_resources() {
    local code number
    say "a connected and a disconnected resource"
    for code in CARS LAND; do
        number=$(opened kz-75-1 RS-1 "resource-$code")
        at_rest kz-75-1
        at centre-1 resource connect $code --record "$number" --url "https://localhost/$code" --ca "$work/body.pem" \
            "${act[@]}" >&2
    done
    at centre-1 resource disconnect LAND "${act[@]}" >&2
}

ask_the_centre_since_release_7() {
    local number
    for number in "${doubtful[@]}"; do ask centre-1 record show "$number" "${why[@]}"; done
    ask centre-1 record history "${doubtful[3]}" "${why[@]}"
    ask centre-1 person find --iin 660130305113 "${why[@]}"
    ask centre-1 resource list
    ask centre-1 query CR-1 --by articles.code --by articles.part
}

ask_the_territory_since_release_7() {
    ask kz-75-1 query CR-1 --local --by severity
    ask kz-75-1 record search --surname Mukanaliev --name Gabit "${why[@]}"
}
