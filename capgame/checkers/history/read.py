"""Reads a history file: detects its format, runs that format's reader, and reports options that had no effect."""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from enum import Enum, auto
from typing import Any, BinaryIO

from capgame.checkers.history.edn import WHITESPACE
from capgame.checkers.history.entry import HistoryDialect, HistoryEntry
from capgame.checkers.history.formats import etcd, jepsen_edn, jepsen_log, json_lines, porcupine
from capgame.checkers.history.formats.etcd_folder import EtcdReport, read_report
from capgame.checkers.history.operation import FAIL, Completion
from capgame.checkers.history.pairing import pair_entries
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.history.source import HistorySource
from capgame.errors import MARKDOWN_FENCE, BadInput, Problem, fence_problem, suggest_name
from capgame.i18n import tr, tr_lazy
from capgame.values.sequential import CAS

FORMATS_WITHOUT_LINE_ORDER = ("porcupine-json", "jepsen-log")  # `--order lines` has no effect on these


def unused_options(
    recorded: RecordedHistory, format_: str, *, keyed: bool | None, differs: bool | None, by_lines: bool
) -> Iterator[str]:
    """Yield a sentence for each option that was given and changed nothing."""
    if keyed is not None and recorded.keys_apart:
        yield tr("formats.unused-values")
    if differs is not None and not any(op.f == CAS and op.completion is FAIL for op in recorded.operations):
        yield tr("formats.unused-failed-cas")
    if by_lines and format_ in FORMATS_WITHOUT_LINE_ORDER:
        yield tr("formats.unused-order", format=format_)


def unused_renames(operations: Mapping[str, str], renamed: Collection[str]) -> Iterator[str]:
    """Yield a sentence for each `--operation` that renamed nothing."""
    for name, new in operations.items():
        if name not in renamed:
            yield tr("formats.unused-operation", name=name, new=new)


@dataclass(frozen=True, slots=True)
class HistoryFormat:
    """A file format and its reader."""

    title: str
    entries: Callable[[HistorySource], Iterator[HistoryEntry]]
    dialect: Callable[[str], HistoryDialect]  # guesses the dialect from the start of the file


FORMATS = {
    "jepsen-edn": HistoryFormat(tr_lazy("formats.jepsen-edn"), jepsen_edn.read_entries, jepsen_edn.detect_dialect),
    "jepsen-log": HistoryFormat(tr_lazy("formats.jepsen-log"), jepsen_log.read_entries, jepsen_log.detect_dialect),
    "porcupine-kv": HistoryFormat(
        tr_lazy("formats.porcupine-kv"), porcupine.read_kv_entries, porcupine.detect_kv_dialect
    ),
    "porcupine-json": HistoryFormat(
        tr_lazy("formats.porcupine-json"), porcupine.read_entries, porcupine.detect_dialect
    ),
    "json-lines": HistoryFormat(tr_lazy("formats.json-lines"), json_lines.read_entries, json_lines.detect_dialect),
}
HAS_KEY_FIELD = re.compile(r":key\s")
HAS_KV_OPERATION = re.compile(r":f\s+:(?:get|put|append)\b")
HAS_CALL_FIELD = re.compile(r'"Call"\s*:')
# Go's field tags may use any case. An event of JSON lines may have such fields too, but it also has a type.
HAS_TAGGED_CALL_FIELD = re.compile(r'(?is)(?=.*"call"\s*:\s*\d)(?=.*"input"\s*:)(?!.*"type"\s*:\s*":?(invoke|ok)")')
JSON_START = re.compile(r"\s*\[?\s*\{\s*\"[^\"\\]*\"\s*:|\s*\[\s*\"")


class _Default(Enum):
    DEFAULT = auto()  # an enum keeps its identity when it is sent to a worker process


DEFAULT_INITIAL = _Default.DEFAULT
PORCUPINE_JSON = "porcupine-json"


