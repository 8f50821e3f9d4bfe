"""The dials of causal regions, and what each of their values risks."""

from __future__ import annotations

from capgame.strategies.knob import ANY, OFF, Duration, Interval, Risk, Sin, Switch, declare
from capgame.words import later

DEPENDENCY_WAIT = Interval(
    name="dependency-wait",
    default="300ms",
    low_us=10_000,
    high_us=10_000_000,
    help=later("strategies.causal-session-wait"),
    risks={
        OFF: Risk(later("strategies.causal-session-off"), Sin.WRONG),
        ANY: Risk(later("strategies.causal-session-on"), Sin.UNANSWERED),
    },
)
GET_TRANSACTIONS = Switch(
    name="get-transactions",
    default="off",
    help=later("strategies.causal-get-transactions"),
    risks={
        "off": Risk(later("strategies.causal-gets-off"), Sin.WRONG),
        "on": Risk(later("strategies.causal-gets-on")),
    },
)
REPLICATION = Duration(
    name="replication",
    default="50ms",
    low_us=5_000,
    high_us=60_000_000,
    help=later("strategies.causal-gossip"),
    risks={ANY: Risk(later("strategies.causal-gossip-risk"), Sin.WRONG)},
)
CLOCK_BOUND = Duration(
    name="clock-bound",
    default="500ms",
    low_us=10_000,
    high_us=60_000_000,
    help=later("strategies.causal-skew"),
    risks={ANY: Risk(later("strategies.causal-skew-risk"), Sin.UNANSWERED)},
)
KNOBS = declare(DEPENDENCY_WAIT, GET_TRANSACTIONS, REPLICATION, CLOCK_BOUND)
