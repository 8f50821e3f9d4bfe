"""Why a node turns down another node's message."""

from __future__ import annotations

from typing import NamedTuple


class Rejection(NamedTuple):
    """A reason in the player's language. It is for display, and never part of a message."""

    label: str  # a word or two for the map: "n5 behind"
    why: str  # a clause that follows "n2 and n3 refused n5:"
