"""Links between endpoints: latency, loss, duplication, reordering and bandwidth.

Rules:
1. A link is one direction between two endpoints: nodes (`n1`) or a region's clients (`c:us`). Clients have their own
   links, so they may reach a node that another replica cannot.
2. A message needs its link to be up both when it departs and when it arrives. A link is down while any fault cuts it.
   When faults overlap, delays add up, probabilities combine, and the lowest bandwidth applies.
3. Bandwidth counts messages, regardless of size. Each direction has its own queue, and a message that would wait longer
   than `MAX_QUEUE_DELAY_US` is dropped.
4. Each link has two random streams, for transit times and for faults, so a fault on one link never affects another.
5. Jitter alone can reorder messages. Use a `ReliableStream` where order matters.
"""

from __future__ import annotations

from collections.abc import Callable
from heapq import heappush
from math import floor
from typing import Any, NamedTuple, Protocol

from capgame.sim.rng import chance, random_below
from capgame.sim.timeline import RANK_MESSAGE, Timeline

MILLION = 1_000_000
BILLION = 1_000_000_000  # microseconds per 1,000 seconds; rates count events per 1,000 seconds
MAX_QUEUE_DELAY_US = 500_000

Envelope = tuple[str, int, Any]  # (source, call id, body); the id is 0 if no reply is expected, and negative in a reply
MessageSink = Callable[[Envelope], object]


class Endpoint(Protocol):
    """The receiving end of a link."""

    @property
    def arrive(self) -> MessageSink:
        """The function that receives messages. It is looked up for each message, because it can change."""


MessageInFlight = tuple[str, str, int, int, bool, int, Any]  # source, target, sent, arrives, lost, call id, body
MessageObserver = Callable[[MessageInFlight], None]


class LinkImpairment(NamedTuple):
    """The effect of one or more faults on a link that stays up."""

    delay_us: int = 0
    loss_ppm: int = 0
    duplicate_ppm: int = 0
    reorder_ppm: int = 0
    bandwidth_milli: int = 0  # messages per 1,000 seconds; 0 means unlimited

    def join(self, other: LinkImpairment) -> LinkImpairment:
        """Return the combined effect of both impairments."""
        limits = [limit for limit in (self.bandwidth_milli, other.bandwidth_milli) if limit]
        return LinkImpairment(
            self.delay_us + other.delay_us,
            _combined_probability_ppm(self.loss_ppm, other.loss_ppm),
            _combined_probability_ppm(self.duplicate_ppm, other.duplicate_ppm),
            _combined_probability_ppm(self.reorder_ppm, other.reorder_ppm),
            min(limits, default=0),
        )


NO_IMPAIRMENT = LinkImpairment()


class ImpairmentGroup:
    """A run of consecutive identical impairments on a link.

    Thousands can be active at once and any of them may end, so their combined effect is cached for each count.
    """

    __slots__ = ("count", "joined", "trouble")

    def __init__(self, trouble: LinkImpairment) -> None:
        self.trouble = trouble
        self.count = 0
        self.joined: list[LinkImpairment] = []  # joined[i]: the effect of i + 1 of them and all earlier groups

    def after(self, before: LinkImpairment) -> LinkImpairment:
        """Return the effect of this group combined with `before`, the effect of all earlier groups."""
        joined = self.joined
        while len(joined) < self.count:
            joined.append((joined[-1] if joined else before).join(self.trouble))
        return joined[self.count - 1]


