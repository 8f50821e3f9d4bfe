"""Searches each offer of a level for one play that does well on all its nights.

1. An offer starts from the moves of every play of the level, and from the other offers' best.
2. `Explorer` varies the best of those on one night. A change is kept if it also gains on other nights.
3. A change applies to every cause that the forecast leaves possible at its time, which for a knob is before the
   shift. So a play knows no more of a hidden cause than the written play that it came from, and it keeps that play's
   probes.
"""

from dataclasses import dataclass, replace
from itertools import islice
from math import ceil
from statistics import mean

from capgame.analyses.reruns.runner import Runner
from capgame.analyses.reruns.trials import trial_on_night
from capgame.analyses.space import Candidate, PlaySpace
from capgame.authoring.lint.variations import reference_play
from capgame.authoring.search.explorer import ATTENTION_POINTS, CLEAR_GAIN, Explorer
from capgame.errors import BadInput
from capgame.game.headless import RunChoices
from capgame.levels.forecast import BEFORE_SHIFT, forecast_at
from capgame.levels.nights import NIGHT_SEEDS, draw_night, hides_cause, seeds_with_cause
from capgame.levels.reference_plays import offer_of_play
from capgame.levels.sections.plays import moves_for_cause
from capgame.sim.moves import MoveKind
from capgame.sim.moves.parser import parse_timed_move
from capgame.values.page_instants import resolve_page_instant

CHECKED_NIGHTS = 4  # at least, for each change
FINALISTS = 3  # of the plays that did best on one night, this many are run on the others


@dataclass(frozen=True)
class Plan:
    """An offer with its knobs and moves under each cause. A level without causes has the one cause ""."""

    offer: str
    knobs: dict
    scripts: dict

    @property
    def verbs(self):
        return sorted({parse_line(line).verb for script in self.scripts.values() for line in script})

    @property
    def depends_on_cause(self):
        return len({frozenset(script) for script in self.scripts.values()}) > 1

    def without_verb(self, verb):
        scripts = {}
        for cause, script in self.scripts.items():
            scripts[cause] = tuple(line for line in script if parse_line(line).verb != verb)
        return replace(self, scripts=scripts)


