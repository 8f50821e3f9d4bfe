"""Lint reports for single files and for sets of levels, and their JSON form."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, field
from typing import Any

from capgame.authoring.lint.findings import SCHEMA_RULE, LintFinding, schema_findings
from capgame.authoring.lint.monitor_notes import monitor_notes
from capgame.authoring.lint.pack_rules import StrategyRecord, pack_warnings, strategy_standings
from capgame.authoring.lint.placement_notes import placement_notes
from capgame.authoring.lint.play_names import play_name_notes
from capgame.authoring.lint.puzzle_rules import PuzzleAudit, find_skeleton_keys
from capgame.authoring.lint.rules import NightStatistics
from capgame.authoring.lint.score_notes import score_notes
from capgame.authoring.lint.word_notes import missing_noun_notes, people_notes, unit_notes
from capgame.errors import BadInput
from capgame.levels.level import Level

REPORT_FORMAT = "capgame-lint-1"
NOTE_SOURCES = (
    score_notes,
    unit_notes,
    people_notes,
    missing_noun_notes,
    play_name_notes,
    placement_notes,
    monitor_notes,
)


@dataclass(frozen=True, slots=True)
class LintReport:
    """The lint result for one file. `rules` names the rules that apply to it."""

    name: str  # the level's id, or the file
    path: str
    rules: tuple[str, ...]
    findings: tuple[LintFinding, ...]  # in rule order, including notes
    runs: int = 0
    level: Level | None = None  # None if the file is invalid
    wins: Mapping[str, str] = field(default_factory=dict)  # see `pack_rules.best_win_per_strategy`
    nights: NightStatistics | None = None
    audit: PuzzleAudit | None = None  # only for a puzzle
    skipped: Mapping[str, str] = field(default_factory=dict)  # why each rule was not evaluated, by its name
    outclassed: frozenset[str] = frozenset()  # see `pack_rules.outclassed_strategies`
    has_stale_plays: bool = False  # some errors are in plays that a search would replace
    has_many_invalid_plays: bool = False  # as in a copy of another level

    @property
    def clean(self) -> bool:
        return all(finding.is_note for finding in self.findings)


def unused_key_findings(level: Level) -> tuple[LintFinding, ...]:
    unused = (
        LintFinding(SCHEMA_RULE, warning.where, warning.thing, warning.complaint, is_note=True, advice=warning.advice)
        for warning in level.warnings
    )
    return (*unused, *(note for notes in NOTE_SOURCES for note in notes(level)))


def schema_only_report(level: Level) -> LintReport:
    """Return the report of a valid level without playing it, as for `--fast`."""
    return LintReport(level.id, level.path, (SCHEMA_RULE,), unused_key_findings(level), level=level)


def unreadable_file_report(name: str, error: BadInput) -> LintReport:
    return LintReport(name, name, (SCHEMA_RULE,), tuple(schema_findings(error)))


@dataclass(frozen=True, slots=True)
class PackReport:
    """The results for a set of levels."""

    standings: tuple[StrategyRecord, ...]
    warnings: tuple[LintFinding, ...]


def build_pack_report(reports: Sequence[LintReport]) -> PackReport | None:
    """Compare the levels, and separately the puzzles. Return None if there is nothing to compare."""
    levels = [report.level for report in reports if report.level is not None and not report.level.is_puzzle]
    puzzle_warnings = tuple(find_skeleton_keys([(report.name, report.audit) for report in reports if report.audit]))
    if len(levels) < 2:
        return PackReport((), puzzle_warnings) if puzzle_warnings else None
    table = strategy_standings((report.name, report.wins) for report in reports)
    outclassed = [strategy for report in reports for strategy in report.outclassed]
    return PackReport(tuple(table), (*pack_warnings(levels, table, outclassed), *puzzle_warnings))


def reports_to_json(reports: Sequence[LintReport]) -> dict[str, Any]:
    pack = build_pack_report(reports)
    return {
        "format": REPORT_FORMAT,
        "clean": all(report.clean for report in reports),
        "levels": [
            {
                "level": report.name,
                "path": report.path,
                "clean": report.clean,
                "rules": list(report.rules),
                "skipped": dict(report.skipped),
                "runs": report.runs,
                "nights": report.nights and {**asdict(report.nights), "said": str(report.nights)},
                "findings": [_finding_to_json(finding) for finding in report.findings if not finding.is_note],
                "notes": [_finding_to_json(finding) for finding in report.findings if finding.is_note],
            }
            for report in reports
        ],
        "pack": pack
        and {
            "strategies": {record.strategy: dict(record.levels) for record in pack.standings},
            "warnings": [_finding_to_json(finding) for finding in pack.warnings],
        },
    }


def _finding_to_json(finding: LintFinding) -> dict[str, str]:
    return {
        "rule": finding.rule,
        "where": finding.where,
        "tried": finding.tried,
        "happened": finding.happened,
        "again": finding.rerun_command,
    }
