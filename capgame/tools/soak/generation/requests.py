"""Draws the explicit requests of a sparse case."""

from __future__ import annotations

from capgame.checkers.history.operation import OK
from capgame.levels.level import Level
from capgame.levels.sections.requests import ManualRequest, RequestValue
from capgame.sim.workloads.base import ArgumentKind
from capgame.tools.soak.claims import strategy_nodes
from capgame.tools.soak.generation.recorder import CaseRecorder
from capgame.tools.soak.generation.rng import CaseRng
from capgame.values.sequential import READ_OPERATIONS


class RequestSource:
    """Draws requests with valid arguments for any workload."""

    def __init__(self, rng: CaseRng, setup: Level, recorder: CaseRecorder) -> None:
        self.servers = [node for node in strategy_nodes(setup) if node not in setup.cluster.witnesses]
        self._rng, self._recorder = rng, recorder
        self._workload = recorder.session.service.workload
        self._operations = [f for f, share in setup.workload.shares if share]
        self._retry = setup.workload.retry > 0
        self._key = ""
        self._last_number = 0
        self._written: list[ManualRequest] = []  # the episode's updates that have a number

    def start_episode(self, number: int) -> None:
        stocks = self._workload.stocks
        self._key = stocks[number % len(stocks)] if stocks else f"{self._workload.key_prefix}{number}"
        self._written.clear()

    def send(self, node: str, at: int, *, is_read: bool) -> None:
        numbers = [
            self._workload.number_in(request.operation, request.value) or 0
            for request in self._written
            if request.at < at
        ]
        f = self._draw_operation(is_read=is_read, may_remove=bool(numbers))
        request = ManualRequest(at, node, f, self._key, self._draw_argument(f, numbers), retry=self._retry)
        if self._workload.number_in(f, request.value) is not None:
            self._written.append(request)
        self._recorder.add_request(request)

    def _draw_operation(self, *, is_read: bool, may_remove: bool) -> str:
        """Favour the operations that have succeeded, since a strategy may refuse all of a kind."""
        arguments, history = self._workload.arguments, self._recorder.session.judge.history.operations
        possible = [f for f in self._workload.operations if may_remove or arguments.get(f) is not ArgumentKind.EXISTING]
        fitting = [f for f in possible if (f in READ_OPERATIONS) == is_read] or possible
        served = [f for f in fitting if any(op.f == f and op.completion is OK for op in history)]
        offered = [f for f in fitting if f in self._operations]
        return self._rng.choice([*fitting[:1], *offered, *served, *served, *served])

    def _draw_argument(self, f: str, numbers: list[int]) -> RequestValue:
        rng = self._rng
        self._last_number += f in self._workload.arguments
        match self._workload.arguments.get(f):
            case None:
                return None
            case ArgumentKind.UNIQUE:
                return self._last_number
            case ArgumentKind.SWAP:
                return rng.choice([0, *numbers][-2:]), self._last_number
            case ArgumentKind.EXISTING:
                return rng.choice(numbers)
            case ArgumentKind.AMOUNT:
                return rng.between(1, 60)
            case ArgumentKind.TRANSFER:
                return rng.choice(self._workload.stocks), rng.between(1, 60)
