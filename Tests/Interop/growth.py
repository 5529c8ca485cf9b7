"""Measures the processor time of each /v1 operation at three sizes: 1x, 10x the cards, then 10x the audit entries.

Then it enlarges one record, case and person. Needs Linux. Exits with 1 if an operation fails, returns an empty result,
grows without a listed reason, or is not measured.
"""

import argparse
import json
import os
import subprocess
import sys
from datetime import timedelta
from pathlib import Path
from typing import Any

import growth_aggregates
from growth_bench import PURPOSE, Bench, Check, Failure, poll
from nodes import ACT, TODAY, Cluster, Node, free_port

ROUNDS = 3
GOAL = 2.0
# Smaller differences are noise from timers and thread switches.
NOISE_MS = 3.0
MONTH = str(TODAY)[:7]

EXPECTED_GROWTH = {
    "startAccountsCheck": "verifies every register entry",
    "startBackup": "reads every page of the store",
    "changeMembers add": "sends the whole store to the new member",
    "stopNode": "writes the index rows in memory, and the write-ahead log",
    "showJournal no such basis": "decrypts each entry, because an index of substrings would reveal the text",
    "closeSender (empty)": "counts all cards of a legacy register, once",
    "listDueReports": "starts a background recount of the published reports",
    "listPunctuality": "counts the cards of the period",
    "sampleRecords": "draws from the cards of the period",
    "runReport": "counts the cards of the period",
    "runQuery": "counts the cards of the period",
    "listQueryCards": "counts the cards of the period",
    "runQuery local": "counts the cards of the period",
    "feedFacts next page": "has up to 4,096 cards",
    "changePersonal block": "follows the enacted editions, and each stage enacts one",
    "listRecords newest at the territory": "steps over the audit entries since the oldest listed card",
    "listAccounts with total": "counts the entries of the register",
    "listConflicts": "reads the open wanted notices",
    # A territory adds the lines of the centre's desk to its own.
    "showDesk": "reads the open wanted notices",
    "listLimitations": "reads the index of open searches",
}


def always(_: Any) -> bool:
    return True


def catalogue(b: Bench) -> None:
    for node in b.both:
        for name in ("showStatus", "showNode", "showConfig", "showDesk", "listEditions", "trustClock"):
            b.measure(node, name)
    b.measure(b.territory, "showTerritory")
    for name in ("listCatalogue", "showEdition", "showContract", "listTerritories", "listMembers", "checkCluster"):
        b.measure(b.centre, name)
    for name in ("showKind", "showSchema", "showExample"):
        b.measure(b.centre, name, kind="CR-1")
    b.measure(b.centre, "listCodes", list="severity", limit=5)
    b.measure(b.centre, "listLogMessages", always)


def searches(b: Bench) -> None:
    old, fine = b.first("CR-1"), b.first("AD-1")
    plate = next(one["plate"] for card in b.cards for one in card.get("vehicles", []) if "plate" in one)
    for node in b.both:
        number = b.measure(node, "listRecords", "records", limit=20)["records"][0]["number"]
        b.measure(node, "listRecords newest", "records", newest="true", limit=20)
        b.measure(node, "listRecords old case", "records", newest="true", case=old["case_no"])
        b.measure(node, "listRecords old document", "records", newest="true", document=old["doc_id"])
        b.measure(node, "listRecords old number", "records", newest="true", number=old["registration_no"])
        # A filter without a match is the worst case of a scan.
        for name, value in {"kind": "RF-1", "sender": "NONE", "day": "2020-01-01", **b.no_territory}.items():
            unmatched: dict[str, Any] = {name: value}
            b.measure(node, f"listRecords no such {name}", lambda page: not page["records"], **unmatched)
        b.measure(node, "findPlate", "records", plate=plate, limit=1)
        b.measure(node, "describeRecords", numbers=number)
        b.measure(node, "showRecord", "fields", number=number)
        b.measure(node, "showHistory", number=number)
    b.measure(b.territory, "searchRecords", "records", {"iin": fine["person"]["iin"]}, limit=1)
    b.measure(b.territory, "listUnsent (empty)", always)


