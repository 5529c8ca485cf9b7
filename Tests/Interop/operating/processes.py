"""Steps that start, stop, move and join nodes."""

import signal
import time

from operating.changes import Change, as_os_user, perform
from operating.cluster import Json, Node, Skip, free_address
from operating.world import World


def start(world: World, step: Json) -> None:
    world.cluster.start(world.cluster.node(step["node"]))


def stop(world: World, step: Json) -> None:
    world.cluster.stop(world.cluster.node(step["node"]))


def kill(world: World, step: Json) -> None:
    world.cluster.stop(world.cluster.node(step["node"]), signal.SIGKILL)


def address(world: World, step: Json) -> None:
    """Changes the address of a running member, which listens there from its next start."""
    node, new = world.cluster.node(step["at"]), free_address()
    if not node.is_running:
        raise Skip
    if as_os_user(world, step, "node", "address", new).status == 0:
        node.listen, world.has_new_addresses = new, True
        if step["restart"]:
            time.sleep(2)
            world.cluster.restart(node)


def renew(world: World, step: Json) -> None:
    node = world.cluster.node(step["at"])
    world.cluster.stop(node)
    as_os_user(world, step, "cert", "renew")
    world.cluster.start(node)


def issue_token(world: World, step: Json) -> str:
    place = ("--territory", step["code"]) if "code" in step else ("--role", "centre")
    result = perform(world, step, Change("cluster token", ("cluster", "token", *place)))
    if result.status:
        raise Skip
    return result.out.split()[0]


def join(world: World, step: Json, token: str = "", options: tuple[str, ...] = ()) -> None:
    cluster = world.cluster
    if step["node"] in cluster.nodes or step.get("code") in world.retired:
        raise Skip
    if "partner" in step:
        options += ("--partner", cluster.node(step["partner"]).listen)
    node = Node(step["node"], cluster.path(step["node"]), step.get("code", ""))
    words = ("node", "join", "--token", token or issue_token(world, step), "--name", node.name, *options)
    words += ("--listen", node.listen, "--data", node.data)
    result = first = cluster.esep(*words, interrupt=step.get("interrupt"))
    if first.status and cluster.leader(15):
        result = cluster.esep(*words)
        is_judged = first.was_interrupted and not options and not world.colleague
        if is_judged and result.is_lasting_refusal and "The token was not used" not in result.text:
            cluster.fail("repeat: node join fails", result.text)
    if result.status:
        raise Skip
    cluster.nodes[node.name] = node
    world.opened.add(node.code)
    cluster.start(node)
