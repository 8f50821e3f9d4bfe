"""`capgame soak`: random cases against what strategies claim; what breaks a claim is shrunk, and comes as a command."""

from __future__ import annotations

import argparse
from collections.abc import Sequence
from functools import partial
from pathlib import Path

from capgame.cli import arguments
from capgame.cli.app import INTERRUPTED
from capgame.cli.arguments import Argument, Command
from capgame.cli.output import Told, Waiting, complain, print_json, write_text
from capgame.cli.run_options import DASK, LOAD, loaded, pool_of
from capgame.errors import BadInput, Problem, nearest
from capgame.levels.catalogue import find
from capgame.soak import shrink as shrinking
from capgame.soak.findings import command, file_of, judged, told, written
from capgame.soak.hunt import SHRUNK_MOST, Found, Plan, Tally, document, hunt, shrink
from capgame.soak.trial import carry_out
from capgame.strategies import STRATEGIES
from capgame.values.seed import canonical
from capgame.values.units import SECOND_US, whole_number
from capgame.words import later, say

MOST = 1_000_000_000
SECONDS = 1_000
SEED = "S0AK"

ARGUMENTS = (
    Argument("--seconds", later("usage.soak-seconds", seconds=SECONDS), "N"),
    Argument("--runs", later("usage.soak-runs"), "N"),
    Argument("--strategy", later("usage.soak-strategy"), "S", many=True),
    Argument("--seed", later("usage.soak-seed", seed=SEED), "WORD"),
    Argument("--jobs", later("usage.soak-jobs"), "J"),
    DASK,
    LOAD,
    Argument("--shrink", later("usage.soak-shrink", runs=shrinking.RUNS), "N"),
    Argument("--out", later("usage.soak-out"), "DIR"),
    Argument("--case", later("usage.soak-case"), "FILE.yaml"),
    arguments.JSON,
)
EXAMPLES = ("capgame soak --strategy raft --seconds 10000", "capgame soak --load mine.py --strategy mine --runs 200")


def act(options: argparse.Namespace) -> int:
    """0 if nothing was found, 1 for a violation. Ctrl-C tells what is done."""
    loads = loaded(options)
    if options.case is not None:
        return _again(options)
    plan = _plan(options, loads)
    runs = _whole(options.shrink, "--shrink", shrinking.RUNS, low=0)
    _make_room(options.out)
    told_of = Told()
    with pool_of(options, usual=1, most=plan.runs) as pool, Waiting(told_of.text, told_of.part):
        tally = hunt(plan, partial(_follow, told_of, options, []), pool)
    if tally.gone:
        complain(say("cli.soak-gone", gone=tally.gone, count=tally.runs))
    found = _smaller(tally, runs)
    files = [_keep(one, options) for one in found]
    commands = [command(file, options.load) for file in files]
    if options.json:
        print_json(document(tally, found, files, commands))
    else:
        print("\n".join(told(tally, found, commands)))
    if tally.interrupted:
        return INTERRUPTED
    return 1 if found else 0


def _make_room(folder: str | None) -> None:
    """Have the folder for what is found before anything is: a hunt is too long to fail at its end."""
    if folder is not None:
        try:
            Path(folder).mkdir(parents=True, exist_ok=True)
        except OSError as error:
            why = str(error.strerror or error).lower()
            expected = say("cli.a-folder-why", why=why)
            raise BadInput(Problem("--out", folder, expected, say("cli.folder-advice"))) from None


def _again(options: argparse.Namespace) -> int:
    """One case: what its strategy claims there, and whether that holds."""
    _refuse_with_case(options)
    case = find(options.case)
    outcome = carry_out(case)
    wrong = outcome.violation
    if options.json:
        found = {"kind": wrong.kind, "at_us": wrong.at, "sentence": wrong.sentence} if wrong is not None else None
        print_json({"claim": outcome.claim, "violation": found, "digest": outcome.digest})
    else:
        print("\n".join(judged(case, f"{wrong.kind}: {wrong.sentence}" if wrong is not None else "")))
    return 1 if wrong is not None else 0


def _refuse_with_case(options: argparse.Namespace) -> None:
    for name in ("seconds", "runs", "strategy", "seed", "jobs", "dask", "shrink", "out"):
        if getattr(options, name):
            raise BadInput(Problem(f"--{name}", "", say("cli.with", other="--case"), say("cli.case-advice")))


# ── what is asked


def _plan(options: argparse.Namespace, loads: tuple[str, ...]) -> Plan:
    if options.seconds is not None and options.runs is not None:
        raise BadInput(Problem("--runs", options.runs, say("cli.with", other="--seconds"), say("cli.leave-one-out")))
    for name in options.strategy:
        if name not in STRATEGIES:
            raise BadInput(Problem("--strategy", name, say("cli.a-strategy"), nearest(name, STRATEGIES)))
    seed = options.seed or SEED
    canonical(seed, "--seed")
    runs = None if options.runs is None else _whole(options.runs, "--runs", 0)
    seconds = _whole(options.seconds, "--seconds", SECONDS) if runs is None else None
    names = tuple(dict.fromkeys(options.strategy)) or loads or tuple(STRATEGIES)
    loads_there = tuple(str(Path(path).resolve()) for path in options.load)
    return Plan(names, seed, runs, seconds, loads_there)


def _whole(text: str | None, name: str, default: int, *, low: int = 1, high: int = MOST) -> int:
    if text is None:
        return default
    number = whole_number(text, low, high)
    if number is None:
        expected = say("errors.a-number-between", least=low, most=f"{high:,}")
        raise BadInput(Problem(name, text, expected, say("cli.in-digits")))
    return number


# ── what was found


def _follow(told_of: Told, options: argparse.Namespace, kept: list[str], tally: Tally) -> None:
    """Keep a violation as soon as there is one, and say so: a long hunt may not live to its end."""
    for one in tally.found[len(kept) :]:
        kept.append(_keep(one, options))
        complain(f"{one.strategy}, {one.violation.kind}: {one.violation.sentence} ({kept[-1]})")
    plan = tally.plan
    done = tally.runs / plan.runs if plan.runs else tally.virtual_us / SECOND_US / (plan.seconds or 1)
    told_of.say(say("cli.soak-progress", runs=tally.runs, violations=sum(tally.violations.values())), done)


def _keep(one: Found, options: argparse.Namespace) -> str:
    """Write a case to its file, in place of a larger one that was found first; the file's name."""
    file = file_of(one, options.out or "")
    write_text(file, "--out", [written(one, file, options.load)])
    return file


def _smaller(tally: Tally, runs: int) -> Sequence[Found]:
    """What was found, made as small as it gets; as it is, where somebody is in a hurry."""
    found = []
    for place, one in enumerate(tally.found):
        if tally.interrupted or not runs or place >= SHRUNK_MOST:
            found.append(one)
            continue
        told_of = Told()
        with Waiting(told_of.text, told_of.part):
            found.append(shrink(one, runs, partial(_tell_shrinking, told_of, one)))
    return found


def _tell_shrinking(told_of: Told, one: Found, done: int, of: int) -> None:
    told_of.say(say("cli.soak-shrinking", strategy=one.strategy, kind=one.violation.kind, done=done, of=of), done / of)


SOAK_COMMAND = Command(ARGUMENTS, EXAMPLES, act)
