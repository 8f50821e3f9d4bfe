"""Lengths, rates and shares as people write them, and as integers.

Rules:
1. A unit is always written: `90` and `1:30` are refused, and the refusal spells what was meant.
2. Only integers come out: microseconds, operations per 1,000 seconds (`milli`), parts per million (`ppm`).
   Decimals pass through `Decimal`; what does not come out whole is refused, never rounded.
3. What `show_…` writes, `parse_…` reads back to the same integer.
4. Instants are shown cut off, not rounded, so that a clock never runs ahead of what has happened.

`thing` is the name under which a refusal speaks of the value: a key, an option, a knob.
"""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Sequence
from decimal import Decimal
from itertools import pairwise

from capgame.errors import BadInput, Problem
from capgame.words import listed, say

MICROSECOND_US = 1
MILLISECOND_US = 1_000
TENTH_US = 100_000
SECOND_US = 1_000_000
MINUTE_US = 60 * SECOND_US
HOUR_US = 60 * MINUTE_US

WHOLE_PPM = 1_000_000
PERCENT_PPM = 10_000
PER_SECOND_MILLI = 1_000

UNITS_US = {"h": HOUR_US, "m": MINUTE_US, "s": SECOND_US, "ms": MILLISECOND_US, "us": MICROSECOND_US}

# Digits are bounded: enough for any shift, and the product with a unit stays within Decimal's 28 exact places.
_NUMBER = r"[0-9]{1,9}(?:\.[0-9]{1,9})?"
_PART = re.compile(rf"({_NUMBER})(ms|us|h|m|s)")
_DURATION = re.compile(rf"(?:{_NUMBER}(?:ms|us|h|m|s))+")
_RATE = re.compile(rf"({_NUMBER})/s")
_SHARE = re.compile(rf"({_NUMBER})%")
_BARE = re.compile(_NUMBER)
_COLONS = re.compile(r"(?:([0-9]{1,4}):)?([0-9]{1,4}):([0-9]{1,2}(?:\.[0-9]{1,6})?)")
_WORDY = re.compile(
    rf"({_NUMBER})\s*(hours?|hrs?|minutes?|mins?|seconds?|secs?|millis(?:econds?)?|msecs?|h|m|s|ms|us)", re.IGNORECASE
)


def parse_duration(text: str, thing: str = "duration", *, signed: bool = False) -> int:
    """Microseconds of `250ms`, `6s`, `1.5s`, `1m30s`; with `signed` also of `-45s`."""
    sign, body = _sign(text, signed)
    parts = _parts(body) if _DURATION.fullmatch(body) else None
    if parts is None:
        raise BadInput(_bad_duration(text, thing, say("values.duration"), ("s", "ms")))
    return sign * _whole(sum(parts, Decimal(0)), text, thing, say("values.microseconds"))


def parse_instant(text: str, thing: str = "at") -> int:
    """Microseconds from the start of the shift: `16s`, `1m30s`, `0s`."""
    body = text.strip()
    parts = _parts(body) if _DURATION.fullmatch(body) else None
    if parts is None:
        raise BadInput(_bad_duration(text, thing, say("values.instant"), ("s",)))
    return _whole(sum(parts, Decimal(0)), text, thing, say("values.microseconds"))


def whole_number(text: str, low: int, high: int) -> int | None:
    """A number of plain digits in a range, however many zeros are before it; None: it is none."""
    digits = text.lstrip("0")
    if not text.isascii() or not text.isdigit() or len(digits) > len(str(high)):
        return None
    number = int(digits or "0")
    return number if low <= number <= high else None


def parse_rate(text: str, thing: str = "rate") -> int:
    """Operations per 1,000 seconds of `20/s` (20,000), `0.5/s` (500), `0/s` (0)."""
    found = _RATE.fullmatch(text.strip())
    if found is None:
        bare = _BARE.fullmatch(text.strip())
        advice = (
            say("moves.write-usage", usage=f"{bare.group()}/s") if bare else say("moves.for-example", example="20/s")
        )
        raise BadInput(Problem(thing, text, say("values.rate"), advice))
    return _whole(Decimal(found[1]) * PER_SECOND_MILLI, text, thing, say("values.rate-step"))


