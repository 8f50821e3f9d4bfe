"""Leases in a directory: a primary serves only while an external store confirms its role.

After Gray & Cheriton 1989 (Leases), as Patroni keeps its leader key in etcd. The directory is another product on the
same machines, with its own quorum and outages, and each lease is a register changed by compare-and-set. A machine uses
its local directory replica, as a client. A monitor site has none and rotates through the replicas that it can see.

Rules:
1. Clocks are not comparable, so no time is stored. The holder counts a lease from before it sent the request, and
   others count from when they first see it. The holder therefore stops first, as long as clocks run at the same rate.
2. A lease is granted to its holder, or to anyone if it is free, for an epoch at least as new as the previous one.
3. Failsafe, as in Patroni's DCS failsafe mode: a primary that cannot reach the directory continues only while all its
   backups confirm that they know no newer epoch. Each of them then refuses promotion until that lease ends, whatever
   the directory says when it returns.
"""

from __future__ import annotations

from typing import Any, NamedTuple, Protocol

from capgame.sim.cluster import Cluster
from capgame.sim.monitor import SiteMonitor
from capgame.sim.node import Node
from capgame.sim.requests import CLIENT_PREFIX, Ok, Read, Reply, Request, Write, format_message
from capgame.values.sequential import CAS
from capgame.values.wire import wire


@wire("Lease", "holder epoch")
class Lease(NamedTuple):
    """A lease's holder and epoch. An empty holder means that it is free."""

    holder: str
    epoch: int


class LeaseDirectory(Protocol):
    """A store that grants leases. Both methods return None if it does not answer, which proves nothing."""

    async def renew(self, asker: Node, lease: Lease, length_us: int) -> Lease | None:
        """Request a lease of `length_us` from now, and return the resulting lease, which may be another node's."""
        ...

    async def holder(self, asker: Node) -> Lease | None:
        """Return the current lease."""
        ...


LOCAL_ONE_WAY_US = 100  # between processes on one machine
DIRECTORY_TIMEOUT_US = 1_000_000


@wire("Kept", "holder epoch number length_us")
class StoredLease(NamedTuple):
    """A lease as it is stored in the directory. `number` changes with every renewal."""

    holder: str
    epoch: int
    number: int
    length_us: int


@wire("FirstSeen", "node kept since")
class LeaseObservation(NamedTuple):
    """A stored lease, and the time on a node's clock when that node first saw it."""

    node: Node
    kept: StoredLease
    since: int


NO_LEASE = StoredLease("", 0, 0, 0)


class ProductDirectory:
    """A `LeaseDirectory` for one product, kept in the registers of another product on the same machines."""

    def __init__(self, product: str, directory: Cluster) -> None:
        self._key = f"lease-{product or 'it'}"
        self._directory = directory
        self._replies: dict[int, Reply] = {}
        self._waiting: dict[int, Node] = {}
        self._observations: dict[str, LeaseObservation] = {}  # latest observation, by machine
        self._site_requests = 0  # number of requests from monitor sites, for round-robin
        for name in directory.members:
            directory.connect(self._endpoint(name), name, LOCAL_ONE_WAY_US)
            for site in directory.monitor_machines:
                directory.connect(self._endpoint(site), name, directory.links[site][name].one_way_us)
        for asker in (*directory.members, *directory.monitor_machines):
            directory.network.attach(self._endpoint(asker), self)

    def _endpoint(self, machine: str) -> str:
        return f"{CLIENT_PREFIX}{self._key}-{machine}"

    async def renew(self, asker: Node, lease: Lease, length_us: int) -> Lease | None:
        result = await self._read(asker)
        if result is None:
            return None
        current, stored = result
        is_held = self._may_hold(asker, current)
        if (is_held and current.holder != lease.holder) or current.epoch > lease.epoch:
            return Lease(current.holder if is_held else "", current.epoch)
        new_lease = StoredLease(lease.holder, lease.epoch, current.number + 1, length_us)
        changed = await self._compare_and_set(asker, stored, new_lease)
        if changed is None:
            return None
        return lease if changed else await self.holder(asker)  # another node changed it first

    async def holder(self, asker: Node) -> Lease | None:
        result = await self._read(asker)
        if result is None:
            return None
        current, stored = result
        if self._may_hold(asker, current):
            return Lease(current.holder, current.epoch)
        if current.holder:  # clear the expired lease, so that others need not wait it out
            await self._compare_and_set(asker, stored, current._replace(holder="", number=current.number + 1))
        return Lease("", current.epoch)

    def _may_hold(self, asker: Node, lease: StoredLease) -> bool:
        """Return whether the lease could still be valid, judging by when `asker` first saw it."""
        seen = self._observations.get(asker.name)
        if seen is None or seen.node is not asker or seen.kept != lease:
            seen = self._observations[asker.name] = LeaseObservation(asker, lease, asker.now)
        return bool(lease.holder) and asker.now < seen.since + lease.length_us

    async def _read(self, asker: Node) -> tuple[StoredLease, Any] | None:
        reply = await self._request(asker, Read(self._key, self._new_identity(asker)))
        if not isinstance(reply, Ok):
            return None
        return (reply.value if isinstance(reply.value, StoredLease) else NO_LEASE), reply.value

    async def _compare_and_set(self, asker: Node, stored: Any, new_lease: StoredLease) -> bool | None:
        """Compare-and-set the lease. Return whether it succeeded, or None if there was no answer."""
        reply = await self._request(asker, Write(self._key, (stored, new_lease), self._new_identity(asker), CAS))
        return not reply.no if isinstance(reply, Ok) else None

    def _new_identity(self, asker: Node) -> int:
        """Return a new request identity, since these requests are never retries of each other."""
        timeline = asker.machine.timeline
        timeline.calls += 1
        return -timeline.calls

    def _choose_replica(self, asker: Node) -> str | None:
        """Return the directory replica to contact, or None if a monitor site sees none."""
        if asker.name in self._directory.members:
            return asker.name
        monitor = asker.part(SiteMonitor)
        assert monitor is not None, asker.name
        reachable = [name for name in self._directory.members if monitor.in_sight(name)]
        self._site_requests += 1
        return reachable[self._site_requests % len(reachable)] if reachable else None

    async def _request(self, asker: Node, request: Request) -> Reply | None:
        replica = self._choose_replica(asker)
        if replica is None:
            return None
        timeline = asker.machine.timeline
        timeline.calls = call_id = timeline.calls + 1
        self._waiting[call_id] = asker
        self._directory.links[self._endpoint(asker.name)][replica].carry(call_id, request, format_message(request))
        until = asker.now + DIRECTORY_TIMEOUT_US
        asker.after(DIRECTORY_TIMEOUT_US, lambda _: self._time_out(asker, call_id))
        try:
            await asker.wait_until(
                lambda: call_id in self._replies or call_id not in self._waiting or asker.now >= until
            )
        finally:
            self._waiting.pop(call_id, None)
        return self._replies.pop(call_id, None)

    def _time_out(self, asker: Node, call_id: int) -> None:
        """Time out a call, even if the asker's clock has slowed down and has not reached the deadline yet."""
        self._waiting.pop(call_id, None)
        asker.signal()

    def arrive(self, envelope: tuple[str, int, Any]) -> None:
        """Pass a reply to the waiting node. A late reply is dropped."""
        _, call_id, reply = envelope
        asker = self._waiting.get(-call_id)
        if asker is not None:
            self._replies[-call_id] = reply
            asker.signal()
