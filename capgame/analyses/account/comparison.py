"""Says which of a run's harms are gone in a rerun.

Any change shifts the timing of messages, so a request may be *spared* by chance while its neighbour, a *substitute*, is
harmed instead. Harms are therefore compared in *groups*: the reads or the updates of one family, in one region, between
two events of the night.

1. A harm *recurs* if the rerun has it for the same request, or for a substitute in its group. Otherwise it is *absent*.
   Where there are substitutes, the absent harms are taken from those whose error has become rarer.
   If at least 95% of a group is absent, all of it counts as absent.
2. A group's absent harms are *gone* in any of these cases:
   - They are at least 80% of the group.
   - They are lost updates, at least 20% of the group, and have no substitutes. These are often too few for any test.
   - Chance is unlikely to explain them (McNemar's test).
   - They are at least 20% of a group that began while the cause was in force, and all such groups of the same product
     and family pass that test together.

A substitute far in time from its group's harms counts only if it failed in the same way as one of them. Even then it
stands in only for a harm that chance moves about, which `Comparison.requiring_in_place` lets a caller rule out.

For example, in a lone group of 40 failed requests:

    spared   substitutes   recurring   absent   gone
      30          2           12         28      28
       5          2           37          3       0    (that may be chance)
"""

from __future__ import annotations

import math
from bisect import bisect_right
from collections import Counter, defaultdict
from collections.abc import Hashable, Iterable, Iterator, Mapping, Sequence, Set
from dataclasses import dataclass, replace

from capgame.analyses.account.harms import FAILED, LOST, WHOLE_NIGHT_FAMILIES, Harm, HarmKey, total_share
from capgame.i18n.reasons import reason_code
from capgame.values.units import SECOND_US

SIGNIFICANT_DEVIATIONS = 2.5
CHANCE_COUNT = 6  # the most harms whose absence from a rerun is never significant
NOTABLE_PART = 0.2  # of a group; less proves nothing even together with other groups
NEARLY_ALL = 0.8  # leaves room for the requests that a shift in timing harms in any rerun
AS_GOOD_AS_ALL = 0.95  # the rest of such a group is not worth a search of its own
NEARBY_US = 3 * SECOND_US  # a substitute this near to a group's harms may be one of them, shifted in time


@dataclass(frozen=True, slots=True)
class RerunHarms:
    """What a rerun came to. It is small, because it leaves a forked process."""

    harms: tuple[tuple[HarmKey, float], ...]  # each with its share of a limit
    broken_contracts: frozenset[str]
    events: int  # the session's count at its end
    errors: Mapping[HarmKey, str]
    is_won: bool = False  # it is a level's whole shift, and kept every limit and contract

    @classmethod
    def of(cls, harms: Iterable[Harm], until_us: int, events: int) -> RerunHarms:
        """Summarize the harms of a rerun that was played to `until_us`."""
        # A request that is still on its way has not failed.
        decided = [harm for harm in harms if harm.anomaly or harm.decided_us <= until_us]
        broken = frozenset(name for harm in decided for name in harm.broken_contracts)
        errors = {harm.key: harm.error for harm in decided if harm.error}
        return cls(tuple((harm.key, harm.share) for harm in decided), broken, events, errors)


@dataclass(frozen=True, slots=True)
class Comparison:
    """What became of the run's harms in one rerun.

    A harm is neither gone nor recurring if it was not decided by `until_us`, or if its absence may be chance.
    """

    until_us: int
    gone: Set[Harm]
    recurring: Set[Harm]
    spared_outright: Set[Harm]  # spared in a group that has no substitutes, even if too few to count as gone
    gain: float  # the net share of the limits that the rerun saves; meaningful only if it was played in full
    breaks_contract: bool  # that the run kept
    events: int
    repeated_errors: frozenset[str]  # those that the same request got in both runs
    failure_counts: Counter[str]  # of the whole rerun, by product
    spared: Set[Harm] = frozenset()  # the same request came to no such harm
    displaced: Set[Harm] = frozenset()  # in a group that the rerun harms only at quite other times
    is_won: bool = False  # the rerun

    def requiring_in_place(self, harms: Set[Harm]) -> Comparison:
        """Return the comparison in which these harms are gone if they were displaced."""
        gone = self.displaced & harms
        return replace(self, gone=self.gone | gone, recurring=self.recurring - gone)

    def repeats_most(self, harms: Sequence[Harm]) -> bool:
        """Return whether more than half of these harms recur."""
        return 2 * sum(harm in self.recurring for harm in harms) > len(harms)


