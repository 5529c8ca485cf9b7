"""What must hold after each step, and at the end. `Network` also fails for a 5xx and for a log that does not arrive."""

import collections
import decimal
import http.client
import json
import random
import urllib.parse

import local_queries
from nodes import TODAY, proof
from workload import holds
from workload.inputs import MARKUP, content
from workload.network import OFFICES, SIGNER, WHY, Fatal, remaining

CORRECTIONS = ("field", "whole", "officer")
AMENDMENTS = (*CORRECTIONS, "cancel", "resolve", "restore", "undo")
# Intake fills these in from the articles.
FILLED = {"severity", "marks"}
# These describe one document, and are no part of a whole card's content.
OF_DOCUMENT = {"carrier", "keyed_by", "original_ref", "period"}


def restrictions(record):
    return sorted({one["state"] for one in record.get("restrictions", [])})


def conflicts(record):
    return sorted(one["field"] for one in record.get("discrepancies", []))


# After each request


def check_response(state, step, checked, response, before, after):
    do, name, is_accepted = step["do"], step["record"], step["status"] < 300
    # The centre blocks a restricted person's new cards at a moment of its own.
    if before and restrictions(before) != restrictions(after):
        return
    if checked and (checked[0] < 300) != is_accepted:
        state.fail("check=only gives the same verdict", step["got"], checked, name)
    # A repeat cannot be compared with destroyed content.
    may_refuse = not is_accepted and "destroyed" in restrictions(state.national.get(name, {}))
    if do == "repeat" and not may_refuse and response.get("number") != state.numbers.get(step["id"]):
        state.fail("a repeat keeps its number", step["got"], response, name)
    if not is_accepted:
        if before.get("fields") != after.get("fields"):
            state.fail("a refusal changes nothing", do, (before, after), name)
    elif "blocked" in restrictions(before):
        state.fail("restricted data stay unchanged", do, before["restrictions"], name)
    elif do in ("cancel", "undo"):
        check_cancellation(state, step, before, after)
    elif do in CORRECTIONS:
        check_values(state, step, after)
        check_validity(state, step, before, after)
    elif after and do not in AMENDMENTS and not restrictions(after):
        check_values(state, step, after)


def check_cancellation(state, step, before, after):
    """An officer alone cancels no signed card. A restoration leaves no cancellation, in force or held."""
    if "fields" not in before or "fields" not in after or restrictions(before):
        return
    shown = (after["state"] == "cancelled", any(one["code"] == "R373" for one in after.get("holds", [])))
    is_signed = before["fields"].get("sender_subject") == SIGNER and before["fields"].get("kind") != "ZERO"
    if step["do"] == "undo" and any(shown):
        state.fail("a restored record counts", shown, after, step["record"])
    elif step["path"].endswith("/cancel") and is_signed and before["state"] != "cancelled" and shown != (False, True):
        state.fail("a signed card counts until a supervisor confirms its cancellation", shown, after, step["record"])


def check_values(state, step, record, only_stated=False):
    """An accepted value reads back. After a whole card, each other value needs a warning or a conflict."""
    if "fields" not in record or "blocked" in restrictions(record):
        return
    sent = content(step["body"]["fields"] if step["do"] == "officer" else step["body"])
    paths = {path for path, value in sent.items() if not isinstance(value, dict)}
    oracle = "an accepted value reads back"
    if step["do"] == "whole":
        oracle = "the record equals the whole card"
        paths |= set() if only_stated else set(content(state.inputs.fields[record["kind"]])) - FILLED
    if step["do"] in ("field", "whole") and (paths - OF_DOCUMENT or None in sent.values() or paths != set(sent)):
        paths -= OF_DOCUMENT
    for path, pair in state.differences(sent, record["fields"], paths).items():
        if f"V011 {path}" not in step["got"] and path not in conflicts(record):
            state.fail(oracle, path, pair, step["record"])


def as_new_card(state, record):
    fields = state.inputs.fields[record["kind"]]
    card = {path: value for path, value in record["fields"].items() if path in fields and path != "signature"}
    return {path: value for path, value in card.items() if path not in FILLED} | {"doc_id": "copy", "kind": "NEW"}


