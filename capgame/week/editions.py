"""The editions of the week: their troubles, how a seed draws the nights, and what mornings offer.

A released edition never changes, because its saves and codes are replayed. Editions differ only in these tables and in
how nights are drawn from them. A seed uses the latest edition unless it names one: `KIWI/1`.

Nights are drawn by the remedy that they need, not by their fault: a new remedy each night, and a second trouble on
Sunday. Several causes share the same page.

An improvement changes what happens, or what the player can do or know, and each has a cost or a blind spot. One whose
troubles are all past is not offered, and those that help on most nights are offered least often.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from functools import cache
from itertools import pairwise, starmap

from capgame.sim.rng import UniformSource, random_below
from capgame.values.units import SECOND_US
from capgame.week.troubles import (
    CLOCK_JUMP,
    DATACENTER,
    NETWORK,
    NIGHTS,
    READ_NEAREST,
    RELEASE,
    RUNAWAY_QUERY,
    SEMI_SYNC,
    SLOPPY_QUORUM,
    SUNDAY,
    NightPlan,
    Trouble,
    machine_names,
    random_choice,
    seeded_rng,
    shuffled,
)

OFFERS_PER_MORNING = 3
FOGGY_NIGHTS = 4
PAY_DEBTS = "pay"  # the morning choice that pays every debt instead of adding an improvement
# The improvement that ends each of these troubles automatically, after `Edition.auto_recovery_us`.
TROUBLE_ENDED_BY = {
    "cable": "cable",
    "slow-sea": "cable",
    "freeze": "watchdog",
    "query": "watchdog",
}
# A kit works once, on a night with planned work in its field.
KIT_FIELDS = {"circuit": NETWORK, "rollback": RELEASE, "hands": DATACENTER}
# Improvements that combine the effects of others.
BUNDLE_EFFECTS = {
    "tracing": ("pager", "monitor"),
    "upkeep": ("handoff", "time"),
    "balancer": ("checks", "outliers"),
}
_HALF_SECOND_US = SECOND_US // 2


@dataclass(frozen=True, slots=True, eq=False)
class Edition:
    number: int
    since: date  # the Monday of its first dated week
    budgets: str
    troubles: Mapping[str, Trouble]
    draw_nights: Callable[[UniformSource], list[NightPlan]]
    # name -> the troubles that it helps against; empty if it helps any night
    improvements: Mapping[str, tuple[str, ...]]
    rarity: Mapping[str, float]  # how many times less often each improvement is offered
    pager_us: int  # the page delay with the better pager
    auto_recovery_us: int = 10 * SECOND_US  # how long an improvement takes to end a trouble
    clock_jump: str = CLOCK_JUMP  # the error of a neglected clock
    internet_loss_ppm: int = 0  # permanent packet loss between customers and the other region
    one_debt_due: bool = False  # each night calls in at most one debt, known in advance
    debt_par_allowance: int = 0  # extra unserved requests that par allows when a debt is called in
    # Unused uptime pays for wrong answers, and par is never below what the runbook would have cost.
    trades_uptime: bool = False


def _index_by_id(*troubles: Trouble) -> dict[str, Trouble]:
    return {trouble.id: trouble for trouble in troubles}


_PRIMARY_REGION_NODES = "{primary} {beside}"
_FAR_REGION_NODES = "{far} {other}"
_RESTART = "restart {primary}"
_FAIL_OVER = f"promote {{far}}, route {{here}} {{far}}, borrow, {SLOPPY_QUORUM}"
_ROUTE_TO_PRIMARY = "route {there} {primary}"
_QUORUM_OF_ONE = "tune profiles.r 1, tune profiles.w 1"
_PROMOTE = "promote {fresh}"
_REGION_CUT = {"cut": f"{_PRIMARY_REGION_NODES} | {_FAR_REGION_NODES}"}
_REGION_DELAY = {"link": f"{_PRIMARY_REGION_NODES} <-> {_FAR_REGION_NODES}", "delay": "300ms"}
_NEAR_CLIENTS_CUT = {"cut": f"c:{{here}} | {_PRIMARY_REGION_NODES}"}
_PRIMARY_OUTAGES = ("crash", "blackout", "freeze")


# Edition 1.

# Customers routed to the other region reach it over the public internet.
_INBOUND_LOSS, _OUTBOUND_LOSS = (
    {"link": f"c:{{there}} <-> {_PRIMARY_REGION_NODES}", "loss": "28%"},
    {"link": f"c:{{here}} <-> {_FAR_REGION_NODES}", "loss": "12%"},
)
_TROUBLES_1 = _index_by_id(
    Trouble("dead-disk", "promote", "silent", ((85, 4),), ({"crash": "{primary}", "disk": "wipe"},), _PROMOTE),
    Trouble("isolated", "promote", "silent", ((85, 4),), ({"cut": f"{{primary}} | {{beside}} {_FAR_REGION_NODES}"},),
            f"{_PROMOTE}, drain {{primary}}"),
    Trouble("crash", "restart", "silent", ((35, 4), (70, 27)), ({"crash": "{primary}"},),
            _RESTART, _PROMOTE, 10, replication="async"),
    Trouble("blackout", "fail-over", "silent", ((55, 4), (90, 55)), ({"crash": _PRIMARY_REGION_NODES},),
            _RESTART, _FAIL_OVER, 14),
    Trouble("freeze", "fail-over", "silent", ((55, 4), (90, 55)), ({"pause": _PRIMARY_REGION_NODES},),
            _RESTART, _FAIL_OVER, 14),
    Trouble("cable", "route", "some", ((147, 5), (85, 80)), (_REGION_CUT, _INBOUND_LOSS),
            f"{_ROUTE_TO_PRIMARY}, {SLOPPY_QUORUM}", f"{READ_NEAREST}, {SLOPPY_QUORUM}"),
    Trouble("slow-sea", "route", "some", ((142, 4), (85, 35)), (_REGION_DELAY, _INBOUND_LOSS),
            f"{_ROUTE_TO_PRIMARY}, {_QUORUM_OF_ONE}", f"{READ_NEAREST}, {_QUORUM_OF_ONE}"),
    Trouble("query", "offload", "silent", ((40, 4), (100, 35)), (RUNAWAY_QUERY,),
            _RESTART, f"{READ_NEAREST}, drain {{primary}}", 10, replication="async"),
    Trouble("port", "drain", "some", ((60, 4),), ({"cut": "{beside} | {far} | {primary} {other}"},),
            f"drain {{beside}}, drain {{far}}, {SLOPPY_QUORUM}"),
    Trouble("door", "detour", "some", ((105, 3),), (_NEAR_CLIENTS_CUT, _OUTBOUND_LOSS), "route {here} {far}"),
    Trouble("deploy", "tune", "writes", ((40, 0),), ({"disk-full": "{other}"},),
            f"{SEMI_SYNC}, drain {{other}}", replication="sync"),
    Trouble("clocks", "clock", "old", ((5, 9),),
            ({"clock": "{beside}", "jump": CLOCK_JUMP}, {"clock": "{other}", "jump": CLOCK_JUMP}),
            "clock {beside}, clock {other}"),
)  # fmt: skip


def _draw_nights_1(rng: UniformSource) -> list[NightPlan]:
    remedies = ("promote", "restart", "fail-over", "route", "offload", "drain", "detour")
    restarts = {"restart", "fail-over", "offload"}
    while True:
        order = shuffled(rng, remedies)
        apart = not any({*pair} <= restarts for pair in pairwise(order))
        if apart and order[0] in ("restart", "fail-over") and order[-1] in (*restarts, "route"):
            break
    second = random_choice(rng, ("clock", "tune") if order[-1] in ("offload", "restart") else ("clock",))
    foggy = shuffled(rng, range(1, NIGHTS))[:FOGGY_NIGHTS]
    nights = []
    for day, needed in enumerate([*((remedy,) for remedy in order[:-1]), (order[-1], second)]):
        causes = [
            random_choice(rng, [trouble for trouble in _TROUBLES_1.values() if trouble.remedy == remedy])
            for remedy in needed
        ]
        nights.append(_draw_night(rng, day, causes, fog=day in foggy, lags=(3, 4, 6), boot_s=(6, 7)))
    return nights


def _draw_night(
    rng: UniformSource,
    day: int,
    causes: Sequence[Trouble],
    *,
    fog: bool,
    lags: tuple[int, int, int],
    boot_s: tuple[int, int],
) -> NightPlan:
    """Draw one night's timing.

    `lags`, in half seconds, is the minimum lag and how much longer the other two are. `boot_s` is the minimum boot time
    and the number of possible values.
    """
    begins = (10 + random_below(rng, 5)) * _HALF_SECOND_US
    least = lags[0] + random_below(rng, 4)
    behind = shuffled(rng, [(least + more) * _HALF_SECOND_US for more in (0, *lags[1:])])
    if causes[0].remedy in ("fail-over", "ride", "route"):  # the most current backup is on the primary's side
        behind = [_HALF_SECOND_US, *(lag for lag in behind if lag < max(behind))]
    hides = causes[0].remedy in ("drain", "rollout", "tune")  # lags would obscure which node is in trouble
    return NightPlan(
        troubles=tuple((begins + index * 9 * SECOND_US, trouble) for index, trouble in enumerate(causes)),
        lags_us=tuple(lag * (not hides) for lag in behind),
        boot_us=(boot_s[0] + random_below(rng, boot_s[1])) * SECOND_US,
        fog=fog,
        debt_call_order=tuple(shuffled(rng, machine_names())[: None if day == SUNDAY else 2]),
        debt_call_us=(19 + random_below(rng, 3)) * SECOND_US,
        is_last=day == SUNDAY,
    )


_EDITION_1 = Edition(
    number=1,
    since=date(2026, 11, 30),
    budgets="uptime: 85.3%, truth: 97.1%",
    troubles=_TROUBLES_1,
    draw_nights=_draw_nights_1,
    improvements={
        "robot": ("dead-disk", *_PRIMARY_OUTAGES), "snapshots": (*_PRIMARY_OUTAGES, "query"),
        "fiber": (*_PRIMARY_OUTAGES, "query"),
        "replay": _PRIMARY_OUTAGES, "cable": ("cable", "slow-sea"), "edge": ("cable", "slow-sea", "door"),
        "watchdog": ("freeze", "query"), "checks": ("port", "isolated"),
        "sloppy": (), "pager": (), "monitor": (), "colleague": (), "handoff": (), "time": (),
    },
    rarity={
        "sloppy": 2.7, "pager": 2.7, "colleague": 2.2, "monitor": 2, "time": 2, "handoff": 1.4,
        "edge": 1.8, "fiber": 1.5, "snapshots": 1.4,
    },
    pager_us=3 * _HALF_SECOND_US,
)  # fmt: skip


# Edition 2.

_CROSS_REGION_VICTIMS = ("beside far", "beside other", "far beside", "other beside")  # one in each region
_DETOUR = "route {here} {far}"
_DRAIN_VICTIMS = f"{SEMI_SYNC}, drain {{sick}}, drain {{also}}"
_LEAK_SLOWDOWN = "1000"  # slowdown factor
_CONGESTION_LOSS = {**_INBOUND_LOSS, "loss": "11%"}  # without the cable, all traffic uses the public internet
_SLOW_FIRST_VICTIM = {"slow": "{sick}", "factor": _LEAK_SLOWDOWN}
_SLOW_SECOND_VICTIM = {"slow": "{also}", "factor": _LEAK_SLOWDOWN}
_SPREAD = Trouble(
    "spread", "rollout", "slow", ((0, 0),), (_SLOW_SECOND_VICTIM,), f"drain {{also}}, {SLOPPY_QUORUM}", field=RELEASE
)
_CREEP = replace(_SPREAD, id="creep", safe="drain {also}")
_TROUBLES_2 = _index_by_id(
    replace(_TROUBLES_1["dead-disk"], par=((62, 4),), field=DATACENTER),
    replace(_TROUBLES_1["isolated"], par=((60, 4),), field=NETWORK),
    replace(_TROUBLES_1["crash"], par=((25, 4), (60, 25)), field=DATACENTER),
    replace(_TROUBLES_1["freeze"], par=((50, 4), (122, 40)), field=DATACENTER),
    Trouble("blackout", "ride", "silent", ((210, 4), (106, 34)), ({"crash": _PRIMARY_REGION_NODES},),
            f"{_DETOUR}, {SLOPPY_QUORUM}", _FAIL_OVER,
            field=DATACENTER, lasts_s=20, cuts_power=True, undo="route {here} home"),
    replace(_TROUBLES_1["cable"], par=((114, 4), (68, 75)), faults=(_REGION_CUT, _CONGESTION_LOSS), field=NETWORK),
    replace(_TROUBLES_1["slow-sea"], par=((114, 4), (68, 23)), faults=(_REGION_DELAY, _CONGESTION_LOSS), field=NETWORK),
    replace(_TROUBLES_1["query"], par=((25, 4), (85, 35)), field=RELEASE),
    Trouble("switch", "drain", "some", ((108, 4), (45, 14)), ({"cut": "{sick} | {also} | {primary} {spared}"},),
            _DRAIN_VICTIMS, f"{_DRAIN_VICTIMS}, borrow, {SLOPPY_QUORUM}",
            replication="sync", field=NETWORK, victims=_CROSS_REGION_VICTIMS[:2]),
    replace(_TROUBLES_1["door"], par=((88, 3),), faults=(_NEAR_CLIENTS_CUT,), field=NETWORK, replication="async"),
    Trouble("deploy", "tune", "writes", ((63, 5),), ({"disk-full": "{sick}"},), f"{SEMI_SYNC}, drain {{sick}}",
            replication="sync", field=RELEASE, victims=_CROSS_REGION_VICTIMS, follow_up=_CREEP),
    Trouble("rollout", "rollout", "slow", ((63, 5),), (_SLOW_FIRST_VICTIM,), "drain {sick}",
            field=RELEASE, victims=_CROSS_REGION_VICTIMS, follow_up=_SPREAD),
    # These occur only together with another trouble.
    _SPREAD,
    _CREEP,
    Trouble("near-door", "detour", "some", ((55, 0),), (_NEAR_CLIENTS_CUT,), _DETOUR, field=NETWORK),
    Trouble("far-door", "detour", "some", ((55, 0),), ({"cut": f"c:{{there}} | {_FAR_REGION_NODES}"},),
            "route {there} {beside}", field=NETWORK),
)  # fmt: skip
_PRIMARY_TROUBLE_SETS = (("crash",), ("freeze",), ("query", "blackout"), ("query", "dead-disk"), ("query", "isolated"))
_CABLE_TROUBLES = ("cable", "slow-sea")
_LOAD_BALANCER_TROUBLES = ("door", "near-door", "far-door")


def _draw_nights_2(rng: UniformSource) -> list[NightPlan]:
    """Draw a week in which, before Sunday, restarting the primary and promoting a backup are each a play once.

    Sunday offers both again, but only after a load balancer has died, so a habitual reaction to the first page fails.
    """
    primary = random_choice(rng, (*_PRIMARY_TROUBLE_SETS, _PRIMARY_TROUBLE_SETS[0]))
    last = "query" if "crash" in primary else "crash"
    others = ("switch", *shuffled(rng, ("deploy", "rollout", *("door",) * ("blackout" not in primary))))
    week = [_TROUBLES_2[name] for name in (*primary, random_choice(rng, _CABLE_TROUBLES), *others)[:SUNDAY]]
    week = shuffled(rng, week)
    while not _suits_monday(week[0]) or week[-1].id == "door" or any(starmap(_same_moves_work, pairwise(week))):
        week = shuffled(rng, week)
    sunday = (_TROUBLES_2[random_choice(rng, _LOAD_BALANCER_TROUBLES[1:])], _TROUBLES_2[last])
    foggy = shuffled(rng, range(1, NIGHTS))[:FOGGY_NIGHTS]
    nights = []
    for day, causes in enumerate([*((trouble, *filter(None, [trouble.follow_up])) for trouble in week), sunday]):
        night = _draw_night(rng, day, causes, fog=day in foggy, lags=(4, 3, 6), boot_s=(7, 8))
        if day == SUNDAY:  # start early, so that the primary's failure leaves as much of the night as usual
            night = night._replace(troubles=tuple(zip((2 * SECOND_US, 9 * SECOND_US), causes, strict=True)))
        nights.append(night._replace(victims=random_choice(rng, causes[0].victims or ("",))))
    return nights


def _suits_monday(trouble: Trouble) -> bool:
    """Return whether the trouble offers a simple choice between a safe and a fast play."""
    return bool(trouble.fast) and not trouble.victims


def _same_moves_work(previous: Trouble, following: Trouble) -> bool:
    """Return whether the previous night's moves would also solve the next night."""
    return previous.replication == following.replication == "sync"


