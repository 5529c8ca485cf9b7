"""The state that all steps share."""

import threading

from operating.clients import Clients
from operating.cluster import Cluster
from operating.staff import Staff

ACT = ("--act", "1", "--basis", "order 1")
CODES = ("KZ-75", "KZ-39", "KZ-10", "KZ-11", "KZ-15", "KZ-19", "KZ-23", "KZ-27")
FORCE = ("--force-unsafe", "I know that the centre may stop and entries may be lost")


class World:
    def __init__(self, cluster: Cluster) -> None:
        self.cluster, self.staff = cluster, Staff()
        self.clients = Clients(cluster, self.staff)
        # The second operator's step. While it runs, no effect can be attributed to one command.
        self.colleague: threading.Thread | None = None
        # Files in transit, with the name of the territory's node.
        self.bundles: dict[str, str] = {}
        self.receipts: dict[str, str] = {}
        # Codes of territories. A retired office may still be closing.
        self.opened: set[str] = set()
        self.capped: set[str] = set()
        self.retired: set[str] = set()
        self.abandoned: set[str] = set()
        self.editions: set[str] = set()
        self.has_new_addresses = False
        # True until all nodes have the certificates of a new authority. A node cannot be restored with older ones.
        self.is_rekeying = False
        self.spare_members = 0

    def forget_backups(self) -> None:
        for node in self.cluster.all():
            node.has_backup = False

    def spare_name(self) -> str:
        self.spare_members += 1
        return f"spare{self.spare_members}"
