"""Compares plays by their worst scenarios with few runs, by branch and bound.

A play is dropped as soon as it can't beat its rival, even if it were perfect in its remaining scenarios. The scenario
that dropped an offer's last play goes first, because the next play is similar and will probably fail there too.
"""

from __future__ import annotations

import math
from collections.abc import Mapping

from capgame.analyses.reruns.outcome import OutcomeDict, TrialOutcome
from capgame.analyses.reruns.runner import Runner
from capgame.authoring.search.worst_case import open_scenarios, play_rank, scenario_rank, scenario_runs, worst_case
from capgame.game.headless import RunChoices

_PERFECT = (math.inf,)  # as a `scenario_rank`


class Race:
    """Runs plays on one seed, until the runner has made `budget` runs."""

    def __init__(self, runner: Runner, seed: str, budget: int) -> None:
        self._runner = runner
        self._budget = budget
        self._scenarios = open_scenarios(runner.level, seed)
        self._orders: dict[str, list[str]] = {}  # by offer
        self.finished: OutcomeDict = {}  # the plays that ran in every scenario
        self.worst_seen: OutcomeDict = {}  # of each play that was finished or dropped, its worst run

    @property
    def runs_left(self) -> int:
        return max(0, self._budget - self._runner.runs)

    def run(self, rivals: Mapping[RunChoices, TrialOutcome | None]) -> None:
        """Run each play for as long as it may beat its rival. One without a rival runs in every scenario."""
        remaining = {play: scenario_runs(self._runner.level, play) for play in rivals}
        played: dict[RunChoices, dict[str, TrialOutcome]] = {play: {} for play in rivals}
        while remaining and self.runs_left:
            turn = {play: min(runs, key=self._order(play).index) for play, runs in remaining.items()}
            runs = {play: remaining[play].pop(scenario) for play, scenario in turn.items()}
            outcomes = self._runner.measure(runs.values(), until_runs=self._budget)
            for play, scenario in turn.items():
                if runs[play] not in outcomes:  # it crashed, or the budget is used up
                    del remaining[play]
                    continue
                played[play][scenario] = outcomes[runs[play]]
                if not remaining[play] or _is_beaten(played[play], rivals[play]):
                    del remaining[play]
                    self._record(play, played[play])

    def _order(self, play: RunChoices) -> list[str]:
        return self._orders.setdefault(play.offer, list(self._scenarios))

    def _record(self, play: RunChoices, played: Mapping[str, TrialOutcome]) -> None:
        worst = min(played, key=lambda scenario: scenario_rank(played[scenario]))
        self.worst_seen[play] = played[worst]
        order = self._order(play)
        order.remove(worst)
        order.insert(0, worst)
        if len(played) == len(self._scenarios):
            self.finished[play] = worst_case(play, [played[scenario] for scenario in self._scenarios])


def _is_beaten(played: Mapping[str, TrialOutcome], rival: TrialOutcome | None) -> bool:
    if rival is None:
        return False
    at_best = [*sorted(map(scenario_rank, played.values())), _PERFECT]
    return at_best < play_rank(rival)