_EDITION_2 = Edition(
    number=2,
    since=date(2026, 12, 28),
    budgets="uptime: 85.7%, truth: 98.3%",
    troubles=_TROUBLES_2,
    draw_nights=_draw_nights_2,
    improvements={
        "robot": ("dead-disk", *_PRIMARY_OUTAGES), "snapshots": ("crash", "freeze", "query"),
        "fiber": (*_PRIMARY_OUTAGES, "query"), "replay": _PRIMARY_OUTAGES, "cable": _CABLE_TROUBLES,
        "edge": (*_CABLE_TROUBLES, *_LOAD_BALANCER_TROUBLES, "blackout", "freeze"),
        "watchdog": ("freeze", "query"), "balancer": ("switch", "isolated", "deploy", "rollout"),
        "circuit": (*_CABLE_TROUBLES, *_LOAD_BALANCER_TROUBLES, "switch", "isolated"),
        "rollback": ("query", "rollout", "deploy"),
        "hands": _PRIMARY_OUTAGES, "sloppy": ("switch", "cable", "rollout", "blackout", "freeze"),
        "tracing": (), "colleague": (), "upkeep": (),
    },
    rarity={
        "snapshots": 8.5, "circuit": 9.6, "tracing": 7, "edge": 8, "sloppy": 6, "upkeep": 7.5, "balancer": 5.9,
        "colleague": 5.8, "fiber": 5.8, "hands": 4.4, "rollback": 7, "robot": 2.8, "replay": 2.6, "watchdog": 4,
    },
    pager_us=SECOND_US,
    auto_recovery_us=8 * SECOND_US,
    clock_jump="-1m",
    internet_loss_ppm=150_000,
    one_debt_due=True,
    debt_par_allowance=25,
    trades_uptime=True,
)  # fmt: skip

