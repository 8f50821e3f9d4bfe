"""Runs one test: starts the programs, applies load and faults, lets them recover, reads them, and stops them.

The harness checks nothing; it only writes the recording. Everything runs in real time on one asyncio loop. The loop's
clock can be paused, which also pauses latencies, timeouts, load and faults.
"""

from __future__ import annotations

import asyncio
import json
import os
import signal
import time
from collections.abc import Sequence
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import cast

from capgame.errors import BadInput
from capgame.i18n import tr
from capgame.sim.rng import RandomStreams, random_below
from capgame.tools.maelstrom.plan import MaelstromPlan
from capgame.tools.maelstrom.recorder import TICK_S, RecordingWriter
from capgame.tools.maelstrom.recording import ReplayScript
from capgame.tools.maelstrom.runner.cluster import HarnessHooks, ProcessCluster
from capgame.tools.maelstrom.runner.nemesis import replay_faults, run_nemesis
from capgame.tools.maelstrom.runner.worker import LoadWorker
from capgame.tools.maelstrom.transport.client import REQUEST_TIMEOUT_S
from capgame.tools.maelstrom.transport.network import describe_storm
from capgame.tools.maelstrom.workloads import READ_ONLY_OPERATIONS

MAX_HISTORY_BYTES = 100 << 20  # limits the recorded results, which the checkers keep in memory
MAX_CATCH_UP_S = 0.05  # the generator catches up at most this much, so no burst follows a stall
ORDER_HOLD, ORDER_RESUME, ORDER_FINISH, ORDER_REPAIR = (
    "hold",
    "go",
    "finish",
    "mend",
)  # commands from the screen; every fault kind is also one


def run_plan(
    plan: MaelstromPlan, path: Path, script: ReplayScript | None = None, hooks: HarnessHooks | None = None
) -> None:
    """Run a test and record it at `path`. A `script` replaces the generated load and faults. Raises BadInput."""
    with asyncio.Runner(loop_factory=PausableLoop) as runner:
        runner.run(_run_and_record(plan, path, script, hooks or HarnessHooks()))


async def _run_and_record(plan: MaelstromPlan, path: Path, script: ReplayScript | None, hooks: HarnessHooks) -> None:
    now = asyncio.get_running_loop().time
    started, end_status = now(), "stopped"
    scripted = None if script is None else sum(map(len, script.requests.values()))
    recorder = RecordingWriter(path, plan, lambda: int((now() - started) * 1e6), hooks.note, scripted)
    try:
        end_status = await MaelstromHarness(plan, recorder, script, hooks).run()
    finally:
        recorder.close(end_status)


class PausableLoop(asyncio.SelectorEventLoop):
    """An event loop whose clock can be paused."""

    _paused_total_s = 0.0
    paused_at: float | None = None

    def time(self) -> float:
        return time.monotonic() - self._paused_total_s if self.paused_at is None else self.paused_at

    def pause(self) -> None:
        self.paused_at = self.time()

    def resume(self) -> None:
        self._paused_total_s, self.paused_at = time.monotonic() - self.time(), None


