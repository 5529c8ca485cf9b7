"""The oracles at the end of a run, when the clients have stopped."""

import collections
from collections.abc import Iterator
from functools import partial

from operating import disasters, health
from operating.clients import Card
from operating.cluster import Fatal, Json, Node, until
from operating.world import World


def resubmit(world: World) -> None:
    for node in world.cluster.offices():
        for card in world.clients.unanswered(node.code):
            if not until(partial(world.clients.submit, card, node)):
                raise Fatal("heals: a territory refuses cards", node.request("documents", card.document))


def centre_records(world: World) -> Iterator[Json]:
    after = ""
    for _ in range(10_000):
        path = "records?limit=500" + after
        if not (page := until(partial(world.clients.read, world.cluster.required_leader(), path))):
            raise Fatal("heals: the centre lists no records", path)
        yield from page["records"]
        if not page.get("next"):
            return
        after = f"&after={page['next']}"
    raise Fatal("cards: the centre's list has no last page", after)


def check_cards(world: World) -> None:
    cluster = world.cluster
    for node in cluster.offices():
        if not until(partial(world.clients.read_numbers, node, 500)):
            cluster.fail("heals: a territory lists no records", node.call("node"))
    stored = collections.defaultdict(list)
    for line in centre_records(world):
        stored[line["document"]].append(line["number"])
    for name, card in world.clients.cards.items():
        if not stored[name] and (card.numbers or card.is_acknowledged):
            cluster.fail("cards: a card is lost", f"{name} of {card.code} {card.numbers}")
        elif len(stored[name]) > 1 or len(card.numbers | set(stored[name])) > 1:
            cluster.fail("cards: a card has two numbers", f"{name}: {stored[name]}, shown as {card.numbers}")
    numbers = collections.Counter(number for found in stored.values() for number in found)
    cluster.counts["records"] = len(numbers)
    if twice := [number for number, count in numbers.items() if count > 1]:
        cluster.fail("cards: a number is used twice", twice)


def check_node(world: World, node: Node, agreed: object, cards: list[Card]) -> None:
    if not until(lambda: disasters.decisions(node) == agreed):
        world.cluster.fail("heals: a node knows other decisions", f"{node.name}: {disasters.decisions(node)}")
    for card in cards:
        if not until(partial(world.clients.check_wanted, card, node)):
            raise Fatal("heals: a node answers no wanted check", f"{node.name}: {node.call('node')}")


def check(world: World) -> None:
    cluster = world.cluster
    health.heal(world)
    resubmit(world)
    health.heal(world)
    check_cards(world)
    agreed, roles = disasters.agreed_decisions(world), cluster.roles(30)
    if missing := world.editions - set(agreed[1]):
        cluster.fail("status: an enacted edition is missing", missing)
    nodes = cluster.offices() + [node for node in cluster.members() if roles.get(node.name) in ("voter", "learner")]
    for node in nodes:
        check_node(world, node, agreed, world.clients.confirmed()[::15])
    for node in nodes:
        cluster.stop(node)
        if (verified := cluster.esep("node", "verify", "--data", node.data)).status:
            cluster.fail("crash: node verify fails", f"{node.name}: {verified.text}")
