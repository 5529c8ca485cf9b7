"""Runs an administrative command with its dry run, approval and repeat, and judges what each of them reports."""

import dataclasses
import json
import re
import time
from collections.abc import Callable

from operating.cluster import Json, Result, Skip, until
from operating.world import World

# Seconds for a sign-in, which can need the next one-time code.
SIGN_IN = 45
NEEDS_APPROVAL = 3


@dataclasses.dataclass
class Change:
    name: str
    words: tuple[str, ...]
    # Returns None if the centre does not answer.
    is_in_effect: Callable[[], bool | None] = lambda: None
    # The role that runs the command after setup; empty for the OS user.
    role: str = "operator"
    has_dry_run: bool = False
    is_guarded: bool = False


class Performance:
    """The step chooses the node (`at`), the officer (`desk`), `dry`, `interrupt` and `again`."""

    def __init__(self, world: World, step: Json, change: Change) -> None:
        self.world, self.step, self.change = world, step, change
        self.node, self.desk = world.cluster.node(step["at"]), step.get("desk", 0)
        self.is_judged = world.colleague is None

    def fail(self, oracle: str, claim: str, result: Result) -> None:
        if self.is_judged:
            self.world.cluster.fail(f"{oracle}: {self.change.name} {claim}", result.text)

    def run(self, desk: int, *words: str, interrupt: float | None = None) -> Result:
        staff, session = self.world.staff, ""
        if self.change.role and not staff.is_in_setup:
            session = staff.desks[self.change.role][desk].session(self.node, SIGN_IN)
            if not session:
                return Result(1, "", f"The node at {self.node.name} cannot be reached for a sign-in.")
        return self.world.cluster.esep(*words, "--data", self.node.data, session=session, interrupt=interrupt)

    def command(self, *options: str, interrupt: float | None = None) -> Result:
        return self.run(self.desk, *self.change.words, *options, interrupt=interrupt)

    def dry_run(self, was_in_effect: bool | None) -> Result:
        result = self.command("--dry-run")
        if result.is_lasting_refusal:
            # The second run gives the leader time to notice the previous step.
            time.sleep(2)
            result = self.command("--dry-run")
        self.world.cluster.counts["dry runs"] += 1
        if was_in_effect is False and self.change.is_in_effect():
            self.fail("dry run", "takes effect", result)
        return result

    def compare(self, dry: Result, real: Result) -> None:
        """Compares with the first officer's command, which also passes if it creates a request."""
        if dry.is_lasting_refusal and (real.is_accepted or real.status == NEEDS_APPROVAL):
            self.fail("dry run", "is refused, unlike the command", dry)
        if dry.is_accepted and real.is_lasting_refusal and self.command("--dry-run").is_accepted:
            self.fail("dry run", "passes, unlike the command", real)

    def approve(self, request: Result, was_in_effect: bool | None) -> Result:
        if not (number := re.search(r"esep approve (\d+)", request.text)):
            self.fail("approval", "names no request", request)
            raise Skip
        if was_in_effect is False and self.change.is_in_effect():
            self.fail("approval", "takes effect before it", request)
        if self.step.get("again") and (own := self.run(self.desk, "approve", number[1])).status == 0:
            self.fail("approval", "is approved by its author", own)
        result = self.run(1 - self.desk, "approve", number[1], "--wait", f"{self.step.get('wait', 10)}s")
        if result.status:
            # A waiting request would stand in for the same command of a later step.
            self.run(self.desk, "approve", "withdraw", number[1])
        self.world.cluster.counts["approvals"] += result.status == 0
        return dataclasses.replace(result, was_interrupted=request.was_interrupted)

    def judge_effect(self, result: Result, was_in_effect: bool) -> None:
        if result.status == 0:
            # The leader can change while the change is applied.
            if not until(self.change.is_in_effect, 30) and self.change.is_in_effect() is False:
                self.fail("status", "succeeds without effect", result)
        elif was_in_effect:
            if result.is_lasting_refusal:
                self.fail("repeat", "fails although it was in effect", result)
        elif result.was_interrupted:
            if result.is_lasting_refusal and self.change.is_in_effect():
                self.fail("repeat", "fails although it is done", result)
        elif result.is_definite_failure and self.change.is_in_effect():
            self.fail("status", "fails but takes effect", result)

    def repeat(self) -> None:
        result = self.command("--json")
        self.world.cluster.counts["repeats"] += 1
        if result.is_lasting_refusal or result.status == NEEDS_APPROVAL:
            self.fail("repeat", "is not accepted again", result)
        elif result.status == 0:
            response = json.loads(result.out)
            if response.get("changed") is not False and not response.get("repeat"):
                self.fail("repeat", "claims a second change", result)

    def perform(self) -> Result:
        change, step = self.change, self.step
        before = change.is_in_effect()
        dry = self.dry_run(before) if change.has_dry_run and step.get("dry") else None
        result = self.command(interrupt=step.get("interrupt"))
        if dry and not result.was_interrupted:
            self.compare(dry, result)
        if result.status == NEEDS_APPROVAL:
            result = self.approve(result, before)
        elif change.is_guarded and before is False and result.status == 0 and not self.world.staff.is_in_setup:
            self.fail("approval", "needs no second officer", result)
        if self.is_judged and before is not None:
            self.judge_effect(result, before)
            if result.status == 0 and step.get("again") and change.is_in_effect():
                self.repeat()
        return result


def perform(world: World, step: Json, change: Change) -> Result:
    return Performance(world, step, change).perform()


def as_os_user(world: World, step: Json, *words: str, has_dry_run: bool = False) -> Result:
    return perform(world, step, Change(" ".join(words[:2]), words, role="", has_dry_run=has_dry_run))
