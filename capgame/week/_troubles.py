"""The cluster of a week, the troubles that may befall it, and which of them a seed brings on which night.

Rules:
1. Nights are drawn by the answer that they need, not by their fault: seven answers, a new one each night, and on Sunday
   an earlier one beside it. Which cause stands behind an answer is drawn next; several causes share a page.
2. What is drawn depends on the seed alone. Whom it befalls is decided at dusk, by who is primary then.
3. All times count from dusk. Customers come for `NIGHT_US`; the day after it is short, and nobody asks in it.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cache
from typing import NamedTuple, TypeVar

from capgame.game.setting import topology
from capgame.levels.catalogue import load_bytes
from capgame.levels.level import Level, RateStep
from capgame.nemesis.fault import parse_fault
from capgame.nemesis.words import Fault
from capgame.sim.timeline import Draw, Streams, below
from capgame.values.units import SECOND_US, canonical

T = TypeVar("T")

NIGHTS = 7
SUNDAY = NIGHTS - 1
NIGHT_US = 42 * SECOND_US
OVER_US = 35 * SECOND_US  # what ends by itself has ended
DAY_US = 4 * SECOND_US
JUMP = "4s"  # of a clock
ORDERS, PROFILES = 0, 1  # the products

CLUSTER = b"""
capgame: 1
id: week
title: A Week On Call
act: 1
cluster:
  regions:
    us: {nodes: n1 n2, clients: 7/s}
    eu: {nodes: n3 n4, clients: 7/s}
  rtt: {inside: 2ms, us~eu: 80ms}
  monitor: {sites: [cloud], detect: 1s}
  fog: on
products:
  orders:
    share: 60%
    workload: {kind: register, keys: fresh, reads: 40%}
    strategies:
      primary-backup: {primary: n1, replication: semi-sync, failover-scope: region, recovery-block: 10s}
    deadline: 400ms
    score: {uptime: 94.5%, truth: 99%, prices: {lost-write: 4, diverged-write: 4}}
  profiles:
    share: 40%
    workload: {kind: register, keys: 120, hot: 65%, reads: 50%}
    strategies:
      quorum: {handoff-every: 10m, anti-entropy-every: off}
    deadline: 400ms
    score: {uptime: 94.5%, truth: 99%}
duration: 322s
seed: WEEK
moves:
  budget: 4
  allow: [route, drain, promote, tune, repair, clock, probe]
  knobs: [orders.replication]
