"""Describes a failing case: whether a retry is to blame, and the messages that lead to the wrong answer."""

from __future__ import annotations

from capgame.game.config import configure_run
from capgame.game.puzzles.claims import ClaimViolation
from capgame.i18n import tr
from capgame.levels.level import Level, has_traffic
from capgame.tools.soak.case import case_script
from capgame.views.playback.messages import record_messages
from capgame.views.sequence.listing import listing_lines
from capgame.views.sequence.messages import proof_operations

FEW_REQUESTS = 10  # the shrinker's aim


def is_small(case: Level) -> bool:
    return not has_traffic(case) and len(case.requests) <= FEW_REQUESTS


def retry_lines(violation: ClaimViolation) -> list[str]:
    if not violation.resent:
        return []
    return [tr("mechanisms.repeated-retry"), tr("soak.applied-twice", operation=violation.resent)]


def message_lines(case: Level, violation: ClaimViolation) -> list[str]:
    """Return the listing for a wrong answer; nothing for a crash or a liveness failure."""
    anomaly = violation.anomaly
    if anomaly is None:
        return []
    recording = record_messages(configure_run(case), case_script(case), 0, max(anomaly.at, case.duration_us))
    operations = recording.operations
    if max(anomaly.operations) > len(operations):  # state that outlives a run has changed this one
        return []
    if is_small(case):  # then every request is needed
        ops = [op for op in operations if not op.part_of and op.at <= anomaly.at]
    else:
        ops = proof_operations(operations, anomaly)
    return list(listing_lines(recording.explain(anomaly, ops, with_rare=is_small(case))))
