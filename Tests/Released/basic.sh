# shellcheck shell=bash disable=SC2034,SC2154
# Jobs that users of every release do. `run` sources this file first. `cards.ndjson` has the examples of release 0.1.0.

centre=(--data "$work/centre-1")
territory=(--data "$work/kz-39-1")
act=(--act 41 --basis "Order 25")
why=(--basis "case 39-1" --purpose "check before a trial")
iin=850707100017
today=$(date -u -d '+5 hours' +%F)
last_month=$(date -u -d "${today%-*}-01 -1 month" +%Y-%m)

# Prints a card of `cards.ndjson`, changed by a filter of jq.
card() { jq -c "select(.form_code == \"$1\") | ${2:-.}" Tests/Released/cards.ndjson; } # KIND [FILTER]

at_rest() { until_true 120 "an empty backlog" backlog_is_empty kz-39-1; }

# An operator sets up and watches the nodes.
ends 0 node init --role centre --name centre-1 --listen "127.0.0.1:$(free_port)" "${centre[@]}"
start_node centre-1
gives '.token and .expires' cluster token --role territory --territory KZ-39 "${centre[@]}"
ends 0 node join --token "$(member .token)" --name kz-39-1 "${territory[@]}"
start_node kz-39-1
gives '.role == "territory" and .territory == "KZ-39" and .certificate_days > 300' node status "${territory[@]}"
ends 1 cluster check --json "${centre[@]}"
holds '.leader == "centre-1" and .nodes[0].restart_is_safe == false' esep cluster check

# A clerk hands in a file with one wrong card, and hands it in again.
{ cat Tests/Released/cards.ndjson; card CR-1 '.doc_id = "no-case" | del(.case_no)'; } >"$work/cards.ndjson"
registering=(register --kind auto --file "$work/cards.ndjson" --json "${territory[@]}")
ends 2 "${registering[@]}" --receipts "$work/receipts" --rejects "$work/rejects"
holds '.accepted == 5 and .rejected == 1' esep register
cp "$work/rejects" "$work/answer"
holds '.line == 6 and .field == "case_no" and .code and .remedy' "the file of rejects"
offence=$(jq -r 'select(.line == 1).number' "$work/receipts")
accident=$(jq -r 'select(.line == 5).number' "$work/receipts")
[[ $offence == KZ-39/20??/CR-1/000001-P ]] || broken "the receipt has the number $offence"
ends 2 "${registering[@]}" --receipts "$work/receipts-again" --rejects "$work/rejects-again"
holds '.accepted == 0 and .duplicates == 5' "esep register, repeated"
cp "$work/receipts-again" "$work/answer"
holds 'length == 5 and all(.repeat and .number == null)' "the receipts of repeats"

# The clerk corrects and cancels.
gives '.repeat == false' record correct "$offence" --set victims_count=2 --reason ERR "${territory[@]}"
gives '.fields | .victims_count == 2 and .severity == "MEDIUM" and .["damage.amount"] == "185000.00"' \
    record show "$offence" "${territory[@]}"
gives 'length == 2 and .[1].reason == "ERR"' record history "$offence" "${territory[@]}"
gives '.number' record cancel "$accident" --reason DUP "${territory[@]}"
gives '.state == "cancelled"' record show "$accident" "${territory[@]}"
gives 'length == 5 and all(.kind and .provisional)' record list "${territory[@]}"
ends 1 record show KZ-39/2026/CR-1/999999-P "${territory[@]}"
ends 0 catalogue show CR-1 --schema
# shellcheck disable=SC2016
holds '."$defs".new.properties.case_no' esep catalogue show --schema

# An agency's program submits, repeats, corrects and cancels.
fine=$(card AD-1 '.doc_id = "by-program" | .case_no = "2639-0778"')
answers kz-39-1 POST /v1/documents 201 '.repeat == false' "$fine"
number=$(member .number)
path=/v1/records/${number//\//%2F}
answers kz-39-1 POST /v1/documents 200 ".repeat and .number == \"$number\"" "$fine"
answers kz-39-1 POST /v1/documents 422 '.code == "document-refused" and .definite and .problems[0].field == "region"' \
    "$(card AD-1 '.doc_id = "no-region" | del(.region)')"
answers kz-39-1 POST "$path/corrections" 201 .number '{"fields":{"body":"Police"},"reason":"ERR"}'
answers kz-39-1 GET "$path" 200 '.fields.body == "Police" and .fields["fine.amount"] == "43250.00"'
answers kz-39-1 POST "$path/cancel" 201 .number '{"reason":"DUP"}'
answers kz-39-1 GET '/v1/records?kind=AD-1&limit=1' 200 '(.records | length) == 1 and .next'
answers kz-39-1 GET /v1/records/2026%2F99999999 404 '.code == "not-found" and .remedy'
answers kz-39-1 GET /v1/openapi.json 200 '.paths["/v1/documents"].post'
at_rest

# A national user searches and counts.
gives '.subjects[0].accounts | any(.type == "3")' person find --iin "$iin" "${why[@]}" "${centre[@]}"
answers centre-1 POST /v1/persons/find 200 ".subjects[0].iin == \"$iin\" and .freshness[0].territory == \"KZ-39\"" \
    "{\"iin\":\"$iin\",\"basis\":\"case 39-1\",\"purpose\":\"check\"}"
gives 'length == 2 and all(.basis == "case 39-1")' journal show --action person.find "${centre[@]}"
gives '.["3"] == 1' account count "${centre[@]}"
gives 'length == 1' account list --type 3 "${centre[@]}"
gives '.type == "3" and .basis != []' account show --type 3 "$(member '.[0].number')" "${centre[@]}"
gives 'any(.code == "V006" and .body == "POL-KZ-39")' finding list "${centre[@]}"
gives '.[0].territory == "KZ-39"' territory list "${centre[@]}"
# The two months contain the day of the registration, also if a month has ended meanwhile.
months=${today%-*}..$(date -u -d "${today%-*}-01 +1 month" +%Y-%m)
counts_the_offence='[.figures[] | select(.indicator == "1M.01" and .territory == "KZ").value] | add == 1'
gives "$counts_the_offence" report run 1-M --period "$months" "${centre[@]}"
answers centre-1 GET "/v1/reports/1-M?period=$months" 200 "$counts_the_offence"
ends 0 report run 1-M --period "${today%-*}" --format csv "${centre[@]}"
grep -q '1M\.01' "$work/answer" || broken "the CSV file lacks 1M.01"

# A supervisor registers a sender, whose cards must then be signed.
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 30 -subj /CN=COURT-39 \
    -keyout "$work/court.key" -out "$work/court.pem" 2>/dev/null
gives '.certificates | length == 1' sender register COURT-39 --cert "$work/court.pem" "${act[@]}" "${centre[@]}"
knows_the_sender() { "$esep" sender list --json "${territory[@]}" | jq -e 'length == 1' >/dev/null; }
until_true 120 "the sender at the territory" knows_the_sender
card RA-1 ".doc_id = \"signed\" | .sender_subject = \"COURT-39\" | .doc_date = \"$today\"" >"$work/unsigned.ndjson"
ends 2 register --kind auto --file "$work/unsigned.ndjson" "${territory[@]}"
ends 0 sender sign --key "$work/court.key" --cert "$work/court.pem" --file "$work/unsigned.ndjson"
mv "$work/answer" "$work/signed.ndjson"
gives '.accepted == 1' register --kind auto --file "$work/signed.ndjson" "${territory[@]}"
at_rest
