"""Majority quorums, and the sets of voters that they are drawn from."""

from __future__ import annotations

from collections.abc import Iterable
from typing import NamedTuple

from capgame.values.wire import wire


def majority(n: int) -> int:
    return n // 2 + 1


def majority_position(positions: Iterable[int]) -> int:
    """Return the highest position that a majority has reached, given each member's position.

    This is Raft's commit index before the current-term rule is applied (Ongaro & Ousterhout 2014, section 5.3).
    """
    ordered = sorted(positions)
    return ordered[(len(ordered) - 1) // 2]


@wire("Membership", "voters old origin")
class Membership(NamedTuple):
    """A set of voters. During a change, `old` holds the previous voters.

    A change uses joint consensus (Ongaro & Ousterhout 2014, section 6): every decision needs a majority of both sets,
    so the old and new voters can never decide independently. Any set can therefore replace any other in one change.

    `origin` distinguishes clusters that were split by force: it is 0 at first, and each forced cluster gets a new
    number. A node with a different origin is not a member, whatever its name.
    """

    voters: tuple[str, ...]
    old: tuple[str, ...] = ()
    origin: int = 0

    def __str__(self) -> str:
        return f"{'+'.join(self.old)}>{'+'.join(self.voters)}" if self.old else "+".join(self.voters)

    @property
    def quorums(self) -> tuple[tuple[str, ...], ...]:
        """The voter sets that must each provide a majority."""
        return (self.old, self.voters) if self.old else (self.voters,)

    @property
    def all_voters(self) -> tuple[str, ...]:
        """Return the old and the new voters, without duplicates."""
        return tuple(dict.fromkeys((*self.old, *self.voters)))

    def joint_with(self, voters: tuple[str, ...]) -> Membership:
        """Return the joint membership for a change to `voters`."""
        assert not self.old, "one change at a time"
        return Membership(voters, self.voters, self.origin)

    def arrived(self) -> Membership:
        """Return the membership that ends the change, with only the new voters."""
        return Membership(self.voters, (), self.origin)
