"""Types documents into the forms of cards, as a clerk does. Names of fields come only from the documents."""

import re

from selenium.webdriver.support.ui import Select

from browser.window import Keys

# Every control of the card with its name, kind, value and choices. The last section is about the document itself.
CONTROLS = """
const last = [...document.querySelectorAll('.sheet section')].pop();
return [...document.querySelectorAll('.sheet [name]')].filter(one => one.type != 'hidden').map(one => ({
    name: one.name, kind: one.tagName == 'INPUT' ? one.type : one.tagName.toLowerCase(), value: one.value,
    isChecked: one.checked === true, isOfDocument: last.contains(one),
    choices: [...(one.options ?? [])].map(option => option.value), element: one}));
"""


def typed(value):
    """Returns a value of a document as people type it."""
    if isinstance(value, bool):
        return "true" if value else "false"
    text = str(value)
    day = re.match(r"^(\d{4})-(\d\d)-(\d\d)(?:T(\d\d:\d\d))?", text)
    if not day:
        return text
    year, month, date, time = day.groups()
    return f"{date}.{month}.{year}" + (f" {time}" if time else "")


def texts(document, prefix=""):
    """Returns the texts of a document by the names of their controls. A set of codes has several texts."""
    found = {}
    for name, value in document.items():
        path = prefix + name
        if isinstance(value, dict):
            found |= texts(value, path + ".")
        elif isinstance(value, list) and value and isinstance(value[0], dict):
            for place, element in enumerate(value):
                found |= texts(element, f"{path}.{place}.")
        else:
            found[path] = [typed(one) for one in (value if isinstance(value, list) else [value])]
    return found


def fill(window, document, references=None):
    """Types a document into the open card. Fields that the page has filled in for the document itself are left.

    references: numbers of registered records by the kind in the ids of examples, such as cr4 for `cr4-000002`.
    """
    left = texts(document)
    for name, values in left.items():
        left[name] = [refer(value, references or {}) for value in values]
    before = None
    for _ in range(12):
        window.script("document.querySelectorAll('details').forEach(one => { one.open = true })")
        controls = {}
        for control in window.script(CONTROLS):
            controls.setdefault(control["name"], []).append(control)
        left = {name: values for name, values in left.items() if not answer(controls.get(name, []), values)}
        again = next((button for name in left if (button := button_for(window, name, controls))), None)
        present = (again, left, sum(map(len, controls.values())))
        if not again or present == before:
            break
        before = present
        window.press(again)
    return left


def refer(text, references):
    """Returns the number of the record that an example refers to; any other text unchanged."""
    found = re.fullmatch(r"(?:[A-Z0-9-]+/)?([a-z]{2}\d)-\d{6}", text)
    return references.get(found[1], text) if found else text


def answer(controls, values):
    """Types the values of one field. Returns false if the form has no control for them yet."""
    if not controls:
        return False
    first = controls[0]
    if first["kind"] in ("radio", "checkbox"):
        wanted = [one for one in controls if one["value"] in values]
        for one in wanted:
            if not one["isChecked"]:
                one["element"].click()
        return len(wanted) == len(values)
    if first["isOfDocument"] and first["value"]:
        return True
    if len(controls) < len(values):
        return False
    for control, value in zip(controls, values):
        if control["kind"] == "select":
            if value not in control["choices"]:
                return False
            Select(control["element"]).select_by_value(value)
        elif control["value"] != value:
            # The node fills in what it knows, also between the deletion of a text and the next one.
            control["element"].send_keys(Keys.CONTROL + "a")
            control["element"].send_keys(value)
    return True


def button_for(window, name, controls):
    """Returns the button that brings the missing control of a field; nothing if no button does."""
    parts = name.split(".")
    for length in range(len(parts), 0, -1):
        stem = ".".join(parts[:length])
        if any(other.startswith(stem + ".") for other in controls) and parts[length - 1].isdigit():
            return None  # The element is there, but the form does not ask for this member.
        add = f'button[value="add:{stem}"]'
        if window.all(add):
            return add
    # The settlements of a region are listed when the node knows the region.
    return '.bar button[value="check"]' if name in controls else None


def fill_by_keyboard(window, document):
    """Types a document with nothing but the keyboard, from the first field to the button. Returns the tab stops."""
    answers = {name: values[0] for name, values in texts(document).items()}
    window.script("document.querySelector('.sheet :is(input, select, textarea):not([type=hidden])').focus()")
    for stops in range(1, 150):
        name, kind, value = window.script(
            "const one = document.activeElement;"
            "return [one.id == 'register' ? 'register' : one.name ?? '', one.type ?? '', one.value ?? '']")
        if name == "register":
            return stops
        wanted = answers.get(name)
        if wanted is not None and kind in ("radio", "select-one"):
            choose(window, wanted)
        elif wanted is not None and kind != "checkbox" and value != wanted:
            window.keys(Keys.CONTROL, "a")
            window.keys(wanted)
        window.keys(Keys.TAB)
    raise AssertionError("150 tab stops do not lead to the button")


def choose(window, wanted):
    """Chooses a radio button or an option with the arrow keys."""
    state = "const one = document.activeElement; return one.type == 'radio' && !one.checked ? '' : one.value"
    if window.script("return document.activeElement.type") == "radio" and not window.script(state):
        window.keys(Keys.SPACE)
    for _ in range(60):
        if window.script(state) == wanted:
            return
        window.keys(Keys.ARROW_DOWN)
    raise AssertionError(f"the arrow keys do not lead to {wanted}")


def number(window):
    """Returns the number on the page of a card that was just registered."""
    found = window.text(".number > span")
    assert found, f"the card is not registered: {window.title}; {window.text('.notice')[:600]}"
    return found
