"""Leaves each move out of a level's reference, and examines the account's main item where that costs a star.

An item points at the harm if most of what it counts is absent from the reference's run. It is false if the oracle
refutes its account.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from typing import NamedTuple

from capgame.analyses.account.investigation import account_of
from capgame.analyses.reruns.trials import trial_of_play
from capgame.authoring.lint.variations import play_per_cause, reference_play
from capgame.game.headless import HeadlessRun
from capgame.game.runs import ScoredRun
from capgame.levels.catalogue import find_level
from capgame.views.debrief.notes import result_items
from tests.oracle.accounts import count_gone, list_harms
from tests.oracle.debriefs import Night, check_account
from tests.oracle.report import Report

MAIN = Path(__file__).parents[2] / "levels" / "main"


class Omission(NamedTuple):
    night: str
    move: str
    line: str
    points_at_it: bool
    errors: list[str]


def omissions(level_id: str) -> Iterator[Omission]:
    level = find_level(level_id)
    for cause, play in play_per_cause(level, reference_play(level)).items():
        trial = trial_of_play(level, play)
        if not trial.moves:
            continue
        reference = trial.run(level, traced=False)
        for move in trial.moves:
            run = replace(trial, moves=tuple(other for other in trial.moves if other != move)).run(level, traced=False)
            if run.result.stars < reference.result.stars:
                yield _examine(f"{level_id} {cause}", move, Night(level, run), reference)


def _examine(name: str, move: str, night: Night, reference: HeadlessRun) -> Omission:
    account = account_of(night.run)
    report = Report()
    check_account(account, night, report)
    view = result_items(ScoredRun(night.level, night.result), account)[0]
    gone = max(count_gone(view.item, night, list_harms(reference.judged)))
    return Omission(name, move, view.text, 2 * gone > view.item.count, [str(finding) for finding in report.findings])
