"""Measures the centre's processor time for one record, case or person of N and of 10 N documents."""

import datetime
import json
from collections.abc import Callable, Iterable, Iterator
from functools import partial
from itertools import count, islice
from typing import Any

import invented
from growth_bench import ALMATY, Bench, Failure, poll

GOAL = 15
# Documents in one delivery. A constant keeps the number of the centre's transactions proportional to the size.
BATCH = 10
# The first request of its kind also pays for statements and caches.
READS = 3
# Refusals of a proceeding's step that cannot follow itself, or that only the centre can take.
STEP_REFUSALS = {"P001", "P003"}
# Changes to an example without which a card of this kind may not refer to it. None removes a field.
PARENT_CHANGES: dict[str, dict[str, Any]] = {
    "CR-4": {"decision": "TERM-R", "ground_article": "35", "per_person": None},
}

Card = dict[str, Any]
# Builds an aggregate of a size. Returns processor milliseconds by the name of the result's row.
Scenario = Callable[[int], dict[str, float]]


class Aggregates:
    def __init__(self, b: Bench) -> None:
        self.b, self.persons = b, map(invented.person, count())
        kinds = [one["kind"] for one in b.send(b.centre, "listCatalogue")["kinds"]]
        self.examples: dict[str, Card] = {kind: b.send(b.centre, "showExample", kind=kind) for kind in kinds}
        self.kind_of_document = {card["doc_id"]: kind for kind, card in self.examples.items()}

    def references(self, kind: str) -> dict[str, str]:
        """Returns the kinds to which an example refers, by field."""
        texts = {name: value for name, value in self.examples[kind].items() if isinstance(value, str)}
        found = {name: self.kind_of_document.get(text.split("/")[-1]) for name, text in texts.items()}
        return {name: other for name, other in found.items() if other and name != "doc_id"}

    def case_kinds(self) -> list[str]:
        """Returns the kinds whose cards can pile up under one case number or one other card."""
        return [
            kind for kind, card in self.examples.items()
            if any(name.endswith("case_no") for name in card) or self.references(kind)]

    def can_repeat(self, kind: str) -> bool:
        """Returns false for a step that a territory cannot take twice in one proceeding."""
        case = self.b.unique("case")
        parents: dict[str, str] = {}
        results = self.submit([self.card(kind, case, next(self.persons), parents) for _ in range(2)])
        return STEP_REFUSALS.isdisjoint(one["code"] for result in results for one in result.get("problems", []))

    def submit(self, cards: Iterable[Card]) -> list[Any]:
        return self.b.stream(self.b.territory, "".join(json.dumps(card) + "\n" for card in cards))

    def card(self, kind: str, case: str, person: Card, parents: dict[str, str]) -> Card:
        """Returns a new card. `parents` has the case's cards by kind. Missing ones are registered and added to it."""
        example, document = self.examples[kind], self.b.unique("aggregate")
        card = {name: value for name, value in example.items() if name not in ("lat", "lon")} | ALMATY
        card |= {name: document for name in ("doc_id", "registration_no", "asset_no") if name in card}
        card |= {name: case for name in card if name.endswith("case_no")}
        for name, value in example.items():
            if name == "person":
                card[name] = {field: person[field] for field in value if field in person}
            elif isinstance(value, list) and isinstance(value[0], dict) and "iin" in value[0]:
                card[name] = [{field: person.get(field, old) for field, old in value[0].items()}]
        for name, other in self.references(kind).items():
            if other not in parents:
                parent = self.card(other, case, person, parents) | PARENT_CHANGES.get(kind, {})
                self.b.register({field: value for field, value in parent.items() if value is not None})
                parents[other] = f"{parent['sender_subject']}/{parent['doc_id']}"
            card[name] = parents[other]
        return card

    def wait_for_delivery(self) -> None:
        poll(lambda: self.b.send(self.b.territory, "showStatus")["log"]["backlog"] == 0, 0.002)

    def cost(self, size: int, send_batch: Callable[[], None]) -> float:
        """Returns the centre's time for `size` documents, including the work that they leave behind."""
        b = self.b
        self.wait_for_delivery()
        b.settle()
        before = b.clock(b.centre)
        for _ in range(size // BATCH):
            send_batch()
            self.wait_for_delivery()
        b.settle()
        return b.clock(b.centre) - before

    def cost_of_cards(self, cards: Iterator[Card], size: int) -> float:
        remaining = iter(list(islice(cards, size)))

        def send_batch() -> None:
            results = self.submit(islice(remaining, BATCH))
            if sum(bool(result.get("number")) for result in results if "line" in result) != BATCH:
                raise Failure(f"a card was refused: {json.dumps(results, ensure_ascii=False)[:600]}")

        return self.cost(size, send_batch)

    def record(self, kind: str, size: int) -> dict[str, float]:
        b = self.b
        number = b.register(self.card(kind, b.unique("case"), next(self.persons), {}))

        def send_batch() -> None:
            for _ in range(BATCH):
                correction = {"reason": "ERR", "fields": {"case_body": b.unique("Department")}}
                b.send(b.territory, "correctRecord", correction, number=number)

        def read_history() -> float:
            b.settle()
            before = b.clock(b.centre)
            b.send(b.centre, "showHistory", number=number)
            return b.clock(b.centre) - before

        return {"": self.cost(size, send_batch), ", history": min(read_history() for _ in range(READS))}

    def case(self, kinds: list[str], size: int) -> dict[str, float]:
        """Gives each new person one card of each kind. Returns no row if none of the kinds can be repeated."""
        kinds = [kind for kind in kinds if self.can_repeat(kind)]
        if not kinds:
            return {}
        case = self.b.unique("case")
        parents: dict[str, str] = {}
        cards = (self.card(kind, case, person, parents) for person in self.persons for kind in kinds)
        return {"": self.cost_of_cards(cards, size)}

    def pairs(self, kind: str, size: int) -> dict[str, float]:
        """Gives each new person a card that refers to a card of its own. These are registered before the timing."""
        case = self.b.unique("case")
        return {"": self.cost_of_cards((self.card(kind, case, person, {}) for person in self.persons), size)}

    def person(self, kind: str, size: int) -> dict[str, float]:
        person = next(self.persons)
        return {"": self.cost_of_cards((self.card(kind, self.b.unique("case"), person, {}) for _ in count()), size)}

    def namesakes(self, kind: str, size: int) -> dict[str, float]:
        person = next(self.persons)
        # Other invented persons have the first IINs of a birth date.
        iins = islice(invented.iins(datetime.date.fromisoformat(person["birth_date"])), 30, None)
        cards = (self.card(kind, self.b.unique("case"), person | {"iin": iin}, {}) for iin in iins)
        return {"": self.cost_of_cards(cards, size)}

    def scenarios(self) -> dict[str, Scenario]:
        kinds = self.case_kinds()
        found: dict[str, Scenario] = {}
        found |= {f"record: corrections of {kind}": partial(self.record, kind) for kind in ("WN-1", "CR-1")}
        found |= {f"case: cards {kind}": partial(self.case, [kind]) for kind in kinds}
        found |= {f"case: pairs with {kind}": partial(self.pairs, kind) for kind in ("WN-2", "AD-2")}
        found["case: all kinds"] = partial(self.case, kinds)
        found |= {f"person: cards {kind}": partial(self.person, kind) for kind in ("AD-1", "WN-1")}
        found |= {f"person: namesakes in {kind}": partial(self.namesakes, kind) for kind in ("AD-1", "WN-1")}
        return found


def run(b: Bench, size: int, match: str) -> bool:
    """Prints the results. Returns true if they meet the goal."""
    scenarios = {name: one for name, one in Aggregates(b).scenarios().items() if match in name}
    failures = [] if scenarios else [f"no aggregate's name contains '{match}'"]
    print(f"Processor milliseconds of the centre. The goal is a ratio of at most {GOAL}.")
    print(f"{'aggregate':40} {size:9} {10 * size:9} {'ratio':>6}")
    for name, scenario in scenarios.items():
        try:
            small, large = scenario(size), scenario(10 * size)
        except Failure as error:
            failures.append(f"{name}: {error}")
            continue
        if not small:
            print(f"{name:40} a territory cannot repeat this step")
        for row in small:
            ratio = large[row] / small[row]
            print(f"{name + row:40} {small[row]:9.1f} {large[row]:9.1f} {ratio:6.1f}", flush=True)
            if ratio > GOAL:
                failures.append(f"{name}{row} costs {ratio:.1f} times as much")
    for failure in failures:
        print("FAILED:", failure)
    return not failures
