"""A short level for each pair of a strategy and a workload, and the pairs that are refused."""

from __future__ import annotations

from itertools import product

from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.sim.workloads import WORKLOADS
from capgame.strategies import STRATEGIES

LEVEL = """
capgame: 1
id: pair
title: Pair
act: 9
cluster:
  regions:
    us: {{nodes: n1 n2{resource}, clients: 20/s}}
    eu: {{nodes: n3, clients: 10/s}}
  rtt: {{inside: 2ms, us~eu: 60ms}}
{more}strategies: {{{strategy}: {{}}}}
workload: {{{workload}}}
deadline: {{read: 300ms, write: 400ms}}
duration: 8s
seed: KIWI
faults:
  - {{at: 3s, for: 2s, cut: n3 | n1 n2}}
  - {{at: 4s, for: 1s, pause: n2}}
  - {{at: 2s, for: 3s, link: n1 <-> n2, duplicate: 20%, loss: 10%}}
score: {{uptime: 50%}}
"""
ASKED = {
    "register": "kind: register, keys: 5, reads: 50%, retry: 1",
    "config": "kind: config, keys: 3, read: 60%, write: 20%, cas: 20%",
    "counter": "kind: counter, keys: 2, add: 60%, read: 40%, retry: 2",
    "cart": "kind: cart, carts: 3, add: 50%, remove: 20%, view: 30%, roaming: 25%",
    "feed": "kind: feed, users: 5, read: 50%, post: 30%, set-acl: 20%",
    "bank": "kind: bank, accounts: 4, opening: 60, deposit: 20%, withdraw: 50%, transfer: 20%, balance: 10%",
    "tickets": "kind: tickets, seats: 40, events: 2, reserve: 70%, cancel: 15%, list: 15%",
    "lock": "kind: lock, hold: 100ms, locks: 3",
}
REFUSED = {
    ("majority", "lock"),
    ("quorum", "lock"),
    ("crdt", "lock"),
    ("causal", "lock"),
    ("escrow", "lock"),
    ("escrow", "register"),
    ("escrow", "config"),
    ("escrow", "cart"),
    ("escrow", "feed"),
}
PAIRS = list(product(STRATEGIES, WORKLOADS))
PLAYED = [pair for pair in PAIRS if pair not in REFUSED]


def level_of(strategy: str, workload: str) -> Level:
    lock = workload == "lock"
    more = "  resource: [r1]\n" if lock else ""
    return load_text(
        LEVEL.format(strategy=strategy, workload=ASKED[workload], resource=" r1" if lock else "", more=more)
    )
