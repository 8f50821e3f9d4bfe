"""The flags of one set: each element is there or not, and views read them all.

Adding raises an element's flag, removing lowers it; an element is added once. Each flag by itself must be linearizable:
each operation on it takes effect at one instant between its call and its return, and a view that returned shows what
it is at one instant of its own. In the words of zones (P. Gibbons and E. Korach, 1997) a flag is up from some instant
to a later one, and these are all constraints there are on the two:

    since    the first return of its add, or of an accepted view that shows it: it was up before that
    seen     the last call of an accepted view that shows it: it was still up after that
    gone     the first return of an accepted view that was called after `since` and lacks it: it was down before that
    removes  where it can have come down: between call and return of one that did not fail

So it can have come down first at `fall`, the earliest moment of a remove that is not before `seen`, and
    a view that lacks it, called after `since`, must return after `fall`                           else it is *missing*
    a view that shows it needs its add to have been called, not to have failed                     else *phantom*
    and, once it is taken into `seen`, `fall` before `gone`                                        else it is *back*
    and no acknowledged remove that was called after `since` and returned before the view's call   else it is *back*

Views compare whole sets, at the speed of Python's own: O(size of the view + elements that are up) for a view, and O(1)
for an update, times the removes of that element. Only the first view that `gone` rests on is kept: when a remove fails
on which several views had relied, the first is charged and the others are set aside with it, for this element. What a
view that is charged later had told about other elements stays told.
"""

from __future__ import annotations

from collections.abc import Collection
from enum import Enum
from typing import Any, NamedTuple

from capgame.checkers.verdict import NEVER
from capgame.history.operation import Operation

Element = Any


class Wrong(Enum):
    """What can be wrong with one flag."""

    PHANTOM = "phantom"  # nobody had added it, or its add failed
    MISSING = "missing"
    BACK = "back"


class Fault(NamedTuple):
    """An impossible answer about one element, and the operation that proves it."""

    wrong: Wrong
    element: Element
    guilty: Operation
    proof: Operation | None = None


class Remove:
    """One remove: `returned` is NEVER while it may still take effect."""

    __slots__ = ("called", "op", "returned")

    def __init__(self, op: Operation) -> None:
        self.op = op
        self.called = op.called
        self.returned = NEVER


UNTOUCHED: dict[int, Remove] = {}  # of the many flags that nothing brings down; nothing is ever put there


class Flag:
    """All that is known about one element."""

    __slots__ = ("add", "failed", "first", "gone", "removed", "removes", "seen", "since")

    def __init__(self, add: Operation | None) -> None:
        self.add = add  # None: nobody has asked to add it
        self.failed: Operation | None = None
        self.first: Operation | None = None  # whose return `since` is
        self.since = NEVER
        self.seen = -1
        self.gone: Operation | None = None  # the view
        self.removed: Remove | None = None  # acknowledged, the first to return that must have brought it down
        self.removes = UNTOUCHED  # a dict of its own once there is anything

    def fall(self, seen: int) -> int:
        """The first moment at which it can have come down, if it was up at `seen`."""
        begun = -1 if self.add is None else self.add.called
        last = max(seen, begun)
        return min((max(it.called, seen) for it in self.removes.values() if it.returned > last), default=NEVER)

    def gone_at(self) -> int:
        return NEVER if self.gone is None or self.gone.returned is None else self.gone.returned


