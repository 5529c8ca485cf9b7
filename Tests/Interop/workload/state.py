"""What the workload has sent and seen, and its failures."""

import collections
import datetime
import json
import re
import urllib.parse

from workload.inputs import flat
from workload.network import WHY


class State:
    def __init__(self, network, inputs):
        self.network, self.inputs, self.cards = network, inputs, inputs.cards
        self.steps, self.failures = [], set()
        self.operations, self.kinds = collections.Counter(), collections.Counter()
        # The provisional number of each document, and the reverse.
        self.numbers, self.names = {}, {}
        # An office knows a joined record by the number of its own card.
        self.twins = {}
        # For each record: its territories, and its latest state at the centre.
        self.holders, self.national = {}, {}
        # The records that nodes have shown since the last step. Each read costs an audit entry.
        self.shown = {}
        # The amendments of each record since all its holders last agreed.
        self.unsettled = collections.defaultdict(list)
        # The last visible fields of each wanted notice and end card, and the notices that an officer has reassigned.
        self.notices, self.reassigned = {}, set()
        # The records of which a supervisor has confirmed something.
        self.confirmed = set()
        # The register entry of each verdict about which a supervisor has decided.
        self.decided = {}

    def number(self, name, at=""):
        return self.numbers.get(self.twins.get((at, name), name), name)

    def address(self, name, at=""):
        return urllib.parse.quote(self.number(name, at), safe="")

    def show(self, node, name):
        if (node, name) not in self.shown:
            self.shown[node, name] = node.call("records/" + self.address(name, node.name), **WHY)[1]
        return self.shown[node, name]

    def resolved(self, body):
        """Replaces "@d7" by the provisional number of document d7, and "#d7" by the confirmed number of its record."""

        def number(match):
            found = self.numbers.get(match[2]) if match[1] == "@" else self.national.get(match[2], {}).get("number")
            return json.dumps(found or match[2])

        return json.loads(re.sub(r'"([@#])(d\d+)"', number, json.dumps(body)))

    def document(self, body):
        return self.network.signed(self.resolved(body))

    def plain(self, value):
        """Ignores the order of lists, white space, and the notation of references, numbers, times and unknown."""
        if isinstance(value, list):
            return sorted({str(self.plain(one)) for one in value}) or None
        if isinstance(value, dict):
            return sorted((path, self.plain(one)) for path, one in flat(value).items())
        text = " ".join(str(value).split())
        if text == "UNKNOWN":
            return "unknown"
        if reference := re.fullmatch(r"(?:@|[\w-]+/)(d\d+)", text):
            return reference[1]
        if re.fullmatch(r"-?\d+\.\d+", text):
            return text.rstrip("0").rstrip(".")
        if re.match(r"\d{4}-..-..T", text):
            return datetime.datetime.fromisoformat(text).timestamp()
        return None if value is None else self.names.get(text, text)

    def differences(self, one, other, paths=None):
        pairs = {path: (one.get(path), other.get(path)) for path in sorted({*one, *other} if paths is None else paths)}
        return {path: (a, b) for path, (a, b) in pairs.items() if a != b and self.plain(a) != self.plain(b)}

    @staticmethod
    def line(step):
        return json.dumps(step, ensure_ascii=False) + "\n"

    def fail(self, oracle, what, details, record=""):
        """Prints the first failure of its kind, with the steps of its record and the state of the links for each."""
        if (oracle, str(what)) in self.failures:
            return
        self.failures.add((oracle, str(what)))
        print(f"FAILED: {oracle}: {what}, {record} after step {len(self.steps)}: {str(details)[:2000]}")
        own = [step for step in self.steps if step.get("record") == record]
        names = {record, *re.findall(r'[@#/](d\d+)"', json.dumps(own))}
        links = []
        for step in self.steps if own else []:
            if step["do"] == "links":
                links.append(step)
            elif step.get("record") in names:
                print("".join("    " + self.line(one) for one in [*links[-2:], step]), end="")
                links = []

    def print_counts(self):
        for title, counts in ("operations", self.operations), ("new cards", self.kinds):
            names = sorted({name for name, _ in counts})
            print(f"{title}, accepted/refused:", ", ".join(f"{n} {counts[n, True]}/{counts[n, False]}" for n in names))