def changes(b: Bench) -> None:
    number = b.measure(b.territory, "submitDocuments", "number", b.copy("CR-1"))["number"]
    b.measure(b.territory, "correctRecord", "number", {"reason": "ERR", "fields": {"victims_count": 2}}, number=number)
    b.measure(b.territory, "cancelRecord", "number", {"reason": "DUP"}, number=number)
    b.measure(b.territory, "restoreRecord", "number", {"reason": "ERR"}, number=number)
    b.measure(b.territory, "submitDocuments until confirmed", lambda done: poll(
        lambda: b.send(b.territory, "showRecord", number=done["number"])["number"]), b.copy("AD-1", person=b.person()))
    b.measure(b.centre, "transferRecords", bool, {"numbers": [b.register(b.copy("CR-1"))], "to": "KZ-10"} | ACT)


def discrepancies(b: Bench) -> None:
    # Corrected records without a discrepancy grow with the cards.
    for _ in range((10, 90, 0)[b.stage] if b.round % ROUNDS == 0 else 0):
        number = b.send(b.territory, "submitDocuments", b.copy("CR-1"))["number"]
        b.send(b.territory, "correctRecord", {"reason": "ERR", "fields": {"victims_count": 2}}, number=number)
    card = b.copy("CR-1")
    number, other = b.register(card), b.register(b.copy("CR-1", doc_id=card["doc_id"], victims_count=3), b.other)
    b.measure(b.centre, "joinRecords", "recorded", {"number": number, "other": other, "basis": "case 75-1"})
    poll(lambda: b.send(b.territory, "showRecord", number=number)["discrepancies"])
    for node in b.both:
        b.measure(node, "listDiscrepancies", "discrepancies", limit=1)
        b.measure(node, "listLimitations", always, limit=1)
        b.measure(node, "listApplicants", always, limit=1)
        b.measure(node, "showDiscrepancy", "values", number=number, field="victims_count")
    choice = {"field": "victims_count", "candidate": 1, "reason": "ERR"}
    b.measure(b.territory, "resolveDiscrepancy", "number", choice, number=number)


def findings(b: Bench) -> None:
    b.measure(b.centre, "listFindings", limit=1)
    b.measure(b.territory, "listFindings held", held="true", limit=1)
    b.measure(b.centre, "listReconciliation", limit=1)
    for name, value in {"kind": "RF-1", "body": "NONE", "code": "D009", **b.no_territory}.items():
        unmatched: dict[str, Any] = {name: value}
        b.measure(b.centre, f"listFindings no such {name}", lambda lines: not lines, **unmatched)
    b.measure(b.centre, "listPunctuality", period=MONTH)
    b.measure(b.centre, "sampleRecords", "records", code=b.first("AD-1")["sender_subject"], period=MONTH, limit=1)


def held_cards(b: Bench) -> None:
    theft = {"articles": [{"code": "CC-188", "part": "2"}], "severity": "MEDIUM", "marks": ["TERR"]}
    decision = {"number": b.register(b.copy("CR-1", **theft)), "basis": "case 75-1"}
    b.measure(b.centre, "listHeld", limit=1)
    b.measure(b.centre, "confirmHeld", "numbers", decision | {"code": "V209"})
    b.measure(b.centre, "reopenHeld", "recorded", decision)


def standings(b: Bench) -> None:
    day, example = f"{TODAY.year - 2}-06-02", b.send(b.centre, "showExample", kind="CT-1")
    verdict = example | {"doc_id": b.unique("growth"), "case_no": b.unique("growth"), "person": b.person()}
    verdict |= {"event_date": day, "doc_date": day, "court": example["court"] | {"act_date": day, "in_force": day}}
    entry = "1/" + b.register(verdict | {"sentence_months": 6, "conditional": False})
    b.measure(b.centre, "listStandings", always, limit=5)
    b.measure(b.centre, "listStandings one entry", entry=entry)
    decision = {"entry": entry, "outcome": "in_custody", "reason": "reply of the prison", "basis": "case 75-1"}
    b.measure(b.centre, "decideStanding", "decision", decision)