def parse_share(text: str, thing: str = "share", *, signed: bool = False) -> int:
    """Parts per million of `70%` (700,000), `99.5%` (995,000); 0% to 100%, with `signed` from -100%."""
    sign, body = _sign(text, signed)
    found = _SHARE.fullmatch(body)
    if found is None:
        raise BadInput(Problem(thing, text, say("values.share"), _share_advice(body)))
    ppm = _whole(Decimal(found[1]) * PERCENT_PPM, text, thing, say("values.share-step"))
    if ppm > WHOLE_PPM:
        raise BadInput(Problem(thing, text, say("values.share-range"), say("values.share-advice")))
    return sign * ppm


def show_amount(amount: float) -> str:
    """To a tenth, where it has one: "1,125.5", "18"."""
    return f"{amount:,.1f}".removesuffix(".0")


def show_count(number: int, thing: str, several: str = "") -> str:
    """`1 hint`, `2 hints`, `3 entries`."""
    return f"{number:,} {thing if number == 1 else several or f'{thing}s'}"


def show_duration(us: int) -> str:
    """`400ms`, `1.5s`, `1m30s`, `0s`: the shortest spelling that parses back to the same length."""
    if us < 0:
        return "-" + show_duration(-us)
    if us < SECOND_US:
        return _show_fraction(us)
    hours, rest = divmod(us, HOUR_US)
    minutes, seconds_us = divmod(rest, MINUTE_US)
    text = (f"{hours}h" if hours else "") + (f"{minutes}m" if minutes else "")
    return text + (f"{_decimal(seconds_us, SECOND_US)}s" if seconds_us else "")


def show_tenths(us: int) -> str:
    """The instant of a move, to be read: `45s`, `45.1s`. Files and codes have it exact."""
    return show_duration(us - us % TENTH_US)


def show_seconds(us: int) -> str:
    """An instant in a sentence: `14.2 s`."""
    return f"{seconds(us)} s"


def seconds(us: int) -> str:
    """The same under a heading that has the unit: `14.2`."""
    tenths = us // TENTH_US
    return f"{tenths // 10}.{tenths % 10}"


def show_ms(us: int) -> str:
    """Whole milliseconds: `82 ms`."""
    return f"{milliseconds(us)} ms"


def milliseconds(us: int) -> str:
    return f"{(us + MILLISECOND_US // 2) // MILLISECOND_US:,}"


def clock(us: int, *, tenths: bool = True) -> str:
    """An instant on a clock: `0:24.6`; without tenths `1:30`."""
    seconds, rest = divmod(us, SECOND_US)
    text = f"{seconds // 60}:{seconds % 60:02d}"
    return f"{text}.{rest // TENTH_US}" if tenths else text


def show_rate(milli: int) -> str:
    """`20/s`, `0.5/s`."""
    return f"{_decimal(milli, PER_SECOND_MILLI)}/s"


def show_share(ppm: int) -> str:
    """`70%`, `99.5%`."""
    return "-" + show_share(-ppm) if ppm < 0 else f"{_decimal(ppm, PERCENT_PPM)}%"


def _sign(text: str, signed: bool) -> tuple[int, str]:
    body = text.strip()
    if signed and body[:1] in ("-", "+"):
        return (-1 if body[0] == "-" else 1), body[1:]
    return 1, body


def _parts(body: str) -> list[Decimal] | None:
    """Each part in microseconds; None unless units fall from part to part and only the last has decimals."""
    found = [(number, UNITS_US[unit]) for number, unit in _PART.findall(body)]
    falling = all(earlier[1] > later[1] for earlier, later in pairwise(found))
    if not falling or any("." in number for number, _ in found[:-1]):
        return None
    return [Decimal(number) * unit_us for number, unit_us in found]


