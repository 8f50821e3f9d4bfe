"""Puts into words how a trial differs from its baseline. Nothing here knows a protocol or a verb's effect."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from enum import IntEnum

from capgame.checkers.contracts import NO_LOST_WRITES
from capgame.game.recovery import can_replay
from capgame.game.scoring.budgets import ZERO
from capgame.game.service import Service
from capgame.game.session import Session
from capgame.i18n import join_names, punctuate, tr, tr_term
from capgame.moves import MoveKind, MoveStatus
from capgame.values.units import format_instant
from capgame.views.claims import Claim
from capgame.views.preview.claims import (
    FencedLeader,
    LaterUpdatesLost,
    MoveFails,
    Predicted,
    UpdatesLost,
    WorkingLeaders,
)
from capgame.views.preview.differences import MIN_COUNT_CHANGE, Difference, list_differences
from capgame.views.preview.known import updates_noun
from capgame.views.preview.trial import Observation, ProductOutcome, RequestCount, Trial
from capgame.views.wording.correctness import displayed_budget, format_cost

# A move also perturbs message timing, so small differences from the baseline mean nothing.
MIN_SHARE_CHANGE = 0.2
MAX_CONSEQUENCES = 4


class Severity(IntEnum):
    """How a consequence is ranked, worst first."""

    HARM = 0  # the move needs confirmation
    COST = 1
    NEUTRAL = 2


@dataclass(frozen=True, slots=True)
class Consequence:
    sentence: str
    claims: tuple[Claim, ...]
    severity: Severity = Severity.NEUTRAL
    tag: str = ""  # replaces the label beside the target


@dataclass(frozen=True, slots=True)
class Comparison:
    """One product's outcome with the move and without it."""

    trial: Trial
    service: Service
    outcome: ProductOutcome
    baseline: ProductOutcome
    can_replay: bool  # the level lets the player replay what a promotion discards

    def claims(self, *facts: Claim, baseline: Iterable[Claim] = ()) -> tuple[Claim, ...]:
        plan, move = self.trial.plan, self.trial.move.text
        return (*(Predicted(plan, move, fact) for fact in facts), *(Predicted(plan, "", fact) for fact in baseline))

    @property
    def role(self) -> str:
        return tr_term(self.service.config.strategy.leader_word())

    def leaders(self, observation: Observation) -> WorkingLeaders:
        return WorkingLeaders(self.service.name, observation.leaders, observation.until)


def describe_trial(session: Session, trial: Trial, risk: str) -> list[Consequence]:
    """Return the move's consequences, harm first. `risk` is its data-loss warning, which the trial answers."""
    if trial.outcome.status is not MoveStatus.DONE:
        # A refusal costs nothing, so there is nothing to confirm.
        severity = Severity.HARM if trial.outcome.status is MoveStatus.FAILED else Severity.COST
        claim = Predicted(trial.plan, trial.move.text, MoveFails())
        sentence = tr("preview.would-fail", why=trial.outcome.why)
        return [Consequence(sentence, (claim,), severity, tr("preview.tag-fails"))]
    products = zip(session.services, trial.outcome.products, trial.baseline.products, strict=True)
    comparisons = sorted(
        (Comparison(trial, *product, can_replay(session)) for product in products),
        key=lambda c: c.service is not session.service,
    )
    consequences = [
        _with_product_name(consequence, comparison)
        for comparison in comparisons
        for rule in RULES
        for consequence in rule(comparison)
    ]
    if risk and not any(_discarded(comparison) for comparison in comparisons):
        # A discarded write whose key is written again is charged as stale reads, so those leave the risk standing.
        in_doubt = any(item.outcome.wrong_answers > item.baseline.wrong_answers for item in comparisons)
        consequences.append(Consequence(risk, (), Severity.HARM) if in_doubt else _nothing_discarded(comparisons))
    harms = [consequence for consequence in consequences if consequence.severity is Severity.HARM]
    others = [consequence for consequence in consequences if consequence not in harms]
    figures = (
        [_figures(trial, comparisons)]
        if any(each.outcome.overall and each.outcome.overall.requests for each in comparisons)
        else []
    )
    if figures and not figures[0].claims:  # that nothing changes is the least news
        return [*harms, *others, *figures][:MAX_CONSEQUENCES]
    return [*harms[: MAX_CONSEQUENCES - 1], *figures, *others][:MAX_CONSEQUENCES]