class OfferSearch:
    """Searches one level. `runs` is the explorer's budget for each offer, and for each cause in a forecast."""

    def __init__(self, level, runs):
        self.level = level
        self.runner = Runner(level)
        self._runs = runs
        self._nights = _nights_by_cause(level)
        self._spaces = {cause: PlaySpace(level, seeds[0]) for cause, seeds in self._nights.items()}
        self._searched_causes = list(self._nights)
        if hides_cause(level):  # a change applies to all of them anyway
            del self._searched_causes[1:]

    def best_plans(self):
        """Return each offer's best plan, by name."""
        written = [self.plan_of(play) for play in self.level.plays]
        first = offer_of_play(self.level, reference_play(self.level))
        offers = sorted((offer.name for offer in self.level.offers), key=lambda name: name != first)
        best = {}
        for offer in offers:
            plan = self._best_start(offer, [*best.values(), *written])
            for cause in self._searched_causes:
                plan = self._improve(plan, cause)
            best[offer] = self._simplify(plan)
        for offer in offers:  # the earlier offers have not seen the later ones' moves
            borrowed = [self._borrow(plan, offer) for plan in best.values()]
            best[offer] = max([best[offer], *borrowed], key=self.value)
        return best

    def plan_of(self, play):
        scripts = {cause: moves_for_cause(play.written or play.moves, cause) for cause in self._nights}
        knobs = dict(play.knobs_by_cause) or dict.fromkeys(self._nights, play.knobs)
        return Plan(offer_of_play(self.level, play), knobs, scripts)

    def value(self, plan):
        """Return the mean score on the checked nights, less a little for each move."""
        return mean(self._value_on(plan, cause, seed) for cause, seeds in self._nights.items() for seed in seeds)

    def _value_on(self, plan, cause, seed):
        outcome = self._run(plan, cause, seed)
        if outcome is None:
            return 0
        return outcome.score - ATTENTION_POINTS * len(plan.scripts[cause])

    def _run(self, plan, cause, seed):
        choices = RunChoices(plan.offer, seed, plan.knobs[cause], plan.scripts[cause])
        try:
            return self.runner.measure([choices]).get(choices)
        except BadInput:
            return None

    def _best_start(self, offer, plans):
        starts = []
        for plan in plans:
            if (start := self._borrow(plan, offer)) not in starts:
                starts.append(start)
        cause, seeds = next(iter(self._nights.items()))
        starts.sort(key=lambda plan: -self._value_on(plan, cause, seeds[0]))
        idle = Plan(offer, dict.fromkeys(self._nights, ()), dict.fromkeys(self._nights, ()))
        conditional = [plan for plan in starts if plan.depends_on_cause]  # one night says little about these
        best = max([idle, *starts[:FINALISTS], *conditional], key=self.value)
        return self._without_refused_moves(best)

    def _borrow(self, plan, offer):
        """Return the plan with another offer, and with only the moves that this offer has."""
        scripts = {}
        for cause, space in self._spaces.items():
            kept = space.with_offer(self._candidate(plan, cause), offer).moves
            scripts[cause] = tuple(line for line in plan.scripts[cause] if self._move(line, cause) in kept)
        knobs = plan.knobs if plan.offer == offer else dict.fromkeys(self._nights, ())
        return Plan(offer, knobs, scripts)

    def _improve(self, plan, cause):
        seed = self._nights[cause][0]
        offers = tuple(offer for offer in self.level.offers if offer.name == plan.offer)
        explorer = Explorer(PlaySpace(replace(self.level, offers=offers), seed), self.runner, seed)
        explorer.explore(self.runner.runs + self._runs, [self._candidate(plan, cause)])
        values = {play: run.score - ATTENTION_POINTS * len(play.moves) for play, run in explorer.measured.items()}
        needed = self._value_on(plan, cause, seed) + CLEAR_GAIN
        better = sorted((play for play in values if values[play] >= needed), key=values.get, reverse=True)
        # The very best are often alike, and fit only this night.
        finalists = better[:: max(1, len(better) // FINALISTS)][:FINALISTS]
        changed = [self._apply(plan, cause, play) for play in finalists]
        return self._without_refused_moves(max([plan, *changed], key=self.value))

    def _apply(self, plan, cause, play):
        """Return the plan, changed so that it becomes `play` under this cause."""
        scripts = {name: list(script) for name, script in plan.scripts.items()}
        for line in plan.scripts[cause]:
            move = self._move(line, cause)
            if move is None or move in play.moves or move.verb == MoveKind.PROBE:
                continue
            for name in self._possible_causes(cause, move.at):
                scripts[name] = [other for other in scripts[name] if other != line]
        made = self._candidate(plan, cause).moves
        for move, line in zip(play.moves, self._spaces[cause].script(play), strict=True):
            if move in made:
                continue
            for name in self._possible_causes(cause, move.at):
                if line not in scripts[name]:
                    scripts[name].append(line)
        knobs = plan.knobs | dict.fromkeys(self._possible_causes(cause, BEFORE_SHIFT), play.knobs)
        return Plan(plan.offer, knobs, {name: tuple(script) for name, script in scripts.items()})

    def _simplify(self, plan):
        for verb in sorted(plan.verbs, key=lambda verb: verb == MoveKind.PROBE):
            simpler = plan.without_verb(verb)
            if verb == MoveKind.PROBE and simpler.depends_on_cause:
                continue
            plan = max([plan, simpler], key=self.value)
        return plan

    def _without_refused_moves(self, plan):
        scripts = {}
        for cause, seeds in self._nights.items():
            outcome = self._run(plan, cause, seeds[0])
            submitted = zip(self._candidate(plan, cause).moves, outcome.result.moves, strict=False)
            accepted = [move for move, result in submitted if not result.refused]
            scripts[cause] = tuple(line for line in plan.scripts[cause] if self._move(line, cause) in accepted)
        return replace(plan, scripts=scripts)

    def _possible_causes(self, cause, at):
        return forecast_at(draw_night(self.level, self._nights[cause][0]), at).causes

    def _candidate(self, plan, cause):
        moves = [self._move(line, cause) for line in plan.scripts[cause]]
        return Candidate(plan.offer, plan.knobs[cause]).with_moves([move for move in moves if move])

    def _move(self, line, cause):
        """Return the move with its time on the cause's first night, or None if it is not made that night."""
        trial = trial_on_night(self.level, RunChoices(seed=self._nights[cause][0], moves=(line,)))
        return parse_timed_move(trial.moves[0]) if trial.moves else None


def parse_line(line):
    return parse_timed_move(resolve_page_instant(line, None))


def _nights_by_cause(level):
    """Return the seeds to check, the one to search first."""
    if not level.causes:
        return {"": [level.seed, *NIGHT_SEEDS[: CHECKED_NIGHTS - 1]]}
    count = CHECKED_NIGHTS
    if hides_cause(level):  # a change is checked under every cause
        count = ceil(CHECKED_NIGHTS / len(level.causes))
    nights = {cause.name: list(islice(seeds_with_cause(level, cause.name), count)) for cause in level.causes}
    nights[level.causes[0].name].insert(0, level.seed)
    return nights
