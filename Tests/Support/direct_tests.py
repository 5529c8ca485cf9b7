"""Checks that the direct test of each injected bug passes without the bug and fails with it.

usage: direct_tests.py TABLE BUNDLE    BUNDLE is built from the copy of Tests/Planted/plant

A test must end with a failed expectation. A crash or a timeout can have another cause, so it proves nothing.
"""

import shutil
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from batch import Batch

TEST_SECONDS = 600


def run(command: list[str], test: str, bug: str, folder: Path) -> tuple[str, Path]:
    """Returns the outcome of a test, and its log."""
    batch = Batch(["env", f"PLANTED_BUG={bug}", *command], [test], folder)
    batch.deadline = time.monotonic() + TEST_SECONDS
    try:
        while not batch.poll():
            time.sleep(0.1)
    finally:
        batch.kill()
        batch.process.wait()
    result = batch.results.get(test)
    return (result.reason or result.outcome) if result else "crashed or timed out", batch.log


def fault(command: list[str], listed: list[str], bug: str, name: str, folder: Path) -> str | None:
    tests = [test for test in listed if test.partition("(")[0] == name]
    if len(tests) != 1:
        return f"{len(tests)} tests have the name {name}"
    for switch, expected in (("", "passed"), (bug, "failed")):
        outcome, log = run(command, tests[0], switch, folder)
        if outcome != expected:
            return f"{name} {outcome} {'with' if switch else 'without'} the bug; see {log}"
    return None


def main(table: str, bundle: str) -> int:
    command = [bundle, "--testing-library", "swift-testing"]
    listed = subprocess.check_output([*command, "--list-tests"], text=True).splitlines()
    rows = [line.partition(" ") for line in Path(table).read_text().splitlines() if line and not line.startswith("#")]
    folder, faults = Path(tempfile.mkdtemp(prefix="esep-planted-")), 0
    for bug, _, name in rows:
        if sentence := fault(command, listed, bug, name, folder):
            print(f"{bug}: {sentence}")
            faults += 1
    print(f"planted bugs: {len(rows) - faults} caught by their direct tests, {faults} faults")
    if not faults:
        shutil.rmtree(folder)
    return min(1, faults)


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]) if len(sys.argv) == 3 else __doc__)
