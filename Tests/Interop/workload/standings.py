"""The oracle "a decision about a standing lasts until its verdict changes"."""

from typing import Any

from workload.network import WHY, remaining
from workload.state import State

ORACLE = "a decision about a standing lasts until its verdict changes"


def faults(state: State, name: str, is_in_force: bool) -> list[Any]:
    # A cancelled verdict has no standing, and a blocked one shows none.
    status, cases = state.network.centre.call("standings", entry=state.decided[name], **WHY)
    has_decision = status == 200 and "decision" in cases[0]["standing"]
    return [] if has_decision == is_in_force else [cases]


def check(state: State, step: dict[str, Any]) -> None:
    """Checks the entry after a decision, or after an amendment that the centre has received."""
    is_decision = step["do"] == "decide"
    if is_decision or (step["do"] in ("field", "cancel") and state.network.is_online(step["at"])):
        for cases in remaining(lambda: faults(state, step["record"], is_decision), patience=5):
            state.fail(ORACLE, step["do"], cases, step["record"])
