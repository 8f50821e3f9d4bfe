"""Keeps unlocked what earlier releases, with other orders of the campaigns, had unlocked.

A save is stamped with its order and its wins whenever it is written. The oldest releases keep the stamp as it is, so a
win that the stamp lacks was made in one of them, and unlocks what it did there. Later ones, in which On Call still had
acts, rewrite the stamped wins, and so give themselves away by dropping `ON_CALL_LINE_MARK`. Those whose main line had
no placement drop `PLACEMENT_LINE_MARK` in the same way, and those without drills drop `DRILL_LINE_MARK`.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from itertools import pairwise
from typing import Any

OPENED_KEY, ORDER_KEY, STAMPED_WINS_KEY = "opened", "campaign-order", "campaign-wins"
CAMPAIGN_ORDER = 3  # of the main campaign; later orders add a mark instead
ON_CALL_LINE_MARK = "on-call/line"  # listed among the stamped wins, as are the next two
PLACEMENT_LINE_MARK = "main/placement"
DRILL_LINE_MARK = "main/drills"
LEGACY_OPENED_LEVELS = ("two-rooms", "odd-one-out")  # unlocked, or possibly so, in saves that predate OPENED_KEY
# The acts of each earlier order. The first level of each was unlocked, and each win unlocked the next.
_ORDER_1 = (
    (
        "sold-out", "the-like-button", "nothing-is-broken", "just-looking", "two-out-of-three", "scan-now-ask-later",
        "keep-the-receipt", "go-on-without-me", "one-cart-two-phones", "not-for-the-boss", "home-crowd",
        "opening-night",
    ),
    ("overbooked", "payday", "anybody-home", "man-overboard", "mind-the-gap", "opening-bell", "read-the-room"),
)  # fmt: skip
_ORDER_2 = (
    ("sold-out", "the-like-button", "just-looking", "overbooked", "nothing-is-broken"),
    (
        "two-out-of-three", "anybody-home", "scan-now-ask-later", "man-overboard", "keep-the-receipt", "mind-the-gap",
        "go-on-without-me",
    ),
    (
        "one-cart-two-phones", "opening-bell", "not-for-the-boss", "home-crowd", "payday", "opening-night",
        "read-the-room",
    ),
    ("two-box-offices", "cash-in-hand", "volunteers-wanted", "closing-night"),
    ("rain-or-shine", "skeleton-crew", "any-port"),
)  # fmt: skip
# Two main lines, in which each win unlocked the next level. An unlocked level unlocked its side levels.
_ORDER_3 = {
    "sold-out": ("the-like-button", "nothing-is-broken"),
    "just-looking": ("not-for-the-boss",),
    "overbooked": ("one-cart-two-phones",),
    "two-out-of-three": ("scan-now-ask-later", "man-overboard"),
    "keep-the-receipt": ("mind-the-gap", "anybody-home"),
    "two-box-offices": ("cash-in-hand", "go-on-without-me"),
    "home-crowd": ("payday", "read-the-room"),
    "volunteers-wanted": (),
    "opening-night": ("opening-bell",),
    "closing-night": (),
    "rain-or-shine": (),
    "skeleton-crew": (),
    "any-port": (),
}
_ORDER_4 = {
    "sold-out": ("the-like-button", "nothing-is-broken"),
    "just-looking": ("not-for-the-boss",),
    "overbooked": ("one-cart-two-phones",),
    "moving-day": (),
    "rolling-blackouts": ("keep-the-receipt", "mind-the-gap"),
    "two-box-offices": ("cash-in-hand", "go-on-without-me"),
    "storm-warning": ("two-out-of-three", "scan-now-ask-later", "man-overboard", "anybody-home"),
    "volunteers-wanted": ("home-crowd", "payday", "read-the-room"),
    "closing-night": ("opening-night", "opening-bell"),
    "rain-or-shine": (),
    "skeleton-crew": (),
    "any-port": (),
    "aftershocks": (),
}
_LINES_BY_MARK = {PLACEMENT_LINE_MARK: _ORDER_3, DRILL_LINE_MARK: _ORDER_4}  # the line that each mark ended
_ON_CALL_ACTS = (
    ("first-cut", "two-rooms", "the-last-two-seconds", "43-seconds", "shoot-the-other-node"),
    ("odd-one-out", "speed-of-light", "the-king-who-did-not-know", "chain-gang"),
    ("r-plus-w", "the-cart-that-came-back", "somebody-elses-disk", "ten-million-likes", "unfriend-then-post"),
    ("the-last-seat", "stand-in", "the-undead-leader", "tomorrows-writes"),
    ("one-bad-port", "your-monitor-is-lying", "stampede", "the-leap", "the-long-night"),
)


def with_opened_levels(document: dict[str, Any]) -> dict[str, Any]:
    """Return a valid save in which the levels that earlier releases had unlocked are listed under `OPENED_KEY`."""
    opened = _as_list(document.get(OPENED_KEY, list(LEGACY_OPENED_LEVELS)))
    stamped = _as_list(document.get(STAMPED_WINS_KEY))
    main_wins = [name for name in _wins(document, _ORDER_2) if name not in stamped]
    on_call_wins = _wins(document, _ON_CALL_ACTS)
    unlocked = []
    if _order(document) < CAMPAIGN_ORDER or main_wins:
        acts = _ORDER_2 if _order(document) == 2 else (*_ORDER_1, *_ORDER_2)
        unlocked += _unlocked_in(acts, main_wins)
    if any(entry not in stamped for entry in _stamped_wins(document) if entry not in _LINES_BY_MARK):
        unlocked += _unlocked_in(_ON_CALL_ACTS, on_call_wins)
    for mark, line in _LINES_BY_MARK.items():
        if mark not in stamped or main_wins:
            unlocked += _unlocked_on_line(line, document, [*opened, *unlocked])
    if not unlocked:
        return document | {OPENED_KEY: opened}
    added = [name for name in dict.fromkeys(unlocked) if name not in opened]
    return with_order_stamp(document | {OPENED_KEY: [*opened, *added]})


def with_order_stamp(document: dict[str, Any]) -> dict[str, Any]:
    """Return the save stamped with the campaign's order and its wins, which then unlock nothing by older rules."""
    stamp = {ORDER_KEY: max(CAMPAIGN_ORDER, _order(document)), STAMPED_WINS_KEY: _stamped_wins(document)}
    return {OPENED_KEY: [], **document, **stamp}


