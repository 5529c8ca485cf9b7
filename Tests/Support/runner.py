"""Runs Swift tests for ops/test in batches, each in its own process, and reports progress, failures and times.

usage: runner.py run FOLDER BUNDLE [--filter PATTERN] [--skip PATTERN]...    adds its results to those in FOLDER
       runner.py report FOLDER STATUS    prints the slowest suites and the totals; STATUS is that of ops/test

A process runs one test at a time. Its times are therefore those of single tests, no test waits for a thread that
another one occupies, and a crash ends only one batch.
"""

import argparse
import itertools
import json
import os
import re
import signal
import subprocess
import sys
import tempfile
import time
from collections import Counter
from pathlib import Path

REPORT_SECONDS = 30
BATCH_SECONDS = 3600
# A process costs about a second to start. These modules have long tests, which small batches spread evenly.
BATCH_SIZES = {"ProcessTests": 4, "SystemTests": 1}


class Batch:
    def __init__(self, command: list[str], tests: list[str], folder: Path) -> None:
        self.tests = tests
        module = tests[0].partition(".")[0]
        descriptor, name = tempfile.mkstemp(".log", module + "-", folder)
        self.log, self.events = Path(name), Path(name).with_suffix(".events")
        self.events.touch()
        names = "|".join(re.escape(test.partition(".")[2]) for test in tests)
        options = ["--no-parallel", "--filter", rf"^{module}\.(?:{names})"]
        options += ["--event-stream-version", "0", "--event-stream-output-path", str(self.events)]
        self.deadline = time.monotonic() + BATCH_SECONDS
        self.process = subprocess.Popen(
            command + options, stdin=subprocess.DEVNULL, stdout=descriptor, stderr=descriptor, start_new_session=True
        )
        os.close(descriptor)

    def kill(self) -> None:
        try:
            os.killpg(self.process.pid, signal.SIGKILL)
        except ProcessLookupError:
            pass

    def ended_tests(self) -> dict[str, tuple[str, float]]:
        """Returns the outcome and the seconds of each test that has ended."""
        started, failed, ended = {}, set(), {}
        # The last line can be incomplete.
        for line in self.events.read_bytes().split(b"\n")[:-1]:
            event = json.loads(line)["payload"]
            name, kind = re.sub(r"/[^/]*:\d+:\d+$", "", event.get("testID", "")), event["kind"]
            if kind == "testSkipped":
                ended |= {test: ("skipped", 0.0) for test in self.tests if (test + "/").startswith(name + "/")}
            elif kind == "issueRecorded" and not event["issue"]["isKnown"]:
                failed.add(name)
            elif kind == "testStarted":
                started[name] = event["instant"]["absolute"]
            elif kind == "testEnded" and name in self.tests:
                ended[name] = ("failed" if name in failed else "passed", event["instant"]["absolute"] - started[name])
        return ended

    def finish(self) -> dict[str, tuple[str, float]]:
        """Returns all results, and prints failures. A test without a result has failed."""
        self.kill()
        results = {test: ("failed", 0.0) for test in self.tests} | self.ended_tests()
        if self.process.returncode != 0 and not failures(results):
            results[self.log.stem + "/process"] = ("failed", 0.0)
        if failures(results):
            lines = self.log.read_text(errors="replace").splitlines()
            print(*[line for line in lines if not line.startswith(("◇", "✔", "↳ ///"))][-200:], sep="\n")
            print(f"The batch ended with status {self.process.returncode}. Its whole output is in {self.log}.")
        return results


def failures(results: dict[str, tuple[str, float]]) -> list[str]:
    return [test for test, (outcome, _) in results.items() if outcome == "failed"]


def stored_results(folder: Path) -> dict[str, tuple[str, float]]:
    file = folder / "results.json"
    return json.loads(file.read_text()) if file.exists() else {}


def batches_of(tests: list[str]) -> list[list[str]]:
    batches = []
    for module, group in itertools.groupby(sorted(tests), lambda test: test.partition(".")[0]):
        members, size = list(group), BATCH_SIZES.get(module, 60)
        batches += [members[first : first + size] for first in range(0, len(members), size)]
    return batches


def run(folder: Path, bundle: str, wanted: str, skipped: list[str]) -> None:
    command = [bundle, "--testing-library", "swift-testing"]
    listed = subprocess.check_output([*command, "--list-tests"], text=True).splitlines()
    tests = [test for test in listed if re.search(wanted, test) and not any(re.search(one, test) for one in skipped)]
    if not tests:
        sys.exit(f"No test matches {wanted}.")
    waiting, jobs = batches_of(tests), max(1, int(os.environ.get("TEST_JOBS", "2")))
    running: list[Batch] = []
    results: dict[str, tuple[str, float]] = {}
    reported = time.monotonic()
    try:
        while waiting or running:
            while waiting and len(running) < jobs:
                running.append(Batch(command, waiting.pop(0), folder))
            time.sleep(0.1)
            for batch in running[:]:
                if batch.process.poll() is not None:
                    running.remove(batch)
                    results |= batch.finish()
                elif time.monotonic() > batch.deadline:
                    batch.kill()
            if time.monotonic() - reported >= REPORT_SECONDS:
                reported = time.monotonic()
                known = results | {test: result for batch in running for test, result in batch.ended_tests().items()}
                print(f"  {len(known)} of {len(tests)} tests have ended, {len(failures(known))} failed")
    finally:
        for batch in running:
            batch.kill()
        (folder / "results.json").write_text(json.dumps(stored_results(folder) | results))


def report(folder: Path, status: int) -> int:
    results = stored_results(folder)
    suites: dict[str, float] = {}
    for test, (_, seconds) in results.items():
        suite = test.rpartition("/")[0]
        suites[suite] = suites.get(suite, 0) + seconds
    if suites:
        print("Slowest suites:")
    for suite in sorted(suites, key=lambda name: -suites[name])[:20]:
        print(f"{suites[suite]:8.1f} s  {suite}")
    failed = failures(results) + ([f"the last step, with status {status}; later steps did not run"] if status else [])
    for name in failed:
        print(f"FAILED: {name}")
    counts = Counter(outcome for outcome, _ in results.values())
    if counts["skipped"]:
        print(f"{counts['skipped']} skipped; the logs in {folder} give the reasons")
    print(f"{counts['passed']} passed, {len(failed)} failed")
    return status or min(1, len(failed))


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    signal.signal(signal.SIGINT, lambda *_: sys.exit(130))
    if sys.argv[1] == "report":
        sys.exit(report(Path(sys.argv[2]), int(sys.argv[3])))
    parser = argparse.ArgumentParser()
    parser.add_argument("--filter", default="")
    parser.add_argument("--skip", action="append", default=[])
    given = parser.parse_args(sys.argv[4:])
    run(Path(sys.argv[2]), sys.argv[3], given.filter, given.skip)
