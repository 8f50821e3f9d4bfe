"""Debts: repairs left undone. They are not recorded anywhere, but found by inspecting the cluster."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection
from typing import NamedTuple

from capgame.game.service import Service
from capgame.i18n import tr
from capgame.strategies.quorum import Quorum

MIN_DEBT_AMOUNT = 6  # fewer hints or stale keys than this are not a debt
CLOCK_DEBT = "clock"
HINTS_DEBT = "hints"
BEHIND_DEBT = "behind"


class Debt(NamedTuple):
    """A problem at one node. `amount` is its clock error in milliseconds, the hints held for it, or its stale keys."""

    kind: str
    node: str
    amount: int

    @property
    def fix(self) -> str:
        """The move that pays the debt."""
        return f"{'clock' if self.kind == CLOCK_DEBT else 'repair'} {self.node}"

    @property
    def description(self) -> str:
        """The debt as a sentence."""
        if self.kind == CLOCK_DEBT:
            return tr("week.debt.clock", node=self.node, seconds=f"{self.amount / 1000:g}")
        if self.kind == HINTS_DEBT:
            return tr("week.debt.hints", node=self.node, count=self.amount)
        return tr("week.debt.behind", node=self.node, count=self.amount)


def find_debts(profiles: Service) -> tuple[Debt, ...]:
    """Return the cluster's debts: per node, at most one for `repair` to pay and one for `clock`."""
    now = profiles.timeline.now
    nodes = _running_replicas(profiles)
    owed = Counter(home for node in nodes.values() for home, _ in node.handoff.hints)
    behind: Counter[str] = Counter()
    for key in dict.fromkeys(key for node in nodes.values() for key in node.store.held()):
        any_replica = next(iter(nodes.values()))
        cells = {name: nodes[name].store.cell(key) for name in any_replica.placement.homes(key) if name in nodes}
        newest = any_replica.store.merge(cells.values()).versions if cells else ()
        behind.update(name for name, cell in cells.items() if cell.versions != newest)
    debts = []
    for name, machine in profiles.cluster.machines.items():
        if off_us := machine.clock.wall - now:
            debts.append(Debt(CLOCK_DEBT, name, abs(off_us) // 1000))
        if owed[name] >= MIN_DEBT_AMOUNT:
            debts.append(Debt(HINTS_DEBT, name, owed[name]))
        elif behind[name] >= MIN_DEBT_AMOUNT:
            debts.append(Debt(BEHIND_DEBT, name, behind[name]))
    return tuple(debts)


def count_hints_by_holder(profiles: Service, home: str) -> dict[str, int]:
    """Return how many hints each running node holds for `home`."""
    return {name: sum(to == home for to, _ in node.handoff.hints) for name, node in _running_replicas(profiles).items()}


def queue_hints(profiles: Service, homes: Collection[str]) -> None:
    """Queue every hint for these nodes. `repair` would queue one node's hints and drop those already queued."""
    for node in _running_replicas(profiles).values():
        node.handoff.waiting = [hint for hint in node.handoff.hints if hint[0] in homes]


def _running_replicas(profiles: Service) -> dict[str, Quorum]:
    nodes = {name: machine.node for name, machine in profiles.cluster.machines.items()}
    return {name: node for name, node in nodes.items() if isinstance(node, Quorum)}
