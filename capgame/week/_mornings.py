"""Mornings: what may be made better, and which three are on offer.

Rules:
1. An improvement changes what happens or what one can do or know. Each has a price or a blind spot, and most lean
   towards one budget.
2. Nothing is offered whose troubles are all past. Those that help on most nights are offered least often.
"""

from __future__ import annotations

from collections.abc import Collection

from capgame.week._troubles import SUNDAY, dice, nights_of, shuffled

OFFERED = 3
PAY = "pay"  # instead of an improvement: the day goes into paying every debt

_DEATHS = ("crash", "blackout", "freeze")
# With the troubles that each helps against; none: it is for any night.
IMPROVEMENTS: dict[str, tuple[str, ...]] = {
    "robot": ("dead-disk", *_DEATHS),
    "snapshots": (*_DEATHS, "query"),
    "fiber": (*_DEATHS, "query"),
    "replay": _DEATHS,
    "cable": ("cable", "slow-sea"),
    "edge": ("cable", "slow-sea", "door"),
    "watchdog": ("freeze", "query"),
    "checks": ("port", "isolated"),
    "sloppy": (),
    "pager": (),
    "monitor": (),
    "colleague": (),
    "handoff": (),
    "time": (),
}
# One is offered so many times less often: what is for any night would otherwise be in every week.
RARE = {
    "sloppy": 2.7, "pager": 2.7, "colleague": 2.2, "monitor": 2, "time": 2, "handoff": 1.4,
    "edge": 1.8, "fiber": 1.5, "snapshots": 1.4,
}  # fmt: skip
ENDS = {"cable": "cable", "slow-sea": "cable", "freeze": "watchdog", "query": "watchdog"}  # by itself, after a while


def offers(seed: str, day: int, owned: Collection[str]) -> tuple[str, ...]:
    """On the morning before a night."""
    nights, draw = nights_of(seed)[day:], dice(seed, f"offers/{day}")
    coming = {trouble.id for night in nights for _, trouble in night.troubles}  # only asked for membership
    too_late = {"monitor": not any(night.fog for night in nights), "handoff": day == SUNDAY}
    order = sorted(IMPROVEMENTS, key=lambda name: draw() * RARE.get(name, 1))
    useful = [name for name in order if not IMPROVEMENTS[name] or coming.intersection(IMPROVEMENTS[name])]
    return tuple(shuffled(draw, [name for name in useful if name not in owned and not too_late.get(name)][:OFFERED]))
