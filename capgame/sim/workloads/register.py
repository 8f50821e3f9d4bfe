"""The register workload: read, write and compare-and-set. The level's consistency model defines its anomalies.

Every written value is unique within the run (1, 2, 3... in order of invocation), which makes online checking fast. With
`fresh` keys, every write has its own key and reads choose among acknowledged keys, so a later write cannot hide a lost
one. A cas also uses such keys; it hides nothing, because it succeeds only on the expected value.

A cas expects the latest value that any client has seen for its key, and fails if that is out of date.
"""

from __future__ import annotations

from typing import Any

from capgame.checkers.anomaly import Anomaly, AnomalyKind
from capgame.checkers.final_state import FinalState
from capgame.checkers.history.operation import OK, Operation
from capgame.checkers.messages.phrases import NodeContext, no_context
from capgame.checkers.online import CombinedChecker, OnlineChecker
from capgame.i18n import tr_lazy
from capgame.sim.group import Arrival
from capgame.sim.workloads.base import ArgumentKind, Workload, WorkloadConfig, WorkloadParameter, WorkloadVocabulary
from capgame.sim.workloads.register_checks import create_register_checker, final_register_anomalies
from capgame.values.sequential import CAS, INITIAL_VALUE, READ, WRITE, Register
from capgame.values.write_order import WriteOrder


class RegisterWorkload(Workload):
    """Registers. The `keys` parameter is their number, or None for a fresh key per write."""

    id = "register"
    title = tr_lazy("workloads.register")
    wrong = tr_lazy("workloads.register-wrong")
    wrong_in_brief = tr_lazy("workloads.register-brief")
    operations = {
        READ: tr_lazy("workloads.read"),
        WRITE: tr_lazy("workloads.write"),
        CAS: tr_lazy("workloads.cas"),
    }
    arguments = {WRITE: ArgumentKind.UNIQUE, CAS: ArgumentKind.SWAP}
    nouns = {CAS: ("conditional write", "conditional writes")}
    parameters = (WorkloadParameter("keys", "fresh", tr_lazy("workloads.keys"), "8"),)
    models = ("linearizable", "sequential", "causal", "sessions", "eventual")
    anomalies = frozenset(
        (
            AnomalyKind.LEAK,
            AnomalyKind.LOST_OWN_WRITE,
            AnomalyKind.WENT_BACK,
            AnomalyKind.LOST_WRITE,
            AnomalyKind.NEW_OLD_INVERSION,
        )
    )
    words = WorkloadVocabulary(versions=True, subject="version", updates={WRITE: "ledger.writes"})
    sequential = Register()

    def __init__(self, demand: WorkloadConfig) -> None:
        super().__init__(demand)
        self._keys: int | None = demand.parameters["keys"]
        self.recent = 0  # with fresh keys, read only this many of the latest; 0 for all
        self._model = self.models[0]
        self._checker: OnlineChecker | None = None
        self._acknowledged: list[str] = []
        self.write_order = WriteOrder(self.sequential)
        self._seen: dict[str, int] = {}  # the latest value that any client has seen for each key

    def question(self, arrival: Arrival, group: str, process: int) -> tuple[str, Any]:
        if arrival.f == READ:
            return self._existing_key(arrival.draw, group), None
        if arrival.f == CAS:
            key = self._existing_key(arrival.draw, group)
            return key, (self._seen.get(key, INITIAL_VALUE), self.next_number())
        number = self.next_number()
        return f"f{number}" if self._keys is None else self.pick(arrival.draw, group), number

    def completed(self, op: Operation) -> None:
        if op.completion is not OK or op.no:
            return
        self._seen[op.key] = op.value[1] if op.f == CAS else op.value
        if self._keys is None and op.f == WRITE:
            self._acknowledged.append(op.key)

    def _existing_key(self, draw: int, group: str) -> str:
        if self._keys is not None:
            return self.pick(draw, group)
        keys = self._acknowledged
        if self.recent:
            age = draw * self.recent >> 32
            return keys[-1 - age] if age < len(keys) else "f0"
        return keys[draw * len(keys) >> 32] if keys else "f0"

    def online_checker(self, model: str, context: NodeContext = no_context) -> OnlineChecker:
        self._model = model
        self._checker = create_register_checker(model, context, plain=not self.expects(CAS), order=self.write_order)
        if model not in ("linearizable", "eventual") and self.expects(CAS):  # their checkers skip a key with a cas
            return CombinedChecker(
                self._checker, create_register_checker("eventual", context), AnomalyKind.PHANTOM_READ
            )
        return self._checker

    def finish(self, ending: FinalState) -> list[Anomaly]:
        return final_register_anomalies(ending, self._model, self._checker, self.write_order)


class ConfigWorkload(RegisterWorkload):
    """A service directory: a few keys that everybody reads, changed by compare-and-set."""

    id = "config"
    title = tr_lazy("workloads.config")
