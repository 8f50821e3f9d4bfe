"""Finds the edits that would give a level a win, or a move worth making. Each is played before it is advised."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from capgame.analyses.anchors import find_anchors
from capgame.analyses.reruns.outcome import TrialOutcome, TrialOutcomes
from capgame.analyses.reruns.runner import Runner
from capgame.analyses.space import Candidate, PlaySpace
from capgame.authoring.lint.promises import STAR_STEP, Promises, weak_promises
from capgame.authoring.search.diagnosis import Diagnosis
from capgame.authoring.search.edits import Edit, edit_of_targets
from capgame.authoring.search.frontier import SearchResult, search_frontier
from capgame.authoring.search.ownership import TargetOwners, without_found_promises
from capgame.authoring.search.planner import Planner, Prospect
from capgame.authoring.search.saved_runs import SavedRuns
from capgame.authoring.search.scenario_scripts import with_common_script
from capgame.authoring.search.standings import best_standings, lacks_useful_move, objects_to_idling
from capgame.authoring.search.targets import ConfirmedPlay, SearchObstacle, Targets, best_play
from capgame.authoring.search.tuning import Tuner
from capgame.authoring.search.worst_case import measure_worst_cases, worst_run
from capgame.errors import BadInput
from capgame.game.headless import RunChoices
from capgame.game.runs import PlannedRun
from capgame.i18n import join_sentences, tr
from capgame.levels.level import Level
from capgame.levels.timed_moves import parse_written_move
from capgame.runtime.pools.base import Pool
from capgame.sim.moves import VERBS
from capgame.sim.nemesis.targets import target_names
from capgame.values.units import format_fraction

RESPONSE_RUNS_MAX = 160  # for the verbs that a level doesn't allow


def find_remedies(
    level: Level, result: SearchResult, diagnosis: Diagnosis | None, pool: Pool, saved: SavedRuns
) -> list[str] | None:
    """Return a paragraph for each edit that removes what stopped the search. Any one of them is enough.

    If the diagnosis advises an edit, they come on top of that. None means that no edit was looked for, as in a
    shipped level, or that none is needed.
    """
    if level.shipped or level.products or not result.plays:
        return None
    is_lost = result.targets in (SearchObstacle.PROMISE_UNMET, SearchObstacle.CONTRACT_BROKEN)
    if not (is_lost or lacks_useful_move(level, result)):
        return None
    first_edit = diagnosis.edit if diagnosis else None
    if first_edit and not is_lost:  # it changes which play is best
        return None
    finder = _RemedyFinder(first_edit.apply(level) if first_edit else level, result, pool, saved)
    try:
        if is_lost:
            remedies = finder.for_a_win(has_other_promises=bool(result.other_promises) and not first_edit)
        else:
            remedies = finder.for_a_lesson()
    except BadInput:  # the level can't take an edit, as when a play's claim names a contract that would go
        return None
    finally:
        finder.store_runs()
    return remedies


class _RemedyFinder:
    """Plays a search's best plays on edited copies of its level."""

    def __init__(self, level: Level, result: SearchResult, pool: Pool, saved: SavedRuns) -> None:
        self._level = level
        self._result = result
        self._pool = pool
        self._saved = saved
        self._given = TargetOwners.of_level(level).given_promises
        self._runners: dict[str, tuple[Level, Runner]] = {}  # by the level's hash
        self._best = [standing.play.choices for standing in best_standings(level, result)]
        self._idle = [play.choices for play in result.plays if play.is_idle]

    def for_a_win(self, *, has_other_promises: bool) -> list[str] | None:
        """Advise a verb with which a play wins, and a `score` under which one of the known plays does."""
        tuner = self._tuner(self._level, [*self._best, *self._idle])
        if isinstance(tuner.propose([]), Targets):
            return None
        remedies = [self._advise_verb()]
        if not has_other_promises:  # those are advised instead, and have passed the lint too
            remedies.append(self._advise_score(tuner))
        return [*filter(None, remedies)]

    def for_a_lesson(self) -> list[str]:
        """Advise a verb that beats idling, and making the choice of strategy the lesson if that matters."""
        idle = [ConfirmedPlay(play.choices, play.nights) for play in self._result.plays if play.is_idle]
        remedies = [self._advise_verb(beats=idle), self._advise_choice()]
        return [*filter(None, remedies)]

    def store_runs(self) -> None:
        for level, runner in self._runners.values():
            self._saved.search.store(level, runner.completed)

    def _advise_verb(self, *, beats: Sequence[ConfirmedPlay] = ()) -> str:
        """Name the first verb with which a play wins on every seed, and earns more stars than those it `beats`."""
        for response in self._best_response_by_verb():
            edit = Edit("moves", {"allow": [*self._level.moves.allow, *_missing_verbs(self._level, response)]})
            play = replace(response, seed="")
            tuner = self._tuner(edit.apply(self._level), [play])
            targets = tuner.propose([])
            if isinstance(targets, SearchObstacle):
                continue
            if any(targets.stars_for(night) == 3 for other in beats for night in other.nights):
                continue
            nights = tuner.plays[play].nights
            return tr(
                "search.allow-verb",
                edit=edit.describe(self._level),
                play=", ".join([play.offer, *(f"{name}={value}" for name, value in play.knobs), *play.moves]),
                uptime=format_fraction(min(night.uptime for night in nights)),
                correctness=format_fraction(min(night.correctness for night in nights)),
            )
        return ""

    def _best_response_by_verb(self) -> Iterator[RunChoices]:
        """Yield the best response on the searched seed for each verb that isn't allowed, if it is any help."""
        level = self._level
        seed = self._result.seeds[0]
        permissive = Edit("moves", {"allow": [*level.moves.allow, *_addable_verbs(level)]}).apply(level)
        runner = self._runner(permissive)
        runner.budget = RESPONSE_RUNS_MAX * max(1, len(self._result.scenarios))
        unattended = measure_worst_cases(runner, (RunChoices(play.offer, seed, play.knobs) for play in self._best))
        to_beat = max(map(_score, unattended.values()), default=0) + STAR_STEP
        responses = _first_responses(permissive, unattended)
        for verb in VERBS:
            plays = [play for play in responses.get(verb, ()) if _missing_verbs(level, play)]
            outcomes = measure_worst_cases(runner, plays)
            scores = {play: _score(night) for play, night in outcomes.items() if not _has_refused_move(night)}
            if max(scores.values(), default=0) > to_beat:
                yield best_play(scores)

    def _advise_score(self, tuner: Tuner) -> str:
        """Name the contracts to drop if every play breaks one, and as few promises as possible to loosen.

        A promise is not loosened so far that it means little.
        """
        level = self._level
        keys = {}
        if tuner.propose([]) is SearchObstacle.CONTRACT_BROKEN:
            keys["contracts"] = max(map(self._kept_contracts, tuner.plays.values()), key=len)
            tuner = self._tuner(Edit("score", keys).apply(level), list(tuner.plays))
        for kept in dict.fromkeys([self._given, *((name,) for name in reversed(self._given)), ()]):
            tuner.kept_promises = kept
            targets = tuner.propose([])
            if isinstance(targets, SearchObstacle):
                continue
            loosened = targets.promises.texts_that_differ(Promises.of_level(level), self._given)
            if not any(name in loosened for name in weak_promises(targets.promises)):
                edit = edit_of_targets(level, {**keys, **loosened})
                return tr("search.loosen", edit=edit.describe(level), offer=targets.reference.offer)
        return ""

    def _advise_choice(self) -> str:
        """Advise `lesson.choice` as the only lesson, if the lint agrees after the same search that the choice matters.

        That may take other promises too, which the advice then names.
        """
        level = self._level
        if (level.lesson.choice and not level.lesson.without) or len(level.offers) == 1:
            return ""
        edit = Edit("lesson", {"choice": "on"}, drops_other_keys=bool(level.lesson.without))
        try:
            again = self._search_again(edit.apply(level))
        except BadInput:  # the text can't take the result
            return ""
        advice = tr("search.only-choice" if level.lesson.without else "search.teach-choice", edit=edit.describe(level))
        objections = [found for found in again.unmet if found.rule == "choice" or objects_to_idling(level, found)]
        if isinstance(again.targets, Targets) and not objections:
            return advice
        if again.other_promises is None:
            return ""
        changed = again.other_promises.texts_that_differ(Promises.of_level(level), self._given)
        also = tr("search.choice-needs", edit=edit_of_targets(level, changed).describe(level))
        return join_sentences(advice, also)

    def _search_again(self, level: Level) -> SearchResult:
        seeds = self._result.seeds
        budget = self._result.budget
        return search_frontier(
            level, self._pool, seed=seeds[0], budget=budget, seed_count=len(seeds), writes=True, saved=self._saved
        )

    def _kept_contracts(self, play: ConfirmedPlay) -> list[str]:
        results = [scenario.result for night in play.nights for scenario in night.scenarios]
        broken = [name for result in results for name, state in result.contracts.items() if state == "broken"]
        return [name for name in self._level.score.contracts if name not in broken]

    def _tuner(self, level: Level, plays: Sequence[RunChoices]) -> Tuner:
        tuner = Tuner(level, self._runner(level), self._result.seeds)
        tuner.plans_ahead = True
        tuner.kept_promises = self._given
        tuner.starting_promises = Promises.of_level(without_found_promises(level))
        tuner.confirm(plays)
        return tuner

    def _runner(self, level: Level) -> Runner:
        if level.hash not in self._runners:
            self._runners[level.hash] = level, Runner(level, self._pool, saved=self._saved.search.load(level))
        return self._runners[level.hash][1]


