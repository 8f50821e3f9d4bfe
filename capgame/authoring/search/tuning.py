"""Measures what a proposal of targets needs, for `frontier --search` and for a level saved from the playground."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace
from typing import Any

from capgame.analyses.reruns.outcome import TrialOutcome
from capgame.analyses.reruns.runner import Runner
from capgame.analyses.reruns.trials import trial_of_play, trial_on_night
from capgame.authoring.lint.promises import LOWEST_PROMISE, Promises
from capgame.authoring.lint.rules import GOOD_NIGHTS_MIN
from capgame.authoring.lint.variations import (
    OTHER_NIGHTS,
    delayed_trial,
    other_night_trials,
    play_per_cause,
    scored_plays,
    trial_without_lesson,
)
from capgame.authoring.search.by_cause import as_play, choices_on_night
from capgame.authoring.search.targets import (
    ConfirmedPlay,
    SearchObstacle,
    Targets,
    Vetting,
    propose_targets,
    winning_offers,
)
from capgame.authoring.search.worst_case import measure_worst_cases
from capgame.errors import BadInput
from capgame.game.headless import RunChoices
from capgame.levels.level import Level
from capgame.levels.nights import resolve_play
from capgame.levels.reference_plays import REFERENCE_PLAY
from capgame.levels.spellings import read_level_tree
from capgame.levels.yaml.writer import InlineMapping


class Tuner:
    """Holds the plays that have run on all the seeds, and `tricks`: other runs that should lose."""

    def __init__(self, level: Level, runner: Runner, seeds: Sequence[str]) -> None:
        self._level = level
        self._runner = runner
        self._seeds = seeds
        self.plays: dict[RunChoices, ConfirmedPlay] = {}
        self.tricks: list[TrialOutcome] = []
        self.plans_ahead = False  # whether a slow player answers the forecast in time
        self.starting_promises = Promises.of_level(level)  # proposals stay near them
        self.kept_promises: tuple[str, ...] = ()
        self.lowest_promise = LOWEST_PROMISE
        self.kept_reference: RunChoices | None = None

    def confirm(self, plays: Iterable[RunChoices]) -> None:
        new = (play for play in plays if play not in self.plays)
        runs = {play: [choices_on_night(self._level, play, seed) for seed in self._seeds] for play in new}
        results = measure_worst_cases(self._runner, (run for nights in runs.values() for run in nights))
        for play, nights in runs.items():
            if nights[0] in results:
                self.plays[play] = ConfirmedPlay(play, tuple(results[run] for run in nights if run in results))

    def propose(self, losers: Sequence[RunChoices], *, forgiving: bool = False) -> Targets | SearchObstacle:
        """Return targets with which `losers` lose. Vetting takes a dozen runs, so only a would-be reference gets it.

        With `forgiving`, the reference may lose as large a share of the seeds as the lint allows, but not the first.
        """
        idle = [night for play in self.plays.values() if play.choices in losers for night in play.nights]
        while True:
            plays = [play for play in self.plays.values() if play.choices not in losers]
            plays = [*map(_without_worst_nights, plays)] if forgiving else plays
            references = [play for play in plays if self.kept_reference in (None, play.choices)]
            targets = propose_targets(
                references, self.starting_promises, idle, self.tricks, self.kept_promises, self.lowest_promise
            )
            if isinstance(targets, SearchObstacle):
                return targets
            if (play := self.plays[targets.reference]).vetting != Vetting():
                return replace(targets, winning_offers=winning_offers(targets.promises, plays))
            self.plays[play.choices] = replace(play, vetting=self._vet(play.choices))

    def _vet(self, choices: RunChoices) -> Vetting:
        level = self._level
        play = resolve_play(level, as_play(REFERENCE_PLAY, choices))
        per_cause = play_per_cause(level, play).values()
        try:
            groups = (
                [trial_of_play(level, variant) for variant in scored_plays(level, play).values()],
                [delayed_trial(level, variant, plans_ahead=self.plans_ahead) for variant in per_cause],
                other_night_trials(level, play),
                [trial_without_lesson(level, play)] if level.lesson.without else [],
            )
        except BadInput:  # a page doesn't ring on one of those nights
            return Vetting(is_playable=False)
        trials = [trial for group in groups for trial in group]
        # A run that lacks a move would loosen the promises until they allow the harm that the move prevents.
        complete = [trial for trial in trials if trial_on_night(level, trial) == trial]
        # Outside a drill, the lint judges each of these nights by itself.
        results = measure_worst_cases(self._runner, complete) if level.drill else self._runner.measure(complete)
        starred, late, others, without = (tuple(results[run] for run in group if run in results) for group in groups)
        is_playable = all(trial in results for trial in trials)
        return Vetting(starred, late, others, without, is_playable)


def score_keys(level: Level, targets: Targets) -> dict[str, Any]:
    """Return the level's whole `score` section with these targets, for `format_block`."""
    written = read_level_tree(level.source.encode(), level.path).get("score")
    keys = {key: value for key, value in written.items() if key != "truth"} if isinstance(written, dict) else {}
    inline = {key: InlineMapping(value) for key, value in keys.items() if isinstance(value, dict)}
    return {**keys, **inline, **targets.promises.texts, "stars": [str(threshold) for threshold in targets.stars]}


def _without_worst_nights(play: ConfirmedPlay) -> ConfirmedPlay:
    first, *others = play.nights
    forgiven = len(play.nights) * (OTHER_NIGHTS - GOOD_NIGHTS_MIN) // OTHER_NIGHTS
    return replace(play, nights=(first, *sorted(others, key=lambda night: night.merit)[forgiven:]))
