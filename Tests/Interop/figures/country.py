"""A centre with two legacy registers: generated cards of Almaty since 2025, and written ones of Kostanay since 2021."""

import json
import re
import subprocess
from pathlib import Path

from nodes import TODAY, Cluster, wait_until

ACT = ["--act", "1", "--basis", "test"]
CONVICT = {"iin": "850707100017", "surname": "Ахметов", "name": "Ержан", "birth_date": "1985-07-07"}
ACQUITTED = {"iin": "990321101045", "surname": "Бөкенов", "name": "Досым", "birth_date": "1999-03-21"}
MAN = {"identity_kind": "EST", "sex": "M", "citizenship": "KZ"}


class Country:
    def __init__(self, esep, folder):
        self.cluster, self.folder, self.examples, self.sessions = Cluster(esep, folder), Path(folder), {}, {}

    def start(self):
        self.centre = self.cluster.start_centre()
        self.offices = {code: self.cluster.start_territory(self.centre, code, code) for code in ("KZ-39", "KZ-75")}
        lines = self.cluster.generate("KZ-75", 1200, seed=7, days=700)
        senders = "|".join(map(re.escape, {json.loads(line)["sender_subject"] for line in lines.splitlines()}))
        cards = map(json.loads, re.sub(f'"({senders})(?=["/])', '"OLD-KZ-75', lines).splitlines())
        self.load("KZ-75", [card for card in cards if card["doc_date"] < str(TODAY)], "2025-01-01")
        self.load("KZ-39", self.written_cards(), "2021-01-01")
        self.feed()

    def load(self, code, cards, first):
        sender, office = "OLD-" + code, self.offices[code]
        self.run("sender", "register", sender, "--before", str(TODAY), *ACT)
        wait_until("the sender", lambda: sender in self.cluster.run("sender", "list", "--data", office.directory))
        self.register(cards, code)
        count = str(sum(card["kind"] == "NEW" for card in cards))
        self.run("sender", "close", sender, "--territory", code, "--cards", count, "--complete-from", first, *ACT)
        self.wait_for_derivation()

    def wait_for_derivation(self):
        wait_until("the facts", lambda: self.json("node", "status").get("derived_percent") is None, seconds=600)

    def register(self, cards, code="KZ-39"):
        """Returns the receipts."""
        office, file = self.offices[code], self.folder / (cards[0]["doc_id"] + ".ndjson")
        file.write_text("".join(json.dumps(card) + "\n" for card in cards))
        self.cluster.run("register", "--kind", "auto", "--file", str(file), "--data", office.directory)
        wait_until("the cards", lambda: office.backlog() == 0, seconds=600)
        return [json.loads(line) for line in Path(f"{file}.receipts").read_text().splitlines()]

    def card(self, code, name, day, case=None, **fields):
        """Returns the catalogue's example with all its days on one day."""
        if code not in self.examples:
            self.examples[code] = self.cluster.run("catalogue", "show", code, "--example")
        card = json.loads(re.sub(r"2026-\d\d-\d\d", day, self.examples[code]).replace("T18:40", "T08:40"))
        card |= {"doc_id": name, "sender_subject": "OLD-KZ-39", "case_no": case and f"39-{case}", "offence": None}
        card |= {"registration_no": "N" + name, "severity": None} if code == "CR-1" else {}
        return {name: value for name, value in (card | fields).items() if value is not None}

    def written_cards(self):
        card, day = self.card, "2026-03-03"
        theft, acquittal = {"code": "CC-188", "part": "3"}, dict.fromkeys(["sentence_kind", "sentence_months"])
        accused = [person | {"decision": "COURT"} for person in (CONVICT, ACQUITTED)]
        return [
            card("CR-1", "main", day, 1, articles=[theft | {"part": "1"}, theft | {"code": "CC-293"}]),
            card("CR-1", "joined-2", day, 2, joined_case_no="39-1", articles=[theft, theft | {"code": "CC-190"}]),
            *[card("CR-1", f"joined-{case}", day, case, joined_case_no="39-1", damage=None) for case in (3, 4)],
            card("CR-2", "convict", day, 2, person=CONVICT | MAN),
            card("CR-2", "acquitted", day, 1, person=ACQUITTED | MAN),
            card("CR-2", "again", "2026-09-01", 5, person=CONVICT | MAN),
            card("CR-1", "later", "2026-09-01", 5, marks=["MINOR"]),
            card("CR-3", "to-court", "2026-04-03", 1, decision="COURT", ground_article=None, per_person=accused),
            card("CT-1", "conviction", "2026-06-03", 1, person=CONVICT | MAN),
            card("CT-1", "acquittal", "2026-06-03", 1, person=ACQUITTED | MAN, outcome="ACQ", **acquittal),
            *[card("CR-1", day, day, day) for day in ("2021-01-05", "2024-02-29", "2024-03-01", "2025-03-01")],
            card("RA-1", "new-year", "2022-01-01", at="2022-01-01T00:31:00+06:00", dead=None, dead_minor=None),
        ]

    def run(self, *arguments, **options):
        return self.cluster.run(*arguments, "--data", self.centre.directory, **options)

    def json(self, *arguments):
        return json.loads(self.run(*arguments, "--json"))

    def session(self, role, number=1):
        if (login := f"{role}{number}") not in self.sessions:
            self.sessions[login] = self.centre.sign_in(self.cluster.add_officer(self.centre, login, role))
        return self.sessions[login]

    def ask(self, path, body=None, role="supervisor"):
        return self.centre.ask("GET" if body is None else "POST", "/v1/" + path, body, self.session(role))

    def get(self, *arguments, **options):
        status, response = self.ask(*arguments, **options)
        assert status == 200, (arguments, response)
        return response

    def count(self, kind, *where, **options):
        return self.get("query", {"kind": kind, "where": where} | options, role="analyst")

    def cards(self, request):
        return self.get("query/cards?basis=order&purpose=test&limit=10000", request)

    def number(self, kind, document):
        return next(one["number"] for one in self.cards({"kind": kind})["records"] if one["document"] == document)

    def feed(self):
        self.sql(self.run("feed", "statistics"))

    @staticmethod
    def sql(text):
        command = ["psql", "-XAtq", "-v", "ON_ERROR_STOP=1"]
        return subprocess.run(command, input=text, check=True, stdout=subprocess.PIPE, text=True).stdout.splitlines()
