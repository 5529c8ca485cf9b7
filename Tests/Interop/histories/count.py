"""Counts sections 1 and 1-1 of form 1-M from the form's instruction, one offence at a time.

This count is a second implementation. Change it because of the legal texts, never only to match Esep's result.
"Para." cites the instruction, and "Rules" the Register Rules. "Reading" marks a choice where the texts leave one.
"""

import calendar
from collections import defaultdict
from dataclasses import dataclass
from datetime import date, timedelta

from .model import FIRST_DAY, PROCEDURES, SEVERITIES, Article, Case, Event, Offence

NATION = "KZ"
# Maps a territory, a row and a column to the names of the offences in that cell.
Table = dict[tuple[str, str, int], list[str]]
OUTCOMES = {
    "COURT": "sent", "TERM-N": "terminated", "TERM-R": "removed",
    "SUSP-UNK": "interrupted", "SUSP-WANT": "interrupted", "SUSP": "interrupted",
}
# The generated articles that never count in a public place: Rules, para. 30(7), and 30(8) for road offences.
NEVER_PUBLIC = {"189", "385", "345"}


@dataclass
class Standing:
    """The state of an offence at the end of a day."""

    office: str
    procedure: str | None
    is_open: bool = True
    # The decision that the report can show, and the procedure at that decision.
    outcome: Event | None = None
    outcome_procedure: str | None = None
    abroad: Event | None = None
    had_no_event: bool = False


def known_events(case: Case, end: date) -> list[Event]:
    """Returns the events of the case itself that the report knows at `end`."""
    # Para. 4: a report has the cards that were entered by the end of its last day.
    # Reading: the day of entry selects the period, and the day of the decision orders the decisions.
    # Reading: a correction or cancellation applies to all periods, because the report is computed again.
    # Reading: a decision about some persons only is no decision about the offence.
    events = [one for one in case.events if one.entered <= end and not one.is_cancelled and not one.persons_only]
    return sorted(events, key=lambda one: one.day)


def trail(case: Case, since: date, end: date) -> list[Event]:
    """Returns the events that concern an offence which has been in the case from `since`."""
    # Reading: an offence shares no decision that precedes its registration, or its join to the case.
    # Reading: a join takes effect when its decision is entered.
    events = [one for one in known_events(case, end) if one.day >= since]
    for join in events:
        if join.kind == "JOIN" and case.main:
            return events + trail(case.main, join.day, end)
    return events


def holder_at_join(case: Case, join: Event, end: date) -> str | None:
    """Returns the office that has the main case on the day of a join; None if no card of that case is entered."""
    while case.main and not any(one is join for one in case.events):
        case = case.main
    if not case.main:
        return None
    offices = [one.office for one in case.main.offences if one.entered <= end and not one.is_cancelled][:1]
    offices += [one.office for one in known_events(case.main, end) if one.day < join.day and not one.is_court_act]
    return offices[-1] if offices else None


def standing(case: Case, offence: Offence, end: date) -> Standing:
    state = Standing(offence.office, offence.procedure)
    for event in trail(case, offence.registered, end):
        if event.is_court_act:
            if event.kind == "RETURN":
                # Para. 6: a changed decision leaves the count. Reading: a return changes the sending, so that an
                # offence is never both open and sent.
                state.is_open, state.outcome = True, None
            elif event.kind == "ACQ" and event.acquittal_ground == "NO-EVENT":
                state.had_no_event = event.in_force is not None and event.in_force <= end
            continue
        # Para. 6, column 1: the offence is with the body that accepted it, or that took the last decision.
        # Reading: a transfer that no body has accepted is a case without news, and stays with the sender.
        state.office = event.office
        if event.kind == "JOIN":
            # Para. 6, column 1: a joined offence is in the hands of the body that has the main case.
            state.office = holder_at_join(case, event, end) or state.office
        state.procedure = event.procedure or state.procedure
        if event.kind in OUTCOMES:
            # Para. 6: in a case of this year, the last decision replaces the earlier one.
            # Reading: the same holds in a case of an earlier year, so no offence has two outcomes in a report.
            state.outcome, state.outcome_procedure, state.is_open = event, state.procedure, False
        elif event.kind == "RESUME":
            # Para. 6: a resumed case leaves the interrupted ones.
            # Reading: a resumption also withdraws a termination, because it follows the quashing of that decision.
            state.is_open, state.outcome = True, None
        elif event.kind == "TRANS" and event.code == "0070":
            # Reading: only a transfer abroad takes an offence off the count. Other transfers move it between bodies.
            # Para. 6: it is the last decision, so it replaces an outcome whose resumption is not yet entered.
            state.abroad, state.is_open, state.outcome = event, False, None
    return state