def content_errors(response):
    """Omits errors that depend on the submission, such as its date and office, or on other records."""
    found = {(one["code"], one.get("field")) for one in response.get("problems", [])}
    return {one for one in found if one[0][0] != "P" and one not in (("V005", "event_date"), ("V007", "region"))}


def check_validity(state, step, before, after):
    def office(record):
        nodes = [step["at"], *OFFICES]
        return next((node for node in nodes if OFFICES.get(node, "") == record["fields"].get("region")), "other")

    def errors_with(record, stated):
        card = state.document(as_new_card(state, record) | stated)
        return content_errors(state.network.nodes[office(record)].call("documents", card, check="only")[1])

    def errors(record):
        # A record does not tell whether intake filled in a value or the sender stated it, such as the mark for minors.
        stated = {path: value for path, value in record["fields"].items() if path in FILLED}
        found = errors_with(record, {})
        return found & errors_with(record, stated) if found and stated else found

    # Conflicts are resolved one by one, so the record can be incomplete in between.
    if "fields" in before and not conflicts(after) and (found := errors(after)):
        for error in sorted(found - errors(before)):
            # A destruction hides newly stated values, too, and the numbers of a card that gains a reference.
            if error[0] == "V009" and "destroyed" in restrictions(after):
                continue
            # Only a node that holds the named record can compare it. It warns if the card names it by number.
            is_compared = step["at"] == office(after) and "{} {}".format(*error) not in step["got"]
            if is_compared or error[0] in state.inputs.document_rules - {"V404"}:
                state.fail("a corrected record is valid as a new card", error, "", step["record"])


# After replication


def check_agreement(state, name, offices=None, carry_restriction=None):
    network = state.network
    holders = [node for node, territory in OFFICES.items() if territory in state.holders[name]]
    online = offices or [node for node in holders if network.is_online(node)]

    def view(record):
        marks = {"(state)": record.get("state"), "(conflicts)": conflicts(record), "(hidden)": restrictions(record)}
        return record.get("fields", {}) | marks

    def disagreement():
        record = state.show(network.centre, name)
        if "fields" in record:
            state.national[name], state.names[record["number"]] = record, name
        views = [view(state.show(network.nodes[node], name)) for node in online]
        if found := next(filter(None, (state.differences(one, view(record)) for one in views)), None):
            state.shown.clear()
            if carry_restriction and "(hidden)" in found:
                carry_restriction()
        return found

    if found := remaining(disagreement):
        state.fail("nodes show the same record", list(found)[:2], found, name)
        raise Fatal("later steps would only repeat this difference")
    record = state.national.get(name, {})
    if record.get("kind") in ("WN-1", "WN-2"):
        state.notices[name] = (
            state.notices.get(name, {}) | record["fields"] if restrictions(record) else record["fields"]
        )
    if all(map(network.is_online, holders)):
        steps = state.unsettled.pop(name, [])
        if len(steps) > 1 and len(state.holders[name]) == 1 and all(step["do"] == "whole" for step in steps):
            check_values(state, steps[-1], record, only_stated=True)
        check_articles(state, steps, record)


def check_articles(state, steps, record):
    """Concurrent corrections that state whole lists leave one of them."""
    lists = [step["body"].get("fields", step["body"]).get("articles") for step in steps]
    # A whole card can repeat a list that the record no longer has.
    if any(step["do"] == "officer" for step in steps) and all(isinstance(one, list) for one in lists):
        shown = record["fields"].get("articles")
        if state.plain(shown) not in map(state.plain, lists):
            state.fail("the merge invents no list", "articles", (shown, lists), steps[0]["record"])


def may_end(card, notice):
    """An end card has no effect before its day, or if its dates contradict the notice."""
    days = card.get("date", ""), card.get("started", ""), notice.get("started", "")
    day, stated, start = (one.replace("unknown", "") for one in days)
    return day <= str(TODAY) and not (day and day < start) and not (stated and start and stated != start)