def _order(document: dict[str, Any]) -> int:
    order = document.get(ORDER_KEY)
    return order if isinstance(order, int) else 1


def _unlocked_in(acts: Sequence[Sequence[str]], wins: Sequence[str]) -> list[str]:
    """Return the first level of each act, and each level that follows a won one within its act."""
    after_wins = [later for act in acts for earlier, later in pairwise(act) if earlier in wins]
    return [act[0] for act in acts] + after_wins


def _unlocked_on_line(line: Mapping[str, Sequence[str]], document: dict[str, Any], opened: Sequence[str]) -> list[str]:
    """Return the levels of a main line that were played, `opened` or followed a win, each with its side levels."""
    order = tuple(line)
    reached = [*_unlocked_in([order], _wins(document, [order])), *document.get("levels", {}), *opened]
    unlocked = []
    for name, side_levels in line.items():
        if name in reached:
            unlocked += [name, *side_levels]
    return unlocked


def _stamped_wins(document: dict[str, Any]) -> list[str]:
    """Return the won levels as a save's stamp lists them: the main campaign's, the marks, and then On Call's."""
    return [*_wins(document, _ORDER_2), *_LINES_BY_MARK, ON_CALL_LINE_MARK, *_wins(document, _ON_CALL_ACTS)]


def _wins(document: dict[str, Any], acts: Sequence[Sequence[str]]) -> list[str]:
    levels = document.get("levels", {})
    return [name for act in acts for name in act if levels.get(name, {}).get("stars")]


def _as_list(value: object) -> list[Any]:
    return value if isinstance(value, list) else []
