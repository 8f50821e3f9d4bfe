"""Puts the session's events into words for the pager.

Policies search these lines, so `for_script` keeps the released words where a screen has more exact ones.
"""

from __future__ import annotations

from collections.abc import Sequence
from functools import lru_cache
from itertools import takewhile

from capgame.game import events
from capgame.game.scoring.meters import GROUP_WINDOW_US
from capgame.game.scoring.refusals import ResponseStatus, response_status
from capgame.game.service import Service
from capgame.game.session import Session
from capgame.i18n import (
    Wording,
    current_wording,
    join_names,
    join_sentences,
    punctuate,
    region_name,
    tr,
    tr_prose,
    tr_reason,
    tr_term,
)
from capgame.levels.paging import PageCall
from capgame.sim.nemesis.descriptions import describe_ended_fault, describe_fault, describe_fault_end, fault_label
from capgame.sim.nemesis.runner import NOBODY, ActiveFault
from capgame.values.sequential import READ_OPERATIONS
from capgame.values.units import format_clock
from capgame.views.claims import ErrorReceived, FaultActive, TookOver
from capgame.views.shift.view import PagerKind, PagerLine
from capgame.views.shift.visibility import VisibilityFilter
from capgame.views.wording.anomalies import describe_anomaly
from capgame.views.wording.regions import capitalize_regions, describe_error


def pager_lines(
    session: Session, visibility: VisibilityFilter, as_of_us: int, *, for_script: bool = False
) -> tuple[PagerLine, ...]:
    """Return the visible lines, newest first, with anomalies described by their effect on a customer."""
    regions, wording = tuple(session.nemesis.topology.regions), current_wording()
    lines = []
    for event in reversed(session.log.events):
        line = _cached_line(event, regions, wording)
        lines.append(line if for_script else _as_things_stood(session, event, line))
    known = (visibility.visible_log_line(line, as_of_us) for line in lines)
    return tuple(_with_customer_effect(session, line, for_script=for_script) for line in known if line is not None)


def read_page(session: Session, page: PageCall, *, for_script: bool = False) -> tuple[str, ...]:
    """Return a page's translated lines, with placeholders such as `leader` replaced by the actual nodes."""
    if not for_script and (calm_text := _calm_text(session, page.at)):
        return (calm_text,)
    regions = tuple(session.nemesis.topology.regions)
    lines = []
    for event in session.page_events(page):
        line = describe_event(event, regions)
        lines.append(line if for_script else _as_things_stood(session, event, line))
    return tuple(line.text for line in lines)


def describe_event(event: events.Event, regions: Sequence[str] = ()) -> PagerLine:
    """Return an event's line. Where it names one of `regions`, that is capitalized as on the map."""
    at, product = event.at, event.product
    match event:
        case events.LeaderChanged():
            return _describe_takeover(event)
        case events.MoveCompleted():
            return PagerLine(at, PagerKind.YOU, _describe_completed_move(event))
        case events.MoveFailed(text=text, why=why):
            return PagerLine(at, PagerKind.YOU, tr("console.move-failed", text=text, why=why))
        case events.ConsoleReport(text=text):
            return PagerLine(at, PagerKind.YOU, punctuate("{}.", tr_reason(text)))
        case events.RequestFailed(group=group, error=error):
            received = ErrorReceived(product, group, at - 1, at, error)
            text = tr("refusals.group-reason", group=region_name(received.group), why=describe_error(received.error))
            return PagerLine(at, PagerKind.LATE, _prefix(product, text), product=product, why=error, claims=(received,))
        case events.AnomalyCharged(anomaly=anomaly):
            return PagerLine(
                at, PagerKind.WRONG, _prefix(product, punctuate("{}.", anomaly.sentence)), anomaly, product
            )
        case events.Notice():
            kind = next((kind for kind in PagerKind if kind == event.kind), PagerKind.INFO)  # a script may log any
            return PagerLine(at, kind, _prefix(product, event.text), event.anomaly, product, event.why)
    return _describe_fault_event(event, regions)


def describe_discovery(faults: Sequence[ActiveFault], regions: Sequence[str] = ()) -> str:
    """Return the line for faults that monitoring discovered.

    If they started together, the line says when, because the current symptoms may have a newer cause.
    """
    descriptions = [_describe_fault(active, regions) for active in faults]
    began, *others = {format_clock(active.began, tenths=False) for active in faults}  # used only if there is one time
    since = "" if others else tr("console.found-since", at=began)
    return tr("console.found", fault=join_sentences(*descriptions, since))


def _as_things_stood(session: Session, event: events.Event, line: PagerLine) -> PagerLine:
    """Reword the line of a page that was untrue when it rang. Return any other line as it is."""
    match event:
        case events.PageRang() if calm_text := _calm_text(session, event.at):
            return line._replace(text=calm_text)
        case events.PageRang(line=ActiveFault() as active) if _was_over(session, active, event.at):
            regions = tuple(session.nemesis.topology.regions)
            return line._replace(text=capitalize_regions(describe_ended_fault(active), active.named_target, regions))
    return line


