"""A meter is named for the harm that fills it, because a full bar called "correctness" reads as good news."""

from __future__ import annotations

from dataclasses import dataclass

from capgame.analyses.correctness import ANY_KIND, CorrectnessUsage
from capgame.i18n import tr
from capgame.views.wording.anomalies import anomaly_name
from capgame.views.wording.correctness import name_unit


@dataclass(frozen=True, slots=True)
class MeterName:
    harm: str  # "FAILED REQUESTS"
    promise: str  # "(uptime)"


def uptime_name(unit: str = "") -> MeterName:
    """Name the uptime meter, which counts failed requests unless it has another `unit`."""
    harm = unit or tr("common.failed-requests")
    return MeterName(harm.upper(), tr("common.of-uptime"))


def correctness_name(usage: CorrectnessUsage | None = None) -> MeterName:
    """Name the correctness meter for the unit of `usage`. Without one, it counts wrong answers."""
    if usage is None:
        harm = anomaly_name(ANY_KIND, 2)
    elif usage.unit:
        harm = anomaly_name(usage.unit.kind, 2)
    else:
        harm = name_unit(usage)
    return MeterName(harm.upper(), tr("common.of-correctness"))
