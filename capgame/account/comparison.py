"""Says which of a run's harms are gone in a rerun.

Any change shifts the timing of messages, so a request may be spared by chance while its neighbour is harmed instead.
Harms are therefore compared in groups: one family, in one region, between two events of the night.

1. A harm recurs if the rerun has it for the same request, or else for another request of its group.
2. If a group only shrinks, the difference counts when chance is unlikely to explain it (McNemar's test).
"""

from __future__ import annotations

import math
from bisect import bisect_right
from collections import Counter, defaultdict
from collections.abc import Hashable, Iterable, Sequence, Set
from dataclasses import dataclass

from capgame.account.harms import Harm, HarmKey, decided_by, total_share
from capgame.checkers.anomaly import AnomalyKind

SIGNIFICANT_DEVIATIONS = 2.5
NEARLY_ALL = 0.8
# These fall on whoever comes first or last, so only the night's total can be compared.
NIGHTLY_FAMILIES = (AnomalyKind.OVERSOLD, AnomalyKind.OVERDRAFT, AnomalyKind.NO_SEAT, AnomalyKind.SPLIT_BRAIN)


@dataclass(frozen=True, slots=True)
class Rerun:
    """What a rerun came to. It is small, because it leaves a forked process."""

    harms: tuple[tuple[HarmKey, float], ...]  # each with its share of a limit
    broken_contracts: frozenset[str]
    events: int  # the session's count at its end

    @classmethod
    def of(cls, harms: Iterable[Harm], until_us: int, events: int) -> Rerun:
        # A request that is still on its way has not failed.
        decided = [harm for harm in harms if harm.anomaly or harm.decided_us <= until_us]
        broken = frozenset(name for harm in decided for name in harm.broken_contracts)
        return cls(tuple((harm.key, harm.share) for harm in decided), broken, events)


@dataclass(frozen=True, slots=True)
class Comparison:
    """A harm that was not decided by `until_us` is neither gone nor recurring."""

    until_us: int
    gone: Set[Harm]
    recurring: Set[Harm]
    gain: float  # the shares of the limits that the rerun saves, less those that it adds
    breaks_contract: bool  # that the run kept
    events: int


class HarmGroups:
    """A run's harms in groups. `boundaries` are the times at which a fault or a move began or ended."""

    def __init__(self, harms: Sequence[Harm], boundaries: Iterable[int]) -> None:
        self._harms = harms
        self._boundaries = sorted(boundaries)
        self._groups = self._by_group(harms)

    def split(self, harms: Iterable[Harm]) -> list[list[Harm]]:
        return list(self._by_group(harms).values())

    def compare(self, rerun: Rerun, until_us: int) -> Comparison:
        unmatched = Counter(key for key, _ in rerun.harms)
        spared = []
        for harm in self._harms:
            if unmatched[harm.key]:
                unmatched[harm.key] -= 1
            else:
                spared.append(harm)
        spared_by_group = self._by_group(spared)
        substitutes = Counter(map(self._group_of, unmatched.elements()))
        decided: set[Harm] = set()
        gone: set[Harm] = set()
        for name, group in self._groups.items():
            if decided_by(group) <= until_us:
                decided.update(group)
                gone.update(_beyond_chance(spared_by_group[name], substitutes[name], len(group)))
        gain = total_share(self._harms) - sum(share for _, share in rerun.harms)
        broken = {name for harm in self._harms for name in harm.broken_contracts}
        return Comparison(until_us, gone, decided - gone, gain, not rerun.broken_contracts <= broken, rerun.events)

    def _by_group(self, harms: Iterable[Harm]) -> defaultdict[Hashable, list[Harm]]:
        groups = defaultdict[Hashable, list[Harm]](list)
        for harm in harms:
            groups[self._group_of(harm.key)].append(harm)
        return groups

    def _group_of(self, key: HarmKey) -> Hashable:
        if key.family in NIGHTLY_FAMILIES:
            return key.product, key.family
        return key.product, key.family, key.region, key.is_read, bisect_right(self._boundaries, key.sent_us)


def _beyond_chance(spared: Sequence[Harm], substitutes: int, group_size: int) -> Sequence[Harm]:
    """Return the spared harms for which no other request was harmed, unless they are too few to mean anything."""
    gone = spared[substitutes:]
    if len(gone) >= NEARLY_ALL * group_size:
        return gone
    if len(gone) > SIGNIFICANT_DEVIATIONS * math.sqrt(len(spared) + substitutes):
        return gone
    return ()
