"""Sets up the cluster, and executes the steps of two operators."""

import contextlib
import json
import threading
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

from operating import centre, disasters, health, processes, territories
from operating.cluster import Fatal, Json, Node, Skip, until
from operating.world import CODES, World

STEPS: dict[str, Callable[[World, Json], object]] = {
    step.__name__: step for step in (
        processes.start, processes.stop, processes.kill, processes.address, processes.renew, processes.join,
        centre.member, centre.transfer, centre.rekey, centre.config, centre.enact,
        territories.cap, territories.burst, territories.open_office, territories.retire, territories.reseat,
        territories.rebuild, territories.backup, territories.restore, territories.export_bundle,
        territories.import_bundle, territories.import_receipt, territories.bundle_key,
        disasters.end_setup, disasters.race, disasters.flip, disasters.lose_centre,
    )
}
# These steps need the cluster for themselves.
DISASTERS = ("end_setup", "race", "flip", "lose_centre")


def set_up(world: World) -> None:
    cluster = world.cluster
    first = cluster.nodes["c1"] = Node("c1", cluster.path("c1"))
    cluster.must("node", "init", "--role", "centre", "--name", "c1", "--listen", first.listen, "--data", first.data)
    cluster.start(first)
    cluster.required_leader()
    joins = [{"node": "c2"}, {"node": "c3"}, {"node": "t1", "code": CODES[0]}, {"node": "t2", "code": CODES[1]}]

    def has_joined(step: Json) -> bool:
        with contextlib.suppress(Skip):
            processes.join(world, step | {"at": "c1"})
        return step["node"] in cluster.nodes

    with ThreadPoolExecutor() as operators:
        if not all(operators.map(lambda step: until(partial(has_joined, step)), joins)):
            raise Fatal("status: a node cannot join a new cluster", "see the last commands")
    # The steps of a seed must not depend on the order in which the joins ended.
    cluster.nodes = dict(sorted(cluster.nodes.items()))
    cluster.must("centre", "member", "promote", "c2", "c3", "--data", first.data)
    Path(cluster.path("backup.pub")).write_text(cluster.must("backup", "key", "--to", cluster.path("backup.key")))
    health.heal(world)
    # Without a confirmed card, the oracles about cards would pass in vain.
    world.clients.confirm_card(cluster.node("t1"))


class Execution:
    """A step with `beside` is the work of the second operator, and runs during the next step."""

    def __init__(self, world: World) -> None:
        self.world = world

    def run(self, step: Json) -> None:
        self.world.cluster.note(f"STEP {json.dumps(step)}")
        with contextlib.suppress(Skip):
            STEPS[step["do"]](self.world, step)
            self.world.cluster.counts[step["do"]] += 1

    def run_beside(self, step: Json) -> None:
        try:
            self.run(step | {"desk": 1})
        except Exception as error:
            self.world.cluster.fail("crash: the second operator's step fails", repr(error))
            raise

    def execute(self, step: Json) -> None:
        world = self.world
        if step["do"] in DISASTERS:
            self.wait_for_colleague()
        elif step.get("beside") and world.colleague is None:
            world.colleague = threading.Thread(target=self.run_beside, args=[step], daemon=True)
            world.colleague.start()
            return
        self.run(step)
        self.wait_for_colleague()
        time.sleep(step.get("pause", 0))
        world.cluster.notice_ends()

    def wait_for_colleague(self) -> None:
        if self.world.colleague:
            self.world.colleague.join()
        self.world.colleague = None
