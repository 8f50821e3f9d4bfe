"""What to call an answer of a register that the search found impossible, and what proves it, as far as one thing does.

A search knows that no order explains an answer; a reader wants to hear why. Each of these is a proof by itself, in this
order, and `claimed` is what the answer says the register was (what was read, or what a cas says that it replaced):

    nobody had written it              no update of that value was called before the answer   `phantom-read`
    something newer was acknowledged   all updates of that value were over before it began    `stale-read`
    something newer had been read      the same of a read of another value                    `new-old-inversion`

Where none holds it takes more than one thing to see it, and the sentence says that no order explains the answer.
"""

from __future__ import annotations

from bisect import bisect_right
from collections import Counter
from collections.abc import Callable, Container, Hashable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from capgame.checkers.sentence import (
    Context,
    acknowledged,
    although,
    by_node,
    did_when,
    explained,
    had_read,
    named,
    no_context,
    say,
    told_apart,
    version,
)
from capgame.checkers.verdict import Anomaly, Kind, by_key, charge, happened, refuted
from capgame.history.operation import Completion, Operation
from capgame.values.sequential import CAS, READ, WRITE

NO = object()  # no value


def charge_for(op: Operation, story: Sequence[Operation], initial: Any, context: Context = no_context) -> Anomaly:
    """The anomaly of an operation, the first whose completion no order explains; `story` is what was accepted."""
    assert op.returned is not None
    before = [_known(it, op.returned) for it in story if it.id != op.id and it.called < op.returned]
    before.sort(key=lambda it: it.called)
    if op.completion is Completion.FAIL and not op.no:
        return _refused(op, before, context)
    if op.no:
        return _anomaly(Kind.STALE_READ, op, _last_of(op, before), context, _acknowledgement)
    return _claimed(op, op.value if op.f == READ else op.value[0], before, initial, context)


def alone(operations: Sequence[Operation], initial: Any) -> list[Operation]:
    """Operations of one register that no order can explain, whatever else happened, in the order of their completions:
    answers with a value that nobody had written by then, and refusals of what had been seen."""
    makers: dict[Any, list[Operation]] = {}
    heard: dict[Any, list[int]] = {}  # when somebody was told of each value, or (under `NO`) that it was another one
    for op in sorted(operations, key=lambda op: op.returned or 0):
        if op.no or happened(op):
            for value in (NO,) if op.no else _claims(op):
                heard.setdefault(value, []).append(op.returned or 0)
    for op in operations:
        if op.f != READ:
            makers.setdefault(new(op), []).append(op)
    found: dict[int, Operation] = {}
    for op in operations:
        if happened(op) and _claims(op) not in ((), (initial,), (None,)):
            wrong = _unfounded(op, makers.get(_claims(op)[0], ()))
            if wrong is not None and not (op.f == CAS and any(_heard(op, heard.get(it, ())) for it in (NO, new(op)))):
                found[wrong.id] = wrong
    return sorted(found.values(), key=lambda op: op.returned or 0)


def _heard(cas: Operation, returns: Sequence[int]) -> bool:
    """Whether one of these answers came while the cas was open, and may have leaned on it."""
    place = bisect_right(returns, cas.called)
    return place < len(returns) and returns[place] < (cas.returned or 0)


def _unfounded(op: Operation, makers: Sequence[Operation]) -> Operation | None:
    """The answer itself, if nobody can have written what it tells by then; or the last refusal that made it so. Whether
    a cas can have written it, or was told that the value differed although it had, only the search can tell."""
    assert op.returned is not None
    refused = []
    for it in makers:  # in the order of their calls
        if it.called > op.returned:
            break
        if it is op:
            continue
        late = it.returned is not None and it.returned > op.returned
        if _may_have_happened(it) or it.no or (late and it.f == CAS):
            return None
        if late:
            refused.append(it)
    return max(refused, key=lambda it: it.returned or 0, default=op)


