"""The officers who work after setup, and their sessions."""

import collections
import threading
import time

from nodes import proof
from operating.cluster import Json, Node, until


class Desk:
    """Officers of one role who stand in for each other, because a one-time code admits only once in 30 seconds."""

    def __init__(self) -> None:
        self.officers: list[Json] = []
        self.sessions: dict[str, str] = {}
        self.used_periods: dict[str, int] = {}
        self.lock = threading.Lock()

    def session(self, node: Node, seconds: float = 0) -> str:
        """Returns a valid session at the node. It is empty during setup, and if no officer can sign in."""
        if not self.officers:
            return ""
        is_found = until(lambda: not node.is_running or self.find_session(node), seconds)
        return self.stored(node) if is_found else ""

    def stored(self, node: Node) -> str:
        return self.sessions.get(self.place(node), "")

    def sign_out(self, node: Node) -> None:
        self.sessions.pop(self.place(node), None)

    @staticmethod
    def place(node: Node) -> str:
        """Members of the centre share their sessions."""
        return node.name if node.code else "centre"

    def find_session(self, node: Node) -> bool:
        with self.lock:
            if self.stored(node):
                status = node.request("config", session=self.stored(node))[0]
                if status != 401:
                    return status == 200
            return self.sign_in(node)

    def sign_in(self, node: Node) -> bool:
        period = int(time.time()) // 30
        for officer in self.officers:
            login = officer["officer"]["login"]
            if self.used_periods.get(login, 0) < period:
                status, response = node.request("sign-in", {"login": login} | proof(officer))
                if status in (201, 401):
                    self.used_periods[login] = int(time.time()) // 30
                if status == 201:
                    self.sessions[self.place(node)] = response["session"]
                return status == 201
        return False


class Staff:
    """Two desks for each role that needs approvals, and desks for the clients' reads. All are empty during setup."""

    def __init__(self) -> None:
        self.desks = {"operator": (Desk(), Desk()), "supervisor": (Desk(), Desk())}
        # By the code of the territory, because a territory's node signs in only its own officers.
        self.readers: dict[str, Desk] = collections.defaultdict(Desk)

    @property
    def is_in_setup(self) -> bool:
        return not self.desks["operator"][1].officers

    def recovery_lines(self) -> str:
        """Returns the standard input with which both operators agree to a recovery."""
        officers = [officer for desk in self.desks["operator"] for officer in desk.officers]
        return "".join(f"{line}\n" for one in officers for line in (one["officer"]["login"], *proof(one).values()))
