"""Queries about the written cards of Kostanay."""

import csv

HERE = "territory=KZ-39"


def cells(result, figure="value"):
    return {"/".join(row["codes"]): row[figure] for row in result["rows"]}


def documents(country, kind, *where, **options):
    request = {"kind": kind, "where": [HERE, *where]} | {name.strip("_"): value for name, value in options.items()}
    return sorted(one["document"] for one in country.cards(request)["records"])


def test_a_verdict_is_linked_to_its_own_defendant_also_from_a_joined_case(country):
    convicted = "CT-1.outcome=CONV"
    assert documents(country, "CR-2", convicted, with_=["CT-1"]) == ["convict"]
    assert documents(country, "CR-2", convicted, without=["CT-1"]) == ["acquitted", "again"]
    assert documents(country, "CR-2", convicted, with_=["CT-1"], link="case") == ["acquitted", "convict"]
    assert documents(country, "CR-2", convicted, with_=["CT-1"], link="person") == ["again", "convict"]
    assert documents(country, "CT-1", with_=["CR-2"]) == ["acquittal", "conviction"]
    assert documents(country, "CR-2", without=["CR-1"]) == []
    assert len(documents(country, "CR-1", "CR-3.decision=COURT", with_=["CR-3"])) == 4
    assert documents(country, "CR-3", "CR-1.articles.code=190", with_=["CR-1"]) == ["to-court"]
    note = "Link to CT-1: the same case (including joined cases) and the same person."
    assert note in country.count("CR-2", without=["CT-1"])["notes"]


def test_states_hold_for_the_last_day_of_each_period(country):
    result = country.count("CR-1", HERE, period="2026-03..2026-04", compare="2026-03", by=["state"])
    assert (cells(result)["COURT"], cells(result, "compared")["OPEN"]) == (4, 4), result
    assert "States of offences as of 30.04.2026; 31.03.2026." in result["notes"]
    assert not any("before removals" in note for note in result["notes"])
    assert any("state!=REMOVED" in note for note in country.count("CR-1", HERE, by=["article"])["notes"])
    assert documents(country, "CR-1", "state=COURT", "month=2026-03") == []
    assert len(documents(country, "CR-1", "outcome=COURT", "counted_on<=2026-04-30", "month=2026-03")) == 4


def test_offences_that_are_not_removed_are_the_official_figure(country):
    figures = country.get("reports/1-M?period=2026&indicator=1M.01")["figures"]
    where = "state!=REMOVED", "article!=CC-000,CC-001"
    found = cells(country.count("CR-1", *where, period="2026", by=["first_office"]))
    assert found == {one["territory"]: one["value"] for one in figures[1:] if one["value"]}, (found, figures)
    request = {"kind": "1-M", "indicator": "1M.01", "period": "2026", "where": ["territory=KZ-75"]}
    assert country.cards(request)["total"] == found["KZ-75"]


def test_an_article_is_matched_with_its_own_part(country):
    code, part = "articles.code", "articles.part"
    assert documents(country, "CR-1", f"{part}=3", f"{code}=188") == ["joined-2"]
    assert documents(country, "CR-1", f"{code}=188", f"{part}=1", f"{code}=293", f"{part}=3") == ["main"]
    for where, by, expected in [
        (f"{code}=188,190", [part], {"1": 1, "2": 2, "3": 1}),
        (f"{part}=1", [code], {"CC-188": 1}),
        (f"{code}=188,293", [part, code], {"1/CC-188": 1, "2/CC-188": 2, "3/CC-188": 1, "3/CC-293": 1}),
    ]:
        assert cells(country.count("CR-1", HERE, where, by=by, period="2026-03")) == expected
        for row, count in expected.items():
            cell = map("=".join, zip(by, row.split("/"), strict=True))
            assert len(documents(country, "CR-1", where, *cell, period="2026-03")) == count


def test_missing_days_have_dashes_however_they_are_chosen(country):
    for where in "year=2023", "month=2023-01,2023-05", "event_date=2023", "registered_at=2023-W07":
        found = cells(country.count("CR-1", where, by=["territory"]))
        assert (found["KZ-39"], found["KZ-75"]) == (0, None), where
    assert country.count("CR-1", "counted_on<2025", "region=KZ-75")["total"]["value"] is None
    assert country.count("CR-1", "registered_at=2023", "territory=KZ-75", by=["day"])["total"]["value"] is None
    assert cells(country.count("CR-1", HERE, "year=2020..2022", by=["year"])) == {"2020": None, "2021": 1, "2022": 0}