def _claimed(op: Operation, claimed: Any, before: list[Operation], initial: Any, context: Context) -> Anomaly:
    sources = [it for it in before if it.f != READ and new(it) == claimed]
    likely = [it for it in sources if _may_have_happened(it)]
    if not likely and claimed != initial:
        said = say("judge.unwritten", value=version(claimed, op), key=named(op.key))
        return _anomaly(Kind.PHANTOM_READ, op, sources[-1:], context, _its_refusal if op.f == READ else _refusal, said)
    over = max((_end(it) for it in likely), default=-1)
    rivals = [it for it in before if _showed(it) != (claimed,) and over < it.called and _end(it) < op.called]
    written = [it for it in rivals if it.f != READ and happened(it)]
    if written:
        return _anomaly(Kind.STALE_READ, op, written[-1:], context, _acknowledgement)
    read = [it for it in rivals if it.f == READ and happened(it)]
    return _anomaly(Kind.NEW_OLD_INVERSION, op, read[-1:], context, had_read)


def _refused(op: Operation, before: Iterable[Operation], context: Context) -> Anomaly:
    """It is said not to have happened, and somebody saw that it did: what they were told is the wrong answer."""
    since = [it for it in before if (it.returned or 0) > op.called]  # its value may have been there before, too
    seen = [it for it in since if happened(it) and _claims(it) == (new(op),)]
    if not seen:  # nobody found its value, so it was needed to make another one differ
        seen = [it for it in since if it.no and it.value[0] != new(op)]
    if not seen:
        return _anomaly(Kind.PHANTOM_READ, op, (), context, _refusal)
    first = min(seen, key=lambda it: it.returned or 0)
    id_ = "judge.write-then-refused" if first.no else "judge.its-write-then-refused"
    said = although(did_when(first), say(id_, value=version(new(op), op), when=by_node(op)))
    return charge(Kind.PHANTOM_READ, explained(said, first, context), first, op, at=op.ended)


def _last_of(op: Operation, before: Iterable[Operation]) -> list[Operation]:
    """What made the register the value that it is said to differ from, if that is plain to see."""
    if op.f != CAS:
        return []
    old = op.value[0]
    updates = [it for it in before if it.f != READ and _may_have_happened(it)]
    made = [it for it in updates if new(it) == old and happened(it) and _end(it) < op.called]
    if not made:
        return []
    others = (it for it in updates if new(it) != old)
    return made[-1:] if all(_end(it) < made[-1].called for it in others) else []


def _anomaly(
    kind: Kind,
    op: Operation,
    proof: Sequence[Operation],
    context: Context,
    because: Callable[[Operation], str],
    otherwise: str = "",
) -> Anomaly:
    answer, reason = did_when(op), because(proof[0]) if proof else otherwise
    if not reason:
        return without_order(kind, answer, op, context)
    return charge(kind, explained(although(answer, reason), op, context), op, *proof)


def without_order(kind: Kind, answer: str, op: Operation, context: Context = no_context) -> Anomaly:
    """The charge for an answer that no single operation proves wrong; `explain.py` may name several."""
    said = explained(although(answer, say("judge.no-order")), op, context)
    return replace(charge(kind, said, op), answer=told_apart(answer))


# ── what operations say


def _known(op: Operation, now: int) -> Operation:
    """The operation as it stood: what returned only later was still open."""
    return op if op.returned is None or op.returned < now else replace(op, completion=None, returned=None, no="")


def _may_have_happened(op: Operation) -> bool:
    return op.completion is not Completion.FAIL and not op.no


def _end(op: Operation) -> int:
    """When it was over; what is open, or nobody knows the end of, never is."""
    return op.returned if op.returned is not None and op.completion is Completion.OK else op.called + (1 << 62)


def new(op: Operation) -> Any:
    """What an update leaves."""
    return op.value[1] if op.f == CAS else op.value


def _showed(op: Operation) -> tuple[Any, ...]:
    """The value that the register had when the operation had happened."""
    return (op.value if op.f == READ else new(op),)


def _claims(op: Operation) -> tuple[Any, ...]:
    """The value that it found, if it tells."""
    if op.f == READ:
        return (op.value,)
    return (op.value[0],) if op.f == CAS else ()


# ── how it is said


def _refusal(write: Operation) -> str:
    return say("judge.write-was-refused", value=version(new(write), write), when=by_node(write))


def _its_refusal(write: Operation) -> str:
    return say("judge.its-write-was-refused", when=by_node(write))


def _acknowledgement(write: Operation) -> str:
    return acknowledged(version(new(write), write), write)