def add_months(day: date, months: int) -> date:
    year, month = divmod(day.year * 12 + day.month - 1 + months, 12)
    return date(year, month + 1, min(day.day, calendar.monthrange(year, month + 1)[1]))


def term_end(case: Case, offence: Offence, end: date) -> date:
    """Returns the last day of the investigation's term. The lengths are assumptions."""
    events = known_events(case, end)
    # Reading: the last stated procedure of each case sets the length of that case's term.
    procedure = offence.procedure
    for event in events:
        if event.day >= offence.registered:
            procedure = event.procedure or procedure
    days = [add_months(offence.registered, 1 if procedure in ("INQUIRY", "PROTOCOL") else 2)]
    days += [one.extended_until for one in events if one.extended_until]
    days += [add_months(one.day, 1) for one in events if one.kind in ("RESUME", "RETURN")]
    if case.main and any(one.kind == "JOIN" for one in events):
        days.append(term_end(case.main, case.main.offences[0], end))
    return max(days)


def gravest(offence: Offence) -> Article:
    # Rules, para. 26(6): one offence with several articles counts once, under the gravest.
    # Reading: of equally grave articles, the first in the Code counts.
    def rank(article: Article) -> tuple[int, list[int]]:
        return -SEVERITIES.index(article.severity), [int(part) for part in article.number.split("-")]

    return min(offence.articles, key=rank)


def rows(offence: Offence, state: Standing) -> list[str]:
    article = gravest(offence)
    # Para. 6 and 7: attempted and prepared murders have their own row. Reading: they stay in all totals.
    is_unfinished = offence.cites_article_24 or offence.stage in ("ATTEMPT", "PREPARATION")
    own = "CC-99-ATTEMPT" if article.number == "99" and is_unfinished else "CC-" + article.number
    crime = None if article.severity == "MISD" else "CRIME"
    codes = ["ALL", crime, article.severity, f"chapter {article.chapter}", own, state.procedure, offence.subkind]
    return [code for code in codes if code]


def registering_office(case: Case, offence: Offence, end: date) -> str:
    # Para. 6, column 2: the body that began the investigation, or the body to which a prosecutor passed the offence.
    # Reading: that is the first body to accept the case. Until then, the prosecutor's office has the offence.
    if offence.registered_by == "PROSECUTOR":
        for event in trail(case, offence.registered, end):
            if event.kind == "ACCEPT":
                return event.office
    return offence.office


def registration_columns(offence: Offence, start: date) -> list[int]:
    """Returns column 2 and its parts."""
    against = offence.against or []
    # Reading: a lasting offence is committed on its last day.
    is_earlier = offence.act_to < start
    # Rules, para. 30: a closed place, some articles, and offences over the internet are not public.
    is_public = offence.public_place == "PUBLIC" and "INTERNET" not in (offence.means, offence.subkind)
    is_public = is_public and gravest(offence).number not in NEVER_PUBLIC
    # Para. 6: columns 26 and 27 have offences committed in the period, and column 28 has no such limit.
    # Reading: all three are parts of column 2. Column 27 is a part of 26, although the text cites 24.
    is_public = is_public and not is_earlier
    parts = {
        2: True,
        3: is_earlier,
        4: "WOMAN" in against or "MARRIAGE" in against,
        5: "MINOR" in against or offence.victim_minor,
        26: is_public,
        27: is_public and offence.street,
        28: offence.domestic,
    }
    return [column for column, applies in parts.items() if applies]


