"""The real cluster of a run: keeps the processes in step with the session's machines, and sends them requests."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from contextlib import suppress
from functools import partial
from pkgutil import resolve_name

import trio

from capgame.game.config import RunConfig
from capgame.game.real.backends import Backend
from capgame.game.real.driver import ADMIN_TIMEOUT_S, Deployment, Driver, NotExecuted, RequestError, retry_until
from capgame.game.real.links import Links
from capgame.game.real.node import ServerNode
from capgame.game.real.processes import ServerFailure, ServerProcesses
from capgame.game.real.resends import ResendRecorder
from capgame.game.real.timeline import WallTimeline
from capgame.game.service import Service
from capgame.i18n import Reason, ReasonCode, tr, tr_reason
from capgame.sim.auditor import FinalValues
from capgame.sim.requests import Ok, Read, Refused, Reply, Request, Unsure, Write
from capgame.strategies.strategy import NodeStatus
from capgame.values.seed import canonical_seed
from capgame.values.sequential import CAS, Register
from capgame.values.units import SECOND_US

START_TIMEOUT_S = 60
POLL_S = 0.2
APPOINT_TIMEOUT_S = 10
GRACE_S = 0.5  # a request is abandoned this long after its client has given up


class ServerCluster:
    """Call `start`, create a session on `timeline`, then `attach` its service."""

    def __init__(
        self, config: RunConfig, backend: Backend, program: str, processes: ServerProcesses, nursery: trio.Nursery
    ) -> None:
        level = config.level
        self.processes = processes
        seed = canonical_seed(config.seed, "seed")
        self.timeline = WallTimeline(seed, min(level.deadline_us.values()), self._follow_session)
        self.timeline.seed_as_typed = config.seed.strip()
        self.server = ""  # the name and version
        self._nursery = nursery
        self._links = Links()
        self._knobs = dict(config.knobs)
        self._lag_us = dict(level.cluster.lag_us)
        self._timeout_s = max(level.timeout_us.values()) / SECOND_US
        deployment = Deployment(
            program=program,
            folders=processes.folders,
            knobs=self._knobs,
            first_leader=config.first_leader,
            lag_us=self._lag_us,
            timeout_s=self._timeout_s,
            links=self._links,
            nursery=nursery,
        )
        self.driver: Driver = resolve_name(backend.driver)(deployment)
        self._first_statuses: dict[str, NodeStatus] = {}
        self._nodes: dict[str, ServerNode] = {}  # the incarnation that each running process belongs to
        self._paused: dict[str, bool] = {}

    async def start(self) -> None:
        """Start the servers and wait until they form a cluster. Raises ServerFailure."""
        await self.driver.open_proxies()
        for name in self.driver.names:
            self.processes.start(name, self.driver.command(name))
        self._nursery.start_soon(self._watch_processes)
        with trio.move_on_after(START_TIMEOUT_S):
            self.server = await self.driver.wait_ready()
            await retry_until(self._read_first_statuses)
            return
        tail = self.processes.log_tail(self.driver.names[0])
        raise ServerFailure("\n  ".join([tr("real.not-ready", seconds=START_TIMEOUT_S), *tail]))

    async def _read_first_statuses(self) -> bool:
        self._first_statuses = {name: await self.driver.status(name) for name in self.driver.names}
        return any(status.leads for status in self._first_statuses.values())

    async def _watch_processes(self) -> None:
        while True:
            self.processes.check_alive()
            await trio.sleep(POLL_S)

    def attach(self, service: Service) -> None:
        self._links.cluster = cluster = service.cluster
        self._resends = ResendRecorder(service)
        for node in cluster.nodes:
            assert isinstance(node, ServerNode)
            self._adopt(node)

    def _adopt(self, node: ServerNode) -> None:
        self._nodes[node.name] = node
        self._paused[node.name] = False
        self._nursery.start_soon(self._poll, node)

    def _follow_session(self) -> None:
        """Kill, start, stop and continue processes to match the machines, and pass on changes of links and knobs."""
        cluster = self._links.cluster
        assert cluster is not None, "the timeline runs only after `attach`"
        self._knobs.update(cluster.knobs)
        for name, machine in cluster.machines.items():
            node = machine.node
            if node is not self._nodes.get(name):
                self.processes.kill(name)
                self._nodes.pop(name, None)
                if isinstance(node, ServerNode):
                    self._restart(node)
            if node is not None and machine.paused != self._paused[name]:
                self._paused[name] = machine.paused
                self.processes.set_paused(name, machine.paused)
        self._links.refresh()

    def _restart(self, node: ServerNode) -> None:
        if node.wiped:
            self.processes.wipe(node.name)
        self.driver.prepare_restart(node.name, wiped=node.wiped)
        self.processes.start(node.name, self.driver.command(node.name))
        self._adopt(node)

    async def _poll(self, node: ServerNode) -> None:
        while node.owner.alive:
            if node.owner.awake:
                await self._refresh(node)
            await trio.sleep(POLL_S)

    async def _refresh(self, node: ServerNode) -> None:
        """Read a server's status and the keys on screen. If it does not answer, the previous ones stay."""
        with trio.move_on_after(ADMIN_TIMEOUT_S), suppress(RequestError):
            self.timeline.post(node.owner, partial(node.update, await self.driver.status(node.name)))
            if keys := node.watched_keys.select_for_poll(self.timeline.now):
                node.watched_keys.record(keys, await self.driver.read(node.name, keys, local=True))

    @property
    def forwards(self) -> bool:
        return self.driver.forwards

    def initial_status(self, name: str, boot: int) -> NodeStatus:
        """Return what to show for a node until its server has answered."""
        if boot == 1:
            return self._first_statuses[name]
        return NodeStatus(self.driver.follower_role, leads=False, epoch=0, newest=0)

    def submit(self, node: ServerNode, request: Request, local: bool, on_reply: Callable[[Reply], None]) -> None:
        """Send a request to a node's server. `on_reply` runs on the timeline, unless the node has crashed by then."""

        async def serve() -> None:
            reply: Reply = Unsure(Reason(ReasonCode.NO_ANSWER, node=node.name))
            with trio.move_on_after(self._timeout_s + GRACE_S):
                reply = await self._execute(node.name, request, local)
            if isinstance(request, Write) and isinstance(reply, Refused):
                self._resends.refused(request)
            self.timeline.post(node.owner, partial(on_reply, reply))

        if isinstance(request, Write):
            self._resends.sending(request)
        self._nursery.start_soon(serve)

    async def _execute(self, name: str, request: Request, local: bool) -> Reply:
        try:
            if isinstance(request, Read):
                (value,) = await self.driver.read(name, [request.key], local=local)
                return Ok(value, name)
            if request.f == CAS:
                previous = await self.driver.compare_and_set(name, request.key, *request.value)
                _, result = Register().step(CAS, request.value, previous)
                return Ok(result.value, name, result.no)
            await self.driver.write(name, request.key, request.value)
        except NotExecuted as error:
            return Refused(str(error))
        except RequestError as error:
            return Unsure(str(error))
        return Ok(request.value, name)

    def appoint(self, verb: str, node: ServerNode) -> None:
        """Start a promotion or a leadership transfer. If the server does not carry it out, the pager says so."""
        self._nursery.start_soon(self._appoint, verb, node)

    async def _appoint(self, verb: str, node: ServerNode) -> None:
        why: str = Reason(ReasonCode.NO_ANSWER, node=node.name)
        try:
            with trio.move_on_after(APPOINT_TIMEOUT_S):
                await self.driver.appoint(node.name)
                await self._refresh(node)
                return
        except RequestError as error:
            why = str(error)
        notice = tr("real.move-failed", move=f"{verb} {node.name}", why=tr_reason(why))
        self.timeline.post(self.timeline.world, partial(node.report_to_console, notice))

    def end_shift(self) -> None:
        """Stop measuring lag, and let replicas catch up without the level's replication lag."""
        self.timeline.stop_measuring()
        self._lag_us.clear()
        self._links.notify_changed()

    async def read_final_values(self, names: Sequence[str], keys: Sequence[str]) -> FinalValues | None:
        """Return every key's value on each of these servers, or None if the cluster has not converged yet.

        As in the simulator, a server that is left without a primary gives no answer.
        """
        with trio.move_on_after(APPOINT_TIMEOUT_S), suppress(RequestError):
            if not await self.driver.has_converged():
                return None
            statuses = {name: await self.driver.status(name) for name in self.driver.names}
            leaders = [name for name, status in statuses.items() if status.leads]
            names = [name for name in names if statuses[name].leader in leaders]
            values = {name: await self.driver.read(name, keys, local=False) for name in names if keys}
            return {key: {name: values[name][index] for name in names} for index, key in enumerate(keys)}
        return None
