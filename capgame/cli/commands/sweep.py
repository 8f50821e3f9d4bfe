"""`capgame sweep`: run levels across seeds, causes, offers and knob values, and tabulate the results."""

from __future__ import annotations

import argparse
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from functools import partial

from capgame.api.faults import add_faults
from capgame.api.headless import play
from capgame.api.levels import find_play, with_user_strategies
from capgame.api.policy import PolicyFile, load_policy
from capgame.cli import arguments
from capgame.cli.arguments import EXIT_INTERRUPTED, CliArgument, CliCommand, level_folders
from capgame.cli.output import print_error, print_if_interactive, print_json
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
from capgame.cli.sweep_advice import describe_knobs, print_advice, repeat_command, suggest_roles
from capgame.cli.sweep_table import print_sweep_table
from capgame.errors import BadInput, Problem, Undecided
from capgame.game.config import find_offer
from capgame.game.shell_commands import arguments_with_faults
from capgame.game.sweep.knob_values import ALL
from capgame.game.sweep.plan import DEFAULT_SEEDS, SweepPlan, SweepPoint, SweepRequest, check_size, plan_sweep
from capgame.game.sweep.ranking import DesignRuns, rank_designs
from capgame.game.sweep.running import SweepResult, run_points
from capgame.i18n import tr, tr_lazy
from capgame.levels.catalogue import find_level, pinned_name
from capgame.levels.level import Level
from capgame.levels.placement import PLACE
from capgame.levels.scenarios import scenario_names
from capgame.render.report.spreadsheet import csv_line, sweep_columns, sweep_rows
from capgame.runtime import file_kinds
from capgame.runtime.named_files import write_text
from capgame.runtime.pools.base import Pool
from capgame.runtime.user_files import load_arguments
from capgame.values.seed import PRONOUNCEABLE_SEED_COUNT

FORMAT = "capgame-sweep-1"

SWEEP_ARGUMENTS = (
    CliArgument("LEVEL", tr_lazy("usage.sweep-levels"), repeatable=True),
    CliArgument("--seeds", tr_lazy("usage.sweep-seeds", seeds=DEFAULT_SEEDS), "N"),
    CliArgument("--strategies", tr_lazy("usage.sweep-strategies"), "S", repeatable=True),
    CliArgument("--knob", tr_lazy("usage.sweep-knob"), "KEY=A..B", repeatable=True),
    CliArgument("--cause", tr_lazy("usage.sweep-cause"), "NAME", repeatable=True),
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
    "capgame sweep mine.yaml --knob place=all --knob leader=all --cause all",
)


@dataclass(slots=True)
class _LevelSweep:
    """The runs of one level, and the results that have come in."""

    edition: Level  # without the faults and strategies that the options add
    plan: SweepPlan
    runs: list[SweepResult] = field(default_factory=list)

    @property
    def designs(self) -> list[DesignRuns]:
        return rank_designs(self.plan, self.runs)


def run_sweep(options: argparse.Namespace) -> int:
    """Play every point of the sweep, print the results and write them to `--out`.

    Return 3 if any run has no result. Ctrl-C reports and writes the runs that are done.
    """
    sweeps = _plan_sweeps(options)
    count = sum(len(sweep.plan.points) for sweep in sweeps)
    policy = _read_policy(options.policy)
    with make_pool(options, max_jobs=count, scripts=[policy.source] if policy else []) as pool:
        write_error = _run_and_write(options.out, _csv_lines(sweeps, pool, policy, options), sweeps)
    if options.json:
        print_json(_sweep_json(sweeps))
    else:
        _print_tables(sweeps, options, csv_file=None if write_error else options.out)
    _print_failures(sweeps, options)
    if write_error is not None:
        raise write_error
    runs = [run for sweep in sweeps for run in sweep.runs]
    if len(runs) < count:
        message = "cli.sweep-interrupted-in" if options.out else "cli.sweep-interrupted"
        print_error(tr(message, done=len(runs), count=count, file=options.out))
        return EXIT_INTERRUPTED
    return 0 if all(run.result for run in runs) else Undecided.exit_code


def _plan_sweeps(options: argparse.Namespace) -> list[_LevelSweep]:
    """Return the runs of each level, and warn about capped knobs. Raises BadInput."""
    if not options.level:
        raise BadInput(Problem("LEVEL", "", tr("cli.given"), tr("cli.level-advice"), missing=True))
    folders = level_folders(options)
    editions = [warn_about_unused_keys(find_level(name, folders)) for name in dict.fromkeys(options.level)]
    sweeps = []
    for edition in editions:
        offered = with_user_strategies(edition, options.user_strategies)
        plan = plan_sweep(add_faults(offered, options.fault), _read_request(options, offered))
        sweeps.append(_LevelSweep(edition, plan))
        check_size(sum(len(sweep.plan.points) for sweep in sweeps))
        warn_about_capped_knobs(plan.level, (point.choices for point in plan.points))
        if plan.request.knobs.get(PLACE) == ALL and (advice := suggest_roles(plan)):
            print_if_interactive(advice)  # the report repeats it, but that may be minutes away
    return sweeps


