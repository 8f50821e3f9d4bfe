"""Explains each debrief cause through one example operation, with a sentence per step.

A wrong answer is shown with the operations that prove it. A lost write is shown with the stale read that it caused, if
any, and with the moment at which its last copy disappeared. An unserved request is followed until such requests are
served again.

A step's time is when someone learned of it. It is displayed beside the sentence, which does not repeat it.

The example of a kind is preferably one that came after the blamed fault, while a fault affected its nodes. A
replica can lag without any fault, and such an example would explain nothing.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

from capgame.checkers.anomaly import Anomaly, AnomalyKind
from capgame.checkers.contracts import DATA_LOSS_KINDS
from capgame.checkers.events import NEVER, took_effect
from capgame.checkers.messages.operations import describe_operation, operation_label, short_operation_label
from capgame.checkers.messages.phrases import session_name
from capgame.checkers.messages.timed_text import without_timestamps
from capgame.game.headless import HeadlessRun
from capgame.game.results.dirty_reads import find_dirty_reads
from capgame.game.results.schema import DirtyRead, RunResult
from capgame.game.scoring.judge import Judge
from capgame.game.scoring.refusals import RefusalCause, ResponseStatus, response_status
from capgame.game.update_holders import Holding
from capgame.history.operation import Operation
from capgame.i18n import join_names, join_sentences, punctuate, region_name, tr, tr_reason
from capgame.levels.level import Level
from capgame.values.units import SECOND_US, format_seconds
from capgame.views.analysis.rerun import rerun_night
from capgame.views.sequence.layout import SequenceBuilder, SurroundingEvents, first_hops, next_invocation_us
from capgame.views.sequence.tracing import SAMPLE_INTERVAL_US, OperationTrail, trace_operations
from capgame.views.sequence.view import CauseDiagrams, SequenceStep, SequenceView, StepKind
from capgame.views.wording.dirty_reads import describe_dirty_read
from capgame.workloads.copies import CopyReader

MAX_PROOF_OPERATIONS = 4  # an anomaly's further operations are not shown
LIMIT_KINDS = (AnomalyKind.OVERSOLD, AnomalyKind.OVERDRAFT)
# updates that were acknowledged and later undone
UNDONE_UPDATE_KINDS = (*DATA_LOSS_KINDS, AnomalyKind.RESURRECTED_ITEM)


def build_cause_diagrams(level: Level, result: RunResult, since: int = 0) -> CauseDiagrams:
    """Return a diagram for each cause. `since` is when the blamed fault began. It takes up to three reruns."""
    run = rerun_night(level, result)
    judge = run.service.judge
    by_kind, dirty_reads = _anomalies_by_kind(run, judge, since), find_dirty_reads(run.service)
    dirty = {kind: dirty_reads.get(anomalies[0]) for kind, anomalies in by_kind.items()}
    wrong = {kind: _example_operations(judge, anomalies, dirty[kind]) for kind, anomalies in by_kind.items()}
    for kind in (kind for kind in LIMIT_KINDS if wrong.get(kind) and not dirty[kind]):
        wrong[kind][1:] = _update_across_a_cut(run, wrong[kind][0]) or wrong[kind][1:]
    missed = [_first_operation_of(judge, cause) for cause in result.refusals]
    operations = [op for ops in wrong.values() for op in ops] + [op for op in missed if op is not None]
    follow_until = _follow_until(wrong, run.service.workload.reader)
    narrator = SequenceNarrator(run, trace_operations(run, operations, follow_until))
    return CauseDiagrams(
        {str(kind): narrator.narrate_anomaly(kind, [op.id for op in ops], dirty[kind]) for kind, ops in wrong.items()},
        tuple(
            None if op is None else narrator.narrate_unserved(op.id, cause)
            for op, cause in zip(missed, result.refusals, strict=True)
        ),
    )


def _follow_until(examples: Mapping[AnomalyKind, Sequence[Operation]], reader: CopyReader) -> dict[int, int]:
    """Return the last moment at which a diagram may show who holds each operation's update, by its id."""
    until: dict[int, int] = {}
    for kind, ops in examples.items():
        last_us = max((op.ended or op.at for op in ops), default=0) + SAMPLE_INTERVAL_US
        for op in ops:
            until[op.id] = NEVER if _may_be_loss(kind, reader) else max(last_us, until.get(op.id, 0))
    return until


