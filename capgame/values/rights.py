"""The bounded counter: rights to a limited stock, divided so that replicas can spend theirs without coordination.

After O'Neil 1986 (The Escrow Transactional Method) and Balegas et al. 2015 (Extending Eventually Consistent Cloud
Databases for Enforcing Numeric Invariants).

Rules:
1. An actor's totals of rights granted and used only grow, and only that actor changes them. A grant to itself is new
   stock; a grant to another actor is a transfer. States join slot by slot, so a duplicated transfer counts once.
2. An actor holds its initial share plus what it received, minus what it gave away and used. As long as no actor uses
   more than it holds, the total stays non-negative, however stale the replicas are.
"""

from __future__ import annotations

from typing import NamedTuple

from capgame.values.vector import EMPTY_VECTOR, VersionVector, actor_count, join_vectors, total_count
from capgame.values.wire import wire

GrantRoute = tuple[str, str]  # (granting actor, receiving actor)
GrantTotals = tuple[tuple[GrantRoute, int], ...]


@wire("Rights", "granted used")
class EscrowRights(NamedTuple):
    """The cumulative grants and uses of all actors. `granted` is sorted by (from, to)."""

    granted: GrantTotals = ()
    used: VersionVector = EMPTY_VECTOR

    def held(self, actor: str, began: int) -> int:
        """Return the rights of `actor`, whose initial share was `began`. The result is negative if it has overspent."""
        received = sum([n for (_, to), n in self.granted if to == actor])
        given_away = sum([n for (source, to), n in self.granted if source == actor and to != actor])
        return began + received - given_away - actor_count(self.used, actor)

    def left(self, began: int) -> int:
        """Return the stock remaining across all actors, given the initial stock `began`."""
        return began + sum(n for (source, to), n in self.granted if source == to) - total_count(self.used)

    def totals(self) -> list[tuple[tuple[str, str], int]]:
        """Return the growing totals that make up `left`, each named by its actor and its sign."""
        added = [((actor, "+"), n) for (actor, to), n in self.granted if actor == to]
        return added + [((actor, "-"), n) for actor, n in self.used]

    def use(self, actor: str, n: int) -> EscrowRights:
        """Return the delta in which `actor` uses `n` rights."""
        return EscrowRights((), ((actor, actor_count(self.used, actor) + n),))

    def grant(self, actor: str, to: str, n: int) -> EscrowRights:
        """Return the delta in which `actor` transfers `n` rights to `to`, or adds new stock if `to` is itself."""
        previous_total = next((count for route, count in self.granted if route == (actor, to)), 0)
        return EscrowRights((((actor, to), previous_total + n),))

    def join(self, other: EscrowRights) -> EscrowRights:
        granted, used = _join_grants(self.granted, other.granted), join_vectors(self.used, other.used)
        return self if granted is self.granted and used is self.used else EscrowRights(granted, used)


def _join_grants(first: GrantTotals, second: GrantTotals) -> GrantTotals:
    if first == second or not second:
        return first
    granted = dict(first)
    newer = [(route, n) for route, n in second if n > granted.get(route, -1)]
    return tuple(sorted((granted | dict(newer)).items())) if newer else first


def apportion(stock: int, weights: dict[str, int]) -> dict[str, int]:
    """Split `stock` into integers in proportion to `weights`, by the largest remainder method."""
    total_weight = sum(weights.values())
    if not total_weight:
        return dict.fromkeys(weights, 0)
    shares = {name: stock * weight // total_weight for name, weight in weights.items()}
    # stable: ties keep their order.
    by_remainder = sorted(weights, key=lambda name: -(stock * weights[name] % total_weight))
    for name in by_remainder[: stock - sum(shares.values())]:
        shares[name] += 1
    return shares
