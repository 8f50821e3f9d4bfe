"""Sequential specifications: how each data type behaves on a single copy with one client at a time.

Every workload has one. Strategies execute it, and checkers compare histories with it.

Rules:
1. Each key has one immutable state. An untouched key has the `initial` state.
2. `step` is a pure function. A negative result, such as "sold-out", leaves the state unchanged.
3. The operations in `READ_OPERATIONS` never change state, in any data type. All others are updates.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import MutableMapping
from numbers import Number
from typing import Any, NamedTuple

from capgame.values.wire import wire

State = Any
BLIND_UPDATES = frozenset({"write", "post", "set-acl"})
# Only these can have a negative result.
CONDITIONAL_UPDATES = frozenset({"cas", "withdraw", "transfer", "reserve", "cancel", "remove", "acquire", "release"})
COMPOSITE_OPERATIONS = frozenset({"work"})  # consist of other operations and belong to no data type
READ_OPERATIONS = frozenset({"read", "view", "balance", "list", "get"})  # across all data types
COLLECTIONS = (tuple, list, set, frozenset)


@wire("Answer", "value no")
class StepResult(NamedTuple):
    """An operation's result. `no` names a valid negative result, such as "differs" or "sold-out", if there was one."""

    value: Any
    no: str = ""


class SequentialSpec:
    """A data type with named operations on keys."""

    initial: State = 0

    def keys(self, f: str, key: str, argument: Any) -> tuple[str, ...]:
        """Return the keys whose states the operation needs, in the order that `step` takes them."""
        return (key,)

    def step(self, f: str, argument: Any, *states: State) -> tuple[tuple[State, ...], StepResult]:
        """Apply operation `f` and return the new states and the result. Raise ValueError for an unknown operation."""
        raise NotImplementedError

    def blind(self, f: str) -> bool:
        """Return whether update `f` ignores the previous state, so that it needs no read before the write."""
        return f in BLIND_UPDATES

    def is_read_result(self, value: Any) -> bool:
        """Return whether a value has the shape of a read's result, so that a checker can say whether it is right."""
        if isinstance(self.initial, COLLECTIONS) and isinstance(value, COLLECTIONS):
            return True
        return type(value) is int or (isinstance(value, Number) and not isinstance(value, bool))

    def unknown(self, f: str, argument: Any) -> ValueError:
        """Return the error to raise for an unsupported operation."""
        return ValueError(f"{type(self).__name__.lower()}: {f} {argument!r} is no operation of it")


def apply_operation(
    thing: SequentialSpec, states: MutableMapping[str, State], f: str, key: str, argument: Any
) -> StepResult:
    """Apply one operation of the specification `thing` to `states` in place, and return its result."""
    touched = thing.keys(f, key, argument)
    if len(touched) == 1:  # fast path: every replica runs this for nearly every operation
        (name,) = touched
        (states[name],), answer = thing.step(f, argument, states.get(name, thing.initial))
        return answer
    new_states, answer = thing.step(f, argument, *[states.get(name, thing.initial) for name in touched])
    states.update(zip(touched, new_states, strict=True))
    return answer


INITIAL_VALUE = 0
READ = "read"
WRITE = "write"
CAS = "cas"
DIFFERS = "differs"  # the rejection of a compare-and-set whose expected value did not match


class Register(SequentialSpec):
    """One integer per key, initially 0. Written values are positive.

    `read` returns the value, and `write` sets and returns it. `cas` takes (old, new) and sets the value to new if it
    equals old; otherwise its result is "differs".
    """

    initial = INITIAL_VALUE

    def is_read_result(self, value: Any) -> bool:
        return True

    def step(self, f: str, argument: Any, *states: State) -> tuple[tuple[State, ...], StepResult]:
        (state,) = states
        if f == READ:
            return (state,), StepResult(state)
        if f == WRITE and type(argument) is int and argument > INITIAL_VALUE:
            return (argument,), StepResult(argument)
        if f == CAS and type(argument) is tuple and len(argument) == 2:
            old, new = argument
            return ((new,), StepResult(argument)) if state == old else ((state,), StepResult(argument, DIFFERS))
        raise self.unknown(f, argument)


ADD = "add"
COUNTER_READ = "read"


