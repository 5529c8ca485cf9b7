"""Load, samples and verdict of cluster/drills/anytime_endurance. Arguments: PROGRAM FOLDER MINUTES."""

import json
import os
import re
import resource
import signal
import statistics
import subprocess
import sys
import time
import urllib.parse
import urllib.request
from pathlib import Path
from typing import Any

from nodes import TODAY, Cluster, Node, free_port, wait_until

ROUND_SECONDS = 10
MIB = 1 << 20
REASONS = ("--basis", "drill", "--purpose", "drill")
Sample = dict[str, float]


class Load:
    """Cluster that gets the same requests in each round, so that the costs of rounds can be compared."""

    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster
        self.centre_address, self.relay_port = f"127.0.0.1:{free_port()}", free_port()
        self.relay: subprocess.Popen[bytes] | None = None
        self.requests = 0

    def run(self, node: Node, *words: str) -> str:
        self.requests += 1
        return self.cluster.run(*words, "--data", node.directory)

    def expect(self, text: str, node: Node, *words: str) -> None:
        """Runs an audited command, whose output must contain the text."""
        if text not in (output := self.run(node, *words, *REASONS)):
            sys.exit(f"esep {' '.join(words)} at {node.directory} does not show {text}:\n{output[:2000]}")

    def join(self, name: str, role: list[str], *options: str) -> Node:
        token = self.run(self.centre, "cluster", "token", *role).split()[0]
        return Node(self.cluster, name, "join", "--token", token, *options)

    def start(self) -> None:
        self.centre = Node(self.cluster, "centre-1", "init", "--role", "centre", "--listen", self.centre_address)
        voters = ["centre-2", "centre-3"]
        for name in voters:
            self.join(name, ["--role", "centre"], "--listen", f"127.0.0.1:{free_port()}")
        self.run(self.centre, "centre", "member", "add", *voters)
        promote = [self.cluster.esep, "centre", "member", "promote", *voters, "--data", self.centre.directory]
        wait_until("three voters", lambda: subprocess.run(promote, capture_output=True, check=False).returncode == 0)
        self.partner_address = f"127.0.0.1:{free_port()}"
        self.reconnect_partners()
        self.territories = [
            (self.join("kz-75-1", ["--territory", "KZ-75"], "--listen", self.partner_address), "KZ-75"),
            (self.join("kz-75-2", ["--territory", "KZ-75"], "--partner", f"127.0.0.1:{self.relay_port}"), "KZ-75"),
            (self.join("kz-10-1", ["--territory", "KZ-10"]), "KZ-10"),
        ]
        self.passwords = {
            code: self.cluster.add_officer(self.centre, code.lower(), "registrar", code)["password"]
            for code in ("KZ-75", "KZ-10")
        }
        self.key = Path(self.cluster.folder, "backup.pub")
        self.key.write_text(self.cluster.run("backup", "key", "--to", f"{self.cluster.folder}/backup.key"))
        # Passwords reach the territories within a round.
        time.sleep(ROUND_SECONDS)

    def stop_relay(self) -> None:
        if self.relay:
            os.killpg(self.relay.pid, signal.SIGKILL)
            self.relay.wait(60)

    def reconnect_partners(self) -> None:
        self.stop_relay()
        ends = [f"TCP-LISTEN:{self.relay_port},bind=127.0.0.1,fork,reuseaddr", f"TCP:{self.partner_address}"]
        self.relay = subprocess.Popen(["socat", *ends], start_new_session=True, stderr=subprocess.DEVNULL)

    def get(self, node: Node, path: str, times: int = 1, body: dict[str, Any] | None = None) -> list[Any]:
        """Sends requests to the node's socket, and returns the lines of the responses. Raises if one fails."""
        self.requests += times
        command = ["curl", "-sSf", "--fail-early", "-m", "60", "--unix-socket", f"{node.directory}/esep.sock"]
        command += ["--json", json.dumps(body)] if body else []
        return subprocess.check_output(command + [f"http://node{path}"] * times, text=True).splitlines()

    def browse(self, node: Node, code: str) -> None:
        browser = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPCookieProcessor())
        form = urllib.parse.urlencode({"login": code.lower(), "password": self.passwords[code]}).encode()
        sign_in = urllib.request.Request(f"{node.url}/en/sign-in", form, {"Origin": node.url})
        pages = [urllib.request.Request(f"{node.url}/en/{page}") for page in ("records", "cards/CR-1", "findings")]
        for request in [sign_in, *pages]:
            self.requests += 1
            with browser.open(request, timeout=60) as response:
                response.read()

    def work_at(self, node: Node, code: str, seed: int) -> None:
        offence = json.loads(self.cluster.generate(code, 1, 2 * seed, "CR-1").splitlines()[0])
        number = json.loads(self.get(node, "/v1/documents", body=offence)[0])["number"]
        self.get(node, f"/v1/records/{number}/corrections", body={"reason": "ERR", "fields": {"victims_count": 77}})
        notice = json.loads(self.cluster.generate(code, 1, 2 * seed + 1, "WN-1").splitlines()[0])
        wanted = json.loads(self.get(node, "/v1/documents", body=notice)[0])["number"]
        self.run(node, "record", "unsent")
        wait_until("an empty backlog", lambda: node.backlog() == 0)
        query = {name: notice["person"][name] for name in ("surname", "name")} | {"basis": "drill", "purpose": "drill"}
        if not json.loads(self.get(node, "/v1/persons/find", 30, query)[-1])["subjects"]:
            sys.exit(f"the centre does not find {query}")
        self.get(node, f"/v1/reports/1-M?period={TODAY.year}&indicator=1M.01")
        self.get(node, "/v1/territory", 30)
        self.browse(node, code)
        person = ("--surname", query["surname"], "--name", query["name"])
        self.expect(wanted, node, "record", "search", *person, "--json")
        self.expect(number, node, "record", "search", "--case", offence["case_no"], "--json")
        self.expect("victims_count", node, "record", "show", number, "--json")

    def query_the_centre(self) -> None:
        """Asks the leader, both followers and a territory. Lists are limited, so that their sizes stay the same."""
        for node in self.cluster.nodes[:4]:
            self.expect("KZ-75", node, "query", "CR-1", "--by", "territory", "--by", "month", "--json")
            self.expect("KZ-75", node, "query", "WN-1", "--where", "territory=KZ-75", "--list", "--limit", "20")
        for node in self.cluster.nodes[:3]:
            self.get(node, f"/v1/reports/1-M?period={TODAY.year}&indicator=1M.01")
            self.expect("KZ-10", node, "account", "list", "--territory", "KZ-10", "--open", "--limit", "20", "--json")
            self.expect("person.find", node, "journal", "show", "--action", "person.find", "--limit", "20", "--json")
        self.run(self.centre, "cluster", "status")

    def read_everything(self) -> None:
        self.expect("victims_count", self.centre, "record", "export")
        self.expect("COPY ", self.cluster.nodes[1], "feed", "drill")
        self.expect("INSERT ", self.cluster.nodes[2], "feed", "drill", "--format", "clickhouse")

    def round(self, number: int) -> None:
        self.requests = 0
        for place, (node, code) in enumerate(self.territories):
            self.work_at(node, code, 3 * number + place)
        self.query_the_centre()
        # These costs follow the store. They are rare enough to leave the medians of processor time alone.
        if number % 12 == 1:
            self.read_everything()
        for node in self.cluster.nodes:
            self.get(node, "/metrics", 3)
        # Each node has one backup in six rounds. A change of leader makes all territories reconnect.
        node = self.cluster.nodes[number % 6]
        self.run(
            node, "backup", "create", "--to", node.directory + ".backup", "--key", str(self.key), "--keep", "2",
            "--keys-to", node.directory + ".keys")
        self.reconnect_partners()
        if number % 6 == 0:
            for name in ("centre-2", "centre-1"):
                if json.loads(self.get(self.centre, "/v1/status")[0])["leader"] != name:
                    self.run(self.centre, "centre", "member", "transfer", name)


