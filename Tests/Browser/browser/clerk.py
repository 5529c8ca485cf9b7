"""Scenarios of a clerk at a territory: cards, files, a cut line and the end of a session."""

import itertools
import json
import re

from browser.cards import Keys, fill, fill_by_keyboard, number
from browser.stage import quoted

numbers = itertools.count(1)


def offence(stage, **changes):
    """Returns an offence of the catalogue's example with numbers of its own."""
    case = f"2639000310{next(numbers):05}"
    return stage.example("CR-1") | {"case_no": case, "registration_no": case + "-1"} | changes


def open_card(stage, kind="CR-1", has_scripts=True, officer="registrar"):
    window = stage.become(officer, has_scripts)
    window.open(stage.address("cards/" + kind))
    return window


def provisional(stage, kind="CR-1"):
    return [one["provisional"] for one in stage.records(kind)]


def by_keyboard(stage):
    """A clerk registers a card in Kazakh by the keyboard alone."""
    window = open_card(stage)
    document = offence(stage)
    stops = fill_by_keyboard(window, document)
    window.leave(lambda: window.keys(Keys.ENTER))
    refused = window.text(".notice li")
    if refused:
        # A field that others make necessary can appear only now.
        fill_by_keyboard(window, document)
        window.leave(lambda: window.keys(Keys.ENTER))
    assert number(window) in provisional(stage), "the node does not list the number"
    return f"{stops} tab stops" + (f"; refused once: {refused}" if refused else "")


def without_scripts(stage):
    """Without JavaScript, a clerk types two articles, removes one and registers the card."""
    window = open_card(stage, has_scripts=False)
    document = offence(stage)
    document["articles"] = document["articles"] + [{"code": "CC-190", "part": "1"}]
    fill(window, document)
    assert window.all('[name="articles.1.code"]'), "the button has not added a second article"
    window.press('button[value="remove:articles.1"]')
    assert not window.all('[name="articles.1.code"]'), "the second article is still there"
    window.press("#register")
    shown = number(window)
    record = stage.command(stage.territory, "record", "show", shown)[0]
    assert len(record["fields"]["articles"]) == 1, record["fields"]["articles"]


def wrong_severity(stage):
    """A wrong severity is shown in the margin at once, and a button there takes the right one."""
    window = open_card(stage)
    marked, plain = window.script("""
        const one = document.querySelector('#f-severity input');
        return [true, false].map(isWrong => {
            one.closest('.row').classList.toggle('wrong', isWrong);
            return one.getBoundingClientRect().left;
        })""")
    assert marked == plain, "the mark of an error moves the buttons, so a click during the live check is lost"
    document = offence(stage)
    fill(window, document | {"severity": "GRAVE"})
    window.until("the live check shows the note", lambda: window.all("#f-severity .remark.warn"))
    take = f'button[value="take:severity:{document["severity"]}"]'
    window.script("""
        document.querySelector(arguments[0]).focus();
        document.getElementById('state').classList.add('outdated');
        document.querySelector('[data-check]').dispatchEvent(new Event('change'))""", take)
    window.until("another live check has answered", lambda: not window.all("#state.outdated"))
    assert window.script("return document.activeElement.matches(arguments[0])", take), "the live check took the focus"
    window.press(take)
    fill(window, {"victims_count": "many"})
    window.keys(Keys.TAB)  # The live check waits until the clerk leaves the field.
    window.until("the state at the buttons leads to an error", lambda: window.all('#state a[href="#f-victims_count"]'))
    window.press("#register")
    assert window.text(".index .stop") == "1", "the index does not count the error"
    window.one('.notice a[href="#f-victims_count"]').click()
    assert window.script(
        "const at = document.getElementById('f-victims_count').getBoundingClientRect();"
        "return at.top >= 0 && at.top < innerHeight"), "the link does not lead to the field"
    fill(window, {"victims_count": document["victims_count"]})
    window.press("#register")
    assert number(window) in provisional(stage)


def short_years(stage):
    """A two-digit year is written out up to the present one. A later one stays, and the node asks for four digits."""
    window = open_card(stage)
    year = window.script("return new Date().getFullYear()")

    def after_typing(text):
        window.type("#f-act_from", text)
        window.keys(Keys.TAB)
        return window.script("return document.getElementById('f-act_from').value")

    assert after_typing(f"5.1.{year % 100:02}") == f"05.01.{year}"
    assert after_typing("05011985") == "05.01.1985"
    coming = f"05.01.{(year + 1) % 100:02}"
    assert after_typing(coming) == coming, "the page has chosen a century"
    window.until("the live check asks for the year", lambda: window.all("#f-act_from-r .remark.bad"))


