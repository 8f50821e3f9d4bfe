"""The path: from one echo to a log that survives partitions and crashes.

Up to the transactions the settings and targets are those of Fly.io's Gossip Glomers, so that whoever types their
commands takes the same steps.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, replace
from typing import Any

from capgame.nodes._plan import Plan, numbered
from capgame.words import say


@dataclass(frozen=True, slots=True)
class Challenge:
    about: Callable[[], str]
    plan: Plan
    messages_per_op: int | None = None  # between servers: fewer than this
    stable_ms: tuple[int, int] | None = None  # median and longest: less than these

    def is_set_by(self, plan: Plan) -> bool:
        """Whether a test is this one. Program and seed are free, and so is the topology, which is only an offer."""
        return replace(plan, command=(), seed="", challenge="", topology=self.plan.topology) == self.plan


def _plan(workload: str, nodes: int, rate: int, each: int = 1, time_limit: int = 20, **more: Any) -> Plan:
    return Plan(workload, (), numbered(nodes), each * nodes, rate, time_limit, **more)


def _transactions(nodes: int, level: str, *nemesis: str) -> Plan:
    return _plan("txn-rw-register", nodes, 1000, 2, consistency_models=(level,), availability=1, nemesis=nemesis)


CUTS = ("partition",)
WIDE = _plan("broadcast", 25, 100, latency_ms=100)
CHALLENGES = {
    "echo": Challenge(lambda: say("nodes.challenge-echo"), _plan("echo", 1, 5, time_limit=10)),
    "unique-ids": Challenge(
        lambda: say("nodes.challenge-unique-ids"), _plan("unique-ids", 3, 1000, 1, 30, availability=1, nemesis=CUTS)
    ),
    "broadcast-alone": Challenge(lambda: say("nodes.challenge-broadcast-alone"), _plan("broadcast", 1, 10)),
    "broadcast": Challenge(lambda: say("nodes.challenge-broadcast"), _plan("broadcast", 5, 10)),
    "broadcast-cut": Challenge(lambda: say("nodes.challenge-broadcast-cut"), _plan("broadcast", 5, 10, nemesis=CUTS)),
    "broadcast-fast": Challenge(lambda: say("nodes.challenge-broadcast-fast"), WIDE, 30, (400, 600)),
    "broadcast-frugal": Challenge(lambda: say("nodes.challenge-broadcast-frugal"), WIDE, 20, (1000, 2000)),
    "counter": Challenge(lambda: say("nodes.challenge-counter"), _plan("g-counter", 3, 100, nemesis=CUTS)),
    "log-alone": Challenge(lambda: say("nodes.challenge-log-alone"), _plan("kafka", 1, 1000, 2)),
    "log": Challenge(lambda: say("nodes.challenge-log"), _plan("kafka", 2, 1000, 2)),
    "txn-alone": Challenge(lambda: say("nodes.challenge-txn-alone"), _transactions(1, "read-uncommitted")),
    "txn-uncommitted": Challenge(
        lambda: say("nodes.challenge-txn-uncommitted"), _transactions(2, "read-uncommitted", *CUTS)
    ),
    "txn-committed": Challenge(lambda: say("nodes.challenge-txn-committed"), _transactions(2, "read-committed", *CUTS)),
    "consensus": Challenge(
        lambda: say("nodes.challenge-consensus"), _plan("lin-kv", 3, 100, 2, 30, nemesis=CUTS, nemesis_interval=5)
    ),
    "log-under-fire": Challenge(
        lambda: say("nodes.challenge-log-under-fire"),
        _plan("kafka", 3, 100, 2, 30, nemesis=("partition", "kill", "pause"), nemesis_interval=5),
    ),
}
