"""`capgame lint`: validate levels, and play them well and badly to check that each teaches what it claims."""

from __future__ import annotations

import argparse
import time
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from functools import partial
from pathlib import Path

from capgame.authoring.lint.linter import lint_levels
from capgame.authoring.lint.outcome_cache import OutcomeCache, default_cache_folder
from capgame.authoring.lint.report import (
    LintReport,
    reports_to_json,
    schema_only_report,
    unreadable_file_report,
)
from capgame.cli import arguments
from capgame.cli.arguments import EXIT_INTERRUPTED, CliArgument, CliCommand
from capgame.cli.lint_text import report_lines, summary_lines
from capgame.cli.output import print_error, print_json
from capgame.cli.progress import BatchProgressBar
from capgame.cli.run_options import DASK, allow_partial_results, make_pool
from capgame.cli.streams import is_output_gone
from capgame.errors import BadInput, Problem
from capgame.i18n import tr, tr_lazy
from capgame.levels.catalogue import STDIN, find_level, load_with_id, problems_by_file
from capgame.levels.discovery import LEVEL_SUFFIX, PLAYTEST_SUFFIX, is_shipped, level_files, shipped_folder
from capgame.levels.editing.found_plays import load_without_found_scripts, replaceable_play_indexes
from capgame.levels.index import index_levels
from capgame.levels.level import Level
from capgame.levels.loader import read_file_bytes
from capgame.runtime.pools.base import Pool
from capgame.runtime.text_encoding import decode_text
from capgame.strategies.user_strategies import load_strategies

LINT_ARGUMENTS = (
    CliArgument("PATH", tr_lazy("usage.lint-path"), repeatable=True),
    CliArgument("--fast", tr_lazy("usage.lint-fast")),
    CliArgument("--watch", tr_lazy("usage.lint-watch")),
    arguments.JOBS,
    DASK,
    CliArgument("--no-cache", tr_lazy("usage.lint-no-cache")),
    arguments.LOAD,
    arguments.JSON,
)
LINT_EXAMPLES = ("capgame lint", "capgame lint my-level.yaml --watch")


def run_lint(options: argparse.Namespace) -> int:
    """Lint the given levels and packs, and print the reports.

    Return 0 if every level is clean, 1 if there are findings. On Ctrl-C, report the levels that are done.
    """
    if options.watch:
        _reject_options_with_watch(options)
    # The cache can't tell when a user's strategy, or a module that it imports, has changed.
    cache = OutcomeCache(None if options.no_cache or options.fast or options.load else default_cache_folder())
    cache.remove_expired()
    # Load the levels before the pool forks, so that its processes inherit them.
    loaded = [] if options.watch else [*_check_packs(options.path), *_load_levels(options.path)]
    if not options.json:
        loaded.sort(key=lambda item: isinstance(item, Level))  # invalid files first: their errors need no runs
    with make_pool(options, max_jobs=0 if options.fast else None, isolated=not options.fast) as pool:
        lint = partial(_lint_and_print, options=options, pool=pool, cache=cache)
        if options.watch:
            _lint_on_change(options, lint)
        reports: list[LintReport] = []
        with allow_partial_results():
            lint(loaded, reports)
    if options.json:
        print_json(reports_to_json(reports))
    else:
        for line in summary_lines(reports):
            print(line)
    if len(reports) < len(loaded):
        print_error(tr("cli.lint-interrupted", count=len(loaded), done=len(reports)))
        return EXIT_INTERRUPTED
    return 0 if all(report.clean for report in reports) else 1


def _reject_options_with_watch(options: argparse.Namespace) -> None:
    if options.json:
        raise BadInput(Problem("--json", "", tr("cli.with", other="--watch"), tr("cli.watch-json")))
    if STDIN in options.path:
        raise BadInput(Problem("PATH", STDIN, tr("cli.with", other="--watch"), tr("cli.name-a-file")))


def _expand_paths(paths: Sequence[str]) -> list[str]:
    """Replace each folder with the level files in it. No paths means the shipped levels."""
    wanted = [level for path in paths or [_shipped_folder_path()] for level in _levels_under(path)]
    return list(dict.fromkeys(wanted))


def _shipped_folder_path() -> str:
    """Return the shipped levels' folder, relative to the working directory if it is inside it."""
    folder, cwd = shipped_folder(), Path.cwd()
    return str(folder.relative_to(cwd)) if folder.is_relative_to(cwd) else str(folder)


def _levels_under(path: str) -> list[str]:
    if path.endswith((PLAYTEST_SUFFIX, ".playtest.yml")):
        raise BadInput(Problem("PATH", path, tr("cli.a-level"), tr("cli.plays-by-pytest")))
    if not Path(path).is_dir():
        return [path]
    files = [str(file) for file in level_files(Path(path))]
    if not files:
        raise BadInput(Problem("PATH", path, tr("cli.a-folder-of-levels", suffix=LEVEL_SUFFIX)))
    return files


