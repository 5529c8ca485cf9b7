"""Steps that open, limit, close, replace and restore territories, and that carry their bundles."""

import os
import re
import shutil
import signal
import time

from operating.changes import Change, as_os_user, perform
from operating.cluster import Fatal, Json, Node, Skip
from operating.processes import join
from operating.world import ACT, FORCE, World


def open_nodes(world: World, code: str) -> list[Node]:
    """Returns the nodes of an office that is not being closed."""
    if code in world.retired or not (nodes := world.cluster.offices(code)):
        raise Skip
    return nodes


def follow_closures(world: World) -> None:
    """Discards the nodes whose seats are closed. Only an orderly closure of an office keeps its unconfirmed cards."""
    cluster = world.cluster
    lines = cluster.ask_leader("territories", 3) or []
    for node in cluster.offices():
        seats = [line for line in lines if line["node"] == node.name]
        if seats and all(seat["state"] == "closed" and not seat.get("closing") for seat in seats):
            cluster.discard(node)
            if node.code not in world.retired - world.abandoned:
                world.clients.forget_unconfirmed(node.code)


def cap(world: World, step: Json) -> None:
    """Holds a territory's cards back until a later hour, or removes that limit."""
    hour = (time.gmtime().tm_hour + 5 + 3) % 24
    limit = ("--hours", f"{hour:02}:00-{hour:02}:30") if step["on"] else ()
    words = ("cluster", "config", "--territory", step["code"], *limit, *ACT)
    if step["on"]:
        open_nodes(world, step["code"])
        world.capped.add(step["code"])
    if perform(world, step, Change("territory cap", words, has_dry_run=True)).status == 0 and not step["on"]:
        world.capped.discard(step["code"])


def burst(world: World, step: Json) -> None:
    """Registers many cards at once, so that the centre applies a backlog during the next steps."""
    cluster = world.cluster
    code, path = cluster.node(step["at"]).code, cluster.path(f"cards-{step['seed']}.ndjson")
    options = ("--territory", code, "--kind", "AD-1", "--count", str(step["count"]), "--seed", str(step["seed"]))
    with open(path, "w") as file:
        file.write(cluster.must("generate", *options) + "\n")
    as_os_user(world, step, "register", "--kind", "auto", "--file", path)


def open_office(world: World, step: Json) -> None:
    words = ("territory", "add", step["code"], "--name", "Office", *ACT)
    perform(world, step, Change("territory add", words, has_dry_run=True))
    join(world, step)


def retire(world: World, step: Json) -> None:
    code = step["code"]
    open_nodes(world, code)

    def is_in_effect() -> bool | None:
        lines = world.cluster.ask_leader("territories", 3)
        seats = [line for line in lines or [] if line["territory"] == code]
        return all(seat["state"] == "closed" or seat.get("closing") for seat in seats) if seats else None

    words = ("territory", "retire", code, "--successor", step["successor"], *ACT, *(FORCE if step["force"] else ()))
    change = Change("territory retire", words, is_in_effect, has_dry_run=True, is_guarded=True)
    # A forced closure never counts as a repeat, because it gives up the entries that are missing by then.
    result = perform(world, step | {"again": step.get("again") and not step["force"]}, change)
    if result.was_interrupted or not result.is_definite_failure:
        world.retired.add(code)
        if step["force"]:
            world.abandoned.add(code)
    follow_closures(world)


def reseat(world: World, step: Json) -> None:
    old = world.cluster.node(step["old"])
    open_nodes(world, old.code)
    words = ("territory", "reseat", old.code, "--node", old.name, *ACT, *(FORCE if step["force"] else ()))
    result = perform(world, step, Change("territory reseat", words, has_dry_run=True))
    follow_closures(world)
    if token := re.search(r"joins with: (\S+)", result.out):
        join(world, step | {"code": old.code}, token[1])


def rebuild(world: World, step: Json) -> None:
    """Kills the nodes of a territory, and joins a new node without a backup."""
    lost = open_nodes(world, step["code"])
    for node in lost:
        world.cluster.stop(node, signal.SIGKILL)
    join(world, step, options=("--rebuild", "--replace", ",".join(node.name for node in lost)))
    for node in lost:
        world.cluster.discard(node)
    world.clients.forget_unconfirmed(step["code"])


def backup(world: World, step: Json) -> bool:
    cluster = world.cluster
    node, key = cluster.node(step["at"]), cluster.path("backup.pub")
    folder, keys = node.data + ".backups", node.data + ".keys"
    options = ("--to", folder, "--keys-to", keys, "--key", key, "--keep", "2")
    result = as_os_user(world, step, "backup", "create", *options)
    if result.was_interrupted and result.is_lasting_refusal and "already making a backup" not in result.text:
        cluster.fail("repeat: backup create fails", result.text)
    node.has_backup = result.status == 0 and not world.is_rekeying
    if result.status == 0 and (verified := cluster.esep("backup", "verify", folder, "--bytes-only")).status:
        cluster.fail("status: backup create succeeds, but the backup is not good", verified.text)
    return result.status == 0


def restore_files(world: World, step: Json) -> None:
    """Destroys a node's directory, and restores its backup there."""
    node, key = world.cluster.node(step["at"]), world.cluster.path("backup.key")
    world.cluster.stop(node, signal.SIGKILL)
    shutil.rmtree(node.data)
    node.has_backup = False
    words = ("backup", "restore", node.data + ".backups", "--key", key, "--keys", node.data + ".keys")
    if (result := as_os_user(world, step, *words, has_dry_run=True)).status:
        raise Fatal(f"{'repeat' if result.was_interrupted else 'status'}: backup restore fails", result.text)


def restore(world: World, step: Json) -> None:
    node = world.cluster.node(step["at"])
    if not node.has_backup or node not in open_nodes(world, node.code):
        raise Skip
    restore_files(world, step)
    world.clients.forget_unconfirmed(node.code)
    world.cluster.start(node)


def export_bundle(world: World, step: Json) -> None:
    if as_os_user(world, step, "bundle", "export", "--to", world.cluster.path(step["file"])).status == 0:
        world.bundles[step["file"]] = step["at"]


def import_bundle(world: World, step: Json) -> None:
    if step["file"] not in world.bundles:
        raise Skip
    file, receipt = world.cluster.path(step["file"]), world.cluster.path(step["receipt"])
    as_os_user(world, step, "bundle", "import", file, "--receipt", receipt, has_dry_run=True)
    if os.path.exists(receipt):
        world.receipts[step["receipt"]] = world.bundles[step["file"]]


def import_receipt(world: World, step: Json) -> None:
    if step["file"] not in world.receipts:
        raise Skip
    as_os_user(world, step | {"at": world.receipts[step["file"]]}, "bundle", "import", world.cluster.path(step["file"]))


def bundle_key(world: World, step: Json) -> None:
    perform(world, step, Change("bundle rekey", ("bundle", "rekey", *(["--close"] if step["close"] else []))))
