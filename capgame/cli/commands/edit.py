"""`capgame edit`: open a level in the editor. A shipped level is opened as a copy."""

from __future__ import annotations

import argparse
from collections.abc import Callable
from functools import partial
from pathlib import Path

from capgame.cli import arguments
from capgame.cli.arguments import CliArgument, CliCommand
from capgame.cli.terminal import parse_ink, run_on_terminal
from capgame.errors import BadInput, Problem, suggest_name
from capgame.i18n import tr, tr_lazy
from capgame.levels.catalogue import find_level, reject_other_suffix
from capgame.levels.discovery import LEVEL_SUFFIX, is_shipped, shipped_ids
from capgame.levels.editing.open_file import DRAFTS_FOLDER, OpenFile
from capgame.levels.editions import PIN_SEPARATOR
from capgame.levels.level import Level
from capgame.levels.template import copied_level_text, level_id_for_path, new_level_text
from capgame.runtime import path_checks
from capgame.runtime.saves_folder import saves_folder

EDIT_ARGUMENTS = (
    CliArgument("LEVEL", tr_lazy("usage.edit-level")),
    CliArgument("--follow", tr_lazy("usage.edit-follow")),
    arguments.LOAD,
    arguments.SAVES,
    arguments.INK,
)
EDIT_EXAMPLES = ("capgame edit first-cut", "capgame edit my-night.yaml --follow")
COPY_PREFIX = "my-"  # for the file name of a shipped level's copy


def run_edit(options: argparse.Namespace) -> int:
    """Open the editor. A new file is not created until the user saves it."""
    ink = parse_ink(options.ink)
    drafts = saves_folder(options.saves) / DRAFTS_FOLDER
    path, original = _resolve_file(options.level)
    text = ""
    if not path_checks.exists(path):
        name = level_id_for_path(path)
        text = copied_level_text(name, original) if original else new_level_text(name)

    def load() -> Callable[[], int]:
        from capgame.tui.app.launch import launch_editor

        return partial(
            launch_editor, OpenFile(path, drafts, text), saves=options.saves, ink=ink, follows=options.follow
        )

    return run_on_terminal(load)


def _resolve_file(text: str) -> tuple[Path, Level | None]:
    """Return the file to edit and, if `text` names a shipped level, that level to copy."""
    if text.lower().endswith(LEVEL_SUFFIX):
        if not is_shipped(Path(text)):
            return Path(text), None
        text = Path(text).stem
    elif text.partition(PIN_SEPARATOR)[0] not in shipped_ids():
        reject_other_suffix(text)
        advice = tr("cli.file-suffix", text=suggest_name(text, shipped_ids()), suffix=LEVEL_SUFFIX)
        raise BadInput(Problem("LEVEL", text, tr("cli.a-level-or-file"), advice))
    return Path(f"{COPY_PREFIX}{text.replace(PIN_SEPARATOR, '-')}{LEVEL_SUFFIX}"), find_level(text)


EDIT_COMMAND = CliCommand(EDIT_ARGUMENTS, EDIT_EXAMPLES, run_edit)
