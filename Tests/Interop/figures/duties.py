"""Publications, answers to requests, and the punctuality of senders."""

import shutil

from figures.country import ACT
from nodes import TODAY, wait_until

NOW = str(TODAY)


def test_published_figures_stay_until_a_revision(country):
    def place(period, *note):
        country.run("report", "place", "1-M", "--period", period, *note, *ACT)

    def published():
        site = country.folder / "site"
        shutil.rmtree(site, ignore_errors=True)
        country.run("product", "build", "--form", "1-M", "--to", str(site))
        periods = "2024-Q1", "2024-2M,2024-Q1", "2024-03"
        reports = [country.get(f"reports/1-M?public=true&period={one}") for one in periods]
        files = {path: path.suffix == ".csv" and path.read_bytes() for path in site.rglob("2024-[2Q][M1].*")}
        return files, [(report["figures"], report["parts"]) for report in reports]

    def tasks():
        return next(line["count"] for line in country.get("desk")["lines"] if line["work"] == "changed-forms")

    for period in "2024-2M", "2024-Q1":
        place(period)
    before = published()
    country.run("record", "cancel", country.number("CR-1", "2024-02-29"), "--reason", "ERR")
    fraud = 'articles=[{"code":"CC-190","part":"2"}]'
    country.run("record", "correct", country.number("CR-1", "2024-03-01"), "--set", fraud, "--reason", "ERR")
    place("2024-01")
    # A cutover date derives the facts of this card again.
    country.register([country.card("RA-1", "backdated", "2025-05-05", sender_subject="FORGOTTEN")])
    country.run("sender", "register", "FORGOTTEN", "--before", NOW, *ACT)
    country.wait_for_derivation()
    assert len(before[0]) > 40 and published() == before
    assert "figures as published" in (country.folder / "site/en/1-M/2024-2M.html").read_text()
    wait_until("the desk has both periods", lambda: tasks() == 2)
    assert country.run("report", "due").count("changed since publication") == 2
    place("2024-2M", "--note", "A duplicate was cancelled")
    assert tasks() == 1 and country.get("reports/1-M?public=true&period=2024-2M")["figures"][0]["value"] == 0
    assert country.get("reports/1-M?public=true&period=2024-Q1")["figures"][0]["value"] == 2


def test_a_request_is_answered_with_a_query_and_extended_from_its_deadline(country):
    asked = {"sender_subject": "DESK", "requester": "PRIVATE", "indicator": "1M.01", "asked_period": "1–15 марта"}
    receipts = country.register([country.card("RQ-1", f"r{n}", NOW, letter_no=str(n), **asked) for n in range(3)])
    first, second, third = (receipt["number"] for receipt in receipts)

    def take(number, *values, status=0):
        country.run("desk", "take", number, *values, accepted=(status,))

    def answer(number, value):
        take(number, "outcome=ANSWERED", value)
        return country.run("desk", "answer", number, "--language", "en")

    take(first, "outcome=EXTENDED", "why=Many territories")
    usual, extended = (country.json("desk", "show", number)["until"] for number in (second, first))
    assert usual < "2027-01-15" and extended > "2027-01-26", (usual, extended)
    for query in [], ["query=CR-1 --list"], ["query=CR-1 --where marks=DRUNKK"], ["query=CR-1 --by case_user"]:
        take(first, "outcome=ANSWERED", *query, status=1)
    days = "--period 2026-03-01..2026-03-15"
    assert "theft: 4\n" in answer(first, f"query=CR-1 --where 'territory=KZ-39' {days} --by articles.code")
    letter = answer(second, "query=CR-2 --where territory=KZ-39 --by status --share")
    # The offences state victims who have no cards.
    assert "Total: ≥ 5 / –\n" in letter, letter
    assert "in the enclosure" in answer(third, "overruled=A workbook is attached")


def test_senders_are_ranked_by_the_day_of_the_act_and_silent_ones_come_first(country):
    country.run("sender", "register", "SILENT", "--owes", "CR-1", "--from", "2026-11-01", *ACT)
    zero = {"form_code": "CR-1", "kind": "ZERO", "doc_date": NOW, "sender_unit": "1", "official": "Сейтқали Б. Е."}
    receipts = country.register(
        [
            country.card("CR-1", "postdated", "2026-06-03", 6, sender_subject="LATE", doc_date=NOW),
            country.card("CR-1", "prompt", NOW, 7, sender_subject="PROMPT"),
            zero | {"doc_id": "october", "sender_subject": "ZERO", "period": "2026-10"},
            zero | {"doc_id": "ahead", "sender_subject": "ZERO", "period": "2027"},
            zero | {"doc_id": "repeated", "sender_subject": "ZERO", "period": "2026-10"},
        ]
    )
    assert ["V006" in str(one) for one in receipts[:4]] == [True, False, True, False] and "V808" in str(receipts[3])
    country.run("record", "correct", receipts[0]["number"], "--set", f"registered_at={NOW} 09:00", "--reason", "ERR")
    lines = country.get("punctuality?period=2026-Q4")
    ranked = [(one["sender"], one["missing"], one["late"], one["late_zero_reports"]) for one in lines]
    assert ranked[:3] == [("SILENT", 1, 0, 0), ("LATE", 0, 1, 0), ("ZERO", 0, 0, 1)], ranked
    assert ("PROMPT", 0, 0, 0) in ranked
    assert "SILENT" in country.count("CR-1", period="2026-11")["gaps"][-1]