class Counter(SequentialSpec):
    """One sum per key, initially 0. `add` adds its argument, and `read` returns the sum."""

    def step(self, f: str, argument: Any, *states: State) -> tuple[tuple[State, ...], StepResult]:
        (state,) = states
        if f == COUNTER_READ:
            return (state,), StepResult(state)
        if f == ADD and type(argument) is int:
            return (state + argument,), StepResult(argument)
        raise self.unknown(f, argument)


DEPOSIT = "deposit"
WITHDRAW = "withdraw"
TRANSFER = "transfer"
BALANCE = "balance"
INSUFFICIENT = "insufficient"


class Bank(SequentialSpec):
    """One integer balance per key, which starts at `opening` and is never overdrawn.

    The operations are `deposit n`, `withdraw n`, `transfer (to, n)` and `balance`. An amount that the account cannot
    cover has the result "insufficient".
    """

    def __init__(self, opening: int = 0) -> None:
        self.initial = opening

    def keys(self, f: str, key: str, argument: Any) -> tuple[str, ...]:
        if f == TRANSFER and argument[0] != key:
            return key, argument[0]
        return (key,)

    def step(self, f: str, argument: Any, *states: State) -> tuple[tuple[State, ...], StepResult]:
        balance, *others = states
        if f == BALANCE:
            return states, StepResult(balance)
        if f == DEPOSIT:
            return (balance + argument,), StepResult(argument)
        amount = argument[1] if f == TRANSFER else argument
        if f not in (WITHDRAW, TRANSFER):
            raise self.unknown(f, argument)
        if amount > balance:
            return states, StepResult(argument, INSUFFICIENT)
        if f == TRANSFER and not others:
            return states, StepResult(argument)  # transfer to the same account
        return (balance - amount, *(other + amount for other in others)), StepResult(argument)


RESERVE = "reserve"
CANCEL = "cancel"
LIST = "list"
SOLD_OUT = "sold-out"
ABSENT = "absent"


class Tickets(SequentialSpec):
    """A box office. Each key is an event, and its state is the sorted tuple of reserved tickets.

    The operations are `reserve`, `cancel` and `list`. A ticket is a unique number chosen by the client. Reserving more
    than `seats` has the result "sold-out", and cancelling an unreserved ticket has the result "absent".
    """

    initial = ()

    def __init__(self, seats: int = 100) -> None:
        self.seats = seats

    def is_read_result(self, value: Any) -> bool:
        return isinstance(value, COLLECTIONS)

    def step(self, f: str, argument: Any, *states: State) -> tuple[tuple[State, ...], StepResult]:
        (sold,) = states
        if f == LIST:
            return (sold,), StepResult(sold)
        if f == RESERVE:
            with_ticket = _with_element(sold, argument)
            if len(with_ticket) == len(sold):
                return (sold,), StepResult(argument)
            if len(sold) >= self.seats:
                return (sold,), StepResult(argument, SOLD_OUT)
            return (with_ticket,), StepResult(argument)
        if f == CANCEL:
            remaining = tuple(ticket for ticket in sold if ticket != argument)
            return (remaining,), StepResult(argument, "" if argument in sold else ABSENT)
        raise self.unknown(f, argument)


ACQUIRE, RELEASE, JOB = "acquire", "release", "job"
HELD, NOT_HELD = "held", "absent"


@wire("Terms", "worker now ttl delay epoch since")
class LeaseTerms(NamedTuple):
    """The argument of an acquire, filled in by the leader. Times are microseconds on its monotonic clock.

    `ttl` is the lease length and `delay` the lock-delay. `epoch` is the leader's term, and `since` is when that began.
    """

    worker: int
    now: int
    ttl: int
    delay: int
    epoch: int = 0
    since: int = 0


@wire("Held", "worker token since ttl delay epoch")
class LockState(NamedTuple):
    """A lock's holder (0 if free), its latest token (0 if never granted), and the lease on the clock of `epoch`."""

    worker: int = 0
    token: int = 0
    since: int = 0
    ttl: int = 0
    delay: int = 0
    epoch: int = 0


