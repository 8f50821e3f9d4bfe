"""Modules that other people's strategies import by an earlier name: each is found where its content is now.

`capgame.sim`, `capgame.strategies` and `capgame.values` are for everybody who writes a strategy, so what could ever be
imported from there still can be. Nothing of capgame's own goes through here.
"""

from __future__ import annotations

import sys
from collections.abc import Sequence
from importlib import import_module
from importlib.machinery import ModuleSpec
from types import ModuleType
from typing import Any, cast

# Where it is now, and what of it has had a module of its own in the same folder.
_NOW = {
    "sim.clients": "group timeouts",
    "sim.cluster": "auditor geography",
    "sim.hardware": "clock disk",
    "sim.machine": "capacity incarnation load",
    "sim.network": "stream",
    "sim.node": "alarm call handlers",
    "sim.stepped": "run",
    "sim.timeline": "streams trace",
    "strategies.crdt": "crdt_types",
    "strategies.strategy": "good_day locking resource",
    "strategies.causal.__init__": "causal sessions",
    "strategies.causal.store": "clocks dependencies knobs messages placement replication server",
    "strategies.chain.__init__": "admin chain forecast manager roles",
    "strategies.chain.membership": "detector knobs register",
    "strategies.chain.messages": "configuration",
    "strategies.chain.propagation": "extension log",
    "strategies.escrow": "escrow.cancellations escrow.escrow escrow.holdings escrow.knobs escrow.stocks",
    "strategies.gossip.__init__": "answers gossiper log messages states strategy",
    "strategies.majority": "majority.majority majority.messages majority.recovery",
    "strategies.primary_backup.__init__": "admin backup forecast replica witness",
    "strategies.primary_backup.failover": "directory product_directory",
    "strategies.primary_backup.primary": "fallback lease",
    "strategies.primary_backup.shipping": "copy log messages",
    "strategies.quorum.__init__": "admin anti_entropy forecast quorum",
    "strategies.quorum.coordinator": "placement polls replica",
    "strategies.quorum.knobs": "conflict",
    "strategies.quorum.store": "detector handoff messages",
    "strategies.raft.__init__": "admin forecast forwarding raft",
    "strategies.raft.leader": "authority progress reconfiguration replication",
    "strategies.raft.server": "candidate log membership",
    "values.lattices": "crdt rights vector",
    "values.quorum": "membership merkle ring",
    "values.sequential": "bank cart counter feed lock register tickets",
    "values.units": "paged seed seed_of_name",
    "values.version": "hybrid siblings",
}
ALIASES = {
    f"capgame.{now.rpartition('.')[0]}.{earlier}": f"capgame.{now.removesuffix('.__init__')}"
    for now, names in _NOW.items()
    for earlier in names.split()
}


# Names that were taken where the content of two modules came together.
_RENAMED = {
    "capgame.values.cart": {"ADD": "CART_ADD"},
    "capgame.values.counter": {"READ": "COUNTER_READ"},
    "capgame.values.feed": {"READ": "FEED_READ"},
    "capgame.values.hybrid": {"NEVER": "BEFORE_ALL"},
    "capgame.values.lock": {"ABSENT": "NOT_HELD"},
    "capgame.values.siblings": {"Version": "Sibling"},
}


class Finder:
    """Asked last, when nothing has that name any more."""

    @staticmethod
    def find_spec(name: str, _path: Sequence[str] | None, _target: ModuleType | None = None) -> ModuleSpec | None:
        return ModuleSpec(name, cast("Any", Alias())) if name in ALIASES else None


class Alias:
    """A module with everything that stands in another one. No `importlib.abc.Loader`: that is slow to import."""

    def create_module(self, spec: ModuleSpec) -> None:
        """Python's usual one."""

    def exec_module(self, module: ModuleType) -> None:
        now = vars(import_module(ALIASES[module.__name__]))
        vars(module).update({name: thing for name, thing in now.items() if not name.startswith("__")})
        for earlier, name in _RENAMED.get(module.__name__, {}).items():
            vars(module)[earlier] = now[name]


def install() -> None:
    """From now on those names can be imported."""
    if Finder not in sys.meta_path:
        sys.meta_path.append(Finder)
