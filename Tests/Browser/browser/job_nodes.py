"""Job of an operator: do the cards of all territories arrive?"""

from browser.stage import PLACE, Stage


def scenario(stage: Stage) -> None:
    """From the desk, an operator reads in the headings which territory has no line, and later that it is back."""
    stage.wait_for_centre()
    stage.territory.stop()
    try:
        with stage.job("operator", clicks=2) as window:
            line = 'main tr a[href$="/cluster"]'
            window.reload_until(line)
            window.press(line)
            assert window.title == "1 аумақтың ішінде байланысы жоғы: 1.", f"the heading is «{window.title}»"
            window.press(f'main tr a[href$="/cluster/{PLACE}"]')
            assert window.title == "Қостанай облысы: " + window.text("main dd .remark.bad"), f"«{window.title}»"
    finally:
        stage.territory.start()

    def is_back() -> bool:
        window.open(stage.address("cluster", language="en"))
        return bool(window.title == "1 of 1 territories connected.")

    window.until("the heading says that the line is back", is_back, 60)
