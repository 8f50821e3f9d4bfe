"""Chooses the plays to try where each is judged by its worst scenario.

1. Every offer runs unattended. With placement, its designs then race against its best so far (`race.py`).
2. A few starting plays of each offer are improved step by step. A step races the play's neighbours with another knob
   or design, or lets an `Explorer` look for moves in the play's worst scenario.
3. A play keeps its turn while its steps gain. After that, the turn goes to a good play that has had few runs in vain.

The steps don't depend on the number of workers, so the result doesn't either.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterable, Iterator
from dataclasses import dataclass
from itertools import batched, chain, zip_longest

from capgame.analyses.anchors import find_anchors
from capgame.analyses.reruns.outcome import OutcomeDict, TrialOutcome
from capgame.analyses.reruns.runner import Runner
from capgame.analyses.space import Candidate, PlaySpace
from capgame.authoring.search.designs import (
    BATCH,
    RUNS_PER_OFFER_MAX,
    SPREAD_SHARE,
    design_counts,
    most_even_design,
    spread_designs,
    untried_neighbours,
)
from capgame.authoring.search.explorer import CLEAR_GAIN, DESIGN_SHARE, Explorer
from capgame.authoring.search.planner import Planner
from capgame.authoring.search.race import Race
from capgame.authoring.search.scenario_scripts import with_knobs, with_script
from capgame.authoring.search.worst_case import (
    measure_worst_cases,
    open_scenarios,
    play_rank,
    scenario_rank,
    scenario_runs,
    worst_run,
)
from capgame.game.headless import RunChoices
from capgame.game.scoring.budgets import MAX_LOSING_SCORE
from capgame.levels.paging import console_opens_at
from capgame.sim.moves.parser import parse_timed_move

MOVE_STEP_RUNS = 24
RACED_SCRIPTS = 4  # of those that a step finds, where the other scenarios must run again


@dataclass(slots=True)
class _Climb:
    """A play that is being improved."""

    play: RunChoices
    steps: int = 0
    futile_runs: int = 0  # of the steps for moves since the last gain


class ScenarioExplorer:
    """One search of the open scenarios of a seed, which ends when the runner has made `budget` runs."""

    def __init__(
        self,
        space: PlaySpace,
        runner: Runner,
        seed: str,
        budget: int,
        on_best: Callable[[RunChoices, TrialOutcome], None],
    ) -> None:
        self._level = space.level
        self._space = space
        self._planner = Planner(space, find_anchors(space.level, seed))
        self._runner = runner
        self._seed = seed
        self._on_best = on_best
        self._best: RunChoices | None = None
        self._race = Race(runner, seed, budget)
        self._spaces = {name: PlaySpace(space.level, seed, name) for name in open_scenarios(space.level, seed)}
        self._spellings: dict[Hashable, Candidate] = {}
        self._replanned: set[RunChoices] = set()  # plays whose other knobs and designs have raced
        self._answered: set[RunChoices] = set()  # plays whose worst scenario has no move left to try
        self.exhausted = False  # nothing was left to try

    @property
    def plays(self) -> OutcomeDict:
        """The plays that ran in every scenario."""
        return self._race.finished

    @property
    def tried(self) -> list[RunChoices]:
        """Those, and the plays that were dropped on the way."""
        return list(self.plays | self._race.worst_seen)

    def explore(self) -> None:
        offers = [offer.name for offer in self._level.offers]
        self._finish(self._choices(Candidate(offer)) for offer in offers)
        has_all_designs = self._space.placement_rules is None or self._race_designs()
        starts = chain.from_iterable(zip_longest(*map(self._starts, offers)))
        climbs = [_Climb(play) for play in starts if play]
        while climbs and self._race.runs_left:
            climb = max(climbs, key=self._claim)
            if not self._step(climb):
                climbs.remove(climb)
        if not climbs and not has_all_designs:  # the moves have left some runs
            has_all_designs = self._race_designs(share=1)
        self.exhausted = has_all_designs and not climbs

    def _race_designs(self, share: float = DESIGN_SHARE) -> bool:
        """Race the offers' designs in turns, for a share of the remaining runs. Return whether all have raced."""
        reserved = (1 - share) * self._race.runs_left
        counts = design_counts(self._level)
        each = min(RUNS_PER_OFFER_MAX, self._race.runs_left // len(counts))
        searches = [self._design_batches(offer, min(count, each)) for offer, count in counts.items()]
        for batches in zip_longest(*searches, fillvalue=()):
            plays = [play for batch in batches for play in batch if play not in self._race.worst_seen]
            if plays and self._race.runs_left <= reserved:
                return False
            self._race.run({play: self.plays.get(self._best_design(play.offer)) for play in plays})
            self._report_best()
        return bool(self._race.runs_left)

    def _design_batches(self, offer: str, expected: int) -> Iterator[list[RunChoices]]:
        """Yield all of an offer's designs: a spread of them, and then the neighbours of those that look best."""
        tried = [Candidate(offer)]
        for spread in batched(spread_designs(self._space, offer, round(SPREAD_SHARE * expected)), BATCH, strict=False):
            tried += spread
            yield [self._choices(design) for design in spread]
        while True:
            runs = {design: self._choices(design) for design in tried}
            known = self.plays | self._race.worst_seen
            estimates = {design: known[run] for design, run in runs.items() if run in known}
            batch = untried_neighbours(self._space, tried, estimates)[:BATCH]
            if not batch:
                return
            tried += batch
            yield [self._choices(design) for design in batch]

    def _choices(self, plan: Candidate) -> RunChoices:
        """Return a plan in the spelling that came first. A leader may be named, or follow from the preset."""
        values = self._space.planned_values(plan)
        first = self._spellings.setdefault((plan.offer, *values.items()), plan)
        return RunChoices(first.offer, self._seed, first.knobs)

    def _best_design(self, offer: str) -> RunChoices:
        plays = [play for play in self.plays if play.offer == offer and not play.moves]
        return max(plays, key=self._rank, default=self._choices(Candidate(offer)))

    def _starts(self, offer: str) -> list[RunChoices]:
        """Return an offer's best design, and others that a move may save: a promotion needs a machine elsewhere."""
        starts = [self._best_design(offer)]
        if self._space.placement_rules is not None and self._space.first_moves(offer):
            starts += map(self._choices, (most_even_design(self._space, offer), Candidate(offer)))
            self._race.run({play: None for play in starts if play not in self.plays})
        return [play for play in dict.fromkeys(starts) if play in self.plays]

    def _claim(self, climb: _Climb) -> tuple[float, ...]:
        """Return a key by which the climb that has the next turn is the greatest."""
        if not climb.futile_runs:
            return 1, -climb.steps
        # Even a poor play gets turns, because one move may be all that it lacks.
        return 0, (MAX_LOSING_SCORE + self.plays[climb.play].merit) / climb.futile_runs

    def _step(self, climb: _Climb) -> bool:
        """Try to improve a climb's play. Return False if there is nothing left to try."""
        play = climb.play
        has_moves_to_try = play not in self._answered
        needs_more_moves = has_moves_to_try and bool(play.moves) and not climb.futile_runs
        if play not in self._replanned and not needs_more_moves:
            better = self._try_other_plans(play)
        elif has_moves_to_try:
            better = self._try_moves(play)
            climb.futile_runs += MOVE_STEP_RUNS
        else:
            return False
        climb.steps += 1
        if better:
            climb.play = better
            climb.futile_runs = 0
        self._report_best()
        return True

    def _try_other_plans(self, play: RunChoices) -> RunChoices | None:
        """Return the play with one knob, machine or leader changed, if that is clearly better."""
        self._replanned.add(play)
        plan = Candidate(play.offer, play.knobs)
        plans = [variation.play for variation in self._planner.adjustments(plan)]
        if not play.moves:  # the designs have raced without moves
            designs = self._space.other_designs(plan)
            plans = [other for other in plans if other not in designs]
        legal = filter(self._space.is_legal, plans)
        others = [with_knobs(self._level, play, self._choices(other).knobs) for other in legal]
        return self._best_challenger(play, [other for other in others if self._is_legal(other)])

    def _try_moves(self, play: RunChoices) -> RunChoices | None:
        """Return the play with other moves in its worst scenario, if that is clearly better."""
        run = worst_run(self._level, play, self.plays[play])
        space = self._spaces[run.cause]
        if not space.first_moves(play.offer, play.knobs) or console_opens_at(space.night) >= space.night.duration_us:
            self._answered.add(play)
            return None
        start = Candidate(play.offer, play.knobs, tuple(map(parse_timed_move, run.moves)))
        explorer = Explorer(space, self._runner, self._seed)
        # It repeats the runs of this play's earlier steps, which cost nothing, and goes on from there.
        budget = self._runner.runs + min(MOVE_STEP_RUNS, self._race.runs_left)
        explorer.explore_moves(budget, start)
        if explorer.exhausted and self._runner.runs < budget:
            self._answered.add(play)
        before = min(self.plays[play].scenarios, key=scenario_rank)
        found = explorer.plays
        better = [other for other in found if _is_clear_gain(found[other], before)]
        better.sort(key=lambda other: scenario_rank(found[other]), reverse=True)
        plays = [with_script(self._level, play, run.cause, space.script(other)) for other in better]
        if self._level.drill:  # the other scenarios are unchanged, so these cost no runs
            self._finish(plays)
        # The very best are often alike, and would all fail in the same other scenario.
        return self._best_challenger(play, plays[:: max(1, len(plays) // RACED_SCRIPTS)])

    def _best_challenger(self, play: RunChoices, others: list[RunChoices]) -> RunChoices | None:
        """Race plays against this one. Return the best, if it has a clear gain in a scenario and ranks higher."""
        best = play
        for batch in batched((other for other in dict.fromkeys(others) if other != play), BATCH, strict=False):
            self._race.run({other: self.plays[best] for other in batch if other not in self.plays})
            best = max([best, *(other for other in batch if other in self.plays)], key=self._rank)
        pairs = zip(self.plays[best].scenarios, self.plays[play].scenarios, strict=True)
        return best if any(_is_clear_gain(after, before) for after, before in pairs) else None

    def _finish(self, plays: Iterable[RunChoices]) -> None:
        """Run plays in every scenario, whatever the budget."""
        self.plays.update(measure_worst_cases(self._runner, plays))
        self._report_best()

    def _is_legal(self, play: RunChoices) -> bool:
        return all(map(self._space.accepts, scenario_runs(self._level, play).values()))

    def _rank(self, play: RunChoices) -> list[tuple[float, ...]]:
        return play_rank(self.plays[play])

    def _report_best(self) -> None:
        best = max(self.plays, key=self._rank, default=None)
        if best is not None and best != self._best:
            self._best = best
            self._on_best(best, self.plays[best])


def _is_clear_gain(after: TrialOutcome, before: TrialOutcome) -> bool:
    """A play that is far from a win gains few points even by a large step, so its gain may be relative instead."""
    if after.broken_count != before.broken_count:
        return after.broken_count < before.broken_count
    return after.balance > min(before.balance + CLEAR_GAIN, 2 * before.balance)
