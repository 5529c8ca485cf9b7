"""Sends a step to its node, records the result, and calls the oracles."""

import re

from workload import holds, oracles, standings
from workload.inputs import present
from workload.network import OFFICES

OPENING = ("register", "signed", "zero")


def execute(state, step):
    if state.network.is_held_too_long():
        renew_links(state)
    step.setdefault("id", f"d{len(state.steps) + 1}")
    state.steps.append(step)
    do, network = step["do"], state.network
    is_accepted = True
    if "path" not in step:
        state.shown.clear()
    if do == "links":
        network.set_links(step["offline"], step["apart"])
    elif do == "kill":
        network.nodes[step["at"]].kill()
        network.nodes[step["at"]].start()
    elif do == "drain":
        network.drain_and_restart()
    elif do == "bundle":
        carry_bundle(state, step)
    else:
        is_accepted = request(state, step)
    state.operations[do, is_accepted] += 1
    if not is_accepted:
        return
    is_local = "path" in step and step["path"] != "personal"
    network.settle([step["at"]] if is_local else OFFICES)
    names = [name for name in state.unsettled if not is_local or name == step["record"]]
    for name in names:
        # The partner's copy of a new card is compared after its first amendment, and at the end.
        is_new = do in OPENING and step["copies"] != 1 and network.is_online(step["at"])
        oracles.check_agreement(state, name, [step["at"]] if is_new else None)
    if do == "identity" or any(name in state.notices for name in names):
        oracles.check_wanted(state, names if is_local and do in oracles.CORRECTIONS else state.notices)
    if do in ("confirm", "reopen") or step.get("is_doubted"):
        holds.check(state, [step["record"]])
    if step.get("record") in state.decided:
        standings.check(state, step)


def renew_links(state):
    """Lets offline offices catch up once, so that they keep their links on a slow machine."""
    network = state.network
    offline, is_apart = network.offline, network.is_apart
    network.set_links([], False)
    network.settle()
    state.shown.clear()
    # An amendment that is still on its way would change a record in the middle of the next step.
    for name in list(state.unsettled):
        oracles.check_agreement(state, name)
    network.set_links(offline, is_apart)
    state.shown.clear()


def reconnect(state):
    execute(state, {"do": "links", "offline": [], "apart": False})


def request(state, step):
    do, name, node = step["do"], step["record"], state.network.nodes[step["at"]]
    is_document = step["path"] == "documents"
    body = state.document(step["body"]) if is_document else state.resolved(step["body"])
    before = state.show(node, name) if do in oracles.AMENDMENTS else {}
    checked = node.call("documents", body, check="only") if is_document else None
    path = re.sub(r"@(d\d+)", lambda match: state.address(match[1], step["at"]), step["path"])
    if do == "confirm":
        # The version differs in a replay, so a step does not store it.
        body |= {"seen": node.call(path, body | {"dry_run": True})[1].get("seen", "0")}
    if do == "decide":
        body["entry"] = "1/" + body["entry"]
    status, response = destroy(state.network, body) if do == "destroy" else node.call(path, body)
    response = response if isinstance(response, dict) else {}
    note(state, step, status, response)
    after = state.show(node, name) if before or (do in OPENING and status < 300) else {}
    oracles.check_response(state, step, checked, response, before, after)
    return status < 300


def note(state, step, status, response):
    do, name, body = step["do"], step["record"], step["body"]
    state.shown.clear()
    problems = [one for one in response.get("problems", []) + response.get("warnings", []) if isinstance(one, dict)]
    step["status"], step["copies"] = status, response.get("copies")
    step["got"] = [f"{one['code']} {one.get('field')}" for one in problems] or [response.get("detail", "")]
    if do in ("register", "signed"):
        state.kinds[body["form_code"], status < 300] += 1
    if status >= 300 or do == "repeat":
        return
    if step["path"] == "documents":
        state.numbers[step["id"]], state.names[response["number"]] = response["number"], name
    if do in OPENING:
        state.cards[name], state.holders[name] = body, {OFFICES[step["at"]]}
    elif do in ("field", "whole"):
        state.cards[name] = present(state.cards[name] | {p: v for p, v in body.items() if not isinstance(v, dict)})
    elif do == "transfer":
        state.holders[name] = {body["to"]} | (set() if body["release"] else state.holders[name])
    elif do == "reassign":
        state.reassigned.add(name)
    elif do == "confirm":
        state.confirmed |= {name, *(state.names.get(number) for number in response["numbers"])}
    elif do == "decide":
        state.decided[name] = response["entry"]
    elif do == "reopen":
        state.confirmed.discard(name)
    elif do == "join":
        twin = state.twins["other", name] = body["other"][1:]
        state.holders[name] |= state.holders[twin]
        for table in state.cards, state.national, state.notices:
            table.pop(twin, None)
    restricted = [one for one, record in state.national.items() if record.get("restrictions")]
    listed = [state.names.get(number) for number in response.get("records", [])]
    for one in dict.fromkeys([name, *listed, *(restricted if step["path"] == "personal" else [])]):
        if one in state.cards:
            state.unsettled[one].append(step)


def destroy(network, body):
    """One data protection officer requests the destruction, and another approves it."""
    first, second = network.session("first.dpo"), network.session("second.dpo")
    status, response = network.centre.call("personal", body, first)
    if not (request := re.search(r"Request (\d+) is stored", response.get("detail", ""))):
        return status, response
    return network.centre.call(f"approvals/{request[1]}", {"verb": "approve"}, second)


def carry_bundle(state, step):
    network, files = state.network, [f"{state.network.folder}/{step['id']}-{place}" for place in (1, 2)]
    office, centre = ["--data", network.nodes[step["at"]].directory], ["--data", network.centre.directory]

    def exchange():
        if files:
            file = files.pop(0)
            network.cluster.run("bundle", "export", "--to", file + ".bundle", *office)
            network.cluster.run("bundle", "import", file + ".bundle", "--receipt", file + ".receipt", *centre)
            network.cluster.run("bundle", "import", file + ".receipt", *office)

    exchange()
    # The centre can block a restricted person's new card after the receipt. The next receipt must bring that decision.
    oracles.check_agreement(state, step["record"], [step["at"]], carry_restriction=exchange)
