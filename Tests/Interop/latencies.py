"""Measures the latency of requests and web pages at the centre that `ops/bench years` has filled.

It runs the scenarios of growth.py, and adds about 1,100 cards and some officers to that cluster.
Exits with 1 if a request fails, and with 2 if an interactive one takes over a second.
"""

import argparse
import json
import os
import re
import shutil
import signal
import statistics
import sys
import tempfile
import time
import urllib.parse
import urllib.request
from collections import defaultdict
from pathlib import Path
from typing import Any

import growth
from country_cluster import TERRITORIES
from growth import MONTH, PURPOSE, Failure, poll
from nodes import NATIONAL, Cluster, Node, free_port, proof

LIMIT_MS = 1000
CHECKS = 200
# Time for the centre to save its column cache again.
SAVE_SECONDS = 90
PAGES = [
    "records", "findings", "findings?of=discrepancies", "findings?of=missing", "proceedings", "accounts", "senders",
    "personal", "published", "forms", f"forms/1-M/{MONTH}", "due", "collections", "query?kind=CR-1&by1=territory",
    # No form reads these fields.
    "query?kind=AD-1&by1=person.education", "query?kind=CR-1&by1=unit", "query?kind=CR-2&by1=person.occupation",
]


class StoredNode(Node):
    def __init__(self, cluster: Cluster, name: str) -> None:
        self.cluster, self.directory = cluster, f"{cluster.folder}/{name}"
        self.log, self.url = self.directory + ".log", f"http://127.0.0.1:{free_port()}"
        cluster.run("node", "address", "--http", self.url.removeprefix("http://"), "--data", self.directory)
        cluster.nodes.append(self)
        self.start()


class Latencies(growth.Bench):
    """Records the elapsed time of every request."""

    def __init__(self, cluster: Cluster) -> None:
        self.started = time.monotonic()
        nodes = {name: StoredNode(cluster, f"{name.lower()}-1") for name in ["centre", *TERRITORIES]}
        super().__init__(cluster, nodes["centre"], nodes["KZ-75"], nodes["KZ-10"])
        self.no_territory = {}
        self.samples: dict[tuple[str, str], list[float]] = defaultdict(list)

    def clock(self, *_: Node) -> float:
        return time.monotonic() * 1000

    def settle(self) -> None:
        """Users do not wait for background jobs."""

    def record(self, at: Node, name: str, milliseconds: float) -> None:
        self.samples[name, "centre" if at is self.centre else "territory"].append(milliseconds)


class Browser:
    """Loads the centre's pages as a new officer."""

    def __init__(self, b: Latencies, role: str, is_restarting: bool = False) -> None:
        self.bench, self.role, login = b, role, b.unique(role)
        self.opener = urllib.request.build_opener(urllib.request.HTTPCookieProcessor())
        self.opener.addheaders = [("Origin", b.centre.url)]
        officer = b.cluster.add_officer(b.centre, login, role)
        # A start ends all sessions of a single voter.
        if is_restarting:
            restart(b.centre)
        form = {"login": login, "next": "/en/help"} | proof(officer)
        self.opener.open(f"{b.centre.url}/en/sign-in", urllib.parse.urlencode(form).encode(), 60).close()

    def measure(self, path: str, when: str = "") -> None:
        b, start = self.bench, self.bench.clock()
        with self.opener.open(f"{b.centre.url}/en/{path}", timeout=600) as page:
            page.read()
        b.record(b.centre, f"page /{path} ({self.role}{when})", b.clock() - start)


def wanted_checks(b: Latencies) -> None:
    def has_notice(found: Any) -> bool:
        return any(entry["state"] == "WANTED" for person in found["subjects"] for entry in person["accounts"])

    entries = b.send(b.centre, "listAccounts", type="3", state="WANTED", limit=CHECKS)
    iins = {iin for entry in entries for iin in re.findall(r"\b\d{12}\b", entry["subject"])}
    if not iins:
        raise Failure("no wanted person has an IIN")
    for iin in iins:
        b.measure(b.territory, "findPersons wanted", has_notice, {"iin": iin} | PURPOSE)


