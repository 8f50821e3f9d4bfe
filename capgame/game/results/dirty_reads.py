"""Finds the charges that correct reads got for contradicting a read of an update that was never confirmed.

The online checker blames the answer that makes the history impossible, which is the later one. Like
`checkers/explanation/culprit.py`, this checks the history again without the earlier read. It changes no charge.

1. A read is dirty if it shows an unconfirmed update that no replica has at the end.
2. An unconfirmed update that lasts may only have lost its reply, and then the later read is simply stale. A read of it
   is dirty only if that node can show uncommitted updates, and no later update had been confirmed. Without a leader
   that proves nothing, so then, as in `capgame check`, more answers must contradict the update than had shown it.
3. A charged read is correct if the key's history without the dirty reads allows it, even under linearizability.
"""

from __future__ import annotations

from bisect import bisect_right
from collections import Counter
from collections.abc import Container, Iterator, Mapping, Sequence
from copy import copy

from capgame.checkers.anomaly import Anomaly, AnomalyKind
from capgame.checkers.budget import unlimited_budget
from capgame.checkers.events import NEVER, group_by_key, had_no_effect, iter_events, took_effect
from capgame.checkers.history.operation import FAIL, OK, Operation
from capgame.checkers.online import replay_anomalies
from capgame.errors import Undecided
from capgame.game.replica_reports import ReplicaProbe
from capgame.game.results.schema import DirtyRead
from capgame.game.service import Service
from capgame.sim.workloads.copies.reader import PictureKind
from capgame.strategies.mechanisms import OLD_ANSWERS
from capgame.values.sequential import CAS, READ_OPERATIONS, State

BACKWARD_READS = (AnomalyKind.NEW_OLD_INVERSION, AnomalyKind.WENT_BACK)

UpdateByRead = dict[int, Operation]  # by the id of a dirty read: the update that it shows


def find_dirty_reads(service: Service) -> dict[Anomaly, DirtyRead]:
    """Return the dirty read behind each charged anomaly that has one."""
    judge, reader = service.judge, service.workload.reader
    # Only the checker of sets calls an answer stale on the evidence of an earlier read alone.
    kinds = OLD_ANSWERS if reader.picture is PictureKind.ITEMS else BACKWARD_READS
    proofs = [charge.anomaly.operations for charge in judge.charges if charge.anomaly.kind in kinds]
    evidence = (judge.history.operations[number - 1] for proof in proofs for number in proof[1:])
    keys = {op.key for op in evidence if op.f in READ_OPERATIONS}  # membership tests only
    found: dict[Anomaly, DirtyRead] = {}
    if keys:
        for key, operations in group_by_key(op for op in judge.history.operations if op.key in keys).items():
            if any(map(_is_unconfirmed, operations)):
                found |= _KeyHistory(service, key, operations).explain()
    return found


