"""The settle phase: after the shift, heal everything, wait for quiescence, and read every key from every replica.

The load stops, faults end, and crashed machines boot from what their disks kept. The operator's settings stay. Replicas
are read once a second, for up to 30 s, until no request is in flight and all answers agree. Sums must agree three times
in a row (`Workload.final_rounds`). A cluster that is left without a primary never agrees, so it counts as settled once
its answers stop changing.

An overtime follows. It decides what is charged but is not part of the digest, because released replays of replicas that
never agree were recorded with 30 s. It covers five cases:

- Replicas with a long gossip or anti-entropy interval get up to `MAX_SYNC_ROUNDS` intervals in total. A write may have
  to be relayed by a third node, and finding out what a restarted node lacks may take a round.
- A write that exists only as a hint is not lost while the hint's holder has it. Overtime forces the hand-off.
- A node that was told to read locally (`reads n1 stale`) may stay behind forever: it was removed from the cluster, has
  no leader, or stores only some keys. That is neither divergence nor data loss, so overtime revokes the setting and
  reads again. The node then answers for a cluster (possibly a second one) or not at all. This happens even if all
  replicas agree, since they may all lack the last writes until a new leader commits. Such a node is never read if a
  `reconfigure` removed it, or if a `force` did and its disk was wiped.
- All fences are lifted, and those nodes are read too. The ledger then decides whose answers count.
- A key that some node did not answer for is read again, one node at a time (`serial_reads.py`), unless only
  followers were silent. A node that still gives no answer has no entry in `final_values`, and is listed in
  `silent_nodes`.

Every read is part of the digest. A run that needs none leaves out the reads that can tell nothing new
(`known_answers.py`), and gets the same verdict.
"""

from __future__ import annotations

import sys
from collections.abc import Collection, Generator, Iterator, Sequence
from dataclasses import dataclass

from capgame.game.known_answers import KnownAnswers, can_skip_reads
from capgame.game.serial_reads import SerialReader
from capgame.game.service import Service
from capgame.sim.auditor import Auditor
from capgame.sim.machine import Machine
from capgame.sim.moves import Move, MoveKind
from capgame.sim.nemesis.runner import Nemesis
from capgame.sim.timeline import Timeline
from capgame.strategies.strategy import Strategy
from capgame.values.units import SECOND_US

MAX_SETTLE_S = 30
MAX_SYNC_ROUNDS = 4
HAND_OFF_US = 5 * SECOND_US  # longer than the slowest round trip
MAX_OVERTIME_AUDITS = 240  # limits the reads per replica when a sync interval takes minutes


@dataclass(frozen=True, slots=True)
class SettlePhase:
    """Runs the settle phase and stores the replicas' final answers in each service's `final_values`."""

    _timeline: Timeline
    _nemesis: Nemesis
    _services: Sequence[Service]
    _last_membership_move: Move | None = None
    _full_rounds: int | None = None  # after this many rounds, reads with known answers are left out; None for never

    async def run(self) -> None:
        for until in self.steps():
            await self._timeline.advance(until)

    def steps(self) -> Iterator[int]:
        """Yield the times to which the caller must advance the timeline, one after the other."""
        timeline = self._timeline
        timeline.record("settle")
        self._nemesis.end_all()
        for service in self._services:
            for machine in service.cluster.machines.values():
                if machine.queue is not None:
                    machine.queue.remove_limit()
        audits = [ReplicaAudit(service, self._excluded_nodes(), self._full_rounds) for service in self._services]
        for _ in range(MAX_SETTLE_S):
            if (yield from self._audit_round(audits)):
                for audit in audits:
                    audit.max_seconds = 0  # settled: no overtime unless hints or stale readers require it
                break
        timeline.seal()
        yield from self._run_overtime(audits)
        for audit in audits:
            yield from audit.repeat_unanswered()

    def _run_overtime(self, audits: Sequence[ReplicaAudit]) -> Iterator[int]:
        timeline = self._timeline
        for audit in audits:
            audit.lift_fences()
        yield from self._deliver_hints()
        for service, audit in zip(self._services, audits, strict=True):
            if audit.before_hand_off:
                audit.max_seconds = max(audit.max_seconds, 2 * MAX_SETTLE_S)
            for machine in _stale_readers(service):
                if not _must_converge(machine):
                    machine.reads = ""
                    audit.max_seconds = max(audit.max_seconds, MAX_SETTLE_S + 1)
        elapsed_s = MAX_SETTLE_S
        while audits := [audit for audit in audits if elapsed_s < audit.max_seconds]:
            if (yield from self._audit_round(audits)):
                break
            idle_s = (min(audit.max_seconds for audit in audits) - 1) // MAX_OVERTIME_AUDITS
            if idle_s:
                yield timeline.now + idle_s * SECOND_US
            elapsed_s += 1 + idle_s

    def _deliver_hints(self) -> Iterator[int]:
        """Force hinted handoff until no hints remain or their number stops falling."""
        previous = sys.maxsize
        while 0 < (remaining := sum(len(service.hinted_keys()) for service in self._services)) < previous:
            machines = (machine for service in self._services for machine in service.cluster.machines.values())
            for machine in machines:
                if isinstance(machine.node, Strategy):
                    machine.node.deliver_hints()
            yield self._timeline.now + HAND_OFF_US
            previous = remaining

    def _excluded_nodes(self) -> set[str]:
        """Return the stale readers that were removed from the cluster and cannot be part of a second one."""
        move = self._last_membership_move
        if move is None:
            return set()
        removed = {machine.name for machine in _stale_readers(self._services[0])} - {*move.args}
        if move.verb == MoveKind.RECONFIGURE:
            return removed
        return removed & {name for active in self._nemesis.begun for name in active.wiped_nodes}

    def _audit_round(self, audits: Sequence[ReplicaAudit]) -> Generator[int, None, bool]:
        """Read every replica, wait one second, and return whether all services have settled."""
        for machine in self._services[0].cluster.machines.values():  # the first service's are the hosts
            if machine.aborted:
                machine.boot()
        # agreement only counts if nothing was in flight when the reads began
        is_idle = not any(clients.open for service in self._services for clients in service.clients.values())
        quiet = [audit.begin(read_all=not is_idle) for audit in audits]  # fewer reads would change a request's timing
        yield self._timeline.now + SECOND_US
        if in_doubt := [audit for audit in audits if not audit.collect()]:
            for audit in in_doubt:
                audit.begin(read_all=True)
            yield self._timeline.now + SECOND_US
            for audit in in_doubt:
                audit.collect()
        agreed = [audit.agrees() for audit in audits]  # a list, not a generator: every audit must store its answers
        return all(quiet) and all(agreed)


