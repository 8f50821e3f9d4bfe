"""Plays a level to its end, with a script and perhaps a policy."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING, Unpack

from capgame.game.headless import HeadlessRun, SessionOptions
from capgame.game.results.schema import RunResult
from capgame.game.runs import PlannedRun
from capgame.game.scenarios import play_drill
from capgame.i18n import tr
from capgame.levels.sections.causes import IF_KEY
from capgame.runtime.user_errors import print_notice
from capgame.sim.nemesis.runner import NOBODY

if TYPE_CHECKING:
    from capgame.api.policy import PolicySource


def play(
    planned: PlannedRun,
    *,
    policy: PolicySource | None = None,
    until_us: int | None = None,
    **options: Unpack[SessionOptions],
) -> HeadlessRun:
    """Return the finished run. `capgame.run` and the commands `run` and `sweep` call this."""
    run = _play(planned, policy, until_us, **options)
    for active in run.session.nemesis.begun:
        if active.target == NOBODY:
            print_notice(tr("console.hit-nothing", fault=f"{active.fault.word}: {active.fault.target}"))
    return run


def _play(
    run: PlannedRun,
    policy: PolicySource | None,
    until_us: int | None,
    **options: Unpack[SessionOptions],
) -> HeadlessRun:
    if policy is None:
        return run.play(until_us=until_us, **options)
    if run.is_whole_drill:
        played = play_drill(
            run.loaded_level, run.choices, lambda choices: _play(run.with_choices(choices), policy, until_us, **options)
        )
        return replace(played, result=replace(played.result, runbook=_moves_with_conditions(played.result)))
    from capgame.api.policy import load_policy, play_policy  # imported late: most runs have no policy
    from capgame.api.simulation import Simulation

    callbacks = load_policy(policy)
    duration_us = run.level.duration_us
    if until_us is None or until_us >= duration_us:
        simulation = Simulation(run, **options)
        play_policy(simulation, callbacks, duration_us)
        return simulation.finish()
    # Scoring a stopped run takes a second session, so the policy's moves are first turned into a script.
    simulation = Simulation(run, traced=False)
    play_policy(simulation, callbacks, until_us)
    simulation.advance(until_us)
    simulation.session.close()
    return run.with_choices(simulation.choices).play(until_us=until_us, **options)


def _moves_with_conditions(drill: RunResult) -> tuple[str, ...]:
    """Return the moves of each scenario as a runbook, so that the drill can be repeated without its policy."""
    return tuple(f"{line} {IF_KEY} {scenario.cause}" for scenario in drill.scenarios for line in scenario.script)
