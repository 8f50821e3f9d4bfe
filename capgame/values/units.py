"""Parsing and formatting of durations, rates and shares.

Rules:
1. The unit is required: `90` is rejected with a suggested spelling. So is `1:30`, except by `parse_shown_instant`.
2. Results are integers: microseconds, operations per 1,000 seconds (`milli`) or parts per million (`ppm`). A value that
   needs more precision is rejected, never rounded.
3. `format_duration`, `format_rate` and `format_share` round-trip through the matching `parse_` function.
4. Instants are truncated for display, not rounded, so that a clock never runs ahead of the simulation.

The parsers raise BadInput. Their `thing` parameter is the name of the key, option or knob to use in the error.
"""

from __future__ import annotations

import re
from decimal import Decimal
from itertools import pairwise

from capgame.errors import BadInput, Problem
from capgame.i18n import join_names, tr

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

# The digit limit allows any shift, and keeps the product with a unit within Decimal's 28 exact digits.
_NUMBER = r"[0-9]{1,9}(?:\.[0-9]{1,9})?"
_DURATION_PART = re.compile(rf"({_NUMBER})(ms|us|h|m|s)")
_DURATION = re.compile(rf"(?:{_NUMBER}(?:ms|us|h|m|s))+")
_RATE = re.compile(rf"({_NUMBER})/s")
_SHARE = re.compile(rf"({_NUMBER})%")
_BARE_NUMBER = re.compile(_NUMBER)
_CLOCK_TIME = re.compile(r"(?:([0-9]{1,4}):)?([0-9]{1,4}):([0-9]{1,2}(?:\.[0-9]{1,6})?)")
_SHOWN_CLOCK = re.compile(r"([0-9]{1,4}):([0-5][0-9](?:\.[0-9]{1,6})?)")
_SPELLED_OUT_DURATION = re.compile(
    rf"({_NUMBER})\s*(hours?|hrs?|minutes?|mins?|seconds?|secs?|millis(?:econds?)?|msecs?|h|m|s|ms|us)", re.IGNORECASE
)


def parse_duration(text: str, thing: str = "duration", *, signed: bool = False) -> int:
    """Parse `250ms`, `1.5s` or `1m30s` into microseconds. With `signed`, also accept `-45s`."""
    sign, body = _split_sign(text, signed)
    parts = _duration_parts_us(body) if _DURATION.fullmatch(body) else None
    if parts is None:
        raise BadInput(_duration_problem(text, thing, tr("values.duration"), ("s", "ms")))
    return sign * _require_integer(sum(parts, Decimal(0)), text, thing, tr("values.microseconds"))


def parse_instant(text: str, thing: str = "at") -> int:
    """Parse a time since the start of the shift, such as `0s` or `1m30s`, into microseconds."""
    body = text.strip()
    parts = _duration_parts_us(body) if _DURATION.fullmatch(body) else None
    if parts is None:
        raise BadInput(_duration_problem(text, thing, tr("values.instant"), ("s",)))
    return _require_integer(sum(parts, Decimal(0)), text, thing, tr("values.microseconds"))


def parse_shown_instant(text: str, thing: str = "at") -> int:
    """Like `parse_instant`, but also accept minutes and seconds as `format_clock` shows them: `0:08`, `1:05.5`."""
    if clock := _SHOWN_CLOCK.fullmatch(text.strip()):
        return int(clock[1]) * MINUTE_US + int(Decimal(clock[2]) * SECOND_US)
    return parse_instant(text, thing)


def parse_whole_number(text: str, low: int, high: int) -> int | None:
    """Parse ASCII digits, allowing leading zeros. Return None unless they form a number in [low, high]."""
    digits = text.lstrip("0")
    if not text.isascii() or not text.isdigit() or len(digits) > len(str(high)):
        return None
    number = int(digits or "0")
    return number if low <= number <= high else None


