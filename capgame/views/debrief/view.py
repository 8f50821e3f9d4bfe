"""The debrief's view models, built from the result document and the account.

Every number is in those or is a sum, difference or share of numbers in them. The level adds the title, star
thresholds, faults and lesson. Shares are in ppm, and times in microseconds from the start of the shift.
"""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass
from typing import NamedTuple

from capgame.analyses.account.items import Account
from capgame.analyses.correctness import CorrectnessUsage
from capgame.analyses.reruns.outcome import TrialOutcome
from capgame.game.config import find_offer
from capgame.game.results.schema import (
    RunResult,
    SloResult,
    UptimeResult,
    standing_counts,
)
from capgame.game.runs import ScoredRun
from capgame.game.scoring.bounds import AvailabilityBound
from capgame.game.scoring.refusals import ResponseStatus
from capgame.i18n import punctuate, tr, tr_prose, tr_term
from capgame.levels.campaign import position_label
from capgame.levels.level import Level
from capgame.levels.nights import night_cause
from capgame.levels.offer_names import display_order, offer_names_by_product
from capgame.levels.scenarios import is_named_after_target, scenario_names
from capgame.levels.sections.offers import Offer
from capgame.values.units import WHOLE_PPM
from capgame.views.account.items import ItemView
from capgame.views.briefing.cards import find_matching_offer
from capgame.views.debrief.ending import (
    correctness_usage,
    describe_broken_limits,
    describe_ending,
    displayed_uptime_budget,
    weakest_product,
)
from capgame.views.debrief.lesson import LessonView, lesson_view
from capgame.views.debrief.notes import count_harms, describe_hidden_costs, illustrate_item, result_items
from capgame.views.shift.view import MoveMark
from capgame.views.timeline.finished import result_timeline
from capgame.views.timeline.view import TimelineView
from capgame.views.wording.scores import describe_overspending, is_capped


@dataclass(frozen=True, slots=True)
class OfferView:
    """An offer that the player can retry with by pressing `key`."""

    key: str  # "1"
    name: str  # with several products, the name of the weakest product's offer
    chosen: bool
    newly_unlocked: bool = False
    offer: str = ""  # the level's offer; with several products, the other products keep their offers


def offer_views(
    run: ScoredRun, unlocked: Collection[str] | None = None, *, fresh: bool = False
) -> tuple[OfferView, ...]:
    """Return the played offer and those that are unlocked (None: all), in the chooser's order. `fresh` marks those
    that a first win has just unlocked."""
    result = run.result
    if run.level.products and not result.products:  # a result that was stored without its per-product lists
        return ()
    views: list[OfferView] = []
    for offer, name in alternative_offers(run.level, result.offer, weakest_product(result)):
        chosen = name == result.offer
        if unlocked is None or name in unlocked or chosen:
            views.append(
                OfferView(str(len(views) + 1), offer.name, chosen, fresh and offer.unlock == "first-win", name)
            )
    return tuple(views)


def alternative_offers(level: Level, chosen: str, product: str) -> list[tuple[Offer, str]]:
    """Return each of a product's offers, with the name of the level's offer that differs from `chosen` only in it."""
    if not product:
        return [(offer, offer.name) for offer in display_order(level.offers)]
    picks = offer_names_by_product(find_offer(level, chosen))
    offers = display_order(next(entry.offers for entry in level.products if entry.name == product))
    return [(offer, find_matching_offer(level, {**picks, product: offer.name}).name) for offer in offers]


# Who could have served the failed requests.
BOUND_LABEL_IDS = {
    AvailabilityBound.MAJORITY: "causes.could-majority",
    AvailabilityBound.ONE_HISTORY: "causes.could-one-side",
    AvailabilityBound.ANY_REPLICA: "causes.could-any-copy",
    AvailabilityBound.NOBODY: "causes.could-nobody",
}
MIN_LEFT_PPM = -999_000_000  # the lowest value that fits a bar's label


@dataclass(frozen=True, slots=True)
class FinalBudgetView:
    name: str  # "UPTIME", "TRUTH"
    value_ppm: int
    slo_ppm: int
    left_ppm: int  # share of the budget left; negative if overspent
    points: int
    kept: bool  # the budget was not overspent
    spent: float  # in units of one served operation
    budget: float


