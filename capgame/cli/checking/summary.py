"""Reports on several histories, for CI: one line each, one JSON document, or JUnit XML.

The exit code is the worst result's: 1 if any is invalid, else 2 if any is rejected as bad input, else 3 if any is
unknown, else 0.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Sequence
from typing import Any, NamedTuple

from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.models import MODELS
from capgame.checkers.specs.coverage import CompletionStats, never_succeeded_warnings, total_completions
from capgame.checkers.specs.model import Model
from capgame.checkers.verdict import CheckResult, Verdict
from capgame.errors import BadInput, sanitize, shorten
from capgame.i18n import join_names, tr

SUMMARY_FORMAT = "capgame-checks-1"
REFUSED = "refused"
EXIT_CODES = {Verdict.VALID.value: 0, Verdict.INVALID.value: 1, REFUSED: 2, Verdict.UNKNOWN.value: 3}
WORST_FIRST = (Verdict.INVALID.value, REFUSED, Verdict.UNKNOWN.value, Verdict.VALID.value)
MAX_SUMMARY_LENGTH = 300  # characters
# not precompiled, because that is slow
INVALID_XML_CHARACTERS = "[^\t\n\r\u0020-\ud7ff\ue000-\ufffd\U00010000-\U0010ffff]"


class CheckedHistory(NamedTuple):
    """The outcome for one history: a result, or the input error that prevented one."""

    name: str
    model_id: str | None = None
    result: CheckResult | None = None
    report_lines: Sequence[str] = ()  # its full text report
    document: dict[str, Any] | None = None
    input_error: BadInput | None = None
    recorded: RecordedHistory | None = None
    stats: CompletionStats | None = None
    caveats: tuple[str, ...] = ()  # shown on its summary line
    traceback: str = ""  # if capgame crashed on it

    @property
    def model(self) -> Model | None:
        return None if self.model_id is None else MODELS[self.model_id]

    @property
    def verdict(self) -> str:
        return REFUSED if self.result is None else self.result.verdict.value

    @property
    def reason(self) -> str:
        """The first anomaly, or why there is no verdict. For a valid history, how many operations completed."""
        if self.input_error is not None:
            return str(self.input_error)
        if self.verdict == Verdict.VALID.value:
            return (
                tr("words.semicolon").join([str(total_completions(self.stats)), *never_succeeded_warnings(self.stats)])
                if self.stats
                else ""
            )
        reason = self.report_lines[1].strip() if len(self.report_lines) > 1 else ""
        return "" if reason in self.caveats else reason


def worst_exit_code(checked: Sequence[CheckedHistory]) -> int:
    verdicts = {history.verdict for history in checked}
    return next(EXIT_CODES[verdict] for verdict in WORST_FIRST if verdict in verdicts)


def summary_line(checked: CheckedHistory) -> str:
    """Return one history's line: its verdict, the shortened reason, and its caveats in full."""
    if checked.report_lines:
        line = f"{checked.report_lines[0]} — {checked.reason}" if checked.reason else checked.report_lines[0]
    else:
        first = checked.input_error.problems[0] if checked.input_error else None
        named = first is not None and (first.where or first.thing).startswith(checked.name)
        line = tr("cli.refused", why=checked.reason if named else f"{checked.name}: {checked.reason}")
    return " — ".join([shorten(sanitize(line), MAX_SUMMARY_LENGTH), *map(sanitize, checked.caveats)])


def total_line(checked: Sequence[CheckedHistory]) -> str:
    counts = Counter(history.verdict for history in checked)
    total = join_names(
        [tr(f"check.total-{verdict}", count=counts[verdict]) for verdict in reversed(WORST_FIRST) if counts[verdict]],
        "",
    )
    return tr("check.histories", count=len(checked), total=total)


def summary_document(checked: Sequence[CheckedHistory]) -> dict[str, Any]:
    """Return the JSON document for several histories, which contains each one's own document."""
    counts = Counter(history.verdict for history in checked)
    return {
        "format": SUMMARY_FORMAT,
        "counts": {verdict: counts[verdict] for verdict in EXIT_CODES},
        "histories": [
            history.document or {"history": history.name, "verdict": REFUSED, "why": history.reason}
            for history in checked
        ],
    }


def junit_xml(checked: Sequence[CheckedHistory]) -> str:
    """Return one test case per history: a failure if it is invalid, an error if it has no verdict."""
    from xml.etree import ElementTree  # it is slow to import

    verdicts = Counter(history.verdict for history in checked)
    failures = verdicts[Verdict.INVALID.value]
    errors = verdicts[REFUSED] + verdicts[Verdict.UNKNOWN.value]
    counts = {"tests": str(len(checked)), "failures": str(failures), "errors": str(errors)}
    suites = ElementTree.Element("testsuites", counts)
    suite = ElementTree.SubElement(suites, "testsuite", {"name": "capgame check", **counts})
    for history in checked:
        model = history.model.id if history.model else "check"
        case = ElementTree.SubElement(
            suite, "testcase", {"classname": f"capgame.{model}", "name": _sanitize_xml(history.name)}
        )
        if history.verdict == Verdict.VALID.value:
            ElementTree.SubElement(case, "system-out").text = _sanitize_xml("\n".join(history.report_lines))
        else:
            tag = "failure" if history.verdict == Verdict.INVALID.value else "error"
            element = ElementTree.SubElement(
                case, tag, {"type": history.verdict, "message": _sanitize_xml(history.reason)}
            )
            element.text = _sanitize_xml("\n".join(history.report_lines) or history.reason)
    ElementTree.indent(suites)
    return ElementTree.tostring(suites, encoding="unicode", xml_declaration=True) + "\n"


def _sanitize_xml(text: str) -> str:
    """Replace the characters that XML does not allow."""
    return re.sub(INVALID_XML_CHARACTERS, "\ufffd", sanitize(text))
