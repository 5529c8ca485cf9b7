"""The manual's queries, run by an analyst and compared with SQL, and the manual's SQL."""

import json
import re
import shlex
import subprocess
from pathlib import Path

from nodes import proof

YEAR, MONTH = "counted_on >= '2026-01-01'", "to_char(counted_on, 'YYYY-MM')"
PROPERTY = "EXISTS(SELECT FROM unnest(articles_code) a WHERE a BETWEEN 'CC-187' AND 'CC-204')"
CONVICTED = "EXISTS(SELECT FROM fact_ct_1 v WHERE v.outcome = 'CONV' AND v.person_1 = c.person_1)"
COUNTED = """counted_on BETWEEN '2026-01-01' AND '2026-12-31' AND EXISTS(SELECT FROM offence_state s
    WHERE s.card = c.card AND '2026-12-31' BETWEEN first_day AND last_day AND state <> 'REMOVED')"""
# Table, condition, groups and measure of each example.
EXAMPLES = [
    ("cr_1", f"'CC-188' = ANY(articles_code) AND 'MINOR' = ANY(marks) AND {YEAR}", f"territory, {MONTH}", "count(*)"),
    ("cr_1", YEAR, "unnest(articles_code)", "count(*)"),
    ("cr_1", YEAR, "territory", "count(*)"),
    ("cr_1", COUNTED, "coalesce(severity, '')", "count(*)"),
    ("cr_1", "'CC-190' = ANY(articles_code)", MONTH, "count(*)"),
    ("cr_1", f"{PROPERTY} AND event_date >= '2026-01-01'", "to_char(event_date, 'IYYY-\"W\"IW')", "sum(damage_tenge)"),
    ("cr_2", "status <> 'VICT'", "coalesce(age_on_act, ''), coalesce(person_sex, '')", "count(DISTINCT person_1)"),
    ("ct_1", "'CC-188/2' = ANY(articles_code_part)", "outcome", "count(*)"),
    ("cr_2", f"status <> 'VICT' AND {CONVICTED}", "territory", "count(DISTINCT person_1)"),
    ("in_1", "true", "body, coalesce(subject_form, '')", "count(*)"),
    ("cr_1", "true", "settlement", "count(*)"),
]


def test_the_counts_of_the_manual_run_as_an_analyst_and_equal_sql(country):
    text = Path("ops/docs/using/queries.md").read_text().replace("\\\n", "").replace("--format csv", "")
    commands = [line for line in re.findall("^esep (query .*)", text, re.MULTILINE) if "--list" not in line]
    secrets = "\n".join(proof(country.cluster.add_officer(country.centre, "reader", "analyst")).values()) + "\n"
    sign_in = [country.cluster.esep, "sign-in", "reader", "--password", "-", "--data", country.centre.directory]
    subprocess.run(sign_in, input=secrets, text=True, check=True, capture_output=True)
    try:
        country.run("query", "CR-1", "--by", "case_user", accepted=(1,))
        results = [country.json(*shlex.split(command)) for command in commands]
    finally:
        country.run("sign-out")
    for result, (table, where, groups, measure) in zip(results, EXAMPLES, strict=True):
        lines = country.sql(
            f"SET search_path = esep; SELECT concat_ws('/', {groups}), coalesce({measure}, 0) "
            f"FROM fact_{table} c WHERE {where} GROUP BY 1"
        )
        expected = {key: float(value) for key, value in (line.split("|") for line in lines) if float(value)}
        found = {"/".join(row["codes"]): row["value"] for row in result["rows"] if row["value"]}
        assert found and found.items() <= expected.items(), (where, found, expected)
        assert result["omitted"] or len(found) == len(expected), (where, json.dumps(result))


def test_the_sql_of_the_manual_gives_the_clearance_rate_and_the_median(country):
    text = Path("ops/docs/using/analyst.md").read_text()
    rates, days = (country.sql(re.search(f"-- {name}[^;]*;", text)[0]) for name in ("clearance", "median"))
    figures = country.get("reports/1-E?period=2026&indicator=1E.08")["figures"]
    assert rates == [f"{one['territory']}|{one['value']:.2f}" for one in figures[1:]], (rates, figures)
    assert "KZ-39|80.00" in rates and "KZ-39|92" in days, (rates, days)


def test_the_sql_of_the_manual_gives_the_registered_offences_by_article(country):
    lines = country.sql(re.search("-- 1M.01[^;]*;", Path("ops/docs/using/official-forms.md").read_text())[0])
    parts = country.get("reports/1-M?period=2026&indicator=1M.01")["parts"]
    expected = [
        f"{one['territory']}|{one['code']}|{one['value']}" for one in parts
        if (one["indicator"], one["cut"]) == ("1M.01", "articles.code") and one["territory"] != "KZ" and one["value"]
    ]
    assert lines and sorted(lines) == sorted(expected), (lines, expected)
