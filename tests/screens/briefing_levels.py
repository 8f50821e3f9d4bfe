"""Test-only levels with knobs and hints, for the briefing."""

from __future__ import annotations

from dataclasses import replace

from capgame.levels.level import Level
from capgame.levels.sections.cluster import ClusterSpec, RateStep, RegionSpec
from capgame.levels.sections.offers import Offer
from tests.render.report_views import LEVEL

S, MS = 1_000_000, 1_000


def apart(*names: str, far_us: int, customers_us: int) -> tuple[dict[tuple[str, str], int], dict[tuple[str, str], int]]:
    pairs = [(one, other) for one in names for other in names]
    return (
        {(one, other): 2 * MS if one == other else far_us for one, other in pairs},
        {(one, other): 2 * MS if one == other else customers_us for one, other in pairs},
    )


SMALL = replace(
    LEVEL,
    cluster=ClusterSpec(
        (RegionSpec("us", ("n1", "n2"), (RateStep(0, 20_000), RateStep(30 * S, 5_000))),
         RegionSpec("eu", ("n3",), (RateStep(0, 10_000),))),
        *apart("us", "eu", far_us=80 * MS, customers_us=110 * MS),
    ),
    offers=(Offer("raft", "raft", (("leader", "n1"), ("reads", "lease"))), *LEVEL.offers[1:]),
    plan_knobs=("reads", "election-timeout", "replication"),
    hints=("Who is cut off?", "And from whom? " * 12),
)  # fmt: skip
WIDE = replace(
    SMALL,
    cluster=ClusterSpec(
        tuple(RegionSpec(name, nodes, (RateStep(0, 4_000),) if nodes else ()) for name, nodes in (
            ("us", ("n1", "n2")), ("europe-and-all-that", ("n3",)), ("ap", ("n4",)), ("sa", ("n5",)))),
        *apart("us", "europe-and-all-that", "ap", "sa", far_us=90 * MS, customers_us=90 * MS),
    ),
    offers=(Offer("raft", "raft"), Offer("majority", "majority"), Offer("pb-async", "primary-backup"),
            Offer("pb-sync", "primary-backup", (("replication", "sync"),))),
    deadline_us={"read": 50 * MS, "write": 120 * MS},
    plan_knobs=("reads", "election-timeout", "pre-vote", "write-back", "replication"),
)  # fmt: skip
LEVELS: dict[str, Level] = {"small": SMALL, "wide": WIDE}
