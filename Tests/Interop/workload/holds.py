"""The oracle "no held value reaches a register, a certificate or a figure".

It reads the queue, and compares it with what the other operations answer. It also knows two doubts by itself, so that
an empty queue cannot satisfy it: a theft with a mark that no theft has, and an end card that identifies nobody.
"""

import collections
import zlib
from typing import Any

from nodes import TODAY
from workload.network import WHY, remaining
from workload.state import State

ORACLE = "no held value reaches a register, a certificate or a figure"
# The register that each mark leads to.
REGISTERS = {"TERR": "10-1", "SEXMIN": "16-1"}
END_CARDS = {"WN-2", "MS-2", "UC-2", "UP-2", "AD-2", "ED-2", "IN-3", "IN-4"}
PAGE = 10_000

Json = dict[str, Any]
Queue = dict[str, list[Json]]


def queue(state: State, **query: str) -> Queue:
    """Returns the holds of each confirmed number, in the order of the queue."""
    found: Queue = collections.defaultdict(list)
    for row in state.network.centre.get("held", limit=PAGE, **query, **WHY):
        found[row["number"]].append(row)
    return dict(found)


def stray_marks(fields: Json) -> set[str]:
    is_theft = {one.get("code") for one in fields.get("articles", []) if isinstance(one, dict)} == {"CC-188"}
    return set(REGISTERS) & set(fields.get("marks", [])) if is_theft else set()


def identifies_nobody(end: Json, notice: Json) -> bool:
    states_fact = any(path == "case_no" or path.startswith("person.") for path in end)
    return not states_fact and notice.get("case_no", "unknown") != "unknown"


def counted(record: Json, held: Queue) -> Json | None:
    """Returns the values of a record that figures may count, or None if they may not count the card."""
    fields = dict(record["fields"])
    for row in held.get(record["number"], []):
        if row["holds"] == "card" or (row["holds"] == "reference" and record["kind"] in END_CARDS):
            return None
        for path, value in row["values"].items():
            kept = [one for one in fields.get(path, []) if one not in value] if isinstance(value, list) else None
            fields[path] = kept or "unknown"
    return fields


def faults(state: State, names: list[str]) -> list[tuple[str, Any, str]]:
    centre, held = state.network.centre, queue(state)
    searches = [rows[0]["search"] for rows in held.values()]
    found: list[tuple[str, Any, str]] = []
    if searches != sorted(searches, reverse=True):
        found.append(("the queue begins with the searches", searches, ""))
    changes = collections.defaultdict(list)
    for entry in centre.get("accounts", limit=PAGE, **WHY):
        for change in entry["history"]:
            changes[change["basis"]].append((entry, change["state"]))
    for name in names:
        record = state.national.get(name)
        if record and record["state"] == "accounted" and not record.get("restrictions"):
            rows = held.get(record["number"], [])
            found += [(what, rows, name) for what in effects(state, name, rows, changes[record["number"]])]
    return found


def effects(state: State, name: str, rows: list[Json], changes: list[tuple[Json, str]]) -> list[str]:
    """Returns the effects that a record has although they are held."""
    record, found = state.national[name], []
    is_whole = any(row["holds"] == "card" for row in rows)
    # A held search notice still opens.
    if is_whole and any(not rows[0]["search"] or entry["basis"][0] != record["number"] for entry, _ in changes):
        found.append("a held card is in a register")
    others = {row["other"]["number"] for row in rows if row["holds"] == "reference" and "other" in row}
    if any(entry["basis"][0] in others for entry, _ in changes):
        found.append("a held reference has changed an entry")
    marks = {mark for row in rows for mark in row["values"].get("marks", [])}
    stray = set() if record["kind"] != "CT-1" or name in state.confirmed else stray_marks(record["fields"])
    if stray - marks and not is_whole and not any("articles" in row["values"] for row in rows):
        found.append("a stray mark is not held")
    barred = {REGISTERS[mark] for mark in (marks | stray) & set(REGISTERS)}
    if record["kind"] == "CT-1" and any(entry["type"] in barred and to == "CONV" for entry, to in changes):
        found.append("a held mark convicts")
    # A certificate prints no marks, so they cause no wait.
    if record["kind"] == "CT-1" and (is_whole or any("court.in_force" in row["values"] for row in rows)):
        if any(to == "CONV" for _, to in changes):
            found.append("a held verdict convicts")
        if is_certified(state, name):
            found.append("a certificate does not wait for a held verdict")
    return found


def is_certified(state: State, name: str) -> bool:
    """Returns true if the person whom a verdict in force convicts gets a certificate."""
    fields = state.national[name]["fields"]
    paths = {"iin": "iin", "surname": "surname", "name": "name", "birth": "birth_date"}
    person = {key: fields.get("person." + path, "unknown") for key, path in paths.items()}
    convicts = fields.get("outcome") == "CONV" and fields.get("court.in_force", "unknown") <= str(TODAY)
    if not convicts or "unknown" in person.values() or name in state.reassigned:
        return False
    # The options vary with the card, and not with the dice, so that a repeated check sends the same request.
    choice = zlib.crc32(name.encode())
    options = {"interim": True, "patronymic": "-", "birthplace": "Тараз\n– №", "language": "kk"}
    request = person | WHY | {key: value for bit, (key, value) in enumerate(options.items()) if choice >> bit & 1}
    status, _ = state.network.centre.call("persons/certify", request | {"kind": "corruption"})
    if status >= 500 and status != 503:
        state.fail(ORACLE, "a certificate about corruption fails", status, name)
    status, paper = state.network.centre.call("persons/certify", request)
    return bool(status == 200 and not paper.get("interim"))


def check(state: State, names: list[str]) -> None:
    # The centre derives the rest of a case after it has acknowledged the card.
    for what, details, name in remaining(lambda: faults(state, names), patience=5):
        state.fail(ORACLE, what, details, name)
