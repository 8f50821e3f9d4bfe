"""One service of a run: the replicas of a strategy, the clients of a workload, and their judge.

Most levels have one service. A level with several products runs one service for each on the same machines, with its own
strategy, budgets and stars.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from functools import cached_property, partial
from itertools import takewhile
from typing import TYPE_CHECKING

from capgame.checkers.anomaly import Anomaly, AnomalyKind
from capgame.checkers.split_brain import SplitBrainChecker
from capgame.game.config import RunConfig, build_client_config, build_geography, build_workload
from capgame.game.events import EventLog
from capgame.game.final_check import check_final_state
from capgame.game.forks import ForkLog
from capgame.game.harm_log import HarmLog
from capgame.game.inspection import explain_rejection
from capgame.game.ledger.entries import LiveLedger
from capgame.game.ledger.records import ClusterRecords
from capgame.game.log_growth import LOG_GROWTH_WINDOW_S, LogGrowthMeter
from capgame.game.move_tracker import MoveTracker
from capgame.game.recent_trace import RecentTrace, trace_span_us
from capgame.game.replica_reports import ReplicaProbe, losses_at, read_live_ledger
from capgame.game.requests import RequestSender
from capgame.game.scoring.budgets import Tally, offered_value, parse_amounts
from capgame.game.scoring.judge import Charge, Judge
from capgame.game.scoring.leases import read_lease_rules
from capgame.game.scoring.meters import GROUP_WINDOW_US, Meters
from capgame.i18n import punctuate
from capgame.levels.level import checks_split_brain
from capgame.levels.sections.cluster import RateStep
from capgame.sim.auditor import FinalValues
from capgame.sim.clients import RequestClients
from capgame.sim.cluster import Cluster, client_endpoint
from capgame.sim.group import Arrival, IdCounters
from capgame.sim.machine import Machine
from capgame.sim.nemesis.runner import ActiveFault
from capgame.sim.network import MessageInFlight
from capgame.sim.node import Node
from capgame.sim.timeline import Timeline
from capgame.sim.workers import LockWorkers
from capgame.sim.workloads.arrivals import draw_arrivals
from capgame.sim.workloads.lock import LockWorkload
from capgame.strategies.inspector import ReplicaInspector
from capgame.strategies.locks import TTL
from capgame.strategies.resource import ProtectedResource
from capgame.strategies.strategy import NodeStatus, Strategy
from capgame.values.applied_attempts import AppliedAttempts
from capgame.values.sequential import CAS
from capgame.values.units import WHOLE_PPM

if TYPE_CHECKING:
    from capgame.game.holdings import HoldingsTracker

MAX_TRACKED_MESSAGES = 300  # node-to-node messages that a watched service keeps
TOLERABLE_TRUTH_SHARE = 0.5  # share of the truth budget; see `Service.tolerates_anomalies`


# (service, node, time) -> the fault that probably made the node answer wrongly, or "".
ExplainAnomaly = Callable[["Service", str, int], str]


class Service:
    """A running product. `host` is the service whose machines it shares, or None if it owns them."""

    def __init__(
        self,
        timeline: Timeline,
        config: RunConfig,
        log: EventLog,
        explain: ExplainAnomaly,
        host: Service | None = None,
    ) -> None:
        self.config = config
        self.name = config.product
        self.level = config.level
        self.timeline = timeline
        self.workload = build_workload(self.level, self.name)
        self.cluster: Cluster = Cluster(
            timeline,
            build_geography(self.level),
            self._create_node,
            config.knobs,
            self.workload.sequential,
            product=self.name if host is not None else "",
            host=host.cluster if host is not None else None,
            monitor_class=config.strategy.monitor_node_class,
        )
        self.cluster.stocks = self.workload.stocks
        self.cluster.write_order = self.workload.write_order
        if self.workload.reader.is_sum and _records_attempts(config.strategy):
            self.workload.applied_attempts = AppliedAttempts()
            self.cluster.evidence.applied_attempts = self.workload.applied_attempts
        self.cluster.clients_retry = self.level.workload.retry > 0
        self.final_values: FinalValues = {}  # each replica's answers in the settle phase
        self.silent_nodes: dict[str, tuple[str, ...]] = {}  # by key: the replicas that were read and gave no answer
        self.responders: dict[str, str] = {}  # by node: the replica that answered the final reads for it
        self.lifted_fences: tuple[str, ...] = ()  # the nodes that the player left fenced, once the shift has ended
        self.skipped_final_reads = False  # if so, the trace differs from that of a full run
        self.recent_messages: deque[MessageInFlight] = deque(maxlen=MAX_TRACKED_MESSAGES)
        self.recent_trace = RecentTrace(self.cluster, trace_span_us(self.level))
        self.probe_reports: dict[str, str] = {}  # the latest probe report for each machine
        self.reported_links: set[tuple[int, str]] = set()  # node-to-node link measurements that were already reported
        self._live_ledger: tuple[tuple[int, int], LiveLedger] | None = None  # the latest, after its instant
        self.shown_clauses: dict[str, str] = {}  # by `Anomaly.because`: what a screen says instead, if that differs
        self.forks = ForkLog(self)
        self.harm_log = HarmLog(self)
        self.cluster.before_takeover = self.harm_log.before_takeover
        for name in self.cluster.copies:
            self.cluster.machines[name].before_crash = partial(self._before_crash, name)
        self.move_tracker = MoveTracker(self)
        self._log_growth = LogGrowthMeter(self)
        timeline.observers.append(self.move_tracker.report_progress)
        if config.strategy.has_primary():
            timeline.observers.append(self._log_growth.sample)
        regions = (region for region in self.level.cluster.regions if region.clients)
        self.arrivals = {region.name: self._draw_arrivals(region.name, region.clients) for region in regions}
        self.judge = self._create_judge(log.of(self.name) if self.name else log, partial(explain, self))
        self.clients = self._create_clients()
        self.cluster.explain_rejection = partial(explain_rejection, config.strategy.inspector_class, self.cluster)
        self.requests = RequestSender(self.level, self.cluster, self.judge, self.clients)

    def _draw_arrivals(self, group: str, rates: Sequence[RateStep]) -> list[Arrival]:
        level, steps = self.level, [(step.at, step.milli * self.config.share_ppm // WHOLE_PPM) for step in rates]
        name = self.cluster.address + group
        return draw_arrivals(self.timeline.streams, name, steps, level.duration_us, level.workload.shares)

    def extend_duration(self) -> None:
        """Add the seconds and the arrivals that `level` has beyond the duration so far. Earlier ones stay the same."""
        meters = self.judge.meters
        meters.extend_duration(self.level.duration_us)
        weights = parse_amounts(self.level.score.weights)
        for region in self.level.cluster.regions:
            if not region.clients:
                continue
            arrivals = self.arrivals[region.name]
            added = self._draw_arrivals(region.name, region.clients)[len(arrivals) :]
            self.clients[region.name].add_arrivals(added)
            self.arrivals[region.name] = [*arrivals, *added]
            value = offered_value((arrival.f for arrival in added), weights)
            meters.tally.uptime.offered += value
            meters.tally.truth.offered += value

    def _create_judge(self, log: EventLog, explain: Callable[[str, int], str]) -> Judge:
        rules = self.level.score
        weights = parse_amounts(rules.weights)
        operation_names = [arrival.f for group in self.arrivals.values() for arrival in group]
        tally = Tally.begin(replace(rules, stars=self.level.stars_at), offered_value(operation_names, weights))
        meters = Meters(self.arrivals, self.level.duration_us, tally, weights)
        model = self.workload.checked_as(rules.model)
        if isinstance(self.workload, LockWorkload) and self.config.strategy.grants_leases:
            self.workload.lease_rules = partial(read_lease_rules, self.cluster, TTL.of(self.cluster.knobs))
        judge = Judge(self.timeline, self.workload, model, meters, parse_amounts(rules.prices), explain, log)
        if checks_split_brain(self.level):
            judge.split_brain = SplitBrainChecker(self.cluster.leaderships, explain)
        return judge

    def _create_node(self, machine: Machine, cluster: Cluster, boot: int) -> Node:
        """Return the process for a machine: the strategy's node, or the resource that locks protect."""
        if machine.name in cluster.geography.resource:
            return ProtectedResource(machine, cluster, boot)
        return self.config.strategy.create_node(machine, cluster, boot)

    def _create_clients(self) -> Mapping[str, RequestClients | LockWorkers]:
        counters = IdCounters()
        behavior = build_client_config(self.level)
        if self.workload.takes_locks:
            hold_us = self.workload.hold_us
            return {
                group: LockWorkers(
                    self.cluster, group, arrivals, self.workload, behavior, self.judge, counters, hold_us
                )
                for group, arrivals in self.arrivals.items()
            }
        groups = {
            group: RequestClients(self.cluster, group, arrivals, self.workload, behavior, self.judge, counters)
            for group, arrivals in self.arrivals.items()
        }
        for clients in groups.values():
            clients.other_groups = tuple(other for other in groups.values() if other is not clients)
        return groups

    @property
    def worker_groups(self) -> tuple[LockWorkers, ...]:
        """The client groups that consist of lock workers."""
        return tuple(workers for workers in self.clients.values() if isinstance(workers, LockWorkers))

    @property
    def inspector(self) -> ReplicaInspector:
        """The source of protocol-specific figures for the screens."""
        return self.config.strategy.inspector_class(self.cluster)

    @property
    def lock_holder(self) -> str:
        """The name of the first worker that believes it holds a lock; empty if there is none."""
        return next((workers.holder.name for workers in self.worker_groups if workers.holder is not None), "")

    def find_directory(self, services: Sequence[Service]) -> None:
        """If the strategy can use a directory, keep its leases in another product that has consensus and
        compare-and-set.
        """
        candidates = (service for service in services if service is not self and CAS in service.workload.operations)
        directory = next((service for service in candidates if service.config.strategy.agrees), None)
        if directory is not None and self.config.strategy.has_use_for("directory"):
            # imported late to keep start-up fast
            from capgame.strategies.primary_backup.directory import ProductDirectory

            self.cluster.directory = ProductDirectory(self.name, directory.cluster)

    def watch(self) -> None:
        """Start collecting node-to-node messages in `recent_messages`, for the map."""
        for (source, target), link in self.cluster.network.links.items():
            if source in self.cluster.machines and target in self.cluster.machines:
                link.watcher = self.recent_messages.append
        self.requests.tap_links()

    def _before_crash(self, name: str, fate: str) -> None:
        self.forks.before_crash(name, fate)
        self.harm_log.before_crash(name, fate)

    def lift_fences(self) -> None:
        """Unfence every node until `settle`. Switching a replica off must not hide its data, or stop the others."""
        for machine in self.cluster.machines.values():
            if machine.fenced:
                machine.fenced = False
                self.lifted_fences += (machine.name,)

    def settle(self) -> None:
        """Check the final state, after the settle phase has read every replica. Then put the fences back."""
        self.harm_log.before_final_check()
        check_final_state(self, self.forks.held_updates(), self.harm_log.harms)
        if not self.lifted_fences:
            return
        for name in self.lifted_fences:
            self.cluster.machines[name].fenced = True
        for key, answers in self.final_values.items():
            unfenced = {node: value for node, value in answers.items() if node not in self.lifted_fences}
            self.final_values[key] = unfenced or answers

    def records(self) -> ClusterRecords:
        """Return which acknowledged updates each running replica holds now."""
        return ReplicaProbe(self).records()

    @cached_property
    def holdings(self) -> HoldingsTracker:
        """The same as `records`, for a screen that asks several times a second."""
        from capgame.game.holdings import HoldingsTracker  # imported late: a headless run draws nothing

        return HoldingsTracker(self)

    def live_ledger(self) -> LiveLedger:
        """Return how the acknowledged updates stand now, whether or not the player can see that."""
        instant = self.timeline.now, self.timeline.events
        if self._live_ledger is None or self._live_ledger[0] != instant:
            self._live_ledger = instant, read_live_ledger(self)
        return self._live_ledger[1]

    @property
    def lacks_leader(self) -> bool:
        """Whether the strategy has leaders, and no node is one."""
        return not (self.config.strategy.leaderless or any(status.leads for status in self.statuses().values()))

    def followers(self) -> list[str]:
        """Return the running nodes that only copy a leader; none if no node has ever taken the lead."""
        return (
            [name for name, status in self.statuses().items() if not status.leads] if self.cluster.leaderships else []
        )

    def hinted_keys(self) -> list[str]:
        """Return the key of every hint that is waiting for handoff."""
        return [key for status in self.statuses().values() for key in status.hinted]

    def losses_without_hints(self) -> list[Anomaly]:
        """Return the data losses that would occur if all hints were dropped."""
        return losses_at(self, self.hinted_keys())

    @property
    def needs_promotion(self) -> bool:
        """Whether there is no primary and only the operator can promote one."""
        strategy = self.config.strategy
        manual_failover = strategy.has_primary() and not strategy.failover_scope(self.cluster.knobs)
        return manual_failover and self.lacks_leader

    def probe(self, name: str, faults: Sequence[ActiveFault]) -> None:
        """Inspect the machine `name` and send the report to the pager."""
        from capgame.game.probes import describe_probe, measured_links  # imported late to keep start-up fast

        self.probe_reports[name] = self.notify(describe_probe(self, name, faults))
        self.reported_links.update(measured_links(self, name, faults))

    def notify(self, text: str) -> str:
        """Queue a notice for the pager, and return it with the product's name as a prefix, if there is one."""
        notice = punctuate("{}: {}", self.name, text) if self.name else text
        self.cluster.move_reports.append((self.timeline.now, notice))
        return notice

    def log_growth(self, name: str, seconds: int = LOG_GROWTH_WINDOW_S) -> int | None:
        """Return the recent growth of a replica's log in entries per second, or None if the player cannot see it."""
        return self._log_growth.rate(name, seconds)

    def statuses(self) -> dict[str, NodeStatus]:
        """Return the status of every node that is not crashed."""
        machines = self.cluster.machines
        return {name: machine.node.view() for name, machine in machines.items() if machine.node is not None}

    def leader_name(self) -> str:
        """Return the leader with the highest term or epoch, else the last known leader, else the first member."""
        statuses = {} if self.config.strategy.leaderless else self.statuses()
        leading = [(view.epoch, name) for name, view in statuses.items() if view.leads]
        if leading:
            highest = max(epoch for epoch, _ in leading)
            return next(name for epoch, name in leading if epoch == highest)
        return self.cluster.leaderships[-1].node if self.cluster.leaderships else self.cluster.members[0]

    def removed_nodes(self) -> list[str]:
        """Return the nodes that no leader counts as members any more.

        The leaders are asked because Raft's leader just stops talking to a removed node, which may never learn of it.
        Usually only the newest leader counts, but after a `force` each leader has its own voters.
        """
        newest_leader = self.leader_name()
        leaders = {
            name: status
            for name, status in self.statuses().items()
            if name == newest_leader or (status.leads and status.voters)
        }
        members = {member for status in leaders.values() for member in status.members}
        leading = {name for name, status in leaders.items() if status.leads}
        return [name for name in self.cluster.members if members and name not in members | leading]

    @property
    def has_failing_clients(self) -> bool:
        """Whether any client group is suffering: many requests miss their deadline, or too many answers are wrong.

        Wrong answers do not count in fog, where the player cannot see them.
        """
        now, fog = self.timeline.now, self.level.cluster.fog
        windows = {group: self.judge.meters.group_window(group, now) for group in self.clients}
        return any(
            window.is_degraded or (window.wrong and not fog and not self.tolerates_anomalies(group))
            for group, window in windows.items()
        )

    def recent_charges(self, group: str) -> list[Charge]:
        """Return the charges for a group's wrong answers within the last `GROUP_WINDOW_US`, newest first."""
        since, operations = self.timeline.now - GROUP_WINDOW_US, self.judge.history.operations
        recent = takewhile(lambda charge: charge.anomaly.at > since, reversed(self.judge.charges))
        answers = (charge for charge in recent if charge.anomaly.kind is not AnomalyKind.REFUND)
        return [charge for charge in answers if operations[charge.anomaly.operations[0] - 1].group == group]

    def tolerates_anomalies(self, group: str) -> bool:
        """Return whether a group's current rate of wrong answers would be tolerable for the whole shift."""
        recent_cost = float(sum(charge.price for charge in self.recent_charges(group)))
        projected_cost = recent_cost * self.level.duration_us / GROUP_WINDOW_US
        return projected_cost < TOLERABLE_TRUTH_SHARE * float(self.judge.meters.tally.truth.size)

    def reaches_node(self, group: str, node: str) -> bool:
        """Return whether the node is up and connected to the client group in both directions."""
        return self.is_connected(group, node) and self.cluster.machines[node].up

    def is_connected(self, group: str, node: str) -> bool:
        """Return whether the links between a client group and a node are up in both directions."""
        links, client = self.cluster.network.links, client_endpoint(group)
        return not links[client, node].down and not links[node, client].down


def _records_attempts(strategy: type[Strategy]) -> bool:
    """A subclass that gives a report of its own keeps its data elsewhere, and so doesn't record what its base would."""
    return strategy.inspector_class.records_attempts and strategy.reported_updates is Strategy.reported_updates