@dataclass(frozen=True, slots=True)
class _Difference:
    """How one group differs in a rerun."""

    group: Sequence[Harm]
    spared: Sequence[Harm]
    substitutes: int  # requests that only the rerun harms
    absent: Sequence[Harm]
    is_displaced: bool = False  # all of it was spared, and no substitute is nearby

    @classmethod
    def of(cls, group: Sequence[Harm], spared: Sequence[Harm], substitutes: int, errors: Counter[str]) -> _Difference:
        """`errors` counts the rerun's harms in this group by their error."""
        count = max(0, len(spared) - substitutes)
        if count >= AS_GOOD_AS_ALL * len(group):
            return cls(group, spared, substitutes, group)
        if not substitutes:
            return cls(group, spared, substitutes, spared)
        return cls(group, spared, substitutes, _choose_absent(group, spared, count, errors))


class HarmGroups:
    """A run's harms in groups. `boundaries` are the times at which a fault or a move began or ended."""

    def __init__(self, harms: Sequence[Harm], boundaries: Iterable[int]) -> None:
        self._harms = harms
        self._boundaries = sorted(boundaries)

    def split(self, harms: Iterable[Harm]) -> list[list[Harm]]:
        return list(self._by_group(harms).values())

    def compare(self, rerun: RerunHarms, until_us: int, changed: range) -> Comparison:
        """Return which of the run's harms are gone in a rerun, and which recur.

        The rerun was played to `until_us`, and left out what was in force during `changed`.
        """
        decided = [harm for harm in self._harms if harm.decided_us <= until_us]
        differences = self._differences(rerun, decided, until_us)
        recurring = set(decided)
        spared_outright: set[Harm] = set()
        displaced: set[Harm] = set()
        for difference in differences:
            recurring.difference_update(difference.absent)
            if difference.is_displaced:
                displaced.update(difference.group)
            if not difference.substitutes:
                spared_outright.update(difference.spared)
        gone: set[Harm] = set()
        for difference in _beyond_chance(differences, changed):
            gone.update(difference.absent)
        already_broken = {name for harm in self._harms for name in harm.broken_contracts}
        return Comparison(
            until_us=until_us,
            gone=gone,
            recurring=recurring,
            spared_outright=spared_outright,
            gain=total_share(self._harms) - sum(share for _, share in rerun.harms),
            breaks_contract=not rerun.broken_contracts <= already_broken,
            events=rerun.events,
            repeated_errors=frozenset(harm.error for harm in decided if rerun.errors.get(harm.key) == harm.error),
            failure_counts=Counter(key.product for key, _ in rerun.harms if key.family == FAILED),
            spared={harm for difference in differences for harm in difference.spared},
            displaced=displaced,
            is_won=rerun.is_won,
        )

    def _differences(self, rerun: RerunHarms, decided: Sequence[Harm], until_us: int) -> list[_Difference]:
        """Pair the run's harms with the rerun's, and return what is left over in each group of `decided` harms."""
        unmatched = Counter(key for key, _ in rerun.harms)
        spared = []
        for harm in self._harms:  # the undecided ones too, or their partners would pass for substitutes
            if unmatched[harm.key]:
                unmatched[harm.key] -= 1
            elif harm.decided_us <= until_us:
                spared.append(harm)
        spared_by_group = self._by_group(spared)
        newly_harmed = defaultdict[Hashable, list[HarmKey]](list)
        for key in unmatched.elements():
            newly_harmed[self._group_of(key)].append(key)
        errors = defaultdict[Hashable, Counter[str]](Counter)
        for key, _ in rerun.harms:
            errors[self._group_of(key)][rerun.errors.get(key, "")] += 1
        differences = []
        for name, group in self._by_group(decided).items():
            substitutes = _substitutes(group, newly_harmed[name], rerun.errors)
            difference = _Difference.of(group, spared_by_group[name], len(substitutes), errors[name])
            if len(difference.spared) == len(group) and not any(_is_nearby(key, group) for key in substitutes):
                difference = replace(difference, is_displaced=True)
            differences.append(difference)
        return differences

    def _by_group(self, harms: Iterable[Harm]) -> defaultdict[Hashable, list[Harm]]:
        groups = defaultdict[Hashable, list[Harm]](list)
        for harm in harms:
            groups[self._group_of(harm.key)].append(harm)
        return groups

    def _group_of(self, key: HarmKey) -> Hashable:
        """Return a value that is equal for the harms of one group. A whole-night family has one group per product."""
        if key.family in WHOLE_NIGHT_FAMILIES:
            return key.product, key.family
        return key.product, key.family, key.region, key.is_read, bisect_right(self._boundaries, key.sent_us)


