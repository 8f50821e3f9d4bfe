"""Repeats a run to record its messages."""

from __future__ import annotations

from collections.abc import Sequence

from capgame.analyses.reruns.rerun import Rerun
from capgame.game.config import RunConfig
from capgame.sim.causality import SentMessage, trace_messages
from capgame.sim.moves import Move
from capgame.views.sequence.messages import MessageRecording


def record_messages(
    config: RunConfig,
    script: Sequence[tuple[int, Move]],
    since_us: int,
    until_us: int,
    *,
    product: int = 0,
    stopped_us: int | None = None,
    for_player: bool = False,
) -> MessageRecording:
    """Repeat a run and record one product's messages. It is settled if `until_us` is after its end or `stopped_us`.

    With `for_player`, the logs use plain words, and leave out what fog and undiscovered faults hide.
    """
    messages: list[SentMessage] = []
    with Rerun.start(config, script) as rerun:
        session = rerun.session
        session.full_rounds = None  # the final reads may be part of the proof
        session.services[product].requests.traces_paths = False
        end_us = session.duration if stopped_us is None else stopped_us
        if since_us > 0:
            rerun.advance(min(since_us, end_us) - 1)
        trace_messages(session.services[product].cluster, messages.append)
        rerun.advance(min(until_us, end_us))
        if until_us > end_us:
            rerun.settle()
    return MessageRecording(session, product, messages, for_player=for_player)
