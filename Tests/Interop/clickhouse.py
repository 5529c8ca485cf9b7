"""Keeps two ClickHouse shards and a current engine up to date with a centre by `esep feed`.

usage: clickhouse.py ESEP FOLDER    FOLDER is empty and gets the nodes and the databases
"""

import contextlib
import http.server
import json
import os
import pathlib
import struct
import subprocess
import sys
import threading
import time
import urllib.parse

from clickhouse_engines import Embedded, Server
from nodes import TODAY, Cluster, free_port, proof, wait_until

esep, folder = sys.argv[1], pathlib.Path(sys.argv[2])
cluster = Cluster(esep, str(folder))
ports = [free_port(), free_port()]
shards = [Server(folder / f"shard-{port}", port, ports) for port in ports]
current = Embedded(folder / "current")
engines = [*shards, current]
readers = [shards[0], current]
ACT = ["--act", "12-p", "--basis", "claim 12"]
TEXT = "Ә'); DROP TABLE `x`; -- \\N \\"


def script(engine, source, options=None, is_whole=False):
    """Returns the feed for the pages that the engine has."""
    has_list = not is_whole and engine.query("EXISTS TABLE esep.page") == "1\n"
    (folder / "pages").write_text(engine.query("SELECT page, digest FROM esep.page") if has_list else "")
    arguments = ["--format", "clickhouse", "--known", str(folder / "pages"), *(options or engine.options)]
    return cluster.run("feed", "statistics", *arguments, *source).encode()


def feed(engine, source, is_whole=False):
    error = engine.load(script(engine, source, is_whole=is_whole))
    assert not error, error[:2000]


def feed_all(title, source):
    for engine in engines:
        begun = time.monotonic()
        feed(engine, source)
        print(f"{title}, {engine.folder.name}: {time.monotonic() - begun:.1f} s", flush=True)


def content(engine):
    tables = engine.query("SHOW TABLES FROM esep LIKE 'fact%'").split()
    rows = {table: engine.query(f"SELECT * FROM esep.{table} ORDER BY page, line") for table in tables}
    return rows | {"states": engine.query("SELECT * FROM esep.offence_state ORDER BY page, line, first_day")}


def cards(engine, table):
    return {int(card) for card in engine.query(f"SELECT card FROM {engine.facts}.{table}").split()}


def is_on_disk(engine, card):
    """Searches the engine's files for a pseudonym. Compression leaves random bytes as they are."""
    for parent, _, names in os.walk(engine.folder):
        for name in {"card.bin", "data.bin", "data.packed"}.intersection(names):
            with contextlib.suppress(FileNotFoundError):
                if struct.pack("<q", card) in pathlib.Path(parent, name).read_bytes():
                    return True
    return False


def expect_form(source):
    """Compares the offences by territory, severity, article and removal with form 1-M. Returns all registrations."""
    form = json.loads(cluster.run("report", "run", "1-M", "--period", str(TODAY.year), "--json", *source))
    totals = {one["indicator"]: one["value"] for one in form["figures"] if one["territory"] == "KZ"}
    states = f"offence_state WHERE '{TODAY.year}-12-31' BETWEEN first_day AND last_day AND state"
    for indicator, cut, columns, rows in [
        ("1M.01.GROSS", "severity", "territory, severity", "fact_cr_1 WHERE 1"),
        ("1M.01", "articles.code", "first_office, article", f"{states} != 'REMOVED'"),
        ("1M.01.REMOVED", "removal", "first_office, removal", f"{states} = 'REMOVED'"),
    ]:
        expected = sorted(
            f"{part['territory']}\t{part['code']}\t{part['value']}" for part in form["parts"]
            if (part["indicator"], part["cut"]) == (indicator, cut) and part["territory"] != "KZ" and part["value"])
        for engine in readers:
            counted = engine.query(
                f"SELECT {columns}, count() FROM {engine.facts}.{rows} "
                f"AND toYear(toDate(counted_on)) = {TODAY.year} GROUP BY {columns}")
            assert expected and sorted(counted.splitlines()) == expected, (counted, expected)
    for engine in readers:
        sent = f"SELECT card FROM {engine.facts}.{states} = 'COURT'"
        counted = engine.query(f"SELECT count() FROM {engine.facts}.fact_cr_1 WHERE card GLOBAL IN ({sent})")
        assert int(counted) == totals["1M.03"] > 0, (counted, totals)
    return totals["1M.01.GROSS"]


