"""`capgame week`: play a week on call, have a policy play one, or measure the balance of many."""

from __future__ import annotations

import argparse
import json
import sys
from collections.abc import Callable
from contextlib import redirect_stdout, suppress
from functools import partial
from pathlib import Path
from typing import Any

from capgame import week as weeks
from capgame.cli import arguments
from capgame.cli.arguments import EXIT_INTERRUPTED, CliArgument, CliCommand
from capgame.cli.output import TABLE_WIDTH, column_headings, print_json, print_table
from capgame.cli.progress import BatchProgressBar
from capgame.cli.run_options import allow_partial_results
from capgame.cli.terminal import parse_ink, run_on_terminal
from capgame.errors import BadInput, Problem
from capgame.i18n import join_sentences, punctuate, tr, tr_lazy
from capgame.render.text import hanging_indent
from capgame.runtime import file_kinds
from capgame.runtime.named_files import read_text, write_text
from capgame.week import Week, WeekRecord, day_name
from capgame.week.rival import WeekStanding

DEFAULT_WEEKS, MAX_WEEKS = 143, 10_000  # for `--measure`; 143 weeks are about a thousand nights
WEEK_ARGUMENTS = (
    CliArgument("--seed", tr_lazy("usage.week-seed"), "WORD"),
    CliArgument("--date", tr_lazy("usage.week-date"), "DATE"),
    CliArgument("--policy", tr_lazy("usage.week-policy"), "FILE"),
    CliArgument("--measure", tr_lazy("usage.week-measure"), "FILE", writes=file_kinds.MEASUREMENTS),
    CliArgument("--weeks", tr_lazy("usage.week-weeks", weeks=DEFAULT_WEEKS), "N"),
    arguments.JSON,
    arguments.SAVES,
    arguments.INK,
)
WEEK_EXAMPLES = ("capgame week --seed KIWI", "capgame week --seed KIWI --policy spare --json")


def run_week(options: argparse.Namespace) -> int:
    present = [name for name in ("seed", "date", "policy", "measure") if getattr(options, name) is not None]
    for option, other in (("seed", "date"), ("seed", "measure"), ("date", "measure"), ("policy", "measure")):
        if option in present and other in present:
            raise BadInput(Problem(f"--{option}", "", tr("cli.with", other=f"--{other}"), tr("cli.leave-one-out")))
    if options.measure is not None:
        return _measure(options)
    if options.weeks is not None:
        raise BadInput(Problem("--weeks", options.weeks, tr("cli.without-measure"), tr("cli.measure-advice")))
    name = next(
        (
            weeks.parse_week_name(getattr(options, option), f"--{option}")
            for option in ("seed", "date")
            if option in present
        ),
        "",
    )
    if options.policy is not None:
        return _play_with_policy(name, options)
    if options.json:
        raise BadInput(Problem("--json", "", tr("cli.for-screen"), tr("cli.policy-advice")))
    if "/" in (options.seed or options.date or ""):
        name = weeks.name_with_edition(name)
    return open_week(options, name)


def open_week(options: argparse.Namespace, name: str, rival: WeekStanding | None = None, notice: str = "") -> int:
    """Open the named week on screen, or the list of weeks if `name` is empty."""
    ink = parse_ink(options.ink)

    def load() -> Callable[[], int]:
        from capgame.tui.app.launch import launch_game
        from capgame.tui.week.screens import opening_screen

        first_screen = partial(opening_screen, name, rival=rival, notice=notice)
        return partial(launch_game, saves=options.saves, ink=ink, first_screen=first_screen)

    return run_on_terminal(load, tr("week.no-terminal"))