def backups(b: Latencies) -> None:
    folder = tempfile.mkdtemp(dir=b.cluster.folder)
    try:
        Path(folder, "public").write_text(b.cluster.run("backup", "key", "--to", f"{folder}/private"))
        for name in ("first backup", "next backup"):
            start = time.monotonic()
            b.cluster.run(
                "backup", "create", "--to", f"{folder}/backup", "--key", f"{folder}/public",
                "--keys-to", f"{folder}/keys", "--data", b.centre.directory)
            size = sum(file.stat().st_size for file in Path(folder).rglob("*"))
            print(f"{name}: {time.monotonic() - start:.0f} s, {size / 1e6:.0f} MB in all", flush=True)
    finally:
        shutil.rmtree(folder)


def await_caches(b: Latencies) -> None:
    """Waits until the started centre is almost idle."""
    def is_idle() -> bool:
        before = growth.Bench.clock(b, b.centre)
        time.sleep(2)
        return growth.Bench.clock(b, b.centre) - before < 400

    if not any(is_idle() for _ in range(1800)):
        raise Failure("the centre is still busy an hour after its start")
    print(f"the centre was idle {time.monotonic() - b.started:.0f} s after its start", flush=True)


def restart(centre: Node) -> None:
    """Starts the centre with none of its files in the page cache, as after a reboot."""
    centre.stop()
    for path in Path(centre.directory).rglob("*"):
        if path.is_file():
            with path.open("rb") as file:
                os.fsync(file.fileno())
                os.posix_fadvise(file.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)
    centre.start()


def measure(b: Latencies) -> None:
    await_caches(b)
    lines = b.cluster.generate("KZ-75", 1000, seed=1000 + b.serial)
    b.cards = [json.loads(line) for line in lines.splitlines()]
    b.territory.register(lines)
    poll(lambda: b.territory.backlog() == 0, 0.5)
    browsers = {role: Browser(b, role) for role in NATIONAL}
    b.sessions = [b.centre.sign_in(b.cluster.add_officer(b.centre, b.unique("dpo"), "dpo")) for _ in range(2)]
    for _ in range(growth.ROUNDS):
        for browser in browsers.values():
            browser.measure("")
        for path in PAGES:
            browsers["supervisor"].measure(path)
        b.run(growth.SCENARIOS)
    wanted_checks(b)
    status = Path(f"/proc/{b.centre.process.pid}/status").read_text()
    print("peak memory of the centre:", *re.findall(r"VmHWM:\s*(.*)", status), flush=True)
    # The scenarios have destroyed data, which deletes the saved columns.
    time.sleep(SAVE_SECONDS)
    for path in ["", *PAGES, f"forms/1-AD/{MONTH}"]:
        Browser(b, "supervisor", is_restarting=True).measure(path, ", after a start")


def report(b: Latencies) -> bool:
    """Prints the results, the slowest last. Returns true if no request took longer than the limit."""
    print(f"{'milliseconds':66} {'sent to':9} {'runs':>4} {'first':>8} {'median':>8} {'slowest':>8}")
    for (name, node), times in sorted(b.samples.items(), key=lambda row: statistics.median(row[1])):
        print(f"{name:66} {node:9} {len(times):4} {times[0]:8.1f} {statistics.median(times):8.1f} {max(times):8.1f}")
    for failure in b.failures:
        print("FAILED:", failure)
    return all(max(times) <= LIMIT_MS for times in b.samples.values())


def main() -> int:
    parser = argparse.ArgumentParser(prog="ops/bench requests", description=__doc__)
    parser.add_argument("program", help=argparse.SUPPRESS)
    parser.add_argument("--in", dest="parent", type=Path, default=tempfile.gettempdir(), help="as for `years`")
    parser.add_argument("--backup", action="store_true", help="also measure two backups")
    options = parser.parse_args()
    folder = options.parent.absolute() / "esep-years"
    if not (folder / "kz-79-1").exists():
        parser.exit(64, f"{folder} lacks the twenty territories. Nothing was measured. Run `ops/bench years` first.\n")
    # The default action would leave the nodes running.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    cluster = Cluster(options.program, str(folder))
    try:
        b, serial = Latencies(cluster), folder / "serial"
        # Names and persons must differ from those of earlier runs.
        b.serial = int(serial.read_text()) if serial.exists() else 0
        try:
            measure(b)
        finally:
            serial.write_text(str(b.serial))
            is_fast = report(b)
        if options.backup:
            backups(b)
        return 1 if b.failures else 0 if is_fast else 2
    finally:
        cluster.stop()


if __name__ == "__main__":
    sys.exit(main())
