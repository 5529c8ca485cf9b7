"""Scenarios of the centre: a search for a person, the rights of all roles, and the figures of a form."""

import csv
import http.server
import io
import json
import re
import threading

from browser.places import CENTRE, TERRITORY, ask, person
from browser.stage import LANGUAGES
from nodes import NATIONAL


def find_person(stage):
    """A search for a person needs a basis, is journaled once, and leaves the IIN in no address and no log."""
    iin = person(stage)
    stage.wait_for_centre()
    window = stage.become("supervisor")
    looks = lambda: [one for one in stage.journal() if one["action"].startswith("person.")]
    before = len(looks())
    window.open(stage.address("persons"))
    window.type("#f-iin", iin)
    window.press("main .bar button")
    assert window.all("#f-basis-r") and not window.all(".answered"), "there is an answer without a basis"
    assert len(looks()) == before, "the refused search is in the journal"
    window.type("#f-basis", "75-1/2026")
    window.type("#f-purpose", "сот алдындағы тексеру")
    window.press("main .bar button")
    assert window.all(".answered"), f"no answer: {window.title} {window.text('.refusal')}"
    assert len(looks()) == before + 1, "the journal does not have exactly one line for the search"
    assert iin not in window.address
    window.leave(window.driver.refresh)
    assert window.all(".answered") and len(looks()) == before + 1, "a reload asks again"
    addresses = window.script("return [...document.querySelectorAll('[href], [action]')].map(one => one.outerHTML"
                              ".match(/(?:href|action)=\"([^\"]*)/)[1])")
    assert not [one for one in addresses if iin in one], "a link has the IIN in its address"
    # People also type an IIN where only numbers of records are searched.
    window.open(stage.address("records"))
    window.type("#find", iin)
    window.press("main .ask-line button")
    assert window.one("#find").get_attribute("value") == iin, "the typed text is lost"
    assert iin not in window.address
    for node in (stage.centre, stage.territory):
        with open(node.log) as log:
            assert iin not in log.read(), f"the log {node.log} has the IIN"


def wanted_first(stage):
    """On a telephone, the first screen says that a man is wanted and whom to call, also among 14 namesakes."""
    # Other scenarios register the IIN of the catalogue's examples under another name, which would make it doubtful.
    iin, surname, body = "850707304220", "Байғабылов", "Қостанай қаласының полиция басқармасы"
    known = {"surname": surname, "name": "Ерлан", "patronymic": "Серікұлы", "identity_kind": "EST", "sex": "M",
             "citizenship": "KZ", "birth_place": {"country": "KZ"}}
    man = known | {"iin": iin, "birth_date": "1985-07-07"}
    fathers = "Асқар Нұрлан Болат Дәулет Қайрат Марат Талғат Бақыт Жандос Олжас Тимур Әлихан Мұхтар".split()
    cards = [("CR-2", known | {"no_iin_reason": "UNKNOWN", "patronymic": father + "ұлы",
                               "birth_date": f"{1970 + place}-0{1 + place % 9}-{13 + place}"})
             for place, father in enumerate(fathers)]
    cards += [("AD-1", man)] * 9 + [("CR-2", man), ("WN-1", man)]
    examples = {kind: stage.example(kind) for kind in ("CR-2", "AD-1", "WN-1")}
    stage.territory.register("".join(
        json.dumps(examples[kind] | {"doc_id": f"wanted-{place}", "person": who}) + "\n"
        for place, (kind, who) in enumerate(cards)))
    stage.wait_for_centre()
    window = stage.become("requester")
    window.resize(360, 640)

    def first_screen(head):
        shown = window.script("""
            const lines = [...document.querySelectorAll('#wanted h1, #wanted ul li')];
            return lines.filter(one => one.getBoundingClientRect().bottom + scrollY <= innerHeight)
                .map(one => one.textContent)""")
        assert shown[:1] == [head], f"the first screen has {shown}"
        assert window.script("return document.documentElement.scrollWidth <= innerWidth"), "the page scrolls sideways"
        return " · ".join(shown)

    heads = {"kk": "ІЗДЕУДЕ: ҰСТАУ", "ru": "В РОЗЫСКЕ: ЗАДЕРЖАТЬ", "en": "WANTED: DETAIN"}
    for language in LANGUAGES:
        window.open(stage.address("persons", language=language))
        ask(iin=iin)(stage, window)
        line = first_screen(heads[language])
        assert len(line.split(" · ")) == len(window.all("#wanted h1, #wanted ul li")), f"only {line} is on the screen"
        assert all(part in line for part in ["10.03.2026", "CC-188", body, surname]), f"{language}: {line}"
        assert "esep " not in window.text("main"), "a requester is sent to a command"
    window.open(stage.address("persons", language="en"))
    window.script("document.querySelector('select[name=scope]').value = 'wanted'")
    ask(iin=iin)(stage, window)
    first_screen(heads["en"])
    assert not window.all("main a[href*='/records/']"), "the quick check shows other cards"
    window.open(stage.address("persons", language="en"))
    ask(surname=surname, name="Ерлан")(stage, window)
    assert "born 07.07.1985" in first_screen("PERHAPS WANTED")
    assert len(window.all("tbody .wanted")) == 1 and window.text("tbody tr:first-child .wanted") == heads["en"]
    window.press("tbody tr:first-child a")
    first_screen(heads["en"])
    window.open(stage.address("persons", language="en"))
    ask(surname=surname, name="Ерлан", birth="14.02.1971")(stage, window)
    first_screen("Not wanted")


