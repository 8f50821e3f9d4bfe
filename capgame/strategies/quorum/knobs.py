"""The dials of a quorum system, and what each of their values risks."""

from __future__ import annotations

from capgame.strategies.knob import ANY, OFF, Choice, Count, Duration, Interval, Risk, Sin, Switch, declare
from capgame.values.sequential import Cart, Sequential, State, Tickets
from capgame.values.units import MINUTE_US, SECOND_US
from capgame.values.version import Cell
from capgame.words import later, say

# ── What siblings come to: the answer to whoever asks, and what an operator may make of them.
#
# Dynamo, section 4.4: the store keeps what it cannot order, and the application reconciles. A set of things (a cart,
# the tickets of an event) is the union of its siblings: no add is ever lost, and what one side removed and the other
# still had is there again. Of two registers nobody can make one: the sibling with the greatest dot stands for all, the
# same one everywhere, and no clock is asked.

LWW = "lww"
SIBLINGS = "siblings"
MERGE = "merge"
REPLAY = "replay"

SETS = (Cart, Tickets)


def state_of(cell: Cell, thing: Sequential) -> State:
    """What a customer is shown, and what an update starts from."""
    if not cell.versions:
        return thing.initial
    return union(cell) if is_set(thing) and len(cell.versions) > 1 else cell.versions[0].value


def is_set(thing: Sequential) -> bool:
    """Whether siblings of it have a union."""
    return isinstance(thing, SETS)


def union(cell: Cell) -> State:
    return tuple(sorted({element for version in cell.versions for element in version.value}))


def why_not(way: str, thing: Sequential, rule: str) -> str:
    """Why siblings cannot be settled this way; nothing, if they can."""
    if way == REPLAY:
        ways = say("strategies.quorum-lww-or-merge") if is_set(thing) and rule != LWW else "lww"
        return say("strategies.quorum-no-replay", ways=ways)
    if way == MERGE and not is_set(thing):
        return say("strategies.quorum-no-union", name=type(thing).__name__.lower())
    if way == MERGE and rule == LWW:
        return say("strategies.quorum-nothing-to-merge")
    return ""


# ── knobs

N = Count(
    name="n",
    default="3",
    low=1,
    high=9,
    counts="nodes",
    live=False,
    help=later("strategies.quorum-n"),
    risks={ANY: Risk(later("strategies.quorum-n-risk"))},
)
R = Count(
    name="r",
    default="2",
    low=1,
    high=9,
    counts="nodes",
    help=later("strategies.quorum-r"),
    risks={
        "1": Risk(later("strategies.quorum-r-one"), Sin.WRONG),
        ANY: Risk(later("strategies.quorum-overlap"), Sin.UNANSWERED),
    },
)
W = Count(
    name="w",
    default="2",
    low=1,
    high=9,
    counts="nodes",
    help=later("strategies.quorum-w"),
    risks={
        "1": Risk(later("strategies.quorum-w-one"), Sin.WRONG),
        ANY: Risk(later("strategies.quorum-overlap"), Sin.UNANSWERED),
    },
)
SLOPPY = Switch(
    name="sloppy",
    default="on",
    help=later("strategies.quorum-sloppy"),
    risks={
        "on": Risk(later("strategies.quorum-sloppy-on"), Sin.WRONG),
        "off": Risk(later("strategies.quorum-sloppy-off"), Sin.UNANSWERED),
    },
)
HANDOFF_EVERY = Duration(
    name="handoff-every",
    default="10s",
    low_us=SECOND_US,
    high_us=10 * MINUTE_US,
    help=later("strategies.quorum-handoff"),
    risks={ANY: Risk(later("strategies.quorum-handoff-risk"), Sin.WRONG)},
)
READ_REPAIR = Switch(
    name="read-repair",
    default="on",
    help=later("strategies.quorum-read-repair"),
    risks={
        "on": Risk(later("strategies.quorum-read-repair-on")),
        "off": Risk(later("strategies.quorum-read-repair-off"), Sin.WRONG),
    },
)
ANTI_ENTROPY_EVERY = Interval(
    name="anti-entropy-every",
    default="10s",
    low_us=SECOND_US,
    high_us=10 * MINUTE_US,
    help=later("strategies.quorum-anti-entropy"),
    risks={
        "off": Risk(later("strategies.quorum-anti-entropy-off"), Sin.WRONG),
        ANY: Risk(later("strategies.quorum-anti-entropy-on"), Sin.WRONG),
    },
    leaves={OFF: later("strategies.quorum-leaves")},
)
CONFLICT = Choice(
    name="conflict",
    default=LWW,
    words=(LWW, SIBLINGS),
    help=later("strategies.quorum-conflicts"),
    risks={
        LWW: Risk(later("strategies.quorum-lww"), Sin.WRONG),
        SIBLINGS: Risk(later("strategies.quorum-siblings"), Sin.WRONG),
    },
)
TIMEOUT = Duration(
    name="timeout",
    default="900ms",
    low_us=10_000,
    high_us=10_000_000,
    help=later("strategies.quorum-timeout"),
    risks={ANY: Risk(later("strategies.timeout-risk"), Sin.UNANSWERED)},
)
GRACE = Duration(
    name="grace",
    default="10m",
    low_us=SECOND_US,
    high_us=60 * MINUTE_US,
    help=later("strategies.quorum-grace"),
    risks={ANY: Risk(later("strategies.quorum-grace-risk"), Sin.WRONG)},
)
KNOBS = declare(N, R, W, SLOPPY, HANDOFF_EVERY, READ_REPAIR, ANTI_ENTROPY_EVERY, CONFLICT, TIMEOUT, GRACE)
