"""Writes the histories of a run to files."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

from capgame.errors import BadInput, Problem
from capgame.game.service import Service
from capgame.game.session import Session
from capgame.history.events import History
from capgame.history.recorded import HistoryMetadata
from capgame.history.write import edn_lines, json_lines
from capgame.i18n import join_names, tr
from capgame.runtime.named_files import require_parent_folder, write_text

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
    """Return the writer for a file's suffix. Raises BadInput, naming `argument`, also if its folder is missing."""
    require_parent_folder(path, argument)
    if Path(path).suffix not in HISTORY_WRITERS:
        known = join_names(list(HISTORY_WRITERS), "or")
        raise BadInput(Problem(argument, path, tr("cli.a-file-ending", endings=known), tr("cli.ending-advice")))
    return HISTORY_WRITERS[Path(path).suffix]


def write_histories(histories: Sequence[ProductHistory], path: str, argument: str) -> list[Path]:
    """Write the histories and return their paths. Each product gets a file of its own, such as `run.bank.edn`."""
    writer, requested = history_writer(path, argument), Path(path)
    paths = []
    for entry in histories:
        target = requested.with_suffix(f".{entry.product}{requested.suffix}") if entry.product else requested
        write_text(str(target), argument, (f"{line}\n" for line in writer(entry.history, entry.metadata)))
        paths.append(target)
    return paths