def block_data(stage):
    """A data-protection officer blocks the data of a person and shows them again, without scripts."""
    stage.wait_for_centre()
    window = stage.become("dpo", has_scripts=False)
    window.open(stage.address("personal/new"))
    ask(iin=person(stage))(stage, window)
    window.one("#part-data-ground option[value='94-V/24/1/3']").click()
    window.type("#part-data-act", "12-p")
    window.type("#part-data-basis", "өтініш 12")
    window.press("main .take button")
    assert window.all(".remark.done"), f"not blocked: {window.title} {window.text('.refusal')}"
    window.open(stage.address("personal"))
    window.press("main tbody tr:first-child th a")
    assert not (lost := window.lost_on_paper()), f"the printed page lacks {lost}"
    window.one("#part-unblock summary").click()
    window.type("#part-unblock-act", "13-p")
    window.type("#part-unblock-basis", "өтініш 12")
    window.press("#part-unblock form button")
    assert not window.all("#part-unblock"), f"still blocked: {window.text('.refusal')}"


def rights():
    """Returns the roles that may use each operation, from the reference page."""
    with open("ops/docs/reference/http-api.md") as file:
        lines = file.read().split("| id | registrar |")[1].splitlines()
    roles = ["registrar", *NATIONAL]
    cells = [[cell.strip(" `") for cell in line.strip("|").split("|")] for line in lines if line.startswith("| `")]
    return {row[0]: {role for role, cell in zip(roles, row[1:]) if cell != "–"} for row in cells}


def roles(stage):
    """Each role opens exactly the pages of its rights, and a form of another site is refused."""
    allowed, wrong, count = rights(), [], 0
    for officer in ["registrar", *NATIONAL]:
        window = stage.become(officer)
        pages = TERRITORY if officer == "registrar" else CENTRE
        count += len(pages)
        for path, status in zip(pages, window.statuses([stage.address(path) for path in pages])):
            may_open = all(officer in allowed[operation] for operation in pages[path])
            if status != (200 if may_open else 403):
                wrong.append(f"{officer} {path}: {status}, but the role may {'' if may_open else 'not '}open it")
    window = stage.become("registrar")
    if foreign := foreign_form(stage, window):
        wrong.append(foreign)
    assert not wrong, "\n".join(["", *wrong])
    return f"{count} pages"


def foreign_form(stage, window):
    """Sends a form from a page of another origin. Returns what is wrong with the answer."""
    target = stage.address("cards/CR-1")

    class OtherSite(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            self.send_response(200)
            self.send_header("Content-Type", "text/html")
            self.end_headers()
            self.wfile.write(f'<form method="post" action="{target}"><button id="send">send</button></form>'.encode())

        def log_message(self, *_):
            pass

    before = len(stage.records())
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), OtherSite) as site:
        threading.Thread(target=site.serve_forever, daemon=True).start()
        window.open(f"http://127.0.0.1:{site.server_port}/")
        window.press("#send")
        status = window.script("return performance.getEntriesByType('navigation')[0].responseStatus")
        site.shutdown()
    if status != 403 or len(stage.records()) != before:
        return f"a form of another origin gets {status}"
    return None


def digits(text):
    """Returns a number that people read, such as «12 528»; nothing for a text without one."""
    found = re.fullmatch(r"[\d\s,\u00a0]+", text.strip())
    return int(re.sub(r"\D", "", text)) if found else None


def form_figures(stage):
    """Chart, map, table and files of a form show the same numbers in all languages, and it prints on two pages."""
    stage.wait_for_centre()
    window = stage.become("analyst")
    path = f"forms/1-M/{stage.month}"
    for language in LANGUAGES:
        window.open(stage.address(path, language=language))
        file = stage.address(path + ".csv", language=language)
        text = window.driver.execute_async_script(
            "fetch(arguments[0]).then(a => a.text()).then(arguments[1])", file)
        rows = list(csv.DictReader(io.StringIO(text)))
        chosen = rows[0]["indicator"]
        whole = {row["territory"]: int(row["value"]) for row in rows if row["indicator"] == chosen and not row["cut"]}
        shown = window.script("""
            const texts = selector => [...document.querySelectorAll(selector)].map(one => one.textContent);
            return {sums: texts('.sums dd.num'), total: texts('tfoot tr:first-child td'), chart: texts('svg text'),
                map: texts('svg circle title'),
                rows: [...document.querySelectorAll('tr[data-region]')].map(
                    one => [one.dataset.region, one.querySelector('td').textContent])}""")
        total = max(whole.values())
        assert digits(shown["sums"][0]) == total, f"{language}: {shown['sums']}, in the file {total}"
        assert digits(shown["total"][0]) == total, f"{language}: the table's total is {shown['total']}, not {total}"
        # Before December, the label of the last value begins with its year.
        labels = [digits(one.rsplit(":", 1)[-1]) for one in shown["chart"]]
        assert total in labels, f"{language}: the chart does not show {total}"
        for region, number in shown["rows"]:
            assert digits(number) == whole.get(region, 0), f"{language}: {region} {number}, not {whole.get(region)}"
        parts = {int(row["value"]) for row in rows if row["indicator"] == chosen and row["cut"]}
        strange = [one for one in shown["map"] if digits(one.rsplit(":", 1)[-1]) not in parts]
        assert shown["map"] and not strange, f"{language}: the map shows {strange or 'nothing'}"
    pages = len(re.findall(rb"/Type\s*/Page\b", window.printed()))
    assert pages <= 2, f"the form prints on {pages} pages"
    return f"{total} in {stage.month}, {pages} pages of paper"
