"""Loads case histories into real nodes, and compares every cell of both sections with the count."""

import json
import re
import sys
from dataclasses import dataclass
from datetime import date
from functools import partial
from pathlib import Path
from typing import Any

from nodes import Cluster, Node, wait_until

from .cards import Card, cards_by_office, sender
from .count import NATION, count, rows, standing, trail
from .model import FIRST_DAY, OFFICES, PROCEDURES, Case, describe

SECTIONS = ("1", "1-1")
PERIODS = {
    "2025-4M": date(2025, 4, 30), "2025": date(2025, 12, 31),
    "2026-1M": date(2026, 1, 31), "2026-7M": date(2026, 7, 31), "2026": date(2026, 12, 31),
}
# Column 31 is not in the instruction.
COLUMNS = range(1, 31)
# Later than every card, and earlier than the clock that the script `offences` sets.
CUTOVER = "2027-06-01"
ACT = ["--act", "1", "--basis", "test"]


@dataclass
class Difference:
    section: str
    period: str
    territory: str
    row: str
    column: int
    shown: int | None
    offences: list[str]

    def __str__(self) -> str:
        place = f"section {self.section}, {self.period}, {self.territory}, row {self.row}, column {self.column}"
        return f"{place}: Esep has {self.shown}, the count has {len(self.offences)}"


class Country:
    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster
        self.centre: Node = cluster.start_centre()
        for office in OFFICES:
            self.run("sender", "register", sender(office), "--before", CUTOVER, *ACT)
        self.offices: dict[str, Node] = {code: cluster.start_territory(self.centre, code, code) for code in OFFICES}
        # Maps the code of a row by procedure or subkind to the value on the cards.
        self.values: dict[str, str] = {}

    def run(self, *arguments: str) -> str:
        return str(self.cluster.run(*arguments, "--data", self.centre.directory))

    def report(self, section: str, period: str, territory: str) -> dict[str, Any]:
        place = "" if territory == NATION else f"&territory={territory}"
        report: dict[str, Any] = self.centre.local(f"reports/1-M?period={period}&section={section}{place}")
        if "section" not in report:
            sys.exit(f"section {section} of {period} is missing from the response: {str(report)[:1000]}")
        return report

    def read_subkinds(self) -> dict[str, str]:
        """Finds the rows by procedure and subkind. Returns the number of each subkind's article."""
        listing = self.cluster.run("catalogue", "codes", "offence_subkind").split("\n\n")[0]
        subkinds = [line.split()[0] for line in listing.splitlines()[1:] if not line.startswith(" ")]
        codes = [row["code"] for row in self.report("1", "2025", NATION)["section"]["rows"]]
        articles = {}
        for value in [*PROCEDURES, *subkinds]:
            fitting = [code for code in codes if re.fullmatch(rf"(.*\W)?{re.escape(value)}", code)]
            if not fitting:
                sys.exit(f"section 1 has no row for {value}")
            row = min(fitting, key=len)
            self.values[row] = value
            if value in subkinds:
                # The row of a subkind names its article, or follows the row of that article.
                matches = [re.fullmatch(r"CC-(\d+(?:-\d+)?)", code) for code in codes[: codes.index(row) + 1]]
                articles[value] = [match[1] for match in matches if match][-1]
        return articles

    def load(self, cases: list[Case]) -> int:
        """Returns the number of documents."""
        offices = cards_by_office(cases)
        for office, cards in offices.items():
            self.register(office, cards)
        for office, cards in offices.items():
            wait_until("an empty backlog", partial(self.has_sent_all, office), 600)
            kinds = [card["kind"] for card in cards]
            total = ["--cards", str(kinds.count("NEW") - kinds.count("CAN")), "--complete-from", str(FIRST_DAY)]
            self.run("sender", "close", sender(office), "--territory", office, *total, *ACT)
            wait_until("the facts", lambda: self.centre.local("status").get("derived_percent") is None, 600)
        return sum(map(len, offices.values()))

    def has_sent_all(self, office: str) -> bool:
        return bool(self.offices[office].local("status")["log"]["backlog"] == 0)

    def register(self, office: str, cards: list[Card]) -> None:
        data = ["--data", self.offices[office].directory]
        wait_until("the sender", lambda: sender(office) in self.cluster.run("sender", "list", *data))
        file = Path(self.cluster.folder, office + ".ndjson")
        file.write_text("".join(json.dumps(card) + "\n" for card in cards))
        self.cluster.run("register", "--kind", "auto", "--file", str(file), *data)

    def compare(self, cases: list[Case]) -> tuple[int, list[Difference]]:
        """Returns the number of compared cells, and the cells that differ."""
        cells, differences = 0, []
        for section in SECTIONS:
            for period, end in PERIODS.items():
                table = count(cases, section, end)
                for territory in NATION, *OFFICES:
                    shown = self.cells(section, period, territory)
                    counted = {(row, column) for place, row, column in table if place == territory}
                    cells += len(shown)
                    for row, column in sorted(shown.keys() | counted):
                        value, offences = shown.get((row, column)), table.get((territory, row, column), [])
                        # A dash says that no card states the field, so it hides no offence.
                        if (value or 0) != len(offences) or (row, column) not in shown:
                            differences.append(Difference(section, period, territory, row, column, value, offences))
        return cells, differences

    def cells(self, section: str, period: str, territory: str) -> dict[tuple[str, int], int | None]:
        report = self.report(section, period, territory)
        if report.get("held_cards"):
            sys.exit(f"the count assumes that no card is held: {report['held_cards']}\n{self.run('held', 'list')}")
        numbers = [column["number"] for column in report["section"]["columns"]]
        if not set(COLUMNS) <= set(numbers):
            sys.exit(f"section {section} has only the columns {numbers}")
        return {
            (self.values.get(row["code"], row["code"]), number): value
            for row in report["section"]["rows"]
            for number, value in zip(numbers, row["values"], strict=True)
            if number in COLUMNS
        }


def candidates(cases: list[Case], cell: Difference) -> list[str]:
    """Returns the offences that could be in a cell, because the report does not name its own."""
    names, end = [], PERIODS[cell.period]
    for case in cases:
        for offence in case.offences:
            state = standing(case, offence, end)
            codes = rows(offence, state) + ["CC-" + article.number for article in offence.articles]
            offices = {NATION, offence.office, *(event.office for event in trail(case, offence.registered, end))}
            if offence.entered <= end and cell.row in codes and cell.territory in offices:
                names.append(offence.name)
    return names


def explain(differences: list[Difference], cases: list[Case]) -> None:
    """Prints the differing totals, then the smallest differing cell of each column with its histories."""
    for one in [one for one in differences if one.row == "ALL"][:60]:
        print(one)
    case_of = {offence.name: case for case in cases for offence in case.offences}
    for column in sorted({one.column for one in differences}):
        cells = [one for one in differences if one.column == column]
        one = min(cells, key=lambda one: (max(one.shown or 0, len(one.offences)), -len(one.offences)))
        print(f"\n{len(cells)} cells of column {column} differ, such as\n{one}")
        names = one.offences
        if (one.shown or 0) > len(names):
            names = [name for name in candidates(cases, one) if name not in names]
            print(f"Esep may have counted one of these {len(names)} offences:")
        for name in names[:5]:
            print(f"offence {name} of " + "\n".join(describe(case_of[name])))
