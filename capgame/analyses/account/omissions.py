"""Finds the harms that a clean-up after a heal would have saved, where the player made it late or never."""

from __future__ import annotations

from collections.abc import Sequence

from capgame.analyses.account.budget import RerunBudget
from capgame.analyses.account.causes import Omission, in_time_order
from capgame.analyses.account.comparison import NEARLY_ALL
from capgame.analyses.account.findings import SMALL_PART, Finding, Harms, among, is_at_least, unexplained
from capgame.analyses.account.harms import AFTER_SETTLING, Harm, total_share
from capgame.analyses.account.items import Basis
from capgame.checkers.anomaly import AnomalyKind


def find_omissions(harms: Harms, omissions: Sequence[Omission], budget: RerunBudget) -> list[Finding]:
    """Try each clean-up alone. Then try them together, because two moves that were left on may hide each other."""
    findings: list[Finding] = []
    for omission in omissions:
        if saved := _saved_by((omission,), unexplained(harms, findings), harms, budget):
            findings.append(Finding(saved, Basis.NEEDED, ((omission,),)))
    if len(omissions) > 1:
        findings += _find_joint_omissions(tuple(omissions), unexplained(harms, findings), harms, budget)
    return findings


def _find_joint_omissions(
    omissions: tuple[Omission, ...], open_harms: Harms, all_harms: Harms, budget: RerunBudget
) -> list[Finding]:
    """Return a finding for what all clean-ups together save, which names only those that this takes; or no finding."""
    saved = _saved_by(omissions, open_harms, all_harms, budget)
    if not saved:
        return []
    for omission in omissions:
        others = tuple(other for other in omissions if other is not omission)
        still_saved = _saved_by(others, saved, all_harms, budget) if others else []
        if len(still_saved) >= NEARLY_ALL * len(saved):
            omissions = others
            saved = still_saved
    return [Finding(saved, Basis.ENOUGH, (in_time_order(omissions),))]


def _saved_by(omissions: tuple[Omission, ...], open_harms: Harms, all_harms: Harms, budget: RerunBudget) -> Harms:
    """Return those `open_harms` that are gone with these clean-ups; none if they add much other harm."""
    candidates = [harm for harm in open_harms if any(_may_save(omission, harm) for omission in omissions)]
    if not is_at_least(SMALL_PART, candidates, all_harms):
        return []
    comparison = budget.without(omissions, AFTER_SETTLING)
    if comparison is None or comparison.breaks_contract:
        return []
    saved = among(candidates, comparison.gone)
    if not is_at_least(SMALL_PART, saved, all_harms) or comparison.gain < NEARLY_ALL * total_share(saved):
        return []
    return saved


def _may_save(omission: Omission, harm: Harm) -> bool:
    """Return whether a harm is of a kind, and came at a time, that a clean-up might have changed."""
    if harm.kind is AnomalyKind.REFUND:  # that is the price of its own move
        return False
    if harm.anomaly:
        return harm.decided_us > omission.at_us
    return omission.undoes is not None and omission.at_us <= harm.key.sent_us < omission.until_us
