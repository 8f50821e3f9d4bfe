"""Chooses the example that a case and its diagram both show, and the other choices that a winner may see.

A loser sees only their own run: another run's moves would give the solution away.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace
from itertools import pairwise

from capgame.analyses.account.investigation import observed_account
from capgame.analyses.account.items import Item, Meter
from capgame.analyses.known_plays import best_known_play
from capgame.analyses.reruns.crashes import reporting_crash
from capgame.analyses.reruns.steps import Steps
from capgame.checkers.anomaly import Anomaly
from capgame.game.config import find_offer
from capgame.game.headless import HeadlessRun, RunChoices
from capgame.game.results.schema import RunResult, worst_product_index
from capgame.game.runs import ScoredRun
from capgame.i18n import tr, tr_prose
from capgame.levels.offer_names import offer_names_by_product
from capgame.levels.placement import PLACE
from capgame.values.sequential import READ_OPERATIONS, REMOVE
from capgame.views.case.product_run import ProductRun
from capgame.views.case.selection import (
    LIMIT_KINDS,
    UNDONE_UPDATE_KINDS,
    Case,
    case_of_anomaly,
    cases_of_item,
    find_counterpart,
)
from capgame.views.case.view import CaseOption, CaseSource, Rival, is_costly

CLEAR_GAP_US = 200_000  # between two requests; by then the copy of the first has usually arrived


@dataclass(frozen=True, slots=True)
class Example:
    product: ProductRun
    case: Case
    title: str  # names the run
    item: Item | None = None  # what it is an example of
    counterpart: Example | None = None  # of a rival's example: the same requests in the player's run


def choose_example(scored: ScoredRun, source: CaseSource) -> Example | None:
    """Run the night again, and pick the example of an account's item, an anomaly or a rival's play.

    A source gets the same example every time, or None if the run does not repeat its harm.
    """
    with reporting_crash(scored.loaded_level):
        run = scored.planned.play(until_us=scored.result.stopped_us, traced=False)
        match source:
            case Item():
                return example_of_item(run, source)
            case Anomaly():
                return example_of_anomaly(run, source)
            case Rival():
                rival = ProductRun(source.choices.run(scored.loaded_level, traced=False), source.product)
                return _example_of_rival(rival, ProductRun(run, source.product))


def example_of_item(run: HeadlessRun, item: Item) -> Example | None:
    """Return the most typical case of an account's item, or None if it has no case."""
    names = [service.name for service in run.judged.services]
    product = ProductRun(run, names.index(item.product))
    cases = cases_of_item(product, item)
    return Example(product, cases[0], _own_title(product), item) if cases else None


def example_of_anomaly(run: HeadlessRun, anomaly: Anomaly) -> Example | None:
    """Return the anomaly's case in the first product that has it, or None."""
    for index in range(len(run.judged.services)):
        product = ProductRun(run, index)
        if case := case_of_anomaly(product, anomaly):
            return Example(product, case, tr_prose(run.config.level.title))
    return None


def list_rivals(run: ScoredRun, unlocked: tuple[str, ...]) -> Steps[tuple[CaseOption, ...]]:
    """Return the other choices that would have cost a winner something, the most telling first.

    `unlocked` names the level's offers that the player may see.
    """
    if not run.result.won:
        return ()
    harmed = []
    with reporting_crash(run.loaded_level):
        for rival in _rivals(run, unlocked):
            if item := _main_item(rival):
                harmed.append((rival, item))
            yield None
    # A wrong answer says more than a refusal, and a near miss more than a disaster.
    harmed.sort(key=lambda pair: (pair[0].result.truth.value, pair[0].result.uptime.value), reverse=True)
    harmed.sort(key=lambda pair: pair[1].meter is Meter.UPTIME)
    return tuple(
        CaseOption(Rival(rival.index, ScoredRun.of(rival.run).choices), _title(rival, run.result))
        for rival, _ in harmed
    )


