"""The editions of the week: the troubles of each, how a seed draws its nights, and what mornings offer.

Rules:
1. An edition that was released never changes: its saves and codes are played again. Editions differ in these tables and
   in how nights are drawn from them, and in nothing else. A seed is of the latest, unless it says otherwise: `KIWI/1`.
2. Nights are drawn by the answer that they need, not by their fault: a new one each night, and on Sunday a second
   trouble beside it. Several causes share a page.
3. An improvement changes what happens or what one can do or know. Each has a price or a blind spot. Nothing is offered
   whose troubles are all past, and those that help on most nights are offered least often.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from functools import cache
from itertools import pairwise

from capgame.sim.timeline import Draw, below
from capgame.values.units import SECOND_US
from capgame.week._troubles import (
    DATACENTER,
    JUMP,
    NEAREST,
    NETWORK,
    NIGHTS,
    QUERY,
    RELEASE,
    SEMI_SYNC,
    SLOPPY,
    SUNDAY,
    Night,
    Trouble,
    dice,
    machines,
    pick,
    shuffled,
)

OFFERED = 3
FOGGY = 4  # nights
PAY = "pay"  # instead of an improvement: the day goes into paying every debt
ENDS = {"cable": "cable", "slow-sea": "cable", "freeze": "watchdog", "query": "watchdog"}  # by itself, after a while
KITS = {"circuit": NETWORK, "rollback": RELEASE, "hands": DATACENTER}  # each works once, on a night of its field
BUNDLES = {
    "tracing": ("pager", "monitor"),
    "upkeep": ("handoff", "time"),
    "balancer": ("checks", "outliers"),
}  # they do what these do
_HALF_US = SECOND_US // 2


@dataclass(frozen=True, slots=True, eq=False)
class Edition:
    number: int
    since: date  # the first Monday that has it
    budgets: str
    troubles: Mapping[str, Trouble]
    draw: Callable[[Draw], list[Night]]
    improvements: Mapping[str, tuple[str, ...]]  # with the troubles that each helps against; none: it is for any night
    rare: Mapping[str, float]  # one is offered so many times less often
    pager_us: int  # until the better pager rings
    ended_us: int = 10 * SECOND_US  # until an improvement has ended a trouble
    jump: str = JUMP  # of a clock that is neglected
    internet_ppm: int = 0  # packets that are lost, on any night, between customers and the other region
    one_due: bool = False  # a night calls in one debt that is known beforehand, not one of several
    overdue: int = 0  # unserved requests that par allows for a debt that is called in
    trades: bool = False  # spared uptime pays for wrong answers, and par is never less than the runbook would have cost


def _table(*troubles: Trouble) -> dict[str, Trouble]:
    return {trouble.id: trouble for trouble in troubles}


_HERE, _THERE = "{primary} {beside}", "{far} {other}"
_RESTART, _FAIL_OVER = "restart {primary}", f"promote {{far}}, route {{here}} {{far}}, borrow, {SLOPPY}"
_FETCH, _ONE = "route {there} {primary}", "tune profiles.r 1, tune profiles.w 1"
_PROMOTE, _CUT = "promote {fresh}", {"cut": f"{_HERE} | {_THERE}"}
_LATE, _DOOR = {"link": f"{_HERE} <-> {_THERE}", "delay": "300ms"}, {"cut": f"c:{{here}} | {_HERE}"}
_DEATHS = ("crash", "blackout", "freeze")


# ── edition 1

# Customers who are sent to the other region come over the public internet.
_IN, _OUT = {"link": f"c:{{there}} <-> {_HERE}", "loss": "28%"}, {"link": f"c:{{here}} <-> {_THERE}", "loss": "12%"}
_FIRST = _table(
    Trouble("dead-disk", "promote", "silent", ((85, 4),), ({"crash": "{primary}", "disk": "wipe"},), _PROMOTE),
    Trouble("isolated", "promote", "silent", ((85, 4),), ({"cut": f"{{primary}} | {{beside}} {_THERE}"},),
            f"{_PROMOTE}, drain {{primary}}"),
    Trouble("crash", "restart", "silent", ((35, 4), (70, 27)), ({"crash": "{primary}"},),
            _RESTART, _PROMOTE, 10, sets="async"),
    Trouble("blackout", "fail-over", "silent", ((55, 4), (90, 55)), ({"crash": _HERE},), _RESTART, _FAIL_OVER, 14),
    Trouble("freeze", "fail-over", "silent", ((55, 4), (90, 55)), ({"pause": _HERE},), _RESTART, _FAIL_OVER, 14),
    Trouble("cable", "route", "some", ((147, 5), (85, 80)), (_CUT, _IN),
            f"{_FETCH}, {SLOPPY}", f"{NEAREST}, {SLOPPY}"),
    Trouble("slow-sea", "route", "some", ((142, 4), (85, 35)), (_LATE, _IN),
            f"{_FETCH}, {_ONE}", f"{NEAREST}, {_ONE}"),
    Trouble("query", "offload", "silent", ((40, 4), (100, 35)), (QUERY,),
            _RESTART, f"{NEAREST}, drain {{primary}}", 10, sets="async"),
    Trouble("port", "drain", "some", ((60, 4),), ({"cut": "{beside} | {far} | {primary} {other}"},),
            f"drain {{beside}}, drain {{far}}, {SLOPPY}"),
    Trouble("door", "detour", "some", ((105, 3),), (_DOOR, _OUT), "route {here} {far}"),
    Trouble("deploy", "tune", "writes", ((40, 0),), ({"disk-full": "{other}"},),
            f"{SEMI_SYNC}, drain {{other}}", sets="sync"),
    Trouble("clocks", "clock", "old", ((5, 9),),
            ({"clock": "{beside}", "jump": JUMP}, {"clock": "{other}", "jump": JUMP}), "clock {beside}, clock {other}"),
)  # fmt: skip


def _draw_first(draw: Draw) -> list[Night]:
    answers, restarts = (
        ("promote", "restart", "fail-over", "route", "offload", "drain", "detour"),
        {"restart", "fail-over", "offload"},
    )
    while True:
        order = shuffled(draw, answers)
        apart = not any({*pair} <= restarts for pair in pairwise(order))
        if apart and order[0] in ("restart", "fail-over") and order[-1] in (*restarts, "route"):
            break
    second = pick(draw, ("clock", "tune") if order[-1] in ("offload", "restart") else ("clock",))
    foggy, nights = shuffled(draw, range(1, NIGHTS))[:FOGGY], []
    for day, needed in enumerate([*((answer,) for answer in order[:-1]), (order[-1], second)]):
        causes = [pick(draw, [one for one in _FIRST.values() if one.answer == answer]) for answer in needed]
        nights.append(_night(draw, day, causes, fog=day in foggy, lags=(3, 4, 6), boot_s=(6, 7)))
    return nights


def _night(
    draw: Draw, day: int, causes: Sequence[Trouble], *, fog: bool, lags: tuple[int, int, int], boot_s: tuple[int, int]
) -> Night:
    """`lags`, in half seconds: the least, and by how much the other two are longer. `boot_s`: the least, and how many
    lengths there are."""
    begins, least = (10 + below(draw, 5)) * _HALF_US, lags[0] + below(draw, 4)
    behind = shuffled(draw, [(least + more) * _HALF_US for more in (0, *lags[1:])])
    if causes[0].answer in ("fail-over", "ride", "route"):  # the copy that has everything is on the primary's side
        behind = [_HALF_US, *(lag for lag in behind if lag < max(behind))]
    hides = causes[0].answer in ("drain", "rollout", "tune")  # lags would hide who is in trouble
    return Night(
        troubles=tuple((begins + place * 9 * SECOND_US, trouble) for place, trouble in enumerate(causes)),
        lags_us=tuple(lag * (not hides) for lag in behind),
        boot_us=(boot_s[0] + below(draw, boot_s[1])) * SECOND_US,
        fog=fog,
        calls=tuple(shuffled(draw, machines())[: None if day == SUNDAY else 2]),
        calls_at=(19 + below(draw, 3)) * SECOND_US,
        is_last=day == SUNDAY,
    )


_EDITION_1 = Edition(
    number=1,
    since=date(2026, 11, 30),
    budgets="uptime: 85.3%, truth: 97.1%",
    troubles=_FIRST,
    draw=_draw_first,
    improvements={
        "robot": ("dead-disk", *_DEATHS), "snapshots": (*_DEATHS, "query"), "fiber": (*_DEATHS, "query"),
        "replay": _DEATHS, "cable": ("cable", "slow-sea"), "edge": ("cable", "slow-sea", "door"),
        "watchdog": ("freeze", "query"), "checks": ("port", "isolated"),
        "sloppy": (), "pager": (), "monitor": (), "colleague": (), "handoff": (), "time": (),
    },
    rare={
        "sloppy": 2.7, "pager": 2.7, "colleague": 2.2, "monitor": 2, "time": 2, "handoff": 1.4,
        "edge": 1.8, "fiber": 1.5, "snapshots": 1.4,
    },
    pager_us=3 * _HALF_US,
)  # fmt: skip


# ── edition 2

_ACROSS = ("beside far", "beside other", "far beside", "other beside")  # one in each region
_DETOUR, _FENCE_OFF = "route {here} {far}", f"{SEMI_SYNC}, drain {{sick}}, drain {{also}}"
_LEAK = "1000"  # times slower
_JAM = {**_IN, "loss": "11%"}  # without the cable, everybody's traffic is on the public internet
_SICK, _ALSO = {"slow": "{sick}", "factor": _LEAK}, {"slow": "{also}", "factor": _LEAK}
_SPREAD = Trouble("spread", "rollout", "slow", ((0, 0),), (_ALSO,), f"drain {{also}}, {SLOPPY}", field=RELEASE)
_CREEP = replace(_SPREAD, id="creep", safe="drain {also}")
_SECOND = _table(
    replace(_FIRST["dead-disk"], par=((62, 4),), field=DATACENTER),
    replace(_FIRST["isolated"], par=((60, 4),), field=NETWORK),
    replace(_FIRST["crash"], par=((25, 4), (60, 25)), field=DATACENTER),
    replace(_FIRST["freeze"], par=((50, 4), (122, 40)), field=DATACENTER),
    Trouble("blackout", "ride", "silent", ((210, 4), (106, 34)), ({"crash": _HERE},), f"{_DETOUR}, {SLOPPY}",
            _FAIL_OVER, field=DATACENTER, lasts_s=20, dark=True, undo="route {here} home"),
    replace(_FIRST["cable"], par=((114, 4), (68, 75)), faults=(_CUT, _JAM), field=NETWORK),
    replace(_FIRST["slow-sea"], par=((114, 4), (68, 23)), faults=(_LATE, _JAM), field=NETWORK),
    replace(_FIRST["query"], par=((25, 4), (85, 35)), field=RELEASE),
    Trouble("switch", "drain", "some", ((108, 4), (45, 14)), ({"cut": "{sick} | {also} | {primary} {spared}"},),
            _FENCE_OFF, f"{_FENCE_OFF}, borrow, {SLOPPY}", sets="sync", field=NETWORK, victims=_ACROSS[:2]),
    replace(_FIRST["door"], par=((88, 3),), faults=(_DOOR,), field=NETWORK, sets="async"),
    Trouble("deploy", "tune", "writes", ((63, 5),), ({"disk-full": "{sick}"},), f"{SEMI_SYNC}, drain {{sick}}",
            sets="sync", field=RELEASE, victims=_ACROSS, then=_CREEP),
    Trouble("rollout", "rollout", "slow", ((63, 5),), (_SICK,), "drain {sick}",
            field=RELEASE, victims=_ACROSS, then=_SPREAD),
    # These come only together with another.
    _SPREAD,
    _CREEP,
    Trouble("near-door", "detour", "some", ((55, 0),), (_DOOR,), _DETOUR, field=NETWORK),
    Trouble("far-door", "detour", "some", ((55, 0),), ({"cut": f"c:{{there}} | {_THERE}"},), "route {there} {beside}",
            field=NETWORK),
)  # fmt: skip
_PRIMARY = (("crash",), ("freeze",), ("query", "blackout"), ("query", "dead-disk"), ("query", "isolated"))
_SEA, _DOORS = ("cable", "slow-sea"), ("door", "near-door", "far-door")


def _draw_second(draw: Draw) -> list[Night]:
    """Until Saturday, a restart of the primary is a play on one night, and so is a promotion. Sunday has both again,
    but after a load balancer has died: no habit waits for the second page."""
    primary = pick(draw, (*_PRIMARY, _PRIMARY[0]))
    last = "query" if "crash" in primary else "crash"
    others = ("switch", *shuffled(draw, ("deploy", "rollout", *("door",) * ("blackout" not in primary))))
    week = [_SECOND[name] for name in (*primary, pick(draw, _SEA), *others)[:SUNDAY]]
    week = shuffled(draw, week)
    while not _opens(week[0]) or week[-1].id == "door" or any(map(_repeats, week, week[1:])):
        week = shuffled(draw, week)
    sunday = (_SECOND[pick(draw, _DOORS[1:])], _SECOND[last])
    foggy, nights = shuffled(draw, range(1, NIGHTS))[:FOGGY], []
    for day, causes in enumerate([*((one, *filter(None, [one.then])) for one in week), sunday]):
        night = _night(draw, day, causes, fog=day in foggy, lags=(4, 3, 6), boot_s=(7, 8))
        if day == SUNDAY:  # so that as much of the night is left as ever when the primary goes
            night = night._replace(troubles=tuple(zip((2 * SECOND_US, 9 * SECOND_US), causes, strict=True)))
        nights.append(night._replace(victims=pick(draw, causes[0].victims or ("",))))
    return nights


def _opens(trouble: Trouble) -> bool:
    """Monday has a plain choice."""
    return bool(trouble.fast) and not trouble.victims


def _repeats(one: Trouble, other: Trouble) -> bool:
    """Whether last night's moves would do again."""
    return one.sets == other.sets == "sync"


