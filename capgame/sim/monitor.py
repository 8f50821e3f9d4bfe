"""The monitor: sites that ping every machine and exchange reports about which ones they cannot reach.

Rules:
1. A site is a region (`east`), a separate name (`cloud`, `ops`) or a node. The first two kinds have their own machine
   and links, which a partition that names the site cuts. A site on a node fails with that node. Without configured
   sites, the replicas monitor each other.
2. A site knows only its `sightings`: the last reply from each machine and when it arrived. A failed check says that a
   path is broken, not that a machine is down.
3. A machine is missing when a quorum of sites have not seen it for `detect`. The cluster is leaderless when, for that
   long, a quorum have seen no leader of the newest epoch that they know. Reports older than a second do not count.
4. Among the sites that can hear each other, the first in the level's order acts for all. With a quorum of half the
   sites or fewer, two may act at once; nothing here prevents that.

Without bounds on message delay no detector is both complete and accurate (Chandra & Toueg 1996, Unreliable Failure
Detectors). The design follows Redis Sentinel: subjectively down, objectively down, and one sentinel that acts.
"""

from __future__ import annotations

from collections.abc import Callable, Coroutine
from dataclasses import dataclass
from typing import Any, NamedTuple

from capgame.sim.cluster import Cluster
from capgame.sim.geography import MonitorConfig, monitor_endpoints, monitor_quorum
from capgame.sim.handlers import NodeComponent, on
from capgame.sim.machine import Machine
from capgame.sim.node import Node
from capgame.sim.requests import Ping, Vitals
from capgame.values.wire import wire

PING_INTERVAL_US = 250_000
REPORT_TTL_US = 1_000_000  # how long a report or a ping result counts as current


@wire("Report", "missed leaderless recovered")
class MonitorReport(NamedTuple):
    """One site's report to the others: the machines unseen for `detect`, and whether it sees no leader."""

    missed: tuple[str, ...]
    leaderless: bool
    recovered: int  # epoch of the last known failover; 0 if none


@dataclass(frozen=True, slots=True)
class PingResult:
    """A machine's latest reply to a ping, and when it arrived."""

    at: int
    vitals: Vitals


class SiteMonitor(NodeComponent):
    """The failure detector at one site. Subclasses override `watch` to act on what it detects."""

    def __init__(self, node: Node) -> None:
        self.node = node
        self.sightings: dict[str, PingResult] = {}
        self._reports: dict[str, tuple[int, MonitorReport]] = {}
        self._started_at = node.now  # a machine never seen counts as missing only from this time
        self._leader_seen_at = node.now
        self.last_leader = ""  # the node last seen leading the newest epoch
        self.newest_epoch = 0
        self.recovered = 0  # epoch of the last known failover
        self.recovered_at = node.now  # when this site learned of that failover

    @property
    def seats(self) -> tuple[str, ...]:
        """The network names of all sites, in the level's order."""
        return monitor_endpoints(self.node.cluster.geography)

    @property
    def detect_us(self) -> int:
        """How long a machine must be unseen to count as missing."""
        monitor = self.node.cluster.geography.monitor or MonitorConfig()
        detect: int = self.node.cluster.knobs.get("detect", monitor.detect_us)
        return detect

    async def run_monitor(self) -> None:
        """Run `look` and `watch` periodically, forever."""
        while True:
            self.look()
            self.watch()
            await self.node.sleep(PING_INTERVAL_US)

    def look(self) -> None:
        """Ping every machine, and send this site's report to the other sites."""
        machines = tuple(self.node.cluster.machines)
        if self.node.name in machines:
            self.see(self.node.name, self.node.vitals())
        self.node.broadcast(Ping(), [name for name in machines if name != self.node.name])
        self.node.broadcast(self.report(), [site for site in self.seats if site != self.node.name])

    def give_up_on_leader(self) -> None:
        """Count the leader as unseen for `detect`, until it next answers."""
        self._leader_seen_at = min(self._leader_seen_at, self.node.now - self.detect_us)
        self.look()
        self.watch()

    def watch(self) -> None:
        """Act on the current observations. The default does nothing."""

    @on(Vitals)
    def see(self, source: str, vitals: Vitals) -> None:
        """Record the status that `source` has just reported."""
        self.sightings[source] = PingResult(self.node.now, vitals)
        self.newest_epoch = max(self.newest_epoch, vitals.epoch)
        if vitals.leads and vitals.epoch == self.newest_epoch:
            self.last_leader, self._leader_seen_at = source, self.node.now

    @on(MonitorReport)
    def record_report(self, source: str, report: MonitorReport) -> None:
        """Store another site's report.

        The first report after a gap has its suspicions removed, because they date from before the links came back.
        """
        previous = self._reports.get(source)
        if previous is None or self.node.now - previous[0] >= REPORT_TTL_US:
            report = report._replace(missed=(), leaderless=False)
        self._reports[source] = (self.node.now, report)
        self.record_recovery(report.recovered)

    def record_recovery(self, epoch: int) -> None:
        """Record a failover to `epoch`, unless a later one is known."""
        if epoch > self.recovered:
            self.recovered, self.recovered_at = epoch, self.node.now

    def report(self) -> MonitorReport:
        """Return this site's own observations."""
        overdue_at = self.node.now - self.detect_us
        missed = tuple(name for name in self.node.cluster.machines if self._last_seen_at(name) <= overdue_at)
        return MonitorReport(missed, self._leader_seen_at <= overdue_at, self.recovered)

    def _last_seen_at(self, name: str) -> int:
        last_ping = self.sightings.get(name)
        return last_ping.at if last_ping else self._started_at

    def in_sight(self, name: str) -> bool:
        """Return whether the machine has answered a ping recently."""
        last_ping = self.sightings.get(name)
        return last_ping is not None and self.node.now - last_ping.at < REPORT_TTL_US

    @property
    def current_reports(self) -> dict[str, MonitorReport]:
        """The current reports of this site and of the sites that it can hear, in the level's order."""
        fresh = {site: report for site, (at, report) in self._reports.items() if self.node.now - at < REPORT_TTL_US}
        fresh[self.node.name] = self.report()
        return {site: fresh[site] for site in self.seats if site in fresh}

    def _quorum(self) -> int:
        return monitor_quorum(self.node.cluster.geography)

    def missing(self, name: str) -> bool:
        """Return whether a quorum of sites cannot see the machine."""
        return sum(name in report.missed for report in self.current_reports.values()) >= self._quorum()

    @property
    def headless(self) -> bool:
        """Whether a quorum of sites see no leader."""
        return sum(report.leaderless for report in self.current_reports.values()) >= self._quorum()

    @property
    def acts(self) -> bool:
        """Whether this site is the one that acts for all the sites that it can hear."""
        return next(iter(self.current_reports)) == self.node.name

    def begin(self, function: Callable[[], Coroutine[Any, Any, object]]) -> None:
        """Start a monitor task, which is not cancelled when the node changes its role as a replica."""
        self.node.machine.timeline.spawn(self.node.owner, function)


class MonitorNode(Node, SiteMonitor):
    """The node that runs on a monitor site's dedicated machine."""

    def __init__(self, machine: Machine, cluster: Cluster, boot: int) -> None:
        Node.__init__(self, machine, cluster, boot)
        SiteMonitor.__init__(self, self)

    async def main(self) -> None:
        await self.run_monitor()


def console_monitor(cluster: Cluster, site: str = "") -> SiteMonitor | None:
    """Return the monitor at `site` (default: the one that the console uses), or None if it is down."""
    node = cluster.monitor_node(site)
    return node.part(SiteMonitor) if node is not None else None
