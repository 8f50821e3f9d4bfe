"""Polls: requests to the N replicas of a key that succeed after R or W replies (Dynamo, sections 4.5 and 4.6).

A poll keeps collecting replies after it succeeds, so that read repair can find every stale replica.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator

from capgame.sim.handlers import NodeComponent, on
from capgame.sim.waiting import WaitQueue
from capgame.strategies.knob import Count
from capgame.strategies.quorum.knobs import TIMEOUT, R, W
from capgame.strategies.quorum.messages import HintedPut, ReplicaGet, ReplicaGetReply, ReplicaPut
from capgame.strategies.quorum.placement import RingPlacement
from capgame.strategies.quorum.replica import QuorumReplica
from capgame.strategies.strategy import Strategy
from capgame.values.siblings import VersionSet

PollCallback = Callable[["ReplicaPoll"], None]


class ReplicaPoll:
    """One request to several nodes and the replies so far. Each node counts once."""

    __slots__ = ("asked", "at_end", "body", "detector_changes", "enough", "got", "need", "room", "settled")

    def __init__(self, body: ReplicaGet | ReplicaPut, need: int, at_end: PollCallback | None) -> None:
        self.body, self.need, self.at_end = body, need, at_end
        self.asked: dict[str, str] = {}  # node -> the home that it stands in for, or ""
        self.got: dict[str, VersionSet] = {}
        self.detector_changes = -1  # the detector's `changes` count when the targets were chosen
        self.enough = False  # `need` nodes have replied
        self.settled = False  # it has succeeded or ended
        self.room = WaitQueue()  # the coordinator's wait queue


class PollTracker(NodeComponent):
    """Starts polls, collects their replies, and contacts stand-ins when the failure detector changes."""

    def __init__(
        self, node: Strategy, placement: RingPlacement, replica: QuorumReplica, numbers: Iterator[int]
    ) -> None:
        self.node, self.placement, self.replica, self.numbers = node, placement, replica, numbers
        self.detector = placement.detector
        self.open: dict[int, ReplicaPoll] = {}  # by poll number
        self.rooms: dict[int, WaitQueue] = {}  # wait queues in use, oldest first

    def get(self, key: str, need: Count = R, at_end: PollCallback | None = None) -> ReplicaPoll:
        """Start a read of `key` that succeeds after the number of replies set by the knob `need`."""
        return self._begin(ReplicaGet(next(self.numbers), key), need, at_end)

    def put(self, key: str, cell: VersionSet) -> ReplicaPoll:
        return self._begin(ReplicaPut(next(self.numbers), key, cell), W, None)

    def _begin(self, body: ReplicaGet | ReplicaPut, need: Count, at_end: PollCallback | None) -> ReplicaPoll:
        poll = self.open[body.poll] = ReplicaPoll(body, self.placement.needed(need), at_end)
        self.node.after(self.node.knob(TIMEOUT), lambda _: self.end(body.poll))
        self._contact_targets(poll)
        return poll

    def _contact_targets(self, poll: ReplicaPoll) -> None:
        """Contact any new targets. Remote ones go first, or their messages would wait for the local sync."""
        node, body = self.node, poll.body
        targets = self.placement.targets(body.key)
        if poll.asked:
            targets = {name: home for name, home in targets.items() if name not in poll.asked}
        poll.asked.update(targets)
        poll.detector_changes = self.detector.changes
        local_home = targets.pop(node.name, None)
        if type(body) is ReplicaPut and any(targets.values()):
            node.broadcast(body, [name for name, home in targets.items() if not home])
            for name, home in targets.items():
                if home:
                    node.send(name, HintedPut(body.poll, body.key, body.cell, home))
        else:
            node.broadcast(body, targets)
        if local_home is not None:
            self._handle_locally(body, local_home)

    def _handle_locally(self, body: ReplicaGet | ReplicaPut, home: str) -> None:
        if type(body) is ReplicaGet:
            self.record_reply(self.node.name, body.poll, self.replica.shown(body.key))
            return
        assert type(body) is ReplicaPut
        if not self.node.disk.full:
            self.replica.take(body.key, body.cell, home)
            self.record_reply(self.node.name, body.poll, body.cell)

    async def wait_for_quorums(self, *polls: ReplicaPoll) -> bool:
        """Wait until each poll has succeeded or ended, and return whether all succeeded.

        If a home is declared unreachable meanwhile, its stand-in is contacted too.
        """
        while waiting := [poll for poll in polls if not poll.settled]:
            await self._wait_for_change(waiting)
            for poll in waiting:
                if not poll.settled and poll.detector_changes != self.detector.changes:
                    self._contact_targets(poll)
        return all(poll.enough for poll in polls)

    async def _wait_for_change(self, polls: list[ReplicaPoll]) -> None:
        """Wait until all polls are settled or the set of healthy nodes changes."""
        detector, wait_queue, number = self.detector, polls[0].room, polls[0].body.poll
        changes_seen = detector.changes
        for poll in polls:
            poll.room = wait_queue
        self.rooms[number] = wait_queue
        try:
            await self.node.wait_until(
                lambda: all(poll.settled for poll in polls) or changes_seen != detector.changes, wait_queue
            )
        finally:
            del self.rooms[number]

    def wake_coordinators(self) -> None:
        """Wake all waiting coordinators after the set of healthy nodes has changed."""
        for wait_queue in tuple(self.rooms.values()):
            self.node.signal(wait_queue)

    @on(ReplicaGetReply)
    def on_get_reply(self, source: str, reply: ReplicaGetReply) -> None:
        self.record_reply(source, reply.poll, reply.cell)

    def record_reply(self, source: str, number: int, cell: VersionSet) -> None:
        """Record a reply, and end the poll if every target has replied."""
        poll = self.open.get(number)
        if poll is None or source not in poll.asked or source in poll.got:
            return
        poll.got[source] = cell
        if len(poll.got) == poll.need:
            poll.enough = poll.settled = True
            self.node.signal(poll.room)
        if len(poll.got) == len(poll.asked):
            self.end(number)

    def end(self, number: int) -> None:
        """Close a poll, run its `at_end` callback, and wake its coordinator if it failed."""
        poll = self.open.pop(number, None)
        if poll is None:
            return
        poll.settled = True
        if poll.at_end is not None:
            poll.at_end(poll)
        if not poll.enough:
            self.node.signal(poll.room)
