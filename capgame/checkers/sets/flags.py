"""The elements of one set, each checked as a linearizable flag that views read.

An element is added once, and is then present for one interval. These values constrain that interval, like the zones of
Gibbons and Korach (1997):

    since     the first return of its add, or of an accepted view that shows it: it was present by then
    seen      the last invocation of an accepted view that shows it: it was still present then
    gone      the first accepted view that was invoked after `since` and lacks it: it was absent by its return
    removes   the intervals of the removes that did not fail, in which it can have disappeared

`earliest_removal` is the first moment within a remove that is not before `seen`. An element in a view is:

    MISSING      if the view lacks it, was invoked after `since`, and returned before `earliest_removal`
    PHANTOM      if the view shows it, but its add was never invoked or has failed
    REAPPEARED   if the view shows it, which would move `earliest_removal` past `gone`; or if an acknowledged
                 remove, invoked after `since`, returned before the view was invoked

A view costs O(its size + present elements) in set operations, and an update O(removes of its element). Only the first
view behind `gone` is kept, so if a remove fails that several views relied on, only that view is blamed. What a view
revealed about other elements still counts after it is blamed.
"""

from __future__ import annotations

from collections.abc import Collection
from enum import Enum
from typing import Any, NamedTuple

from capgame.checkers.events import NEVER
from capgame.checkers.history.operation import Operation

SetElement = Any


class ViolationKind(Enum):
    """The ways in which a response can be wrong about one element."""

    PHANTOM = "phantom"  # it was never added, or its add failed
    MISSING = "missing"
    REAPPEARED = "back"


class ElementViolation(NamedTuple):
    """An impossible response about one element, and the operation that proves it impossible."""

    kind: ViolationKind
    element: SetElement
    blamed: Operation
    evidence: Operation | None = None


class RemoveInterval:
    """The interval of one remove. `returned` is NEVER while it may still take effect."""

    __slots__ = ("called", "op", "returned")

    def __init__(self, op: Operation) -> None:
        self.op = op
        self.called = op.called
        self.returned = NEVER


NO_REMOVES: dict[int, RemoveInterval] = {}  # shared by all flags without a remove; never modified


class ElementFlag:
    """The constraints on one element. See the module docstring."""

    __slots__ = ("add", "failed", "first", "gone", "removed", "removes", "seen", "since")

    def __init__(self, add: Operation | None) -> None:
        self.add = add  # None if no add was invoked
        self.failed: Operation | None = None
        self.first: Operation | None = None  # the operation that returned at `since`
        self.since = NEVER
        self.seen = -1
        self.gone: Operation | None = None
        self.removed: RemoveInterval | None = None  # the first acknowledged remove that certainly removed it
        self.removes = NO_REMOVES  # by operation id

    def earliest_removal(self, seen: int) -> int:
        """Return the first event at which the element can have been removed, if it was present at `seen`."""
        added_at = -1 if self.add is None else self.add.called
        last = max(seen, added_at)
        return min(
            (max(remove.called, seen) for remove in self.removes.values() if remove.returned > last), default=NEVER
        )

    def gone_at(self) -> int:
        return NEVER if self.gone is None or self.gone.returned is None else self.gone.returned


