"""All pages with the officer who uses them, for scenarios that look at each page."""

import json

from browser.cards import fill
from browser.clerk import load, offence
from browser.consent import COMPARE, ask_edition, ask_link
from browser.stage import quoted

# Path, and the operations of `/v1` that the page needs. `ops/docs/reference/http-api.md` has the rights of each role.
TERRITORY = {
    "cards": ["openProceeding"],
    "cards/CR-1": ["submitDocuments"],
    "cards/CR-1/zero": ["submitDocuments"],
    "backlog": ["listUnsent"],
    "searches": ["listLimitations"],
    "applicants": ["listApplicants"],
    "import": ["submitDocuments"],
    "records": ["listRecords"],
    "findings?of=discrepancies": ["listFindings", "listDiscrepancies"],
    "findings": ["listFindings"],
    "held": ["listHeld"],
    "due": ["listDueReports"],
    "senders": ["listSenders"],
    "forms": ["listReports"],
    "password": ["resetOwnPassword"],
}
CENTRE = {
    "cards": ["openProceeding"],
    "cards/CR-1": ["submitDocuments"],
    "records": ["listRecords"],
    "records/transfer": ["transferRecords"],
    "records/join": ["joinRecords", "showRecord"],
    "findings?of=discrepancies": ["listFindings", "listDiscrepancies"],
    "findings": ["listFindings"],
    "held": ["listHeld"],
    "persons": ["findPersons", "checkWanted"],
    "persons/list": ["checkWantedList"],
    "plates": ["findPlate"],
    "searches": ["listLimitations"],
    "applicants": ["listApplicants"],
    "accounts": ["countAccounts"],
    "conflicts": ["listConflicts", "listCandidates"],
    "conflicts/compare": ["listConflicts", "showRecord"],
    "disclose": ["disclosePerson"],
    "certificate": ["certifyPerson"],
    "standings": ["listStandings", "decideStanding"],
    "personal": ["listPersonal"],
    "personal/new": ["planPersonal"],
    "personal/expired": ["listExpired"],
    "published": ["listPublished"],
    "outbox": ["listOutbox"],
    "senders": ["listSenders"],
    "resources": ["listResources", "connectResource"],
    "officers": ["listOfficers"],
    "journal": ["showJournal"],
    "journal/proofs": ["listHeads", "proveEntry"],
    "journal/evidence": ["showConfig", "listOfficers", "listRecords", "showJournal"],
    "forms": ["runReport"],
    "query?kind=CR-1&by1=territory&by2=month": ["runQuery"],
    "query/cards": ["listQueryCards"],
    "due": ["listDueReports"],
    "collections": ["listCollections"],
    "cluster": ["showStatus", "showNode"],
    "cluster/members": ["listMembers", "checkCluster"],
    "cluster/settings": ["showConfig"],
    "cluster/KZ-39/close": ["changeBody"],
    "password": ["resetOwnPassword"],
    "help": [],
    "help/rules": [],
    "help/editions": ["listEditions", "showEdition"],
    "help/V202": [],
}


class Place:
    """Page to look at: its officer, its address, and what is done there before."""

    def __init__(self, name, officer, path, prepare=None):
        self.name, self.officer, self.path, self.prepare = name, officer, path, prepare

    def open(self, stage, language="kk"):
        window = stage.become(self.officer) if stage.officer != self.officer else stage.window()
        window.open(stage.address(self.path, language=language))
        if self.prepare:
            self.prepare(stage, window)
        return window


def give_reasons(stage, window):
    """Fills in why records are read, if the page asks for it."""
    if window.all("#reading-basis") and not window.all("#reasons"):
        window.type("#reading-basis", "75-1/2026")
        window.type("#reading-purpose", "тексеру")
        window.press('button[value="reading"]')


def wrong_card(stage, window):
    fill(window, stage.example("CR-1") | {"severity": "GRAVE", "act_from": "31.02.2026"})
    window.press('.bar button[value="check"]')


def register(stage, window):
    fill(window, offence(stage))
    window.press("#register")