def registers(b: Bench) -> None:
    entry = b.measure(b.centre, "listAccounts", limit=5)[0]
    b.measure(b.centre, "listAccounts with total", type=entry["type"], details="true", limit=5)
    b.measure(b.centre, "listAccounts no such day", lambda entries: not entries, to="1990-01-01")
    b.register(b.copy("WN-1", person=b.person()), b.other)
    b.measure(b.centre, "listAccounts small territory", territory="KZ-10", limit=1)
    b.measure(b.centre, "listAccounts expired state", always, state="TERM-END", limit=1)
    b.measure(b.centre, "countAccounts")
    b.measure(b.centre, "showAccount", "history", type=entry["type"], number=entry["number"])
    b.measure(b.centre, "listPublished (empty)", always, limit=1)
    b.measure(b.centre, "listWithheld (empty)", always, limit=1)
    b.measure(b.centre, "requestExport", "recorded", PURPOSE)
    after = b.measure(b.centre, "exportRecords", "lines", limit=5)["next"]
    b.measure(b.centre, "exportRecords next page", "lines", limit=5, after=after)


def identities(b: Bench) -> None:
    persons, basis = [b.person() for _ in range(4)], {"basis": "case 75-1"}
    numbers = [b.register(b.copy("AD-1", person=one)) for one in [*persons, persons[0]]]
    found = [b.measure(b.centre, "findPersons", "subjects", {"iin": one["iin"]} | PURPOSE) for one in persons]
    subjects = [int(one["subjects"][0]["subject"]) for one in found]
    name = {"surname": persons[0]["surname"], "name": persons[0]["name"], "birth": persons[0]["birth_date"]}
    b.measure(b.territory, "findPersons by name", "subjects", name | PURPOSE)
    b.measure(b.territory, "checkWanted", "wanted", name | PURPOSE)
    rows = {"rows": [name, *({"iin": one["iin"]} for one in persons)]}
    b.measure(b.centre, "checkWantedList", lambda got: all("wanted" in one for one in got["rows"]), rows | PURPOSE)
    part = {"records": numbers[:1], "subject": subjects[0], "about": subjects[1]}
    b.measure(b.centre, "partCards", "recorded", part | basis)
    b.register(b.copy("AD-1", person=persons[2] | {"surname": "Другов", "name": "Пётр"}))
    b.measure(b.centre, "listConflicts", limit=1)
    both = b.send(b.centre, "findPersons", {"iin": persons[2]["iin"]} | PURPOSE)["subjects"]
    b.measure(b.centre, "sortPersons", "recorded", {"persons": [[int(one["subject"])] for one in both]} | basis)
    link = {"first": subjects[1], "second": subjects[3], "decision": "link"}
    b.measure(b.centre, "decidePersons", "recorded", link | basis)


def candidates(b: Bench) -> None:
    missing = b.copy("MS-1", person=b.person())
    age = TODAY.year - int(missing["person"]["birth_date"][:4])
    days = {name: str(TODAY) for name in ("event_date", "doc_date", "found_at")}
    b.register(missing)
    b.register(b.copy("UC-1", sex="M", age={"min": age - 1, "max": age}, description=missing["description"], **days))
    first, second = (side["number"] for side in b.measure(b.centre, "listCandidates", limit=1)[0]["sides"])
    review = {"first": first, "second": second, "verdict": "rejected", "basis": "case 75-1"}
    b.measure(b.centre, "reviewCandidate", "recorded", review)


