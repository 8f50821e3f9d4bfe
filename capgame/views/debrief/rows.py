"""A result's rows of meters: runs of one night, side by side under its two limits. No row tells its moves."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from decimal import Decimal
from math import floor

from capgame.analyses.correctness import CorrectnessUsage, displayed_budget
from capgame.analyses.plays import PlayPoint
from capgame.game.results.schema import SloResult
from capgame.game.scoring.budgets import RunOutcome
from capgame.i18n import join_names, tr, tr_term
from capgame.levels.level import Level
from capgame.levels.placement import PLACE
from capgame.strategies.cap import CapLabel
from capgame.values.units import WHOLE_PPM
from capgame.views.debrief.trade_off import TradeOffView, describe_hidden_loss
from capgame.views.debrief.view import OfferView
from capgame.views.shift.budget_usage import uptime_units
from capgame.views.wording.correctness import format_figure, format_limit, format_total
from capgame.views.wording.designs import design_label, name_with_design
from capgame.views.wording.meter_names import MeterName, correctness_name, uptime_name
from capgame.views.wording.scores import is_capped, overspent_label


@dataclass(frozen=True, slots=True)
class Reading:
    """What a run used of one budget."""

    figure: str
    left_ppm: int  # negative if overspent

    @classmethod
    def of(cls, figure: str, spent: float, budget: float) -> Reading:
        if not budget:
            return cls(figure, -WHOLE_PPM if spent else WHOLE_PPM)
        return cls(figure, floor((budget - spent) / budget * WHOLE_PPM))

    @classmethod
    def of_harm(cls, usage: CorrectnessUsage, correctness: SloResult) -> Reading:
        figure = format_figure(usage.used, usage.other)
        if usage.unit and usage.unit.is_forbidden and usage.used:
            return cls(figure, -WHOLE_PPM)
        return cls.of(figure, correctness.spent, correctness.budget)


@dataclass(frozen=True, slots=True)
class ResultRow:
    name: str
    uptime: Reading
    correctness: Reading
    verdict: str  # "★★☆ 758"
    is_lost: bool = False
    is_own: bool = False
    note: str = ""  # why it lost, if the meters don't show that
    label: CapLabel = CapLabel.UNKNOWN
    key: str = ""  # plays the night with its strategy
    play: PlayPoint | None = None
    remark: str = ""  # follows the name: "no moves"
    hides_design: bool = False  # the player has yet to ask for its placement


@dataclass(frozen=True, slots=True)
class ResultTable:
    """Each limit has its wordings, longest first. The `others` stand under `heading`."""

    uptime_limit: tuple[str, ...]
    correctness_limit: tuple[str, ...]
    runs: tuple[ResultRow, ...]
    others: tuple[ResultRow, ...] = ()
    heading: str = ""
    verdict_heading: str = ""
    contracts: str = ""
    product: str = ""  # that the meters are about
    uptime_name: MeterName = field(default_factory=uptime_name)
    correctness_name: MeterName = field(default_factory=correctness_name)

    @property
    def rows(self) -> tuple[ResultRow, ...]:
        return *self.runs, *self.others


def result_table(
    view: TradeOffView, offers: Sequence[OfferView], *, rewound: bool = False, is_revealed: bool = False
) -> ResultTable:
    """Return the player's run, the same without its moves, its rival, earlier designs, and each offer's best play.

    The player's own offer is listed only if its best play is clearly better, and has no row already. The placements
    of the best plays and of another player's run are named only if `is_revealed`.
    """
    yours = view.yours
    own = replace(play_row(tr("result.you", offer=_name_with_design(yours)), yours), is_own=True)
    runs = [replace(own, verdict=own.verdict.replace("★", "✧")) if rewound else own]
    if view.without_moves:
        name = tr("result.without-moves", count=len(yours.result.moves_done))
        runs.append(replace(play_row(name, view.without_moves), label=CapLabel.UNKNOWN))
    if view.rival:
        runs.append(_rival_row(view, view.rival, is_revealed=is_revealed))
    for play in view.earlier_designs:
        name = tr("placement.earlier", design=_name_with_design(play))
        runs.append(play_row(name, play))
    others = []
    for offer in offers:
        best = view.best_with(offer.name)
        if best and (not offer.chosen or _deserves_row(best, view)):
            name = f"{offer.name} ({tr('screens.new')})" if offer.newly_unlocked else offer.name
            row = replace(play_row(name, best), key=offer.key, label=best.labels[0], hides_design=not is_revealed)
            if best.design:
                is_shown = is_revealed or _is_familiar(best, view)
                row = replace(row, remark=design_label(best.design) if is_shown else _hidden_placement(best))
            elif view.level.moves.allow and not best.result.moves_done:
                row = replace(row, remark=tr("screens.no-moves"))
            others.append(row)
    table = table_of_plays(view.config.level, yours, runs, others)
    if yours.design and any(row.remark == _hidden_placement(yours) for row in others):
        return replace(table, heading=tr("result.best-known-hidden"))
    return table


def table_of_plays(
    level: Level, yours: PlayPoint, runs: Sequence[ResultRow], others: Sequence[ResultRow] = ()
) -> ResultTable:
    """Put rows under the limits of the player's run. `level` is that of its product."""
    uptime = yours.judged.uptime
    allowed = displayed_budget(Decimal(str(uptime.spent)), Decimal(str(uptime.budget)))
    return ResultTable(
        (format_limit(allowed),),
        (format_limit(yours.harm.allowed),),
        tuple(runs),
        tuple(others),
        heading=tr("result.best-known"),
        verdict_heading=tr("whatif.score"),
        contracts=join_names([tr_term(name.replace("-", " ")) for name in level.score.contracts], ""),
        product=yours.product,
        uptime_name=uptime_name(uptime_units(level)[0]),
        correctness_name=correctness_name(yours.harm),
    )