def person_query(fields):
    known = {key: fields.get("person." + key) for key in ("iin", "surname", "name")}
    known = {key: value for key, value in known.items() if value not in (None, "unknown")}
    return {"iin": known["iin"]} if "iin" in known else known


def corrected_queries(state, name, fields):
    """Yields a query for the person after each accepted correction of a record."""
    for step in state.steps:
        if step.get("record") == name and step["do"] in CORRECTIONS and step["status"] < 300:
            fields = ({} if step["do"] == "whole" else fields) | step["body"].get("fields", step["body"])
            yield person_query(fields)


def full_query(fields):
    known = {key: fields.get("person." + key) for key in ("iin", "surname", "name", "patronymic", "birth_date")}
    return {key.removesuffix("_date"): value for key, value in known.items() if value not in (None, "unknown")}


def verdicts(state, queries):
    """Returns the verdicts of the quick check, of the row of a list, and of the full response; None for a refusal."""

    def verdict(answer):
        wanted = answer.get("wanted")
        return wanted and (wanted["state"], sorted(one["entry"]["number"] for one in wanted["searches"]))

    centre = state.network.centre
    rows = centre.get("persons/wanted/list", WHY | {"rows": queries})["rows"]
    return [
        (
            verdict(centre.call("persons/wanted", WHY | query)[1]),
            verdict(row),
            verdict(centre.call("persons/find", WHY | query)[1]),
        )
        for query, row in zip(queries, rows, strict=True)
    ]


def check_verdicts(state):
    """All three operations agree, and show only open notices. `check_wanted` proves that they miss none."""
    persons = [*state.notices.values(), *state.inputs.persons]
    queries = {str(query): query for fields in persons for query in (person_query(fields), full_query(fields)) if query}
    sample = random.Random(len(state.steps)).sample(list(queries.values()), min(len(queries), 40))
    if not sample:
        return

    def differences():
        listed = state.network.centre.get("accounts", type="3", limit=1000, **WHY)
        ended = {one["number"] for one in listed if one["state"] != "WANTED"}
        return [
            (query, three)
            for query, three in zip(sample, verdicts(state, sample), strict=True)
            if three.count(three[0]) < 3 or (three[0] and ended.intersection(three[0][1]))
        ]

    # The registers can still change between two requests.
    for query, three in remaining(differences) or []:
        state.fail("wanted checks agree", list(query), (query, three))


def check_wanted(state, names):
    """A notice that nobody has ended, cancelled, reassigned or destroyed is found by the person that it names."""
    live = {name: state.notices[name] for name in state.notices if state.national[name]["state"] == "accounted"}
    ended = set(state.reassigned)
    for end, fields in live.items():
        notice = state.plain(fields.get("start_ref"))
        # A restriction can hide the fact that identifies the notice.
        is_excused = end in state.confirmed or restrictions(state.national[end])
        is_held = not is_excused and holds.identifies_nobody(fields, live.get(notice, {}))
        ended |= {notice} if may_end(fields, live.get(notice, {})) and not is_held else set()
    results = {}

    def is_missed(query):
        if str(query) not in results:
            results[str(query)] = state.network.centre.call("persons/wanted", WHY | query)
        status, result = results[str(query)]
        # A name such as "-" is no valid query.
        return status == 200 and result["wanted"]["state"] == "no_open_search"

    for name in (one for one in names if one in live and one not in ended):
        record, fields = state.national[name], live[name]
        if record["kind"] != "WN-1" or fields["kind"] == "ZERO" or "destroyed" in restrictions(record):
            continue
        query = person_query(fields)
        if not query and fields.get("person.identity_kind") == "EST" and not record["findings"]:
            state.fail("a wanted person stays wanted", "the notice names nobody", fields, name)
        # A restriction can hide a corrected identity before it was ever read.
        others = corrected_queries(state, name, fields) if restrictions(record) else []
        if is_missed(query) and all(map(is_missed, others)):
            result = json.dumps(results[str(query)][1], ensure_ascii=False)
            state.fail("a wanted person stays wanted", list(query), result, name)


# At the end


