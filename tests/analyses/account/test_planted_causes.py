"""Plants a known cause among harmless faults and moves. The account must name it, and none of the others."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from decimal import Decimal
from itertools import product
from random import Random
from types import MappingProxyType
from typing import NamedTuple

import pytest

from capgame.analyses.account.causes import FaultCause, Omission
from capgame.analyses.account.investigation import account_of
from capgame.analyses.account.items import Basis, Meter
from capgame.game.headless import run_level
from capgame.levels.loader import load_text
from capgame.sim.workloads import WORKLOADS
from capgame.strategies.registry import BUILTIN_STRATEGIES

LEVEL = """
capgame: 1
id: planted
cluster:
  regions:
    a: {{nodes: [n1{resource}], clients: 7/s}}
    b: {{nodes: n2, clients: 3/s}}
    c: {{nodes: n3, clients: 5/s}}
  rtt: {{inside: 2ms, a~b: {rtt}ms, a~c: {rtt}ms, b~c: {rtt}ms}}
  {resource_key}
strategies:
  only: {{is: {strategy}}}
workload: {{kind: {workload}}}
deadline: 800ms
duration: 16s
faults: [{faults}]
moves: {{budget: 9, allow: [route, freeze, fence, shed, clock, promote, reconcile, reconfigure{refund}]}}
score: {{uptime: 90%, correctness: 95%, model: {model}}}
"""
DEMANDS = {
    "register": "keys: 4, reads: 40%",
    "config": "keys: 4, reads: 40%",
    "counter": "keys: 2, add: 60%, read: 40%",
    "cart": "carts: 4, add: 60%, view: 40%",
    "feed": "users: 4, read: 40%, post: 50%, set-acl: 10%",
    # With equal shares, lost deposits and withdrawals would cancel out in the balances, and a loss would do no harm.
    "bank": "accounts: 2, opening: 1000000, deposit: 50%, withdraw: 10%, balance: 40%",
    "tickets": "seats: 3000, reserve: 100%",
    "lock": "work: 100%, locks: 60, hold: 10ms",
}
HARMLESS_FAULTS = (
    "link: n1 <-> n2, delay: 3ms, for: 6s",
    "link: n2 <-> n3, delay: 1ms",
    "link: n1 -> n3, duplicate: 20%, for: 5s",
    "clock: n2, jump: 1ms",
    "pause: n2, for: 20ms",
    "slow: n2, factor: 2, for: 4s",
)
HARMLESS_MOVES = ("route a n1", "route b n2", "clock n2")
REGISTERS = ("register", "config")
STORES_DATA = tuple(name for name in WORKLOADS if name != "lock")


class Plant(NamedTuple):
    faults: tuple[str, ...] = ()
    moves: tuple[str, ...] = ()
    strategies: tuple[str, ...] = tuple(BUILTIN_STRATEGIES)
    workloads: tuple[str, ...] = tuple(WORKLOADS)
    settings: str = ""
    rtt: int = 20
    model: str = "eventual"


CUT = "at: 5s, cut: c | *, for: 8s"
PLANTS = {
    "crash": Plant(("at: 5s, crash: n3, for: 8s",)),
    "customers-cut-off": Plant(("at: 5s, cut: 'c:c | n3', for: 8s",)),
    "shed": Plant(moves=("5s shed c 80",)),
    "fence": Plant(moves=("5s fence n3",)),
    "partition": Plant((CUT,), strategies=("raft", "majority", "primary-backup", "quorum", "chain")),
    "leader-crash": Plant(("at: 5s, crash: n1, for: 1s",), strategies=("raft",), settings=", leader: n1"),
    "lossy-links": Plant(("at: 5s, link: 'c:c <-> n3', loss: 60%, for: 8s",)),
    "stale-partition": Plant(
        (CUT,), strategies=("crdt",), workloads=REGISTERS, settings=", gossip: 100ms", model="linearizable"
    ),
    "two-cuts": Plant(
        ("at: 5s, cut: n3 | n1, for: 9s", "at: 6s, cut: n3 | n2, for: 8s"), strategies=("majority", "quorum")
    ),
    "lying-disks-lose-power": Plant(
        ("at: 5s, lose-sync: n1 n2 n3", "at: 15.9s, crash: n1 n2 n3, disk: lose"), workloads=STORES_DATA
    ),
    "backed-up-loss": Plant(
        ("at: 2s, cut: n1 | n2 n3, for: 12s", "at: 8s, crash: n1, disk: wipe"),
        ("10s promote n2",),
        strategies=("primary-backup",),
        workloads=("counter", "cart", "tickets"),
    ),
    "short-timeout": Plant(strategies=("raft",), settings=", election-timeout: 100ms", rtt=300),
    "distant-backups": Plant(strategies=("primary-backup",), settings=", replication: sync", rtt=900),
    "small-quorums": Plant(
        strategies=("quorum",), workloads=REGISTERS, settings=", r: 1, w: 1", rtt=700, model="linearizable"
    ),
}


def level_text(plant, strategy, workload, harmless=()):
    is_lock = workload == "lock"
    return LEVEL.format(
        strategy=strategy + plant.settings,
        workload=f"{workload}, {DEMANDS[workload]}",
        resource=", r1" if is_lock else "",
        resource_key="resource: [r1]" if is_lock else "",
        refund=", refund" if workload == "tickets" else "",
        rtt=plant.rtt,
        faults=", ".join(f"{{{fault}}}" for fault in (*plant.faults, *harmless)),
        model="linearizable" if is_lock else plant.model,
    )


def is_playable(strategy, workload):
    if workload == "lock":
        return strategy in ("raft", "primary-backup", "chain")
    return strategy != "escrow" or workload in ("counter", "bank", "tickets")


def cases():
    """CI gets every pair of a strategy and a workload once, and every plant. The soak gets all combinations."""
    uses = Counter()
    for strategy, workload in product(BUILTIN_STRATEGIES, WORKLOADS):
        if not is_playable(strategy, workload):
            continue
        names = [name for name, plant in PLANTS.items() if strategy in plant.strategies and workload in plant.workloads]
        chosen = min(reversed(names), key=uses.__getitem__)
        uses[chosen] += 1
        for name in names:
            yield pytest.param(name, strategy, workload, marks=pytest.mark.slow if name == chosen else pytest.mark.soak)
    assert set(uses) == set(PLANTS)


def planted_run(name, strategy, workload, seed="KIWI"):
    """Return the run, and the times of its harmless faults and move. No planted cause begins at such a time."""
    plant = PLANTS[name]
    rng = Random(f"{name} {strategy} {workload} {seed}")
    times_ms = rng.sample(range(250, 12_000, 500), 3)
    harmless = [f"at: {at}ms, {fault}" for at, fault in zip(times_ms, rng.sample(HARMLESS_FAULTS, 2), strict=False)]
    level = load_text(level_text(plant, strategy, workload, harmless))
    moves = [*plant.moves, f"{times_ms[-1]}ms {rng.choice(HARMLESS_MOVES)}"]
    return run_level(level, moves=moves, seed=seed, traced=False), {1000 * at for at in times_ms}


def start_times(causes):
    """A planted move that outlasts a harmless fault may be named as left on."""
    return {(cause.undoes if isinstance(cause, Omission) else cause).at_us for cause in causes}


@pytest.mark.parametrize(("name", "strategy", "workload"), list(cases()))
def test_account_names_the_planted_cause_and_no_other_and_adds_up(name, strategy, workload):
    run, harmless_us = planted_run(name, strategy, workload)
    account = account_of(run)
    result = run.result

    planted_us = {fault.at for fault in run.config.level.faults} | {move.at_us for move in result.moves}
    planted_us -= harmless_us
    named = [start_times(item.causes) for item in account.items]
    assert set().union(*named) == planted_us
    assert planted_us in named, "one item has all the planted causes together"
    if not planted_us:
        assert account.main_item.basis is Basis.STRATEGY

    assert account.total(Meter.UPTIME) == Decimal(str(result.uptime.spent))
    assert account.total(Meter.CORRECTNESS) == Decimal(str(result.truth.spent))
    failed = [number for item in account.items if item.meter is Meter.UPTIME for number in item.operations]
    assert sorted(failed) == [op.id for op in run.service.judge.offered if not op.in_time]
    charged = Counter((wrong.kind, wrong.operations) for item in account.items for wrong in item.anomalies)
    assert charged == Counter((wrong.kind, wrong.operations) for wrong in result.anomalies if not wrong.refunded)


class Decision(NamedTuple):
    """A plant in which a clean-up or a refund is the cause. `expected` has each item's kind and causes."""

    plant: Plant
    strategy: str
    expected: tuple[tuple[str | None, str], ...]
    edits: Mapping[str, str] = MappingProxyType({})


