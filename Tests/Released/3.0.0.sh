# shellcheck shell=bash disable=SC2154
# Further jobs of release 3.0.0.

# Monitoring and the nightly backup.
"$esep" node status --nagios "${territory[@]}" >"$work/answer" || [ $? = 1 ] || broken "the node is not healthy"
grep -Eq '^NODE (OK|WARNING) .* \| disk_free=' "$work/answer" || broken "monitoring gets no line with figures"
ends 0 backup key --to "$work/backup.key"
mv "$work/answer" "$work/backup.pub"
ends 0 backup create --to "$work/backups" --key "$work/backup.pub" --keys-to "$work/keys" --keep 2 "${territory[@]}"
ends 0 backup verify "$work/backups" --key "$work/backup.key" --keys "$work/keys"

# A registrar signs in, and sees the own territory only.
gives '.officer.role == "registrar"' officer add clerk --name Clerk --post clerk --body Office --role registrar \
    --territory KZ-39 "${act[@]}" "${centre[@]}"
answers centre-1 POST /v1/sign-in 201 '.territory == "KZ-39"' "$(jq -c '{login: "clerk", password}' "$work/answer")"
session=(--header "Authorization: Bearer $(member .session)")
answers centre-1 GET /v1/records 200 '.records | length > 5' '' "${session[@]}"
answers centre-1 GET /v1/accounts/count 403 '.code == "forbidden"' '' "${session[@]}"

# An officer refuses a request for figures.
ends 0 catalogue show RQ-1 --example "${territory[@]}"
mv "$work/answer" "$work/request.json"
gives '.accepted == 1' register --kind RQ-1 --file "$work/request.json" "${territory[@]}"
request=$(member .first)
gives '.proceeding == "REQUEST" and .closed == false and .until' desk show "$request" "${territory[@]}"
gives '.number' desk take "$request" outcome=REFUSED reasons=SR-09 "${territory[@]}"
answers kz-39-1 GET "/v1/proceedings/${request//\//%2F}" 200 '.state == "REFUSED" and .closed'
ends 0 desk letter "$request" --language kk "${why[@]}" "${territory[@]}"
at_rest

# A person gets the answer sheet. The data are blocked and unblocked.
ends 0 personal disclose --iin "$iin" --to "$work/sheet.txt" "${why[@]}" "${centre[@]}"
gives '.records | length >= 3' personal plan --iin "$iin" "${why[@]}" "${centre[@]}"
gives '.state == "blocked"' personal block --iin "$iin" --ground 94-V/24/1/4 "${act[@]}" "${centre[@]}"
gives '.state == "unblocked"' personal unblock "$(member .matter)" "${act[@]}" "${centre[@]}"

# An auditor checks a proof without a node.
ends 0 journal proof "$offence" --to "$work/proof.txt" "${centre[@]}"
ends 0 journal check-proof "$work/proof.txt" --authority "$work/centre-1/tls/authority.pem"

# A form is filed without a note, and published.
gives '.placed | length == 1' report place DTP-1 --period "$last_month" "${act[@]}" "${centre[@]}"
ends 0 product build --form DTP-1 --to "$work/site" "${centre[@]}"
[ -s "$work/site/en/DTP-1/$last_month.csv" ] || broken "the site lacks the CSV file"
