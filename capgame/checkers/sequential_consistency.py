"""Sequential consistency of registers: one order of all operations, in which every session keeps its own.

Definition (Lamport, How to make a multiprocessor computer that correctly executes multiprocess programs, IEEE Trans.
Computers C-28, 1979): the result is as if all operations had been executed one after the other, those of each process
in its order. Real time plays no part, so a whole system may answer late; and unlike linearizability it does not
compose: keys that are in order one by one may not be so together.

What completed `ok` binds; a cas that differed found another value; an update whose result is unknown may come anywhere
after what its process had done, or never; what failed did not happen.

The question is NP-complete (Gibbons and Korach, Testing shared memories, SIAM J. Computing 26, 1997). So it is asked in
parts, each only where those before it said nothing, and unknown when the budget is spent:

0. What is linearizable is sequential: the order in real time is one.
1. What is not causally convergent is not sequential: O(operations x sessions), and its charges are easier to read. So
   are those of values that nobody can have put there (`_impossible.py`), where there is a cas.
2. An order that is forced both ways is none: rounds of O(operations x sessions) set operations.
3. A search.

Live it cannot be judged at that price. `SequentialReferee` charges what is not even causal as it happens, and `finish`
judges at the end what was not charged: the read at which no order was left, set aside, and again.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterator, Sequence
from itertools import pairwise
from typing import Any

from capgame.checkers import causal_referee as causal_convergence
from capgame.checkers import register_referee, sentence
from capgame.checkers._impossible import (
    NOTHING,
    Step,
    Steps,
    readers,
    steps_of,
    telling,
    unfounded,
    without_idle,
    writers,
)
from capgame.checkers._linearizable import Rounds, unheard
from capgame.checkers.causal_referee import CausalReferee
from capgame.checkers.order_search import Search
from capgame.checkers.register_referee import outlines
from capgame.checkers.verdict import Anomaly, Budget, Check, Kind, Result, Spent, Verdict, by_key, charge, known, result
from capgame.history.operation import Completion, Operation, Recorded
from capgame.values.sequential import INITIAL, READ, READS, WRITE
from capgame.words import later

SATURATED = 20_000  # operations up to which the forced order is kept: a bit for each pair, 50 megabytes
SPENT = later("checkers.spent-before-order")


class SequentialReferee(CausalReferee):
    """Live, what is not even causal; the rest is for `finish`, which is told what was `charged`."""

    def __init__(self, context: sentence.Context = sentence.no_context, initial: Any = INITIAL) -> None:
        super().__init__(context, initial)
        self.charged: set[int] = set()  # only asked for membership

    def complete(self, op: Operation) -> Anomaly | None:
        anomaly = super().complete(op)
        if anomaly is not None:
            self.charged.add(anomaly.operations[0])
        return anomaly


def sequential_check(recorded: Recorded, budget: Budget, context: sentence.Context = sentence.no_context) -> Result:
    """The whole history. The first causal charges, else one for each answer at which no order was left."""
    if explained_in_real_time(recorded, budget):
        return Result(Verdict.VALID)
    operations, initial = recorded.operations, recorded.initial
    if all(op.f in (READ, WRITE) for op in operations):
        causal = causal_convergence.causal_convergence_check(recorded, Budget(budget.steps, budget.memory), context)
        if causal.verdict is Verdict.INVALID:
            return causal
    steps = steps_of(operations, initial)
    if len(steps.lines) == 1:
        return register_referee.check(recorded, budget, context)  # one session has one order, that of real time
    anomalies = list(unfounded(steps, operations, context))
    aside = {anomaly.operations[0] for anomaly in anomalies}
    verdict = _charge(telling(operations), initial, aside, anomalies, budget, context)
    if verdict is Verdict.UNKNOWN and not anomalies:
        return Result(Verdict.UNKNOWN, why=str(SPENT))
    return result(sorted(anomalies, key=lambda anomaly: anomaly.at))


def finish(
    operations: Sequence[Operation],
    charged: Collection[int],
    budget: Budget,
    context: sentence.Context = sentence.no_context,
) -> list[Anomaly]:
    """What is wrong at the end beside what was charged live; as much of it as the budget finds."""
    anomalies: list[Anomaly] = []
    _charge(operations, INITIAL, set(charged), anomalies, budget, context)
    return anomalies


def interleaves(operations: Sequence[Operation], initial: Any, budget: Budget, bound: int | None = None) -> Verdict:
    """Whether there is an order, of what had returned up to event `bound` if one is given."""
    try:
        budget.step(len(operations))
        steps = steps_of(operations, initial, bound)
        before = None
        if len(steps.all) <= SATURATED:
            saturation = Saturation(steps)
            if not saturation.close(budget):
                return Verdict.INVALID
            before = saturation.before
        return Verdict.VALID if Interleaving(steps, before).search(budget) else Verdict.INVALID
    except Spent:
        return Verdict.UNKNOWN


def _charge(
    operations: Sequence[Operation],
    initial: Any,
    aside: set[int],
    anomalies: list[Anomaly],
    budget: Budget,
    context: sentence.Context,
) -> Verdict:
    """Charge and set aside until an order is left, or the budget is spent; the last verdict."""
    while True:
        kept = list(_without(operations, aside))
        verdict = interleaves(kept, initial, budget)
        if verdict is not Verdict.INVALID:
            return verdict
        guilty = _first_impossible(kept, initial, budget)
        said = sentence.unordered(guilty, context)
        anomalies.append(charge(Kind.STALE_READ, said, guilty))
        aside.add(guilty.id)


def _without(operations: Sequence[Operation], aside: Collection[int]) -> Iterator[Operation]:
    """What is set aside was not heard: a question is gone, and an update may have happened or not."""
    for op in operations:
        if op.id not in aside:
            yield op
        elif op.f not in READS:
            yield unheard(op)


def _first_impossible(operations: Sequence[Operation], initial: Any, budget: Budget) -> Operation:
    """The completion that left no order: before it there was one, as far as the budget tells.

    What had not returned yet counts as open. So fewer completions never leave fewer orders, and halving finds it.
    """
    ends = sorted((op.returned, index) for index, op in enumerate(operations) if _tells(op) and op.returned is not None)
    low, high = 0, len(ends) - 1
    while low < high:
        middle = (low + high) // 2
        if interleaves(operations, initial, budget, ends[middle][0]) is Verdict.INVALID:
            high = middle
        else:
            low = middle + 1
    return operations[ends[low][1]]


def _tells(op: Operation) -> bool:
    """Whether its completion says anything that could be wrong."""
    return op.completion is Completion.OK or bool(op.no)


# ── The search for one interleaving of a register history: program order only, all keys together.
#
# Depth first over (how far each process has got, what each key holds), each pair at most once. Exponential at worst:
# the question is NP-complete. Sound shortcuts:
#
# 1. A step that only looks, and finds what it must, is taken at once: it changes nothing, so it can never come too
# early. 2. So is a step that leaves what nobody needs, where nobody needs what it overwrites. 3. A value that somebody
# must still find, and nobody can leave again, is not overwritten. 4. A step that may be left out is taken only while
# somebody wants what it leaves. 5. An order that is forced is kept.

WIDTH = 8  # processes, optional steps and keys that are looked at, and remembered, for the price of one step
SET_WIDTH, SETS = 64, 4  # words of a set, and such sets, that are compared for the price of one step


class Interleaving:
    """The search. `before` is the forced order, or None where there is only that of each process."""

    def __init__(self, steps: Steps, before: list[int] | None) -> None:
        self._lines = steps.lines
        self._before = before
        self._initial = steps.initial
        self._places = [0] * len(steps.lines)
        self._holds: dict[str, Any] = {step.key: steps.initial for step in steps.all}
        self._left = sum(not step.optional for step in steps.all)
        self._done = 0  # the set of steps taken; kept only for the forced order
        self._taken = 0  # the set of optional steps taken
        self._trail: list[tuple[Step, Any]] = []  # steps taken, and what their key held before
        found = [step for step in steps.all if step.finds is not NOTHING]
        self._wanted = Counter((step.key, step.finds) for step in found)
        self._needed = Counter((step.key, step.finds) for step in found if not step.optional)
        self._sources = Counter((step.key, step.leaves) for step in steps.all if step.leaves is not NOTHING)
        self._lacked = Counter(step.key for step in steps.all if step.lacks is not NOTHING)
        self._options = [step for step in steps.all if step.optional and self._useful(step)]
        words = len(steps.all) // 64 if self._options or before is not None else 0
        looked = len(self._lines) + len(self._options) + len(self._holds)
        self._kept = 1 + (looked + words) // WIDTH
        self._weight = self._kept if before is None else 1 + looked * (1 + words // SET_WIDTH) // SETS

    def search(self, budget: Budget) -> bool:
        """Whether there is one. Raises Spent."""
        seen: set[tuple[Any, ...]] = set()
        self._rush(budget)
        choices = [(len(self._trail), self._choices())]
        while choices:
            if not self._left:
                return True
            length, steps = choices[-1]
            self._back(length)
            step = next(steps, None)
            if step is None:
                choices.pop()
                continue
            self._take(step)
            self._rush(budget)
            reached = (*self._places, self._taken, *self._holds.values())
            if reached not in seen:
                seen.add(reached)
                budget.remember(len(seen) * self._kept)
                choices.append((len(self._trail), self._choices()))
        return False

    # ── what may come next

    def _rush(self, budget: Budget) -> None:
        """Take all that can do no harm."""
        budget.step(self._weight)
        moved = True
        while moved:
            budget.step(self._weight)
            moved = False
            for line, place in enumerate(self._places):
                steps = self._lines[line]
                while place < len(steps) and self._free(steps[place]) and self._harmless(steps[place]):
                    self._take(steps[place])
                    budget.step()
                    place += 1
                    moved = True

    def _choices(self) -> Iterator[Step]:
        """What may be taken now, that which was called first at the front."""
        heads = [steps[place] for steps, place in zip(self._lines, self._places, strict=True) if place < len(steps)]
        options = [step for step in self._options if self._open(step)]
        able = [step for step in (*heads, *options) if step.leaves is not NOTHING and self._free(step)]
        return iter(sorted((step for step in able if self._sensible(step)), key=_called))

    def _free(self, step: Step) -> bool:
        """Whether all that must come before it has."""
        return self._before is None or not self._before[step.index] & ~self._done

    def _open(self, step: Step) -> bool:
        """Whether an optional step may still come."""
        return not self._taken >> step.index & 1 and self._places[step.line] >= step.place and self._useful(step)

    def _harmless(self, step: Step) -> bool:
        holds = self._holds[step.key]
        if step.leaves is NOTHING:
            return bool(step.lacks != holds if step.finds is NOTHING else step.finds == holds)
        unwanted = not self._wanted[step.key, step.leaves] and not self._wanted[step.key, holds]
        return unwanted and step.finds is NOTHING and not self._lacked[step.key]

    def _sensible(self, step: Step) -> bool:
        """Whether it can be taken, and nobody is left behind who needs what it overwrites."""
        holds = self._holds[step.key]
        if step.finds is not NOTHING and step.finds != holds:
            return False
        needed = self._needed[step.key, holds] - (step.finds is not NOTHING and not step.optional)
        return step.leaves == holds or not needed or self._sources[step.key, holds] > 0

    def _useful(self, step: Step) -> bool:
        return self._wanted[step.key, step.leaves] > 0 or self._lacked[step.key] > 0

    # ── forth and back

    def _take(self, step: Step) -> None:
        self._trail.append((step, self._holds[step.key]))
        self._count(step, -1)
        if step.leaves is not NOTHING:
            self._holds[step.key] = step.leaves

    def _back(self, length: int) -> None:
        while len(self._trail) > length:
            step, held = self._trail.pop()
            self._count(step, 1)
            self._holds[step.key] = held

    def _count(self, step: Step, change: int) -> None:
        """Keep the counts of what is still to come."""
        if step.finds is not NOTHING:
            self._wanted[step.key, step.finds] += change
        if step.leaves is not NOTHING:
            self._sources[step.key, step.leaves] += change
        if step.lacks is not NOTHING:
            self._lacked[step.key] += change
        if self._before is not None:
            self._done ^= 1 << step.index
        if step.optional:
            self._taken ^= 1 << step.index
            return
        self._places[step.line] -= change
        self._left += change
        if step.finds is not NOTHING:
            self._needed[step.key, step.finds] += change


def _called(step: Step) -> int:
    return step.op.called


# ── What every interleaving of a register history must have in common: an order that is forced, closed until it rests.
#
# Rules, for a step r that finds what w alone can have left, and another step x that leaves something in the same key:
# 1. w comes before r. The steps of a process come in its order. Who finds the initial value comes before all who leave.
# 2. If x comes before r, it comes before w: else r would not find w's value.
# 3. If x comes after w, it comes after r, for the same reason.
#
# An order that must run both ways proves that there is no interleaving. The reverse does not hold (the question is
# NP-complete, Gibbons and Korach 1997, theorem 4.9 on sequential consistency), but what is left open is little: compare
# Biswas and Enea, On the complexity of checking transactional consistency, OOPSLA 2019.
#
# The order is kept as one bit set of earlier steps for each step. Each round costs O(steps x processes) operations on
# sets; rounds end when one adds nothing.


class Saturation:
    """The forced order. `before` holds, for each step, the set of steps that come before it."""

    def __init__(self, steps: Steps) -> None:
        self.before: list[int] = []
        self._steps = list(steps.all)
        self._sources: list[dict[int, None]] = [{} for _ in self._steps]  # in order, unlike a set
        self._found = readers([step for step in self._steps if not step.optional])
        left = writers(self._steps)
        self._origin: dict[int, int] = {}  # reader: the one step that can have left what it finds
        self._readers: dict[int, list[int]] = {}
        self._leaving: dict[str, int] = {}  # key: the set of steps that certainly leave something there
        self._open(steps, left)

    def _open(self, steps: Steps, left: dict[tuple[str, object], list[Step]]) -> None:
        """Rule 1."""
        certain = self._certain(left, steps.initial)
        for step in self._steps:
            previous = steps.previous(step)
            if previous is not None:
                self._sources[step.index][previous.index] = None
            if step.leaves is not NOTHING and step.index in certain:
                self._leaving[step.key] = self._leaving.get(step.key, 0) | 1 << step.index
        for (key, value), found in self._found.items():
            sources = left.get((key, value), [])
            if value == steps.initial and not sources:
                for leaver in self._members(self._leaving.get(key, 0)):
                    self._sources[leaver].update((step.index, None) for step in found if step.index != leaver)
            elif value != steps.initial and len(sources) == 1:
                self._readers[sources[0].index] = [step.index for step in found]
                for step in found:
                    self._origin[step.index] = sources[0].index
                    self._sources[step.index][sources[0].index] = None

    def _certain(self, left: dict[tuple[str, object], list[Step]], initial: object) -> set[int]:
        """Steps that take part in every interleaving: those that bind, and the only source of what was found."""
        certain = {step.index for step in self._steps if not step.optional}
        waiting = [(step.key, step.finds) for step in self._steps if not step.optional and step.finds is not NOTHING]
        while waiting:
            key, value = waiting.pop()
            sources = left.get((key, value), [])
            if value != initial and len(sources) == 1 and sources[0].index not in certain:
                certain.add(sources[0].index)
                waiting.append((key, sources[0].finds))
        return certain

    def close(self, budget: Budget) -> bool:
        """Apply the rules until they add nothing; False if the order runs both ways. Raises Spent."""
        while self._transitive(budget):
            if not self._add(budget):
                return True
        return False

    def _transitive(self, budget: Budget) -> bool:
        """Compute `before` from the sources of each step; False if there is a cycle."""
        targets: list[list[int]] = [[] for _ in self._steps]
        missing = [len(sources) for sources in self._sources]
        for step, sources in enumerate(self._sources):
            for source in sources:
                targets[source].append(step)
        self.before = [0] * len(self._steps)
        ready = [step for step, count in enumerate(missing) if not count]
        budget.step(len(ready))
        for source in ready:
            passed = self.before[source] | 1 << source
            for step in targets[source]:
                self.before[step] |= passed
                missing[step] -= 1
                if not missing[step]:
                    ready.append(step)
        budget.step(len(self._steps))
        return len(ready) == len(self._steps)

    def _add(self, budget: Budget) -> bool:
        """Rules 2 and 3, once everywhere; False if they added nothing."""
        added = False
        for reader, origin in self._origin.items():
            leaving = self._leaving.get(self._steps[reader].key, 0)
            late = leaving & self.before[reader] & ~self.before[origin] & ~(1 << origin)
            for step in self._members(late):
                budget.step()
                self._sources[origin][step] = None
                added = True
        for leaving in self._leaving.values():
            for step in self._members(leaving):
                budget.step()
                added |= self._follow(step, leaving & self.before[step])
        return added

    def _follow(self, step: int, earlier: int) -> bool:
        """Who found what earlier steps left came before this one. One before another is seen to by that one."""
        added = False
        while earlier:
            last = earlier.bit_length() - 1
            for reader in self._readers.get(last, ()):
                if reader != step and not self.before[step] >> reader & 1:
                    self._sources[step][reader] = None
                    added = True
            earlier &= ~self.before[last] & ~(1 << last)
        return added

    @staticmethod
    def _members(bits: int) -> list[int]:
        members = []
        while bits:
            lowest = bits & -bits
            members.append(lowest.bit_length() - 1)
            bits ^= lowest
        return members


# ── A proof for the weaker models: what is linearizable is sequentially and causally consistent as well.
#
# The order that explains every answer in real time holds every session's own order, and what was read came before who
# read it. Most systems that promise less still answer like this most of the time, and it is found in O(n log n) where
# values are told apart. Where it is not found, nothing follows. Nor does it where one answer is two reads, as that of a
# feed is: real time knows no order of the two, and their session has one.

SHARE = 4  # of the budget, one part goes into this


def explained_in_real_time(recorded: Recorded, budget: Budget) -> bool:
    """Whether a history of registers was found to be linearizable, with a part of the budget."""
    initial, steps = recorded.initial, budget.steps // SHARE
    if steps < len(recorded.operations) or any(one.called == two.called for one, two in pairwise(recorded.operations)):
        return False
    verdicts = {key: outline.verdict() for key, outline in outlines(recorded.operations, initial).items()}
    if Verdict.INVALID in verdicts.values():
        return False
    keys = by_key(op for op in recorded.operations if verdicts.get(op.key) is Verdict.UNKNOWN)

    def begin(key: str) -> Search:
        return register_referee.begin(list(known(without_idle(keys[key]), initial)), initial)

    decided = Rounds(keys, begin, Budget(steps, budget.memory)).run()
    return decided.illegal is None and not decided.undecided


# ── What decides a weaker model of registers where its own check cannot: values written twice, keys with a cas.
#
# Four arguments, each true in every model from sequential consistency down to session guarantees:
#
# 1. A value is found only where somebody can have put it (`_impossible.py`).
# 2. One session has one order, so it is held to that.
# 3. What is linearizable is valid.
# 4. What is sequential is valid: one order that holds every session's own makes everything before a read its cause.
#
# Where none of them holds, nothing follows, and the verdict stays unknown. Complexity: O(n) for the first; the others
# end with their part of the budget.

SHORT_PROOFS_SHARE = 4  # of the budget, one part goes into an order


def or_short_proof(check: Check) -> Check:
    """The check of a weaker model, with these arguments where it has none of its own."""

    def judge(recorded: Recorded, budget: Budget) -> Result:
        whole = Budget(budget.steps, budget.memory)
        found = check(recorded, budget)
        if found.verdict is not Verdict.UNKNOWN:
            return found
        steps = steps_of(recorded.operations, recorded.initial)
        if anomalies := tuple(unfounded(steps, recorded.operations)):
            return Result(Verdict.INVALID, anomalies)
        if len(steps.lines) == 1:
            return sequential_check(recorded, whole)
        proved = explained_in_real_time(recorded, whole) or _explained_in_one_order(recorded, whole)
        return Result(Verdict.VALID) if proved else found

    return judge


def _explained_in_one_order(recorded: Recorded, budget: Budget) -> bool:
    part = Budget(budget.steps // SHORT_PROOFS_SHARE, budget.memory)
    return interleaves(telling(recorded.operations), recorded.initial, part) is Verdict.VALID
