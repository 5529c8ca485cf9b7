"""Cards and requests for scenarios about two officers."""

import json
import pathlib

from browser.stage import Stage
from nodes import TODAY

COMPARE = 'form[action$="/conflicts/compare"] button'


def namesakes(stage: Stage, name: str, iin: str) -> None:
    """Registers a suspect, and a search for a man without a number who has his name and birth date."""
    surname, first = name.split()
    known = {"surname": surname, "name": first, "identity_kind": "EST", "sex": "M", "citizenship": "KZ",
             "birth_date": f"19{iin[:2]}-{iin[2:4]}-{iin[4:6]}", "birth_place": {"country": "KZ"}}
    cards = [("CR-2", known | {"patronymic": "Серікұлы", "iin": iin}),
             ("WN-1", known | {"patronymic": "Болатұлы", "no_iin_reason": "UNKNOWN"})]
    documents = [stage.example(kind) | {"doc_id": f"namesake-{iin[:2]}-{place}", "person": who,
                                        "case_no": f"26390003108{iin[:3]}{place}"}
                 for place, (kind, who) in enumerate(cards)]
    outcome = stage.territory.register("".join(json.dumps(one) + "\n" for one in documents))
    assert not outcome["rejected"], f"the cards are refused: {outcome}"
    stage.wait_for_centre()


def two_supervisors(stage: Stage) -> None:
    """The first supervisor decides alone until there is a second one."""
    for officer in ["supervisor", "supervisor-2"]:
        stage.become(officer)


def ask_link(stage: Stage, name: str, iin: str) -> str:
    """Lets the second supervisor ask to link two namesakes. Returns the number of the request."""
    namesakes(stage, name, iin)
    two_supervisors(stage)
    window = stage.window()
    window.open(stage.address("persons"))
    for field, text in {"iin": iin, "basis": "75-1/2026", "purpose": "тексеру"}.items():
        window.type(f"#f-{field}", text)
    window.press("main .bar button")
    window.press(COMPARE)
    window.one('input[value="link"]').click()
    window.type('details input[name="basis"]', "75-45/2026")
    window.press("main details button.first")
    return str(window.address).rsplit("/", 1)[1]


def ask_edition(stage: Stage) -> str:
    """Lets the second supervisor ask for an edition with a storage term. Returns the number of the request."""
    two_supervisors(stage)
    path = pathlib.Path(stage.folder, "storage_terms.json")
    path.write_text(json.dumps({"terms": [{"kind": "CR-4", "law": "Order 7", "after": "handed_on", "years": 5}]}))
    window = stage.window()
    window.open(stage.address("help/editions"))
    window.one("#f-files").send_keys(str(path))
    for name, text in {"from": f"{TODAY:%d.%m.%Y}", "act": "7-o", "basis": "75-7/2026"}.items():
        window.type(f"#f-{name}", text)
    window.press("main .bar button")
    assert "storage_terms.json" in window.text("main tbody"), f"no change is shown: {window.text('main')}"
    return str(window.address).rsplit("/", 1)[1]
