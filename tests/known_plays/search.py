"""Searches each offer of a level for one play that does well on all its nights.

1. An offer starts from the designs and moves of every play of the level, and from the other offers' best.
2. `Explorer` varies the best of those on its worst night. With placement, every design is tried there without moves.
3. A change is kept if it gains on average over the nights that the level deals. It plays the worst nights first, and
   most changes are dropped after one or two.
4. A change applies to every cause that the forecast leaves possible at its time, which for a knob is before the
   shift. So a play knows no more of a hidden cause than the written play that it came from, and it keeps that play's
   probes.
"""

from dataclasses import dataclass, replace
from functools import cache, partial
from itertools import islice
from math import ceil
from statistics import mean

from capgame.analyses.plays import CLOSE_POINTS
from capgame.analyses.reruns.branching import run_trials
from capgame.analyses.reruns.runner import Runner
from capgame.analyses.reruns.trials import trial_on_night
from capgame.analyses.space import Candidate, PlaySpace, in_same_regions
from capgame.authoring.lint.variations import reference_play
from capgame.authoring.search.explorer import ATTENTION_POINTS, Explorer
from capgame.errors import BadInput
from capgame.game.headless import RunChoices
from capgame.levels.checked_nights import checked_nights
from capgame.levels.forecast import BEFORE_SHIFT, forecast_at
from capgame.levels.nights import NIGHT_SEEDS, cause_for_seed, draw_night, hides_cause, seeds_with_cause
from capgame.levels.placement import PLACE
from capgame.levels.reference_plays import is_fallback, named_best_plays, offer_of_play
from capgame.levels.sections.plays import moves_for_cause
from capgame.sim.moves import MoveKind
from capgame.sim.moves.parser import parse_timed_move
from capgame.values.page_instants import resolve_page_instant

SAMPLE_NIGHTS = 4  # for a level without checked nights
FINALISTS = 4  # of the plays that did best on one night, this many are run on the others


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

    def choices(self, cause, seed=""):
        return RunChoices(self.offer, seed, self.knobs[cause], self.scripts[cause])

    def without_verb(self, verb):
        scripts = {}
        for cause, script in self.scripts.items():
            scripts[cause] = tuple(line for line in script if parse_line(line).verb != verb)
        return replace(self, scripts=scripts)


