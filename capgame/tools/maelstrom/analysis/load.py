"""Measures how much of its intended load a run served.

A client sends one request at a time, so slow nodes lower the rate, and a run can be valid after very few operations.
"""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass

from capgame.i18n import tr
from capgame.tools.maelstrom.plan import MAX_RATE
from capgame.tools.maelstrom.recording import MaelstromRecording
from capgame.tools.maelstrom.transport.client import DEFINITE_ERRORS

LEGITIMATE_ERRORS = {
    DEFINITE_ERRORS[20],
    DEFINITE_ERRORS[22],
    DEFINITE_ERRORS[30],
}  # errors that correct programs also return


@dataclass(frozen=True, slots=True)
class LoadStats:
    """Request counts by operation, without final reads. Served means a success or a legitimate error."""

    intended: int  # the number of requests that the test meant to send
    sent: Counter[str]
    served: Counter[str]


def measure_load(recording: MaelstromRecording) -> LoadStats:
    ops = [op for op in recording.ops if not op.request.final and op.request.f != "crash"]
    served = Counter(op.request.f for op in ops if op.ok or op.error in LEGITIMATE_ERRORS)
    return LoadStats(_intended_operations(recording), Counter(op.request.f for op in ops), served)


def required_operations(intended: int, share: float) -> int:
    return math.ceil(intended * share)


def describe_shortfalls(load: LoadStats, share: float) -> Iterator[str]:
    """Yield a sentence if less than `share` of the intended load was served, or else for each such operation."""
    served, required = load.served.total(), required_operations(load.intended, share)
    if served < required:
        yield tr("nodes.missed-load", served=served, intended=load.intended, sent=load.sent.total(), least=required)
        return
    for f, sent in sorted(load.sent.items()):
        if load.served[f] < required_operations(sent, share):
            yield tr(
                "nodes.missed-operation", served=load.served[f], sent=sent, f=f, least=required_operations(sent, share)
            )


def _intended_operations(recording: MaelstromRecording) -> int:
    """Return rate x duration of the load phase, which may have ended early; for a rerun, the length of its script."""
    if recording.scripted is not None:
        return recording.scripted
    began = recording.phases.get("load", recording.now)
    lasted_s = (recording.phases.get("rest", recording.now) - began) / 1e6
    return round(min(recording.plan.rate, MAX_RATE) * min(max(lasted_s, 0), recording.plan.time_limit))