def test_a_load_covers_only_its_own_card_kinds(country):
    assert country.count("RA-2", HERE, period="2022")["total"]["value"] is None
    assert country.count("RA-2", HERE)["total"]["value"] is None
    assert any("kinds: RA-2" in gap for gap in country.count("RA-1", HERE, without=["RA-2"])["gaps"])
    text = country.run("report", "run", "DTP-1", "--period", "2023", "--territory", "KZ-39", "--format", "csv")
    values = {row["unit"]: row["value"] for row in reversed(list(csv.DictReader(text.splitlines())))}
    assert (values["EVENT"], values["PERSON"]) == ("0", ""), text


def test_rates_changes_and_charts_allow_for_a_missing_territory(country):
    result = country.count("CR-1", period="2024", by=["territory"], rate=True)
    assert result["total"]["rate"] == cells(result, "rate")["KZ-39"] > 0
    assert any("01.01.2023" in note for note in result["notes"])
    result = country.count("CR-1", period="2025", compare="2024", by=["territory"])
    assert (result["total"]["compared"], result["total"]["change"], cells(result, "change")["KZ-39"]) == (2, None, -1)
    rows = country.count("CR-1", period="2024..2025", by=["year"])["rows"]
    assert [row.get("partial", []) for row in rows] == [["value"], []]


def test_comparisons_pair_calendar_dates_and_week_numbers(country):
    result = country.count("CR-1", HERE, period="2025", compare="2024", by=["day"])
    rows = [(*row["codes"], *row["compared_codes"], row["value"]) for row in result["rows"] if row["compared"]]
    assert rows == [("(2024-02-29)", "2024-02-29", None), ("2025-03-01", "2024-03-01", 1)], rows
    assert cells(country.count("CR-1", HERE, period="2025", compare="2021", by=["week"]), "compared")["2025-W01"] == 1


def test_an_old_accident_counts_on_its_local_day_and_is_in_its_register(country):
    assert cells(country.count("RA-1", HERE, "at=2022", by=["at"])) == {"2022-01-01": 1}
    assert country.number("RA-1", "new-year") in country.run("account", "list", "--type", "13", "--limit", "1000")


def test_a_sum_names_the_cards_without_a_value_and_files_have_the_total(country):
    result = country.count("CR-1", HERE, period="2026-03", sum="damage.tenge", by=["articles.part"], share=True)
    assert cells(result) == {"1": 185000, "2": None, "3": 370000} and result["total"]["unstated"] == 2
    assert cells(result, "share") == {"1": 50, "2": None, "3": 100}
    text = country.run("query", "CR-2", "--where", HERE, "--persons", "--by", "month", "--format", "csv")
    rows = [row for row in csv.DictReader(text.splitlines()) if row["value"]]
    assert sum(int(row["value"]) for row in rows) == 3 and {row["total_value"] for row in rows} == {"2"}


def test_a_query_without_a_true_answer_is_refused(country):
    for request, cause in [
        ({"with": ["CT-1"], "link": "person"}, "no person"),
        ({"with": ["CR-1"]}, "to itself"),
        ({"with": ["CR-3"], "without": ["CR-3"]}, "combined"),
        ({"link": "case"}, "requires with"),
        ({"where": ["CR-2.minor=true"]}, "--with CR-2"),
        ({"where": ["articles.part=02"]}, "not valid"),
        ({"share": True}, "requires by"),
        ({"where": ["month=2026-03"], "period": "2026", "compare": "2025"}, "No day"),
        ({"where": ["state=REMOVD"]}, "are: REMOVED ("),
        ({"where": ["articles.part=1..3"]}, "no order"),
        ({"where": ["articles.code=188", "articles.code=190"], "by": ["articles.part"]}, "which article"),
        ({"where": ["territory=Алматы"]}, "are: KZ-75 ("),
    ]:
        status, problem = country.ask("query", {"kind": "CR-1"} | request)
        assert status == 400 and cause in str(problem), (request, problem)


def test_an_auditor_lists_cards_without_conditions_on_persons(country):
    def status(kind, *where, **options):
        return country.ask("query/cards?basis=a&purpose=b", {"kind": kind, "where": where} | options, "auditor")[0]

    assert status("CR-2", "articles.code=188") == status("1-M", indicator="1M.03", period="2026") == 200
    for where in "person.sex=F", "person.citizenship!=KZ", "minor=true", "marks=MINOR", "status=VICT", "age_group=0-13":
        assert status("CR-2", where) == status("CR-1", "CR-2." + where, without=["CR-2"]) == 403, where
    assert status("CIS-3", indicator="CIS3.01", period="2026") == 403