def personal_data(b: Bench) -> None:
    person = b.person()
    b.register(b.copy("AD-1", person=person))
    iin = {"iin": person["iin"]}
    name = {"surname": person["surname"], "name": person["name"], "birth": person["birth_date"]}
    b.measure(b.centre, "disclosePerson", "text", iin | PURPOSE)
    b.measure(b.centre, "certifyPerson", "text", iin | name | PURPOSE)
    b.measure(b.centre, "searchJournal", bool, iin | PURPOSE)
    b.measure(b.centre, "planPersonal", "records", iin | PURPOSE)
    block = {"verb": "block", "ground": "94-V/24/1/4"} | iin | ACT
    matter = b.measure(b.centre, "changePersonal block", "matter", block)["matter"]
    b.send(b.centre, "changePersonal", {"verb": "destroy", "matter": matter} | ACT, b.sessions[0])
    waiting = next(one for one in b.measure(b.centre, "listApprovals") if one["state"] == "waiting")
    approval = {"approval": waiting["number"], "session": b.sessions[1]}
    b.measure(b.centre, "decideApproval destruction", "matter", {"verb": "approve"}, **approval)
    b.measure(b.centre, "showPersonal", "state", matter=matter)
    b.measure(b.centre, "listPersonal", limit=1)
    b.measure(b.centre, "listExpired (empty)", lambda page: page["terms"] == b.terms, limit=1)
    number = b.register(b.copy("AD-1", person=b.person()))
    hold = {"verb": "hold", "records": [number], "ground": "510/9/3", "until": f"{TODAY.year + 1}-12-31"}
    b.measure(b.centre, "holdPersonal", "matter", hold | ACT)
    b.measure(b.centre, "listOutbox", "messages", limit=1)
    # Notices from before a restart have no addressee, and cannot be taken.
    message = f"matter-{matter}-destroyed"
    b.measure(b.centre, "changeOutbox", "messages", {"verb": "take", "messages": [message]} | PURPOSE)


def proceedings(b: Bench) -> None:
    card = b.send(b.centre, "showExample", kind="RQ-1")
    for node in b.both:
        number = b.register(card | {"doc_id": b.unique("request")})
        b.measure(node, "listProceedings", "proceedings", limit=1)
        b.measure(node, "showProceeding", "state", number=number)
        b.measure(node, "takeStep", "number", {"fields": {"outcome": "REFUSED", "reasons": ["SR-09"]}}, number=number)
        b.measure(node, "showLetter", "text", number=number)
    card |= {"doc_id": b.unique("request"), "sender_subject": "centre"}
    number = b.measure(b.centre, "openProceeding", "number", card)["number"]
    b.send(b.centre, "takeStep", {"fields": {"outcome": "ANSWERED"}}, number=number)
    b.measure(b.centre, "answerProceeding", "text", PURPOSE, number=number)


def inspections(b: Bench) -> None:
    card = next(card for card in b.cards if card.get("registration_decision") == "REG")
    number = b.send(b.centre, "listRecords", document=card["doc_id"])["records"][0]["number"]
    b.measure(b.centre, "checkProceeding", "cards", number=number, bin=card["subject"]["bin"])


def reports(b: Bench) -> None:
    b.measure(b.centre, "listReports")
    b.measure(b.centre, "listDueReports")
    b.measure(b.centre, "runReport", lambda report: any(one["value"] for one in report["figures"]),
              form="1-M", period=MONTH)
    query = {"kind": "CR-1", "period": str(TODAY.year)}
    b.measure(b.centre, "runQuery", "rows", query | {"by": ["month"]})
    b.measure(b.centre, "listQueryCards", "records", query, limit=5)
    b.measure(b.territory, "runQuery local", "rows", query | {"by": ["month"], "local": True})
    b.measure(b.territory, "runQuery local, empty month", "gaps", query | {"period": "2199-01", "local": True})
    after = b.measure(b.centre, "feedFacts first page", "sql", database="growth")["next"]
    b.measure(b.centre, "feedFacts next page", lambda page: "COPY esep.fact_" in page["sql"],
              database="growth", after=after)
    filing = {"period": f"{TODAY.year - 1}-{b.round % 12 + 1:02}", "note": "benchmark"}
    b.measure(b.centre, "placeReport", "placed", filing | ACT, form="1-M")
    copy = b.measure(b.centre, "listCollections", "copies")["copies"][0]
    taking = {name: copy[name] for name in ("collection", "period", "recipients")}
    b.measure(b.centre, "changeCollections", "copies", taking | {"verb": "take", "proof": f"{b.round:064}"})


