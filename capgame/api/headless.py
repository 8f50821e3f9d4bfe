"""Plays a level to its end, with a script and perhaps a policy."""

from __future__ import annotations

from typing import TYPE_CHECKING, Unpack

from capgame.game.headless import HeadlessRun, SessionOptions
from capgame.game.runs import PlannedRun
from capgame.i18n import tr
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
