"""Single-stepping a paused clock to the next visible event.

Client requests and node work are too frequent to stop for. Under fog no messages are visible, so a step goes to the
next pager line, or one second ahead.
"""

from __future__ import annotations

from itertools import takewhile

from capgame.game.inspection import message_kind
from capgame.game.session import Session
from capgame.i18n import tr
from capgame.sim.stream import StreamSegment
from capgame.strategies.progress import MessageKind
from capgame.values.units import format_clock
from capgame.views.shift.view import FlightView, ShiftView
from capgame.views.shift.visibility import VisibilityFilter
from capgame.views.wording.messages import describe_sending

STEP_US = 1_000
MAX_STEP_US = 1_000_000
_ROUTINE_KINDS = (MessageKind.HEARTBEAT, MessageKind.ACK)


async def step_to_next_event(session: Session, limit_us: int | None = None) -> None:
    """Advance until a fault starts, the pager shows a line or a new message is halfway to its target."""
    since, until = session.now, min(session.now + MAX_STEP_US, limit_us or session.duration)
    while session.now < until and not _has_visible_event(session, since):
        await session.advance(min(session.now + STEP_US, until))
        until = min([until, *_message_midpoints(session, since)])


def _has_visible_event(session: Session, since: int) -> bool:
    """Return whether a pager line or a visible fault has appeared after `since`."""
    start_times = (active.began for active in filter(VisibilityFilter(session).shows_fault, session.nemesis.begun[-1:]))
    return any(time_us > since for time_us in (*(event.at for event in session.log.events[-1:]), *start_times))


def _message_midpoints(session: Session, since: int) -> list[int]:
    """Return the time at which each message sent after `since` is halfway."""
    visible = reversed(session.service.recent_messages) if VisibilityFilter(session).shows_messages else ()
    flights = takewhile(lambda flight: flight[2] > since, visible)
    return [(sent + arrives) // 2 for _, _, sent, arrives, *_ in flights]


def describe_step(session: Session, view: ShiftView, since: int) -> str:
    """Describe what has happened after `since`, such as `0:14.032  n1 copies data to n2 and n3`."""
    at = f"{format_clock(view.now, tenths=False)}.{view.now // 1_000 % 1_000:03}"
    faults = [
        tr("game.step-fault", fault=fault.label)
        for fault in view.faults
        if fault.kind != "warning" and fault.begins > since
    ]
    lines = [line.text for line in reversed(view.log) if line.at > since]
    sent = [flight for flight in view.flights if flight.sent > since]
    description = next(iter([*faults, *lines]), "") or _describe_messages(session, sent)
    return f"{at}  {description}"


def _describe_messages(session: Session, flights: list[FlightView]) -> str:
    """Describe the first message that is not routine, if any, with others of its kind from the same sender."""
    visible = {(flight.source, flight.target, flight.sent, flight.arrives): flight for flight in flights}
    groups: dict[tuple[MessageKind, str, str], list[FlightView]] = {}
    for source, target, sent, arrives, _, _, body in session.service.recent_messages:
        if flight := visible.get((source, target, sent, arrives)):
            payload = body.body if type(body) is StreamSegment else body
            kind = message_kind(session.service.inspector, payload)
            groups.setdefault((kind, type(payload).__name__, source), []).append(flight)
    if not groups:
        return tr("game.step-nothing")
    first = min(groups, key=lambda group: group[0] in _ROUTINE_KINDS)
    alike = groups[first]
    others = len(flights) - len(alike)
    sends = describe_sending(*first, list(dict.fromkeys(flight.target for flight in alike)))
    sends = tr("game.step-lost", sends=sends) if all(flight.lost for flight in alike) else sends
    return tr("game.step-more", sends=sends, count=others) if others else sends