def read_integer(text: str, low: int, high: int, thing: str = "") -> int:
    """Parse a whole number from `low` to `high`. Raises BadInput, which names `thing` and the limit that was passed."""
    number = parse_whole_number(text, low, high)
    if number is not None:
        return number
    if not re.fullmatch("-?[0-9]+", text):
        advice = tr("cli.in-digits")
    elif Decimal(text) > high:
        advice = tr("loader.at-most", most=high)
    else:
        advice = tr("loader.at-least", least=low)
    raise BadInput(Problem(thing, text, tr("errors.a-number-between", least=low, most=high), advice))


def parse_rate(text: str, thing: str = "rate") -> int:
    """Parse a rate into operations per 1,000 seconds: `20/s` is 20,000 and `0.5/s` is 500."""
    match = _RATE.fullmatch(text.strip())
    if match is None:
        bare = _BARE_NUMBER.fullmatch(text.strip())
        advice = tr("moves.write-usage", usage=f"{bare.group()}/s") if bare else tr("moves.for-example", example="20/s")
        raise BadInput(Problem(thing, text, tr("values.rate"), advice))
    return _require_integer(Decimal(match[1]) * PER_SECOND_MILLI, text, thing, tr("values.rate-step"))


def parse_share(text: str, thing: str = "share", *, signed: bool = False) -> int:
    """Parse a percentage from 0% to 100% into ppm: `99.5%` is 995,000. With `signed`, allow down to -100%."""
    sign, body = _split_sign(text, signed)
    match = _SHARE.fullmatch(body)
    if match is None:
        raise BadInput(Problem(thing, text, tr("values.share"), _share_advice(body)))
    ppm = _require_integer(Decimal(match[1]) * PERCENT_PPM, text, thing, tr("values.share-step"))
    if ppm > WHOLE_PPM:
        raise BadInput(Problem(thing, text, tr("values.share-range"), tr("values.share-advice")))
    return sign * ppm


def format_amount(amount: float) -> str:
    """Format a number with at most one decimal: `1,125.5`, `18`."""
    return f"{amount:,.1f}".removesuffix(".0")


def format_duration(us: int) -> str:
    """Format a duration exactly, in the syntax that `parse_duration` reads: `400ms`, `1.5s`, `1m30s`, `0s`."""
    if us < 0:
        return "-" + format_duration(-us)
    if us < SECOND_US:
        return _format_subsecond(us)
    hours, rest = divmod(us, HOUR_US)
    minutes, seconds_us = divmod(rest, MINUTE_US)
    text = (f"{hours}h" if hours else "") + (f"{minutes}m" if minutes else "")
    return text + (f"{_format_decimal(seconds_us, SECOND_US)}s" if seconds_us else "")


def format_tenths(us: int) -> str:
    """Format a duration truncated to a tenth of a second, for display only: `45s`, `45.1s`."""
    return format_duration(us - us % TENTH_US)


def format_seconds(us: int) -> str:
    """Format an instant for use in a sentence: `14.2 s`."""
    return f"{format_bare_seconds(us)} s"


def format_bare_seconds(us: int) -> str:
    """Format an instant in seconds without the unit: `14.2`."""
    tenths = us // TENTH_US
    return f"{tenths // 10}.{tenths % 10}"


def format_ms(us: int) -> str:
    """Format a duration rounded to whole milliseconds: `82 ms`."""
    return f"{format_bare_ms(us)} ms"


def format_bare_ms(us: int) -> str:
    return f"{(us + MILLISECOND_US // 2) // MILLISECOND_US:,}"


def format_clock(us: int, *, tenths: bool = True) -> str:
    """Format an instant as minutes and seconds: `0:24.6`, or `0:24` without `tenths`."""
    seconds, rest = divmod(us, SECOND_US)
    text = f"{seconds // 60}:{seconds % 60:02d}"
    return f"{text}.{rest // TENTH_US}" if tenths else text


def format_instant(us: int) -> str:
    """Like `format_clock`, with tenths only between whole seconds."""
    return format_clock(us, tenths=bool(us % SECOND_US))


