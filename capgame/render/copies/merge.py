"""Notices when copies meet, and spreads that change over a time in which it can be seen.

A merge takes a few round trips, which is less than a frame. So the picture from just before is kept, and turns into the
present one cell by cell. Only views are compared, so nothing hidden can start a merge. This module reads no clock.
"""

from __future__ import annotations

from typing import NamedTuple

from capgame.values.units import SECOND_US
from capgame.views.copy_picture import CopyPicture, Mark
from capgame.views.shift.view import ShiftView

SWEEP_S = 1.6  # eight views
EVENT_S = 2.5  # the result stays for a moment before the clock speeds up again
MIN_APART_US = SECOND_US  # the end of a briefer difference is no event


class MergeFrame(NamedTuple):
    before: tuple[CopyPicture, ...]
    progress: float


class MergeAnimation:
    def __init__(self) -> None:
        self._previous: ShiftView | None = None
        self._apart_since: dict[tuple[str, str], int] = {}
        self._parted: set[tuple[str, str]] = set()  # of those pairs, the ones that a fault has kept apart
        self._before: tuple[CopyPicture, ...] = ()
        self._now_s = self._started_s = self._ends_s = 0.0

    @property
    def is_active(self) -> bool:
        return self._now_s < self._ends_s

    def skip(self) -> None:
        self._ends_s, self._before = 0.0, ()

    def frame(self, view: ShiftView, real_s: float) -> MergeFrame | None:
        """Advance the animation of replicas merging, and return its frame; None if no merge is being shown.

        Call this with every view that is drawn.
        """
        if view.is_experiment:  # it is already in slow motion, and the player acts on what it shows
            return None
        previous, self._previous, self._now_s = self._previous, view, real_s
        if not self.is_active:
            self.skip()
        if previous is None or view.now < previous.now or view.product != previous.product:
            self.skip()
            self._apart_since = dict.fromkeys(view.differing_pairs, view.now - MIN_APART_US)
            self._parted = set()
        elif view.copies is not previous.copies:
            self._compare(previous, view)
        return MergeFrame(self._before, min(1.0, (real_s - self._started_s) / SWEEP_S)) if self._before else None

    def _compare(self, old: ShiftView, new: ShiftView) -> None:
        """Slow the clock from the heal on, and start the sweep when the data arrives."""
        apart = [pair for pair, since in self._apart_since.items() if new.now - since >= MIN_APART_US]
        apart = [pair for pair in apart if all(map(new.copy_at, pair))]
        has_merged = self._update_pairs(apart, old, new) or _has_news(old, new)
        if has_merged or any(_are_linked(new, *pair) and not _are_linked(old, *pair) for pair in apart):
            self._ends_s = self._now_s + EVENT_S
        if self.is_active and not self._before:  # the first messages over a healed link may bring only a part
            has_merged = has_merged or 4 * _gaps(new) < 3 * _gaps(old)
        if has_merged and (not self._before or self._now_s - self._started_s >= SWEEP_S):
            self._before, self._started_s, self._ends_s = old.copies, self._now_s, self._now_s + EVENT_S

    def _update_pairs(self, apart: list[tuple[str, str]], old: ShiftView, new: ShiftView) -> bool:
        """Return whether the last of the pairs that were `apart` now agrees, or one that a fault had parted.

        Any other is routine, such as one round of slow gossip between two of many replicas.
        """
        self._apart_since = {  # a replica that was down has been behind for longer than it has shown that
            pair: self._apart_since.get(pair, new.now if all(map(old.copy_at, pair)) else new.now - MIN_APART_US)
            for pair in new.differing_pairs
        }
        parted = self._parted | {pair for pair in apart if not _are_linked(old, *pair)}
        self._parted = parted & self._apart_since.keys()
        merged = {*apart} - self._apart_since.keys()
        return bool(merged & parted if self._apart_since else merged)


def _gaps(view: ShiftView) -> int:
    return sum(picture.number(Mark.MISSING) for picture in view.copies)


def _are_linked(view: ShiftView, first: str, second: str) -> bool:
    hears = {node.name: node.hears for node in view.nodes}
    return first in hears[second] and second in hears[first]


def _has_news(old: ShiftView, new: ShiftView) -> bool:
    """Return whether a hidden side is back, updates were discarded or recovered, or the first were lost."""

    def most(view: ShiftView, mark: Mark) -> int:
        return max((picture.number(mark) for picture in view.copies), default=0)

    if len(new.cuts) < len(old.cuts) and any(node.seen_us_ago and new.copy_at(node.name) for node in old.nodes):
        return True
    if most(new, Mark.LOST) and not most(old, Mark.LOST):
        return True
    return any(most(new, mark) > most(old, mark) for mark in (Mark.WAITING, Mark.REPLAYED, Mark.REFUNDED))
