"""Generates seeded random case histories. No two events of a case have the same date."""

import random
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Any

from .model import FIRST_DAY, LAST_DAY, OFFICES, PROCEDURES, Article, Case, Event, Offence

# The share of cases whose cards have none of the optional fields that the sections read.
PLAIN_SHARE = 0.15
ARTICLES = [
    *[Article("99", part, 1, "ESPGRAVE") for part in ("1", "2")],
    Article("106", "1", 1, "GRAVE"),
    Article("107", "1", 1, "MINOR"),
    Article("108-1", "1", 1, "MISD"),
    Article("109-1", "1", 1, "MISD"),
    *[Article("187", part, 6, "MISD") for part in ("1", "2")],
    *[Article("188", part, 6, "MEDIUM") for part in ("1", "2")],
    Article("188", "3", 6, "GRAVE"),
    Article("189", "1", 6, "MEDIUM"),
    Article("190", "1", 6, "MINOR"),
    Article("190", "2", 6, "MEDIUM"),
    Article("191", "1", 6, "MEDIUM"),
    Article("192", "4", 6, "ESPGRAVE"),
    Article("293", "1", 10, "MINOR"),
    Article("296", "1", 11, "MISD"),
    Article("345", "2", 14, "MINOR"),
    Article("385", "1", 16, "MINOR"),
]
# Codes of item 4 of annex 12 to the Register Rules.
SENDINGS: dict[str, list[str | None]] = {
    "INVESTIGATION": ["6010", "6028", "6030", "6050", "6051"],
    "INQUIRY": ["6015", "6035", "6036", "6050"],
    "PROTOCOL": [None, None, "6050"],
}
CODES = {
    "TERM-R": ["4010", "4020", "4050", "4060", "4070", "4080"],
    "TERM-N": ["4030", "4090", "4100", "4110", "4121", "4124", "4130", "4131", "4135", *["4040"] * 7],
    "SUSP-UNK": ["3010"],
    "SUSP-WANT": ["3030", "3030", "3020"],
    "SUSP": ["3020", "3040", "3050", "3060", "3070", "3080", "3090"],
}
OUTCOMES = ["COURT", "COURT", "COURT", "TERM-R", "TERM-N", "TERM-N", "SUSP-UNK", "SUSP-WANT", "SUSP", "SUSP"]


@dataclass
class Progress:
    """A case whose history is being generated."""

    case: Case
    office: str
    day: date
    is_plain: bool
    procedure: str | None
    # OPEN, MOVING (transferred and not accepted), ENDED, or the kind of the last outcome.
    state: str = "OPEN"


