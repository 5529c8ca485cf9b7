"""Runs nginx on loopback in front of a node."""

import contextlib
import os
import pathlib
import re
import socket
import subprocess
import tempfile

from nodes import free_port, wait_until

MANUAL = pathlib.Path(__file__).parents[2] / "ops/docs/operating/security.md"


@contextlib.contextmanager
def nginx(node, locations=None):
    """Yields the proxy's URL. The default configuration is the one in the manual."""
    locations = locations or re.search(r"For nginx:\s+```(.*?)```", MANUAL.read_text(), re.DOTALL)[1]
    port = free_port()

    def listens():
        with socket.socket() as probe:
            return probe.connect_ex(("127.0.0.1", port)) == 0

    with tempfile.TemporaryDirectory() as folder:
        kinds = ("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
        paths = "".join(f"{kind}_temp_path {folder}/{kind};" for kind in kinds)
        pathlib.Path(folder, "nginx.conf").write_text(f"""
            daemon off; master_process off; pid {folder}/pid; {"user root;" if os.getuid() == 0 else ""}
            events {{}}
            http {{
                access_log off; {paths}
                server {{ listen 127.0.0.1:{port}; {locations.replace("http://127.0.0.1:PORT", node.url)} }}
            }}""")
        process = subprocess.Popen(["nginx", "-p", folder, "-c", "nginx.conf", "-e", "stderr"])
        try:
            wait_until("nginx listens", listens)
            yield f"http://127.0.0.1:{port}"
        finally:
            process.terminate()
            process.wait(60)
