"""The nodes of the workload, their API, and links that can be held."""

import base64
import contextlib
import datetime
import hashlib
import http.client
import json
import select
import socket
import threading
import time
import urllib.parse
from pathlib import Path

import nodes
from cryptography import x509
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding

WHY = {"basis": "case 1", "purpose": "a test"}
# The first two are partners.
OFFICES = {"first": "KZ-39", "second": "KZ-39", "other": "KZ-75"}
SIGNER = "SIGNING"


class Fatal(Exception):
    """The workload cannot continue."""


def remaining(measure, patience=60):
    """Waits until a measure is empty or 0. Returns it if it has made no progress for `patience` seconds."""
    seen, end, pause = set(), 0.0, 0.004
    while (left := measure()) and len(seen) < 10_000:
        if repr(left) not in seen:
            seen.add(repr(left))
            end = time.monotonic() + patience
        if time.monotonic() > end:
            break
        time.sleep(pause := min(pause * 2, 0.4))
    return left


class Link:
    """Relays connections to a port on loopback, and holds their bytes back while it is down."""

    def __init__(self, port):
        self.port, self.up, self.server = port, threading.Event(), socket.create_server(("127.0.0.1", 0))
        self.address = f"127.0.0.1:{self.server.getsockname()[1]}"
        self.up.set()
        self.last_up = time.monotonic()
        threading.Thread(target=self.relay, daemon=True).start()

    def relay(self):
        with contextlib.suppress(OSError), self.server.accept()[0] as here:
            threading.Thread(target=self.relay, daemon=True).start()
            self.up.wait()
            with socket.create_connection(("127.0.0.1", self.port)) as there:
                for end in here, there:
                    end.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                while data := (end := select.select([here, there], [], [])[0][0]).recv(65536):
                    self.up.wait()
                    (there if end is here else here).sendall(data)


class Node(nodes.Node):
    def __init__(self, cluster, name, *arguments, link=None):
        self.name, self.link = name, link
        self.options = ["--peer", link.address] if link else []
        super().__init__(cluster, name, *arguments, *self.options)

    def start(self):
        super().start(*self.options)
        self.connection, self.used = http.client.HTTPConnection("node"), 0.0

    def kill(self):
        self.process.kill()
        self.process.wait()

    def exchange(self, target, data, headers, retries=120):
        try:
            if time.monotonic() - self.used > 20 or not self.connection.sock:
                self.connection.close()
                self.connection.sock = socket.socket(socket.AF_UNIX)
                self.connection.sock.settimeout(300)
                self.connection.sock.connect(self.directory + "/esep.sock")
            self.connection.request("GET" if data is None else "POST", "/v1/" + target, data, headers)
            response = self.connection.getresponse()
            text, self.used = response.read(), time.monotonic()
        except (OSError, http.client.HTTPException) as error:
            raise Fatal(f"{self.name} did not respond to {target}: {error}\n{self.last_lines()}") from error
        # After a kill, a node refuses work until it has completed its search index.
        if response.status == 503 and b'"code":"starting"' in text and retries:
            time.sleep(0.5)
            return self.exchange(target, data, headers, retries - 1)
        if response.status >= 500:
            raise Fatal(f"{self.name} responded to {target} with {response.status}: {text.decode()}")
        return response.status, text

    def call(self, path, body=None, session=None, **query):
        headers = {"Content-Type": "application/json"} | ({"Authorization": f"Bearer {session}"} if session else {})
        data = None if body is None else json.dumps(body, ensure_ascii=False).encode() if body else b""
        status, text = self.exchange(f"{path}?{urllib.parse.urlencode(query)}", data, headers)
        return status, json.loads(text)

    def get(self, path, body=None, **query):
        """Returns the response to a request that must succeed."""
        status, response = self.call(path, body, **query)
        if status >= 300:
            raise Fatal(f"{self.name} refused {path}: {response} {body} {query}")
        return response

    def pages(self, path, body=None, **query):
        for _ in range(10_000):
            yield (page := self.get(path, body, **query, **WHY))
            if not page.get("next"):
                return
            query["after"] = page["next"]
        raise Fatal(f"{path} has no last page")

    def stream(self, documents, query=""):
        """Returns the result for each document."""
        results = []
        for first in range(0, len(documents), 50):
            part = documents[first : first + 50]
            data = "".join(json.dumps(one, ensure_ascii=False) + "\n" for one in part).encode()
            text = self.exchange("documents?" + query, data, {"Content-Type": "application/x-ndjson"})[1]
            results += [line for line in map(json.loads, text.splitlines()) if "line" in line]
        return results

    def last_lines(self):
        return Path(self.log).read_text(errors="replace")[-800:]


