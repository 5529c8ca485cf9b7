"""Sends seeded random documents to a centre, two partners and another territory, and checks the results.

A step is a line of JSON, in which "@d7" stands for the number of document d7. A failure prints the steps of its record,
and keeps all steps in a file. --replay runs either.
"""

import argparse
import json
import os
import random
import shutil
import signal
import sys
import tempfile
import time
from pathlib import Path

from nodes import TODAY
from workload import oracles, systematic
from workload.execution import execute, reconnect
from workload.inputs import Inputs
from workload.network import Fatal, Network
from workload.operations import Operations
from workload.state import State


def play(state: State, seed: int, options: argparse.Namespace) -> None:
    if options.replay:
        for line in filter(str.strip, options.replay.read_text().splitlines()):
            execute(state, json.loads(line))
    elif options.steps:
        for step in Operations(state).steps(options.steps):
            execute(state, step)
    reconnect(state)
    oracles.check_all_records(state)
    # The pass differs little between seeds.
    if not options.replay and seed == options.seed and not options.only_random:
        systematic.run(state)
    oracles.check_all_reads(state)
    oracles.check_restarts(state)


def run(seed: int, options: argparse.Namespace) -> bool:
    folder, begun = tempfile.mkdtemp(prefix="esep-random."), sum(os.times()[:4])
    print(f"seed {seed} on {TODAY}")
    network = Network(options.program, folder)
    try:
        network.start()
        state = State(network, Inputs(network, seed))
        try:
            play(state, seed, options)
        except (Fatal, SystemExit) as fatal:
            state.fail("nodes keep working", "", fatal, state.steps[-1].get("record", "") if state.steps else "")
        finally:
            Path(folder, "steps.ndjson").write_text("".join(map(state.line, state.steps)))
    finally:
        network.kill()
    state.print_counts()
    seconds = sum(os.times()[:4]) - begun
    print(f"seed {seed}: {len(state.steps)} steps, {seconds:.0f} processor seconds, {len(state.failures)} failures")
    if state.failures or options.keep:
        print(f"Replay: TEST_CLOCK='{TODAY} 12:00 +05' Tests/Interop/documents --replay {folder}/steps.ndjson")
    else:
        shutil.rmtree(folder)
    return not state.failures


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    parser.add_argument("--seed", type=int, default=random.randrange(10**9), help="first seed; default: a fresh one")
    parser.add_argument("--seeds", type=int, default=1, help="number of seeds")
    parser.add_argument("--minutes", type=int, default=0, help="run further seeds until this time has passed")
    parser.add_argument("--steps", type=int, default=1000, help="random steps for each seed")
    parser.add_argument("--only-random", action="store_true", help="omit the systematic pass")
    parser.add_argument("--replay", type=Path, help="run the steps of this file instead")
    parser.add_argument("--keep", action="store_true", help="keep the nodes' directories")
    options = parser.parse_args()
    if options.seeds < 1 or min(options.steps, options.minutes) < 0 or (options.steps == 0 and options.only_random):
        parser.error("these options leave nothing to run")
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    end = time.monotonic() + 60 * options.minutes
    results = [run(seed, options) for seed in range(options.seed, options.seed + options.seeds)]
    while time.monotonic() < end:
        results.append(run(options.seed + len(results), options))
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
