"""One run of a level: builds the simulated world from a `RunConfig`, advances it and judges it.

A session puts three things on one timeline:

- a `Service` for each *product* of the level (most levels have one), with its cluster, its clients and its judge;
- the `Nemesis`, which starts and ends the level's faults;
- the `Operator`, which carries out the player's *moves*.

A run has two phases. In the *shift*, clients send requests and the player makes moves. *Settling* then stops the load,
heals every fault, reads the replicas, and charges for what they have lost:

    session = Session(config)
    await session.advance(19 * SECOND_US)
    session.submit("freeze n3")
    await session.advance(session.duration)
    await session.settle()
    session.close()
    print(session.judge.meters.tally.score)

Splitting the shift into smaller advances does not change the run. Replays rely on the order within an instant: timeline
events run first, then the moves submitted at that instant.

The session also writes `log`, the events that the player is told of. A *page* is an alert on the player's pager. The
log leaves out faults that the player has not discovered, whereas the judge's history has them all.

Settling a session early shows how the run would score if its faults ended now, but the session cannot continue
afterwards. To project a run that is still in progress, settle a copy (`results/projection.py`).
"""

from __future__ import annotations

from collections import ChainMap, deque
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import zip_longest
from typing import ClassVar

from capgame.errors import BadInput, Problem
from capgame.game import events
from capgame.game.attribution import describe_circumstances, is_link_affected
from capgame.game.config import RunConfig
from capgame.game.fog import DelayedTallies, FaultDiscovery
from capgame.game.message_faults import MessageFaults
from capgame.game.operator.console import MoveResponse, Operator
from capgame.game.operator.rules import offered_moves, supports_verb
from capgame.game.requests import RequestReport, RequestSender, with_requests
from capgame.game.scoring.judge import Judge
from capgame.game.service import Service
from capgame.game.settling import SettlePhase
from capgame.game.shared_state import SharedState
from capgame.i18n import tr
from capgame.levels.level import Level, has_traffic
from capgame.levels.nights import as_written
from capgame.levels.paging import PageCall, page_calls
from capgame.levels.sections.requests import ManualRequest, RequestValue
from capgame.sim.clients import RequestClients
from capgame.sim.cluster import Cluster
from capgame.sim.moves import LegalMoves, Move, MoveKind
from capgame.sim.moves.attention import UNLIMITED_ATTENTION
from capgame.sim.moves.parser import parse_immediate_move
from capgame.sim.nemesis.kinds import FaultKind
from capgame.sim.nemesis.partitions.resolution import name_machines
from capgame.sim.nemesis.partitions.topology import HOLDER
from capgame.sim.nemesis.runner import ActiveFault, FaultTransition, Nemesis
from capgame.sim.stepped import SteppedTimeline
from capgame.sim.timeline import Timeline
from capgame.sim.trace import Trace
from capgame.sim.workers import LockWorker, LockWorkers
from capgame.values.seed import canonical_seed
from capgame.values.units import SECOND_US, format_duration