def _score(night: TrialOutcome) -> int:
    return round(night.balance) if night.keeps_contracts else 0


def _has_refused_move(outcome: TrialOutcome) -> bool:
    """Return whether a move is refused in every scenario. In some, it may simply not be needed."""
    return all(scenario.refused_moves for scenario in outcome.scenarios)


def _first_responses(level: Level, unattended: TrialOutcomes) -> dict[str, list[RunChoices]]:
    """Return, by verb, the responses at the start of a fault in each play's worst scenario."""
    by_verb: dict[str, list[RunChoices]] = {}
    for play, outcome in unattended.items():
        space = PlaySpace(level, play.seed, worst_run(level, play, outcome).cause)
        planner = Planner(space, find_anchors(space.level, play.seed))
        for variation in planner.other_plans(Candidate(play.offer, play.knobs)):
            response = variation.play
            if variation.prospect is not Prospect.HIGH or not space.is_playable(response):
                continue
            if not _boots_in_dead_region(PlannedRun(level, space.choices(response, play.seed)).level, response):
                script = with_common_script(level, play, space.script(response))
                by_verb.setdefault(response.moves[0].verb, []).append(script)
    return by_verb


def _boots_in_dead_region(night: Level, play: Candidate) -> bool:
    """Return whether a play boots a machine whose whole region goes down. The simulator allows that; reality won't."""
    dead = [name for fault in night.faults if fault.spec.crashes for name in target_names(fault)]
    return any(move.row.boots and night.cluster.region_of(move.args[0]) in dead for move in play.moves)


def _addable_verbs(level: Level) -> list[str]:
    """Return the verbs that the level could allow. One such as `thaw` comes with the verb that it undoes."""
    return [verb for verb, row in VERBS.items() if row.origin.name == verb and verb not in level.moves.allow]


def _missing_verbs(level: Level, play: RunChoices) -> list[str]:
    verbs = (parse_written_move(level, line).row.origin.name for line in play.moves)
    return [verb for verb in dict.fromkeys(verbs) if verb not in level.moves.allow]
