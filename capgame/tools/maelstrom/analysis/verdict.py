"""Computes the verdict on a recording.

A run is invalid if the workload's checker finds an anomaly, a node crashed, some kind of operation never succeeded, or
it missed `--availability` or a challenge's target. It is `unknown` if it has no findings but proves nothing.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from capgame.i18n import tr
from capgame.tools.maelstrom.analysis.findings import MaelstromFinding, MaelstromRemark, format_seconds
from capgame.tools.maelstrom.analysis.load import LEGITIMATE_ERRORS, LoadStats, describe_shortfalls, measure_load
from capgame.tools.maelstrom.challenges import CHALLENGES, Challenge
from capgame.tools.maelstrom.recording import MaelstromRecording, RecordedOperation

FATAL_NOTE_KINDS = ("stdout", "envelope")  # output after which Maelstrom would stop reading from the node


class LatencySummary(NamedTuple):
    """The median, 99th percentile and maximum, in milliseconds."""

    median: float
    p99: float
    most: float


@dataclass(frozen=True, slots=True)
class MaelstromStats:
    operations: Counter[str]  # by completion type
    servers: int  # messages between servers, including services
    lost: int
    latency: LatencySummary | None
    stable: LatencySummary | None  # the stable latency of set elements
    load: LoadStats

    @property
    def per_op(self) -> float:
        return self.servers / max(1, self.operations.total())

    @property
    def available(self) -> float:
        return self.operations["ok"] / self.operations.total() if self.operations else 1


@dataclass(frozen=True, slots=True)
class MaelstromReport:
    recording: MaelstromRecording
    findings: Sequence[MaelstromFinding]
    untested: str  # why the run is inconclusive even without findings; empty if it is conclusive
    stats: MaelstromStats
    maelstrom: Sequence[str]  # how Maelstrom's verdict would differ
    remarks: Sequence[MaelstromRemark] = ()

    @property
    def verdict(self) -> str:
        if self.findings:
            return "invalid"
        return "unknown" if self.untested else "valid"

    @property
    def passed(self) -> list[str]:
        """The challenges that this run has passed."""
        return [name for name, missed in self.attempted.items() if not missed]

    @property
    def attempted(self) -> dict[str, list[str]]:
        """The challenges that this run counts for, each with its missed targets. Empty unless the run is valid."""
        plan = self.recording.plan
        if self.verdict != "valid" or _was_made_easier(self.recording):
            return {}
        return {
            name: list(_missed_targets(challenge, self.stats))
            for name, challenge in CHALLENGES.items()
            if challenge.matches(plan)
        }


def analyze_recording(recording: MaelstromRecording) -> MaelstromReport:
    # Imported late: loading the checkers would delay the start of a test.
    from capgame.tools.maelstrom.analysis.checks import check_workload

    plan, last = recording.plan, recording.ticks[-1]
    checked = check_workload(recording)
    answered = (op.ended - op.at for op in recording.ops if op.ok)
    # "crash" is a planned restart of a client, not a request.
    ended = Counter(op.type or "info" for op in recording.ops if op.request.f != "crash")
    load = measure_load(recording)
    stats = MaelstromStats(
        ended, last.servers, last.lost, _summarize_latencies(answered), _summarize_latencies(checked.stable_us), load
    )
    failing, always_refused = _never_succeeded(recording.ops)
    findings = [*_crash_findings(recording), *checked.findings, *failing, *_availability_findings(recording, stats)]
    if plan.challenge in CHALLENGES and recording.end_status == "done":
        findings += [
            MaelstromFinding("target", sentence) for sentence in _missed_targets(CHALLENGES[plan.challenge], stats)
        ]
    if recording.end_status == "failed":
        return MaelstromReport(recording, (), tr("nodes.untested-start"), stats, ())
    untested = tr("nodes.untested-stopped") if recording.end_status != "done" else checked.untested or always_refused
    differences = [*_maelstrom_differences(recording, findings, checked.untested, always_refused)]
    return MaelstromReport(recording, findings, untested, stats, differences, checked.remarks)


def _summarize_latencies(times_us: Iterable[int]) -> LatencySummary | None:
    ordered = sorted(times_us)
    if not ordered:
        return None
    return LatencySummary(
        *(round(ordered[min(len(ordered) - 1, int(len(ordered) * q))] / 1000, 1) for q in (0.5, 0.99, 1))
    )


def _crash_findings(recording: MaelstromRecording) -> Iterator[MaelstromFinding]:
    for fault in recording.faults:
        if fault.kind == "died":
            yield MaelstromFinding("crash", tr("nodes.crash", node=fault.nodes[0], at=format_seconds(fault.at)))


def _never_succeeded(ops: Sequence[RecordedOperation]) -> tuple[list[MaelstromFinding], str]:
    """Return findings for operations that never succeeded, and a sentence if one only ever got legitimate errors."""
    findings, always_refused = [], ""
    for f in sorted(
        {op.request.f for op in ops if op.type} - {op.request.f for op in ops if op.ok} - {"crash", "echo"}
    ):
        tried = [op for op in ops if op.request.f == f and op.type]
        ((error, times),) = Counter(op.error for op in tried).most_common(1)
        if all(op.error in LEGITIMATE_ERRORS for op in tried):
            always_refused = tr("nodes.untested-refused", f=f, error=error)
        else:
            sentence = tr("nodes.never", f=f, count=len(tried), error=error, times=times)
            findings.append(
                MaelstromFinding("never-succeeded", sentence, [next(op for op in tried if op.error == error)])
            )
    return findings, always_refused


def _availability_findings(recording: MaelstromRecording, stats: MaelstromStats) -> Iterator[MaelstromFinding]:
    wanted, failed = recording.plan.availability, [op for op in recording.ops if op.type in ("fail", "info")]
    if failed and 1 - len(failed) / len(recording.ops) < wanted:
        first = failed[0]
        sentence = tr(
            "nodes.unavailable", count=len(failed), of=stats.operations.total(), wanted=f"{100 * wanted:g}%",
            f=first.request.f, node=first.node, at=format_seconds(first.at), error=first.error,
        )  # fmt: skip
        yield MaelstromFinding("unavailable", sentence, [first])


def _missed_targets(challenge: Challenge, stats: MaelstromStats) -> Iterator[str]:
    if challenge.messages_per_op is not None and stats.per_op >= challenge.messages_per_op:
        yield tr("nodes.missed-messages", had=stats.per_op, target=challenge.messages_per_op)
    if challenge.stable_ms is not None and stats.stable is not None:
        (median, maximum), measured = challenge.stable_ms, stats.stable
        if measured.median >= median or measured.most >= maximum:
            yield tr("nodes.missed-latency", had=measured.median, had_most=measured.most, median=median, most=maximum)
    yield from describe_shortfalls(stats.load, challenge.load_share)


def _was_made_easier(recording: MaelstromRecording) -> bool:
    """Return whether the run may have been easier than its plan: replayed, changed by hand, or cut short."""
    if recording.scripted is not None:
        return True
    lasted = recording.phases.get("rest", 0) - recording.phases.get("load", 0)
    return any(fault.by_hand for fault in recording.faults) or lasted < 0.99e6 * recording.plan.time_limit


def _maelstrom_differences(
    recording: MaelstromRecording, findings: Sequence[MaelstromFinding], untested: str, always_refused: str
) -> Iterator[str]:
    plan, counts = recording.plan, recording.note_counts
    yield from (finding.maelstrom for finding in findings if finding.maelstrom)
    if any(finding.kind == "crash" for finding in findings):
        yield tr("nodes.maelstrom-crash")
    elif (
        not findings
        and untested
        and plan.workload != "kafka"
        and any(op.request.final and op.ok for op in recording.ops)
    ):
        yield tr("nodes.maelstrom-unread")
    if always_refused:
        yield tr("nodes.maelstrom-unlucky")
    if any(kind in counts for kind in FATAL_NOTE_KINDS):
        yield tr("nodes.maelstrom-deaf")
    if "lww-kv" in counts:
        yield tr("nodes.maelstrom-lww")
    if "extra" in counts:
        yield tr("nodes.maelstrom-extra")
    if plan.workload == "lin-kv" and plan.workers % (2 * len(plan.nodes)):
        yield tr("nodes.maelstrom-concurrency")
