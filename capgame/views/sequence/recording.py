"""Repeats a run to observe an example. The repeats stop after it, and observing changes nothing."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from functools import partial
from typing import TypeVar

from capgame.game.headless import HeadlessRun, ScriptRunner, SessionHook, build_move_script
from capgame.game.request_path import PathTracer, RequestHop
from capgame.game.service import Service
from capgame.game.session import Session
from capgame.history.operation import Operation
from capgame.runtime import gc
from capgame.sim.network import MessageInFlight, MessageObserver
from capgame.sim.stepped import run_headless

FOLLOW_US = 1_000_000

T = TypeVar("T")


def trace_requests(run: HeadlessRun, product: int, ops: Sequence[Operation]) -> dict[int, list[RequestHop]]:
    """Return the messages that each operation caused until `FOLLOW_US` after it ended, by its id."""
    end_us = run.result.stopped_us or run.judged.duration
    until = {op.id: min(end_us, (op.ended or op.at) + FOLLOW_US) for op in ops}
    tracers: dict[int, PathTracer] = {}

    def observe(service: Service, previous: MessageObserver | None, flight: MessageInFlight) -> None:
        if previous is not None:
            previous(flight)
        for number, tracer in tracers.items():
            is_invoked = number <= len(service.judge.history.operations)
            if is_invoked and service.timeline.now <= until[number] and not tracer.finished:
                tracer.observe(flight)

    def watch_links(session: Session) -> None:
        service = session.services[product]
        tracers.update({op.id: PathTracer(service.cluster, service.judge.history, op.id) for op in ops})
        for link in service.cluster.network.links.values():
            link.watcher = partial(observe, service, link.watcher)

    _repeat(run, [(max(0, min(end_us, *(op.at for op in ops)) - 1), watch_links)], max(until.values()))
    return {number: tracer.hops for number, tracer in tracers.items()}


def sample_service(run: HeadlessRun, product: int, times: Iterable[int], read: Callable[[Service], T]) -> dict[int, T]:
    """Return what `read` finds at each of the times, after that instant's events."""
    samples: dict[int, T] = {}

    def sample(at: int, session: Session) -> None:
        samples[at] = read(session.services[product])

    ordered = sorted(dict.fromkeys(times))
    _repeat(run, [(at, partial(sample, at)) for at in ordered], ordered[-1])
    return samples


@gc.gc_paused()
def _repeat(run: HeadlessRun, hooks: Sequence[tuple[int, SessionHook]], until_us: int) -> None:
    session = Session(run.config, traced=False)
    runner = ScriptRunner(session, build_move_script(run.config, run.result.script), hooks)
    run_headless(session.timeline, partial(runner.advance, until_us))
