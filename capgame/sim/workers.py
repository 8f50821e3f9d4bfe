"""Clients of a lock service. Each worker is a separate machine that can pause or crash while it holds a lock.

Each arrival is a job. An idle worker acquires the lock (retrying while it is held), works for `hold_us`, sends the
result to the resource with its fencing token, and releases the lock.

Rules:
1. The scored operation is the job, from its arrival to the resource's reply. The acquire, the request to the resource
   and the release are also in the history, for the checker, but do not count as offered load.
2. A worker does one job at a time. It abandons a job that has timed out as soon as it holds no lock for it.
3. A paused worker notices nothing: its timers and replies wait. It does not check the clock before it contacts the
   resource, which is the hazard that fencing tokens address.
4. A crashed worker forgets everything. Its lock stays held until the lease expires.
5. A step with an unknown outcome retires the process, as for any client.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Sequence
from typing import Any

from capgame.checkers.history.operation import Completion, Operation
from capgame.i18n import Reason, ReasonCode
from capgame.sim.clients import ClientBehavior
from capgame.sim.cluster import Cluster
from capgame.sim.group import SHED_REASON, Arrival, ClientGroup, IdCounters, OperationRecorder, OperationSource
from capgame.sim.requests import Ok, Refused, Reply, Write
from capgame.sim.timeline import RANK_TIMER, EventOwner

ACQUIRE_RETRY_US = 100_000  # delay between attempts to acquire a held lock
REPLY_TIMEOUT_US = 1_000_000

EMPTY_REPLY = Ok(None, "")
LOCK_TIMEOUT_REASON = Reason(ReasonCode.LOCK_TIMEOUT)


class LockWorker:
    """The state of one worker. Faults can crash or pause it like a machine."""

    def __init__(self, worker_group: LockWorkers, name: str) -> None:
        self.name = name
        self.process = worker_group.counters.new_process()
        self.turn = 0
        self.token = 0  # fencing token of the lock that it believes it holds; 0 if none
        self.owner = EventOwner(name)
        self._group = worker_group
        self.work: Operation | None = None  # the current job
        self.step: Operation | None = None  # the request in flight
        self.call = 0  # that request's call id
        self.node: str | None = None  # for a manual request, the only node to ask for the lock
        self.held_up = False  # it found the lock taken and has not yet contacted the resource

    def crash(self, _fate: str = "keep") -> None:
        """Lose all state. A worker has no disk, so the fate is ignored."""
        self._group.timeline.kill(self.owner)
        self._group.forget(self)

    def boot(self) -> None:
        self.owner = EventOwner(self.name)
        self._group.restart_worker(self)

    def pause(self) -> None:
        self._group.timeline.pause(self.owner)

    def resume(self) -> None:
        self._group.timeline.resume(self.owner)


class LockWorkers(ClientGroup):
    """The lock workers of one region."""

    def __init__(
        self,
        cluster: Cluster,
        group: str,
        arrivals: Sequence[Arrival],
        asker: OperationSource,
        habits: ClientBehavior,
        recorder: OperationRecorder,
        counters: IdCounters,
        hold_us: int,
    ) -> None:
        super().__init__(cluster, group, arrivals, counters)
        self.by_name: dict[str, LockWorker] = {}  # by name, in order of creation
        self._name_prefix = cluster.address
        self._resource = cluster.geography.resource[0]
        self._source, self._behavior, self._recorder, self._hold_us = asker, habits, recorder, hold_us
        self._idle: deque[LockWorker] = deque()
        self._calls: dict[int, LockWorker] = {}

    @property
    def holder(self) -> LockWorker | None:
        """The first worker that believes it holds a lock, or None."""
        return next((worker for worker in self.by_name.values() if worker.token and worker.owner.alive), None)

    def ask(self, arrival: Arrival) -> None:
        """Give an arriving job to the longest-idle worker."""
        worker = self._idle_worker()
        key, value = self._source.question(arrival, self.group, worker.process)
        work = self._new_operation(worker, arrival.f, key, value, self._behavior.deadline_us[arrival.f])
        self._invoke(work)
        if self.is_shed():
            self._idle.append(worker)
            self._complete(work, Completion.FAIL, EMPTY_REPLY, SHED_REASON)
            return
        self._assign_job(worker, work, None)

    def send(self, node: str, f: str, key: str, value: Any, *, retry: bool = False) -> Operation:  # noqa: ARG002 (a job has no retries)
        worker = self._idle_worker()
        work = self._new_operation(worker, f, key, value, self._behavior.deadline_us[f])
        self._invoke(work)
        self._assign_job(worker, work, node)
        return work

    def _assign_job(self, worker: LockWorker, work: Operation, node: str | None) -> None:
        self.open += 1
        worker.work, worker.node, worker.held_up = work, node, False
        timeout = self._behavior.timeout_us[work.f]
        self.timeline.at(
            self.timeline.now + timeout, RANK_TIMER, self.timeline.world, self._on_job_timeout, (worker, work)
        )
        self._acquire((worker, work))

    def _idle_worker(self) -> LockWorker:
        """Return the longest-idle running worker, or a new one."""
        free = next((worker for worker in self._idle if worker.owner.alive and not worker.owner.paused), None)
        if free is not None:
            self._idle.remove(free)
            return free
        worker = LockWorker(self, f"{self._name_prefix}{self.group}-w{len(self.by_name) + 1}")
        self.by_name[worker.name] = worker
        return worker

    def _acquire(self, assignment: tuple[LockWorker, Operation]) -> None:
        """Request the lock for a job, unless the job has ended or the worker has moved on to another."""
        worker, work = assignment
        if worker.work is not work or work.completion is not None:
            return
        node = worker.node or self.next_node(worker.turn)
        if node is None:
            self._retry_acquire(worker)
        else:
            self._send(worker, node, "acquire", work.key, worker.process)

    def _hold_lock(self, worker: LockWorker) -> None:
        """Hold the lock for `hold_us`, then contact the resource without checking whether the lease has expired."""
        self.timeline.at(self.timeline.now + self._hold_us, RANK_TIMER, worker.owner, self._send_to_resource, worker)

    def _send_to_resource(self, worker: LockWorker) -> None:
        assert worker.work is not None, "a worker that holds a lock must have work"
        worker.held_up = False
        self._send(worker, self._resource, "job", worker.work.key, worker.token)

    def _complete_job(self, worker: LockWorker, completion: Completion, why: str = "") -> None:
        work = worker.work
        if work is not None and work.completion is None:
            self.open -= 1
            self._complete(work, completion, Ok(worker.token, self._resource), why)

    def _release(self, worker: LockWorker) -> None:
        assert worker.work is not None, "a worker that holds a lock must have work"
        token, worker.token = worker.token, 0
        node = worker.node or self.next_node(worker.turn)
        if node is None:
            self._make_idle(worker)  # no node is reachable; the lock is freed when its lease expires
        else:
            self._send(worker, node, "release", worker.work.key, token)

    def _on_job_timeout(self, assignment: tuple[LockWorker, Operation]) -> None:
        """Complete a job that has timed out as `info`. Its worker may still be working on it."""
        worker, work = assignment
        if work.completion is None:
            self.open -= 1
            self._complete(
                work,
                Completion.INFO,
                EMPTY_REPLY,
                LOCK_TIMEOUT_REASON if worker.work is work and worker.held_up else "",
            )
            if worker.work is work and not worker.token and worker.step is None:
                self._make_idle(worker)

    def _make_idle(self, worker: LockWorker) -> None:
        worker.work = worker.step = None
        if worker.owner.alive:
            self._idle.append(worker)

    def _send(self, worker: LockWorker, node: str, f: str, key: str, value: Any) -> None:
        assert worker.step is None, f"{worker.name} already has a request in flight"
        step = self._new_operation(worker, f, key, value, REPLY_TIMEOUT_US)
        step.asked = node
        if worker.work is not None and worker.work.completion is None and f != "release":
            worker.work.asked = node  # the node that the job is waiting for
        self._invoke(step)
        self.timeline.calls = worker.call = self.timeline.calls + 1
        worker.step = step
        self._calls[worker.call] = worker
        request = Write(key, value, step.id, f)
        self.links[node].carry(worker.call, request, self.timeline.trace.words(request))
        if self.failover is not None:
            self.failover.note_request(node, REPLY_TIMEOUT_US)
        self.timeline.at(
            self.timeline.now + REPLY_TIMEOUT_US, RANK_TIMER, worker.owner, self._on_step_timeout, (worker, step)
        )

    def arrive(self, envelope: tuple[str, int, Any]) -> None:
        """Pass a reply to its worker, or hold it until a paused worker resumes."""
        if self.failover is not None:
            self.failover.note_reply(envelope[0])
        worker = self._calls.pop(-envelope[1], None)
        if worker is None or not worker.owner.alive:
            return
        if worker.owner.paused:
            worker.owner.held.append((self._on_reply, (worker, envelope)))
        else:
            self._on_reply((worker, envelope))

    def _on_reply(self, delivery: tuple[LockWorker, tuple[str, int, Any]]) -> None:
        worker, (node, call_id, reply) = delivery
        step = worker.step
        if step is None or -call_id != worker.call:
            return
        worker.step = None
        completion, answer, why = _interpret_reply(reply, node)
        if step.f == "job":
            self._complete_job(worker, completion, why)
        self._complete_step(worker, step, completion, answer, why)
        self._start_next_step(worker, step, reply)

    def _complete_step(self, worker: LockWorker, step: Operation, completion: Completion, answer: Ok, why: str) -> None:
        self._complete(step, completion, answer, why)
        if completion is Completion.INFO:
            worker.process = self.counters.new_process()  # an indefinite outcome retires the process

    def _start_next_step(self, worker: LockWorker, step: Operation, reply: Reply) -> None:
        granted = type(reply) is Ok and not reply.no
        match step.f:
            case "acquire" if granted:
                assert type(reply) is Ok
                worker.token = reply.value
                self._hold_lock(worker)
            case "acquire":
                worker.held_up = type(reply) is Ok
                self._retry_acquire(worker)
            case "job":
                self._release(worker)
            case _:
                self._make_idle(worker)

    def _retry_acquire(self, worker: LockWorker) -> None:
        """Retry the acquire after a delay, unless the job has ended."""
        if worker.work is None or worker.work.completion is not None:
            self._make_idle(worker)
        else:
            self.timeline.at(
                self.timeline.now + ACQUIRE_RETRY_US, RANK_TIMER, worker.owner, self._acquire, (worker, worker.work)
            )

    def _on_step_timeout(self, request: tuple[LockWorker, Operation]) -> None:
        """Complete a step that has timed out as `info`, and switch to the next node."""
        worker, step = request
        if worker.step is not step:
            return
        worker.step, worker.held_up = None, False
        self._calls.pop(worker.call, None)
        self._complete_step(worker, step, Completion.INFO, EMPTY_REPLY, "")
        worker.turn = self.turn_after(step.asked, worker.turn)
        if step.f == "acquire":
            self._retry_acquire(worker)
        elif step.f == "job":
            self._release(worker)
        else:
            self._make_idle(worker)

    def forget(self, worker: LockWorker) -> None:
        """Reset a crashed worker, and complete its request in flight as `info`."""
        self._calls.pop(worker.call, None)
        if worker.step is not None:
            self._complete(worker.step, Completion.INFO, EMPTY_REPLY, "")
        worker.work = worker.step = None
        worker.token = 0
        if worker in self._idle:
            self._idle.remove(worker)

    def restart_worker(self, worker: LockWorker) -> None:
        """Make a restarted worker available, as a new process."""
        worker.process = self.counters.new_process()
        self._idle.append(worker)

    def _new_operation(self, worker: LockWorker, f: str, key: str, value: Any, deadline_us: int) -> Operation:
        """Create a worker's next operation. During a job, it is a step of that job."""
        self.counters.operations += 1
        number, now = self.counters.operations, self.timeline.now
        operation = Operation(number, worker.process, self.group, f, key, value, now, -1, deadline_us)
        if worker.work is not None:
            operation.part_of = worker.work.id
            operation.sender = worker.work.sender
        return operation

    def _invoke(self, op: Operation) -> None:
        self._record(op, "invoke", op.value)
        self._recorder.invoke(op)

    def _complete(self, op: Operation, completion: Completion, answer: Ok, why: str) -> None:
        traced_value = answer.value if completion is Completion.OK else op.value
        self._record(op, completion, f"{traced_value} {answer.no}" if answer.no else traced_value)
        self._recorder.complete(op, completion, answer, why)

    def _record(self, op: Operation, event: str, traced_value: Any) -> None:
        self.timeline.trace.client(f"{self.timeline.now} {op.group}{op.process} {event} {op.f} {op.key} {traced_value}")


def _interpret_reply(reply: Reply, node: str) -> tuple[Completion, Ok, str]:
    """Convert a reply to (completion, result, failure reason)."""
    if isinstance(reply, Ok):
        return Completion.OK, reply if reply.node else reply._replace(node=node), ""
    completion = Completion.FAIL if isinstance(reply, Refused) else Completion.INFO
    return completion, Ok(None, node), reply.why
