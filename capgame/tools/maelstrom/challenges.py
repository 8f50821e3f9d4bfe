"""The sequence of challenges, from a single echo node to a log that survives partitions and crashes.

Up to the transaction challenges, the settings and targets are those of Fly.io's Gossip Glomers, so that its commands
count for the same challenges here.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, replace
from typing import Any

from capgame.i18n import tr
from capgame.tools.maelstrom.plan import MaelstromPlan, node_names

MIN_LOAD_SHARE = 0.25  # low enough for a busy machine, and for clients that wait out a partition


@dataclass(frozen=True, slots=True)
class Challenge:
    describe: Callable[[], str]
    plan: MaelstromPlan
    messages_per_op: int | None = None  # exclusive limit on messages between servers
    stable_ms: tuple[int, int] | None = None  # exclusive limits on the median and maximum stable latency
    load_share: float = MIN_LOAD_SHARE  # the share of the intended operations that must be served

    def matches(self, plan: MaelstromPlan) -> bool:
        """Return whether a plan is this challenge. The program, the seed and the (advisory) topology may differ."""
        return replace(plan, command=(), seed="", challenge="", topology=self.plan.topology) == self.plan


def _challenge_plan(
    workload: str, nodes: int, rate: int, workers_per_node: int = 1, time_limit: int = 20, **overrides: Any
) -> MaelstromPlan:
    return MaelstromPlan(workload, (), node_names(nodes), workers_per_node * nodes, rate, time_limit, **overrides)


def _transaction_plan(nodes: int, level: str, *nemesis: str) -> MaelstromPlan:
    return _challenge_plan(
        "txn-rw-register", nodes, 1000, 2, consistency_models=(level,), availability=1, nemesis=nemesis
    )


PARTITIONS = ("partition",)
WIDE_BROADCAST_PLAN = _challenge_plan("broadcast", 25, 100, latency_ms=100)
CHALLENGES = {
    "echo": Challenge(lambda: tr("nodes.challenge-echo"), _challenge_plan("echo", 1, 5, time_limit=10)),
    "unique-ids": Challenge(
        lambda: tr("nodes.challenge-unique-ids"),
        _challenge_plan("unique-ids", 3, 1000, 1, 30, availability=1, nemesis=PARTITIONS),
    ),
    "broadcast-alone": Challenge(lambda: tr("nodes.challenge-broadcast-alone"), _challenge_plan("broadcast", 1, 10)),
    "broadcast": Challenge(lambda: tr("nodes.challenge-broadcast"), _challenge_plan("broadcast", 5, 10)),
    "broadcast-cut": Challenge(
        lambda: tr("nodes.challenge-broadcast-cut"), _challenge_plan("broadcast", 5, 10, nemesis=PARTITIONS)
    ),
    "broadcast-fast": Challenge(lambda: tr("nodes.challenge-broadcast-fast"), WIDE_BROADCAST_PLAN, 30, (400, 600)),
    "broadcast-frugal": Challenge(
        lambda: tr("nodes.challenge-broadcast-frugal"), WIDE_BROADCAST_PLAN, 20, (1000, 2000)
    ),
    "counter": Challenge(
        lambda: tr("nodes.challenge-counter"), _challenge_plan("g-counter", 3, 100, nemesis=PARTITIONS)
    ),
    "log-alone": Challenge(lambda: tr("nodes.challenge-log-alone"), _challenge_plan("kafka", 1, 1000, 2)),
    "log": Challenge(lambda: tr("nodes.challenge-log"), _challenge_plan("kafka", 2, 1000, 2)),
    "txn-alone": Challenge(lambda: tr("nodes.challenge-txn-alone"), _transaction_plan(1, "read-uncommitted")),
    "txn-uncommitted": Challenge(
        lambda: tr("nodes.challenge-txn-uncommitted"), _transaction_plan(2, "read-uncommitted", *PARTITIONS)
    ),
    "txn-committed": Challenge(
        lambda: tr("nodes.challenge-txn-committed"), _transaction_plan(2, "read-committed", *PARTITIONS)
    ),
    "consensus": Challenge(
        lambda: tr("nodes.challenge-consensus"),
        _challenge_plan("lin-kv", 3, 100, 2, 30, nemesis=PARTITIONS, nemesis_interval=5),
    ),
    "log-under-fire": Challenge(
        lambda: tr("nodes.challenge-log-under-fire"),
        _challenge_plan("kafka", 3, 100, 2, 30, nemesis=("partition", "kill", "pause"), nemesis_interval=5),
        load_share=0.1,  # some fault is active nearly all the time, and a client waits 5 s for a node that is down
    ),
}
