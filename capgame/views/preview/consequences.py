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
from capgame.i18n import join_names, punctuate, tr, tr_reason, tr_term
from capgame.moves import MoveKind, MoveStatus
from capgame.views.claims import Claim, ErrorReceived, WrongAnswers
from capgame.views.preview.claims import (
    FencedLeader,
    LaterUpdatesLost,
    MoveFails,
    Predicted,
    RequestsServed,
    UpdatesLost,
    WorkingLeaders,
)
from capgame.views.preview.common import format_groups
from capgame.views.preview.known import updates_noun
from capgame.views.preview.trial import Observation, ProductOutcome, RequestCount, Trial
from capgame.views.wording.correctness import displayed_budget, format_cost

# A move also perturbs message timing, so small differences from the baseline mean nothing.
MIN_SHARE_CHANGE = 0.2
MIN_COUNT_CHANGE = 3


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

    def served(self, observation: Observation, counts: Sequence[RequestCount]) -> RequestsServed:
        groups, operations, served, total = zip(*counts, strict=True)
        names = tuple(dict.fromkeys(groups)), tuple(dict.fromkeys(operations))
        return RequestsServed(self.service.name, *names, observation.since, observation.until, sum(served), sum(total))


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
    return sorted(consequences, key=lambda consequence: consequence.severity is not Severity.HARM)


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
        sentence = tr("aftermath.discards", count=claim.count)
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
        yield Consequence(tr("preview.loses-later", updates=updates), claims, Severity.HARM)


def _stranded_after_healing(comparison: Comparison) -> Iterator[Consequence]:
    before, seen, usual = comparison.outcome.with_faults, comparison.outcome.healed, comparison.baseline.healed
    if before is None or seen is None or usual is None or seen.leaders or not (before.leaders and usual.leaders):
        return
    facts: list[Claim] = [comparison.leaders(seen)]
    sentence = tr("preview.no-leader-later", role=comparison.role)
    if seen.fenced_leaders and seen.requests and not _share(seen.requests):
        node = seen.fenced_leaders[0]
        sentence = tr("preview.fenced-leader-later", node=node, role=comparison.role)
        facts += [FencedLeader(comparison.service.name, node, seen.until), comparison.served(seen, seen.requests)]
    yield Consequence(sentence, comparison.claims(*facts), Severity.HARM)


def _one_leader(comparison: Comparison) -> Iterator[Consequence]:
    seen, usual = comparison.outcome.with_faults, comparison.baseline.with_faults
    if seen is None or usual is None or len(seen.leaders) > 1 or comparison.service.config.strategy.leaderless:
        return
    claims, role, move = comparison.claims(comparison.leaders(seen)), comparison.role, comparison.trial.move
    if seen.leaders == usual.leaders:
        appoints = move.verb in (MoveKind.PROMOTE, MoveKind.TRANSFER)
        if appoints and seen.leaders and move.verb in comparison.service.config.strategy.verbs:
            message_id = "preview.leads-anyway" if seen.leaders == move.args else "preview.leads-still"
            claims += comparison.claims(baseline=[comparison.leaders(usual)])
            yield Consequence(tr(message_id, node=seen.leaders[0], role=role), claims, Severity.COST)
    elif seen.leaders:
        message_id = "preview.only-leader" if len(usual.leaders) > 1 else "preview.new-leader"
        yield Consequence(tr(message_id, node=seen.leaders[0], role=role), claims)
    else:
        yield Consequence(
            tr("preview.no-leader", role=role, updates=updates_noun(comparison.service)), claims, Severity.COST
        )


def _service(comparison: Comparison) -> Iterator[Consequence]:
    """Describe the groups whose service changes, and a group that is routed. Failing that, name those left unserved."""
    seen, usual, move = comparison.outcome.with_faults, comparison.baseline.with_faults, comparison.trial.move
    if seen is None or usual is None or not seen.requests:
        return
    routed = move.args[:1] if move.verb == MoveKind.ROUTE else ()
    by_group = _by_group(seen.requests)
    before = _by_group(usual.requests)
    changed = {
        group: counts for group, counts in by_group.items() if group in routed or _differ(counts, before.get(group, []))
    }
    alike: dict[tuple[tuple[str, ...], bool], list[RequestCount]] = {}
    for counts in changed.values():
        alike.setdefault(_served_operations(counts), []).extend(counts)
    stops_everything = not _share(seen.requests) and _share(usual.requests) >= MIN_SHARE_CHANGE
    for counts in sorted(alike.values(), key=_share):
        consequence = _describe_service(comparison, seen, counts)
        yield replace(consequence, severity=Severity.HARM) if stops_everything else consequence
    unserved = [count for counts in by_group.values() if not _share(counts) for count in counts]
    if unserved and not changed:
        claim = comparison.served(seen, unserved)
        sentence = tr("preview.still-unserved", groups=format_groups(claim.groups))
        yield Consequence(
            sentence, comparison.claims(claim), Severity.NEUTRAL if _share(seen.requests) else Severity.COST
        )


