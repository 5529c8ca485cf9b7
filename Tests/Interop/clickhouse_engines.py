"""ClickHouse engines for tests: Debian's server on loopback, and the embedded engine of `chdb`."""

import subprocess

from chdb import session
from nodes import wait_until

CONFIGURATION = """<yandex>
<logger><level>warning</level><console>1</console></logger>
<listen_host>127.0.0.1</listen_host><tcp_port>{port}</tcp_port>
<path>{folder}/</path><mark_cache_size>100000000</mark_cache_size>
<users_config>config.xml</users_config><profiles><default/></profiles><quotas><default/></quotas>
<users><default>
  <password/><networks><ip>127.0.0.1</ip></networks><profile>default</profile><quota>default</quota>
</default></users>
<remote_servers><analysis>{shards}</analysis></remote_servers>
</yandex>"""


class Server:
    """Shard of the cluster `analysis`, loaded with the commands of the manual."""

    facts = "esep_all"

    def __init__(self, folder, port, ports):
        self.folder = folder
        self.options = ["--cluster", "analysis", "--shard", f"{ports.index(port) + 1}/{len(ports)}"]
        self.client = ["clickhouse-client", "-h", "127.0.0.1", "--port", str(port)]
        shards = "".join(f"<shard><replica><host>127.0.0.1</host><port>{one}</port></replica></shard>" for one in ports)
        folder.mkdir()
        (folder / "config.xml").write_text(CONFIGURATION.format(port=port, folder=folder, shards=shards))

    def start(self):
        command = ["clickhouse-server", f"--config-file={self.folder}/config.xml"]
        with open(f"{self.folder}.log", "a") as log:
            self.process = subprocess.Popen(command, cwd=self.folder, stdout=log, stderr=log)
        wait_until("ClickHouse responds", lambda: not self.load(b"SELECT 1;\n"))

    def stop(self):
        self.process.kill()
        self.process.wait(60)

    def query(self, sql):
        return subprocess.check_output([*self.client, "-q", sql], text=True, stdin=subprocess.DEVNULL)

    def load(self, script):
        """Returns the error, or an empty string."""
        command = ["split", "-l", "10", "--filter", " ".join([*self.client, "-n"])]
        done = subprocess.run(command, input=script, capture_output=True, check=False)
        return done.stderr.decode(errors="replace") if done.returncode else ""


class Embedded:
    """Current engine, as a single server."""

    facts = "esep"
    options = ()

    def __init__(self, folder):
        self.folder = folder

    def start(self):
        self.session = session.Session(str(self.folder))
        self.query("SET allow_replace_partition_from_empty_source = 1")

    def stop(self):
        self.session.close()

    def query(self, sql):
        return self.session.query(sql, "TabSeparated").bytes().decode()

    def load(self, script):
        try:
            for line in script.splitlines():
                self.query(line.decode(errors="ignore"))
        except RuntimeError as error:
            return str(error)
        return ""
