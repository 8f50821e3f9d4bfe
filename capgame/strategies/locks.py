"""The lock service on top of a replicated log: its knobs, and the lease terms that the leader adds to an acquire.

After Burrows 2006 (The Chubby Lock Service). The log orders the acquires. Their times come from the leader's monotonic
clock, so a wrong wall clock cannot end a lease.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from capgame.i18n import tr_lazy
from capgame.sim.node import Node
from capgame.sim.requests import Write
from capgame.strategies.knob import ANY_VALUE, Duration, FailureMode, Knob, Risk, Switch
from capgame.values.sequential import ACQUIRE, LeaseTerms, Lock

TTL = Duration(
    name="ttl",
    needs="locks",
    default="5s",
    low_us=100_000,
    high_us=60_000_000,
    help=tr_lazy("strategies.ttl"),
    risks={ANY_VALUE: Risk(tr_lazy("strategies.ttl-risk"), FailureMode.UNANSWERED)},
)
LOCK_DELAY = Duration(
    name="lock-delay",
    needs="locks",
    default="0s",
    low_us=0,
    high_us=60_000_000,
    help=tr_lazy("strategies.lock-delay"),
    risks={ANY_VALUE: Risk(tr_lazy("strategies.lock-delay-risk"), FailureMode.UNANSWERED)},
)
LEASE_KNOBS = (TTL, LOCK_DELAY)
TOKENS = Switch(
    name="tokens",
    needs="locks",
    default="off",
    help=tr_lazy("strategies.tokens"),
    risks={
        "off": Risk(tr_lazy("strategies.tokens-off"), FailureMode.WRONG),
        "on": Risk(tr_lazy("strategies.tokens-on")),
    },
)
FENCING = replace(TOKENS, name="fencing")
LOCK_KNOBS = (*LEASE_KNOBS, FENCING)


def longest_hold_us(declared: Mapping[str, Knob], knobs: Mapping[str, Any]) -> int:
    """Return how long a silent holder can keep a lock from others: the lease plus the lock-delay, where known."""
    total_us = 0
    for knob in LEASE_KNOBS:
        if isinstance(declared.get(knob.name), Duration):  # a user's knob of this name may be of any kind
            total_us += knobs.get(knob.name, 0)
    return total_us


def token_knob_name(knobs: Mapping[str, Any]) -> str:
    """Return the name of the knob that enables token checks. It is `tokens` where `fencing` is about primaries."""
    return TOKENS.name if TOKENS.name in knobs else FENCING.name


def checks_tokens(knobs: Mapping[str, Any]) -> bool:
    """Return whether the resource rejects stale fencing tokens."""
    return bool(knobs.get(token_knob_name(knobs)))


def with_lease_terms(node: Node, write: Write) -> Write:
    """Return the write as it should be logged: an acquire gets the leader's `LeaseTerms`, others are unchanged."""
    if write.f != ACQUIRE or not isinstance(node.sequential, Lock):
        return write
    lease = TTL.of(node.cluster.knobs), LOCK_DELAY.of(node.cluster.knobs)
    return write._replace(value=LeaseTerms(write.value, node.now, *lease, *node.latest_leader_term))
