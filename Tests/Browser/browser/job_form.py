"""Job of an analyst: from the desk to the signed form of the year so far, and to its workbook."""

import pathlib
import re
import subprocess

from browser.stage import Stage


def scenario(stage: Stage) -> None:
    """An analyst opens 1-M for a year's first months, and gets the sheet to sign and the workbook of the command."""
    stage.wait_for_centre()
    with stage.job("analyst", clicks=6) as window:
        window.click('.nav details:has(a[href$="/forms"]) summary')
        window.press('.nav a[href$="/forms"]')
        window.press('main a[href*="/forms/1-M/"]')
        period = window.script(
            "const list = document.querySelector('#period');"
            "list.value = [...list.options].find(one => one.value.endsWith('M')).value; return list.value")
        window.press(".ask-line button")
        assert window.all("#trend a[href*='years=10']"), "the page of the form offers no trend"
        window.press('.take a[href$="/sheet"]')
        heads = window.text(".letter thead")
        assert str(int(period[:4]) - 1) in heads, f"the sheet lacks the year before: {heads}"
        assert window.all(".letterhead") and window.all(".annex table"), "the sheet lacks letterhead or breakdowns"
        assert window.all(".scroll + .signature"), "the signature does not follow the figures"
        assert not (lost := window.lost_on_paper()), f"the printed form lacks {lost}"
        window.click("main a[download]")
        file = pathlib.Path(stage.folder, f"1-M_{period}.xlsx")
        window.until("the workbook is saved", file.exists)
    command = [
        stage.cluster.esep, "report", "run", "1-M", "--period", period, "--format", "excel", "--language", "kk",
        "--data", stage.centre.directory]
    written = subprocess.run(command, capture_output=True, check=True).stdout
    assert file.read_bytes() == written, "page and command write different workbooks"
    english = re.findall(r">[^<]*\b(?:the|of|and|figure|period)\b[^<]*</t>", written.decode(errors="ignore"))
    assert not english, f"the Kazakh workbook has English texts: {english[:3]}"
