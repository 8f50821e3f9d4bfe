"""Checks that a finding's causes are enough for its harms, and adds the further ones that they took.

Causes that back each other up hide each other when only one is left out. Suppose that writes were acknowledged during a
cut, the primary's disk was wiped, and the player promoted the backup. The writes are lost without the wipe, and also
without the promotion, so only the cut seems to be needed. Yet the cut alone loses nothing. The finding then becomes
"the cut, plus either the wipe or the promotion".
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping
from dataclasses import replace
from statistics import median_high

from capgame.analyses.account.budget import RerunBudget
from capgame.analyses.account.causes import Cause, Causes, FaultCause, Omission, in_time_order
from capgame.analyses.account.comparison import NEARLY_ALL, Comparison
from capgame.analyses.account.findings import Finding, Harms, among, earlier_suspects, is_worth_splitting, unexplained
from capgame.analyses.account.harms import Harm, decided_by
from capgame.analyses.account.items import Basis
from capgame.analyses.account.sufficiency import SufficiencySearch


def complete_causes(
    finding: Finding, suspects: Causes, singles: Mapping[Cause, Comparison], budget: RerunBudget
) -> list[Finding]:
    """Return the parts of a finding that took further causes, with those added, and the rest, which may be empty.

    `singles` has the rerun without each suspect.
    """
    harms = _part_that_needs_more(finding, suspects, budget)
    if not harms:
        return [finding]
    lacking = replace(finding, harms=harms)
    parts = _split_by_own_causes(lacking, suspects, singles) or [_with_further_causes(lacking, suspects, budget)]
    completed = [_checked_again(part, suspects, budget) for part in parts]
    return [*completed, replace(finding, harms=unexplained(finding.harms, completed))]


def _split_by_own_causes(finding: Finding, suspects: Causes, singles: Mapping[Cause, Comparison]) -> list[Finding]:
    """Split a finding if each harm needed some further suspect, but too few the same one to be told from chance.

    For example, each of three pauses may outlast one short lease. Return no findings if some harm needed none.
    """
    if finding.basis is not Basis.NEEDED:
        return []
    [needed] = finding.alternatives
    others = [suspect for suspect in _other_suspects(finding, suspects) if suspect in singles]
    by_causes = defaultdict[Causes, list[Harm]](list)
    for harm in finding.harms:
        further = [other for other in others if other.at_us <= harm.decided_us and harm in singles[other].gone]
        if not further:
            return []
        by_causes[in_time_order((*needed, *further))].append(harm)
    return [Finding(harms, Basis.NEEDED, (causes,)) for causes, harms in by_causes.items()]


def _part_that_needs_more(finding: Finding, suspects: Causes, budget: RerunBudget) -> Harms:
    """Return the harms that are gone on a night with only the finding's causes, unless they are too few to matter."""
    others = _other_suspects(finding, suspects)
    comparison = budget.without(others, decided_by(finding.harms)) if others else None
    if comparison is None:
        return []
    gone = among(finding.harms, comparison.gone)
    if len(gone) < NEARLY_ALL * len(finding.harms) and is_worth_splitting(gone, finding.harms):
        return gone
    return finding.harms if 2 * len(gone) > len(finding.harms) else []


def _with_further_causes(finding: Finding, suspects: Causes, budget: RerunBudget) -> Finding:
    """Add each set of other suspects that makes the finding's causes enough, or else mark it as `needs_more`."""
    if finding.basis is not Basis.NEEDED:  # a choice within a choice could not be put into words
        return replace(finding, needs_more=True)
    others = _other_suspects(finding, suspects)
    enough = SufficiencySearch(finding.harms, budget).run([_faults_in_force(others, finding.harms), others])
    if not enough.sets:
        return replace(finding, needs_more=True)
    [needed] = finding.alternatives
    alternatives = tuple(in_time_order((*needed, *further)) for further in enough.sets)
    return Finding(finding.harms, Basis.ENOUGH, alternatives, enough.is_exhaustive)


def _checked_again(finding: Finding, suspects: Causes, budget: RerunBudget) -> Finding:
    """Mark a finding as `needs_more` if even its further causes are not enough.

    That can happen because those causes were found with the other suspects still present.
    """
    if finding.needs_more:
        return finding
    still_gone = _part_that_needs_more(finding, suspects, budget)
    return replace(finding, needs_more=2 * len(still_gone) > len(finding.harms))


def _other_suspects(finding: Finding, suspects: Causes) -> Causes:
    """Return the suspects that a finding doesn't name, and that came in time to matter.

    An omission has none: it claims only that a clean-up would have saved the harms, whatever led up to them.
    """
    named = [cause for causes in finding.alternatives for cause in causes]
    if any(isinstance(cause, Omission) for cause in named):
        return ()
    return tuple(suspect for suspect in earlier_suspects(suspects, finding.harms) if suspect not in named)


def _faults_in_force(suspects: Causes, harms: Harms) -> Causes:
    """Return the faults at the time of the median request. They are the likeliest, and cheaper to search than all."""
    middle_us = median_high(harm.key.sent_us for harm in harms)
    faults = [suspect for suspect in suspects if isinstance(suspect, FaultCause)]
    in_force = tuple(fault for fault in faults if fault.at_us <= middle_us < fault.until_us)
    return in_force if len(in_force) > 1 else ()  # a single one has been left out before
