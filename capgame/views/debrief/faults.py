"""Names the faults that a replay has shown to cause an impact."""

from __future__ import annotations

from capgame.account.fallbacks import find_fallbacks
from capgame.game.headless import HeadlessRun
from capgame.i18n import join_sentences, tr
from capgame.nemesis.descriptions import describe_past_fault
from capgame.nemesis.runner import ActiveFault
from capgame.values.units import format_clock
from capgame.views.analysis.claims import Statement
from capgame.views.analysis.fault_set import FaultSet
from capgame.views.shift.cluster_map import cut_sides
from capgame.views.wording.regions import with_region_names

MAX_UNCHECKED_FAULTS = 3  # a longer list that may include harmless faults says nothing


def describe_fault_set(run: HeadlessRun, fault_set: FaultSet) -> Statement:
    """Name every fault of the set, and that all were needed if the search showed that."""
    faults, claim = fault_set.faults, fault_set.claim
    if not claim.is_minimal and len(faults) > MAX_UNCHECKED_FAULTS:
        return Statement("")
    if not faults and run.result.moves_done:  # the replays kept the moves, which may be the cause
        return Statement("")
    if not faults:
        return Statement(tr("summary.faults-not-needed" if run.judged.nemesis.begun else "summary.no-fault"), claim)
    events = [(active.began, _describe_fault(run, active)) for active in faults]
    # A fallback between two faults is what lets the second do harm.
    fallbacks = find_fallbacks(run.service.cluster) if claim.harm.kinds else []
    events += [(item.began, item.clause) for item in fallbacks if faults[0].began <= item.began <= faults[-1].began][:1]
    sentences = []
    previous = ""
    for began, clause in sorted(events, key=lambda event: event[0]):
        at = format_clock(began, tenths=False)
        if clause:
            sentences.append(tr("summary.and-fault" if at == previous else "summary.fault", at=at, fault=clause))
            previous = at
    if claim.is_minimal and len(faults) > 1:
        together = "summary.faults-together" if len(faults) == 2 else "summary.all-faults-together"
        sentences.append(tr(together, count=len(faults)))
    return Statement(join_sentences(*sentences), claim)


def _describe_fault(run: HeadlessRun, fault: ActiveFault) -> str:
    """Return a past-tense clause. That of a cut starts with the side that the map marked as cut off."""
    if sides := cut_sides(run.judged, fault):
        others = sides.others or tr("faults.everybody-else")
        return tr("faults.cut-off-from", side=sides.apart, other=others, count=sides.size)
    return describe_past_fault(fault, tell=with_region_names(run.judged.nemesis.topology.regions, tr))
