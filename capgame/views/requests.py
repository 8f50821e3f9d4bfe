"""What the playground adds to a shift's view."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import NamedTuple

from capgame.i18n import punctuate, tr
from capgame.strategies.knob import FailureMode
from capgame.strategies.progress import Tally, Timer
from capgame.values.units import format_ms

WRITE_KEY, OTHER_UPDATE_KEY, READ_KEY = "w", "k", "r"
TRY_KEY = "e"
MESSAGE_KEY = "m"


class Button(NamedTuple):
    key: str
    operation: str
    label: str


class Answer(NamedTuple):
    text: str  # "ok", "7", "refused"; empty while the client waits
    harm: FailureMode = FailureMode.NONE
    verdict: str = ""  # what is wrong with it: "stale"
    took_us: int | None = None  # None unless it was served

    @property
    def marked(self) -> str:
        """`7 ✕ stale`, which needs no colour."""
        return f"{self.text} ✕ {self.verdict}" if self.verdict else self.text

    @property
    def wordings(self) -> tuple[str, ...]:
        """`ok, 84 ms`, and then without the time."""
        timed = () if self.took_us is None else (punctuate("{}, {}", self.marked, format_ms(self.took_us)),)
        return *timed, self.marked


class NodeActivity(NamedTuple):
    request: str = ""  # the last one that was sent to this node: "write 7"
    answer: Answer = Answer("")
    is_recent: bool = False  # it was answered since the last step or, with traffic, a moment ago
    tally: Tally | None = None
    timer: Timer | None = None
    quorums: str = ""  # "W", "R" or "WR": it answered the last write, the read after that, or both
    takes_requests: bool = True
    vote: str = ""  # "voted n5", or "no: n5 behind"
    found: str = ""  # the values that a read chose from, if there were several: "1|2"

    @property
    def wordings(self) -> tuple[str, ...]:
        """The request with its answer, longest first."""
        if not self.answer.text:
            return (f"{self.request} …",)
        answers = self.answer.wordings
        if self.found:
            choice = tr("stores.found", values=self.found)
            answers = tuple(punctuate("{} ({})", text, choice) for text in answers)
        wordings = (*(f"{self.request} → {text}" for text in answers), *answers, *self.answer.wordings)
        return tuple(dict.fromkeys(wordings))


class LabelledMessage(NamedTuple):
    source: str
    target: str
    label: str
    progress: float
    lost: bool
    held: bool = False
    name: str = ""  # for clicks


class StripCell(NamedTuple):
    position: int  # among all steps and moves
    label: str
    answer: Answer | None  # None unless it is a request
    is_taken: bool
    races: bool  # it comes an instant after the one before


@dataclass(frozen=True, slots=True)
class StripView:
    cells: tuple[StripCell, ...]  # those around `current`
    count: int
    current: int  # the position of the selected step, or else of the latest
    is_selected: bool


@dataclass(frozen=True, slots=True)
class RequestsView:
    buttons: tuple[Button, ...]
    target: str  # the node that the buttons' keys apply to
    nodes: Mapping[str, NodeActivity]
    caption: str = ""  # of the newest message in flight or, with traffic, of a recent answer
    # Only without traffic:
    is_experiment: bool = False
    strip: StripView | None = None
    follower: str = ""  # the client who asks at every node, if there is one
    is_held: bool = False  # the next step will come an instant after the last
    messages: tuple[LabelledMessage, ...] = ()
    next_step: str = ""  # the label of the level's next step, if it has one