def refused_file(stage, window):
    """Loads a file with a card that no node takes, so the page shows the form to correct it."""
    document = offence(stage, severity="HUGE")
    path = f"{stage.folder}/refused.ndjson"
    with open(path, "w") as file:
        file.write(json.dumps(document | {"doc_id": document["case_no"]}, ensure_ascii=False) + "\n")
    load(stage, window, path, window.script("return document.documentElement.lang"))


def ask(**fields):
    """Returns a function that fills in the form of a query, gives reasons and sends it."""

    def prepare(stage, window):
        for name, text in fields.items():
            window.type(f"#f-{name}", text)
        for name, text in [("basis", "75-1/2026"), ("purpose", "тексеру")]:
            if window.all(f"#f-{name}"):
                window.type(f"#f-{name}", text)
        window.press("main .bar button")

    return prepare


def account_entry(stage, window):
    """Opens the first entry of the account that the page lists."""
    ask()(stage, window)
    site = window.address.split("/accounts/")[0]
    window.open(f"{site}/accounts/{quoted(window.text('summary.num'))}")
    ask()(stage, window)


def first_pair(stage, window):
    """Opens the comparison of the first persons in the list."""
    ask()(stage, window)
    window.press(COMPARE)


def person(stage):
    """Returns the IIN of a person with a registered card."""
    people = (json.loads(line).get("person") or {} for line in stage.documents.splitlines())
    return next(one["iin"] for one in people if one.get("iin"))


def ended_quarter(month):
    """Returns the last quarter that ended before a month such as `2026-11`."""
    year, quarter = int(month[:4]), (int(month[5:]) - 1) // 3
    return f"{year}-Q{quarter}" if quarter else f"{year - 1}-Q4"


