"""A run beside the other plays of its night that were measured. Their frontier is what is known, not a bound."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from capgame.analyses.cap_labels import STRICT_MODELS
from capgame.analyses.correctness import CorrectnessUsage
from capgame.analyses.plays import PlayPoint, timed_moves, unbeaten_plays
from capgame.game.config import RunConfig, build_workload
from capgame.game.decisions import describe_knob, describe_timed_move
from capgame.game.headless import RunChoices
from capgame.game.runs import PlannedRun
from capgame.game.scoring.budgets import RunOutcome
from capgame.i18n import join_names, punctuate, tr, tr_prose
from capgame.levels.level import Level
from capgame.levels.nights import night_cause
from capgame.records.best_known import Distinction
from capgame.records.save_entries import RecentRun
from capgame.records.share_text import format_outcome
from capgame.views.analysis.claims import RivalScore, Statement
from capgame.views.debrief.lanes import Lane, lane_marks
from capgame.views.wording.correctness import name_unit
from capgame.views.wording.designs import describe_design

MAX_LISTED = 8


@dataclass(frozen=True, slots=True)
class HarmScale:
    """The unit in which several runs' wrong answers are counted."""

    name: str  # "oversold seats"
    price: float
    allowed: float

    def amount(self, point: PlayPoint) -> float:
        return point.penalty / self.price


@dataclass(frozen=True, slots=True)
class ChartAxes:
    """The promises. Without `harm`, correctness is a percentage."""

    uptime_ppm: int
    correctness_ppm: int
    stale_allowed: bool = False  # correctness is then weaker than the consistency of CAP
    harm: HarmScale | None = None


@dataclass(frozen=True, slots=True)
class TradeOffView:
    level: Level
    config: RunConfig  # of the product that is shown
    yours: PlayPoint
    others: tuple[PlayPoint, ...] = ()  # the level's known plays, whatever the player did
    advised: PlayPoint | None = None  # the player's run with its worst decision changed
    explored: tuple[PlayPoint, ...] = ()  # in the what-if, which may use hindsight
    failed: tuple[str, ...] = ()  # the offers of plays that could not be run
    pending: bool = False  # some known plays have yet to run
    without_moves: PlayPoint | None = None  # the player's strategy and settings, if they made a move
    rival: PlayPoint | None = None  # the shared run that the player tried to beat, or else their last try
    rival_name: str = ""
    is_rival_shared: bool = False  # it is another player's run, and not an earlier one of this player
    race_result: str = ""  # against a shared run
    earlier: tuple[RecentRun, ...] = ()  # earlier attempts, on any night
    mistake: str = ""  # names the decision with most to gain
    distinction: Distinction | None = None  # the run matched or beat the best known play
    earlier_designs: tuple[PlayPoint, ...] = ()  # the player's other designs on this night, best first

    @property
    def points(self) -> list[PlayPoint]:
        return [self.yours, *([self.rival] if self.rival else []), *self.others, *self.explored]

    @property
    def axes(self) -> ChartAxes:
        return chart_axes(self.config, self.points)

    @property
    def best_of_each_offer(self) -> list[PlayPoint]:
        """The player's own offer counts only if another play of it scores more."""
        best = {point.name: point for point in sorted([*self.others, self.yours], key=lambda point: point.score)}
        return [point for point in best.values() if point is not self.yours]

    @property
    def compared(self) -> list[PlayPoint]:
        """The whole runs behind the result's rows. The what-if adds none."""
        plays = filter(None, (*self.others, self.without_moves, self.rival, *self.earlier_designs))
        return [play for play in plays if play.outcome is not RunOutcome.PENDING]

    def best_with(self, offer: str) -> PlayPoint | None:
        """Return the best known play with one of the product's offers."""
        plays = (point for point in self.compared if point.name == offer)
        return max(plays, key=lambda point: (point.score, point.merit), default=None)

    @property
    def rows(self) -> list[PlayPoint]:
        """The runs of the what-if's table, each once."""
        runs: dict[RunChoices, PlayPoint] = {}
        for run in filter(None, (self.yours, self.rival, *self.listed, self.better_play)):
            runs.setdefault(run.choices, run)
        return list(runs.values())

    @property
    def listed(self) -> list[PlayPoint]:
        """Each offer's best play and then the rest of the frontier, each part by score."""
        best = self.best_of_each_offer
        rest = [
            point
            for point in unbeaten_plays(self.points)
            if point in (*self.others, *self.explored) and point not in best
        ]
        listed = [point for part in (best, rest) for point in sorted(part, key=lambda point: -point.score)]
        return listed[: max(MAX_LISTED, len(best))]

    @property
    def better_play(self) -> PlayPoint | None:
        """The best play that was run, preferably with the player's offer, if it is clearly better than theirs."""
        if self.pending or self.yours.outcome is RunOutcome.PENDING:
            return None
        better = (point for point in (*self.others, self.advised) if point and point.clearly_outscores(self.yours))

        def preference(point: PlayPoint) -> tuple[int, bool, bool, int]:
            return point.stars, point.name == self.yours.name, point in self.others, point.score

        return max(better, key=preference, default=None)

    @property
    def advice(self) -> str:
        """`better_play` in words, for where it is not drawn. Another placement is left for the player to find."""
        if (best := self.better_play) is None:
            return ""
        play = self.describe(best, names_placement=False)
        return Statement(tr("whatif.better", play=play), RivalScore(best.choices, best.score))

    def compared_play(self, selected: PlayPoint | None) -> PlayPoint | None:
        """Return the play for the second lane: the selected one, or else the best."""
        best = max([*self.best_of_each_offer, *self.others], key=lambda point: point.score, default=None)
        if self.advised and not (best and best.clearly_outscores(self.yours)):
            best = self.advised
        return selected or best

    def lanes(self, selected: PlayPoint | None) -> list[Lane]:
        """Return the player's lane and the compared play's; none if there is nothing to draw in either."""
        duration_us = self.level.duration_us
        lanes = [Lane(tr("tradeoff.you"), lane_marks(self.yours.result, duration_us), is_own=True)]
        if other := self.compared_play(selected):
            lanes.append(Lane(f"▸ {other.score}", lane_marks(other.result, duration_us)))
        return lanes if any(lane.marks for lane in lanes) else []

    @property
    def third_star(self) -> str:
        """After a win, why the same score may earn other stars on another night; empty if it can't."""
        level = self.level
        if not self.yours.stars or len(level.stars_on_any_night) <= 2:
            return ""
        cause = night_cause(level, self.yours.choices.seed)
        (score,) = level.third_stars([cause.name])
        *others, last = (str(other) for other in level.stars_on_any_night[1:] if other != score)
        needed = tr("tradeoff.or", first=join_names(others, ""), last=last) if others else last
        return tr("tradeoff.third-star", cause=tr_prose(cause.was), score=score, others=needed)

    def describe(self, point: PlayPoint, *, names_placement: bool = True) -> str:
        """Return `crdt (freeze n3 at 0:22), won ★★★ 869`."""
        if names_placement or point.placement == self.yours.placement:
            decisions = tr("screens.semicolon").join(describe_play(PlannedRun(self.level, point.choices)))
        else:
            decisions = tr("placement.another-with-moves" if point.choices.moves else "placement.another")
        play = punctuate("{} ({})", point.choices.offer, decisions)
        return punctuate("{}, {}", play, format_outcome(point.outcome, point.stars, point.score))