def check_all_records(state):
    centre = state.network.centre
    for name in state.cards:
        check_agreement(state, name)
        centre.get(f"records/{state.address(name)}/history", **WHY)
        record = state.national[name]
        if record["state"] == "accounted" and (iin := record["fields"].get("person.iin", "unknown")) != "unknown":
            office = state.network.nodes["other" if "KZ-75" in state.holders[name] else "second"]
            if state.number(name, office.name) not in str(
                list(office.pages("record-search", {"iin": iin}, kind=record["kind"]))
            ):
                state.fail("an office finds its records", "", iin, name)
    check_wanted(state, state.notices)
    check_verdicts(state)
    holds.check(state, list(state.cards))
    held = holds.queue(state)
    of_centre = {step["body"]["kind"] for step in state.steps if step["do"] == "step"}
    for kind in sorted({record["kind"] for record in state.national.values()} - of_centre):
        check_queries(state, kind, held)
    check_local_queries(state)
    check_pages(state)


def check_queries(state, kind, held):
    centre = state.network.centre
    records = {one["provisional"]: one for one in state.national.values() if one["kind"] == kind}
    hidden = {number for number, one in records.items() if restrictions(one)}
    live = {
        n: fields
        for n, one in records.items()
        if one["state"] == "accounted" and one["fields"]["kind"] != "ZERO" and (fields := holds.counted(one, held))
    }
    doubted = {path for one in records.values() for row in held.get(one["number"], []) for path in row["values"]}
    listed = {one["provisional"] for page in centre.pages("query/cards", {"kind": kind}) for one in page["records"]}
    for number in sorted((listed ^ set(live)) - hidden):
        state.fail("a query lists the records", "", number, state.names.get(number, ""))
    for path, field in state.inputs.fields[kind].items():
        if hidden or not field["fact"] or path in state.inputs.common or (path in FILLED and "articles" in doubted):
            continue
        stated = [card[path] for card in live.values() if card.get(path, "unknown") != "unknown"]
        values = [value for one in stated for value in (one if field["set"] else [one])]
        is_checked = values or path in doubted
        if is_checked and field["type"].startswith(("integer", "decimal")):
            status, result = centre.call("query", {"kind": kind, "sum": path}, **WHY)
            total = float(sum(map(decimal.Decimal, values)))
            if status == 200 and abs(float(result["total"]["value"] or 0) - total) > abs(total) * 1e-12:
                state.fail("a query adds up the records", f"{kind} {path}", (result["total"], values))
        elif is_checked and "list" in field:
            status, result = centre.call("query", {"kind": kind, "by": [path]}, **WHY)
            rows = {row["codes"][0]: row["value"] for row in result.get("rows", [])}
            if status == 200 and not collections.Counter(values).items() <= rows.items():
                state.fail("a query counts the records", f"{kind} {path}", (rows, values))
            if path in doubted:
                every = str([one["fields"].get(path) for one in records.values()])
                known = (*values, "unknown", None)
                if extra := [code for code in rows if rows[code] and repr(code) in every and code not in known]:
                    state.fail(holds.ORACLE, f"a query counts {kind} {path}", (extra, rows, values))


