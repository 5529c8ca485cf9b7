"""Centre and territory with training accounts, and the browser in which the officers sign in."""

import contextlib
import itertools
import json
import shutil
import time
import urllib.parse
from collections.abc import Iterator

from browser.window import Window
from nodes import TODAY, Cluster, one_time_code, wait_until

PLACE = "KZ-39"
LANGUAGES = ["kk", "ru", "en"]
# The login of an officer of the centre is the role.
NAMES = {
    "registrar": "Сейтқали Б.",
    "registrar-2": "Серікова А.",
    "supervisor": "Оспанова Г.",
    "supervisor-2": "Нұрланов Е.",
    "analyst": "Жүнісов А.",
    "requester": "Қасымова М.",
    "dpo": "Омарова С.",
    "auditor": "Ибраев Т.",
    "operator": "Ахметов Д.",
}


class Stage:
    def __init__(self, esep, folder, cards=400):
        self.folder = folder
        self.cluster = Cluster(esep, folder)
        self.centre = self.cluster.start_centre()
        self.territory = self.cluster.start_territory(self.centre, PLACE, "kz-39-1")
        # Officers of the territory are made first: their accounts arrive there while the cards are registered.
        self.accounts = {login: self.add(login, "registrar", PLACE) for login in ["registrar", "registrar-2"]}
        self.documents = self.cluster.generate(PLACE, cards, seed=7, days=75)
        self.territory.register(self.documents)
        last = {"login": "registrar-2", "password": self.accounts["registrar-2"]["password"]}
        wait_until("the territory has the passwords", lambda: self.territory.ask("POST", "/v1/sign-in", last)[0] == 201)
        self.cookies, self.windows, self.periods = {}, {}, {}
        self.seeds = itertools.count(100)
        self.officer = self.current = None
        # Clicks of the jobs in the present scenario, such as "registrar 5".
        self.jobs: list[str] = []
        self.month = str(TODAY)[:7]

    def add(self, login, role, territory=None):
        return self.cluster.add_officer(self.centre, login, role, territory, NAMES[login])

    def close(self):
        for window in self.windows.values():
            window.close()
        self.cluster.stop()

    @staticmethod
    def remove(folder):
        shutil.rmtree(folder, ignore_errors=True)

    # Browser

    def window(self, has_scripts=True):
        if has_scripts not in self.windows:
            self.windows[has_scripts] = Window(self.folder, has_scripts)
        self.current = self.windows[has_scripts]
        return self.current

    def node(self, officer):
        return self.territory if officer.startswith("registrar") else self.centre

    def address(self, path="", officer=None, language="kk"):
        return f"{self.node(officer or self.officer).url}/{language}/{path}"

    def become(self, officer, has_scripts=True):
        """Returns a window in which the officer has signed in. The session of an earlier sign-in is used again."""
        window = self.window(has_scripts)
        window.resize(1280)
        self.officer = officer
        window.open(self.address("help"))
        window.driver.delete_all_cookies()
        for cookie in self.cookies.get(officer, []):
            window.driver.add_cookie(cookie)
        window.open(self.address("help"))
        if window.all("#password"):
            self.sign_in(window, officer)
            self.cookies[officer] = window.driver.get_cookies()
        return window

    @contextlib.contextmanager
    def job(self, officer: str | None, clicks: int, start: str | None = None) -> Iterator[Window]:
        """Begins at an officer's desk, and demands that the block takes exactly so many clicks on links and buttons.

        Answers in fields are no clicks. Without an officer, a visitor begins at the address `start`.
        """
        window = self.become(officer) if officer else self.window()
        if not officer:
            window.driver.delete_all_cookies()
            self.officer = None
        window.open(start or self.address())
        window.clicks = made = []
        try:
            yield window
        finally:
            window.clicks = None
        assert len(made) == clicks, f"the job takes {len(made)} clicks, not {clicks}: {' > '.join(made)}"
        self.jobs.append(f"{officer or 'visitor'} {clicks}")

    def sign_in(self, window, officer):
        """Fills in the sign-in form of the present page, and sends it."""
        # Each new account costs seconds of scrypt, so only those that are needed are made.
        if officer not in self.accounts:
            self.accounts[officer] = self.add(officer, officer.removesuffix("-2"))
        account = self.accounts[officer]
        window.type("#login", account["officer"]["login"])
        window.type("#password", account["password"])
        if account["one_time_secret"]:
            # A code is accepted once, so a second sign-in waits for the next one.
            wait_until("there is a new one-time code", lambda: self.periods.get(officer) != int(time.time()) // 30)
            self.periods[officer] = int(time.time()) // 30
            window.type("#code", one_time_code(account["one_time_secret"]))
        window.press("main form button.first")

    # Records

    def command(self, node, *arguments):
        """Runs a command that prints JSON, one object a line."""
        lines = self.cluster.run(*arguments, "--data", node.directory, "--json").splitlines()
        return [json.loads(line) for line in lines if line]

    def records(self, kind=None, node=None):
        """Returns all records as `GET /v1/records` lists them."""
        return self.command(node or self.territory, "record", "list", *(["--kind", kind] if kind else []))

    def journal(self):
        return self.command(self.centre, "journal", "show", "--limit", "1000")[0]

    def backlog(self):
        return json.loads(self.cluster.run("cluster", "status", "--data", self.territory.directory, "--json"))[
            "log"]["backlog"]

    def wait_for_centre(self):
        wait_until("the centre has received all entries", lambda: self.backlog() == 0, 120)

    def example(self, kind):
        """Returns the example of the catalogue for a card kind."""
        return self.territory.ask("GET", f"/v1/catalogue/{kind}/example")[1]

    def file_acts(self):
        """Registers new inspection acts. Returns the numbers of one that waits, and of one that was refused."""
        acts = lambda: [one["provisional"] for one in self.records("IN-1")]
        before = set(acts())
        cards = map(json.loads, self.cluster.generate(PLACE, 4, seed=next(self.seeds), kind="IN-1").splitlines())
        # Generated acts state a decision, and the scenarios need acts in the state FILED.
        decided = ("regist", "refusal", "delivered_at", "receipt_mark")
        self.territory.register("".join(
            json.dumps({name: value for name, value in card.items() if not name.startswith(decided)}) + "\n"
            for card in cards))
        waits, refused, *_ = [one for one in acts() if one not in before]
        self.cluster.run("desk", "take", refused, "decision=REFUSED", "reasons=IA-03", "norm_kk=94-V", "norm_ru=94-V",
                         "--kind", "IN-5", "--data", self.territory.directory)
        return waits, refused

    def disagree(self):
        """Lets both sides correct the same field without knowing of each other. Returns the record's number."""
        number = next(one["provisional"] for one in self.records("CR-1"))
        self.wait_for_centre()
        correct = ["record", "correct", number, "--reason", "ERR", "--data"]
        self.territory.stop()
        self.cluster.run(*correct, self.centre.directory, "--set", "victims_count=5")
        self.centre.stop()
        self.territory.start()
        self.cluster.run(*correct, self.territory.directory, "--set", "victims_count=3")
        self.centre.start()
        self.wait_for_centre()
        # Sessions live in the memory of the nodes, and both have restarted.
        self.officer = None
        return number


def quoted(number):
    return urllib.parse.quote(number, safe="/")
