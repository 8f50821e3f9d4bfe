"""Rare states that a run reached, each tied to a request, from which a debrief names a mechanism.

Nothing here may affect a run. It can therefore use knowledge that no single node has.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any


@dataclass(frozen=True, slots=True)
class Sighting:
    """`node` reached `state` over `key`. `identity` is that of the request concerned, or 0."""

    state: str
    at: int
    node: str
    key: str
    identity: int = 0
    details: Mapping[str, object] = field(default_factory=dict)  # parameters for the mechanism's sentence


@dataclass(slots=True)
class Evidence:
    """One cluster's sightings, and what its strategy remembers in order to notice them."""

    sightings: list[Sighting] = field(default_factory=list)
    latest_epoch: int = 0  # the highest in which any node has led or served
    acknowledged: dict[Any, Any] = field(default_factory=dict)  # about the writes that any node acknowledged
    returned: dict[str, Any] = field(default_factory=dict)  # by key: the newest version that any read returned

    def note(self, state: str, at: int, node: str, key: str, identity: int, details: Mapping[str, object]) -> None:
        self.sightings.append(Sighting(state, at, node, key, identity, details))

    def note_epoch(self, epoch: int) -> None:
        self.latest_epoch = max(self.latest_epoch, epoch)
