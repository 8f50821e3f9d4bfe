"""Builds the shell command that reproduces a run. Failed expectations and debriefs end with it."""

from __future__ import annotations

import os
from base64 import b64encode
from collections.abc import Callable, Sequence
from dataclasses import replace
from pathlib import PurePath

from capgame.game.headless import HeadlessRun
from capgame.game.runs import PlannedRun, ScoredRun
from capgame.levels.catalogue import pinned_name
from capgame.levels.level import Level
from capgame.runtime import shell
from capgame.strategies.registry import STRATEGIES
from capgame.strategies.user_strategies import defining_file
from capgame.values.units import format_duration


def command_for_result(run: ScoredRun, level_arguments: Sequence[str] = ()) -> str:
    """Return the `capgame run ...` command for a result, omitting an offer or seed that is the level's default."""
    command = command_for_planned_run(run.requested, level_arguments)
    result = run.result
    return command if result.stopped_us is None else f"{command} --until {format_duration(result.stopped_us)}"


def self_contained_command(level: Level, build: Callable[[Sequence[str]], str]) -> str:
    """Call `build` with the level's arguments. A level without a file, such as a shared one, is piped in."""
    if level.shipped or level.path == "stdin" or os.path.isfile(level.path):  # noqa: PTH113 (this one takes any name)
        return build(())
    encoded = b64encode(level.source.encode()).decode()  # so that no shell can take its author's text for commands
    return f"echo {encoded} | base64 -d | {build(['-', *load_arguments_for(level)])}"


def command_for_planned_run(run: PlannedRun, level_arguments: Sequence[str] = ()) -> str:
    """Return the command for a run that may have no result."""
    level = run.loaded_level
    choices = run.choices
    argv = ["capgame", "run", *(level_arguments or [_level_argument(level), *load_arguments_for(level)])]
    if choices.offer not in ("", level.offers[0].name):
        argv += ["--strategy", choices.offer]
    if choices.seed not in ("", level.seed):
        argv += ["--seed", choices.seed]
    if cause := choices.cause or (level.forced.name if level.forced else ""):
        argv += ["--cause", cause]
    for knob, value in choices.knobs:
        argv += ["--knob", f"{knob}={value}"]
    for move in choices.moves:
        argv += ["--move", move]
    return shell.join(argv)


def command_for_run(run: HeadlessRun) -> str:
    """Return `command_for_result` without the moves that were refused immediately, which had no effect."""
    submitted = zip(run.result.moves, run.session.operator.records, strict=True)
    accepted = tuple(move for move, record in submitted if record.accepted)
    return command_for_result(ScoredRun(run.config.level, replace(run.result, moves=accepted)), run.level_arguments)


def command_for_play(level: Level, name: str) -> str:
    """Return the command that runs one of the level's plays and checks its expectations."""
    return shell.join(["capgame", "run", _level_argument(level), *load_arguments_for(level), "--play", name])


def arguments_with_faults(level: Level, faults: Sequence[str]) -> tuple[str, ...]:
    """Return the arguments that name a level and add faults to it."""
    return _level_argument(level), *(word for fault in faults for word in ("--fault", fault))


def quoted_file_arguments(level: Level) -> str:
    """Return the arguments with which a command in a hint opens the level's file."""
    return shell.join([_file_argument(level), *load_arguments_for(level)])


def load_arguments_for(level: Level) -> list[str]:
    """Return the `--load` arguments without which a command can't open the level."""
    offers = [*level.offers, *(part for offer in level.offers for _, part in offer.parts)]
    files = dict.fromkeys(defining_file(STRATEGIES.get(offer.strategy)) for offer in offers)
    return [word for file in files if file for word in ("--load", file)]


def command_for_recipient(command: str, source: str, level: Level) -> str:
    """Return a command that opens a code, link or file elsewhere. It omits the sender's folders, which are private."""
    loads = shell.join(PurePath(word).name for word in load_arguments_for(level))
    is_link = source.startswith(("http://", "https://"))  # a chat would take a quote for part of it
    return f"capgame {command} {source if is_link else shell.quote(shell.as_operand(source))} {loads}".rstrip()


def _level_argument(level: Level) -> str:
    return pinned_name(level) if level.shipped or not level.path else _file_argument(level)


def _file_argument(level: Level) -> str:
    """Return `-` for a level that was read from standard input."""
    return "-" if level.path == "stdin" else shell.as_operand(level.path)