class SetFlags:
    """The flags of all elements of one key."""

    __slots__ = ("added", "flags", "maybe_removed", "present", "removed")

    def __init__(self, initial: Collection[SetElement] = ()) -> None:
        self.flags: dict[SetElement, ElementFlag] = {}
        self.added: set[SetElement] = set(initial)  # elements that may be present
        self.present: set[SetElement] = set(initial)  # seen or acknowledged, and not known to be removed
        self.removed: set[SetElement] = set()  # was present, and has certainly been removed
        self.maybe_removed: set[SetElement] = set()  # has a remove that may take effect, and is not in `removed`
        for element in initial:
            flag = self.flags[element] = ElementFlag(None)
            flag.since = -1

    def flag(self, element: SetElement) -> ElementFlag:
        flag = self.flags.get(element)
        if flag is None:
            flag = self.flags[element] = ElementFlag(None)
        return flag

    def invoke_add(self, op: Operation, element: SetElement) -> bool:
        """Record an add's invocation. Return False if the element was added before, which flags cannot check."""
        flag = self.flags.get(element)
        if flag is not None and flag.failed is None and (flag.add is not None or flag.since == -1):
            return False
        fresh = self.flags[element] = ElementFlag(op)
        if flag is not None:
            fresh.removes = flag.removes
        self.added.add(element)
        return True

    def confirm_add(self, op: Operation, element: SetElement) -> None:
        self._mark_present(self.flags[element], element, op)

    def fail_add(self, op: Operation, element: SetElement) -> ElementViolation | None:
        """Record a failed add. Return a violation if the element had been seen."""
        flag = self.flags[element]
        flag.failed = op
        for elements in (self.added, self.present, self.removed):
            elements.discard(element)
        return ElementViolation(ViolationKind.PHANTOM, element, flag.first, op) if flag.first is not None else None

    def invoke_remove(self, op: Operation, element: SetElement) -> None:
        flag = self.flag(element)
        if flag.removes is NO_REMOVES:
            flag.removes = {}
        flag.removes[op.id] = RemoveInterval(op)
        if element not in self.removed:
            self.maybe_removed.add(element)

    def confirm_remove(self, op: Operation, element: SetElement, was_present: bool = False) -> None:
        """Record an acknowledged remove. `was_present` means that its response said the element was there."""
        assert op.returned is not None
        flag = self.flags[element]
        remove = flag.removes[op.id]
        remove.returned = op.returned
        if flag.removed is None and (op.called > flag.since or was_present):
            flag.removed = remove
        self._reindex(flag, element)

    def fail_remove(self, op: Operation, element: SetElement) -> ElementViolation | None:
        """Record a failed remove. Return a violation if a view depended on it."""
        flag = self.flags[element]
        del flag.removes[op.id]
        if not flag.removes:
            self.maybe_removed.discard(element)
        if flag.gone is None:
            return None
        violation = None
        if flag.earliest_removal(flag.seen) >= flag.gone_at():
            violation = ElementViolation(ViolationKind.MISSING, element, flag.gone, flag.first)
            flag.gone = None
        self._reindex(flag, element)
        return violation

    def observe_view(self, op: Operation, shown: set[SetElement]) -> ElementViolation | None:
        """Return the violation for the smallest wrong element of a view. If there is none, accept the view."""
        if shown == self.present:  # the common case with little concurrency
            suspects, lacking = shown & self.maybe_removed, set()
        else:
            if not shown <= self.added:
                return self._phantom_violation(op, smallest_element(shown - self.added))
            suspects, lacking = shown & self.maybe_removed | shown & self.removed, self.present - shown
        violation = self._first_violation(op, suspects, lacking)
        if violation is not None:
            return violation
        # the view shows elements that were not yet known to be present
        if len(shown) + len(lacking) > len(self.present):
            for element in shown - self.present - self.removed:
                self._mark_present(self.flags[element], element, op)
        for element in suspects:
            self._mark_seen(self.flags[element], op)
        for element in lacking:
            self._mark_absent(self.flags[element], element, op)
        return None

    def find_outdated(self, op: Operation, shown: set[SetElement]) -> ElementViolation | None:
        """Return the violation for the smallest element that a view shows too late or misses, without accepting it."""
        suspects = shown & (self.maybe_removed | self.removed)
        return self._first_violation(op, suspects, self.present - shown)

    def observe_stale_view(self, op: Operation, shown: set[SetElement]) -> ElementViolation | None:
        """Like `observe_view` for a view that may be of any age, so that only a phantom is a violation."""
        unconfirmed = shown - self.present - self.removed
        if phantoms := unconfirmed - self.added:
            return self._phantom_violation(op, smallest_element(phantoms))
        for element in unconfirmed:
            self._mark_present(self.flags[element], element, op)
        return None

    def observe_present(self, op: Operation, element: SetElement) -> ElementViolation | None:
        violation = (
            self._phantom_violation(op, element) if element not in self.added else self._check_reappeared(op, element)
        )
        if violation is None:
            self._mark_present(self.flags[element], element, op)
            self._mark_seen(self.flags[element], op)
        return violation

    def observe_absent(self, op: Operation, element: SetElement) -> ElementViolation | None:
        violation = self._check_missing(op, element) if element in self.present else None
        if violation is None and element in self.present:
            self._mark_absent(self.flags[element], element, op)
        return violation

    def _first_violation(
        self, op: Operation, suspects: set[SetElement], lacking: set[SetElement]
    ) -> ElementViolation | None:
        """Return the violation for the smallest wrong element. Under concurrency, most views lack many recent adds."""
        for element in sorted_elements(suspects | lacking):
            violation = self._check_missing(op, element) if element in lacking else self._check_reappeared(op, element)
            if violation is not None:
                return violation
        return None

    def _phantom_violation(self, op: Operation, element: SetElement) -> ElementViolation:
        flag = self.flags.get(element)
        return ElementViolation(ViolationKind.PHANTOM, element, op, None if flag is None else flag.failed)

    def _check_reappeared(self, op: Operation, element: SetElement) -> ElementViolation | None:
        flag = self.flags[element]
        removed = flag.removed
        if removed is not None and removed.returned < op.called:
            return ElementViolation(ViolationKind.REAPPEARED, element, op, removed.op)
        if flag.gone is not None and flag.earliest_removal(max(flag.seen, op.called)) >= flag.gone_at():
            return ElementViolation(ViolationKind.REAPPEARED, element, op, flag.gone)
        return None

    def _check_missing(self, op: Operation, element: SetElement) -> ElementViolation | None:
        flag = self.flags[element]
        assert op.returned is not None
        if op.called < flag.since or flag.earliest_removal(flag.seen) < op.returned:
            return None
        return ElementViolation(ViolationKind.MISSING, element, op, flag.first)

    def _mark_present(self, flag: ElementFlag, element: SetElement, op: Operation) -> None:
        """Record that the element was present before `op` returned."""
        assert op.returned is not None
        if op.returned < flag.since:
            flag.since, flag.first = op.returned, op
        self._reindex(flag, element)

    def _mark_seen(self, flag: ElementFlag, op: Operation) -> None:
        flag.seen = max(flag.seen, op.called)

    def _mark_absent(self, flag: ElementFlag, element: SetElement, op: Operation) -> None:
        """Accept a view that lacks the element. If it was invoked after `since`, the element is gone for good."""
        if op.called > flag.since:
            flag.gone = flag.gone or op
            self._reindex(flag, element)

    def _reindex(self, flag: ElementFlag, element: SetElement) -> None:
        """Update the element's membership in `present`, `removed` and `maybe_removed`."""
        if flag.failed is not None:
            return
        is_removed = flag.gone is not None or flag.removed is not None
        _set_membership(self.removed, element, is_removed)
        _set_membership(self.present, element, not is_removed and flag.since != NEVER)
        _set_membership(self.maybe_removed, element, not is_removed and bool(flag.removes))


def _set_membership(elements: set[SetElement], element: SetElement, belongs: bool) -> None:
    if belongs:
        elements.add(element)
    else:
        elements.discard(element)


def smallest_element(elements: Collection[SetElement]) -> SetElement:
    return sorted_elements(elements)[0]


def sorted_elements(elements: Collection[SetElement]) -> list[SetElement]:
    """Sort elements deterministically, even if their types are mixed."""
    try:
        return sorted(elements)
    except TypeError:  # numbers mixed with strings
        return sorted(elements, key=repr)
