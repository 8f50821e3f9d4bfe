"""The last few seconds of a product's traced messages, from which the map takes a request's critical path."""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from operator import attrgetter

from capgame.game.scoring.meters import GROUP_WINDOW_US
from capgame.levels.level import Level
from capgame.sim.causality import MessageTracer, SentMessage, trace_messages
from capgame.sim.cluster import Cluster
from capgame.values.legs import Leg
from capgame.values.units import SECOND_US

_SENT_US = attrgetter("sent_us")


def trace_span_us(level: Level) -> int:
    """Return how long ago a request on the map may have begun. It ended within a window up to the last whole second."""
    return SECOND_US + GROUP_WINDOW_US + max(level.timeout_us.values())


class RecentTrace:
    """Keeps a cluster's messages for `span_us`, from `start` until `stop`."""

    def __init__(self, cluster: Cluster, span_us: int) -> None:
        self._cluster = cluster
        self._span_us = span_us
        self._messages: list[SentMessage] = []  # in the order of sending
        self._listener = self._messages.append
        self._tracer: MessageTracer | None = None
        # The paths found in this second, by operation id and end. The map asks for the same ones in every frame.
        self.paths: dict[tuple[int, int], tuple[Leg, ...]] = {}

    def start(self) -> None:
        if self._tracer is None:
            self._tracer = trace_messages(self._cluster, self._listener, is_light=True)
            self._cluster.timeline.observers.append(self._drop_old_messages)

    def stop(self) -> None:
        """Stop tracing. The messages so far stay."""
        if self._tracer is not None:
            self._tracer.remove_listener(self._listener)
            self._cluster.timeline.observers.remove(self._drop_old_messages)
            self._tracer = None

    def between(self, first_us: int, last_us: int) -> list[SentMessage]:
        """Return the messages that were sent at or between these times."""
        start = bisect_left(self._messages, first_us, key=_SENT_US)
        end = bisect_right(self._messages, last_us, key=_SENT_US)
        return self._messages[start:end]

    def _drop_old_messages(self) -> None:
        assert self._tracer is not None, "only a running trace drops messages"
        count = bisect_left(self._messages, self._cluster.timeline.now - self._span_us, key=_SENT_US)
        self._tracer.release(self._messages[:count])
        del self._messages[:count]
        self.paths.clear()