def _main_item(rival: ProductRun) -> Item | None:
    """Return the main item of a rival's account, or None unless it cost something or broke a contract."""
    item = observed_account(rival.run).of_product(rival.service.name).main_item
    return item if item and is_costly(item) else None


def _example_of_rival(rival: ProductRun, own: ProductRun) -> Example | None:
    """Return a case of the rival's main harm, with the same requests in the player's run if it has them."""
    item = _main_item(rival)
    if item is None:
        return None
    cases = [_without_later_reads(case) for case in cases_of_item(rival, item)]
    case, same_requests = _best_contrast(cases, own)
    counterpart = Example(own, same_requests, _own_title(own)) if same_requests else None
    return Example(rival, case, _title(rival, own.run.result), item, counterpart)


def _without_later_reads(case: Case) -> Case:
    """Drop the read that missed a lost update. Customers look for what was confirmed, which differs between runs."""
    ops = tuple(op for op in case.ops if op.at <= case.focus.at or op.f not in READ_OPERATIONS)
    return replace(case, ops=ops) if case.kind in UNDONE_UPDATE_KINDS else case


def _rivals(run: ScoredRun, unlocked: tuple[str, ...]) -> Iterator[ProductRun]:
    """Yield the runs that differ in one choice: another strategy for one product, or no moves."""
    level = run.loaded_level
    result = run.result
    picks = offer_names_by_product(find_offer(level, result.offer))
    for offer in (offer for offer in level.offers if offer.name in unlocked):
        changed = [product for product, name in offer_names_by_product(offer).items() if name != picks[product]]
        if len(changed) == 1:
            if level.placement is None:
                choices = best_known_play(level, result.seed, changed[0], offer.name)
            else:  # the best known play would give its placement away
                choices = RunChoices(offer.name, result.seed, ((PLACE, result.knobs[PLACE]),))
            yield ProductRun(choices.run(level, traced=False), list(picks).index(changed[0]))
    if result.moves_done:
        idle = replace(run.choices, moves=()).run(level, traced=False)
        if idle.result.score < result.score:
            yield ProductRun(idle, worst_product_index(idle.result.products))


def _best_contrast(cases: list[Case], own: ProductRun) -> tuple[Case, Case | None]:
    """Return a case of the rival's and its counterpart, preferably one that the player's run handled better."""

    def contrast(pair: tuple[Case, Case | None]) -> tuple[bool, ...]:
        case, counterpart = pair
        if counterpart is None:
            return ()
        focus = counterpart.focus
        # A wrong answer is best contrasted with whatever prevented it, even a refusal.
        is_better = own.went_well(focus) if case.kind is None else counterpart.anomaly is None
        is_visible = case.kind not in UNDONE_UPDATE_KINDS or not focus.in_time or own.survives(focus)
        # Customers remove only what they have seen, so the same request may be about another item.
        same_item = focus.f != REMOVE or focus.value == case.focus.value
        gaps = [later.at - (earlier.ended or 0) for earlier, later in pairwise(counterpart.ops)]
        gap_us = CLEAR_GAP_US if case.kind in LIMIT_KINDS else min(gaps, default=CLEAR_GAP_US)
        return is_better, is_visible, same_item, gap_us >= 0, gap_us >= CLEAR_GAP_US

    return max(((case, find_counterpart(own, case)) for case in cases), key=contrast)


def _title(rival: ProductRun, result: RunResult) -> str:
    """Name a rival's run for its offer or, if that is the player's too, for making no moves."""
    if rival.run.result.offer == result.offer:
        return tr("case.title-no-moves")
    return tr("case.title-rival", offer=_offer_name(rival.run, rival.index))


def _own_title(own: ProductRun) -> str:
    return tr("case.title-own", offer=_offer_name(own.run, own.index))


def _offer_name(run: HeadlessRun, product: int) -> str:
    if not run.result.products:
        return run.result.offer
    part = run.result.products[product]
    return tr("case.offer-of-product", offer=part.offer, product=part.name)
