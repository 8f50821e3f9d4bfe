"""The node that represents a real server inside the session.

Clients reach it over the simulated network, so their latency, routes and cuts work as usual. It passes their requests
to the server and shows the server's latest status. While its machine is paused, requests wait here instead of in the
server's socket.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from typing import Any, Protocol

from capgame.game.real.backends import Backend
from capgame.game.real.watched_keys import WatchedKeys
from capgame.i18n import Reason, ReasonCode
from capgame.sim.cluster import Cluster
from capgame.sim.handlers import on
from capgame.sim.machine import Machine
from capgame.sim.requests import Read, Refused, Reply, Request, Write
from capgame.strategies.inspector import ReplicaInspector
from capgame.strategies.primary_backup.messages import FORWARD_TIMEOUT_US
from capgame.strategies.strategy import NodeStatus, Strategy
from capgame.values.move_kind import MoveKind
from capgame.values.sequential import State


class Servers(Protocol):
    """What a node needs from the real cluster."""

    @property
    def forwards(self) -> bool: ...

    def initial_status(self, name: str, boot: int) -> NodeStatus: ...

    def submit(self, node: ServerNode, request: Request, local: bool, on_reply: Callable[[Reply], None]) -> None: ...

    def appoint(self, verb: str, node: ServerNode) -> None: ...


class ServerInspector(ReplicaInspector):
    polls_copies = True


class ServerNode(Strategy):
    """One incarnation of a server. `wiped` is whether the crash before it erased the disk."""

    def __init__(self, machine: Machine, cluster: Cluster, boot: int, servers: Servers) -> None:
        super().__init__(machine, cluster, boot)
        self._servers = servers
        self._status = servers.initial_status(self.name, boot)
        self.watched_keys = WatchedKeys()
        self.wiped = boot > 1 and "formatted" not in self.disk
        self.disk.preload("formatted", True)

    async def main(self) -> None:
        self.update(self._status)

    def update(self, status: NodeStatus) -> None:
        """Record what the server has reported about itself."""
        self._status = status
        if status.leads and status.epoch != self.latest_leader_term.epoch:
            self.take_lead(status.epoch)

    def view(self) -> NodeStatus:
        return replace(self._status, leads=False) if self.machine.fenced else self._status

    def copy_of(self, key: str) -> State:
        """Return the server's own value at the last poll. The first call for a key starts polling, and returns None."""
        return self.watched_keys.get(key, self.cluster.timeline.now)

    @on(Read, Write)
    async def request(self, source: str, request: Request) -> Reply:
        """Pass a request to this node's server, or forward it to the primary if the server would not."""
        mode = self.machine.reads
        local = type(request) is Read and (mode == "stale" or (not mode and self.knob("reads") == "nearest"))
        if local or self._servers.forwards or self._status.leads:
            return await self._ask_server(request, local)
        if source in self.members:
            return Refused(Reason(ReasonCode.NOT_PRIMARY, node=self.name))
        if self._status.leader is None:
            return Refused(Reason(ReasonCode.KNOWS_NO_PRIMARY, node=self.name))
        return await self.forward(self._status.leader, request, FORWARD_TIMEOUT_US)

    async def _ask_server(self, request: Request, local: bool) -> Reply:
        timeline = self.cluster.timeline
        task = timeline.current
        assert task is not None, "_ask_server() must be awaited in a task"
        self._servers.submit(self, request, local, lambda reply: timeline.wake(task, reply))
        reply: Reply = await timeline.park()
        return reply


def real_strategy(simulated: type[Strategy], servers: Servers, backend: Backend) -> type[Strategy]:
    """Return a strategy that describes itself as `simulated` does, but whose nodes and moves are the real cluster's."""

    def operate(cluster: Cluster, verb: str, args: tuple[str, ...], _epoch: int) -> str | None:
        if reason := _noop_reason(cluster, verb, args):
            return reason
        target = cluster.answering(ServerNode).get(args[0])
        if target is None:
            return Reason(ReasonCode.DOWN, target=args[0])
        if verb == MoveKind.TRANSFER and not any(map(cluster.console_reaches, _leaders(cluster))):
            return Reason(ReasonCode.NO_LEADER_IN_REACH if _leaders(cluster) else ReasonCode.NOBODY_LEADS)
        servers.appoint(verb, target)
        return None

    overrides: dict[str, Any] = {
        "verbs": tuple(verb for verb in simulated.verbs if verb in backend.verbs),
        "knobs": {name: backend.narrow(knob) for name, knob in simulated.knobs.items()},
        "inspector_class": ServerInspector,
        "create_node": staticmethod(lambda machine, cluster, boot: ServerNode(machine, cluster, boot, servers)),
        "operate": staticmethod(operate),
        "why_no_effect": staticmethod(_noop_reason),
        # These inspect simulated nodes; the base class's versions say that nothing is known.
        **{hook: vars(Strategy)[hook] for hook in ("move_outcome", "repair_goal", "repair_left")},
    }
    return type(simulated.__name__, (simulated,), overrides)


def _leaders(cluster: Cluster) -> list[str]:
    return [name for name, node in cluster.answering(ServerNode).items() if node.view().leads]


def _noop_reason(cluster: Cluster, verb: str, args: tuple[str, ...]) -> str | None:
    if verb not in (MoveKind.PROMOTE, MoveKind.TRANSFER):
        return None
    (target,) = args
    if target not in _leaders(cluster) or cluster.takeovers[-1].node != target:
        return None
    if verb == MoveKind.PROMOTE:
        return Reason(ReasonCode.ALREADY_PRIMARY, target=target)
    return Reason(ReasonCode.ALREADY_LEADER, name=target)
