"""Invented persons. The seventh digit of their IINs belongs to the 19th century, so no living person has one."""

import datetime
from collections.abc import Iterator
from itertools import islice
from typing import Any

SYLLABLES = ("бай", "жан", "мұр", "сер", "тас", "қож", "нұр", "дәу", "шәк", "ора")
BIRTH_DAYS = 15_000


def iins(birth: datetime.date) -> Iterator[str]:
    """Returns about 9,000 valid IINs for a birth date."""
    for number in range(1, 10_000):
        digits = f"{birth:%y%m%d}1{number:04}"
        if (check := sum(place * int(digit) for place, digit in enumerate(digits, 1)) % 11) < 10:
            yield f"{digits}{check}"


def person(serial: int) -> dict[str, Any]:
    """Returns a person whose IIN and name belong to no other serial number."""
    birth = datetime.date(1950, 1, 1) + datetime.timedelta(serial * 37 % BIRTH_DAYS)
    syllables = [SYLLABLES[int(digit)] for digit in f"{serial * 7919 % 100_000:05}"]
    return {
        "iin": next(islice(iins(birth), serial // BIRTH_DAYS, None)), "identity_kind": "EST",
        "surname": "".join(syllables).title() + "ов", "name": "".join(syllables[:1:-1]).title(),
        "birth_date": str(birth), "birth_place": {"country": "KZ"}, "sex": "M", "citizenship": "KZ",
    }