EDITIONS = {edition.number: edition for edition in (_EDITION_1, _EDITION_2)}
LATEST_EDITION = max(EDITIONS)


def edition_of(seed: str) -> Edition:
    return EDITIONS[int(seed.partition("/")[2] or LATEST_EDITION)]


def strip_edition(name: str) -> str:
    """Return a seed or date without its `/EDITION` suffix."""
    return name.partition("/")[0]


@cache
def nights_of(seed: str) -> tuple[NightPlan, ...]:
    return tuple(edition_of(seed).draw_nights(seeded_rng(strip_edition(seed), "nights")))


def improvement_effects(owned: Collection[str]) -> frozenset[str]:
    """Return the effects of these improvements, with bundles expanded. Do not iterate over the result."""
    return frozenset(effect for name in owned for effect in BUNDLE_EFFECTS.get(name, (name,)))


def morning_offers(seed: str, day: int, owned: Collection[str]) -> tuple[str, ...]:
    """Return the improvements offered on the morning before night `day`."""
    edition = edition_of(seed)
    nights = nights_of(seed)[day:]
    rng = seeded_rng(strip_edition(seed), f"offers/{day}")
    coming = {trouble.id for night in nights for _, trouble in night.troubles}  # membership tests only
    too_late = {"monitor": not any(night.fog for night in nights), "handoff": day == SUNDAY}
    against = edition.improvements
    order = sorted(against, key=lambda name: rng() * edition.rarity.get(name, 1))
    useful = [name for name in order if not against[name] or coming.intersection(against[name])]
    return tuple(
        shuffled(rng, [name for name in useful if name not in owned and not too_late.get(name)][:OFFERS_PER_MORNING])
    )


def nights_it_may_help(seed: str, day: int, name: str) -> list[int]:
    """Return the nights from `day` on whose calendar entry matches the improvement; all of them if it has no field."""
    edition = edition_of(seed)
    fields = {edition.troubles[trouble].field for trouble in edition.improvements.get(name, ())} - {""}
    return [at for at, night in enumerate(nights_of(seed)) if at >= day and (not fields or fields & {*night.fields})]
