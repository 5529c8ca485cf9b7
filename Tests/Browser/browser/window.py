"""Browser window with the few acts that the scenarios need."""

import base64
import os
import pathlib
import re
import time

import axe_playwright_python
from selenium import webdriver
from selenium.common.exceptions import WebDriverException
from selenium.webdriver.common.by import By
from selenium.webdriver.common.keys import Keys

AXE = pathlib.Path(axe_playwright_python.__file__).parent / "axe.min.js"
SECONDS = 30

# Measures the whole page, because elements may be wider than the window without a scroll bar.
TOO_WIDE = """
const width = document.documentElement.clientWidth;
if (document.documentElement.scrollWidth <= width + 1) return [];
return [...document.querySelectorAll('body *')]
    .filter(one => one.getBoundingClientRect().right > width + 1 && !one.closest('.scroll, .nav, svg'))
    .map(one => one.tagName.toLowerCase() + (one.id ? '#' + one.id : one.className ? '.' + one.className : ''))
    .slice(0, 4).concat(document.documentElement.scrollWidth + ' px');
"""

# Marks the texts that the page shows as its content, and what somebody has typed, chosen or ticked.
MARK_VALUES = """
const within = document.querySelector('.letter') ?? document.querySelector('main');
const texts = document.createTreeWalker(within, NodeFilter.SHOW_TEXT);
while (texts.nextNode()) {
    const one = texts.currentNode.parentElement;
    if (texts.currentNode.data.trim() && one.checkVisibility()
        && one.closest('table, dl, .value, .number, .remark, .choices, .letter')
        && !one.closest('button, .button, :not(.choices) > label, select, textarea, summary, svg, .opt, .hidden')
        && !one.closest('.given-row')) {
        one.dataset.seen = '';
    }
}
for (const field of within.querySelectorAll('input:not([type=hidden]), select, textarea')) {
    const isTicked = field.checked || !['radio', 'checkbox'].includes(field.type);
    if (!field.value || !isTicked || field.closest('.bar')) continue;
    const one = field.closest('.pick') ?? field;
    if (one.checkVisibility() || one.closest('.sheet details')) one.dataset.seen = field.name;
}
"""
# Returns what paper lacks. A field shows only one line, so a text can be written out beside it.
LOST_VALUES = """
const isWhole = one => one?.checkVisibility()
    && !(one.matches('input, textarea') && one.scrollWidth > one.clientWidth + 1);
return [...document.querySelectorAll('[data-seen]')]
    .filter(one => !isWhole(one) && !(one.matches('input, textarea') && isWhole(one.nextElementSibling)))
    .map(one => `${one.dataset.seen} ${one.value ?? one.textContent}`.trim().slice(0, 60));
"""


