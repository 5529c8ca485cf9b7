"""Case histories as plain data. Every value is the final one, after all corrections."""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import date
from typing import Any, NamedTuple

OFFICES = ("KZ-39", "KZ-71", "KZ-75")
FIRST_DAY, LAST_DAY = date(2025, 1, 1), date(2026, 12, 31)
PROCEDURES = ("INVESTIGATION", "INQUIRY", "PROTOCOL")
SEVERITIES = ("MISD", "MINOR", "MEDIUM", "GRAVE", "ESPGRAVE")


class Article(NamedTuple):
    """A part of an article of the Criminal Code."""

    number: str
    part: str
    chapter: int
    severity: str


@dataclass
class Offence:
    """A card CR-1. None means that the card omits the field."""

    name: str
    office: str
    act_from: date
    act_to: date
    registered: date
    entered: date
    articles: list[Article]
    cites_article_24: bool = False
    victim_minor: bool = False
    means: str | None = None
    region: str | None = None
    registered_by: str | None = None
    stage: str | None = None
    against: list[str] | None = None
    domestic: bool | None = None
    public_place: str | None = None
    street: bool | None = None
    split_from: str | None = None
    split_for: str | None = None
    counting: str | None = None
    procedure: str | None = None
    subkind: str | None = None
    is_cancelled: bool = False
    # The values that the first card stated wrongly.
    mistakes: dict[str, Any] = field(default_factory=dict)


@dataclass
class Event:
    """A decision (CR-3) or a court act (CT-1). `kind` is the decision or the outcome."""

    name: str
    office: str
    kind: str
    day: date
    entered: date
    is_court_act: bool = False
    code: str | None = None
    procedure: str | None = None
    extended_until: date | None = None
    suspect_unknown: bool | None = None
    persons_only: bool | None = None
    in_force: date | None = None
    acquittal_ground: str | None = None
    is_cancelled: bool = False
    mistakes: dict[str, Any] = field(default_factory=dict)


@dataclass
class Case:
    """The first offence opens the case. A joined case ends with the event JOIN, and names its `main` case."""

    number: str
    offences: list[Offence] = field(default_factory=list)
    events: list[Event] = field(default_factory=list)
    main: Case | None = None


def describe(case: Case) -> list[str]:
    """Returns one line for each card of the case, and of the cases that it was joined to."""
    lines = [f"case {case.number}" + (f", joined to {case.main.number}" if case.main else "")]
    cards: list[Offence | Event] = [*case.offences, *case.events]
    for card in cards:
        values = {name: value for name, value in vars(card).items() if value}
        if isinstance(card, Offence):
            values["articles"] = ",".join(f"{one.number}({one.part})" for one in card.articles)
        values.pop("mistakes", None)
        corrected = f" (corrected: {', '.join(card.mistakes)})" if card.mistakes else ""
        lines.append("  " + " ".join(f"{name}={value}" for name, value in values.items()) + corrected)
    return lines + (describe(case.main) if case.main else [])
