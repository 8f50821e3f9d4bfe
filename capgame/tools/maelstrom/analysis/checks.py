"""Runs the checkers of `capgame check` on a recording, and describes their anomalies by node and time.

Four checks are stricter than Maelstrom's, and their findings say so (`MaelstromFinding.maelstrom`):

1. Every final read must contain every element. Jepsen's `set-full` requires that only of the read invoked last, so a
   node that permanently lacks an element passes if another node happens to be read after it.
2. In lin-kv, "key does not exist" is a read of nil. Maelstrom treats it as a failed read, which constrains nothing.
3. A register transaction must not read a value that nobody wrote. Elle takes any such value as the initial state. Here
   only 0 is accepted, with a remark, because a Go map returns 0 for a missing key.
4. Models with atomic visibility forbid fractured reads and causality violations. Elle does not look for them.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from capgame.checkers.anomaly import Anomaly, AnomalyKind, IsolationAnomalyKind, LogAnomalyKind
from capgame.checkers.budget import CheckBudget
from capgame.checkers.explanation.explainer import explain_first_anomaly
from capgame.checkers.history.formats.json_lines import freeze_value
from capgame.checkers.history.formats.kafka import SEEK
from capgame.checkers.history.operation import Completion, Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.models import MODELS
from capgame.checkers.transactions import ATOMIC_LEVELS, LEVEL_PARAMETER
from capgame.checkers.verdict import CheckResult, Verdict
from capgame.errors import sanitize
from capgame.i18n import capitalize, tr
from capgame.tools.maelstrom.analysis.findings import MaelstromFinding, MaelstromRemark, format_seconds, format_value
from capgame.tools.maelstrom.analysis.stable_latency import read_elements, stable_latencies_us
from capgame.tools.maelstrom.analysis.trail import unreachable_majority
from capgame.tools.maelstrom.faults import list_nodes
from capgame.tools.maelstrom.recording import MaelstromRecording, RecordedOperation
from capgame.tools.maelstrom.workloads import WORKLOADS

VISIBILITY_ANOMALIES = ("fractured-read", "causality-violation", "G-single-item")  # Elle allows them in ATOMIC_LEVELS


@dataclass(slots=True)
class WorkloadFindings:
    findings: list[MaelstromFinding] = field(default_factory=list)
    untested: str = ""  # why the run is inconclusive even without findings
    stable_us: list[int] = field(default_factory=list)  # the latency of each stable element
    remarks: list[MaelstromRemark] = field(default_factory=list)


def check_workload(recording: MaelstromRecording) -> WorkloadFindings:
    if not any(op.ok for op in recording.ops) and recording.plan.workload != "echo":
        return WorkloadFindings(untested=tr("nodes.untested-nothing"))
    return CHECKS_BY_MODEL[WORKLOADS[recording.plan.workload].model](recording)


def _run_checker(
    recording: MaelstromRecording, ops: Sequence[RecordedOperation], initial: int | None = None, **parameters: Any
) -> tuple[RecordedHistory, CheckResult]:
    model = MODELS[WORKLOADS[recording.plan.workload].model]
    finals = frozenset(op.id for op in ops if op.request.final)
    recorded = RecordedHistory([_to_history_operation(op) for op in ops], initial, parameters, final=finals)
    return recorded, model.if_tested(recorded, model.judge(recorded, CheckBudget.of(len(ops))))


def _to_history_operation(op: RecordedOperation) -> Operation:
    f, key = (
        "add" if op.request.f == "broadcast" else op.request.f,
        "" if op.request.key is None else f"k{op.request.key}",
    )
    value = freeze_value(op.result if op.ok else op.request.value)
    if f == "assign" and op.request.final:
        value = (*value, SEEK)
    operation = Operation(op.id, op.process, "", f, key, value, op.at, op.called, node=op.node, why=op.error)
    if op.type:
        operation.completion, operation.ended, operation.returned = Completion(op.type), op.ended, op.returned
    return operation


def _to_finding(recording: MaelstromRecording, anomaly: Anomaly) -> MaelstromFinding:
    ops = [recording.ops[identity - 1] for identity in anomaly.operations]
    sentence = sanitize(anomaly.sentence)
    return MaelstromFinding(anomaly.kind.value, f"{capitalize(sentence)}.", ops)


def _check_generic(recording: MaelstromRecording) -> WorkloadFindings:
    _, result = _run_checker(recording, recording.ops)
    return WorkloadFindings([_to_finding(recording, anomaly) for anomaly in result.anomalies], _why_unknown(result))


def _why_unknown(result: CheckResult) -> str:
    return tr("nodes.untested", why=result.why) if result.verdict is Verdict.UNKNOWN else ""


def _check_echo(recording: MaelstromRecording) -> WorkloadFindings:
    checked = WorkloadFindings(untested="" if any(op.ok for op in recording.ops) else tr("nodes.untested-nothing"))
    stopped = [interval for interval in recording.fault_intervals() if interval.fault.kind in ("kill", "pause")]
    for op in recording.ops:
        payload, at = format_value(op.request.value), format_seconds(op.ended)
        if op.ok and op.result != op.request.value:
            sentence = tr("nodes.echo-wrong", node=op.node, asked=payload, echoed=format_value(op.result), at=at)
            checked.findings.append(MaelstromFinding("wrong-echo", sentence, [op]))
        elif (
            op.type
            and not op.ok
            and not any(op.node in fault.nodes and fault.at < op.ended and op.at < until for fault, until in stopped)
        ):
            sentence = tr("nodes.echo-none", node=op.node, asked=payload, error=op.error, at=format_seconds(op.at))
            checked.findings.append(MaelstromFinding("no-echo", sentence, [op]))
    return checked


def _check_unique_ids(recording: MaelstromRecording) -> WorkloadFindings:
    checked = _check_generic(recording)
    for index, finding in enumerate(checked.findings):
        second, first = finding.ops
        sentence = tr(
            "nodes.id-twice", node=second.node, id=format_value(second.result), at=format_seconds(second.ended, 3),
            other=first.node, before=format_seconds(first.ended, 3),
        )  # fmt: skip
        checked.findings[index] = replace(finding, sentence=sentence)
    return checked


def _check_kafka(recording: MaelstromRecording) -> WorkloadFindings:
    _, result = _run_checker(recording, recording.ops)
    unpolled = tr("nodes.untested-unpolled", count=count) if (count := result.facts.get("unseen")) else ""
    checked = WorkloadFindings(
        [_to_finding(recording, item) for item in result.anomalies], _why_unknown(result) or unpolled
    )
    for index, finding in enumerate(checked.findings):
        if finding.kind == LogAnomalyKind.INCONSISTENT_OFFSETS and [op.request.f for op in finding.ops] == [
            "send",
            "send",
        ]:
            second, first = finding.ops
            ((_, key, (offset, value)),) = second.result
            sentence = tr(
                "nodes.offset-twice", node=second.node, offset=offset, key=sanitize(key), value=value,
                at=format_seconds(second.ended, 3), other=first.node, first=first.request.value[0][2],
                before=format_seconds(first.ended, 3),
            )  # fmt: skip
            checked.findings[index] = replace(finding, sentence=sentence)
    # Report duplicate offsets first: they cause the skips and lost writes.
    checked.findings.sort(
        key=lambda item: (item.kind != LogAnomalyKind.INCONSISTENT_OFFSETS, item.ops[0].request.f != "send")
    )
    return checked


def _check_registers(recording: MaelstromRecording) -> WorkloadFindings:
    recorded, result = _run_checker(recording, recording.ops)
    # The checker blames the latest answer, which may be a correct one that conflicts with an earlier stale one.
    culprits = sorted(
        result.anomalies,
        key=lambda anomaly: not unreachable_majority(recording, recording.ops[anomaly.operations[0] - 1]),
    )
    result = replace(result, anomalies=tuple(culprits))
    findings = [_to_finding(recording, anomaly) for anomaly in result.anomalies]
    if explained := explain_first_anomaly(MODELS["cas-register"], recorded, result):
        witness = dict.fromkeys([*explained.anomaly.operations, *(op.id for op in explained.witness.operations[::-1])])
        first = _to_finding(
            recording, replace(explained.anomaly, sentence=explained.sentence, operations=tuple(witness))
        )
        without_nil_reads = [op for op in recording.ops if op.request.f != "read" or op.result is not None]
        passes = (
            len(without_nil_reads) < len(recording.ops) and not _run_checker(recording, without_nil_reads)[1].anomalies
        )
        findings[0] = replace(first, maelstrom=tr("nodes.maelstrom-nil") if passes else "")
    return WorkloadFindings(findings, _why_unknown(result))


def _check_transactions(recording: MaelstromRecording, initial: int | None = None) -> WorkloadFindings:
    """Return the findings for the first of the plan's models that is violated."""
    untested = ""
    for level in recording.plan.consistency_models:
        _, result = _run_checker(recording, recording.ops, initial, **{LEVEL_PARAMETER: level})
        untested = untested or _why_unknown(result)
        if findings := [_transaction_finding(recording, anomaly, level) for anomaly in result.anomalies]:
            if level in ATOMIC_LEVELS and all(finding.kind in VISIBILITY_ANOMALIES for finding in findings):
                findings[0] = replace(findings[0], maelstrom=tr("nodes.maelstrom-visibility", level=level))
            return WorkloadFindings(findings, untested)
    return WorkloadFindings(untested=untested)


