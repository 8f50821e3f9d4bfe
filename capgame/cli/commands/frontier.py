"""`capgame frontier`: compare a level's offers by uptime and correctness, left alone or with `--search`."""

from __future__ import annotations

import argparse
import sys
from contextlib import suppress
from pathlib import Path

from capgame.api.levels import with_user_strategies
from capgame.authoring.search.exploration import DEFAULT_RUNS
from capgame.authoring.search.frontier import DEFAULT_SEEDS
from capgame.cli import arguments
from capgame.cli.arguments import CliCommand
from capgame.cli.frontier_search import run_search
from capgame.cli.output import column_headings, print_error, print_json, print_table
from capgame.cli.progress import DelayedProgressBar, RunProgress
from capgame.cli.run_options import DASK, load_level, warn_about_unused_keys
from capgame.errors import BadInput, Problem, SimulationError
from capgame.game.frontier import Frontier, UnattendedResult, compute_frontier
from capgame.game.results.serialization import as_json
from capgame.game.shell_commands import arguments_with_faults
from capgame.i18n import tr, tr_lazy
from capgame.levels.discovery import LEVEL_SUFFIX, is_shipped
from capgame.levels.editing.found_plays import load_without_found_scripts
from capgame.levels.level import Level
from capgame.levels.loader import read_file_bytes
from capgame.render.report.frontier_chart import frontier_svg, frontier_text
from capgame.runtime import file_kinds
from capgame.runtime.named_files import write_text
from capgame.runtime.text_encoding import decode_text
from capgame.runtime.user_files import load_arguments
from capgame.values.units import format_fraction

SVG = arguments.CliArgument("--svg", tr_lazy("usage.frontier-svg"), "FILE", writes=file_kinds.CHART)
SEARCH = arguments.CliArgument("--search", tr_lazy("search.usage-search"))
SEARCH_ARGUMENTS = (
    arguments.CliArgument("--runs", tr_lazy("search.usage-runs", runs=DEFAULT_RUNS), "N"),
    arguments.CliArgument("--seeds", tr_lazy("search.usage-seeds", seeds=DEFAULT_SEEDS), "N"),
    arguments.CliArgument("--write", tr_lazy("search.usage-write")),
    arguments.JOBS,
    DASK,
)
FRONTIER_ARGUMENTS = (
    arguments.LEVEL, arguments.SEED, SEARCH, *SEARCH_ARGUMENTS, SVG, arguments.JSON, arguments.LEVELS, arguments.LOAD
)  # fmt: skip
FRONTIER_EXAMPLES = ("capgame frontier first-cut --svg frontier.svg", "capgame frontier just-looking --search")
COLUMNS = ("offer", "outcome", "score", "uptime", "truth")


def run_frontier(options: argparse.Namespace) -> int:
    """Play and compare a level's offers, or with `--search` look for its best plays.

    Return 70 if an offer's run crashed. The others are still reported.
    """
    _reject_unused_search_options(options)
    loaded = _load_for_search(options) if options.search else load_level(options)
    level = with_user_strategies(loaded, options.user_strategies)
    if options.search:
        if options.write:
            return run_search(loaded, options)  # a file's plays can use only its offers
        return run_search(level, options, is_copy=level is not loaded)
    named = (*arguments_with_faults(loaded, ()), *load_arguments())
    runs = RunProgress(len(level.offers) * (len(level.causes) if level.drill else 1))
    with DelayedProgressBar(level.id, runs.fraction):
        frontier = compute_frontier(level, seed=options.seed or "", begun=runs.begin, level_arguments=named)
    if options.svg is not None:
        write_text(options.svg, "--svg", [frontier_svg(level, frontier)])
    if options.json:
        print_json(as_json(frontier))
    else:
        _print_offers(level, frontier)
        if sys.stdout.isatty():  # scripts get only the table
            print(f"\n{frontier_text(level, frontier, ascii_only='utf' not in sys.stdout.encoding.lower())}")
    for crash in frontier.crashes:
        print_error(str(crash))
    return SimulationError.exit_code if frontier.crashes else 0


def _load_for_search(options: argparse.Namespace) -> Level:
    """Load the level, ignoring errors in the plays that the search will replace. Raises BadInput for any other."""
    try:
        return load_level(options)
    except BadInput:
        path = Path(options.level)
        is_preview = not options.json and path.suffix.lower() == LEVEL_SUFFIX
        if not (options.write or is_preview):
            raise
        text = _read_own_file(path)
        if text and (level := load_without_found_scripts(text, str(path))):
            return warn_about_unused_keys(level)
        raise


def _read_own_file(path: Path) -> str:
    """Return the text of a user's level file, or "" if it is shipped or can't be read."""
    with suppress(OSError, ValueError):
        if path.is_file() and not is_shipped(path):
            return decode_text(read_file_bytes(path, "level"))
    return ""


def _reject_unused_search_options(options: argparse.Namespace) -> None:
    for argument in SEARCH_ARGUMENTS:
        if not options.search and (value := getattr(options, argument.dest)) not in (None, False):
            raise BadInput(
                Problem(
                    argument.name,
                    "" if value is True else value,
                    tr("search.only-with-search"),
                    tr("search.add-search"),
                )
            )


def _print_offers(level: Level, frontier: Frontier) -> None:
    head = column_headings(*COLUMNS)
    if level.drill:
        rows = [(*_frontier_row(result), result.cause) for result in frontier.offers]
        print_table([*head, tr("search.head-worst")], rows)
    else:
        print_table(head, map(_frontier_row, frontier.offers))


def _frontier_row(result: UnattendedResult) -> tuple[str, ...]:
    return (
        result.offer,
        tr(f"records.ended-{result.outcome}"),
        str(result.score),
        format_fraction(result.uptime.value),
        format_fraction(result.truth.value),
    )


FRONTIER_COMMAND = CliCommand(FRONTIER_ARGUMENTS, FRONTIER_EXAMPLES, run_frontier)
