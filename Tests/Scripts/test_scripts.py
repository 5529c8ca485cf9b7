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
    part drills/first 'source ./first; echo first >>../ran'
    part drills/second 'source ./second; echo second >>../ran'
}
"""
COMMIT = "git add . && git -c user.name=test -c user.email=test@localhost commit -qm test"


class Checkout(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.root = self.folder / "one clone"
        (self.root / "ops").mkdir(parents=True)
        for name in "ops/gate", "ops/lib.sh", "ops/cache.sh", "Package.swift", ".gitignore":
            shutil.copy(ROOT / name, self.root / name)
        (self.root / "ops/gate-parts.sh").write_text((ROOT / "ops/gate-parts.sh").read_text() + PARTS)
        self.shell("mkdir Sources; echo 1 >Sources/a; touch first second; git init -q; " + COMMIT)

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

    def commit(self):
        return self.shell("git rev-parse --short HEAD").strip()

    def test_a_passed_part_runs_again_only_on_request(self):
        self.assertEqual(self.ran("echo false >first; ops/gate", 1), ["second"])
        self.assertRegex(self.shell("ops/gate --status", 1), "FAILED   drills/first.*\npassed   drills/second")
        self.assertEqual(self.ran("echo true >first; ops/gate"), ["first"])
        self.assertIn("an earlier attempt failed", self.shell("ops/gate --status drills/first"))
        self.assertEqual(self.ran(f"echo 2 >Sources/a; {COMMIT}; ops/gate"), [])
        self.assertEqual(self.ran("ops/gate --repeat drills/second"), ["second"])
        self.assertEqual(self.ran("ops/gate --repeat"), ["first", "second"])

    def test_a_result_names_its_commit_and_all_that_differed_from_it(self):
        first = self.commit()
        self.shell(f"ops/gate; echo 2 >Sources/a; {COMMIT}")
        second = self.commit()
        self.shell("touch Sources/new; MINUTES=1 ops/gate --repeat drills/second; rm Sources/new")
        self.assertEqual(self.shell("ops/gate --status").splitlines()[:2], [
            f"passed   drills/first on {first}",
            f"passed   drills/second on {second} with uncommitted changes, MINUTES=1"])
        changing = f"echo 'echo 3 >Sources/a' >first; {COMMIT}; ops/gate --repeat drills/first"
        self.assertIn("changed during the run", self.shell(changing))

    def test_an_interrupted_repetition_leaves_its_parts_missing(self):
        self.shell("ops/gate; echo 'kill $$' >first; ops/gate --repeat", 143)
        self.assertIn("0 passed, 2 missing", self.shell("ops/gate --status", 1))

    def test_passed_batches_are_kept_only_on_their_commit(self):
        self.shell(f"""echo 'echo batch >>"$record.tests"; false' >first; {COMMIT}; ops/gate || ops/gate""", 1)
        batches = self.root / ".build-gate/drills-first.tests"
        self.assertEqual(batches.read_text().split(), ["batch", "batch"])
        self.shell(f"echo 2 >Sources/a; {COMMIT}; ops/gate", 1)
        self.assertEqual(batches.read_text().split(), ["batch"])

    def test_wrong_arguments_run_and_forget_nothing(self):
        self.shell("ops/gate")
        for arguments in "--repeat drills drils", "--status --repeat", "--again":
            self.assertEqual(self.ran("ops/gate " + arguments, 64), [])
        self.shell("ops/gate --status")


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