class _KeyHistory:
    """One key's operations, and what became of its unconfirmed updates."""

    def __init__(self, service: Service, key: str, operations: Sequence[Operation]) -> None:
        self._service, self._key, self._operations = service, key, operations
        self._reader, self._probe = service.workload.reader, ReplicaProbe(service)
        self._history = service.judge.history.operations
        self._updates = [op for op in self._operations if op.f not in READ_OPERATIONS]
        unconfirmed = [op for op in self._updates if _is_unconfirmed(op)]
        self._lost = self._find_lost(unconfirmed)  # membership tests only
        may_linger = self._probe.inspector.may_show_uncommitted(is_leader=False)
        self._suspects = [op for op in unconfirmed if may_linger or op.id in self._lost]
        self._committed_by = self._commit_bounds()

    def explain(self) -> dict[Anomaly, DirtyRead]:
        if not self._suspects:
            return {}
        shown = dict(self._dirty_sums() if self._reader.is_sum else self._dirty_values())
        causes = dict(self._contradictions(shown))
        if not self._service.cluster.takeovers:
            blamed = self._lost | _outvoted_updates(causes, shown)
            causes = {anomaly: dirty for anomaly, dirty in causes.items() if dirty.update.id in blamed}
        still_wrong = self._wrong_without(shown) if causes else set()
        return {anomaly: dirty for anomaly, dirty in causes.items() if anomaly.operations[0] not in still_wrong}

    def _contradictions(self, shown: UpdateByRead) -> Iterator[tuple[Anomaly, DirtyRead]]:
        """Pair each anomaly with the dirty read in its proof, or else with the same session's last one."""
        by_session: dict[int, list[int]] = {}
        for number in sorted(shown):
            by_session.setdefault(self._history[number - 1].process, []).append(number)
        for anomaly in (charge.anomaly for charge in self._service.judge.standing_charges):
            charged = self._history[anomaly.operations[0] - 1]
            if anomaly.kind not in OLD_ANSWERS or charged.key != self._key or charged.id in shown:
                continue
            reads = [number for number in anomaly.operations if number in shown]
            reads = reads or [number for number in by_session.get(charged.process, ()) if number < charged.id]
            if reads:
                yield anomaly, DirtyRead(self._history[reads[-1] - 1], shown[reads[-1]])

    def _wrong_without(self, dirty: Container[int]) -> set[int]:
        checker = copy(self._service.workload).online_checker("linearizable")  # a workload remembers its last checker
        rest = (op for op in self._operations if op.id not in dirty)
        try:
            return {anomaly.operations[0] for anomaly in replay_anomalies(checker, rest, unlimited_budget())}
        except Undecided:  # a real server was sent the same write twice
            return {op.id for op in self._operations}

    def _dirty_values(self) -> Iterator[tuple[int, Operation]]:
        """Yield the id of each dirty read of a register or a set, with the latest update that it shows."""
        writers, removals = self._recognisable_suspects()
        for read in self._operations:
            if read.f not in READ_OPERATIONS or read.completion is not OK:
                continue
            elements = _elements(read.value)
            shown = [writers[element] for element in elements if element in writers]
            # The absence of an element shows a removal only if the element had been there.
            shown += [op for op, add in removals if (add.returned or NEVER) < read.called and op.value not in elements]
            if uncommitted := [update for update in shown if self._is_uncommitted(update, read)]:
                yield read.id, max(uncommitted, key=lambda update: update.id)

    def _recognisable_suspects(self) -> tuple[dict[State, Operation], list[tuple[Operation, Operation]]]:
        """Return the suspect updates that a read can reveal, because no confirmed update has the same effect.

        These are the writes and adds, by their element, and the removals, each with the confirmed add that it undoes.
        """
        confirmed = {(self._removes(op), _element(op)): op for op in self._updates if took_effect(op)}
        writers = {}
        removals = []
        for op in self._suspects:
            is_removal = self._removes(op)
            if (is_removal, _element(op)) in confirmed:
                continue
            if not is_removal:
                writers[_element(op)] = op
            elif add := confirmed.get((False, op.value)):
                removals.append((op, add))
        return writers, removals

    def _dirty_sums(self) -> Iterator[tuple[int, Operation]]:
        """Yield the id of each read of a counter that only uncommitted adds explain, with the likeliest of those."""
        highest = self._service.workload.sequential.initial
        for is_invocation, op in iter_events(self._operations if self._reader.only_grows else ()):
            if op.f not in READ_OPERATIONS:
                highest += _most_added(op) if is_invocation else 0
            elif not is_invocation and op.completion is OK and op.value is not None:
                adds = [add for add in self._suspects if self._is_uncommitted(add, op)]
                excess = op.value - (highest - sum(map(_most_added, adds)))
                if adds and excess > 0:
                    yield op.id, max(adds, key=lambda add: (add.value == excess, add.id))

    def _removes(self, update: Operation) -> bool:
        return self._reader.amount(update, self._key) < 0

    def _is_uncommitted(self, update: Operation, read: Operation) -> bool:
        """Return whether the update had been sent, but as far as is known not committed, when the read returned."""
        if not update.called < (read.returned or NEVER) < self._committed_by[update.id]:
            return False
        if update.id in self._lost:
            return True
        leaders = [leadership.node for leadership in self._service.cluster.takeovers if leadership.at <= read.at]
        return self._probe.inspector.may_show_uncommitted(is_leader=leaders[-1:] == [read.node])

    def _commit_bounds(self) -> dict[int, int]:
        """Return the event from which each update may have been committed. A leader commits in order, on all keys."""
        ordered = self._history if self._service.cluster.takeovers and self._suspects else []
        confirmed = [*(op.called for op in ordered if op.f not in READ_OPERATIONS and took_effect(op)), NEVER]
        return {
            update.id: NEVER if update.id in self._lost else confirmed[bisect_right(confirmed, update.called)]
            for update in self._suspects
        }

    def _find_lost(self, updates: Sequence[Operation]) -> set[int]:
        """Return the ids of the updates that no replica has, as the strategy's reports or the final values prove."""
        reports = [self._probe.applied(name, self._key) for name in self._probe.nodes]
        if reports and None not in reports:
            return {op.id for op in updates if not any(report and op.id in report for report in reports)}
        finals = [_elements(value) for value in self._service.judge.ledger.finals.get(self._key, {}).values()]
        if not finals or self._reader.is_sum:
            return set()
        # A value says nothing of an update that a later one may have replaced.
        last = self._updates[-1:] if self._reader.overwrites else {op.value: op for op in self._updates}.values()
        lacking = {op.id for op in last if all((_element(op) in final) == self._removes(op) for final in finals)}
        return {op.id for op in updates if op.id in lacking}


def _outvoted_updates(causes: Mapping[Anomaly, DirtyRead], shown: UpdateByRead) -> set[int]:
    """Return the ids of the updates that more answers contradicted than had shown them by the last such answer."""
    answers: dict[int, list[int]] = {}
    for anomaly, dirty in causes.items():
        answers.setdefault(dirty.update.id, []).append(anomaly.operations[0])
    last = {update_id: max(ids) for update_id, ids in answers.items()}
    reads = Counter(update.id for read_id, update in shown.items() if read_id < last.get(update.id, 0))
    return {update_id for update_id, ids in answers.items() if reads[update_id] < len(ids)}


def _is_unconfirmed(op: Operation) -> bool:
    return op.completion not in (OK, FAIL) and op.f not in READ_OPERATIONS


def _element(update: Operation) -> State:
    """Return the value that an update stores, or the element that it adds or removes."""
    return update.value[1] if update.f == CAS else update.value


def _elements(value: State) -> tuple[State, ...]:
    return value if isinstance(value, tuple) else (value,)


def _most_added(add: Operation) -> int:
    """Return the most that an add can have contributed. Each retry that is not marked as one may be applied too."""
    return 0 if had_no_effect(add) else int(add.value) * (1 + add.anew)
