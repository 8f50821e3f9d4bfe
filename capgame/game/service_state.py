"""What the parts of a service may use of it. `service` imports them, so they can't import `Service`."""

from __future__ import annotations

from typing import Protocol

from capgame.game.config import RunConfig
from capgame.game.scoring.judge import Judge
from capgame.levels.level import Level
from capgame.sim.auditor import FinalValues
from capgame.sim.cluster import Cluster
from capgame.sim.timeline import Timeline
from capgame.sim.workers import LockWorkers
from capgame.sim.workloads.base import Workload
from capgame.strategies.inspector import ReplicaInspector
from capgame.strategies.strategy import NodeStatus


class ServiceState(Protocol):
    config: RunConfig
    level: Level
    timeline: Timeline
    workload: Workload
    cluster: Cluster
    judge: Judge
    final_values: FinalValues
    silent_nodes: dict[str, tuple[str, ...]]
    responders: dict[str, str]
    lifted_fences: tuple[str, ...]
    reported_links: set[tuple[int, str]]

    @property
    def worker_groups(self) -> tuple[LockWorkers, ...]: ...

    @property
    def inspector(self) -> ReplicaInspector: ...

    @property
    def lacks_leader(self) -> bool: ...

    def leader_name(self) -> str: ...

    def statuses(self) -> dict[str, NodeStatus]: ...

    def followers(self) -> list[str]: ...

    def removed_nodes(self) -> list[str]: ...

    def notify(self, text: str) -> str: ...