def sample(node: Node) -> Sample:
    if node.process.poll() is not None:
        sys.exit(f"{node.directory} has ended with status {node.process.returncode}")
    process = Path("/proc", str(node.process.pid))
    status = dict(re.findall(r"(\w+):\s+(\d+)", (process / "status").read_text()))
    # A thread's stack is a mapping of the stack limit's size after a guard page. A heap can have that size, but
    # follows the much larger reserve of another heap.
    maps = re.findall(r"(?m)^\w+-\w+ (\S+) .*\nSize: +(\d+).*\n(?:.*\n)*?Rss: +(\d+)", (process / "smaps").read_text())
    guard = ("---p", str(resource.getpagesize() >> 10))
    stacks = [int(rss) for at, (_, size, rss) in enumerate(maps) if size == "256" and maps[at - 1][:2] == guard]
    ticks = (process / "stat").read_text().rpartition(")")[2].split()[11:13]
    folder = Path(node.directory)
    return {
        "memory MiB": int(status["RssAnon"]) / 1024,
        "stack KiB": max(stacks),
        "threads": int(status["Threads"]),
        "descriptors": len(list((process / "fd").iterdir())),
        "WAL MiB": max(file.stat().st_size for file in folder.glob("*-wal")) / MIB,
        "data MiB": sum(file.stat().st_size for file in folder.glob("*.sqlite")) / MIB,
        "CPU ms": 1000 * sum(map(int, ticks)) / os.sysconf("SC_CLK_TCK"),
    }