def _transaction_finding(recording: MaelstromRecording, anomaly: Anomaly, level: str) -> MaelstromFinding:
    finding = _to_finding(recording, anomaly)
    op = finding.ops[0]
    at, how = format_seconds(op.ended or op.at), sanitize(anomaly.sentence)
    if finding.kind == IsolationAnomalyKind.GARBAGE_READ:  # `how` ends in a question
        return replace(finding, sentence=tr("nodes.garbage-read", node=op.node, at=at, level=level, how=how))
    sentence = tr("nodes.transaction", node=op.node, at=at, level=level, kind=finding.kind, how=how)
    return replace(finding, sentence=sentence)


def _check_register_transactions(recording: MaelstromRecording) -> WorkloadFindings:
    zeros = [
        (op, key) for op in recording.completed if op.ok
        for f, key, value in op.result if f == "r" and type(value) is int and value == 0
    ]  # fmt: skip
    judgement = _check_transactions(recording, initial=0 if zeros else None)  # clients write 1, 2, 3..., never 0
    if zeros:
        op, key = zeros[0]
        sentence = tr("nodes.unset-zero", node=op.node, key=key)
        judgement.remarks.append(MaelstromRemark("unset-zero", sentence, op.ended, len(zeros)))
    findings = judgement.findings
    if findings and all(finding.kind == IsolationAnomalyKind.GARBAGE_READ for finding in findings):
        findings[0] = replace(findings[0], maelstrom=tr("nodes.maelstrom-garbage"))
    return judgement


