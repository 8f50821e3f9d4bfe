"""A machine: its clock, disk and power, and the node that runs on it.

Rules:
1. A crash first stops all sends, writes and new tasks, then cancels the node's tasks. Messages already sent still
   arrive.
2. A restart creates a new node on the same disk. All other state is lost.
3. A message goes to whichever incarnation is up when it arrives. It is dropped if that one has not started yet.
4. When several products share a cluster, each has a tenant on every machine, with its own node and disk. Tenants share
   the host's clock, queue and faults.
5. A pause holds back timers and messages, and the resume delivers them in their original order.
6. A machine has a queue only if it has a declared capacity or a fault has slowed it or filled its disk. Otherwise it
   handles messages immediately.
"""

from __future__ import annotations

from collections.abc import Callable

from capgame.sim.capacity import UNLIMITED_CAPACITY, Capacity, ServiceQueue
from capgame.sim.clock import MachineClock
from capgame.sim.disk import Disk
from capgame.sim.incarnation import Incarnation
from capgame.sim.network import Envelope, MessageSink
from capgame.sim.timeline import Timeline

DISK_SYNC_US = 1_000  # one fsync on an SSD


class Machine:
    """One computer in the cluster. `make(machine, boot)` creates the node for each boot."""

    def __init__(
        self,
        timeline: Timeline,
        name: str,
        region: str,
        make: Callable[[Machine, int], Incarnation],
        capacity: Capacity = UNLIMITED_CAPACITY,
        host: Machine | None = None,
    ) -> None:
        self.timeline = timeline
        self.name, self.region = name, region
        self.clock: MachineClock = host.clock if host is not None else MachineClock(timeline)
        self.tenants: list[Machine] = []  # other products' replicas on this computer; faults apply to them too
        self._host = host
        if host is not None:
            host.tenants.append(self)
        self.disk = Disk(timeline, DISK_SYNC_US)
        self.node: Incarnation | None = None
        self.paused = False
        self.drained = False  # set by the operator: clients avoid this machine
        self.reads = ""  # set by the operator: "stale", "strong", or "" for the strategy's default
        self.frozen = False  # set by the operator: writes are refused
        self.fenced = False  # set by the operator: all requests are refused
        self.aborted = False  # a node stopped it, and it has not been booted since
        self.before_crash: Callable[[str], None] | None = None  # gets the disk's fate; must not affect the run
        self.boots = 0
        self.slowness = 1  # current slowdown factor
        self.queue: ServiceQueue | None = ServiceQueue(self, capacity) if capacity.service_us else None
        self._capacity = capacity
        if host is not None:
            self.queue = host.queue  # tenants share the host's queue
        self._make_node = make
        self.arrive: MessageSink = _drop_message  # receives incoming messages; kept current by `update_receiver`

    @property
    def up(self) -> bool:
        """Whether the machine is running and not paused."""
        return self.node is not None and not self.paused

    def boot(self) -> None:
        assert self.node is None, f"{self.name} is up already"
        self.boots += 1
        self.aborted = False
        self.node = self._make_node(self, self.boots)
        self.update_receiver()
        self.node.start()
        for tenant in self.tenants:
            tenant.boot()

    def crash(self, fate: str = "keep") -> None:
        """Stop the node. `fate` says what happens to the disk: "keep", "lose" (unsynced writes) or "wipe"."""
        if self.before_crash is not None:
            self.before_crash(fate)
        node, self.node = self.node, None
        self.paused = False
        self.update_receiver()
        if node is not None:
            self.timeline.kill(node.owner)
        if self.queue is not None and self._host is None:
            self.queue.crash()
        self.disk.crash(fate)
        for tenant in self.tenants:
            tenant.crash(fate)

    def abort(self) -> None:
        """Crash at the node's own request, until it is restarted. Tenants stop too, since they share the queue."""
        host = self._host or self
        host.crash()
        host.aborted = True

    def pause(self) -> None:
        """Freeze the node without its knowledge, like a long garbage-collection pause."""
        if self.node is not None and not self.paused:
            self.timeline.pause(self.node.owner)
            if self.queue is not None and self._host is None:
                self.queue.pause()
            self.paused = True
            self.update_receiver()
        for tenant in self.tenants:
            tenant.pause()

    def resume(self) -> None:
        """Continue after `pause`."""
        if self.node is not None and self.paused:
            self.paused = False
            self.update_receiver()
            if self.queue is not None and self._host is None:
                self.queue.resume()
            self.timeline.resume(self.node.owner)
        for tenant in self.tenants:
            tenant.resume()

    def slow(self, factor: int) -> None:
        """Multiply the service time by `factor`; 1 restores normal speed."""
        self._ensure_queue().slow(factor)
        for machine in (self, *self.tenants):
            machine.slowness = factor

    def set_disk_full(self, full: bool) -> None:
        """Mark the disk as full, or as having space again."""
        self._ensure_queue()
        for machine in (self, *self.tenants):
            machine.disk.full = full

    def set_disk_lies(self, lies: bool) -> None:
        """Make the disk acknowledge syncs without persisting them, or behave correctly again."""
        for machine in (self, *self.tenants):
            machine.disk.lies = lies

    def _ensure_queue(self) -> ServiceQueue:
        if self.queue is None:
            self.queue = ServiceQueue(self, self._capacity)
            for machine in (self, *self.tenants):
                machine.queue = self.queue
                machine.update_receiver()
        return self.queue

    def update_receiver(self) -> None:
        """Update `arrive` after a change of state, so that the state need not be checked for every message."""
        node = self.node
        if node is None or not node.ready:
            self.arrive = _drop_message
        elif self.paused:
            self.arrive = self._hold
        else:
            self.arrive = node.receive if self.queue is None else self._enqueue

    def _hold(self, envelope: Envelope) -> None:
        assert self.node is not None, "a machine that is down holds nothing"
        self.node.owner.held.append((self.node.receive if self.queue is None else self._enqueue, envelope))

    def _enqueue(self, envelope: Envelope) -> None:
        assert self.queue is not None, "the machine must have a queue"
        self.queue.take(self, envelope)


def _drop_message(_: Envelope) -> None:
    """Discard a message, because no node is running."""
