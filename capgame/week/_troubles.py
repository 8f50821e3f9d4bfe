"""The cluster of a week, the troubles that may befall it, and which of them a seed brings on which night.

Rules:
1. Nights are drawn by the answer that they need, not by their fault: seven answers, a new one each night, and on Sunday
   a second trouble beside it. Which cause stands behind an answer is drawn next; several causes share a page.
2. The cluster refuses what it cannot answer rightly. Four of the seven answers are a choice: a safe play that spends
   uptime, and a fast one that spends truth. Their prices go by the night's lags and by how long a machine boots.
3. What is drawn depends on the seed alone. Whom it befalls is decided at dusk, by who is primary then.
4. All times count from dusk. Customers come for `NIGHT_US`, and trouble lasts as long; by day nobody asks.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cache
from itertools import pairwise, product
from typing import NamedTuple, TypeVar

from capgame.game.setting import topology
from capgame.levels.catalogue import load_bytes
from capgame.levels.level import Level, RateStep
from capgame.moves import VERBS
from capgame.nemesis.fault import parse_fault
from capgame.nemesis.words import Fault
from capgame.sim.timeline import Draw, Streams, below
from capgame.values.units import SECOND_US, canonical

T = TypeVar("T")

NIGHTS = 7
SUNDAY = NIGHTS - 1
FOGGY = 4  # nights
NIGHT_US = 36 * SECOND_US
DAY_US = 5 * SECOND_US
MORNING_US = 5 * SECOND_US // 4  # after dawn: no request is under way any more, and what was broken is back
RESTART_US = VERBS["restart"].takes_us  # before the log is replayed
JUMP = "-30s"  # of a clock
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
    workload: {kind: register, keys: fresh, reads: 70%}
    strategies:
      primary-backup: {primary: PRIMARY, replication: semi-sync, recovery-block: 10s}
    deadline: 400ms
    score: {uptime: 85.3%, truth: 97.1%, prices: {lost-write: 2, diverged-write: 2}}
  profiles:
    share: 40%
    workload: {kind: register, keys: 120, hot: 25%, reads: 50%}
    strategies:
      quorum: {sloppy: off, handoff-every: 10m, anti-entropy-every: off}
    deadline: 400ms
    score: {uptime: 85.3%, truth: 97.1%}
duration: 287s
seed: WEEK
moves:
  budget: 3
  allow: [route, drain, promote, restart, tune, repair, clock, probe]
  knobs: [orders.reads, orders.replication, profiles.sloppy, profiles.r, profiles.w]
"""


def dusk_of(day: int) -> int:
    return day * (NIGHT_US + DAY_US)


@cache
def cluster(primary: str = "n1") -> Level:
    """As it is on any night: customers come all the time."""
    return load_bytes(CLUSTER.replace(b"PRIMARY", primary.encode()), "week", shipped=True)


def whole_week(seed: str) -> Level:
    """As it is run: customers come by night. The seed says who is primary on Monday."""

    def by_night(milli: int) -> tuple[RateStep, ...]:
        turns = ((0, milli), (NIGHT_US, 0))
        return tuple(RateStep(dusk_of(day) + at, rate) for day in range(NIGHTS) for at, rate in turns)

    level = cluster(pick(dice(seed, "primary"), machines()))
    regions = tuple(replace(region, clients=by_night(region.clients[0].milli)) for region in level.cluster.regions)
    return replace(level, cluster=replace(level.cluster, regions=regions, lag_us={}))  # a lag is set night by night


# ── troubles


Par = tuple[int, int]  # unserved requests and wrong answers up to which a night is won


@dataclass(frozen=True, slots=True)
class Trouble:
    """A cause. Its faults and plays speak of machines by their parts tonight (`Aim`)."""

    id: str
    answer: str
    page: str
    par: tuple[Par, ...]  # of each play
    faults: tuple[Mapping[str, str], ...]
    safe: str  # moves that keep every answer right
    fast: str = ""  # moves that serve more customers, some of them wrongly
    down: int = 0  # unserved requests that the safe par has for each second of a restart
    sets: str = ""  # what somebody has set `orders.replication` to

    def plays(self, aim: Aim) -> list[list[str]]:
        """The safe one first."""
        return [aim.fill(moves).split(", ") for moves in (self.safe, self.fast) if moves]


SEMI_SYNC, NEAREST, SLOPPY = "tune orders.replication semi-sync", "tune orders.reads nearest", "tune profiles.sloppy on"
_HERE, _THERE = "{primary} {beside}", "{far} {other}"
_RESTART, _FAIL_OVER = "restart {primary}", f"promote {{far}}, route {{here}} {{far}}, borrow, {SLOPPY}"
_FETCH, _ONE = "route {there} {primary}", "tune profiles.r 1, tune profiles.w 1"
# Customers who are sent to the other region come over the public internet.
_IN, _OUT = {"link": f"c:{{there}} <-> {_HERE}", "loss": "28%"}, {"link": f"c:{{here}} <-> {_THERE}", "loss": "12%"}
_PROMOTE, _CUT = "promote {fresh}", {"cut": f"{_HERE} | {_THERE}"}
_LATE = {"link": f"{_HERE} <-> {_THERE}", "delay": "300ms"}
QUERY = {"slow": "{primary}", "factor": "190"}
_CLOCKS = ({"clock": "{beside}", "jump": JUMP}, {"clock": "{other}", "jump": JUMP})
_TABLE = (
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
    Trouble("door", "detour", "some", ((105, 3),), ({"cut": f"c:{{here}} | {_HERE}"}, _OUT), "route {here} {far}"),
    Trouble("deploy", "tune", "writes", ((40, 0),), ({"disk-full": "{other}"},),
            f"{SEMI_SYNC}, drain {{other}}", sets="sync"),
    Trouble("clocks", "clock", "old", ((5, 9),), _CLOCKS, "clock {beside}, clock {other}"),
)  # fmt: skip
TROUBLES = {trouble.id: trouble for trouble in _TABLE}
ANSWERS = ("promote", "restart", "fail-over", "route", "offload", "drain", "detour")
RESTARTS = ("restart", "fail-over", "offload")  # share their safe play
SECONDS = ("clock", "tune")  # on Sunday