@dataclass(frozen=True, slots=True)
class AvailabilitySegment:
    """One segment of the bar of all requests: those served, or those that `bound` could have served."""

    bound: AvailabilityBound | None  # None for the served requests
    share_ppm: int
    end_ppm: int  # cumulative share at the segment's right end


class WinScore(NamedTuple):
    """Orders wins by stars, then score. Stars come first because the third star's threshold varies by cause."""

    stars: int
    score: int


@dataclass(frozen=True, slots=True)
class DebriefView:
    title: str
    level_number: str  # "1·1"
    offer: str
    seed: str
    outcome: str  # "won", "lost", "pending"
    score: int
    stars: int
    stars_at: tuple[int, int]
    best: WinScore | None  # the player's best before this run
    watched: bool  # a demonstration run without a player, which never counts as a best run
    left_at: int | None  # when the player abandoned the run; the view shows how it would have ended
    lead: str  # how the run ended, in a few words
    sentence: str  # why it ended that way
    uptime: FinalBudgetView
    truth: FinalBudgetView  # correctness
    harm: CorrectnessUsage
    offered: int
    counts: tuple[tuple[ResponseStatus, int], ...]  # these add up to `offered`
    wrong_counts: tuple[tuple[str, int], ...]  # by kind of anomaly
    contracts: tuple[tuple[str, bool], ...]  # ("no lost writes", kept)
    availability_bar: tuple[AvailabilitySegment, ...]
    ceilings: tuple[tuple[str, int], ...]  # the share that each bound could serve: ("a majority", 982_000)
    broken_limits: str  # the first line of a lost run
    items: tuple[ItemView, ...]  # of the account
    examples: tuple[str, ...]  # what the details add to each item
    account_placeholder: str  # the bare counts, while there are no items
    is_account_pending: bool
    hidden_costs: str
    lesson: LessonView
    duration: int
    timeline: TimelineView  # of all products together
    moves: tuple[MoveMark, ...]  # completed moves only
    offers: tuple[OfferView, ...]
    hints: tuple[str, ...]
    # (name, description) of each achievement that this run earned for the first time.
    achievements: tuple[tuple[str, str], ...] = ()
    cause: str = ""  # tonight's hidden cause, in a level with several
    other_causes: int = 0
    forced_cause: str = ""  # its name; such a run never counts
    rewound: bool = False  # the player rewound, so the stars are drawn hollow
    in_place_of_score: str | None = None  # how far a loss was from a win, if the cap on its score hides that

    @property
    def is_finished(self) -> bool:
        """Whether the shift was played to its end. Otherwise it has no stars and is not compared with other runs."""
        return self.outcome != "pending"

    @property
    def new_best(self) -> bool:
        better = self.best is None or WinScore(self.stars, self.score) > self.best
        return self.outcome == "won" and not (self.watched or self.forced_cause) and better

    @property
    def outranked_score(self) -> int:
        """The previous best score if this run replaces it with more stars but fewer points, else 0."""
        return self.best.score if self.best and self.new_best and self.best.score > self.score else 0