def _wrong_answers(comparison: Comparison) -> Iterator[Consequence]:
    seen, usual = comparison.outcome.with_faults, comparison.baseline.with_faults
    if seen is None or usual is None or (seen.wrong_answers and usual.wrong_answers):
        return
    if seen.wrong_answers + usual.wrong_answers < MIN_COUNT_CHANGE:
        return
    window = comparison.service.name, tuple(comparison.service.clients), seen.since, seen.until
    claims = comparison.claims(
        WrongAnswers(*window, seen.wrong_answers), baseline=[WrongAnswers(*window, usual.wrong_answers)]
    )
    if seen.wrong_answers:
        yield Consequence(tr("preview.wrong-answers"), claims, Severity.COST)
    else:
        yield Consequence(tr("preview.no-wrong-answers"), claims)


RULES: tuple[Callable[[Comparison], Iterator[Consequence]], ...] = (
    _two_leaders,
    _lost_updates,
    _recovered_updates,
    _stranded_after_healing,
    _later_losses,
    _one_leader,
    _service,
    _wrong_answers,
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


def _describe_service(comparison: Comparison, seen: Observation, counts: Sequence[RequestCount]) -> Consequence:
    """Describe the service of groups for which `_served_operations` is equal."""
    claim = comparison.served(seen, counts)
    groups, claims = format_groups(claim.groups), comparison.claims(claim)
    operations, is_clear_cut = _served_operations(counts)
    if claim.served == claim.total:
        return Consequence(tr("preview.served", groups=groups), claims)
    if not claim.served:
        errors = {seen.errors[group] for group in claim.groups}
        if len(errors) > 1 or not (error := errors.pop()):
            return Consequence(tr("preview.unserved", groups=groups), claims, Severity.COST)
        claims += comparison.claims(ErrorReceived(claim.product, claim.groups[0], seen.since, seen.until, error))
        return Consequence(tr("preview.refused", groups=groups, why=tr_reason(error)), claims, Severity.COST)
    if not is_clear_cut:
        percent = max(1, 100 * claim.served // claim.total)
        severity = Severity.NEUTRAL if percent >= 100 * (1 - MIN_SHARE_CHANGE) else Severity.COST
        return Consequence(tr("preview.partly-served", groups=groups, percent=percent), claims, severity)
    failing = comparison.served(seen, [count for count in counts if not count.served])
    working = comparison.served(seen, [count for count in counts if count.served])
    sentence = tr(
        "preview.only-some-operations",
        groups=groups,
        working=join_names([tr_term(name) for name in operations]),
        failing=join_names([tr_term(name) for name in failing.operations], "or"),
    )
    return Consequence(sentence, comparison.claims(working, failing), Severity.COST)


def _by_group(counts: Iterable[RequestCount]) -> dict[str, list[RequestCount]]:
    groups: dict[str, list[RequestCount]] = {}
    for count in counts:
        groups.setdefault(count.group, []).append(count)
    return groups


def _served_operations(counts: Sequence[RequestCount]) -> tuple[tuple[str, ...], bool]:
    """Return the operations that are served, and whether each operation is served either always or never."""
    if not all(count.served in (0, count.total) for count in counts):
        return (), False
    if all(count.served for count in counts):
        return ("all",), True
    return tuple(dict.fromkeys(count.operation for count in counts if count.served)), True


def _share(counts: Sequence[RequestCount]) -> float:
    return sum(count.served for count in counts) / max(1, sum(count.total for count in counts))


def _differ(counts: Sequence[RequestCount], before: Sequence[RequestCount]) -> bool:
    """Return whether a group's service differs overall, or one of its operations starts or stops working."""
    earlier = {count.operation: _share([count]) for count in before}
    flips = any(abs(_share([count]) - earlier[count.operation]) == 1 for count in counts if count.operation in earlier)
    return bool(before) and (flips or abs(_share(counts) - _share(before)) >= MIN_SHARE_CHANGE)
