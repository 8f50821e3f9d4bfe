"""One service of a run: the replicas of a strategy, the clients of a workload, and their judge.

Most levels have one service. A level with several products runs one service for each on the same machines, with its own
strategy, budgets and stars. This module also tracks a service's long-running moves and writes its probe reports.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from functools import partial
from itertools import takewhile
from math import ceil
from typing import NamedTuple

from capgame.checkers.anomaly import Anomaly
from capgame.checkers.final_state import FinalState
from capgame.checkers.split_brain import SplitBrainChecker
from capgame.compat.members import aliased
from capgame.errors import SimulationError
from capgame.game.config import RunConfig, build_client_config, build_geography, build_workload
from capgame.game.events import EventLog
from capgame.game.requests import RequestSender
from capgame.game.scoring.budgets import Tally, offered_value, parse_amounts
from capgame.game.scoring.judge import MISSING_DATA_KINDS, Charge, Judge
from capgame.game.scoring.meters import GROUP_WINDOW_US, Meters
from capgame.i18n import capitalize, punctuate, tr, tr_term
from capgame.levels.level import checks_split_brain
from capgame.levels.nights import may_have_fault
from capgame.moves import Move, MoveKind
from capgame.nemesis.diagnostics import clients_can_reach, describe_clock_error, diagnose_links
from capgame.nemesis.kinds import FaultKind
from capgame.nemesis.runner import ActiveFault
from capgame.sim.auditor import FinalValues
from capgame.sim.clients import RequestClients
from capgame.sim.cluster import Cluster, client_endpoint
from capgame.sim.group import Arrival, IdCounters
from capgame.sim.machine import Machine
from capgame.sim.monitor import console_monitor
from capgame.sim.network import MessageInFlight
from capgame.sim.node import Node
from capgame.sim.timeline import Timeline
from capgame.sim.workers import LockWorkers
from capgame.strategies.inspector import ReplicaInspector
from capgame.strategies.resource import ProtectedResource
from capgame.strategies.strategy import NodeStatus, Strategy
from capgame.values.sequential import CAS, LockState, State
from capgame.values.units import SECOND_US, WHOLE_PPM, format_clock
from capgame.workloads.arrivals import draw_arrivals
from capgame.workloads.lock import LockWorkload

MAX_TRACKED_MESSAGES = 300  # node-to-node messages that a watched service keeps
TOLERABLE_TRUTH_SHARE = 0.5  # share of the truth budget; see `Service.tolerates_anomalies`
SLOW_MOVE_S = 5  # a move that is still running after this long is reported
LOG_GROWTH_WINDOW_S = 2  # the period over which a log's growth is measured
MEMBERS_KEY = ""  # the `MoveTracker` key of a membership change; no node has this name

# (service, node, time) -> the fault that probably made the node answer wrongly, or "".
ExplainAnomaly = Callable[["Service", str, int], str]


@aliased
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
            seat=config.strategy.seat,
        )
        self.cluster.stocks = self.workload.stocks
        self.cluster.clients_retry = self.level.workload.retry > 0
        self.final_values: FinalValues = {}  # each replica's answers in the settle phase
        self.recent_messages: deque[MessageInFlight] = deque(maxlen=MAX_TRACKED_MESSAGES)
        self.probe_reports: dict[str, str] = {}  # the latest probe report for each machine
        self.reported_links: set[tuple[int, str]] = set()  # node-to-node link measurements that were already reported
        self.move_tracker = MoveTracker(self)
        # (time, last log index by node), sampled once a second
        self._log_end_samples: deque[tuple[int, dict[str, int]]] = deque(maxlen=LOG_GROWTH_WINDOW_S + 1)
        timeline.onlookers.append(self.move_tracker.report_progress)
        if config.strategy.has_primary():
            timeline.onlookers.append(lambda: self._log_end_samples.append((timeline.now, self._visible_log_ends())))
        self.arrivals = self._draw_arrivals()
        self.judge = self._create_judge(log.of(self.name) if self.name else log, partial(explain, self))
        self.clients = self._create_clients()
        self.requests = RequestSender(self.level, self.cluster, self.judge, self.clients)

    def _draw_arrivals(self) -> dict[str, list[Arrival]]:
        level = self.level
        share = self.config.share_ppm
        prefix = self.cluster.address
        return {
            region.name: draw_arrivals(
                self.timeline.streams,
                prefix + region.name,
                [(step.at, step.milli * share // WHOLE_PPM) for step in region.clients],
                level.duration_us,
                level.workload.shares,
            )
            for region in level.cluster.regions
            if region.clients
        }

    def _create_judge(self, log: EventLog, explain: Callable[[str, int], str]) -> Judge:
        rules = self.level.score
        weights = parse_amounts(rules.weights)
        operation_names = [arrival.f for group in self.arrivals.values() for arrival in group]
        tally = Tally.begin(replace(rules, stars=self.level.stars_at), offered_value(operation_names, weights))
        meters = Meters(self.arrivals, self.level.duration_us, tally, weights)
        model = self.workload.checked_as(rules.model)
        judge = Judge(self.timeline, self.workload, model, meters, parse_amounts(rules.prices), explain, log)
        if checks_split_brain(self.level):
            judge.split_brain = SplitBrainChecker(self.cluster.reigns, explain)
        return judge

    def _create_node(self, machine: Machine, cluster: Cluster, boot: int) -> Node:
        """Return the process for a machine: the strategy's node, or the resource that locks protect."""
        if machine.name in cluster.geography.resource:
            return ProtectedResource(machine, cluster, boot)
        return self.config.strategy.staff(machine, cluster, boot)

    def _create_clients(self) -> Mapping[str, RequestClients | LockWorkers]:
        counters = IdCounters()
        behavior = build_client_config(self.level)
        if isinstance(self.workload, LockWorkload):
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
            clients.elsewhere = tuple(other for other in groups.values() if other is not clients)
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

    def settle(self) -> None:
        """Check the final state, after the settle phase has read every replica."""
        promotions = [(takeover.at, takeover.node) for takeover in self.cluster.takeovers]
        # Without a leader, a replica answers only for its own copy, so every replica must have answered.
        lacks_leader = not self.config.strategy.leaderless and not any(view.leads for view in self.statuses().values())
        answers_needed = len(self.cluster.copies) if lacks_leader else 1
        unanswered = (key for key, answers in self.final_values.items() if len(answers) < answers_needed)
        salvaged = {
            key: values
            for key in unanswered
            if (values := self._local_values(key, lambda node, part: node.salvage(part)))
        }
        sequential = self.workload.sequential
        f = self.workload.final
        silent_keys = {name for key in salvaged for name in (key, *sequential.keys(f, key, None))}
        try:
            self.judge.settle({**self.final_values, **salvaged}, promotions, silent_keys)
        except (TypeError, ValueError) as error:  # a user's strategy may answer with values of another data type
            message = tr("api.unreadable-final-state", offer=self.config.offer.name, kind=self.workload.id, why=error)
            raise SimulationError(message) from error

    def hinted_keys(self) -> list[str]:
        """Return the key of every hint that is waiting for handoff."""
        return [key for status in self.statuses().values() for key in status.hinted]

    def losses_without_hints(self) -> list[Anomaly]:
        """Return the data losses that would occur if all hints were dropped."""
        keys = dict.fromkeys(self.hinted_keys())
        if not keys:
            return []
        copies = {key: self._local_values(key, lambda node, part: node.copy_of(part)) for key in keys}
        final_state = FinalState(self.judge.history.operations, copies)
        return [
            anomaly
            for anomaly in self.workload.finish(final_state)
            if anomaly.kind in MISSING_DATA_KINDS and anomaly.key in keys
        ]

    def _local_values(self, key: str, state_of: Callable[[Strategy, str], State]) -> dict[str, State]:
        """Return each replica's own value for `key`, or an empty dict if any replica's state is unavailable."""
        sequential = self.workload.sequential
        f = self.workload.final
        parts = sequential.keys(f, key, None)
        values = {}
        for name in self.cluster.copies:
            node = self.cluster.machines[name].node
            states = [state_of(node, part) if isinstance(node, Strategy) else None for part in parts]
            if any(state is None for state in states):
                return {}
            values[name] = sequential.step(f, None, *states)[1].value
        return values

    @property
    def needs_promotion(self) -> bool:
        """Whether there is no primary and only the operator can promote one."""
        strategy = self.config.strategy
        manual_failover = strategy.has_primary() and not strategy.failover_scope(self.cluster.knobs)
        return manual_failover and not any(view.leads for view in self.statuses().values())

    def probe(self, name: str, faults: Sequence[ActiveFault]) -> None:
        """Inspect the machine `name` and send the report to the pager."""
        self.probe_reports[name] = self.notify(describe_probe(self, name, faults))
        if self.cluster.machines[name].up:
            _, degraded = diagnose_links(faults, name, self.cluster.network.links)
            self.reported_links.update(links.reading for links in degraded if not links.to_customers)

    def notify(self, text: str) -> str:
        """Queue a notice for the pager, and return it with the product's name as a prefix, if there is one."""
        notice = punctuate("{}: {}", self.name, text) if self.name else text
        self.cluster.news.append((self.timeline.now, notice))
        return notice

    def log_growth(self, name: str, seconds: int = LOG_GROWTH_WINDOW_S) -> int | None:
        """Return the recent growth of a replica's log in entries per second, or None if the player cannot see it."""
        now = self.timeline.now
        end = self._visible_log_ends().get(name)
        samples = [(at, ends.get(name)) for at, ends in self._log_end_samples if now - at >= seconds * SECOND_US]
        sampled_at, earlier_end = samples[-1] if samples else (now, None)
        if end is None or earlier_end is None or end < earlier_end:
            return None
        return ceil((end - earlier_end) * SECOND_US / (now - sampled_at))

    def _visible_log_ends(self) -> dict[str, int]:
        """Return the last log index of each replica that the player can see."""
        if not self.level.cluster.fog:
            statuses = self.statuses()
            # A replica that is waiting for its resync has no meaningful rate yet.
            idle = [name for status in statuses.values() for name, waits in status.resyncs if waits]
            return {
                name: status.log_from + len(status.log_tail) for name, status in statuses.items() if name not in idle
            }
        monitor = console_monitor(self.cluster)
        return (
            {name: sighting.vitals.last for name, sighting in monitor.sightings.items() if monitor.in_sight(name)}
            if monitor
            else {}
        )

    def statuses(self) -> dict[str, NodeStatus]:
        """Return the status of every node that is not crashed."""
        machines = self.cluster.machines
        return {name: machine.node.view() for name, machine in machines.items() if machine.node is not None}

    def leader_name(self) -> str:
        """Return the leader with the highest term or epoch, else the last known leader, else the first member."""
        leading = [(view.epoch, name) for name, view in self.statuses().items() if view.leads]
        if leading:
            highest = max(epoch for epoch, _ in leading)
            return next(name for epoch, name in leading if epoch == highest)
        return self.cluster.reigns[-1].node if self.cluster.reigns else self.cluster.members[0]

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
            window.neglected or (window.wrong and not fog and not self.tolerates_anomalies(group))
            for group, window in windows.items()
        )

    def recent_charges(self, group: str) -> list[Charge]:
        """Return the charges for a group's wrong answers within the last `GROUP_WINDOW_US`, newest first."""
        since, operations = self.timeline.now - GROUP_WINDOW_US, self.judge.history.operations
        recent = takewhile(lambda charge: charge.anomaly.at > since, reversed(self.judge.charges))
        return [charge for charge in recent if operations[charge.anomaly.operations[0] - 1].group == group]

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


