"""A slice of a history as plain data, ready to be drawn as bars on a time axis.

Each process has a lane. A bar spans an operation's invocation and completion, and is open-ended if the outcome is
unknown. `at` and `ended` are microseconds, or event indexes if the history has no times. Times can tie, so only
`called` and `returned` define the order. Faults and moves are annotations, never evidence.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from enum import StrEnum

from capgame.checkers.history.operation import Completion, Operation
from capgame.checkers.messages.operations import operation_label, short_operation_label
from capgame.checkers.messages.phrases import session_name


class OperationStatus(StrEnum):
    """How an operation ended, as marked in a diagram."""

    OK = "ok"
    LATE = "late"  # only if the operation has a deadline
    REFUSED = "refused"
    UNKNOWN = "unknown"
    WRONG = "wrong"  # the blamed operation


@dataclass(frozen=True, slots=True)
class OperationBar:
    operation: int
    text: str  # "w k3=v57"
    short: str  # "w v57"
    node: str  # the node that answered, or "" if unknown
    fate: OperationStatus
    at: int
    ended: int | None
    called: int  # event index, like `returned`
    returned: int | None


@dataclass(frozen=True, slots=True)
class ProcessLane:
    """One process and its operations, in order."""

    name: str  # "eu3", "process 3"
    bars: tuple[OperationBar, ...]


@dataclass(frozen=True, slots=True)
class HistoryAnnotation:
    """A fault or operator move, with its start time and, if it has one, its end time."""

    text: str  # "cut n3 | n1 n2"
    at: int
    until: int | None = None
    kind: str = "fault"  # "fault" or "move"


@dataclass(frozen=True, slots=True)
class HistorySlice:
    """A part of a history."""

    lanes: tuple[ProcessLane, ...]
    # Events other than operations, such as faults, that overlap the slice.
    happenings: tuple[HistoryAnnotation, ...] = ()
    timed: bool = True  # False if the history has only an order of events, without times

    @property
    def bars(self) -> list[OperationBar]:
        return sorted((bar for lane in self.lanes for bar in lane.bars), key=lambda bar: bar.called)


def build_slice(
    operations: Sequence[Operation],
    named: Sequence[int],
    happenings: Iterable[HistoryAnnotation] = (),
    *,
    timed: bool = True,
    versions: bool = True,
) -> HistorySlice:
    """Build a slice with lanes in order of first invocation, and the annotations that overlap it.

    `named` holds an anomaly's operation ids, the blamed one first. `versions` shows values as register versions.
    """
    lanes: dict[int, list[Operation]] = {}
    for op in sorted(operations, key=lambda op: op.called):
        lanes.setdefault(op.process, []).append(op)
    drawn = tuple(
        ProcessLane(session_name(ops[0]), tuple(_make_bar(op, op.id in named[:1], versions) for op in ops))
        for ops in lanes.values()
    )
    begin = min((op.at for op in operations), default=0)
    end = max((op.at if op.ended is None else op.ended for op in operations), default=0)
    overlapping = tuple(
        annotation
        for annotation in happenings
        if annotation.at <= end and (annotation.at if annotation.until is None else annotation.until) >= begin
    )
    return HistorySlice(drawn, overlapping, timed)


def _make_bar(op: Operation, is_blamed: bool, versions: bool) -> OperationBar:
    ended, called, returned = _bar_extent(op)
    status = OperationStatus.WRONG if is_blamed else _status_of(op)
    labels = operation_label(op, versions), short_operation_label(op, versions)
    return OperationBar(op.id, *labels, op.node or "", status, op.at, ended, called, returned)


def _status_of(op: Operation) -> OperationStatus:
    if op.completion is Completion.OK and not op.no:
        return OperationStatus.LATE if op.deadline_us and not op.in_time else OperationStatus.OK
    if op.completion is Completion.FAIL and op.asked and not op.why:
        return OperationStatus.UNKNOWN  # a read that timed out: it failed, but no node refused it
    return OperationStatus.REFUSED if op.completion is Completion.FAIL or op.no else OperationStatus.UNKNOWN


def _bar_extent(op: Operation) -> tuple[int | None, int, int | None]:
    """Return the bar's end time, call index and return index. An unknown outcome has no end."""
    if op.completion is None or op.completion is Completion.INFO:
        return None, op.called, None
    return op.ended, op.called, op.returned