class Link:
    """One direction between two endpoints."""

    __slots__ = (
        "_arrival",
        "_draw_impairment",
        "_draw_transit",
        "_faults",
        "_free_at",
        "_jitter_span_us",
        "_min_transit_us",
        "_record",
        "_timeline",
        "_trace_label",
        "down",
        "endpoint",
        "is_impaired",
        "one_way_us",
        "source",
        "target",
        "watcher",
    )

    def __init__(
        self, timeline: Timeline, source: str, target: str, one_way_us: int, jitter_ppm: int, product: str = ""
    ) -> None:
        self.source, self.target = source, target
        self.one_way_us = one_way_us
        self.endpoint: Endpoint | None = None
        self.watcher: MessageObserver | None = None
        self.down = 0  # number of faults that currently cut the link
        self._faults: list[ImpairmentGroup] = []  # in start order, which affects the rounding of probabilities
        self.is_impaired = False
        self._free_at = 0  # when the bandwidth queue will be empty
        self._timeline = timeline
        # Bound once, because every message uses them.
        self._arrival = self._deliver
        self._record = timeline.trace.lines.append
        prefix = f"{product}:" if product else ""
        self._trace_label = f"{prefix}{source}>{target}"
        self._min_transit_us = one_way_us - one_way_us * jitter_ppm // MILLION
        self._jitter_span_us = 2 * (one_way_us - self._min_transit_us) + 1
        self._draw_transit = timeline.streams.draw(f"net/{prefix}{source}-{target}")
        self._draw_impairment = timeline.streams.draw(f"trouble/{prefix}{source}-{target}")

    @property
    def fastest_us(self) -> int:
        """The minimum transit time, at the lowest jitter."""
        return self._min_transit_us

    def carry(self, call_id: int, body: Any, text: str) -> None:
        """Send a message now. `text` is the body formatted for the trace."""
        timeline = self._timeline
        now = timeline.now
        arrives = now + self._min_transit_us + floor(self._draw_transit() * self._jitter_span_us)
        if self.down or self.is_impaired:
            self._carry_impaired(call_id, body, text, arrives)
            return
        if text:  # empty if the run has no trace
            self._record(f"{now} {self._trace_label} {call_id} {text}")
        if self.watcher is not None:
            self.watcher((self.source, self.target, now, arrives, False, call_id, body))
        timeline.tickets = ticket = timeline.tickets + 1  # inlines `Timeline.at`: half of all events are messages
        entry = arrives, RANK_MESSAGE, ticket, timeline.world, self._arrival, (self.source, call_id, body)
        heappush(timeline.heap, entry)

    def _carry_impaired(self, call_id: int, body: Any, text: str, arrives: int) -> None:
        timeline, draw = self._timeline, self._draw_impairment
        delay_us, loss_ppm, duplicate_ppm, reorder_ppm, bandwidth_milli = (
            self.trouble if self.is_impaired else NO_IMPAIRMENT
        )
        lost, duplicated, reordered = chance(draw, loss_ppm), chance(draw, duplicate_ppm), chance(draw, reorder_ppm)
        queued_us = self._reserve_slot(bandwidth_milli) if bandwidth_milli and not self.down else 0
        dropped = bool(self.down) or lost or queued_us > MAX_QUEUE_DELAY_US
        arrives += queued_us + delay_us + (random_below(draw, 4 * self.one_way_us + 1) if reordered else 0)
        if text:
            timeline.record(f"{self._trace_label} {call_id} {text}{' lost' if dropped else ''}")
        if self.watcher is not None:
            self.watcher((self.source, self.target, timeline.now, arrives, dropped, call_id, body))
        if dropped:
            return
        envelope = (self.source, call_id, body)
        timeline.at(arrives, RANK_MESSAGE, timeline.world, self._deliver, envelope)
        if duplicated:
            timeline.at(
                arrives + random_below(draw, self._jitter_span_us),
                RANK_MESSAGE,
                timeline.world,
                self._deliver,
                envelope,
            )

    def deliver_at(self, when: int, envelope: Envelope) -> None:
        """Deliver a message that was sent earlier, if the link is up then."""
        self._timeline.at(when, RANK_MESSAGE, self._timeline.world, self._deliver, envelope)

    def _reserve_slot(self, bandwidth_milli: int) -> int:
        """Return the wait for a transmission slot, in microseconds, and reserve it unless the queue is full."""
        now = self._timeline.now
        departs_at = max(now, self._free_at)
        if departs_at - now <= MAX_QUEUE_DELAY_US:
            self._free_at = departs_at + BILLION // bandwidth_milli
        return departs_at - now

    def _deliver(self, envelope: Envelope) -> None:
        if self.down:
            self._timeline.record(f"{self._trace_label} {envelope[1]} lost on arrival")
        elif self.endpoint is not None:
            self.endpoint.arrive(envelope)

    @property
    def trouble(self) -> LinkImpairment:
        """The combined effect of all active impairments, computed on demand: thousands may end between two messages."""
        combined = NO_IMPAIRMENT
        for group in self._faults:
            combined = group.after(combined)
        return combined

    def impair(self, trouble: LinkImpairment) -> None:
        """Add an impairment."""
        if not self._faults or self._faults[-1].trouble != trouble:
            self._faults.append(ImpairmentGroup(trouble))
        self._faults[-1].count += 1
        self.is_impaired = self.is_impaired or any(trouble)

    def calm(self, trouble: LinkImpairment) -> None:
        """Remove one impairment that `impair` added."""
        index = [group.trouble for group in self._faults].index(trouble)
        self._faults[index].count -= 1
        for later in self._faults[index + 1 :]:
            later.joined.clear()
        if not self._faults[index].count:
            del self._faults[index]
        self.is_impaired = any(any(group.trouble) for group in self._faults)


