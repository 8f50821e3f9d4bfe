"""`capgame frontier`: every offered strategy left alone on one seed, uptime against truth."""

from __future__ import annotations

import argparse
import sys

from capgame.cli import arguments
from capgame.cli.arguments import Command
from capgame.cli.output import heads, print_json, print_table, write_text
from capgame.cli.progress_bar import Runs, Waiting
from capgame.cli.run_options import level_of
from capgame.game.headless import LeftAlone, frontier
from capgame.game.result import as_json
from capgame.report.frontier_text import frontier_svg, frontier_text
from capgame.report.text import percent
from capgame.words import later, say

SVG = arguments.Argument("--svg", later("usage.frontier-svg"), "FILE")
FRONTIER_ARGUMENTS = (arguments.LEVEL, arguments.SEED, SVG, arguments.JSON, arguments.LEVELS)
FRONTIER_EXAMPLES = ("capgame frontier first-cut --svg frontier.svg", "capgame frontier first-cut --seed MANGO --json")
COLUMNS = ("offer", "outcome", "score", "uptime", "truth")


def frontier_act(options: argparse.Namespace) -> int:
    level = level_of(options)
    runs = Runs(len(level.offers))
    with Waiting(level.id, runs.share):
        found = frontier(level, seed=options.seed or "", begun=runs.begin)
    if options.svg is not None:
        write_text(options.svg, "--svg", [frontier_svg(level, found)])
    if options.json:
        print_json(as_json(found))
    else:
        print_table(heads(*COLUMNS), map(_row, found.offers))
        if sys.stdout.isatty():  # programs read the table alone
            print(f"\n{frontier_text(level, found, ascii_only='utf' not in sys.stdout.encoding.lower())}")
    return 0


def _row(one: LeftAlone) -> tuple[str, ...]:
    return (
        one.offer,
        say(f"records.ended-{one.outcome}"),
        str(one.score),
        percent(one.uptime.value),
        percent(one.truth.value),
    )


FRONTIER_COMMAND = Command(FRONTIER_ARGUMENTS, FRONTIER_EXAMPLES, frontier_act)