def client_seconds() -> float:
    """Returns the processor time of the commands that have ended. The nodes are still running, so they do not count."""
    return sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])


def judge(name: str, samples: list[Sample]) -> bool:
    """Compares the medians of the second and the last quarter of the run. Caches fill in the first quarter."""
    quarter = len(samples) // 4
    early, late = (
        {key: statistics.median(one[key] for one in part) for key in part[0]}
        for part in (samples[quarter : 2 * quarter], samples[-quarter:])
    )
    # The commands do the same work in each round, so their cost shows how the machine's speed has changed.
    slowdown = late["client seconds"] / early["client seconds"]
    limits = {
        # Stored data can be in the page caches, the index and the columns.
        "memory MiB": early["memory MiB"] + 16 + 3 * (late["data MiB"] - early["data MiB"]),
        "stack KiB": early["stack KiB"] + 16,
        "threads": early["threads"] + 8,
        "descriptors": early["descriptors"] + 16,
        # A write-ahead log restarts at 32 MiB at the latest.
        "WAL MiB": 40,
        "CPU ms per request": early["CPU ms per request"] * slowdown * 1.5 + 0.1,
    }
    for key, limit in limits.items():
        mark = "" if late[key] <= limit else " GROWS"
        print(f"    {name}: {key} {early[key]:.1f} -> {late[key]:.1f}, at most {limit:.1f}{mark}")
    return all(late[key] <= limit for key, limit in limits.items())


def main(program: str, folder: str, minutes: float) -> None:
    resource.setrlimit(resource.RLIMIT_STACK, (256 << 10, resource.getrlimit(resource.RLIMIT_STACK)[1]))
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    cluster = Cluster(program, folder)
    load = Load(cluster)
    try:
        load.start()
        samples = {node: [sample(node)] for node in cluster.nodes}
        end, number = time.monotonic() + 60 * minutes, 0
        while (begun := time.monotonic()) < end or number < 4:
            number += 1
            spent = client_seconds()
            load.round(number)
            time.sleep(max(0, begun + ROUND_SECONDS - time.monotonic()))
            for node, taken in samples.items():
                taken.append(sample(node) | {"client seconds": client_seconds() - spent})
                taken[-1]["CPU ms per request"] = (taken[-1]["CPU ms"] - taken[-2]["CPU ms"]) / load.requests
            if number % 6 == 0:
                leader, clients = (
                    statistics.median(one[key] for one in samples[load.centre][-6:])
                    for key in ("CPU ms per request", "client seconds")
                )
                costs = f"CPU ms each: {leader:.1f} at the leader, {1000 * clients / load.requests:.1f} in clients"
                print(f"    {number} rounds of {load.requests} requests; {costs}", flush=True)
        verdicts = [judge(Path(node.directory).name, taken[1:]) for node, taken in samples.items()]
        if not all(verdicts):
            sys.exit("a resource grows beyond what the stored data explain")
    finally:
        for node in cluster.nodes:
            if node.process.poll() is not None:
                print(f"    {node.directory} has ended with status {node.process.returncode}")
        load.stop_relay()
        cluster.stop()


if __name__ == "__main__":
    main(sys.argv[1], sys.argv[2], float(sys.argv[3]))
