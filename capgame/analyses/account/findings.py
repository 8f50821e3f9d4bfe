"""A finding, and the measures that the steps of `attribution` apply to its harms."""

from __future__ import annotations

from collections.abc import Container, Sequence
from dataclasses import dataclass

from capgame.analyses.account.causes import Causes
from capgame.analyses.account.harms import AFTER_SETTLING, LOST, Harm, decided_by, total_share
from capgame.analyses.account.items import Basis
from capgame.values.units import SECOND_US

SMALL_PART = 0.03  # of a meter's harms; less is not worth a search
POOLED_PART = 0.05  # less is not worth an item
# If only some of a finding's harms needed a further cause, they become a separate finding if they reach all three
# minimums, or include a whole outage. Fewer prove little: any change of timing can make an election a second longer.
SPLIT_MIN_PART = 0.2
SPLIT_MIN_COUNT = 8
SPLIT_MIN_SECONDS = 4

Harms = Sequence[Harm]


@dataclass(frozen=True, slots=True)
class Finding:
    """Some harms, and what the reruns showed about their causes. `Item` explains the fields that it shares."""

    harms: Harms
    basis: Basis
    alternatives: tuple[Causes, ...] = ()
    is_exhaustive: bool = True
    needs_more: bool = False
    calm_errors: frozenset[str] = frozenset()  # those that recur without any fault or move


def among(harms: Harms, wanted: Container[Harm]) -> list[Harm]:
    return [harm for harm in harms if harm in wanted]


def unexplained(harms: Harms, findings: Sequence[Finding]) -> list[Harm]:
    explained = {harm for finding in findings for harm in finding.harms}
    return [harm for harm in harms if harm not in explained]


def earlier_suspects(suspects: Causes, harms: Harms) -> Causes:
    """Return the suspects that began before the harms were decided. A write may be lost long after it was sent."""
    decided_us = decided_by(harms)
    return tuple(suspect for suspect in suspects if suspect.at_us <= decided_us)


def calm_until_us(suspects: Causes) -> int:
    """Return when the night's first fault or move came."""
    return min((suspect.at_us for suspect in suspects), default=AFTER_SETTLING)


def weight(harms: Harms) -> float:
    """Return the harms' share of the limits. A broken contract counts like a whole limit."""
    return total_share(harms) + any(harm.broken_contracts for harm in harms)


def is_at_least(fraction: float, part: Harms, harms: Harms) -> bool:
    """Return whether `part` weighs at least `fraction` of `harms` on some meter of some product."""
    # Another meter may be so far over its limit that it would dwarf anything on this one.
    for product_meter in dict.fromkeys(harm.product_meter for harm in part):
        own = [harm for harm in part if harm.product_meter == product_meter]
        on_meter = [harm for harm in harms if harm.product_meter == product_meter]
        if weight(own) >= fraction * weight(on_meter):
            return True
    return False


def is_worth_splitting(part: Harms, whole: Harms) -> bool:
    """Return whether a part of some harms is large and lasting enough for a finding of its own.

    Lost updates need only be a large part: a failover loses a few at most, and all within a moment.
    """
    if all(harm.key.family == LOST for harm in whole):
        return len(part) >= SPLIT_MIN_PART * len(whole)
    return len(part) >= max(SPLIT_MIN_COUNT, SPLIT_MIN_PART * len(whole)) and is_lasting(part)


def is_lasting(harms: Harms) -> bool:
    """Return whether the requests were sent in at least `SPLIT_MIN_SECONDS` different seconds."""
    seconds = {harm.key.sent_us // SECOND_US for harm in harms}
    return len(seconds) >= SPLIT_MIN_SECONDS
