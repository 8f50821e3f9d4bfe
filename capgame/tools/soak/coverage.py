"""What a strategy's cases tried, and what they left unchecked."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, field, fields
from typing import Any

from capgame.checkers.history.operation import OK, Operation
from capgame.game.config import RunConfig
from capgame.i18n import tr
from capgame.levels.level import has_traffic
from capgame.tools.soak.case import case_moves
from capgame.tools.soak.claims import broken_assumptions, claim_for, voiding_candidates, voiding_conditions
from capgame.tools.soak.liveness import recovery_window


@dataclass(slots=True)
class Coverage:
    """Every figure is a number of runs. A condition is a fault, a move, `wipe` or `retry`, as in `Strategy.void`."""

    runs: int = 0
    dense_runs: int = 0
    liveness_runs: int = 0
    tried: Counter[str] = field(default_factory=Counter)  # by condition, under a claim
    excused: Counter[str] = field(default_factory=Counter)  # by the condition or other reason that voided the claim
    assumed: Counter[str] = field(default_factory=Counter)  # by condition that would have voided it
    requested: Counter[str] = field(default_factory=Counter)  # by operation
    served: Counter[str] = field(default_factory=Counter)

    def add(self, other: Coverage) -> None:
        for figure in fields(self):
            setattr(self, figure.name, getattr(self, figure.name) + getattr(other, figure.name))

    @property
    def never_served(self) -> list[str]:
        return sorted(self.requested.keys() - self.served.keys())

    @property
    def assumed_absent(self) -> list[str]:
        """The conditions that voided the claim at some settings, and were tried at no others."""
        return sorted(self.assumed.keys() - self.tried.keys())

    def document(self) -> dict[str, Any]:
        return {
            "tried": dict(sorted(self.tried.items())),
            "excused": dict(sorted(self.excused.items())),
            "assumed_absent": self.assumed_absent,
            "never_succeeded": self.never_served,
        }


def case_coverage(config: RunConfig, operations: Sequence[Operation]) -> Coverage:
    case, claim = config.level, claim_for(config)
    coverage = Coverage(
        runs=1,
        dense_runs=int(has_traffic(case)),
        assumed=Counter(map(str, voiding_conditions(case))),
        requested=Counter({op.f: 1 for op in operations}),
        served=Counter({op.f: 1 for op in operations if op.completion is OK}),
    )
    if claim.model:
        coverage.liveness_runs = int(recovery_window(config) is not None)
        coverage.tried.update({str(word): 1 for word in voiding_candidates(case, case_moves(case))})
    else:
        coverage.excused.update(map(str, broken_assumptions(config) or [claim.why or tr("soak.no-claim")]))
    return coverage
