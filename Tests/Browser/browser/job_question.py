"""Job of a duty officer: is the man at the desk wanted?"""

from browser.consent import namesakes
from browser.places import ask
from browser.stage import Stage

SURNAME, NAME, IIN = "Жарылқасынов", "Мейірбек", "910923305118"


def scenario(stage: Stage) -> None:
    """From the desk, a duty officer reads in the heading whether a man is wanted, and asks about the next one."""
    namesakes(stage, f"{SURNAME} {NAME}", IIN)
    with stage.job("requester", clicks=2) as window:
        window.press('main .acts a[href$="/persons"]')
        ask(surname=SURNAME, name=NAME, patronymic="Болатұлы", birth="23.09.1991")(stage, window)
        assert window.title.startswith("ІЗДЕУДЕ"), f"the heading is «{window.title}»"
        assert SURNAME not in window.driver.title, "the history of the browser has the name"
    # The reasons of the first question stay.
    window.press('main .known a[href*="before="]')
    window.type("#f-iin", IIN)
    window.press("main .bar button")
    assert window.all("#wanted.perhaps h1"), f"about his namesake, the heading is «{window.title}»"
