"""Writes the histories of a run to files."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

from capgame.checkers.history.events import History
from capgame.checkers.history.recorded import HistoryMetadata
from capgame.checkers.history.write import edn_lines, json_lines
from capgame.errors import BadInput, Problem
from capgame.game.service import Service
from capgame.game.session import Session
from capgame.i18n import join_names, tr
from capgame.runtime.file_kinds import HISTORY
from capgame.runtime.named_files import write_text
from capgame.runtime.output_guard import check_output

HistoryWriter = Callable[[History, HistoryMetadata | None], Iterator[str]]

HISTORY_WRITERS = {".edn": edn_lines, ".jsonl": json_lines}


@dataclass(frozen=True, slots=True)
class ProductHistory:
    """One product's history. `product` is empty if the level has only one."""

    product: str
    history: History
    metadata: HistoryMetadata


def product_histories(session: Session) -> tuple[ProductHistory, ...]:
    return tuple(
        ProductHistory(service.name, service.judge.history, history_metadata(service)) for service in session.services
    )


def history_metadata(service: Service) -> HistoryMetadata:
    """Return what a checker needs besides the operations: the workload and parameters such as the number of seats."""
    workload = service.workload
    simple = {name: value for name, value in workload.demand.parameters.items() if isinstance(value, int | str)}
    return HistoryMetadata(workload.id, simple | workload.checker_parameters(service.judge.model))


def history_writer(path: str, argument: str) -> HistoryWriter:
    """Return the writer for a file's suffix. Raises BadInput, naming `argument`."""
    if Path(path).suffix not in HISTORY_WRITERS:
        known = join_names(list(HISTORY_WRITERS), "or")
        raise BadInput(Problem(argument, path, tr("cli.a-file-ending", endings=known), tr("cli.ending-advice")))
    return HISTORY_WRITERS[Path(path).suffix]


def history_paths(products: Sequence[str], path: str, argument: str) -> list[Path]:
    """Return each product's file, such as `run.bank.edn`. Raises BadInput if one of them can't be written."""
    history_writer(path, argument)
    requested = Path(path)
    paths = [requested.with_suffix(f".{name}{requested.suffix}") if name else requested for name in products]
    for target in paths:
        check_output(str(target), argument, HISTORY)
    return paths


def write_histories(histories: Sequence[ProductHistory], path: str, argument: str) -> list[Path]:
    """Write the histories, and return their paths."""
    paths = history_paths([entry.product for entry in histories], path, argument)
    writer = history_writer(path, argument)
    for entry, target in zip(histories, paths, strict=True):
        write_text(str(target), argument, (f"{line}\n" for line in writer(entry.history, entry.metadata)))
    return paths
