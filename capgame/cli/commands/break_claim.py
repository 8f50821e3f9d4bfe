"""`capgame break`: find the cheapest faults that violate a cluster's claim, or the price up to which it holds."""

from __future__ import annotations

import argparse
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

from capgame.cli import arguments
from capgame.cli.arguments import EXIT_INTERRUPTED, CliArgument, CliCommand
from capgame.cli.output import print_json
from capgame.cli.progress import DelayedProgressBar, ProgressStatus
from capgame.cli.run_options import (
    DASK,
    allow_partial_results,
    load_level,
    make_pool,
    parse_knobs,
)
from capgame.errors import BadInput, Problem, Undecided, suggest_name
from capgame.game.config import build_topology
from capgame.game.puzzles.attempt import EXTRA_NIGHT_SEEDS
from capgame.game.puzzles.puzzle import ANY_CLAIM, Puzzle, build_puzzle, script_to_level_text
from capgame.game.puzzles.runner import run_attack
from capgame.game.puzzles.search import AttackSearch, AttackSearchResult
from capgame.i18n import punctuate, tr, tr_lazy, tr_prose
from capgame.levels.level import Level
from capgame.levels.schema.vocabulary import CONTRACT_NAMES
from capgame.levels.sections.puzzle import BREAKABLE_NAMES, PRICE_MAX, PuzzleSpec, script_price
from capgame.levels.template import level_id_for_path
from capgame.levels.yaml.writer import format_flow
from capgame.runtime import file_kinds, shell
from capgame.runtime.named_files import write_text
from capgame.runtime.output_guard import check_output
from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.serialization import fault_to_mapping
from capgame.values.seed import canonical_seed

DEFAULT_MAX_PRICE = 2  # for a level that is not a puzzle
DEFAULT_RUNS = 2_000
MAX_RUNS = 1_000_000_000

BREAK_ARGUMENTS = (
    arguments.LEVEL,
    CliArgument("--claim", tr_lazy("usage.break-claim", any=ANY_CLAIM), "C", repeatable=True),
    CliArgument("--strategy", tr_lazy("usage.break-strategy"), "S"),
    CliArgument("--knob", tr_lazy("usage.break-knob"), "KEY=VALUE", repeatable=True),
    arguments.SEED,
    CliArgument("--most", tr_lazy("usage.break-most", usual_most=DEFAULT_MAX_PRICE), "PRICE"),
    CliArgument("--runs", tr_lazy("usage.break-runs", runs=DEFAULT_RUNS), "N"),
    CliArgument("--from", tr_lazy("usage.break-from"), "PLACE"),
    arguments.LOAD,
    CliArgument("--jobs", tr_lazy("usage.jobs"), "N"),
    DASK,
    CliArgument("--out", tr_lazy("usage.break-out"), "FILE.yaml", writes=file_kinds.ATTACK),
    arguments.JSON,
    arguments.LEVELS,
)
BREAK_EXAMPLES = (
    "capgame break first-cut --strategy quorum --claim stale-read",
    "capgame break my-level.yaml --load mine.py --strategy mine --most 3",
)


def run_break(options: argparse.Namespace) -> int:
    """Return 0 if the claim held, 1 if it was broken, 3 if the search was inconclusive."""
    loads = options.user_strategies
    level = load_level(options)
    puzzle = _build_puzzle(options, level, loads)
    search = _build_search(options, puzzle, level.puzzle_spec)
    file = _output_file(options, level)
    status = ProgressStatus()
    finished = False
    search.on_progress = lambda result: status.update(_progress_text(result), result.tried / (search.runs_max or 1))
    with make_pool(options) as search.pool, DelayedProgressBar(status.text, status.fraction), allow_partial_results():
        search.run()
        finished = True
    result = search.result
    broken = None if result.violation is None else _save_attack(puzzle, result, file, options.load)
    if options.json:
        print_json({**_search_json(puzzle, search), "interrupted": not finished, "broken": broken})
    else:
        print("\n".join((_claim_line(puzzle, options.claim, level.puzzle_spec), *_result_lines(search, broken))))
    if not finished:
        return EXIT_INTERRUPTED
    if broken is not None:
        return 1
    return Undecided.exit_code if result.safe_up_to < search.price_max else 0


def _build_puzzle(options: argparse.Namespace, level: Level, loaded: Sequence[str]) -> Puzzle:
    for name in options.claim:
        if name not in (ANY_CLAIM, *BREAKABLE_NAMES):
            known = suggest_name(name, (ANY_CLAIM, *BREAKABLE_NAMES))
            raise BadInput(Problem("--claim", name, tr("cli.a-claim", any=ANY_CLAIM), known))
    seed = options.seed or level.seed
    canonical_seed(seed, "--seed")
    puzzle = build_puzzle(
        level,
        strategy=options.strategy or next(iter(loaded), ""),
        knobs=parse_knobs(options.knob),
        claims=options.claim,
    )
    return replace(puzzle, level=replace(puzzle.level, seed=seed))


