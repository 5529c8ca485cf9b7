"""Checks that every line of an upload gets its result, with any client and behind nginx. Run by `uploads`."""

import contextlib
import http.client
import json
import os
import pathlib
import subprocess
import sys

from nodes import Cluster, wait_until
from proxy import nginx

HEADERS = {"Content-Type": "application/x-ndjson"}
# Rejected lines are cheap for the node. The request and its response both exceed the buffers of a socket.
LINES = 60_000
BODY = (b'{"form_code":"none"}'.ljust(300) + b"\n") * LINES
BUFFERING = "location / { proxy_pass http://127.0.0.1:PORT; client_max_body_size %s; }"


def connect(url):
    return http.client.HTTPConnection(url.removeprefix("http://"), timeout=120)


def a_client_that_sends_before_it_reads_gets_every_result(url):
    for body in (BODY, iter([BODY])):  # With Content-Length, and chunked.
        connection = connect(url)
        connection.request("POST", "/v1/documents", body, HEADERS)
        results = [json.loads(line) for line in connection.getresponse()]
        assert [result["line"] for result in results if "problems" in result] == list(range(1, LINES + 1)), results[-1]


def spools(node):
    found = []
    for link in pathlib.Path(f"/proc/{node.process.pid}/fd").iterdir():
        with contextlib.suppress(FileNotFoundError):
            if "/response-" in os.readlink(link):
                found.append(link.read_bytes())
    return found


def unread_results_are_encrypted_and_end_with_the_connection(node):
    try:
        spools(node)
    except PermissionError:
        print("skipped: this account cannot inspect the open files of a node")
        return
    connection = connect(node.url)
    connection.request("POST", "/v1/documents", BODY, HEADERS)
    assert b"problems" not in wait_until("results are on disk", lambda: b"".join(spools(node)))
    connection.close()
    wait_until("the file is closed", lambda: not spools(node), 150)


def a_client_that_waits_for_a_result_gets_it_before_its_body_ends(node):
    connection = connect(node.url)
    connection.request("POST", "/v1/documents", b"{}\n", HEADERS | {"Content-Length": "6"})
    response = connection.getresponse()
    assert json.loads(response.readline())["line"] == 1
    connection.send(b"{}\n")
    assert json.loads(response.read())["line"] == 2


def lines_of(path):
    return [json.loads(line)["line"] for line in pathlib.Path(path).read_text().splitlines()]


def lines_and_totals_span_the_requests_of_a_file(cluster, node, url):
    path = f"{cluster.folder}/cards"
    pathlib.Path(path).write_text(cluster.generate("KZ-75", 3000, 1, "AD-1") + "\n{}\n")
    command = ["register", "--kind", "auto", "--file", path, "--json"]
    cluster.run(*command, "--address", url, "--control", "documents=3000", accepted=(1,))
    check = ["--check", "--data", node.directory]
    load = ["--address", url, "--control", "documents=3001", "--receipts", path + ".receipts"]
    for options in (check, load):
        summary = json.loads(cluster.run(*command, *options, accepted=(2,)))
        assert (summary["accepted"], summary["rejected"]) == (3000, 1), summary
        assert lines_of(path + ".rejected.ndjson") == [3002]
    assert lines_of(path + ".receipts") == list(range(1, 3001))


def a_pipe_that_pauses_keeps_no_request_open(cluster, url):
    """The proxy forwards only complete requests, so each receipt proves that a request has ended."""
    receipts = pathlib.Path(cluster.folder, "pipe.receipts")
    command = [cluster.esep, "register", "--kind", "auto", "--file", "-", "--address", url, "--receipts", receipts]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.DEVNULL, text=True) as process:
        for count, card in enumerate(cluster.generate("KZ-75", 3, 2, "AD-1").splitlines(), 1):
            print(card, file=process.stdin, flush=True)
            wait_until("the card has a number", lambda n=count: receipts.exists() and len(lines_of(receipts)) == n)
    assert process.returncode == 0 and lines_of(receipts) == [1, 2, 3]


def main(esep, folder):
    cluster = Cluster(esep, folder)
    try:
        centre = cluster.start_centre()
        node = cluster.start_territory(centre, "KZ-75", "kz-75")
        node.stop()
        node.start("--http-routes", "all")
        a_client_that_waits_for_a_result_gets_it_before_its_body_ends(node)
        a_client_that_sends_before_it_reads_gets_every_result(node.url)
        unread_results_are_encrypted_and_end_with_the_connection(node)
        for locations in (None, BUFFERING % "0"):
            with nginx(node, locations) as url:
                a_client_that_sends_before_it_reads_gets_every_result(url)
        with nginx(node, BUFFERING % "1m") as url:
            lines_and_totals_span_the_requests_of_a_file(cluster, node, url)
            a_pipe_that_pauses_keeps_no_request_open(cluster, url)
    finally:
        cluster.stop()
    print("Every line of every upload got its result.")


if __name__ == "__main__":
    main(*sys.argv[1:])
