"""Closes the ledger: decides the fate of each acknowledged update, and lists the harm to charge for.

1. An update is lost if no replica ends with it, and diverged if only some do, however the fork came about.
2. A write that a later write replaced is kept, unless its side of a fork was only switched off. An update of unknown
   outcome has no entry.
3. A follower that only lacks updates lags, and is no side of a fork.
4. A report can add to what the history and the values prove, and can't take from it.
5. A sale that ends without a seat is lost, if the level charges for that.
"""

from __future__ import annotations

from collections.abc import Container, Iterator, Mapping, Sequence, Set
from types import MappingProxyType

from capgame.checkers.anomaly import Anomaly, AnomalyKind, make_anomaly
from capgame.checkers.final_state import FinalState, FinalValues, is_disagreement
from capgame.checkers.messages.timed_text import tr
from capgame.game.ledger.entries import (
    NO_REPORT,
    Ledger,
    StrategyReport,
    UpdateState,
    acknowledged_updates,
    enter_updates,
)
from capgame.game.ledger.losses import describe_acknowledged, is_missing_update, loss_kind
from capgame.game.ledger.seats import unseated_anomalies
from capgame.history.operation import Operation
from capgame.values.sequential import RESERVE, Bank, Cart, Counter, Feed, SequentialSpec, Tickets, apply_operation


def close_ledger(
    spec: SequentialSpec,
    ending: FinalState,
    proven: Sequence[Anomaly],
    *,
    copies: FinalValues | None = None,
    report: StrategyReport = NO_REPORT,
    refunds: Mapping[int, int] = MappingProxyType({}),
    counts_seats: bool = False,
) -> Ledger:
    """`proven` is what the workload's checker finds in `ending`. `copies` must agree; by default, its final values."""
    updates = acknowledged_updates(spec, ending.operations)
    if isinstance(spec, Bank | Counter):
        from capgame.game.ledger.sums import with_reported_losses  # imported late: a run needs only its own checker

        proven = with_reported_losses(spec, ending, proven, report)
    anomalies = [anomaly for anomaly in proven if not is_disagreement(anomaly)]
    anomalies += _unreadable_updates(updates, ending, report, _blamed(anomalies))
    forks = _forks(ending.finals if copies is None else copies, report)
    if forks:
        from capgame.game.ledger.divergence import find_divergences  # imported late: few runs need it

        lost = _harmed(updates, anomalies)
        anomalies += find_divergences(spec, ending._replace(finals=forks), lost, report.applied)
    harmed = _harmed(updates, anomalies)
    unseated = list(unseated_anomalies(ending, spec.seats)) if counts_seats and isinstance(spec, Tickets) else []
    no_seat = _blamed(unseated).intersection(op.id for op in updates) - harmed.keys()
    states = harmed | dict.fromkeys(no_seat, UpdateState.LOST)
    fates = enter_updates(updates, UpdateState.KEPT, states, report.replayed, refunds)
    waiting = {op_id for op_id in report.discarded if harmed.get(op_id) is UpdateState.LOST}
    declined = waiting.intersection(_declined_replays(spec, ending, report.discarded))
    unseatable = {op_id for op_id in declined if ending.operations[op_id - 1].f == RESERVE}
    exact = _is_exact(spec, ending.finals, forks, report)
    return Ledger(fates, (*anomalies, *unseated), tuple(harmed), waiting - declined, no_seat | unseatable, exact)


def _blamed(anomalies: Sequence[Anomaly]) -> set[int]:
    return {anomaly.operations[0] for anomaly in anomalies}


def _harmed(updates: Sequence[Operation], anomalies: Sequence[Anomaly]) -> dict[int, UpdateState]:
    by_id = {op.id: op for op in updates}
    return {
        op.id: UpdateState.DIVERGED if is_disagreement(anomaly) else UpdateState.LOST
        for anomaly in anomalies
        if (op := by_id.get(anomaly.operations[0])) and is_missing_update(anomaly, op)
    }


def _unreadable_updates(
    updates: Sequence[Operation], ending: FinalState, report: StrategyReport, blamed: Container[int]
) -> Iterator[Anomaly]:
    """Yield the updates that can't be read back: from any node, or from the side that has them."""
    for op in updates:
        if op.id in blamed or not (op.key in report.unreadable or op.id in report.stranded):
            continue
        update, answering = describe_acknowledged(op), ending.finals[op.key]
        if not answering:
            message = tr("ledger.nobody-answers", update=update, key=op.key)
            yield make_anomaly(loss_kind(op, op.key), message, op, at=ending.at)
        elif op.id in report.stranded or op.node in report.unreadable[op.key]:
            node = report.stranded.get(op.id) or op.node or ""
            message = tr("ledger.no-answer", update=update, key=op.key, node=node)
            yield Anomaly(AnomalyKind.DIVERGED_WRITE, ending.at, op.key, (op.id,), (node, *answering), message)


def _forks(copies: FinalValues, report: StrategyReport) -> FinalValues:
    """Return the keys whose copies differ, without the copies that merely lag. Equal sums can differ too."""
    forks = {}
    for key, values in copies.items():
        sides = values
        if applied := report.applied.get(key):
            sides = {node: value for node, value in values.items() if not _lags(node, values, applied, report)}
        if len(set(sides.values())) > 1 or (applied and len({frozenset(applied[node]) for node in sides}) > 1):
            forks[key] = sides
    return forks


def _lags(node: str, values: Mapping[str, object], applied: Mapping[str, Set[int]], report: StrategyReport) -> bool:
    """Return whether another copy has all of this one's updates, and leaving it out hides nothing from a client."""

    def rank(name: str) -> tuple[int, bool, str]:  # of copies with the same updates one remains, if possible a leader's
        return len(applied[name]), name not in report.followers, name

    ahead = [other for other in values if applied[node] <= applied[other] and rank(node) < rank(other)]
    if node in report.followers:
        return bool(ahead)
    return any(values[node] == values[other] and applied[node] != applied[other] for other in ahead)


def _declined_replays(spec: SequentialSpec, ending: FinalState, discarded: Sequence[int]) -> Iterator[int]:
    """Yield the discarded updates that a replay on the final values would decline, as "sold out" for example."""
    if isinstance(spec, Feed) or not discarded:  # a feed's updates are unconditional
        return
    states = {key: next(iter(values.values())) for key, values in ending.finals.items() if values}
    for op in (ending.operations[op_id - 1] for op_id in discarded):
        if apply_operation(spec, states, op.f, op.key, op.value).no:
            yield op.id


def _is_exact(spec: SequentialSpec, finals: FinalValues, forks: FinalValues, report: StrategyReport) -> bool:
    """A set shows every update, and a register every loss. Sums and a register's forks need a report."""
    if isinstance(spec, Cart | Tickets):
        return True
    return all(key in report.applied for key in (finals if isinstance(spec, Bank | Counter) else forks))
