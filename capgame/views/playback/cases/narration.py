"""Turns a case into steps: what had happened before, each request with its messages, and what came of it."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from capgame.checkers.anomaly import AnomalyKind
from capgame.checkers.history.operation import OK, Operation
from capgame.game.request_path import RequestHop
from capgame.game.results.schema import standing_anomalies
from capgame.game.scoring.refusals import ResponseStatus, response_status
from capgame.game.service import Service
from capgame.game.update_holders import Holding, find_holdings
from capgame.i18n import capitalize, join_names, join_sentences, punctuate, tr, tr_prose
from capgame.sim.cluster import client_endpoint
from capgame.sim.nemesis.descriptions import describe_past_fault
from capgame.sim.nemesis.runner import ActiveFault
from capgame.sim.workloads.lock import WORK
from capgame.strategies.strategy import Strategy
from capgame.values.sequential import READ_OPERATIONS, WRITE
from capgame.values.units import format_clock
from capgame.views.case.product_run import ProductRun
from capgame.views.case.requests import RequestNarrator
from capgame.views.case.selection import UNDONE_UPDATE_KINDS, Case
from capgame.views.case.sides import Side
from capgame.views.case.view import CaseStep
from capgame.views.playback.cases.recording import sample_service, trace_requests
from capgame.views.replica_pair import (
    AnimatedMessage,
    Animation,
    Exchange,
    ExchangeOutcome,
    LinkState,
    PairFrame,
    ReplicaBox,
)
from capgame.views.sequence.layout import SurroundingEvents, next_invocation_us
from capgame.views.sequence.tracing import REPLICATION_GRACE_US
from capgame.views.sequence.view import SequenceStep
from capgame.views.shift.workload_state import describe_key_share
from capgame.views.wording.regions import capitalize_regions

# Anomalies that the replicas show only when they have caught up, after the night.
SHOWN_AT_THE_END = (*UNDONE_UPDATE_KINDS, AnomalyKind.OVERSOLD, AnomalyKind.NO_SEAT)
PAGE_FRESH_US = 3_000_000  # after its fault began; later, what a page forecasts may have happened already
MAX_MOVES_NAMED = 3
HALFWAY = 0.5

_RoundTrip = tuple[RequestHop | None, RequestHop | None]  # a message and its reply, where there is one


@dataclass(frozen=True, slots=True)
class _Snapshot:
    picture: PairFrame  # without customers
    holdings: Mapping[tuple[int, str], Holding]  # by operation id and side


@dataclass(frozen=True, slots=True)
class _Journey:
    """The messages of one request that are drawn, and the moment that its step's last picture shows."""

    op: Operation
    side: Side
    hops: tuple[RequestHop, ...]
    crossing: RequestHop | None  # the first message to the other side
    waited: bool  # the other side replied before the customer was answered
    until_us: int


