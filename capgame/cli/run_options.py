"""The arguments that describe a run (level, offer, knobs, seed, moves) and where runs execute (`--jobs`, `--dask`).

`--play NAME` takes the offer, knobs, moves and expectations from one of the level's plays, so it excludes the options
that set the first three.
"""

from __future__ import annotations

import argparse
import sys
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from capgame.api.faults import add_faults
from capgame.api.levels import find_play, play_on_night, with_user_strategies
from capgame.cli import arguments
from capgame.cli.arguments import CliArgument, level_folders
from capgame.cli.output import print_error
from capgame.errors import BadInput, Problem
from capgame.game.config import capped_knobs
from capgame.game.expectations import ExpectationChecker
from capgame.game.headless import RunChoices, build_move_script
from capgame.game.real import SIMULATOR, choose_offer
from capgame.game.runs import PlannedRun
from capgame.game.shell_commands import arguments_with_faults
from capgame.i18n import tr, tr_lazy
from capgame.levels.catalogue import STDIN, earlier_edition_of, find_level
from capgame.levels.level import Level
from capgame.levels.nights import draw_night
from capgame.levels.paging import page_times
from capgame.levels.scenarios import force_cause, scenario_names
from capgame.levels.sections.plays import Play
from capgame.levels.timed_moves import check_move_time, parse_written_move
from capgame.levels.validation.claims import check_claims
from capgame.levels.validation.unused_keys import names_leader
from capgame.runtime.named_files import read_text
from capgame.sim.moves.parser import split_script, split_time
from capgame.values.page_instants import starts_with_page_instant
from capgame.values.seed import seed_from_name

if TYPE_CHECKING:
    from capgame.runtime.pools.base import Pool

EVERY_CAUSE = "all"  # only a sweep takes it


@dataclass(frozen=True, slots=True)
class RunRequest:
    """Everything that determines a run, and the expectations to check on it."""

    run: PlannedRun
    expect: tuple[str, ...] = ()
    policy: str | None = None  # a file
    level_arguments: tuple[str, ...] = ()  # see `HeadlessRun`
    edition: dict[str, object] | None = None  # see `edition_json`

    def claims(self) -> ExpectationChecker:
        return ExpectationChecker(self.expect, page_times(self.run.level))


def real_backend(options: argparse.Namespace) -> str:
    """Return the name given with `--backend`; empty for the simulator."""
    return "" if options.backend in (None, SIMULATOR) else str(options.backend)


def load_level(options: argparse.Namespace) -> Level:
    if options.level == STDIN and sys.stdin is None:
        raise BadInput(Problem("level", STDIN, tr("cli.stdin-closed"), tr("cli.pipe-advice")))
    return warn_about_unused_keys(find_level(options.level, level_folders(options)))


def warn_about_unused_keys(level: Level) -> Level:
    """Warn about the keys that have no effect in a user's level, and return the level."""
    for warning in () if level.shipped else level.warnings:
        print_error(tr("unused.warning", problem=warning))
    return level


def resolve_run_request(options: argparse.Namespace) -> RunRequest:
    """Return the run that the options describe, and warn about those that will have no effect. Raises BadInput."""
    request = _build_request(load_level(options), options)
    _warn_about_missing_leader(request, options.fault)
    warn_about_capped_knobs(request.run.loaded_level, [request.run.choices])
    return request


def edition_json(level: Level) -> dict[str, object] | None:
    """Return the `edition` of `--json` for a level that is pinned to an earlier one, and otherwise None."""
    edition = earlier_edition_of(level)
    if edition is None:
        return None
    # `fallback` and `notice` never vary, but a JSON key is never taken away.
    return {"name": edition.name, "number": edition.number, "hash": edition.hash, "fallback": False, "notice": None}


def warn_about_capped_knobs(level: Level, runs: Iterable[RunChoices]) -> None:
    settings = dict.fromkeys((choices.offer, choices.knobs) for choices in runs)
    problems = (problem for offer, knobs in settings for problem in capped_knobs(level, offer, dict(knobs)))
    for problem in dict.fromkeys(problems):
        print_error(tr("unused.warning", problem=problem))


def _warn_about_missing_leader(request: RunRequest, faults: Sequence[str]) -> None:
    for fault in filter(names_leader, faults):
        if all(part.strategy.leaderless for part in request.run.config().parts):
            reason = tr("authoring.no-leader", node=request.run.level.cluster.nodes[0])
            print_error(tr("unused.warning", problem=Problem("--fault", fault, reason, missing=True)))


def _build_request(edition: Level, options: argparse.Namespace) -> RunRequest:
    """Raises BadInput for anything that the level would refuse during the run."""
    loads = (word for path in options.load or () for word in ("--load", path))
    level_arguments = (*arguments_with_faults(edition, options.fault), *loads)
    level = with_user_strategies(edition, options.user_strategies)
    if options.play is not None:
        play = _play_to_run(options, level)
        choices, play_claims = RunChoices.of_play(play), play.expect
        level = with_cause_option(add_faults(level, options.fault), options)
    else:
        level = with_cause_option(add_faults(level, options.fault), options)
        seed = parse_seed(options)
        knobs = tuple(parse_knobs(options.knob).items())
        moves = _read_moves(options, draw_night(level, seed), seed)
        offer = options.strategy or choose_offer(level, options.backend or SIMULATOR, seed)
        choices, play_claims = RunChoices(offer, seed, knobs, moves), ()
    config = choices.config(level)
    build_move_script(config, choices.moves)
    check_claims(config.level, options.expect, page_times(config.level), "--expect")
    expect = (*play_claims, *options.expect)
    return RunRequest(PlannedRun(level, choices), expect, options.policy, level_arguments, edition_json(edition))


