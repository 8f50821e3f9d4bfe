"""The lock: `acquire`, `release`, and `job`, which is work at the resource that the lock protects.

A history with jobs is checked by what the resource did. A job is wrong if it overwrites a newer holder's work: the
other's `acquire` was invoked after this holder's had returned, and the other's job returned before this one was
invoked. That is exactly the order that fencing prevents. A paused holder whose job arrives before its successor's first
one passes, because the resource has seen no newer token. Wrongly believing in a lease is no anomaly either, since no
lock service can prevent it (M. Burrows, The Chubby lock service, OSDI 2006, section 2.4; M. Kleppmann, How to do
distributed locking, 2016).

With the `job-tokens` parameter, a job's value is its fencing token. A job is then also wrong if one with a higher token
ran while its worker held the lock. Fencing prevents that too, and it needs no order of the grants, which two primaries
don't have. A low token alone is no anomaly: a service that has lost count can still keep its holders apart.

With the `ttl-us` parameter, a grant is wrong if another holder's lease is still running (`leases.py`), or if the
grants fit in no order (`lease_order.py`).

A history without jobs or `ttl-us` is checked by mutual exclusion: the intervals from an acquire's return to its
release's invocation must be disjoint (`seats.py`, with one seat). This is exact if only the holder releases. A release
belongs to its process's last acquire.

With leases, a process that acquires again without releasing has lost the lock, unless that acquire fails. Leases are
assumed for capgame's own histories and those with jobs or tokens; the `leases` parameter overrides that. Without
leases, acquiring twice is a violation, and a history with a release by a non-holder is checked as a plain mutex
(`mutex.py`).

"held" may be returned only if the lock may have been held during the request (a necessary condition). A lock that is
never released may be held for ever, or may have expired. With the `tokens` parameter, an acquire's value is its fencing
token, and must exceed every token issued before its invocation.

A second holder, or its job, is a double-execution. A false "held" or a reused token is a stale-read, or a phantom-read
if the lock was never held.

Complexity: O(log n) per job, plus with `job-tokens` the jobs during its hold. Otherwise O(1) amortized; see
`numeric/ledger.py` for updates that fail.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Callable
from typing import Any, NamedTuple

from capgame.checkers.anomaly import Anomaly, AnomalyKind, make_anomaly
from capgame.checkers.budget import CheckBudget, unlimited_budget
from capgame.checkers.events import had_no_effect, took_effect
from capgame.checkers.history.edn import to_edn
from capgame.checkers.history.operation import Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.messages import phrases, timed_text
from capgame.checkers.messages.phrases import NodeContext, no_context, session_name
from capgame.checkers.messages.timed_text import disambiguate_times, punctuate, tr
from capgame.checkers.online import run_online_checker
from capgame.checkers.reservations.lease_order import find_overlapping_leases
from capgame.checkers.reservations.leases import NO_DRIFT, LeaseRules, LeaseTracker, as_schedule, is_schedule
from capgame.checkers.reservations.mutex import check_mutex
from capgame.checkers.reservations.seats import SeatTracker
from capgame.checkers.specs.coverage import CheckedOperations
from capgame.checkers.specs.model import InitialValueSpec, Model
from capgame.checkers.specs.object_types import ANY_TYPE, BOOLEAN, ObjectType, ValueSpec
from capgame.checkers.value_types import is_number
from capgame.checkers.verdict import CheckResult, Verdict, with_explained_anomalies
from capgame.errors import BadInput, Problem, Undecided
from capgame.i18n import tr_lazy
from capgame.values.sequential import ACQUIRE, HELD, JOB, RELEASE

LOCK_WORKLOAD = "lock"
# Parameters that the game's own histories have.
JOB_TOKENS = "job-tokens"
TTL_US = "ttl-us"
DRIFT_PPM = "drift-ppm"


class LockGrants:
    """The acknowledged acquires of one lock, in order of return."""

    __slots__ = ("of", "returns", "token")

    def __init__(self) -> None:
        self.returns: list[int] = []
        self.token: list[Operation] = []  # for each prefix, the acquire with the highest token
        self.of: dict[int, Operation] = {}  # process -> its last acquire

    def add(self, op: Operation, tokens: bool) -> None:
        """Record an acknowledged acquire."""
        assert op.returned is not None
        self.returns.append(op.returned)
        self.of[op.process] = op
        if tokens:
            highest = self.token[-1] if self.token else op
            self.token.append(op if op.value > highest.value else highest)

    def highest_before(self, called: int) -> Operation | None:
        """Return the acquire with the highest token among those that returned before event `called`, or None."""
        index = bisect_left(self.returns, called)
        return self.token[index - 1] if index else None


class CompletedJob(NamedTuple):
    """A job that the resource ran, and the acquire under which it was sent."""

    job: Operation
    grant: Operation


class LockChecker:
    """An online checker for locks. With `jobs` it checks the order of jobs, and otherwise mutual exclusion."""

    def __init__(
        self,
        context: NodeContext = no_context,
        jobs: bool = True,
        tokens: bool = False,
        budget: CheckBudget | None = None,
        *,
        leases: bool = True,
        job_tokens: bool = False,
        lease_rules: Callable[[], LeaseRules] | None = None,
    ) -> None:
        self.unjudged: dict[str, str] = {}
        self._context = context
        self._jobs, self._tokens, self._leases = jobs, tokens, leases
        self._job_tokens = job_tokens
        self._lease_rules = lease_rules
        self._lease_trackers: dict[str, LeaseTracker] = {}  # by lock; none without `lease_rules`
        self._double_grants: set[int] = set()  # ids of the acquires that those found wrong
        self._all_jobs: dict[str, list[CompletedJob]] = {}  # by lock, in order of return; only with `job_tokens`
        self._budget = budget or unlimited_budget()
        self._seats: dict[str, SeatTracker] = {}
        self._grants: dict[str, LockGrants] = {}
        # lock -> the jobs whose holder was newer than all earlier ones
        self._completed_jobs: dict[str, list[CompletedJob]] = {}
        self._holding: dict[str, dict[int, int]] = {}  # lock -> process -> id of its last acquire
        self._previous_acquire: dict[int, int] = {}  # acquire id -> the process's previous, unreleased acquire
        self._releasing: dict[int, int] = {}  # release id -> the acquire that it ends
        self._acknowledged: set[int] = set()  # ids of the acknowledged acquires
        self.strays: set[int] = set()  # ids of releases by non-holders that may have taken effect

    def invoke(self, op: Operation) -> None:
        seats = self._lock(op.key)
        holding = self._holding[op.key]
        if op.f == ACQUIRE:
            seats.invoke_query(op)
            seats.invoke_acquire(op, op.id)
            if op.process in holding:
                self._previous_acquire[op.id] = holding[op.process]
                if self._leases:
                    seats.expire(op, holding[op.process])
            holding[op.process] = op.id
        elif op.f == RELEASE:
            if op.key in self._lease_trackers:
                self._lease_trackers[op.key].release(op)
            if holding.get(op.process) not in self._acknowledged:
                self.strays.add(op.id)
            if op.process in holding:
                self._releasing[op.id] = holding.pop(op.process)
                seats.invoke_release(op, self._releasing[op.id])
        elif op.f != JOB:
            raise Undecided(tr("checkers.lock-foreign", f=op.f, acquire=ACQUIRE, release=RELEASE, job=JOB))

    def complete(self, op: Operation) -> Anomaly | None:
        if op.key in self.unjudged:
            return None
        if op.f == JOB:
            return self._check_job(op) if took_effect(op) else None
        if op.f == RELEASE:
            if had_no_effect(op):
                self.strays.discard(op.id)
            return self._release(op) if op.id in self._releasing else self._stray_release(op)
        return self._acquire(op, self._seats[op.key])

    def _lock(self, key: str) -> SeatTracker:
        seats = self._seats.get(key)
        if seats is None:
            seats = self._seats[key] = SeatTracker(1, self._budget)
            self._grants[key] = LockGrants()
            self._holding[key] = {}
            if self._lease_rules is not None:
                self._lease_trackers[key] = LeaseTracker(self._lease_rules)
        return seats

    def _acquire(self, op: Operation, seats: SeatTracker) -> Anomaly | None:
        possible = seats.possibly_held(op) - 1  # not counting this acquire
        previous = self._previous_acquire.pop(op.id, None)
        if took_effect(op):
            self._acknowledged.add(op.id)
            anomaly = self._complete_granted(op, seats)
            if anomaly is not None and previous is not None and not self._leases:
                self._holding[op.key][op.process] = previous  # the process keeps its earlier hold
            return anomaly
        if not had_no_effect(op):
            seats.complete_unknown(op)
            return None
        if self._holding[op.key].get(op.process) == op.id:
            del self._holding[op.key][op.process]
        doubled = []
        if previous is not None:  # the acquire failed, so the earlier hold continues
            self._holding[op.key].setdefault(op.process, previous)
            doubled = seats.undo_release(op, previous)
        broken = seats.fail_acquire(op, op.id)
        if op.no and possible < 1:
            return self._false_held_anomaly(op)
        if op.no:
            seats.accept_full(op, possible)
        if doubled and not self._jobs:
            return self._second_holder_anomaly(doubled[0].op, op)
        return self._false_held_anomaly(broken[0].op, op) if broken else None

    def _complete_granted(self, op: Operation, seats: SeatTracker) -> Anomaly | None:
        grants = self._grants[op.key]
        last = seats.last_acquire
        is_second_holder = bool(seats.confirm_acquire(op, op.id))
        highest = grants.highest_before(op.called) if self._tokens else None
        if self._tokens and not is_number(op.value):
            raise Undecided(tr("checkers.no-token", value=op.value))
        grants.add(op, self._tokens)
        if op.key in self._lease_trackers and (rival := self._lease_trackers[op.key].grant(op)):
            self._double_grants.add(op.id)
            why = tr("judge.lease-running", who=phrases.session_name(rival), when=phrases.by_node(rival))
            message = punctuate("{}, {}", _describe_acquire(op), why)
            return self._anomaly(AnomalyKind.DOUBLE_EXECUTION, message, op, rival)
        if highest is not None and op.value <= highest.value:
            why = tr(
                "judge.token-given",
                who=phrases.session_name(highest),
                token=highest.value,
                when=phrases.by_node(highest),
            )
            message = tr("judge.with-token", answer=_describe_acquire(op), token=op.value, why=why)
            return self._anomaly(AnomalyKind.STALE_READ, message, op, highest)
        if self._jobs or not is_second_holder:
            return None
        assert last is not None
        why = tr("judge.lock-held", who=phrases.session_name(last), when=phrases.by_node(last))
        return self._anomaly(AnomalyKind.DOUBLE_EXECUTION, punctuate("{}, {}", _describe_acquire(op), why), op, last)

    def _release(self, op: Operation) -> Anomaly | None:
        seats, name = self._seats[op.key], self._releasing.pop(op.id)
        if took_effect(op):
            seats.confirm_release(op, name)
        elif not had_no_effect(op):
            seats.complete_unknown(op)
        else:
            self._holding[op.key].setdefault(op.process, name)
            broken = seats.fail_release(op, name)
            if broken and not self._jobs:
                return self._second_holder_anomaly(broken[0].op, op)
        return None

    def _stray_release(self, op: Operation) -> Anomaly | None:
        """Handle a release by a non-holder. If it succeeded, the holder is unknown, so stop checking the lock."""
        if took_effect(op) and not self._jobs:
            why = tr("checkers.released-unheld", who=phrases.session_name(op), when=phrases.by_node(op))
            self.unjudged[op.key] = disambiguate_times(
                tr("checkers.unjudged", key=op.key or tr("judge.the-lock"), why=why)
            )
        return None

    def _second_holder_anomaly(self, blamed: Operation, refused: Operation) -> Anomaly:
        """Build the anomaly for an acquire that depended on a release or expiry which then failed."""
        why = tr(
            "judge.although-refused", who=phrases.session_name(refused), act=refused.f, when=phrases.by_node(refused)
        )
        return self._anomaly(
            AnomalyKind.DOUBLE_EXECUTION,
            punctuate("{}, {}", _describe_acquire(blamed), why),
            blamed,
            refused,
            at=refused.ended,
        )

    def _check_job(self, op: Operation) -> Anomaly | None:
        grant = self._grants[op.key].of.get(op.process)
        if grant is None or grant.returned is None:
            return None
        completed = CompletedJob(op, grant)
        by_order = self._find_newer_holder(completed)
        by_token = self._find_higher_token(completed) if self._job_tokens else None
        overwritten = by_order or by_token
        if overwritten is None or grant.id in self._double_grants:  # a hold is blamed only once
            return None
        job, newer = overwritten
        action = tr(
            "judge.job-done", who=phrases.session_name(op), key=op.key or tr("judge.the-lock"), when=phrases.by_node(op)
        )
        granted = phrases.by_node(newer)
        why = timed_text.with_undated_form(
            tr("judge.newer-job", who=session_name(newer), when=granted, done=phrases.at_completion(job)),
            lambda: tr("judge.newer-job-undated", who=session_name(newer), when=timed_text.without_timestamps(granted)),
        )
        return self._anomaly(AnomalyKind.DOUBLE_EXECUTION, punctuate("{}, {}", action, why), op, newer, job, grant)

    def _find_newer_holder(self, completed: CompletedJob) -> CompletedJob | None:
        """Record a job, and return an earlier one whose lock was requested after this one's was granted."""
        op, grant = completed
        done = self._completed_jobs.setdefault(op.key, [])
        before = bisect_left(done, op.called, key=lambda other: other.job.returned or 0)
        if not done or grant.called > done[-1].grant.called:
            done.append(completed)
        if not before or done[before - 1].grant.called < (grant.returned or 0):
            return None
        return done[before - 1]

    def _find_higher_token(self, completed: CompletedJob) -> CompletedJob | None:
        """Record a job, and return one with a higher token that ran between this one's grant and its invocation."""
        op, grant = completed
        if not is_number(op.value):
            return None  # a service need not issue tokens
        jobs = self._all_jobs.setdefault(op.key, [])
        first = bisect_left(jobs, grant.returned or 0, key=lambda other: other.job.returned or 0)
        last = bisect_left(jobs, op.called, key=lambda other: other.job.returned or 0)
        jobs.append(completed)
        for other in jobs[first:last]:
            self._budget.step()
            if other.job.called > (grant.returned or 0) and other.job.value > op.value:
                return other
        return None

    def _false_held_anomaly(self, op: Operation, refused: Operation | None = None) -> Anomaly:
        ever_held = bool(self._grants[op.key].returns)
        why = tr("judge.lock-free")
        if refused is not None:
            why = punctuate("{}: {}", why, phrases.then_refused(refused, ACQUIRE))
        message = tr(
            "judge.was-told",
            who=phrases.session_name(op),
            no=op.no,
            key=op.key or tr("judge.the-lock"),
            when=phrases.from_node(op),
            why=why,
        )
        kind = AnomalyKind.STALE_READ if ever_held else AnomalyKind.PHANTOM_READ
        return self._anomaly(kind, message, op, *phrases.drop_none([refused]), at=refused.ended if refused else None)

    def _anomaly(
        self, kind: AnomalyKind, message: str, blamed: Operation, *evidence: Operation, at: int | None = None
    ) -> Anomaly:
        return make_anomaly(kind, phrases.with_node_context(message, blamed, self._context), blamed, *evidence, at=at)


