"""A report of etcd's robustness tests on disk: a folder with `client-N/operations.json` for each client.

etcd puts each run of a test into `RESULTS/TEST/NANOSECONDS`. The two folders above a report stand for all their runs.
"""

from __future__ import annotations

import os
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

from capgame.checkers.history.formats import etcd
from capgame.checkers.history.formats.json_lines import read_objects
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.history.skipped import AffectedVerdicts, SkipLog, SkippedKind
from capgame.checkers.history.source import HistorySource
from capgame.errors import BadInput, Problem
from capgame.i18n import tr
from capgame.runtime import path_checks

CLIENT_FOLDER = re.compile(r"client-[0-9]+")
RUN_FOLDER = re.compile(r"[0-9]{19}")  # a Unix time in nanoseconds
OPERATION_FILES = ("operations.json", "operations.json.gz")
MAX_FOLDERS_ABOVE_REPORT = 2
WATCH_FILES = ("watch.json", "watch.json.gz")


@dataclass(frozen=True, slots=True)
class EtcdReport:
    """A report's folder, and the folders of the clients to read; all of them if `clients` is empty."""

    folder: str
    clients: tuple[str, ...] = ()


def group_reports(paths: Sequence[str]) -> list[str | EtcdReport]:
    """Return one item per history: the files and folders of one report's clients are joined."""
    histories: list[str | EtcdReport] = []
    clients: dict[str, list[str]] = {}
    for path in paths:
        client = _client_folder(Path(path))
        if client is None:
            is_folder = path != "-" and os.path.isdir(path)  # noqa: PTH112 - never raises
            histories += (_reports_in(path, MAX_FOLDERS_ABOVE_REPORT) or [EtcdReport(path)]) if is_folder else [path]
            continue
        folder = str(client.parent)
        if folder not in clients:
            histories.append(EtcdReport(folder))
        clients.setdefault(folder, []).append(client.name)
    return [
        EtcdReport(history.folder, tuple(clients.get(history.folder, ())))
        if isinstance(history, EtcdReport)
        else history
        for history in histories
    ]


def operation_files(report: EtcdReport) -> list[Path]:
    """Return the files of every client in the report's folder, chosen or not."""
    return _client_files(report, OPERATION_FILES)


def read_report(report: EtcdReport) -> RecordedHistory:
    """Raises BadInput and OSError."""
    skips, chosen = SkipLog(), []
    for path in operation_files(report):
        if not report.clients or path.parent.name in report.clients:
            chosen.append(path)
        else:  # the missing client may have written what the others read
            skips.add(SkippedKind.FILE, f"client-*/{OPERATION_FILES[0]}", 0, AffectedVerdicts.BOTH)
    if not chosen:
        raise BadInput(Problem("history", report.folder, tr("formats.a-report"), tr("formats.report-advice")))
    for source in _open_sources(_client_files(report, WATCH_FILES)):
        for _ in read_objects(source):
            skips.add(SkippedKind.OPERATION, "watch", 0)
    return etcd.read_etcd_history(_open_sources(chosen), report.folder, skips)


def _reports_in(folder: str, depth: int) -> list[EtcdReport]:
    """Return the folder if it is a report, or else the reports up to `depth` levels below it, sorted by name.

    A run without clients, or a folder that cannot be listed, counts too: reading it fails, and no run is left out.
    """
    try:
        children = sorted(path for path in Path(folder).iterdir() if path_checks.is_dir(path))
    except OSError:
        return [EtcdReport(folder)]
    if any(CLIENT_FOLDER.fullmatch(child.name) for child in children):
        return [EtcdReport(folder)]
    inside = [report for child in children if depth for report in _reports_in(str(child), depth - 1)]
    return inside or ([EtcdReport(folder)] if RUN_FOLDER.fullmatch(Path(folder).name) else [])


def _client_folder(path: Path) -> Path | None:
    """Return the client's folder if the path is one, or one of its files, in a report written by etcd."""
    folder = path.parent if path.name in (*OPERATION_FILES, *WATCH_FILES) else path
    if folder.name in ("", ".."):  # named from inside the client's folder
        folder = folder.resolve()
    if not CLIENT_FOLDER.fullmatch(folder.name):
        return None
    try:
        first = operation_files(EtcdReport(str(folder.parent)))[:1] if path.exists() else []
        return folder if any(etcd.is_report(source.head()) for source in _open_sources(first)) else None
    except OSError, BadInput:
        return None  # reading the path by itself will report the error


def _client_files(report: EtcdReport, names: Sequence[str]) -> list[Path]:
    folders = [path for path in Path(report.folder).iterdir() if CLIENT_FOLDER.fullmatch(path.name)]
    folders.sort(key=lambda path: int(path.name.removeprefix("client-")))
    present = ([folder / name for name in names if path_checks.is_file(folder / name)] for folder in folders)
    return [paths[0] for paths in present if paths]


def _open_sources(paths: Sequence[Path]) -> Iterator[HistorySource]:
    for path in paths:
        with path.open("rb") as file:
            yield HistorySource(file, str(path))
