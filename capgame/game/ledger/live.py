"""The ledger during a shift.

An update is safe if the cluster would keep it, were the faults to end now. It is at risk if it is only on a replica
that would give way or that is down. It is waiting once the strategy has set it aside for a replay, and lost if no
replica has it. Without a report, a copy may simply be late, so nothing counts as lost before the final check.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence, Set
from dataclasses import dataclass
from types import MappingProxyType

from capgame.checkers.final_state import FinalState, FinalValues, is_disagreement
from capgame.checkers.registers.durability import uncovered_writes
from capgame.checkers.registers.feeds import feed_history_as_registers, final_feeds_as_registers
from capgame.checkers.sets.final_state import lost_adds, undone_removes
from capgame.game.ledger.entries import (
    NO_REPORT,
    LiveLedger,
    StrategyReport,
    UpdateState,
    acknowledged_updates,
    enter_updates,
)
from capgame.game.ledger.losses import is_missing_update
from capgame.game.ledger.seats import unseated_sales
from capgame.game.ledger.sums import net_imbalances, postings_by_key
from capgame.history.operation import Operation
from capgame.values.sequential import (
    CANCEL,
    CART_ADD,
    READ_OPERATIONS,
    REMOVE,
    RESERVE,
    Bank,
    Cart,
    Counter,
    Feed,
    SequentialSpec,
    Tickets,
)


@dataclass(frozen=True, slots=True)
class RunningReplicas:
    values: FinalValues
    # Each group of nodes whose merged copies may prevail: the newest leader, all of a CRDT's nodes, or any single one.
    contenders: Sequence[Sequence[str]]
    is_complete: bool  # whether an update that none of these copies has is nowhere else either


def live_ledger(
    spec: SequentialSpec,
    operations: Sequence[Operation],
    replicas: RunningReplicas,
    *,
    report: StrategyReport = NO_REPORT,
    refunds: Mapping[int, int] = MappingProxyType({}),
    counts_seats: bool = False,
) -> LiveLedger:
    updates = [op for op in operations if op.f not in READ_OPERATIONS]
    everywhere = FinalState(updates, replicas.values)
    harmed: dict[int, UpdateState] = {}
    for nodes in replicas.contenders:
        prevailing = _on_nodes(everywhere, nodes)
        harmed |= dict.fromkeys(_missing_updates(spec, prevailing, report), UpdateState.AT_RISK)
        if counts_seats and isinstance(spec, Tickets):
            harmed |= _overbooked(prevailing, spec.seats)
    if harmed and replicas.is_complete:
        harmed |= dict.fromkeys(_missing_updates(spec, everywhere, report), UpdateState.LOST)
    harmed |= {op_id: UpdateState.WAITING for op_id in report.discarded if op_id in harmed}
    states = enter_updates(acknowledged_updates(spec, updates), UpdateState.SAFE, harmed, report.replayed, refunds)
    known = report.applied if isinstance(spec, Bank | Counter) else replicas.values
    return LiveLedger(states, exact=all(known.get(key) for key in replicas.values))


def _on_nodes(state: FinalState, nodes: Sequence[str]) -> FinalState:
    values = {key: {node: copies[node] for node in nodes if node in copies} for key, copies in state.finals.items()}
    return state._replace(finals=values)


def _overbooked(state: FinalState, seats: int) -> dict[int, UpdateState]:
    """Tickets beyond the seats wait for a refund as far as one replica knows of them. The others are at risk."""
    states = {}
    for key, sales in unseated_sales(state, seats).items():
        known = max(map(len, state.finals[key].values())) - seats
        for index, sale in enumerate(sales):
            states[sale.id] = UpdateState.WAITING if index < known else UpdateState.AT_RISK
    return states


def _missing_updates(spec: SequentialSpec, state: FinalState, report: StrategyReport) -> list[int]:
    """Return the updates that none of these copies has, in no order. Some may be unacknowledged."""
    if not isinstance(spec, Bank | Counter):  # a new leader has entries in its log before they show in its values
        keys = {op.id: op.key for op in state.operations}
        missing = [op.id for op in _missing_values(spec, state)]
        return [op_id for op_id in missing if not any(op_id in ids for ids in _reports(keys[op_id], state, report))]
    missing = list(report.discarded)
    for key, postings in postings_by_key(spec, state.operations).items():
        updates = {op.id: op for op, _ in postings}
        if key in report.applied:
            missing += set(updates).difference(*_reports(key, state, report))
        elif key in state.finals:
            guesses = net_imbalances(spec, {key: postings}, state._replace(finals={key: state.finals[key]}))
            blamed = ((guess, updates[guess.operations[0]]) for guess in guesses if not is_disagreement(guess))
            missing += [op.id for guess, op in blamed if is_missing_update(guess, op)]
    return missing


def _reports(key: str, state: FinalState, report: StrategyReport) -> list[Set[int]]:
    return [ids for node, ids in report.applied.get(key, {}).items() if node in state.finals[key]]


def _missing_values(spec: SequentialSpec, state: FinalState) -> list[Operation]:
    if isinstance(spec, Cart | Tickets):
        add, remove = (CART_ADD, REMOVE) if isinstance(spec, Cart) else (RESERVE, CANCEL)
        return [*lost_adds(state, add, remove), *undone_removes(state, add, remove)]
    if isinstance(spec, Feed):
        state = FinalState(feed_history_as_registers(state.operations), final_feeds_as_registers(state.finals))
    return uncovered_writes(state)
