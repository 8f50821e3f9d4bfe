"""Runs each level's plays and checks their expectations."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from itertools import groupby
from pathlib import Path

import pytest

from capgame.analyses.reruns.branching import run_trials
from capgame.analyses.reruns.drills import run_drill_trials
from capgame.analyses.reruns.trials import claims_by_trial, trial_of_play
from capgame.game.headless import RunChoices
from capgame.game.shell_commands import command_for_play
from capgame.levels.catalogue import find_level
from capgame.levels.level import Level
from capgame.levels.sections.plays import Play
from tests.support.sampling import level_names, sample_cases

LEVELS = Path(__file__).parent.parent / "levels"
# By authors who had only `levels/README.md`, with what no shipped level has: one-way cuts, a bridge, a witness, lag.
AUTHORS = ("deaf-leader", "robot-awake", "who-shoots-first")


def setting_of(trial: RunChoices) -> tuple[object, ...]:
    return trial.offer, trial.seed, trial.knobs


@pytest.mark.slow
@pytest.mark.parametrize("name", sample_cases(level_names(), 5))
def test_the_first_play_ends_as_it_claims(name: str) -> None:
    """Usually the idle play. `test_references.py` covers the winning one."""
    level = find_level(name)
    hold(level, level.plays[:1])


@pytest.mark.soak
@pytest.mark.parametrize("name", [*level_names(), *AUTHORS])
def test_every_play_ends_as_it_claims(name: str) -> None:
    """`pytest levels` runs them too."""
    level = find_level(str(LEVELS / f"{name}.yaml") if name in AUTHORS else name)
    hold(level, level.plays)


def hold(level: Level, plays: Sequence[Play]) -> None:
    """Check every expectation of the plays, simulating their common prefixes once."""
    claimed = claims_by_trial(replace(level, plays=tuple(plays)))
    run = run_drill_trials if level.drill else run_trials
    found = {}
    for _, trials in groupby(sorted(claimed, key=setting_of), key=setting_of):
        found |= run(level, dict.fromkeys(trials, True), claimed)
    assert set(found) == set(claimed)
    lines = [
        f"{play.name}: {failure}\nagain: {command_for_play(level, play.name)}"
        for play in plays
        for failure in found[trial_of_play(level, play)].failed
    ]
    assert not lines, "\n".join(lines)


@pytest.mark.parametrize("name", level_names())
def test_level_has_a_three_star_reference_and_a_losing_idle_play(name: str) -> None:
    level = find_level(name)
    plays = {play.name: play for play in level.plays}
    assert "stars is 3" in plays["reference"].expect
    assert [play for play in level.plays if not play.moves and "outcome is lost" in play.expect]
