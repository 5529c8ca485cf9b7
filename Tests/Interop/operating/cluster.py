"""The nodes' processes, the commands, and the failures of a run. Any node can be absent at any time."""

import collections
import contextlib
import dataclasses
import http.client
import json
import os
import re
import signal
import socket
import subprocess
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any, TypeVar

from nodes import free_port

Json = dict[str, Any]
Found = TypeVar("Found")

# Seconds to wait for something that must happen. Only a failing run waits this long.
PATIENCE = 180
UNCERTAIN = re.compile(r"may or may not|may have been|whether|is certain")
# Reasons that can pass between two commands.
PASSING = re.compile(
    r"[Tt]ry again|in a moment|no leader|not lead|not connected|caught up|cannot be reached|does not answer|backlog|"
    r"has to send|offline|restart|starting|stopping|in progress|become leader|[Ss]ign in again|new token|"
    r"Waiting up to|catch up")
HAS_LEFT = re.compile(r"was removed from the centre|was recovered from|is void")


class Fatal(Exception):
    """An oracle has failed, and the run cannot continue."""

    def __init__(self, oracle: str, detail: object) -> None:
        super().__init__(oracle, detail)
        self.oracle, self.detail = oracle, detail


class Skip(Exception):
    """The step does not apply to the present cluster."""


def pause_after(begun: float) -> float:
    """Returns a longer pause after a slow attempt, so that polling does not starve the nodes of a busy machine."""
    return min(0.25 + time.monotonic() - begun, 5)


def until(test: Callable[[], Found], seconds: float = PATIENCE) -> Found:
    """Returns the first true result, or the last one."""
    begun = time.monotonic()
    end = begun + seconds
    while not (found := test()) and time.monotonic() < end:
        time.sleep(pause_after(begun))
        begun = time.monotonic()
    return found


def free_address() -> str:
    return f"127.0.0.1:{free_port()}"


@dataclasses.dataclass
class Result:
    status: int
    out: str
    text: str
    was_interrupted: bool = False
    # True if the refusal misses a voter although all members run, as on a busy machine.
    misses_running_voter: bool = False

    @property
    def is_accepted(self) -> bool:
        """Status 2 reports an import that has done a part of its work."""
        return self.status in (0, 2)

    @property
    def is_definite_failure(self) -> bool:
        return self.status == 1 and not UNCERTAIN.search(self.text)

    @property
    def is_lasting_refusal(self) -> bool:
        return self.is_definite_failure and not PASSING.search(self.text) and not self.misses_running_voter


@dataclasses.dataclass(eq=False)
class Node:
    name: str
    data: str
    # The territory; empty for a node of the centre.
    code: str = ""
    listen: str = dataclasses.field(default_factory=free_address)
    process: subprocess.Popen[bytes] | None = None
    has_backup: bool = False
    flipped_bits: int = 0

    @property
    def is_running(self) -> bool:
        return (process := self.process) is not None and process.poll() is None

    def last_lines(self) -> str:
        return Path(self.data + ".log").read_text(errors="replace")[-1500:]

    def request(self, path: str, body: Json | None = None, session: str = "") -> tuple[int, Any]:
        """Returns status and JSON from the node's socket. The status is 0 if there is no response."""
        headers = {"Content-Type": "application/json"} | ({"Authorization": f"Bearer {session}"} if session else {})
        connection = http.client.HTTPConnection("localhost")
        with contextlib.closing(connection), contextlib.suppress(OSError, ValueError, http.client.HTTPException):
            connection.sock = socket.socket(socket.AF_UNIX)
            connection.sock.settimeout(30)
            connection.sock.connect(self.data + "/esep.sock")
            connection.request("POST" if body else "GET", "/v1/" + path, json.dumps(body) if body else None, headers)
            response = connection.getresponse()
            return response.status, json.load(response)
        return 0, None

    def call(self, path: str, body: Json | None = None, session: str = "") -> Any:
        """Returns the JSON of a successful request, otherwise None."""
        status, response = self.request(path, body, session)
        return response if 200 <= status < 300 else None


