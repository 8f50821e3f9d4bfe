"""Makes the user's own strategies available to levels and replays."""

from __future__ import annotations

import os

from capgame.api.argument_types import require_type
from capgame.strategies import user_strategies
from capgame.strategies.strategy import Strategy


def register[S: Strategy](strategy: type[S]) -> type[S]:
    """Let levels name a class by its `id`, and return the class, so that this also works as a decorator."""
    user_strategies.register_strategy(strategy)
    return strategy


def load_strategies(path: str | os.PathLike[str]) -> tuple[str, ...]:
    """Execute a Python file as `--load` does, and return the names of its strategies. Raises BadInput."""
    require_type(path, str | os.PathLike, "path", '"mine.py"')
    return user_strategies.load_strategies(os.fspath(path))
