"""Jobs about requests: a body asks for figures, and a person asks for the own data."""

import json

from browser.cards import fill, number
from browser.places import ask
from browser.stage import Stage, quoted
from browser.window import Window

PROCEEDINGS = '.nav a[href$="/proceedings"]'


def scenario(stage: Stage) -> None:
    """A clerk registers a request for figures, and an analyst answers it. A dpo answers a claim with one basis."""
    figures(stage)
    claim(stage)


def register(stage: Stage, kind: str, fields: dict[str, object], clicks: int) -> str:
    """Lets the clerk register a card. Returns the selector of its link in the list of proceedings."""
    with stage.job("registrar", clicks=clicks) as window:
        window.press('main .acts a[href$="/cards"]')
        link = f'.kinds a[href$="/{kind}"]'
        if not window.one(link).is_displayed():
            window.click("main summary")
        window.press(link)
        fill(window, fields)
        window.press("#register")
        return f'main tr a[href$="{quoted(number(window))}"]'


def take(window: Window, state: str) -> None:
    window.press(f'.links a[href*="{state}"]')
    window.press("#step .bar button.first")
    assert window.text(".known[role=status]"), f"the step is not taken: {window.text('.notice')}"


def figures(stage: Stage) -> None:
    request = register(stage, "RQ-1", {
        "requester": "STATE", "name": "Қостанай облысы әкімдігі", "contact": "akimat@kostanay.example",
        "channel": "EDMS", "letter_no": "4-12/118", "indicator": "1M.01", "asked_period": stage.month,
        "unit": "OFFENCE"}, clicks=3)
    with stage.job("analyst", clicks=6) as window:
        window.press(PROCEEDINGS)
        window.reload_until(request)
        row = window.text(f"tr:has({request.removeprefix('main tr ')})")
        assert "Көрсеткіш" in row and "әкімдігі" not in row, f"the analyst reads: {row}"
        window.press(request)
        take(window, "ANSWERED")
        window.press('main a[href$="/answer"]')
        ask()(stage, window)
        assert "4-12/118" in window.text(".letter"), f"no answer: {window.text('.refusal')}"


def claim(stage: Stage) -> None:
    example = stage.example("PD-1")
    people = (json.loads(line).get("person") or {} for line in stage.documents.splitlines())
    known = next(one for one in people if one.get("iin"))
    who = {name: known[name] for name in ["iin", "surname", "name", "patronymic", "birth_date"] if name in known}
    link = register(stage, "PD-1", {
        "asks": "SEE", "identity": "DOC", "contact": example["contact"], "person": who}, clicks=4)
    basis = "өтініш 4-12/119"
    with stage.job("dpo", clicks=8) as window:
        window.press(PROCEEDINGS)
        window.reload_until(link)
        window.press(link)
        window.type("#reading-basis", basis)
        window.type("#reading-purpose", "адамның өз өтінішіне жауап")
        window.press('button[value="reading"]')
        window.press('form[action$="/disclose"] button')
        assert who["iin"] in window.text(".letter"), f"no answer sheet: {window.text('.refusal')}"
        window.press("#back")
        take(window, "SHOWN")
        window.press('form[action$="/letter"] button')
        assert window.text(".letter"), f"no letter: {window.text('.refusal')}"
    actions = {one["action"] for one in stage.journal() if one["basis"] == basis}
    assert actions >= {"record.show", "person.disclose", "letter.show"}, f"the journal has the basis for {actions}"
