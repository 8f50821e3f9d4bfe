"""View models of a sequence diagram: steps, lifelines and the messages between them; and of a message log."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from enum import Enum, auto

from capgame.values.keyword import Keyword
from capgame.values.units import SECOND_US


class StepKind(Keyword):
    FAULT = "fault"
    MOVE = "move"
    TAKES_OVER = "takes over"
    OK = "ok"
    MISSED = "missed"
    WRONG = "wrong"
    LOST = "lost"


@dataclass(frozen=True, slots=True)
class SequenceStep:
    """One event. `participants` are the names of the lifelines that it passed through, in order."""

    at_us: int
    kind: StepKind
    sentence: str
    participants: tuple[str, ...] = ()
    label: str = ""  # a short label: "w v163"
    move: str = ""  # the player's move that this step shows, if any


@dataclass(frozen=True, slots=True)
class SequenceHop:
    """A message between nodes. `step` is the index of the step that it belongs to."""

    step: int
    source: str
    target: str
    lost: bool


@dataclass(frozen=True, slots=True)
class Lifeline:
    """A node or a customer. `holds_write` says whether the node has the tracked write after each step."""

    name: str
    is_node: bool
    holds_write: tuple[bool, ...] = ()


@dataclass(frozen=True, slots=True)
class SequenceView:
    key: str
    steps: tuple[SequenceStep, ...]
    lifelines: tuple[Lifeline, ...]
    hops: tuple[SequenceHop, ...]
    # the indices of the steps at which the relevant fault began and ended
    fault_range: tuple[int, int | None] | None = None
    conclusion: str = ""


def format_step_times(steps: Sequence[SequenceStep]) -> list[str]:
    """Format each step's time in seconds, with just enough decimals to tell them apart: `12.41`, `12.43`."""
    exact = [f"{step.at_us // SECOND_US}.{step.at_us % SECOND_US:06d}" for step in steps]
    for cut in range(5, 0, -1):
        if len({text[:-cut] for text in exact}) == len(set(exact)):
            return [text[:-cut] for text in exact]
    return exact


class RowKind(Enum):
    MESSAGE = auto()
    LOST = auto()
    FAULT = auto()
    REPAIR = auto()
    MOVE = auto()
    WRONG = auto()


@dataclass(frozen=True, slots=True)
class MessageRow:
    """A message with its fields, at the time of sending. A row without a `source` is an event between messages."""

    at_us: int
    text: str
    kind: RowKind = RowKind.MESSAGE
    source: str = ""
    targets: tuple[str, ...] = ()
    label: str = ""  # the letter of its operation in the legend
    remarks: tuple[str, ...] = ()  # "retry", "lost"
    count: int = 1  # how often it was sent

    @property
    def remark(self) -> str:
        """The remarks as `[retry, lost]`; empty if there are none."""
        remarks = (*self.remarks, f"{self.count}x") if self.count > 1 else self.remarks
        return f"[{', '.join(remarks)}]" if remarks else ""


@dataclass(frozen=True, slots=True)
class MessageLog:
    columns: tuple[str, ...]  # the clients, then the nodes
    rows: tuple[MessageRow, ...]
    legend: tuple[tuple[str, str], ...] = ()  # the letter and the description of each operation

    def touching(self, column: str) -> MessageLog:
        """Return the log without the messages that the column neither sends nor receives."""
        rows = (row for row in self.rows if not row.source or column in (row.source, *row.targets))
        return replace(self, rows=tuple(rows))


def format_milliseconds(at_us: int) -> str:
    """Format an instant in seconds, to the millisecond: `12.410`."""
    return f"{at_us // SECOND_US}.{at_us % SECOND_US // 1000:03}"