def debrief_view(
    run: ScoredRun,
    best: WinScore | None = None,
    unlocked: Collection[str] | None = None,
    *,
    watched: bool = False,
    left: bool = False,
    account: Account | None = None,
    luck: str = "",
    achievements: tuple[tuple[str, str], ...] = (),
    went_back: bool = False,
) -> DebriefView:
    """Build the view of a result. `best` is the best earlier win; `unlocked` names the offers to list (None: all).

    Without an `account`, or with one that has no items yet, it only counts the harms.
    """
    level = run.level
    result = run.result
    account = account or Account()
    end = describe_ending(run)
    outcome = TrialOutcome(result)
    first_win = result.won and best is None and not (watched or run.chosen_cause)
    offers = offer_views(run, unlocked, fresh=first_win)
    has_cause_sentence = bool(level.causes) and not is_named_after_target(level)
    return DebriefView(
        title=tr_prose(level.title),
        level_number=position_label(level),
        offer=result.offer,
        seed=result.seed,
        outcome=result.outcome,
        score=result.score,
        in_place_of_score=describe_overspending(outcome) if is_capped(outcome) else None,
        stars=result.stars,
        stars_at=level.stars_at,
        best=best,
        watched=watched,
        left_at=result.stopped_us if left else None,
        lead=end.lead,
        sentence=end.sentence,
        uptime=_final_budget_view(tr("common.uptime"), result.uptime),
        truth=_final_budget_view(tr("common.truth"), result.truth),
        harm=correctness_usage(run),
        offered=result.uptime.offered,
        counts=tuple((status, getattr(result.uptime, status.name.lower())) for status in ResponseStatus),
        wrong_counts=tuple(standing_counts(result).items()),
        contracts=tuple((tr_term(name.replace("-", " ")), state == "kept") for name, state in result.contracts.items()),
        availability_bar=availability_segments(result),
        ceilings=_availability_bounds(result.uptime),
        broken_limits=describe_broken_limits(run),
        items=result_items(run, account),
        examples=tuple(illustrate_item(run, item) for item in account.items),
        account_placeholder=_account_placeholder(run, account),
        is_account_pending=not account.is_complete,
        hidden_costs=describe_hidden_costs(run),
        lesson=lesson_view(run, luck, account.omission),
        duration=level.duration_us,
        timeline=result_timeline(run),
        moves=tuple(MoveMark(move.at_us, move.text, True) for move in result.moves_done),
        offers=offers,
        hints=tuple(map(tr_prose, level.hints)),
        achievements=achievements,
        cause=tr_prose(night_cause(level, result.seed).was) if has_cause_sentence else "",
        other_causes=max(0, len(scenario_names(level)) - 1),
        forced_cause=run.chosen_cause,
        rewound=went_back,
    )


def _account_placeholder(run: ScoredRun, account: Account) -> str:
    """Return the count of harms that stands in for an account without items, or else ""."""
    counts = count_harms(run)
    if account.items or not counts:
        return ""
    return punctuate("{}: {}", counts, tr("account.not-measured" if account.is_complete else "account.pending"))


def _final_budget_view(name: str, promise: SloResult) -> FinalBudgetView:
    return FinalBudgetView(
        name, _to_ppm(promise.value), _to_ppm(promise.slo), _left_ppm(promise), promise.points, not promise.overspent,
        promise.spent, displayed_uptime_budget(promise) if isinstance(promise, UptimeResult) else promise.budget,
    )  # fmt: skip


def _left_ppm(promise: SloResult) -> int:
    spent = promise.spent
    budget = promise.budget
    if not spent:
        return WHOLE_PPM
    if not budget:
        return MIN_LEFT_PPM
    return max(MIN_LEFT_PPM, int((budget - spent) * WHOLE_PPM // budget))


def availability_segments(result: RunResult) -> tuple[AvailabilitySegment, ...]:
    """Split the availability bar into the share served in time, and the share that failed under each bound."""
    uptime = result.uptime
    offered = uptime.offered or 1
    reached = uptime.in_time if uptime.offered else 1
    parts = [AvailabilitySegment(None, _to_ppm(reached / offered), _to_ppm(reached / offered))]
    for bound in BOUND_LABEL_IDS:
        reached += sum(cause.count for cause in result.refusals if cause.ceiling == bound)
        end_ppm = _to_ppm(reached / offered)
        parts.append(AvailabilitySegment(bound, end_ppm - parts[-1].end_ppm, end_ppm))
    return tuple(parts)


def _availability_bounds(uptime: UptimeResult) -> tuple[tuple[str, int], ...]:
    """Return the bounds that exist and exceed what was served. A run can beat the one-side bound in other ways."""
    limits = uptime.ceilings
    served = uptime.in_time / (uptime.offered or 1)
    bounds = {
        AvailabilityBound.MAJORITY: limits.majority,
        AvailabilityBound.ONE_HISTORY: limits.one_history,
        AvailabilityBound.ANY_REPLICA: limits.any_replica,
    }
    return tuple(
        (tr(BOUND_LABEL_IDS[bound]), _to_ppm(share))
        for bound, share in bounds.items()
        if share is not None and share > served
    )


def _to_ppm(share: float) -> int:
    return round(share * WHOLE_PPM)