def format_rate(milli: int) -> str:
    """Format operations per 1,000 seconds as a rate: `20/s`, `0.5/s`."""
    return f"{_format_decimal(milli, PER_SECOND_MILLI)}/s"


def format_share(ppm: int) -> str:
    """Format parts per million as a percentage: `70%`, `99.5%`."""
    return "-" + format_share(-ppm) if ppm < 0 else f"{_format_decimal(ppm, PERCENT_PPM)}%"


def format_fraction(share: float) -> str:
    """Format a fraction as a percentage, rounded down so that only 1.0 gives `100%`."""
    return f"{int(share * 10_000 + 1e-6) / 100:.2f}".rstrip("0").rstrip(".") + "%"


def _split_sign(text: str, signed: bool) -> tuple[int, str]:
    body = text.strip()
    if signed and body[:1] in ("-", "+"):
        return (-1 if body[0] == "-" else 1), body[1:]
    return 1, body


def _duration_parts_us(body: str) -> list[Decimal] | None:
    """Return each part in microseconds, or None unless the units descend and only the last part has decimals."""
    parts = [(number, UNITS_US[unit]) for number, unit in _DURATION_PART.findall(body)]
    descending = all(earlier[1] > later[1] for earlier, later in pairwise(parts))
    if not descending or any("." in number for number, _ in parts[:-1]):
        return None
    return [Decimal(number) * unit_us for number, unit_us in parts]


def _require_integer(value: Decimal, text: str, name: str, expected: str) -> int:
    if value != int(value):
        raise BadInput(Problem(name, text, expected, tr("values.decimals")))
    return int(value)


def _duration_problem(text: str, name: str, expected: str, units: tuple[str, ...]) -> Problem:
    """Describe an invalid duration and suggest a correction. `units` are suggested for a bare number."""
    body = text.strip()
    suggestion = _suggest_duration(body, units)
    if body.startswith("-"):
        return Problem(name, text, tr("values.not-negative", expected=expected), tr("values.duration-examples"))
    return Problem(
        name,
        text,
        expected,
        tr("moves.write-usage", usage=suggestion) if suggestion else tr("values.more-duration-examples"),
    )


def _suggest_duration(body: str, units: tuple[str, ...]) -> str:
    if clock_time := _CLOCK_TIME.fullmatch(body):
        hours, minutes, seconds = clock_time.groups(default="0")
        us = int(hours) * HOUR_US + int(minutes) * MINUTE_US + int(Decimal(seconds) * SECOND_US)
        return format_duration(us)
    if _BARE_NUMBER.fullmatch(body):
        return join_names([f"{body}{unit}" for unit in units], "or")
    spelled_out = _SPELLED_OUT_DURATION.fullmatch(body)
    return f"{spelled_out[1]}{_unit_symbol(spelled_out[2].lower())}" if spelled_out else ""


def _unit_symbol(word: str) -> str:
    if word.startswith(("ms", "mil")):
        return "ms"
    return "us" if word == "us" else word[0]


def _share_advice(body: str) -> str:
    if not _BARE_NUMBER.fullmatch(body) or Decimal(body) > 100:
        return tr("moves.for-example", example="70%")
    # Read 0.7 as a fraction (70%), and 70 or 1.5 as a percentage without its sign.
    number = Decimal(body)
    percent = _format_decimal(int(number * WHOLE_PPM), PERCENT_PPM) if number <= 1 else body
    return tr("moves.write-usage", usage=f"{percent}%")


def _format_subsecond(us: int) -> str:
    if us % MILLISECOND_US and us < MILLISECOND_US:
        return f"{us}us"
    return f"{_format_decimal(us, MILLISECOND_US)}ms" if us else "0s"


def _format_decimal(amount: int, scale: int) -> str:
    """Format `amount / scale` exactly, where `scale` is a power of ten: 500 / 1,000 is `0.5`."""
    integer_part, rest = divmod(amount, scale)
    digits = str(rest).rjust(len(str(scale)) - 1, "0").rstrip("0")
    return f"{integer_part}.{digits}" if digits else str(integer_part)
