"""The node processes of a test: starts them, injects faults, and notices when they exit."""

from __future__ import annotations

import asyncio
import signal
from collections.abc import Callable, Coroutine, Sequence
from dataclasses import dataclass
from functools import partial
from typing import Any

from capgame.errors import shorten
from capgame.i18n import tr
from capgame.tools.maelstrom.faults import FaultEvent, FaultState
from capgame.tools.maelstrom.plan import MaelstromPlan
from capgame.tools.maelstrom.recorder import RecordingWriter
from capgame.tools.maelstrom.transport.client import INIT_RPC, NO_REPLY, MaelstromClient, RequestFailed
from capgame.tools.maelstrom.transport.network import MaelstromNetwork
from capgame.tools.maelstrom.transport.processes import NodeProcess, ProcessLauncher
from capgame.tools.maelstrom.workloads import WORKLOADS

INIT_TIMEOUT_S, SLOW_START_S = 10, 3
MAX_TOTAL_BACKLOG_BYTES = 64 << 20  # unread input, summed over all programs


@dataclass(frozen=True, slots=True)
class HarnessHooks:
    """Optional observers and controls of a run."""

    note: Callable[[str], None] = lambda _sentence: None
    stderr: Callable[[str, bytes], None] | None = None
    trace: Callable[[str, str], None] | None = None
    orders: int | None = None  # a pipe of JSON lines, [order, nodes]; closing it stops the run