def _describe_acquire(op: Operation) -> str:
    return tr(
        "judge.acquired", who=phrases.session_name(op), key=op.key or tr("judge.the-lock"), when=phrases.by_node(op)
    )


def checked_lock_operations(recorded: RecordedHistory) -> CheckedOperations:
    """Select the operations that can be wrong. If there are jobs, a grant is checked only for its token or lease."""
    checks_grants = recorded.parameters.get("tokens") or TTL_US in recorded.parameters
    if _has_jobs(recorded) and not checks_grants:
        return CheckedOperations("job", lambda op: op.f == JOB or bool(op.no))
    return CheckedOperations("acquire", lambda op: op.f != JOB)


def _has_jobs(recorded: RecordedHistory) -> bool:
    jobs: Any = recorded.parameters.get("jobs")
    return any(op.f == JOB for op in recorded.operations) if jobs is None else bool(jobs)


def check_lock(recorded: RecordedHistory, budget: CheckBudget) -> CheckResult:
    jobs = _has_jobs(recorded)
    tokens = bool(recorded.parameters.get("tokens"))
    leases = recorded.parameters.get("leases", recorded.workload == LOCK_WORKLOAD or jobs or tokens)
    rules = _lease_rules(recorded)
    checker = LockChecker(
        jobs=jobs or rules is not None,  # a lease may end before its release, so mutual exclusion doesn't apply
        tokens=tokens,
        budget=budget,
        leases=bool(leases) or rules is not None,
        job_tokens=bool(recorded.parameters.get(JOB_TOKENS)),
        lease_rules=None if rules is None else lambda: rules,
    )
    result = run_online_checker(checker, recorded, budget)
    if rules is not None and result.verdict is Verdict.VALID:
        return with_explained_anomalies(result, find_overlapping_leases(recorded.operations, rules))
    plain = not jobs and not tokens and not leases and rules is None
    # A stray release may have freed the lock for an acquire that the online checker blamed before the release returned.
    return check_mutex(recorded, budget) if plain and checker.strays and result.verdict is not Verdict.VALID else result


