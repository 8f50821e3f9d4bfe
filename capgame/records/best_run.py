"""How the save file stores a level's best run: its score samples and the choices needed to replay it."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from capgame.errors import BadInput
from capgame.game.headless import RunChoices
from capgame.game.script import TimedMoves
from capgame.sim.moves import parse_move


class ScoreSample(NamedTuple):
    """A run's remaining budgets and score at one time."""

    at: int
    uptime_left_ppm: int
    truth_left_ppm: int
    score: int


def format_samples(samples: Sequence[ScoreSample]) -> str:
    """Serialize samples for the save file."""
    return " ".join(",".join(map(str, sample)) for sample in samples)


def parse_samples(text: object) -> tuple[ScoreSample, ...]:
    """Parse the output of `format_samples`. Return an empty tuple if the value is malformed."""
    try:
        return (
            tuple(ScoreSample(*map(int, sample.split(","))) for sample in text.split()) if isinstance(text, str) else ()
        )
    except TypeError, ValueError:
        return ()


def parse_saved_moves(saved: object) -> TimedMoves | None:
    """Parse a saved list of (time, move text) pairs. Return None if the value is malformed."""
    if not isinstance(saved, list):
        return None
    try:
        return tuple((int(at), parse_move(text)) for at, text in saved)
    except TypeError, ValueError, OverflowError, AttributeError, BadInput:
        return None


class SavedRun(NamedTuple):
    """A level's best run. The save keeps the choices that reproduce it, not its result."""

    score: int
    choices: RunChoices


def parse_saved_run(saved: dict[str, Any]) -> SavedRun | None:
    """Parse a saved best run. Return None if a field is missing or malformed."""
    run = saved.get("run")
    moves = parse_saved_moves(saved.get("moves"))
    if not isinstance(run, dict) or moves is None:
        return None
    score = saved.get("score")
    offer = run.get("offer")
    night = run.get("night")
    knobs = run.get("knobs")
    if not (isinstance(score, int) and isinstance(offer, str) and isinstance(night, str) and isinstance(knobs, dict)):
        return None
    runbook = saved.get("runbook", [])  # a drill has it in place of the moves
    if not (isinstance(runbook, list) and all(isinstance(line, str) for line in runbook)):
        return None
    lines = (*(replace(move, at=at).line for at, move in moves), *runbook)
    return SavedRun(score, RunChoices(offer, night, tuple((name, str(value)) for name, value in knobs.items()), lines))
