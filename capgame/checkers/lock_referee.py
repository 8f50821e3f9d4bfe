"""The lock: `acquire`, `release`, and `job`, work at the resource that the lock protects.

Definition. A history with jobs is judged by what the resource did: a job is wrong if it was sent after a newer
holder's had been done,

    the other's `acquire` was called after the job's own had returned, and its job returned before this one was called,

for then the later holder's work has been written over. That is the order which fencing rules out, and no other: a
sleeper whose job comes before its successor's first one passes, since the resource has seen no newer token. Nor is it
wrong to believe that one holds a lease: no lock service can tell a sleeper (M. Burrows, The Chubby lock service, OSDI
2006, section 2.4; M. Kleppmann, How to do distributed locking, 2016). A job that the resource refused did not happen.

A history without jobs (Jepsen's mutex) is judged by the holding itself: [return of an acquire, call of its release] of
two holders are disjoint. That is exact for locks where only the holder releases (`_seats.py`, with one seat): if they
are disjoint, let every acquire take effect at its return and every release at its call. A release belongs to the last
acquire of its process; who acquires again without releasing has lost the lock before, unless that fails. That is only
so where locks have leases, as ours have, and those of histories with jobs or tokens; else the parameter `leases` says
so. Without them who acquires again was given a lock that somebody had: himself; and who releases what he had not
acquired leaves the history to the search, as a mutex that anybody may release (below).

"held" may be answered only if somebody may have held the lock at some moment of the asking (necessary only). A lock
that was never released may be held for ever, or have expired; nobody is charged for either.

With the parameter `tokens`, an acquire's value is its fencing token, and must be above every token that had been given
out before it was asked for.

Kinds: a second holder, or a second holder's job: double-execution. A false "held", or a token that had been given out:
phantom-read if nobody had ever held the lock, else stale-read.

Complexity: O(log n) for a job, O(1) amortized for all else; see `sums.py` for acquires and releases that fail.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import partial
from typing import Any, NamedTuple

from capgame.checkers import _linearizable as linearizable
from capgame.checkers import sentence as phrases
from capgame.checkers._impossible import without_order
from capgame.checkers._seats import Seats
from capgame.checkers.model import (
    ANYTHING,
    WHOLE,
    Begins,
    Model,
    ObjectType,
    Telling,
    answers,
)
from capgame.checkers.order_search import ILLEGAL, Search, Step
from capgame.checkers.picture import describe
from capgame.checkers.sentence import Context, by_node, from_node, named, no_context, phrase, say, told_apart, who
from capgame.checkers.sums import is_number
from capgame.checkers.verdict import (
    Anomaly,
    Budget,
    Call,
    Check,
    Kind,
    Result,
    Verdict,
    by_key,
    charge,
    happened,
    judge,
    refuted,
    unlimited,
)
from capgame.errors import Undecided
from capgame.history.operation import Operation, Recorded
from capgame.values.sequential import ACQUIRE, JOB, RELEASE, State
from capgame.words import later

# ── Locks without leases: who has one has it until he releases it.
#
# | model | an acquire needs | a release needs | |---|---|---| | `mutex` (Knossos) | that nobody has it | that somebody
# has it | | `reentrant-mutex` (Jepsen's tests of Hazelcast) | that nobody else has it | that he has it himself | |
# `fenced-mutex` | that nobody has it, and a token above all before | that he has it himself | |
# `reentrant-fenced-mutex` | that nobody else has it, and a token above all before, or the one that he has | the same |
#
# A client is its process, or the `:client` in a value. A token is a value that is a number, or the `:fence` in it; an
# acquire without one says nothing of tokens, nor does one of 0 or below, Hazelcast's word for none. With the parameter
# `times` a reentrant lock can be had only so many times at once. A truthful no ("held") needs what makes its operation
# impossible.
#
# All are judged by the search (`order_search.py`). It knows nothing of clients, so the argument of an operation says
# who asks.

MUTEX_ACQUIRE, MUTEX_RELEASE = "acquire", "release"
NO_TOKEN = 0
PLENTY = 1 << 62


class Held(NamedTuple):
    """A lock: who has it and how many times, his token, and the highest that was given out."""

    client: Any = None
    times: int = 0
    token: int = NO_TOKEN
    highest: int = NO_TOKEN


def mutex(recorded: Recorded, budget: Budget) -> Result:
    def step(call: Call, locked: State) -> State:
        return ILLEGAL if locked is (call.f == MUTEX_ACQUIRE) else call.f == MUTEX_ACQUIRE

    return _judge(recorded, budget, step, False, lambda op: op.value)


def _owned(recorded: Recorded, budget: Budget, *, reentrant: bool, fenced: bool) -> Result:
    times = recorded.parameters.get("times") or PLENTY if reentrant else 1
    names = {op.process: _told(op.value, "client") for op in recorded.operations if _told(op.value, "client")}

    def argument(op: Operation) -> tuple[Any, int]:
        return names.get(op.process, op.process), _token(op.value) if fenced and happened(op) else NO_TOKEN

    return _judge(recorded, budget, _step(times), Held(), argument)


reentrant_mutex: Check = partial(_owned, reentrant=True, fenced=False)
fenced_mutex: Check = partial(_owned, reentrant=False, fenced=True)
reentrant_fenced_mutex: Check = partial(_owned, reentrant=True, fenced=True)


def _judge(
    recorded: Recorded, budget: Budget, step: Step, state: State, argument: Callable[[Operation], Any]
) -> Result:
    """The verdict, lock by lock."""
    known = {op.id: op for op in recorded.operations}

    def answered(call: Call, held: State) -> State:
        after = step(call, held)
        return after if not call.no else held if after is ILLEGAL else ILLEGAL

    def begin(calls: Sequence[Call], _initial: Any) -> Search:
        return Search(calls, answered, [(state, frozenset())])

    def told(op: Operation, story: Sequence[Operation], _initial: Any) -> Anomaly:
        if op.no:
            said = say(
                "checkers.told-by", who=who(op), no=op.no, key=named(op.key, say("judge.the-lock")), when=from_node(op)
            )
            return without_order(Kind.STALE_READ, said, known[op.id])
        other = _holder(known[op.id], [known[it.id] for it in story])
        if other is None and op.f != MUTEX_RELEASE:
            return without_order(Kind.DOUBLE_EXECUTION, describe(known[op.id]), known[op.id])
        why = say("checkers.cannot-have-held", who=who(op))
        if other is not None:
            why = say("checkers.still-held", who=who(other), when=by_node(other))
        proof = () if other is None else (other,)
        return charge(
            Kind.DOUBLE_EXECUTION, say("checkers.although", why=why, said=describe(known[op.id])), known[op.id], *proof
        )

    asked = [replace(op, value=argument(op)) for op in recorded.operations]
    return linearizable.judge(by_key(asked), None, linearizable.Searched(begin, told), budget)


def _step(most: int) -> Step:
    def step(call: Call, held: State) -> State:
        client, token = call.argument
        if call.f == MUTEX_RELEASE:
            if held.client != client:
                return ILLEGAL
            return held._replace(times=held.times - 1) if held.times > 1 else Held(highest=held.highest)
        if held.times and (held.client != client or held.times >= most):
            return ILLEGAL
        if token == NO_TOKEN or (held.times and held.token == token):
            return held._replace(client=client, times=held.times + 1)
        if held.token != NO_TOKEN or token <= held.highest:
            return ILLEGAL
        return Held(client, held.times + 1, token, token)

    return step


def _token(value: Any) -> int:
    told = value if type(value) is int else _told(value, "fence")
    return max(told, NO_TOKEN) if type(told) is int else NO_TOKEN


def _told(value: Any, name: str) -> Any:
    """What a value says under a name, if it is a map."""
    pairs = value if isinstance(value, tuple) else ()
    return next((it[1] for it in pairs if type(it) is tuple and len(it) == 2 and str(it[0]).lstrip(":") == name), None)


def _holder(op: Operation, story: Sequence[Operation]) -> Operation | None:
    """Who had the lock before it was asked for, if nobody can have released it until it was given."""
    if op.f != MUTEX_ACQUIRE:
        return None
    story = [it for it in story if it.called < (op.returned or 0)]
    had = [it for it in story if it.f == MUTEX_ACQUIRE and happened(it) and (it.returned or 0) < op.called]
    last = max(had, key=lambda it: it.called, default=None)
    if last is None or any(it.f == MUTEX_RELEASE and it.called > last.called for it in story):
        return None
    return last


# ── as `capgame check` offers them

MUTEX = ObjectType("mutex", {"acquire": ANYTHING, "release": ANYTHING})
REENTRANT = ObjectType("mutex", MUTEX.operations, {"times": WHOLE})
BY_SEARCH = "NP-complete; linear where the search need not guess"
LOCKED = answers("acquire", "release")
MUTEX_MODEL = Model(
    id="mutex",
    title=later("models.mutex"),
    definition=later("models.mutex-definition"),
    paper="Kingsbury, Knossos' mutex; Herlihy and Wing, Linearizability, ACM TOPLAS 12(3), 1990",
    complexity=BY_SEARCH,
    judge=mutex,
    things=(MUTEX,),
    telling=LOCKED,
    begins=Begins.EMPTY,
)
REENTRANT_MODEL = Model(
    id="reentrant-mutex",
    title=later("models.reentrant"),
    definition=later("models.reentrant-definition"),
    paper="Jepsen's tests of Hazelcast",
    complexity=BY_SEARCH,
    judge=reentrant_mutex,
    things=(REENTRANT,),
    telling=LOCKED,
    workloads=("reentrant-lock",),
    begins=Begins.EMPTY,
)
FENCED_MODEL = Model(
    id="fenced-mutex",
    title=later("models.fenced"),
    definition=later("models.fenced-definition"),
    paper="Jepsen's tests of Hazelcast; Kleppmann, How to do distributed locking, 2016",
    complexity=BY_SEARCH,
    judge=fenced_mutex,
    things=(MUTEX,),
    telling=LOCKED,
    workloads=("non-reentrant-fenced-lock",),
    begins=Begins.EMPTY,
)
REENTRANT_FENCED_MODEL = Model(
    id="reentrant-fenced-mutex",
    title=later("models.reentrant-fenced"),
    definition=later("models.reentrant-fenced-definition"),
    paper="Jepsen's tests of Hazelcast",
    complexity=BY_SEARCH,
    judge=reentrant_fenced_mutex,
    things=(REENTRANT,),
    telling=LOCKED,
    workloads=("reentrant-fenced-lock",),
    begins=Begins.EMPTY,
)


# ── Locks with leases, and their live referee.

LOCK = "lock"  # the workload


class Grants:
    """Acquires that were acknowledged, in the order of their returns, and the highest token up to each."""

    __slots__ = ("of", "returns", "token")

    def __init__(self) -> None:
        self.returns: list[int] = []
        self.token: list[Operation] = []  # the one with the highest token, so far
        self.of: dict[int, Operation] = {}  # process: its last

    def add(self, op: Operation, tokens: bool) -> None:
        """One more."""
        assert op.returned is not None
        self.returns.append(op.returned)
        self.of[op.process] = op
        if tokens:
            highest = self.token[-1] if self.token else op
            self.token.append(op if op.value > highest.value else highest)

    def highest_before(self, called: int) -> Operation | None:
        """Of those that had returned when something was called."""
        index = bisect_left(self.returns, called)
        return self.token[index - 1] if index else None


class Done(NamedTuple):
    """A job that the resource did, and the acquire under which it was sent."""

    job: Operation
    grant: Operation


class LockReferee:
    """Judges locks; by their jobs where there are any."""

    def __init__(
        self,
        context: Context = no_context,
        jobs: bool = True,
        tokens: bool = False,
        budget: Budget | None = None,
        *,
        leases: bool = True,
    ) -> None:
        self.unjudged: dict[str, str] = {}
        self._context = context
        self._jobs, self._tokens, self._leases = jobs, tokens, leases
        self._budget = budget or unlimited()
        self._seats: dict[str, Seats] = {}
        self._grants: dict[str, Grants] = {}
        self._done: dict[str, list[Done]] = {}  # lock: each job of a newer holder than all before it
        self._holding: dict[str, dict[int, int]] = {}  # lock: process: its last acquire
        self._again: dict[int, int] = {}  # acquire: the one before it, which its process had not released
        self._releasing: dict[int, int] = {}  # release: the acquire that it undoes
        self._given: set[int] = set()  # acquires that were acknowledged
        self.strays: set[int] = set()  # releases by who was not known to have the lock, and that may have happened

    def invoke(self, op: Operation) -> None:
        seats = self._lock(op.key)
        holding = self._holding[op.key]
        if op.f == ACQUIRE:
            seats.ask(op)
            seats.take(op, op.id)
            if op.process in holding:
                self._again[op.id] = holding[op.process]
                if self._leases:
                    seats.expire(op, holding[op.process])
            holding[op.process] = op.id
        elif op.f == RELEASE:
            if holding.get(op.process) not in self._given:
                self.strays.add(op.id)
            if op.process in holding:
                self._releasing[op.id] = holding.pop(op.process)
                seats.leave(op, self._releasing[op.id])
        elif op.f != JOB:
            raise Undecided(say("checkers.lock-foreign", f=op.f, acquire=ACQUIRE, release=RELEASE, job=JOB))

    def complete(self, op: Operation) -> Anomaly | None:
        if op.key in self.unjudged:
            return None
        if op.f == JOB:
            return self._job(op) if happened(op) else None
        if op.f == RELEASE:
            if refuted(op):
                self.strays.discard(op.id)
            return self._release(op) if op.id in self._releasing else self._unheld(op)
        return self._acquire(op, self._seats[op.key])

    def _lock(self, key: str) -> Seats:
        seats = self._seats.get(key)
        if seats is None:
            seats = self._seats[key] = Seats(1, self._budget)
            self._grants[key] = Grants()
            self._holding[key] = {}
        return seats

    def _acquire(self, op: Operation, seats: Seats) -> Anomaly | None:
        possible = seats.possible(op) - 1  # without itself
        own = self._again.pop(op.id, None)
        if happened(op):
            self._given.add(op.id)
            anomaly = self._acquired(op, seats)
            if anomaly is not None and own is not None and not self._leases:
                self._holding[op.key][op.process] = own  # he has it as he had it
            return anomaly
        if not refuted(op):
            seats.unsure(op)
            return None
        if self._holding[op.key].get(op.process) == op.id:
            del self._holding[op.key][op.process]
        doubled = []
        if own is not None:  # it failed, so it did not happen: who had the lock has it still
            self._holding[op.key].setdefault(op.process, own)
            doubled = seats.kept(op, own)
        broken = seats.untook(op, op.id)
        if op.no and possible < 1:
            return self._not_held(op)
        if op.no:
            seats.believe(op, possible)
        if doubled and not self._jobs:
            return self._doubled(doubled[0].op, op)
        return self._not_held(broken[0].op, op) if broken else None

    def _acquired(self, op: Operation, seats: Seats) -> Anomaly | None:
        grants = self._grants[op.key]
        last = seats.last
        second = bool(seats.took(op, op.id))
        highest = grants.highest_before(op.called) if self._tokens else None
        if self._tokens and not is_number(op.value):
            raise Undecided(say("checkers.no-token", value=op.value))
        grants.add(op, self._tokens)
        if highest is not None and op.value <= highest.value:
            why = say("judge.token-given", who=phrases.who(highest), token=highest.value, when=phrases.by_node(highest))
            said = say("judge.with-token", answer=_acquired(op), token=op.value, why=why)
            return self._say(Kind.STALE_READ, said, op, highest)
        if self._jobs or not second:
            return None
        assert last is not None
        why = say("judge.lock-held", who=phrases.who(last), when=phrases.by_node(last))
        return self._say(Kind.DOUBLE_EXECUTION, phrase("{}, {}", _acquired(op), why), op, last)

    def _release(self, op: Operation) -> Anomaly | None:
        seats, name = self._seats[op.key], self._releasing.pop(op.id)
        if happened(op):
            seats.left(op, name)
        elif not refuted(op):
            seats.unsure(op)
        else:
            self._holding[op.key].setdefault(op.process, name)
            broken = seats.stayed(op, name)
            if broken and not self._jobs:
                return self._doubled(broken[0].op, op)
        return None

    def _unheld(self, op: Operation) -> Anomaly | None:
        """A release by somebody who held nothing: if it was done, nobody can tell who holds the lock from now on."""
        if happened(op) and not self._jobs:
            why = say("checkers.released-unheld", who=phrases.who(op), when=phrases.by_node(op))
            self.unjudged[op.key] = told_apart(say("checkers.unjudged", key=op.key or say("judge.the-lock"), why=why))
        return None

    def _doubled(self, guilty: Operation, refused: Operation) -> Anomaly:
        """Somebody was given a lock whose holder seemed to have left it, and had not."""
        why = say("judge.although-refused", who=phrases.who(refused), act=refused.f, when=phrases.by_node(refused))
        return self._say(
            Kind.DOUBLE_EXECUTION, phrase("{}, {}", _acquired(guilty), why), guilty, refused, at=refused.ended
        )

    def _job(self, op: Operation) -> Anomaly | None:
        own, done = self._grants[op.key].of.get(op.process), self._done.setdefault(op.key, [])
        if own is None or own.returned is None:
            return None
        before = bisect_left(done, op.called, key=lambda one: one.job.returned or 0)
        if not done or own.called > done[-1].grant.called:
            done.append(Done(op, own))
        if not before or done[before - 1].grant.called < own.returned:
            return None
        job, newer = done[before - 1]
        did = say("judge.job-done", who=phrases.who(op), key=op.key or say("judge.the-lock"), when=phrases.by_node(op))
        granted = phrases.by_node(newer)
        why = phrases.or_undated(
            say("judge.newer-job", who=who(newer), when=granted, done=phrases.ended(job)),
            lambda: say("judge.newer-job-undated", who=who(newer), when=phrases.undated(granted)),
        )
        return self._say(Kind.DOUBLE_EXECUTION, phrase("{}, {}", did, why), op, newer, job, own)

    def _not_held(self, op: Operation, refused: Operation | None = None) -> Anomaly:
        ever = bool(self._grants[op.key].returns)
        why = say("judge.lock-free")
        if refused is not None:
            why = phrase("{}: {}", why, phrases.then_refused(refused, ACQUIRE))
        said = say(
            "judge.was-told",
            who=phrases.who(op),
            no=op.no,
            key=op.key or say("judge.the-lock"),
            when=phrases.from_node(op),
            why=why,
        )
        kind = Kind.STALE_READ if ever else Kind.PHANTOM_READ
        return self._say(kind, said, op, *phrases.first([refused]), at=refused.ended if refused else None)

    def _say(self, kind: Kind, said: str, charged: Operation, *proof: Operation, at: int | None = None) -> Anomaly:
        return charge(kind, phrases.explained(said, charged, self._context), charged, *proof, at=at)


def _acquired(op: Operation) -> str:
    return say("judge.acquired", who=phrases.who(op), key=op.key or say("judge.the-lock"), when=phrases.by_node(op))


def tells(recorded: Recorded) -> Telling:
    """What can be wrong: where there are jobs those, and not who has the lock."""
    if _has_jobs(recorded) and not recorded.parameters.get("tokens"):
        return Telling("job", lambda op: op.f == JOB or bool(op.no))
    return Telling("acquire", lambda op: op.f != JOB)


def _has_jobs(recorded: Recorded) -> bool:
    jobs: Any = recorded.parameters.get("jobs")
    return any(op.f == JOB for op in recorded.operations) if jobs is None else bool(jobs)


def check(recorded: Recorded, budget: Budget) -> Result:
    jobs = _has_jobs(recorded)
    tokens = bool(recorded.parameters.get("tokens"))
    leases = recorded.parameters.get("leases", recorded.workload == LOCK or jobs or tokens)
    referee = LockReferee(jobs=jobs, tokens=tokens, budget=budget, leases=bool(leases))
    found = judge(referee, recorded, budget)
    plain = not jobs and not tokens and not leases
    # a stray release may have freed the lock for whom the referee charged before it was answered
    return mutex(recorded, budget) if plain and referee.strays and found.verdict is not Verdict.VALID else found


# ── as `capgame check` offers it

LOCKS = ObjectType(
    LOCK,
    {"acquire": ANYTHING, "release": ANYTHING, "job": ANYTHING},
    {"jobs": ANYTHING, "tokens": ANYTHING, "leases": ANYTHING},
)
MODEL = Model(
    id="lock",
    title=later("models.lock"),
    definition=later("models.lock-definition"),
    paper="Burrows, The Chubby Lock Service, OSDI 2006; Kleppmann, How to do distributed locking, 2016",
    complexity="O(log n) for a job, O(1) for all else",
    judge=check,
    things=(LOCKS,),
    telling=tells,
    begins=Begins.EMPTY,
)