def _substitutes(group: Sequence[Harm], others: Sequence[HarmKey], errors: Mapping[HarmKey, str]) -> list[HarmKey]:
    """Return those of a rerun's `others` that can stand in for a group's harms, by their time or by their error."""
    codes = {reason_code(error) for error in {harm.error for harm in group}}
    return [key for key in others if _is_nearby(key, group) or reason_code(errors.get(key, "")) in codes]


def _is_nearby(key: HarmKey, group: Sequence[Harm]) -> bool:
    """Return whether a request was sent at about the time of a group's harms, which are in the order of sending."""
    if key.family in WHOLE_NIGHT_FAMILIES:
        return True
    return group[0].key.sent_us - NEARBY_US <= key.sent_us <= group[-1].key.sent_us + NEARBY_US


def _choose_absent(group: Sequence[Harm], spared: Sequence[Harm], count: int, errors: Counter[str]) -> list[Harm]:
    """Return `count` harms whose errors are rarer in the rerun, which has `errors`. The spared ones go first.

    Customers who take turns between nodes meet the same broken node with other requests in each run.
    """
    surplus = Counter(harm.error for harm in group) - errors
    was_spared = set(spared)
    absent = []
    for harm in sorted(group, key=lambda harm: (harm not in was_spared, -harm.key.sent_us)):
        if surplus[harm.error] > 0:
            surplus[harm.error] -= 1
            absent.append(harm)
    return absent[:count]


def _beyond_chance(differences: Sequence[_Difference], changed: range) -> Iterator[_Difference]:
    """Yield the differences that are too large for chance: alone, or with the rest of their family during `changed`.

    One that passes both tests is yielded twice.
    """
    meanwhile = defaultdict[tuple[str, str], list[_Difference]](list)
    for difference in differences:
        if _is_clear(difference) or _is_significant([difference]):
            yield difference
        key = difference.group[0].key
        if key.sent_us in changed:
            meanwhile[key.product, key.family].append(difference)
    for family in meanwhile.values():
        if _is_significant(family):
            yield from (part for part in family if len(part.absent) >= NOTABLE_PART * len(part.group))


def _is_clear(difference: _Difference) -> bool:
    """Return whether so much of a group is absent that it needs no statistical test."""
    are_updates_saved = difference.group[0].key.family == LOST and not difference.substitutes
    least_part = NOTABLE_PART if are_updates_saved else NEARLY_ALL
    return len(difference.absent) >= least_part * len(difference.group)


def _is_significant(differences: Sequence[_Difference]) -> bool:
    """Return whether the spared requests outnumber their substitutes by more than chance would (McNemar's test)."""
    spared = sum(len(difference.spared) for difference in differences)
    substitutes = sum(difference.substitutes for difference in differences)
    return spared - substitutes > SIGNIFICANT_DEVIATIONS * math.sqrt(spared + substitutes)
