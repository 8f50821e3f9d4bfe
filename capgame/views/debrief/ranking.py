"""Finds the operations behind the harms of `diagnosis.rank_harms`, so that all of a debrief follows one ranking."""

from __future__ import annotations

from capgame.game.headless import HeadlessRun
from capgame.values.units import SECOND_US
from capgame.views.analysis.impacts import Impact, list_impacts, unserved_impacts
from capgame.views.debrief.diagnosis import rank_harms


def ranked_impacts(run: HeadlessRun) -> tuple[Impact, ...]:
    """Return the run's impacts in the order of their worst harms. Those that were free or unavoidable come last."""
    subjects = [subject for harm in rank_harms(run.config.level, run.result) for subject in harm.subjects]

    def order(impact: Impact) -> tuple[int, int]:
        own = [(impact.is_wrong_answer, name) for name in (impact.kind, *impact.anomaly_kinds)]
        return next((index for index, subject in enumerate(subjects) if subject in own), len(subjects)), -impact.count

    return tuple(sorted(list_impacts(run.service), key=order))


def narrow_to_worst_interval(run: HeadlessRun, worst: Impact) -> Impact:
    """Keep only the requests of a group's worst incident, because another incident may have another explanation."""
    harms = (harm for harm in rank_harms(run.config.level, run.result) if (False, worst.kind) in harm.subjects)
    if worst.is_wrong_answer or (harm := next(harms, None)) is None:
        return worst
    sent = (op for op in worst.operations if op.at // SECOND_US in harm.seconds)
    return next(iter(unserved_impacts(run.service, sent)), worst)
