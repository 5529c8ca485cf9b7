"""Steps of several commands. Each begins with a healthy cluster, so that its oracle is exact."""

import json
import os
import signal
import time
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime
from functools import partial
from typing import Any

from operating import centre, health, territories
from operating.clients import Card
from operating.cluster import PATIENCE, Cluster, Fatal, Json, Node, Skip, until
from operating.world import World

# From the fourth repair within an hour, a member waits for minutes.
FLIPS_OF_A_NODE = 2


def followers(cluster: Cluster) -> list[Node]:
    leader = cluster.required_leader()
    return [node for node in cluster.members() if node is not leader]


def end_setup(world: World, _: Json) -> None:
    if not world.staff.is_in_setup:
        raise Skip
    health.heal(world)
    centre.appoint_officers(world)


def race(world: World, step: Json) -> None:
    """Two operators each demote a follower during a backlog. Of four voters one is dead, so only one change is safe."""
    cluster = world.cluster
    health.resize(world, 4)
    dead, *living = followers(cluster)
    cluster.stop(dead, signal.SIGKILL)
    leader = cluster.required_leader()
    sessions = [desk.session(leader, PATIENCE) for desk in world.staff.desks["operator"]]
    for office in cluster.offices()[:1]:
        # The centre keeps up with a territory that registers. A backlog needs cards that arrive all at once.
        limit = {"at": leader.name, "code": office.code}
        territories.cap(world, limit | {"on": True})
        territories.burst(world, {"at": office.name, "seed": step["seed"], "count": 800})
        territories.cap(world, limit | {"on": False})

    def demote(node: Node, session: str) -> int:
        return cluster.esep("centre", "member", "demote", node.name, "--data", leader.data, session=session).status

    with ThreadPoolExecutor() as operators:
        statuses = list(operators.map(demote, living, sessions))
    if statuses == [0, 0] or not cluster.ask_leader("check", PATIENCE):
        raise Fatal("quorum: two changes together stop the centre", f"exit statuses {statuses}")
    cluster.counts["races with a winner"] += 0 in statuses
    cluster.start(dead)


def flip(world: World, step: Json) -> None:
    """Flips a bit in a database of a voter. A restart begins the scan that finds it at the latest."""
    cluster = world.cluster
    health.resize(world, 3)
    node = cluster.required_leader() if step["leader"] else followers(cluster)[0]
    if node.flipped_bits == FLIPS_OF_A_NODE:
        raise Skip
    node.flipped_bits += 1
    if step["stopped"]:
        cluster.stop(node)
    with open(os.path.join(node.data, step["file"]), "r+b") as file:
        offset = int(step["place"] * os.fstat(file.fileno()).st_size)
        os.pwrite(file.fileno(), bytes([os.pread(file.fileno(), 1, offset)[0] ^ 1 << step["bit"]]), offset)
    cluster.note(f"flipped bit {step['bit']} of byte {offset} in {step['file']} of {node.name}")
    if not step["stopped"]:
        time.sleep(3)
        cluster.stop(node)
    started = time.time()
    cluster.start(node)

    def is_sound() -> bool:
        own = node.call("node") or {}
        if own.get("damage") or not own.get("page_scan"):
            return False
        return datetime.fromisoformat(own["page_scan"]["completed_at"]).timestamp() >= started

    if not until(is_sound, 2 * PATIENCE):
        raise Fatal("heals: a voter stays damaged", f"{node.name}: {node.call('node')} {node.last_lines()}")
    health.heal(world)
    cluster.stop(node)
    if (verified := cluster.esep("node", "verify", "--data", node.data)).status:
        raise Fatal("heals: damage outlasts a complete scan", f"{node.name}: {verified.text}")
    cluster.start(node)


def decisions(node: Node) -> Any:
    settings, editions = node.call("config"), node.call("editions")
    return settings and editions and (settings, [edition["from"] for edition in editions])


def agreed_decisions(world: World) -> Any:
    """Returns the settings and editions, once every territory has those of the centre."""
    def agreed() -> Any:
        central = (leader := world.cluster.leader()) and decisions(leader)
        return all(decisions(node) == central for node in world.cluster.offices()) and central

    if found := until(agreed):
        return found
    raise Fatal("heals: the nodes know different decisions", {one.name: decisions(one) for one in world.cluster.all()})


def catch_up(cluster: Cluster, node: Node) -> None:
    """Waits until a member has applied all that any member has applied now."""
    def applied() -> dict[str, int]:
        return {one["name"]: one["applied"] for one in cluster.ask_leader("members", PATIENCE) or []}

    goal = max(applied().values(), default=0)
    if not until(lambda: applied().get(node.name, -1) >= goal):
        raise Fatal("heals: a member does not catch up", f"{node.name}: {applied()}")


def recover(world: World, node: Node) -> None:
    cluster, data = world.cluster, ("--data", node.data)
    cluster.must("centre", "recover", "plan", *data)
    sentence = json.loads(cluster.must("centre", "recover", "apply", *data, "--json"))["sentence"]
    cluster.must("centre", "recover", "apply", *data, "--sentence", sentence, lines=world.staff.recovery_lines())
    cluster.must("centre", "recover", "verify", *data)
    cluster.start(node)


def check_lost_cards(world: World, node: Node, cards: list[Card]) -> None:
    """Checks as soon as one territory has reported. A stopped one, or one that lacks the address, may never report."""
    if until(partial(world.clients.check_wanted, cards[0], node), 30):
        for card in cards[1:]:
            world.clients.check_wanted(card, node)
        world.cluster.counts["checks during a recovery"] += 1


def lose_centre(world: World, step: Json) -> None:
    """Loses all members, and continues from a backup or from a follower that was stopped earlier.

    The lost entries are cards, audited reads, a setting and an edition. The territories must return all but the reads.
    No node joins meanwhile, and no key changes, because a recovery may lose these.
    """
    cluster = world.cluster
    health.resize(world, 3)
    if not cluster.offices():
        raise Skip
    survivor = followers(cluster)[0]
    catch_up(cluster, survivor)
    if not step["from_backup"]:
        cluster.stop(survivor, signal.SIGKILL)
    elif not until(lambda: territories.backup(world, {"at": survivor.name})):
        raise Fatal("status: a healthy member makes no backup", survivor.last_lines())
    meanwhile = {"at": cluster.required_leader().name}
    centre.config(world, meanwhile | step["config"])
    if step["days"]:
        centre.enact(world, meanwhile | {"days": step["days"]})
    lost_cards = [world.clients.confirm_card(office) for office in cluster.offices()]
    before = agreed_decisions(world)
    if step["away"] and len(cluster.offices()) > 1:
        cluster.stop(cluster.offices()[0])
    for node in cluster.members():
        if node is not survivor:
            cluster.discard(node)
    if step["from_backup"]:
        territories.restore_files(world, step | {"at": survivor.name})
    recover(world, survivor)
    world.forget_backups()
    check_lost_cards(world, survivor, lost_cards)
    health.heal(world)
    if not until(lambda: decisions(survivor) == before):
        cluster.fail("recovery: a decision is lost", f"{before} became {decisions(survivor)}")
    health.resize(world, 3)
