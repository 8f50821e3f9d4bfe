"""Says which of a run's harms are gone in a rerun.

Any change shifts the timing of messages, so a request may be spared by chance while its neighbour is harmed instead.
Harms are therefore compared in groups: one family, in one region, between two events of the night.

1. A harm recurs if the rerun has it for the same request, or else for another request of its group.
2. If a group only shrinks, the difference counts when chance is unlikely to explain it (McNemar's test), either
   in that group or in all those of its family while the cause was in force.
"""

from __future__ import annotations

import math
from bisect import bisect_right
from collections import Counter, defaultdict
from collections.abc import Hashable, Iterable, Iterator, Mapping, Sequence, Set
from dataclasses import dataclass

from capgame.account.harms import NIGHTLY_FAMILIES, Harm, HarmKey, total_share

SIGNIFICANT_DEVIATIONS = 2.5
CHANCE_COUNT = 6  # the most harms whose absence from a rerun is never significant
NOTABLE_PART = 0.2
NEARLY_ALL = 0.8
AS_GOOD_AS_ALL = 0.95  # the rest of such a group is not worth a search of its own


@dataclass(frozen=True, slots=True)
class Rerun:
    """What a rerun came to. It is small, because it leaves a forked process."""

    harms: tuple[tuple[HarmKey, float], ...]  # each with its share of a limit
    broken_contracts: frozenset[str]
    events: int  # the session's count at its end
    errors: Mapping[HarmKey, str]

    @classmethod
    def of(cls, harms: Iterable[Harm], until_us: int, events: int) -> Rerun:
        # A request that is still on its way has not failed.
        decided = [harm for harm in harms if harm.anomaly or harm.decided_us <= until_us]
        broken = frozenset(name for harm in decided for name in harm.broken_contracts)
        errors = {harm.key: harm.error for harm in decided if harm.error}
        return cls(tuple((harm.key, harm.share) for harm in decided), broken, events, errors)


@dataclass(frozen=True, slots=True)
class Comparison:
    """A harm is neither gone nor recurring if it was not decided by `until_us`, or if its absence may be chance."""

    until_us: int
    gone: Set[Harm]
    recurring: Set[Harm]
    spared: Set[Harm]  # those whose place no other request took, even if they are too few to count as gone
    gain: float  # the shares of the limits that the rerun saves, less those that it adds
    breaks_contract: bool  # that the run kept
    events: int
    repeated_errors: frozenset[str]  # those that the same request got in both runs

    def repeats_most(self, harms: Sequence[Harm]) -> bool:
        return 2 * sum(harm in self.recurring for harm in harms) > len(harms)


@dataclass(frozen=True, slots=True)
class _Difference:
    """How one group differs in a rerun."""

    group: Sequence[Harm]
    spared: Sequence[Harm]
    substitutes: int  # requests that only the rerun harms

    @property
    def gone(self) -> Sequence[Harm]:
        gone = self.spared[self.substitutes :]
        return self.group if len(gone) >= AS_GOOD_AS_ALL * len(self.group) else gone


class HarmGroups:
    """A run's harms in groups. `boundaries` are the times at which a fault or a move began or ended."""

    def __init__(self, harms: Sequence[Harm], boundaries: Iterable[int]) -> None:
        self._harms = harms
        self._boundaries = sorted(boundaries)

    def split(self, harms: Iterable[Harm]) -> list[list[Harm]]:
        return list(self._by_group(harms).values())

    def compare(self, rerun: Rerun, until_us: int, changed: range) -> Comparison:
        """Compare with a rerun that left out what was in force during `changed`."""
        unmatched = Counter(key for key, _ in rerun.harms)
        spared = []
        for harm in self._harms:
            if unmatched[harm.key]:
                unmatched[harm.key] -= 1
            else:
                spared.append(harm)
        decided = [harm for harm in self._harms if harm.decided_us <= until_us]
        spared_by_group = self._by_group(harm for harm in spared if harm.decided_us <= until_us)
        substitutes = Counter(map(self._group_of, unmatched.elements()))
        differences = [
            _Difference(group, spared_by_group[name], substitutes[name])
            for name, group in self._by_group(decided).items()
        ]
        gone = {harm for difference in _beyond_chance(differences, changed) for harm in difference.gone}
        absent = {harm for difference in differences for harm in difference.gone}
        gain = total_share(self._harms) - sum(share for _, share in rerun.harms)
        broken = {name for harm in self._harms for name in harm.broken_contracts}
        return Comparison(
            until_us=until_us,
            gone=gone,
            recurring=set(decided) - absent,
            spared={harm for difference in differences if not difference.substitutes for harm in difference.spared},
            gain=gain,
            breaks_contract=not rerun.broken_contracts <= broken,
            events=rerun.events,
            repeated_errors=frozenset(harm.error for harm in decided if rerun.errors.get(harm.key) == harm.error),
        )

    def _by_group(self, harms: Iterable[Harm]) -> defaultdict[Hashable, list[Harm]]:
        groups = defaultdict[Hashable, list[Harm]](list)
        for harm in harms:
            groups[self._group_of(harm.key)].append(harm)
        return groups

    def _group_of(self, key: HarmKey) -> Hashable:
        if key.family in NIGHTLY_FAMILIES:
            return key.product, key.family
        return key.product, key.family, key.region, key.is_read, bisect_right(self._boundaries, key.sent_us)


def _beyond_chance(differences: Sequence[_Difference], changed: range) -> Iterator[_Difference]:
    """Yield the differences that count, some of them twice."""
    meanwhile = defaultdict[tuple[str, str], list[_Difference]](list)
    for difference in differences:
        if len(difference.gone) >= NEARLY_ALL * len(difference.group) or _is_significant([difference]):
            yield difference
        key = difference.group[0].key
        if key.sent_us in changed:
            meanwhile[key.product, key.family].append(difference)
    for family in meanwhile.values():
        if _is_significant(family):
            yield from (part for part in family if len(part.gone) >= NOTABLE_PART * len(part.group))


def _is_significant(differences: Sequence[_Difference]) -> bool:
    spared = sum(len(difference.spared) for difference in differences)
    substitutes = sum(difference.substitutes for difference in differences)
    return spared - substitutes > SIGNIFICANT_DEVIATIONS * math.sqrt(spared + substitutes)
