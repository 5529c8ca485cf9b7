"""Senders that register wanted notices and repeat unanswered ones, and a duty officer who checks confirmed ones."""

import contextlib
import dataclasses
import itertools
import json
import random
import threading
import time
from collections.abc import Callable, Iterator
from typing import Any

import invented
from nodes import TODAY
from operating.cluster import Cluster, Fatal, Json, Node, pause_after, until
from operating.staff import Staff

PURPOSE = {"basis": "case 1", "purpose": "a check"}


@dataclasses.dataclass
class Card:
    document: Json
    code: str
    is_acknowledged: bool = False
    # Confirmed numbers that territories have shown.
    numbers: set[str] = dataclasses.field(default_factory=set)


class Clients:
    def __init__(self, cluster: Cluster, staff: Staff) -> None:
        self.cluster, self.staff = cluster, staff
        self.example = json.loads(cluster.must("catalogue", "show", "WN-1", "--example"))
        self.cards: dict[str, Card] = {}
        self.serials = itertools.count()
        # Refusals that the log of commands already has.
        self.refusals: set[str] = set()
        self.is_over, self.submitting = threading.Event(), threading.Lock()

    @contextlib.contextmanager
    def working(self) -> Iterator[None]:
        threads = [threading.Thread(target=self.repeat, args=[job], daemon=True) for job in (self.register, self.check)]
        for thread in threads:
            thread.start()
        try:
            yield
        finally:
            self.is_over.set()
            for thread in threads:
                thread.join()

    def repeat(self, job: Callable[[], None]) -> None:
        begun = time.monotonic()
        try:
            while not self.is_over.wait(2 * pause_after(begun)):
                begun = time.monotonic()
                job()
        except Exception as error:
            self.cluster.fail("crash: a client ends", repr(error))
            raise

    def all(self) -> list[Card]:
        return list(self.cards.values())

    def confirmed(self) -> list[Card]:
        return [card for card in self.all() if card.numbers]

    def unanswered(self, code: str) -> list[Card]:
        return [card for card in self.all() if card.code == code and not card.is_acknowledged]

    def new_card(self, code: str) -> Card:
        """The office is the sender, so the card also counts after setup."""
        serial = next(self.serials)
        document = {name: value for name, value in self.example.items() if name not in ("settlement", "description")}
        document |= {"doc_id": f"notice-{serial}", "case_no": f"case-{serial}", "person": invented.person(serial)}
        document |= {"region": code, "sender_subject": code}
        document |= dict.fromkeys(("doc_date", "event_date", "started"), str(TODAY))
        return self.cards.setdefault(document["doc_id"], Card(document, code))

    def submit(self, card: Card, node: Node) -> bool:
        with self.submitting:
            status, response = node.request("documents", card.document)
            card.is_acknowledged |= 200 <= status < 300
        if status == 422:
            self.cluster.note(f"{node.name} rejects {card.document['doc_id']}: {response}")
        return card.is_acknowledged

    def forget_unconfirmed(self, code: str) -> None:
        """Has the senders resubmit, as the manual demands after a territory has lost a disk or a seat."""
        with self.submitting:
            for card in self.all():
                if card.code == code and not card.numbers:
                    card.is_acknowledged = False

    def read(self, node: Node, path: str, body: Json | None = None) -> Any:
        desk = self.staff.readers[node.code]
        session = desk.session(node)
        status, response = node.request(path, body, session)
        if status == 200:
            return response
        if session and node.code and status in (401, 403):
            # A session that began offline has no rights at the centre.
            desk.sign_out(node)
        if (refusal := f"{node.name} refuses {path}: {status} {(response or {}).get('detail')}") not in self.refusals:
            self.refusals.add(refusal)
            self.cluster.note(refusal)
        return None

    def read_numbers(self, node: Node, limit: int = 12) -> Any:
        page = self.read(node, f"records?kind=WN-1&newest=true&limit={limit}")
        for line in page["records"] if page else []:
            if line.get("number") and line.get("document") in self.cards:
                self.cards[line["document"]].numbers.add(line["number"])
        return page

    def confirm_card(self, office: Node) -> Card:
        """Registers a new card, and waits until the office shows its confirmed number."""
        card = self.new_card(office.code)
        if until(lambda: self.submit(card, office)) and until(lambda: self.read_numbers(office, 100) and card.numbers):
            return card
        raise Fatal("cards: a healthy cluster confirms no card", f"{office.name}: {office.call('node')}")

    def check_wanted(self, card: Card, node: Node) -> str:
        """Returns the verdict, which is empty if the node refuses."""
        response = self.read(node, "persons/find", {"iin": card.document["person"]["iin"]} | PURPOSE)
        state: str = response["wanted"]["state"] if response else ""
        self.cluster.counts[f"checks ({state or 'refused'})"] += 1
        if state == "no_open_search":
            notice = f"{card.document['doc_id']} of {card.code} {card.numbers}"
            self.cluster.fail("wanted: Not wanted", f"{notice} at {node.name}, with {response['freshness']}")
        return state

    def register(self) -> None:
        if running := [node for node in self.cluster.offices() if node.is_running]:
            node = random.choice(running)
            waiting = self.unanswered(node.code)
            self.submit(waiting[0] if waiting else self.new_card(node.code), node)
            self.read_numbers(node)

    def check(self) -> None:
        confirmed, running = self.confirmed(), [node for node in self.cluster.all() if node.is_running]
        if confirmed and running:
            card = random.choice(confirmed[-5:] if random.random() < 0.7 else confirmed)
            self.check_wanted(card, random.choice(running))
