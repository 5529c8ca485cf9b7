# shellcheck shell=bash disable=SC2154
# Further jobs of release 6.0.0.

territory_shows() { "$esep" "${@:2}" --json "${territory[@]}" | jq -e "$1" >/dev/null; } # CONDITION WORD…

# A supervisor opens a legacy register. A clerk checks and loads a card with a gap, a printed number and a former Code.
gives '.code == "OLD-39"' sender register OLD-39 --before 2020-01-01 "${act[@]}" "${centre[@]}"
until_true 120 "the register at the territory" territory_shows 'any(.code == "OLD-39")' sender list
card CR-1 '. + {sender_subject: "OLD-39", doc_id: "РД-117/2009", case_no: "0939-117", registration_no: "117"}
    | .articles[0].code = "175" | del(.official)' | sed 's/"2026-/"2009-/g' >"$work/legacy.ndjson"
loading=(register --kind auto --file "$work/legacy.ndjson" "${territory[@]}")
gives '.rejected == 0' "${loading[@]}" --check
gives '.accepted == 1' "${loading[@]}" --control documents=1
legacy=$(member .first)
gives '.fields | .articles[0].code == "CC97-175" and .original_ref == "РД-117/2009"' \
    record show "$legacy" "${territory[@]}"
at_rest

# Only the source's count closes the load. Further cards are refused.
centre_is_derived() { "$esep" node status --json "${centre[@]}" | jq -e '.derived_percent == null' >/dev/null; }
until_true 120 "the derivation" centre_is_derived
closing=(sender close OLD-39 --territory KZ-39 --complete-from 2009-01-01 "${act[@]}" "${centre[@]}")
ends 1 "${closing[@]}" --cards 2
gives '.closed.cards == 1 and (.counts[0] | .kind == "CR-1" and .year == 2009 and .cards == 1)' \
    "${closing[@]}" --cards 1
until_true 120 "the closed load at the territory" territory_shows 'any(.code == "OLD-39" and .closed)' sender list
answers kz-39-1 POST /v1/documents 422 '.problems | any(.code == "D030")' \
    "$(jq -c '.doc_id = "forgotten"' "$work/legacy.ndjson")"

# An analyst counts, compares, lists the cards behind a figure, and fills ClickHouse.
thefts=(query CR-1 --where territory=KZ-39 --where articles.code=CC97-175 --period 2009 "${centre[@]}")
gives '.total.value == 1 and (.rows[2] | .codes == ["2009-03"] and .value == 1) and .missing == []' \
    "${thefts[@]}" --by month
gives '.total | .value == 1 and .change == 1' "${thefts[@]}" --compare 2010
ends 0 "${thefts[@]}" --by severity --sum damage.tenge --format csv
grep -q '^MEDIUM,.*,185000' "$work/answer" || broken "the CSV file lacks the damage"
gives ".total == 1 and .records[0].provisional == \"$legacy\"" \
    query 1-M --indicator 1M.01 --period 2009 --list "${why[@]}" "${centre[@]}"
answers centre-1 POST /v1/query 200 '.total.value == 1 and .position > 0' '{"kind":"CR-2","persons":true}'
ends 0 feed columns --format clickhouse "${why[@]}" "${centre[@]}"
grep -q '^INSERT INTO ' "$work/answer" || broken "the feed has no rows"

# Officers find records by their numbers, check a file of IINs, and export a register.
gives ".provisional == \"$legacy\"" record list --document РД-117/2009 "${centre[@]}"
gives ".provisional == \"$offence\"" record list --number 263900031000017-1 "${centre[@]}"
answers centre-1 GET '/v1/plates?plate=777abc10&basis=case&purpose=check' 200 '.records[0].kind == "RA-1"'
printf '%s\n' IIN 900101300017 "$iin" >"$work/staff.csv"
gives 'map([.line, .wanted.state]) | sort == [[2, "no_open_search"], [3, "wanted"]]' \
    person find --file "$work/staff.csv" "${why[@]}" "${centre[@]}"
ends 0 account list --type 3 --territory KZ-39 --open --workbook "$work/wanted.xlsx" "${why[@]}" "${centre[@]}"
[ "$(head -c 2 "$work/wanted.xlsx")" = PK ] || broken "the register is no workbook"

# A script and a program read a list to its end.
gives 'length > 2 and all(.action == "person.find")' journal show --action person.find --limit 2 --all "${centre[@]}"
rows=$(wc -l <"$work/answer")
next_page() { sed -n 's/^esep-next: \(.*\)\r/\1/ip' "$work/headers"; }
answers centre-1 GET '/v1/journal?action=person.find&limit=1' 200 'length == 1' '' --dump-header "$work/headers"
answers centre-1 GET "/v1/journal?action=person.find&after=$(next_page)" 200 "length == $rows - 1" '' \
    --dump-header "$work/headers"
[ "$(next_page)" = end ] || broken "the last page has the cursor $(next_page)"

# An offline office searches its own cards, corrects one, and lists its unsent documents.
stop_node centre-1
gives '.next == null and (.records | any(.document == "wn1-000004" and .party))' \
    record search --iin "$iin" "${why[@]}" "${territory[@]}"
answers kz-39-1 POST '/v1/record-search?basis=case&purpose=check' 200 '.records | any(.kind == "WN-1")' \
    '{"surname":"Абдрахманов"}'
gives .number record correct "$legacy" --set victims_count=3 --reason ERR "${territory[@]}"
gives '.records | length == 1 and .[0].act == "correct" and .[0].number == null' record unsent "${territory[@]}"
answers kz-39-1 GET /v1/unsent 200 '.records | length == 1'

# The centre cancels that record meanwhile. A supervisor resolves the conflict for the correction.
stop_node kz-39-1
start_node centre-1
gives .number record cancel "$legacy" --reason DUP "${centre[@]}"
start_node kz-39-1
at_rest
gives '.discrepancies[0] | .field == "kind" and ([.values[].value] | sort) == ["CAN", "COR"]' \
    discrepancy list "${why[@]}" "${centre[@]}"
gives .number discrepancy resolve "$legacy" --field kind --value COR --reason ERR "${why[@]}" "${centre[@]}"

# A supervisor exports all records.
ends 0 record export "${why[@]}" "${centre[@]}"
holds '.[0].type == "export" and .[-1].type == "totals" and .[-1].records == (map(select(.type == "record")) | length)
    and any(.card.sender_subject == "OLD-39" and .card.victims_count == 3 and (.history | length) == 4)' \
    esep record export
