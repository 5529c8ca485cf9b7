"""Job: an inspection from its registration to its cancellation, as clerk and inspected firm see it."""

import datetime
import json
import re
from typing import Any

from browser.stage import Stage
from browser.window import Window
from nodes import TODAY

FIRM, OTHER_FIRM = "940740000109", "971240001315"


def submit(stage: Stage, kind: str, **values: Any) -> None:
    """Hands in the example of a kind as a file of today, as the inspecting body does."""
    today = {"doc_id": "job-" + kind, "doc_date": str(TODAY), "event_date": str(TODAY)}
    card = {name: value for name, value in (stage.example(kind) | today | values).items() if value is not None}
    stage.territory.register(json.dumps(card) + "\n")


def file_act(stage: Stage) -> str:
    """Hands in an act that gives no ground for a refusal. Returns its number."""
    before = {one["provisional"] for one in stage.records("IN-1")}
    first, last = (str(TODAY + datetime.timedelta(days=days)) for days in (14, 18))
    submit(stage, "IN-1", control_form="OTHER-C", plan_ref=None, act_date=str(TODAY), term={"from": first, "to": last})
    added = {one["provisional"] for one in stage.records("IN-1")} - before
    assert len(added) == 1, "the act was refused"
    return str(added.pop())


def check(window: Window, number: str, firm: str) -> str:
    """Asks the public check, and returns its heading."""
    window.type("#number", number)
    window.type("#bin", firm)
    window.press("main form button.first")
    return str(window.title)


def scenario(stage: Stage) -> None:
    """A clerk registers an inspection. The firm checks the letter's number, before and after a file cancels it."""
    act = file_act(stage)
    with stage.job("registrar", clicks=5) as window:
        due = 'main tr a[href*="proceeding=own"]:not([href*="late"])'
        window.reload_until(due)
        window.press(due)
        window.press(f'main tr a[href*="{act}"]')
        window.press('.links a[href*="REG"]')
        window.press("#step .bar button.first")
        window.press('main form[action$="/letter"] button')
        found = re.search(r"KZ-\d+/\d{4}/IN-5/\d{6}-P", window.text(".letter"))
        assert found, f"the letter has no number: {window.text('main')}"
    number, start = found[0], f"{stage.centre.url}/en/check"
    stage.wait_for_centre()
    with stage.job(None, clicks=1, start=start) as window:
        assert check(window, number, FIRM) == "The inspection is registered", window.text("main")
        assert window.all(".remark.done"), "the BIN is not confirmed"
        assert "17-Т" in window.text("main") and "Дала" not in window.text("main"), window.text("main")
    assert not (violations := window.violations()), violations
    assert check(window, number, OTHER_FIRM) == "This number is for another firm", window.text("main")
    submit(stage, "IN-4", appointment_ref=number, change="CANCEL", date=str(TODAY))
    stage.wait_for_centre()
    assert check(window, number, "") == "The inspection is cancelled", window.text("main")
    window = stage.become("registrar")
    window.open(stage.address("proceedings/" + number, language="en"))
    assert "cancelled" in window.title, f"the territory's page says «{window.title}»"
