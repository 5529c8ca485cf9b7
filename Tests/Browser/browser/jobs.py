"""Scenarios of whole jobs: from the desk to a decision, and to the paper that an office signs."""

from browser.cards import Keys, fill, number
from browser.clerk import offence, open_card
from browser.stage import quoted
from nodes import NATIONAL


def desks(stage):
    """Each link on the desk of each role leads to a page that the officer can open."""
    count, wrong = 0, []
    for officer in ["registrar", *NATIONAL]:
        window = stage.become(officer)
        window.open(stage.address())
        links = window.script("return [...document.querySelectorAll('main tr a')].map(one => one.href)")
        count += len(links)
        wrong += [f"{officer}: {link} gives {status}"
                  for link, status in zip(links, window.statuses(links)) if status != 200]
    assert not wrong, "\n".join(["", *wrong])
    return f"{count} links"


def found(stage, window, path, selector):
    """Opens a page again until it has an element. The centre needs a moment for what just arrived."""

    def look():
        window.open(stage.address(path))
        return window.all(selector)

    window.until(f"/{path} has {selector}", look, 60)


def compare_values(stage):
    """From the desk, a clerk compares two values of one field, and types the right one. Nothing is left to decide."""
    record = quoted(stage.disagree())
    window = stage.become("registrar")
    found(stage, window, "", 'main tr a[href$="of=discrepancies"]')
    window.press('main tr a[href$="of=discrepancies"]')
    link = f'main a[href*="/discrepancies/{record}?"]'
    found(stage, window, "findings?of=discrepancies", link)
    window.press(link)
    values = window.script("return [...document.querySelectorAll('.choices b')].map(one => one.textContent)")
    assert {"3", "5"} <= set(values), f"the choices are {values}"
    fill(window, {"choice": "other", "victims_count": 4, "correction_reason": "ERR"})
    window.press("main .bar button.first")
    assert f"/records/{record}" in window.address, f"not decided: {window.text('.notice')}"
    window.open(stage.address("findings?of=discrepancies"))
    assert not window.all(link), "the discrepancy is still listed"


def refuse_act(stage):
    """From the desk, a clerk refuses an inspection act and prints the letter. The opposite step has no open form."""
    stage.file_acts()
    window = stage.become("registrar")
    due = 'main tr a[href*="proceeding=own"]:not([href*="late"])'
    found(stage, window, "", due)
    window.press(due)
    window.press('main tr a[href*="/IN-1/"]')
    window.press('.links a[href*="REFUSED"]')
    norm = "94-V Заңы, 27-3-бап, 9-тармақ"
    fill(window, {"reasons": ["IA-03"], "norm_kk": norm, "norm_ru": "Закон 94-V, ст. 27-3, п. 9"})
    window.press("#step .bar button.first")
    assert window.text(".known[role=status]"), f"not refused: {window.text('.notice')}"
    assert not window.all("#step"), "a form for another step is open"
    window.press('main form[action$="/letter"] button')
    assert norm in window.text(".letter"), f"the letter lacks the norm: {window.text('.letter')}"
    assert not (lost := window.lost_on_paper()), f"the printed letter lacks {lost}"


def known_number(stage):
    """While a clerk types the number of a registered card, the page leads to that card."""
    window = open_card(stage)
    document = offence(stage)
    fill(window, document)
    window.press("#register")
    shown = number(window)
    window = open_card(stage)
    window.type("#f-registration_no", document["registration_no"])
    window.keys(Keys.TAB)
    window.until("the page names the other card", lambda: shown in window.text("#f-registration_no-double-r"))


def report_forms(stage):
    """Each report form is a sheet in Kazakh and Russian that paper shows whole, and a workbook."""
    stage.wait_for_centre()
    window = stage.become("analyst")
    count, wrong = 0, []
    for language in ["kk", "ru"]:
        window.open(stage.address("forms", language=language))
        forms = window.script("return [...document.querySelectorAll('main td a')].map(one => one.href)")
        count += len(forms)
        for form in forms:
            window.open(form + "/sheet")
            if not window.all(".letter.form tbody td"):
                wrong.append(f"{form}: no sheet, but «{window.title}»")
            elif lost := window.lost_on_paper():
                wrong.append(f"{form}: paper lacks {lost}")
            if window.statuses([form + "/sheet?file=xlsx"]) != [200]:
                wrong.append(f"{form}: no workbook")
    assert count >= 2 * 26, f"only {count} sheets"
    assert not wrong, "\n".join(["", *wrong])
    return f"{count} sheets"
