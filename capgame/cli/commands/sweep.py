"""`capgame sweep`: run levels across seeds, offers and knob values, and tabulate the results."""

from __future__ import annotations

import argparse
from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import partial
from itertools import islice

from capgame.api.faults import add_faults
from capgame.api.headless import play
from capgame.api.levels import find_play, with_user_strategies
from capgame.api.policy import PolicyFile, load_policy
from capgame.cli import arguments
from capgame.cli.arguments import EXIT_INTERRUPTED, CliArgument, CliCommand, level_folders
from capgame.cli.output import column_headings, print_error, print_json, print_table
from capgame.cli.progress import BatchProgressBar
from capgame.cli.run_options import (
    DASK,
    FAULT,
    POLICY,
    allow_partial_results,
    edition_json,
    make_pool,
    parse_knobs,
    split_inline_moves,
    warn_about_capped_knobs,
    warn_about_unused_keys,
)
from capgame.errors import BadInput, Problem, Undecided
from capgame.game import sweep
from capgame.game.config import find_offer
from capgame.game.runs import PlannedRun
from capgame.game.shell_commands import arguments_with_faults, command_for_planned_run
from capgame.game.sweep import SweepPoint, SweepResult, enumerate_points
from capgame.i18n import tr, tr_lazy
from capgame.levels.catalogue import find_level, pinned_name
from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.render.report.spreadsheet import SweepSummary, csv_line, summarize_sweep, sweep_columns, sweep_row
from capgame.runtime import file_kinds, shell
from capgame.runtime.named_files import write_text
from capgame.runtime.user_files import load_arguments
from capgame.values.seed import PRONOUNCEABLE_SEED_COUNT
from capgame.values.units import format_fraction

FORMAT = "capgame-sweep-1"
DEFAULT_SEEDS = 10
MAX_POINTS = 1_000_000

SWEEP_ARGUMENTS = (
    CliArgument("LEVEL", tr_lazy("usage.sweep-levels"), repeatable=True),
    CliArgument("--seeds", tr_lazy("usage.sweep-seeds", seeds=DEFAULT_SEEDS), "N"),
    CliArgument("--strategies", tr_lazy("usage.sweep-strategies"), "S", repeatable=True),
    CliArgument("--knob", tr_lazy("usage.sweep-knob"), "KEY=A..B", repeatable=True),
    arguments.MOVE,
    replace(arguments.PLAY, help=tr_lazy("authoring.sweep-play")),
    FAULT,
    POLICY,
    arguments.LOAD,
    CliArgument("--out", tr_lazy("usage.sweep-out"), "FILE.csv", writes=file_kinds.SWEEP_TABLE),
    arguments.JOBS,
    DASK,
    arguments.JSON,
    arguments.LEVELS,
)
SWEEP_EXAMPLES = (
    "capgame sweep first-cut two-rooms --seeds 20 --out nights.csv",
    "capgame sweep r-plus-w --strategies two-and-two --knob r=1..3 --knob w=1..3",
)


def run_sweep(options: argparse.Namespace) -> int:
    """Play every point of the sweep, print the results and write them to `--out`.

    Return 3 if any run has no result. Ctrl-C reports and writes the runs that are done.
    """
    options.move = list(split_inline_moves(options.move))
    levels = _find_levels(options)
    points = _list_points(levels, options)
    names = parse_knobs(options.knob)
    policy = _read_policy(options.policy)
    player = partial(play, policy=policy)
    results: list[SweepResult] = []
    with make_pool(options, max_jobs=len(points), scripts=[policy.source] if policy else []) as pool:
        lines = _csv_lines(sweep.run_sweep(points, pool, player), len(points), results, list(names))
        write_error = _run_and_write(options.out, lines, results)
    if options.json:
        print_json(_sweep_json(levels, results, list(names)))
    elif results:
        _print_summary(results, list(names))
    _print_failures(results, options)
    if write_error is not None:
        raise write_error
    if len(results) < len(points):
        print_error(
            tr(
                "cli.sweep-interrupted-in" if options.out else "cli.sweep-interrupted",
                done=len(results),
                count=len(points),
                file=options.out,
            )
        )
        return EXIT_INTERRUPTED
    return 0 if all(run.result for run in results) else Undecided.exit_code


def _sweep_json(levels: Sequence[Level], results: Sequence[SweepResult], knobs: Sequence[str]) -> dict[str, object]:
    columns = sweep_columns(knobs)
    runs = [dict(zip(columns, sweep_row(run), strict=True)) for run in results]
    document: dict[str, object] = {"format": FORMAT, "runs": runs}
    editions = [edition for level in levels if (edition := edition_json(level))]
    if editions:
        document["editions"] = editions
    return document


def _print_failures(results: Sequence[SweepResult], options: argparse.Namespace) -> None:
    """Say why each run without a result has none, and how to repeat those that crashed."""
    for run in results:
        if run.result is None:
            print_error(tr("cli.sweep-no-result", point=_describe_point(run.point), why=run.why))
        if run.crashed:
            print_error(tr("crashes.repeat", command=_repeat_command(run.point, options)))


def _read_policy(path: str | None) -> PolicyFile | None:
    if path is None:
        return None
    policy = PolicyFile.read(path)
    load_policy(policy)  # report a bad file now, not once per run
    return policy