def audit_log(b: Bench) -> None:
    for node in b.both:
        b.measure(node, "showJournal", limit=20)
        b.measure(node, "showJournal no such officer", lambda lines: not lines, officer="none")
        b.measure(node, "showJournal no such basis", lambda lines: not lines, basis_text="no such basis")
        b.measure(node, "showJournal basis and officer", lambda lines: not lines, basis_text="case", officer="none")
        b.measure(node, "showJournal basis and day", lambda lines: not lines, basis_text="case", to="2020-01-01")
    b.measure(b.centre, "proveEntry", "proof", entry="KZ-75/12")
    b.measure(b.centre, "listHeads", limit=1)


def officers(b: Bench) -> None:
    login, sender = {"login": b.unique("officer")}, b.unique("SENDER")
    b.measure(b.centre, "registerSender", "code", {"code": sender, "territory": "KZ-75", "owes": ["CR-1"]} | ACT)
    b.measure(b.centre, "listSenders")
    b.measure(b.centre, "listMissing (empty)", always, period=f"{TODAY.year - 1}-12")
    post = {"name": "Officer", "post": "registrar", "body": "test", "role": "registrar", "territory": "KZ-75"}
    added = b.measure(b.centre, "changeOfficer", "password", {"verb": "add"} | login | post | ACT)
    password = {"password": added["password"]}
    session = b.measure(b.centre, "signIn", "session", login | password)["session"]
    b.measure(b.centre, "signOut", always, session=session)
    session = b.send(b.centre, "signIn", login | password)["session"]
    b.measure(b.centre, "resetOwnPassword", "password", password, session=session)
    token = {"verb": "token", "sender": sender, "to": str(TODAY + timedelta(9))} | login | ACT
    b.measure(b.centre, "openBox", session=b.send(b.centre, "changeOfficer", token)["token"])
    b.measure(b.centre, "changeOfficers", "officers", {"verb": "reset", "officers": [login]} | ACT)
    b.measure(b.territory, "suspendOfficer", "suspended", {"verb": "suspend"} | login | ACT)
    b.measure(b.centre, "listOfficers")


def administration(b: Bench) -> None:
    b.measure(b.centre, "changeConfig", bool, {"answers_looks_without_basis": b.round % 2 == 1} | ACT)
    b.measure(b.centre, "issueToken", "token", {"role": "territory", "territory": "KZ-62", "ttl_seconds": 60})
    b.measure(b.centre, "issueCertificate", "certificate", {"names": ["localhost"]})
    closing = {"verb": "retire", "territory": "KZ-10", "successor": "KZ-75", "dry_run": True}
    b.measure(b.centre, "changeBody (dry run)", "closes", closing | ACT)


def legacy(b: Bench) -> None:
    """Runs once in a stage, because a new legacy register starts a recomputation."""
    sender, path = b.unique("LEGACY"), f"{b.cluster.folder}/{b.unique('certificate')}"
    subprocess.run(
        ["openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", "/CN=growth", "-keyout", path + ".key",
         "-out", path], check=True, capture_output=True)
    request = {"code": sender, "before": str(TODAY), "certificate": Path(path).read_text()}
    certificate = b.send(b.centre, "registerSender", request | ACT)["certificates"][0]["id"]
    poll(lambda: b.send(b.centre, "listAccounts", limit=1)[0].get("derived_percent") is None, 0.5)
    card = json.loads(b.cluster.run("catalogue", "show", "RS-1", "--example"))
    record = b.send(b.centre, "openProceeding", card | {"doc_id": b.unique("resource"), "sender_subject": "centre"})
    resource = {"resource": "R", "record": record["number"], "url": "https://localhost"}
    b.measure(b.centre, "connectResource", "resources", resource | {"authority": request["certificate"]} | ACT)
    b.measure(b.centre, "listResources", "resources")
    b.measure(b.centre, "disconnectResource", "client_authority", ACT, code="R")
    b.measure(b.centre, "revokeSender", "certificates", {"cert_id": certificate} | ACT, code=sender)
    b.measure(b.centre, "closeSender (empty)", "closed", {"territories": ["KZ-75"], "cards": 0} | ACT, code=sender)