class Cluster:
    def __init__(self, program: str, folder: str) -> None:
        self.program, self.folder, self.begun = program, folder, time.monotonic()
        self.nodes: dict[str, Node] = {}
        self.processes: list[subprocess.Popen[Any]] = []
        self.failures: dict[str, str] = {}
        self.counts: collections.Counter[str] = collections.Counter()
        # The user's own sessions and tokens must not reach these nodes.
        self.environment = os.environ | {"XDG_RUNTIME_DIR": folder, "ESEP_TOKEN": "", "SWIFT_BACKTRACE": "enable=no"}

    def path(self, name: str) -> str:
        return os.path.join(self.folder, name)

    def brief(self, text: object) -> str:
        return re.sub(r"\S{150,}", "TOKEN", " ".join(str(text).replace(self.folder + "/", "").split()))[:2000]

    def note(self, text: str) -> None:
        with open(self.path("commands.log"), "a") as log:
            log.write(f"{time.monotonic() - self.begun:6.1f} {self.brief(text)}\n")

    def fail(self, oracle: str, detail: object) -> None:
        self.note(f"FAILED {oracle}: {detail}")
        self.failures.setdefault(oracle, self.brief(detail))

    def esep(self, *words: str, session: str = "", lines: str = "", interrupt: float | None = None) -> Result:
        """Runs a command. If SIGINT after `interrupt` seconds ends it, the command is repeated."""
        pipe, environment = subprocess.PIPE, self.environment | {"ESEP_TOKEN": session}
        process = subprocess.Popen(
            [self.program, *words], stdin=pipe, stdout=pipe, stderr=pipe, text=True, env=environment)
        self.processes.append(process)
        is_interrupted = False
        for seconds, ending in (interrupt, signal.SIGINT), (2 * PATIENCE, signal.SIGKILL), (PATIENCE, signal.SIGKILL):
            if seconds is not None:
                try:
                    out, err = process.communicate(None if is_interrupted else lines, timeout=seconds)
                    break
                except subprocess.TimeoutExpired:
                    process.send_signal(ending)
                    is_interrupted = True
        else:
            raise Fatal("crash: a command cannot be killed", words)
        self.note(f"$ esep {' '.join(words)} -> {process.returncode}: {(err + out)[:900]}")
        if is_interrupted and process.returncode in (-signal.SIGINT, 130):
            self.counts["interruptions"] += 1
            return dataclasses.replace(self.esep(*words, session=session, lines=lines), was_interrupted=True)
        if process.returncode < 0:
            self.fail(f"crash: `{' '.join(words[:2])}` crashes or hangs", err)
        if process.returncode == 64:
            raise Fatal(f"status: the usage of `{' '.join(words[:2])}` has changed", err)
        misses = "are connected" in err and all(node.is_running for node in self.members())
        return Result(process.returncode, out.strip(), err + out, misses_running_voter=misses)

    def must(self, *words: str, lines: str = "") -> str:
        result = self.esep(*words, lines=lines)
        if result.status:
            raise Fatal(f"status: `{' '.join(words[:2])}` fails", result.text)
        return result.out

    def node(self, name: str) -> Node:
        if node := self.nodes.get(name):
            return node
        raise Skip

    def all(self) -> list[Node]:
        return list(self.nodes.values())

    def members(self) -> list[Node]:
        return [node for node in self.all() if not node.code]

    def offices(self, code: str = "") -> list[Node]:
        return [node for node in self.all() if node.code and code in ("", node.code)]

    def start(self, node: Node) -> None:
        self.notice_ends()
        if node.is_running:
            return
        self.note(f"start {node.name}")
        with open(node.data + ".log", "ab") as log:
            command = [self.program, "node", "start", "--data", node.data]
            process = subprocess.Popen(command, stdout=log, stderr=log, env=self.environment)
        self.processes.append(process)
        node.process = process
        until(lambda: not node.is_running or node.request("status")[0], 60)

    def stop(self, node: Node, how: signal.Signals = signal.SIGTERM) -> None:
        self.notice_ends()
        process, node.process = node.process, None
        if process is None:
            return
        self.note(f"{how.name} {node.name}")
        process.send_signal(how)
        until(lambda: process.poll() is not None)
        if process.returncode is None:
            raise Fatal("crash: a node does not stop", f"{node.name}: {node.last_lines()}")
        if process.returncode not in (0, -how) and not HAS_LEFT.search(node.last_lines()):
            self.fail("crash: a stop fails", f"{node.name} exits with {process.returncode}: {node.last_lines()}")

    def restart(self, node: Node) -> None:
        self.stop(node)
        self.start(node)

    def discard(self, node: Node) -> None:
        self.stop(node, signal.SIGKILL)
        self.nodes.pop(node.name, None)

    def notice_ends(self) -> None:
        for node in self.all():
            if (process := node.process) is None or process.poll() is None:
                continue
            node.process = None
            ending = f"{node.name} exits with {process.returncode}: {node.last_lines()}"
            if HAS_LEFT.search(ending):
                self.note(ending)
                self.nodes.pop(node.name, None)
            else:
                self.fail("crash: a node ends by itself", ending)

    def leader(self, seconds: float = 0) -> Node | None:
        def leads(node: Node) -> bool:
            return node.is_running and (node.call("status") or {}).get("leader") == node.name

        return until(lambda: next(filter(leads, self.members()), None), seconds)

    def required_leader(self) -> Node:
        if leader := self.leader(PATIENCE):
            return leader
        raise Fatal("quorum: the centre has no leader", [node.name for node in self.members() if node.is_running])

    def ask_leader(self, path: str, seconds: float = 0) -> Any:
        return until(lambda: (leader := self.leader()) and leader.call(path), seconds)

    def roles(self, seconds: float = 0) -> dict[str, str]:
        """Returns the role of each centre node. The result is empty without a leader, and during a change."""
        def settled() -> dict[str, str]:
            roles = {one["name"]: one["role"] for one in self.ask_leader("members") or []}
            return {} if "leaving" in roles.values() else roles

        return until(settled, seconds)

    def close(self) -> None:
        for process in self.processes:
            process.kill()
            process.wait()