def _play_with_policy(name: str, options: argparse.Namespace) -> int:
    """Have a policy play the week, which counts as practice. The policy's own output goes to standard error."""
    # it would reveal nights that are not open yet
    if not name or weeks.count_open_nights(WeekRecord(name)) < weeks.NIGHTS:
        raise BadInput(Problem("--policy", options.policy, tr("week.policy-for"), tr("week.policy-advice")))
    with redirect_stdout(sys.stderr):
        week = weeks.play_week(Week(weeks.week_seed(name)), weeks.load_policy(options.policy))
    record = WeekRecord(name, practice=True).updated_from(week)
    if options.json:
        print_json({**weeks.week_as_json(week, record), "policy": options.policy})
        return 0
    for night in week.results:
        morning = punctuate("{}.", weeks.improvement_name(night.pick)) if night.pick else ""
        paragraphs = (
            join_sentences(morning, weeks.describe_causes(night)),
            weeks.describe_called_debt(night),
            weeks.describe_night_moves(night.moves),
        )
        print(f"{day_name(night.day)} {weeks.night_mark(night)} {weeks.describe_cost(night.cost)}")
        print(*(line for text in paragraphs if text for line in hanging_indent("  ", text, TABLE_WIDTH)), sep="\n")
    print()
    for saving in (
        weeks.measure_improvement(week.seed, tuple(week.results), night) for night in week.results if night.pick
    ):
        print(*hanging_indent("", saving.description, TABLE_WIDTH), sep="\n")
    print(f"\n{weeks.share_text(week, record)}")
    return 0


def _measure(options: argparse.Namespace) -> int:
    """Run the balance measurements. Each is saved as a line of JSON, so an interrupted run can resume."""
    count = arguments.parse_count("--weeks", options.weeks, DEFAULT_WEEKS, MAX_WEEKS)
    tasks = weeks.measurement_tasks(count)
    path = options.measure
    rows = _read_measurements(path)
    with allow_partial_results(), BatchProgressBar("parts", len(tasks)) as bar:
        for task in tasks:
            if task not in rows:
                rows[task] = {"edition": weeks.LATEST_EDITION, **weeks.run_measurement(*task)}
                write_text(path, "--measure", (json.dumps(row) + "\n" for row in rows.values()))
            bar.complete_item(" ".join(task))
    summary = weeks.summarize_measurements([rows[task] for task in tasks if task in rows])
    if options.json:
        print_json({"format": "capgame-weeks-measured-1", **summary})
    else:
        _print_measurements(summary)
    return 0 if all(task in rows for task in tasks) else EXIT_INTERRUPTED


def _read_measurements(path: str) -> dict[tuple[str, str], dict[str, Any]]:
    """Return the saved measurements by (part, seed). Raises BadInput if the file holds anything else."""
    if not Path(path).exists():
        write_text(path, "--measure", [])  # fail now if it is not writable
    with suppress(ValueError, TypeError, KeyError):
        rows = [json.loads(line) for line in read_text(path, "--measure", 100_000_000).splitlines() if line.strip()]
        if all(row["edition"] == weeks.LATEST_EDITION for row in rows):
            return {(row["part"], row["seed"]): row for row in rows}
    raise BadInput(Problem("--measure", path, tr("cli.a-measure-file"), tr("cli.name-another")))


def _print_measurements(summary: dict[str, Any]) -> None:
    counts = {name: summary[name] for name in ("nights", "can_be_won", "choices", "won_both_ways")}
    print(*hanging_indent("", tr("week.measured", **counts, fit=len(summary["fit"])), TABLE_WIDTH), "", sep="\n")
    print_table(
        column_headings("won", "of", "by"),
        [(str(stats["won"]), str(stats["of"]), by) for by, stats in summary["won_by"].items()],
    )
    print()
    head = (
        tr("cli.head-policy"),
        tr("cli.head-won-of", weeks=summary["weeks"]),
        *column_headings("score", "no-mornings"),
    )
    rows = [
        (
            name,
            str(stats["won"]),
            str(stats["score"]),
            tr(
                "week.measured-less",
                score=stats["percent_less_score"],
                served=stats["percent_less_served"],
                count=stats["pairs"],
            ),
        )
        for name, stats in summary["policies"].items()
    ]
    print_table(head, rows)
    print()
    shares = [(name, *(f"{share}%" for share in stats.values())) for name, stats in summary["improvements"].items()]
    print_table(column_headings("improvement", "best-quarter", "by-merit"), shares)


WEEK_COMMAND = CliCommand(WEEK_ARGUMENTS, WEEK_EXAMPLES, run_week, (tr_lazy("usage.week-about"),))
