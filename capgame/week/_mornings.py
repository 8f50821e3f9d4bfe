"""Mornings: what may be made better, which three are on offer, and what is rumoured.

Rules:
1. An improvement changes what happens or what one can do or know; none turns a number.
2. Of the three on offer two help against a trouble that is still to come this week, where there are two such. The
   third is any.
3. Nothing is offered that would deal with the trouble that is new on Sunday: the last night is played by hand.
4. Of two rumours one is true: its trouble comes on one of the next two nights. Where they can, both speak for something
   that is on offer.
"""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass

from capgame.week._troubles import SUNDAY, TROUBLES, Trouble, dice, nights_of, pick, shuffled

OFFERED = 3
ALIKE = ("door", "far-door")  # one rumour for two answers: it could be true where it is meant to be false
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
    *earlier, sunday = nights_of(seed)
    answered = [trouble.answer for night in earlier for _, trouble in night.troubles]
    (finale,) = (trouble.id for _, trouble in sunday.troubles if trouble.answer not in answered)
    coming = {trouble.id for night in nights_of(seed)[day:] for _, trouble in night.troubles}  # only for membership
    draw = dice(seed, f"offers/{day}")
    too_late = {"monitor": not any(night.fog for night in nights_of(seed)[day:]), "handoff": day == SUNDAY}
    order = [one for one in shuffled(draw, _TABLE) if one.id not in owned and not too_late.get(one.id)]
    order = [one for one in order if one.verb or finale not in one.helps]
    asked = [one for one in order if not one.helps or coming.intersection(one.helps)][: OFFERED - 1]
    others = [one for one in order if one not in asked][: OFFERED - len(asked)]
    return tuple(one.id for one in shuffled(draw, [*asked, *others]))


def rumours(seed: str, day: int, offered: Collection[str]) -> list[Trouble]:
    draw = dice(seed, f"rumour/{day}")

    def one_of(troubles: list[Trouble]) -> Trouble:
        helped = [it for it in troubles if any(it.id in one.helps for one in _TABLE if one.id in offered)]
        return pick(draw, helped or troubles)

    coming = [trouble for night in nights_of(seed)[day : day + 2] for _, trouble in night.troubles]
    needed = [trouble.answer for trouble in coming]
    others = [one for one in TROUBLES.values() if one.answer not in needed and one.id not in ALIKE]
    return shuffled(draw, [one_of(coming), one_of(others)])


def absorber(trouble: str, owned: Collection[str]) -> str:
    """The improvement that ends a trouble by itself; nothing, if there is none."""
    return next((one.id for one in _TABLE if one.absorbs and one.id in owned and trouble in one.helps), "")
