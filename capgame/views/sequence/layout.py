"""Assembles a sequence diagram from the steps of some operations and the events around them.

Unless the causes are known, a fault is shown if it affected a node or link in use. A fault of a lock worker is
shown if it began during them. A takeover is shown with the move that ordered it, if any; of many takeovers only the
first and last appear. Of the player's other moves, the last one that names a participant is shown, and
any that wiped the disk of one.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

from capgame.checkers.history.operation import Operation
from capgame.game.headless import HeadlessRun
from capgame.game.results.schema import MoveResult
from capgame.i18n import punctuate, tr, tr_capitalized
from capgame.sim.cluster import client_endpoint
from capgame.sim.nemesis.descriptions import describe_past_fault
from capgame.sim.nemesis.runner import ActiveFault
from capgame.values.units import SECOND_US
from capgame.views.sequence.tracing import REPLICATION_GRACE_US, SAMPLE_INTERVAL_US, OperationTrail
from capgame.views.sequence.view import Lifeline, SequenceHop, SequenceStep, SequenceView, StepKind
from capgame.views.wording.regions import capitalize_regions, client_label


class SequenceBuilder:
    """Builds diagrams from a run and the trails recorded in it. `sender` names the lifeline of a request."""

    def __init__(
        self, run: HeadlessRun, product: int, trails: Mapping[int, OperationTrail], sender: Callable[[Operation], str]
    ) -> None:
        self._sender = sender
        self._trails = trails
        self._context = SurroundingEvents(run, product)
        self._members = tuple(run.judged.services[product].cluster.machines)

    def build(
        self,
        ops: Sequence[Operation],
        steps: Iterable[SequenceStep],
        *,
        is_wrong_answer: bool,
        write: Operation | None = None,
        causes: Sequence[ActiveFault] = (),
    ) -> SequenceView:
        """Build the diagram of these operations and their steps. `write` is the update whose copies are tracked.

        `causes` are the faults that were measured to matter. They are shown instead of those that merely were near.
        """
        operation_steps = list(steps)
        hops = self._drawn_hops(ops, only_updates=is_wrong_answer)
        nodes = _involved_nodes(ops, hops)
        last = max(step.at_us for step in operation_steps)
        # later faults cannot have affected the request
        until = last if is_wrong_answer else max(op.ended or op.at for op in ops)
        faults = [active for active in causes if active.began <= until]
        if not faults:
            faults = self._nearby_faults(ops, nodes, until, alone=not is_wrong_answer)
        all_steps = self._with_surrounding_steps(operation_steps, ops, nodes, faults)
        nodes += [name for step in all_steps for name in step.participants]
        step_indices = {op.id: _step_index(op, self._sender(op), all_steps) for op in ops}
        return SequenceView(
            ops[0].key,
            tuple(all_steps),
            self._lifelines(ops, nodes, all_steps, step_indices, write),
            tuple(replace(hop, step=step_indices[number]) for number, op_hops in hops.items() for hop in op_hops),
            _fault_step_range(faults, all_steps),
        )

    def _drawn_hops(self, ops: Sequence[Operation], *, only_updates: bool) -> dict[int, list[SequenceHop]]:
        """Return the messages between nodes to draw, by operation id."""
        hops = {}
        for op in ops:
            trail = self._trails[op.id]
            if trail.is_update or not only_updates:
                hops[op.id] = first_hops(trail, next_invocation_us(op, ops))
        return hops

    def _nearby_faults(
        self, ops: Sequence[Operation], nodes: Sequence[str], until: int, *, alone: bool
    ) -> list[ActiveFault]:
        """Return the `relevant_faults` of the nodes and the operations' clients, from the first operation on."""
        clients = [client_endpoint(op.group) for op in ops]
        first = min(op.at for op in ops)
        return self._context.relevant_faults((*nodes, *clients), first, until, alone=alone)

    def _with_surrounding_steps(
        self,
        steps: Sequence[SequenceStep],
        ops: Sequence[Operation],
        nodes: Sequence[str],
        faults: Sequence[ActiveFault],
    ) -> list[SequenceStep]:
        """Merge the operations' steps with those of the faults, and of the moves and takeovers meanwhile, by time."""
        since = min([op.at for op in ops] + [active.began for active in faults])
        last = max(step.at_us for step in steps)
        groups = [op.group for op in ops]
        takeovers = self._context.takeover_steps(since, last)
        moves = self._context.move_steps((*nodes, *groups), since, last, takeovers)
        fault_steps = self._context.fault_steps(faults, ops)
        return sorted([*fault_steps, *moves, *steps, *takeovers], key=lambda step: step.at_us)

    def _lifelines(
        self,
        ops: Sequence[Operation],
        nodes: Sequence[str],
        steps: Sequence[SequenceStep],
        step_indices: Mapping[int, int],
        write: Operation | None,
    ) -> tuple[Lifeline, ...]:
        """Return the first customer's lifeline, then the nodes', then the other customers'.

        At a step that is a request, a node is shown with what it held when the request was sent.
        """
        customers = list(dict.fromkeys(map(self._sender, ops)))
        trail = None if write is None else self._trails[write.id]
        asked = {step_indices[op.id]: op.at for op in ops if op is not write}
        begins = [asked.get(index, step.at_us) for index, step in enumerate(steps)]
        sent = {step_indices[op.id]: op.at for op in ops}  # the write is applied before its step, which is its answer
        ends = [max(begin, sent.get(index, begins[index]) - 1) for index, begin in enumerate(begins[:-1], 1)]
        ends.append(begins[-1] if len(steps) - 1 in asked else begins[-1] + SAMPLE_INTERVAL_US)
        lines = [
            Lifeline(name, True, tuple(trail is not None and name in trail.holders_at(end) for end in ends))
            for name in self._members
            if name in nodes
        ]
        return (Lifeline(customers[0], False), *lines, *(Lifeline(name, False) for name in customers[1:]))


