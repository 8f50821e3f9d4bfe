"""View models of a case."""

from __future__ import annotations

from dataclasses import dataclass

from capgame.game.headless import RunChoices
from capgame.views.replica_pair import Animation


@dataclass(frozen=True, slots=True)
class CaseSource:
    """The run that a case is taken from. `choices` is None for the player's own."""

    product: int  # an index into the run's services
    choices: RunChoices | None = None


@dataclass(frozen=True, slots=True)
class CaseOption:
    source: CaseSource
    title: str  # "With crdt"


@dataclass(frozen=True, slots=True)
class CaseStep:
    animation: Animation
    heading: str
    sentence: str
    action: str = ""  # the label of the key that leads here, if it is more than "Next"