class ProcessCluster:
    """One process per node, connected to the network."""

    def __init__(self, plan: MaelstromPlan, recorder: RecordingWriter, hooks: HarnessHooks) -> None:
        self.plan, self.recorder, self._hooks = plan, recorder, hooks
        self.workload = WORKLOADS[plan.workload](plan)
        self.fault_state = FaultState(plan.nodes)
        self.network = MaelstromNetwork(plan, recorder, self.fault_state, hooks.trace)
        self.tasks = asyncio.TaskGroup()
        self._launcher = ProcessLauncher(plan.command)
        self._setup_clients: dict[str, MaelstromClient] = {}  # clients that are setting up a node
        self._restarts: dict[str, asyncio.Task[None]] = {}
        self._crashed: set[str] = set()
        self._held = False

    @property
    def alive(self) -> bool:
        return len(self._crashed) < len(self.plan.nodes)

    def client(self, node: str) -> MaelstromClient:
        return MaelstromClient(node, self.network, self.recorder)

    async def start(self) -> bool:
        """Launch all nodes. Return whether each answered `init` and the workload's set-up messages."""
        for node in self.plan.nodes:
            self._launch(node)
        for step in (self._init, self.workload.set_up):
            if not all(await asyncio.gather(*(self._run_setup_step(node, step) for node in self.plan.nodes))):
                return False
        return True

    def _launch(self, node: str) -> None:
        backlog = MAX_TOTAL_BACKLOG_BYTES // len(self.plan.nodes)
        on_line, log = partial(self.network.receive_line, node), partial(self._log, node)
        self.network.programs[node] = NodeProcess(self._launcher, on_line, log, backlog)

    async def _run_setup_step(self, node: str, step: Callable[[MaelstromClient], Coroutine[Any, Any, None]]) -> bool:
        client = self._setup_clients[node] = self.client(node)
        try:
            await step(client)
        except RequestFailed as failed:
            if node not in self.fault_state.down:
                request_type = "init" if step == self._init else "topology"
                self.recorder.note("start", "", partial(_describe_start_failure, node, request_type, failed.error))
            return False
        finally:
            client.close()
        return True

    async def _init(self, client: MaelstromClient) -> None:
        node, program = client.node, self.network.programs[client.node]

        def note_slow_start() -> None:
            if not (program.has_written or program.ended):
                self.recorder.note("slow-start", "", lambda: tr("nodes.init-waiting", node=node, seconds=SLOW_START_S))

        timer = asyncio.get_running_loop().call_later(SLOW_START_S, note_slow_start)
        try:
            await client.call(INIT_RPC, {"node_id": node, "node_ids": self.plan.nodes}, INIT_TIMEOUT_S)
        finally:
            timer.cancel()

    def inject(self, kind: str, nodes: Sequence[str], *, by_hand: bool = False, aimed: bool = False) -> None:
        if kind == "restart":
            nodes = [node for node in nodes if node in self.fault_state.down]
        elif kind == "resume":
            nodes = [node for node in nodes if node in self.fault_state.paused]
        elif kind in ("kill", "pause"):  # a node that is paused while starting would miss `init`
            spared = self.fault_state.down | (self.network.starting if kind == "pause" else set())
            nodes = [node for node in nodes if node not in spared]
        if not nodes and not (kind == "heal" and self.fault_state.cut):
            return
        self.recorder.event("fault", kind, nodes, by_hand, aimed)
        self.fault_state.apply(FaultEvent(self.recorder.now(), kind, nodes))
        for node in nodes:
            if kind in ("kill", "died"):
                self._kill(node)
            elif kind == "restart":
                self.network.starting.add(node)
                self._restarts[node] = self.tasks.create_task(self._restart(node))
            elif kind in ("pause", "resume") and not self._held:
                self.network.programs[node].signal(signal.SIGSTOP if kind == "pause" else signal.SIGCONT)

    def repair_all(self, *, crashed: bool, by_hand: bool = False) -> None:
        """End all faults. With `crashed`, also restart the nodes that exited by themselves."""
        for kind, nodes in self.fault_state.repairs():
            self.inject(kind, [node for node in nodes if crashed or node not in self._crashed], by_hand=by_hand)

    def hold(self, number: int) -> None:
        """Send SIGSTOP or SIGCONT to every node. Nodes that a fault has paused stay stopped."""
        self._held = number == signal.SIGSTOP
        for node, program in self.network.programs.items():
            program.signal(signal.SIGSTOP if node in self.fault_state.paused else number)

    def _kill(self, node: str) -> None:
        self.network.programs[node].end()
        if node in self._restarts:
            self._restarts.pop(node).cancel()
        elif node in self._setup_clients:
            self._setup_clients[node].give_up()

    async def _restart(self, node: str) -> None:
        """Relaunch a node. Until it is set up, its workers wait and peer messages are dropped: `init` comes first."""
        self._crashed.discard(node)
        self._launch(node)
        if await self._run_setup_step(node, self._init):
            await self._run_setup_step(node, self.workload.set_up)
        self.network.starting.discard(node)

    async def wait_restarted(self, *nodes: str) -> None:
        if starting := [
            task for node, task in self._restarts.items() if node in (nodes or self._restarts) and not task.done()
        ]:
            await asyncio.wait(starting)

    def check_processes(self) -> None:
        """Record the programs that have exited, or have left a line without its newline."""
        for node, program in [(node, process) for node, process in self.network.programs.items() if not process.ended]:
            if (status := program.status()) is not None:
                self._crashed.add(node)
                self.inject("died", [node])
                self.recorder.note("died", "", partial(_describe_exit, node, status))
            if line := program.unfinished_line(stopped=node in self.fault_state.paused):
                self.recorder.note("newline", "", partial(_describe_missing_newline, node, line))

    def _log(self, node: str, text: bytes) -> None:
        self.recorder.log(node, text)
        if self._hooks.stderr is not None:
            self._hooks.stderr(node, text)

    def end(self) -> None:
        try:
            for program in self.network.programs.values():
                program.signal(signal.SIGKILL)  # kill them all first, then wait for each
            for program in self.network.programs.values():
                program.end()
        finally:
            self._launcher.close()


def _describe_start_failure(node: str, request: str, error: str) -> str:
    if error != NO_REPLY:
        return tr("nodes.start-refused", node=node, request=request, error=error)
    return (
        tr("nodes.init-silent", node=node, seconds=INIT_TIMEOUT_S)
        if request == "init"
        else tr("nodes.topology-silent", node=node)
    )


def _describe_missing_newline(node: str, line: bytes) -> str:
    return tr("nodes.no-newline", node=node, line=shorten(line.decode(errors="replace")))


def _describe_exit(node: str, status: int) -> str:
    if status < 0:
        return tr("nodes.died-of-signal", node=node, signal=signal.strsignal(-status) or -status)
    if status == 0:
        return tr("nodes.died-quietly", node=node)
    return tr("nodes.died", node=node, status=status)
