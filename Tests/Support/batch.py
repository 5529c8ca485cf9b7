"""One process of Swift tests. A test passes only if its events show that it ran to its end."""

import json
import os
import re
import signal
import subprocess
import tempfile
import time
from pathlib import Path
from typing import NamedTuple

BATCH_SECONDS = 3600


class Result(NamedTuple):
    # "passed", "failed", "skipped" (not requested) or "unseen" (the machine lacks something).
    outcome: str
    reason: str = ""
    elapsed: float = 0.0
    processor: float = 0.0


def failures(results: dict[str, Result]) -> list[str]:
    return [test for test, result in results.items() if result.outcome == "failed"]


def skipped(message: str) -> Result:
    """Accepts only the two kinds of reasons that Tests/README.md describes."""
    if (found := re.search(r'"(only with (ESEP_\w+)[^"]*)"', message)) and not os.environ.get(found[2]):
        return Result("skipped", found[1])
    if found := re.search(r'"(needs [^"]+)"', message):
        return Result("unseen", found[1])
    return Result("failed", "was skipped without an accepted reason")


class Batch:
    def __init__(self, command: list[str], tests: list[str], folder: Path) -> None:
        self.tests = tests
        self.results: dict[str, Result] = {}
        self.started: dict[str, float] = {}
        self.faults: dict[str, str] = {}
        self.without_cases: set[str] = set()
        self.has_run_ended = False
        self.read_bytes, self.counted_seconds = 0, 0.0
        module = tests[0].partition(".")[0]
        descriptor, name = tempfile.mkstemp(".log", module + "-", folder)
        self.log, self.events = Path(name), Path(name).with_suffix(".events")
        self.events.touch()
        names = "|".join(re.escape(test.partition(".")[2]) for test in tests)
        options = ["--no-parallel", "--filter", rf"^{module}\.(?:{names})"]
        # Earlier versions of the stream omit cancellations.
        options += ["--event-stream-version", "6.3", "--event-stream-output-path", str(self.events)]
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

    def poll(self) -> bool:
        """Reads the new events, and returns true if the process has ended."""
        # The process is not reaped yet, so its times stay readable.
        has_ended = os.waitid(os.P_PID, self.process.pid, os.WEXITED | os.WNOHANG | os.WNOWAIT) is not None
        known = len(self.results)
        with self.events.open("rb") as file:
            file.seek(self.read_bytes)
            # The last line can be incomplete.
            for line in file.read().split(b"\n")[:-1]:
                self.read_bytes += len(line) + 1
                self.apply(json.loads(line)["payload"])
        self.charge(list(self.results)[known:])
        if time.monotonic() > self.deadline:
            self.kill()
        return has_ended

    def charge(self, tests: list[str]) -> None:
        """Divides the new processor time, with that of child processes, among tests that ended since the last poll."""
        elapsed = sum(self.results[test].elapsed for test in tests)
        if elapsed <= 0:
            return
        fields = Path(f"/proc/{self.process.pid}/stat").read_text().rpartition(")")[2].split()
        seconds = sum(map(int, fields[11:15])) / os.sysconf("SC_CLK_TCK") - self.counted_seconds
        self.counted_seconds += seconds
        for test in tests:
            self.results[test] = self.results[test]._replace(processor=seconds * self.results[test].elapsed / elapsed)

    def apply(self, event: dict) -> None:
        name, kind = re.sub(r"/[^/]*:\d+:\d+$", "", event.get("testID", event.get("id", ""))), event["kind"]
        members = [test for test in self.tests if (test + "/").startswith(name + "/")]
        if kind == "function" and event["isParameterized"]:
            self.without_cases.add(name)
        elif kind == "testCaseStarted":
            self.without_cases.discard(name)
        elif kind == "testSkipped":
            for test in members:
                self.results.setdefault(test, skipped(" ".join(one["text"] for one in event["messages"])))
        elif kind in ("testCancelled", "testCaseCancelled"):
            self.faults |= dict.fromkeys(members, "was cancelled")
        elif kind == "issueRecorded":
            self.faults |= dict.fromkeys(members, "has a known issue" if event["issue"]["isKnown"] else "")
        elif kind == "testStarted":
            self.started[name] = event["instant"]["absolute"]
        elif kind == "testEnded" and name in self.tests:
            fault = "has no arguments" if name in self.without_cases else self.faults.get(name)
            elapsed = event["instant"]["absolute"] - self.started[name]
            self.results[name] = Result("passed" if fault is None else "failed", fault or "", elapsed)
        elif kind == "runEnded":
            self.has_run_ended = True

    def finish(self, shows_output: bool, is_strict: bool) -> dict[str, Result]:
        """Returns all results, and prints failures."""
        self.kill()
        status = self.process.wait()
        results = dict.fromkeys(self.tests, Result("failed", "did not end")) | self.results
        if is_strict:
            results |= {test: one._replace(outcome="failed") for test, one in results.items() if one.outcome == "unseen"}
        if (status != 0 or not self.has_run_ended) and not failures(results):
            results[self.log.stem + "/process"] = Result("failed", f"ended early or with status {status}")
        lines = self.log.read_text(errors="replace").splitlines()
        if shows_output:
            print(*lines, sep="\n")
        elif failures(results):
            print(*[line for line in lines if not line.startswith(("◇", "✔", "↳ ///"))][-200:], sep="\n")
            print(f"The batch ended with status {status}. Its whole output is in {self.log}.")
        return results