def _read_request(options: argparse.Namespace, level: Level) -> SweepRequest:
    request = SweepRequest(
        knobs=parse_knobs(options.knob),
        causes=tuple(_split_names(options.cause, scenario_names(level))),
        seeds=arguments.parse_count("--seeds", options.seeds, None, PRONOUNCEABLE_SEED_COUNT),
    )
    if options.play:
        conflicting = {"--strategies": options.strategies, "--move": options.move}
        return replace(request, play=find_play(level, options.play, conflicting))
    names = _split_names(options.strategies, [offer.name for offer in level.offers])
    offers = dict.fromkeys(find_offer(level, name).name for name in names)
    return replace(request, offers=tuple(offers), moves=tuple(split_inline_moves(options.move)))


def _split_names(values: Sequence[str], known: Sequence[str]) -> Iterator[str]:
    """Yield the names in lists such as `a,b`. A known name stays whole: a multi-product offer's contains commas."""
    for value in values:
        yield from [value] if value in known else value.split(",")


def _read_policy(path: str | None) -> PolicyFile | None:
    if path is None:
        return None
    policy = PolicyFile.read(path)
    load_policy(policy)  # report a bad file now, not once per run
    return policy


def _run_and_write(out: str | None, lines: Iterator[str], sweeps: Sequence[_LevelSweep]) -> BadInput | None:
    """Perform all the runs by consuming `lines`, writing them to `out`.

    A file that can't be opened raises BadInput before the first run. A later error is returned, so that the results can
    be reported first.
    """
    if out is None:
        for _ in lines:
            pass
        return None
    try:
        write_text(out, "--out", lines)
    except BadInput as error:
        if not sweeps[0].runs:
            raise
        return error
    return None


def _csv_lines(
    sweeps: Sequence[_LevelSweep], pool: Pool, policy: PolicyFile | None, options: argparse.Namespace
) -> Iterator[str]:
    """Yield the header, perform the runs, and yield their lines in the order of the table."""
    yield csv_line(_columns(sweeps))
    # Messages are traced only for the digest, which the table on the screen lacks.
    player = partial(play, policy=policy, traced=bool(options.out or options.json))
    owners = [sweep for sweep in sweeps for _ in sweep.plan.points]
    points = [point for sweep in sweeps for point in sweep.plan.points]
    with allow_partial_results(), BatchProgressBar("runs", len(points)) as bar:
        for sweep, run in zip(owners, run_points(points, pool, player), strict=True):
            sweep.runs.append(run)
            bar.complete_item(_describe_point(run.point))
    yield from map(csv_line, _rows(sweeps))


def _columns(sweeps: Sequence[_LevelSweep]) -> tuple[str, ...]:
    return sweep_columns(sweeps[0].plan.request.knobs)


def _rows(sweeps: Sequence[_LevelSweep]) -> Iterator[tuple[str | float, ...]]:
    for sweep in sweeps:
        for design in sweep.designs:
            yield from sweep_rows(design)


def _sweep_json(sweeps: Sequence[_LevelSweep]) -> dict[str, object]:
    columns = _columns(sweeps)
    document: dict[str, object] = {
        "format": FORMAT,
        "runs": [dict(zip(columns, row, strict=True)) for row in _rows(sweeps)],
        "skipped": sum(sweep.plan.skipped for sweep in sweeps),
    }
    editions = [edition for sweep in sweeps if (edition := edition_json(sweep.edition))]
    if editions:
        document["editions"] = editions
    return document


def _print_tables(sweeps: Sequence[_LevelSweep], options: argparse.Namespace, csv_file: str | None) -> None:
    for index, sweep in enumerate(sweeps):
        designs = [design for design in sweep.designs if design.results]
        if not designs:
            continue
        if index:
            print()
        print_sweep_table(sweep.plan, designs, csv_file)
        has_additions = bool(options.fault or options.policy or sweep.plan.level.id != sweep.edition.id)
        print_advice(sweep.plan, designs, _shared_arguments(sweep, options), can_be_play=not has_additions)


def _print_failures(sweeps: Sequence[_LevelSweep], options: argparse.Namespace) -> None:
    """Say why each run without a result has none, and how to repeat those that crashed."""
    for sweep in sweeps:
        for run in sweep.runs:
            if run.result is None:
                print_error(tr("cli.sweep-no-result", point=_describe_point(run.point), why=run.why))
            if run.crashed:
                command = repeat_command(sweep.plan, run.point, _shared_arguments(sweep, options))
                print_error(tr("crashes.repeat", command=command))


def _shared_arguments(sweep: _LevelSweep, options: argparse.Namespace) -> list[str]:
    """Return the arguments with which another command has the same level, faults, strategies and policy."""
    words = [*arguments_with_faults(sweep.edition, options.fault), *load_arguments()]
    for folder in options.levels:
        words += ["--levels", folder]
    if options.policy:
        words += ["--policy", options.policy]
    return words


def _describe_point(point: SweepPoint) -> str:
    parts = (
        pinned_name(point.level),
        point.offer,
        *describe_knobs(point),
        point.cause,
        tr("cli.night", seed=point.seed),
    )
    return ", ".join(filter(None, parts))


SWEEP_COMMAND = CliCommand(SWEEP_ARGUMENTS, SWEEP_EXAMPLES, run_sweep)
