"""A picture of two replicas with a client under each, and its animation, for the tutorial and the debrief."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from enum import Enum

# Real time that one message takes on the screen.
CLIENT_HOP_US, LINK_HOP_US = 700_000, 1_500_000
LOST_AT_PROGRESS = 0.6  # a lost message reaches the cut after this share of its time, then stays there


class ExchangeOutcome(Enum):
    PENDING = "pending"
    CORRECT = "correct"
    WRONG = "wrong"
    REFUSED = "refused"


@dataclass(frozen=True, slots=True)
class Exchange:
    """A client's request to one replica, and its outcome."""

    client: str
    question: str
    outcome: ExchangeOutcome = ExchangeOutcome.PENDING
    answer: str = ""
    verdict: str = ""


@dataclass(frozen=True, slots=True)
class AnimatedMessage:
    """A message in flight; None stands for the client. A lost message is at the cut when `progress` is 1."""

    source: str | None
    target: str | None
    label: str
    outcome: ExchangeOutcome  # PENDING unless the message is a reply
    lost: bool
    progress: float = 0.0
    link: int = 0  # an index into the frame's links
    stops_at: float = 1.0  # less than 1 if it is still on its way when the animation ends


@dataclass(frozen=True, slots=True)
class ReplicaBox:
    """What one replica holds: a `number` in large digits with its `caption`, or else some `lines` of text."""

    title: str
    number: int | None = None
    currency: str = ""
    caption: str = ""
    lines: tuple[str, ...] = ()
    highlighted: bool = False  # the lines show the data that the story is about
    down: bool = False


@dataclass(frozen=True, slots=True)
class LinkState:
    label: str
    cut: bool


@dataclass(frozen=True, slots=True)
class PairFrame:
    replicas: Mapping[str, ReplicaBox]  # by node, left to right; a cluster of one node has only one
    links: tuple[LinkState, ...]  # two if different machines hold different parts of the data
    exchanges: Mapping[str, Exchange]  # by node
    message: AnimatedMessage | None = None


@dataclass(frozen=True, slots=True)
class Animation:
    """A sequence of frames with one message each, and the frame that stays on screen afterwards."""

    frames: Sequence[PairFrame]
    end: PairFrame

    @property
    def duration_us(self) -> int:
        return sum(map(_frame_duration_us, self.frames))

    def at(self, elapsed_us: int, *, reduced_motion: bool = False) -> PairFrame:
        """Return the frame after `elapsed_us` of real time. Reduced motion holds messages halfway or at the cut."""
        for frame in self.frames:
            assert frame.message is not None, "every animated frame has a message"
            if elapsed_us < _frame_duration_us(frame):
                progress = 0.5 if reduced_motion else elapsed_us / _frame_duration_us(frame)
                if frame.message.lost:
                    progress = 1.0 if reduced_motion else min(1.0, progress / LOST_AT_PROGRESS)
                return replace(frame, message=replace(frame.message, progress=progress * frame.message.stops_at))
            elapsed_us -= _frame_duration_us(frame)
        return self.end


def _frame_duration_us(frame: PairFrame) -> int:
    between_replicas = frame.message is not None and None not in (frame.message.source, frame.message.target)
    return LINK_HOP_US if between_replicas else CLIENT_HOP_US
