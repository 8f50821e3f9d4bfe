"""Turns the background traffic of a failing case into explicit requests, which can be removed one by one."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from capgame.checkers.anomaly import Anomaly
from capgame.checkers.history.operation import Operation
from capgame.game.config import configure_run
from capgame.levels.level import Level
from capgame.levels.sections.requests import ManualRequest
from capgame.tools.soak.case import case_script, without_traffic
from capgame.values.sequential import READ_OPERATIONS
from capgame.values.units import SECOND_US
from capgame.views.playback.messages import record_messages
from capgame.views.sequence.messages import proof_operations

MAX_REQUESTS = 1_000  # more would use up the shrinker's runs


def explicit_cases(case: Level, anomaly: Anomaly) -> Iterator[Level]:
    """Yield cases without traffic that repeat some of this one's operations, the fewest first."""
    recording = record_messages(configure_run(case), case_script(case), 0, min(anomaly.at, case.duration_us))
    sent = recording.attempts.first_targets()
    operations = recording.operations
    proof = proof_operations(operations, anomaly)
    # A removal that found nothing to remove has the value 0, which a request can't have.
    ops = [op for op in operations if op.id in sent and (op.f in READ_OPERATIONS or op.value != 0)]
    on_key = [op for op in ops if op.key == anomaly.key]
    recent = [op for op in on_key if op.at >= proof[0].at - SECOND_US]
    groups = [region.name for region in case.cluster.regions if region.clients]
    tried: list[Sequence[Operation]] = []
    for chosen in ([op for op in ops if op in proof], recent, on_key, ops):
        if chosen in tried or not 0 < len(chosen) <= MAX_REQUESTS:
            continue
        tried.append(chosen)
        explicit = replace(without_traffic(case, groups), requests=tuple(_request(op, sent[op.id]) for op in chosen))
        # Jitter is drawn per message, so with it every removed request changes the timing of all later ones.
        yield replace(explicit, cluster=replace(explicit.cluster, jitter_ppm=0))
        if case.cluster.jitter_ppm:
            yield explicit


def _request(op: Operation, node: str) -> ManualRequest:
    value = None if op.f in READ_OPERATIONS else op.value
    return ManualRequest(op.at, node, op.f, op.key, value, op.group, retry=op.attempts > 1)
