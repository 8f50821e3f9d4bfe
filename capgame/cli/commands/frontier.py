"""`capgame frontier`: run every offer on one seed without moves, and compare uptime against truth."""

from __future__ import annotations

import argparse
import sys

from capgame.api.levels import with_user_strategies
from capgame.cli import arguments
from capgame.cli.arguments import CliCommand
from capgame.cli.output import column_headings, print_error, print_json, print_table
from capgame.cli.progress import DelayedProgressBar, RunProgress
from capgame.cli.run_options import load_level
from capgame.errors import SimulationError
from capgame.game.frontier import UnattendedResult, compute_frontier
from capgame.game.rerun import arguments_with_faults
from capgame.game.results.serialization import as_json
from capgame.i18n import tr, tr_lazy
from capgame.report.frontier_chart import frontier_svg, frontier_text
from capgame.report.text import format_fraction
from capgame.runtime.named_files import write_text
from capgame.runtime.user_files import load_arguments

SVG = arguments.CliArgument("--svg", tr_lazy("usage.frontier-svg"), "FILE")
FRONTIER_ARGUMENTS = (arguments.LEVEL, arguments.SEED, SVG, arguments.JSON, arguments.LEVELS, arguments.LOAD)
FRONTIER_EXAMPLES = ("capgame frontier first-cut --svg frontier.svg", "capgame frontier first-cut --seed MANGO --json")
COLUMNS = ("offer", "outcome", "score", "uptime", "truth")


def run_frontier(options: argparse.Namespace) -> int:
    """Return 70 if an offer's run crashed. The others are still reported."""
    loaded = load_level(options)
    level = with_user_strategies(loaded, options.user_strategies)
    named = (*arguments_with_faults(loaded, ()), *load_arguments())
    runs = RunProgress(len(level.offers))
    with DelayedProgressBar(level.id, runs.fraction):
        frontier = compute_frontier(level, seed=options.seed or "", begun=runs.begin, level_arguments=named)
    if options.svg is not None:
        write_text(options.svg, "--svg", [frontier_svg(level, frontier)])
    if options.json:
        print_json(as_json(frontier))
    else:
        print_table(column_headings(*COLUMNS), map(_frontier_row, frontier.offers))
        if sys.stdout.isatty():  # scripts get only the table
            print(f"\n{frontier_text(level, frontier, ascii_only='utf' not in sys.stdout.encoding.lower())}")
    for crash in frontier.crashes:
        print_error(str(crash))
    return SimulationError.exit_code if frontier.crashes else 0


def _frontier_row(result: UnattendedResult) -> tuple[str, ...]:
    return (
        result.offer,
        tr(f"records.ended-{result.outcome}"),
        str(result.score),
        format_fraction(result.uptime.value),
        format_fraction(result.truth.value),
    )


FRONTIER_COMMAND = CliCommand(FRONTIER_ARGUMENTS, FRONTIER_EXAMPLES, run_frontier)