_EDITION_2 = Edition(
    number=2,
    since=date(2026, 12, 28),
    budgets="uptime: 85.7%, truth: 98.3%",
    troubles=_SECOND,
    draw=_draw_second,
    improvements={
        "robot": ("dead-disk", *_DEATHS), "snapshots": ("crash", "freeze", "query"), "fiber": (*_DEATHS, "query"),
        "replay": _DEATHS, "cable": _SEA, "edge": (*_SEA, *_DOORS, "blackout", "freeze"),
        "watchdog": ("freeze", "query"), "balancer": ("switch", "isolated", "deploy", "rollout"),
        "circuit": (*_SEA, *_DOORS, "switch", "isolated"), "rollback": ("query", "rollout", "deploy"),
        "hands": _DEATHS, "sloppy": ("switch", "cable", "rollout", "blackout", "freeze"),
        "tracing": (), "colleague": (), "upkeep": (),
    },
    rare={
        "snapshots": 8.5, "circuit": 9.6, "tracing": 7, "edge": 8, "sloppy": 6, "upkeep": 7.5, "balancer": 5.9,
        "colleague": 5.8, "fiber": 5.8, "hands": 4.4, "rollback": 7, "robot": 2.8, "replay": 2.6, "watchdog": 4,
    },
    pager_us=SECOND_US,
    ended_us=8 * SECOND_US,
    jump="-1m",
    internet_ppm=150_000,
    one_due=True,
    overdue=25,
    trades=True,
)  # fmt: skip