def _why_final_reads_incomplete(recording: MaelstromRecording) -> str:
    """Return why the final reads do not cover every node, or an empty string."""
    plan = recording.plan
    if plan.workers < len(plan.nodes):
        return tr("nodes.untested-unasked", nodes=list_nodes(plan.nodes[plan.workers :]))
    read = {plan.node_of(op.worker) for op in recording.ops if op.request.final and op.ok}
    unread = [node for node in plan.nodes if node not in read]
    return tr("nodes.untested-final", nodes=list_nodes(unread)) if unread else ""


def _check_set(recording: MaelstromRecording) -> WorkloadFindings:
    _, result = _run_checker(recording, recording.ops)
    adds = {op.request.value: op for op in recording.ops if op.request.f != "read"}
    reads = [op for op in recording.ops if op.request.f == "read" and op.ok]
    lost = list(
        _lost_element_findings(adds, _proofs_of_add(adds, reads), [read for read in reads if read.request.final])
    )
    if lost and not any(anomaly.kind is AnomalyKind.LOST_ADD for anomaly in result.anomalies):
        lost[0] = replace(lost[0], maelstrom=tr("nodes.maelstrom-stale"))
    invalid_reads = [
        _invalid_read_finding(recording, anomaly, adds)
        for anomaly in result.anomalies
        if anomaly.kind is not AnomalyKind.LOST_ADD
    ]
    if invalid_reads and not lost:
        invalid_reads[0] = replace(invalid_reads[0], maelstrom=tr("nodes.maelstrom-odd-read"))
    return WorkloadFindings(
        [*lost, *invalid_reads],
        _why_final_reads_incomplete(recording) or _why_unknown(result),
        stable_latencies_us(recording.ops),
    )


