"""What can be turned on Raft, and what each setting risks."""

from __future__ import annotations

from capgame.strategies.knob import ANY, Choice, Count, Duration, NodeName, Risk, Sin, Switch, declare
from capgame.strategies.strategy import LOCK_KNOBS
from capgame.words import later

UNANSWERED, WRONG = Sin.UNANSWERED, Sin.WRONG

LEADER = NodeName(
    name="leader",
    default="",
    live=False,
    help=later("strategies.raft-leader"),
    risks={ANY: Risk(later("strategies.raft-leader-risk"))},
)
ELECTION_TIMEOUT = Duration(
    name="election-timeout",
    default="1s",
    low_us=100_000,
    high_us=10_000_000,
    help=later("strategies.raft-timeout"),
    risks={ANY: Risk(later("strategies.raft-timeout-risk"), UNANSWERED)},
)
PRE_VOTE = Switch(
    name="pre-vote",
    default="on",
    help=later("strategies.raft-pre-vote"),
    risks={
        "on": Risk(later("strategies.raft-pre-vote-on")),
        "off": Risk(later("strategies.raft-pre-vote-off"), UNANSWERED),
    },
)
CHECK_QUORUM = Switch(
    name="check-quorum",
    default="on",
    help=later("strategies.raft-check-quorum"),
    risks={
        "on": Risk(later("strategies.raft-check-quorum-on")),
        "off": Risk(later("strategies.raft-check-quorum-off"), UNANSWERED),
    },
)
READS = Choice(
    name="reads",
    default="index",
    words=("log", "index", "lease", "local"),
    help=later("strategies.raft-reads"),
    risks={
        "log": Risk(later("strategies.raft-reads-log")),
        "index": Risk(later("strategies.raft-reads-index")),
        "lease": Risk(later("strategies.raft-reads-lease"), WRONG),
        "local": Risk(later("strategies.raft-reads-local"), WRONG),
    },
    leaves={
        "lease": later("strategies.raft-leaves-lease"),
        "local": later("strategies.raft-leaves-local"),
    },
)
SNAPSHOT_EVERY = Count(
    name="snapshot-every",
    default="1000",
    low=0,
    high=100_000,
    help=later("strategies.raft-snapshot"),
    risks={ANY: Risk(later("strategies.raft-snapshot-risk"))},
)

KNOBS = declare(LEADER, ELECTION_TIMEOUT, PRE_VOTE, CHECK_QUORUM, READS, SNAPSHOT_EVERY, *LOCK_KNOBS)
