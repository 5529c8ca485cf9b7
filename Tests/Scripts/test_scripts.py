"""Runs the gate and the build cache in a small checkout."""

import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PARTS = """
define_parts() {
    part drills/first first 'source ./first; echo first >>../ran'
    part drills/second second 'source ./second; echo second >>../ran'
}
"""


class Checkout(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.root = self.folder / "one clone"
        (self.root / "ops").mkdir(parents=True)
        for name in "ops/gate", "ops/lib.sh", "ops/cache.sh", "Package.swift", ".gitignore":
            shutil.copy(ROOT / name, self.root / name)
        (self.root / "ops/gate-parts.sh").write_text((ROOT / "ops/gate-parts.sh").read_text() + PARTS)
        self.shell("mkdir Sources; echo 1 >Sources/a; touch first second; git init -q; git add .")

    def shell(self, script, status=0):
        done = subprocess.run(
            ["bash", "-euo", "pipefail", "-c", script], cwd=self.root, env={"PATH": os.environ["PATH"]},
            capture_output=True, text=True, timeout=300, check=False)
        self.assertEqual(done.returncode, status, done)
        return done.stdout


class Gate(Checkout):
    def ran(self, script, status=0):
        self.shell(": >../ran; " + script, status)
        return (self.folder / "ran").read_text().split()

    def test_only_missing_parts_and_those_with_changed_inputs_run(self):
        self.assertEqual(self.ran("echo false >first; ops/gate", 1), ["second"])
        self.assertRegex(self.shell("ops/gate --status", 1), "FAILED   drills/first.*\npassed   drills/second")
        self.assertEqual(self.ran("echo true >first; ops/gate"), ["first"])
        self.assertEqual(self.ran("echo text >Sources/DESIGN.md; ops/gate"), [])
        self.assertEqual(self.ran("touch Sources/new; ops/gate drills"), ["first", "second"])

    def test_a_shortened_interrupted_or_disturbed_run_does_not_count(self):
        self.assertIn("only with: MINUTES=1", self.shell("MINUTES=1 ops/gate"))
        self.shell("echo 'kill $$' >first; ops/gate", 143)
        self.shell("echo 'echo 2 >Sources/a' >second; ops/gate drills/second", 75)
        self.assertIn("0 passed, 2 missing", self.shell("echo 1 >Sources/a; ops/gate --status", 1))
        self.assertEqual(self.ran("ops/gate drills drils", 64), [])


class Cache(Checkout):
    def cached(self, script, clone="."):
        return self.shell(f"ESEP_CACHE=../cache; source {clone}/ops/lib.sh; update_workspace; {script}").strip()

    def test_another_clone_changes_only_the_files_that_differ(self):
        copy = Path(self.cached('mkdir "$workspace/.build"; echo "$workspace"'))
        written = (copy / "Package.swift").stat().st_mtime_ns
        self.shell("cp -r . ../other; cd ../other; echo 2 >Sources/a; touch -d 2001-01-01 Sources/a; rm first")
        self.cached("true", "../other")
        self.assertEqual((copy / "Package.swift").stat().st_mtime_ns, written)
        self.assertEqual((copy / "Sources/a").read_text(), "2\n")
        self.assertEqual([(copy / name).exists() for name in ("first", ".build")], [False, True])

    def test_a_run_shares_its_lock_only_with_its_own_scripts(self):
        self.cached("""bash -ec 'source ops/lib.sh; lock_workspace'; ! flock -n "$workspace.lock" true""")

    def test_errors_name_the_checkout_and_without_the_variable_builds_stay_in_it(self):
        line = self.cached('echo "$workspace/Sources/a:1: error" | with_checkout_paths')
        self.assertEqual(line, f"{self.root}/Sources/a:1: error")
        self.assertEqual(self.shell("source ops/lib.sh; quick_folder"), f"{self.root}/.build-quick/release\n")
