"""`capgame break`: the cheapest faults that make a cluster's claim false, or up to which price there are none."""

from __future__ import annotations

import argparse
import os
import shlex
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

from capgame.chair.attempt import NIGHTS
from capgame.chair.par import Finding, Search
from capgame.chair.puzzle import ANY, Puzzle, as_level, attack, puzzle_of
from capgame.cli import arguments
from capgame.cli.app import INTERRUPTED
from capgame.cli.arguments import Argument, Command
from capgame.cli.jobs import DASK, as_far_as_it_comes, pool_of
from capgame.cli.output import print_json, write_text
from capgame.cli.progress_bar import Told, Waiting
from capgame.cli.run_options import LOAD, knobs, level_of, loaded
from capgame.errors import BadInput, Problem, Undecided, nearest
from capgame.game.setting import topology
from capgame.levels.catalogue import id_for
from capgame.levels.chair_key import BREAKS, PRICE_MAX, Chair, price_of
from capgame.levels.level import Level
from capgame.levels.rewrite import Line, flow
from capgame.levels.workload_key import CONTRACTS
from capgame.nemesis.sentences import spell
from capgame.nemesis.words import Fault
from capgame.values.seed import canonical
from capgame.values.units import show_count, whole_number
from capgame.words import say

USUAL_MOST = 2  # of a level that is no puzzle
RUNS = 2_000
RUNS_MAX = 1_000_000_000

ARGUMENTS = (
    arguments.LEVEL,
    Argument("--claim", f"a contract, a kind of wrong answer, or {ANY}; repeatable", "C", many=True),
    Argument("--strategy", "an offer of the level, or any strategy", "S"),
    Argument("--knob", "any knob of it; repeatable", "KEY=VALUE", many=True),
    arguments.SEED,
    Argument("--most", f"try every script up to that price (par, else {USUAL_MOST})", "PRICE"),
    Argument("--runs", f"scripts to try at most ({RUNS:,})", "N"),
    Argument("--from", "go on where an earlier search has ended", "PLACE"),
    LOAD,
    Argument("--jobs", "processes that play (one a core)", "N"),
    DASK,
    Argument("--out", "the level that shows it (LEVEL-broken.yaml, here)", "FILE.yaml"),
    arguments.JSON,
    arguments.LEVELS,
)
EXAMPLES = (
    "capgame break first-cut --strategy quorum --claim stale-read",
    "capgame break my-level.yaml --load mine.py --strategy mine --most 3",
)


def act(options: argparse.Namespace) -> int:
    """0 if the claim held, 1 if it broke, 3 if that is not decided."""
    loads, level = loaded(options), level_of(options)
    puzzle = _puzzle(options, level, loads)
    search, file = _search(options, puzzle, level.chair), _file(options, level)
    told_of, ended = Told(), False
    search.tell = lambda found: told_of.say(_so_far(found), found.tried / (search.runs or 1))
    with pool_of(options) as search.pool, Waiting(told_of.text, told_of.part), as_far_as_it_comes():
        search.run()
        ended = True
    found = search.finding
    broken = None if found.violation is None else _broken(puzzle, found, file, options.load)
    if options.json:
        print_json({**_document(puzzle, search), "interrupted": not ended, "broken": broken})
    else:
        print("\n".join((_claimed(puzzle, options.claim, level.chair), *_told(search, broken))))
    if not ended:
        return INTERRUPTED
    if broken is not None:
        return 1
    return Undecided.exit_code if found.held < search.most else 0


# ── what is asked


def _puzzle(options: argparse.Namespace, level: Level, loaded: Sequence[str]) -> Puzzle:
    for name in options.claim:
        if name not in (ANY, *BREAKS):
            known = nearest(name, (ANY, *BREAKS))
            raise BadInput(Problem("--claim", name, f"a contract, a kind of wrong answer, or {ANY}", known))
    canonical(seed := options.seed or level.seed, "--seed")
    puzzle = puzzle_of(
        level,
        strategy=options.strategy or next(iter(loaded), ""),
        knobs=knobs(options.knob),
        claims=options.claim,
        loads=tuple(str(Path(path).resolve()) for path in options.load),
    )
    return replace(puzzle, level=replace(puzzle.level, seed=seed))


def _search(options: argparse.Namespace, puzzle: Puzzle, chair: Chair | None) -> Search:
    """Without a price the guesses may cost what they like."""
    par = (chair.par or chair.holds) if chair is not None else 0
    most = _whole(options.most, "--most", par or USUAL_MOST, PRICE_MAX)
    runs = _whole(options.runs, "--runs", RUNS, RUNS_MAX)
    place = _whole(getattr(options, "from"), "--from", 0, RUNS_MAX)
    return Search(puzzle, most, runs=runs, place=place, guess=None if options.most else PRICE_MAX)