def _with_product_name(consequence: Consequence, comparison: Comparison) -> Consequence:
    name = comparison.service.name
    return replace(consequence, sentence=punctuate("{}: {}", name, consequence.sentence)) if name else consequence


def _two_leaders(comparison: Comparison) -> Iterator[Consequence]:
    seen, usual = comparison.outcome.with_faults, comparison.baseline.with_faults
    if seen is None or usual is None or len(seen.leaders) < 2 or seen.leaders == usual.leaders:
        return
    count, nodes = len(seen.leaders), join_names(seen.leaders)
    if count > 2:
        sentence, tag = tr("preview.many-leaders", nodes=nodes, role=comparison.role), tr("preview.tag-split")
    elif comparison.service.config.strategy.has_primary():
        sentence, tag = tr("preview.two-primaries", nodes=nodes), tr("preview.tag-two-primaries")
    else:
        sentence, tag = tr("preview.two-clusters", nodes=nodes), tr("preview.tag-split")
    severity = Severity.HARM if count > len(usual.leaders) else Severity.COST
    yield Consequence(sentence, comparison.claims(comparison.leaders(seen)), severity, tag)


def _lost_updates(comparison: Comparison) -> Iterator[Consequence]:
    if not (prices := _discarded(comparison)):
        return
    claim = _loss_claim(comparison)
    sentence = _describe_loss(comparison.service, prices)
    if comparison.can_replay and comparison.trial.move.row.appoints and comparison.outcome.has_two_leaders:
        sentence = tr("aftermath.discards", count=claim.count, at=format_instant(comparison.trial.plan.due))
    yield Consequence(sentence, comparison.claims(claim), Severity.HARM, tr("preview.tag-loses", count=len(prices)))
    if claim.saved:
        yield Consequence(tr("preview.saves", count=claim.saved), comparison.claims(claim), Severity.HARM)


def _recovered_updates(comparison: Comparison) -> Iterator[Consequence]:
    claim = _loss_claim(comparison)
    if comparison.trial.move.verb == MoveKind.RECONCILE and not claim.count and comparison.baseline.lost:
        yield Consequence(tr("aftermath.recovers", count=claim.saved), comparison.claims(claim))


def _later_losses(comparison: Comparison) -> Iterator[Consequence]:
    lost, usual = comparison.outcome.lost_later, comparison.baseline.lost_later
    if comparison.can_replay and comparison.outcome.has_two_leaders and _discarded(comparison):
        return  # `_lost_updates` has covered these
    service = comparison.service
    claims = comparison.claims(LaterUpdatesLost(service.name, lost), baseline=[LaterUpdatesLost(service.name, usual)])
    updates = updates_noun(service)
    # Last-writer-wins loses updates with any routing, and how many depends on where the writers are.
    reroutes_writers = comparison.trial.move.verb == MoveKind.ROUTE and service.cluster.knobs.get("conflict") == "lww"
    if reroutes_writers and usual and lost >= (1 + MIN_SHARE_CHANGE) * usual + MIN_COUNT_CHANGE:
        yield Consequence(tr("preview.overwrites-more", updates=updates, lost=lost, usual=usual), claims, Severity.HARM)
    elif lost and (not usual or lost >= 2 * usual + MIN_COUNT_CHANGE):
        yield Consequence(tr("preview.loses-later", updates=updates, figure=lost - usual), claims, Severity.HARM)


def _stranded_after_healing(comparison: Comparison) -> Iterator[Consequence]:
    before, seen, usual = comparison.outcome.with_faults, comparison.outcome.healed, comparison.baseline.healed
    if before is None or seen is None or usual is None or seen.leaders or not (before.leaders and usual.leaders):
        return
    facts: list[Claim] = [comparison.leaders(seen)]
    sentence = tr("preview.no-leader-later", role=comparison.role)
    if seen.fenced_leaders and seen.requests and not _share(seen.requests):
        node = seen.fenced_leaders[0]
        sentence = tr("preview.fenced-leader-later", node=node, role=comparison.role)
        facts += [FencedLeader(comparison.service.name, node, seen.until), seen.served(comparison.service.name)]
    yield Consequence(sentence, comparison.claims(*facts), Severity.HARM)


