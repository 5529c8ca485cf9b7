"""Lets a PostgreSQL database follow a centre by `esep feed`. The environment names the database, as for `psql`.

usage: feed.py ESEP FOLDER COUNT    FOLDER is empty and gets the nodes; COUNT cards are registered
"""

import json
import subprocess
import sys
import time

from nodes import Cluster, wait_until

esep, folder, count = sys.argv[1], sys.argv[2], int(sys.argv[3])
# Cards that are generated and registered at a time.
PART = 50_000
LIST = f"{folder}/pages"


def ask(sql):
    """Returns the lines of an answer."""
    done = subprocess.run(["psql", "-XAtc", sql], check=True, capture_output=True, text=True)
    return done.stdout.splitlines()


def cards():
    tables = ask("SELECT tablename FROM pg_tables WHERE schemaname = 'esep' AND tablename LIKE 'fact%'")
    return sum(int(ask(f"SELECT count(*) FROM esep.{table}")[0]) for table in tables)


def save_pages():
    with open(LIST, "w") as file:
        file.writelines(line + "\n" for line in ask("TABLE esep.page"))


def feed(what, centre, *options, most=None):
    """Sends a feed to `psql`, or only its first bytes. Returns the exit status and the messages of `psql`."""
    begun = time.monotonic()
    command = [esep, "feed", "statistics", "--data", centre.directory, *options]
    with subprocess.Popen(command, stdout=subprocess.PIPE) as source:
        if most is None:
            done = subprocess.run(["psql", "-X"], stdin=source.stdout, stderr=subprocess.PIPE)
        else:
            beginning = source.stdout.read(most)
            done = subprocess.run(["psql", "-X"], input=beginning, stderr=subprocess.PIPE)
        source.stdout.close()
    print(f"{what}: {time.monotonic() - begun:.1f} s, {cards()} cards", flush=True)
    return done.returncode, done.stderr.decode()


def expect(claim, holds, *details):
    if not holds:
        sys.exit(f"not true: {claim} {details}")


cluster = Cluster(esep, folder)
try:
    centre = cluster.start_centre()
    territory = cluster.start_territory(centre, "KZ-75", "kz-75-1")
    for number, first in enumerate(range(0, count, PART)):
        territory.register(cluster.generate("KZ-75", min(PART, count - first), seed=number + 1))
    wait_until("the centre has all cards", lambda: territory.backlog() == 0, seconds=3_600 + count // 500)

    feed("a feed that is cut off", centre, most=min(2_000_000 + 100 * count, 50_000_000))
    expect("the database does not seem complete", not ask("TABLE esep.state"))
    save_pages()
    status, errors = feed("the rest", centre, "--known", LIST)
    expect("the database takes the rest", status == 0 and ask("TABLE esep.state"), status, errors)
    whole = cards()
    expect("the database has the cards", whole > count / 2, whole)

    save_pages()
    before = ask("SELECT xmin, page FROM esep.page ORDER BY page")
    status, errors = feed("a feed without changes", centre, "--known", LIST)
    after = ask("SELECT xmin, page FROM esep.page ORDER BY page")
    expect("no page is written twice", status == 0 and before == after, status, errors)

    ask("DELETE FROM esep.page WHERE page = (SELECT max(page) FROM esep.page)")
    status, errors = feed("a feed for a database that is older than its list", centre, "--known", LIST)
    expect("the list is refused", status == 3 and "list of pages" in errors, status, errors)
    ask("INSERT INTO esep.fact_cr_1 (page, line) VALUES (7, 0)")
    status, errors = feed("a whole feed", centre)
    expect("nothing is there twice", status == 0 and cards() == whole, status, errors, whole)

    present = ask("SELECT count(*) FROM esep.offence_state WHERE last_day = '9999-12-31'")
    expect("each offence has one present state", present == ask("SELECT count(*) FROM esep.fact_cr_1"), present)

    ask("UPDATE esep.state SET position = position + 1000000000")
    status, errors = feed("a feed of a node that is behind", centre)
    expect("the node is refused", status == 3 and "behind the database" in errors, status, errors)
    expect("it changed nothing", cards() == whole)

    print("offences by severity:")
    for line in ask("""
        SELECT code.en, count(*) FROM esep.fact_cr_1 AS card
        JOIN esep.code ON code.list = 'severity' AND code.code = card.severity GROUP BY 1 ORDER BY 2 DESC
        """):
        print("  " + line)
finally:
    cluster.stop()
