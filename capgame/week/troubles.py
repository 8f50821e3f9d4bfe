"""The week's cluster, and the types for troubles (incidents) and nights. `editions` lists the troubles.

The cluster refuses what it cannot answer correctly. Some troubles offer a choice between a safe play that spends uptime
and a fast play that spends correctness, at prices that depend on the night's lags and boot time.

The seed alone determines what happens. Which machines it hits is decided at dusk, by who is primary then.

Times count from dusk. Customers send requests for `NIGHT_US`, and most troubles last that long.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cache
from itertools import product
from typing import NamedTuple

from capgame.game.config import build_topology
from capgame.levels.level import Level
from capgame.levels.loader import load_bytes
from capgame.levels.sections.cluster import RateStep
from capgame.sim.moves import VERBS, MoveKind
from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.parser import parse_fault
from capgame.sim.rng import RandomStreams, UniformSource, random_below
from capgame.values.seed import canonical_seed
from capgame.values.units import SECOND_US

NIGHTS = 7
SUNDAY = NIGHTS - 1
NIGHT_US = 36 * SECOND_US
DAY_US = 5 * SECOND_US
MORNING_US = 5 * SECOND_US // 4  # by this long after dawn all requests have finished and all faults have ended
RESTART_US = VERBS[MoveKind.RESTART].takes_us  # the restart itself, before the log is replayed
CLOCK_JUMP = "-30s"
ORDERS, PROFILES = 0, 1  # indices of the two products

LEVEL_TEMPLATE = b"""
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
    score: {BUDGETS, prices: {lost-write: 2, diverged-write: 2}}
  profiles:
    share: 40%
    workload: {kind: register, keys: 120, hot: 25%, reads: 50%}
    strategies:
      quorum: {sloppy: off, handoff-every: 10m, anti-entropy-every: off}
    deadline: 400ms
    score: {BUDGETS}
duration: 287s
seed: WEEK
moves:
  budget: 3
  allow: [route, drain, promote, restart, tune, repair, clock, probe]
  knobs: [orders.reads, orders.replication, profiles.sloppy, profiles.r, profiles.w]
"""


def dusk_us(day: int) -> int:
    return day * (NIGHT_US + DAY_US)


@cache
def base_level(budgets: str = "uptime: 90%, truth: 90%", primary: str = "n1") -> Level:
    """Return the level for a single night, with constant traffic."""
    text = LEVEL_TEMPLATE.replace(b"PRIMARY", primary.encode()).replace(b"BUDGETS", budgets.encode())
    return load_bytes(text, "week", shipped=True)


def week_level(seed: str, budgets: str) -> Level:
    """Return the level for the whole week, with traffic only at night. The seed picks Monday's primary."""

    def by_night(milli: int) -> tuple[RateStep, ...]:
        turns = ((0, milli), (NIGHT_US, 0))
        return tuple(RateStep(dusk_us(day) + at, rate) for day in range(NIGHTS) for at, rate in turns)

    level = base_level(budgets, random_choice(seeded_rng(seed, "primary"), machine_names()))
    regions = tuple(replace(region, clients=by_night(region.clients[0].milli)) for region in level.cluster.regions)
    return replace(level, cluster=replace(level.cluster, regions=regions, lag_us={}))  # lags are set for each night


NightPar = tuple[int, int]  # the most (unserved requests, wrong answers) with which a night is won


@dataclass(frozen=True, slots=True)
class Trouble:
    """One kind of incident. Its faults and plays are templates that name machines by `NodeRoles` fields."""

    id: str
    remedy: str  # each remedy is needed once per week
    page: str
    par: tuple[NightPar, ...]  # one per play
    faults: tuple[Mapping[str, str], ...]
    safe: str  # moves that keep every answer correct
    fast: str = ""  # moves that serve more customers, some of them with wrong answers
    par_per_restart_second: int = 0  # unserved requests added to the safe par per second of a restart
    replication: str = ""  # the value that `orders.replication` is found set to
    field: str = ""  # its area in the calendar: DATACENTER, NETWORK or RELEASE
    victims: tuple[str, ...] = ()  # the possible choices of roles for `sick` and, optionally, `also`
    lasts_s: int = 0  # if set, it ends by itself after this long
    cuts_power: bool = False  # its machines cannot be restarted while it lasts
    undo: str = ""  # the move to make once it has ended by itself
    follow_up: Trouble | None = None  # the trouble that follows unless this one is rolled back

    def plays(self, aim: NodeRoles) -> list[list[str]]:
        """Return each play's moves for these roles, the safe play first."""
        return [aim.fill(moves).split(", ") for moves in (self.safe, self.fast) if moves]