def _one_leader(comparison: Comparison) -> Iterator[Consequence]:
    seen, usual = comparison.outcome.with_faults, comparison.baseline.with_faults
    if seen is None or usual is None or len(seen.leaders) > 1 or comparison.service.config.strategy.leaderless:
        return
    claims, role, move = comparison.claims(comparison.leaders(seen)), comparison.role, comparison.trial.move
    if seen.leaders == usual.leaders:
        appoints = move.verb in (MoveKind.PROMOTE, MoveKind.TRANSFER)
        if appoints and seen.leaders not in ((), move.args) and move.verb in comparison.service.config.strategy.verbs:
            claims += comparison.claims(baseline=[comparison.leaders(usual)])
            yield Consequence(tr("preview.leads-still", node=seen.leaders[0], role=role), claims, Severity.COST)
    elif seen.leaders:
        message_id = "preview.only-leader" if len(usual.leaders) > 1 else "preview.new-leader"
        yield Consequence(tr(message_id, node=seen.leaders[0], role=role), claims)
    else:
        yield Consequence(
            tr("preview.no-leader", role=role, updates=updates_noun(comparison.service)), claims, Severity.COST
        )


RULES: tuple[Callable[[Comparison], Iterator[Consequence]], ...] = (
    _two_leaders,
    _lost_updates,
    _recovered_updates,
    _stranded_after_healing,
    _later_losses,
    _one_leader,
)


def _discarded(comparison: Comparison) -> list[Decimal]:
    """Return the price of each acknowledged update that is lost only with the move."""
    return [price for op_id, price in comparison.outcome.lost.items() if op_id not in comparison.baseline.lost]


def _loss_claim(comparison: Comparison) -> UpdatesLost:
    saved = comparison.baseline.lost.keys() - comparison.outcome.lost.keys()
    return UpdatesLost(comparison.service.name, len(_discarded(comparison)), len(saved))


def _nothing_discarded(comparisons: Sequence[Comparison]) -> Consequence:
    claims = tuple(claim for comparison in comparisons for claim in comparison.claims(_loss_claim(comparison)))
    return Consequence(tr("preview.discards-nothing", updates=updates_noun(comparisons[0].service)), claims)


def _describe_loss(service: Service, prices: Sequence[Decimal]) -> str:
    """Describe a loss relative to the remaining correctness budget."""
    count, price, left = len(prices), sum(prices, ZERO), service.judge.meters.tally.truth.left
    if NO_LOST_WRITES in service.level.score.contracts:
        return tr("preview.loses-contract", count=count)
    if price <= 0:
        return tr("preview.loses", count=count)
    terms = " + ".join(f"{times} × {format_cost(each)}" for each, times in Counter(prices).items())
    cost = format_cost(price) if price == count else f"{terms} = {format_cost(price)}"
    message_id = "preview.loses-budget" if price > left else "preview.loses-share"
    return tr(message_id, count=count, cost=cost, left=format_cost(max(ZERO, displayed_budget(price, left))))


def _figures(trial: Trial, comparisons: Sequence[Comparison]) -> Consequence:
    """State all differences in one sentence, so that a narrow screen leaves no group out."""
    differences = list_differences(trial)
    figures = join_names([difference.text for difference in differences], "") or tr("preview.no-difference")
    severity = Severity.NEUTRAL
    if any(map(_stops_everything, comparisons)):
        severity = Severity.HARM
    elif any(difference.more >= MIN_COUNT_CHANGE for difference in differences) or _leaves_stranded(differences):
        severity = Severity.COST
    sentence = tr("preview.by", at=format_instant(trial.plan.heals_at), figures=figures)
    return Consequence(sentence, tuple(claim for difference in differences for claim in difference.claims), severity)


def _leaves_stranded(differences: Sequence[Difference]) -> bool:
    helps = any(difference.more <= -MIN_COUNT_CHANGE for difference in differences)
    return not helps and any(difference.is_stranded for difference in differences)


def _stops_everything(comparison: Comparison) -> bool:
    seen, usual = comparison.outcome.with_faults, comparison.baseline.with_faults
    if seen is None or usual is None or not seen.requests:
        return False
    return not _share(seen.requests) and _share(usual.requests) >= MIN_SHARE_CHANGE


def _share(counts: Sequence[RequestCount]) -> float:
    return sum(count.served for count in counts) / max(1, sum(count.total for count in counts))
