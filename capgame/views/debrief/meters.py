"""A result's two meters, with the names and figures that the game shows. Text reports and tables format them."""

from __future__ import annotations

from dataclasses import dataclass
from decimal import Decimal

from capgame.analyses.correctness import displayed_budget
from capgame.game.results.schema import RunResult
from capgame.i18n import in_level_words, join_sentences
from capgame.levels.level import Level
from capgame.views.debrief.ending import correctness_usage, weakest_product_level
from capgame.views.debrief.rows import Reading
from capgame.views.shift.budget_usage import uptime_units
from capgame.views.wording.correctness import format_limit, format_total
from capgame.views.wording.meter_names import MeterName, correctness_name, uptime_name


@dataclass(frozen=True, slots=True)
class FinalMeter:
    name: MeterName
    reading: Reading
    limit: str  # "max 75"
    points: int

    @property
    def label(self) -> str:
        return join_sentences(self.name.harm, self.name.promise)  # Chinese has no space before the bracket

    @property
    def is_over(self) -> bool:
        return self.reading.left_ppm < 0


@in_level_words
def final_meters(level: Level, result: RunResult) -> tuple[FinalMeter, FinalMeter]:
    """Return the uptime and the correctness of the weakest product."""
    return _uptime(level, result), _correctness(level, result)


def _uptime(level: Level, result: RunResult) -> FinalMeter:
    uptime = result.uptime
    spent = Decimal(str(uptime.spent))
    allowed = displayed_budget(spent, Decimal(str(uptime.budget)))
    unit = uptime_units(weakest_product_level(level, result))[0]
    reading = Reading.of(format_total(spent), uptime.spent, uptime.budget)
    return FinalMeter(uptime_name(unit), reading, format_limit(allowed), uptime.points)


def _correctness(level: Level, result: RunResult) -> FinalMeter:
    usage = correctness_usage(level, result)
    reading = Reading.of_harm(usage, result.truth)
    return FinalMeter(correctness_name(usage), reading, format_limit(usage.allowed), result.truth.points)