def next_invocation_us(op: Operation, ops: Iterable[Operation]) -> int | None:
    """Return when the next of `ops` was invoked after `op` completed, or None."""
    return min((other.at for other in ops if op.ended is not None and other.at >= op.ended), default=None)


def first_hops(trail: OperationTrail, until: int | None = None) -> list[SequenceHop]:
    """Return the first message to each peer from the node that handled the operation.

    Messages that were still in flight at `until` are omitted.
    """
    first: dict[str, SequenceHop] = {}
    op = trail.operation
    for hop in trail.hops:
        under_way = until is not None and hop.arrives_us > until and not hop.lost
        is_prompt = op.ended is None or hop.sent_us <= op.ended + REPLICATION_GRACE_US
        if hop.source and hop.target and hop.source in (op.node, op.asked) and is_prompt and not under_way:
            first.setdefault(hop.target, SequenceHop(0, hop.source, hop.target, hop.lost))
    return list(first.values())


def _involved_nodes(ops: Sequence[Operation], hops: Mapping[int, Sequence[SequenceHop]]) -> list[str]:
    """Return the nodes that were asked, that answered or that were sent a message. A node may come several times."""
    nodes: list[str] = []
    for op in ops:
        nodes += [node for node in (op.node, op.asked) if node]
    for op_hops in hops.values():
        nodes += [hop.target for hop in op_hops]
    return nodes


def _step_index(op: Operation, sender: str, steps: Sequence[SequenceStep]) -> int:
    """Return the operation's first step. Its session may have earlier ones."""
    return next(index for index, step in enumerate(steps) if step.at_us >= op.at and sender in step.participants)


def _fault_step_range(faults: Sequence[ActiveFault], steps: Sequence[SequenceStep]) -> tuple[int, int | None] | None:
    """Return the indices of the steps at which the last fault began and ended; None if there are no faults."""
    if not faults:
        return None
    last = faults[-1]
    begins = next(index for index, step in enumerate(steps) if step.at_us == last.began)
    ends = (
        None
        if last.ended is None
        else next((position for position, step in enumerate(steps) if step.at_us >= last.ended), None)
    )
    return begins, ends


MAX_FAULTS_SHOWN = 2
MAX_TAKEOVER_DELAY_US = 4 * SECOND_US  # a takeover this soon after a move is attributed to it


