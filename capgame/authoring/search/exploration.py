"""The first step of a search: tries plays on one seed, in one night or in all its open scenarios."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace

from capgame.analyses.reruns.outcome import OutcomeDict, TrialOutcome
from capgame.analyses.reruns.runner import Runner
from capgame.analyses.space import Candidate, PlaySpace
from capgame.authoring.search.designs import design_counts, design_runs
from capgame.authoring.search.explorer import Explorer
from capgame.authoring.search.scenario_explorer import ScenarioExplorer
from capgame.authoring.search.worst_case import open_scenarios, play_rank
from capgame.game.headless import RunChoices
from capgame.levels.level import Level

DEFAULT_RUNS = 240
RACED_DESIGNS_MAX = 150  # of each offer, that the default budget provides for
RUNS_PER_RACED_DESIGN = 2.5  # most are dropped after one or two scenarios


@dataclass(frozen=True, slots=True)
class Exploration:
    plays: OutcomeDict  # those worth reporting, without a seed
    exhausted: bool  # nothing was left to try
    designs_tried: int  # of `design_counts`


def default_runs(level: Level, move_runs: int = DEFAULT_RUNS, seed: str = "") -> int:
    """Return the search's default budget. A level's designs don't use up the runs that its moves need."""
    scenario_count = len(open_scenarios(level, seed or level.seed))
    if not scenario_count:
        return move_runs + sum(design_runs(level).values())
    designs = sum(min(count, RACED_DESIGNS_MAX) for count in design_counts(level).values())
    return move_runs * scenario_count // 2 + round(RUNS_PER_RACED_DESIGN * designs)


def explore(
    level: Level,
    runner: Runner,
    seed: str,
    budget: int,
    on_best: Callable[[RunChoices, TrialOutcome], None] = lambda _play, _outcome: None,
) -> Exploration:
    """Try plays until the runner has made `budget` runs. Each offer runs unattended, even if that takes more."""
    space = PlaySpace(level, seed)
    if open_scenarios(level, seed):
        search = ScenarioExplorer(space, runner, seed, budget, on_best)
        search.explore()
        # Of plays with the same score, the first is reported, so the other scenarios decide here.
        ranked = sorted(search.plays, key=lambda play: play_rank(search.plays[play]), reverse=True)
        plays = {replace(play, seed=""): search.plays[play] for play in ranked}
        return Exploration(plays, search.exhausted, _count_designs(space, search.tried))
    explorer: Explorer = Explorer(
        space, runner, seed, lambda play: on_best(space.choices(play, seed), explorer.measured[play])
    )
    explorer.explore(budget)
    plays = {space.choices(play, ""): outcome for play, outcome in explorer.plays.items()}
    return Exploration(plays, explorer.exhausted, _count_designs(space, explorer.measured))


def _count_designs(space: PlaySpace, plays: Iterable[RunChoices | Candidate]) -> int:
    designs = set()
    for plan in dict.fromkeys(Candidate(play.offer, play.knobs) for play in plays):
        values = space.planned_values(plan)
        design = [values[name] for name in space.design_knobs(plan.offer)]
        if design and all(design):  # a leader that is left to an election is not among the counted designs
            designs.add((plan.offer, *design))
    return len(designs)
