"""Formats a report as lines of text for people, and as a JSON document for scripts."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from typing import Any, NamedTuple

from capgame.errors import sanitize, shorten
from capgame.i18n import punctuate, tr, tr_term
from capgame.tools.maelstrom.analysis.findings import MaelstromFinding, MaelstromRemark, format_seconds
from capgame.tools.maelstrom.analysis.trail import build_trail
from capgame.tools.maelstrom.analysis.verdict import MaelstromReport, MaelstromStats
from capgame.tools.maelstrom.challenges import MIN_LOAD_SHARE
from capgame.tools.maelstrom.faults import FaultInterval, describe_fault_event
from capgame.tools.maelstrom.recording import MaelstromRecording, RecordedNote
from capgame.tools.maelstrom.workloads import READ_ONLY_OPERATIONS
from capgame.values.wire import wire_dict

VERDICT_FORMAT = "capgame-verdict-1"
MAX_OTHER_KINDS = 2
MAX_LISTED_FAULTS = 8
STDERR_LINES = 12
MAX_LISTED_FINDINGS = 100


class VerdictLine(NamedTuple):
    """A line of output. `text` wraps to the right of `head`. `tone` selects its style: a step kind, a verdict or
    "muted".
    """

    head: str
    text: str = ""
    tone: str = ""


def report_lines(report: MaelstromReport) -> list[VerdictLine]:
    recording = report.recording
    return [
        *_headline(report),
        *(finding_lines(report, 0) if report.findings else ()),
        *_other_finding_lines(report.findings),
        *_section(
            tr("nodes.head-programs"), [*_note_lines(recording), *_remark_lines(report), *_stderr_tail_lines(recording)]
        ),
        *_section(tr("nodes.head-faults"), list(_fault_lines(recording))),
        *_section(tr("nodes.head-figures"), list(_stats_lines(report.stats)) if recording.ops else []),
        *_section(tr("nodes.head-not-passed"), list(_missed_challenge_lines(report))),
        *_section(tr("nodes.head-maelstrom"), [VerdictLine("  ", sentence) for sentence in report.maelstrom]),
    ]


def _section(title: str, body: Sequence[VerdictLine]) -> list[VerdictLine]:
    return [VerdictLine(""), VerdictLine("", title, "title"), *body] if body else []


def _headline(report: MaelstromReport) -> Iterator[VerdictLine]:
    plan = report.recording.plan
    ran = tr("nodes.ran", workload=plan.workload, count=len(plan.nodes), seed=sanitize(plan.seed))
    yield VerdictLine("", punctuate("{}: {}", tr_term(report.verdict), ran), report.verdict)
    if report.verdict == "unknown":
        yield VerdictLine("  ", report.untested)


def finding_lines(report: MaelstromReport, index: int) -> list[VerdictLine]:
    """Return the lines for one finding: its sentence, its likely cause, and the steps that led to it."""
    finding = report.findings[index]
    because, steps = build_trail(report.recording, finding)
    lines = [VerdictLine(""), VerdictLine("  ", finding.sentence, "wrong")]
    if because:
        lines.append(VerdictLine("  ", because))
    if steps:
        lines.append(VerdictLine(""))
    return lines + [VerdictLine(f"{format_seconds(step.at, 3):>9} s  ", step.sentence, step.kind) for step in steps]


def _other_finding_lines(findings: Sequence[MaelstromFinding]) -> list[VerdictLine]:
    """Return the counts of findings, the first finding of a few other kinds, and every missed target."""
    kinds = Counter(finding.kind for finding in findings)
    examples = [
        next(finding for finding in findings if finding.kind == kind) for kind in list(kinds)[1 : 1 + MAX_OTHER_KINDS]
    ]
    examples += [finding for finding in findings[1:] if finding.kind == "target" and finding not in examples]
    counted = ", ".join(f"{count:,} {kind}" for kind, count in kinds.items())
    head = (
        [VerdictLine(""), VerdictLine("", tr("nodes.head-more", counted=counted), "title")] if len(findings) > 1 else []
    )
    return [*head, *(VerdictLine("  ", finding.sentence, "wrong") for finding in examples)]


def _note_lines(recording: MaelstromRecording) -> Iterator[VerdictLine]:
    """Yield each note. The last one of a kind also says how often that kind occurred."""
    remaining = Counter(note.kind for note in recording.notes)
    for note in recording.notes:
        remaining[note.kind] -= 1
        if note.kind == "slow-start":
            continue
        text = note.sentence
        count = recording.note_counts.get(note.kind, 0)
        if count > 1 and not remaining[note.kind] and note.kind not in ("storm", "newline"):
            text += f" {tr('nodes.times', count=count)}"
        yield VerdictLine(f"{format_seconds(note.at):>7} s  ", text)


def _remark_lines(report: MaelstromReport) -> Iterator[VerdictLine]:
    for remark in report.remarks:
        times = f" {tr('nodes.times', count=remark.count)}" if remark.count > 1 else ""
        yield VerdictLine(f"{format_seconds(remark.at):>7} s  ", remark.sentence + times)


def _missed_challenge_lines(report: MaelstromReport) -> Iterator[VerdictLine]:
    """Explain why a run with a challenge's settings did not pass it. With `--challenge`, the findings do that."""
    if not report.recording.plan.challenge:
        for name, missed in report.attempted.items():
            yield from (VerdictLine("  ", punctuate("{}: {}", name, sentence)) for sentence in missed)


