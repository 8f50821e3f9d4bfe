"""A lint's report as plain text: a line a rule, and under each finding the command that shows it again."""

from __future__ import annotations

from collections.abc import Iterator

from capgame.draw.cells import drawn, hang, pad
from capgame.errors import plain
from capgame.lint.linter import Pack, Report
from capgame.lint.tries import Finding
from capgame.report.text import WIDTH
from capgame.words import phrase, say

LINT_WIDTH = 80
INDENT = 20  # of what was found, behind the rule's name and the verdict


def lines(report: Report) -> Iterator[str]:
    place = f" ({report.path})" if report.path != report.name else ""
    yield plain(phrase("{}: {}", report.name + place, _verdict(report)))
    for rule in report.rules:
        found = [finding for finding in report.findings if finding.rule == rule]
        if not found:
            yield say("pages.lint-ok", rule=rule)
        for finding in found:
            yield from _lint_item(finding, report.path)
    if report.nights:
        yield from _wrapped(f"  {'nights':10}  ", str(report.nights))


def pack_lines(pack: Pack) -> Iterator[str]:
    """What several levels come to: a line a strategy, then warnings."""
    yield say("pages.lint-together")
    for one in pack.standings:
        won = [phrase("{} ({})", level, how) for level, how in one.wins.items()]
        head = say("pages.lint-wins", strategy=one.strategy, count=len(one.levels), won=len(won))
        yield from _wrapped(pad(head, 32), ", ".join(won))
    for warning in pack.warnings:
        yield from _wrapped(
            say("pages.lint-warning", rule=warning.rule), f"{warning.tried} ({warning.where}): {warning.happened}"
        )


def _wrapped(head: str, text: str) -> list[str]:
    return hang(drawn(head), text, WIDTH, chopped=False)


def _verdict(report: Report) -> str:
    found = sum(not finding.note for finding in report.findings)
    words = say("pages.lint-clean") if report.clean else say("pages.lint-findings", count=found)
    return say("pages.lint-runs", verdict=words, count=report.runs) if report.runs else words


def _lint_item(finding: Finding, path: str) -> Iterator[str]:
    head = f"  {finding.rule:10}  " + pad(say("pages.lint-note") if finding.note else say("pages.lint-found"), 6)
    yield from _wrapped(head, say("errors.of-thing", thing=finding.tried, problem=finding.happened))
    # Neither a place nor a command is ever cut, or it could not be clicked or pasted.
    for line in (finding.where, finding.again):
        if line not in ("", path):
            yield " " * INDENT + plain(line)
