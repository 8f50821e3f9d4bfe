"""Finds the causes of a run's harms by playing its night again. It knows nothing of protocols.

1. Each fault and each move is left out in turn. The harms that are then gone *needed* it.
2. Where harm followed a heal, the clean-up that the player left out is tried. It is the cause of what it saves, if
   it costs next to nothing.
3. What needed nothing, and recurs without any fault or move, is the strategy's.
4. The rest has several causes that are each *enough*.
5. A cause from step 1 may also have needed one of several other faults, none of which is missed alone.

If the budget doesn't cover everything, it goes to the prime suspects, and then to the largest harms and the suspects
nearest to them in time.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from statistics import median_high

from capgame.account.budget import RerunBudget
from capgame.account.causes import Cause, Causes, FaultCause, MoveCause, Omission, in_time_order
from capgame.account.comparison import CHANCE_COUNT, NEARLY_ALL, Comparison
from capgame.account.harms import AFTER_SETTLING, NIGHTLY_FAMILIES, Harm, decided_by, total_share
from capgame.account.items import Basis
from capgame.account.sufficiency import SufficiencySearch
from capgame.checkers.anomaly import AnomalyKind
from capgame.values.units import SECOND_US

SINGLES_PART = 0.7  # of the budget, for step 1
NEAR_US = 3 * SECOND_US
SMALL_PART = 0.03  # of a meter's harms; less is not worth steps 2 and 4
POOLED_PART = 0.05  # less is not worth an item
LARGE_PART = 0.2  # less is not worth step 5
# A part of a finding that needs one more cause becomes its own if it is this large, or if it has a whole outage.
# An election that takes a second longer is chance.
SPLIT_MIN_PART = 0.2
SPLIT_MIN_COUNT = 8
SPLIT_MIN_SECONDS = 4
OUTAGE_GAP_US = 2 * SECOND_US

Harms = Sequence[Harm]


@dataclass(frozen=True, slots=True)
class Finding:
    harms: Harms
    basis: Basis
    alternatives: tuple[Causes, ...] = ()
    is_exhaustive: bool = True  # False if other sets of causes may be enough too
    calm_errors: frozenset[str] = frozenset()  # those that recur without any fault or move


def attribute(
    groups: Sequence[Harms], suspects: Causes, omissions: Sequence[Omission], budget: RerunBudget, prime: Causes = ()
) -> list[Finding]:
    """Return findings that have each harm of these groups once. The `prime` suspects are tried first."""
    singles = _leave_each_out(_questions(groups, suspects, prime, budget), budget)
    harms = [harm for group in groups for harm in group]
    findings = list(_find_omissions(harms, omissions, singles, budget))
    by_family = defaultdict[tuple[str, str], list[Harm]](list)
    for harm in _unexplained(harms, findings):
        by_family[harm.key.product, harm.key.family].append(harm)
    for family in by_family.values():
        findings += _find_needed(family, _plausible(singles, family[0]))
    if rest := _unexplained(harms, findings):
        findings.append(_find_inherent(rest, suspects, budget))
    for near, part in _by_near_suspects(groups, set(_unexplained(harms, findings)), suspects):
        if small_effects := _find_small_effects(part, singles):
            findings += small_effects
        elif _is_at_least(SMALL_PART, part, harms):
            findings.append(_find_enough(part, _circles(part, near, suspects, singles), budget))
    findings.append(Finding(_unexplained(harms, findings), Basis.UNKNOWN))
    completed = []
    for finding in findings:
        if finding.basis is Basis.NEEDED and _is_at_least(LARGE_PART, finding.harms, harms):
            completed += _add_redundant_faults(finding, singles, budget)
        else:
            completed.append(finding)
    return [finding for finding in completed if finding.harms]


def _leave_each_out(questions: Iterable[tuple[Cause, int]], budget: RerunBudget) -> dict[Cause, Comparison]:
    """Play one rerun for each suspect, as far as the groups that are worth testing against it."""
    horizons: dict[Cause, int] = {}
    left = SINGLES_PART * budget.left
    for suspect, until_us in questions:
        paid = budget.estimate((suspect,), horizons[suspect]) if suspect in horizons else 0
        extra = budget.estimate((suspect,), until_us) - paid
        if until_us > horizons.get(suspect, 0) and extra <= left:
            horizons[suspect] = until_us
            left -= extra
    singles = {}
    for suspect, until_us in horizons.items():
        if comparison := budget.without((suspect,), until_us):
            singles[suspect] = comparison
    return singles


def _questions(
    groups: Sequence[Harms], suspects: Causes, prime: Causes, budget: RerunBudget
) -> Iterator[tuple[Cause, int]]:
    """Yield suspects, each with how far to play without it, the most promising first.

    First come the harms during each suspect: the prime ones, and then by their weight for the price. Then each group,
    the largest first, is tested against all that went before it.
    """
    promise = {}
    for suspect in suspects:
        during = [group for group in groups if _earlier((suspect,), group) and suspect.until_us >= group[0].key.sent_us]
        if during:
            until_us = max(map(decided_by, during))
            promise[suspect, until_us] = sum(map(_weight, during)) / budget.estimate((suspect,), until_us)
    yield from sorted(promise, key=lambda question: (question[0] not in prime, -promise[question]))
    for group in sorted(groups, key=_weight, reverse=True):
        for suspect in reversed(_earlier(suspects, group)):
            yield suspect, decided_by(group)


def _find_omissions(
    harms: Harms, omissions: Sequence[Omission], singles: Mapping[Cause, Comparison], budget: RerunBudget
) -> Iterator[Finding]:
    for omission in omissions:
        candidates = _harms_after(omission, harms, singles)
        if not _is_at_least(SMALL_PART, candidates, harms):
            continue
        comparison = budget.without((omission,), AFTER_SETTLING)
        if comparison is None or comparison.breaks_contract:
            continue
        finding = Finding(_among(candidates, comparison.gone), Basis.NEEDED, ((omission,),))
        if comparison.gain >= NEARLY_ALL * total_share(finding.harms):
            yield finding
            harms = _unexplained(harms, [finding])


def _harms_after(omission: Omission, harms: Harms, singles: Mapping[Cause, Comparison]) -> Harms:
    """Return the harms that a clean-up might have avoided."""
    if omission.undoes is None:
        return [harm for harm in harms if harm.anomaly and harm.decided_us > omission.at_us]
    if omission.undoes not in singles:
        return []
    caused = _among(harms, singles[omission.undoes].gone)
    return [harm for harm in caused if omission.at_us <= harm.key.sent_us < omission.until_us]


def _plausible(singles: Mapping[Cause, Comparison], harm: Harm) -> Mapping[Cause, Comparison]:
    """A refund is the price of its own move, and not of those that let it through, such as a thaw."""
    if harm.kind is not AnomalyKind.REFUND:
        return singles
    refunds = [cause for cause in singles if isinstance(cause, MoveCause) and cause.move.row.compensates]
    return {cause: singles[cause] for cause in refunds}


def _find_needed(harms: Harms, singles: Mapping[Cause, Comparison]) -> Iterator[Finding]:
    """Take the harms of the suspect that explains most, then of the next, until none explains any."""
    while part := max((_among(harms, single.gone) for single in singles.values()), key=len, default=[]):
        findings = list(_split_by_causes(part, singles))
        yield from findings
        harms = _unexplained(harms, findings)


def _split_by_causes(harms: Harms, singles: Mapping[Cause, Comparison]) -> Iterator[Finding]:
    needed = []
    for suspect, single in singles.items():
        gone = _among(harms, single.gone)
        is_needed = len(gone) >= NEARLY_ALL * len(harms)
        if is_needed and all(suspect.at_us <= harm.decided_us for harm in harms if harm not in single.gone):
            needed.append(suspect)
        elif is_needed or _is_worth_splitting(gone, harms) or _adds_outage(suspect, single.gone, harms):
            yield from _split_by_causes(gone, singles)
            yield from _split_by_causes([harm for harm in harms if harm not in single.gone], singles)
            return
    yield Finding(harms, Basis.NEEDED, (in_time_order(needed),))


def _is_worth_splitting(part: Harms, whole: Harms) -> bool:
    return len(part) >= max(SPLIT_MIN_COUNT, SPLIT_MIN_PART * len(whole)) and _is_lasting(part)


def _adds_outage(suspect: Cause, gone: Container[Harm], harms: Harms) -> bool:
    """Return whether one of the outages among these harms is wholly gone without a suspect.

    A brief one counts only if it began with the suspect. Later, it may be an election that chance brought about.
    """
    if harms[0].key.family in NIGHTLY_FAMILIES:
        return False
    for outage in _outages(harms):
        if len(outage) <= CHANCE_COUNT or len(outage) < POOLED_PART * len(harms):
            continue
        is_prompt = outage[0].key.sent_us <= suspect.at_us + NEAR_US
        if all(harm in gone for harm in outage) and (is_prompt or _is_lasting(outage)):
            return True
    return False


def _outages(harms: Harms) -> list[list[Harm]]:
    """Split harms by region, and wherever a region had none for longer than `OUTAGE_GAP_US`."""
    outages = []
    latest: dict[str, list[Harm]] = {}
    for harm in sorted(harms, key=lambda harm: harm.key.sent_us):
        region = harm.key.region
        if region not in latest or harm.key.sent_us - latest[region][-1].key.sent_us > OUTAGE_GAP_US:
            latest[region] = []
            outages.append(latest[region])
        latest[region].append(harm)
    return outages


def _is_lasting(harms: Harms) -> bool:
    seconds = {harm.key.sent_us // SECOND_US for harm in harms}
    return len(seconds) >= SPLIT_MIN_SECONDS


def _find_inherent(harms: Harms, suspects: Causes, budget: RerunBudget) -> Finding:
    """Return the harms that come before every suspect, or that recur without them all."""
    earlier = _earlier(suspects, harms)
    if not earlier:
        return Finding(harms, Basis.STRATEGY)
    first_us = min(suspect.at_us for suspect in earlier)
    calm = budget.without(earlier, decided_by(harms))
    if calm is None:
        return Finding([harm for harm in harms if harm.decided_us < first_us], Basis.STRATEGY)
    recurring = _recurring_by_kind(harms, calm)
    inherent = [harm for harm in harms if harm.decided_us < first_us or harm in recurring]
    return Finding(inherent, Basis.STRATEGY, calm_errors=calm.repeated_errors)


def _recurring_by_kind(harms: Harms, comparison: Comparison) -> set[Harm]:
    """Return the harms that recur. Where most of a kind do, that includes those which chance may have spared."""
    by_kind = defaultdict[tuple[str, AnomalyKind | None], list[Harm]](list)
    for harm in harms:
        if harm not in comparison.gone:
            by_kind[harm.key.product, harm.kind].append(harm)
    recurring = set(comparison.recurring)
    for alike in by_kind.values():
        if comparison.repeats_most(alike):
            recurring.update(alike)
    return recurring


def _by_near_suspects(groups: Sequence[Harms], wanted: Container[Harm], suspects: Causes) -> list[tuple[Causes, Harms]]:
    """Join the groups of a family that are near the same suspects. Return them with those, the largest first."""
    parts = defaultdict[tuple[str, Causes], list[Harm]](list)
    for group in groups:
        if harms := _among(group, wanted):
            near = tuple(suspect for suspect in _earlier(suspects, harms) if _is_near(suspect, harms))
            parts[harms[0].key.family, near] += harms
    ranked = sorted(parts.items(), key=lambda entry: -_weight(entry[1]))
    return [(near, harms) for (_, near), harms in ranked]


def _circles(harms: Harms, near: Causes, suspects: Causes, singles: Mapping[Cause, Comparison]) -> list[Causes]:
    """Return ever wider sets of suspects. The likely ones are near the harms, or have caused others like them."""
    earlier = _earlier(suspects, harms)
    likely = []
    for suspect in earlier:
        caused = singles[suspect].gone if suspect in singles else ()
        if suspect in near or any(harm.key.family == harms[0].key.family for harm in caused):
            likely.append(suspect)
    likely_faults = tuple(suspect for suspect in likely if isinstance(suspect, FaultCause))
    return [likely_faults, tuple(likely), earlier]


def _find_small_effects(harms: Harms, singles: Mapping[Cause, Comparison]) -> list[Finding]:
    """Accept differences that were too small to count, if together they explain all these harms.

    Two lost messages may each fail one request.
    """
    lenient = {suspect: replace(single, gone=single.spared) for suspect, single in singles.items()}
    findings = list(_find_needed(harms, _plausible(lenient, harms[0])))
    return [] if _unexplained(harms, findings) else findings


def _find_enough(harms: Harms, circles: Sequence[Causes], budget: RerunBudget) -> Finding:
    enough = SufficiencySearch(harms, budget).run(circles)
    if not enough.sets:
        return Finding(harms, Basis.UNKNOWN)
    return Finding(harms, Basis.ENOUGH, enough.sets, enough.is_exhaustive)


def _add_redundant_faults(finding: Finding, singles: Mapping[Cause, Comparison], budget: RerunBudget) -> list[Finding]:
    """Split off the part that also needed any one of several faults, such as a node's isolation or its later crash."""
    others = _other_faults_in_force(finding, tuple(singles))
    if len(others) < 2:
        return [finding]
    comparison = budget.without(others, decided_by(finding.harms))
    part: Harms = _among(finding.harms, comparison.gone) if comparison else []
    if len(part) >= NEARLY_ALL * len(finding.harms):
        part = finding.harms
    elif not _is_worth_splitting(part, finding.harms):
        return [finding]
    enough = SufficiencySearch(part, budget).run([others])
    if len(enough.sets) < 2:
        return [finding]
    [needed] = finding.alternatives
    alternatives = tuple(in_time_order((*needed, *faults)) for faults in enough.sets)
    completed = Finding(part, Basis.ENOUGH, alternatives, enough.is_exhaustive)
    return [completed, replace(finding, harms=_unexplained(finding.harms, [completed]))]