def bundles(b: Bench) -> None:
    frame = b.measure(b.territory, "exportBundle", "frame", {"after": 0, "until": 20})["frame"]
    b.measure(b.centre, "importBundle (repeat)", "outcome", bytes.fromhex(frame))
    b.measure(b.centre, "receiptOfBundle", "frame", {"territory": "KZ-75"})
    b.measure(b.centre, "rekeyBundles", "epoch", {"closing": False})
    b.measure(b.centre, "listBundles", "epoch")


def long_jobs(b: Bench) -> None:
    """Measures each job from its start to its end."""
    def finishes(operation: str) -> Check:
        return lambda _: poll(lambda: b.send(b.centre, operation)["state"] != "running", 0.2)

    b.measure(b.centre, "startAccountsCheck", finishes("showAccountsCheck"))
    b.measure(b.centre, "showAccountsCheck", lambda check: check["state"] == "agree" and check["compared"])
    path = f"{b.cluster.folder}/{b.unique('backup')}"
    Path(path + ".pub").write_text(b.cluster.run("backup", "key", "--to", path + ".key"))
    order = {"to": path, "key_file": path + ".pub", "keys_to": path + ".keys"}
    b.measure(b.centre, "startBackup", finishes("showBackup"), order)
    b.measure(b.centre, "showBackup", "bytes")


def enact_storage_term(b: Bench) -> None:
    """Without a term, the list of expired records reads no card."""
    folder, data = f"{b.cluster.folder}/terms", ("--data", b.centre.directory)
    b.cluster.run("catalogue", "export", folder, *data)
    term = {"kind": "AD-1", "law": "benchmark", "after": "event_date", "years": 5}
    Path(folder, "storage_terms.json").write_text(json.dumps({"terms": [term]}))
    b.cluster.run("catalogue", "enact", folder, "--from", str(TODAY), "--act", "1", "--basis", "benchmark", *data)
    b.terms = 1


def editions(b: Bench) -> None:
    """Enacts an unchanged edition for a later year, so that all stages work under the same law."""
    edition = {"from": f"{TODAY.year + 2 + b.stage}-01-01", "files": b.send(b.centre, "showEdition")["files"]}
    b.measure(b.centre, "enactEdition", "from", edition | ACT)
    poll(lambda: b.send(b.centre, "listAccounts", limit=1)[0].get("derived_percent") is None, 0.5)


def membership(b: Bench) -> None:
    """Adds a second centre node and removes it again. The processor time of that node is not counted."""
    name, data = b.unique("member"), ("--data", b.centre.directory)
    token = b.cluster.run("cluster", "token", "--role", "centre", *data).split()[0]
    second = Node(b.cluster, name, "join", "--token", token, "--listen", f"127.0.0.1:{free_port()}")
    change = {"nodes": [name], "force": "I know that the centre may stop and entries may be lost"}

    def accepts(node: Node, operation: str, content: Any) -> Any:
        try:
            return b.send(node, operation, content)
        except (Failure, OSError):
            return None

    def await_ready(verb: str) -> Any:
        return poll(lambda: accepts(b.centre, "changeMembers", change | {"verb": verb, "dry_run": True}), 0.5)

    await_ready("add")
    b.measure(b.centre, "changeMembers add", lambda _: await_ready("promote"), change | {"verb": "add"})
    b.measure(b.centre, "changeMembers promote", "changed", change | {"verb": "promote"})
    b.measure(b.centre, "transferLead", bool, {"node": name})
    poll(lambda: accepts(second, "transferLead", {"node": "centre-1"}), 0.5)
    await_ready("remove")
    b.measure(b.centre, "changeMembers remove", "changed", change | {"verb": "remove"})
    second.stop()


def restarts(b: Bench) -> None:
    """Measures each stop until the process ends. Its clock stays readable until the process is reaped."""
    def ends(node: Node) -> Check:
        return lambda _: poll(lambda: os.waitid(os.P_PID, node.process.pid, os.WEXITED | os.WNOWAIT | os.WNOHANG))

    # The restart ends the drain.
    b.measure(b.centre, "drainCentre", "done", {})
    for node in b.both:
        b.measure(node, "stopNode", ends(node))
        node.process.wait()
        node.start()
    for node in (b.territory, b.other):
        b.register(b.copy("CR-1"), node)


