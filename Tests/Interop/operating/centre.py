"""Steps that change the centre's members, settings, editions and officers."""

import datetime
import os

import invented
from nodes import ACT as ORDER
from nodes import TODAY
from operating.changes import Change, perform
from operating.clients import PURPOSE
from operating.cluster import PATIENCE, Fatal, Json, Result, Skip, until
from operating.staff import Desk
from operating.world import ACT, CODES, World

SETTINGS = {"article-prefix": "requires_article_prefix", "load-approval": "requires_load_approval"}
# Roles that the named nodes may have after `esep centre member VERB`.
GOALS = {
    "add": [{"learner", "voter"}], "promote": [{"voter"}], "demote": [{"learner"}], "remove": [{"removed"}],
    "replace": [{"removed"}, {"voter"}],
}


def member(world: World, step: Json) -> Result:
    cluster, verb, names = world.cluster, step["verb"], step["nodes"]

    def is_in_effect() -> bool | None:
        roles = cluster.roles(3)
        return all(roles.get(name) in goal for name, goal in zip(names, GOALS[verb] * len(names))) if roles else None

    before, has_quorum = cluster.roles(3), cluster.ask_leader("check")
    wait = ("--wait", f"{step.get('wait', 10)}s") if verb in ("promote", "replace") else ()
    change = Change(f"member {verb}", ("centre", "member", verb, *names, *wait), is_in_effect, has_dry_run=True)
    change.is_guarded = verb in ("remove", "replace") and before.get(names[0]) == "voter"
    result = perform(world, step, change)
    if has_quorum and result.status == 0 and not world.colleague and not cluster.ask_leader("check", PATIENCE):
        raise Fatal(f"quorum: member {verb} stops the centre", result.text)
    return result


def transfer(world: World, step: Json) -> None:
    """The effect is not judged, because a slow voter gives leadership back."""
    perform(world, step, Change("member transfer", ("centre", "member", "transfer", step["node"]), has_dry_run=True))


def rekey(world: World, step: Json) -> None:
    result = perform(world, step, Change("member rekey", ("centre", "member", "rekey"), has_dry_run=True))
    if result.was_interrupted or not result.is_definite_failure:
        world.is_rekeying = True
        world.forget_backups()


def config(world: World, step: Json) -> None:
    def is_in_effect() -> bool | None:
        present = world.cluster.ask_leader("config", 3)
        return bool(present.get(SETTINGS[step["setting"]])) == (step["value"] == "required") if present else None

    words = ("cluster", "config", "--" + step["setting"], step["value"], *ACT)
    change = Change("cluster config", words, is_in_effect, has_dry_run=True, is_guarded=step["value"] == "optional")
    perform(world, step, change)


def enact(world: World, step: Json) -> None:
    cluster, day = world.cluster, str(TODAY + datetime.timedelta(step["days"]))
    folder, node = cluster.path(day), cluster.node(step["at"])
    if os.path.exists(folder) or cluster.esep("catalogue", "export", folder, "--data", node.data).status:
        raise Skip

    def is_in_effect() -> bool | None:
        editions = cluster.ask_leader("editions", 3)
        return any(edition["from"] == day for edition in editions) if editions else None

    words = ("catalogue", "enact", folder, "--from", day, *ACT)
    change = Change("catalogue enact", words, is_in_effect, "supervisor", is_guarded=True)
    if perform(world, step, change).status == 0:
        world.editions.add(day)


def appoint(world: World, desk: Desk, role: str, serial: int, code: str = "") -> None:
    login = f"{role}-{serial}"
    officer = {"login": login, "name": login, "post": role, "body": "test", "role": role}
    officer |= {"territory": code} if code else {}
    request = ORDER | officer | {"verb": "add", "iin": invented.person(14_000 + serial)["iin"]}
    status, response = 0, None

    def is_decided() -> bool:
        nonlocal status, response
        status, response = world.cluster.required_leader().request("officers", request)
        return not (status == 503 and response["definite"])

    until(is_decided)
    if 200 <= status < 300:
        desk.officers.append(response)
    elif code not in world.retired:
        raise Fatal("status: an officer cannot be added during setup", response)


def appoint_officers(world: World) -> None:
    """Ends setup. The operators come last, because all further accounts need the approval of two."""
    cluster, staff = world.cluster, world.staff
    posts = [(staff.readers[code], "supervisor", code) for code in (*CODES, "", "")]
    posts += [(desk, role, "") for role in ("supervisor", "operator") for desk in staff.desks[role]]
    for serial, (desk, role, code) in enumerate(posts):
        appoint(world, desk, role, serial, code)
    if not until(lambda: (present := cluster.ask_leader("config")) and not present.get("in_setup")):
        raise Fatal("approval: setup does not end", cluster.ask_leader("check"))
    if cluster.required_leader().call("persons/find", {"iin": invented.person(0)["iin"]} | PURPOSE):
        cluster.fail("approval: the OS user reads personal data after setup", "persons/find")
