"""What one node's protocol stores: its row in the table of replicas, independent of the room that the table gets."""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple


class EntryView(NamedTuple):
    term: int
    command: str  # "x=7"; empty for a no-op, and wherever commands are not shown


class LogIndexes(NamedTuple):
    """The indexes that are worth drawing, each group with the most important first. All nodes share them."""

    essential: tuple[int, ...]  # where logs begin to differ, end, were overwritten, or are committed up to
    nearby: tuple[int, ...]


class LogView(NamedTuple):
    indexes: LogIndexes
    entries: Mapping[int, EntryView]  # at those indexes, unless they are compacted
    overwritten: Mapping[int, EntryView]  # what the node has just discarded, by index
    last: int
    committed: int | None  # None if the node keeps no commit index


class StoreCell(NamedTuple):
    texts: tuple[str, ...]  # longest first
    is_unsettled: bool = False  # it has a hint, siblings or a waiting update


class StorePicture(NamedTuple):
    term: int | str | None  # a text if it is no number, such as a ballot of a user's strategy
    log: LogView | None
    cells: Mapping[str, StoreCell]  # by key; all nodes have the same ones, the most important first
    notes: tuple[str, ...]  # wordings of a remark on the row, longest first
    is_disk: bool  # the node is down, and this is what its disk holds
