"""The timeline's part of the observed state: the outcomes of each second, and the faults with their labels."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from capgame.analyses.account.fallbacks import find_fallbacks
from capgame.game.session import Session
from capgame.i18n import punctuate, tr
from capgame.sim.nemesis.descriptions import fault_tag
from capgame.sim.nemesis.kinds import FaultStyle
from capgame.sim.nemesis.runner import ActiveFault
from capgame.values.units import SECOND_US
from capgame.views.claims import FaultActive
from capgame.views.shift.cluster_map import fault_start
from capgame.views.shift.view import FaultSpan, SecondView
from capgame.views.shift.visibility import VisibilityFilter
from capgame.views.wording.cuts import timeline_labels


def second_views(session: Session, until: int) -> tuple[SecondView, ...]:
    rows = session.judge.meters.seconds(until // SECOND_US + 1)
    return tuple(
        SecondView(row.offered, max(0, row.in_time - row.wrong), row.late, max(0, row.missed - row.late), row.wrong)
        for row in rows
    )


def fault_spans(session: Session, shown: Callable[[ActiveFault], bool] = lambda _: True) -> tuple[FaultSpan, ...]:
    """Return the faults that have begun and pass `shown`, the fallbacks to async, and the announced faults."""
    known = [*filter(shown, session.nemesis.begun)]
    started = [
        FaultSpan(
            label,
            active.fault.spec.drawn_as,
            active.began,
            session.clock_reset_at(active, active.machines) or active.ended,  # resetting a clock ends its fault
            fault_tag(active.fault),
            (fault_claim(active, session.now),),
        )
        for active, label in zip(known, label_faults(session, known), strict=True)
    ]
    # A fallback would give away a fault that the player has not found.
    knows_every_fault = len(known) == len(session.nemesis.begun)
    with_fallbacks = knows_every_fault and (session.over or VisibilityFilter(session).shows_protocol)
    fallbacks = _fallback_spans(session) if with_fallbacks else []
    return (*started, *fallbacks, *_warning_spans(session))


def _fallback_spans(session: Session) -> list[FaultSpan]:
    """Return a span for each time that a primary fell back to asynchronous replication."""
    return [
        FaultSpan(
            tr("mechanisms.fell-back", node=fallback.node),
            FaultStyle.LINK,
            fallback.began,
            fallback.ended,
            tr("mechanisms.fell-back-tag"),
        )
        for fallback in find_fallbacks(session.cluster)
    ]


def _warning_spans(session: Session) -> list[FaultSpan]:
    """Return a span for each fault whose warning is due, and that has yet to begin."""
    return [
        FaultSpan(
            punctuate("{}?", fault_tag(fault)),
            FaultStyle.WARNING,
            fault.at,
            None if fault.for_us is None else fault.at + fault.for_us,
        )
        for fault in session.level.effective_faults
        if fault.warn_us is not None and fault.at - fault.warn_us <= session.now < fault.at
    ]


def fault_claim(active: ActiveFault, now: int) -> FaultActive:
    return FaultActive(active.fault.word, active.target, active.began, now if active.ended is None else active.ended)


def label_faults(session: Session, faults: Sequence[ActiveFault]) -> list[str]:
    return timeline_labels([fault_start(session, active) for active in faults], session.nemesis.topology)