class Network:
    """All links of a cluster, by (source, target)."""

    def __init__(self, timeline: Timeline, jitter_ppm: int = 100_000, product: str = "") -> None:
        self.links: dict[tuple[str, str], Link] = {}
        self.tenants: list[Network] = []  # other products' networks on the same wires; faults apply to them too
        self._timeline = timeline
        self._jitter_ppm = jitter_ppm
        self._product = product

    def connect(self, source: str, target: str, one_way_us: int) -> None:
        self.links[source, target] = Link(self._timeline, source, target, one_way_us, self._jitter_ppm, self._product)

    def attach(self, name: str, endpoint: Endpoint) -> None:
        """Deliver messages addressed to `name` to `endpoint`."""
        for (_, target), link in self.links.items():
            if target == name:
                link.endpoint = endpoint

    def leaving(self, name: str) -> dict[str, Link]:
        """Return the links that start at `name`, by target."""
        return {target: link for (source, target), link in self.links.items() if source == name}

    def cut(self, pairs: list[tuple[str, str]]) -> None:
        """Take these directed links down. Cuts are counted, and each needs its own `heal`."""
        for pair in pairs:
            if pair in self.links:
                self.links[pair].down += 1
        for tenant in self.tenants:
            tenant.cut(pairs)

    def heal(self, pairs: list[tuple[str, str]]) -> None:
        """Undo one `cut` of these links."""
        for pair in pairs:
            if pair in self.links:
                self.links[pair].down -= 1
        for tenant in self.tenants:
            tenant.heal(pairs)

    def impair(self, pairs: list[tuple[str, str]], effects: dict[str, int]) -> None:
        """Add an impairment to these links. `effects` holds fields of `LinkImpairment`."""
        for pair in pairs:
            if pair in self.links:
                self.links[pair].impair(LinkImpairment(**effects))
        for tenant in self.tenants:
            tenant.impair(pairs, effects)

    def calm(self, pairs: list[tuple[str, str]], effects: dict[str, int]) -> None:
        """Undo one `impair` of these links with the same `effects`."""
        for pair in pairs:
            if pair in self.links:
                self.links[pair].calm(LinkImpairment(**effects))
        for tenant in self.tenants:
            tenant.calm(pairs, effects)


def _combined_probability_ppm(first_ppm: int, second_ppm: int) -> int:
    """Return the probability that at least one of two independent events happens."""
    return MILLION - (MILLION - first_ppm) * (MILLION - second_ppm) // MILLION
