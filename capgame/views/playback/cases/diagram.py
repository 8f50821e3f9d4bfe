"""Makes a sequence diagram of an example.

It adds to the sentences of `requests` what only a diagram shows: who has an update, which messages were lost, when
the last copy went, and when such requests were served again. A step's time is when someone learned of it.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from capgame.analyses.account.items import Basis
from capgame.checkers.events import NEVER
from capgame.checkers.history.operation import Operation
from capgame.checkers.messages.operations import short_operation_label
from capgame.game.scoring.refusals import ResponseStatus, response_status
from capgame.game.update_holders import Holding
from capgame.i18n import join_names, join_sentences, tr
from capgame.sim.workloads.lock import WORK
from capgame.values.move_kind import MoveKind
from capgame.views.case.requests import RequestNarrator
from capgame.views.case.selection import UNDONE_UPDATE_KINDS
from capgame.views.playback.cases.example import Example
from capgame.views.playback.cases.recording import trace_operations
from capgame.views.replica_pair import ExchangeOutcome
from capgame.views.sequence.layout import SequenceBuilder, first_hops, next_invocation_us
from capgame.views.sequence.tracing import SAMPLE_INTERVAL_US, OperationTrail
from capgame.views.sequence.view import SequenceStep, SequenceView, StepKind
from capgame.views.wording.regions import client_label

STEP_KINDS = {
    ExchangeOutcome.CORRECT: StepKind.OK,
    ExchangeOutcome.WRONG: StepKind.WRONG,
    ExchangeOutcome.REFUSED: StepKind.MISSED,
}


class CaseDiagram:
    def __init__(self, example: Example) -> None:
        self._product = example.product
        self._case = example.case
        self._item = example.item
        self._workload = example.product.service.workload
        self._reader = self._workload.reader
        self._requests = RequestNarrator(example.product, example.case)
        self._is_undone = example.case.kind in UNDONE_UPDATE_KINDS
        self._trails = self._trace()

    def build(self) -> SequenceView:
        """Return the case's sequence diagram: its requests, any later loss or recovery, and the conclusion."""
        case = self._case
        steps = [step for op in case.ops for step in self._request_steps(op)]
        write = next((op for op in case.ops if self._trails[op.id].is_update), None)
        if self._is_undone:
            write = case.focus
            steps += self._loss_steps(write)
        if case.anomaly is None:
            steps += self._recovery_steps(case.focus)
        builder = SequenceBuilder(self._product.run, self._product.index, self._trails, self._sender)
        view = builder.build(
            case.ops, steps, is_wrong_answer=case.anomaly is not None, write=write, causes=case.causes or ()
        )
        return replace(view, conclusion=self._requests.conclusion())

    def _trace(self) -> dict[int, OperationTrail]:
        """Return each request's trail, by id. Updates are followed to the end if the diagram may have later steps."""
        ops = self._case.ops
        last_us = max(op.ended or op.at for op in ops) + SAMPLE_INTERVAL_US
        has_later_steps = self._is_undone or self._case.anomaly is None
        follow_until = {op.id: NEVER if has_later_steps else last_us for op in ops}
        return trace_operations(self._product.run, self._product.index, ops, follow_until)

    def _sender(self, op: Operation) -> str:
        return tr("case.you") if self._product.refunded_sale(op) else client_label(op)

    def _request_steps(self, op: Operation) -> list[SequenceStep]:
        """Return one step for a request that was served, and two for one that failed."""
        sender = self._sender(op)
        node = self._product.layout.node_of(op) if op.asked or op.node else ""
        request = self._requests.describe_request(op)
        answer = self._requests.describe_answer(op)
        kind = STEP_KINDS[self._requests.outcome(op)]
        ended = self._product.end_us if op.ended is None else op.ended
        if op.in_time:
            sentence = join_sentences(request, answer, self._describe_handling(op))
            return [SequenceStep(ended, kind, sentence, (sender, node), self._label(op))]
        request = join_sentences(request, self._describe_forwarding(op))
        is_silent = response_status(op) is ResponseStatus.UNANSWERED and not op.why
        return [
            SequenceStep(op.at, StepKind.OK, request, (sender, node), self._label(replace(op, completion=None))),
            SequenceStep(ended, kind, answer, (sender,) if is_silent else (op.asked or node, sender)),
        ]

    def _label(self, op: Operation) -> str:
        if self._product.refunded_sale(op):
            return MoveKind.REFUND.value
        return short_operation_label(op, self._workload.words.versions)

    def _describe_handling(self, op: Operation) -> str:
        """Say which other node answered a request, if any, and how far its update had spread."""
        sentences = []
        if op.f != WORK and op.node not in (None, self._product.layout.node_of(op)):
            sentences.append(tr("case.passed-on", node=op.node))
        if self._trails[op.id].is_update:
            sentences.append(self._describe_spread(op, next_invocation_us(op, self._case.ops)))
        return join_sentences(*sentences)

    def _describe_spread(self, write: Operation, until: int | None) -> str:
        """Say which other replicas had the write just after it was acknowledged, but no later than `until`."""
        if write.ended is None or write.no or self._reader.removes(write):
            return ""
        trail = self._trails[write.id]
        soon = write.ended + SAMPLE_INTERVAL_US
        holdings = trail.holdings_at(soon if until is None else min(soon, until))
        peers = {name: holding for name, holding in holdings.items() if name != write.node}
        others = [name for name, holding in peers.items() if holding.is_applied]
        lost = [hop.target for hop in first_hops(trail, until) if hop.lost and hop.target not in others]
        have = tr("story.have-it", count=len(others), nodes=join_names(others)) if others else ""
        missed = tr("story.message-is-lost", nodes=join_names(lost)) if lost else ""
        is_only_copy = all(holding is Holding.MISSING for holding in peers.values())
        return join_sentences(have, missed) or (tr("story.only-copy") if is_only_copy else "")

    def _loss_steps(self, write: Operation) -> Iterator[SequenceStep]:
        """Yield the step at which the last replica dropped the write, if one did."""
        if loss := self._trails[write.id].loss:
            message_id = "story.show-again" if self._reader.removes(write) else "story.give-up"
            sentence = tr(message_id, count=len(loss.nodes), nodes=join_names(loss.nodes))
            yield SequenceStep(loss.at_us, StepKind.LOST, sentence, loss.nodes)

    def _describe_forwarding(self, op: Operation) -> str:
        """Say which nodes the request was forwarded to, or which forwarded messages were lost."""
        hops = first_hops(self._trails[op.id])
        lost = [hop.target for hop in hops if hop.lost]
        if lost:
            return tr("story.message-is-lost", nodes=join_names(lost))
        return tr("story.passes-on", nodes=join_names([hop.target for hop in hops])) if hops else ""

    def _recovery_steps(self, op: Operation) -> Iterator[SequenceStep]:
        """Yield the first similar request that was served in time after the item's last failure there, if any."""
        if self._item is None or self._item.basis in (Basis.STRATEGY, Basis.POOLED):  # those have no end
            return
        failed = map(self._product.operation, self._item.operations)
        last_us = max(other.at for other in failed if other.group == op.group)
        since = max(last_us, op.ended or self._product.end_us)
        similar = (other for other in self._product.service.judge.offered if (other.group, other.f) == (op.group, op.f))
        after = next((other for other in similar if other.at > since and other.in_time), None)
        if after is not None:
            place = self._requests.wording.place(op.group)
            sentence = tr("story.served-again", group=place, what=self._workload.plural(op.f), node=after.node)
            yield SequenceStep(after.at, StepKind.OK, sentence, (self._sender(op), after.node or ""))