class Lock(SequentialSpec):
    """One leased lock per key, after Burrows 2006 (The Chubby Lock Service), sections 2.4 and 2.8.

    A holder loses the lock when its lease expires, and nobody can acquire it for a lock-delay after that. Each grant
    has a fencing token greater than all earlier ones.

    Rules:
    1. `acquire` takes `LeaseTerms`, which carry the leader's time. Reading a local clock would make replicas diverge.
    2. Clocks of different leaders are not comparable. After a leader change, the holder gets a full lease counted from
       the start of the new term, so it never expires earlier than promised. A request from an older term cannot expire
       a lease.
    3. `acquire` returns the token, or has the result "held". `release` takes a token, and has the result "absent"
       unless it is the current holder's.
    """

    initial = LockState()

    def step(self, f: str, argument: Any, *states: State) -> tuple[tuple[State, ...], StepResult]:
        (held,) = states
        if f == ACQUIRE:
            return self._acquire(held, argument)
        if f == RELEASE:
            if argument != held.token or not held.worker:
                return (held,), StepResult(argument, NOT_HELD)
            return (held._replace(worker=0),), StepResult(argument)
        raise self.unknown(f, argument)

    def _acquire(self, held: LockState, terms: LeaseTerms) -> tuple[tuple[State, ...], StepResult]:
        if terms.epoch > held.epoch:
            held = held._replace(since=terms.since, epoch=terms.epoch)
        expired = terms.epoch == held.epoch and terms.now >= held.since + held.ttl + held.delay
        if held.worker and not expired:
            return (held,), StepResult(terms.worker, HELD)
        granted = LockState(terms.worker, held.token + 1, terms.now, terms.ttl, terms.delay, terms.epoch)
        return (granted,), StepResult(granted.token)


CART_ADD = "add"
REMOVE = "remove"
VIEW = "view"


class Cart(SequentialSpec):
    """A shopping cart: one set of integers per key, stored as a sorted tuple, with `add`, `remove` and `view`.

    Each element is added only once per run, so one that is present after its acknowledged removal has been resurrected.
    """

    initial = ()

    def is_read_result(self, value: Any) -> bool:
        return isinstance(value, COLLECTIONS)

    def step(self, f: str, argument: Any, *states: State) -> tuple[tuple[State, ...], StepResult]:
        (state,) = states
        if f == VIEW:
            return (state,), StepResult(state)
        if f == CART_ADD:
            return (_with_element(state, argument),), StepResult(argument)
        if f == REMOVE:
            return (tuple(element for element in state if element != argument),), StepResult(argument)
        raise self.unknown(f, argument)


def _with_element(elements: State, element: int) -> State:
    if type(elements) is not tuple:  # a user's strategy may keep a set
        elements = tuple(sorted(elements))
    index = bisect_left(elements, element)
    if elements[index : index + 1] == (element,):
        return elements
    return elements[:index] + (element,) + elements[index:]  # noqa: RUF005 (unpacking copies twice as much)


SET_ACL = "set-acl"
POST = "post"
FEED_READ = "read"
ACL, POSTS = "acl", "posts"


class Feed(SequentialSpec):
    """A user's access list and latest post: two registers that may be stored on different nodes.

    This is the example in Lloyd et al. 2011 (COPS), section 2: Alice removes her boss from the list, then posts.
    `set-acl` and `post` each write one register, and `read` returns (post, access list).

    Values are positive numbers that are unique in the run, and 0 means unwritten. User `u3` has the keys `posts.u3` and
    `acl.u3`, so a shard can hold all keys with one prefix.
    """

    def keys(self, f: str, key: str, argument: Any) -> tuple[str, ...]:
        match f:
            case "set-acl":
                return (f"{ACL}.{key}",)
            case "post":
                return (f"{POSTS}.{key}",)
            case _:
                return f"{POSTS}.{key}", f"{ACL}.{key}"

    def step(self, f: str, argument: Any, *states: State) -> tuple[tuple[State, ...], StepResult]:
        if f == FEED_READ:
            return states, StepResult(states)
        if f in (SET_ACL, POST):
            return (argument,), StepResult(argument)
        raise self.unknown(f, argument)

    def is_read_result(self, value: Any) -> bool:
        return isinstance(value, (tuple, list)) and len(value) == 2