def left_card(stage):
    """A refused card and what was typed since stay after a reload, in another language, after Back and on the desk."""
    window = open_card(stage)
    document = offence(stage)
    fill(window, document | {"act_from": "31.02.2026"})
    window.press("#register")
    value = lambda name: window.one(f"#f-{name}").get_attribute("value")
    remark = window.text("#f-act_from-r")
    assert remark, "the day has no remark"
    window.leave(window.driver.refresh)
    assert window.text("#f-act_from-r") == remark and value("registration_no") == document["registration_no"]
    window.type("#f-victims_count", "7")
    window.press('.langs a[lang="ru"]')
    assert value("registration_no") == document["registration_no"] and value("victims_count") == "7"
    assert window.text("#f-act_from-r") not in ("", remark), "the remark is not in Russian"
    window.press(".brand")
    window.driver.back()
    window.until("Back leads to the card", lambda: window.all("#f-victims_count"))
    assert value("victims_count") == "7", "Back shows an empty form"
    form = re.search(r"form=[a-z-]+", window.driver.current_url).group()
    window.open(stage.address())
    window.press(f'main a[href$="{form}"]')
    assert value("victims_count") == "7", "the desk leads to an empty form"
    window.open(stage.address())
    window.press(f'tr:has(a[href$="{form}"]) button')
    assert not window.all(f'main a[href$="{form}"]'), "the deleted form is still on the desk"


def left_correction(stage):
    """What a clerk has typed into a correction stays in another language and on the desk."""
    window = stage.become("registrar")
    stage.territory.register(stage.cluster.generate("KZ-39", 1, seed=13, kind="CR-1"))
    window.open(stage.address("records/" + quoted(provisional(stage)[0]) + "/correct"))
    value = lambda: window.one("#f-victims_count").get_attribute("value")
    window.type("#f-victims_count", "7")
    window.press('.langs a[lang="ru"]')
    assert value() == "7", "the page in Russian shows the value of the record"
    window.open(stage.address())
    window.press('main a[href$="/correct"]')
    assert value() == "7", "the desk leads to the value of the record"


def twice(stage):
    """A double click and a reload on a slow line register one card with one number."""
    window = open_card(stage)
    fill(window, offence(stage))
    before = provisional(stage)
    window.command("Network.enable")
    # 64 kbit/s with 300 ms, as in a village.
    window.command("Network.emulateNetworkConditions", offline=False, latency=300, downloadThroughput=8000,
                   uploadThroughput=8000)
    try:
        window.leave(lambda: window.script(
            "const one = document.getElementById('register'); one.click(); setTimeout(() => one.click(), 120)"))
        shown = window.until("the number is shown", lambda: window.text(".number > span"))
        window.leave(window.driver.refresh)
        assert number(window) == shown, "a reload shows another number"
    finally:
        window.command("Network.emulateNetworkConditions", offline=False, latency=0, downloadThroughput=-1,
                       uploadThroughput=-1)
    new = set(provisional(stage)) - set(before)
    assert new == {shown}, f"registered: {new}, shown: {shown}"


def import_file(stage):
    """Of a file with 1,000 rows, 963 are registered, and one of the 37 others is corrected on the page."""
    documents = [json.loads(line) for line in stage.cluster.generate("KZ-39", 1000, seed=11, kind="CR-1").splitlines()]
    for document in documents[::27][:37]:
        document["severity"] = "HUGE"
    path = f"{stage.folder}/cards.ndjson"
    with open(path, "w") as file:
        file.writelines(json.dumps(document, ensure_ascii=False) + "\n" for document in documents)
    before = len(provisional(stage))

    window = stage.become("registrar")
    seen = load(stage, window, path)
    assert seen[-1][0] == 963 and seen[-1][-1] == 37, f"registered, repeated, refused: {seen[-1]}"
    assert len(provisional(stage)) == before + 963
    right = window.text('#repair select[name="severity"]') or window.all('#repair [name="severity"]')
    assert right, "the form for the first refused row has no severity"
    repair(window)
    assert len(provisional(stage)) == before + 964
    again = load(stage, window, path)
    assert len(provisional(stage)) == before + 964, f"loaded again: {again[-1]}"
    return f"{len(seen)} states of the progress seen; loaded again: {again[-1]}"


def load(stage, window, path, language="kk"):
    """Loads a file. Returns the sums that the page showed until the end."""
    window.open(stage.address("import", language=language))
    window.one("#file").send_keys(path)
    window.press('button[value="import"]')
    seen = []

    def is_done():
        sums = [int("".join(filter(str.isdigit, text)) or 0) for text in window.script(
            "return [...document.querySelectorAll('#progress .sums dd:not(.by)')].map(one => one.textContent)")]
        if sums and (not seen or seen[-1] != sums):
            seen.append(sums)
        return sums and not window.all("#progress[data-wait]")

    window.until("the import ends", is_done, 120)
    is_done()
    return seen


def repair(window):
    """Tries the severities for the refused row until the node takes one, as the remark asks for."""
    row = window.one('#repair input[name="row~place"], input[name="row~place"]').get_attribute("value")
    for value in ["MISD", "MINOR", "MEDIUM", "GRAVE", "ESPGRAVE"]:
        fill(window, {"severity": value})
        window.press('#repair .bar button[value="repair"]')
        present = window.all('input[name="row~place"]')
        if not present or present[0].get_attribute("value") != row:
            return
    raise AssertionError("no severity is accepted for the refused row")