class Generator:
    def __init__(self, seed: int, subkinds: dict[str, str]) -> None:
        """`subkinds` maps each code of the list `offence_subkind` to the number of its article."""
        self.random = random.Random(seed)
        self.subkinds = subkinds
        self.cases: list[Case] = []

    def generate(self, count: int) -> list[Case]:
        """Returns at least `count` cases."""
        while len(self.cases) < count:
            # Most cases begin in the first year, so that many have decisions in both years.
            day = FIRST_DAY + self.days(0, self.random.choice([364, 729]))
            if self.chance(0.1):
                day = self.random.choice([date(2025, 4, 30), date(2025, 12, 31), date(2026, 1, 1), date(2026, 5, 31)])
            progress = self.open(self.random.choice(OFFICES), day)
            offence = progress.case.offences[0]
            if self.chance(0.02):
                offence.is_cancelled = True
            elif not progress.is_plain and self.chance(0.03):
                for offence in progress.case.offences:
                    offence.counting = "PRIVATE"
                self.court_act(progress, "CONV")
            else:
                self.run(progress, LAST_DAY)
        return self.cases

    def chance(self, share: float) -> bool:
        return self.random.random() < share

    def days(self, least: int, most: int) -> timedelta:
        return timedelta(self.random.randint(least, most))

    def entry_day(self, day: date) -> date:
        return day + (self.days(2, 70) if self.chance(0.1) else self.days(0, 1))

    def open(self, office: str, day: date, **fields: Any) -> Progress:
        is_plain = self.chance(PLAIN_SHARE) and not fields
        case = Case(f"{office[3:]}-{len(self.cases) + 1:05}")
        self.cases.append(case)
        progress = Progress(case, office, day, is_plain, None if is_plain else self.random.choice(PROCEDURES))
        if not is_plain:
            fields["registered_by"] = "PROSECUTOR" if self.chance(0.1) else self.random.choice(["POLICE", "ECONOMIC"])
        for _ in range(self.random.choice([1, 1, 1, 2, 3])):
            self.add_offence(progress, **fields)
        if fields.get("registered_by") == "PROSECUTOR":
            progress.state = "MOVING"
            progress.day += self.days(1, 3)
            self.decide(progress, "TRANS", code="0090")
        return progress

    def articles(self) -> list[Article]:
        drawn = self.random.sample(ARTICLES, self.random.choice([1, 1, 1, 2, 3]))
        return list({one.number: one for one in drawn}.values())

    def add_offence(self, progress: Progress, **fields: Any) -> None:
        case, day, choice = progress.case, progress.day, self.random.choice
        act_to = day - (self.days(1, 360) if self.chance(0.25) else self.days(1, 3))
        act_from = act_to - self.days(0, choice([0, 0, 60]))
        name = f"{case.number}-o{len(case.offences) + 1}"
        entered = max([self.entry_day(day), *(one.entered for one in case.offences[:1])])
        offence = Offence(name, progress.office, act_from, act_to, day, entered, self.articles(), **fields)
        offence.victim_minor = self.chance(0.2)
        offence.means = choice([None, None, "NONE", "COLD", "INTERNET"])
        offence.is_cancelled = bool(case.offences) and self.chance(0.08)
        if not progress.is_plain:
            self.add_details(offence, progress.procedure)
        if self.chance(0.1):
            offence.mistakes |= {"articles": self.articles(), "subkind": None}
        case.offences.append(offence)

    def add_details(self, offence: Offence, procedure: str | None) -> None:
        choice = self.random.choice
        offence.procedure = procedure
        offence.region = choice([None, None, None, *OFFICES])
        offence.cites_article_24 = self.chance(0.3 if offence.articles[0].number == "99" else 0.05)
        if not offence.cites_article_24:
            offence.stage = choice([None, "COMPLETED", "COMPLETED", "ATTEMPT", "PREPARATION"])
        victims: list[str] = choice([[], [], ["WOMAN"], ["MARRIAGE"], ["WOMAN", "MARRIAGE"]])
        offence.against = victims + ["MINOR"] * offence.victim_minor or ["NONE"]
        offence.domestic = choice([None, False, True])
        offence.public_place = choice([None, "NONE", "CLOSED", "PUBLIC", "PUBLIC"])
        if offence.public_place in ("PUBLIC", "CLOSED"):
            offence.street = choice([None, False, True, True])
        offence.counting = choice([None, "COUNTED"])
        fitting = [code for code, number in sorted(self.subkinds.items()) if number == offence.articles[0].number]
        if fitting and len(offence.articles) == 1 and self.chance(0.8):
            offence.subkind = choice(fitting)
        if self.chance(0.05):
            offence.mistakes["domestic"] = not offence.domestic

    def decide(self, progress: Progress, kind: str, **fields: Any) -> Event:
        case = progress.case
        entered = max(self.entry_day(progress.day), case.offences[0].entered)
        event = Event(f"{case.number}-e{len(case.events) + 1}", progress.office, kind, progress.day, entered, **fields)
        if progress.is_plain:
            event.code = event.suspect_unknown = event.acquittal_ground = None
        case.events.append(event)
        return event

    def court_act(self, progress: Progress, outcome: str) -> Event:
        progress.day += self.days(1, 20)
        act = self.decide(progress, outcome, is_court_act=True)
        if outcome == "CONV" or self.chance(0.85):
            act.in_force = act.day + self.days(0, 45)
        return act

    def run(self, progress: Progress, until: date) -> None:
        """Adds events before `until`. A history can stop in any state."""
        while progress.state != "ENDED":
            is_active = progress.state in ("OPEN", "MOVING")
            day = progress.day + self.days(1, self.random.choice([15, 70] if is_active else [60, 330]))
            if day >= until or self.chance(0.06 if is_active else 0.25):
                return
            progress.day = day
            if progress.state == "OPEN":
                self.investigate(progress)
            elif progress.state == "MOVING":
                self.accept(progress)
            elif progress.state == "COURT":
                self.try_in_court(progress)
            else:
                self.decide(progress, "RESUME", code="2108" if progress.state.startswith("SUSP") else "2107")
                progress.state = "OPEN"

    def accept(self, progress: Progress) -> None:
        progress.office, progress.state = self.random.choice(OFFICES), "OPEN"
        if progress.is_plain:
            # These cards cannot state an acceptance, so the next decision shows the new office.
            self.conclude(progress)
        else:
            self.decide(progress, "ACCEPT", code=self.random.choice(["2100", "2101", "2124"]))

    def try_in_court(self, progress: Progress) -> None:
        outcome = self.random.choice(["RETURN", "RETURN", "RETURN", "ACQ", "ACQ", "CONV"])
        act = self.court_act(progress, outcome)
        progress.state = "OPEN" if outcome == "RETURN" else "ENDED"
        if outcome == "RETURN" and self.chance(0.5):
            progress.day += self.days(1, 10)
            self.decide(progress, "RESUME")
        if outcome == "ACQ" and not progress.is_plain:
            act.acquittal_ground = self.random.choice([None, "NO-EVENT", "NO-EVENT", "NO-ELEMENTS", "NOT-INVOLVED"])
            if act.acquittal_ground == "NO-EVENT" and act.in_force and self.chance(0.2):
                offence = progress.case.offences[0]
                offence.counting, offence.mistakes["counting"] = "COURT", None

    def investigate(self, progress: Progress) -> None:
        steps = {"conclude": 45, "absorb": 16, "transfer": 9, "offence": 4, "cancelled": 4}
        if not progress.is_plain:
            steps |= {"extend": 12, "split": 5, "persons": 4}
        step = self.random.choices(list(steps), list(steps.values()))[0]
        first = progress.case.offences[0]
        if step == "conclude":
            self.conclude(progress)
        elif step == "absorb" and not first.split_from:
            self.absorb(progress)
        elif step == "transfer":
            event = self.decide(progress, "TRANS", code=self.random.choice(["0040", "0050", "0070", "0090"]))
            progress.state = "ENDED" if event.code == "0070" else "MOVING"
        elif step == "offence" and progress.office == first.office and not first.split_from:
            self.add_offence(progress)
        elif step == "cancelled":
            self.decide(progress, self.random.choice(["COURT", "TERM-R", "SUSP-UNK"]), is_cancelled=True)
        elif step == "extend":
            event = self.decide(progress, "EXTEND", code="2050", extended_until=progress.day + self.days(20, 200))
            if self.chance(0.3):
                event.procedure = progress.procedure = self.random.choice(PROCEDURES)
        elif step == "split":
            purpose = self.random.choice([None, "PERSON", "OFFENCE"])
            part = self.open(progress.office, progress.day, split_from=progress.case.number, split_for=purpose)
            self.run(part, LAST_DAY)
        elif step == "persons":
            self.decide(progress, self.random.choice(["TERM-R", "TERM-N"]), persons_only=True)

    def conclude(self, progress: Progress) -> None:
        kind = self.random.choice([one for one in OUTCOMES if one != "SUSP" or not progress.is_plain])
        event = self.decide(progress, kind)
        progress.state = kind
        if self.chance(0.08):
            event.mistakes = {"kind": self.random.choice(["COURT", "TERM-R", "SUSP-UNK"])}
            event.mistakes |= {"code": None, "suspect_unknown": None}
        if progress.is_plain or (kind != "SUSP" and self.chance(0.1)):
            return
        if kind == "COURT":
            procedure = progress.procedure if self.chance(0.7) else None
            event.procedure = progress.procedure = procedure or self.random.choice(PROCEDURES)
            event.code = self.random.choice(SENDINGS[event.procedure])
        else:
            event.code = self.random.choice(CODES[kind])
        if event.code == "4040":
            event.suspect_unknown = self.chance(0.7)

    def absorb(self, main: Progress) -> None:
        """Opens another case at an earlier day. Joins it to `main` if it is open in the same office."""
        day = main.day - self.days(5, self.random.choice([30, 250]))
        if day < FIRST_DAY:
            return
        other = self.open(main.office, day)
        is_duplicate = not other.is_plain and self.chance(0.2)
        if not is_duplicate:
            self.run(other, min(main.day, day + self.days(10, 120)))
        if other.state.startswith("SUSP") and other.day + timedelta(1) < main.day:
            other.day, other.state = other.day + timedelta(1), "OPEN"
            self.decide(other, "RESUME", code="2108")
        if other.state != "OPEN" or other.office != main.office or other.day >= main.day:
            return
        other.day, other.case.main = main.day, main.case
        join = self.decide(other, "JOIN", code="2031" if is_duplicate else "2030")
        join.entered = max(join.entered, main.case.offences[0].entered)
        if is_duplicate:
            for offence in other.case.offences:
                offence.counting, offence.mistakes["counting"] = "DUPLICATE", None
