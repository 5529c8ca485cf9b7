"""Local queries and searches. The earlier tests have left migrated, restricted and destroyed cards."""

import json
import random

import local_queries
from figures.country import ACT, MAN
from nodes import TODAY, wait_until

WHY = ["--basis", "order", "--purpose", "test"]
SENDER = {"sender_subject": "LOCAL-39"}


def at_office(country, *arguments, code="KZ-39", **options):
    return country.cluster.run(*arguments, "--data", country.offices[code].directory, **options)


def test_corrections_cancellations_zero_reports_and_transfers_count_as_at_the_centre(country):
    day = "2026-11-02"
    cards = [country.card("CR-1", f"local-{n}", day, f"local-{n}", **SENDER) for n in range(3)]
    envelope = {name: cards[0][name] for name in ("form_code", "sender_subject", "sender_unit", "official", "doc_date")}
    zero = envelope | {"doc_id": "local-zero", "kind": "ZERO", "period": "2026-10"}
    corrected, cancelled, moved, _ = (one["number"] for one in country.register([*cards, zero]))
    at_office(country, "record", "correct", corrected, "--set", "victims_count=7", "--reason", "ERR")
    at_office(country, "record", "cancel", cancelled, "--reason", "DUP")
    country.run("record", "transfer", moved, "--to", "KZ-75", *ACT)
    held = ["record", "list", "--territory", "KZ-39"]
    wait_until("the transfer", lambda: moved in at_office(country, *held, code="KZ-75"))
    query = ["query", "CR-1", "--local", "--by", "sender", "--sum", "victims_count", "--json"]
    for code, expected in ("KZ-39", 8), ("KZ-75", None):
        rows = json.loads(at_office(country, *query, code=code))["rows"]
        assert {row["codes"][0]: row["value"] for row in rows}.get("LOCAL-39") == expected
    listed = at_office(country, "record", "list", "--sender", "LOCAL-39")
    assert listed.count("zero report") == listed.count("cancelled") == 1, listed
    for holder, is_released in ("KZ-75", True), ("KZ-39", False):
        country.run("record", "transfer", corrected, "--to", holder, "--release", *ACT)
        wait_until("the notice", lambda wanted=is_released: ("released" in at_office(country, *query)) == wanted)
        assert at_office(country, "record", "list", "--sender", "LOCAL-39").count("released") == is_released


def test_random_local_queries_equal_those_of_the_centre(country):
    dice, counted = random.Random(1), 0

    def asking(node):
        return lambda path, request: node.local(
            path + "?basis=order&purpose=test" + "&limit=10000" * ("/" in path), request
        )

    for code, office in country.offices.items():
        wait_until("the backlog", lambda office=office: office.backlog() == 0)
        for kind in "CR-1", "CR-2", "CR-3", "CT-1", "RA-1", "IN-1", "WN-1":
            fields = country.get("catalogue/" + kind)["fields"]
            for _ in range(10):
                query, local, national = local_queries.compare(
                    dice, kind, fields, code, asking(office), asking(country.centre)
                )
                assert local == national, (code, query, local, national)
                counted += bool(local.get("cards") or any(row["value"] for row in local.get("rows") or []))
    assert counted > 25, counted


def test_an_office_finds_the_forms_of_a_name_that_the_centre_finds(country):
    person = {
        "surname": "Тлеуберген-Ким",
        "name": "Мохаммад Реза",
        "patronymic": "Болатұлы",
        "birth_date": "1985-07-07",
        "birth_place": {"country": "KZ"},
    }
    card = country.card("WN-1", "double", "2026-11-02", "double", person=person | MAN | {"iin": "850707100027"})
    number, office = country.register([card | SENDER])[0]["number"], country.offices["KZ-39"]

    def found(query):
        return [one["provisional"] for one in office.local("record-search?basis=order&purpose=test", query)["records"]]

    forms = [
        "Ким|Реза||1985-07-07",
        "Tleubergen|Mohammad",
        "Мохаммад|Ким",
        "|Реза|Болатович",
        "Ким М. Б.",
        "Ким|||1985",
    ]
    for form in forms:
        query = {key: text for key, text in zip(("surname", "name", "patronymic", "birth"), form.split("|")) if text}
        national = country.centre.local("persons/find", query | {"basis": "order", "purpose": "test"})
        assert "850707100027" in str(national) and number in found(query), form
    for text in "Ким Реза 07.07.1985", "Ким, 1985-07-07", "Реза Ким 1985 г.р.", "1985 г. р., Ким Реза":
        assert found({"surname": text}) == [number], text
    assert found({"surname": "Тлеуберген 23.11.1970"}) == []
    for text in "Ким Реза 1970", "1970 Ким Реза", "Тлеуберген 07.07.1985 Олег":
        assert "not an exact match" in at_office(country, "record", "search", "--surname", text, *WHY), text
    at_office(country, "record", "correct", number, "--set", "person.name=Жанибек", "--reason", "ERR")
    assert found({"name": "Жанибек", "birth": "1985-07-07"}) == found({"surname": "Ким Реза"}) == [number]


def test_an_offline_office_counts_its_own_cards_and_never_answers_for_the_nation(country):
    office, query = country.offices["KZ-39"], {"kind": "CR-1", "period": f"2026..{TODAY}"}
    expected = country.centre.local("query", query | {"where": ["territory=KZ-39"]})["total"]
    assert country.centre.local("query", query | {"local": True})["code"] == "wrong-role"
    country.centre.stop()
    national, local = office.local("query", query), office.local("query", query | {"local": True})
    assert national["status"] >= 502 and "--local" in national["remedy"] and "total" not in national
    assert local["total"] == expected and local["local"]
    assert "Local and provisional" in at_office(country, "query", "CR-1", "--local", "--list", "--format", "csv", *WHY)
    for member in {"persons": True}, {"with": ["CR-1"]}, {"without": ["CT-1"]}, {"where": ["territory=KZ-75"]}:
        assert "needs the centre" in office.local("query", {"kind": "CR-2", "local": True} | member)["detail"]
    for member in {"by": ["state"]}, {"where": ["article=188"]}:
        assert "needs the centre" in office.local("query", {"kind": "CR-1", "local": True} | member)["detail"]
    for action in "query.count", "query.list":
        assert action in at_office(country, "journal", "show", "--action", action)
