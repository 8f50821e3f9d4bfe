"""The rows of the table of replicas, as the painters of its columns get them."""

from __future__ import annotations

from typing import NamedTuple

from capgame.views.store_picture import StorePicture


class TableRow(NamedTuple):
    store: StorePicture
    y: int
    is_tall: bool  # the screen row below it is free too
