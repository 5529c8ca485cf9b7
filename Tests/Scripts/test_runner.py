"""Runs the test runner with real Swift tests that end in every way."""

import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

HERE = Path(__file__).resolve().parent


def runner(*words):
    command = [sys.executable, "-B", HERE.parent / "Support/runner.py", *words]
    return subprocess.run(command, capture_output=True, text=True, check=False)


class Runner(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.bundle = cls.folder / "Sample"
        subprocess.run(["swiftc", "-parse-as-library", HERE / "Endings.swift", "-o", cls.bundle], check=True)

    def report(self, pattern, *options, missing=()):
        results = tempfile.mkdtemp(dir=self.folder)
        status = runner("run", results, self.bundle, "--filter", pattern, *options).returncode
        return runner("report", results, str(status), *missing)

    def test_a_test_that_ends_before_its_assertions_fails_the_run(self):
        for name in "fails", "exits", "hasNoArguments", "isDisabled", "isCancelled", "hidesAFailure":
            with self.subTest(name):
                report = self.report(f"passes|{name}")
                self.assertIn(f"FAILED: Sample.Endings/{name}(", report.stdout)
                self.assertEqual(report.returncode, 1)

    def test_expected_skips_are_named_and_only_the_gate_refuses_a_missing_tool(self):
        report = self.report("passes|isNotRequested|lacksATool")
        self.assertEqual(report.returncode, 0, report.stdout)
        self.assertIn("1 skipped: only with ESEP_NEVER", report.stdout)
        self.assertIn("NOT SEEN: Sample.Endings/lacksATool() needs a tool", report.stdout)
        self.assertEqual(self.report("passes|lacksATool", "--strict").returncode, 1)

    def test_a_run_fails_if_no_test_ran_or_a_check_lacked_its_tool(self):
        self.assertEqual(self.report("isNotRequested").returncode, 1)
        self.assertEqual(self.report("nothing").returncode, 1)
        self.assertEqual(self.report("passes", missing=["no linter ran"]).returncode, 1)

    def test_a_resumed_run_repeats_only_what_has_not_passed(self):
        passed = ["--passed", self.folder / "passed"]
        self.assertIn("1 passed, 0 failed", self.report("passes", *passed).stdout)
        for _ in range(2):
            self.assertIn("0 passed, 1 failed", self.report("passes|fails", *passed).stdout)
