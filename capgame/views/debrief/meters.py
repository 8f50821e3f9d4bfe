"""A result's two meters, with the names and figures that the game shows. Text reports and tables format them."""

from __future__ import annotations

from dataclasses import dataclass
from decimal import Decimal

from capgame.analyses.correctness import displayed_budget
from capgame.game.runs import ScoredRun
from capgame.i18n import in_level_words, join_sentences
from capgame.sim.moves import VERBS
from capgame.views.debrief.ending import correctness_usage, weakest_product_level
from capgame.views.debrief.rows import Reading
from capgame.views.ledger import LedgerBar, ledger_bar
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
def final_meters(run: ScoredRun) -> tuple[FinalMeter, FinalMeter]:
    """Return the uptime and the correctness of the weakest product."""
    return _uptime(run), _correctness(run)


def final_ledger_bar(run: ScoredRun) -> LedgerBar | None:
    """Return None if every update was simply kept in a level without recovery, which needs no picture."""
    totals = run.result.ledger
    has_recovery = any(verb.recovers and verb.name in run.level.moves.allow for verb in VERBS.values())
    is_notable = totals.kept < totals.acknowledged or (has_recovery and totals.acknowledged)
    return ledger_bar(totals, run.level) if is_notable else None


def _uptime(run: ScoredRun) -> FinalMeter:
    uptime = run.result.uptime
    spent = Decimal(str(uptime.spent))
    allowed = displayed_budget(spent, Decimal(str(uptime.budget)))
    unit = uptime_units(weakest_product_level(run))[0]
    reading = Reading.of(format_total(spent), uptime.spent, uptime.budget)
    return FinalMeter(uptime_name(unit), reading, format_limit(allowed), uptime.points)


def _correctness(run: ScoredRun) -> FinalMeter:
    usage = correctness_usage(run)
    reading = Reading.of_harm(usage, run.result.truth)
    return FinalMeter(correctness_name(usage), reading, format_limit(usage.allowed), run.result.truth.points)
