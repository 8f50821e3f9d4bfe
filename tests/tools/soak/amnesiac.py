"""A deliberately broken strategy whose replicas all lose the same writes, so comparing them reveals nothing."""

from __future__ import annotations

from typing import Any

from capgame.strategies.quorum import Quorum


class Amnesiac(Quorum):
    """Acknowledges every write but stores none, whether as coordinator or as replica."""

    def __init__(self, *args: Any) -> None:
        super().__init__(*args)
        self.store.take_write = self.store.learn = lambda *_: False