class CaseNarrator:
    """Narrates one case of one run. `title` names the run in each heading."""

    def __init__(self, product: ProductRun, case: Case, title: str) -> None:
        self._product, self._case, self._title = product, case, title
        self._run, self._service, self._layout = product.run, product.service, product.layout
        self._requests = RequestNarrator(product, case)
        self._wording = self._requests.wording
        self._sides = self._requests.sides
        self._events = SurroundingEvents(product.run, product.index)
        last_us = max(op.ended or op.at for op in case.ops)
        paths = trace_requests(self._run, product.index, case.ops)
        self._journeys = [self._journey(op, paths[op.id]) for op in case.ops]
        self._start_us = max(0, case.ops[0].at - 1)
        self._later_faults = self._faults_after_start(min(last_us, product.end_us))
        times = [self._start_us, *(active.began for active in self._later_faults)]
        self._later_moves = self._moves_after_start()
        times += [move.at_us for move in self._later_moves]
        for journey in self._journeys:
            times += [journey.until_us, *(min(hop.sent_us, journey.until_us) for hop in journey.hops)]
        self._snapshots = sample_service(self._run, product.index, times, self._snapshot)

    def steps(self, opening: str = "", action: str = "") -> list[CaseStep]:
        """Return the steps. `opening` replaces the faults that came before, which an earlier run has already told."""
        sentence = join_sentences(opening or self._describe_background(), self._describe_moves())
        steps = [replace(self._still_step(self._start_us, {}, sentence), action=action)]
        exchanges: dict[str, Exchange] = {}
        events: list[tuple[int, ActiveFault | SequenceStep | _Journey]] = []
        events += [(active.began, active) for active in self._later_faults]
        events += [(move.at_us, move) for move in self._later_moves]
        events += [(journey.op.at, journey) for journey in self._journeys]
        for at, event in sorted(events, key=lambda pair: pair[0]):
            if isinstance(event, _Journey):
                steps.append(self._request_step(event, exchanges))
                exchanges = dict(steps[-1].animation.end.exchanges)
            elif isinstance(event, SequenceStep):
                steps.append(self._still_step(at, exchanges, event.sentence))
            elif (sentence := self._describe_fault(event, at)) not in ("", *(step.sentence for step in steps)):
                steps.append(self._still_step(at, exchanges, sentence))
        return [*steps, self._closing_step(steps[-1])]

    def _faults_between(self, first_us: int, last_us: int) -> list[ActiveFault]:
        nodes = [node for side in self._sides for node in side.nodes]
        nodes += [op.asked for op in self._case.ops if op.f == WORK and op.asked]  # the resource, which is not drawn
        ends = (*nodes, *(client_endpoint(op.group) for op in self._case.ops))
        return self._events.relevant_faults(ends, first_us, last_us, alone=True)

    def _faults_after_start(self, last_us: int) -> list[ActiveFault]:
        """Return the faults that began during the requests, and later ones that may have taken an update along."""
        faults = self._faults_between(self._start_us, last_us)
        if self._case.causes is not None:
            until_us = self._product.end_us if self._case.kind in SHOWN_AT_THE_END else last_us
            faults += [active for active in self._case.causes if active not in faults and active.began <= until_us]
        elif self._case.kind in UNDONE_UPDATE_KINDS:
            node = self._case.focus.node or self._layout.node_of(self._case.focus)
            begun = self._run.judged.nemesis.begun
            faults += [active for active in begun if active.began > last_us and node in active.crashed_nodes][:1]
        return [active for active in faults if self._start_us < active.began <= self._product.end_us]

    def _moves_after_start(self) -> list[SequenceStep]:
        """Return the moves between the requests, and a later one that may have wiped an update."""
        last_us = self._case.ops[-1].at
        moves = self._events.moves_between(self._start_us + 1, last_us)[-MAX_MOVES_NAMED:]
        if self._case.kind in UNDONE_UPDATE_KINDS and self._case.anomaly:
            later = self._events.moves_between(last_us + 1, self._product.end_us)
            moves += [move for move in later if self._case.focus.node in move.participants][:1]
        return moves

    def _journey(self, op: Operation, path: Sequence[RequestHop]) -> _Journey:
        """Choose the messages of a request to draw: the question, one each way between the sides, and the answer."""
        side = self._requests.side_of(op)
        end_us = self._product.end_us
        ended = min(end_us, op.ended or end_us)
        limit_us = min(end_us, ended + REPLICATION_GRACE_US, next_invocation_us(op, self._case.ops) or end_us)
        sent = [hop for hop in path if hop.sent_us <= limit_us]
        question, answer = self._customer_hops(sent, side, ended)
        crossing, reply = self._crossing_hops(sent, side, answer.sent_us if answer else ended)
        if op.in_time and op.f in READ_OPERATIONS and reply is None:
            crossing = None  # the answer did not wait for it
        hops = [hop for hop in (question, crossing, reply, answer) if hop is not None]
        hops.sort(key=lambda hop: hop.sent_us)
        # While a request waits in vain, other customers change the replicas. That would only distract.
        until_us = ended if op.completion is OK else op.at
        if crossing is not None and not crossing.lost and crossing.arrives_us <= limit_us:
            until_us = max(until_us, crossing.arrives_us)
        return _Journey(op, side, tuple(hops), crossing, reply is not None, until_us)

    def _customer_hops(self, hops: Sequence[RequestHop], side: Side, ended_us: int) -> _RoundTrip:
        """Return the customer's first message to a side, and its last answer that was due by `ended_us`."""
        questions = (hop for hop in self._hops_between(hops, None, side) if hop.source is None)
        leaving = self._hops_between(hops, side, None)
        answers = (hop for hop in reversed(leaving) if hop.target is None and hop.arrives_us <= ended_us)
        return next(questions, None), next(answers, None)

    def _crossing_hops(self, hops: Sequence[RequestHop], side: Side, answered_us: int) -> _RoundTrip:
        """Return the first message to the other side, and the last one that came back by `answered_us`.

        A message that carries the request is preferred to an earlier one that doesn't.
        """
        other = self._other_side(side)
        outward = self._hops_between(hops, side, other) if other else []
        if not outward:
            return None, None
        crossing = next((hop for hop in outward if hop.carries_request), outward[0])
        back = self._hops_between(hops, other, side)
        replies = (hop for hop in reversed(back) if hop.arrives_us <= answered_us and not hop.lost)
        return crossing, next(replies, None)

    def _hops_between(self, hops: Sequence[RequestHop], source: Side | None, target: Side | None) -> list[RequestHop]:
        """Return the messages from one side to another. None stands for the customer and the nodes on neither side."""
        return [hop for hop in hops if self._side_of(hop.source) == source and self._side_of(hop.target) == target]

    def _side_of(self, node: str | None) -> Side | None:
        return None if node is None else self._layout.side_of(node, self._sides)

    def _other_side(self, side: Side) -> Side | None:
        return next((other for other in self._sides if other is not side), None)

    def _snapshot(self, service: Service) -> _Snapshot:
        holdings = {}
        for op in self._case.ops:
            by_node = find_holdings(service, op)
            for side in self._sides:
                holdings[op.id, side.node] = by_node.get(self._holder(side, op), Holding.UNKNOWN)
        boxes = {side.node: self._box(service, side) for side in self._sides}
        return _Snapshot(PairFrame(boxes, tuple(self._links(service)), {}), holdings)

    def _holder(self, side: Side, op: Operation) -> str:
        key = self._service.workload.sequential.keys(op.f, op.key, op.value)[0]
        return side.holders.get(key, side.node)

    def _box(self, service: Service, side: Side) -> ReplicaBox:
        name = self._wording.replica(side)
        title = name if name == side.node else capitalize(name)
        if len(side.nodes) > 1:
            title = punctuate("{} ({})", title, join_names(side.nodes, ""))
        machines = {key: service.cluster.machines[node] for key, node in side.holders.items()}
        if any(machine.node is None for machine in machines.values()):
            return ReplicaBox(title, lines=(tr("case.down"),), down=True)
        if share := describe_key_share(service, side.node, self._case.focus.key):
            return ReplicaBox(title, caption=tr("case.share"), lines=(share,))
        replicas = ((key, machine.node) for key, machine in machines.items())
        states = [replica.copy_of(key) if isinstance(replica, Strategy) else None for key, replica in replicas]
        return self._wording.box(title, states)

    def _link_ends(self) -> dict[tuple[str, str], str]:
        """Return each pair of nodes that store a key on the two sides, with that key."""
        if len(self._sides) < 2:
            return {}
        left, right = self._sides
        return {(node, right.holders[key]): key for key, node in left.holders.items()}

    def _links(self, service: Service) -> Iterator[LinkState]:
        ends = self._link_ends()
        for (left, right), key in ends.items():
            links = (service.cluster.network.links.get(pair) for pair in ((left, right), (right, left)))
            cut = any(link is not None and link.down for link in links)
            if len(ends) > 1:
                yield LinkState(self._wording.link_label(key), cut)
            else:
                yield LinkState(tr("tutorial.link-cut" if cut else "tutorial.link"), cut)

    def _heading(self, at: int) -> str:
        return f"{self._title} · {format_clock(at)}"

    def _still_step(self, at: int, exchanges: Mapping[str, Exchange], sentence: str) -> CaseStep:
        picture = replace(self._snapshots[at].picture, exchanges=exchanges)
        return CaseStep(Animation((), picture), self._heading(at), sentence)

    def _request_step(self, journey: _Journey, earlier: Mapping[str, Exchange]) -> CaseStep:
        """Animate and narrate one request, with a frame for each message. The `earlier` exchanges stay in view."""
        op = journey.op

        def frame(at: int, hop: RequestHop | None, *, answered: bool) -> PairFrame:
            exchanges = {**earlier, journey.side.node: self._exchange(journey, answered=answered)}
            picture = self._snapshots[min(at, journey.until_us)].picture
            return replace(picture, exchanges=exchanges, message=None if hop is None else self._message(journey, hop))

        frames = []
        answered = False
        for hop in journey.hops:
            frames.append(frame(hop.sent_us, hop, answered=answered))
            answered = answered or hop.target is None
        end = frame(journey.until_us, None, answered=True)
        unfinished = (frame.message for frame in frames if frame.message)
        for message in (message for message in unfinished if message.lost or message.stops_at < 1):
            end = replace(end, message=replace(message, progress=message.stops_at))
        asks = self._requests.describe_request(op)
        parts = self._requests.describe_answer(op), self._describe_crossing(journey)
        sentence = join_sentences(
            asks, *(parts if op.completion is OK else reversed(parts)), self._describe_replacement(journey)
        )
        return CaseStep(Animation(tuple(frames), end), self._heading(op.at), sentence)

    def _reply(self, op: Operation) -> str:
        status = response_status(op)
        return self._wording.answer(op) if status is ResponseStatus.IN_TIME else tr(f"case.reply-{status.value}")

    def _exchange(self, journey: _Journey, *, answered: bool) -> Exchange:
        """Return the customer's question and, if `answered`, the reply with its verdict."""
        op = journey.op
        exchange = Exchange(capitalize(self._wording.person(op)), self._wording.question(op))
        if not answered:
            return exchange
        outcome = self._requests.outcome(op)
        verdict = tr("tutorial.verdict-wrong") if outcome is ExchangeOutcome.WRONG else ""
        return replace(exchange, outcome=outcome, answer=self._reply(op), verdict=verdict)

    def _message(self, journey: _Journey, hop: RequestHop) -> AnimatedMessage:
        """Return a message of a request as it is animated. One that arrives after the step stops halfway."""
        op, source, target = journey.op, self._side_of(hop.source), self._side_of(hop.target)
        if target is None:
            return AnimatedMessage(journey.side.node, None, self._reply(op), self._requests.outcome(op), hop.lost)
        label = tr("case.message-reply") if source and target is journey.side else self._wording.message_label(op)
        link = next((index for index, ends in enumerate(self._link_ends()) if hop.target in ends), 0)
        stops_at = HALFWAY if hop.arrives_us > journey.until_us and not hop.lost else 1.0
        source_node = None if source is None else source.node
        return AnimatedMessage(source_node, target.node, label, ExchangeOutcome.PENDING, hop.lost, 0, link, stops_at)

    def _describe_crossing(self, journey: _Journey) -> str:
        """Say what the other side had to do with a request."""
        op, hop, other = journey.op, journey.crossing, self._other_side(journey.side)
        if other is None or (op.f == WORK and op.completion is OK):  # a job is several requests
            return ""
        name = self._wording.replica(other)
        if journey.waited:
            return tr("case.round-trip", other=name) if op.completion is OK else ""
        if op.completion is OK and op.node and self._side_of(op.node) is None:
            return tr("case.passed-on", node=op.node)
        if op.completion is OK and not op.no and op.f not in READ_OPERATIONS:
            return self._describe_copy(journey, other)
        return tr("case.message-lost", other=name) if hop is not None and hop.lost else ""

    def _describe_copy(self, journey: _Journey, other: Side) -> str:
        """Say what became of the other side's copy of an update that was confirmed without it."""
        op, hop, name = journey.op, journey.crossing, self._wording.replica(other)
        before, after = self._snapshots[self._start_us].holdings, self._snapshots[journey.until_us].holdings
        holding = after[op.id, other.node]
        if holding.is_applied and not before[op.id, other.node].is_applied:
            return tr("case.copy-shown", other=name)
        if hop is not None and hop.lost:
            return tr("case.copy-lost", other=name)
        if hop is not None and hop.arrives_us > journey.until_us:
            return tr("case.copy-on-its-way", other=name)
        if hop is None:
            return tr("case.copy-missing", other=name) if holding is Holding.MISSING else ""
        return tr("case.copy-held-back", other=name) if holding in (Holding.MISSING, Holding.LOGGED) else ""

    def _describe_replacement(self, journey: _Journey) -> str:
        """Explain why a replica that has just confirmed a value shows another one."""
        op = journey.op
        later = (other for other in self._service.judge.history.operations[op.id :] if other.at <= journey.until_us)
        holding = self._snapshots[journey.until_us].holdings[op.id, journey.side.node]
        if op.f != WRITE or op.completion is not OK or holding not in (Holding.REPLACED, Holding.SUPERSEDED):
            return ""
        return tr("case.replaced") if any((other.f, other.key) == (op.f, op.key) for other in later) else ""

    def _describe_background(self) -> str:
        """Describe a blamed fault, or else the one that the first picture shows, or the latest that may matter."""
        nodes = [node for side in self._sides for node in side.nodes]

        def visibility(active: ActiveFault) -> tuple[bool, bool, int]:
            return any(node in active.stopped_nodes for node in nodes), self._cuts_the_link(active), active.began

        blamed = [active for active in self._case.causes or () if active.began <= self._start_us]
        active = max(blamed or self._faults_between(self._start_us, self._start_us), key=visibility, default=None)
        return (active and self._describe_fault(active, self._start_us)) or tr("case.no-fault")

    def _cuts_the_link(self, active: ActiveFault) -> bool:
        links = [link for ends in self._link_ends() for link in (ends, ends[::-1])]
        return active.fault.cuts_links and any(link in active.pairs for link in links)

    def _describe_fault(self, active: ActiveFault, at_us: int) -> str:
        """Use the pager's words while they are fresh, where the level shows the truth and not just a symptom."""
        if active.fault.say and self._service.level.show is not None and at_us - active.began <= PAGE_FRESH_US:
            return tr_prose(active.fault.say).strip()
        if self._cuts_the_link(active) and any(link.cut for link in self._snapshots[at_us].picture.links):
            return tr("case.cut", sides=join_names([self._wording.replica(side) for side in self._sides]))
        regions = self._run.judged.nemesis.topology.regions
        clause = capitalize_regions(describe_past_fault(active), active.named_target, regions)
        return tr("summary.fault", at=format_clock(active.began, tenths=False), fault=clause) if clause else ""

    def _describe_moves(self) -> str:
        """Name the last few moves before the case, with their times; "" if there were none."""
        moves = [played for played in self._run.result.moves_done if played.at_us <= self._start_us][-MAX_MOVES_NAMED:]
        timed = [tr("case.move-at", move=move.text, at=format_clock(move.at_us, tenths=False)) for move in moves]
        return tr("case.moves", count=len(timed), moves=join_names(timed)) if timed else ""

    def _closing_step(self, last: CaseStep) -> CaseStep:
        """Return the step with the conclusion. For a harm that shows only later, it draws the settled replicas."""
        picture, heading = last.animation.end, last.heading
        if self._case.kind in SHOWN_AT_THE_END:
            exchanges = {**picture.exchanges, **self._belated_verdict()}
            picture = replace(self._snapshot(self._service).picture, exchanges=exchanges)
            heading = f"{self._title} · {tr('case.after-the-night')}"
        return CaseStep(Animation((), picture), heading, join_sentences(self._requests.conclusion(), self._tally()))

    def _belated_verdict(self) -> dict[str, Exchange]:
        """Return the exchange of the case's focus, marked as wrong, if the checker blamed it."""
        journey = next(journey for journey in self._journeys if journey.op is self._case.focus)
        if self._case.anomaly is None:
            return {}
        exchange = self._exchange(journey, answered=True)
        verdict = tr("tutorial.verdict-wrong")
        return {journey.side.node: replace(exchange, outcome=ExchangeOutcome.WRONG, verdict=verdict)}

    def _tally(self) -> str:
        """Say how many wrong answers and unserved requests the run had, so that one case does not stand for it."""
        result = self._product.result
        wrong = tr("case.wrong-answers", count=len(standing_anomalies(result)))
        unserved = tr("case.unserved-requests", count=result.uptime.offered - result.uptime.in_time)
        return tr("case.tally", wrong=wrong, unserved=unserved)
