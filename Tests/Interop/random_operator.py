"""Runs operators' commands in a seeded random order, while clerks register and check wanted persons.

The cluster begins with three voters and two territories. A step is a line of JSON that names nodes. Any subset of the
steps can be replayed, because a step is skipped if its node does not exist.

Oracles:
  cards     Each acknowledged card is at the centre once, under the confirmed number that its office has shown. Only
            unconfirmed cards of a lost or replaced node may need resubmission.
  wanted    No node says "Not wanted" of a person whose notice has a confirmed number.
  status    Exit status 0 means that the change is in effect. A definite failure has changed nothing.
  repeat    An interrupted or completed command can be repeated, and then reports the truth.
  dry run   A dry run changes nothing, and fails exactly if the command fails.
  approval  After setup, a guarded change waits for a second officer.
  quorum    Changes without --force-unsafe never stop the centre, not even two at once.
  recovery  A recovered centre regains the decisions that its territories had received.
  heals     The cluster becomes healthy by itself or by the manual's remedies, also after a flipped bit.
  crash     No node ends unless it was stopped or has left the cluster. All files pass `esep node verify`.
"""

import argparse
import json
import os
import random
import shutil
import signal
import sys
import tempfile
from pathlib import Path

from nodes import TODAY
from operating import final
from operating.cluster import Cluster, Fatal
from operating.drawing import Drawing
from operating.execution import STEPS, Execution, set_up
from operating.world import World


def play(cluster: Cluster, seed: int, options: argparse.Namespace) -> None:
    world = World(cluster)
    set_up(world)
    execution = Execution(world)
    steps = Drawing(world, seed, options.avoid).steps(options.steps)
    if options.replay:
        steps = (json.loads(line) for line in options.replay.read_text().splitlines() if line.strip())
    with world.clients.working(), open(cluster.path("steps.ndjson"), "w", buffering=1) as file:
        for step in steps:
            file.write(json.dumps(step) + "\n")
            execution.execute(step)
        execution.wait_for_colleague()
    final.check(world)


def run(seed: int, options: argparse.Namespace) -> bool:
    folder, begun = tempfile.mkdtemp(prefix="esep-operator."), sum(os.times()[:4])
    print(f"seed {seed} on {TODAY}, in {folder}")
    cluster = Cluster(options.program, folder)
    try:
        play(cluster, seed, options)
    except Fatal as fatal:
        cluster.fail(fatal.oracle, fatal.detail)
    finally:
        cluster.close()
    print(", ".join(f"{name} {count}" for name, count in sorted(cluster.counts.items())))
    for oracle, detail in cluster.failures.items():
        print(f"FAILED {oracle}: {detail}")
    print(f"seed {seed}: {sum(os.times()[:4]) - begun:.0f} processor seconds, {len(cluster.failures)} failures")
    if cluster.failures or options.keep:
        print(f"All commands are in {folder}/commands.log.")
        print(f"Replay: Tests/Interop/operator --replay {folder}/steps.ndjson")
    else:
        shutil.rmtree(folder)
    return not cluster.failures


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program")
    parser.add_argument("--seed", type=int, default=random.randrange(10**9), help="first seed; default: a fresh one")
    parser.add_argument("--seeds", type=int, default=1, help="number of seeds")
    parser.add_argument("--steps", type=int, default=40, help="steps for each seed")
    parser.add_argument(
        "--avoid", type=lambda text: text.split(","), default=[], help="omit these steps: " + ", ".join(STEPS))
    parser.add_argument("--replay", type=Path, help="run the steps of this file instead")
    parser.add_argument("--keep", action="store_true", help="keep the nodes' directories")
    options = parser.parse_args()
    if min(options.seeds, options.steps) < 1:
        parser.error("these options leave nothing to run")
    if unknown := set(options.avoid) - STEPS.keys():
        parser.error(f"--avoid names no step: {', '.join(unknown)}")
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    results = [run(seed, options) for seed in range(options.seed, options.seed + options.seeds)]
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
