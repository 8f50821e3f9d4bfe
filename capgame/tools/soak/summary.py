"""The summary of one strategy's soak: its claim, what was tried, what was excused, and the result."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence

from capgame.i18n import join_names, punctuate, tr
from capgame.render.text import pad, text_width
from capgame.sim.workloads import WORKLOADS
from capgame.tools.soak.claims import RETRY
from capgame.tools.soak.liveness import STUCK
from capgame.tools.soak.runner import SoakTotals

COUNTS_PER_LINE = 5


def strategy_lines(totals: SoakTotals, name: str) -> Iterator[str]:
    coverage = totals.coverage[name]
    runs = tr("soak.runs-tried", runs=coverage.runs, dense=coverage.dense_runs, live=coverage.liveness_runs)
    rows = {
        tr("soak.row-claim"): _claim_lines(totals, name),
        tr("soak.row-tried"): [runs, *_count_lines(coverage.tried)],
        tr("soak.row-excused"): [*_count_lines(coverage.excused)],
        tr("soak.row-unchecked"): [*_unchecked_lines(totals, name)],
        tr("soak.row-result"): [*_result_lines(totals, name)],
    }
    width = max(map(text_width, rows))
    yield name
    for label, lines in rows.items():
        for index, line in enumerate(lines or [tr("pages.none")]):
            yield f"  {pad('' if index else label, width)}  {line}"


def describe_excuse(assumptions: Sequence[str]) -> str:
    """Return a phrase such as "fails if clocks differ"."""
    return tr("soak.fails-if", conditions=join_names([tr(f"soak.if-{word}") for word in assumptions]))


def _claimed_workloads(totals: SoakTotals, name: str) -> dict[str, list[str]]:
    by_claim: dict[str, list[str]] = {}
    for strategy, workload, claim in sorted(totals.runs_by_setup):
        if strategy == name and claim:
            by_claim.setdefault(claim, []).append(workload)
    return by_claim


def _claim_lines(totals: SoakTotals, name: str) -> list[str]:
    return [punctuate("{} ({})", claim, ", ".join(kinds)) for claim, kinds in _claimed_workloads(totals, name).items()]


def _count_lines(runs: Counter[str]) -> Iterator[str]:
    counts = [punctuate("{} ({})", word, f"{count:,}") for word, count in runs.most_common()]
    for start in range(0, len(counts), COUNTS_PER_LINE):
        yield ", ".join(counts[start : start + COUNTS_PER_LINE])


def _unchecked_lines(totals: SoakTotals, name: str) -> Iterator[str]:
    coverage = totals.coverage[name]
    checked = {kind for kinds in _claimed_workloads(totals, name).values() for kind in kinds}
    if coverage.assumed_absent:
        yield tr("soak.assumed-absent", conditions=", ".join(coverage.assumed_absent))
    if RETRY not in coverage.tried and RETRY not in coverage.assumed:
        yield tr("soak.unchecked-retries")
    if unchecked := [kind for kind in WORKLOADS if kind not in checked]:
        yield tr("soak.unchecked-workloads", names=", ".join(unchecked))
    if coverage.never_served:
        yield tr("soak.never-succeeded", names=", ".join(coverage.never_served))


def _result_lines(totals: SoakTotals, name: str) -> Iterator[str]:
    failed = {key: runs for key, runs in totals.failed_runs.items() if key.strategy == name}
    if all(key.assumptions or key.kind == STUCK for key in failed):
        yield tr("soak.safe")
    findings: Counter[str] = Counter()
    for key in sorted(failed, key=lambda key: key.assumptions):
        kind = tr("soak.blocks") if key.kind == STUCK else key.kind
        findings[describe_excuse(key.assumptions) if key.assumptions else kind] += failed[key]
    for finding, count in findings.items():
        yield tr("soak.finding", finding=finding, count=count, runs=totals.coverage[name].runs)
