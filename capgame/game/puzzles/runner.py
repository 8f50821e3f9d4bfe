"""Run one fault script against a puzzle on one night."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from functools import partial

from capgame.game.config import configure_run
from capgame.game.puzzles.claims import AttackOutcome, ClaimViolation, SafetyClaim, violation_from_crash
from capgame.game.puzzles.puzzle import FaultScript, Puzzle
from capgame.game.session import Session
from capgame.runtime import gc
from capgame.sim.stepped import run_headless
from capgame.values.units import SECOND_US

CHECK_INTERVAL_US = SECOND_US // 2  # how often the claim is checked during a run


@gc.gc_paused()
def run_attack(puzzle: Puzzle, script: FaultScript, seed: str = "") -> AttackOutcome:
    """Run a script until the claim breaks. Lost writes are detected at the end, once the cluster is quiet."""
    session = Session(configure_run(replace(puzzle.level, faults=script), seed=seed), traced=False)
    try:
        violation = run_headless(session.timeline, partial(_run_until_violation, session, puzzle.claim))
    except Exception as error:  # an exception under faults violates every claim
        violation = violation_from_crash(error, session.now)
    return AttackOutcome(violation, sum(service.judge.answered for service in session.services))


async def _run_until_violation(session: Session, claim: SafetyClaim) -> ClaimViolation | None:
    judges = [service.judge for service in session.services]
    while session.now < session.duration:
        await session.advance(session.now + CHECK_INTERVAL_US)
        if violation := _earliest_violation(
            claim.first_violation(judge.charges, len(judge.charges)) for judge in judges
        ):
            return violation
    await session.quiesce()
    live = [len(judge.charges) for judge in judges]
    for service in session.services:
        service.settle()
    return _earliest_violation(
        claim.first_violation(judge.charges, count) for judge, count in zip(judges, live, strict=True)
    )


def _earliest_violation(violations: Iterable[ClaimViolation | None]) -> ClaimViolation | None:
    """Return the earliest of the products' violations, or None."""
    return min(
        (candidate for candidate in violations if candidate is not None),
        key=lambda violation: violation.at,
        default=None,
    )
