"""The knobs of the quorum store and their risks."""

from __future__ import annotations

from capgame.i18n import tr_lazy
from capgame.strategies.knob import (
    ANY_VALUE,
    OFF,
    Choice,
    Count,
    Duration,
    FailureMode,
    Interval,
    Risk,
    Switch,
    declare_knobs,
)
from capgame.strategies.quorum.conflict import LWW, SIBLINGS
from capgame.values.units import MINUTE_US, SECOND_US

N = Count(
    name="n",
    default="3",
    low=1,
    high=9,
    counts="nodes",
    live=False,
    help=tr_lazy("strategies.quorum-n"),
    risks={ANY_VALUE: Risk(tr_lazy("strategies.quorum-n-risk"))},
)
R = Count(
    name="r",
    default="2",
    low=1,
    high=9,
    counts="nodes",
    at_most=N.name,
    help=tr_lazy("strategies.quorum-r"),
    risks={
        "1": Risk(tr_lazy("strategies.quorum-r-one"), FailureMode.WRONG),
        ANY_VALUE: Risk(tr_lazy("strategies.quorum-overlap"), FailureMode.UNANSWERED),
    },
)
W = Count(
    name="w",
    default="2",
    low=1,
    high=9,
    counts="nodes",
    at_most=N.name,
    help=tr_lazy("strategies.quorum-w"),
    risks={
        "1": Risk(tr_lazy("strategies.quorum-w-one"), FailureMode.WRONG),
        ANY_VALUE: Risk(tr_lazy("strategies.quorum-overlap"), FailureMode.UNANSWERED),
    },
)
SLOPPY = Switch(
    name="sloppy",
    default="on",
    help=tr_lazy("strategies.quorum-sloppy"),
    risks={
        "on": Risk(tr_lazy("strategies.quorum-sloppy-on"), FailureMode.WRONG),
        "off": Risk(tr_lazy("strategies.quorum-sloppy-off"), FailureMode.UNANSWERED),
    },
)
HANDOFF_EVERY = Duration(
    name="handoff-every",
    default="10s",
    low_us=SECOND_US,
    high_us=10 * MINUTE_US,
    help=tr_lazy("strategies.quorum-handoff"),
    risks={ANY_VALUE: Risk(tr_lazy("strategies.quorum-handoff-risk"), FailureMode.WRONG)},
)
READ_REPAIR = Switch(
    name="read-repair",
    default="on",
    help=tr_lazy("strategies.quorum-read-repair"),
    risks={
        "on": Risk(tr_lazy("strategies.quorum-read-repair-on")),
        "off": Risk(tr_lazy("strategies.quorum-read-repair-off"), FailureMode.WRONG),
    },
)
ANTI_ENTROPY_EVERY = Interval(
    name="anti-entropy-every",
    default="10s",
    low_us=SECOND_US,
    high_us=10 * MINUTE_US,
    help=tr_lazy("strategies.quorum-anti-entropy"),
    risks={
        "off": Risk(tr_lazy("strategies.quorum-anti-entropy-off"), FailureMode.WRONG),
        ANY_VALUE: Risk(tr_lazy("strategies.quorum-anti-entropy-on"), FailureMode.WRONG),
    },
    leaves={OFF: tr_lazy("strategies.quorum-leaves")},
)
CONFLICT = Choice(
    name="conflict",
    default=LWW,
    words=(LWW, SIBLINGS),
    help=tr_lazy("strategies.quorum-conflicts"),
    risks={
        LWW: Risk(tr_lazy("strategies.quorum-lww"), FailureMode.WRONG),
        SIBLINGS: Risk(tr_lazy("strategies.quorum-siblings"), FailureMode.WRONG),
    },
)
TIMEOUT = Duration(
    name="timeout",
    default="900ms",
    low_us=10_000,
    high_us=10_000_000,
    help=tr_lazy("strategies.quorum-timeout"),
    risks={ANY_VALUE: Risk(tr_lazy("strategies.timeout-risk"), FailureMode.UNANSWERED)},
)
GRACE = Duration(
    name="grace",
    default="10m",
    low_us=SECOND_US,
    high_us=60 * MINUTE_US,
    help=tr_lazy("strategies.quorum-grace"),
    risks={ANY_VALUE: Risk(tr_lazy("strategies.quorum-grace-risk"), FailureMode.WRONG)},
)
KNOBS = declare_knobs(N, R, W, SLOPPY, HANDOFF_EVERY, READ_REPAIR, ANTI_ENTROPY_EVERY, CONFLICT, TIMEOUT, GRACE)
