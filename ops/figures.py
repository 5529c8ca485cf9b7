"""Measures how the public site protects small counts: a year of all territories, with its forms filed and published.

usage: figures.py ESEP FOLDER [--count N] [--minutes N]    FOLDER is empty and gets the nodes and the site
"""

import argparse
import datetime
import json
import re
import signal
import sys
import time

from nodes import TODAY, Cluster, wait_until

# Bodies count the figures of these forms themselves, and the generator has no bodies.
SUBMITTED = {"1-OL", "2-G", "PROS-SUPERV"}
# What `esep product build` says about the numbers of the site.
HIDDEN = re.compile(r"(\d+) of (\d+) numbers are hidden: \d+ are below 5, and (\d+) .* This took (\S+) s to decide")


def last_quarters(day):
    """Returns the first and the last day of the four quarters that ended before a day."""
    quarter = day.year * 4 + (day.month - 1) // 3
    first, end = (datetime.date(one // 4, one % 4 * 3 + 1, 1) for one in (quarter - 4, quarter))
    return first, end - datetime.timedelta(days=1)


def periods(first, last):
    """Returns the months and quarters of the days."""
    days = [first + datetime.timedelta(days=one) for one in range((last - first).days + 1)]
    return {str(day)[:7] for day in days} | {f"{day.year}-Q{(day.month + 2) // 3}" for day in days}


def register_cards(cluster, centre, codes, count, days):
    """Registers cards at one territory after the other. Returns how many were accepted.

    Other cards would count on the day of their registration. Those of an earlier register count on their own day.
    """
    accepted = 0
    for seed, code in enumerate(codes):
        register = f"{code}-KUI"
        after = str(days[1] + datetime.timedelta(days=1))
        cluster.run(
            "sender", "register", register, "--before", after, "--act", "1-o", "--basis", "test", "--data",
            centre.directory)
        territory = cluster.start_territory(centre, code, code.lower())
        wait_until(f"{code} knows the earlier register", lambda: register in cluster.run(
            "sender", "list", "--data", territory.directory))
        cards = cluster.run(
            "generate", "--territory", code, "--count", str(count // len(codes)), "--seed", str(seed + 1),
            "--from", str(days[0]), "--to", str(days[1]))
        # The cards name their senders, such as KZ-75-PD-03, also in references to other cards.
        accepted += territory.register(re.sub(rf"{code}-[A-Z]+-\d\d", register, cards))["accepted"]
        wait_until(f"the centre has the cards of {code}", lambda: territory.backlog() == 0, seconds=3_600)
        territory.stop()
    return accepted


def file_forms(cluster, centre, days):
    """Files each form on its due day, as far as the centre takes it. Returns the keys of the forms."""
    due = json.loads(
        cluster.run(
            "report", "due", "--from", str(days[0]), "--to", str(days[1] + datetime.timedelta(days=60)), "--json",
            "--data", centre.directory))
    rows = [row for row in due if row["period"] in periods(*days) and row["form"] not in SUBMITTED and not row["lacks"]]
    filed = set()
    for number, row in enumerate(rows):
        day = min(row["due"], str(TODAY))
        report = cluster.run(
            "report", "place", row["form"], "--period", row["period"], "--act", f"{number + 1}-o",
            "--date", day, "--basis", "test", "--json", "--data", centre.directory, accepted=(0, 1))
        if report:
            filed.add(row["form"])
        else:
            print(f"refused: {row['form']} {row['period']}", flush=True)
    return sorted(filed)


def measure(cluster, count):
    centre = cluster.start_centre()
    wait_until("the centre works at its newest level", centre.has_newest_level)
    days = last_quarters(TODAY)
    codes = [line.split()[0] for line in cluster.run("catalogue", "codes", "region").splitlines()[1:]]
    accepted = register_cards(cluster, centre, codes, count, days)
    print(f"{accepted} cards from {days[0]} to {days[1]}", flush=True)
    forms = file_forms(cluster, centre, days)
    print(f"filed: {', '.join(forms)}", flush=True)
    begun = time.monotonic()
    options = [word for form in forms for word in ("--form", form)] + ["--to", f"{cluster.folder}/site"]
    said = cluster.run("product", "build", *options, "--data", centre.directory)
    print(f"{said}The whole site took {time.monotonic() - begun:.0f} s.")
    found = HIDDEN.search(said)
    if not found or found[1] == "0":
        sys.exit("The site hides no number, so nothing was measured.")
    hidden, whole, others = (int(number) for number in found.groups()[:3])
    print(f"time to protect a year of {len(codes)} territories: {found[4]} s")
    print(f"hidden: {hidden / whole:.1%} of {whole} numbers, {others / whole:.1%} only to protect smaller ones")


def main():
    parser = argparse.ArgumentParser(prog="ops/bench figures")
    parser.add_argument("esep", help=argparse.SUPPRESS)
    parser.add_argument("folder", help=argparse.SUPPRESS)
    parser.add_argument("--count", type=int, default=200_000, help="cards of the year (default: 200000)")
    parser.add_argument("--minutes", type=int, default=60, help="longest duration (default: 60)")
    options = parser.parse_args()
    # Both signals end the run through `finally`, which stops the nodes.
    signal.signal(signal.SIGALRM, lambda *_: sys.exit(f"not done after {options.minutes} minutes"))
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("stopped"))
    signal.alarm(60 * options.minutes)
    cluster = Cluster(options.esep, options.folder)
    try:
        measure(cluster, options.count)
    finally:
        signal.alarm(0)
        cluster.stop()


if __name__ == "__main__":
    main()