def register(territory, kind, seed, **fields):
    """Registers one card. Returns the card and its number."""
    generated = map(json.loads, cluster.generate("KZ-75", 20, seed, kind=kind).splitlines())
    card = next(one for one in generated if one["form_code"] == kind) | fields
    path = folder / f"card-{seed}.ndjson"
    path.write_text(json.dumps(card) + "\n")
    cluster.run("register", "--kind", "auto", "--file", str(path), "--data", territory.directory)
    wait_until("the centre has the card", lambda: territory.backlog() == 0)
    return card, json.loads(pathlib.Path(f"{path}.receipts").read_text())["number"]


def destroy(centre, source, iin):
    officers = [cluster.add_officer(centre, login, "dpo") for login in ("first", "second")]
    cluster.run("personal", "block", "--iin", iin, "--ground", "94-V/24/1/4", *ACT, *source)
    for officer, command, status in zip(officers, [["personal", "destroy", "1", *ACT], ["approve", "1"]], [3, 0]):
        subprocess.run(
            [esep, "sign-in", officer["officer"]["login"], "--password", "-", *source],
            input="\n".join(proof(officer).values()) + "\n", text=True, check=True, capture_output=True)
        cluster.run(*command, *source, accepted=(status,))
        cluster.run("sign-out", *source)
    wait_until(
        "the keys are deleted",
        lambda: json.loads(cluster.run("personal", "status", "1", "--json", *source))["destroyed_at_centre"])


def check_changes(centre, territory, source):
    total, others = expect_form(source), cards(current, "fact_cr_2")
    _, corrected = register(territory, "CR-1", 11, sender_subject="007--1e3")
    _, cancelled = register(territory, "CR-1", 12)
    person, _ = register(territory, "CR-2", 13)
    feed_all("new cards", source)
    assert expect_form(source) == total + 2
    (card,) = cards(current, "fact_cr_2") - others
    assert is_on_disk(current, card) and any(is_on_disk(shard, card) for shard in shards)

    cluster.run("record", "correct", corrected, "--set", "victims_count=77", "--reason", "ERR", *source)
    cluster.run("record", "cancel", cancelled, "--reason", "DUP", *source)
    destroy(centre, source, person["person"]["iin"])
    feed_all("correction, cancellation and destruction", source)
    wait_until("no file has the destroyed card", lambda: not any(is_on_disk(one, card) for one in engines), 400)
    for shard in shards:
        shard.stop()
        shard.start()
    assert expect_form(source) == total + 1
    for engine in readers:
        assert cards(engine, "fact_cr_2") == others
        sender = engine.query(f"SELECT sender FROM {engine.facts}.fact_cr_1 WHERE victims_count = 77")
        assert sender == "007--1e3\n", sender


def check_labels(source):
    """Compares the names of codes, which contain quotes and semicolons, with the feed for PostgreSQL."""
    copied = cluster.run("feed", "statistics", *source).split("COPY esep.code")[1].split("\\.\n")[0]
    assert "'" in copied
    for engine in engines:
        rows = engine.query("SELECT * FROM esep.code").replace("\\'", "'")
        assert sorted(rows.splitlines()) == sorted(copied.splitlines()[1:])


def check_whole_feed(source):
    for engine in engines:
        assert b"`fact_cr_1` REPLACE" not in script(engine, source), "nothing has changed"
        before, whole = content(engine), script(engine, source, is_whole=True)
        engine.load(whole[:whole.index(b"`fact_cr_2` REPLACE")])
        assert not engine.query("SELECT * FROM esep.state"), "an interrupted feed does not look complete"
        feed(engine, source)
        assert content(engine) == before, "incremental feeds gave the rows of a whole one"


class MockNode(http.server.BaseHTTPRequestHandler):
    """Serves the pages in `server.versions`. A page has one row, in a table that changes with its version."""

    protocol_version = "HTTP/1.1"
    wbufsize = -1

    def do_GET(self):
        query = dict(urllib.parse.parse_qsl(urllib.parse.urlparse(self.path).query))
        page = int(query["after"])
        version = self.server.versions.get(page, 0)
        answer = {"sql": "", "next": self.server.following.get(page), "position": 10**9, "moment": "", "layout": "ff"}
        if query.get("digest") != f"ff{version:030x}":
            answer["digest"] = f"ff{version:030x}"
        tables = [{"name": name, "columns": ["page", TEXT], "types": ["UInt64", "Int64"], "rows": []} for name in "ab"]
        answer["tables"] = [tables[version % 2] | {"rows": [f"({page},{version})"]}] if page else tables
        body = json.dumps(answer).encode()
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_):
        pass


