"""Draws the steps that an operator might take in the present state. Timing can therefore change a seed's steps."""

import contextlib
import random
from collections.abc import Callable, Iterator

from operating.centre import SETTINGS
from operating.cluster import Fatal, Json
from operating.execution import DISASTERS
from operating.world import CODES, World

Choice = tuple[str, float, Callable[[], Json]]
CONCURRENT = ("member", "transfer", "rekey", "config", "enact", "import_bundle")
DATABASES = ("store.sqlite", "store.sqlite", "index.sqlite", "keyring.sqlite")
# Seconds for an election on a busy machine.
ELECTION = 20


class Drawing:
    def __init__(self, world: World, seed: int, avoided: list[str]) -> None:
        self.world, self.dice, self.avoided = world, random.Random(seed), avoided
        self.voters: list[str] = []

    def chance(self, share: float) -> bool:
        return self.dice.random() < share

    def steps(self, count: int) -> Iterator[Json]:
        """Includes each disaster once, at a place that depends only on the seed."""
        disasters = [name for name in DISASTERS if name not in self.avoided][:count]
        planned = dict(zip(self.dice.sample(range(count), len(disasters)), disasters))
        for place in range(count):
            yield self.draw(place + 10, planned.get(place))

    def roles(self) -> dict[str, str]:
        """Waits for a leader only if a quorum runs, so that a slow election does not change the steps."""
        cluster = self.world.cluster
        running = [node.is_running for node in cluster.members() if node.name in self.voters or not self.voters]
        if roles := cluster.roles(ELECTION if 2 * sum(running) > len(running) else 0):
            self.voters = [name for name, role in roles.items() if role == "voter"]
        return roles

    def draw(self, serial: int, planned: str | None) -> Json:
        cluster, dice = self.world.cluster, self.dice
        roles = self.roles()
        members = [node.name for node in cluster.members()]
        serving = [node.name for node in cluster.members() if node.is_running]
        serving = [name for name in serving if roles.get(name, "voter") in ("voter", "learner")]
        choices = self.of_centre(serial, roles) + self.of_territories(serial, serving) + self.of_disasters(serial)
        choices = [(name, 1 if planned else weight, details) for name, weight, details in choices
                   if (name == planned if planned else name not in self.avoided)]
        for name, _, details in dice.choices(choices, [weight for _, weight, _ in choices], k=200):
            # An empty list of candidates means that no node fits this step.
            with contextlib.suppress(IndexError):
                step: Json = {"do": name, "at": dice.choice(serving or members)} | details()
                if self.chance(0.3):
                    step["interrupt"] = round(dice.uniform(0.01, 0.15) * dice.choice((1, 1, 4)), 3)
                step |= {flag: True for flag, share in (("dry", 0.5), ("again", 0.3)) if self.chance(share)}
                if name in CONCURRENT and self.chance(0.25):
                    step["beside"] = True
                return step | {"pause": dice.choice((0, 0, 0.2, 0.5, 1.5))}
        raise Fatal("heals: no step is possible", roles)

    def setting(self) -> Json:
        return {"setting": self.dice.choice(list(SETTINGS)), "value": self.dice.choice(("required", "optional"))}

    def of_centre(self, serial: int, roles: dict[str, str]) -> list[Choice]:
        cluster, pick = self.world.cluster, self.dice.choice
        voters, learners, joined = (
            [name for name in roles if roles[name] == role] for role in ("voter", "learner", "joined"))
        running = [node.name for node in cluster.all() if node.is_running]
        stopped = [node.name for node in cluster.all() if not node.is_running]
        spare = learners + joined

        def change(verb: str, *nodes: str) -> Json:
            return {"verb": verb, "nodes": list(nodes)}

        return [
            ("start", 8 * len(stopped) ** 2 if roles else 300, lambda: {"node": pick(stopped)}),
            ("stop", 4, lambda: {"node": pick(running)}),
            ("kill", 6, lambda: {"node": pick(running)}),
            ("address", 3, lambda: {"restart": self.chance(0.7)}),
            ("renew", 1, dict),
            ("join", 7 * (len(cluster.members()) < 5), lambda: {"node": f"c{serial}"}),
            ("member", 3, lambda: change("add", pick(joined))),
            ("member", 5 if len(voters) > 2 else 15,
             lambda: change("promote", *self.dice.sample(spare, pick(range(len(spare))) + 1))),
            ("member", 2, lambda: change("demote", pick(voters))),
            ("member", 4 if len(voters) > 3 else 2, lambda: change("remove", pick(voters + spare))),
            ("member", 8, lambda: change("replace", pick(voters), pick(spare))),
            ("transfer", 5, lambda: {"node": pick(voters + spare)}),
            ("rekey", 3, dict),
            ("config", 3, self.setting),
            ("enact", 1, lambda: {"days": serial}),
        ]

    def of_territories(self, serial: int, serving: list[str]) -> list[Choice]:
        world, pick = self.world, self.dice.choice
        offices = [node for node in world.cluster.offices() if node.code not in world.retired]
        codes, names = sorted({node.code for node in offices}), [node.name for node in offices]
        unused = [code for code in CODES if code not in world.opened]
        lone = [node for node in offices if len(world.cluster.offices(node.code)) == 1]
        new, has_room = f"t{serial}", len(offices) < 4

        def partner() -> Json:
            first = pick(lone)
            return {"code": first.code, "node": new, "partner": first.name}

        def closure() -> Json:
            code = pick(codes)
            # An unknown or closed successor must be refused, also by the dry run.
            successor = pick([other for other in (codes if self.chance(0.7) else CODES) if other != code])
            return {"code": code, "successor": successor, "force": self.chance(0.25)}

        return [
            ("cap", 2, lambda: {"code": pick(codes), "on": self.chance(0.6)}),
            ("burst", 1.5, lambda: {"at": pick(names), "seed": serial, "count": 600}),
            ("open_office", (1 if len(codes) > 1 else 10) * has_room, lambda: {"code": pick(unused), "node": new}),
            ("join", 2 * has_room, partner),
            ("retire", 2 * (len(codes) > 1), closure),
            ("reseat", 2, lambda: {"old": pick(names), "node": new, "force": self.chance(0.5)}),
            ("rebuild", 1, lambda: {"code": pick(codes), "node": new}),
            ("backup", 4, lambda: {"at": pick(names + serving[:1])}),
            ("restore", 4, lambda: {"at": pick([node.name for node in offices if node.has_backup])}),
            ("export_bundle", 3, lambda: {"at": pick(names), "file": f"bundle-{serial}"}),
            ("import_bundle", 4, lambda: {"file": pick(list(world.bundles)[-3:]), "receipt": f"receipt-{serial}"}),
            ("import_receipt", 4, lambda: {"file": pick(list(world.receipts)[-3:])}),
            ("bundle_key", 1, lambda: {"close": self.chance(0.5)}),
        ]

    def of_disasters(self, serial: int) -> list[Choice]:
        dice, chance = self.dice, self.chance
        return [
            ("end_setup", 0, dict),
            ("race", 0.5, lambda: {"seed": serial}),
            ("flip", 1.5, lambda: {
                "file": dice.choice(DATABASES), "place": dice.random(), "bit": dice.randrange(8),
                "leader": chance(0.5), "stopped": chance(0.5)}),
            ("lose_centre", 1, lambda: {
                "from_backup": chance(0.5), "away": chance(0.5), "config": self.setting(),
                "days": serial if chance(0.5) else 0}),
        ]
