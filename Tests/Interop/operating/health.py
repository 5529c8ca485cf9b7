"""Brings the cluster into a healthy state by the manual's means."""

import contextlib
import re

from operating import centre, processes, territories
from operating.cluster import PATIENCE, Fatal, Skip, until
from operating.world import World

ATTEMPTS = 12
# Warnings that name the territories' nodes which have not followed a recovery or a new authority yet.
AWAITED = ("The recovered centre can lack", "These nodes still trust the former authority")


def complaints(world: World) -> list[str]:
    cluster = world.cluster
    cluster.notice_ends()
    if not (check := cluster.ask_leader("check")):
        return ["the centre has no leader"]
    territories.follow_closures(world)
    found: list[str] = [text for name in ("failures", "refused_logs", "damaged_nodes") for text in check.get(name, [])]
    found += [check["outage"]] if check.get("outage") else []
    awaited = " ".join(text for text in check.get("warnings", []) if text.startswith(AWAITED))
    closing = [line["node"] for line in cluster.ask_leader("territories") or [] if line.get("closing")]
    for node in cluster.offices():
        status, own = node.call("status") or {}, node.call("node") or {}
        if not status.get("centre", {}).get("connected") or status["log"]["backlog"]:
            found.append(f"{node.name} does not deliver: {own.get('reason')} {status.get('line_faults')}")
        elif own.get("state") not in ("serving", "restored"):
            found.append(f"{node.name} is {own.get('state')}: {own.get('reason')}")
        elif node.name in closing or re.search(rf"\b{node.name}\b", awaited):
            found.append(f"the centre waits for {node.name}")
    return found


def remove_limits(world: World) -> None:
    if leader := world.cluster.leader(30):
        for code in [code for code in sorted(world.capped) if world.cluster.offices(code)]:
            territories.cap(world, {"code": code, "on": False, "at": leader.name})


def spread_addresses(world: World) -> None:
    """Gives the centre's addresses to the nodes that were offline during a change."""
    cluster = world.cluster
    addresses = ",".join(node.listen for node in cluster.members())
    for node in cluster.all():
        cluster.stop(node)
        cluster.esep("node", "address", "--centre", addresses, "--data", node.data)
        cluster.start(node)
    world.has_new_addresses = False


def heal(world: World) -> None:
    """Starts all nodes and removes all limits. Afterwards every territory has delivered its log."""
    for node in world.cluster.all():
        world.cluster.start(node)
    for seconds in 30, 30, PATIENCE:
        remove_limits(world)
        if until(lambda: not complaints(world), seconds):
            world.is_rekeying = False
            return
        world.cluster.note(f"not healthy: {complaints(world)}")
        if world.has_new_addresses:
            spread_addresses(world)
    raise Fatal("heals: the cluster stays unhealthy", complaints(world))


def resize(world: World, size: int) -> None:
    """Leaves a healthy centre of exactly `size` voters, without other nodes.

    Existing nodes get one chance of a promotion, because a new member costs three starts of the program.
    """
    cluster = world.cluster
    tried: set[str] = set()
    for _ in range(ATTEMPTS):
        heal(world)
        roles, leader = cluster.roles(PATIENCE), cluster.required_leader().name
        for node in cluster.members():
            if roles.get(node.name) == "removed":
                cluster.discard(node)
        followers = [name for name, role in roles.items() if role == "voter" and name != leader]
        others = [name for name, role in roles.items() if role in ("learner", "joined")]
        step = {"at": leader, "wait": PATIENCE}
        missing = max(size - 1 - len(followers), 0)
        if names := [name for name in others if name in cluster.nodes and name not in tried][:missing]:
            tried.update(names)
            centre.member(world, step | {"verb": "promote", "nodes": names, "wait": 60})
        elif surplus := others + followers[size - 1:]:
            centre.member(world, step | {"verb": "remove", "nodes": surplus[:1]})
        elif names := [world.spare_name() for _ in range(missing)]:
            with contextlib.suppress(Skip):
                for name in names:
                    processes.join(world, step | {"node": name})
                centre.member(world, step | {"verb": "promote", "nodes": names})
        else:
            return
    raise Fatal(f"heals: the centre does not get {size} voters", cluster.roles())