def chart_axes(config: RunConfig, points: Sequence[PlayPoint]) -> ChartAxes:
    rules = config.level.score
    stale_allowed = build_workload(config.level).checked_as(rules.model) not in STRICT_MODELS
    scale = harm_scale([point.harm for point in points]) if points else None
    return ChartAxes(rules.uptime_ppm, rules.truth_ppm, stale_allowed, scale)


def harm_scale(usages: Sequence[CorrectnessUsage]) -> HarmScale:
    """Return the level's unit, or penalty points if some run did other harm too."""
    usage = usages[0]
    if usage.unit is None or any(run.unit != usage.unit or run.other for run in usages):
        points = usage.in_points()
        return HarmScale(name_unit(points), 1, float(points.allowed))
    return HarmScale(name_unit(usage), float(usage.unit.price), float(usage.budget // usage.unit.price))


def describe_hidden_loss(point: PlayPoint) -> str:
    """Name what lost a run apart from its two figures: a broken contract, or another product."""
    reasons = [tr(f"briefing.never.{name}") for name in point.broken]
    reasons += [tr("whatif.product-lost", product=name) for name in point.other_losers]
    return f"✕ {join_names(reasons, '')}" if reasons else ""


def describe_play(run: PlannedRun) -> list[str]:
    """Return a play's design, its other changed settings and its moves."""
    design = run.design
    settings = describe_design(design) if design else []
    for name, value in run.choices.knobs:
        if design is None or name not in design.settings:
            settings.append(describe_knob(run.loaded_level, name, value))
    moves = [describe_timed_move(move.text, move.at or 0) for move in timed_moves(run.choices)]
    return [*settings, *moves] or [tr("screens.no-moves")]