def _stale_readers(service: Service) -> list[Machine]:
    return [machine for machine in service.cluster.machines.values() if machine.reads == "stale"]


def _must_converge(machine: Machine) -> bool:
    """Return whether this replica should have every write by now, even if there is no leader."""
    return isinstance(machine.node, Strategy) and machine.node.leaderless and machine.node.keeps_every_key


class ReplicaAudit:
    """The final reads of one service. Witnesses are not read, nor are fenced nodes until `lift_fences`."""

    def __init__(self, service: Service, unasked: Collection[str], full_rounds: int | None = None) -> None:
        self._service = service
        self._auditor = Auditor(service.cluster, service.workload.final)
        used_keys = {op.key for op in service.judge.history.operations} if service.workload.final else ()
        self._keys = sorted(used_keys)
        cluster = service.cluster
        self._members = [name for name in cluster.copies if name not in unasked]
        self._nodes = [name for name in self._members if not cluster.machines[name].fenced]
        may_skip = full_rounds is not None and can_skip_reads(service, self._keys)
        self._known = KnownAnswers(service, self._keys) if may_skip else None
        self._full_rounds_left = full_rounds or 0
        self.before_hand_off = False  # whether hints existed when the last round began
        self._agreeing_rounds = 0  # consecutive rounds in which all replicas gave the same, unchanged answers
        self._sync_s = MAX_SYNC_ROUNDS * service.config.strategy.round_us(cluster.knobs) // SECOND_US
        self.max_seconds = self._sync_s  # how long this service may take to settle, overtime included

    def lift_fences(self) -> None:
        """Unfence every node, and allow the whole time for settling again if any was fenced."""
        self._service.lift_fences()
        if self._service.lifted_fences:
            self._nodes = self._members
            self.max_seconds = MAX_SETTLE_S + max(MAX_SETTLE_S, self._sync_s)

    def begin(self, *, read_all: bool = True) -> bool:
        """Start a round of reads, and return whether no client request was in flight before it."""
        quiet = not any(clients.open for clients in self._service.clients.values())
        self.before_hand_off = bool(self._service.hinted_keys())
        keys = self._keys
        if self._known is not None:
            keys = self._known.begin(read_all=read_all or self._full_rounds_left > 0)
            self._full_rounds_left -= 1
            self._service.skipped_final_reads |= len(keys) < len(self._keys)
        self._auditor.ask(keys, self._nodes)
        return quiet

    def collect(self) -> bool:
        """Add the known answers to those that were read. Return False if some are in doubt after all."""
        finals = self._auditor.finals if self._known is None else self._known.complete(self._auditor.finals)
        if finals is not None:
            self._auditor.finals = finals
        return finals is not None

    def repeat_unanswered(self) -> Iterator[int]:
        """Read again the keys that lack an answer, and store which nodes still give none."""
        service = self._service
        reader, followers = SerialReader(service.timeline, self._auditor), set(service.followers())
        for key, silent in () if service.needs_promotion else self._silent_nodes().items():
            if not (service.final_values[key] and followers.issuperset(silent)):
                service.final_values[key] |= yield from reader.read_key(key, self._nodes)
        service.silent_nodes = self._silent_nodes()
        service.responders = {name: node for name, node in self._auditor.responders.items() if node in self._members}

    def _silent_nodes(self) -> dict[str, tuple[str, ...]]:
        return {
            key: tuple(node for node in self._nodes if node not in answers)
            for key, answers in self._service.final_values.items()
            if len(answers) < len(self._nodes)
        }

    def agrees(self) -> bool:
        """Store this round's answers, and return whether all replicas have agreed for enough rounds.

        One round is not always enough: two replicas that each lack one of the other's deposits have the same sum.
        """
        finals = self._auditor.finals
        unchanged = finals == self._service.final_values
        self._service.final_values = finals
        unanimous = all(
            len(answers) == len(self._nodes) and len(set(answers.values())) == 1 for answers in finals.values()
        )
        if not unanimous:
            self._agreeing_rounds = 0
        elif unchanged:
            self._agreeing_rounds += 1
        else:
            self._agreeing_rounds = 1
        return self._agreeing_rounds >= self._service.workload.final_rounds or (
            unchanged and self._service.needs_promotion
        )