class Aim(NamedTuple):
    """The machines by their parts tonight, and the regions: `here` is the primary's. `fresh` is the backup that is
    least behind, and `far` is less so than `other`."""

    primary: str
    beside: str
    far: str
    other: str
    here: str
    there: str
    fresh: str

    @classmethod
    def at(cls, primary: str, lags_us: Mapping[str, int]) -> Aim:
        here, there = sorted(cluster().cluster.regions, key=lambda region: primary not in region.nodes)
        (beside,) = (name for name in here.nodes if name != primary)
        far, other = sorted(there.nodes, key=lambda name: lags_us.get(name, 0))
        fresh = min(beside, far, key=lambda name: lags_us.get(name, 0))
        return cls(primary, beside, far, other, here.name, there.name, fresh)

    def fill(self, text: str) -> str:
        return text.format(**self._asdict())


def fault_of(keys: Mapping[str, str], at: int, for_us: int | None) -> Fault:
    return replace(parse_fault({"at": "1s", **keys}, topology(cluster())), at=at, for_us=for_us)


# ── what a seed brings


class Night(NamedTuple):
    """As it is drawn."""

    troubles: tuple[tuple[int, Trouble], ...]  # with when each begins
    lags_us: tuple[int, ...]  # of the backup beside the primary, and of the two across the sea
    boot_us: int  # for so long a machine that is restarted replays its log
    fog: bool = False
    calls: tuple[str, ...] = ()  # the first of these machines that has a debt has it called in
    calls_at: int = 0

    @property
    def par(self) -> tuple[Par, ...]:
        """The safe play's, and the fast one's if there is one: either will do."""
        each = product(*(trouble.par for _, trouble in self.troubles))
        (uptime, truth), *fast = ((sum(par[0] for par in pars), sum(par[1] for par in pars)) for pars in each)
        down_s = (RESTART_US + self.boot_us) // SECOND_US
        return (uptime + self.troubles[0][1].down * down_s, truth), *fast

    @property
    def is_last(self) -> bool:
        return len(self.troubles) > 1


@cache
def nights_of(seed: str) -> tuple[Night, ...]:
    draw, half = dice(seed, "nights"), SECOND_US // 2
    order = shuffled(draw, ANSWERS)
    while not _is_a_week(order):
        order = shuffled(draw, ANSWERS)
    second = pick(draw, SECONDS if order[-1] in ("offload", "restart") else SECONDS[:1])  # `other` is not needed
    foggy, nights = shuffled(draw, range(1, NIGHTS))[:FOGGY], []
    for day, needed in enumerate([*((answer,) for answer in order[:-1]), (order[-1], second)]):
        causes = [pick(draw, [trouble for trouble in _TABLE if trouble.answer == answer]) for answer in needed]
        begins, least = (10 + below(draw, 5)) * half, 3 + below(draw, 4)
        lags = shuffled(draw, [(least + more) * half for more in (0, 4, 6)])
        if needed[0] in ("fail-over", "route"):  # the copy that has everything is on the primary's side
            lags = [half, *(lag for lag in lags if lag < max(lags))]
        nights.append(
            Night(
                troubles=tuple((begins + place * 9 * SECOND_US, trouble) for place, trouble in enumerate(causes)),
                lags_us=tuple(lag * ("drain" not in needed) for lag in lags),  # or they would hide who is cut off
                boot_us=(6 + below(draw, 7)) * SECOND_US,
                fog=day in foggy,
                calls=tuple(shuffled(draw, machines())[: None if day == SUNDAY else 2]),
                calls_at=(19 + below(draw, 3)) * SECOND_US,
            )
        )
    return tuple(nights)


def _is_a_week(answers: Sequence[str]) -> bool:
    """It opens with the plainest choice, and ends with one, when one knows what is left. No safe play comes twice
    in a row."""
    apart = not any({*pair} <= {*RESTARTS} for pair in pairwise(answers))
    return apart and answers[0] in RESTARTS[:2] and answers[-1] in (*RESTARTS, "route")


def machines() -> list[str]:
    return [name for region in cluster().cluster.regions for name in region.nodes]


def dice(seed: str, name: str) -> Draw:
    return Streams(canonical(seed)).draw(f"week/{name}")


def pick(draw: Draw, among: Sequence[T]) -> T:
    return among[below(draw, len(among))]


def shuffled(draw: Draw, things: Sequence[T]) -> list[T]:
    return sorted(things, key=lambda _: draw())
