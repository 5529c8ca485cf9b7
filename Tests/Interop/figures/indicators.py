"""Every indicator that queries can express: by its form, by queries, and by SQL over the feed."""

import contextlib
import json
import re
from pathlib import Path

import nodes
from figures import translation
from figures.country import ACQUITTED, ACT

FORMS = json.loads(Path("Sources/Law/LawData/Editions/2024-01-01/forms.json").read_text())["forms"]
INDICATORS = [indicator for form in FORMS for indicator in form.get("indicators", [])]


def fraction(sources):
    """Returns the sources of an indicator, and those of its divisor if it is a share or a mean."""
    parts, wholes = [], []
    for source in sources:
        whole = source | {"measure": ["count"]}
        match source["measure"]:
            case ["share", test, *join]:
                parts.append(whole | {"if": ["all", source.get("if", []), test], "joins": source.get("joins", []) + join})
                parts[-1]["factor"] = 100
                wholes.append(whole)
            case ["mean", field]:
                parts.append(source | {"measure": ["sum", field]})
                wholes.append(whole | {"if": ["all", source.get("if", []), ["present", field]]})
            case _:
                parts.append(source | {"factor": -1 if source.get("minus") else 1})
    return parts, wholes


def value(sources, count):
    part, whole = ([count(one) * one.get("factor", 1) for one in side] for side in fraction(sources))
    return sum(part) / (sum(whole) or 1)


def by_queries(country):
    def count(source):
        return country.get("query", translation.query(source), role="analyst")["total"]["value"] or 0

    found = {}
    for indicator in INDICATORS:
        with contextlib.suppress(translation.Inexpressible):
            found[indicator["code"]] = value(indicator["sources"], count)
    return found


def by_feed(country, codes):
    country.feed()
    sources = {one["code"]: one["sources"] for one in INDICATORS if one["code"] in codes}
    texts = [translation.sql(one) for own in sources.values() for side in fraction(own) for one in side]
    counts = dict(zip(texts, map(float, country.sql("".join(f"SELECT {text};" for text in texts))), strict=True))
    return {code: value(own, lambda one: counts[translation.sql(one)]) for code, own in sources.items()}


def by_forms(country):
    figures = [one for form in FORMS for one in country.get(f"reports/{form['key']}?period=2026")["figures"]]
    return {one["indicator"]: one["value"] or 0 for one in figures if one["territory"] == "KZ"}


def assert_equal(found, forms):
    wrong = {code: (value, forms[code]) for code, value in found.items() if abs(value - forms[code]) > 0.0051}
    assert not wrong, wrong


def restrict_and_expire(country):
    country.run("personal", "block", "--iin", ACQUITTED["iin"], "--ground", "94-V/25/2/8", *ACT)
    edition = country.folder / str(nodes.TODAY)
    country.run("catalogue", "export", str(edition))
    terms = [{"kind": kind, "law": "Order 7", "after": "event_date", "years": 0} for kind in ("AD-1", "RA-2")]
    (edition / "storage_terms.json").write_text(json.dumps({"terms": terms}))
    country.run("catalogue", "enact", str(edition), *ACT)
    second = country.session("dpo", 2)
    expired = [one["number"] for one in country.json("personal", "expired")["records"] if one["state"] == "ready"]
    order = nodes.ACT | {"verb": "destroy", "expired": True, "records": expired[:200]}
    status, response = country.ask("personal", order, "dpo")
    request = re.search(r"Request (\d+) is stored", response.get("detail", ""))
    assert request, response
    status, response = country.centre.ask("POST", f"/v1/approvals/{request[1]}", {"verb": "approve"}, second)
    assert status < 300, response


def test_an_analyst_and_the_feed_have_every_breakdown_of_a_form(country):
    sources = [source for indicator in INDICATORS for source in indicator["sources"] if source["kind"] != "*"]
    cuts = {(source["kind"], cut) for source in sources for cut in source.get("cuts", [])}
    for kind, cut in cuts:
        assert country.count(kind, by=[cut])["groups"][0]["name"] == cut
    names = [(kind.replace("-", "_"), cut.replace(".", "_")) for kind, cut in cuts if cut != "removal"]
    assert len(country.sql("".join(f"SELECT count({cut}) FROM esep.fact_{kind};" for kind, cut in names))) > 90


def test_query_form_and_feed_agree_and_statistics_outlive_personal_data(country):
    before, forms = by_queries(country), by_forms(country)
    print(f"  {len(before)} of {len(forms)} indicators, {sum(map(bool, before.values()))} of them above zero")
    assert len(before) > 125 and sum(map(bool, before.values())) > 45 and before["1M.01.GROSS"] > 4
    assert_equal(before, forms)
    assert_equal(by_feed(country, before), forms)
    undecided = {"kind": "CR-1", "without": ["CR-3"]}
    listed = country.cards(undecided)["records"]

    restrict_and_expire(country)
    assert by_queries(country) == before and country.cards(undecided)["records"] == listed
    assert_equal(before, by_forms(country))
    # The feed is a list of cards, so it withholds the same ones.
    country.feed()
    for kind in "CR-2", "CR-3", "CT-1", "AD-1":
        cards, rows = country.cards({"kind": kind}), country.sql(f"SELECT card FROM esep.fact_{kind.replace('-', '_')}")
        assert len(rows) == len(cards["records"]) < cards["total"] and "not listed" in cards["gaps"][-1], kind
