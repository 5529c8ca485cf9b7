"""Job of an archive: the paper file of a terminated case comes in, is shelved, and is handed out."""

import json

from browser.cards import fill, number
from browser.stage import Stage, quoted
from nodes import TODAY

CASE, SHELF = "263900031099001", "4-12-07"


def scenario(stage: Stage) -> None:
    """A clerk takes a terminated case into the archive, finds it by case number and shelf, and hands it out."""
    decision = stage.example("CR-3") | {"doc_id": "case-file", "case_no": CASE, "decision": "TERM-R"}
    decision["per_person"] = [one | {"decision": "TERM-R"} for one in decision["per_person"]]
    stage.territory.register(json.dumps(decision) + "\n")
    terminated = next(one["provisional"] for one in stage.records("CR-3") if one["document"] == "case-file")
    example = stage.example("CR-4")
    counted = {name: example[name] for name in ["volumes", "sheets"]}

    with stage.job("registrar", clicks=7) as window:
        window.press('main .acts a[href$="/cards"]')
        window.press('.kinds a[href$="/CR-4"]')
        fill(window, counted | {"case_no": CASE, "decision_ref": terminated, "handed_on": str(TODAY)}
             | {name: example[name] for name in ["retain_months", "handed_by", "received_by"]})
        window.press("#register")
        link = f'a[href$="{quoted(number(window))}"]'
        window.press('main .acts a[href*="/proceedings/"]')
        window.press('.links a[href*="ACCEPTED"]')
        fill(window, counted | {"shelf": SHELF})
        window.press("#step .bar button.first")
        window.press('form[action$="/letter"] button')
        assert CASE in window.text(".letter"), f"no receipt for the body: {window.title}"

    with stage.job("registrar", clicks=5) as window:
        window.press('.nav a[href$="/proceedings"]')
        window.one('#proceeding option[value="CASEFILE"]').click()
        window.press("main .ask-line button")
        row = window.text(f"tr:has({link})")
        assert CASE in row and SHELF in row, f"the list says: {row}"
        window.press("main tr " + link)
        window.press('.links a[href*="ISSUED"]')
        issue = stage.example("CR-5")
        fill(window, counted | {"return_by": str(TODAY), "request_date": str(TODAY)}
             | {name: issue[name] for name in ["to_body", "request_no", "signed_by", "issue_ground"]})
        window.press("#step .bar button.first")
        assert window.text(".known[role=status]"), f"not handed out: {window.text('.notice')}"