# ── Answers of registers that tell of a value which their key can never have held, whatever the order and the causes.
#
# A value is there from the beginning, by a write, or by a cas that found what can have been there. An answer that needs
# another one is charged, and set aside: what a cas left that is charged may be there all the same.
#
# Complexity: O(n log n).

Place = tuple[str, Any]  # key and value


def unfounded(steps: Steps, operations: Sequence[Operation], context: Context = no_context) -> Iterator[Anomaly]:
    """A charge for each of them, in the order of their completions."""
    replaced = readers([step for step in steps.all if step.leaves is not NOTHING])
    held: set[Place] = set()
    _hold(held, {(step.key, steps.initial) for step in steps.all}, replaced)
    _hold(held, _left(step for step in steps.all if step.finds is NOTHING), replaced)
    told = [step for step in steps.all if not step.optional and step.finds is not NOTHING]
    if all((step.key, step.finds) in held for step in told):
        return
    refused = by_key(op for op in operations if refuted(op))
    for step in sorted(told, key=lambda step: step.op.returned or 0):
        if (step.key, step.finds) not in held:
            rivals = refused.get(step.key, ())
            anomaly = charge_for(step.op, rivals, steps.initial, context)
            yield _when_clear(anomaly, step, rivals)
            _hold(held, _left([step]), replaced)


def _when_clear(anomaly: Anomaly, step: Step, refused: Iterable[Operation]) -> Anomaly:
    """Until the last update of that value was refused, it might have come before the answer."""
    updates = (op for op in refused if op.f in (WRITE, CAS) and new(op) == step.finds)
    last = max(updates, key=lambda op: op.returned or 0, default=step.op)
    if last.ended is None or (last.returned or 0) <= (step.op.returned or 0):
        return anomaly
    return replace(anomaly, at=last.ended, operations=tuple(dict.fromkeys((*anomaly.operations, last.id))))


def _left(steps: Iterable[Step]) -> Iterator[Place]:
    return ((step.key, step.leaves) for step in steps if step.leaves is not NOTHING)


def _hold(held: set[Place], places: Iterable[Place], replaced: Mapping[Place, Sequence[Step]]) -> None:
    """These can have been there, and so can what replaced them."""
    waiting = list(places)
    while waiting:
        place = waiting.pop()
        if place not in held:
            held.add(place)
            waiting += _left(replaced.get(place, ()))


# ── Updates of registers that nobody knows the end of, and that can make no difference: a judge need not be told of
# them.
#
# Whoever crashes leaves an update that may take effect at any later moment, or never, and a long history has many of
# them. Two rules leave out nearly all, and change no verdict:
#
# 1. What it would leave in the register was never found there nor asked for, and no cas was told that the value
#    differed: then nobody can tell whether it happened.
# 2. Between two operations that certainly happened no value need come twice, so of updates that are alike at most one
#    is needed there. So as many as there are certain operations are enough, and the first to be called can do what any
#    of the others could.
#
# Complexity: O(operations).

UNWANTED = object()  # whatever it was that nobody asked for
CLOSED = (Completion.OK, Completion.FAIL)


def without_idle(operations: Sequence[Operation], busy: Container[int] = ()) -> list[Operation]:
    """The operations of one key, in the order of their calls, without what can make no difference. Those of `busy`
    processes are kept: the second rule does not hold for them where an order must be kept within each process."""
    left = [op for op in operations if op.completion not in CLOSED and not op.no and op.process not in busy]
    if not left:
        return list(operations)
    certain = len([op for op in operations if op.completion is Completion.OK or op.no])
    differed = any(op.no for op in operations)
    wanted = {op.value if op.f == READ else op.value[0] for op in operations if op.f in (READ, CAS)}
    idle: set[int] = set()  # only asked for membership
    alike: dict[Hashable, int] = {}
    for op in left:
        leaves: Any = op.value[1] if op.f == CAS else op.value
        sort = (op.f, op.value) if leaves in wanted else (op.f, op.value[0] if op.f == CAS else None, UNWANTED)
        count = alike[sort] = alike.get(sort, 0) + 1
        if count > certain or op.f == READ or not (differed or leaves in wanted):
            idle.add(op.id)
    return [op for op in operations if op.id not in idle]