def _stderr_tail_lines(recording: MaelstromRecording) -> Iterator[VerdictLine]:
    """Yield the end of the stderr of the first node that died, or of the first node if the cluster did not start."""
    died = [(fault.nodes[0], fault.at + 200_000) for fault in recording.faults if fault.kind == "died"]
    suspects = died or [(node, recording.now) for node in recording.plan.nodes if recording.end_status == "failed"]
    for node, until in suspects[:1]:
        if text := recording.stderr(node, until, STDERR_LINES):
            yield VerdictLine("  ", tr("nodes.last-words", node=node))
            yield from (
                VerdictLine("    ", shorten(sanitize(line.expandtabs(4)), 300), "muted") for line in text.splitlines()
            )


def _fault_impact(recording: MaelstromRecording, interval: FaultInterval) -> tuple[int, int, int]:
    """Return the numbers of writes requested, writes acknowledged and messages lost during a fault."""
    writes = [
        op
        for op in recording.invoked_between(interval.fault.at, interval.until)
        if op.request.f not in READ_ONLY_OPERATIONS
    ]
    lost = recording.tick_at(interval.until + 100_000).lost - recording.tick_at(interval.fault.at).lost
    return len(writes), sum(op.ok for op in writes), lost


def _describe_fault_impact(recording: MaelstromRecording, interval: FaultInterval) -> str:
    writes, acknowledged, lost = _fault_impact(recording, interval)
    if not writes:
        return tr("nodes.hit-nothing")
    impact = tr("nodes.hit", count=writes, acknowledged=acknowledged)
    if interval.fault.kind not in ("cut", "ring"):
        return impact
    return tr("nodes.hit-lost", hit=impact, count=lost) if lost else tr("nodes.hit-no-message", hit=impact)


def _fault_lines(recording: MaelstromRecording) -> Iterator[VerdictLine]:
    spans = [interval for interval in recording.fault_intervals() if interval.fault.kind != "died"]
    for interval in spans[:MAX_LISTED_FAULTS]:
        when = f"{format_seconds(interval.fault.at):>7} to {format_seconds(interval.until):>4} s  "
        description = describe_fault_event(interval.fault, recording.plan.nodes)
        yield VerdictLine(when, f"{description}: {_describe_fault_impact(recording, interval)}")
    if len(spans) > MAX_LISTED_FAULTS:
        yield VerdictLine("  ", tr("nodes.more-faults", count=len(spans) - MAX_LISTED_FAULTS), "muted")
    if recording.plan.nemesis and recording.ops and not spans:
        yield VerdictLine("  ", tr("nodes.no-faults"))


