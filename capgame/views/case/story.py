"""Chooses the runs that a debrief's cases come from, and builds each case. Both simulate, so a worker calls them.

After a loss the only case is the player's own: another run's moves would give the solution away. A winner first sees
what each other choice would have done on the same night, followed by the same requests in their own run.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from itertools import pairwise

from capgame.checkers.anomaly import Anomaly
from capgame.game.config import find_offer
from capgame.game.headless import HeadlessRun, RunChoices
from capgame.game.results.schema import RunResult, worst_product_index
from capgame.i18n import tr, tr_prose
from capgame.levels.level import Level
from capgame.values.sequential import REMOVE
from capgame.views.analysis.rerun import rerun_night
from capgame.views.briefing.cards import offer_names_by_product
from capgame.views.case.narration import CaseNarrator
from capgame.views.case.selection import Case, CaseFinder, is_overtaken_list
from capgame.views.case.view import CaseOption, CaseSource, CaseStep
from capgame.views.case.wording import wording_for
from capgame.views.debrief.plays import best_known_play
from capgame.views.sequence.story import LIMIT_KINDS, UNDONE_UPDATE_KINDS


def list_cases(level: Level, result: RunResult, unlocked: tuple[str, ...]) -> tuple[CaseOption, ...]:
    """Return the cases that can be played, the most telling first. A run that cost nothing has none.

    `unlocked` names the level's offers that the player may see.
    """
    own = CaseFinder(rerun_night(level, result), worst_product_index(result.products))
    rivals = list(_rivals(level, result, unlocked)) if result.won else []
    # A wrong answer says more than a refusal, and a near miss more than a disaster.
    ranked = [(cases[0].kind is not None, finder) for finder in rivals if (cases := finder.candidates())]
    ranked.sort(key=lambda pair: (pair[0], pair[1].result.truth.value, pair[1].result.uptime.value), reverse=True)
    options = [
        CaseOption(CaseSource(rival.product, RunChoices.of_result(rival.run.result, level)), _title(rival, result))
        for _, rival in ranked
    ]
    if own.candidates():
        options.append(CaseOption(CaseSource(own.product), _own_title(own)))
    return tuple(options)


def build_case(level: Level, result: RunResult, source: CaseSource) -> tuple[CaseStep, ...]:
    """Return the steps of a case that `list_cases` offered."""
    own = CaseFinder(rerun_night(level, result), source.product)
    if source.choices is None:
        return tuple(CaseNarrator(own, own.candidates()[0], _own_title(own)).steps())
    rival = CaseFinder(source.choices.run(level, traced=False), source.product)
    case, counterpart = _best_contrast(rival, own)
    steps = CaseNarrator(rival, case, _title(rival, result)).steps()
    if counterpart is not None:
        narrator = CaseNarrator(own, counterpart, _own_title(own))
        steps += narrator.steps(tr("case.same-requests"), tr("case.do-rewind"))
    return tuple(steps)


def build_anomaly_case(level: Level, result: RunResult, anomaly: Anomaly) -> tuple[CaseStep, ...]:
    """Return the steps that lead to one anomaly, or none if the run does not have it."""
    for finder, case in _cases_of(rerun_night(level, result), anomaly):
        return tuple(CaseNarrator(finder, case, tr_prose(level.title)).steps())
    return ()


def summarize_anomaly(run: HeadlessRun, anomaly: Anomaly) -> str:
    """Return the conclusion of an anomaly's case, or "" if the run does not have it."""
    for finder, case in _cases_of(run, anomaly):
        alone = case if is_overtaken_list(case) else replace(case, ops=(case.focus,))  # not "another customer"
        return wording_for(finder.service, alone).conclusion(anomaly)
    return ""


def _cases_of(run: HeadlessRun, anomaly: Anomaly) -> Iterator[tuple[CaseFinder, Case]]:
    finders = (CaseFinder(run, product) for product in range(len(run.judged.services)))
    return ((finder, case) for finder in finders if (case := finder.case_of(anomaly)))


def _rivals(level: Level, result: RunResult, unlocked: tuple[str, ...]) -> Iterator[CaseFinder]:
    """Yield the runs that differ in one choice: another strategy for one product, or no moves."""
    picks = offer_names_by_product(find_offer(level, result.offer))
    for offer in (offer for offer in level.offers if offer.name in unlocked):
        changed = [product for product, name in offer_names_by_product(offer).items() if name != picks[product]]
        if len(changed) == 1:
            run = best_known_play(level, result.seed, changed[0], offer.name).run(level, traced=False)
            yield CaseFinder(run, list(picks).index(changed[0]))
    if result.moves_done:
        idle = replace(RunChoices.of_result(result, level), moves=()).run(level, traced=False)
        if idle.result.score < result.score:
            yield CaseFinder(idle, worst_product_index(idle.result.products))


def _best_contrast(rival: CaseFinder, own: CaseFinder) -> tuple[Case, Case | None]:
    """Return a case of the rival's and its counterpart, preferably one that the player's run handled better."""

    def contrast(pair: tuple[Case, Case | None]) -> tuple[bool, ...]:
        case, counterpart = pair
        if counterpart is None:
            return ()
        focus = counterpart.focus
        # A wrong answer is best contrasted with whatever prevented it, even a refusal.
        is_better = own.went_well(focus) if case.kind is None else own.charge_of(focus) is None
        is_visible = case.kind not in UNDONE_UPDATE_KINDS or not focus.in_time or own.survives(focus)
        # Customers remove only what they have seen, so the same request may be about another item.
        same_item = focus.f != REMOVE or focus.value == case.focus.value
        in_turn = all((earlier.ended or 0) <= later.at for earlier, later in pairwise(counterpart.ops))
        return is_better, is_visible, same_item, case.kind in LIMIT_KINDS or in_turn

    return max(((case, own.counterpart(case)) for case in rival.candidates()), key=contrast)


def _title(rival: CaseFinder, result: RunResult) -> str:
    if rival.run.result.offer == result.offer:
        return tr("case.title-no-moves")
    return tr("case.title-rival", offer=_offer_name(rival.run, rival.product))


def _own_title(own: CaseFinder) -> str:
    return tr("case.title-own", offer=_offer_name(own.run, own.product))


def _offer_name(run: HeadlessRun, product: int) -> str:
    if not run.result.products:
        return run.result.offer
    part = run.result.products[product]
    return tr("case.offer-of-product", offer=part.offer, product=part.name)
