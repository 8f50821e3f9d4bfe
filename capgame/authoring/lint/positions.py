"""Gives a finding about a whole level the position of the key that its rule is about, for an editor to jump to."""

from __future__ import annotations

from capgame.authoring.lint.findings import CRASH_RULE, SCHEMA_RULE, LintFinding
from capgame.authoring.lint.report import LintReport
from capgame.levels.spellings import read_level_tree

_KEY_OF_RULE = {
    SCHEMA_RULE: "score",  # unless the finding has a position or a key of its own
    CRASH_RULE: "strategies",
    "left-alone": "score",
    "tricks": "score",
    "stars": "score",
    "lesson": "lesson",
    "choice": "strategies",
    "foresight": "moves",
    "causes": "causes",
    "blind": "faults",
    "quiet-end": "duration",
    "hints": "hints",
}


def locate_finding(finding: LintFinding, report: LintReport) -> str:
    """Return `file:line:column`, or the file alone if it couldn't be read. A missing key is reported at the start."""
    where = finding.position or finding.where or report.path
    level = report.level
    if level is None or where != level.path:
        return where
    key = "chair" if level.is_puzzle else _KEY_OF_RULE.get(finding.rule, "plays")
    marks = read_level_tree(level.source.encode(), level.path).key_marks
    own_key = finding.tried.partition(".")[0]  # a note on the file names a path, such as `cluster.monitor.quorum`
    mark = marks.get(own_key if finding.rule == SCHEMA_RULE and own_key in marks else key)
    return f"{where}:{mark.line}:{mark.column}" if mark else f"{where}:1:1"