DECISIONS = {
    "refund-beside-a-freeze": Decision(
        Plant(("at: 2s, cut: a | *, for: 3s",), ("3s freeze n1", "7s refund 5")),
        "crdt",
        (("refund", "move refund"), (None, "omitted thaw")),
    ),
    "late-replay": Decision(
        Plant(("at: 1s, cut: a | *, for: 6s",), ("1.1s promote n2", "14.5s reconcile all replay")),
        "primary-backup",
        (("lost-seat", "late reconcile"),),
        {"seats: 3000": "seats: 130"},
    ),
    "late-thaw": Decision(
        Plant(("at: 2s, cut: a | *, for: 3s",), ("3s freeze n1", "14s thaw n1")), "crdt", ((None, "late thaw"),)
    ),
    "node-left-out": Decision(
        Plant(("at: 1s, crash: n2 n3, for: 3s",), ("1.1s reconfigure n1",), settings=", reads: clean"),
        "chain",
        ((None, "omitted reconfigure"),),
        {"cluster:": "cluster:\n  capacity: 11/s\n  queue: 1s", "reserve: 100%": "list: 100%"},
    ),
    "two-moves-left-on": Decision(
        Plant(("at: 2s, cut: a | *, for: 3s",), ("3s freeze n1", "3s shed a 100")),
        "crdt",
        ((None, "omitted thaw, omitted shed"),),
    ),
}


def describe_cause(cause):
    if isinstance(cause, Omission):
        return f"{'late' if cause.made_late else 'omitted'} {cause.move.verb}"
    return f"fault {cause.fault.word}" if isinstance(cause, FaultCause) else f"move {cause.move.verb}"


@pytest.mark.slow
@pytest.mark.parametrize("name", DECISIONS)
def test_account_names_the_planted_decision_among_harmless_faults(name):
    plant, strategy, expected, edits = DECISIONS[name]
    harmless = ("at: 250ms, link: n2 <-> n3, delay: 1ms", "at: 9250ms, clock: n2, jump: 1ms")
    text = level_text(plant, strategy, "tickets", harmless)
    for old, new in edits.items():
        text = text.replace(old, new)
    account = account_of(run_level(load_text(text), moves=plant.moves, traced=False))
    named = {(item.kind, ", ".join(map(describe_cause, item.causes))) for item in account.items}
    assert named >= set(expected)
    assert not any("fault link" in causes or "fault clock" in causes for _, causes in named)
