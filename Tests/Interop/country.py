"""Measures a centre with twenty territories before and after its audit log grows to a million entries.

Times are the processor time of the centre's leader, unless a line names another. Exits with 2 if a target is missed.
"""

import argparse
import json
import os
import re
import signal
import statistics
import sys
import time
import urllib.parse
from collections import Counter
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, suppress
from functools import partial
from pathlib import Path

from country_cluster import HOME, REASON, TERRITORIES, Country, audit_entries, cost, expect, processor_ms, stored_bytes
from nodes import ACT, TODAY, Node, wait_until

ROUNDS = 3
CHECKS_PER_ROUND = 160
# Shares of the audit log. Hits and misses have one share each. The rest are plate searches, the cheapest audited reads.
CHECK_SHARE = 0.01
CARD_READ_SHARE = 0.1
LIST_CLIENTS = 6
LIST_RECORDS = 1_000
LIST_SECONDS = 3
OUTCOMES = {"hit": True, "miss": False}


class Results:
    """Prints each result at once, with the seconds since the start."""

    def __init__(self) -> None:
        self.start, self.misses_target = time.monotonic(), False

    def show(self, text: str) -> None:
        print(f"{time.monotonic() - self.start:4.0f} s  {text}", flush=True)

    def ratio(self, name: str, value: float, baseline: float, target: float | None) -> None:
        is_missed = target is not None and value / baseline > target
        self.misses_target |= is_missed
        verdict = "" if target is None else f"  at most {target}: {'MISSED' if is_missed else 'met'}"
        self.show(f"{name:62} {value:8.2f} / {baseline:7.2f} ms = {value / baseline:5.2f}{verdict}")


def reason(code: str, serial: int) -> str:
    values = REASON | {"basis": f"case 26{code[3:]}00031{serial:06}"}
    return urllib.parse.urlencode(values, quote_via=urllib.parse.quote)


def plate_paths(code: str) -> list[str]:
    return [f"/v1/plates?plate={serial:03}ABC02&{reason(code, serial)}" for serial in range(1, 1000)]


def median_cost(node: Node, work: Callable[[], object], runs: int = 9) -> float:
    return statistics.median(cost(node, work) for _ in range(runs))


def check_costs(countries: list[Country], is_hit: bool) -> list[tuple[float, float]]:
    """Returns the cost of a check for each country: at the centre, and at the centre and the territory together.

    The cheapest of the alternating rounds counts, so that neither warm-up nor ageing distorts a comparison.
    """
    def measure(country: Country) -> tuple[float, float]:
        country.checker.session()
        before = processor_ms(country.checker.node)
        centre = cost(country.centre, lambda: country.check(CHECKS_PER_ROUND, is_hit))
        return centre / CHECKS_PER_ROUND, (centre + processor_ms(country.checker.node) - before) / CHECKS_PER_ROUND

    rounds = [[measure(country) for country in countries] for _ in range(ROUNDS)]
    return [min(costs) for costs in zip(*rounds)]


