"""Lets other programs read the files of a public site. Each must find the figures that the CSV file has.

usage: opendata.py SITE FOLDER    SITE is the folder that `OpenFileTests` writes; FOLDER gets the files of LibreOffice
"""

import csv
import math
import pathlib
import subprocess
import sys
from xml.etree import ElementTree

import sdmx
from csvw import Table
from pyjstat import pyjstat

site, folder = map(pathlib.Path, sys.argv[1:])
# Name of the CSV filter of LibreOffice. Its options are the separator, the quotation mark, UTF-8, the first line, the
# formats of the columns, and the language (1087 is Kazakh).
FILTER = "Text - txt - csv (StarCalc)"
# Dimensions of whole figures in SDMX. Each other one is a breakdown.
WHOLE = ["FREQ", "REF_AREA", "INDICATOR", "UNIT_MEASURE"]


def number(value):
    """Returns None for a missing number, which is NaN in data frames."""
    return None if value is None or math.isnan(value) else float(value)


def place(row):
    """Returns indicator, territory, breakdown and code. The last two are empty for a whole figure."""
    return tuple(row[name] or "" for name in ("indicator", "territory", "cut", "code"))


def by_rows(path):
    """Returns the figures by their places; None for an empty one."""
    with open(path, encoding="utf-8", newline="") as file:
        rows = [row for row in csv.DictReader(file) if row["indicator"]]
    values = [row["value"].replace(",", ".") for row in rows]
    return {place(row): float(value) if value else None for row, value in zip(rows, values)}


def by_csvw(page):
    table = Table.from_file(f"{page}.csv-metadata.json")
    assert table.check_primary_key(), "two rows have the same key"
    # The other lines name missing data.
    return {place(row): number(row["value"]) for row in table if row["indicator"]}


def by_pyjstat(page):
    def rows(ending):
        text = pathlib.Path(f"{page}.{ending}").read_text(encoding="utf-8")
        return pyjstat.Dataset.read(text).write("dataframe", naming="id").itertuples()

    figures = {(row.indicator, row.territory, "", ""): number(row.value) for row in rows("jsonstat.json")}
    for row in rows("parts.jsonstat.json"):
        cut, code = ("", "") if row.part == "_T" else row.part.split(":")
        figures[row.indicator, row.territory, cut, code] = number(row.value)
    return figures


def by_sdmx(page):
    [structure] = sdmx.read_sdmx(f"{page}.structure.xml").structure.values()
    series = sdmx.to_pandas(sdmx.read_sdmx(f"{page}.sdmx.xml"))
    figures = {}
    for key, value in series.items():
        codes = dict(zip(series.index.names, key))
        codes.pop("TIME_PERIOD", None)
        for dimension, code in codes.items():
            # A code that the structure lacks is a KeyError.
            structure.dimensions.get(dimension).local_representation.enumerated[code]
        # The breakdowns of the site have no underscore in their names.
        parts = [(name.lower().replace("_", "."), code) for name, code in codes.items()
                 if name not in WHOLE and code != "_T"]
        cut, code = parts[0] if parts else ("", "")
        figures[codes["INDICATOR"].replace("_", "."), codes["REF_AREA"], cut, code] = number(value)
    return figures


def by_office(page):
    """Opens the file for Excel as a program in Kazakh does, and reads what the sheet then shows."""
    command = [
        "soffice", "--headless", f"-env:UserInstallation=file://{folder}/profile",
        f"--infilter={FILTER}:59,34,76,1,,1087", "--convert-to", f"csv:{FILTER}:44,34,76,1,,0,false,true,false",
        "--outdir", folder, f"{page}.excel.csv"]
    subprocess.run(command, check=True, timeout=300, stdout=subprocess.DEVNULL)
    return by_rows(folder / f"{page.name}.excel.csv")


def in_workbook(page: pathlib.Path) -> list[float | None]:
    """Returns the numbers that LibreOffice finds in the workbook, in the order of its rows."""
    command = [
        "soffice", "--headless", f"-env:UserInstallation=file://{folder}/profile", "--convert-to",
        f"csv:{FILTER}:44,34,76,1,,0,false,false,false", "--outdir", str(folder), f"{page}.xlsx"]
    subprocess.run(command, check=True, timeout=300, stdout=subprocess.DEVNULL)
    with open(folder / f"{page.name}.csv", encoding="utf-8", newline="") as file:
        # The lines of the letterhead fill only the first column.
        table = [row for row in csv.reader(file) if any(row[1:])]
    return [float(row[6]) if row[6] else None for row in table[1:]]


def main():
    pages = sorted(path.with_suffix("") for path in site.glob("*/*/*.html"))
    wrong = [] if pages else ["the site has no page of a form"]
    for page in pages:
        figures = by_rows(f"{page}.csv")
        assert None in figures.values(), f"{page} has no empty figure"
        readers = [by_csvw, by_pyjstat, by_sdmx] + ([by_office] if page == pages[-1] else [])
        wrong += [f"{page}: {read.__name__} finds other figures" for read in readers if read(page) != figures]
    if pages and in_workbook(pages[-1]) != list(by_rows(f"{pages[-1]}.csv").values()):
        wrong.append(f"{pages[-1]}: the workbook has other figures")
    atom = {"": "http://www.w3.org/2005/Atom"}
    for feed in site.glob("*/feed.atom"):
        links = [link.get("href") for link in ElementTree.parse(feed).findall("entry/link", atom)]
        wrong += [] if links else [f"{feed} is empty"]
        wrong += [f"{feed} leads to {link}, which is missing" for link in links if not (feed.parent / link).exists()]
    print(f"pages that csvw, pyjstat and sdmx1 read: {len(pages)}")
    for line in wrong:
        print(line, file=sys.stderr)
    return 1 if wrong else 0


if __name__ == "__main__":
    sys.exit(main())