def telling(operations: Sequence[Operation], named: Container[int] = ()) -> list[Operation]:
    """The operations of all keys without open updates that make no difference, as far as their process did nothing else
    and nobody named them."""
    asked = Counter(op.process for op in operations)
    busy = {process for process, times in asked.items() if times > 1}  # only asked for membership
    busy |= {op.process for op in operations if op.id in named}
    kept = [op for ops in by_key(operations).values() for op in without_idle(ops, busy)]
    return sorted(kept, key=lambda op: op.called)


# ── A register history as steps of one interleaving: what each step must find in its key, and what it leaves there.
#
# Every operation on a register is of one form: it finds a value (a read, a cas that succeeded), finds that a value is
# not there (a cas that differed), leaves a value (a write, a cas that succeeded), or two of these. An update whose
# result is unknown is a step that may be left out, after what its process had done before, and before nothing. It is
# left out at once where nobody can ever tell whether it was taken.

NOTHING = object()  # no value: None may be one


@dataclass(slots=True)
class Step:
    """One operation that happened, or may have."""

    op: Operation
    index: int
    line: int  # of its process
    place: int  # how many steps of its process come before it
    finds: Any = NOTHING
    lacks: Any = NOTHING
    leaves: Any = NOTHING
    optional: bool = False

    @property
    def key(self) -> str:
        return self.op.key


@dataclass(slots=True)
class Steps:
    """All steps of a history, and those that bind by process."""

    initial: Any
    all: list[Step] = field(default_factory=list)
    lines: list[list[Step]] = field(default_factory=list)

    def previous(self, step: Step) -> Step | None:
        return self.lines[step.line][step.place - 1] if step.place else None


def steps_of(operations: Iterable[Operation], initial: Any, bound: int | None = None) -> Steps:
    """The history as steps. What returned after event `bound` is taken for open, where one is given."""
    steps = Steps(initial)
    lines: dict[int, int] = {}
    known = sorted(operations, key=lambda op: op.called)
    wanted = _wanted(known)
    told = {key for key, _ in wanted}
    for op in known:
        over = op.returned is not None and (bound is None or op.returned <= bound)
        said = _said(op, over) if op.key in told else None
        if said is None or (op.f == READ and op.value is None and initial is not None):
            continue
        optional = not over or op.completion in (None, Completion.INFO)
        if optional and (op.key, said[2]) not in wanted and (op.key, NOTHING) not in wanted:
            continue
        line = lines.setdefault(op.process, len(lines))
        if line == len(steps.lines):
            steps.lines.append([])
        step = Step(op, len(steps.all), line, len(steps.lines[line]), *said, optional)
        steps.all.append(step)
        if not optional:
            steps.lines[line].append(step)
    return steps


def _wanted(operations: Iterable[Operation]) -> set[tuple[str, Any]]:
    """The values of each key that somebody may have found; with NOTHING, where somebody found that it was another."""
    wanted: set[tuple[str, Any]] = set()
    for op in operations:
        if op.f == READ and op.completion is Completion.OK:
            wanted.add((op.key, op.value))
        elif op.f == CAS and type(op.value) is tuple and op.value:
            wanted.add((op.key, op.value[0]))
            if op.no:
                wanted.add((op.key, NOTHING))
    return wanted


def _said(op: Operation, over: bool) -> tuple[Any, Any, Any] | None:
    """What the operation found, found not, and left, as far as is known; None if it says nothing."""
    completion = op.completion if over else None
    if completion is Completion.FAIL and not op.no:
        return None
    if op.f == READ:
        return (op.value, NOTHING, NOTHING) if completion is Completion.OK else None
    if op.f == WRITE:
        return NOTHING, NOTHING, op.value
    if op.f != CAS:
        return None
    old, new = op.value
    return (NOTHING, old, NOTHING) if over and op.no else (old, NOTHING, new)


def readers(steps: Sequence[Step]) -> dict[tuple[str, Any], list[Step]]:
    """Who must find each value."""
    found: dict[tuple[str, Any], list[Step]] = {}
    for step in steps:
        if step.finds is not NOTHING:
            found.setdefault((step.key, step.finds), []).append(step)
    return found


def writers(steps: Sequence[Step]) -> dict[tuple[str, Any], list[Step]]:
    """Who leaves each value."""
    left: dict[tuple[str, Any], list[Step]] = {}
    for step in steps:
        if step.leaves is not NOTHING:
            left.setdefault((step.key, step.leaves), []).append(step)
    return left
