"""A picture of what one node's protocol stores, independent of the room that it gets."""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple


class EntryView(NamedTuple):
    term: int
    text: str  # "x=7"


class LogView(NamedTuple):
    indexes: tuple[int, ...]  # those worth drawing, the most important first; the same on every node
    entries: Mapping[int, EntryView]  # at those indexes
    discarded: Mapping[int, EntryView]
    last: int
    committed: int | None
    captions: tuple[str, ...]  # wordings of what the commit point means, longest first
    term: int | None = None  # on the disk of a node that is down


class StoreLine(NamedTuple):
    texts: tuple[str, ...]  # longest first
    is_unsettled: bool = False  # a hint, a sibling or a waiting update


class StorePicture(NamedTuple):
    log: LogView | None = None
    lines: tuple[StoreLine, ...] = ()  # the most important first
    is_disk: bool = False  # the node is down, and this is what its disk holds
