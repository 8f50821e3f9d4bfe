"""`capgame save`: progress and playgrounds as one file, to take them to another machine."""

from __future__ import annotations

import argparse
from pathlib import Path

from capgame.cli import arguments
from capgame.cli.arguments import Argument, Command
from capgame.cli.output import complain, read_text, write_text
from capgame.errors import BadInput, Problem, nearest
from capgame.playground.archive import archive_of, take_in, told
from capgame.records.progress import BYTES_MAX, Progress, document_in, saves_folder
from capgame.words import later, say

WAYS = ("export", "import")
STDOUT = "-"
ARGUMENTS = (
    Argument("export|import", later("usage.save-way")),
    Argument("FILE", later("usage.save-file")),
    arguments.SAVES,
)
EXAMPLES = ("capgame save export mine.json", "capgame save import mine.json")


def act(options: argparse.Namespace) -> int:
    way = options.export_or_import
    if way not in WAYS:
        raise BadInput(Problem("save", way, say("cli.export-or-import"), nearest(way, WAYS)))
    progress = Progress(saves_folder(options.saves))
    if progress.warning:
        complain(progress.warning)
    if way == "export":
        _export(progress, options.file)
    else:
        take_in(progress, read_text(options.file, "save", BYTES_MAX), options.file)
        print(told(progress, progress.folder))
    return 0


def _export(progress: Progress, file: str) -> None:
    text = archive_of(progress)
    if file == STDOUT:
        print(text, end="")
    else:
        if not _is_free(Path(file)):
            advice = say("cli.export-advice")
            raise BadInput(Problem("save", file, say("cli.an-export-file"), advice))
        write_text(file, "save", [text])
        print(told(progress, file))


def _is_free(path: Path) -> bool:
    """Whether nothing is lost if an export is written there: what is no save may be somebody's only copy."""
    try:
        if not path.is_file() or not path.stat().st_size:
            return True
        return path.stat().st_size <= BYTES_MAX and document_in(path.read_bytes()) is not None
    except OSError:
        return True  # who writes it says why it cannot be


SAVE_COMMAND = Command(ARGUMENTS, EXAMPLES, act)