def play_row(name: str, play: PlayPoint) -> ResultRow:
    """Return a play's row."""
    uptime = play.judged.uptime
    reading = Reading.of_harm(play.harm, play.judged.truth)
    if play.broken:  # a contract allows no harm at all
        reading = Reading(tr("result.broken"), -WHOLE_PPM)
    is_unexplained = reading.left_ppm >= 0 and not uptime.overspent
    return ResultRow(
        name,
        Reading.of(format_total(Decimal(str(uptime.spent))), uptime.spent, uptime.budget),
        reading,
        _verdict(play),
        is_lost=play.outcome is RunOutcome.LOST,
        note=describe_hidden_loss(play) if is_unexplained else "",
        label=play.labels[0] if len(play.labels) == 1 else CapLabel.UNKNOWN,
        play=play,
    )


def _rival_row(view: TradeOffView, rival: PlayPoint, *, is_revealed: bool) -> ResultRow:
    hides_design = view.is_rival_shared and not is_revealed
    offer = _name_with_design(rival)
    if hides_design and rival.design:
        offer = f"{rival.name} {_hidden_placement(rival)}"
    return replace(play_row(tr("result.rival", name=view.rival_name, offer=offer), rival), hides_design=hides_design)


def _name_with_design(play: PlayPoint) -> str:
    return name_with_design(play.name, play.design)


def _is_familiar(play: PlayPoint, view: TradeOffView) -> bool:
    """Return whether a play has the starting layout or the player's own placement."""
    return PLACE not in dict(play.choices.knobs) or play.placement == view.yours.placement


def _hidden_placement(play: PlayPoint) -> str:
    """Return `?-?-?`, so that the row is not taken for the player's own placement."""
    return "-".join("?" for _ in play.placement)


def _deserves_row(best: PlayPoint, view: TradeOffView) -> bool:
    is_better = view.yours.outcome is RunOutcome.PENDING or best.clearly_outscores(view.yours)
    return is_better and best not in (view.without_moves, view.rival, *view.earlier_designs)


def _verdict(play: PlayPoint) -> str:
    if play.outcome is RunOutcome.PENDING:
        return tr("result.so-far")
    if is_capped(play):
        return f"{tr('result.lost')} {overspent_label(play):>3}"
    stars = "★" * play.stars + "☆" * (3 - play.stars) if play.won else tr("result.lost")
    return f"{stars} {play.score:>3}"
