"""Sends the requests of the growth benchmark, and records their processor time."""

import http.client
import json
import socket
import time
import urllib.parse
from collections import defaultdict
from collections.abc import Callable
from datetime import timedelta
from typing import Any

from nodes import TODAY, Cluster, Node, wait_until

PURPOSE = {"basis": "case 75-1", "purpose": "benchmark"}
ALMATY = {"region": "KZ-75", "settlement": 1526384}
SEMEY = {"region": "KZ-10", "settlement": 1519422}
SYLLABLES = ("бол", "тас", "мер", "кун", "жан", "сай", "дур", "вик", "нок", "зеп")

Check = str | Callable[[Any], Any]


class Failure(Exception):
    """An operation was refused, or its response shows no work."""


class Bench:
    """Records the processor time of requests to the local sockets of a centre and two territories."""

    def __init__(self, cluster: Cluster, centre: Node, territory: Node, other: Node) -> None:
        self.cluster, self.centre, self.territory, self.other = cluster, centre, territory, other
        self.both = (self.centre, self.territory)
        self.routes = {
            operation["operationId"]: (method.upper(), path, {one["name"] for one in operation.get("parameters", [])})
            for path, methods in self.centre.ask("GET", "/v1/openapi.json")[1]["paths"].items()
            for method, operation in methods.items()
        }
        self.times: dict[tuple[str, str], dict[int, float]] = defaultdict(dict)
        self.failures: dict[str, None] = {}
        self.sessions: list[str] = []
        self.cards: list[Any] = []
        self.no_territory = {"territory": "KZ-39"}
        self.stage = self.serial = self.round = self.terms = 0

    def send(self, at: Node, operation: str, content: Any = None, session: str = "", **values: Any) -> Any:
        method, path, names = self.routes[operation]
        query = {name: value for name, value in values.items() if f"{{{name}}}" not in path}
        path = path.format(**{name: urllib.parse.quote(str(value), safe="") for name, value in values.items()})
        path += "?" + urllib.parse.urlencode(query | (PURPOSE if "basis" in names else {}))
        is_raw = isinstance(content, bytes)
        headers = {"Content-Type": "application/octet-stream" if is_raw else "application/json"}
        headers |= {"Authorization": f"Bearer {session}"} if session else {}
        data = content if is_raw or content is None else json.dumps(content)
        status, text = self.exchange(at, method, path, data, headers)
        result = json.loads(text)
        if status >= 300 and result.get("code") != "needs-second-officer":
            raise Failure(f"{operation}: {status} {json.dumps(result, ensure_ascii=False)[:600]}")
        return result

    def stream(self, at: Node, lines: str) -> list[Any]:
        """Submits documents as NDJSON, and returns the lines of the response."""
        text = self.exchange(at, "POST", "/v1/documents", lines, {"Content-Type": "application/x-ndjson"})[1]
        return [json.loads(line) for line in text.splitlines()]

    def exchange(self, at: Node, method: str, path: str, data: Any, headers: dict[str, str]) -> tuple[int, bytes]:
        connection = http.client.HTTPConnection("localhost")
        with socket.socket(socket.AF_UNIX) as connection.sock:
            connection.sock.settimeout(600)
            connection.sock.connect(at.directory + "/esep.sock")
            connection.request(method, path, data, headers)
            response = connection.getresponse()
            return response.status, response.read()

    def clock(self, *nodes: Node) -> float:
        """Returns the processor time of nodes in milliseconds. The clock's id is that of clock_getcpuclockid(3)."""
        return sum(time.clock_gettime(~node.process.pid << 3 | 2) for node in nodes) * 1000

    def settle(self) -> None:
        """Waits for a quiet moment, so that work left by the previous request does not count for the next one."""
        for _ in range(500):
            start = self.clock(*self.both)
            time.sleep(0.01)
            if self.clock(*self.both) - start < 0.5:
                return

    def record(self, at: Node, name: str, milliseconds: float) -> None:
        row = self.times[name, "centre" if at is self.centre else "territory"]
        row[self.stage] = min(milliseconds, row.get(self.stage, milliseconds))

    def measure(self, at: Node, name: str, check: Check = bool, content: Any = None, **values: Any) -> Any:
        """Measures the operation that is the first word of `name`. `check` can name a member that must not be empty."""
        self.settle()
        before = self.clock(*self.both)
        result = self.send(at, name.split()[0], content, **values)
        is_done = result.get(check) if isinstance(check, str) else check(result)
        self.record(at, name, self.clock(*self.both) - before)
        if not is_done:
            self.failures[f"{name}: unexpected response {json.dumps(result, ensure_ascii=False)[:200]}"] = None
        return result

    def run(self, scenarios: list[Any]) -> None:
        for scenario in scenarios:
            try:
                scenario(self)
            except (Failure, LookupError, StopIteration) as error:
                self.failures[f"{scenario.__name__}: {error!r}"] = None
        self.round += 1

    def unique(self, prefix: str) -> str:
        self.serial += 1
        return f"{prefix}-{self.serial}"

    def first(self, kind: str) -> Any:
        return next(card for card in self.cards if card["form_code"] == kind)

    def copy(self, kind: str, **fields: Any) -> Any:
        card, name = self.first(kind), self.unique("growth")
        return card | {key: name for key in ("doc_id", "case_no", "registration_no") if key in card} | fields

    def register(self, card: Any, at: Node | None = None) -> str:
        """Returns the confirmed number."""
        node = at or self.territory
        card = {name: value for name, value in card.items() if name not in ("lat", "lon")}
        number = self.send(node, "submitDocuments", card | (SEMEY if node is self.other else ALMATY))["number"]
        return str(poll(lambda: self.send(node, "showRecord", number=number)["number"]))

    def person(self) -> dict[str, Any]:
        """Returns a person who resembles no other one."""
        self.serial += 1
        birth = f"{1940 + self.serial % 59}-{1 + self.serial % 12:02}-{1 + self.serial % 23:02}"
        digits = f"{birth[2:].replace('-', '')}1{9999 - self.serial:04}"
        check = sum(place * int(digit) for place, digit in enumerate(digits, 1)) % 11
        name = "".join(SYLLABLES[int(digit)] for digit in digits[7:])
        person = {"iin": f"{digits}{check}", "surname": name.title(), "name": name[::-1].title(), "birth_date": birth}
        return self.first("AD-1")["person"] | person | {"sex": "M"} if check < 10 else self.person()

    def load(self, count: int) -> None:
        dates = ["--from", str(TODAY - timedelta(90)), "--circle", str(self.stage)]
        lines = self.cluster.run(
            "generate", "--territory", "KZ-75", "--count", str(count), "--seed", str(self.stage + 1), *dates)
        self.cards = self.cards or [json.loads(line) for line in lines.splitlines()]
        # Clerks register single cards, and each leaves its own rows of receipts and digests.
        for line in lines.splitlines():
            self.send(self.territory, "submitDocuments", json.loads(line))
            poll(lambda: self.send(self.territory, "showStatus")["log"]["backlog"] == 0, 0.001)

    def audit(self, count: int) -> None:
        """Adds searches without a result at the centre, and reads of one record at the territory."""
        number, stranger = self.register(self.copy("AD-1", person=self.person())), self.person()["iin"]
        for _ in range(count // 2):
            self.send(self.centre, "findPersons", {"iin": stranger} | PURPOSE)
            self.send(self.territory, "showRecord", number=number)

    def idle(self) -> None:
        """Measures background jobs, after the work that the load has left."""
        wait_until("the centre has all entries", lambda: self.territory.backlog() == 0, 3600)
        for _ in range(2):
            before = [self.clock(node) for node in self.both]
            time.sleep(5)
            for node, start in zip(self.both, before):
                self.record(node, "(idle second)", (self.clock(node) - start) / 5)


def poll(read: Callable[[], Any], pause: float = 0.02) -> Any:
    for _ in range(int(300 / pause)):
        if result := read():
            return result
        time.sleep(pause)
    raise Failure("no result after five minutes")