def _may_be_loss(kind: AnomalyKind, reader: CopyReader) -> bool:
    return kind in UNDONE_UPDATE_KINDS or kind in reader.losses.values()


def _anomalies_by_kind(run: HeadlessRun, judge: Judge, since: int) -> dict[AnomalyKind, list[Anomaly]]:
    """Group the anomalies by kind, with those first that the blamed fault explains."""
    kinds: dict[AnomalyKind, list[Anomaly]] = {}
    for charge in judge.charges:
        kinds.setdefault(charge.anomaly.kind, []).append(charge.anomaly)
    context = SurroundingEvents(run)

    def explained(anomaly: Anomaly) -> tuple[bool, bool]:
        ops = [judge.history.operations[number - 1] for number in anomaly.operations[:MAX_PROOF_OPERATIONS]]
        if not ops:
            return False, False
        first = min(op.at for op in ops)
        nodes = {op.node for op in ops if op.node}
        held = anomaly.kind not in UNDONE_UPDATE_KINDS and any(
            fault.began <= first for fault in context.relevant_faults(nodes, first, first)
        )
        return first >= since, held

    return {kind: sorted(anomalies, key=explained, reverse=True) for kind, anomalies in kinds.items()}


def _example_operations(judge: Judge, anomalies: Sequence[Anomaly], dirty: DirtyRead | None) -> list[Operation]:
    """Return the operations that illustrate a kind.

    The offending operation comes first, except for a lost update, which is followed by the read that missed it.
    """
    operations = judge.history.operations
    anomaly = anomalies[0]
    if dirty:
        return [dirty.read, dirty.update, operations[anomaly.operations[0] - 1]]
    if anomaly.kind in UNDONE_UPDATE_KINDS:
        for loss in anomalies:
            write = loss.operations[0]
            later = next((charge.anomaly for charge in judge.charges if write in charge.anomaly.operations[1:]), None)
            if later is not None:
                return [operations[write - 1], operations[later.operations[0] - 1]]
    return [operations[number - 1] for number in anomaly.operations[:MAX_PROOF_OPERATIONS]]


def _update_across_a_cut(run: HeadlessRun, op: Operation) -> list[Operation]:
    """Return the last update like `op` that a cut kept from its replica. One on the same side explains nothing."""
    for other in reversed(run.service.judge.history.operations[: op.id - 1]):
        if (other.f, other.key) == (op.f, op.key) and took_effect(other):
            network = next(change for change in reversed(run.judged.nemesis.changes) if change.at <= other.at)
            if (other.node, op.node) in network.down:
                return [other]
    return []


def _first_operation_of(judge: Judge, cause: RefusalCause) -> Operation | None:
    """Return the group's operation that was sent when the cause began and ended with the cause's status."""
    candidates = (op for op in judge.offered if (op.at, op.group) == (cause.first_us, cause.group))
    return next((op for op in candidates if response_status(op) is cause.fate), None)


