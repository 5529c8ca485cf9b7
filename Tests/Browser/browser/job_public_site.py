"""Job of a reader: the thefts in the own region this year, beside last year, on the public site."""

import json
import os
import re
import tempfile

from browser.stage import LANGUAGES, Stage
from browser.window import Window
from nodes import Cluster, wait_until

REGION = "KZ-75"
THEFT = {"kk": "Ұрлық", "ru": "Кража", "en": "Theft"}
PAGES = ["index", "about", "persons", "1-M/2025-9M", "1-M/2024", f"1-M/regions/{REGION}", "1-M/regions/KZ-10",
         "1-M/offences/CC-188"]


def scenario(stage: Stage) -> None:
    """A reader finds the thefts of a region beside last year, and compares the regions."""
    # Placed forms would change the pages of other scenarios, so the site has a centre of its own.
    with tempfile.TemporaryDirectory() as folder:
        thefts = write_site(Cluster(stage.cluster.esep, folder), f"{folder}/site")
        for language in LANGUAGES:
            with stage.job(None, clicks=2, start=f"file://{folder}/site/{language}/index.html") as window:
                window.press(f'nav a[href$="/{REGION}.html"]')
                link = 'tbody a[href$="/CC-188.html"]'
                assert window.text(link) == THEFT[language], f"the offence is called {window.text(link)}"
                assert counts(window, link) == thefts, f"{language}: {counts(window, link)}, not {thefts}"
                window.press(link)
                assert counts(window, f'tbody a[href$="/{REGION}.html"]') == thefts, "the regions have other numbers"
            for page in PAGES:
                look_at(window, f"{folder}/site", f"{language}/{page}")


def counts(window: Window, link: str) -> list[int]:
    """Returns the numbers of this year and of last year in the row of a link."""
    return [int(re.sub(r"\D", "", window.text(f"tr:has({link.removeprefix('tbody ')}) td:nth-of-type({place})")))
            for place in (1, 2)]


def look_at(window: Window, site: str, page: str) -> None:
    window.open(f"file://{site}/{page}.html")
    assert not window.violations(), f"{page}: {window.violations()}"
    for width in (360, 1280):
        window.resize(width)
        assert not window.too_wide(), f"{page} at {width} px: {window.too_wide()}"
        if shots := os.environ.get("PAGES_SHOTS"):
            window.picture(f"{shots}/public-{page.replace('/', '-')}-{width}.png")


def write_site(cluster: Cluster, site: str) -> list[int]:
    """Places two years of offences, and returns the thefts from January to September of 2025 and of 2024."""
    act = ["--act", "1-o", "--basis", "test"]
    try:
        centre = cluster.start_centre()
        at_centre = ["--data", centre.directory]
        # Cards of an earlier register count on their own days, not on that of their registration.
        sender = f"{REGION}-KUI"
        cluster.run("sender", "register", sender, "--before", "2026-01-01", *act, *at_centre)
        territory = cluster.start_territory(centre, REGION, "kz-75-1")
        wait_until("the territory knows the register", lambda: sender in cluster.run(
            "sender", "list", "--data", territory.directory))
        lines = cluster.run("generate", "--kind", "CR-1", "--territory", REGION, "--count", "400", "--seed", "3",
                            "--from", "2024-01-01", "--to", "2025-09-30")
        cards = [json.loads(line) for line in re.sub(rf"{REGION}-[A-Z]+-\d\d", sender, lines).splitlines()]
        # A theft with a second article can count as another offence.
        cards = [card for card in cards if len(card["articles"]) == 1]
        assert territory.register("".join(json.dumps(card) + "\n" for card in cards))["accepted"] == len(cards)
        wait_until("the centre has the cards", lambda: territory.backlog() == 0, 120)
        cluster.run("sender", "close", sender, "--territory", REGION, "--cards", str(len(cards)),
                    "--complete-from", "2024-01-01", *act, *at_centre)
        for period in ["2024", "2024-9M", "2025-9M"]:
            cluster.run("report", "place", "1-M", "--period", period, *act, *at_centre)
        cluster.run("product", "build", "--form", "1-M", "--to", site, *at_centre)
        reports = [json.loads(cluster.run("report", "run", "1-M", "--period", period, "--json", *at_centre))
                   for period in ["2025-9M", "2024-9M"]]
    finally:
        cluster.stop()
    return [part["value"] for report in reports for part in report["parts"]
            if (part["indicator"], part["territory"], part["code"]) == ("1M.01", REGION, "CC-188")]
