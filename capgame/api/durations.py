"""Times and durations as the API takes them: `"1.5s"`, a number of seconds, or a `timedelta`."""

from __future__ import annotations

from datetime import timedelta
from math import isfinite

from capgame.errors import BadInput, Problem
from capgame.i18n import tr
from capgame.values.units import SECOND_US, parse_duration

type TimeSpan = str | float | timedelta


def to_microseconds(span: TimeSpan, argument: str) -> int:
    """Return the span in microseconds. Raises BadInput, naming `argument`, if it is malformed or negative."""
    if isinstance(span, str):
        return parse_duration(span, argument)
    seconds: object = span.total_seconds() if isinstance(span, timedelta) else span
    if isinstance(seconds, bool) or not isinstance(seconds, int | float) or not isfinite(seconds) or seconds < 0:
        raise BadInput(Problem(argument, str(span), tr("api.a-time-span"), tr("moves.for-example", example='"2s"')))
    return round(seconds * SECOND_US)
