"""Debts: what was left undone. No book is kept of them: they are found by looking at the cluster."""

from __future__ import annotations

from collections import Counter
from typing import NamedTuple

from capgame.game.service import Service
from capgame.strategies.quorum import Quorum
from capgame.words import say

MANY = 6  # hints, or missing keys: fewer are no debt
CLOCK, HINTS, EMPTY = "clock", "hints", "empty"


class Debt(NamedTuple):
    """Something is wrong at a node. `amount`: milliseconds that its clock is off, hints that wait for it, or keys
    that it lacks."""

    kind: str
    node: str
    amount: int

    @property
    def fix(self) -> str:
        """The move that pays it."""
        return f"{'clock' if self.kind == CLOCK else 'repair'} {self.node}"

    @property
    def told(self) -> str:
        if self.kind == CLOCK:
            return say("week.debt.clock", node=self.node, seconds=f"{self.amount / 1000:g}")
        if self.kind == HINTS:
            return say("week.debt.hints", node=self.node, count=self.amount)
        return say("week.debt.empty", node=self.node, count=self.amount)


def debts_of(profiles: Service) -> tuple[Debt, ...]:
    """At most one a node that `repair` pays, and one that `clock` does."""
    now, nodes = profiles.timeline.now, _replicas(profiles)
    hints = [errand for node in nodes.values() for errand in node.handoff.hints]
    owed, hinted = Counter(home for home, _ in hints), set(hints)  # only asked for membership
    keys = dict.fromkeys(key for node in nodes.values() for key in node.store.held())
    found = []
    for name, machine in profiles.cluster.machines.items():
        if off_us := machine.clock.wall - now:
            found.append(Debt(CLOCK, name, abs(off_us) // 1000))
        node = nodes.get(name)
        if node is None:
            continue
        held = set(node.store.held())  # only asked for membership
        lacks = sum(key not in held and (name, key) not in hinted and name in node.placement.homes(key) for key in keys)
        if lacks >= MANY:
            found.append(Debt(EMPTY, name, lacks))
        elif owed[name] >= MANY:
            found.append(Debt(HINTS, name, owed[name]))
    return tuple(found)


def keepers(profiles: Service, home: str) -> dict[str, int]:
    """How many hints each node that runs keeps for another."""
    return {name: sum(to == home for to, _ in node.handoff.hints) for name, node in _replicas(profiles).items()}


def _replicas(profiles: Service) -> dict[str, Quorum]:
    nodes = {name: machine.node for name, machine in profiles.cluster.machines.items()}
    return {name: node for name, node in nodes.items() if isinstance(node, Quorum)}
