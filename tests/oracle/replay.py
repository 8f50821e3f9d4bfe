"""Plays a night once more, and watches its machines and links. It uses nothing that the account records."""

from __future__ import annotations

from bisect import bisect_right
from dataclasses import fields, is_dataclass
from itertools import groupby
from typing import NamedTuple

from capgame.sim.requests import Write
from tests.oracle.truth import Truth

LOOK_EVERY_US = 50_000


class Flight(NamedTuple):
    source: str
    target: str
    sent_us: int
    arrives_us: int
    is_lost: bool
    call_id: int
    body: object


class WatchedNight:
    """The state of every product at short intervals and after each fault or move, and every message of the run."""

    def __init__(self, night):
        original = night.run.judged
        self.end_us = night.result.stopped_us or original.duration
        events = [change.at for change in original.nemesis.changes]
        events += [record.due for record in original.operator.records if record.done]
        events += [active.began for active in original.nemesis.begun]
        instants = {*range(0, self.end_us, LOOK_EVERY_US), *(at + 1 for at in events), self.end_us - 1}
        self._times = sorted(at for at in instants if at < self.end_us)
        self._flights = {service.name: [] for service in original.services}
        self._truth = None
        hooks = [(at, self._look) for at in self._times]
        night.choices.run(night.level, traced=False, hooks=hooks, until_us=night.result.stopped_us)

    def _look(self, session):
        if self._truth is None:
            self._truth = Truth(session)
            for service in session.services:
                for link in service.cluster.network.links.values():
                    link.watcher = self._flights[service.name].append
        if session is self._truth.session:  # a stopped run is played twice
            self._truth.record()

    def moments(self, product, since_us, until_us):
        """Return (time, state) for the looks of the shift in a period, beginning with the last one before it."""
        first = max(0, bisect_right(self._times, since_us) - 1)
        last = bisect_right(self._times, until_us)
        return [(at, self._truth.at(at, product)) for at in self._times[first:last]]

    def takeovers(self, product):
        """Return (time, node) for each look at which another node led, in an epoch in which nobody had before."""
        takeovers = []
        newest_epoch = -1
        for at, moment in self.moments(product, 0, self.end_us):
            for name, machine in moment.machines.items():
                if machine.status and machine.status.leads and machine.status.epoch > newest_epoch:
                    newest_epoch = machine.status.epoch
                    takeovers.append((at, name))
        return [next(reign) for _, reign in groupby(takeovers, key=lambda takeover: takeover[1])]

    def writes_received(self, product, node, until_us):
        """Return the identities of the writes that other replicas had sent to a node, and that had arrived by then."""
        identities = set()
        for flight in map(Flight._make, self._flights[product]):
            is_forwarded = isinstance(flight.body, Write) or flight.source.startswith("c:")
            if flight.target == node and not (flight.is_lost or is_forwarded) and flight.arrives_us <= until_us:
                identities.update(self._taken_in(product, flight))
        return identities

    def flights(self, product, since_us, until_us):
        """Return the messages that were sent in a period."""
        return [
            flight for flight in map(Flight._make, self._flights[product]) if since_us <= flight.sent_us <= until_us
        ]

    def first_arrivals(self, product, key):
        """Return when each value of a register first reached a replica from its customer."""
        arrivals = {}
        for flight in map(Flight._make, self._flights[product]):
            if isinstance(flight.body, Write) and flight.body.key == key and not flight.is_lost:
                value = flight.body.value
                arrivals[value] = min(flight.arrives_us, arrivals.get(value, flight.arrives_us))
        return arrivals

    def _taken_in(self, product, flight):
        [(_, moment), *_] = self.moments(product, flight.arrives_us, flight.arrives_us)
        was_cut_on_its_way = (flight.source, flight.target) in moment.down_links
        if was_cut_on_its_way or not moment.machines[flight.target].running:
            return []
        return [write.identity for write in _writes_in(flight.body)]


def _writes_in(body):
    if isinstance(body, Write):
        yield body
    elif isinstance(body, tuple):
        for part in body:
            yield from _writes_in(part)
    elif is_dataclass(body):
        for field in fields(body):
            yield from _writes_in(getattr(body, field.name))
