"""The operations of the workload. Each yields its steps, and sees their effects before it yields the next."""

import datetime
import re

from nodes import ACT, TODAY
from workload import holds
from workload.inputs import HEAD, TOWNS, content, correction_of, is_reference, present
from workload.network import OFFICES, SIGNER, WHY

# Each of these must be accepted at least once.
OPERATIONS = {
    "register": 260,
    "zero": 8,
    "signed": 20,
    "field": 130,
    "whole": 100,
    "officer": 150,
    "cancel": 25,
    "undo": 12,
    "repeat": 25,
    "resolve": 50,
    "transfer": 20,
    "join": 6,
    "step": 30,
    "identity": 10,
    "reassign": 5,
    "confirm": 12,
    "reopen": 4,
    "decide": 4,
    "block": 8,
    "unblock": 25,
    "destroy": 3,
    "bundle": 3,
    "links": 12,
    "kill": 1,
    "drain": 1,
    "restore": 0,
}
# Sequences that chance would seldom produce.
STORIES = {"race": 35, "change_back": 4, "lists": 10, "wanted": 10, "slip": 5, "mark": 4, "child": 2, "twice": 3}
STORIES |= {"veto": 4}
# What gives an operation something to work on.
PREPARATIONS = {"resolve": "race", "unblock": "block", "confirm": "mark", "reopen": "confirm", "undo": "cancel"}


