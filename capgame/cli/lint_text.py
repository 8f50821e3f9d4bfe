"""The text of `capgame lint`: what is wrong, as `file:line:column: message`, and then a summary."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from capgame.authoring.lint.findings import SCHEMA_RULE, LintFinding
from capgame.authoring.lint.positions import locate_finding
from capgame.authoring.lint.report import LintReport, PackReport, build_pack_report
from capgame.cli.wrapping import CONTINUATION, PAGE_WIDTH, wrap_message
from capgame.errors import sanitize, with_advice
from capgame.i18n import punctuate, tr
from capgame.render.text import hanging_indent, pad, to_printable
from capgame.runtime import shell
from capgame.runtime.user_files import load_arguments


def report_lines(report: LintReport) -> Iterator[str]:
    """Yield a level's findings with their commands, then its notes, its verdict and the rules that were skipped."""
    for finding in sorted(report.findings, key=lambda finding: finding.is_note):
        yield from _finding_lines(finding, report)
    if report.has_stale_plays or report.has_many_invalid_plays:
        yield tr("search.replaces-invalid" if report.has_stale_plays else "search.replaces-deleted")
        command = ["capgame", "frontier", shell.as_operand(report.path), "--search", "--write", *load_arguments()]
        yield 2 * CONTINUATION + sanitize(shell.join(command))
    suffix = f" ({report.path})" if report.path != report.name else ""
    verdict = punctuate("{}: {}", report.name + suffix, _verdict_text(report))
    yield sanitize(verdict)  # one line, for grep; only a long path makes it overflow
    if report.skipped:
        yield from _wrap_beside(f"  {pad(tr('pages.lint-skipped'), 7)}  ", ", ".join(report.skipped))
    if report.nights:
        yield from _wrap_beside(f"  {pad(tr('lint.head-nights'), 7)}  ", str(report.nights))


def summary_lines(reports: Sequence[LintReport]) -> Iterator[str]:
    """Yield what follows the reports of several files: their comparison, and the names of those with findings."""
    pack = build_pack_report(reports)
    if pack and (pack.standings or pack.warnings):
        yield ""
        yield from _pack_lines(pack)
    failed = [sanitize(report.name) for report in reports if not report.clean]
    if failed and len(reports) > 1:
        yield ""
        yield from wrap_message(tr("lint.failed", failed=len(failed), total=len(reports), names=", ".join(failed)))


def _pack_lines(pack: PackReport) -> Iterator[str]:
    yield tr("pages.lint-together")
    for warning in pack.warnings:
        subject = punctuate("{} ({})", warning.tried, warning.where)
        message = tr("errors.of-thing", thing=f"[{warning.rule}] {subject}", problem=warning.happened)
        yield from wrap_message(sanitize(tr("unused.warning", problem=message)))
    for standing in pack.standings:
        won = [punctuate("{} ({})", level, how) for level, how in standing.wins.items()]
        head = tr("pages.lint-wins", strategy=standing.strategy, count=len(standing.levels), won=len(won))
        yield from _wrap_beside(pad(head.lstrip(), 30) + "  ", ", ".join(won))


def _finding_lines(finding: LintFinding, report: LintReport) -> Iterator[str]:
    message = tr("errors.of-thing", thing=finding.tried, problem=finding.happened)
    if finding.rule == SCHEMA_RULE:
        message = with_advice(message, finding.advice)
    else:
        message = f"[{finding.rule}] {message}"
    if finding.is_note:
        message = tr("errors.of-thing", thing=tr("pages.lint-note"), problem=message)
    line = f"{locate_finding(finding, report)}: {message}".replace("\n", " ")
    yield from wrap_message(sanitize(line))
    if finding.rerun_command:
        yield 2 * CONTINUATION + sanitize(finding.rerun_command)


def _verdict_text(report: LintReport) -> str:
    count = sum(not finding.is_note for finding in report.findings)
    verdict = tr("pages.lint-clean") if report.clean else tr("pages.lint-findings", count=count)
    return tr("pages.lint-runs", verdict=verdict, count=report.runs) if report.runs else verdict


def _wrap_beside(head: str, text: str) -> list[str]:
    return hanging_indent(to_printable(head), text, PAGE_WIDTH, break_words=False)
