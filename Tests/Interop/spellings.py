"""Registers each name of a file as a wanted notice without an IIN, and asks real nodes for its other spelling.

usage: spellings.py ESEP FOLDER FILE    FOLDER is empty and gets the nodes

Rows with the same name and birth date share one notice. A stranger's question has the birth date of a notice, and the
name of another row of the same group and sex.
"""

import csv
import datetime
import json
import random
import re
import sys
from collections import Counter
from typing import Any

from nodes import TODAY, Cluster, Node, wait_until

DAY = str(TODAY - datetime.timedelta(days=10))
AIM_WITH_DATE, AIM_OF_GROUP, AIM_WITH_YEAR, MOST_STRANGERS = 0.995, 0.95, 0.96, 0.01
LEAST_GROUP = 50
STRANGERS_OF_ROW = 4
ROWS_OF_REQUEST = 500
Row = dict[str, str]
Person = tuple[str, ...]


def person(row: Row) -> Person:
    return (row["surname"], row["name"], row["patronymic"], row["birth"])


def notice(row: Row, number: int) -> str:
    """Returns a search whose initiator has its number."""
    described: dict[str, Any] = {
        "identity_kind": "EST", "surname": row["surname"], "name": row["name"], "birth_date": row["birth"],
        "sex": row["sex"], "citizenship": row["citizenship"], "birth_place": {"country": row["citizenship"]},
        "no_iin_reason": "UNKNOWN"}
    described |= {"patronymic": row["patronymic"]} if row["patronymic"] else {}
    return json.dumps({
        "form_code": "WN-1", "doc_id": f"spelling-{number}", "kind": "NEW", "sender_subject": "POL-KZ-39",
        "sender_unit": "registry", "official": "clerk", "event_date": DAY, "doc_date": DAY, "region": "KZ-39",
        "confidentiality": "SERVICE", "ground": "1", "person": described, "branch": "CRIM", "unit": "PERSON",
        "case_no": f"{DAY[2:4]}3900031{number:06}", "case_body": "police", "wanted_ground": "INQ",
        "initiator": f"notice-{number}-unit", "started": DAY, "measure": "DETAIN", "scope": "NATION",
        "priority": "NORMAL"}) + "\n"


def shown(centre: Node, session: str, questions: list[tuple[Row, str]]) -> list[set[int]]:
    """Returns the notices that each question shows. A question is the row with its name, and a birth date or year."""
    found = []
    for start in range(0, len(questions), ROWS_OF_REQUEST):
        rows = [
            {"surname": row["asked_surname"], "name": row["asked_name"], "birth": birth}
            for row, birth in questions[start:start + ROWS_OF_REQUEST]]
        status, answer = centre.ask(
            "POST", "/v1/persons/wanted/list", {"rows": rows, "basis": "benchmark", "purpose": "benchmark"}, session)
        if status != 200:
            sys.exit(f"the centre refused the questions: {answer}")
        for row, result in zip(rows, answer["rows"], strict=True):
            if not result.get("wanted"):
                sys.exit(f"the centre refused {row}: {result}")
            searches = json.dumps(result["wanted"]["searches"])
            found.append({int(number) for number in re.findall(r"notice-(\d+)-unit", searches)})
    return found


def strangers(rows: list[Row]) -> list[tuple[Row, Row]]:
    """Returns pairs of a notice's row and a stranger's row."""
    dice = random.Random(1)
    pairs = []
    for row in rows:
        group = [other for other in rows if (other["spelling"], other["sex"]) == (row["spelling"], row["sex"])]
        others = [other for other in group if person(other)[:2] != person(row)[:2]]
        pairs += [(row, other) for other in dice.sample(others, min(STRANGERS_OF_ROW, len(others)))]
    return pairs


def measure(centre: Node, session: str, rows: list[Row], numbers: dict[Person, int]) -> bool:
    """Prints the figures. Returns true if they meet the aims."""
    def hits(pairs: list[tuple[Row, Row]], length: int) -> list[bool]:
        answers = shown(centre, session, [(asked, own["birth"][:length]) for own, asked in pairs])
        return [numbers[person(own)] in answer for (own, _), answer in zip(pairs, answers, strict=True)]

    def by_group(pairs: list[tuple[Row, Row]], results: list[bool]) -> Counter[str]:
        groups = [own["spelling"] for (own, _), result in zip(pairs, results, strict=True) if result]
        return Counter(groups + ["all"] * len(groups))

    own, others = [(row, row) for row in rows], strangers(rows)
    with_date, with_year = hits(own, len("1985-07-17")), hits(own, len("1985"))
    for row, date, year in zip(rows, with_date, with_year, strict=True):
        if not (date and year):
            asked = f"{row['asked_surname']} {row['asked_name']}"
            print(f"not shown with the {'year' if date else 'date'}: {row['surname']} {row['name']} for {asked}")
    sizes, asked_strangers = by_group(own, [True] * len(own)), by_group(others, [True] * len(others))
    dated, vague = by_group(own, with_date), by_group(own, with_year)
    wrong = by_group(others, hits(others, len("1985-07-17")))
    print(f"{'spelling':12} {'rows':>5} {'with date':>10} {'with year':>10} {'strangers':>10}")
    for group, size in sorted(sizes.items(), key=lambda item: (item[0] == "all", item[0])):
        share = wrong[group] / max(1, asked_strangers[group])
        print(f"{group:12} {size:5} {dated[group] / size:10.1%} {vague[group] / size:10.1%} {share:10.1%}")
    return (
        dated["all"] >= AIM_WITH_DATE * len(rows) and vague["all"] >= AIM_WITH_YEAR * len(rows)
        and wrong["all"] <= MOST_STRANGERS * len(others)
        and all(dated[group] >= AIM_OF_GROUP * size for group, size in sizes.items() if size >= LEAST_GROUP))


def main() -> None:
    esep, folder, path = sys.argv[1:]
    with open(path, newline="", encoding="utf-8") as file:
        rows = list(csv.DictReader(file, delimiter="\t", quoting=csv.QUOTE_NONE))
    persons = {person(row): row for row in rows}
    numbers = {one: number for number, one in enumerate(persons, 1)}
    cluster = Cluster(esep, folder)
    try:
        centre = cluster.start_centre()
        territory = cluster.start_territory(centre, "KZ-39", "kz-39")
        outcome = territory.register("".join(notice(row, numbers[one]) for one, row in persons.items()))
        if outcome["rejected"]:
            with open(f"{territory.directory}.ndjson.rejected.ndjson") as rejected:
                sys.exit(f"intake refused {outcome['rejected']} cards, the first: {rejected.readline()}")
        wait_until("the centre has all cards", lambda: territory.backlog() == 0, 600)
        session = centre.sign_in(cluster.add_officer(centre, "asker", "supervisor"))
        is_met = measure(centre, session, rows, numbers)
    finally:
        cluster.stop()
    sys.exit(0 if is_met else 1)


if __name__ == "__main__":
    main()