class Operations:
    def __init__(self, state):
        self.state, self.inputs, self.network, self.cards = state, state.inputs, state.network, state.cards
        self.centre, self.dice, self.pick = state.network.centre, state.inputs.dice, state.inputs.dice.choice

    def steps(self, count):
        weights = OPERATIONS | STORIES
        yield from self.plain("CR-1")
        for story in STORIES:
            yield from getattr(self, story)()
        for _ in range(count * 10):
            if len(self.state.steps) < count:
                yield from getattr(self, self.dice.choices(list(weights), list(weights.values()))[0])()
        for name in OPERATIONS:
            for _ in range(40):
                if not self.state.operations[name, True]:
                    yield from self.connect()
                    yield from getattr(self, PREPARATIONS.get(name, "connect"))()
                    yield from getattr(self, name)()
            if not self.state.operations[name, True]:
                self.state.fail("every operation is accepted", name, "never")

    # Choices

    @property
    def name(self):
        return f"d{len(self.state.steps) + 1}"

    def record(self):
        return self.pick(list(self.cards)[-self.pick([1, 3, 10, 1000]) :])

    def office(self, name):
        return self.pick([node for node, territory in OFFICES.items() if territory in self.state.holders[name]])

    def repaired(self, at, card, base):
        """Changes the fields that a refusal names, so that most documents get past validation."""
        fields = content(self.inputs.fields[card["form_code"]])
        for _ in range(self.pick([0, 4, 4, 4, 4])):
            response = self.network.nodes[at].call("documents", self.state.document(card), check="only")[1]
            named = [one.get("field") or "" for one in response.get("problems", [])]
            paths = [path for path in fields if any((one + ".").startswith(path + ".") for one in named)]
            if not paths:
                break
            for path in paths:
                is_changed = card.get(path, base.get(path)) != base.get(path)
                card[path] = base.get(path) if is_changed else self.inputs.value(fields[path])
        return card

    # New cards

    def submit(self, do, at, card, **notes):
        name = self.name
        yield {"do": do, "at": at, "record": name, "path": "documents", "body": present(card)} | notes
        return name if name in self.cards else None

    def plain(self, kind, at="first", changes=None, **notes):
        card = self.inputs.card(self.inputs.templates[kind][0], self.name, OFFICES[at])
        return (yield from self.submit("register", at, card | (changes or {}), **notes))

    def register(self, kind=None, do="register"):
        inputs, accepted = self.inputs, self.state.kinds
        unseen = [one for one in inputs.fields if not accepted[one, True]]
        usual = [card["form_code"] for cards in inputs.templates.values() for card in cards]
        kind = kind or self.pick(self.pick([unseen, usual]) or usual)
        kind = next((one for one in inputs.needed_kinds(kind) if one in unseen and self.dice.random() < 0.9), kind)
        card = inputs.card(self.pick(inputs.templates[kind]), self.name, "KZ-39")
        named = [name for value in card.values() if (name := re.split("[@/]", str(value))[-1]) in self.cards]
        at = self.office(named[0]) if named and self.dice.random() < 0.9 else self.pick(list(OFFICES))
        card |= {"region": OFFICES[at], "settlement": TOWNS[OFFICES[at]]}
        card |= {"case_no": f"case-{self.dice.randrange(8)}"} if "case_no" in card else {}
        card |= {"sender_subject": SIGNER} if do == "signed" else {}
        changes = inputs.person(kind, card) if self.dice.random() < 0.7 else {}
        changes |= inputs.changes(kind, card, self.pick([0, 1, 2, 4, 8]))
        return (yield from self.submit(do, at, self.repaired(at, card | changes, card)))

    def signed(self):
        yield from self.register(do="signed")

    def zero(self):
        head = {path: self.cards[self.record()].get(path) for path in HEAD}
        report = head | {"doc_id": self.name, "kind": "ZERO", "period": f"{TODAY.year - 1}-06"}
        if name := (yield from self.submit("zero", self.pick(list(OFFICES)), report)):
            yield from self.correct(self.pick(["field", "officer"]), name, changes={"period": f"{TODAY.year - 1}-07"})

    def repeat(self):
        sent = [step for step in self.state.steps if step.get("path") == "documents" and step["status"] < 300]
        yield self.pick(sent) | {"do": "repeat"}

    # Amendments

    def correct(self, do, name=None, at=None, changes=None, paths=()):
        """Sends the given changes, or random ones that include `paths`."""
        name = name or self.record()
        office, card = at if at in OFFICES else self.office(name), self.cards[name]
        at = at or (self.pick([office, "centre"]) if do == "officer" else office)
        head = correction_of(card, self.name, self.pick([name, "@" + name, card["doc_id"]]))
        body = (content(card) if do == "whole" else {}) | head | (changes or {})
        if changes is None:
            shown = self.state.show(self.network.nodes[at], name).get("fields", {})
            body = self.repaired(office, body | self.random_changes(do, card["form_code"], shown, paths), shown)
        step = {"do": do, "at": at, "record": name, "path": "documents", "body": body}
        if do == "officer":
            step |= {"path": f"records/@{name}/corrections", "body": {"reason": "ERR", "fields": content(body)}}
        yield step

    def random_changes(self, do, kind, shown, paths):
        changes = self.inputs.changes(kind, shown, self.pick([0, 1, 1, 1, 2, 4]))
        changes |= self.inputs.person(kind, shown) if self.dice.random() < 0.15 else {}
        changes |= {path: self.inputs.value(self.inputs.fields[kind][path]) for path in paths}
        for path, value in changes.items():
            if do != "whole" and isinstance(value, list) and self.dice.random() < 0.4:
                changes[path] = {"add": value, "remove": shown.get(path, [])[:1]}
        return changes

    def field(self):
        yield from self.correct("field")

    def whole(self):
        yield from self.correct("whole")

    def officer(self):
        yield from self.correct("officer")

    def cancel(self, name=None, at=None):
        name = name or self.record()
        step = {"do": "cancel", "at": at or self.pick([self.office(name), "centre"]), "record": name}
        if step["at"] == "centre":
            yield step | {"path": f"records/@{name}/cancel", "body": {"reason": "ERR"}}
        else:
            yield step | {
                "path": "documents",
                "body": correction_of(self.cards[name], self.name, name) | {"kind": "CAN"},
            }

    def undo(self, name=None):
        """An officer restores a record, which is usually cancelled."""
        cancelled = [one for one, record in self.state.national.items() if record["state"] == "cancelled"]
        name = name or self.pick([*cancelled, self.record()])
        at = self.pick([self.office(name), "centre"])
        yield {"do": "undo", "at": at, "record": name, "path": f"records/@{name}/restore", "body": {"reason": "ERR"}}

    def resolve(self):
        found = [(name, one) for name, record in self.state.national.items() for one in record["discrepancies"]]
        if found:
            name, conflict = self.pick(found)
            yield self.resolution(name, conflict["field"], self.pick([1, 2]))

    def resolution(self, name, field, candidate):
        do, body = "restore" if (field, candidate) == ("kind", 2) else "resolve", {"field": field, "reason": "ERR"}
        return self.decision(do, f"discrepancies/@{name}/resolve", body | {"candidate": candidate}, name)

    def restore(self):
        # A block on the example's person would cover the new card.
        for _ in self.blocks():
            yield from self.unblock()
        name = yield from self.plain("WN-1", "other")
        yield self.link_state(["KZ-75"])
        yield from self.cancel(name, "centre")
        yield from self.correct("field", name, changes={"measure": "LOCATE"})
        yield from self.connect()
        yield self.resolution(name, "kind", 2)

    # Decisions of the centre

    @staticmethod
    def decision(do, path, body, name=""):
        return {"do": do, "at": "centre", "record": name, "path": path, "body": body}

    def transfer(self, name=None):
        yield from self.connect()
        name = name or self.record()
        body = {"numbers": ["@" + name], "to": self.pick(list(TOWNS)), "release": self.pick([True, False])}
        yield self.decision("transfer", "transfers", ACT | body, name)

    def join(self):
        yield from self.connect()
        kind = self.pick(["CR-1", "WN-1", "RA-1", "CT-1"])
        name = yield from self.plain(kind)
        twin = yield from self.plain(kind, "other", {"doc_id": name})
        for one in filter(None, self.pick([[], [], [name], [twin], [twin, twin]])):
            yield from self.transfer(one)
        yield self.decision("join", "joins", {"number": f"#{name}", "other": f"#{twin}", "basis": "order 1"}, name)
        for _ in range(self.pick([0, 1, 2]) if name else 0):
            yield from self.transfer(name)

    def step(self):
        listed = [self.state.names.get(one["provisional"]) for one in self.centre.get("proceedings")["proceedings"]]
        name = self.pick(sorted(filter(None, listed)) or [None])
        if not name:
            yield from self.register("IN-1")
        elif options := self.centre.get("proceedings/" + self.state.address(name))["next_steps"]:
            option = self.pick(options)
            fields = self.inputs.fields[option["kind"]]
            example = content(self.inputs.templates[option["kind"]][0]).items()
            stated = {p: v for p, v in example if p not in self.inputs.common and not is_reference(fields[p])}
            stated |= {option["field"]: option["state"]} if option.get("field") else {}
            yield self.decision("step", f"proceedings/@{name}/steps", {"kind": option["kind"], "fields": stated}, name)

    def subjects(self):
        return self.centre.get("persons/find", WHY | {"iin": self.pick(self.inputs.persons)["person.iin"]})["subjects"]

    def identity(self):
        conflicts = self.centre.get("persons/conflicts", **WHY)
        sides = self.pick(conflicts)["sides"] if conflicts else self.subjects()[:1] + self.subjects()[:1]
        if len(sides) > 1:
            body = {"first": int(sides[0]["subject"]), "second": int(sides[1]["subject"]), "basis": "order 1"}
            yield self.decision("identity", "persons/decisions", body | {"decision": self.pick(["link", "unlink"])})

    def reassign(self):
        for subject in self.subjects()[:1]:
            if names := [
                self.state.names[one["number"]] for one in subject["records"] if one["number"] in self.state.names
            ]:
                name = self.pick(names)
                body = {"records": ["#" + name], "subject": int(subject["subject"]), "basis": "order 1"}
                yield self.decision("reassign", "persons/parts", body, name)

    def decide_hold(self, do, body, **query):
        """Decides about a row of the queue, at the centre or through a connected office."""
        rows = [row for rows in holds.queue(self.state, **query).values() for row in rows]
        if rows := [row for row in rows if self.state.names.get(row["number"]) in self.cards]:
            row, at = self.pick(rows), self.pick(["centre", *filter(self.network.is_online, OFFICES)])
            name = self.state.names[row["number"]]
            body |= {"code": row["code"], "field": row["field"]} if do == "confirm" else {}
            yield self.decision(do, "held/" + do, body | {"number": "#" + name, "basis": "order 1"}, name) | {"at": at}

    def confirm(self):
        yield from self.decide_hold("confirm", {"all_like": self.dice.random() < 0.3})

    def reopen(self):
        yield from self.decide_hold("reopen", {}, confirmed="true")

    def decide(self):
        """A prison term has passed without a release. A supervisor decides, and the verdict may then be corrected."""
        yield from self.connect()
        days = ["event_date", "doc_date", "court.act_date", "court.in_force"]
        verdict = dict.fromkeys(days, str(TODAY - datetime.timedelta(days=700))) | self.inputs.stranger("CT-1", 1970)
        verdict |= {"outcome": "CONV", "sentence_kind": "PRISON", "sentence_months": 6, "conditional": False}
        if name := (yield from self.plain("CT-1", changes=verdict | {"case_no": "case-" + self.name})):
            outcome = self.pick([{"outcome": "in_custody"}, {"outcome": "ended", "day": str(TODAY)}])
            body = outcome | {"entry": "#" + name, "reason": "reply of the prison", "basis": "order 1"}
            at = self.pick(["centre", *filter(self.network.is_online, OFFICES)])
            yield self.decision("decide", "standings/decide", body, name) | {"at": at}
            if self.dice.random() < 0.5:
                yield from self.correct("field", name, changes={"sentence_months": 7})

    def block(self, name=None):
        scope = {"iin": self.pick(self.inputs.persons)["person.iin"]}
        if name or self.dice.random() < 0.7:
            name = name or self.record()
            scope = {"records": ["@" + name]}
        yield self.decision("block", "personal", ACT | scope | {"verb": "block", "ground": "94-V/24/1/4"}, name or "")
        if name:
            yield from self.correct(self.pick(["field", "officer"]), name)

    def blocks(self):
        return [one["matter"] for one in self.centre.get("personal", limit=1000) if one["state"] == "blocked"]

    def unblock(self):
        for matter in self.blocks()[:1]:
            yield self.decision("unblock", "personal", ACT | {"verb": "unblock", "matter": matter})

    def destroy(self):
        name = self.record()
        yield from self.block(name)
        for matter in sorted(self.blocks())[-1:]:
            yield self.decision("destroy", "personal", ACT | {"verb": "destroy", "matter": matter}, name)
            yield from self.correct(self.pick(["field", "whole", "officer"]), name)

    # Links and processes

    @staticmethod
    def link_state(offline=(), is_apart=False):
        return {"do": "links", "offline": list(offline), "apart": is_apart}

    def connect(self):
        if self.network.offline or self.network.is_apart:
            yield self.link_state()

    def links(self):
        yield self.link_state([one for one in TOWNS if self.dice.random() < 0.4], self.dice.random() < 0.3)

    def kill(self):
        yield {"do": "kill", "at": self.pick(list(self.network.nodes))}

    def drain(self):
        yield {"do": "drain"}

    def bundle(self):
        yield self.link_state(["KZ-75"], self.network.is_apart)
        name = yield from self.plain(self.pick(["CR-1", "WN-1"]), "other")
        yield from self.correct("field", name)
        yield {"do": "bundle", "at": "other", "record": name}

    # Stories

    def race(self):
        """An offline office and the centre amend the same fields."""
        yield from self.connect()
        name = self.record()
        at, paths = self.office(name), list(self.inputs.changes(self.cards[name]["form_code"], {}, 2))
        yield self.link_state([OFFICES[at]])
        for do, node in (self.pick(["field", "whole", "officer"]), at), ("officer", "centre"):
            roll = self.dice.random()
            if roll < 0.1 and node == "centre":
                yield from self.block(name)
            else:
                yield from self.cancel(name, node) if roll > 0.87 else self.correct(do, name, node, paths=paths)
        yield from self.connect()

    def change_back(self):
        """A whole card changes fields at one partner, and the next one changes them back at the other."""
        yield from self.connect()
        name = yield from self.plain(self.pick(["WN-1", "CT-1", "CR-1", "CR-3"]))
        before = self.cards[name]
        yield self.link_state([], is_apart=True)
        yield from self.correct("whole", name, "first", paths=self.inputs.changes(before["form_code"], {}, 3))
        back = dict.fromkeys(content(self.cards[name])) | content(before) | {"supersedes": name}
        yield from self.correct("whole", name, "second", back)
        yield from self.connect()

    def lists(self):
        """An officer and the sender change one list in turns, or concurrently."""
        yield from self.connect()
        name = yield from self.plain(self.pick(["CT-1", "CR-1"]))
        yield self.link_state(self.pick([[], ["KZ-39"]]))
        for do in "officer", self.pick(["officer", "field", "whole"]), "whole":
            codes = self.dice.sample(["CC-188", "CC-189", "CC-190"], self.pick([1, 1, 2]))
            yield from self.correct(do, name, changes={"articles": [{"code": code, "part": "2"} for code in codes]})
        yield from self.connect()

    def slip(self):
        """An end card has another notice's start or a mistyped year, or identifies nobody. It may then be corrected."""
        if notice := (yield from self.plain("WN-1")):
            right = {"start_ref": "@" + notice, "started": self.cards[notice]["started"], "date": str(TODAY)}
            right["case_no"] = self.cards[notice].get("case_no")
            wrong = self.pick([{"started": "2024-02-29"}, {"date": "2062-01-05"}, {"case_no": None}])
            nobody = {path: None for path in self.inputs.fields["WN-2"] if path.startswith("person.")}
            end = yield from self.plain("WN-2", changes=right | nobody | wrong, is_doubted=True)
            if end and self.dice.random() < 0.5:
                yield from self.correct(self.pick(["field", "officer"]), end, changes=right)

    def mark(self):
        """A verdict on a theft has a mark that leads to another register, and may then be corrected."""
        marks = {"marks": [self.pick(list(holds.REGISTERS))], "case_no": "case-" + self.name}
        name = yield from self.plain("CT-1", changes=marks | self.inputs.stranger("CT-1", 1970), is_doubted=True)
        if name and self.dice.random() < 0.3:
            yield from self.correct(self.pick(["field", "officer"]), name, changes={"marks": None})

    def child(self):
        """A verdict convicts a person below the age of liability."""
        changes = self.inputs.stranger("CT-1", 2015) | {"case_no": "case-" + self.name}
        yield from self.plain("CT-1", changes=changes, is_doubted=True)

    def twice(self):
        """An offence is registered again under another document id. One of the cards may then be cancelled."""
        if first := (yield from self.plain("CR-1", changes={"case_no": "case-" + self.name})):
            again = self.cards[first] | {"doc_id": self.name}
            second = yield from self.submit("register", "first", again, is_doubted=True)
            if second and self.dice.random() < 0.4:
                yield from self.cancel(self.pick([first, second]))

    def veto(self):
        """An officer cancels a signed card. The cancellation may then be confirmed, undone, or both."""
        yield from self.connect()
        if name := (yield from self.register(self.pick(["CT-1", "WN-1"]), "signed")):
            yield from self.cancel(name, "centre")
            if self.dice.random() < 0.6:
                body = {"number": "#" + name, "code": "R373", "basis": "order 1"}
                yield self.decision("confirm", "held/confirm", body, name)
            if self.dice.random() < 0.6:
                yield from self.undo(name)

    def wanted(self):
        """A wanted notice loses what identifies its person, and may then be ended."""
        if name := (yield from self.register("WN-1")):
            lost = ["person.iin", "person.surname", "person.name"][: self.pick([1, 3, 3])]
            yield from self.correct(self.pick(["field", "whole", "officer"]), name, changes=dict.fromkeys(lost))
            yield from self.register(self.pick(["WN-2", "CR-2"]))