def _whole(value: Decimal, text: str, thing: str, expected: str) -> int:
    if value != int(value):
        raise BadInput(Problem(thing, text, expected, say("values.decimals")))
    return int(value)


def _bad_duration(text: str, thing: str, expected: str, units: tuple[str, ...]) -> Problem:
    """The refusal of a length of time, with what was probably meant; a bare number lacks one of `units`."""
    body = text.strip()
    meant = _meant(body, units)
    if body.startswith("-"):
        return Problem(thing, text, say("values.not-negative", expected=expected), say("values.duration-examples"))
    return Problem(
        thing, text, expected, say("moves.write-usage", usage=meant) if meant else say("values.more-duration-examples")
    )


def _meant(body: str, units: tuple[str, ...]) -> str:
    if colons := _COLONS.fullmatch(body):
        hours, minutes, seconds = colons.groups(default="0")
        us = int(hours) * HOUR_US + int(minutes) * MINUTE_US + int(Decimal(seconds) * SECOND_US)
        return show_duration(us)
    if _BARE.fullmatch(body):
        return listed([f"{body}{unit}" for unit in units], "or")
    wordy = _WORDY.fullmatch(body)
    return f"{wordy[1]}{_unit_of(wordy[2].lower())}" if wordy else ""


def _unit_of(word: str) -> str:
    if word.startswith(("ms", "mil")):
        return "ms"
    return "us" if word == "us" else word[0]


def _share_advice(body: str) -> str:
    if not _BARE.fullmatch(body):
        return say("moves.for-example", example="70%")
    # 0.7 was meant as 70%; 70 and 1.5 lack their sign only.
    number = Decimal(body)
    return (
        say("moves.write-usage", usage=f"{_decimal(int(number * WHOLE_PPM), PERCENT_PPM)}%")
        if number <= 1
        else say("moves.write-usage", usage=f"{body}%")
    )


def _show_fraction(us: int) -> str:
    if us % MILLISECOND_US and us < MILLISECOND_US:
        return f"{us}us"
    return f"{_decimal(us, MILLISECOND_US)}ms" if us else "0s"


def _decimal(amount: int, one: int) -> str:
    """`amount / one` exactly, `one` being a power of ten: 500 of 1,000 is `0.5`."""
    whole, rest = divmod(amount, one)
    digits = str(rest).rjust(len(str(one)) - 1, "0").rstrip("0")
    return f"{whole}.{digits}" if digits else str(whole)


# ── Instants that are told from a page: `page 1 + 4s`, where a night decides when it rings.
#
# They stand at the beginning of a text, where an instant of the shift may stand as well: before a move of a script or a
# claim about an instant. `on_night` puts that instant there, so that nobody else has to know of them.

_PAGED = re.compile(r"\s*page\b\s*(?P<number>[^\s+]*)\s*(?P<plus>\+?)\s*(?P<rest>.*)", re.DOTALL)
EXAMPLE = "page 1 + 4s"


def is_paged(text: str) -> bool:
    """Whether the text begins with an instant that is told from a page."""
    return _PAGED.fullmatch(text) is not None


def on_night(text: str, rings: Sequence[int] | None, thing: str = "move") -> str:
    """The same text with an instant of the shift: `page 1 + 4s route eu n1` as `18s route eu n1`.

    `rings` are the instants of the night's pages; None: no night is known yet, and each is taken to ring at 0 s. Any
    other text comes back as it is. Raises BadInput for a page that there is not.
    """
    found = _PAGED.fullmatch(text)
    if found is None:
        return text
    number, (length, _, rest) = found["number"], found["rest"].partition(" ")
    if not number.isascii() or not number.isdigit() or not int(number[:9]):
        raise BadInput(Problem(thing, text, say("values.page-from-one"), say("moves.for-example", example=EXAMPLE)))
    if not found["plus"]:
        raise BadInput(
            Problem(thing, text, say("values.from-page"), say("moves.for-example", example=f"page {number} + 4s"))
        )
    after = parse_duration(length, say("values.after-page", thing=thing, number=number))
    if rings is None:
        return f"{show_duration(after)} {rest}"
    if int(number[:9]) > len(rings):
        there = say("values.pages", count=len(rings)) if rings else say("values.no-pages")
        raise BadInput(Problem(thing, text, say("values.page-that-rings"), there))
    return f"{show_duration(rings[int(number[:9]) - 1] + after)} {rest}"


