# shellcheck shell=bash disable=SC2154
# Further jobs of release 5.0.0.

status_has() { "$esep" node status --json "${@:2}" | jq -e "$1" >/dev/null; } # CONDITION OPTION…

# An operator adds officers from a table, and suspends one at the territory.
gives '.level >= 5' node status "${centre[@]}"
printf '%s\n' 'login;name;post;body;role;territory' 'listed;Serikova A.;clerk;Office;registrar;KZ-39' >"$work/officers.csv"
ends 0 officer add-list "$work/officers.csv" --out "$work/passwords" "${act[@]}" "${centre[@]}"
grep -rq listed "$work/passwords" || broken "the officer has no password slip"
knows_the_officer() { "$esep" officer list --json "${territory[@]}" | jq -e 'any(.login == "listed")' >/dev/null; }
until_true 120 "the officer at the territory" knows_the_officer
gives '.suspended' officer suspend listed "${act[@]}" "${territory[@]}"
gives '.suspended == false' officer resume listed "${act[@]}" "${territory[@]}"

# An analyst notes the position of a count.
gives '.position > 0' report run 1-M --period "${today%-*}" --section 1 "${centre[@]}"
position=$(member .position)

# A program looks up an article, and submits a card without a severity. Its retry asks for the number.
answers kz-39-1 GET '/v1/codes/article?find=207' 200 '.codes | any(.code == "CC-207")'
unrated=$(card CR-1 '.doc_id = "unrated" | .case_no = "263900031000050" | .registration_no = .case_no + "-1"
    | .articles += [{code: "CC-207", part: "1"}] | del(.severity)')
answers kz-39-1 POST /v1/documents 201 .number "$unrated"
number=$(member .number)
answers kz-39-1 POST '/v1/documents?numbers=all' 200 ".repeat and .number == \"$number\"" '' \
    --header 'Content-Type: application/x-ndjson' --data-binary "$unrated"

# Its correction replaces a whole list.
answers kz-39-1 POST /v1/documents 201 .number \
    "$(jq -c '. + {kind: "COR", doc_id: "shorter", supersedes: .doc_id, correction_reason: "ERR"} | .articles |= .[:1]' \
        <<<"$unrated")"
gives '.fields | .severity == "MEDIUM" and (.articles | length) == 1' record show "$number" "${territory[@]}"
at_rest

# The analyst counts again at that position, and gives the reasons for a feed.
gives '.recount' report run 1-M --period "${today%-*}" --at "$position" "${centre[@]}"
ends 0 report place 1-AD --period "$last_month" "${act[@]}" "${centre[@]}"
gives '.recount' report run 1-AD --period "$last_month" --at filed "${centre[@]}"
ends 0 feed analysis "${why[@]}" "${centre[@]}"
grep -q '^COPY ' "$work/answer" || broken "the feed has no rows"

# Officers check whether a person is wanted, describe a record, and look for unencrypted texts.
gives '.wanted' person find --iin "$iin" "${why[@]}" "${centre[@]}"
answers centre-1 GET "/v1/descriptions?numbers=$number&basis=case&purpose=check" 200 'length == 1'
gives '.records == []' personal plan --clear-texts "${why[@]}" "${centre[@]}"

# An operator adds a partner, with a script that can run twice. Clerks use either node.
partner=(--data "$work/kz-39-2")
address=127.0.0.1:$(free_port)
ends 0 node address "$address" "${territory[@]}"
stop_node kz-39-1
start_node kz-39-1
gives .token cluster token --role territory --territory KZ-39 "${centre[@]}"
joining=(node join --token "$(member .token)" --name kz-39-2 --partner "$address" "${partner[@]}")
ends 0 "${joining[@]}"
ends 0 "${joining[@]}"
start_node kz-39-2
until_true 120 "the pairing" status_has '.copies == 2' "${partner[@]}"
answers kz-39-2 POST /v1/documents 201 '.number | endswith("-P2")' "$(card RA-1 '.doc_id = "at-partner"')"
number=$(member .number)
has_the_copy() { "$esep" record show "$number" "${territory[@]}" >/dev/null 2>&1; }
until_true 120 "the record at the other node" has_the_copy
until_true 120 "the partner's backlog" backlog_is_empty kz-39-2

# The partner is lost. The survivor reports one copy, and the operator closes the lost seat.
stop_node kz-39-2 KILL
answers kz-39-1 POST /v1/documents 201 '.copies == 1' "$(card RA-1 '.doc_id = "one-copy"')"
gives '.copies == 1' node status "${territory[@]}"
gives .token territory reseat KZ-39 --node kz-39-2 "${act[@]}" "${centre[@]}"
at_rest
