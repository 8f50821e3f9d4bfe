"""Finds the causes of a run's harms by playing its night again. It knows nothing of protocols.

1. Each suspect (a fault or a move) is left out in turn. The harms that are then gone *needed* it. These reruns are
   called `singles` below.
2. Where harm followed a heal, each clean-up that the player left out or made late is tried on time (`omissions.py`).
   What it saves is blamed on the omission, instead of the suspects that those harms needed.
3. What needed nothing, and recurs without any fault or move, is the strategy's.
4. The rest has several causes that are each *enough*. If a lone primary is both cut off and down, its requests still
   fail without either fault, so step 1 finds nothing.
5. The causes of each finding are played alone. If they are not enough, `completion.py` looks for what else it took.

If the budget doesn't cover everything, it goes to the prime suspects (`suspects.list_prime_suspects`), and then to the
largest harms and the suspects nearest to them in time. What is left over is reported as unknown.

`comparison.py` defines a *group* of harms, and when a harm is *gone* or *recurs*.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Container, Hashable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

from capgame.analyses.account.budget import RerunBudget
from capgame.analyses.account.causes import Cause, Causes, FaultCause, MoveCause, Omission, in_time_order
from capgame.analyses.account.comparison import CHANCE_COUNT, NEARLY_ALL, Comparison
from capgame.analyses.account.completion import complete_causes
from capgame.analyses.account.findings import (
    POOLED_PART,
    SMALL_PART,
    Finding,
    Harms,
    among,
    earlier_suspects,
    is_at_least,
    is_lasting,
    is_worth_splitting,
    unexplained,
    weight,
)
from capgame.analyses.account.harms import WHOLE_NIGHT_FAMILIES, Harm, decided_by
from capgame.analyses.account.items import Basis
from capgame.analyses.account.omissions import find_omissions
from capgame.analyses.account.sufficiency import SufficiencySearch
from capgame.checkers.anomaly import AnomalyKind
from capgame.i18n.reasons import reason_code
from capgame.values.units import SECOND_US

SINGLES_PART = 0.7  # of the budget, for step 1
NEAR_US = 3 * SECOND_US  # a harm this soon after a suspect's start or end is likely to be related
OUTAGE_GAP_US = 2 * SECOND_US  # a region that was served for this long has come out of its outage


def attribute(
    groups: Sequence[Harms], suspects: Causes, omissions: Sequence[Omission], budget: RerunBudget, prime: Causes = ()
) -> list[Finding]:
    """Find the causes of these groups of harms by reruns, and return findings that have each harm exactly once.

    The `prime` suspects are tried first.
    """
    harms = [harm for group in groups for harm in group]

    # Steps 1 and 2: the harms that a single change avoids.
    singles = _leave_each_out(_questions(groups, suspects, prime, budget), budget)
    findings = find_omissions(harms, omissions, budget)
    for family in _split_by_family(unexplained(harms, findings)):
        findings += _find_needed(family, _plausible(singles, family[0]))

    budget.require_in_place(_steady_harms(harms, singles))

    # The budget goes to the largest harms first. So step 5 comes early for a finding that outweighs the next search.
    rest = unexplained(harms, findings)
    large, waiting = _split_by_weight(findings, weight(rest))
    completed = _complete_all(large, harms, suspects, singles, budget)

    # Step 3: those that happen anyway.
    if rest:
        waiting.append(_find_inherent(rest, suspects, budget))

    # Step 4: those with several causes that are each enough.
    for near, part in _by_near_suspects(groups, set(unexplained(rest, waiting)), suspects):
        large, waiting = _split_by_weight(waiting, weight(part))
        completed += _complete_all(large, harms, suspects, singles, budget)
        if small_effects := _find_small_effects(part, singles):
            waiting += small_effects
        elif is_at_least(SMALL_PART, part, harms):
            circles = _circles(part, near, suspects, singles)
            waiting.append(_find_enough(part, circles, budget))
    waiting.append(Finding(unexplained(rest, [*completed, *waiting]), Basis.UNKNOWN))

    # Step 5: the further causes that hid each other in step 1.
    completed += _complete_all(waiting, harms, suspects, singles, budget)
    return [finding for finding in completed if finding.harms]


def _split_by_weight(findings: Sequence[Finding], limit: float) -> tuple[list[Finding], list[Finding]]:
    """Return the findings that weigh more than `limit`, and the others."""
    heavier = [finding for finding in findings if weight(finding.harms) > limit]
    others = [finding for finding in findings if weight(finding.harms) <= limit]
    return heavier, others


def _complete_all(
    findings: Sequence[Finding],
    harms: Harms,
    suspects: Causes,
    singles: Mapping[Cause, Comparison],
    budget: RerunBudget,
) -> list[Finding]:
    """Check that the causes of each finding that is worth an item are enough, the largest first."""
    completed = []
    for finding in sorted(findings, key=lambda finding: weight(finding.harms), reverse=True):
        if finding.alternatives and is_at_least(POOLED_PART, finding.harms, harms):
            completed += complete_causes(finding, suspects, singles, budget)
        else:
            completed.append(finding)
    return completed


def _split_by_family(harms: Harms) -> Iterable[Harms]:
    """Return one list of harms for each product and family."""
    by_family = defaultdict[tuple[str, str], list[Harm]](list)
    for harm in harms:
        by_family[harm.key.product, harm.key.family].append(harm)
    return by_family.values()


def _leave_each_out(questions: Iterable[tuple[Cause, int]], budget: RerunBudget) -> dict[Cause, Comparison]:
    """Play one rerun without each suspect that the budget allows, and return how each compares with the run."""
    horizons = _plan_horizons(questions, budget)
    budget.start_reruns([((suspect,), until_us) for suspect, until_us in horizons.items()])
    singles = {}
    for suspect, until_us in horizons.items():
        if comparison := budget.without((suspect,), until_us):
            singles[suspect] = comparison
    return singles


def _steady_harms(harms: Harms, singles: Mapping[Cause, Comparison]) -> set[Harm]:
    """Return the harms that befell the very same request in each rerun that got so far, as chance would not."""
    steady = set()
    for harm in harms:
        reruns = [single for single in singles.values() if harm.decided_us <= single.until_us]
        if reruns and not any(harm in single.spared for single in reruns):
            steady.add(harm)
    return steady


def _plan_horizons(questions: Iterable[tuple[Cause, int]], budget: RerunBudget) -> dict[Cause, int]:
    """Decide how far to play without each suspect, within `SINGLES_PART` of the budget.

    Each question asks for a suspect's rerun to reach a time. They are granted in order, where they are affordable.
    """
    horizons: dict[Cause, int] = {}
    left = SINGLES_PART * budget.left
    for suspect, until_us in questions:
        paid = budget.estimate((suspect,), horizons[suspect]) if suspect in horizons else 0
        extra = budget.estimate((suspect,), until_us) - paid
        if until_us > horizons.get(suspect, 0) and extra <= left:
            horizons[suspect] = until_us
            left -= extra
    return horizons


def _questions(
    groups: Sequence[Harms], suspects: Causes, prime: Causes, budget: RerunBudget
) -> Iterator[tuple[Cause, int]]:
    """Yield suspects, each with how far to play without it, the most promising first. A suspect may come again."""
    # First, test each suspect against the harms while it was in force. The prime suspects lead.
    harm_per_event = {}
    for suspect in suspects:
        during = [group for group in groups if _overlaps(suspect, group)]
        if during:
            until_us = max(map(decided_by, during))
            harm_per_event[suspect, until_us] = sum(map(weight, during)) / budget.estimate((suspect,), until_us)
    yield from sorted(harm_per_event, key=lambda question: (question[0] not in prime, -harm_per_event[question]))

    # Then test each group, the largest first, against every suspect before it, the latest first.
    for group in sorted(groups, key=weight, reverse=True):
        for suspect in reversed(earlier_suspects(suspects, group)):
            yield suspect, decided_by(group)


def _plausible(singles: Mapping[Cause, Comparison], harm: Harm) -> Mapping[Cause, Comparison]:
    """Return the reruns of the suspects that may be blamed for a harm: all of them, unless it is a refund.

    A refund is the price of its own move, and not of those that let it through, such as a thaw.
    """
    if harm.kind is not AnomalyKind.REFUND:
        return singles
    refunds = [cause for cause in singles if isinstance(cause, MoveCause) and cause.move.row.compensates]
    return {cause: singles[cause] for cause in refunds}


def _find_needed(harms: Harms, singles: Mapping[Cause, Comparison]) -> Iterator[Finding]:
    """Yield findings for the harms that are gone without some single suspect, from the suspect that explains most."""
    while True:
        gone_by_suspect = (among(harms, single.gone) for single in singles.values())
        largest = max(gone_by_suspect, key=len, default=[])
        if not largest:
            return
        findings = list(_split_by_causes(largest, singles))
        yield from findings
        harms = unexplained(harms, findings)


def _split_by_causes(harms: Harms, singles: Mapping[Cause, Comparison]) -> Iterator[Finding]:
    """Yield these harms as a finding with all the suspects that they needed.

    If only a notable part of them needed some suspect, split them there and treat both parts in the same way.
    """
    needed = []
    for suspect, single in singles.items():
        gone = among(harms, single.gone)
        is_needed = len(gone) >= NEARLY_ALL * len(harms)
        # A few harms may remain by chance, but a suspect is never blamed for one that was decided before it began.
        if is_needed and all(suspect.at_us <= harm.decided_us for harm in harms if harm not in single.gone):
            needed.append(suspect)
        elif is_needed or is_worth_splitting(gone, harms) or _adds_outage(suspect, single.gone, harms):
            yield from _split_by_causes(gone, singles)
            yield from _split_by_causes([harm for harm in harms if harm not in single.gone], singles)
            return
    yield Finding(harms, Basis.NEEDED, (in_time_order(needed),))


def _adds_outage(suspect: Cause, gone: Container[Harm], harms: Harms) -> bool:
    """Return whether one of the outages among these harms is wholly gone without a suspect.

    A brief one counts only if it began with the suspect. Later, it may be an election that chance brought about.
    """
    if harms[0].key.family in WHOLE_NIGHT_FAMILIES:
        return False
    for outage in _outages(harms):
        if len(outage) <= CHANCE_COUNT or len(outage) < POOLED_PART * len(harms):
            continue
        is_prompt = outage[0].key.sent_us <= suspect.at_us + NEAR_US
        if all(harm in gone for harm in outage) and (is_prompt or is_lasting(outage)):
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


def _find_inherent(harms: Harms, suspects: Causes, budget: RerunBudget) -> Finding:
    """Return the finding that blames the strategy: the harms that precede every suspect, or recur without them all."""
    earlier = earlier_suspects(suspects, harms)
    if not earlier:
        return Finding(harms, Basis.STRATEGY)
    first_us = min(suspect.at_us for suspect in earlier)
    calm = budget.without(earlier, decided_by(harms))
    if calm is None:
        return Finding([harm for harm in harms if harm.decided_us < first_us], Basis.STRATEGY)
    interrupted = _interrupted_requests(harms, earlier, calm)
    others = [harm for harm in harms if harm not in interrupted]
    recurring = _recurring_by_kind(others, calm)
    recurring.update(_shifted_failures(others, recurring, calm))
    inherent = [harm for harm in harms if harm.decided_us < first_us or harm in recurring]
    return Finding(inherent, Basis.STRATEGY, calm_errors=calm.repeated_errors)


def _interrupted_requests(harms: Harms, suspects: Causes, calm: Comparison) -> set[Harm]:
    """Return the failed requests that were in flight when a suspect began, and that a calm night serves.

    They are too few to rule out chance, but would stretch the strategy's item up to the time of that suspect.
    """
    interrupted = set()
    for harm in harms:
        is_in_flight = any(harm.key.sent_us < suspect.at_us <= harm.decided_us for suspect in suspects)
        if harm.anomaly is None and is_in_flight and harm in calm.spared_outright:
            interrupted.add(harm)
    return interrupted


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


def _shifted_failures(harms: Harms, recurring: Container[Harm], calm: Comparison) -> Iterator[Harm]:
    """Yield the failures that a calm night has at other times, as when elections keep failing by chance.

    The calm night must have at least as many failures in all, and most of those with the same error must recur.
    """
    failures = [harm for harm in harms if harm.anomaly is None]
    counts = Counter(harm.key.product for harm in failures)
    by_error = defaultdict[tuple[str, Hashable], list[Harm]](list)
    for harm in failures:
        by_error[harm.key.product, reason_code(harm.error)].append(harm)
    for (product, _), alike in by_error.items():
        absent = [harm for harm in alike if harm not in recurring]
        if 2 * len(absent) < len(alike) and counts[product] <= calm.failure_counts[product]:
            yield from absent


def _by_near_suspects(groups: Sequence[Harms], wanted: Container[Harm], suspects: Causes) -> list[tuple[Causes, Harms]]:
    """Regroup the `wanted` harms by product, by family and by the suspects that are near them in time.

    Return pairs of those suspects and their harms, the costliest harms first.
    """
    parts = defaultdict[tuple[str, str, Causes], list[Harm]](list)
    for group in groups:
        if harms := among(group, wanted):
            near = tuple(suspect for suspect in earlier_suspects(suspects, harms) if _is_near(suspect, harms))
            parts[harms[0].key.product, harms[0].key.family, near] += harms
    ranked = sorted(parts.items(), key=lambda entry: -weight(entry[1]))
    return [(near, harms) for (_, _, near), harms in ranked]


def _circles(harms: Harms, near: Causes, suspects: Causes, singles: Mapping[Cause, Comparison]) -> list[Causes]:
    """Return three ever wider sets of suspects to search: the likely faults, all likely suspects, and all earlier ones.

    A suspect is likely if it is `near` the harms, or has caused others of their family.
    """
    earlier = earlier_suspects(suspects, harms)
    likely = []
    for suspect in earlier:
        caused = singles[suspect].gone if suspect in singles else ()
        if suspect in near or any(harm.key.family == harms[0].key.family for harm in caused):
            likely.append(suspect)
    likely_faults = tuple(suspect for suspect in likely if isinstance(suspect, FaultCause))
    return [likely_faults, tuple(likely), earlier]


def _find_small_effects(harms: Harms, singles: Mapping[Cause, Comparison]) -> list[Finding]:
    """Return findings from differences that were too small to count, if together they explain all these harms.

    For example, two lost messages may each fail one request. If any harm stays unexplained, return no findings.
    """
    lenient = {suspect: replace(single, gone=single.spared_outright) for suspect, single in singles.items()}
    findings = list(_find_needed(harms, _plausible(lenient, harms[0])))
    return [] if unexplained(harms, findings) else findings


def _find_enough(harms: Harms, circles: Sequence[Causes], budget: RerunBudget) -> Finding:
    """Return a finding with the sets of causes that are each enough for the harms, or an unknown one without any."""
    enough = SufficiencySearch(harms, budget).run(circles)
    if not enough.sets:
        return Finding(harms, Basis.UNKNOWN)
    return Finding(harms, Basis.ENOUGH, enough.sets, enough.is_exhaustive)


def _overlaps(suspect: Cause, harms: Harms) -> bool:
    """Return whether a suspect was in force between the first harm's request and the time when all were decided."""
    return suspect.at_us <= decided_by(harms) and suspect.until_us >= harms[0].key.sent_us


def _is_near(suspect: Cause, harms: Harms) -> bool:
    """Return whether a suspect lasted until `NEAR_US` before the first harm's request, or longer."""
    return suspect.until_us + NEAR_US >= harms[0].key.sent_us
