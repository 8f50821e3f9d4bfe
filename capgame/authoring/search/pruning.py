"""Removes the moves that a play doesn't need, by playing it without each."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace

from capgame.analyses.reruns.outcome import TrialOutcome
from capgame.analyses.reruns.runner import Runner
from capgame.authoring.search.by_cause import choices_on_night
from capgame.authoring.search.explorer import NOTABLE_GAIN
from capgame.authoring.search.worst_case import measure_worst_cases
from capgame.game.headless import RunChoices
from capgame.levels.level import Level


class Pruner:
    """A move is needless if the searched night, the first of `seeds`, ends the same without it, and no other worse."""

    def __init__(self, level: Level, runner: Runner, seeds: Sequence[str]) -> None:
        self._level = level
        self._runner = runner
        self._seeds = seeds

    def prune(self, plays: Iterable[RunChoices]) -> dict[RunChoices, RunChoices]:
        """Return each play without its needless moves."""
        plays = list(plays)
        # One batch lets the workers share the runs, and the runs their beginnings.
        shorter = [other for play in plays for other in _with_a_move_less(play)]
        measure_worst_cases(self._runner, (choices_on_night(self._level, play, self._seeds[0]) for play in shorter))
        return {play: self._shortest(play) for play in plays}

    def _shortest(self, play: RunChoices) -> RunChoices:
        """Drop one move at a time. Without a `thaw`, the `freeze` after it is refused, and so goes next."""
        for shorter in _with_a_move_less(play):
            if self._does_as_well(shorter, play):
                return self._shortest(shorter)
        return play

    def _does_as_well(self, shorter: RunChoices, play: RunChoices) -> bool:
        for seed in self._seeds:
            runs = [choices_on_night(self._level, choices, seed) for choices in (shorter, play)]
            outcomes = measure_worst_cases(self._runner, runs)
            if any(run not in outcomes for run in runs):  # it crashed
                return False
            after, before = (outcomes[run] for run in runs)
            if seed == self._seeds[0] and _figures(after) != _figures(before):
                return False
            if any(map(_is_notably_worse, after.scenarios, before.scenarios, strict=True)):
                return False
        return True


def _with_a_move_less(play: RunChoices) -> list[RunChoices]:
    moves = play.moves
    return [replace(play, moves=(*moves[:index], *moves[index + 1 :])) for index in range(len(moves))]


def _figures(outcome: TrialOutcome) -> list[object]:
    products = (product for scenario in outcome.scenarios for product in scenario.products)
    return [(product.uptime.value, product.truth.value, product.contracts) for product in products]


def _is_notably_worse(after: TrialOutcome, before: TrialOutcome) -> bool:
    loss = max(before.uptime - after.uptime, before.correctness - after.correctness)
    return loss >= NOTABLE_GAIN or after.broken_count > before.broken_count
