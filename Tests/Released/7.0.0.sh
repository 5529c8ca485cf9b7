# shellcheck shell=bash disable=SC2154
# Further jobs of release 7.0.0.

# A clerk names the kind outside the card. A correction is validated like a new card.
card CR-1 'del(.form_code) + {doc_id: "seventh", case_no: "263900031000070", registration_no: "70", victims_count: 70}' \
    >"$work/seventh.json"
gives '.accepted == 1' register --kind CR-1 --file "$work/seventh.json" "${territory[@]}"
seventh=$(member .first)
answers kz-39-1 POST "/v1/records/${seventh//\//%2F}/corrections" 422 '.definite and (.problems | length > 0)' \
    '{"fields":{"severity":"HUGE"},"reason":"ERR"}'

# An end card with the number of another case gets a warning, and the person stays wanted.
answers kz-39-1 POST /v1/documents 201 '.warnings | any(.code == "R324")' "$(card WN-1 '
    {doc_id: "other-case", form_code: "WN-2", kind, branch, unit, sender_subject, sender_unit, official, event_date,
    doc_date, region, settlement, confidentiality, ground, start_ref: .doc_id, started, outcome: "DETAINED",
    date: .event_date, place: "Kostanay", body: "Police", case_no: "263900031000071"}')"
at_rest
gives '.wanted.searches | any(.state == "ask_first")' person find --iin "$iin" "${why[@]}" "${centre[@]}"
gives 'length == 1' finding list --code R324 --open "${centre[@]}"

# An analyst pairs articles with their parts.
gives '.rows | length == 1 and (.[0].codes | length == 2)' \
    query CR-1 --where victims_count=70 --by articles.code --by articles.part "${centre[@]}"

# A supervisor connects and disconnects the system of another body.
ends 0 catalogue show RS-1 --example
answers kz-39-1 POST /v1/documents 201 .number "$(jq -c '.doc_id = "cars"' "$work/answer")"
resource=$(member .number)
at_rest
ends 0 resource authority "${centre[@]}"
cp "$work/answer" "$work/resource-ca.pem"
gives '.resources | length == 1' resource connect CARS --record "$resource" --url https://localhost/cars \
    --ca "$work/resource-ca.pem" "${act[@]}" "${centre[@]}"
answers centre-1 GET /v1/resources 200 '.resources[0].url == "https://localhost/cars" and .client_authority'
gives '.resources == []' resource disconnect CARS "${act[@]}" "${centre[@]}"

# An offline office counts its own cards.
stop_node centre-1
gives '.total.value == 1' query CR-1 --local --where victims_count=70 "${territory[@]}"
answers kz-39-1 POST /v1/query 200 '.total.value == 1' '{"kind":"CR-1","local":true,"where":["victims_count=70"]}'
start_node centre-1
at_rest