def _proofs_of_add(
    adds: dict[int, RecordedOperation], reads: Sequence[RecordedOperation]
) -> dict[int, RecordedOperation]:
    """Return the operation that proves each element was added: its acknowledged add, or the first read of it."""
    known = {element: add for element, add in adds.items() if add.ok}
    later_adds, invoked = list(adds.values())[::-1], set()
    for read in reads:
        while later_adds and later_adds[-1].called < read.returned:
            invoked.add(later_adds.pop().request.value)
        known.update(dict.fromkeys((read_elements(read) & invoked) - known.keys(), read))
    return known


def _lost_element_findings(
    adds: dict[int, RecordedOperation], known: dict[int, RecordedOperation], finals: Sequence[RecordedOperation]
) -> Iterator[MaelstromFinding]:
    lacking: defaultdict[int, list[RecordedOperation]] = defaultdict(list)
    for read in finals:
        for element in known.keys() - read_elements(read):
            if known[element].returned < read.called:
                lacking[element].append(read)
    for element, reads in sorted(lacking.items()):
        proof, nodes, end = (
            known[element],
            list(dict.fromkeys(read.node for read in reads)),
            format_seconds(reads[0].ended),
        )
        if proof is adds[element]:
            evidence = tr(
                "nodes.had-acknowledged",
                node=proof.node,
                f=proof.request.f,
                element=element,
                at=format_seconds(proof.ended),
            )
        else:
            evidence = tr("nodes.had-shown", node=proof.node, element=element, at=format_seconds(proof.ended))
        ops = [reads[0], adds[element], *([] if proof is adds[element] else [proof])]
        sentence = tr("nodes.lost", had=evidence, nodes=list_nodes(nodes), count=len(nodes), end=end)
        yield MaelstromFinding("lost-element", sentence, ops, element=element)


def _invalid_read_finding(
    recording: MaelstromRecording, anomaly: Anomaly, adds: dict[int, RecordedOperation]
) -> MaelstromFinding:
    read = recording.ops[anomaly.operations[0] - 1]
    seen: set[int] = set()
    for element in read.result:
        if type(element) is not int or element not in adds:
            sentence = tr("nodes.phantom", node=read.node, element=format_value(element), at=format_seconds(read.ended))
            return MaelstromFinding("phantom", sentence, [read])
        if element in seen:
            sentence = tr("nodes.twice", node=read.node, element=element, at=format_seconds(read.ended))
            return MaelstromFinding("duplicate", sentence, [read, adds[element]], element=element)
        seen.add(element)
    return _to_finding(recording, anomaly)