def _other_faults_in_force(finding: Finding, suspects: Causes) -> Causes:
    [needed] = finding.alternatives
    if any(isinstance(cause, Omission) for cause in needed):  # its item names nothing else
        return ()
    middle_us = median_high(harm.key.sent_us for harm in finding.harms)
    faults = [suspect for suspect in suspects if isinstance(suspect, FaultCause) and suspect not in needed]
    return in_time_order(fault for fault in faults if fault.at_us <= middle_us < fault.until_us)


def _earlier(suspects: Causes, harms: Harms) -> Causes:
    """Return the suspects that began before the harms were decided. A write may be lost long after it was sent."""
    decided_us = decided_by(harms)
    return tuple(suspect for suspect in suspects if suspect.at_us <= decided_us)


def _is_near(suspect: Cause, harms: Harms) -> bool:
    return suspect.until_us + NEAR_US >= harms[0].key.sent_us


def _weight(harms: Harms) -> float:
    """Return the harms' share of the limits. A broken contract counts like a whole limit."""
    return total_share(harms) + any(harm.broken_contracts for harm in harms)


def _is_at_least(fraction: float, part: Harms, harms: Harms) -> bool:
    """Compare a part with the harms on its meter. The other meter may be far further over its limit."""
    if not part:
        return False
    on_meter = [harm for harm in harms if harm.meter is part[0].meter]
    return _weight(part) >= fraction * _weight(on_meter)


def _among(harms: Harms, wanted: Container[Harm]) -> list[Harm]:
    return [harm for harm in harms if harm in wanted]


def _unexplained(harms: Harms, findings: Sequence[Finding]) -> list[Harm]:
    explained = {harm for finding in findings for harm in finding.harms}
    return [harm for harm in harms if harm not in explained]
