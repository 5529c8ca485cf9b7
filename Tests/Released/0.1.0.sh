# shellcheck shell=bash disable=SC2154
# Further jobs of release 0.1.0.

# A form is filed without a note, although most regions have no node.
gives '.placed | length == 1 and .[0].act == "41"' report place 1-M --period "$last_month" "${act[@]}" "${centre[@]}"
answers centre-1 POST /v1/reports/1-AD/place 201 '.placed[0].revision == 1' \
    "{\"period\":\"$last_month\",\"act\":\"42\",\"date\":\"$today\",\"basis\":\"Order 25\"}"

# A territory without a line sends its log as a file.
stop_node centre-1
card RA-1 '.doc_id = "by-bundle"' >"$work/offline.ndjson"
gives '.accepted == 1' register --kind RA-1 --file "$work/offline.ndjson" "${territory[@]}"
ends 0 bundle export --to "$work/kz-39.bundle" "${territory[@]}"
stop_node kz-39-1
start_node centre-1
gives '.outcome == "taken"' bundle import "$work/kz-39.bundle" --receipt "$work/kz-39.receipt" "${centre[@]}"
start_node kz-39-1
ends 0 bundle import "$work/kz-39.receipt" "${territory[@]}"
at_rest

# A lawyer changes the catalogue.
ends 0 catalogue export "$work/edition" "${centre[@]}"
edition_day=$(date -u -d "$today +2 years" +%Y-01-01)
ends 0 catalogue check "$work/edition" --from "$edition_day" "${centre[@]}"
gives ".from == \"$edition_day\"" catalogue enact "$work/edition" --from "$edition_day" "${act[@]}" "${centre[@]}"