EDITIONS = {edition.number: edition for edition in (_EDITION_1, _EDITION_2)}
EDITION = max(EDITIONS)


def edition_of(seed: str) -> Edition:
    return EDITIONS[int(seed.partition("/")[2] or EDITION)]


def bare(name: str) -> str:
    """A seed or a date without its edition."""
    return name.partition("/")[0]


@cache
def nights_of(seed: str) -> tuple[Night, ...]:
    return tuple(edition_of(seed).draw(dice(bare(seed), "nights")))


def effects(owned: Collection[str]) -> frozenset[str]:
    """Only to be asked for membership."""
    return frozenset(effect for name in owned for effect in BUNDLES.get(name, (name,)))


def offers(seed: str, day: int, owned: Collection[str]) -> tuple[str, ...]:
    """On the morning before a night."""
    edition, nights, draw = edition_of(seed), nights_of(seed)[day:], dice(bare(seed), f"offers/{day}")
    coming = {trouble.id for night in nights for _, trouble in night.troubles}  # only asked for membership
    too_late = {"monitor": not any(night.fog for night in nights), "handoff": day == SUNDAY}
    against = edition.improvements
    order = sorted(against, key=lambda name: draw() * edition.rare.get(name, 1))
    useful = [name for name in order if not against[name] or coming.intersection(against[name])]
    return tuple(shuffled(draw, [name for name in useful if name not in owned and not too_late.get(name)][:OFFERED]))


def may_help(seed: str, day: int, name: str) -> list[int]:
    """The nights from that one on for which the calendar has a field that an improvement is for; without a
    calendar, all."""
    edition = edition_of(seed)
    fields = {edition.troubles[trouble].field for trouble in edition.improvements.get(name, ())} - {""}
    return [at for at, night in enumerate(nights_of(seed)) if at >= day and (not fields or fields & {*night.fields})]