def _run_and_write(out: str | None, lines: Iterator[str], results: Sequence[SweepResult]) -> BadInput | None:
    """Perform all the runs by consuming `lines`, writing them to `out`.

    If writing fails after some runs are done, the rest still run so that they can be reported, and the error is
    returned.
    """
    write_error = None
    if out is not None:
        try:
            write_text(out, "--out", lines)
        except BadInput as error:
            if not results:
                raise
            write_error = error
    for _ in lines:
        pass
    return write_error


def _csv_lines(
    runs: Iterator[SweepResult], count: int, results: list[SweepResult], names: Sequence[str]
) -> Iterator[str]:
    """Consume the runs, appending each result to `results` and yielding its CSV line."""
    yield csv_line(sweep_columns(names))
    with allow_partial_results(), BatchProgressBar("runs", count) as bar:
        for run in runs:
            results.append(run)
            bar.complete_item(_describe_point(run.point))
            yield csv_line(sweep_row(run))


def _describe_point(point: SweepPoint) -> str:
    chosen = (f"{name}={value}" for name, value in point.chosen.items())
    return ", ".join((pinned_name(point.level), point.offer, *chosen, tr("cli.night", seed=point.seed)))


def _repeat_command(point: SweepPoint, options: argparse.Namespace) -> str:
    """Return the `run` command for a point, or a `sweep` that ends with it if `run` may not set its knobs."""
    level = point.level
    shared = [
        *point.level_arguments,
        *(word for folder in options.levels for word in ("--levels", folder)),
        *(("--policy", options.policy) if options.policy else ()),
    ]
    if point.chosen.keys() <= set(load_text(level.source, level.path).plan_knobs):
        return command_for_planned_run(PlannedRun(level, point.choices), shared)
    seeds = sweep.sweep_seeds(level, _seed_count(options)).index(point.seed) + 1
    knobs = (word for name, value in point.chosen.items() for word in ("--knob", f"{name}={value}"))
    moves = (word for move in point.moves for word in ("--move", move))
    return shell.join(["capgame", "sweep", *shared, "--strategies", point.offer, "--seeds", str(seeds), *knobs, *moves])


def _seed_count(options: argparse.Namespace) -> int:
    return arguments.parse_count("--seeds", options.seeds, DEFAULT_SEEDS, PRONOUNCEABLE_SEED_COUNT)


def _print_summary(results: Sequence[SweepResult], names: Sequence[str]) -> None:
    print_table(
        (*column_headings("level", "strategy"), *names, *column_headings("won", "uptime", "truth", "score")),
        map(_summary_row, summarize_sweep(results)),
    )
    print(tr("cli.sweep-legend"))


def _summary_row(summary: SweepSummary) -> tuple[str, ...]:
    won = tr("cli.won-of", won=summary.won, runs=summary.runs)
    return (
        *summary.setting,
        won,
        format_fraction(summary.uptime),
        format_fraction(summary.truth),
        ", ".join(map(str, summary.scores)),
    )


def _find_levels(options: argparse.Namespace) -> list[Level]:
    if not options.level:
        raise BadInput(Problem("LEVEL", "", tr("cli.given"), tr("cli.level-advice"), missing=True))
    folders = level_folders(options)
    return [warn_about_unused_keys(find_level(name, folders)) for name in dict.fromkeys(options.level)]


def _list_points(levels: Sequence[Level], options: argparse.Namespace) -> list[SweepPoint]:
    """Return the runs of all levels, and warn about capped knobs. Raises BadInput if there are too many."""
    seeds = _seed_count(options)
    points: list[SweepPoint] = []
    for level in levels:
        level_points = _level_points(options, seeds, level)
        points += level_points
        if len(points) > MAX_POINTS:
            expected = tr("cli.sweep-most", points_most=MAX_POINTS)
            raise BadInput(Problem("sweep", "", expected, tr("cli.sweep-advice")))
        if level_points:
            warn_about_capped_knobs(level_points[0].level, (point.choices for point in level_points))
    return points


def _level_points(options: argparse.Namespace, seeds: int, edition: Level) -> list[SweepPoint]:
    """Return the runs of one level, at most one more than a sweep may have."""
    offered = with_user_strategies(edition, options.user_strategies)
    level = add_faults(offered, options.fault)
    knobs = parse_knobs(options.knob)
    if options.play:
        chosen = find_play(offered, options.play, {"--strategies": options.strategies, "--move": options.move})
        points = sweep.enumerate_play_points(level, chosen, knobs, seeds)
    else:
        points = enumerate_points(level, _offer_names(options.strategies, level), knobs, seeds, options.move)
    named = (*arguments_with_faults(edition, options.fault), *load_arguments())
    return [replace(point, level_arguments=named) for point in islice(points, MAX_POINTS + 1)]


def _offer_names(values: Sequence[str], level: Level) -> list[str]:
    """Return the requested offers' names, or all of them. A multi-product offer's own name contains commas."""
    known = [offer.name for offer in level.offers]
    texts = [text for value in values for text in ([value] if value in known else value.split(","))]
    return list(dict.fromkeys(find_offer(level, text).name for text in texts)) or known


SWEEP_COMMAND = CliCommand(SWEEP_ARGUMENTS, SWEEP_EXAMPLES, run_sweep)