SCENARIOS = [
    catalogue, searches, findings, registers, inspections, audit_log, reports, changes, discrepancies, identities,
    held_cards, standings,
    candidates, proceedings, officers, administration, bundles, personal_data,
]


def run_stage(b: Bench) -> None:
    b.idle()
    b.sessions = [b.centre.sign_in(b.cluster.add_officer(b.centre, b.unique("dpo"), "dpo")) for _ in range(2)]
    for remaining in reversed(range(ROUNDS)):
        b.run(SCENARIOS + ([] if remaining else [long_jobs, legacy, editions, membership, restarts]))
    b.stage += 1


def report(b: Bench) -> bool:
    """Prints the results. Returns true if they meet the goal."""
    print(f"Processor milliseconds of the centre and the territory together, the least of {ROUNDS} runs")
    print(f"{'operation':32} {'sent to':9} {'1x':>9} {'10x cards':>9} {'10x audit':>9}")
    for (name, node), row in sorted(b.times.items()):
        times = [row.get(stage, float("nan")) for stage in range(3)]
        # Both later stages have ten times the cards.
        steps = [(times[0], min(times[1:])), (max(times[:2]), times[2])]
        grows = [after > max(before * GOAL, before + NOISE_MS) for before, after in steps]
        reason = EXPECTED_GROWTH.get(name, EXPECTED_GROWTH.get(f"{name} at the {node}")) if any(grows) else ""
        if reason is None:
            b.failures[f"{name} at the {node} grows with the {'cards' if grows[0] else 'audit log'}"] = None
        print(f"{name:32} {node:9}", *(f"{one:9.1f}" for one in times), "GROWS" if reason is None else reason)
    for name in sorted(b.routes.keys() - {name.split()[0] for name, _ in b.times}):
        b.failures[f"{name} is not measured"] = None
    for failure in b.failures:
        print("FAILED:", failure)
    return not b.failures


def measure_store(b: Bench, options: argparse.Namespace) -> bool:
    enact_storage_term(b)
    b.load(options.count)
    b.audit(options.count)
    run_stage(b)
    b.load(9 * options.count)
    run_stage(b)
    b.audit(9 * options.count)
    run_stage(b)
    print(f"1x: {options.count} cards and audit entries. The nodes used {b.clock(*b.both) / 1000:.0f} s in all.")
    return report(b)


def measure_aggregates(b: Bench, options: argparse.Namespace) -> bool:
    return growth_aggregates.run(b, options.size, options.match)


PARTS = {"store": measure_store, "aggregates": measure_aggregates}


def run_part(name: str, options: argparse.Namespace) -> bool:
    """Runs one part on a new cluster."""
    folder = Path(options.folder, name)
    folder.mkdir()
    cluster = Cluster(options.program, str(folder))
    try:
        centre = cluster.start_centre()
        b = Bench(cluster, centre, *(cluster.start_territory(centre, f"KZ-{n}", f"kz-{n}-1") for n in (75, 10)))
        return PARTS[name](b, options)
    finally:
        cluster.stop()


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    parser.add_argument("folder")
    parser.add_argument("--only", choices=PARTS, help="run only this part")
    parser.add_argument("--count", type=int, default=2_000, help="cards and audit entries at 1x; at least 1,000")
    parser.add_argument("--size", type=int, default=100, help="documents of an aggregate at 1x; 10 to 900, in tens")
    parser.add_argument("--match", default="", help="measure only the aggregates whose names contain this text")
    options = parser.parse_args()
    if options.count < 1_000:
        parser.error("--count must be at least 1000, so that each list has rows")
    if options.size not in range(10, 901, 10):
        parser.error("--size must be a multiple of 10, from 10 to 900")
    results = [run_part(name, options) for name in PARTS if options.only in (None, name)]
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