"""


def dusk_of(day: int) -> int:
    return day * (NIGHT_US + DAY_US)


@cache
def cluster() -> Level:
    """As it is on any night: customers come all the time."""
    return load_bytes(CLUSTER, "week", shipped=True)


def whole_week() -> Level:
    """As it is run: customers come by night."""

    def by_night(milli: int) -> tuple[RateStep, ...]:
        turns = ((0, milli), (NIGHT_US, 0))
        return tuple(RateStep(dusk_of(day) + at, rate) for day in range(NIGHTS) for at, rate in turns)

    level = cluster()
    regions = tuple(replace(region, clients=by_night(region.clients[0].milli)) for region in level.cluster.regions)
    return replace(level, cluster=replace(level.cluster, regions=regions, lag_us={}))  # a lag is set night by night


# ── troubles


@dataclass(frozen=True, slots=True)
class Trouble:
    """A cause. Its fault and its `fix` speak of machines by their parts tonight (`Aim`)."""

    id: str
    answer: str
    page: str
    fault: Mapping[str, str]
    fix: tuple[str, ...]  # the textbook's moves
    notice_us: int = 4 * SECOND_US  # until the pager rings: the fewer it hurts, the later
    stays: bool = False  # it does not end by itself
    deploys: str = ""  # what somebody sets `orders.replication` to
    lag: bool = False  # it comes on nights when the copies across the sea are behind: promoting one loses orders


_SOON_US = 2 * SECOND_US
_PROMOTE = ("promote {beside}",)
_FAIL_OVER = ("promote {far}", "route {here} {far}")
_FETCH = ("route {there} {primary}",)
_DRAIN = ("drain {beside}", "drain {far}")
_FAST, _SLOW = {"clock": "{beside} {other}", "jump": JUMP}, {"clock": "{primary} {far}", "jump": f"-{JUMP}"}
SEMI_SYNC = "tune orders.replication semi-sync"
_TABLE = (
    Trouble("crash", "promote", "silent", {"crash": "{primary}"}, _PROMOTE, _SOON_US, lag=True),
    Trouble("dead-disk", "promote", "silent", {"crash": "{primary}", "disk": "wipe"}, _PROMOTE, _SOON_US, lag=True),
    Trouble("full-disk", "promote", "writes", {"disk-full": "{primary}"}, (*_PROMOTE, "drain {primary}"), _SOON_US),
    Trouble("cable", "route", "silent", {"cut": "{primary} {beside} | {far} {other}"}, _FETCH, lag=True),
    Trouble("one-way", "route", "silent", {"cut": "{primary} {beside} -/> {far} {other}"}, _FETCH, lag=True),
    Trouble("far-door", "route", "some", {"cut": "c:{there} | {far} {other}"}, _FETCH, lag=True),
    Trouble("blackout", "fail-over", "silent", {"crash": "{primary} {beside}"}, _FAIL_OVER, _SOON_US),
    Trouble("freeze", "fail-over", "silent", {"pause": "{primary} {beside}"}, _FAIL_OVER, _SOON_US),
    Trouble("port", "drain", "some", {"cut": "{beside} | {far} | {primary} {other}"}, _DRAIN),
    Trouble("door", "detour", "some", {"cut": "c:{here} | {primary} {beside}"}, ("route {here} {far}",), lag=True),
    Trouble("deploy", "tune", "writes", {"crash": "{other}"}, (SEMI_SYNC,), deploys="sync", lag=True),
    Trouble("deploy-disk", "tune", "writes", {"disk-full": "{other}"}, (SEMI_SYNC, "drain {other}"), deploys="sync"),
    Trouble("fast-clock", "clock", "old", _FAST, ("clock {beside}", "clock {other}"), _SOON_US, stays=True, lag=True),
    Trouble("slow-clock", "clock", "old", _SLOW, ("clock {primary}", "clock {far}"), _SOON_US, stays=True, lag=True),
)  # fmt: skip
TROUBLES = {trouble.id: trouble for trouble in _TABLE}
ANSWERS = tuple(dict.fromkeys(trouble.answer for trouble in _TABLE))
FIRST_ANSWERS = ("promote", "route", "drain")  # what Monday may need: the first act teaches it
# What may come together on Sunday: two that leave a primary, a backup for it, and a way to both.
PAIRS = (
    ("promote", "tune"), ("promote", "clock"), ("route", "clock"), ("route", "tune"),
    ("fail-over", "clock"), ("drain", "clock"), ("detour", "tune"), ("detour", "clock"),
)  # fmt: skip


class Aim(NamedTuple):
    """The machines by their parts tonight, and the regions: `here` is the primary's."""

    primary: str
    beside: str
    far: str
    other: str
    here: str
    there: str

    @classmethod
    def at(cls, primary: str, *, swapped: bool = False) -> Aim:
        here, there = sorted(cluster().cluster.regions, key=lambda region: primary not in region.nodes)
        (beside,) = (name for name in here.nodes if name != primary)
        far, other = reversed(there.nodes) if swapped else there.nodes
        return cls(primary, beside, far, other, here.name, there.name)

    def fill(self, text: str) -> str:
        return text.format(**self._asdict())


def fault_of(keys: Mapping[str, str], at: int, for_us: int | None) -> Fault:
    return replace(parse_fault({"at": "1s", **keys}, topology(cluster())), at=at, for_us=for_us)


# ── what a seed brings


class Night(NamedTuple):
    """As it is drawn."""

    troubles: tuple[tuple[int, Trouble], ...]  # with when each begins
    swapped: bool  # which of the two far machines is which
    fog: bool
    calls_at: int | None  # when a debt is called in, if there is one

    @property
    def is_last(self) -> bool:
        return len(self.troubles) > 1

    @property
    def lag(self) -> bool:
        return all(trouble.lag for _, trouble in self.troubles)


@cache
def nights_of(seed: str) -> tuple[Night, ...]:
    draw = dice(seed, "nights")
    first = pick(draw, FIRST_ANSWERS)
    order = [first, *shuffled(draw, [answer for answer in ANSWERS if answer != first])]
    pairs = [pair for pair in PAIRS if order[-1] in pair]
    last = pick(draw, pairs)
    last = next((pair for pair in (last, *pairs) if order[-2] not in pair), last)  # not Saturday's once more
    answers = [*((answer,) for answer in order[:-1]), last]
    foggy, due = shuffled(draw, range(2, NIGHTS))[:2], (SUNDAY, *shuffled(draw, range(1, SUNDAY))[:3])
    nights = []
    for day, needed in enumerate(answers):
        begins, calls_at = (6 + below(draw, 5)) * SECOND_US // 2, (16 + below(draw, 5)) * SECOND_US
        causes = [pick(draw, [trouble for trouble in _TABLE if trouble.answer == answer]) for answer in needed]
        troubles = tuple((begins + place * 6 * SECOND_US, trouble) for place, trouble in enumerate(causes))
        nights.append(Night(troubles, bool(below(draw, 2)), day in foggy, calls_at if day in due else None))
    return tuple(nights)


def dice(seed: str, name: str) -> Draw:
    return Streams(canonical(seed)).draw(f"week/{name}")


def pick(draw: Draw, among: Sequence[T]) -> T:
    return among[below(draw, len(among))]


def shuffled(draw: Draw, things: Sequence[T]) -> list[T]:
    return sorted(things, key=lambda _: draw())