def read_history(
    file: BinaryIO | EtcdReport,
    name: str,
    format_: str | None = None,
    initial: Any = DEFAULT_INITIAL,
    keyed: bool | None = None,
    *,
    differs: bool | None = None,
    by_lines: bool = False,
    operations: Mapping[str, str] | None = None,
    expected: Sequence[str] = (),
) -> RecordedHistory:
    """Read a file or the folder of an etcd report. `name` is used in messages. Raises BadInput.

    The format and its conventions are detected, unless these arguments override them:

    - `initial`: the initial value of every key.
    - `keyed`: whether values are [key value] pairs.
    - `differs`: whether a failed cas observed another value.
    - `by_lines`: use line order, whatever the indices and times say.
    - `operations`: maps the file's operation names or codes to the model's.

    `expected` lists the model's operations, and is only used for advice about numeric codes.
    """
    renamed: set[str] = set()
    if isinstance(file, EtcdReport):
        if format_ not in (None, PORCUPINE_JSON):
            raise BadInput(Problem("--format", format_, tr("formats.report-format"), tr("cli.leave-out")))
        format_, recorded = PORCUPINE_JSON, read_report(file)
    else:
        source = HistorySource(file, name, operations)
        source.expected = expected
        try:
            format_, renamed = format_ or detect_format(source), source.renamed
            recorded = _read_file(source, format_, initial, keyed, differs=differs, by_lines=by_lines)
        except BadInput:
            if fence := MARKDOWN_FENCE.search(source.text):
                source.refuse_at(*source.locate(source.base + fence.start()), fence_problem(""))
            raise
    if recorded.details and initial is not DEFAULT_INITIAL:
        recorded = replace(recorded, initial=initial)
    unused = unused_options(recorded, format_, keyed=keyed, differs=differs, by_lines=by_lines)
    return replace(recorded, unused_options=(*unused, *unused_renames(operations or {}, renamed)))


def _read_file(
    source: HistorySource, format_: str, initial: Any, keyed: bool | None, *, differs: bool | None, by_lines: bool
) -> RecordedHistory:
    if format_ == PORCUPINE_JSON and etcd.is_report(source.head()):
        return etcd.read_etcd_history([source], source.name, source.skips)
    chosen = FORMATS[format_]
    dialect = chosen.dialect(source.head())
    if initial is not DEFAULT_INITIAL:
        dialect = replace(dialect, initial=initial, nil_tells=initial is None, sure=True)
    if differs is not None:
        dialect = replace(dialect, differs=differs)
    source.dialect = dialect
    recorded = pair_entries(chosen.entries(source), source, dialect, keyed, by_lines=by_lines)
    if differs is False:  # it also overrides a reader that marked each failed cas itself
        for op in recorded.operations:
            if op.f == CAS and op.completion is Completion.FAIL:
                op.no = ""
    return recorded


def detect_format(source: HistorySource) -> str:
    """Return the format's name, judging by the start of the file. Raises BadInput."""
    while not source.head().strip() and source.more():
        pass  # the first chunk may be all whitespace
    head = source.head()
    if not head.strip():
        source.refuse(source.base, "history", "", tr("formats.empty"), tr("formats.empty-advice"))
    blank = WHITESPACE.match(head)
    begin = head[blank.end() : blank.end() + 1] if blank else ""
    if begin not in ("{", "[", "(", "#", "") and jepsen_log.OPERATION_START.search(head):
        return "jepsen-log"
    if JSON_START.match(head):
        is_porcupine = HAS_CALL_FIELD.search(head) or HAS_TAGGED_CALL_FIELD.match(head)
        return "porcupine-json" if is_porcupine else "json-lines"
    if begin in ("{", "[", "(", "#", ""):
        return "porcupine-kv" if HAS_KEY_FIELD.search(head) and HAS_KV_OPERATION.search(head) else "jepsen-edn"
    advice = tr("formats.format-advice", formats=", ".join(FORMATS))
    return source.refuse(source.base, "history", head[:40], tr("formats.a-known-format"), advice)


def validate_format_name(name: str) -> str:
    """Return `name` if it is a known format; otherwise raise BadInput."""
    if name not in FORMATS:
        raise BadInput(Problem("--format", name, tr("formats.a-format"), suggest_name(name, FORMATS)))
    return name
