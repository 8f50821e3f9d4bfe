"""The knobs of primary-backup, and how many backups an acknowledgement waits for at them."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from capgame.strategies.knob import ANY, Choice, Count, Duration, NodeName, Risk, Sin, Switch, declare
from capgame.strategies.strategy import LEASE_KNOBS, TOKENS
from capgame.words import later

SECOND_US = 1_000_000

PRIMARY = NodeName(
    name="primary",
    default="",
    live=False,
    help=later("strategies.pb-primary"),
    risks={ANY: Risk(later("strategies.pb-primary-risk"))},
)
REPLICATION = Choice(
    name="replication",
    default="async",
    words=("async", "semi-sync", "sync"),
    help=later("strategies.pb-replication"),
    risks={
        "async": Risk(later("strategies.pb-async"), Sin.WRONG),
        "semi-sync": Risk(later("strategies.pb-semi-sync"), Sin.UNANSWERED),
        "sync": Risk(later("strategies.pb-sync"), Sin.UNANSWERED),
    },
)
ACKS = Count(
    name="acks",
    default="1",
    low=1,
    high=9,
    counts="nodes",
    help=later("strategies.pb-acks"),
    risks={ANY: Risk(later("strategies.pb-acks-risk"), Sin.UNANSWERED)},
)
FALLBACK = Choice(
    name="fallback",
    default="off",
    words=("off", "witness", "timeout"),
    help=later("strategies.pb-fallback"),
    risks={
        "off": Risk(later("strategies.pb-semi-sync"), Sin.UNANSWERED),
        "witness": Risk(later("strategies.pb-fallback-witness")),
        "timeout": Risk(later("strategies.pb-fallback-timeout"), Sin.WRONG),
    },
)
READS = Choice(
    name="reads",
    default="primary",
    words=("primary", "confirmed", "nearest"),
    help=later("strategies.pb-reads"),
    risks={
        "primary": Risk(later("strategies.pb-reads-primary"), Sin.UNANSWERED),
        "confirmed": Risk(later("strategies.pb-reads-confirmed"), Sin.UNANSWERED),
        "nearest": Risk(later("strategies.pb-reads-any"), Sin.WRONG),
    },
    leaves={"nearest": later("strategies.pb-leaves")},
)
FAILOVER = Choice(
    name="failover",
    needs="monitor",
    default="manual",
    words=("manual", "auto"),
    help=later("strategies.pb-failover"),
    risks={
        "manual": Risk(later("strategies.pb-failover-manual"), Sin.UNANSWERED),
        "auto": Risk(later("strategies.pb-failover-auto"), Sin.WRONG),
    },
)
DETECT = Duration(
    name="detect",
    needs="monitor",
    default="3s",
    low_us=SECOND_US // 2,
    high_us=60 * SECOND_US,
    help=later("strategies.pb-detect"),
    risks={ANY: Risk(later("strategies.pb-detect-risk"), Sin.UNANSWERED)},
)
FAILOVER_SCOPE = Choice(
    name="failover-scope",
    needs="monitor",
    default="anywhere",
    words=("anywhere", "region", "off"),
    help=later("strategies.pb-scope"),
    risks={
        "anywhere": Risk(later("strategies.pb-scope-any"), Sin.UNANSWERED),
        "region": Risk(later("strategies.pb-scope-region"), Sin.UNANSWERED),
        "off": Risk(later("strategies.pb-failover-manual"), Sin.UNANSWERED),
    },
)
FENCING = Choice(
    name="fencing",
    needs="monitor",
    default="try",
    words=("off", "try", "must"),
    help=later("strategies.pb-fencing"),
    risks={
        "off": Risk(later("strategies.pb-fencing-off"), Sin.WRONG),
        "try": Risk(later("strategies.pb-fencing-try"), Sin.WRONG),
        "must": Risk(later("strategies.pb-fencing-must"), Sin.UNANSWERED),
    },
)
WITNESS_VOTE = Switch(
    name="witness-vote",
    needs="witness",
    default="off",
    help=later("strategies.pb-witness-vote"),
    risks={
        "on": Risk(later("strategies.pb-witness-on"), Sin.UNANSWERED),
        "off": Risk(later("strategies.pb-witness-off"), Sin.WRONG),
    },
)
RECOVERY_BLOCK = Duration(
    name="recovery-block",
    needs="monitor",
    default="20s",
    low_us=SECOND_US,
    high_us=600 * SECOND_US,
    help=later("strategies.pb-cooldown"),
    risks={ANY: Risk(later("strategies.pb-cooldown-risk"))},
)
RESYNC_SLOTS = Count(
    name="resync-slots",
    default="9",
    low=1,
    high=9,
    counts="nodes",
    help=later("strategies.pb-catch-up"),
    risks={
        "1": Risk(later("strategies.pb-catch-up-one")),
        ANY: Risk(later("strategies.pb-catch-up-many"), Sin.UNANSWERED),
    },
)
LEASE = Choice(
    name="lease",
    needs="directory",
    default="off",
    words=("off", "directory"),
    live=False,
    help=later("strategies.pb-lease"),
    risks={
        "off": Risk(later("strategies.pb-lease-off"), Sin.WRONG),
        "directory": Risk(later("strategies.pb-lease-on"), Sin.UNANSWERED),
    },
)
LEASE_LENGTH = Duration(
    name="lease-length",
    needs="directory",
    default="10s",
    low_us=SECOND_US,
    high_us=60 * SECOND_US,
    help=later("strategies.pb-lease-ttl"),
    risks={ANY: Risk(later("strategies.pb-lease-ttl-risk"))},
)
FAILSAFE = Switch(
    name="failsafe",
    needs="directory",
    default="off",
    help=later("strategies.pb-failsafe"),
    risks={
        "on": Risk(later("strategies.pb-failsafe-on"), Sin.UNANSWERED),
        "off": Risk(later("strategies.pb-failsafe-off"), Sin.UNANSWERED),
    },
)
PLAN_FENCE = Switch(
    name="plan-fence",
    default="off",
    help=later("strategies.pb-epochs"),
    risks={
        "on": Risk(later("strategies.no-risk")),
        "off": Risk(later("strategies.pb-epochs-off"), Sin.WRONG),
    },
)

KNOBS = declare(
    PRIMARY,
    REPLICATION,
    ACKS,
    FALLBACK,
    READS,
    FAILOVER,
    DETECT,
    FAILOVER_SCOPE,
    FENCING,
    WITNESS_VOTE,
    RECOVERY_BLOCK,
    RESYNC_SLOTS,
    LEASE,
    LEASE_LENGTH,
    FAILSAFE,
    PLAN_FENCE,
    *LEASE_KNOBS,
    TOKENS,
)


def waits_for(knobs: Mapping[str, Any], backups: int) -> int:
    """How many of so many backups must have a write on disk before it is acknowledged."""
    match REPLICATION.of(knobs):
        case "sync":
            return backups
        case "semi-sync":
            return min(ACKS.of(knobs), backups)
        case _:
            return 0


def claims(knobs: Mapping[str, Any]) -> str:
    """What the protocol promises at these knobs, as long as no operator promotes anybody and no disk is wiped.

    With one primary for ever there is one copy that counts, and only copies read directly are old. A monitor makes new
    primaries. Three things together keep its promotions from showing: it first has left the old epoch so many copies
    that no write of it can be missing or still come (`must`); a primary answers reads only after as many backups as it
    waits for have said that they know no newer one (`confirmed`); and nobody acknowledges alone, or only while a
    witness withholds its vote from everybody else.
    """
    if FAILOVER.of(knobs) == "manual":
        return "eventual" if READS.of(knobs) == "nearest" else "linearizable"
    alone = FALLBACK.of(knobs) == "timeout" or (FALLBACK.of(knobs) == "witness" and not WITNESS_VOTE.of(knobs))
    sound = FENCING.of(knobs) == "must" and READS.of(knobs) == "confirmed" and not alone
    return "linearizable" if sound else ""