class SequenceNarrator:
    """Narrates traced operations. They are passed by id."""

    def __init__(self, run: HeadlessRun, trails: Mapping[int, OperationTrail]) -> None:
        self._trails = trails
        self._service = run.service
        self._operations = self._service.judge.history.operations
        self._versions = self._service.workload.words.versions
        self._reader = self._service.workload.reader
        self._builder = SequenceBuilder(run, trails)

    def narrate_anomaly(
        self, kind: AnomalyKind, numbers: Sequence[int], dirty: DirtyRead | None = None
    ) -> SequenceView:
        """Return the diagram of an anomaly, given the ids of its operations."""
        guilty = numbers[-1] if kind in UNDONE_UPDATE_KINDS else numbers[0]
        ops = sorted((self._operations[number - 1] for number in numbers), key=lambda op: op.called)
        steps = [self._operation_step(op, ops, dirty, wrong=op.id == guilty) for op in ops]
        write = next((op for op in ops if self._trails[op.id].is_update), None)
        if write is not None and _may_be_loss(kind, self._reader):
            steps += self._loss_steps(write)
        return self._builder.build(ops, steps, is_wrong_answer=True, write=write)

    def _operation_step(
        self, op: Operation, ops: Sequence[Operation], dirty: DirtyRead | None, *, wrong: bool
    ) -> SequenceStep:
        """Return the step for one operation and its result. A wrong answer uses the checker's sentence."""
        charges = self._service.judge.charges if wrong else ()
        judged = [describe_dirty_read(dirty)] if dirty and wrong else []
        judged += [
            charge.anomaly.sentence
            for charge in charges
            if charge.anomaly.operations[:1] == (op.id,) and charge.anomaly.kind not in UNDONE_UPDATE_KINDS
        ]
        sentence = punctuate("{}.", without_timestamps(judged[0] if judged else describe_operation(op, self._versions)))
        spread = self._describe_spread(op, next_invocation_us(op, ops)) if self._trails[op.id].is_update else ""
        at = op.at if op.ended is None else op.ended
        touched = (session_name(op), op.node or op.asked or "")
        return SequenceStep(
            at,
            StepKind.WRONG if wrong else StepKind.OK,
            join_sentences(sentence, spread),
            touched,
            short_operation_label(op, self._versions),
        )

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
        missed = tr("story.message-was-lost", nodes=join_names(lost)) if lost else ""
        is_only_copy = all(holding is Holding.MISSING for holding in peers.values())
        return join_sentences(have, missed) or (tr("story.only-copy") if is_only_copy else "")

    def _loss_steps(self, write: Operation) -> Iterator[SequenceStep]:
        """Yield the step at which the last replica dropped the write, if one did."""
        if loss := self._trails[write.id].loss:
            message_id = "story.show-again" if self._reader.removes(write) else "story.give-up"
            sentence = tr(message_id, count=len(loss.nodes), nodes=join_names(loss.nodes))
            yield SequenceStep(loss.at_us, StepKind.LOST, sentence, loss.nodes)

    def narrate_unserved(self, number: int, cause: RefusalCause) -> SequenceView:
        """Return the diagram of one unserved operation and of the recovery that followed."""
        op = self._operations[number - 1]
        asked = op.asked or tr("story.nobody")
        what = operation_label(replace(op, completion=None), self._versions)
        asks = tr("story.asks" if op.asked else "story.asks-nobody", who=session_name(op), node=asked, what=what)
        steps = [
            SequenceStep(
                op.at, StepKind.OK, join_sentences(asks, self._describe_forwarding(op)), (session_name(op), asked), what
            ),
            self._outcome_step(op, asked),
            *self._recovery_steps(op, cause),
        ]
        return self._builder.build([op], steps, is_wrong_answer=False)

    def _describe_forwarding(self, op: Operation) -> str:
        """Say which nodes the request was forwarded to, or which forwarded messages were lost."""
        hops = first_hops(self._trails[op.id])
        lost = [hop.target for hop in hops if hop.lost]
        if lost:
            return tr("story.message-is-lost", nodes=join_names(lost))
        return tr("story.passes-on", nodes=join_names([hop.target for hop in hops])) if hops else ""

    def _outcome_step(self, op: Operation, asked: str) -> SequenceStep:
        """Return the step in which the client gets a late answer or a refusal, or gives up."""
        ended = op.at + SECOND_US if op.ended is None else op.ended
        took = _format_duration(ended - op.at)
        status = response_status(op)
        if status is ResponseStatus.LATE:
            sentence = tr("story.late", took=took, promised=_format_duration(op.deadline_us))
        elif status is ResponseStatus.REFUSED:
            sentence = tr("story.refuses" if op.asked else "story.nobody-refuses", node=asked, why=tr_reason(op.why))
        elif op.why:
            sentence = tr("story.says-later", node=asked, took=took, why=tr_reason(op.why))
        else:
            return SequenceStep(ended, StepKind.MISSED, tr("story.gives-up", took=took), (session_name(op),))
        return SequenceStep(ended, StepKind.MISSED, sentence, (asked, session_name(op)))

    def _recovery_steps(self, op: Operation, cause: RefusalCause) -> Iterator[SequenceStep]:
        """Yield the first similar request that was served in time after the cause ended, if any."""
        since = max(cause.last_us, op.at if op.ended is None else op.ended)
        similar = (other for other in self._service.judge.offered if (other.group, other.f) == (op.group, op.f))
        after = next((other for other in similar if other.at > since and other.in_time), None)
        if after is not None:
            what = self._service.workload.plural(op.f)
            touched = (session_name(op), after.node or "")
            yield SequenceStep(
                after.at,
                StepKind.OK,
                tr("story.served-again", group=region_name(op.group), what=what, node=after.node),
                touched,
            )


def _format_duration(us: int) -> str:
    return f"{us // 1000} ms" if us < SECOND_US else format_seconds(us)
