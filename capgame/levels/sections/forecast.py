"""The `forecast` key: what the player is told in advance. It changes no run, so it is not hashed.

An announcement says only when and how precisely. The times, targets and rates come from the level (`forecast.py`).
"""

from __future__ import annotations

import re
from dataclasses import dataclass
from enum import StrEnum
from typing import Annotated, NamedTuple, Self

from capgame.errors import BadInput, Problem
from capgame.i18n import tr, tr_lazy
from capgame.levels.schema.diagnostics import validation_error
from capgame.levels.schema.json_schema import pattern_schema
from capgame.levels.schema.keys import FileKey
from capgame.levels.schema.value_types import DURATION_MAX_US, choice_type, duration_type, scalar_type
from capgame.levels.schema.vocabulary import FROM_START
from capgame.values.units import format_duration
from capgame.values.wire import wire

_FROM = re.compile(rf"^(?:{FROM_START}|page ([1-9][0-9]{{0,3}}))$")


class Precision(StrEnum):
    EXACT = "exact"  # tonight's values
    RANGE = "range"  # the lowest and highest of any night
    START = "start"  # of a fault: tonight's start and target, but not its end


class CrowdStep(NamedTuple):
    """A region's rate in [`begins`, `ends`), in requests per 1,000 s."""

    begins: int
    ends: int
    least: int
    most: int


def read_first_page(text: str) -> int:
    """Parse `start` as 0, and `page 2` as 2."""
    if not (match := _FROM.fullmatch(text)):
        advice = tr("spelling.either", first=FROM_START, second="page 1")
        raise BadInput(Problem("", text, tr("forecast.a-from"), advice))
    return int(match[1] or 0)


@wire("Announcement", "page faults crowds since_us until_us")
@dataclass(frozen=True, slots=True)
class Announcement:
    """Reveals the part of the shift in [`since_us`, `until_us`) once `page` pages have rung."""

    page: Annotated[
        int,
        scalar_type(read_first_page, pattern_schema(_FROM.pattern, tr_lazy("forecast.a-from")), "`start`, `page 2`"),
        FileKey("from", tr_lazy("forecast.from-key"), unset=f"`{FROM_START}`"),
    ] = 0
    faults: Annotated[
        str,
        choice_type(map(str, Precision), tr_lazy("forecast.a-precision")),
        FileKey("faults", tr_lazy("forecast.faults-key"), unset=tr_lazy("reference.none")),
    ] = ""
    crowds: Annotated[
        str,
        choice_type(map(str, (Precision.EXACT, Precision.RANGE)), tr_lazy("forecast.a-precision")),
        FileKey("crowds", tr_lazy("forecast.crowds-key"), unset=tr_lazy("reference.none")),
    ] = ""
    since_us: Annotated[
        int, duration_type(0, DURATION_MAX_US), FileKey("since", tr_lazy("forecast.since-key"), unset="0s")
    ] = 0
    until_us: Annotated[
        int,
        duration_type(0, DURATION_MAX_US),
        FileKey("until", tr_lazy("forecast.until-key"), unset=tr_lazy("reference.shift-end")),
    ] = DURATION_MAX_US

    @classmethod
    def of_file(cls, page: int, faults: str, crowds: str, since_us: int, until_us: int) -> Self:
        if not (faults or crowds):
            advice = tr("loader.example", example="{faults: exact, crowds: range}")
            raise validation_error(Problem("", "", tr("forecast.a-subject"), advice))
        if since_us >= until_us:
            expected = tr("forecast.after-since", start=format_duration(since_us))
            raise validation_error(Problem("", f"until: {format_duration(until_us)}", expected))
        return cls(page, faults, crowds, since_us, until_us)

    def covers(self, at: int) -> bool:
        return self.since_us <= at < self.until_us