class Benchmark:
    def __init__(self, country: Country, results: Results) -> None:
        self.country, self.centre, self.results = country, country.centre, results
        self.supervisor = country.add_officer("supervisor", "supervisor")
        self.dpo, self.approver = (country.add_officer(login, "dpo") for login in ("dpo-1", "dpo-2"))

    def compare_checks(self, old_program: str | None) -> None:
        folder = self.country.folder
        with ExitStack() as cleanup:
            countries = [self.country, Country(self.country.cluster.esep, folder / "one", 1, cleanup)]
            if old_program:
                countries.append(Country(old_program, folder / "old", len(TERRITORIES), cleanup))
            for name, is_hit in reversed(OUTCOMES.items()):
                twenty, one, *old = check_costs(countries, is_hit)
                self.results.ratio(f"check, {name}: twenty territories to one", twenty[0], one[0], 1.3)
                for centre, both in old:
                    self.results.ratio(f"check, {name}: this program to the old one", twenty[0], centre, 0.5)
                    self.results.ratio("  including the territory's processor time", twenty[1], both, None)

    def search_old_case(self, cards: int) -> None:
        case = self.country.register(HOME, "CR-1", 1)[0]

        def search() -> None:
            found = self.supervisor.ask(f"/v1/records?newest=true&case={case['case_no']}")
            expect("the old case is found", case["doc_id"] in [one["document"] for one in found["records"]], found)

        early = median_cost(self.centre, search)
        for code in TERRITORIES:
            self.country.register(code, "all", cards // len(TERRITORIES))
        late = median_cost(self.centre, search)
        self.results.ratio(f"old case: after {cards:,} newer cards to before", late, early, 5)

    def register_persons(self, count: int) -> list[str]:
        """Returns the IINs of new persons who have exactly one card."""
        fines = self.country.register(HOME, "AD-1", 10 * count)
        cards_by_iin = Counter(re.findall(r'"iin": "(\d+)"', json.dumps(self.country.cards)))
        iins = [iin for fine in fines if cards_by_iin[iin := fine.get("person", {}).get("iin")] == 1]
        expect(f"{count} persons have one card", len(iins) >= count)
        return iins[:count]

    def read_paths(self, code: str) -> list[str]:
        """Returns requests for a territory's fines, each with its own basis."""
        records = self.supervisor.ask(f"/v1/records?territory={code}&kind=AD-1&limit=1000")["records"]
        expect(f"{code} has fines", records)
        numbers = [urllib.parse.quote(record["provisional"], safe="") for record in records]
        return [f"/v1/records/{number}?{reason(code, serial)}" for serial, number in enumerate(numbers)]

    def destroy(self, iin: str) -> tuple[float, float, float]:
        """Returns the cost until the approval, the cost until all nodes confirm, and the elapsed seconds."""
        start, before = time.monotonic(), processor_ms(self.centre)
        matter = self.dpo.ask("/v1/personal", ACT | {"verb": "block", "iin": iin, "ground": "94-V/25/2/8"})["matter"]
        request = ACT | {"verb": "destroy", "matter": matter}
        problem = self.centre.ask("POST", "/v1/personal", request, self.dpo.session())[1]
        expect("the destruction awaits approval", problem.get("code") == "needs-second-officer", problem)
        [number] = [one["number"] for one in self.approver.ask("/v1/approvals") if one["state"] == "waiting"]
        self.approver.ask(f"/v1/approvals/{number}", {"verb": "approve"})
        approved = processor_ms(self.centre)
        wait_until(
            "all nodes confirm the destruction",
            lambda: self.dpo.ask(f"/v1/personal/{matter}").get("destroyed_everywhere"), 600)
        costs = approved - before, processor_ms(self.centre) - before, time.monotonic() - start
        expect("the person is gone", not self.supervisor.ask("/v1/persons/find", REASON | {"iin": iin})["subjects"])
        return costs

    def audit_costs(self, iins: list[str]) -> dict[str, float]:
        """Measures the operations that read the audit log, and destroys the data of the persons."""
        def trail() -> None:
            lines = self.dpo.ask("/v1/journal/search", REASON | {"iin": iins[0]})
            expect("the trail shows the check", "person.find" in [line["action"] for line in lines], lines)

        def newest() -> None:
            expect("20 entries are listed", len(self.dpo.ask("/v1/journal?limit=20&basis=audit&purpose=audit")) == 20)

        for officer in (self.supervisor, self.dpo, self.approver):
            officer.session()
        for iin in iins:
            expect("the person exists", self.country.checker.ask("/v1/persons/find", REASON | {"iin": iin})["subjects"])
        costs = {"newest 20 entries": median_cost(self.centre, newest)}
        costs["trail of a person"] = median_cost(self.centre, trail)
        approved, confirmed, seconds = map(statistics.median, zip(*map(self.destroy, iins)))
        self.results.show(f"destruction on all nodes, {audit_entries(self.centre):,} audit entries: {seconds:.1f} s")
        return costs | {"destruction until approved": approved, "destruction on all nodes": confirmed}

    def append_entries(self, name: str, count: int, work: Callable[[], None]) -> None:
        def sizes() -> tuple[int, int]:
            return stored_bytes(self.centre), sum(map(stored_bytes, self.country.territories.values()))

        entries, before = audit_entries(self.centre), sizes()
        work()
        wait_until("the centre has all audit entries", lambda: audit_entries(self.centre) >= entries + count, 600)
        centre, territory = ((new - old) / count for new, old in zip(sizes(), before))
        self.results.show(f"disk per audit entry, {count:,} {name}: centre {centre:.0f} B, territory {territory:.0f} B")

    def fill_audit_log(self, count: int, paths: dict[str, list[str]]) -> None:
        checks = round(count * CHECK_SHARE)
        reads = round(count * CARD_READ_SHARE) // len(TERRITORIES)
        searches = (count - 2 * checks) // len(TERRITORIES) - reads
        registrars = {code: self.country.add_officer(f"clerk-{code[3:]}", "registrar", code) for code in TERRITORIES}
        for registrar in registrars.values():
            registrar.session()

        def request(paths_of: Callable[[str], list[str]], each: int) -> None:
            def load(code: str) -> int:
                return registrars[code].h2load(paths_of(code), "-n", str(each), "-c", str(min(each, 64)))

            with ThreadPoolExecutor(2) as pool:
                for code, served in zip(TERRITORIES, pool.map(load, TERRITORIES)):
                    expect(f"{code} serves {each} requests", served == each, served)
                    if each >= 10_000:
                        self.results.show(f"  {code} has served {each:,} requests")

        for name, is_hit in OUTCOMES.items():
            self.append_entries(f"checks ({name})", checks, partial(self.country.check, checks, is_hit))
        self.append_entries("card reads", reads * len(TERRITORIES), lambda: request(paths.__getitem__, reads))
        self.append_entries("plate searches", searches * len(TERRITORIES), lambda: request(plate_paths, searches))

    def grow_audit_log(self, count: int) -> None:
        # The measured persons are registered later, so their cards are not read and their results keep their size.
        paths = {code: self.read_paths(code) for code in TERRITORIES}
        iins = self.register_persons(2 * ROUNDS)
        early = {name: check_costs([self.country], is_hit)[0][0] for name, is_hit in OUTCOMES.items()}
        before = self.audit_costs(iins[:ROUNDS])
        self.fill_audit_log(count, paths)
        for name, is_hit in OUTCOMES.items():
            late = check_costs([self.country], is_hit)[0][0]
            self.results.ratio(f"ageing, {name}: late to early check", late, early[name], 1.5)
        for name, after in self.audit_costs(iins[ROUNDS:]).items():
            self.results.ratio(f"audit log, {name}: after to before", after, before[name], 2)

    def check_behind_lists(self) -> None:
        # A list of a few records costs no more than a check, so it could not show a wait.
        sender = f"{HOME}-ADM-11"
        self.country.register(HOME, "AD-1", LIST_RECORDS, sender_subject=sender)
        path = f"/v1/records?sender={sender}&limit={LIST_RECORDS}"
        expect("the list is full", len(self.supervisor.ask(path)["records"]) == LIST_RECORDS)
        alone = median_cost(self.centre, lambda: self.supervisor.ask(path), 3)
        costs = []
        with ThreadPoolExecutor(1) as pool:
            end = time.monotonic() + LIST_SECONDS
            lists = pool.submit(self.supervisor.h2load, [path], "-D", str(LIST_SECONDS), "-c", str(LIST_CLIENTS))
            time.sleep(0.3)
            while time.monotonic() < end:
                costs.append(cost(self.centre, lambda: self.country.check(1, is_hit=True)))
                time.sleep(0.05)
            expect("lists ran during the checks", lists.result() > 0 and costs)
        self.results.ratio("behind lists: all work during a check to one list", statistics.median(costs), alone, 0.5)

    def feed(self) -> None:
        pages: dict[str, str] = {}
        known = self.country.folder / "pages"

        def run(*options: str) -> None:
            sql = self.country.cluster.run("feed", "statistics", "--data", self.centre.directory, *options)
            expect("the feed has fines", "COPY esep.fact_ad_1" in sql)
            pages.update(re.findall(r"INSERT INTO esep\.page VALUES \((\d+), '([^']+)'\)", sql))
            known.write_text("".join(f"{page}|{digest}\n" for page, digest in pages.items()))

        complete, following = cost(self.centre, run), []
        for _ in range(ROUNDS):
            self.country.register(HOME, "AD-1", 1)
            following.append(cost(self.centre, lambda: run("--known", str(known))))
        self.results.ratio("feed: one new card to complete", statistics.median(following), complete, 0.2)

    def report_at_follower(self) -> None:
        follower = self.country.add_follower("centre-2")
        path = f"/v1/reports/1-M?period={TODAY:%Y-%m}"
        figures = self.supervisor.ask(path)["figures"]
        expect("the report counts offences", any(figure["value"] for figure in figures))

        def has_snapshot() -> bool:
            # A new member restarts when it receives the keys and the snapshot.
            with suppress(OSError):
                return follower.ask("GET", path, None, self.supervisor.session())[0] == 200
            return False

        def report(node: Node) -> None:
            expect("both nodes count the same", self.supervisor.ask(path, node=node)["figures"] == figures)

        wait_until("the follower has the snapshot", has_snapshot, 600)
        own, share = (median_cost(self.centre, partial(report, node)) for node in (self.centre, follower))
        self.results.ratio("followers: report at a follower to one at the leader", share, own, 0.33)


def main() -> int:
    parser = argparse.ArgumentParser(prog="ops/bench country", description=__doc__)
    parser.add_argument("program", help=argparse.SUPPRESS)
    parser.add_argument("folder", type=Path, help=argparse.SUPPRESS)
    parser.add_argument("--count", type=int, default=1_000_000, help="audit entries (default: %(default)s)")
    parser.add_argument("--cards", type=int, default=20_500, help="cards (default: %(default)s)")
    options = parser.parse_args()
    if min(options.count, options.cards) < 1_000:
        parser.exit(64, "--count and --cards must be at least 1000.\n")
    old_program = os.environ.get("OLD_PROGRAM")
    if old_program and not os.access(old_program, os.X_OK):
        parser.exit(64, f"OLD_PROGRAM must be the path of an esep program, but is {old_program}.\n")
    # The default action would leave the nodes running.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    results = Results()
    results.show(f"starting a centre and {len(TERRITORIES)} territories; ms are processor time of the centre's leader")
    with ExitStack() as cleanup:
        benchmark = Benchmark(Country(options.program, options.folder / "nodes", len(TERRITORIES), cleanup), results)
        benchmark.compare_checks(old_program)
        benchmark.search_old_case(options.cards)
        benchmark.grow_audit_log(options.count)
        benchmark.feed()
        benchmark.check_behind_lists()
        benchmark.report_at_follower()
    return 2 if results.misses_target else 0


if __name__ == "__main__":
    sys.exit(main())
