"""Measures a territory: a stream and its backlog, single cards after many others, and a count beside older cards.

Usage: office.py PROGRAM FOLDER [--count N]. OLD_PROGRAM names a release to compare in alternating rounds.
"""

import argparse
import json
import os
import re
import statistics
import subprocess
import sys
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta
from functools import partial
from pathlib import Path
from typing import Any

from nodes import TODAY, Cluster, Node, wait_until

ROUNDS = 5
CODES = ("KZ-75", "KZ-71", "KZ-79")


class Office:
    """A centre with three territories, all run by one program."""

    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster
        self.centre: Node = cluster.start_centre()
        self.nodes: list[Node] = [cluster.start_territory(self.centre, code, code) for code in CODES]
        self.card: dict[str, Any] = json.loads(cluster.generate(CODES[0], 1, seed=1, kind="CR-1"))
        self.serial = 0

    def submit(self, node: Node) -> None:
        self.serial += 1
        names = dict.fromkeys(("doc_id", "case_no", "registration_no"), f"single-{self.serial}")
        if "number" not in (response := node.local("documents", self.card | names)):
            sys.exit(f"a card was refused: {response}")

    def singles(self, count: int) -> float:
        """Returns the territory's processor milliseconds for a card and its confirmation."""
        node = self.nodes[0]
        start = processor_seconds(node)
        for _ in range(count):
            self.submit(node)
            for _ in range(100_000):
                time.sleep(0.002)
                if node.local("status")["log"]["backlog"] == 0:
                    break
            else:
                sys.exit("a card was not confirmed")
        return (processor_seconds(node) - start) * 1000 / count

    def stream(self, place: int, lines: str) -> float:
        """Returns cards per second."""
        node, path = self.nodes[place], Path(self.cluster.folder, "cards.ndjson")
        path.write_text(lines)
        start = time.monotonic()
        result = self.cluster.run("register", "--kind", "auto", "--file", str(path), "--json", "--data", node.directory)
        return int(json.loads(result)["accepted"]) / (time.monotonic() - start)

    def backlog(self, place: int) -> float:
        """Starts the centre until it has applied a territory's backlog. Returns its processor microseconds per card."""
        node = self.nodes[place]
        cards = node.backlog()
        # A new process connects without a backoff.
        node.stop()
        self.centre.start()
        start = processor_seconds(self.centre)
        node.start()
        wait_until("an empty backlog", lambda: node.local("status")["log"]["backlog"] == 0, 3600)
        used = processor_seconds(self.centre) - start
        self.centre.stop()
        return float(used * 1e6 / cards)


def processor_seconds(node: Node) -> float:
    return time.clock_gettime(~node.process.pid << 3 | 2)


def report(name: str, rounds: list[list[float]]) -> None:
    """Prints the median of each column, and of the ratio of the first column to the last."""
    medians = " against ".join(f"{statistics.median(column):.2f}" for column in zip(*rounds, strict=True))
    ratios = sorted(one[0] / one[-1] for one in rounds)
    print(f"{name}: {medians}; ratio {statistics.median(ratios):.2f} ({ratios[0]:.2f} to {ratios[-1]:.2f})", flush=True)


def milliseconds(work: Callable[[], object]) -> float:
    start = time.monotonic()
    work()
    return (time.monotonic() - start) * 1000


def local_count(office: Office, count: int) -> None:
    """Gives two territories 10 and 1 times `count` offences, and `count` more in a later month."""
    places, later = (0, 2), TODAY + timedelta(40)

    def load(place: int, cards: int, seed: int) -> None:
        office.stream(place, office.cluster.generate(CODES[place], cards, seed=seed, kind="CR-1"))

    for place, factor in zip(places, (10, 1), strict=True):
        load(place, factor * count, 2)
    # Programs with the shifted clock use the memory of this process, which ends when its input closes.
    names = ("LD_PRELOAD", "FAKETIME", "FAKETIME_DONT_FAKE_MONOTONIC", "FAKETIME_SHARED")
    script = f"TEST_CLOCK='+40 days'; source ops/lib.sh; with_test_clock sh -c 'printenv {' '.join(names)}; cat'"
    clock = subprocess.Popen(["bash", "-c", script], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
    os.environ.update(zip(names, map(str.strip, clock.stdout or []), strict=False))
    for place in places:
        office.nodes[place].stop()
        office.nodes[place].start()
        load(place, count, 3)

    def query(place: int) -> None:
        request = {"kind": "CR-1", "local": True, "period": str(later)[:7], "by": ["articles.code"]}
        if (total := office.nodes[place].local("query", request)["total"]["value"]) < count:
            sys.exit(f"the month has only {total} cards")

    rounds = [[milliseconds(partial(query, place)) for place in places] for _ in range(ROUNDS)]
    report(f"ms for a month of {count} cards, after 10 and 1 times as many", rounds)
    with ThreadPoolExecutor(1) as pool:
        counting = pool.submit(office.nodes[0].local, "query", {"kind": "CR-1", "local": True})
        waits = [milliseconds(partial(office.submit, office.nodes[0])) for _ in range(1000) if not counting.done()]
    print(f"{len(waits)} cards during a count of all days: at most {max(waits):.0f} ms each")
    status = Path(f"/proc/{office.nodes[0].process.pid}/status").read_text()
    print("peak memory of that node:", *re.findall(r"VmHWM:\s*(.*)", status))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    parser.add_argument("folder")
    parser.add_argument("--count", type=int, default=16_000, help="earlier single cards, and cards of a stream")
    options = parser.parse_args()
    programs = [one for one in (options.program, os.environ.get("OLD_PROGRAM")) if one]
    clusters = [Cluster(program, f"{options.folder}/{place}") for place, program in enumerate(programs)]
    try:
        for cluster in clusters:
            Path(cluster.folder).mkdir()
        offices = [Office(cluster) for cluster in clusters]
        with ThreadPoolExecutor() as pool:
            list(pool.map(lambda one: one.singles(options.count), offices))
        report("processor ms for a single card", [[one.singles(200) for one in offices] for _ in range(ROUNDS)])
        for office in offices:
            office.centre.stop()
        files = (clusters[-1].generate(CODES[1], options.count, seed=seed + 1) for seed in range(ROUNDS))
        streams, backlogs = [], []
        for lines in files:
            streams.append([one.stream(1, lines) for one in offices])
            backlogs.append([one.backlog(1) for one in offices])
        report("cards/s of a stream", streams)
        report("processor µs to apply a card", backlogs)
        local_count(offices[0], options.count)
    finally:
        for cluster in clusters:
            cluster.stop()


if __name__ == "__main__":
    main()