class OfferSearch:
    """Searches one level. `runs` is the explorer's budget for each offer and each cause in a forecast, plus designs."""

    def __init__(self, level, runs):
        self.level = level
        self.runner = Runner(level)
        self._runs = runs
        self._nights = nights_by_cause(level)
        self._cause_of = {seed: cause for cause, seeds in self._nights.items() for seed in seeds}
        self._space = cache(partial(PlaySpace, level))
        self._searched_causes = list(self._nights)
        if hides_cause(level):  # a change applies to all of them anyway
            del self._searched_causes[1:]

    def best_plans(self):
        """Return each offer's best plan, by name."""
        written = [self.plan_of(play) for play in self.level.plays if not is_fallback(self.level, play)]
        first = offer_of_play(self.level, reference_play(self.level))
        offers = sorted((offer.name for offer in self.level.offers), key=lambda name: name != first)
        best = {}
        for offer in offers:
            plan = self._best_start(offer, [*best.values(), *written])
            best[offer] = self._simplify(self._improve(plan))
        for offer in offers:  # the earlier offers have not seen the later ones' moves
            best[offer] = self._winner(best[offer], [self._borrow(plan, offer) for plan in best.values()])
        return best

    def named_plans(self, offer):
        """Return the plans of the offer's best plays, as the level has them."""
        plays = named_best_plays(self.level)
        return [self.plan_of(play) for play in plays if offer_of_play(self.level, play) == offer]

    def plan_of(self, play):
        scripts = {cause: moves_for_cause(play.written or play.moves, cause) for cause in self._nights}
        knobs = dict(play.knobs_by_cause) or dict.fromkeys(self._nights, play.knobs)
        return Plan(offer_of_play(self.level, play), knobs, scripts)

    def value(self, plan):
        """Return the mean score on the nights, less a little for each move."""
        return mean(self._value_on(plan, seed) for seed in self._cause_of)

    def _value_on(self, plan, seed):
        outcome = self._run(plan, seed)
        if outcome is None:
            return 0
        return outcome.score - ATTENTION_POINTS * len(plan.scripts[self._cause_of[seed]])

    def _run(self, plan, seed):
        choices = plan.choices(self._cause_of[seed], seed)
        try:
            return self.runner.measure([choices]).get(choices)
        except BadInput:
            return None

    def _winner(self, plan, rivals, margin=CLOSE_POINTS):
        """Return the plan that is left when each rival in turn has tried to beat it."""
        for rival in rivals:
            if self._beats(rival, plan, margin):
                plan = self._without_refused_moves(rival)
        return plan

    def _beats(self, rival, plan, margin):
        """Return whether the rival gains `margin` a night where the two differ, all along from the plan's worst."""
        seeds = [seed for seed, cause in self._cause_of.items() if rival.choices(cause) != plan.choices(cause)]
        lead = 0
        for seed in sorted(seeds, key=partial(self._value_on, plan)):
            lead += self._value_on(rival, seed) - self._value_on(plan, seed) - margin
            if lead < 0:
                return False
        return lead > 0

    def _best_start(self, offer, plans):
        idle = Plan(offer, dict.fromkeys(self._nights, ()), dict.fromkeys(self._nights, ()))
        best = max(self.named_plans(offer) or [idle], key=self.value)
        return self._winner(best, [idle, *(self._borrow(plan, offer) for plan in plans)])

    def _borrow(self, plan, offer):
        """Return the plan with another offer, on the same placement and with only the moves that this offer has."""
        knobs = {}
        scripts = {}
        for cause, (seed, *_) in self._nights.items():
            kept = self._space(seed).with_offer(self._candidate(plan, seed), offer)
            knobs[cause] = plan.knobs[cause] if plan.offer == offer else kept.knobs
            scripts[cause] = tuple(line for line in plan.scripts[cause] if self._move(line, seed) in kept.moves)
        return Plan(offer, knobs, scripts)

    def _improve(self, plan):
        designed = []  # the causes for which designs have been tried
        for cause in self._searched_causes:
            seed = min(self._nights[cause], key=partial(self._value_on, plan))
            start = self._candidate(plan, seed)
            measured = vary_play(self.runner, start, seed, self._runs, with_designs=cause not in designed)
            designed += self._possible_causes(cause, BEFORE_SHIFT)
            finalists = _finalists(measured, self._value_on(plan, seed) + CLOSE_POINTS)
            plan = self._winner(plan, [self._apply(plan, seed, play) for play in finalists])
        return plan

    def _apply(self, plan, seed, play):
        """Return the plan, changed so that it becomes `play` on this night."""
        cause = self._cause_of[seed]
        plan = self._with_knobs(plan, seed, play)
        scripts = {name: list(script) for name, script in plan.scripts.items()}
        for line in plan.scripts[cause]:
            move = self._move(line, seed)
            if move is None or move in play.moves or move.verb == MoveKind.PROBE:
                continue
            for name in self._possible_causes(cause, move.at):
                scripts[name] = [other for other in scripts[name] if other != line]
        made = self._candidate(plan, seed).moves
        for move, line in zip(play.moves, self._space(seed).script(play), strict=True):
            if move in made:
                continue
            for name in self._possible_causes(cause, move.at):
                if line not in scripts[name]:
                    scripts[name].append(line)
        return replace(plan, scripts={name: tuple(script) for name, script in scripts.items()})

    def _with_knobs(self, plan, seed, play):
        """Return the plan with the play's knobs. Where those move a machine, the moves stay with their regions."""
        space = self._space(seed)
        knobs = dict(plan.knobs)
        scripts = dict(plan.scripts)
        for cause in self._possible_causes(self._cause_of[seed], BEFORE_SHIFT):
            before = space.placement(Candidate(plan.offer, knobs[cause]))
            lines = (_line_in_same_regions(line, before, space.placement(play)) for line in scripts[cause])
            scripts[cause] = tuple(dict.fromkeys(filter(None, lines)))
            knobs[cause] = play.knobs
        return Plan(plan.offer, knobs, scripts)

    def _simplify(self, plan):
        for verb in sorted(plan.verbs, key=lambda verb: verb == MoveKind.PROBE):
            simpler = plan.without_verb(verb)
            if verb == MoveKind.PROBE and simpler.depends_on_cause:
                continue
            plan = self._winner(plan, [simpler], margin=0)
        return plan

    def _without_refused_moves(self, plan):
        scripts = {}
        for cause, (seed, *_) in self._nights.items():
            outcome = self._run(plan, seed)
            submitted = zip(self._candidate(plan, seed).moves, outcome.result.moves, strict=False)
            accepted = [move for move, result in submitted if not result.refused]
            scripts[cause] = tuple(line for line in plan.scripts[cause] if self._move(line, seed) in accepted)
        return replace(plan, scripts=scripts)

    def _possible_causes(self, cause, at):
        return forecast_at(draw_night(self.level, self._nights[cause][0]), at).causes

    def _candidate(self, plan, seed):
        return candidate_of(self.level, plan.choices(self._cause_of[seed], seed))

    def _move(self, line, seed):
        """Return the move with its time on this night, or None if it is not made that night."""
        return next(iter(candidate_of(self.level, RunChoices(seed=seed, moves=(line,))).moves), None)


