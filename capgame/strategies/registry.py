"""The registry of strategies, by the names that levels and commands use."""

from __future__ import annotations

from collections.abc import Iterator, MutableMapping
from importlib import import_module
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from capgame.strategies.strategy import Strategy


BUILTIN_STRATEGIES = {  # name -> "module:class", relative to this package
    "raft": "raft:Raft",
    "majority": "majority:Majority",
    "primary-backup": "primary_backup:PrimaryBackup",
    "quorum": "quorum:Quorum",
    "crdt": "crdt:Crdt",
    "causal": "causal:Causal",
    "escrow": "escrow:Escrow",
    "chain": "chain:Chain",
}


class StrategyRegistry(MutableMapping[str, "type[Strategy]"]):
    """Strategy classes by name. Built-in ones are imported on first use, to keep start-up fast."""

    def __init__(self) -> None:
        self._strategies: dict[str, type[Strategy] | None] = dict.fromkeys(BUILTIN_STRATEGIES)
        self.revision = 0  # counts changes, which outdate parsed levels

    def __getitem__(self, name: str) -> type[Strategy]:
        strategy = self._strategies[name]
        if strategy is None:
            module, _, class_name = BUILTIN_STRATEGIES[name].partition(":")
            strategy = self._strategies[name] = getattr(import_module(f"capgame.strategies.{module}"), class_name)
        return strategy

    def __setitem__(self, name: str, strategy: type[Strategy]) -> None:
        self.revision += self._strategies.get(name) is not strategy
        self._strategies[name] = strategy

    def __delitem__(self, name: str) -> None:
        self.revision += 1
        del self._strategies[name]

    def __iter__(self) -> Iterator[str]:
        return iter(self._strategies)

    def __len__(self) -> int:
        return len(self._strategies)


STRATEGIES = StrategyRegistry()
