"""Coordinates a client request: contacts the key's replicas, and replies once enough have answered.

After Dynamo, section 4.5, with siblings as in section 4.4 and read repair as in section 5.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from capgame.i18n import Reason, ReasonCode
from capgame.sim.handlers import NodeComponent, on
from capgame.sim.requests import Ok, Read, Refused, Reply, Unsure, Write
from capgame.strategies.inspector import note_version
from capgame.strategies.quorum.conflict import MERGE, sibling_union, visible_state
from capgame.strategies.quorum.knobs import READ_REPAIR, N
from capgame.strategies.quorum.messages import ReadRepair
from capgame.strategies.quorum.observer import NOTHING_PRIOR, QuorumObserver
from capgame.strategies.quorum.polls import PollTracker, ReplicaPoll
from capgame.strategies.quorum.replica import QuorumReplica
from capgame.strategies.strategy import Strategy
from capgame.values.sequential import CAS, State, StepResult
from capgame.values.siblings import EMPTY_VERSION_SET, VersionSet, collapse_versions, last_written, write_version
from capgame.values.vector import Dot, actor_count

KeyVersions = tuple[tuple[str, VersionSet], ...]
TOO_FEW_REPLICAS = Reason(ReasonCode.TOO_FEW_REPLICAS)


class Coordinator(NodeComponent):
    def __init__(self, node: Strategy, replica: QuorumReplica, polls: PollTracker) -> None:
        self.node, self.replica, self.polls = node, replica, polls
        self.store = replica.store
        # Each incarnation is a new actor, because its disk may have been wiped and dots must never be reused.
        self.actor = f"{node.name}.{node.boot}"
        self.observer = QuorumObserver(node, replica, self.actor)
        self.written: dict[str, VersionSet] = {}  # this incarnation's latest write to each key
        self.begun: dict[int, tuple[KeyVersions, StepResult]] = {}  # updates started here, by identity
        self.repaired: tuple[str, ...] = ()  # the homes, since the latest read began; for the inspector
        self._unreported_polls: dict[str, ReplicaPoll] = {}  # of acknowledged writes, by key

    @on(Read)
    async def read(self, client: str, read: Read) -> Reply:
        """Read from N replicas, wait for R, and reply with their merged versions."""
        node, spec = self.node, self.node.sequential
        touched, self.repaired = spec.keys(read.f, read.key, None), ()
        if node.machine.reads == "stale":
            polls = {}
            cells = {key: self.replica.shown(key) for key in touched}  # the operator allows local reads
        else:
            repair = self.repair_replicas if node.knob(READ_REPAIR) else None
            prior = {key: self.observer.prior_state(key) for key in touched}
            polls = {key: self.polls.get(key, at_end=repair) for key in touched}
            if not await self.polls.wait_for_quorums(*polls.values()):
                return Refused(TOO_FEW_REPLICAS)
            cells = {key: self.store.merge(poll.got.values()) for key, poll in polls.items()}
            for key, poll in polls.items():
                self.observer.read_answered(read.identity, prior[key], poll, cells[key])
        if node.cluster.collects_evidence and read.key in cells:
            replies = tuple(polls[read.key].got.values()) if polls else ()
            node.cluster.evidence.read_states[read.identity] = cells[read.key], replies
        value, no = spec.step(read.f, None, *[visible_state(cell, spec) for cell in cells.values()])[1]
        return Ok(value, node.name, no)

    def repair_replicas(self, poll: ReplicaPoll) -> None:
        """Send the merged versions to each home whose reply was stale (read repair)."""
        node, merged = self.node, self.store.merge(poll.got.values())
        for name, cell in poll.got.items():
            if poll.asked[name] or cell.versions == merged.versions:
                continue
            repair = ReadRepair(poll.body.key, merged)
            self.repaired += (name,)
            if name != node.name:
                node.send(name, repair)
            elif not node.disk.full:  # otherwise a later read repeats the repair
                self.store.mend(name, repair)

    @on(Write)
    async def write(self, client: str, write: Write) -> Reply | None:
        """Read the current state if needed, apply the update, and store the result on W replicas."""
        if write.f == CAS:
            return Refused(Reason(ReasonCode.NO_CAS_QUORUMS))  # Herlihy 1991: registers cannot agree
        if write.identity in self.begun:
            cells, answer = self.begun[write.identity]  # a retry stores the same version again
            return await self._store_observed(write, cells, answer, None) if cells else None
        self.begun[write.identity] = (), StepResult(None)
        spec = self.node.sequential
        touched = spec.keys(write.f, write.key, write.value)
        seen = dict.fromkeys(touched, EMPTY_VERSION_SET)
        if not self.is_blind(write):
            polls = {key: self.polls.get(key) for key in touched}
            if not await self.polls.wait_for_quorums(*polls.values()):
                del self.begun[write.identity]  # nothing was stored, so a retry is safe
                if self.node.cluster.collects_evidence:
                    self.node.cluster.evidence.failed_reads[write.identity] = polls[touched[0]].need
                return Refused(TOO_FEW_REPLICAS)
            seen = {key: self.store.merge(poll.got.values()) for key, poll in polls.items()}
        new_states, answer = spec.step(write.f, write.value, *[visible_state(cell, spec) for cell in seen.values()])
        if answer.no:
            del self.begun[write.identity]
            return Ok(answer.value, self.node.name, answer.no)
        cells = tuple(
            [(key, self.next_cell(key, seen[key], state)) for key, state in zip(touched, new_states, strict=True)]
        )
        for key, cell in cells:
            self._note_lineage(key, cell, self.store.source_dots(key, seen[key]), write.identity)
        if self.node.cluster.clients_retry:  # the versions of a cart would take memory quadratic in its size
            self.begun[write.identity] = cells, answer
        return await self._store_observed(write, cells, answer, {} if spec.blind(write.f) else seen)

    def is_blind(self, write: Write) -> bool:
        """Return whether the write can skip the read: it overwrites the state, and timestamps resolve conflicts.

        With siblings, a write that has read nothing replaces nothing, so every write would create a sibling.
        """
        return self.node.sequential.blind(write.f) and self.store.by_clock

    async def store_on_replicas(self, cells: KeyVersions, answer: StepResult) -> Reply:
        """Store each key's versions on W replicas. If fewer reply, the outcome is unknown."""
        polls = {key: self.polls.put(key, cell) for key, cell in cells}
        if not await self.polls.wait_for_quorums(*polls.values()):
            return Unsure(TOO_FEW_REPLICAS)
        self._unreported_polls |= polls
        return Ok(answer.value, self.node.name, answer.no)

    async def _store_observed(
        self, write: Write, cells: KeyVersions, answer: StepResult, seen: Mapping[str, VersionSet] | None
    ) -> Reply:
        """Call `store_on_replicas`, and report an acknowledged write to the observer.

        `seen` holds the states that a read-modify-write update started from. It is None for a retry, whose
        timestamp is that of its first attempt.
        """
        prior = {key: NOTHING_PRIOR if seen is None else self.observer.prior_state(key) for key, _ in cells}
        reply = await self.store_on_replicas(cells, answer)
        for key, cell in cells:
            if (poll := self._unreported_polls.pop(key, None)) is not None:
                base = seen.get(key) if seen else None
                self.observer.write_acknowledged(write.identity, prior[key], base, poll, cell)
        return reply

    def next_cell(self, key: str, seen: VersionSet, state: State) -> VersionSet:
        """Remember and return the key's state after a new write that replaces `seen`.

        It includes all of this incarnation's earlier writes. Some may have been made since `seen` was read, and a dot
        that skipped them would wrongly cover them.
        """
        base = self.store.merge((self.written.get(key, EMPTY_VERSION_SET), seen))
        by_clock = self.store.by_clock
        cell = write_version(base, seen.context, self.actor, self.node.wall, state, by_clock)
        self.written[key] = cell
        if not by_clock:
            self._note_context(key, cell, seen)
        return cell

    def _note_context(self, key: str, written: VersionSet, seen: VersionSet) -> None:
        """Record what this node's latest write replaces, so that screens can show its version vector."""
        dot = Dot(actor_count(written.context, self.actor), self.actor)
        self.node.cluster.evidence.write_contexts[key, dot] = seen.context

    def _note_lineage(self, key: str, written: VersionSet, parents: Sequence[Dot], identity: int = 0) -> None:
        """Record, for the ledger, the versions from which this node's latest write has its value."""
        dot = Dot(actor_count(written.context, self.actor), self.actor)
        note_version(self.node.cluster, key, dot, parents[0] if parents else None, identity)
        if len(parents) > 1:
            self.node.cluster.evidence.merged_versions[key, dot] = parents[1:]

    def is_settled(self, cell: VersionSet) -> bool:
        """Return whether there is at most one version and the next write would replace it.

        Under last-writer-wins, a version with a future timestamp would not be replaced.
        """
        from_future = self.store.by_clock and cell.versions[:1] and cell.versions[0].at > self.node.wall
        return not from_future and len(cell.versions) < 2

    async def settle(self, key: str, way: str) -> None:
        """Replace all versions of `key` with one, chosen by the method `way`.

        `lww` keeps the last writer's value but gives it this node's time, so that later writes can replace it again.
        The replaced versions stay replaced, whatever their timestamps.
        """
        poll = self.polls.get(key, N)
        await self.polls.wait_for_quorums(poll)
        cell = self.store.merge((self.written.get(key, EMPTY_VERSION_SET), *poll.got.values()))
        if self.is_settled(cell):
            return
        value = sibling_union(cell) if way == MERGE else last_written(cell.versions).value
        self.written[key] = collapsed = collapse_versions(cell, self.actor, self.node.wall, value)
        self._note_context(key, collapsed, cell)
        kept = cell.versions if way == MERGE else [last_written(cell.versions)]
        self._note_lineage(key, collapsed, [version.dot for version in kept])
        await self.polls.wait_for_quorums(self.polls.put(key, collapsed))
        self.node.note(f"settles {key} as {value}")