class _TrackedMove(NamedTuple):
    """A move whose work continues after it has taken effect."""

    text: str
    since: int
    is_finished: Callable[[], bool]
    done: str  # the pager text for its completion
    # Repair only: counts the updates that no other node has. None once that count has reached zero.
    count_unreplicated: Callable[[], int] | None = None
    boots: int = 0  # repair only: the node's boot count; a reboot ends the tracking


@aliased
class MoveTracker:
    """Reports the progress and completion of repairs and membership changes, which outlast their moves."""

    def __init__(self, service: Service) -> None:
        self._service = service
        self._running: dict[str, _TrackedMove] = {}  # by the node being repaired, or MEMBERS_KEY

    def begin(self, move: Move) -> None:
        """Start tracking a move that has just taken effect, if its work continues in the background."""
        service, node = self._service, move.args[0]
        strategy, cluster, now = service.config.strategy, service.cluster, service.timeline.now
        alone = not any(machine.up for name, machine in cluster.machines.items() if name != node)
        if move.verb == MoveKind.REPAIR and not alone and (goal := strategy.repair_goal(cluster, node)):
            message_id = "console.repair-swapped" if strategy.leaderless else "console.repair-caught-up"
            done_text = tr(message_id, text=move.text, node=node, at=format_clock(now))
            count_unreplicated = None if service.level.cluster.fog else strategy.repair_left(cluster, node)
            boots = cluster.machines[node].boots
            self._running[node] = _TrackedMove(move.text, now, goal, done_text, count_unreplicated, boots)
        elif move.row.sets_members:
            self._running.pop(MEMBERS_KEY, None)  # the newer move supersedes the older
            if goal := strategy.membership_goal(cluster, move.args):
                done_text = tr("console.move-finished", text=move.text)
                self._running[MEMBERS_KEY] = _TrackedMove(move.text, now, goal, done_text)

    def report_progress(self) -> None:
        """Report moves that have finished or are taking long. Called once per virtual second."""
        cluster, now = self._service.cluster, self._service.timeline.now
        for key, move in [*self._running.items()]:
            if move.boots and cluster.machines[key].boots != move.boots:
                del self._running[key]
            elif move.is_finished():
                self._service.notify(self._running.pop(key).done)
            elif (seconds := (now - move.since) // SECOND_US) >= SLOW_MOVE_S:
                self._report_unfinished(key, move, seconds)

    def _report_unfinished(self, key: str, move: _TrackedMove, seconds: int) -> None:
        """Report a slow move once, and again when all of a repaired node's updates exist on another node."""
        unreplicated = None if move.count_unreplicated is None else move.count_unreplicated()
        if seconds > SLOW_MOVE_S and unreplicated != 0:
            return
        message = tr("console.move-unfinished", text=move.text, seconds=seconds)
        if unreplicated:
            message = tr(
                "console.repair-not-out", unfinished=message, count=unreplicated, node=key, at=format_clock(move.since)
            )
        elif unreplicated is not None:
            message = tr("console.repair-out", unfinished=message, node=key, at=format_clock(move.since))
            self._running[key] = move._replace(count_unreplicated=None)
        self._service.notify(message)


def describe_probe(service: Service, name: str, faults: Sequence[ActiveFault]) -> str:
    """Return the probe report for a machine: its state, role, capacity, and problems with its disk, clock or links.

    Problems that the map already shows are included, so that "healthy" is always true. Links that an earlier probe
    measured come after everything that is new.
    """
    machine = service.cluster.machines[name]
    status = service.statuses().get(name)
    if status is None or machine.paused:
        stopped = tr("console.seen-down" if status is None else "console.seen-paused", node=name)
        return tr("console.and-full", found=stopped) if machine.disk.full else stopped

    cut_clauses, degraded = diagnose_links(faults, name, service.cluster.network.links)
    problems = _machine_problems(machine, status, cut_clauses) + _clock_problems(service, name, faults)
    # A machine has no rate if the level sets no capacity, or while the cluster settles.
    service_us = machine.queue.service_us if service.cluster.geography.capacity.service_us and machine.queue else 0
    capacity = SECOND_US / service_us if service_us else 0
    loads = (active.fault for active in faults if name in active.loaded_nodes)
    load_rate = sum(load.amount("rate") for load in loads) / 1000
    partly_loaded = 0 < load_rate < capacity
    if partly_loaded:
        problems.append(tr("console.load-takes", taken=_format_rate(load_rate), rate=_format_rate(capacity)))
    elif load_rate:
        problems.append(tr("console.is-loaded"))
    problems += [links.clause for links in degraded if links.reading not in service.reported_links]
    known_problems = [links.briefly for links in degraded if links.reading in service.reported_links]

    report = _summarize_problems(name, status.role, problems, known_problems)
    if capacity and not partly_loaded:
        report = tr("console.can-do", found=report, rate=_format_rate(capacity))
    is_replica = name in service.cluster.copies
    if (
        may_have_fault(service.level, FaultKind.LOSE_SYNC)
        and is_replica
        and not (machine.disk.lies or machine.disk.full)
    ):
        report = tr("console.disk-honest", found=report)
    report = _append_lock_status(service, name, report)
    cut_is_possible = may_have_fault(service.level, FaultKind.CUT) and not any(links.to_customers for links in degraded)
    if cut_is_possible and is_replica and clients_can_reach(faults, name):
        report = tr("console.in-reach", found=report)
    return report


def _machine_problems(machine: Machine, status: NodeStatus, cut_clauses: Sequence[str]) -> list[str]:
    """Return a clause for each problem of a running machine, worst first."""
    queue = machine.queue
    conditions = {
        tr("console.is-fenced"): machine.fenced,
        **dict.fromkeys(cut_clauses, True),
        tr("console.is-full"): machine.disk.full,
        tr("console.is-lying"): machine.disk.lies,
        tr("console.is-slow", factor=machine.slowness): machine.slowness > 1,
        tr("console.is-catching-up"): status.catching_up,
        tr("console.is-busy"): queue is not None and queue.overloaded and not status.catching_up,
    }
    problems = [clause for clause, applies in conditions.items() if applies]
    if queue and queue.strained and not (queue.overloaded or status.catching_up or machine.slowness > 1):
        problems.append(tr("console.is-behind-with-work", waiting=queue.length))
    return problems


def _clock_problems(service: Service, name: str, faults: Sequence[ActiveFault]) -> list[str]:
    clock_faults = [active for active in faults if name in active.wrong_clock_nodes]
    if not clock_faults:
        return []
    clock = service.cluster.machines[name].clock
    skews = (active for active in clock_faults if active.fault.amount("skew"))
    same_time_server = [*dict.fromkeys(other for active in skews for other in active.machines if other != name)]
    speed = SECOND_US / clock.duration(SECOND_US)
    return describe_clock_error(clock.wall - service.timeline.now, speed, clock.skew_us, same_time_server)


def _summarize_problems(name: str, role: str, problems: Sequence[str], known_problems: Sequence[str]) -> str:
    if problems:
        message_id = "console.seen-up"
    elif known_problems:
        message_id = "console.seen-running"
    else:
        message_id = "console.seen-well"
    semicolon = tr("words.semicolon")  # the clauses contain comma-separated lists of their own
    report = tr(message_id, node=name, role=tr_term(role), trouble=semicolon.join(problems))
    if known_problems:
        return tr("console.as-measured", found=report, trouble=semicolon.join(known_problems))
    return report


def _append_lock_status(service: Service, name: str, report: str) -> str:
    """Extend a probe report with the fencing tokens and the numbers of paused and crashed lock workers."""
    if tokens := describe_tokens(service, name):
        report = tr("console.and-tokens", found=report, tokens=capitalize(tokens))
    owners = [worker.owner for workers in service.worker_groups for worker in workers.everybody.values()]
    paused = sum(owner.alive and owner.paused for owner in owners)
    dead = sum(not owner.alive for owner in owners)
    return tr("console.workers-out", found=report, paused=paused, dead=dead) if paused or dead else report


def describe_tokens(service: Service, name: str) -> str:
    """Describe the range of fencing tokens that a machine has seen or issued; empty if it has none.

    A resource that checks tokens refuses jobs until the lock service's tokens are as high as its own.
    """
    node, workload = service.cluster.machines[name].node, service.workload
    if not isinstance(workload, LockWorkload) or not isinstance(node, Strategy):
        return ""
    locks = [f"{workload.letter}{index}" for index in range(workload.demand.parameters[workload.words.keys])]
    if isinstance(node, ProtectedResource):
        message_id, tokens = "console.tokens-seen", [node.token_seen(lock) for lock in locks]
    else:
        states = map(node.copy_of, locks) if name in service.cluster.copies else ()
        message_id, tokens = "console.tokens-issued", [lock.token for lock in states if isinstance(lock, LockState)]
    return tr(message_id, tokens="–".join(map(str, sorted({min(tokens), max(tokens)})))) if any(tokens) else ""


def _format_rate(per_second: float) -> str:
    return f"{per_second:,.0f}" if per_second >= 10 else f"{per_second:.2g}"
