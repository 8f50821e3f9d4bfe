"""`capgame save`: move progress and playgrounds to another machine as one file, find the save, or start over."""

from __future__ import annotations

import argparse
import sys

from capgame.cli import arguments
from capgame.cli.arguments import CliArgument, CliCommand
from capgame.cli.output import print_error
from capgame.errors import BadInput, CapgameError, Problem, sanitize, suggest_name
from capgame.i18n import join_names, tr, tr_lazy
from capgame.playground.archive import describe_contents, export_archive, import_archive
from capgame.playground.drafts import DRAFTS_FILE
from capgame.playground.own_levels import OWN_LEVELS_KEY
from capgame.records.progress import Progress
from capgame.records.reset import reset_progress
from capgame.records.save_file import SAVE_BYTES_MAX, SAVE_FILE_NAME
from capgame.records.tutorial_state import PREFERENCE_SAVE_KEYS
from capgame.runtime import path_checks, shell
from capgame.runtime.file_kinds import EXPORT
from capgame.runtime.named_files import read_text, write_text
from capgame.runtime.output_guard import check_output
from capgame.runtime.saves_folder import find_saves_folders

FILE_ACTIONS = ("export", "import")
ACTIONS = (*FILE_ACTIONS, "reset", "path")
STDOUT = "-"
SAVE_ARGUMENTS = (
    CliArgument("ACTION", tr_lazy("usage.save-way")),
    CliArgument("FILE", tr_lazy("usage.save-file"), optional=True),
    CliArgument("--yes", tr_lazy("saves.help-yes")),
    arguments.SAVES,
)
SAVE_EXAMPLES = ("capgame save export mine.json", "capgame save import mine.json", "capgame save reset")


def run_save(options: argparse.Namespace) -> int:
    _check_arguments(options)
    folder, *older_folders = find_saves_folders(options.saves)
    for older in older_folders:
        command = shell.join(["capgame", "save", "export", "older.json", "--saves", str(older)])
        print_error(tr("saves.older-folder", folder=older, command=command))
    if options.action == "path":
        print(sanitize(str(folder.absolute())))
        return 0
    progress = Progress(folder)
    if progress.warning:
        print_error(progress.warning)
    if options.action == "reset":
        return _reset(progress, confirmed=options.yes)
    if options.action == "export":
        _export(progress, options.file)
    else:
        import_archive(progress, read_text(options.file, "save", SAVE_BYTES_MAX), options.file)
        print(describe_contents(progress, progress.folder))
    return 0


def _check_arguments(options: argparse.Namespace) -> None:
    action = options.action
    if action not in ACTIONS:
        raise BadInput(Problem("save", action, join_names(ACTIONS, "or"), suggest_name(action, ACTIONS)))
    if action in FILE_ACTIONS and options.file is None:
        example = tr("moves.for-example", example=f"capgame save {action} mine.json")
        raise BadInput(Problem("FILE", "", tr("cli.given"), example, missing=True))
    if action not in FILE_ACTIONS and options.file is not None:
        raise BadInput(Problem("FILE", options.file, tr("cli.with", other=action), tr("saves.use-saves")))
    if options.yes and action != "reset":
        raise BadInput(Problem("--yes", "", tr("cli.with", other=action)))


def _reset(progress: Progress, *, confirmed: bool) -> int:
    """Return 1 if the player declines."""
    if not path_checks.exists(progress.folder / SAVE_FILE_NAME):
        print(sanitize(tr("saves.nothing-to-reset", folder=progress.folder)))
        return 0
    if not confirmed and not _confirm_reset(progress):
        print_error(tr("saves.unchanged"))
        return 1
    backup = reset_progress(progress.folder, {*PREFERENCE_SAVE_KEYS, OWN_LEVELS_KEY})
    command = shell.join(["capgame", "save", "import", str(backup), "--saves", str(progress.folder)])
    print(sanitize(tr("saves.was-reset", command=command)))
    return 0


def _confirm_reset(progress: Progress) -> bool:
    if sys.stdin is None or not sys.stdin.isatty():
        raise CapgameError(tr("saves.needs-yes"))
    # On standard error unless that is redirected, where nobody would see the question.
    stream = sys.stderr if sys.stderr.isatty() else sys.stdout
    question = tr("saves.reset-question", contents=describe_contents(progress, progress.folder))
    print(sanitize(question), end=" ", file=stream, flush=True)
    return sys.stdin.readline().strip().lower() in ("y", "yes")


def _export(progress: Progress, file: str) -> None:
    if file != STDOUT:
        check_output(file, "save", EXPORT, [progress.folder / SAVE_FILE_NAME, progress.folder / DRAFTS_FILE])
    export = export_archive(progress)
    if file == STDOUT:
        print(export.text, end="")
    else:
        write_text(file, "save", [export.text])
        print(sanitize(export.contents.describe(file)))
    for warning in export.warnings:
        print_error(warning)


SAVE_COMMAND = CliCommand(SAVE_ARGUMENTS, SAVE_EXAMPLES, run_save)
