"""Job of a clerk and of a data-protection officer: from the desk to a registered card."""

from browser.cards import fill, number
from browser.clerk import offence
from browser.stage import Stage, quoted

NEW_CARD = 'main .acts a[href$="/cards"]'


def scenario(stage: Stage) -> None:
    """A clerk registers a crime and its suspect, and finds a rare card by a word. A dpo registers a breach."""
    person = {"iin": "900101300017", "identity_kind": "EST", "surname": "Смағұлов", "name": "Ерлан",
              "birth_date": "1990-01-01", "birth_place": {"country": "KZ"}, "sex": "M", "citizenship": "KZ"}
    with stage.job("registrar", clicks=5) as window:
        window.press(NEW_CARD)
        shown = [one for one in window.all(".kinds a") if one.is_displayed()]
        assert 5 <= len(shown) <= 12, f"{len(shown)} cards are offered at once"
        window.press('.kinds a[href$="/CR-1"]')
        assert "тіркелді" not in window.title, f"the empty form is titled «{window.title}»"
        fill(window, offence(stage))
        window.press("#register")
        window.press('.kinds a[href*="/CR-2?"]')
        fill(window, {"status": "SUSP", "articles": [{"code": "CC-188", "part": "2"}], "repeat": False,
                      "person": person})
        window.press("#register")
        suspect = number(window)
    window.open(stage.address("records"))
    assert "Смағұлов Ерлан" in window.text(f'tr:has(a[href$="{quoted(suspect)}"])'), "the list does not name him"

    with stage.job("registrar", clicks=3) as window:
        window.press(NEW_CARD)
        window.type("#find", "дактилоскопия")
        window.press("main .ask-line button")
        window.press(".panel > .kinds a")
        assert "/cards/FP-1" in window.address

    with stage.job("dpo", clicks=3) as window:
        window.press(NEW_CARD)
        window.press('.kinds a[href$="/BR-1"]')
        assert not window.all("#f-event_date, #f-settlement, #f-case_no"), "the form asks about an event"
        example = stage.example("BR-1")
        fill(window, {name: example[name] for name in
                      ["breach", "detected", "persons", "whose", "what", "measures", "contact"]})
        window.press("#register")
        assert window.all('.links a[href*="REPORTED"]'), f"no proceeding: {window.text('.notice') or window.title}"
