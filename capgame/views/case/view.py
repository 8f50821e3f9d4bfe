"""View models of a case."""

from __future__ import annotations

from dataclasses import dataclass

from capgame.analyses.account.items import Item
from capgame.checkers.anomaly import Anomaly
from capgame.game.headless import RunChoices
from capgame.views.replica_pair import Animation


@dataclass(frozen=True, slots=True)
class Rival:
    """Another run of the player's night."""

    product: int  # an index into the run's services
    choices: RunChoices


# What a case is an example of: an item or one anomaly of the player's run, or a rival's main item.
CaseSource = Item | Anomaly | Rival


@dataclass(frozen=True, slots=True)
class CaseOption:
    source: CaseSource
    title: str  # "89 lost seats", "If you had chosen crdt"


@dataclass(frozen=True, slots=True)
class CaseStep:
    animation: Animation
    heading: str
    sentence: str
    action: str = ""  # the label of the key that leads here, if it is more than "Next"


def is_costly(item: Item) -> bool:
    return bool(item.cost or item.broken_contracts)
