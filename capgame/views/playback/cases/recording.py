"""Repeats a run to observe an example. The repeats stop after it, and observing changes nothing."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import partial

from capgame.analyses.reruns.rerun import Rerun
from capgame.checkers.history.operation import Operation
from capgame.game.headless import HeadlessRun, build_move_script
from capgame.game.request_path import RequestHop, RequestPath
from capgame.game.script import SessionHook
from capgame.game.service import Service
from capgame.game.session import Session
from capgame.game.update_holders import find_holdings
from capgame.sim.causality import SentMessage, trace_messages
from capgame.views.sequence.tracing import SAMPLE_INTERVAL_US, OperationTrail

FOLLOW_US = 1_000_000


def trace_requests(run: HeadlessRun, product: int, ops: Sequence[Operation]) -> dict[int, list[RequestHop]]:
    """Return the messages that each operation caused until `FOLLOW_US` after it ended, by its id."""
    end_us = run.result.stopped_us or run.judged.duration
    until = {op.id: min(end_us, (op.ended or op.at) + FOLLOW_US) for op in ops}
    paths: dict[int, RequestPath] = {}

    def observe(operations: Sequence[Operation], message: SentMessage) -> None:
        for number, path in paths.items():
            if number <= len(operations) and message.sent_us <= until[number] and not path.finished:
                path.observe(message)

    def start_tracing(session: Session) -> None:
        service = session.services[product]
        operations = service.judge.history.operations
        paths.update({op.id: RequestPath(service.cluster, operations, op.id) for op in ops})
        trace_messages(service.cluster, partial(observe, operations))

    _repeat(run, [(max(0, min(end_us, *(op.at for op in ops)) - 1), start_tracing)], max(until.values()))
    return {number: path.hops for number, path in paths.items()}


def sample_service[T](
    run: HeadlessRun, product: int, times: Iterable[int], read: Callable[[Service], T]
) -> dict[int, T]:
    """Return what `read` finds at each of the times, after that instant's events."""
    samples: dict[int, T] = {}

    def sample(at: int, session: Session) -> None:
        samples[at] = read(session.services[product])

    ordered = sorted(dict.fromkeys(times))
    _repeat(run, [(at, partial(sample, at)) for at in ordered], ordered[-1])
    return samples


def _repeat(run: HeadlessRun, hooks: Sequence[tuple[int, SessionHook]], until_us: int) -> None:
    with Rerun.start(run.config, build_move_script(run.config, run.result.script), hooks) as rerun:
        for service in rerun.session.services:
            service.requests.traces_paths = False
        rerun.advance(until_us)


def trace_operations(
    run: HeadlessRun, product: int, operations: Sequence[Operation], follow_until: Mapping[int, int]
) -> dict[int, OperationTrail]:
    """Return the trails of one product's operations, by id.

    Holders are recorded only for the updates in `follow_until`, up to their times. `NEVER` includes the settled
    replicas.
    """
    settled = run.judged.services[product]
    reader = settled.workload.reader
    paths = trace_requests(run, product, operations) if operations else {}
    trails = {op.id: OperationTrail(op, paths[op.id], bool(reader.updates([op]))) for op in operations}
    followed = [trail for trail in trails.values() if trail.is_update and trail.operation.id in follow_until]
    if not followed:
        return trails
    end_us = run.result.stopped_us or run.judged.duration

    def record_holders(service: Service) -> None:
        now = service.timeline.now
        for trail in followed:
            if trail.operation.at - 1 <= now <= follow_until[trail.operation.id]:
                trail.record(now, find_holdings(service, trail.operation))

    last_us = min(end_us, max(follow_until[trail.operation.id] for trail in followed))
    times = [*range(0, last_us + 1, SAMPLE_INTERVAL_US)]
    times += [at for op in operations for at in (max(0, op.at - 1), op.at, op.ended or op.at)]
    sample_service(run, product, (at for at in times if at <= last_us), record_holders)
    record_holders(settled)
    return trails