def with_cause_option(level: Level, options: argparse.Namespace) -> Level:
    """Return the level with the cause that `--cause` names, if any. Raises BadInput."""
    if options.cause is None:
        return level
    if options.cause == EVERY_CAUSE and EVERY_CAUSE not in scenario_names(level):
        advice = tr("drill.all-in-drill" if level.drill else "drill.all-in-sweep")
        raise BadInput(Problem("--cause", options.cause, tr("drill.a-cause-of", level=level.id), advice))
    return force_cause(level, options.cause, "--cause")


FAULT = CliArgument("--fault", tr_lazy("api.help-fault"), "FAULT", repeatable=True)
POLICY = CliArgument("--policy", tr_lazy("api.help-policy"), "FILE.py")


def parse_knobs(pairs: Sequence[str]) -> dict[str, str]:
    """Parse `--knob KEY=VALUE` pairs. The strategy validates the names and values later."""
    knobs: dict[str, str] = {}
    for pair in pairs:
        name, equals, value = pair.partition("=")
        if not equals or not name:
            raise BadInput(Problem("--knob", pair, "KEY=VALUE", tr("cli.knob-advice")))
        if name in knobs:
            raise BadInput(Problem("--knob", pair, tr("cli.given-once"), tr("cli.knob-twice", name=name)))
        knobs[name] = value
    return knobs


def _play_to_run(options: argparse.Namespace, level: Level) -> Play:
    conflicting = {f"--{name}": getattr(options, name) for name in ("strategy", "knob", "move", "moves")}
    play, seed = find_play(level, options.play, conflicting), parse_seed(options)
    # its expectations hold only for its own seed, cause, faults and moves
    if seed or options.cause is not None:
        return replace(play_on_night(with_cause_option(level, options), play, seed), expect=())
    return replace(play, expect=()) if options.fault or options.policy is not None else play


def parse_seed(options: argparse.Namespace) -> str:
    """Return the seed from `--seed` or `--seed-per`, or "" if neither is given."""
    if options.seed and options.seed_per:
        expected = tr("cli.with", other="--seed")
        raise BadInput(Problem("--seed-per", options.seed_per, expected, tr("cli.leave-one-out")))
    return seed_from_name(options.seed_per, "--seed-per") if options.seed_per else options.seed or ""


def _read_moves(options: argparse.Namespace, night: Level, seed: str) -> tuple[str, ...]:
    """Return the moves of `--moves` and then of `--move`, as written. Raises BadInput with every invalid line."""

    def check(line: str, thing: str) -> None:
        parse_written_move(night, line, thing)
        check_move_time(night, seed, line, thing)

    scripted = list(split_script(read_text(options.moves, "--moves"))) if options.moves else []
    problems: list[Problem] = []
    for number, line in scripted:
        try:
            check(line, "move")
        except BadInput as error:
            problems += [replace(problem, where=f"{options.moves}:{number}") for problem in error.problems]
    if problems:
        raise BadInput(*problems)
    inline = list(split_inline_moves(options.move))
    for line in inline:
        check(line, "--move")
    return *(line for _, line in scripted), *inline


def split_inline_moves(values: Sequence[str]) -> Iterator[str]:
    """Yield the moves in the values of `--move`. A value that is no list of timed moves is yielded as it is."""
    for value in values:
        moves = [move for _, move in split_script(value)]
        are_timed = all(split_time(move)[0] or starts_with_page_instant(move) for move in moves)
        yield from moves if moves and are_timed else [value]


DASK = CliArgument("--dask", tr_lazy("usage.dask"), "ADDRESS")


def make_pool(
    options: argparse.Namespace,
    *,
    default_jobs: int | None = None,
    max_jobs: int | None = None,
    isolated: bool = False,
    scripts: Sequence[bytes] = (),
) -> Pool:
    """Return the pool that `--jobs` or `--dask` asks for.

    `default_jobs` applies without `--jobs` (None means one per core), and `max_jobs` is how many can be kept busy. A
    single job runs in this process unless `isolated` is set. `scripts` is user code that the tasks carry.
    """
    from capgame.analyses.reruns.forking import can_fork
    from capgame.runtime.pools.base import InlinePool
    from capgame.runtime.pools.processes import ProcessPool

    if options.dask is not None:
        if options.jobs is not None:
            raise BadInput(Problem("--jobs", options.jobs, tr("cli.with", other="--dask"), tr("cli.dask-advice")))
        from capgame.runtime.pools.dask import DaskPool

        return DaskPool(options.dask, scripts)
    jobs = default_jobs if default_jobs is not None and options.jobs is None else arguments.parse_jobs(options.jobs)
    if max_jobs is not None:
        jobs = min(jobs, max_jobs)
    if jobs <= 1 and not isolated:
        return InlinePool()
    return ProcessPool(jobs, copies=can_fork())


@contextmanager
def allow_partial_results() -> Iterator[None]:
    """End the block on Ctrl-C or a lost Dask cluster, so that the command can report the runs that finished."""
    from capgame.runtime.pools.base import PoolUnavailable

    try:
        yield
    except KeyboardInterrupt:
        pass
    except PoolUnavailable as error:
        print_error(str(error))


def check_history_option(options: argparse.Namespace, level: Level) -> None:
    """Raise BadInput before the run if `--history` can't be written for each of the level's products."""
    if options.history is not None:
        from capgame.api.history_export import history_paths  # most runs write no history

        history_paths([product.name for product in level.products] or [""], options.history, "--history")
