"""Measures `esep register --check` for the same cards as NDJSON, CSV, .xlsx and .ods.

Usage: tables.py PROGRAM FOLDER [--count N]. Exits with 1 if a table costs more than twice as much as NDJSON.
"""

import argparse
import csv
import datetime
import json
import os
import re
import subprocess
import sys
import zipfile
from pathlib import Path
from typing import Any
from xml.sax.saxutils import escape

import xlsxwriter  # type: ignore[import-untyped]

KIND = "AD-1"
GOAL = 2.0
RUNS = 3
DAY = re.compile(r"\d{4}-\d\d-\d\d")

Table = list[list[Any]]


def columns(value: Any, path: str = "") -> dict[str, Any]:
    """Returns the values of a document by the headings of their columns."""
    if isinstance(value, list) and value and isinstance(value[0], dict):
        value = {str(place + 1): element for place, element in enumerate(value)}
    if not isinstance(value, dict):
        return {path: ", ".join(value) if isinstance(value, list) else value}
    found: dict[str, Any] = {}
    for name, member in value.items():
        found |= columns(member, f"{path}.{name}" if path else name)
    return found


def is_day(value: Any) -> bool:
    return isinstance(value, str) and DAY.fullmatch(value) is not None


def write_csv(path: Path, table: Table) -> None:
    with path.open("w", newline="", encoding="utf-8") as file:
        rows = ([json.dumps(value) if isinstance(value, bool) else value for value in row] for row in table)
        csv.writer(file, delimiter=";").writerows(rows)


def write_xlsx(path: Path, table: Table) -> None:
    with xlsxwriter.Workbook(path, {"default_date_format": "dd.mm.yyyy"}) as workbook:
        sheet = workbook.add_worksheet()
        for line, row in enumerate(table):
            sheet.write_row(line, 0, [datetime.date.fromisoformat(one) if is_day(one) else one for one in row])


def ods_cell(value: Any) -> str:
    """Returns a cell with the attributes that LibreOffice writes."""
    if value is None:
        return "<table:table-cell/>"
    kind, attribute, shown = "string", "", str(value)
    if isinstance(value, bool):
        kind, attribute = "boolean", f' office:boolean-value="{json.dumps(value)}"'
    elif isinstance(value, (int, float)):
        kind, attribute = "float", f' office:value="{value}"'
    elif is_day(value):
        kind, attribute, shown = "date", f' office:date-value="{value}"', ".".join(reversed(value.split("-")))
    return (
        f'<table:table-cell office:value-type="{kind}"{attribute} calcext:value-type="{kind}">'
        f"<text:p>{escape(shown)}</text:p></table:table-cell>"
    )


def write_ods(path: Path, table: Table) -> None:
    with zipfile.ZipFile(path, "w", zipfile.ZIP_DEFLATED) as file, file.open("content.xml", "w") as content:
        content.write(b'<office:document-content><office:spreadsheet><table:table table:name="1">')
        for row in table:
            content.write(f"<table:table-row>{''.join(map(ods_cell, row))}</table:table-row>".encode())
        content.write(b"</table:table></office:spreadsheet></office:document-content>")


def measure(program: str, path: Path, count: int) -> float:
    """Returns the least processor time of several checks, in seconds."""
    times = []
    for _ in range(RUNS):
        before = os.times()
        command = [program, "register", "--check", "--json", "--kind", KIND, "--file", str(path)]
        answer = subprocess.run(command, capture_output=True, text=True, check=False, timeout=600)
        after = os.times()
        if answer.returncode != 0 or json.loads(answer.stdout)["accepted"] != count:
            sys.exit(f"{path.name} was not accepted whole: {answer.stdout} {answer.stderr}")
        times.append(after.children_user + after.children_system - before.children_user - before.children_system)
    return min(times)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    parser.add_argument("folder", type=Path)
    parser.add_argument("--count", type=int, default=40_000)
    options = parser.parse_args()
    lines = options.folder / "cards.ndjson"
    generate = ["generate", "--kind", KIND, "--territory", "KZ-75", "--seed", "1", "--count", str(options.count)]
    lines.write_bytes(subprocess.run([options.program, *generate], capture_output=True, check=True).stdout)
    cards = [columns(json.loads(line)) for line in lines.read_bytes().splitlines()]
    headings = list({heading: None for card in cards for heading in card})
    table: Table = [headings, *([card.get(heading) for heading in headings] for card in cards)]
    base = measure(options.program, lines, len(cards))
    print(f"{len(cards)} cards {KIND}, {len(headings)} columns; processor time, the least of {RUNS} runs")
    print(f"ndjson {base:6.2f} s")
    worst = 0.0
    for suffix, write in [("csv", write_csv), ("xlsx", write_xlsx), ("ods", write_ods)]:
        path = lines.with_suffix("." + suffix)
        write(path, table)
        seconds = measure(options.program, path, len(cards))
        worst = max(worst, seconds / base)
        print(f"{suffix:6} {seconds:6.2f} s  {seconds / base:.2f} times NDJSON; the goal is {GOAL}")
    return 0 if worst <= GOAL else 1


if __name__ == "__main__":
    sys.exit(main())