def _lease_rules(recorded: RecordedHistory) -> LeaseRules | None:
    """Return the history's rules for leases, if it has any. Raises BadInput if they can't apply."""
    parameters = recorded.parameters
    if parameters.get(TTL_US) is None:
        if parameters.get(DRIFT_PPM) is not None:
            raise BadInput(_useless_parameter(recorded, DRIFT_PPM, tr("checkers.needs-ttl", name=TTL_US)))
        return None
    if not recorded.timed:
        raise BadInput(_useless_parameter(recorded, TTL_US, tr("checkers.needs-times")))
    return LeaseRules(as_schedule(parameters[TTL_US]), as_schedule(parameters.get(DRIFT_PPM) or NO_DRIFT))


def _useless_parameter(recorded: RecordedHistory, name: str, expected: str) -> Problem:
    return Problem(tr("checkers.parameter", name=name), to_edn(recorded.parameters[name]), expected)


SCHEDULE = ValueSpec(tr_lazy("models.a-schedule"), is_schedule)
LOCK_TYPE = ObjectType(
    LOCK_WORKLOAD,
    {"acquire": ANY_TYPE, "release": ANY_TYPE, "job": ANY_TYPE},
    {
        "jobs": ANY_TYPE,
        "tokens": ANY_TYPE,
        "leases": ANY_TYPE,
        JOB_TOKENS: BOOLEAN,
        TTL_US: SCHEDULE,
        DRIFT_PPM: SCHEDULE,
    },
)
LOCK_MODEL = Model(
    id="lock",
    title=tr_lazy("models.lock"),
    definition=tr_lazy("models.lock-definition"),
    paper="Burrows, The Chubby Lock Service, OSDI 2006; Kleppmann, How to do distributed locking, 2016",
    complexity="O(log n) for a job, O(1) for all else",
    judge=check_lock,
    things=(LOCK_TYPE,),
    telling=checked_lock_operations,
    begins=InitialValueSpec.EMPTY,
    declines={ACQUIRE: HELD},
)