def _check_counter(recording: MaelstromRecording) -> WorkloadFindings:
    if not any(op.request.final for op in recording.ops):
        return WorkloadFindings(untested=_why_final_reads_incomplete(recording))
    _, result = _run_checker(recording, recording.ops, initial=0)
    adds = [op for op in recording.ops if op.request.f == "add"]
    wrong = [recording.ops[anomaly.operations[0] - 1] for anomaly in result.anomalies]
    return WorkloadFindings(
        [_miscount_finding(recording, read, adds) for read in wrong],
        _why_final_reads_incomplete(recording) or _why_unknown(result),
    )


def _miscount_finding(
    recording: MaelstromRecording, read: RecordedOperation, adds: Sequence[RecordedOperation]
) -> MaelstromFinding:
    acknowledged = [op for op in adds if op.ok]
    total, indefinite = _sum_deltas(acknowledged), sum(op.type in ("", "info") for op in adds)
    node, excess, at = read.node, read.result - total, format_seconds(read.ended)
    difference = tr("nodes.too-many", count=excess) if excess > 0 else tr("nodes.too-few", count=-excess)
    sentence = tr("nodes.miscount", node=node, value=read.result, at=at, total=total, by=difference)
    if indefinite:
        sentence += " " + tr("nodes.miscount-unsure", count=indefinite)
    for sign, group, because in _miscount_hypotheses(recording, read, acknowledged):
        if len(group) > 1 and sign * _sum_deltas(group) == excess:
            return MaelstromFinding(
                "counted-twice" if sign > 0 else "lost-adds", sentence, [read, group[0]], because=because
            )
    first_excess = _first_excess_read(recording) if recording.plan.workload == "g-counter" and excess > 0 else None
    if first_excess is None:
        return MaelstromFinding("miscount", sentence, [read])
    first, limit = first_excess
    because = tr(
        "nodes.because-overshot", node=first.node, value=first.result, at=format_seconds(first.ended), most=limit
    )
    return MaelstromFinding("counted-twice", sentence, [read, first], because=because)


def _miscount_hypotheses(
    recording: MaelstromRecording, read: RecordedOperation, adds: Sequence[RecordedOperation]
) -> Iterator[tuple[int, list[RecordedOperation], str]]:
    """Yield (sign, adds, explanation) for common bugs that count some adds twice (1) or not at all (-1)."""
    node = read.node
    local, remote = [op for op in adds if op.node == node], [op for op in adds if op.node != node]
    fault_states = {fault.at: recording.fault_state_at(fault.at) for fault in recording.faults}
    cut_off = [
        op for interval in recording.fault_intervals() if interval.fault.kind in ("cut", "ring")
        for op in adds if interval.contains(op.ended) and op.node in fault_states[interval.fault.at].unreachable[node]
    ]  # fmt: skip
    yield -1, cut_off, tr("nodes.because-cut-adds", node=node, count=len(cut_off))
    yield -1, remote, tr("nodes.because-others-adds", node=node)
    yield 1, local, tr("nodes.because-own-twice", node=node, count=len(local))
    yield 1, remote, tr("nodes.because-others-twice", node=node, count=len(remote))


def _first_excess_read(recording: MaelstromRecording) -> tuple[RecordedOperation, int] | None:
    """Return the first read that exceeds the sum of the adds sent before its reply, with that sum; or None."""
    adds, sent = [op for op in reversed(recording.ops) if op.request.f == "add"], 0
    for read in sorted((op for op in recording.ops if op.request.f == "read" and op.ok), key=lambda op: op.returned):
        while adds and adds[-1].called < read.returned:
            sent += adds.pop().request.value
        if read.result > sent:
            return read, sent
    return None


def _sum_deltas(adds: Sequence[RecordedOperation]) -> int:
    return sum(op.request.value for op in adds)


CHECKS_BY_MODEL: dict[str, Callable[[MaelstromRecording], WorkloadFindings]] = {
    "": _check_echo,
    "unique-ids": _check_unique_ids,
    "set-full": _check_set,
    "pn-counter": _check_counter,
    "kafka": _check_kafka,
    "cas-register": _check_registers,
    "list-append": _check_transactions,
    "rw-register": _check_register_transactions,
}
