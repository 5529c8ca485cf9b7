# shellcheck shell=bash disable=SC2154
# Further jobs of release 4.0.0.

# A body checks its table without a node. The clerk registers it with control totals, and finds a card by its id.
card WN-1 '.doc_id = "in-table" | .case_no = "263900031000018" | del(.person.previous_names)' |
    jq -r '[paths(type != "object")] as $paths | ($paths | map(join("."))), [getpath($paths[])] | @csv' >"$work/table.csv"
ends 0 register --check --kind WN-1 --file "$work/table.csv"
gives '.accepted == 1' register --kind WN-1 --file "$work/table.csv" --control documents=1 "${territory[@]}"
gives '.kind == "WN-1"' record list --sender POL-KZ-39 --document in-table "${territory[@]}"
ends 0 record paper "$offence" --language kk "${why[@]}" "${territory[@]}"

# A program streams cards, and reads one answer for each line.
answers kz-39-1 POST /v1/documents 200 '.[0].number and .[1].problems[0].field == "at"' '' \
    --header 'Content-Type: application/x-ndjson' \
    --data-binary "$(card RA-1 '(.doc_id = "streamed"), (.doc_id = "no-time" | del(.at))')"

# An archive accepts a case file, and issues it.
ends 0 catalogue show CR-4 --example "${territory[@]}"
jq -c 'del(.archived_on, .shelf)' "$work/answer" >"$work/file.json"
gives '.accepted == 1' register --kind CR-4 --file "$work/file.json" "${territory[@]}"
case_file=$(member .first)
gives .number desk take "$case_file" movement=ACCEPTED volumes=2 sheets=418 shelf=4-12 "${territory[@]}"
gives .number desk take "$case_file" movement=ISSUED to_body=POL-KZ-75 "return_by=$today" request_no=4-12/118 \
    "request_date=$today" signed_by=investigator issue_ground=request volumes=2 sheets=418 "${territory[@]}"
gives '.state == "ISSUED"' desk show "$case_file" "${territory[@]}"
at_rest

# A supervisor finds a person by two facts, certifies, and watches the senders.
gives ".subjects[0].iin == \"$iin\"" person find --surname Абдрахманов --birth 1985-07-07 "${why[@]}" "${centre[@]}"
ends 0 personal certify --iin "$iin" --surname Әбдірахманов --name Қайрат --birth 1985-07-07 --to "$work/paper.txt" \
    "${why[@]}" "${centre[@]}"
gives 'length > 0 and all(.state == "noted")' finding list --code V006 "${centre[@]}"
gives 'type == "array"' sender league --period "${today%-*}" "${centre[@]}"
gives '.code == "KUI-2025"' sender register KUI-2025 --before 2026-01-01 "${act[@]}" "${centre[@]}"
gives '.messages | type == "array"' outbox list "${centre[@]}"

# Figures that nobody has submitted are unknown. The form is filed with a note that names the missing territories.
gives '(.figures | all(.value == null)) and (.missing | length) == 20' report run 1-OL --period "$last_month" "${centre[@]}"
note="without $(member '[.missing[].code] | join(", ")')"
gives ".placed[0].note == \"$note\"" report place 1-OL --period "$last_month" --note "$note" "${act[@]}" "${centre[@]}"

# An analyst hands over a collection, and fills a database.
gives '.copies | any(.collection == "DRUGS")' collection list "${centre[@]}"
quarter=$(member '[.copies[] | select(.collection == "DRUGS").period] | max')
ends 0 report place 1-N --period "$quarter" --note "$note" "${act[@]}" "${centre[@]}"
ends 0 collection take DRUGS "$work/collections" --period "$quarter" "${centre[@]}"
[ -s "$work/collections/DRUGS_$quarter.xlsx" ] || broken "the collection has no workbook"
ends 0 report run 1-M --period "$last_month" --format excel "${centre[@]}"
[ "$(head -c 2 "$work/answer")" = PK ] || broken "the form is no workbook"
ends 0 feed analysis "${centre[@]}"
grep -q '^COPY ' "$work/answer" || broken "the feed has no rows"

# An operator rehearses a restore.
ends 0 backup key --to "$work/centre.key"
mv "$work/answer" "$work/centre.pub"
ends 0 backup create --to "$work/centre-backups" --key "$work/centre.pub" --keys-to "$work/centre-keys" "${centre[@]}"
ends 0 backup rehearse "$work/centre-backups" --key "$work/centre.key" --keys "$work/centre-keys" "${centre[@]}"
