"""The chain's membership and order, and the ways in which it can change.

Rules:
1. Removing members keeps the order of the rest, all of which have every committed entry. A new member joins as the
   tail.
2. A new member may lack entries committed while it was joining. It is `fresh` until it reports that it has caught up,
   and a fresh member never becomes the head.
3. A wiped node starts a new incarnation. It cannot vote until a configuration agreed without it records that
   incarnation, and it is not a member until it has rejoined at the tail.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from itertools import pairwise
from typing import NamedTuple

from capgame.values.wire import wire

NodeNames = tuple[str, ...]

FORCED_EPOCH_GAP = 1_000  # leaves room for the epochs of nodes that have not heard of a forced chain


@wire("Configuration", "epoch chain wanted fresh lives order voters")
class ChainConfiguration(NamedTuple):
    """An epoch and its chain, head first.

    `wanted` lists the nodes that should be members when they can: all replicas, or those named by the operator's order
    number `order`. `voters` decide the next configuration; empty means all nodes.
    """

    epoch: int
    chain: NodeNames
    wanted: NodeNames
    fresh: NodeNames = ()
    incarnations: tuple[tuple[str, int], ...] = ()  # by wiped node; all others are in incarnation 0
    order: int = 0
    voters: NodeNames = ()

    def __str__(self) -> str:
        return f"{self.epoch}:{'-'.join(self.chain)}"

    @property
    def head(self) -> str:
        return self.chain[0]

    @property
    def tail(self) -> str:
        return self.chain[-1]

    def incarnation_of(self, name: str) -> int:
        """Return the incarnation in which the node is allowed to vote."""
        incarnations = self.incarnations
        return dict(incarnations).get(name, 0) if incarnations else 0

    def after(self, name: str) -> str | None:
        """Return the member's successor, or None for the tail."""
        index = self.chain.index(name) + 1
        return self.chain[index] if index < len(self.chain) else None

    def before(self, name: str) -> str | None:
        """Return the member's predecessor, or None for the head."""
        index = self.chain.index(name)
        return self.chain[index - 1] if index else None

    def with_chain(self, chain: NodeNames) -> ChainConfiguration:
        """Return a configuration with `chain` in the next epoch.

        Return this one unchanged if `chain` is the same, is empty, or has a fresh head.
        """
        if chain == self.chain or not chain or chain[0] in self.fresh:
            return self
        fresh = tuple(name for name in chain if name in self.fresh or name not in self.chain)
        return self._replace(epoch=self.epoch + 1, chain=chain, fresh=fresh)

    def forced(self, names: NodeNames, order: int) -> ChainConfiguration:
        """Return a configuration in which only `names` vote, and those of them that are members form the chain."""
        chain = tuple(name for name in names if name in self.chain)
        return self.with_chain(chain)._replace(
            epoch=self.epoch + FORCED_EPOCH_GAP, wanted=names, order=order, voters=names
        )

    def settled(self, caught_up: Collection[str]) -> ChainConfiguration:
        """Return a configuration in which the nodes in `caught_up` are no longer fresh."""
        fresh = tuple([name for name in self.fresh if name not in caught_up])
        return self._replace(fresh=fresh) if fresh != self.fresh else self

    def with_incarnations(self, incarnations: Mapping[str, int]) -> ChainConfiguration:
        """Return a configuration that records the new incarnations of non-members, so that they can vote again."""
        changed = {
            name: incarnation
            for name, incarnation in incarnations.items()
            if incarnation != self.incarnation_of(name) and name not in self.chain
        }
        if not changed:
            return self
        merged = dict(self.incarnations) | changed
        return self._replace(incarnations=tuple(sorted(merged.items())))


def remove_unreachable(chain: NodeNames, trouble: Mapping[str, Collection[str]]) -> NodeNames:
    """Remove members until all neighbours can communicate.

    `trouble` maps each reporting node to the nodes that it cannot communicate with. Of two disconnected neighbours, the
    one that more nodes report is removed. On a tie it is the one nearer the tail, which has no entries that the other
    lacks. The last member is never removed.
    """
    if not any(trouble.values()):
        return chain
    remaining = list(chain)
    while pair := next((pair for pair in pairwise(remaining) if _are_disconnected(*pair, trouble)), None):
        head_side, tail_side = (sum(name in missed for missed in trouble.values()) for name in pair)
        remaining.remove(pair[0] if head_side > tail_side else pair[1])
    return tuple(remaining)


def _are_disconnected(first: str, second: str, trouble: Mapping[str, Collection[str]]) -> bool:
    return second in trouble.get(first, ()) or first in trouble.get(second, ())