def all_places(stage):
    """Returns every page of the site, with data on it."""
    act, refused = map(quoted, stage.file_acts())
    disputed = quoted(stage.disagree())
    link, edition = ask_link(stage, "Мұқанәлиев Ғабит", "660130305113"), ask_edition(stage)
    first, second = [one["provisional"] for one in stage.records("CR-1")][:2]
    month = stage.month
    return [
        Place("desk", "registrar", ""),
        Place("cards", "registrar", "cards"),
        Place("cards-found", "registrar", "cards?find=archive"),
        Place("cards-dpo", "dpo", "cards"),
        Place("card-short", "dpo", "cards/BR-1"),
        Place("card", "registrar", "cards/CR-1"),
        Place("card-wrong", "registrar", "cards/CR-1", wrong_card),
        Place("card-person", "registrar", "cards/CR-2"),
        Place("registered", "registrar", "cards/CR-1", register),
        Place("zero", "registrar", "cards/CR-1/zero"),
        Place("import", "registrar", "import"),
        Place("import-refused", "registrar", "import", refused_file),
        Place("records", "registrar", "records"),
        Place("backlog", "registrar", "backlog"),
        Place("searches", "registrar", "searches"),
        Place("applicants", "registrar", "applicants"),
        Place("record", "registrar", "records/" + disputed),
        Place("record-paper", "registrar", f"records/{disputed}/paper"),
        Place("correct", "registrar", f"records/{disputed}/correct"),
        Place("cancel", "registrar", f"records/{disputed}/cancel"),
        Place("restore", "registrar", f"records/{disputed}/restore"),
        Place("discrepancies", "registrar", "findings?of=discrepancies"),
        Place("discrepancy", "registrar", f"discrepancies/{disputed}?field=victims_count"),
        Place("findings", "registrar", "findings"),
        Place("findings-missing", "registrar", "findings?of=missing"),
        Place("check", "registrar", "check"),
        Place("due-territory", "registrar", "due"),
        Place("sample", "supervisor", f"punctuality/sample?sender=POL-KZ-39&period={month}"),
        Place("form-territory", "registrar", f"forms/1-M/{month}"),
        Place("proceedings", "registrar", "proceedings"),
        Place("proceeding", "registrar", f"proceedings/{act}"),
        Place("step", "registrar", f"proceedings/{act}?step=IN-5:REFUSED:decision"),
        Place("letter", "registrar", f"proceedings/{refused}/letter", ask()),
        Place("release", "registrar", f"proceedings/{refused}/answer"),
        Place("desk-nation", "supervisor", ""),
        Place("desk-analyst", "analyst", ""),
        Place("desk-requester", "requester", ""),
        Place("desk-dpo", "dpo", ""),
        Place("desk-auditor", "auditor", ""),
        Place("desk-operator", "operator", ""),
        Place("persons", "supervisor", "persons"),
        Place("query", "supervisor", "query?kind=CR-1&by1=territory&by2=month&date=event_date&rate=true"),
        Place("query-cards", "supervisor", "query/cards?kind=CR-1", give_reasons),
        Place("person-list", "supervisor", "persons/list"),
        Place("plate", "supervisor", "plates", ask(plate="777ABC10")),
        Place("person", "supervisor", "persons", ask(iin=person(stage))),
        Place("wanted", "requester", "persons", ask(surname="Мұқанәлиев", name="Ғабит")),
        Place("accounts", "supervisor", "accounts"),
        Place("account", "supervisor", "accounts/3", ask()),
        Place("account-entry", "supervisor", "accounts/3", account_entry),
        Place("accounts-changed", "supervisor", "accounts/changed", ask()),
        Place("conflicts", "supervisor", "conflicts", ask()),
        Place("compare-persons", "supervisor", "conflicts", first_pair),
        Place("compare", "supervisor", "conflicts/compare", ask(first=first, second=second)),
        Place("personal", "supervisor", "personal"),
        Place("personal-new", "supervisor", "personal/new", ask(iin=person(stage))),
        Place("expired", "dpo", "personal/expired", ask()),
        Place("published", "supervisor", "published"),
        Place("outbox", "dpo", "outbox"),
        Place("senders", "supervisor", "senders"),
        Place("resources", "supervisor", "resources"),
        Place("officers", "dpo", "officers"),
        Place("officers-change", "operator", "officers"),
        Place("password", "registrar", "password"),
        Place("answer-sheet", "supervisor", "disclose", ask(iin=person(stage))),
        Place("certificate", "supervisor", "certificate"),
        Place("standings", "supervisor", "standings", give_reasons),
        Place("request-link", "supervisor", "approvals/" + link),
        Place("request-edition", "supervisor", "approvals/" + edition),
        Place("proceedings-nation", "supervisor", "proceedings"),
        Place("proceeding-nation", "supervisor", f"proceedings/{refused}", give_reasons),
        Place("held", "supervisor", "held", give_reasons),
        Place("record-nation", "supervisor", "records/" + disputed, give_reasons),
        Place("transfer", "supervisor", "records/transfer"),
        Place("join", "supervisor", "records/join"),
        Place("forms", "analyst", "forms"),
        Place("form", "analyst", f"forms/1-M/{month}"),
        Place("form-sheet", "analyst", f"forms/1-M/{month}/sheet"),
        Place("form-section", "analyst", f"forms/1-M/{month}/sheet?section=1"),
        Place("form-place", "supervisor", f"forms/1-M/{month}/place"),
        Place("trend", "analyst", f"forms/1-M/{month}?years=10"),
        Place("due", "analyst", "due"),
        Place("collections", "analyst", "collections"),
        Place("collection", "analyst", f"collections/CRIME/{ended_quarter(month)}"),
        Place("journal", "auditor", "journal", ask()),
        Place("proofs", "auditor", "journal/proofs"),
        Place("evidence", "auditor", "journal/evidence", ask()),
        Place("cluster", "operator", "cluster"),
        Place("members", "operator", "cluster/members"),
        Place("settings", "operator", "cluster/settings"),
        Place("cluster-territory", "operator", "cluster/KZ-39"),
        Place("close", "operator", "cluster/KZ-39/close"),
        Place("help", "operator", "help"),
        Place("rules", "operator", "help/rules"),
        Place("editions", "supervisor", "help/editions"),
        Place("edition-files", "supervisor", "help/editions?at=2024-01-01"),
        Place("no-right", "operator", "journal/evidence"),
        Place("rule", "operator", "help/V202"),
        Place("nothing-here", "operator", "nothing-here"),
    ]