@contextlib.contextmanager
def mock_node(logs, length):
    pages = [((log + 1) << 28) + page for log in range(logs) for page in range(length)]
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), MockNode) as server:
        server.versions, server.following = dict.fromkeys(pages, 0), dict(zip([0, *pages], pages))
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield server.versions, ["--address", f"http://127.0.0.1:{server.server_port}"]
        server.shutdown()


def expect_versions(engine, versions):
    rows = engine.query("SELECT * FROM esep.a UNION ALL SELECT * FROM esep.b").splitlines()
    assert sorted(rows) == sorted(f"{page}\t{version}" for page, version in versions.items()), rows[:10]


def check_interruptions(engine):
    """Cuts a feed in each statement. The page then returns to its former content, as after an unblocking."""
    with mock_node(1, 2) as (versions, source):
        feed(engine, source)
        names = engine.query("SELECT hex(name) FROM system.columns WHERE database = 'esep' AND table = 'a'")
        assert TEXT.encode().hex().upper() in names.split()
        page = min(versions)
        for is_whole in (False, True):
            versions[page] = 1
            count = len(script(engine, source, is_whole=is_whole).splitlines())
            for place in range(count):
                versions[page] = 1
                lines = script(engine, source, is_whole=is_whole).splitlines(keepends=True)
                last = lines[place]
                # These prefixes are valid statements with another meaning.
                ends = [last.index(word) for word in (b" ENGINE", b" WHERE", b",(") if word in last]
                engine.load(b"".join(lines[:place]) + last[:min(ends, default=len(last) - 4)])
                versions[page] = 0
                feed(engine, source)
                expect_versions(engine, versions)
            print(f"{count} interruptions, {engine.folder.name}", flush=True)


def check_refusals(engine):
    with mock_node(1, 2) as (versions, source):
        versions[min(versions)] = 1
        stale = script(engine, source)
        middle = stale.index(b"ALTER TABLE `esep`.`a`")
        assert not engine.load(stale[:middle])
        versions[min(versions)] = 2
        feed(engine, source)
        assert engine.load(stale[middle:]), "a later feed stops an earlier one"
        assert "string 'The list of pages" in engine.load(stale)
        other = script(engine, source, ["--cluster", "analysis", "--shard", "2/3"])
        assert "string 'This server was loaded with another" in engine.load(other)
        engine.query("INSERT INTO esep.state VALUES (2000000000, '', '')")
        assert "string 'This node is behind" in engine.load(script(engine, source, is_whole=True))
        expect_versions(engine, versions)
        engine.query("TRUNCATE TABLE esep.state")
        engine.query("TRUNCATE TABLE esep.a")
        assert "string 'The tables have lost" in engine.load(script(engine, source))


def check_many_pages(engine):
    with mock_node(20, 1_250) as (versions, source):
        feed(engine, source, is_whole=True)
        for page in list(versions)[::5_001]:
            versions[page] = 1
        feed(engine, source)
        expect_versions(engine, versions)
        query = "SELECT uniqExact(partition) FROM system.parts WHERE database = 'esep' AND table = 'a' AND rows > 0"
        assert int(engine.query(query)) == 100
        print(f"{len(versions)} pages, {engine.folder.name}", flush=True)


def check_centre():
    centre = cluster.start_centre()
    for seed, (code, count) in enumerate([("KZ-10", 600), ("KZ-75", 9_000)], 1):
        territory = cluster.start_territory(centre, code, code.lower())
        territory.register(cluster.generate(code, count, seed))
        wait_until("the centre has all cards", lambda node=territory: node.backlog() == 0, 600)
    source = ["--data", centre.directory]
    feed_all("first feed", source)
    assert all(int(shard.query("SELECT count() FROM esep.fact_cr_1")) for shard in shards)
    check_labels(source)
    check_changes(centre, territory, source)
    check_whole_feed(source)


os.environ["XDG_RUNTIME_DIR"] = str(folder)
with contextlib.ExitStack() as running:
    running.callback(cluster.stop)
    for database in engines:
        running.callback(database.stop)
        database.start()
    check_centre()
    for database in readers:
        check_interruptions(database)
        check_refusals(database)
        check_many_pages(database)
print("ClickHouse has the counts of form 1-M, and all checks hold.")
