"""Runs one case to its end and checks it for safety and liveness."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field

from capgame.attack.claims import CRASH_VIOLATION, ClaimViolation, violation_from_crash
from capgame.game.config import RunConfig, configure_run
from capgame.game.headless import build_move_script, run_level
from capgame.game.session import Session
from capgame.game.settling import SettlePhase
from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.sim.stepped import run_headless
from capgame.soak.case import case_moves
from capgame.soak.claims import claim_for
from capgame.soak.liveness import STUCK, find_liveness_failure, recovery_window


@dataclass(frozen=True, slots=True)
class CaseOutcome:
    """The outcome of one case. `digest` covers the whole run, and is empty after a crash."""

    claim: str
    liveness_checked: bool
    violation: ClaimViolation | None
    virtual_us: int
    answered: int = 0
    offered: int = 0
    digest: str = ""
    reached: Mapping[str, int] = field(default_factory=dict)  # how often each coverage probe was hit


def run_case(case: Level) -> CaseOutcome:
    """Run the case, let it settle, and check its strategy's claim. A crash is returned as a violation."""
    config = configure_run(case)
    claim = claim_for(config)
    session = Session(config)
    try:
        live_charges = _play_and_settle(session, config)
    except Exception as error:  # any exception is a bug in the strategy or the simulator, and so a finding
        return CaseOutcome(
            claim.model,
            False,
            violation_from_crash(error, session.now),
            session.now,
            reached=dict(session.cluster.reached),
        )
    recovery = recovery_window(config) if claim.model else None
    violation = claim.first_violation(session.judge.charges, live_charges)
    if violation is None and claim.model and session.cluster.aborts:  # only a broken assumption may corrupt a log
        at, node = session.cluster.aborts[0]
        violation = ClaimViolation(CRASH_VIOLATION, tr("crashes.aborted", node=node), at)
    if violation is None and recovery is not None:
        why = find_liveness_failure(config, recovery, session.judge.history.operations)
        violation = ClaimViolation(STUCK, why, case.duration_us) if why else None
    return CaseOutcome(
        claim=claim.model,
        liveness_checked=recovery is not None,
        violation=violation,
        virtual_us=session.now,
        answered=session.judge.answered,
        offered=sum(map(len, session.service.arrivals.values())),
        digest=session.timeline.trace.digest,
        reached=dict(session.cluster.reached),
    )


def run_to_result(case: Level) -> CaseOutcome:
    """Play the case as `capgame run` would, and check only that it ends in a result."""
    sessions: list[Session] = []
    moves = [move.line for move in case_moves(case)]
    try:
        digest, violation = run_level(case, moves=moves, begun=sessions.append).result.digest, None
    except Exception as error:
        if not sessions:  # the case is not a valid level
            raise
        digest, violation = "", violation_from_crash(error, sessions[0].now)
    (session,) = sessions
    answered, reached = session.judge.answered, dict(session.cluster.reached)
    return CaseOutcome("", False, violation, session.now, answered, digest=digest, reached=reached)


def _play_and_settle(session: Session, config: RunConfig) -> int:
    """Run the shift and the settling phase. Return the number of anomalies charged before the final checks."""
    script = build_move_script(config, [move.line for move in case_moves(config.level)])
    charged = 0

    async def main() -> None:
        nonlocal charged
        for at, move in script:
            await session.advance(at)
            session.operator.submit(move)
        await session.advance(session.duration)
        await SettlePhase(session.timeline, session.nemesis, session.services).run()
        charged = len(session.judge.charges)
        for service in session.services:
            service.settle()

    async def hosted() -> None:
        try:
            await main()
        finally:
            session.close()

    run_headless(session.timeline, hosted)
    return charged
