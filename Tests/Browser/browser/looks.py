"""Scenarios that look at every page: accessibility, widths, bytes and pictures."""

import os

from browser.places import all_places
from browser.stage import LANGUAGES

# Compressed bytes, so that a clerk on 64 kbit/s waits two seconds at most for a page.
BUDGETS = {"esep.css": 8, "esep.js": 8, "card": 12, "records": 8, "form": 16}

# Paths of fields and names of members in sentences, headings and labels.
CODES = """
const texts = document.createTreeWalker(document.querySelector('main'), NodeFilter.SHOW_TEXT), found = [];
while (texts.nextNode()) {
    const one = texts.currentNode.parentElement;
    if (one.closest('.remark, .notice, h1, h2, label, th[scope=col]') && !one.closest('code, pre')) {
        found.push(...texts.currentNode.data.match(/\\b[a-z]+_[a-z_]+\\b(?![.])/g) ?? []);
    }
}
return found;
"""


def budgets(stage):
    """Pages and their files stay within their bytes for a slow line."""
    found = {}
    for name, officer, path in [
            ("card", "registrar", "cards/CR-1"), ("records", "registrar", "records"),
            ("form", "analyst", f"forms/1-M/{stage.month}")]:
        window = stage.become(officer)
        window.command("Network.setCacheDisabled", cacheDisabled=True)
        window.open(stage.address(path))
        sizes = window.bytes()
        found[name] = sizes.pop("page")
        found |= sizes
    found["esep.js"] += found.get("session.js", 0)
    text = ", ".join(f"{name} {found[name] / 1024:.1f} of {most} KB" for name, most in BUDGETS.items())
    assert all(found[name] <= most * 1024 for name, most in BUDGETS.items()), text
    return text


def looks(stage):
    """Every page passes axe-core at 1280 and 390 px, scrolls only down, is whole on paper, and logs nothing."""
    found, places = [], all_places(stage)
    for place in places:
        try:
            window = place.open(stage)
            found += [f"{place.name}: {line}" for line in faults(window)]
        except Exception as error:  # Each page is looked at, also after a fault on another one.
            found.append(f"{place.name}: {str(error).splitlines()[0]}")
    assert not found, "\n".join([f"{len(found)} faults on {len(places)} pages", *found])
    return f"{len(places)} pages"


def faults(window):
    found = [f"console: {line}" for line in window.messages()]
    found += [f"code in a sentence: {code}" for code in window.script(CODES)]
    if lost := window.lost_on_paper():
        found.append(f"not on paper: {'; '.join(lost)}")
    for width in (1280, 390):
        window.resize(width)
        found += [f"{width} px: {line}" for line in window.violations()]
    window.resize(320)
    if wide := window.too_wide():
        found.append(f"320 px: scrolls sideways: {', '.join(wide)}")
    window.resize(1280)
    window.set_text(32)
    if wide := window.too_wide():
        found.append(f"text of 200 %: scrolls sideways: {', '.join(wide)}")
    window.set_text(16)
    return found


def pictures(stage):
    """A picture of every page in three languages, and in Kazakh also as a phone shows it."""
    folder = os.environ["PAGES_SHOTS"]
    os.makedirs(folder, exist_ok=True)
    lost, places = [], all_places(stage)
    for place in places:
        for language in LANGUAGES:
            try:
                window = place.open(stage, language)
                window.picture(f"{folder}/{place.name}-{language}.png")
                if language == "kk":
                    window.resize(390)
                    window.picture(f"{folder}/{place.name}-phone.png")
                    window.resize(1280)
            except Exception as error:  # The other pages get their pictures all the same.
                lost.append(f"{place.name}-{language}: {str(error).splitlines()[0]}")
    assert not lost, "\n".join(["", *lost])
    return f"{len(places)} pages in {folder}"
