"""The types of the pytest fixtures, for annotating tests. Importing them does not import pytest."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Protocol

from capgame.api.durations import TimeSpan
from capgame.api.faults import FaultSource
from capgame.api.game import Game
from capgame.api.levels import LevelSource
from capgame.api.policy import PolicySource
from capgame.api.result import Result
from capgame.api.runs import Knobs
from capgame.strategies.strategy import Strategy


class RunFixture(Protocol):
    """The type of `capgame_run`, which has the arguments of `capgame.run`."""

    def __call__(
        self,
        level: LevelSource,
        *,
        strategy: str | type[Strategy] | None = "",
        knobs: Knobs | None = None,
        seed: str | None = "",
        moves: Sequence[str] | None = (),
        faults: Sequence[FaultSource] | None = (),
        policy: PolicySource | None = None,
        until: TimeSpan | None = None,
        backend: str | None = None,
        play: str | None = None,
        cause: str | None = None,
    ) -> Result: ...


class StartFixture(Protocol):
    """The type of `capgame_start`, which has the arguments of `capgame.start`."""

    def __call__(
        self,
        level: LevelSource,
        *,
        strategy: str | type[Strategy] | None = "",
        knobs: Knobs | None = None,
        seed: str | None = "",
        moves: Sequence[str] | None = (),
        faults: Sequence[FaultSource] | None = (),
        play: str | None = None,
        cause: str | None = None,
    ) -> Game: ...