def _whole(text: str | None, name: str, default: int, high: int) -> int:
    if text is None:
        return default
    number = whole_number(text, 1, high)
    if number is None:
        raise BadInput(Problem(name, text, f"a whole number from 1 to {high:,}", "write it in digits"))
    return number


def _file(options: argparse.Namespace, level: Level) -> str:
    """Where the level goes that shows it: looked at before the search, which may take long."""
    file = options.out or f"{level.id}-broken.yaml"
    id_for(Path(file))
    folder = Path(file).parent
    if not folder.is_dir() or not os.access(folder, os.W_OK):
        raise BadInput(Problem("--out", file, "a file in a folder that can be written", "name another one"))
    return file


# ── what was found


def _so_far(found: Finding) -> str:
    broken = f"broken at price {found.price}, trying cheaper ones" if found.violation else "it holds so far"
    return f"{found.tried:,} scripts: {broken}"


def _broken(puzzle: Puzzle, found: Finding, file: str, loads: Sequence[str]) -> dict[str, Any]:
    """The script that does it, kept as a level."""
    assert found.violation is not None, "nothing has broken it"
    write_text(file, "--out", [as_level(puzzle, found.script, Path(file).stem)])
    own = [word for path in loads for word in ("--load", path)]
    seeds = [puzzle.level.seed, *NIGHTS]
    violation, place = found.violation, topology(puzzle.level)
    return {
        "price": found.price,
        "script": [{"price": price_of([fault], puzzle.words, place), **spell(fault)} for fault in found.script],
        "kind": violation.kind,
        "sentence": violation.sentence,
        "at_us": violation.at,
        "operation": violation.operation,
        "nights": {seed: attack(puzzle, found.script, seed).violation is not None for seed in seeds},
        "file": file,
        "command": shlex.join(["capgame", "run", file, *own]),
    }


def _document(puzzle: Puzzle, search: Search) -> dict[str, Any]:
    """What `break --json` says of the search; what broke the claim stands beside it."""
    offer, found = puzzle.level.offers[0], search.finding
    return {
        "format": "capgame-break-1",
        "level": puzzle.level.id,
        "seed": puzzle.level.seed,
        "offer": offer.name,
        "strategy": offer.strategy,
        "knobs": dict(offer.presets),
        "claim": puzzle.claim.model,
        "breaks": sorted(puzzle.claim.live | puzzle.claim.end),
        "words": {name: {"price": word.price, "is": _open(word.fault)} for name, word in puzzle.words},
        "most": search.most,
        "held": found.held,
        "tried": found.tried,
        "place": found.place,
    }


def _open(fault: Fault) -> dict[str, Any]:
    """A word's fault as a level has it: without a time."""
    return {key: value for key, value in spell(fault).items() if key != "at"}


def _claimed(puzzle: Puzzle, claims: Sequence[str], chair: Chair | None) -> str:
    if claims:
        what = ", ".join(name if name in CONTRACTS else f"no {name} wrong answer" for name in claims)
    else:
        what = chair.claim if chair is not None else f"claims to be {puzzle.claim.model}"
    return f"{puzzle.level.title}, {puzzle.level.offers[0].name}: {what}"


def _told(search: Search, broken: Mapping[str, Any] | None) -> Iterator[str]:
    found = search.finding
    tried = f"{show_count(found.tried, 'script')} played"
    held = f"every one up to price {found.held} fails" if found.held >= 0 else "few were tried"
    if broken is not None:
        cheaper = "no cheaper one does it" if found.held >= found.price - 1 else held
        yield f"Broken at price {found.price}; {tried}, and {cheaper}."
        yield from (f"  {flow(Line(spell(fault)))}" for fault in found.script)
        yield f"{broken['kind']}: {broken['sentence']}"
        yield f"So it does on {sum(broken['nights'].values())} of {len(broken['nights'])} nights. To see it:"
        yield f"  {broken['command']}"
    elif found.held >= search.most and search.place:
        yield say("chair.holds-from", place=search.place, count=found.tried, price=found.held)
    elif found.held >= search.most:
        yield f"It holds; {tried}, and {held}."
    else:
        place = f"--from {found.place}, and " if found.place else ""
        yield f"Not decided; {tried}, and {held}. Go on with {place}more --runs."


BREAK_COMMAND = Command(
    ARGUMENTS,
    EXAMPLES,
    act,
    ("Exit codes: 0 the claim held up to that price, 1 it broke, 3 not decided.",),
)