def outcome_columns(offence: Offence, outcome: Event, procedure: str | None) -> list[int]:
    # Reading: column 6 is the sum of columns 7 and 12, even if an earlier year had the other of the two.
    if outcome.kind == "COURT":
        # Para. 6, columns 7 to 11. Reading: column 11 is a part of column 7, and overlaps columns 8 to 10.
        by_procedure = [8 + PROCEDURES.index(procedure)] if procedure else []
        return [6, 7, *by_procedure] + [11] * (outcome.code in ("6050", "6051"))
    if outcome.kind == "TERM-N":
        # Para. 6, columns 12 and 29. Limitation is point 4 of Art. 35(1). Reading: column 29 is a part of 12.
        is_unsolved = outcome.code == "4040" and bool(outcome.suspect_unknown) and gravest(offence).severity == "MISD"
        return [6, 12] + [29] * is_unsolved
    if outcome.kind == "TERM-R":
        return [13]
    # Para. 6, columns 14 to 23. Reading: point 4 has column 18, as in the table, although the text omits that point.
    point = int(outcome.code[2]) if outcome.code else {"SUSP-UNK": 1, "SUSP-WANT": 3}[outcome.kind]
    return [14, 14 + point]


def is_repeated(case: Case, offence: Offence, outcome: Event, start: date) -> bool:
    """Para. 6: a decision does not count if an earlier year has counted the offence with a like decision."""
    # Reading: an earlier year has counted what its annual report shows, and no decision withdrawn within that year.
    # Reading: there are four kinds of decision. Another point or ground makes no other kind.
    for year in range(FIRST_DAY.year, start.year):
        end = date(year + 1, 1, 1) - timedelta(1)
        earlier = standing(case, offence, end).outcome if offence.entered <= end else None
        if earlier and OUTCOMES[earlier.kind] == OUTCOMES[outcome.kind]:
            return True
    return False


def columns(case: Case, offence: Offence, state: Standing, start: date, end: date) -> dict[int, str]:
    """Returns the columns that count the offence, each with its office."""
    # Reading: an offence is registered in the period in which its card is entered.
    is_new = offence.entered >= start
    # Para. 6: private prosecutions do not count. Reading: neither does a second registration of one offence.
    if offence.counting in ("PRIVATE", "DUPLICATE"):
        return {}
    # Para. 6 and Rules, para. 24: a case split off for a person is no offence, and counts only in column 30.
    # Reading: a case split off for an offence is that offence's only registration.
    if offence.split_from and offence.split_for != "OFFENCE":
        return {30: offence.office} if is_new else {}

    found: dict[int, str] = {}
    outcome, is_decided = state.outcome, False
    # Reading: a decision counts in the first year that shows it, also if its offence or join was entered late.
    if outcome and not is_repeated(case, offence, outcome, start):
        is_decided = True
        found |= dict.fromkeys(outcome_columns(offence, outcome, state.outcome_procedure), outcome.office)
    # Para. 6: columns 1, 2 and 5 omit offences taken off the count, and final acquittals for lack of an event.
    # Reading: so do all parts of column 2. The acquitted case stays in columns 6 to 11.
    is_removed = (outcome and outcome.kind == "TERM-R") or state.had_no_event or offence.counting == "COURT"
    if is_new and not is_removed:
        found |= dict.fromkeys(registration_columns(offence, start), registering_office(case, offence, end))
    # Para. 6, column 1: offences of the period, and earlier ones with a first decision of its kind or with none.
    # Reading: "none" means that the case is open at the end, also after a resumption or a return.
    # Reading: an offence sent abroad leaves column 1 and stays in column 2, like any transferred offence.
    if (is_new or is_decided or state.is_open) and not is_removed and not state.abroad:
        found[1] = state.office
    # Para. 6, column 24. Reading: a term that ends on the period's last day has not yet expired.
    if state.is_open and not is_removed and term_end(case, offence, end) < end:
        found[24] = state.office
    # Para. 6, column 25.
    if state.abroad and (is_new or not standing(case, offence, start - timedelta(1)).abroad):
        found[25] = state.abroad.office
    return found


def count(cases: list[Case], section: str, end: date) -> Table:
    # Para. 4: the report is cumulative from the start of the year.
    start = date(end.year, 1, 1)
    table: Table = defaultdict(list)
    for case in cases:
        for offence in case.offences:
            # Para. 7: section 1-1 follows section 1, without the offences of earlier years.
            if offence.is_cancelled or offence.entered > end or (section == "1-1" and offence.entered < start):
                continue
            state = standing(case, offence, end)
            for column, office in columns(case, offence, state, start, end).items():
                for row in rows(offence, state):
                    # Para. 3 and 5: the nation's report is the sum of the bodies' reports.
                    table[office, row, column].append(offence.name)
                    table[NATION, row, column].append(offence.name)
    return dict(table)
