"""Every anomaly kind can occur: each has a strategy, workload and fault script that produces it."""

from __future__ import annotations

import re
from dataclasses import dataclass

import pytest

from capgame.checkers.anomaly import AnomalyKind
from capgame.game.headless import run_level
from capgame.levels.loader import load_text

PAGE = """
capgame: 1
id: night
title: Night
act: 1
cluster:
  regions:
    us: {{nodes: n1 n2, clients: {rate}}}
    eu: {{nodes: n3, clients: {rate}}}
  rtt: {{inside: 2ms, us~eu: 80ms}}
  {cluster}
strategies: {{it: {{{strategy}}}}}
workload: {{{workload}}}
deadline: 500ms
duration: 30s
seed: {seed}
faults: [{faults}]
moves: {{budget: 9, allow: [route, promote, tune, refund]}}
score: {{uptime: 90%{model}}}
"""

CUT = "{at: 5s, for: 15s, cut: us | eu}"
BANK = "kind: bank, accounts: 3, opening: 100, deposit: 40%, withdraw: 40%, balance: 20%, sums: 5..50"
FAILOVER = ("6s promote n3",)
LAGGING = "lag: {n2: 900ms, n3: 900ms}"


@dataclass(frozen=True)
class Night:
    """A scenario that produces one anomaly kind."""

    strategy: str
    workload: str
    faults: str = CUT
    moves: tuple[str, ...] = ()
    rate: str = "20/s"
    model: str = ""
    cluster: str = "jitter: 10%"
    seed: str = "KIWI"


# Customers who are sent to a replica that has not heard what they wrote and read.
MOVED = Night(
    "is: crdt", "kind: register, keys: 60, reads: 70%", "{at: 100ms, for: 25s, cut: n1 n2 | n3}", ("8s route us n3",),
    model=", model: sessions",
)  # fmt: skip

NIGHTS = {
    AnomalyKind.PHANTOM_READ: Night(  # duplicated messages give balances that no order of the requests does
        "is: crdt, type: op-unchecked", BANK.replace("accounts: 3", "accounts: 30"),
        "{at: 2s, for: 20s, link: us <-> eu, duplicate: 50%}", rate="5/s", model=", model: linearizable",
    ),
    AnomalyKind.STALE_READ: Night("is: primary-backup, reads: nearest", "kind: register, keys: 4, reads: 60%"),
    AnomalyKind.LOST_WRITE: Night(
        "is: primary-backup, primary: n1", "kind: register, keys: fresh, reads: 50%",
        "{at: 5s, for: 10s, crash: n1, disk: keep}", ("5s promote n3",), cluster=LAGGING,
    ),
    AnomalyKind.DIVERGED_WRITE: Night(
        "is: primary-backup, primary: n1", "kind: register, keys: fresh, reads: 50%", CUT, FAILOVER
    ),
    AnomalyKind.NEW_OLD_INVERSION: Night(
        "is: majority, write-back: off", "kind: register, keys: 1, reads: 70%",
        "{at: 2s, for: 25s, link: n1 <-> n2 n3, loss: 50%}", rate="60/s",
    ),
    AnomalyKind.LOST_ADD: Night("is: majority", "kind: counter, keys: 1, add: 80%, read: 20%", ""),
    AnomalyKind.DOUBLE_ADD: Night(
        "is: crdt, type: op-unchecked", "kind: counter, keys: 2, add: 80%, read: 20%",
        "{at: 2s, for: 20s, link: us <-> eu, duplicate: 50%, loss: 20%}",
    ),
    AnomalyKind.RESURRECTED_ITEM: Night(
        "is: quorum, conflict: siblings", "kind: cart, carts: 4, add: 40%, remove: 30%, view: 30%"
    ),
    AnomalyKind.OVERSOLD: Night("is: crdt", "kind: tickets, seats: 200, reserve: 90%, list: 10%"),
    AnomalyKind.REFUND: Night("is: crdt", "kind: tickets, seats: 200, reserve: 100%", moves=("22s refund 5",)),
    AnomalyKind.NO_SEAT: Night("is: crdt", "kind: tickets, seats: 300, reserve: 100%", model=", prices: {no-seat: 1}"),
    AnomalyKind.LOST_SEAT: Night(
        "is: primary-backup, primary: n1", "kind: tickets, seats: 900, reserve: 100%",
        "{at: 5s, for: 10s, crash: n1, disk: keep}", ("5s promote n3",), cluster=LAGGING,
    ),
    AnomalyKind.OVERDRAFT: Night(
        "is: crdt", BANK.replace("deposit: 40%, withdraw: 40%", "deposit: 20%, withdraw: 60%")
    ),
    AnomalyKind.FALSE_DECLINE: Night("is: crdt", BANK, model=", model: eventual, prices: {false-decline: 1}"),
    AnomalyKind.MONEY_MADE: Night("is: majority", BANK, ""),
    AnomalyKind.MONEY_LOST: Night("is: majority", BANK, ""),
    AnomalyKind.DOUBLE_CHARGE: Night(
        "is: raft, leader: n1", BANK.replace("accounts: 3", "accounts: 30") + ", retry: 1, identity: off",
        "{at: 5s, for: 4s, link: n1 -> n2 n3, delay: 520ms}", rate="5/s",
    ),
    AnomalyKind.DOUBLE_EXECUTION: Night(
        "is: raft, leader: n1, ttl: 1s", "kind: lock, locks: 2",
        ", ".join(f"{{at: {at}s, for: 4s, pause: holder}}" for at in (5, 11, 17)), rate="4/s", cluster="resource: [n2]",
    ),
    AnomalyKind.LEAK: Night(
        "is: quorum, r: 1, w: 1, n: 3", "kind: feed, users: 4, read: 60%, post: 20%, set-acl: 20%",
        "{at: 5s, for: 20s, link: n1 -> n3, delay: 3s}", cluster="shards: {acl: [n1, n3, n2], posts: [n2, n3, n1]}",
    ),
    AnomalyKind.LOST_OWN_WRITE: MOVED,
    AnomalyKind.WENT_BACK: MOVED,
    AnomalyKind.SPLIT_BRAIN: Night(
        "is: primary-backup, primary: n1", "kind: register, keys: 2, reads: 0%", CUT, FAILOVER,
        model=", contracts: [no-split-brain]",
    ),
}  # fmt: skip


def test_every_anomaly_kind_has_a_scenario() -> None:
    assert set(NIGHTS) == set(AnomalyKind)


@pytest.mark.parametrize("kind", NIGHTS, ids=str)
@pytest.mark.slow
def test_scenario_produces_its_anomaly_kind(kind: AnomalyKind) -> None:
    night = NIGHTS[kind]
    level = load_text(PAGE.format(**{name: getattr(night, name) for name in Night.__dataclass_fields__}))
    found = run_level(level, moves=night.moves, traced=False).result
    assert found.counts.get(kind, 0) > 0, found.counts
    sentences = [anomaly.sentence for anomaly in found.anomalies if anomaly.kind == kind]
    undated = [sentence for sentence in sentences if not re.search(r"\d\.\d+ s\b", sentence)]
    assert [sentence for sentence in undated if "never answered" not in sentence] == []