def cut_line(stage):
    """While the centre is stopped, a clerk registers. Afterwards the confirmed number appears."""
    window = stage.become("registrar")
    stage.wait_for_centre()
    stage.centre.stop()

    def strip():
        window.open(stage.address())
        return window.text(".line")

    try:
        window.until("the strip says that there is no line", strip, 60)
        window.open(stage.address("cards/CR-1"))
        fill(window, offence(stage))
        window.press("#register")
        shown = number(window)
        text = strip()
        assert re.search(r": [1-9]\d*\.", text), f"the strip does not count the card: {text}"
    finally:
        stage.centre.start()
    window.until("the strip goes", lambda: not strip(), 90)
    confirmed = window.until("the record has its confirmed number", lambda: next(
        (one["number"] for one in stage.records("CR-1") if one["provisional"] == shown), None), 60)
    window.open(stage.address("records/" + quoted(shown)))
    assert confirmed in window.text("main"), f"the page does not show {confirmed}"
    return text


def ended_session(stage):
    """A card that is sent after the session's end is registered once the same officer signs in, and no other."""
    window = open_card(stage)
    document = offence(stage)
    fill(window, document)
    before = provisional(stage)
    cookies = window.driver.get_cookies()
    own = window.driver.current_window_handle
    window.driver.switch_to.new_window("tab")
    window.open(stage.address("help"))
    window.press(".me button")
    window.driver.close()
    window.driver.switch_to.window(own)
    # At an idle end the browser still has the cookie.
    for cookie in cookies:
        window.driver.add_cookie(cookie)
    stage.cookies.pop("registrar", None)

    window.press("#register")
    assert window.all('input[name="kept"]'), f"the form is not kept: {window.title}"
    stage.sign_in(window, "registrar-2")
    assert provisional(stage) == before, "another officer has registered the card"
    assert window.all('input[name="kept"]'), f"the form is lost after another officer: {window.title}"
    stage.sign_in(window, "registrar")
    shown = number(window)
    assert set(provisional(stage)) - set(before) == {shown}
    record = stage.command(stage.territory, "record", "show", shown)[0]
    assert record["fields"]["case_no"] == document["case_no"], "the card has another case number"


def paper(stage):
    """A printed card has all that was typed. Records of a card and of an inspection act are whole, also as papers."""
    window = open_card(stage)
    fill(window, offence(stage))
    assert not (lost := window.lost_on_paper()), f"the printed card lacks {lost}"
    stage.territory.register(stage.cluster.generate("KZ-39", 5, seed=12, kind="IN-1"))
    for kind in ["CR-1", "IN-1"]:
        path = "records/" + quoted(provisional(stage, kind)[0])
        window.open(stage.address(path))
        values = window.script(
            "return [...document.querySelectorAll('.sheet .value')].flatMap(one => one.innerText.split('\\n'))")
        assert values, f"the page shows no values: {window.title}"
        assert not (lost := window.lost_on_paper()), f"the printed record of {kind} lacks {lost}"
        window.open(stage.address(path + "/paper"))
        text = " ".join(window.text(".letter").split())
        # The random id of a typed card is not signed.
        values = [one for one in values if not one.startswith("page-")]
        lost = [one for one in values if " ".join(one.split()) not in text] or window.lost_on_paper()
        assert not lost, f"the paper of {kind} lacks {lost}"


def all_kinds(stage):
    """Each card kind that a clerk is offered has a page on which the catalogue's example is typed in and registered."""
    window = stage.become("registrar")
    window.open(stage.address("cards"))
    kinds = window.script(
        "return [...document.querySelectorAll('.kinds li > a')].map(one => one.href.split('/').pop())")
    assert len(kinds) >= 33, f"{len(kinds)} kinds"
    references = {}
    # Cards that others refer to come first.
    order = sorted(kinds, key=lambda kind: (kind[:2] == "IN", kind))
    wrong = [text for kind in order if (text := refusal(stage, window, kind, references))]
    assert not wrong, "\n".join([f"{len(wrong)} of {len(kinds)} are not registered", *wrong])
    return f"{len(kinds)} kinds"


def refusal(stage, window, kind, references):
    """Registers the example of a card kind. Returns why that is refused; nothing if it is registered."""
    document = stage.example(kind)
    if kind == "CR-3":
        # The example of a case for the archive refers to this decision, and only ended cases go there.
        for part in [document, *document["per_person"]]:
            part["decision"] = "TERM-R"
    window.open(stage.address("cards/" + kind))
    left = fill(window, document, references)
    window.press("#register")
    if shown := window.text(".number > span"):
        references[document["doc_id"].split("-")[0]] = shown
        return None
    return f"{kind}: {window.text('.notice')[:300] or window.title}; not typed: {', '.join(left)}"