SEMI_SYNC = "tune orders.replication semi-sync"
READ_NEAREST = "tune orders.reads nearest"
SLOPPY_QUORUM = "tune profiles.sloppy on"
RUNAWAY_QUERY = {"slow": "{primary}", "factor": "190"}
DATACENTER = "datacenter"
NETWORK = "network"
RELEASE = "release"  # an area of the calendar, like `DATACENTER` and `NETWORK`


class NodeRoles(NamedTuple):
    """The machines and regions by their roles tonight.

    `beside` is the backup in the primary's region, `here`. `far` and `other` are in the other region, `there`, and
    `far` lags less. `fresh` is the backup that lags least. `sick` and `also` are the victims of tonight's trouble.
    """

    primary: str
    beside: str
    far: str
    other: str
    here: str
    there: str
    fresh: str
    sick: str = ""
    also: str = ""

    @classmethod
    def at(cls, primary: str, lags_us: Mapping[str, int]) -> NodeRoles:
        here, there = sorted(base_level().cluster.regions, key=lambda region: primary not in region.nodes)
        (beside,) = (name for name in here.nodes if name != primary)
        far, other = sorted(there.nodes, key=lambda name: lags_us.get(name, 0))
        fresh = min(beside, far, key=lambda name: lags_us.get(name, 0))
        return cls(primary, beside, far, other, here.name, there.name, fresh)

    def picking(self, victims: str) -> NodeRoles:
        """Return these roles with one or two victims, given by role or by name."""
        sick, also, *_ = (*(self._asdict().get(part, part) for part in victims.split()), "", "")
        return self._replace(sick=sick, also=also)

    def fill(self, text: str) -> str:
        """Substitute machine names into a template. `{spared}` is a backup that is not a victim."""
        spared = next(name for name in (self.far, self.other, self.beside) if name not in (self.sick, self.also))
        return text.format(**self._asdict(), spared=spared)


def build_fault(keys: Mapping[str, str], at: int, for_us: int | None) -> Fault:
    return replace(parse_fault({"at": "1s", **keys}, build_topology(base_level())), at=at, for_us=for_us)


class NightPlan(NamedTuple):
    """A night as the seed draws it, before it is fitted to the cluster."""

    troubles: tuple[tuple[int, Trouble], ...]  # (start time, trouble)
    lags_us: tuple[int, ...]  # for the backup beside the primary, then the two in the other region
    boot_us: int  # how long a restarted machine takes to replay its log
    fog: bool = False
    debt_call_order: tuple[str, ...] = ()  # the first of these machines with a debt has it called in
    debt_call_us: int = 0
    victims: str = ""
    is_last: bool = False

    @property
    def par(self) -> tuple[NightPar, ...]:
        """The safe play's par, then the fast play's if there is one. Meeting either wins the night."""
        combinations = product(*(trouble.par for _, trouble in self.troubles))
        (uptime, truth), *fast = ((sum(par[0] for par in pars), sum(par[1] for par in pars)) for pars in combinations)
        down_s = (RESTART_US + self.boot_us) // SECOND_US
        return (uptime + sum(trouble.par_per_restart_second for _, trouble in self.troubles) * down_s, truth), *fast

    @property
    def fields(self) -> tuple[str, ...]:
        """The night's entries in the calendar."""
        return tuple(dict.fromkeys(trouble.field for _, trouble in self.troubles if trouble.field))


def machine_names() -> list[str]:
    return [name for region in base_level().cluster.regions for name in region.nodes]


def seeded_rng(seed: str, name: str) -> UniformSource:
    return RandomStreams(canonical_seed(seed)).draw(f"week/{name}")


def random_choice[T](rng: UniformSource, items: Sequence[T]) -> T:
    return items[random_below(rng, len(items))]


def shuffled[T](rng: UniformSource, items: Sequence[T]) -> list[T]:
    return sorted(items, key=lambda _: rng())
