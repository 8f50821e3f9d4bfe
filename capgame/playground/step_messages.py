"""The messages that followed a fault, a heal or a move. No run keeps them, so it is repeated in a worker."""

from __future__ import annotations

from capgame.analyses.reruns.rerun import Rerun
from capgame.game.request_path import RequestHop, hop_end, message_epoch
from capgame.playground.state import PlaygroundState
from capgame.values.wire import wire_name
from capgame.views.experiment.activity import Activity, ShownMessage


def trace_step(state: PlaygroundState, since_us: int, product: int) -> tuple[RequestHop, ...]:
    """Return the messages that the map showed from `since_us` to the state's time."""
    past = state.past
    with Rerun.start(past.config, past.moves) as rerun:
        session = rerun.session
        session.shown = product
        rerun.advance(max(0, since_us - 1))
        activity = Activity(session)
        rerun.advance(since_us)
        is_lost: dict[ShownMessage, bool] = {}
        while True:
            is_lost |= {message: activity.will_be_lost(message) for message in activity.in_flight}
            if session.now >= past.until:
                return tuple(
                    _hop(message, lost) for message, lost in is_lost.items() if message.sent.sent_us >= since_us
                )
            rerun.advance(int(min(past.until, session.timeline.next_event_us)))


def play_steps(state: PlaygroundState) -> None:
    """Play an experiment up to its time, to see that it neither crashes nor hangs."""
    past = state.past
    with Rerun.start(past.config, past.moves) as rerun:
        rerun.advance(past.until)


def _hop(message: ShownMessage, is_lost: bool) -> RequestHop:
    sent = message.sent
    return RequestHop(
        hop_end(sent.source),
        hop_end(sent.target),
        sent.sent_us,
        sent.arrives_us,
        wire_name(type(sent.payload)),
        lost=is_lost,
        carries_request=False,
        class_name=message.class_name,
        kind=message.kind,
        held=sent.is_held,
        rejection=sent.rejection,
        epoch=message_epoch(sent.payload),
    )