class SurroundingEvents:
    """The faults, takeovers and moves of one run."""

    def __init__(self, run: HeadlessRun, product: int) -> None:
        self._run = run
        self._members = tuple(run.judged.services[product].cluster.machines)
        self._takeovers = run.judged.services[product].cluster.takeovers[1:]
        self._moves = run.result.moves_done

    def relevant_faults(
        self, ends: Collection[str], first: int, last: int, *, alone: bool = False
    ) -> list[ActiveFault]:
        """Return the latest faults that affected these endpoints between `first` and `last`.

        With `alone`, faults between one endpoint and any node count too.
        """
        others = {*ends, *self._members} if alone else {*ends}  # membership tests only
        faults = [
            active
            for active in self._run.judged.nemesis.begun
            if active.began <= last
            and (active.ended is None or active.ended >= first)
            and (
                any(name in ends or (name not in self._members and active.began >= first) for name in active.machines)
                or any(source in ends and target in others for source, target in active.pairs)
            )
        ]
        # A fault that breaks a protocol's assumption often comes early and shows late. Keep it, or the story is
        # unclear.
        return [
            active for active in faults if active in faults[-MAX_FAULTS_SHOWN:] or active.fault.spec.violated_assumption
        ]

    def fault_steps(self, faults: Sequence[ActiveFault], ops: Sequence[Operation]) -> Iterator[SequenceStep]:
        """Yield a step for the start of each fault, on the lifelines of its nodes.

        A worker's fault goes on the lifeline of the session that spans it, because histories identify workers by
        session.
        """
        for active in faults:
            names = [*active.machines]
            touched = tuple(name for name in active.machines if name in self._members)
            before, after = (
                [client_label(op) for op in ops if (op.at < active.began) is is_before] for is_before in (True, False)
            )
            between = [session for session in before if session in after]
            if active.machines and not touched and len(between) == 1:
                touched = tuple(between)
                names[0] = punctuate("{} ({})", between[0], names[0])
            clause = describe_past_fault(active, names, tr_capitalized)
            clause = capitalize_regions(clause, active.target, self._run.judged.nemesis.topology.regions)
            yield SequenceStep(active.began, StepKind.FAULT, punctuate("{}.", clause), touched)

    def takeover_steps(self, since: int, last: int) -> list[SequenceStep]:
        """Return steps for the takeovers in the interval: all of them, or the first and last of three or more."""
        steps = [
            self._takeover_step(leadership.node, leadership.at)
            for leadership in self._takeovers
            if since <= leadership.at <= last
        ]
        return steps if len(steps) < 3 else [steps[0], steps[-1]]

    def _takeover_step(self, node: str, at: int) -> SequenceStep:
        """Return the step for a node's takeover, as the player's move if a recent one names the node."""
        recent_moves = [played.move for played in self._moves if 0 <= at - played.at_us <= MAX_TAKEOVER_DELAY_US]
        recent_moves = [move for move in recent_moves if not move.row.wipes]  # a wipe has a step of its own
        player_move = next((move.text for move in reversed(recent_moves) if node in move.args), "")
        if player_move:
            return SequenceStep(
                at, StepKind.MOVE, tr("story.ordered-takeover", move=player_move, node=node), (node,), move=player_move
            )
        return SequenceStep(at, StepKind.TAKES_OVER, tr("story.takeover", node=node), (node,))

    def move_steps(
        self, names: Collection[str], since: int, last: int, shown_steps: Sequence[SequenceStep]
    ) -> list[SequenceStep]:
        """Return the wipes of the named nodes, and the last move that mentions a name and is not already shown."""
        relevant = {played.text for played in self._moves if any(arg in names for arg in played.move.args)}
        relevant -= {step.move for step in shown_steps}
        steps = [step for step in self.moves_between(since, last) if step.move in relevant]
        return [step for step in steps if step.participants or step is steps[-1]]

    def moves_between(self, first: int, last: int) -> list[SequenceStep]:
        """Return a step for each move. One that wiped a disk has the time of that, and the node as its participant."""
        return [step for step in map(self._move_step, self._moves) if first <= step.at_us <= last]

    def _move_step(self, played: MoveResult) -> SequenceStep:
        """Return the step for a move. A wipe goes on its node's lifeline, at the time when the disk was erased."""
        if not played.move.row.wipes:
            return SequenceStep(played.at_us, StepKind.MOVE, tr("story.move", move=played.text), move=played.text)
        node = played.move.args[0]
        wipes = (change.at for change in self._run.judged.nemesis.changes if node in change.wiped)
        wiped_us = next((at for at in wipes if at >= played.at_us), played.at_us)
        sentence = tr("story.wipe", move=played.text, node=node)
        return SequenceStep(wiped_us, StepKind.MOVE, sentence, (node,), move=played.text)