def _stats_lines(stats: MaelstromStats) -> Iterator[VerdictLine]:
    ended = stats.operations
    summary = tr("nodes.operations", all=ended.total(), ok=ended["ok"], fail=ended["fail"], info=ended["info"])
    yield VerdictLine("  ", summary)
    if (served := stats.load.served.total()) < MIN_LOAD_SHARE * stats.load.intended:
        yield VerdictLine("  ", tr("nodes.low-load", served=served, intended=stats.load.intended))
    yield VerdictLine("  ", tr("nodes.messages", count=stats.servers, each=stats.per_op, lost=stats.lost))
    if (latency := stats.latency) is not None:
        yield VerdictLine("  ", tr("nodes.latency", median=latency.median, p99=latency.p99, most=latency.most))
    if (latency := stats.stable) is not None:
        yield VerdictLine("  ", tr("nodes.stable", median=latency.median, p99=latency.p99, most=latency.most))


def report_to_json(report: MaelstromReport) -> dict[str, Any]:
    recording, stats, load = report.recording, report.stats, report.stats.load
    return {
        "format": VERDICT_FORMAT,
        "verdict": report.verdict,
        "why_unknown": report.untested if report.verdict == "unknown" else None,
        "ended": recording.end_status or "stopped",
        "finding_count": len(report.findings),
        "findings": [
            _finding_to_json(recording, finding, traced=not index)
            for index, finding in enumerate(report.findings[:MAX_LISTED_FINDINGS])
        ],
        "operations": {name: stats.operations[name] for name in ("ok", "fail", "info")},
        "load": {"intended": load.intended, "sent": load.sent.total(), "served": load.served.total()},
        "availability": stats.available,
        "messages": {"servers": stats.servers, "per_op": round(stats.per_op, 2), "lost": stats.lost},
        "latency_ms": stats.latency and stats.latency._asdict(),
        "stable_latency_ms": stats.stable and stats.stable._asdict(),
        "faults": [_fault_to_json(recording, interval) for interval in recording.fault_intervals()],
        "notes": [
            *(_note_to_json(note, recording.note_counts.get(note.kind)) for note in recording.notes),
            *(_note_to_json(remark, remark.count) for remark in report.remarks),
        ],
        "maelstrom": list(report.maelstrom),
        "challenges_passed": report.passed,
        "challenges_missed": {name: missed for name, missed in report.attempted.items() if missed},
        "plan": wire_dict(recording.plan),
        "recording": str(recording.path),
    }


def _note_to_json(note: RecordedNote | MaelstromRemark, count: int | None) -> dict[str, Any]:
    return {"at": note.at / 1e6, "kind": note.kind, "sentence": note.sentence, "count": count}


def _finding_to_json(recording: MaelstromRecording, finding: MaelstromFinding, *, traced: bool) -> dict[str, Any]:
    wrong = finding.ops[0] if finding.ops else None
    document: dict[str, Any] = {"kind": finding.kind, "sentence": finding.sentence}
    document |= {"node": wrong and wrong.node, "at": wrong and (wrong.ended or wrong.at) / 1e6}
    if traced:
        because, steps = build_trail(recording, finding)
        document["because"] = because or None
        document["steps"] = [{"at": step.at / 1e6, "kind": step.kind, "sentence": step.sentence} for step in steps]
    return document


def _fault_to_json(recording: MaelstromRecording, interval: FaultInterval) -> dict[str, Any]:
    fault = interval.fault
    impact = zip(("writes", "acknowledged", "messages_lost"), _fault_impact(recording, interval), strict=True)
    return {
        "kind": fault.kind,
        "nodes": fault.nodes,
        "at": fault.at / 1e6,
        "until": interval.until / 1e6,
        **dict(impact),
    }