class Session:
    """One run of a level, with its services, nemesis, operator and log of events.

    - `kernel` is `stepped` (headless) or `live` (trio; the timeline then needs a nursery).
    - `traced` hashes every message, so that a replay can be verified. Without it, the session hashes only the history,
      and counts fewer events: settling skips the reads whose answers follow from the replicas' copies, as when all of
      those are equal (`known_answers.py`).
    - `keep_trace` keeps the lines of the trace, and not only their digests.
    - `watched` keeps recent messages for the map.
    """

    # Whether `config` and the submitted moves reproduce the run. A subclass with other inputs sets this to False.
    is_replayable: ClassVar[bool] = True
    has_simulated_nodes: ClassVar[bool] = True  # the messages between real servers can't be traced

    def __init__(
        self,
        config: RunConfig,
        *,
        kernel: str = "stepped",
        keep_trace: bool = False,
        traced: bool = True,
        watched: bool = False,
        timeline: Timeline | None = None,  # replaces the one that `kernel`, `keep_trace` and `traced` describe
    ) -> None:
        self.config = config
        self.level = config.level
        self.legal_moves: LegalMoves = offered_moves(config)  # the moves offered to the player
        self.duration = config.level.duration_us
        self.night_began_us = 0  # a week plays seven nights in one session
        self.over = False  # True once the session is settled
        # How many rounds of final reads ask for every key, before `known_answers.py` may skip some; None for all.
        self.full_rounds: int | None = None if traced or keep_trace else 0
        self.shown = 0  # index of the product on screen; the simulation must never depend on it
        self.timeline = timeline or _create_timeline(
            kernel, canonical_seed(config.seed, "seed"), Trace(keep=keep_trace, wanted=traced)
        )
        self.timeline.seed_as_typed = config.seed.strip()
        self.log = events.EventLog()
        self.shared_state = SharedState(part.strategy for part in config.parts)  # before any node exists
        self.services = self._create_services()
        self.nemesis = Nemesis(
            self.services[0].cluster,
            config.topology,
            self.level.faults,
            self._resolve_role,
            self._on_fault_event,
            lambda word, target: self.operator.effects.attempt(word, target),
            self._workers,
        )
        self.message_faults = MessageFaults(self.services, self.nemesis)
        self.nemesis.await_message = self.message_faults.add
        self.operator = self._create_operator()
        self.pages: tuple[PageCall, ...] = page_calls(self.level)
        self.delayed_tallies = DelayedTallies(self.services)  # the delayed budgets that are shown in fog
        self.discovery = FaultDiscovery(self.nemesis, self.operator)
        self._unlogged_ends: deque[ActiveFault] = deque()  # faults that ended at this instant and are not logged yet
        self._logged_until = -1  # pages up to this time are in the log
        self.shows_paths = False  # whether its views have the paths of recent requests
        if watched:
            self.watch()
        self._start()

    def watch(self) -> None:
        """Keep the recent messages from now on, for the map's traffic and its paths of requests."""
        for service in self.services:
            service.watch()
        self.shows_paths = self.has_simulated_nodes and has_traffic(self.level)
        # A fault on one message finds it with a tracer, which must know no more than it does in a headless run.
        # The faults of every cause count, or else the paths would tell which cause this night has.
        if self.shows_paths and not any(fault.takes_message for fault in as_written(self.level).faults):
            for service in self.services:
                service.recent_trace.start()

    def stop_tracing(self) -> None:
        """Stop following requests for the map, which would slow down a run that nobody sees."""
        for service in self.services:
            service.recent_trace.stop()

    def _create_services(self) -> tuple[Service, ...]:
        """Return a service for each product. The first hosts the others, which share its machines."""
        first, *others = self.config.parts
        host = Service(self.timeline, first, self.log, self.explain)
        services = host, *(Service(self.timeline, part, self.log, self.explain, host) for part in others)
        for service in services:
            service.find_directory(services)
        return services

    def _create_operator(self) -> Operator:
        """Return the operator, once the services and the nemesis exist. A week's session overrides this."""
        return Operator(self.config, self.services, self.nemesis, self._on_move_finished)

    @property
    def _workers(self) -> Mapping[str, LockWorker]:
        """A live view of all lock workers by name; it includes workers that are created later."""
        return ChainMap(*(worker_group.by_name for service in self.services for worker_group in service.worker_groups))

    def _start(self) -> None:
        """Boot the machines, and schedule the faults, the clients' traffic and the level's manual requests."""
        self.services[0].cluster.boot()
        self.nemesis.start()
        for service in self.services:
            for clients in service.clients.values():
                clients.start()
        self._schedule(self.level.requests, 0)

    def _schedule(self, requests: Sequence[ManualRequest], first_index: int) -> None:
        for index, request in enumerate(requests, first_index):
            self._sender(request).schedule(index, request)

    def _sender(self, request: ManualRequest) -> RequestSender:
        return next(service.requests for service in self.services if service.name == request.product)

    @property
    def service(self) -> Service:
        """The service on screen. Most levels have only one."""
        return self.services[self.shown]

    @property
    def cluster(self) -> Cluster:
        return self.service.cluster

    @property
    def judge(self) -> Judge:
        return self.service.judge

    @property
    def clients(self) -> Mapping[str, RequestClients | LockWorkers]:
        return self.service.clients

    def show_service_for(self, verb: str) -> None:
        """Switch the screen to a product whose strategy supports `verb`, unless the current one does."""
        supporting = [index for index, service in enumerate(self.services) if supports_verb(service.config, verb)]
        if supporting and self.shown not in supporting:
            self.shown = supporting[0]

    @property
    def now(self) -> int:
        """Virtual microseconds since the shift began."""
        return self.timeline.now

    async def advance(self, until: int) -> None:
        """Run to virtual time `until`, at most to the end of the shift, and log what happened on the way."""
        counts_before = [
            (len(service.cluster.takeovers), len(service.cluster.move_reports)) for service in self.services
        ]
        await self.timeline.advance(min(until, self.duration))
        if self.level.cluster.fog:
            self.delayed_tallies.note(self.now)
        self._log_alerts()
        for service, (takeover_count, report_count) in zip(self.services, counts_before, strict=True):
            self._log_cluster_events(service, takeover_count, report_count)

    def _log_alerts(self) -> None:
        """Log the faults that monitoring discovered and the pages that rang since the last advance."""
        for at, faults in self.discovery.by_monitoring(self._logged_until, self.now).items():
            self.log.emit(events.FaultsDiscovered(at, tuple(faults)))
        new_pages = self.pages_between(self._logged_until, self.now)
        self._logged_until = self.now
        for page in new_pages:
            for event in self.page_events(page):
                self.log.emit(event)

    def _log_cluster_events(self, service: Service, takeover_count: int, report_count: int) -> None:
        """Log a service's reports and leader changes, skipping the given numbers of earlier ones."""
        for at, text in service.cluster.move_reports[report_count:]:
            self.log.emit(events.ConsoleReport(at, text))
        for takeover in service.cluster.takeovers[max(1, takeover_count) :]:  # the first leader is not a change
            at = takeover.at
            node = takeover.node
            word = service.config.strategy.epoch_word()
            by_script = self._was_transferred_to(node, at)
            self.log.emit(events.LeaderChanged(at, node, takeover.epoch, word, by_script, product=service.name))

    def _was_transferred_to(self, node: str, at: int) -> bool:
        """Return whether a scripted `transfer` has just made `node` the leader."""
        recent = (active for active in self.nemesis.begun if 0 <= at - active.began < SECOND_US and not active.in_vain)
        return any(active.fault.word == FaultKind.TRANSFER and active.target == node for active in recent)

    async def settle(self) -> None:
        """Let the cluster become quiescent, then check its final state. The session cannot advance afterwards."""
        await self.quiesce()
        self._check_final_state()

    def settle_steps(self) -> Iterator[int]:
        """Like `settle`, but yield the times to which the caller must advance the timeline."""
        yield from self._begin_settling().steps()
        self._check_final_state()

    async def quiesce(self) -> None:
        """Stop the load, heal all faults, wait until no request is in flight, and read every replica."""
        await self._begin_settling().run()

    def _begin_settling(self) -> SettlePhase:
        """Stop the clients, and return the settle phase for the caller to run."""
        self.stop_tracing()
        for service in self.services:
            for clients in service.clients.values():
                clients.leave()
        return SettlePhase(self.timeline, self.nemesis, self.services, self._last_membership_move(), self.full_rounds)

    def _check_final_state(self) -> None:
        for service in self.services:
            service.settle()
        self.over = True

    def _last_membership_move(self) -> Move | None:
        """Return the latest completed move that set the members, such as `force` or `reconfigure`, or None."""
        done = (record.move for record in reversed(self.operator.records) if record.done)
        return next((move for move in done if move.row.sets_members), None)

    def submit(self, text: str) -> MoveResponse:
        """Parse a move such as `route eu n1` and submit it at `now`. Call this only between advances."""
        try:
            return self.operator.submit(parse_immediate_move(text))
        except BadInput as error:
            return MoveResponse(False, str(error))

    def extend(self, config: RunConfig) -> None:
        """Switch to a configuration that appends future faults or requests to the current one.

        The run is the same as if they had been scripted from the start. Raises BadInput, without changing anything, if
        `why_not_extendable` finds a problem. The shift may also become longer.
        """
        if problem := self.why_not_extendable(config):
            raise BadInput(problem)
        scheduled = len(self.level.requests)
        self._schedule(config.level.requests[scheduled:], scheduled)
        for fault in config.level.faults[len(self.level.faults) :]:
            if fault.takes_message:  # see `watch`
                self.stop_tracing()
            self.nemesis.add(fault)
        is_longer = config.level.duration_us > self.duration
        if is_longer or config.level.faults != self.level.faults:
            self._set_config(config)
        else:  # the pages stay, and wording them again takes longer with every fault
            self.config = config
            self.level = config.level
        self.operator.extend(config)
        for service, part in zip(self.services, config.parts, strict=True):
            service.level = part.level
            if is_longer:
                service.extend_duration()

    def _begin_shift(self, level: Level) -> None:
        """Begin another shift now, for a subclass that plays several. `level.duration_us` is the time at which it ends.

        The machines, their data and the budgets carry over. The log, the pages and the operator start afresh.
        """
        self._set_config(replace(self.config, level=level))
        self.night_began_us = self.now
        self.shown = 0
        self.legal_moves = offered_moves(self.config)
        self.operator.begin_shift(self.config)
        self.log.events.clear()
        self.delayed_tallies = DelayedTallies(self.services)  # updated only in fog, so the old one may be shifts behind
        for service in self.services:
            service.level = replace(service.level, cluster=level.cluster)

    def _lift_fog(self) -> None:
        """Show the player everything from now on, for a subclass whose run goes on between shifts."""
        self.level = replace(self.level, cluster=replace(self.level.cluster, fog=False))

    def _set_config(self, config: RunConfig) -> None:
        self.config = config
        self.level = config.level
        self.duration = config.level.duration_us
        self.pages = page_calls(config.level)

    def why_not_extendable(self, config: RunConfig) -> Problem | None:
        """Return why the additional requests in `config` need a new session, or None if `extend` can add them."""
        for request in config.level.requests[len(self.level.requests) :]:
            if self.over or request.at <= self.now:
                expected = tr("requests.still-to-come", now=format_duration(self.now))
                return Problem("at", format_duration(request.at), expected)
            if problem := self._sender(request).why_not_addable(request):
                return problem
        return None

    def send(
        self, node: str, operation: str, key: str, value: RequestValue = None, *,
        at: int | None = None, group: str = "", product: str = "",
    ) -> int:  # fmt: skip
        """Add a manual request to the level and return its index. Call this only between advances.

        The request is sent at virtual time `at`, by default in the next microsecond. Raises BadInput.
        """
        request = ManualRequest(self.now + 1 if at is None else at, node, operation, key, value, group, product)
        self.extend(with_requests(self.config, [request]))
        return len(self.level.requests) - 1

    def request_report(self, index: int) -> RequestReport | None:
        """Return the report on the manual request with this index, or None if it has not been sent yet."""
        return self._sender(self.level.requests[index]).report(index)

    def close(self) -> None:
        """Stop the timeline, so that nothing more runs or is recorded."""
        self.timeline.close()

    def pages_between(self, since: int, until: int) -> tuple[PageCall, ...]:
        """Return the pages that ring in (`since`, `until`]."""
        return tuple(page for page in self.pages if since < page.at <= until)

    def page_events(self, page: PageCall) -> tuple[events.Event, ...]:
        """Return an event for each line of a page."""
        lines = []
        for text, fault in zip_longest(page.says, page.faults):
            begun = (active for active in reversed(self.nemesis.begun) if active.fault == fault)
            lines.append(events.PageRang(page.at, next(begun, text)))
        return tuple(lines)

    def _resolve_role(self, role: str) -> str:
        """Return who has a role that a fault script names: `leader`, `primary`, or the `holder` of any lock."""
        if role == HOLDER:
            return next((service.lock_holder for service in self.services if service.lock_holder), "")
        return self.service_for_role(role).leader_name()

    def service_for_role(self, word: str) -> Service:
        """Return the service that the role `word` ("leader" or "primary") refers to.

        This is the first service whose strategy uses that term, else the first with any leader, else the first.
        """
        with_leader = [service for service in self.services if not service.config.strategy.leaderless]
        for service in with_leader:
            if service.config.strategy.has_primary() is (word == "primary"):
                return service
        return with_leader[0] if with_leader else self.services[0]

    def explain(self, service: Service, node: str, at: int) -> str:
        """Return a clause on the faults that `node` was under at time `at`, or an empty string.

        This is the wording that results store. If screens word it differently, note that in `service.shown_clauses`.
        """

        def is_undone(active: ActiveFault) -> bool:
            reset_at = self.clock_reset_at(active, (node,))
            return reset_at is not None and reset_at <= at

        clause = describe_circumstances(service, self.nemesis, node, at, is_undone)
        if clause.shown != clause.stored:
            service.shown_clauses[clause.stored] = clause.shown
        return clause.stored

    def clock_reset_at(self, active: ActiveFault, nodes: Sequence[str]) -> int | None:
        """Return when the operator finished resetting these nodes' clocks.

        Return None if any of them has not been reset, or if the fault is not a clock jump.
        """
        if not active.fault.is_a_jump:
            return None
        resets = (self.operator.done_at(MoveKind.CLOCK, (node,), active.began) for node in nodes)
        reset_times = [at for at in resets if at is not None]
        return max(reset_times, default=None) if len(reset_times) == len(nodes) else None

    def round_trip_us(self, group: str, node: str) -> int:
        """Return the level's nominal round-trip time between a client group and a node."""
        geography = self.cluster.geography
        return geography.client_rtt_us[geography.groups[group], geography.nodes[node]]

    def should_report(self, active: ActiveFault) -> bool:
        """Return whether to tell the player of a fault.

        One that was rejected is reported only in the playground, where the player wrote it.
        """
        is_playground = self.level.moves.budget == UNLIMITED_ATTENTION
        return is_playground or not active.in_vain

    def _on_fault_event(self, transition: FaultTransition, active: ActiveFault, text: str) -> None:
        """Record a fault's start, end or rejection in every history, and log it if the player may know."""
        for service in self.services:
            service.judge.history.note("nemesis", self.now, f"{transition} {text}")
        if transition == "ends" and self.discovery.was_found(active, self.now):
            self._unlogged_ends.append(active)
        elif transition == "refused" and self.should_report(active) and self.discovery.was_found(active, self.now):
            self.log.emit(events.FaultRejected(self.now, active))
        if not self.nemesis.has_more_to_begin:  # a fault that starts at the same instant may undo the recovery
            while self._unlogged_ends:
                self._log_fault_end(self._unlogged_ends.popleft())

    def _log_fault_end(self, active: ActiveFault) -> None:
        """Log that a fault has ended, unless that would announce a recovery that has not happened.

        The event names only the machines that have recovered. If a cut that the player knows of still blocks the
        fault's links, the event says so.
        """
        ongoing = self._ongoing_faults()
        recovered = self._recovered_machines(active, ongoing)
        if active.machines and not recovered:
            return
        overlapping = [other for other in ongoing if _still_affects_links(other, active)]
        if any(other.fault.degrades_links for other in overlapping):
            return
        still_cut = any(other.fault.cuts_links and self.discovery.was_found(other, self.now) for other in overlapping)
        if overlapping and not still_cut:
            return  # the links have not recovered, and no cut that the player knows of explains why
        if active.fault.degrades_links and not self._is_announced(active):
            return
        if not self._is_recovery_logged(active, recovered):
            self.log.emit(self._fault_end_event(self._ended_for(active, recovered), still_cut=still_cut))

    def _ended_for(self, active: ActiveFault, recovered: tuple[str, ...]) -> ActiveFault:
        """Return the fault with only those of its machines that have `recovered`."""
        if recovered == active.machines:
            return replace(active)
        return replace(active, machines=recovered, machine_names=name_machines(recovered, (), self.nemesis.topology))

    def _ongoing_faults(self) -> list[ActiveFault]:
        """Return the active faults that will outlast this instant. None outlasts the shift."""
        if self.now >= self.duration:
            return []
        return [active for active in self.nemesis.active if self.now < _scheduled_end(active, self.duration)]

    def _recovered_machines(self, ended: ActiveFault, ongoing: Sequence[ActiveFault]) -> tuple[str, ...]:
        """Return the machines of an ended fault that are neither down nor under an ongoing fault of the same kind."""
        machines = self.services[0].cluster.machines
        unrecovered = {name for name, machine in machines.items() if machine.node is None}
        for other in ongoing:
            if other.fault.word == ended.fault.word:
                unrecovered.update(other.machines)
        return tuple(name for name in ended.machines if name not in unrecovered)

    def _is_recovery_logged(self, active: ActiveFault, machines: tuple[str, ...]) -> bool:
        """Return whether the end of such a fault, on the same links and machines, was logged at this instant."""
        now = self.now
        ended = (event for event in self.log.events if event.at == now and isinstance(event, events.FaultEnded))
        return any(_is_same_recovery(event.fault, active, machines) for event in ended)

    def _fault_end_event(self, active: ActiveFault, *, still_cut: bool) -> events.Event:
        """Return the event to log when a fault ends. A week's session overrides this."""
        return events.FaultEnded(self.now, active, still_cut)

    def _is_announced(self, active: ActiveFault) -> bool:
        """Return whether the pager ever mentions a fault. A script may delay the page beyond the end of the shift."""
        fault = active.fault
        return bool(fault.unseen_us) or fault.warn_us is not None or fault.at + (fault.page_us or 0) < self.duration

    def _on_move_finished(self, text: str, why: str) -> None:
        """Log the outcome of an accepted move. `why` is the reason it failed, or empty if it succeeded."""
        if why:
            self.log.emit(events.MoveFailed(self.now, text, why))
            return
        for service in self.services:
            service.judge.history.note("move", self.now, text)
        move = next(record.move for record in reversed(self.operator.records) if record.move.text == text)
        unreachable, is_isolated = self.unreachable_peers(move.args[0]) if move.verb == MoveKind.REPAIR else ([], False)
        report = self.operator.effects.report(move)
        self.log.emit(events.MoveCompleted(self.now, move, report, tuple(unreachable), is_isolated))

    def unreachable_peers(self, node: str) -> tuple[list[str], bool]:
        """Return the peers that a repair of `node` cannot reach, and whether that is all of them.

        Only faults on the map count. The list is empty in fog, and for strategies that repair from a leader.
        """
        repairable = [service for service in self.services if MoveKind.REPAIR in service.config.strategy.verbs]
        if self.level.cluster.fog or not all(service.config.strategy.leaderless for service in repairable):
            return [], False
        visible = [active for active in self.nemesis.active if active not in self.discovery.unseen(self.now)]
        cut_links = tuple(pair for active in visible for pair in active.blocked_links)
        stopped = [name for active in visible for name in active.stopped_nodes]
        peers = [name for name in repairable[0].cluster.copies if name != node]
        unreachable = [peer for peer in peers if peer in stopped or is_link_affected(cut_links, node, peer)]
        return unreachable, bool(unreachable) and unreachable == peers


def _scheduled_end(active: ActiveFault, duration: int) -> int:
    return active.fault.at + (active.fault.for_us or duration)


def _still_affects_links(ongoing: ActiveFault, ended: ActiveFault) -> bool:
    """Return whether an ongoing fault shares a link with an ended one, and is a cut or of the same kind."""
    prevents_recovery = ongoing.fault.word == ended.fault.word or ongoing.fault.cuts_links
    return prevents_recovery and not set(ongoing.pairs).isdisjoint(ended.pairs)


def _is_same_recovery(logged: ActiveFault, active: ActiveFault, machines: tuple[str, ...]) -> bool:
    return (logged.fault.word, logged.pairs, logged.machines) == (active.fault.word, active.pairs, machines)


def _create_timeline(kernel: str, seed: str, trace: Trace) -> Timeline:
    if kernel == "stepped":
        return SteppedTimeline(seed, trace)
    from capgame.sim.live import LiveTimeline  # imported late: trio alone would double the start-up of a stepped run

    return LiveTimeline(seed, trace)
