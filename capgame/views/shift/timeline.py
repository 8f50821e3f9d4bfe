"""The timeline's part of the observed state: the outcomes by second and by region, and the faults with their labels."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from capgame.analyses.account.fallbacks import find_fallbacks
from capgame.game.results.faults import played_fault
from capgame.game.results.schema import PlayedFault
from capgame.game.session import Session
from capgame.i18n import Wording, current_wording, punctuate, tr
from capgame.runtime.identity_cache import cached_by_identity
from capgame.sim.nemesis.descriptions import fault_tag
from capgame.sim.nemesis.kinds import FaultStyle
from capgame.sim.nemesis.partitions.topology import Topology
from capgame.sim.nemesis.runner import ActiveFault
from capgame.values.units import SECOND_US
from capgame.views.claims import FaultActive
from capgame.views.fault_place import FaultPlace
from capgame.views.shift.view import FaultSpan, RegionOutcomes, SecondView
from capgame.views.shift.visibility import VisibilityFilter, is_group_out_of_sight
from capgame.views.wording.cuts import FaultStart, timeline_labels
from capgame.views.wording.fault_places import fault_places


def second_views(session: Session, until: int) -> tuple[SecondView, ...]:
    rows = session.judge.meters.seconds(until // SECOND_US + 1)
    return tuple(
        SecondView(row.offered, max(0, row.in_time - row.wrong), row.late, max(0, row.missed - row.late), row.wrong)
        for row in rows
    )


def outcome_rows(session: Session, visibility: VisibilityFilter, as_of_us: int) -> tuple[RegionOutcomes, ...]:
    """Return a row for each region, with its customers' outcomes up to `as_of_us`, or until it went out of sight."""
    log = session.judge.meters.outcomes
    rows = []
    for region in session.nemesis.topology.regions:
        if region not in session.clients:
            rows.append(RegionOutcomes(region))
        elif is_group_out_of_sight(session, region):
            since = visibility.lost_sight_at()
            rows.append(RegionOutcomes(region, log.times(region).before(since), since))
        else:
            rows.append(RegionOutcomes(region, log.times(region).before(as_of_us + 1)))
    return tuple(rows)


def played_spans(faults: Sequence[PlayedFault], topology: Topology, duration: int) -> tuple[FaultSpan, ...]:
    """Label the faults, and find their places."""
    return _labelled_spans(topology, tuple(faults), duration, current_wording())


@cached_by_identity  # a shift asks several times a second
def _labelled_spans(
    topology: Topology, faults: Sequence[PlayedFault], duration: int, _wording: Wording
) -> tuple[FaultSpan, ...]:
    starts = [FaultStart(played.fault, played.target, played.leader) for played in faults]
    spans = []
    for played, start, label in zip(faults, starts, timeline_labels(starts, topology), strict=True):
        fault = played.fault
        span = FaultSpan(
            label,
            fault.spec.drawn_as,
            played.began,
            played.ended,
            fault_tag(fault),
            places=fault_places(start, topology, label),
            never_ends=played.ended is not None and played.began < duration <= played.ended,
        )
        spans.append(span)
    return tuple(spans)


def fault_spans(session: Session, shown: Callable[[ActiveFault], bool] = lambda _: True) -> tuple[FaultSpan, ...]:
    """Return the faults that have begun and pass `shown`, the fallbacks to async, and the announced faults."""
    known = [*filter(shown, session.nemesis.begun)]
    played = [played_fault(session, active) for active in known]
    spans = played_spans(played, session.nemesis.topology, session.duration)
    started = [
        span._replace(claims=(fault_claim(active, session.now),)) for active, span in zip(known, spans, strict=True)
    ]
    if session.now >= session.duration:  # the settling has yet to end them
        started = [span._replace(never_ends=True) if span.ends is None else span for span in started]
    # A fallback would give away a fault that the player has not found.
    knows_every_fault = len(known) == len(session.nemesis.begun)
    with_fallbacks = knows_every_fault and (session.over or VisibilityFilter(session).shows_protocol)
    fallbacks = _fallback_spans(session) if with_fallbacks else []
    return (*started, *fallbacks, *_warning_spans(session))


def _fallback_spans(session: Session) -> list[FaultSpan]:
    """Return a span for each time that a primary fell back to asynchronous replication."""
    spans = []
    for fallback in find_fallbacks(session.cluster):
        label = tr("mechanisms.fell-back", node=fallback.node)
        place = FaultPlace(session.cluster.geography.nodes[fallback.node], label, label)
        tag = tr("mechanisms.fell-back-tag")
        spans.append(FaultSpan(label, FaultStyle.LINK, fallback.began, fallback.ended, tag, places=(place,)))
    return spans


def _warning_spans(session: Session) -> list[FaultSpan]:
    """Return a span for each fault whose warning is due, and that has yet to begin."""
    now = session.now
    due = [fault for fault in session.level.faults if now < fault.at <= now + (fault.warn_us or 0)]
    return [
        FaultSpan(
            punctuate("{}?", fault_tag(fault)),
            FaultStyle.WARNING,
            fault.at,
            None if fault.for_us is None else fault.at + fault.for_us,
        )
        for fault in due
        if fault in session.level.effective_faults  # slow to compute, and most frames have no warning
    ]


def fault_claim(active: ActiveFault, now: int) -> FaultActive:
    return FaultActive(active.fault.word, active.target, active.began, now if active.ended is None else active.ended)
