"""Runs scenarios of the web pages in Chromium, against a centre and a territory of their own.

usage: pages.py [--short | --list | SCENARIO...]    ESEP_PROGRAM names the program. `Tests/Browser/pages` prepares the rest.
"""

import importlib
import os
import pathlib
import signal
import sys
import tempfile
import time
import traceback

from browser import clerk, jobs, looks, nation
from browser.stage import Stage

# A file `browser/job_case_file.py` with a function `scenario` is the scenario `case-file`. It counts its clicks with
# `Stage.job`.
JOBS = {
    file.stem.removeprefix("job_").replace("_", "-"): importlib.import_module("browser." + file.stem).scenario
    for file in sorted((pathlib.Path(__file__).parent / "browser").glob("job_*.py"))
}

SCENARIOS = {
    "1": clerk.by_keyboard,
    "2": clerk.without_scripts,
    "3": clerk.wrong_severity,
    "4": clerk.twice,
    "5": clerk.import_file,
    "6": clerk.cut_line,
    "7": clerk.ended_session,
    "8": nation.find_person,
    "9": nation.roles,
    "10": nation.form_figures,
    "11": looks.looks,
    "12": clerk.all_kinds,
    "13": nation.block_data,
    "14": clerk.short_years,
    "15": clerk.left_card,
    "16": clerk.left_correction,
    "17": jobs.desks,
    "18": jobs.compare_values,
    "19": jobs.refuse_act,
    "20": jobs.known_number,
    "21": jobs.report_forms,
    "22": nation.wanted_first,
    **JOBS,
    "budgets": looks.budgets,
    "paper": clerk.paper,
    "pictures": looks.pictures,
}
SHORT = ["1", "4", "9", "budgets", "paper"]


def run(stage, name):
    """Runs one scenario. Returns true if it holds. After a failure, the page and its picture stay in the folder."""
    scenario, begun = SCENARIOS[name], time.monotonic()
    stage.jobs.clear()
    try:
        note = scenario(stage)
        print(f"{name:>11}  holds in {time.monotonic() - begun:.0f} s  {scenario.__doc__}", flush=True)
        if stage.jobs:
            print(f"{'':>13}clicks: {', '.join(stage.jobs)}", flush=True)
        if note:
            print(f"{'':>13}{note}", flush=True)
        return True
    except Exception as error:
        print(f"{name:>11}  FAILS  {scenario.__doc__}\n{'':>13}{error}", flush=True)
        if not isinstance(error, AssertionError):
            traceback.print_exc()
    try:
        window, path = stage.current, f"{stage.folder}/scenario-{name}"
        window.picture(path + ".png")
        pathlib.Path(path + ".html").write_text(window.driver.page_source)
        print(f"{'':>13}the page: {window.address}, {path}.png and .html", flush=True)
    except Exception as error:  # The browser itself may be what failed.
        print(f"{'':>13}no picture: {error}", flush=True)
    return False


def main(names):
    if names == ["--list"]:
        for name, scenario in SCENARIOS.items():
            print(f"{name:>11}  {scenario.__doc__}")
        return 0
    if names == ["--short"]:
        names = SHORT
    names = names or [name for name in SCENARIOS if name != "pictures" or "PAGES_SHOTS" in os.environ]
    if unknown := [name for name in names if name not in SCENARIOS]:
        print(f"no scenario {', '.join(unknown)}; `Tests/Browser/pages --list` names all", file=sys.stderr)
        return 64
    if "pictures" in names and "PAGES_SHOTS" not in os.environ:
        print("PAGES_SHOTS must name the folder for the pictures", file=sys.stderr)
        return 64
    # Without this, an ended run would leave its nodes and its browser behind.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    folder = tempfile.mkdtemp(prefix="esep-pages.")
    stage = Stage(os.environ["ESEP_PROGRAM"], folder)
    try:
        failed = [name for name in names if not run(stage, name)]
    finally:
        stage.close()
    if failed:
        print(f"failed: {', '.join(failed)}; the nodes' directories and logs stay in {folder}")
        return 1
    Stage.remove(folder)
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
