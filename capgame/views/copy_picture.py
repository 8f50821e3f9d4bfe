"""A picture of one copy, independent of the room that it gets.

The pictures of one instant have parts of the same sizes in the same order, and differ in their marks. So an update has
the same place on every replica.
"""

from __future__ import annotations

from enum import StrEnum
from typing import NamedTuple


class Mark(StrEnum):
    """What a cell stands for, from the most to the least important."""

    OVER = "over"  # beyond the limit; only in counts, since such a cell keeps its own mark
    LOST = "lost"
    RETURNED = "returned"  # an item whose removal was lost
    LEAKED = "leaked"
    DIVERGED = "diverged"  # only after the shift
    WAITING = "waiting"  # for a replay
    MISSING = "missing"
    OLDER = "older"  # another replica has a newer value, which is on its way or was never confirmed
    AHEAD = "ahead"  # held here, and missing elsewhere
    REPLAYED = "replayed"
    REFUNDED = "refunded"
    SHARED = "shared"
    AMOUNT = "amount"  # part of a value that doesn't tell which updates it has
    SHARE = "share"  # free, and only this replica may use it
    FREE = "free"
    ABSENT = "absent"  # not stored here


REMOVAL_SIGN = "−"  # before the name of an item, if the update removes it
HARM_MARKS = (Mark.OVER, Mark.LOST, Mark.RETURNED, Mark.LEAKED, Mark.WAITING)


class Scale(StrEnum):
    """How the parts fill a grid."""

    WHOLE = "whole"  # they stretch over it
    GROWING = "growing"  # a cell is a round number, which rises when they outgrow the grid
    RECENT = "recent"  # a cell each, and the first part gives up its oldest
    KEYS = "keys"  # each has a place of its own, as long as there are enough
    NAMED_KEYS = "named-keys"  # the same, but if not all names fit, those that differ come first


class Part(NamedTuple):
    mark: Mark
    size: int  # in seats, dollars, keys or updates
    names: tuple[str, ...] = ()  # of its first items
    group: int = 0  # equal for keys that are marked alike on every replica; 0 if they all agree
    is_over: bool = False


class Count(NamedTuple):
    mark: Mark
    number: int
    figure: str  # "$450"
    label: str  # "$450 behind"


class CopyPicture(NamedTuple):
    node: str
    values: tuple[str, ...]  # wordings of its value, longest first
    scale: Scale = Scale.GROWING
    parts: tuple[Part, ...] = ()
    beyond: tuple[Part, ...] | None = None  # the parts past the limit; None if there is no limit
    counts: tuple[Count, ...] = ()  # in the order of `Mark`
    large: str = ""  # a single key's number
    name: str = ""  # that key's, if the player chose it
    foreign_key: str = ""  # the key that the player chose, if it belongs on other nodes
    serves_stale: bool = False  # reads get this outdated copy, and the level allows that
    lacks: int | None = None  # acknowledged writes that another copy has, however recent; None if they aren't counted

    def number(self, mark: Mark) -> int:
        return next((count.number for count in self.counts if count.mark is mark), 0)

    def differs_from(self, other: CopyPicture) -> bool:
        """Return whether one of the two has updates that the other lacks."""
        pairs = zip((*self.parts, *(self.beyond or ())), (*other.parts, *(other.beyond or ())), strict=False)
        return any({a.mark, b.mark} in _DIFFERENCES for a, b in pairs if a.mark is not b.mark)


_DIFFERENCES = ({Mark.AHEAD, Mark.MISSING}, {Mark.OLDER, Mark.MISSING}, {Mark.AMOUNT, Mark.FREE})


class CustomerView(NamedTuple):
    """One real request that came to harm."""

    operation: int
    group: str
    texts: tuple[str, ...]  # longest first: "a fan: paid, no seat"
    is_wrong: bool  # otherwise it was not served