# ── Seeds one can say on the phone: up to five characters of Crockford's base32.
#
# Rules:
# 1. What is heard alike is alike: I and L read as 1, O as 0, and case does not matter.
# 2. U is refused, as Crockford has it, and so is everything outside the alphabet.
# 3. A seed is shown as it was typed; the random streams are fed its canonical form.
# 4. `7` and `07` are two seeds: a seed is a name, not a number.

ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"
LENGTH_MAX = 5
SEEDS = len(ALPHABET) ** LENGTH_MAX  # of full length

# No L, which reads as 1, and few letters, so that no word comes out that nobody wants to say.
CONSONANTS, VOWELS, DIGITS = "BDJMNRSTVW", "AEIO", "23456789"
SAYABLE = (len(CONSONANTS) * len(VOWELS)) ** 2 * len(DIGITS)
_STRIDE = 7_919  # shares no factor with SAYABLE

ALIKE = str.maketrans("ILO", "110")


def canonical(text: str, thing: str = "seed") -> str:
    """The seed as the streams take it: `kiwi` and `KIWI` are both `K1W1`."""
    seed = text.strip().upper().translate(ALIKE)
    if not seed or len(seed) > LENGTH_MAX:
        raise BadInput(
            Problem(
                thing, text, say("values.seed-length", length_max=LENGTH_MAX), say("moves.for-example", example="KIWI")
            )
        )
    # As typed first: a dotless i has an I for its capital, and would come back from no replay.
    typed = [character for character in text.strip() if not character.isascii()]
    strange = next((character for character in (*typed, *seed) if character not in ALPHABET), "")
    if strange:
        raise BadInput(Problem(thing, text, say("values.seed-letter", strange=strange), say("values.seed-advice")))
    return seed


def spell(number: int) -> str:
    """The full-length canonical seed of a number, for whoever needs many: 0 is `00000`, 31 is `0000Z`."""
    assert 0 <= number < SEEDS, number
    letters = []
    for _ in range(LENGTH_MAX):
        number, digit = divmod(number, len(ALPHABET))
        letters.append(ALPHABET[digit])
    return "".join(reversed(letters))


def sayable(number: int) -> str:
    """Two syllables and a digit, `MIRA4`, for whoever counts nights: neighbours do not sound alike.

    Any number will do; SAYABLE of them in a row are different seeds.
    """
    number = number * _STRIDE % SAYABLE
    letters = []
    for sounds in (DIGITS, VOWELS, CONSONANTS, VOWELS, CONSONANTS):
        number, place = divmod(number, len(sounds))
        letters.append(sounds[place])
    return "".join(reversed(letters))


# ── A seed of somebody's own, from their name: in a class everybody plays another night, and each can be played again.
#
# One name is one seed, however it is typed: case, blanks, Unicode's several forms, and marks that nobody sees make no
# difference.


def seed_of_name(name: str, thing: str = "name") -> str:
    """Raises BadInput for a name in which there is nothing to read."""
    import hashlib  # `capgame --version` reads this file, and has no use for it

    known = plain_name(name)
    if not known:
        raise BadInput(Problem(thing, name, say("values.a-name"), say("values.name-advice")))
    digest = hashlib.sha256(known.encode("utf-8", "surrogatepass")).digest()
    return spell(int.from_bytes(digest[:8], "big") % SEEDS)


def plain_name(name: str) -> str:
    """The form in which two spellings of one name are the same text."""
    folded = unicodedata.normalize("NFKC", unicodedata.normalize("NFKC", name).casefold())
    seen = (character for character in folded if unicodedata.category(character) != "Cf")
    return " ".join("".join(seen).split())
