"""Notices when a quorum misses a write, and why. It sees all coordinators at once, and never affects the run."""

from __future__ import annotations

from typing import NamedTuple

from capgame.strategies.mechanisms import RareState, sight
from capgame.strategies.quorum.conflict import is_set_type
from capgame.strategies.quorum.polls import ReplicaPoll
from capgame.strategies.quorum.replica import QuorumReplica
from capgame.strategies.strategy import Strategy
from capgame.values.siblings import EMPTY_VERSION_SET, Sibling, VersionSet
from capgame.values.vector import covers_dot


class AcknowledgedWrite(NamedTuple):
    version: Sibling
    holders: tuple[str, ...]  # the nodes that had replied when it was acknowledged
    w: int
    had_stand_in: bool
    was_overwritten: bool = False


class PriorState(NamedTuple):
    """What clients knew of a key when a request began."""

    writes: tuple[AcknowledgedWrite, ...]  # each coordinator's latest
    returned: VersionSet


NOTHING_PRIOR = PriorState((), EMPTY_VERSION_SET)


class QuorumObserver:
    def __init__(self, node: Strategy, replica: QuorumReplica, actor: str) -> None:
        self.node, self.replica, self.actor = node, replica, actor
        self.evidence = node.cluster.evidence

    def prior_state(self, key: str) -> PriorState:
        writes = self.evidence.acknowledged.get(key)
        return PriorState(tuple(writes.values()) if writes else (), self.evidence.returned.get(key, EMPTY_VERSION_SET))

    def read_answered(self, identity: int, prior: PriorState, poll: ReplicaPoll, cell: VersionSet) -> None:
        key = poll.body.key
        missed = next((write for write in prior.writes if not covers_dot(cell.context, write.version.dot)), None)
        if missed is not None:
            self._explain_miss(identity, missed, poll)
        elif cell is not prior.returned and any(not covers_dot(cell.context, v.dot) for v in prior.returned.versions):
            sight(self.node, RareState.UNFINISHED_WRITE_MISSED, key, identity)
        else:
            self.evidence.returned[key] = cell

    def _explain_miss(self, identity: int, missed: AcknowledgedWrite, poll: ReplicaPoll) -> None:
        if any(name in poll.got for name in missed.holders):
            return  # the quorums did overlap, so the shared replica has forgotten the write
        r, w, n = poll.need, missed.w, self.replica.placement.n
        if r + w <= n:
            sight(self.node, RareState.DISJOINT_QUORUMS, poll.body.key, identity, r=r, w=w, n=n)
        elif missed.had_stand_in or _has_stand_in(poll):
            sight(self.node, RareState.STAND_IN_COUNTED, poll.body.key, identity, r=r, w=w, n=n)

    def write_acknowledged(
        self, identity: int, prior: PriorState, seen: VersionSet | None, poll: ReplicaPoll, cell: VersionSet
    ) -> None:
        """`seen` is the state that the update started from, or None for a blind write."""
        key, by_clock = poll.body.key, self.replica.store.by_clock
        version = max((version for version in cell.versions if version.dot.actor == self.actor), key=lambda v: v.dot)
        if by_clock and any(write.version.at > version.at for write in prior.writes):
            sight(self.node, RareState.STAMPED_TOO_EARLY, key, identity)
        writes = self.evidence.acknowledged.setdefault(key, {})
        keeps_both = not by_clock and is_set_type(self.node.sequential)
        if seen is not None and not keeps_both:
            for actor, write in writes.items():
                missed = write.version != version and not covers_dot(seen.context, write.version.dot)
                if missed and not write.was_overwritten:  # a write that is gone for good is missed by every later one
                    writes[actor] = write._replace(was_overwritten=True)
                    sight(self.node, RareState.UPDATE_OVERWRITTEN, key)
        if self.actor not in writes or writes[self.actor].version.dot < version.dot:
            writes[self.actor] = AcknowledgedWrite(version, tuple(poll.got), poll.need, _has_stand_in(poll))


def _has_stand_in(poll: ReplicaPoll) -> bool:
    return any(poll.asked[name] for name in poll.got)
