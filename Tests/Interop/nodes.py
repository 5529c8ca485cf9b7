"""Starts nodes of Esep on loopback and adds officers to them. Shared by the tests of the API and of the pages."""

import base64
import datetime
import hmac
import http.client
import json
import socket
import struct
import subprocess
import sys
import time
import urllib.error
import urllib.parse
import urllib.request

TODAY = (datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(hours=5)).date()
ACT = {"act": "17-o", "date": str(TODAY), "basis": "test"}
NATIONAL = ["supervisor", "analyst", "requester", "dpo", "auditor", "operator"]
RESERVATIONS = []


def free_port():
    """Reserves a port until this process ends. A server can still bind the port with SO_REUSEADDR."""
    reservation = socket.socket()
    reservation.bind(("127.0.0.1", 0))
    reservation.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    RESERVATIONS.append(reservation)
    return reservation.getsockname()[1]


def one_time_code(address, moment=None):
    """Returns the present code (RFC 6238) for the secret in an otpauth address."""
    secret = urllib.parse.parse_qs(urllib.parse.urlparse(address).query)["secret"][0]
    key = base64.b32decode(secret + "=" * (-len(secret) % 8))
    digest = hmac.digest(key, struct.pack(">Q", int(moment or time.time()) // 30), "sha1")
    at = digest[-1] & 15
    return f"{(struct.unpack('>I', digest[at:at + 4])[0] & 0x7FFFFFFF) % 1_000_000:06}"


def proof(officer):
    """Returns the officer's password, with the present one-time code if the role has codes."""
    secret = officer["one_time_secret"]
    return {"password": officer["password"]} | ({"code": one_time_code(secret)} if secret else {})


def wait_until(claim, holds, seconds=60):
    end = time.monotonic() + seconds
    while time.monotonic() < end:
        if result := holds():
            return result
        time.sleep(0.2)
    raise AssertionError(f"not true after {seconds} s: {claim}")


class Cluster:
    """Runs the program `esep` with the directories of all nodes in one folder."""

    def __init__(self, esep, folder):
        self.esep, self.folder, self.nodes = esep, folder, []

    def run(self, *arguments, accepted=(0,)):
        """Runs a command and returns its output."""
        done = subprocess.run([self.esep, *arguments], capture_output=True, text=True)
        if done.returncode not in accepted:
            sys.exit(f"esep {' '.join(arguments)}: exit {done.returncode}\n{done.stdout}{done.stderr}")
        return done.stdout

    def start_centre(self, name="centre-1"):
        return Node(self, name, "init", "--role", "centre", "--listen", f"127.0.0.1:{free_port()}")

    def start_territory(self, centre, code, name):
        token = self.run("cluster", "token", "--territory", code, "--data", centre.directory).split()[0]
        return Node(self, name, "join", "--token", token)

    def add_officer(self, centre, login, role, territory=None, name=None, iin=None):
        place = ["--territory", territory] if territory else []
        person = ["--iin", iin] if iin else []
        act = ["--act", ACT["act"], "--basis", ACT["basis"]]
        who = ["--name", name or login, "--post", role, "--body", "test", "--role", role]
        return json.loads(
            self.run("officer", "add", login, *who, *place, *person, *act, "--data", centre.directory, "--json"))

    def generate(self, territory, count, seed, kind="all", days=40):
        """Returns generated documents as lines of JSON."""
        first = str(TODAY - datetime.timedelta(days=days))
        return self.run(
            "generate", "--kind", kind, "--territory", territory, "--count", str(count), "--seed", str(seed),
            "--from", first, "--to", str(TODAY))

    def stop(self):
        for node in self.nodes:
            node.stop()


class Node:
    def __init__(self, cluster, name, *arguments):
        self.cluster = cluster
        self.directory = f"{cluster.folder}/{name}"
        self.log = self.directory + ".log"
        self.url = f"http://127.0.0.1:{free_port()}"
        address = self.url.removeprefix("http://")
        cluster.run("node", *arguments, "--data", self.directory, "--name", name, "--http", address)
        cluster.nodes.append(self)
        self.start()

    def start(self, *options):
        command = [self.cluster.esep, "node", "start", "--data", self.directory, *options]
        with open(self.log, "a") as log:
            self.process = subprocess.Popen(command, stdout=subprocess.PIPE, stderr=log, text=True)
        if not self.process.stdout.readline().startswith("ready"):
            with open(self.log) as log:
                sys.exit(f"{self.directory} does not start:\n{log.read()[-4000:]}")

    def stop(self):
        self.process.terminate()
        self.process.wait(60)

    def backlog(self):
        """Returns how many entries of this territory the centre lacks."""
        status = json.loads(self.cluster.run("cluster", "status", "--json", "--data", self.directory))
        return status["log"]["backlog"]

    def register(self, documents):
        """Registers lines of JSON. Returns the outcome."""
        path = self.directory + ".ndjson"
        with open(path, "w") as file:
            file.write(documents)
        answer = self.cluster.run(
            "register", "--kind", "auto", "--file", path, "--data", self.directory, "--json", accepted=(0, 2))
        return json.loads(answer)

    def ask(self, method, path, body=None, session=None):
        """Returns status and JSON of an answer."""
        headers = {"Content-Type": "application/json"} | ({"Authorization": f"Bearer {session}"} if session else {})
        data = json.dumps(body).encode() if body is not None else b"" if method == "POST" else None
        request = urllib.request.Request(self.url + path, data, headers, method=method)
        try:
            with urllib.request.urlopen(request, timeout=60) as answer:
                return answer.status, json.load(answer)
        except urllib.error.HTTPError as error:
            return error.code, json.load(error)

    def local(self, path, body=None):
        """Returns the JSON of a response from the node's socket, which needs no sign-in."""
        connection = http.client.HTTPConnection("localhost")
        with socket.socket(socket.AF_UNIX) as connection.sock:
            connection.sock.settimeout(600)
            connection.sock.connect(self.directory + "/esep.sock")
            method, data = ("GET", None) if body is None else ("POST", json.dumps(body))
            connection.request(method, "/v1/" + path, data, {"Content-Type": "application/json"})
            return json.load(connection.getresponse())

    def sign_in(self, officer):
        """Returns a session. A one-time code is accepted once, so a second try waits for the next one."""
        for pause in (31, 31, 0):
            request = {"login": officer["officer"]["login"]} | proof(officer)
            status, answer = self.ask("POST", "/v1/sign-in", request)
            if status == 201:
                return answer["session"]
            time.sleep(pause)
        sys.exit(f"{request['login']} cannot sign in: {answer}")
