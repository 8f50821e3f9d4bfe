"""One step of the tutorial, as its screen shows it."""

from __future__ import annotations

from dataclasses import dataclass
from typing import NamedTuple

from capgame.views.replica_pair import Animation


class TutorialAction(NamedTuple):
    key: str
    label: str
    offer: str = ""  # the offer that this action selects, if any
    setback: TutorialStep | None = None  # shown instead of the next step, if the action fails the step's task


class RunMeters(NamedTuple):
    """What a run would put on a level's two meters."""

    heading: str
    requests: int
    failed: int
    wrong: int


@dataclass(frozen=True, slots=True)
class TutorialStep:
    """The animation plays first; then the sentence and the actions appear. Meters then replace it."""

    animation: Animation
    sentence: str
    actions: tuple[TutorialAction, ...]
    heading: str = ""
    meters: tuple[RunMeters, ...] = ()