def _calm_text(session: Session, page_us: int) -> str:
    """Return the level's `show.calm-page` if this is the first page, and all were served just before it; else ""."""
    show = session.level.show
    if show is None or not show.calm_page or page_us != session.pages[0].at:
        return ""
    is_calm = all(_served_all(service, page_us - GROUP_WINDOW_US, page_us) for service in session.services)
    return tr_prose(show.calm_page) if is_calm else ""


def _served_all(service: Service, since_us: int, until_us: int) -> bool:
    """Return whether every request that was due in this period got a right answer in time."""
    wrong = {charge.anomaly.operations[0] for charge in service.judge.charges}
    for op in takewhile(lambda op: op.at < until_us, service.judge.history.operations):
        is_due = since_us <= op.at + op.deadline_us < until_us
        is_wrong = op.f in READ_OPERATIONS and op.id in wrong  # an update's loss is charged only later
        if is_due and (is_wrong or response_status(op) is not ResponseStatus.IN_TIME):
            return False
    return True


def _was_over(session: Session, active: ActiveFault, at: int) -> bool:
    """Return whether a fault had taken effect and ended by `at`, and no other was doing the same to its target."""
    if active.ended is None or active.ended > at or active.in_vain or active.target == NOBODY:
        return False
    alike = (other for other in session.nemesis.holding(at) if other.fault.word == active.fault.word)
    return all(other.target != active.target for other in alike)


@lru_cache(maxsize=2 * events.MAX_EVENTS)
def _cached_line(event: events.Event, regions: tuple[str, ...], _wording: Wording) -> PagerLine:
    return describe_event(event, regions)


def _describe_fault_event(event: events.Event, regions: Sequence[str]) -> PagerLine:
    at = event.at
    match event:
        case events.PageRang(line=str(text)):
            return PagerLine(at, PagerKind.FAULT, tr_prose(text))
        case events.PageRang(line=ActiveFault() as active):
            return PagerLine(at, PagerKind.FAULT, _describe_fault(active, regions), claims=(_began(active),))
        case events.FaultsDiscovered(faults=faults):
            return PagerLine(
                at, PagerKind.FAULT, describe_discovery(faults, regions), claims=tuple(map(_began, faults))
            )
        case events.FaultRejected(fault=active):
            label = capitalize_regions(fault_label(active.fault, active.target), active.target, regions)
            return PagerLine(at, PagerKind.INFO, tr("console.fault-failed", fault=label, why=tr_reason(active.why)))
        case events.FaultEnded(fault=active, still_cut=still_cut):
            text = describe_fault_end(active, still_cut=still_cut)
            return PagerLine(at, PagerKind.INFO, capitalize_regions(text, active.named_target, regions))
        case events.NodeBooted(node=node):
            return PagerLine(at, PagerKind.INFO, tr("week.booted", node=node))
    raise TypeError(event)


def _describe_fault(active: ActiveFault, regions: Sequence[str]) -> str:
    if active.target == NOBODY:
        return tr("console.hit-nothing", fault=f"{active.fault.word}: {active.fault.target}")
    target = active.named_target
    return capitalize_regions(describe_fault(active.fault, target), target, regions)


def _began(active: ActiveFault) -> FaultActive:
    return FaultActive(active.fault.word, active.target, active.began, active.began)


def _describe_takeover(event: events.LeaderChanged) -> PagerLine:
    leader = TookOver(event.product, event.node, event.epoch, event.at)
    message_id = "console.leads-product" if leader.product else "console.leads"
    text = tr(message_id, node=leader.node, product=leader.product, word=tr_term(event.epoch_word), epoch=leader.epoch)
    cause = tr("console.handed-over") if event.by_script else ""
    return PagerLine(event.at, PagerKind.INFO, join_sentences(text, cause), claims=(leader,))


def _describe_completed_move(event: events.MoveCompleted) -> str:
    if not event.unreachable:
        return event.report
    message_id = "console.repair-alone" if event.is_isolated else "console.repair-partly"
    return tr(message_id, text=event.move.text, node=event.move.args[0], far=join_names(event.unreachable, "or"))


def _with_customer_effect(session: Session, line: PagerLine, *, for_script: bool) -> PagerLine:
    """Reword an anomaly's line as what happened to a customer. Return any other line as it is."""
    if line.anomaly is None:
        return line
    service = next(service for service in session.services if service.name == line.product)
    text = describe_anomaly(service, line.anomaly, for_script=for_script)
    return line._replace(text=_prefix(line.product, text))


def _prefix(product: str, text: str) -> str:
    return punctuate("{}: {}", product, text) if product else text