class Window:
    def __init__(self, folder, has_scripts=True):
        options = webdriver.ChromeOptions()
        options.binary_location = os.environ.get("CHROMIUM", "/usr/bin/chromium")
        for argument in ["--headless=new", "--hide-scrollbars", "--disable-dev-shm-usage", "--disable-gpu", "--lang=kk",
                         "--no-first-run", "--disable-background-networking", "--disable-component-update",
                         "--disable-sync"]:
            options.add_argument(argument)
        if os.geteuid() == 0:
            options.add_argument("--no-sandbox")
        preferences = {"download.default_directory": folder, "translate.enabled": False}
        if not has_scripts:
            preferences["profile.managed_default_content_settings.javascript"] = 2
        options.add_experimental_option("prefs", preferences)
        options.set_capability("goog:loggingPrefs", {"browser": "ALL"})
        # TEST_CLOCK moves the clocks of the nodes. The browser keeps the real one.
        environment = {name: value for name, value in os.environ.items() if name != "LD_PRELOAD"}
        service = webdriver.ChromeService(os.environ.get("CHROMEDRIVER", "/usr/bin/chromedriver"), env=environment)
        self.driver = webdriver.Chrome(options, service)
        self.driver.set_page_load_timeout(60)
        # On a busy machine, axe-core needs more than the usual 30 seconds for the largest table.
        self.driver.set_script_timeout(300)
        # Selenium itself would stop waiting for the answer after 120 seconds.
        self.driver.command_executor.client_config.timeout = 330
        # Texts of the links and buttons that were clicked in the present job; None outside a job.
        self.clicks: list[str] | None = None
        self.resize(1280)

    def close(self):
        self.driver.quit()

    def resize(self, width, height=900):
        """Sets the width of the page itself. A window cannot be narrower than 500 px."""
        self.command("Emulation.setDeviceMetricsOverride", width=width, height=height, deviceScaleFactor=1,
                     mobile=False)

    def command(self, name, **arguments):
        """Sends a command of the DevTools protocol."""
        return self.driver.execute_cdp_cmd(name, arguments)

    # Pages

    def open(self, address):
        assert self.clicks is None, f"an officer types no address in a job, but needs a link to {address}"
        self.driver.get(address)

    @property
    def address(self):
        return self.driver.current_url

    @property
    def title(self):
        return self.text("h1")

    def script(self, text, *arguments):
        return self.driver.execute_script(text, *arguments)

    def all(self, selector):
        return self.driver.find_elements(By.CSS_SELECTOR, selector)

    def one(self, selector):
        found = self.all(selector)
        assert found, f"{self.address} has no {selector}"
        return found[0]

    def text(self, selector):
        """Returns the text of the first element; empty if there is none."""
        return self.script("return document.querySelector(arguments[0])?.textContent.trim() ?? ''", selector)

    def until(self, claim, holds, seconds=SECONDS):
        end = time.monotonic() + seconds
        while time.monotonic() < end:
            try:
                if result := holds():
                    return result
            except WebDriverException:
                pass  # The page is being replaced.
            time.sleep(0.05)
        raise AssertionError(f"not true after {seconds} s: {claim}; the page is {self.address}, «{self.title}»")

    def leave(self, act):
        """Does something that loads a page, and returns when the new page is complete."""
        self.script("document.documentElement.dataset.left = ''")
        act()
        self.until("a new page is loaded", lambda: self.script(
            "return document.readyState == 'complete' && document.documentElement.dataset.left === undefined"))

    def press(self, selector):
        """Clicks a link or button that loads a page."""
        self.leave(lambda: self.click(selector))

    def click(self, selector: str) -> None:
        """Clicks a link, a button or the title of a folded part. A job counts the click."""
        button = self.one(selector)
        name = self.script("arguments[0].scrollIntoView({block: 'center'}); return arguments[0].textContent", button)
        if self.clicks is not None:
            self.clicks.append(" ".join(name.split())[:40])
        button.click()

    def reload_until(self, selector: str) -> None:
        """Reloads the page until it has an element, because another node needs a moment. A job counts no click."""

        def has_element() -> bool:
            if not self.all(selector):
                self.leave(self.driver.refresh)
            return bool(self.all(selector))

        self.until(f"the page has {selector}", has_element, 60)

    def type(self, selector, text):
        field = self.one(selector)
        field.clear()
        field.send_keys(text)

    def keys(self, *keys):
        self.driver.switch_to.active_element.send_keys(*keys)

    def statuses(self, addresses):
        """Returns the status of each page for the session of the present page."""
        return self.driver.execute_async_script(
            "const [addresses, done] = arguments;"
            "Promise.all(addresses.map(one => fetch(one).then(a => a.status, String))).then(done)", addresses)

    def bytes(self):
        """Returns the compressed bytes of the page and of its files, by the end of their addresses."""
        entries = self.script(
            "return [...performance.getEntriesByType('navigation'), ...performance.getEntriesByType('resource')]"
            ".map(one => [one.entryType == 'navigation' ? 'page' : one.name.split('/').pop(), one.encodedBodySize])")
        return dict(entries)

    # Looks

    def messages(self):
        """Returns new messages of the console. A refused form is no fault, though the browser notes its status."""
        lines = [line["message"] for line in self.driver.get_log("browser")]
        return [line for line in lines if not re.search(r"status of 4\d\d", line)]

    def violations(self):
        """Returns what axe-core finds against WCAG 2.2, level AA, as lines of text."""
        self.script(AXE.read_text())
        found = self.driver.execute_async_script(
            "const done = arguments[0];"
            "axe.run({runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice']})"
            ".then(r => done(r.violations.map(v => [v.id, v.help, v.nodes.length, v.nodes[0].target.join(' ')])),"
            " e => done([['axe', String(e), 1, '']]))")
        return [f"{rule}: {text} ({count}x, first {place})" for rule, text, count, place in found]

    def set_text(self, size):
        """Sets the text size of the browser, as people with weak eyes do. The usual size is 16."""
        self.command("Page.setFontSizes", fontSizes={"standard": size, "fixed": size * 13 // 16})

    def too_wide(self):
        """Returns elements that make the page scroll sideways."""
        return self.script(TOO_WIDE)

    def picture(self, path):
        """Writes a picture of the whole page."""
        size = self.command("Page.getLayoutMetrics")["cssContentSize"]
        clip = {"x": 0, "y": 0, "width": size["width"], "height": min(size["height"], 6000), "scale": 1}
        answer = self.command("Page.captureScreenshot", format="png", captureBeyondViewport=True, clip=clip)
        pathlib.Path(path).write_bytes(base64.b64decode(answer["data"]))

    def lost_on_paper(self):
        """Returns the values of the page that its paper lacks."""
        self.script(MARK_VALUES)
        self.resize(688)  # An A4 page is so wide between its margins.
        self.script("dispatchEvent(new Event('beforeprint'))")
        self.command("Emulation.setEmulatedMedia", media="print")
        try:
            return self.script(LOST_VALUES)
        finally:
            self.command("Emulation.setEmulatedMedia", media="")
            self.script("dispatchEvent(new Event('afterprint'))")
            self.resize(1280)

    def printed(self):
        """Returns the page as PDF."""
        return base64.b64decode(self.command("Page.printToPDF", preferCSSPageSize=True)["data"])


__all__ = ["Keys", "Window"]
