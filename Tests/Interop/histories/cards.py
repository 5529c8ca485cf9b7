"""Turns case histories into the cards of a legacy register. Such a card counts on its `doc_date`."""

from dataclasses import replace
from datetime import date, timedelta
from functools import partial
from typing import Any

from .model import OFFICES, SEVERITIES, Case, Event, Offence

Card = dict[str, Any]
SETTLEMENTS = {"KZ-39": 1519928, "KZ-71": 1526273, "KZ-75": 1526384}
GROUNDS = {"TERM-R": "35", "TERM-N": "35", "SUSP-UNK": "45", "SUSP-WANT": "45", "SUSP": "45"}


def sender(office: str) -> str:
    return "OLD-" + office


def stated(values: Card) -> Card:
    return {name: str(one) if isinstance(one, date) else one for name, one in values.items() if one is not None}


def header(form: str, kind: str, name: str, office: str, entered: date) -> Card:
    return {
        "form_code": form, "kind": kind, "doc_id": name, "doc_date": str(entered), "sender_subject": sender(office),
        "sender_unit": "Тіркеу бөлімі", "official": "Сейтқали Б. Е.",
    }


def new_card(form: str, unit: str, case: Case, one: Offence | Event) -> Card:
    return header(form, "NEW", one.name, one.office, one.entered) | {
        "branch": "CRIM", "unit": unit, "confidentiality": "SERVICE", "ground": "1", "case_no": case.number,
        "region": one.office,
    }


def person(case: Case) -> Card:
    """Returns an accused person who appears in no other case."""
    serial = int(case.number[3:])
    born = date(1960, 1, 1) + timedelta(serial % 10_000)
    for number in range(10 * (serial // 10_000) + 1, 10_000):
        digits = f"{born:%y%m%d}3{number:04}"
        check = sum(place * int(digit) for place, digit in enumerate(digits, 1)) % 11
        if check < 10:
            break
    return {"iin": f"{digits}{check}", "surname": "Ахметов", "name": "Ержан", "birth_date": str(born)}


def cited(offence: Offence) -> list[Card]:
    return [{"code": "CC-" + one.number, "part": one.part} for one in offence.articles]


def offence_card(case: Case, offence: Offence, main: Case | None) -> Card:
    region = offence.region or offence.office
    has_victim = offence.victim_minor or offence.against not in (None, ["NONE"])
    return stated(new_card("CR-1", "OFFENCE", case, offence) | {
        "region": region, "settlement": SETTLEMENTS[region], "registration_no": offence.name,
        "jurisdiction": offence.region and "TRANSPORT",
        "event_date": offence.act_to, "act_from": offence.act_from, "act_to": offence.act_to,
        "reported_at": f"{offence.registered}T08:00:00+05:00", "registered_at": f"{offence.registered}T09:00:00+05:00",
        "articles": cited(offence) + [{"code": "CC-24"}] * offence.cites_article_24,
        "severity": max((one.severity for one in offence.articles), key=SEVERITIES.index),
        "victims_count": int(has_victim), "victim_minor": offence.victim_minor, "means": offence.means,
        "joined_case_no": main and main.number, "registered_by": offence.registered_by, "stage": offence.stage,
        "against": offence.against, "domestic": offence.domestic, "public_place": offence.public_place,
        "street": offence.street, "split_from_case_no": offence.split_from, "split_for": offence.split_for,
        "counting": offence.counting, "procedure": offence.procedure, "subkind": offence.subkind,
    })


def decision_card(case: Case, event: Event) -> Card:
    return stated(new_card("CR-3", "CASE", case, event) | {
        "event_date": event.day, "decision_date": event.day, "decision": event.kind, "decision_code": event.code,
        "ground_article": GROUNDS.get(event.kind), "procedure": event.procedure,
        "extended_until": event.extended_until, "suspect_unknown": event.suspect_unknown,
        "persons_only": event.persons_only,
        "per_person": [person(case) | {"name": "Асқар", "iin": "850707100017", "birth_date": "1985-07-07"}]
        if event.persons_only else None,
    })


def court_card(case: Case, event: Event, cases: list[Case]) -> Card:
    """A court act is about all offences of its case, and of the cases that were joined to it."""
    def is_part(other: Case | None) -> bool:
        return other is not None and (other is case or is_part(other.main))

    offence = case.offences[0]
    tried = [one for other in cases if is_part(other) for one in other.offences]
    articles = {article["code"]: article for one in tried for article in cited(one)}
    sentence = {"sentence_kind": "PRISON", "sentence_months": 12} if event.kind == "CONV" else {}
    return stated(new_card("CT-1", "PERSON", case, event) | sentence | {
        "event_date": offence.act_to, "instance": "FIRST", "outcome": event.kind,
        "articles": list(articles.values()),
        "court": stated({"code": "3910", "act_no": event.name, "act_date": event.day, "in_force": event.in_force}),
        "person": person(case) | {"identity_kind": "EST", "sex": "M", "citizenship": "KZ"},
        "acquittal_ground": event.acquittal_ground,
    })


def versions(one: Offence | Event, first: Card, final: Card, corrected: date) -> list[Card]:
    """Returns the first card, then its correction and its cancellation if it has them."""
    def amendment(kind: str) -> Card:
        card = header(first["form_code"], kind, f"{one.name}-{kind.lower()}", one.office, corrected)
        return card | {"supersedes": one.name, "correction_reason": "ERR"}

    changes = {name: final.get(name) for name in first | final if first.get(name) != final.get(name)}
    return [first] + [amendment("COR") | changes] * bool(changes) + [amendment("CAN")] * one.is_cancelled


def cards_by_office(cases: list[Case]) -> dict[str, list[Card]]:
    """Returns the cards of each office in the order of their entry."""
    offices: dict[str, list[Card]] = {office: [] for office in OFFICES}
    for case in cases:
        for offence in case.offences:
            first = offence_card(case, replace(offence, **offence.mistakes), None)
            corrected = offence.entered + timedelta(20)
            if case.main or offence.counting == "COURT":
                corrected = max(corrected, case.events[-1].entered)
            offices[offence.office] += versions(offence, first, offence_card(case, offence, case.main), corrected)
        for event in case.events:
            card = partial(court_card, cases=cases) if event.is_court_act else decision_card
            first = card(case, replace(event, **event.mistakes))
            offices[event.office] += versions(event, first, card(case, event), event.entered + timedelta(20))
    return {office: sorted(cards, key=lambda card: card["doc_date"]) for office, cards in offices.items()}
