"""Runs the cluster of the country benchmark, sends its load, and reads the processor time and size of its nodes."""

import http.client
import itertools
import json
import re
import sqlite3
import subprocess
import sys
import time
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing
from pathlib import Path
from typing import Any

from nodes import Cluster, Node, free_port, proof, wait_until

TERRITORIES = [f"KZ-{n}" for n in (75, 10, 11, 15, 19, 23, 27, 31, 33, 35, 39, 43, 47, 55, 59, 61, 62, 63, 71, 79)]
HOME = TERRITORIES[0]
REASON = {"basis": "case 267500031000017", "purpose": "identity check"}
CHECK_CLIENTS = 8
# A session expires after 30 idle minutes.
SESSION_SECONDS = 25 * 60

Json = dict[str, Any]


def expect(claim: str, holds: object, *details: object) -> None:
    if not holds:
        sys.exit(f"The benchmark stopped, because this is not true: {claim}. {str(details)[:2000]}")


def processor_ms(node: Node) -> float:
    """Reads the clock of clock_getcpuclockid(3), because /proc counts in steps of 10 ms."""
    return 1000 * time.clock_gettime(~node.process.pid << 3 | 2)


def cost(node: Node, work: Callable[[], object]) -> float:
    """Returns the node's processor time during the work, in milliseconds."""
    before = processor_ms(node)
    work()
    return processor_ms(node) - before


def select(node: Node, sql: str, file: str = "store") -> int:
    with closing(sqlite3.connect(f"file:{node.directory}/{file}.sqlite?mode=ro", uri=True)) as database:
        return int(database.execute(sql).fetchone()[0])


def audit_entries(node: Node) -> int:
    return select(node, "SELECT count(*) FROM journal")


def stored_bytes(node: Node) -> int:
    """Returns the size of the used pages in the database and the search index."""
    sql = "SELECT (page_count - freelist_count) * page_size FROM pragma_page_count, pragma_freelist_count, "
    return sum(select(node, sql + "pragma_page_size", file) for file in ("store", "index"))


def unknown_iins() -> Iterator[str]:
    """Yields valid IINs of men who were born before all generated persons."""
    for year, month, day, serial in itertools.product(range(1, 10), range(1, 13), range(1, 29), range(10_000)):
        digits = f"{year:02}{month:02}{day:02}3{serial:04}"
        if (check := sum(int(digit) * weight for weight, digit in enumerate(digits, 1)) % 11) < 10:
            yield f"{digits}{check}"


class Officer:
    """Sends the requests of a signed-in officer to a node."""

    def __init__(self, node: Node, account: Json) -> None:
        self.node, self.account = node, account
        self.token, self.renewal = "", 0.0

    def sign_in(self) -> str:
        # A new password reaches a territory a moment after the account.
        for pause in (0, 1, 2, 4, 31):
            time.sleep(pause)
            request = {"login": self.account["officer"]["login"]} | proof(self.account)
            status, response = self.node.ask("POST", "/v1/sign-in", request)
            if status == 201:
                break
        expect("the officer can sign in", status == 201, response)
        return str(response["session"])

    def session(self) -> str:
        if time.monotonic() > self.renewal:
            self.token = self.sign_in()
        self.renewal = time.monotonic() + SESSION_SECONDS
        return self.token

    def ask(self, path: str, body: Json | None = None, node: Node | None = None) -> Any:
        status, response = (node or self.node).ask("POST" if body else "GET", path, body, self.session())
        expect(f"{path} succeeds", status in (200, 201), status, response)
        return response

    def h2load(self, paths: Sequence[str], *options: str) -> int:
        """Requests the paths in turn. Returns the number of successful responses."""
        command = ["h2load", "--h1", "-i", "-", "-H", f"authorization: Bearer {self.session()}", *options]
        addresses = "".join(f"{self.node.url}{path}\n" for path in paths)
        output = subprocess.run(command, input=addresses, capture_output=True, text=True, check=True).stdout
        return int(re.findall(r"status codes: (\d+) 2xx", output)[0])


class Country:
    """A centre of one voter, its connected territories, wanted notices, and an officer who checks persons."""

    def __init__(self, program: str, folder: Path, territories: int, cleanup: ExitStack) -> None:
        folder.mkdir()
        self.folder, self.cluster = folder, Cluster(program, str(folder))
        cleanup.callback(self.discard)
        self.centre = self.cluster.start_centre()
        self.territories = {
            code: self.cluster.start_territory(self.centre, code, code.lower()) for code in TERRITORIES[:territories]}
        self.seeds, self.unknown = itertools.count(1), unknown_iins()
        self.cards: list[Json] = []
        self.wanted = [card["person"]["iin"] for card in self.register(HOME, "WN-1", 100) if "iin" in card["person"]]
        self.checker = self.add_officer("checker", "supervisor", HOME)

    def discard(self) -> None:
        for node in self.cluster.nodes:
            node.process.kill()
            node.process.wait()

    def add_officer(self, login: str, role: str, territory: str | None = None) -> Officer:
        account = self.cluster.add_officer(self.centre, login, role, territory)
        return Officer(self.territories[territory] if territory else self.centre, account)

    def add_follower(self, name: str) -> Node:
        leader = ["--data", self.centre.directory]
        token = self.cluster.run("cluster", "token", "--role", "centre", *leader).split()[0]
        node = Node(self.cluster, name, "join", "--token", token, "--listen", f"127.0.0.1:{free_port()}")
        self.cluster.run("centre", "member", "add", name, *leader)
        return node

    def register(self, code: str, kind: str, count: int, **fields: str) -> list[Json]:
        """Registers generated cards with the given fields, and returns them once the centre has them."""
        lines = self.cluster.generate(code, count, next(self.seeds), kind)
        cards = [json.loads(line) | fields for line in lines.splitlines()]
        outcome = self.territories[code].register("".join(json.dumps(card) + "\n" for card in cards))
        expect("all cards are registered", outcome["accepted"] == count, outcome)
        wait_until("the centre has all cards", lambda: self.territories[code].backlog() == 0, 600)
        self.cards += cards
        return cards

    def check(self, count: int, is_hit: bool) -> None:
        """Checks wanted or unknown persons through a territory, and verifies each response."""
        iins = list(itertools.islice(itertools.cycle(self.wanted) if is_hit else self.unknown, count))
        headers = {"Content-Type": "application/json", "Authorization": f"Bearer {self.checker.session()}"}
        address = self.checker.node.url.removeprefix("http://")

        def client(first: int) -> None:
            with closing(http.client.HTTPConnection(address, timeout=60)) as connection:
                for iin in iins[first::CHECK_CLIENTS]:
                    connection.request("POST", "/v1/persons/find", json.dumps(REASON | {"iin": iin}).encode(), headers)
                    found = json.load(connection.getresponse())
                    expect("a check names all territories", len(found.get("freshness", [])) == len(self.territories),
                           found)
                    states = [entry["state"] for person in found["subjects"] for entry in person["accounts"]]
                    expect("a check has the right result", "WANTED" in states if is_hit else not found["subjects"],
                           found)

        with ThreadPoolExecutor(CHECK_CLIENTS) as pool:
            list(pool.map(client, range(min(count, CHECK_CLIENTS))))