class Shelf:
    """The flags of one key."""

    __slots__ = ("added", "down", "flags", "leaving", "up")

    def __init__(self, initial: Collection[Element] = ()) -> None:
        self.flags: dict[Element, Flag] = {}
        self.added: set[Element] = set(initial)  # may be there
        self.up: set[Element] = set(initial)  # was there, and for all that is known it has not come down
        self.down: set[Element] = set()  # was there, and must have come down
        self.leaving: set[Element] = set()  # somebody may have removed it, and it is not in `down`
        for element in initial:
            flag = self.flags[element] = Flag(None)
            flag.since = -1

    def flag(self, element: Element) -> Flag:
        flag = self.flags.get(element)
        if flag is None:
            flag = self.flags[element] = Flag(None)
        return flag

    # ── updates

    def add(self, op: Operation, element: Element) -> bool:
        """Somebody asks to add it. False if that is not the first time, which flags cannot judge."""
        flag = self.flags.get(element)
        if flag is not None and flag.failed is None and (flag.add is not None or flag.since == -1):
            return False
        fresh = self.flags[element] = Flag(op)
        if flag is not None:
            fresh.removes = flag.removes
        self.added.add(element)
        return True

    def was_added(self, op: Operation, element: Element) -> None:
        self._raise(self.flags[element], element, op)

    def not_added(self, op: Operation, element: Element) -> Fault | None:
        """Its add failed: whoever saw it saw what never was."""
        flag = self.flags[element]
        flag.failed = op
        for elements in (self.added, self.up, self.down):
            elements.discard(element)
        return Fault(Wrong.PHANTOM, element, flag.first, op) if flag.first is not None else None

    def remove(self, op: Operation, element: Element) -> None:
        flag = self.flag(element)
        if flag.removes is UNTOUCHED:
            flag.removes = {}
        flag.removes[op.id] = Remove(op)
        if element not in self.down:
            self.leaving.add(element)

    def was_removed(self, op: Operation, element: Element, found: bool = False) -> None:
        """Its remove was acknowledged; `found`: with the answer that the element had been there."""
        assert op.returned is not None
        flag = self.flags[element]
        remove = flag.removes[op.id]
        remove.returned = op.returned
        if flag.removed is None and (op.called > flag.since or found):
            flag.removed = remove
        self._settle(flag, element)

    def not_removed(self, op: Operation, element: Element) -> Fault | None:
        """Its remove failed: a view that had relied on it is impossible after all."""
        flag = self.flags[element]
        del flag.removes[op.id]
        if not flag.removes:
            self.leaving.discard(element)
        if flag.gone is None:
            return None
        fault = None
        if flag.fall(flag.seen) >= flag.gone_at():
            fault = Fault(Wrong.MISSING, element, flag.gone, flag.first)
            flag.gone = None
        self._settle(flag, element)
        return fault

    # ── what answers say

    def view(self, op: Operation, shown: set[Element]) -> Fault | None:
        """A view was answered: the least element that makes it impossible; if there is none, it is taken in."""
        if shown == self.up:  # the rule in a history where little goes on at a time
            suspects, lacking = shown & self.leaving, set()
        else:
            if not shown <= self.added:
                return self._phantom(op, least(shown - self.added))
            suspects, lacking = shown & self.leaving | shown & self.down, self.up - shown
        fault = self._impossible(op, suspects, lacking)
        if fault is not None:
            return fault
        if len(shown) + len(lacking) > len(self.up):  # it shows more than what was up
            for element in shown - self.up - self.down:
                self._raise(self.flags[element], element, op)
        for element in suspects:
            self._see(self.flags[element], op)
        for element in lacking:
            self._lack(self.flags[element], element, op)
        return None

    def says_there(self, op: Operation, element: Element) -> Fault | None:
        fault = self._phantom(op, element) if element not in self.added else self._back(op, element)
        if fault is None:
            self._raise(self.flags[element], element, op)
            self._see(self.flags[element], op)
        return fault

    def says_absent(self, op: Operation, element: Element) -> Fault | None:
        fault = self._missing(op, element) if element in self.up else None
        if fault is None and element in self.up:
            self._lack(self.flags[element], element, op)
        return fault

    # ── how

    def _impossible(self, op: Operation, suspects: set[Element], lacking: set[Element]) -> Fault | None:
        """That of the least element. Where much goes on at a time, most views lack what many have just added."""
        for element in in_order(suspects | lacking):
            fault = self._missing(op, element) if element in lacking else self._back(op, element)
            if fault is not None:
                return fault
        return None

    def _phantom(self, op: Operation, element: Element) -> Fault:
        flag = self.flags.get(element)
        return Fault(Wrong.PHANTOM, element, op, None if flag is None else flag.failed)

    def _back(self, op: Operation, element: Element) -> Fault | None:
        flag = self.flags[element]
        removed = flag.removed
        if removed is not None and removed.returned < op.called:
            return Fault(Wrong.BACK, element, op, removed.op)
        if flag.gone is not None and flag.fall(max(flag.seen, op.called)) >= flag.gone_at():
            return Fault(Wrong.BACK, element, op, flag.gone)
        return None

    def _missing(self, op: Operation, element: Element) -> Fault | None:
        flag = self.flags[element]
        assert op.returned is not None
        if op.called < flag.since or flag.fall(flag.seen) < op.returned:
            return None
        return Fault(Wrong.MISSING, element, op, flag.first)

    def _raise(self, flag: Flag, element: Element, op: Operation) -> None:
        """It was up before `op` returned."""
        assert op.returned is not None
        if op.returned < flag.since:
            flag.since, flag.first = op.returned, op
        self._settle(flag, element)

    def _see(self, flag: Flag, op: Operation) -> None:
        flag.seen = max(flag.seen, op.called)

    def _lack(self, flag: Flag, element: Element, op: Operation) -> None:
        """A view lacks it that may do so: if it was called late enough, the element is down for good."""
        if op.called > flag.since:
            flag.gone = flag.gone or op
            self._settle(flag, element)

    def _settle(self, flag: Flag, element: Element) -> None:
        """Where it belongs: up, down, or neither while nobody has seen it."""
        if flag.failed is not None:
            return
        down = flag.gone is not None or flag.removed is not None
        _put(self.down, element, down)
        _put(self.up, element, not down and flag.since != NEVER)
        _put(self.leaving, element, not down and bool(flag.removes))


def _put(elements: set[Element], element: Element, belongs: bool) -> None:
    if belongs:
        elements.add(element)
    else:
        elements.discard(element)


def least(elements: Collection[Element]) -> Element:
    return in_order(elements)[0]


def in_order(elements: Collection[Element]) -> list[Element]:
    """The same in every run, whatever order a set has."""
    try:
        return sorted(elements)
    except TypeError:  # numbers and texts side by side
        return sorted(elements, key=repr)
