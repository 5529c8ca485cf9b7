"""Job of two supervisors: a suspect is perhaps a wanted man, and both must see why."""

from browser.consent import COMPARE, namesakes, two_supervisors
from browser.places import ask
from browser.stage import Stage

NAME, IIN = "Тоқтамысов Дархан", "790411305117"


def scenario(stage: Stage) -> None:
    """From their desks, two supervisors see the same two persons side by side, and decide that they are one."""
    namesakes(stage, NAME, IIN)
    two_supervisors(stage)

    with stage.job("supervisor", clicks=4) as window:
        line = 'main tr a[href$="/conflicts"]'
        window.reload_until(line)
        window.press(line)
        ask()(stage, window)
        place = next(place for place, row in enumerate(window.all("main tbody tr")) if IIN in row.text)
        row = f"main tbody tr:nth-child({place + 1}) "
        assert window.all(row + ".wanted"), "the list does not say that one of them is wanted"
        window.press(row + COMPARE)
        seen = window.text("main table")
        assert all(text in seen for text in [IIN, "Серікұлы", "Болатұлы"]), f"the comparison is: {seen}"
        window.one('input[value="link"]').click()
        window.type('details input[name="basis"]', "75-45/2026")
        window.press("main details button.first")
        assert window.title.startswith("Екінші қызметкерді күтуде"), f"the first officer reads «{window.title}»"
        assert not window.all('button[value="approve"]'), "an officer can agree to the own request"
        number = window.address.rsplit("/", 1)[1]

    with stage.job("supervisor-2", clicks=2) as window:
        window.press(f'#requests a[href$="/approvals/{number}"]')
        assert window.text("main table") == seen, f"the second officer sees: {window.text('main')}"
        looks = [one for one in stage.journal()
                 if one["action"] == "person.conflicts" and one["officer"] == "officer:supervisor-2"
                 and one["basis"].endswith(f"№ {number}")]
        assert [len(one["subjects"]) for one in looks] == [2], f"the journal has {looks}"
        window.press('button[value="approve"]')
        assert window.title == "Орындалды" and not window.all(".remark.warn"), f"the result: {window.text('main')}"

    window.open(stage.address("persons"))
    ask(iin=IIN)(stage, window)
    assert window.title.startswith("ІЗДЕУДЕ"), f"after the decision, the man's page says «{window.title}»"
