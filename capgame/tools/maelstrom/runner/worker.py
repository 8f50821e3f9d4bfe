"""A load worker, which performs operations against one node and records them."""

from __future__ import annotations

import asyncio
from typing import Any

from capgame.tools.maelstrom.runner.cluster import ProcessCluster
from capgame.tools.maelstrom.transport.client import MaelstromClient, RequestFailed
from capgame.tools.maelstrom.workloads import OperationRequest


class LoadWorker:
    """Performs one operation at a time.

    As in Jepsen, it continues as a new process after an indefinite failure, because that operation may still take
    effect at any time.
    """

    def __init__(self, number: int, cluster: ProcessCluster) -> None:
        self.number = self._process = number
        self.node = cluster.plan.node_of(number)
        self._cluster = cluster
        self._client: MaelstromClient | None = None
        self._task: asyncio.Task[Any] | None = None

    @property
    def idle(self) -> bool:
        return self._task is None or self._task.done()

    def begin(self, request: OperationRequest) -> asyncio.Task[Any]:
        self._task = self._cluster.tasks.create_task(self.perform(request))
        return self._task

    async def wait_idle(self) -> None:
        if self._task is not None:
            await asyncio.wait([self._task])

    def give_up(self) -> None:
        if self._client is not None:
            self._client.give_up()

    async def perform(self, request: OperationRequest) -> Any:
        cluster, record = self._cluster, self._cluster.recorder.event
        await cluster.wait_restarted(self.node)
        client = self._client = self._client or cluster.client(self.node)
        record("invoke", self._process, self.number, self.node, request.f, request.key, request.value, request.final)
        try:
            result = await cluster.workload.perform(client, request)
        except RequestFailed as failed:
            definite = failed.definite or request.f == "read"
            record("done", self._process, "fail" if definite else "info", None, client.answered_by, failed.error)
            if not definite:
                self._become_new_process(client, request)
            return None
        record("done", self._process, "ok", result, client.answered_by, "")
        return result

    def _become_new_process(self, client: MaelstromClient, request: OperationRequest) -> None:
        self._process += self._cluster.plan.workers
        self._cluster.workload.on_indefinite(request)
        if not self._cluster.workload.keeps_client:
            client.close()
            self._client = None
