"""Makes an account of findings: joins those that read the same, pools the small ones, adds reasons, and ranks them."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Hashable, Iterator, Sequence
from dataclasses import replace

from capgame.analyses.account import reasons
from capgame.analyses.account.causes import Causes, MoveCause
from capgame.analyses.account.comparison import CHANCE_COUNT
from capgame.analyses.account.evidence import RunEvidence
from capgame.analyses.account.failovers import find_failover
from capgame.analyses.account.findings import POOLED_PART, Finding, calm_until_us
from capgame.analyses.account.harms import Harm, decided_by, total_cost, total_share
from capgame.analyses.account.items import Account, Basis, Item, Meter
from capgame.analyses.account.recording import Recording
from capgame.analyses.account.theorem import is_due_to_theorem
from capgame.analyses.account.wrong_answers import explain_wrong_answers
from capgame.checkers.anomaly import AnomalyKind
from capgame.game.results.takeovers import list_takeovers
from capgame.sim.moves import MoveKind
from capgame.strategies.mechanisms import LOSSES, REPEATED_RETRY


class AccountBuilder:
    """Turns findings about one recorded night into an `Account`."""

    def __init__(self, recording: Recording, suspects: Causes = ()) -> None:
        self._recording = recording
        self._suspects = suspects
        self._services = {service.name: service for service in recording.session.services}
        self._evidence: dict[str, RunEvidence] = {}

    def build(self, findings: Sequence[Finding]) -> Account:
        """Return the account of these findings, with like ones joined, small ones pooled, and the worst first."""
        joined = self._join(findings)
        pooled = self._join(list(_pool_small(joined)))  # joining again pools a meter's small findings
        ranked = sorted(pooled, key=self._rank, reverse=True)
        items = tuple(map(self._item, self._with_each_failure_first(ranked)))
        return Account(items, self._recording.shift.start)

    def _with_each_failure_first(self, ranked: Sequence[Finding]) -> Sequence[Finding]:
        """Move up the top finding of each meter that broke a limit or a contract."""
        leading: dict[tuple[str, Meter], Finding] = {}
        for finding in ranked:
            has_failed = self._is_over_limit(finding) or _breaks_contract(finding)
            if has_failed and finding.basis is not Basis.POOLED:
                leading.setdefault(finding.harms[0].product_meter, finding)
        return [*leading.values(), *(finding for finding in ranked if finding not in leading.values())]

    def _join(self, findings: Sequence[Finding]) -> list[Finding]:
        """Regroup the harms into one finding for each item of the account, with its harms in the order of sending."""
        harms = defaultdict[Hashable, list[Harm]](list)
        models: dict[Hashable, Finding] = {}
        for finding in findings:
            for harm in finding.harms:
                key = harm.key.product, harm.meter, finding.basis, self._distinction(finding, harm)
                harms[key].append(harm)
                models[key] = finding
        return [replace(models[key], harms=sorted(harms[key], key=lambda harm: harm.key.sent_us)) for key in harms]

    def _distinction(self, finding: Finding, harm: Harm) -> Hashable:
        """Return what tells a harm's item from the others of its meter and basis."""
        if finding.basis is Basis.POOLED:
            return harm.kind if harm.kind in LOSSES else None  # lost updates must not pass for a few wrong answers
        if finding.basis is Basis.UNKNOWN and harm.meter is Meter.UPTIME:
            return self._recording.failures.symptom(harm.key.product, harm.operation)
        return harm.kind, finding.alternatives, finding.is_exhaustive, finding.needs_more

    def _rank(self, finding: Finding) -> tuple[bool, bool, bool, float]:
        """Return a sort key that is greater for a finding that should be listed earlier."""
        is_named = finding.basis is not Basis.POOLED
        return is_named, _breaks_contract(finding), self._is_over_limit(finding), total_share(finding.harms)

    def _is_over_limit(self, finding: Finding) -> bool:
        """Return whether the finding's meter ended over its limit, counting all harms on it."""
        first = finding.harms[0]
        tally = self._services[first.key.product].judge.meters.tally
        limit = tally.uptime if first.meter is Meter.UPTIME else tally.truth
        return not limit.kept

    def _item(self, finding: Finding) -> Item:
        """Sum up a finding as an item, with its reasons unless it is a pool."""
        harms = finding.harms
        first = harms[0]
        regions = Counter(harm.key.region for harm in harms)
        item = Item(
            product=first.key.product,
            meter=first.meter,
            kind=first.kind if all(harm.kind is first.kind for harm in harms) else None,
            operations=tuple(harm.operation.id for harm in harms),
            first_operation=first.operation,
            cost=total_cost(harms),
            share=total_share(harms),
            regions=tuple(region for region, _ in regions.most_common()),
            first_us=first.key.sent_us,
            median_us=harms[len(harms) // 2].key.sent_us,
            last_us=harms[-1].key.sent_us,
            basis=finding.basis,
            alternatives=finding.alternatives,
            is_exhaustive=finding.is_exhaustive,
            needs_more=finding.needs_more,
            began_in_calm=first.key.sent_us < calm_until_us(self._suspects),
            stale_updates=sum(harm.kind is AnomalyKind.STALE_READ and not harm.key.is_read for harm in harms),
            inversions=sum(harm.is_priced_apart and harm.key.is_read for harm in harms),
            anomalies=tuple(harm.anomaly for harm in harms if harm.anomaly),
            broken_contracts=tuple(dict.fromkeys(name for harm in harms for name in harm.broken_contracts)),
        )
        return item if finding.basis is Basis.POOLED else self._with_reasons(item, finding)

    def _with_reasons(self, item: Item, finding: Finding) -> Item:
        """Return the item with its explanation, any related failover, and whether the CAP theorem bears on it."""
        harms = finding.harms
        service = self._services[item.product]
        shift = self._recording.shift
        item = replace(item, explanation=self._explain(item, finding))
        if item.basis is not Basis.STRATEGY and not _is_from_forced_leader(item):
            takeovers = list_takeovers(self._recording.session, service, shift.stop)
            until_us = _done_by(item, harms)
            tonight = [change for change in takeovers if change.at_us in shift and change.at_us <= until_us]
            is_too_far = isinstance(item.reason, reasons.TooFar)
            item = replace(item, failover=find_failover(harms, item.causes, tonight, service, is_too_far=is_too_far))
        return replace(item, needs_partition=is_due_to_theorem(item, harms, self._recording.session, service))

    def _explain(self, item: Item, finding: Finding) -> reasons.Explanation | None:
        """Return why an item's requests failed or its answers were wrong, or None without enough evidence."""
        harms = finding.harms
        if item.meter is Meter.UPTIME:
            operations = [harm.operation for harm in harms]
            return self._recording.failures.explain(item, operations, self._suspects, finding.calm_errors)
        if item.product not in self._evidence:
            service = self._services[item.product]
            self._evidence[item.product] = RunEvidence(self._recording.session, service, self._recording.shift)
        return explain_wrong_answers(self._evidence[item.product], item, harms)


def _pool_small(findings: Sequence[Finding]) -> Iterator[Finding]:
    """Yield every finding, marked as pooled and without its causes if it is small or may be chance."""
    for finding in findings:
        of_meter = [other for other in findings if other.harms[0].product_meter == finding.harms[0].product_meter]
        is_pooled = _is_small(finding, of_meter) or _may_be_chance(finding, of_meter)
        yield Finding(finding.harms, Basis.POOLED) if is_pooled else finding


def _is_small(finding: Finding, of_meter: Sequence[Finding]) -> bool:
    """Return whether a finding costs nothing, or less than `POOLED_PART` of its meter's harm without being the largest.

    One that breaks a contract is never small.
    """
    if _breaks_contract(finding):
        return False
    share = total_share(finding.harms)
    shares = [total_share(other.harms) for other in of_meter]
    return not share or share < min(POOLED_PART * sum(shares), max(shares))


def _may_be_chance(finding: Finding, of_meter: Sequence[Finding]) -> bool:
    """Return whether a finding blames its causes for only a few harms, of a family that the strategy produces anyway.

    Any change of timing spares a few such requests.
    """
    if not finding.alternatives or len(finding.harms) > CHANCE_COUNT:
        return False
    family = finding.harms[0].key.family
    return any(other.basis is Basis.STRATEGY and other.harms[0].key.family == family for other in of_meter)


def _breaks_contract(finding: Finding) -> bool:
    return any(harm.broken_contracts for harm in finding.harms)


def _done_by(item: Item, harms: Sequence[Harm]) -> int:
    """Return the time after which nothing can have added to an item. A retry does its harm before its request ends."""
    if isinstance(item.reason, reasons.MechanismSeen) and item.reason.name == REPEATED_RETRY.name:
        return max(harm.operation.ended or harm.decided_us for harm in harms)
    return decided_by(harms)


def _is_from_forced_leader(item: Item) -> bool:
    """Return whether the wrong answers needed a leader that the player appointed. Elections beside it are no cause."""
    moves = [cause.move for cause in item.causes if isinstance(cause, MoveCause)]
    return item.meter is Meter.CORRECTNESS and any(move.verb in (MoveKind.FORCE, MoveKind.PROMOTE) for move in moves)
