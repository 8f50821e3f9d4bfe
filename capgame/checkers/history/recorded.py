"""A finished history, from a file or from a run, in the form that the checkers take.

1. Operations are in invocation order. `called` and `returned` are indices into one total order of events.
2. Outcomes are already interpreted. `fail` did not happen, and constrains the state only if `no` is set. `info`, or no
   completion, may take effect at any later time or never.
3. If the source names no groups or nodes, `group` is "" and `process` alone identifies the session.
4. If the source has no times, `timed` is false, and `at` and `ended` are event indices too.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from capgame.checkers.history.operation import Operation
from capgame.checkers.history.skipped import SkippedInput


@dataclass(frozen=True, slots=True)
class HistoryMetadata:
    """The workload that produced a history. capgame's own files state it in their first line."""

    workload: str = ""  # "bank"
    parameters: Mapping[str, Any] = field(default_factory=dict)  # {"opening": 100}


@dataclass(frozen=True, slots=True)
class RecordedRemark:
    """A nemesis or player event. It appears in explanations but never affects a verdict."""

    at: int  # microseconds, or an event index
    kind: str  # "nemesis", "move"; Jepsen's :f
    text: str  # "begins cut n3 | n1 n2"


@dataclass(frozen=True, slots=True)
class RecordedHistory:
    """The operations to check, the keys' initial value, and whatever else a model needs."""

    operations: Sequence[Operation]
    initial: Any = 0  # of every key: 0 for Knossos and capgame, None (nil) for etcd, "" for strings
    parameters: Mapping[str, Any] = field(default_factory=dict)  # of the model: {"opening": 100}, {"seats": 40}
    source: str = ""  # the file's name in messages
    lines: Sequence[int] = ()  # the line of each invocation, indexed by operation id - 1
    timed: bool = True  # `at` and `ended` are microseconds
    workload: str = ""  # if the source states it
    remarks: Sequence[RecordedRemark] = ()  # in order; truncated in long files
    silent: int = 0  # the number of reads discarded because they returned nil
    notes: tuple[str, ...] = ()  # how ambiguities in the file were resolved
    final: frozenset[int] = frozenset()  # ids of the operations that the source marks as final
    skipped: tuple[SkippedInput, ...] = ()  # what the file has and `operations` lacks
    unused_options: tuple[str, ...] = ()  # a sentence for each option that had no effect on this file
    details: Mapping[int, Any] = field(default_factory=dict)  # by operation id; see `history/details.py`
    files: Sequence[str] = ()  # like `lines`, if the history was joined from several files
    copies: int = 0  # extra operations made by copying an update without a key to every key
    keys_apart: bool = False  # keys have a field of their own, and are never part of a value
    quiet_from: int = 0  # the first event after the last action of the nemesis
    guessed_initial: bool = False  # neither the source nor the user has stated `initial`
    guessed_values: bool = False  # nor whether the values contain keys

    @property
    def operations_read(self) -> int:
        """The number of the file's operations that are in this history."""
        return len(self.operations) - self.copies

    def where(self, identity: int) -> str:
        """Return the location of the operation with this id, such as "run.edn:12", or "" if it is not from a file."""
        if not 0 < identity <= len(self.lines):
            return ""
        return f"{self.files[identity - 1] if self.files else self.source}:{self.lines[identity - 1]}"
