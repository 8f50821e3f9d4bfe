"""Searches for times at which a lock's grants can all have been made, one lease after the other.

`leases.py` compares an acquire that took longer than a lease with each other grant alone. Three such grants may fit two
at a time and not together. Finding an order is scheduling with release times and deadlines, so the search has a budget.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from capgame.checkers.anomaly import Anomaly, AnomalyKind, make_anomaly
from capgame.checkers.events import NEVER, group_by_key, took_effect
from capgame.checkers.history.operation import Operation
from capgame.checkers.messages import phrases
from capgame.checkers.messages.timed_text import tr
from capgame.checkers.reservations.leases import LeaseRules
from capgame.checkers.search.calls import SearchCall
from capgame.checkers.search.order_search import ILLEGAL
from capgame.checkers.search.unexplained import bounded_search, stuck_call
from capgame.checkers.verdict import Verdict
from capgame.values.sequential import ACQUIRE, RELEASE, State


@dataclass(slots=True)
class _Grant:
    acquire: Operation
    lease_us: int
    given_up_us: int = NEVER  # when its holder released the lock, or asked for it again


def find_overlapping_leases(
    operations: Sequence[Operation], rules: LeaseRules, context: phrases.NodeContext = phrases.no_context
) -> list[Anomaly]:
    """Return one anomaly for each lock whose grants fit in no order. An undecided lock gets none."""
    anomalies = []
    for key_operations in group_by_key(operations).values():
        calls = [_as_call(grant) for grant in _grants(key_operations, rules)]
        search = bounded_search(calls, _step, 0)
        if search.verdict is Verdict.INVALID:
            anomalies.append(_anomaly(stuck_call(search, calls).argument.acquire, context))
    return anomalies


def _grants(operations: Sequence[Operation], rules: LeaseRules) -> list[_Grant]:
    """Return one lock's grants. A new process of the same client releases a grant by its token."""
    grants = []
    by_process: dict[int, _Grant] = {}
    by_token = defaultdict[Any, list[_Grant]](list)
    for op in operations:
        ended = [by_process.pop(op.process)] if op.f in (ACQUIRE, RELEASE) and op.process in by_process else []
        if op.f == RELEASE and not ended:
            ended = by_token.pop(op.value, [])
        for grant in ended:
            grant.given_up_us = min(grant.given_up_us, op.at)
        if op.f == ACQUIRE and took_effect(op):
            assert op.ended is not None
            latest_expiry_us = op.ended + rules.shortest_lease_us(op, op.ended)
            grants.append(_Grant(op, rules.shortest_lease_us(op, latest_expiry_us)))
            by_process[op.process] = grants[-1]
            by_token[op.value].append(grants[-1])
    return grants


def _as_call(grant: _Grant) -> SearchCall:
    op = grant.acquire
    assert op.returned is not None
    return SearchCall(op.id, op.called, op.returned, ACQUIRE, grant)


def _step(call: SearchCall, free_us: int) -> State:
    """Make a grant as early as possible, and return the time from which the lock is free again."""
    grant = call.argument
    granted_us = max(grant.acquire.at, free_us)
    if granted_us > grant.acquire.ended:
        return ILLEGAL
    return max(granted_us, min(granted_us + grant.lease_us, grant.given_up_us))


def _anomaly(acquire: Operation, context: phrases.NodeContext) -> Anomaly:
    who = phrases.session_name(acquire)
    answer = tr("judge.acquired", who=who, key=acquire.key or tr("judge.the-lock"), when=phrases.by_node(acquire))
    text = phrases.although(answer, tr("judge.leases-overlap"))
    return make_anomaly(AnomalyKind.DOUBLE_EXECUTION, phrases.with_node_context(text, acquire, context), acquire)
