"""The liveness check: once the faults are over, a healthy core of nodes must answer requests.

This follows TigerBeetle's simulator: first safety under faults, then liveness, with some nodes gone for good. What is
required depends only on the level, so any level can be checked.

1. Recovery starts when the last temporary fault has ended and the last move has taken effect.
2. A permanent crash or isolation (`n4 | *`) removes its nodes from the core. Nothing is required after any other
   permanent fault, or while a move such as a fence, freeze or route is still in force.
3. Nothing is required if the core is smaller than `Strategy.needs`. Wiped disks may not count yet. After a membership
   change all nodes must be healthy, and the wiped disks fewer than half of the smallest membership.
4. A strategy that `regroups` drops unreachable members, so the rest may hold the only copies. It must have had time to
   recover fully before any node leaves for good.
5. After `Strategy.recovers_us`, each client group next to the core must get 90% of its reads and 90% of its updates
   answered. For a strategy that `divides` a stock the figure is 50%, since a node whose share is used up may refuse. A
   definite rejection counts as an answer. Only requests sent to the core count, because refused clients retry the same
   node and a whole region can be stuck on an isolated one.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from capgame.checkers.history.operation import Completion, Operation
from capgame.game.config import RunConfig
from capgame.game.settling import MAX_SETTLE_S
from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.sim.moves import Move
from capgame.sim.nemesis.faults import Fault
from capgame.sim.workers import LOCK_TIMEOUT_REASON
from capgame.tools.soak.case import case_moves
from capgame.tools.soak.claims import strategy_nodes, wiped_disks
from capgame.values.sequential import CAS, READ_OPERATIONS
from capgame.values.units import SECOND_US, format_seconds

STUCK = "stuck"  # the kind of a liveness violation


MIN_OPERATIONS = 8  # reads or updates; fewer could all fail by chance
REQUIRED_PERCENT, ESCROW_REQUIRED_PERCENT = 90, 50  # of operations that must be answered
MIN_WINDOW_US = 5 * SECOND_US  # a shorter window proves nothing


@dataclass(frozen=True, slots=True)
class RecoveryWindow:
    """The `core` is healthy from `healed_at`, and must answer from `required_from` (both in microseconds)."""

    healed_at: int
    required_from: int
    core: tuple[str, ...]


def recovery_window(config: RunConfig) -> RecoveryWindow | None:
    """Return when and from which nodes answers are required, or None if liveness is not required."""
    level, moves = config.level, case_moves(config.level)
    core = _healthy_nodes(level)
    if core is None or _moves_still_restrict(moves):
        return None
    nodes = strategy_nodes(level)
    wiped = len(wiped_disks(level, moves)) if config.strategy.rejoins else 0
    if wiped and 2 * wiped >= _min_membership(len(nodes), moves):
        return None
    needs = config.strategy.needs(config.knobs, len(nodes)) + wiped
    if any(move.row.appoints for move in moves):
        needs = max(needs, len(nodes))
    departures_us = [fault.at for fault in level.faults if fault.is_permanent]
    temporary_end_us = max(
        [0, *(_fault_end(fault) for fault in level.faults if fault.for_us is not None), *map(_move_end, moves)]
    )
    recovers_us = config.strategy.recovers_us(config.knobs)
    if config.strategy.regroups and departures_us and min(departures_us) < temporary_end_us + recovers_us:
        return None
    healed_at = max([temporary_end_us, *map(_fault_end, level.faults)])
    required_from = healed_at + recovers_us
    if len(core) < needs or required_from + MIN_WINDOW_US > level.duration_us - max(level.timeout_us.values()):
        return None
    return RecoveryWindow(healed_at, required_from, core)


def must_answer_final_reads(config: RunConfig) -> bool:
    """Return whether healing every fault is enough for the cluster to recover, and the final reads wait for that."""
    moves = case_moves(config.level)
    if _moves_still_restrict(moves) or any(move.row.appoints for move in moves) or wiped_disks(config.level, moves):
        return False
    return config.strategy.recovers_us(config.knobs) <= MAX_SETTLE_S * SECOND_US


def find_liveness_failure(config: RunConfig, recovery: RecoveryWindow, operations: Sequence[Operation]) -> str:
    """Describe the first client group that got too few answers from the core, or return ""."""
    level = config.level
    last_send_us = level.duration_us - max(level.timeout_us.values())
    required_percent = ESCROW_REQUIRED_PERCENT if config.strategy.divides else REQUIRED_PERCENT
    sent_to_core = [
        op
        for op in operations
        if recovery.required_from <= op.at <= last_send_us and op.f != CAS and op.asked in recovery.core
    ]
    for region in level.cluster.regions:
        if not {*region.nodes} & {*recovery.core}:
            continue
        from_region = [op for op in sent_to_core if op.group == region.name]
        for reads in (True, False):
            sample = [op for op in from_region if (op.f in READ_OPERATIONS) == reads]
            answered = sum(_was_answered(op, level.duration_us) for op in sample)
            if len(sample) >= MIN_OPERATIONS and 100 * answered < required_percent * len(sample):
                return _starvation_message(
                    recovery, region.name, len(sample), "questions" if reads else "updates", answered
                )
    return ""


def _min_membership(count: int, moves: Sequence[Move]) -> int:
    """Return the smallest membership that the cluster had, given that it started with `count` nodes."""
    return min([count, *(len(move.args) for move in moves if move.row.sets_members)])


def _starvation_message(recovery: RecoveryWindow, group: str, count: int, kind: str, answered: int) -> str:
    required_from, core = format_seconds(recovery.required_from), ", ".join(recovery.core)
    healed = format_seconds(recovery.healed_at)
    return tr(
        f"soak.starved-{kind}",
        group=group,
        count=count,
        core=core,
        since=required_from,
        answered=answered,
        healed=healed,
    )


def _was_answered(op: Operation, until_us: int) -> bool:
    lock_timed_out = op.why == LOCK_TIMEOUT_REASON  # contention for the lock is not the cluster's fault
    return (op.completion is Completion.OK or lock_timed_out) and op.ended is not None and op.ended <= until_us


def _healthy_nodes(level: Level) -> tuple[str, ...] | None:
    """Return the nodes that are healthy at the end, or None if a permanent fault makes that unclear."""
    gone: set[str] = set()
    for fault in level.faults:
        if not fault.is_permanent:
            continue
        nodes = fault.removed_names
        if not nodes or not {*nodes} <= {*strategy_nodes(level)}:
            return None
        gone |= {*nodes}
    return tuple(node for node in strategy_nodes(level) if node not in gone)


def _fault_end(fault: Fault) -> int:
    return fault.at + (fault.for_us or 0)


def _move_end(move: Move) -> int:
    assert move.at is not None, "a case's moves are timed"
    return move.at + move.row.takes_us


def _moves_still_restrict(moves: Sequence[Move]) -> bool:
    """Return whether a move that keeps clients away is still in force at the end."""
    last = {(move.row.origin.name, move.args[0]): move for move in moves}
    return any((verb := move.row).sets or (verb.resets and not verb.is_reset(move.args)) for move in last.values())
