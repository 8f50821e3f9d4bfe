"""Runs one case to its end and checks it for safety and liveness."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import partial

from capgame.checkers.messages.operations import describe_operation
from capgame.game.config import RunConfig, configure_run
from capgame.game.headless import run_level
from capgame.game.puzzles.claims import CRASH_VIOLATION, ClaimViolation, violation_from_crash
from capgame.game.retries import find_resent_update
from capgame.game.scoring.judge import Charge
from capgame.game.script import ScriptRunner
from capgame.game.session import Session
from capgame.game.settling import SettlePhase
from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.sim.stepped import run_headless
from capgame.tools.soak.case import case_moves, case_script, without_retries
from capgame.tools.soak.claims import broken_assumptions, claim_for, inherited_assumptions, without_condition
from capgame.tools.soak.coverage import Coverage, case_coverage
from capgame.tools.soak.final_reads import describe_blocked_read, proven_charges
from capgame.tools.soak.liveness import STUCK, find_liveness_failure, recovery_window
from capgame.views.playback.messages import record_messages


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
    shared_state: tuple[str, ...] = ()  # the class and module attributes that the run changed
    excused: ClaimViolation | None = None  # a wrong answer that only an inherited assumption allows
    coverage: Coverage = field(default_factory=Coverage)

    @property
    def finding(self) -> ClaimViolation | None:
        return self.violation or self.excused


def run_case(case: Level) -> CaseOutcome:
    """Run the case, let it settle, and check its strategy's claim. A crash is returned as a violation."""
    config = configure_run(case)
    session = Session(config)
    session.service.requests.traces_paths = False
    outcome = replace(_check(session, config), shared_state=session.shared_state.changed_names())
    outcome = replace(outcome, coverage=case_coverage(config, session.judge.history.operations))
    if outcome.excused is not None and _with_resent_update(outcome.excused, case, session).resent:
        return replace(outcome, excused=None)  # the assumption is not to blame
    if outcome.violation is None:
        return outcome
    return replace(outcome, violation=_with_resent_update(outcome.violation, case, session))


def without_needless_excuses(case: Level, outcome: CaseOutcome) -> tuple[Level, ClaimViolation | None]:
    """Return the case and its finding, without the excusing faults and moves that the failure doesn't need."""
    finding = outcome.finding
    for condition in outcome.excused.assumptions if outcome.excused else ():
        control = without_condition(case, condition)
        remaining = run_case(control).finding
        if remaining is not None and remaining.anomaly is not None:
            case, finding = control, remaining
    return case, finding


def _with_resent_update(violation: ClaimViolation, case: Level, session: Session) -> ClaimViolation:
    """Blame a retry if a resent update fits the wrong answer, and the case has no such answer without retries."""
    if violation.anomaly is None:
        return violation
    trace_since = partial(record_messages, session.config, case_script(case), until_us=violation.anomaly.at)
    update = find_resent_update(session.service, violation.anomaly, trace_since)
    if update is None:
        return violation
    control = run_case(without_retries(case)).finding
    if control is not None and control.anomaly is not None and control.anomaly.key == violation.anomaly.key:
        return violation
    return replace(violation, resent=str(describe_operation(update, session.service.workload.words.versions)))


def _check(session: Session, config: RunConfig) -> CaseOutcome:
    claim = claim_for(config)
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
    charges = session.judge.charges
    charges = [*charges[:live_charges], *proven_charges(session.service, charges[live_charges:])]
    violation = claim.first_violation(charges, live_charges)
    if violation is None and claim.model and session.cluster.aborts:  # only a broken assumption may corrupt a log
        at, node = session.cluster.aborts[0]
        violation = ClaimViolation(CRASH_VIOLATION, tr("crashes.aborted", node=node), at)
    if violation is None and recovery is not None:
        why = find_liveness_failure(config, recovery, session.judge.history.operations)
        violation = ClaimViolation(STUCK, why, config.level.duration_us) if why else None
    if violation is None and claim.model and (why := describe_blocked_read(session.service)):
        violation = ClaimViolation(STUCK, why, config.level.duration_us)
    return CaseOutcome(
        claim=claim.model,
        excused=None if claim.model else _excused_failure(config, charges, live_charges),
        liveness_checked=recovery is not None,
        violation=violation,
        virtual_us=session.now,
        answered=session.judge.answered,
        offered=sum(map(len, session.service.arrivals.values())) + len(config.level.requests),
        digest=session.timeline.trace.digest,
        reached=dict(session.cluster.reached),
    )


def _excused_failure(config: RunConfig, charges: Sequence[Charge], live_charges: int) -> ClaimViolation | None:
    failure = claim_for(config, despite=inherited_assumptions(config)).first_violation(charges, live_charges)
    return failure and replace(failure, assumptions=tuple(sorted(map(str, broken_assumptions(config)))))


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
    script = case_script(config.level)
    charged = 0

    async def main() -> None:
        nonlocal charged
        await ScriptRunner(session, script).advance(session.duration)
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
