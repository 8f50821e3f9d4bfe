"""Mornings: what may be made better, which three are on offer, and what is rumoured.

Rules:
1. An improvement changes what happens or what one can do or know; none turns a number.
2. Of the three on offer two help against a trouble that is still to come this week, where there are two such. The
   third is any.
3. A rumour is true: it is about one of the next two nights, and does not say which. If something on offer helps
   against either, it is about that one.
"""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass

from capgame.week._troubles import Trouble, dice, nights_of, pick, shuffled

OFFERED = 3
PAY = "pay"  # instead of an improvement: the day goes into paying every debt


@dataclass(frozen=True, slots=True)
class Improvement:
    """`helps` names troubles; one that `absorbs` them ends them within moments."""

    id: str
    helps: tuple[str, ...] = ()
    absorbs: bool = False
    verb: str = ""  # that the console has from then on


_TABLE = (
    Improvement("robot", ("crash", "dead-disk")),
    Improvement("cable", ("cable", "one-way"), absorbs=True),
    Improvement("disk", ("full-disk", "deploy-disk"), absorbs=True),
    Improvement("generator", ("blackout",), absorbs=True),
    Improvement("watchdog", ("freeze",), absorbs=True),
    Improvement("balancer", ("door", "far-door"), absorbs=True),
    Improvement("checks", ("port",)),
    Improvement("rollback", ("deploy", "deploy-disk")),
    Improvement("time", ("fast-clock", "slow-clock")),
    Improvement("reconcile", ("fast-clock",), verb="reconcile"),
    Improvement("pager"),
    Improvement("monitor"),
    Improvement("colleague"),
    Improvement("handoff"),
)
IMPROVEMENTS = {improvement.id: improvement for improvement in _TABLE}


def offers(seed: str, day: int, owned: Collection[str]) -> tuple[str, ...]:
    """On the morning before a night."""
    coming = {trouble.id for night in nights_of(seed)[day:] for _, trouble in night.troubles}  # only for membership
    draw = dice(seed, f"offers/{day}")
    order = [one for one in shuffled(draw, _TABLE) if one.id not in owned]
    asked = [one for one in order if not one.helps or coming.intersection(one.helps)][: OFFERED - 1]
    others = [one for one in order if one not in asked][: OFFERED - len(asked)]
    return tuple(one.id for one in shuffled(draw, [*asked, *others]))


def rumour(seed: str, day: int, offered: Collection[str]) -> Trouble:
    coming = [trouble for night in nights_of(seed)[day : day + 2] for _, trouble in night.troubles]
    helped = [trouble for trouble in coming if any(trouble.id in one.helps for one in _TABLE if one.id in offered)]
    return pick(dice(seed, f"rumour/{day}"), helped or coming)


def absorber(trouble: str, owned: Collection[str]) -> str:
    """The improvement that ends a trouble by itself; nothing, if there is none."""
    return next((one.id for one in _TABLE if one.absorbs and one.id in owned and trouble in one.helps), "")