def nights_by_cause(level):
    """Return the seeds of the level's own night and of those that it deals."""
    nights = {cause.name: [] for cause in level.causes} or {"": []}
    for seed in (level.seed, *(checked_nights(level) or _sample_nights(level))):
        cause = cause_for_seed(level, seed).name if level.causes else ""
        nights[cause].append(seed)
    return nights


def vary_play(runner, start, seed, runs, *, with_designs=True):
    """Return the outcomes of about `runs` variations of a play on one night, and with placement of other designs.

    The explorer's own search of designs is not used: it climbs from the extremes, and misses a lone winner.
    """
    offers = tuple(offer for offer in runner.level.offers if offer.name == start.offer)
    space = PlaySpace(replace(runner.level, offers=offers), seed)
    if space.placement_rules is None:
        explorer = Explorer(space, runner, seed)
        explorer.explore(runner.runs + runs, [start])
        return explorer.measured

    measured = {}
    if with_designs:
        measured |= _winning_designs(space, start.offer, seed)
        nearby = {space.choices(play, seed): play for play in space.other_designs(start) if space.is_legal(play)}
        measured |= {nearby[choices]: outcome for choices, outcome in runner.measure(nearby).items()}
    best_other = sorted(measured, key=lambda play: -measured[play].merit)[:1]
    for play in (start, *best_other):
        explorer = Explorer(space, runner, seed)
        explorer.explore_moves(runner.runs + runs, play)
        measured |= explorer.measured
    return measured


def candidate_of(level, choices):
    moves = [parse_timed_move(line) for line in trial_on_night(level, choices).moves]
    return Candidate(choices.offer, choices.knobs).with_moves(moves)


def play_values(measured):
    """Return the score of each of an explorer's plays, less a little for each move."""
    return {play: outcome.score - ATTENTION_POINTS * len(play.moves) for play, outcome in measured.items()}


def parse_line(line):
    return parse_timed_move(resolve_page_instant(line, None))


def _winning_designs(space, offer, seed):
    """Return the outcome of each placement and first leader that wins without a move. The others stop early."""
    designs = [space.with_placement(Candidate(offer), placement) for placement in space.placement_rules.placements()]
    for name in space.design_knobs(offer):
        if name != PLACE:
            designs = [other for design in designs for other in space.knob_dial(design, name).values()]
    winners = {}
    for design in designs:
        trial = space.choices(design, seed)
        outcome = run_trials(space.level, {trial: False}, {})[trial]
        if outcome.won:
            winners[design] = outcome
    return winners


def _finalists(measured, needed):
    """Return a few of the plays that reach the `needed` value. The very best are often alike, and fit one night."""
    values = play_values(measured)
    better = sorted((play for play in values if values[play] >= needed), key=values.get, reverse=True)
    return better[:: max(1, len(better) // FINALISTS)][:FINALISTS]


def _line_in_same_regions(line, before, after):
    move = parse_line(line)
    moved = in_same_regions(move, before, after)
    return line.replace(move.text, moved.text) if moved else None


def _sample_nights(level):
    if not level.causes:
        return NIGHT_SEEDS[: SAMPLE_NIGHTS - 1]
    count = SAMPLE_NIGHTS
    if hides_cause(level):  # a change is checked under every cause
        count = ceil(SAMPLE_NIGHTS / len(level.causes))
    return [seed for cause in level.causes for seed in islice(seeds_with_cause(level, cause.name), count)]