def _build_search(options: argparse.Namespace, puzzle: Puzzle, spec: PuzzleSpec | None) -> AttackSearch:
    """Configure the search. Without `--most`, its heuristic guesses may have any price."""
    par = (spec.par or spec.holds) if spec is not None else 0
    max_price = arguments.parse_count("--most", options.most, par or DEFAULT_MAX_PRICE, PRICE_MAX)
    runs = arguments.parse_count("--runs", options.runs, DEFAULT_RUNS, MAX_RUNS)
    start_position = arguments.parse_count("--from", getattr(options, "from"), 0, MAX_RUNS)
    return AttackSearch(
        puzzle,
        max_price,
        runs_max=runs,
        start_position=start_position,
        guess_price_max=None if options.most else PRICE_MAX,
    )


def _output_file(options: argparse.Namespace, level: Level) -> str:
    """Return the path for the attack's level file, validating it now because the search can be long."""
    file = options.out or f"{level.id}-broken.yaml"
    level_id_for_path(Path(file))
    check_output(file, "--out", file_kinds.ATTACK, [level.path])
    return file


def _progress_text(result: AttackSearchResult) -> str:
    broken = tr("cli.break-cheaper", price=result.price) if result.violation else tr("cli.break-holding")
    return tr("cli.break-progress", tried=result.tried, broken=broken)


def _save_attack(puzzle: Puzzle, result: AttackSearchResult, file: str, loads: Sequence[str]) -> dict[str, Any]:
    """Write the successful attack as a level file, and return its description for `--json`."""
    assert result.violation is not None, "only a successful attack can be saved"
    mark = f"{file_kinds.ATTACK_MARK}\n"
    text = script_to_level_text(puzzle, result.script, Path(file).stem)
    write_text(file, "--out", [mark, text.removeprefix(mark)])
    load_flags = [word for path in loads for word in ("--load", path)]
    seeds = [puzzle.level.seed, *EXTRA_NIGHT_SEEDS]
    violation = result.violation
    topology = build_topology(puzzle.level)
    return {
        "price": result.price,
        "script": [
            {"price": script_price([fault], puzzle.menu, topology), **fault_to_mapping(fault)}
            for fault in result.script
        ],
        "kind": violation.kind,
        "sentence": violation.sentence,
        "at_us": violation.at,
        "operation": violation.operation,
        "nights": {seed: run_attack(puzzle, result.script, seed).violation is not None for seed in seeds},
        "file": file,
        "command": shell.join(["capgame", "run", file, *load_flags]),
    }


def _search_json(puzzle: Puzzle, search: AttackSearch) -> dict[str, Any]:
    """Return the part of `--json` that describes the search itself."""
    offer, result = puzzle.level.offers[0], search.result
    return {
        "format": "capgame-break-1",
        "level": puzzle.level.id,
        "seed": puzzle.level.seed,
        "offer": offer.name,
        "strategy": offer.strategy,
        "knobs": dict(offer.presets),
        "claim": puzzle.claim.model,
        "breaks": sorted(puzzle.claim.live | puzzle.claim.end),
        "words": {name: {"price": word.price, "is": _untimed_fault_json(word.fault)} for name, word in puzzle.menu},
        "most": search.price_max,
        "held": result.safe_up_to,
        "tried": result.tried,
        "place": result.position,
    }


def _untimed_fault_json(fault: Fault) -> dict[str, Any]:
    """Return a menu fault in level-file syntax, without its time."""
    return {key: value for key, value in fault_to_mapping(fault).items() if key != "at"}


def _claim_line(puzzle: Puzzle, claims: Sequence[str], spec: PuzzleSpec | None) -> str:
    if claims:
        claim_text = ", ".join(
            name if name in CONTRACT_NAMES else tr("cli.break-no-wrong", name=name) for name in claims
        )
    else:
        claim_text = tr_prose(spec.claim) if spec is not None else tr("cli.break-claims", model=puzzle.claim.model)
    return punctuate("{}, {}: {}", tr_prose(puzzle.level.title), puzzle.level.offers[0].name, claim_text)


def _result_lines(search: AttackSearch, broken: Mapping[str, Any] | None) -> Iterator[str]:
    result = search.result
    tried = tr("cli.break-tried", count=result.tried)
    held = tr("cli.break-held", held=result.safe_up_to) if result.safe_up_to >= 0 else tr("cli.break-few")
    if broken is not None:
        cheaper = tr("cli.break-cheapest") if result.safe_up_to >= result.price - 1 else held
        yield tr("cli.break-broken", price=result.price, tried=tried, cheaper=cheaper)
        yield from (f"  {format_flow(fault_to_mapping(fault))}" for fault in result.script)
        yield punctuate("{}: {}", broken["kind"], broken["sentence"])
        yield tr("cli.break-nights", count=len(broken["nights"]), broken=sum(broken["nights"].values()))
        yield f"  {broken['command']}"
    elif result.safe_up_to >= search.price_max and search.start_position:
        yield tr("puzzles.holds-from", place=search.start_position, count=result.tried, price=result.safe_up_to)
    elif result.safe_up_to >= search.price_max:
        yield tr("cli.break-holds", tried=tried, held=held)
    elif result.position:
        yield tr("cli.break-undecided-from", tried=tried, held=held, place=result.position)
    else:
        yield tr("cli.break-undecided", tried=tried, held=held)


BREAK_COMMAND = CliCommand(
    BREAK_ARGUMENTS,
    BREAK_EXAMPLES,
    run_break,
    (tr_lazy("usage.break-about"),),
)