class Network:
    def __init__(self, program, folder):
        self.cluster, self.folder = nodes.Cluster(program, folder), folder
        self.offline, self.is_apart, self.officers = set(), False, {}

    def start(self):
        port, partner_port = nodes.free_port(), nodes.free_port()
        self.centre = Node(self.cluster, "centre", "init", "--role", "centre", "--listen", f"127.0.0.1:{port}")
        self.register_signer()
        self.nodes, self.partner_link = {"centre": self.centre}, Link(partner_port)
        options = {
            "first": ["--listen", f"127.0.0.1:{partner_port}"],
            "second": ["--partner", self.partner_link.address],
        }
        for name, territory in OFFICES.items():
            token = self.cluster.run("cluster", "token", "--territory", territory, "--data", self.centre.directory)
            arguments = ["join", "--token", token.split()[0], *options.get(name, [])]
            self.nodes[name] = node = Node(self.cluster, name, *arguments, link=Link(port))
            nodes.wait_until("the sender is known", lambda node=node: node.get("senders"))
        nodes.wait_until("the partners are paired", lambda: self.nodes["second"].get("node").get("copies") == 2)

    def kill(self):
        for node in self.cluster.nodes:
            node.kill()

    def drain_and_restart(self):
        """The drained centre must refuse a write. Its restart must end the drain, or later steps fail."""
        self.centre.get("centre/drain", {"dry_run": False})
        response = self.centre.local("tokens", {"role": "territory", "territory": "KZ-10", "ttl_seconds": 60})
        if response.get("status") != 503:
            raise Fatal(f"the drained centre has not refused a write: {response}")
        self.centre.stop()
        self.centre.start()

    def register_signer(self):
        self.key, name = Ed25519PrivateKey.generate(), x509.Name.from_rfc4514_string("CN=" + SIGNER)
        validity = [datetime.datetime(year, 1, 1, tzinfo=datetime.UTC) for year in (2023, nodes.TODAY.year + 2)]
        made = x509.CertificateBuilder(name, name, self.key.public_key(), 1, *validity).sign(self.key, None)
        certificate = made.public_bytes(Encoding.PEM).decode()
        self.certificate_id = hashlib.sha256(made.public_bytes(Encoding.DER)).hexdigest()[:16]
        sender = {"code": SIGNER, "certificate": certificate, "from": "2024-01-01", "owes": ["RF-1"]}
        self.centre.get("senders", nodes.ACT | sender | {"date": "2024-01-01"})

    def signed(self, document):
        if document.get("sender_subject") != SIGNER:
            return document
        document = document | {"cert_id": self.certificate_id}
        text = json.dumps(document, sort_keys=True, ensure_ascii=False, separators=(",", ":")).encode()
        return document | {"signature": base64.b64encode(self.key.sign(text)).decode()}

    def add_officer(self, login, role):
        who = {"login": login, "name": login, "post": role, "body": "test", "role": role}
        return self.centre.get("officers", nodes.ACT | who | {"verb": "add"})

    def session(self, login):
        """Signs in a new data protection officer, because a restart ends sessions, and a one-time code works once."""
        login += str(len(self.officers))
        self.officers[login] = self.centre.sign_in(self.add_officer(login, "dpo"))
        return self.officers[login]

    def is_online(self, name):
        return OFFICES.get(name) not in self.offline and not (self.is_apart and name == "second")

    def set_links(self, offline, is_apart):
        """The second partner is also offline while they are apart. The centre would carry its entries otherwise."""
        self.offline, self.is_apart = set(offline), is_apart
        links = [(self.nodes[name].link, self.is_online(name)) for name in OFFICES]
        for link, is_up in [*links, (self.partner_link, not is_apart)]:
            if link.up.is_set():
                link.last_up = time.monotonic()
            (link.up.set if is_up else link.up.clear)()
        if is_apart and remaining(lambda: [n for n in ("first", "second") if self.nodes[n].get("node")["copies"] > 1]):
            raise Fatal("the partners do not notice that they are apart")

    def is_held_too_long(self):
        """After about 20 seconds, an office gives up on its link and dials the address that the centre announces."""
        held = [self.nodes[name].link for name in OFFICES if not self.is_online(name)]
        return any(time.monotonic() - link.last_up > 12 for link in held)

    def settle(self, names=OFFICES):
        """Waits until the centre has the logs of these nodes, if they are online."""
        for node in (self.nodes[name] for name in names if name in OFFICES and self.is_online(name)):

            def backlog(node=node):
                status = node.get("status")
                return status["log"]["backlog"] or not status["centre"]["connected"]

            if remaining(backlog):
                raise Fatal(f"the log of {node.name} does not reach the centre:\n{self.centre.last_lines()}")