def check_local_queries(state):
    network, dice = state.network, state.inputs.dice
    kinds = {one["kind"] for one in state.national.values()}

    def asking(node):
        return lambda path, request: node.call(path, request, **WHY, **({} if path == "query" else {"limit": 10_000}))[
            1
        ]

    for kind in sorted(kinds) * max(1, len(state.steps) // 200):
        name, fields = dice.choice(sorted(OFFICES)), state.inputs.fields[kind].values()
        nodes = asking(network.nodes[name]), asking(network.centre)
        query, local, national = local_queries.compare(dice, kind, fields, OFFICES[name], *nodes)
        if local != national:
            state.fail("an office counts as the centre does", kind, (name, query, local, national))


def check_pages(state):
    url, pick = state.network.centre.url, state.inputs.dice.choice
    form = urllib.parse.urlencode({"login": "reader"} | proof(state.network.add_officer("reader", "supervisor")))
    connection = http.client.HTTPConnection(url.removeprefix("http://"), timeout=300)
    connection.request(
        "POST", "/en/sign-in", form, {"Origin": url, "Content-Type": "application/x-www-form-urlencoded"}
    )
    (response := connection.getresponse()).read()
    cookie = {"Cookie": response.getheader("Set-Cookie", "").split(";")[0]}
    for name in state.cards:
        page = pick(["", "", "/paper", "/correct"])
        path = f"/{pick(['en', 'kk', 'ru'])}/records/{state.address(name)}{page}?{urllib.parse.urlencode(WHY)}"
        connection.request("GET", path, None, cookie)
        text = (response := connection.getresponse()).read().decode()
        if response.status >= (500 if page else 300) or MARKUP[-5:] in text:
            state.fail("a page shows its record as text", f"{page} {response.status}", path, name)


def check_export(state):
    """The export has every open wanted notice, and a caveat for each card that does not tell the whole."""
    centre = state.network.centre
    lines = [json.loads(line) for page in centre.pages("export") for line in page["lines"].split("\n") if line]
    records = [line for line in lines if line["type"] == "record"]
    exported = {line["wanted"]["entry"] for line in records if line["wanted"]}
    for entry in centre.get("accounts", type="3", limit=1000, **WHY):
        if entry["state"] == "WANTED" and entry["number"] not in exported:
            state.fail("an export names every wanted notice", "", entry)
    for line in records:
        for member, caveat in ("omitted", "omitted_values"), ("conflicts", "conflict"):
            if line[member] and caveat not in line["caveats"]:
                state.fail("an export states its caveats", caveat, line)


def check_links(state):
    centre, year = state.network.centre, str(TODAY.year)
    figures = centre.get("reports/1-M", period=year)["figures"]
    form = {one["indicator"]: one["value"] for one in figures if one["territory"] == "KZ"}
    states = {"1M.01.GROSS": [], "1M.01": ["state!=REMOVED"], "1M.01.REMOVED": ["state=REMOVED"]}
    for code, where in states.items():
        request = {"period": year, "where": where}
        if (total := centre.get("query", request | {"kind": "CR-1"})["total"]["value"]) != form[code]:
            state.fail("a query equals its form", code, (total, form[code]))
    for kind, other in ("CR-2", "CT-1"), ("CT-1", "CR-2"), ("CR-2", "CR-1"), ("WN-1", "WN-2"):
        links = [{}, {"with": [other]}, {"without": [other]}]
        whole, *parts = (centre.get("query", link | {"kind": kind})["total"]["value"] for link in links)
        if whole != sum(parts):
            state.fail("a link divides the cards", kind + " " + other, (whole, parts))


def check_all_reads(state):
    centre = state.network.centre
    state.network.settle()
    for form in centre.get("reports"):
        status, response = centre.call("reports/" + form["form"], period=TODAY.year, cuts="true")
        if status != 200:
            state.fail("every form runs", form["form"], response)
    for register in centre.get("accounts/count"):
        centre.get("accounts", type=register, details="true", **WHY)
    for path in "findings", "reconciliation", "held", "desk", "published", "persons/candidates", "personal/expired":
        centre.get(path)
    for target in "postgresql", "clickhouse":
        list(centre.pages("feed", database="test", format=target))
    check_links(state)
    check_export(state)
    for node in state.network.nodes.values():
        list(node.pages("records", about="true"))
        list(node.pages("discrepancies"))
        list(node.pages("desk/searches", limit=2))
    centre.get("accounts/check", {})
    remaining(lambda: (check := centre.get("accounts/check"))["state"] == "running" and [check["done"]], patience=300)
    if (check := centre.get("accounts/check"))["state"] != "agree":
        state.fail("the registers derive again", check["state"], check)


def check_restarts(state):
    for node in reversed(state.network.nodes.values()):
        node.kill()
        node.start()
        node.stop()
        if node.process.returncode:
            raise Fatal(f"{node.name} does not stop cleanly:\n{node.last_lines()}")
        state.network.cluster.run("node", "verify", "--data", node.directory)