class MaelstromHarness:
    def __init__(
        self, plan: MaelstromPlan, recorder: RecordingWriter, script: ReplayScript | None, hooks: HarnessHooks
    ) -> None:
        self._plan, self._recorder, self._script, self._hooks = plan, recorder, script, hooks
        self._loop = cast("PausableLoop", asyncio.get_running_loop())
        self._cluster = ProcessCluster(plan, recorder, hooks)
        self._workers = [LoadWorker(number, self._cluster) for number in range(plan.workers)]
        self._idle_workers = asyncio.Semaphore(plan.workers)
        self._load_finished = asyncio.Event()  # set to end the load phase
        self._main = asyncio.current_task()
        self._writes = 0
        self._order_buffer = b""
        self._loading = False
        self._storm: tuple[str, str, int] | None = None

    async def run(self) -> str:
        """Run all phases. Return "done", or "failed" if the cluster did not start."""
        cluster = self._cluster
        if self._hooks.orders is not None:
            self._loop.add_reader(self._hooks.orders, self._process_orders, self._hooks.orders)
        try:
            async with cluster.tasks:
                ticking = cluster.tasks.create_task(self._tick())
                started = await cluster.start()
                if started:
                    await self._run_load()
                    await self._recover()
                ticking.cancel()
                cluster.check_processes()
        except ExceptionGroup as group:  # raise the error itself, not the task group's wrapper
            raise group.exceptions[0] from None
        finally:
            cluster.end()
            self._record_traffic()
        return "done" if started else "failed"

    async def _run_load(self) -> None:
        plan, cluster, script = self._plan, self._cluster, self._script
        self._recorder.event("phase", "load")
        cluster.network.latency_enabled = self._loading = True
        start, traffic = cluster.tasks.create_task, cluster.network.recent_traffic
        if script is None:
            names = [name for name in plan.nemesis if name != "partition" or len(plan.nodes) > 1]
            faults = [start(run_nemesis(name, plan, cluster.inject, lambda: self._writes, traffic)) for name in names]
            load = [start(self._generate())] if plan.rate else []
        else:
            faults = [start(replay_faults(script.faults, plan, cluster.inject, traffic))]
            load = [start(self._replay_requests(worker, script)) for worker in self._workers]
        timer = self._loop.call_later(plan.time_limit, self._load_finished.set)
        await self._load_finished.wait()
        timer.cancel()
        self._loading = False
        for task in faults:
            task.cancel()
        self._recorder.event("phase", "rest")
        cluster.repair_all(crashed=False)
        if script is not None and self._loop.time() >= timer.when() - TICK_S:  # workers that are behind catch up
            await asyncio.wait(load, timeout=REQUEST_TIMEOUT_S)
        for task in load:
            task.cancel()

    async def _recover(self) -> None:
        cluster = self._cluster
        for worker in self._workers:
            await worker.wait_idle()
        await cluster.wait_restarted()
        if cluster.workload.has_final_reads:
            until = self._loop.time() + self._plan.recovery
            while cluster.alive and self._loop.time() < until:
                await asyncio.sleep(min(TICK_S, until - self._loop.time()))
            self._recorder.event("phase", "final")
            up = [worker for worker in self._workers if worker.node not in cluster.fault_state.down]
            await asyncio.gather(*(cluster.workload.run_final_reads(worker.number, worker.perform) for worker in up))

    async def _generate(self) -> None:
        """Give operations to idle workers at the plan's rate, with random gaps like Jepsen's `stagger`."""
        draw, at, size = RandomStreams(self._plan.seed).draw("load"), self._loop.time(), len(self._workers)
        while True:
            await self._idle_workers.acquire()
            first = random_below(draw, size)
            worker = next(candidate for step in range(size) if (candidate := self._workers[(first + step) % size]).idle)
            request = self._cluster.workload.next_request(worker.number)
            self._writes += request.f not in READ_ONLY_OPERATIONS
            worker.begin(request).add_done_callback(lambda _: self._idle_workers.release())
            at = max(at + 2 * draw() / self._plan.rate, self._loop.time() - MAX_CATCH_UP_S)
            await asyncio.sleep(at - self._loop.time())

    async def _replay_requests(self, worker: LoadWorker, script: ReplayScript) -> None:
        started = self._loop.time()
        for at, request in script.requests.get(worker.number, ()):
            await asyncio.sleep(started + at / 1e6 - self._loop.time())
            worker.begin(request)
            await worker.wait_idle()

    async def _tick(self) -> None:
        since = self._loop.time()
        while True:
            await asyncio.sleep(TICK_S)
            self._cluster.check_processes()
            if (passed := self._loop.time() - since) >= 1:
                self._storm, since = self._cluster.network.detect_storm(passed), since + passed
                if self._storm is not None:
                    self._recorder.note("storm", "", partial(describe_storm, self._storm))
            if self._loading and self._recorder.history_bytes > MAX_HISTORY_BYTES:
                self._recorder.note("history", "", lambda: tr("nodes.history-full", megabytes=MAX_HISTORY_BYTES >> 20))
                self._load_finished.set()
            if not self._cluster.alive:
                self._load_finished.set()
                for worker in self._workers:
                    worker.give_up()
            self._record_traffic()
            self._recorder.flush()

    def _record_traffic(self) -> None:
        network = self._cluster.network
        self._recorder.event(
            "tick",
            network.server_messages,
            network.client_messages,
            network.lost,
            self._recorder.unrecorded,
            self._storm,
        )

    def _process_orders(self, pipe: int) -> None:
        """Execute the player's pending orders. While the run is on hold, block here until the next one."""
        while (order := self._read_order(pipe, wait=self._loop.paused_at is not None)) is not None:
            self._execute_order(*order)
            with suppress(BadInput):  # the next tick hits the same error and ends the run
                self._recorder.flush()
        self._loop.resume()

    def _execute_order(self, kind: str, nodes: Sequence[str]) -> None:
        """Faults are accepted only during the load; just before the final reads they would fail any program."""
        if kind == ORDER_HOLD:
            self._cluster.hold(signal.SIGSTOP)
            self._loop.pause()
            self._record_traffic()
        elif kind == ORDER_RESUME:
            self._loop.resume()
            self._cluster.hold(signal.SIGCONT)
        elif kind == ORDER_FINISH:
            self._load_finished.set()
        elif self._loading and kind == ORDER_REPAIR:
            self._cluster.repair_all(crashed=True, by_hand=True)
        elif self._loading:
            self._cluster.inject(kind, nodes, by_hand=True)

    def _read_order(self, pipe: int, *, wait: bool) -> tuple[str, Sequence[str]] | None:
        os.set_blocking(pipe, wait)
        while b"\n" not in self._order_buffer:
            try:
                read = os.read(pipe, 4096)
            except BlockingIOError:
                return None
            if not read:  # the screen has exited
                assert self._main is not None
                self._loop.remove_reader(pipe)
                self._main.cancel()
                return None
            self._order_buffer += read
        line, _, self._order_buffer = self._order_buffer.partition(b"\n")
        kind, nodes = json.loads(line)
        return kind, nodes
