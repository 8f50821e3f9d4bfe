"""Session guarantees for registers, checked key by key.

Definition (Terry et al., Session guarantees for weakly consistent replicated data, PDIS 1994):

    monotonic writes      a session's writes are ordered as it issued them      defines the version order
    writes follow reads   a write follows the versions that its session read    defines the version order
    read your writes      no read is older than the session's own writes        lost-own-write
    monotonic reads       no read is older than the session's earlier reads     went-back

Clients cannot see the version order, so only what the history proves counts: the transitive closure of the first two
guarantees, with the initial value first. Unrelated writes stay unordered, so reading v1, v2, v1 is allowed, as in a
store that keeps siblings. A violation of the first two guarantees shows up as a read that went back.

Together the four amount to causal consistency of each key alone (Brzezinski, Sobaniec and Wawrzyniak, From session
causality to causal consistency, PDP 2004), so they are checked with one causal order per key. Unlike causal
consistency, they allow a leak: an effect on one key seen without its cause on another.

Complexity: O(operations x sessions).
"""

from __future__ import annotations

from typing import Any

from capgame.checkers.anomaly import Anomaly
from capgame.checkers.budget import CheckBudget
from capgame.checkers.history.operation import Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.messages import phrases
from capgame.checkers.registers.causal import CausalChecker, build_causal_result, collect_causal_anomalies
from capgame.checkers.registers.causal_order import CausalOrder
from capgame.checkers.registers.causal_replay import CausalReplay
from capgame.checkers.verdict import CheckResult
from capgame.values.sequential import INITIAL_VALUE, WRITE


class RegisterSessionChecker(CausalChecker):
    """An online checker that blames reads which violate read-your-writes or monotonic reads."""

    def __init__(self, context: phrases.NodeContext = phrases.no_context, initial: Any = INITIAL_VALUE) -> None:
        super().__init__(context, initial)
        self._orders: dict[str, CausalOrder] = {}

    def _order(self, key: str) -> CausalOrder:
        """Return the key's own causal order."""
        order = self._orders.get(key)
        if order is None:
            order = self._orders[key] = CausalOrder(self._initial)
        return order


def check_sessions(
    recorded: RecordedHistory, budget: CheckBudget, context: phrases.NodeContext = phrases.no_context
) -> CheckResult:
    """Check a recorded history key by key. Anomalies are sorted by time."""
    keys: dict[str, list[Operation]] = {}
    for op in recorded.operations:
        keys.setdefault(op.key, []).append(op)
    anomalies: list[Anomaly] = []
    reasons: list[str] = []
    decided: dict[str, None] = {}
    read_keys = {op.key for op in recorded.operations if op.f != WRITE}
    for key, operations in keys.items():
        if key not in read_keys:
            decided[key] = None
            continue
        key_anomalies, why = collect_causal_anomalies(CausalReplay(operations, recorded.initial), budget, context)
        anomalies.extend(key_anomalies)
        if why:
            reasons.append(f"{key}: {why}" if key else why)
        else:
            decided[key] = None
    anomalies.sort(key=lambda anomaly: anomaly.at)
    return build_causal_result(anomalies, "; ".join(reasons), decided, [key for key in keys if key not in decided])
