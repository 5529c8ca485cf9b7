"""The systematic pass: corrects each field of the catalogue to its limits and removes it, in NDJSON streams.

Kinds share most fields. The seed chooses one kind for each, and every kind gets at least one card.
"""

from workload import oracles
from workload.execution import note
from workload.inputs import content, correction_of, is_reference


def send(state, steps):
    results = state.network.nodes["other"].stream([state.document(step["body"]) for step in steps])
    for step, result in zip(steps, results, strict=True):
        note(state, step, 201 if result.get("number") else 422, result)
    return [step for step in steps if step["status"] < 300]


def add_step(state, do, make, record=None):
    name = f"d{len(state.steps) + 1}"
    state.steps.append(
        {"do": do, "id": name, "at": "other", "record": record or name, "path": "documents", "body": make(name)}
    )
    return state.steps[-1]


def register(state, kind):
    """Returns the name of a new card with its own referenced cards, or None if a territory cannot register it."""
    inputs = state.inputs
    for template in inputs.dice.choice(inputs.templates[kind]), inputs.templates[kind][0]:
        references = {}
        for path, field in inputs.fields[kind].items():
            if path in template and is_reference(field) and not field["set"] and kind not in field["type"]:
                references[path] = f"@{register(state, field['type'].split()[2].rstrip(','))}"

        def card(name, template=template, references=references):
            return inputs.card(template, name, "KZ-75") | references

        if send(state, [step := add_step(state, "register", card)]):
            return step["record"]
    return None


def corrections(inputs, field, card):
    """Returns the values to send one after another. The last one restores the card."""
    values = [inputs.value(field)] if field["set"] else inputs.edges(field)[:2] or [inputs.value(field)]
    return [None, *values, card.get(field["path"])]


def run(state):
    inputs, node = state.inputs, state.network.nodes["other"]
    planned, seen = {}, set()
    for kind in inputs.dice.sample(list(inputs.fields), len(inputs.fields)):
        fields = [one for one in content(inputs.fields[kind]).values() if (one["path"], one["type"]) not in seen]
        # Several fields share a card, but its history stays short.
        for first in range(0, max(1, len(fields)), 4):
            if name := register(state, kind):
                own, card = fields[first : first + 4], state.cards[name]
                planned[name] = [{one["path"]: value} for one in own for value in corrections(inputs, one, card)]
                seen |= {(one["path"], one["type"]) for one in own}
    shown = {name: state.show(node, name) for name in planned}
    for turn in range(max(map(len, planned.values()))):
        steps = []
        for name in (one for one in planned if turn < len(planned[one])):

            def correction(document, name=name, turn=turn):
                return correction_of(state.cards[name], document, name) | planned[name][turn]

            steps.append(add_step(state, "field", correction, name))
        for step in send(state, steps):
            before, after = shown[step["record"]], state.show(node, step["record"])
            shown[step["record"]] = after
            if not oracles.restrictions(after):
                oracles.check_response(state, step, None, {}, before, after)
    print(f"systematic pass: {len(seen)} fields of {len({one['kind'] for one in shown.values()})} kinds")