def _check_packs(paths: Sequence[str]) -> list[LintReport]:
    """Return a report for each faulty manifest and each misnamed file in the folders among `paths`."""
    folders = [Path(path) for path in paths if Path(path).is_dir()] if paths else [shipped_folder()]
    by_file = problems_by_file(problem for folder in folders for problem in index_levels((folder,)).problems)
    return [unreadable_file_report(name, BadInput(*problems)) for name, problems in by_file.items()]


def _load_levels(paths: Sequence[str]) -> list[Level | LintReport]:
    return [_load_level(name, named=name in paths) for name in _expand_paths(paths)]


def _load_level(name: str, *, named: bool) -> Level | LintReport:
    """Return the level, or a report of why its file is invalid.

    Raises BadInput if it was `named` by the user and cannot be read. A file in a folder must not hide the others.
    """
    try:
        return load_with_id(Path(name).stem, Path(name)) if name.endswith(LEVEL_SUFFIX) else find_level(name)
    except BadInput as error:
        if named and not all(problem.where for problem in error.problems):
            raise
        return _report_invalid_file(name, error)


def _report_invalid_file(name: str, error: BadInput) -> LintReport:
    plays = _invalid_plays(Path(name), error)
    text = _read_again(Path(name)) if plays else ""
    has_stale_plays = _has_stale_plays(text, plays)
    if has_stale_plays:
        error = _with_hidden_problems(error, text, name)
    report = unreadable_file_report(name, error)
    return replace(report, has_stale_plays=has_stale_plays, has_many_invalid_plays=len(plays) > 1)


def _invalid_plays(path: Path, error: BadInput) -> set[str]:
    """Return the keys, such as `plays[2]`, of the plays with errors in a user's level file."""
    if not path.is_file() or is_shipped(path):
        return set()
    keys = {str(problem.thing).partition(".")[0] for problem in error.problems}
    return {key for key in keys if key.startswith("plays[")}


def _read_again(path: Path) -> str:
    try:
        return decode_text(read_file_bytes(path, "level"))
    except BadInput, OSError, ValueError:  # under --watch, the file may have changed again
        return ""


def _has_stale_plays(text: str, keys: set[str]) -> bool:
    """Return whether a search would replace any of the plays with these keys."""
    try:
        replaceable = replaceable_play_indexes(text) if text else []
    except BadInput, ValueError:
        return False
    return any(f"plays[{index}]" in keys for index in replaceable)


def _with_hidden_problems(error: BadInput, text: str, name: str) -> BadInput:
    """Add the errors that those in replaceable plays hide. The search that is advised would stop at them."""
    try:
        load_without_found_scripts(text, name)
    except BadInput as remaining:
        known = {problem.thing for problem in error.problems}
        return BadInput(*error.problems, *(problem for problem in remaining.problems if problem.thing not in known))
    return error


def _lint_and_print(
    loaded: Sequence[Level | LintReport],
    reports: list[LintReport],
    options: argparse.Namespace,
    pool: Pool,
    cache: OutcomeCache,
) -> None:
    """Lint the levels, printing each report and appending it to `reports` in order, as soon as it is ready."""
    levels = [level for level in loaded if isinstance(level, Level)]
    with BatchProgressBar("levels", len(loaded)) as bar:
        linted = map(schema_only_report, levels) if options.fast else lint_levels(levels, pool, cache, bar.update_item)
        for item in loaded:
            report = item if isinstance(item, LintReport) else next(linted)
            reports.append(report)
            bar.complete_item(report.name, "" if options.json else "\n".join(report_lines(report)))


def _lint_on_change(
    options: argparse.Namespace, lint: Callable[[Sequence[Level | LintReport], list[LintReport]], None]
) -> None:
    """Lint each file whenever it or a `--load` file changes, until interrupted. Unreadable files are still watched."""
    for changed in watch_files(lambda: [*options.load, *_expand_paths(options.path)]):
        strategy_files = [name for name in changed if name in options.load]
        try:
            for name in strategy_files:
                load_strategies(name)
        except BadInput as error:
            print_error(str(error))
            continue
        for name in _expand_paths(options.path) if strategy_files else changed:
            try:
                lint(_load_levels([name]), [])
            except BadInput as error:
                print_error(str(error))


POLL_INTERVAL_S = 0.3


def watch_files(paths: Callable[[], Sequence[str]]) -> Iterator[list[str]]:
    """Yield all of `paths()`, then each batch of new or changed files, for as long as anybody reads the output.

    It polls, which needs no dependency and works on every file system.
    """
    seen: dict[str, tuple[int, int]] = {}
    while not is_output_gone():
        stamps = {path: _file_stamp(path) for path in paths()}
        changed = [path for path, stamp in stamps.items() if stamp != seen.get(path)]
        seen = stamps
        if changed:
            yield changed
        time.sleep(POLL_INTERVAL_S)


def _file_stamp(path: str) -> tuple[int, int]:
    """Return the modification time and size, or zeros if the file is missing, as it can be while an editor saves it."""
    try:
        status = Path(path).stat()
    except OSError:
        return (0, 0)
    return (status.st_mtime_ns, status.st_size)


LINT_COMMAND = CliCommand(LINT_ARGUMENTS, LINT_EXAMPLES, run_lint)
