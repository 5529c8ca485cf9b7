"""Runs Swift tests for ops/test in batches, each in its own process, and reports progress, failures and costs.

usage: runner.py run FOLDER BUNDLE [--filter PATTERN] [--skip PATTERN]... [OPTION OF SWIFT TESTING]...
           adds its results to those in FOLDER
           --show: also prints the output of tests that pass
           --passed FILE: omits the tests that FILE names, and adds those that pass
           --strict: fails if a test fails, or if it is skipped for something that the machine lacks
       runner.py report FOLDER STATUS [CHECK THAT LACKED ITS TOOL]...
           prints the most expensive tests and the totals; STATUS is that of ops/test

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
import time
from collections import Counter
from pathlib import Path

from batch import Batch, Result, failures

REPORT_SECONDS = 30
# A process costs about a second to start. These modules have long tests, which small batches spread evenly.
BATCH_SIZES = {"ProcessTests": 4, "SystemTests": 1}


def stored_results(folder: Path) -> dict[str, Result]:
    lines = [json.loads(line) for file in folder.glob("*.results") for line in file.read_text().splitlines()]
    return {test: Result(*result) for test, *result in lines}


def batches_of(tests: list[str]) -> list[list[str]]:
    batches = []
    for module, group in itertools.groupby(sorted(tests), lambda test: test.partition(".")[0]):
        members, size = list(group), BATCH_SIZES.get(module, 60)
        batches += [members[first : first + size] for first in range(0, len(members), size)]
    return batches


def selected_tests(command: list[str], options: argparse.Namespace) -> list[str]:
    tests = subprocess.check_output([*command, "--list-tests"], text=True).splitlines()
    tests = [test for test in tests if any(re.search(one, test) for one in options.filter or [""])]
    tests = [test for test in tests if not any(re.search(one, test) for one in options.skip)]
    if not tests:
        sys.exit(f"No test matches {' or '.join(options.filter)}.")
    passed = set(options.passed.read_text().splitlines()) if options.passed and options.passed.exists() else set()
    return [test for test in tests if test not in passed]


def record(batch: Batch, options: argparse.Namespace) -> dict[str, Result]:
    """Stores the results of a batch at once, so that an interrupted run keeps them."""
    results = batch.finish(options.show, options.strict)
    lines = [json.dumps([test, *result]) + "\n" for test, result in results.items()]
    batch.log.with_suffix(".results").write_text("".join(lines))
    if options.passed and not failures(results):
        with options.passed.open("a") as file:
            file.write("".join(test + "\n" for test in results))
    return results


def run(folder: Path, bundle: str, options: argparse.Namespace, others: list[str]) -> int:
    command = [bundle, "--testing-library", "swift-testing"]
    tests = selected_tests(command, options)
    waiting, jobs = batches_of(tests), max(1, int(os.environ.get("TEST_JOBS", "2")))
    running: list[Batch] = []
    results: dict[str, Result] = {}
    reported = time.monotonic()
    try:
        while waiting or running:
            while waiting and len(running) < jobs:
                running.append(Batch(command + others, waiting.pop(0), folder))
            time.sleep(0.05)
            for batch in [batch for batch in running if batch.poll()]:
                running.remove(batch)
                results |= record(batch, options)
            if time.monotonic() - reported >= REPORT_SECONDS:
                reported = time.monotonic()
                known = results | {test: result for batch in running for test, result in batch.results.items()}
                print(f"  {len(known)} of {len(tests)} tests have ended, {len(failures(known))} failed")
    finally:
        for batch in running:
            batch.kill()
    return int(options.strict and bool(failures(results)))


def report(folder: Path, status: int, missing: list[str]) -> int:
    results = stored_results(folder)
    costs = sorted(((result.processor, result.elapsed, test) for test, result in results.items()), reverse=True)
    lines = [f"{processor:9.2f} {elapsed:8.2f}  {test}\n" for processor, elapsed, test in costs]
    if lines:
        heading = "processor  elapsed  (seconds)\n"
        (folder / "costs.txt").write_text(heading + "".join(lines))
        print(f"The most expensive tests in {folder}/costs.txt:\n{heading}{''.join(lines[:20])}", end="")
    for test, result in sorted(results.items()):
        if result.outcome == "unseen":
            print(f"NOT SEEN: {test} {result.reason}")
    counts = Counter(result.outcome for result in results.values())
    failed = [f"{test} {results[test].reason}".strip() for test in sorted(failures(results))]
    failed += [f"a tool could not be installed, so {what}" for what in missing]
    if status:
        failed.append(f"the last step, with status {status}; later steps did not run")
    elif not failed and not counts["passed"]:
        failed.append("no test has run")
    for name in failed:
        print(f"FAILED: {name}")
    for reason, count in Counter(one.reason for one in results.values() if one.outcome == "skipped").items():
        print(f"{count} skipped: {reason}")
    print(f"{counts['passed']} passed, {len(failed)} failed")
    return status or min(1, len(failed))


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    signal.signal(signal.SIGINT, lambda *_: sys.exit(130))
    if sys.argv[1] == "report":
        sys.exit(report(Path(sys.argv[2]), int(sys.argv[3]), sys.argv[4:]))
    parser = argparse.ArgumentParser(allow_abbrev=False)
    parser.add_argument("--filter", action="append", default=[])
    parser.add_argument("--skip", action="append", default=[])
    parser.add_argument("--passed", type=Path)
    parser.add_argument("--show", action="store_true")
    parser.add_argument("--strict", action="store_true")
    sys.exit(run(Path(sys.argv[2]), sys.argv[3], *parser.parse_known_args(sys.argv[4:])))
