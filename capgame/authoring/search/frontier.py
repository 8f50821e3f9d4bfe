"""Searches a level on one seed, confirms the plays that it finds on several, and lints the level that it proposes.

A run that the lint finds winning when it should not is a counterexample, which the next proposal takes into account.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import partial
from statistics import median, median_low
from typing import Any

from capgame.analyses.reruns.outcome import TrialOutcome, TrialOutcomes, uncapped_score
from capgame.analyses.reruns.runner import Runner
from capgame.authoring.lint.findings import LintFinding, schema_findings
from capgame.authoring.lint.linter import lint_level
from capgame.authoring.lint.outcome_cache import OutcomeCache
from capgame.authoring.lint.promises import THIRD_STAR_MIN, Promises, weak_promises
from capgame.authoring.lint.variations import OTHER_NIGHTS, PLAN_LESSON, reference_play, uses_lesson
from capgame.authoring.search.by_cause import choices_on_night, keys_by_cause, written_choices
from capgame.authoring.search.exploration import Exploration, default_runs, explore
from capgame.authoring.search.explorer import unbeaten
from capgame.authoring.search.ownership import TargetOwners, without_found_promises
from capgame.authoring.search.pruning import Pruner
from capgame.authoring.search.saved_runs import NO_SAVED_RUNS, SavedRuns
from capgame.authoring.search.targets import SearchObstacle, Targets, best_play, propose_targets
from capgame.authoring.search.tuning import Tuner, score_keys
from capgame.authoring.search.worst_case import measure_worst_cases, open_scenarios
from capgame.authoring.search.writing import NUMBERED_PLAY, own_play_names, with_proposal
from capgame.errors import BadInput
from capgame.game.config import configure_run
from capgame.game.decisions import unoffered_knobs
from capgame.game.headless import RunChoices
from capgame.game.results.schema import RunResult
from capgame.game.runs import ScoredRun
from capgame.game.sweep import sweep_seeds
from capgame.levels.editing.found_plays import found_play_names
from capgame.levels.editing.found_targets import STARS
from capgame.levels.editing.rewrite import replace_keys
from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.levels.paging import page_times
from capgame.levels.placement import PLACE
from capgame.levels.reference_plays import REFERENCE_PLAY
from capgame.runtime.pools.base import Pool
from capgame.values.page_instants import format_page_instant
from capgame.values.seed import canonical_seed

RUNS_MAX = 100_000
DEFAULT_SEEDS = 5
LINT_ROUNDS_MAX = 3
UNFINISHED_PLAY = "found so far"
SHORTCUT_SHARE = 0.25  # of the budget; these runs are extra
FRONTIER_PLAYS_MAX = 8  # neighbours on a long frontier differ by a second, which tells an author nothing


@dataclass(frozen=True, slots=True)
class SearchedPlay:
    """A play with its result on the searched seed."""

    offer: str
    knobs: tuple[tuple[str, str], ...]
    moves: tuple[str, ...]
    result: TrialOutcome

    @classmethod
    def of(cls, play: RunChoices, result: TrialOutcome) -> SearchedPlay:
        return cls(play.offer, play.knobs, play.moves, result)


@dataclass(frozen=True, slots=True)
class FoundPlay:
    """A play with its results on every seed, the searched one first. Each is that of its worst scenario."""

    name: str
    choices: RunChoices  # for any seed
    on_frontier: bool
    nights: tuple[TrialOutcome, ...]
    expect: tuple[str, ...]  # its claims on the level's own seed, where a pasted play runs

    @property
    def offer(self) -> str:
        return self.choices.offer

    @property
    def knobs(self) -> tuple[tuple[str, str], ...]:
        return self.choices.knobs

    @property
    def moves(self) -> tuple[str, ...]:
        return self.choices.moves

    @property
    def wins(self) -> int:
        return sum(night.won for night in self.nights)

    @property
    def is_idle(self) -> bool:
        return _is_idle(self.choices)

    @property
    def is_beaten_extra(self) -> bool:
        """Whether it was measured only as a candidate, and has no place in a level."""
        return self.name.startswith(NUMBERED_PLAY) and not self.on_frontier

    @property
    def median_score(self) -> int:
        return median_low(night.score for night in self.nights)

    @property
    def median_uptime(self) -> float:
        return median(night.uptime for night in self.nights)

    @property
    def median_correctness(self) -> float:
        return median(night.correctness for night in self.nights)


@dataclass(frozen=True, slots=True)
class SearchResult:
    """`plays` has a spread of the frontier, and each offer's idle and best play, from the most correct on."""

    seeds: tuple[str, ...]  # the first was searched
    budget: int
    runs: int  # of the search; confirming takes more
    exhausted: bool
    frontier: tuple[SearchedPlay, ...]  # all of it, on the searched seed
    plays: tuple[FoundPlay, ...]
    targets: Targets | SearchObstacle
    crashes: tuple[str, ...]
    unmet: tuple[LintFinding, ...]  # what the lint finds once the targets and plays are pasted
    shortcut: SearchedPlay | None = None  # earns the level's three stars without its lesson
    text: str = ""  # for `--write`: the level with the targets and plays, if there are targets
    other_promises: Promises | None = None  # they would suit the level better than the author's, which were kept
    reused: int = 0  # runs that an earlier search made
    kept: tuple[str, ...] = ()  # for `--write`: the names of the author's targets
    other_stars: tuple[int, int] | None = None  # they would suit the plays better than the author's, which were kept
    scenarios: tuple[str, ...] = ()  # those of the searched seed by whose worst a play is judged
    designs_tried: int = 0


@dataclass(frozen=True, slots=True)
class _Proposal:
    targets: Targets | SearchObstacle
    plays: tuple[FoundPlay, ...]
    unmet: tuple[LintFinding, ...] = ()
    text: str = ""
    other_promises: Promises | None = None
    other_stars: tuple[int, int] | None = None


def search_frontier(
    level: Level,
    pool: Pool,
    *,
    seed: str = "",
    budget: int | None = None,
    seed_count: int = DEFAULT_SEEDS,
    on_progress: Callable[[int], None] = lambda _runs: None,
    on_best: Callable[[SearchedPlay], None] = lambda _play: None,
    writes: bool = False,
    saved: SavedRuns = NO_SAVED_RUNS,
) -> SearchResult:
    """Find a level's best plays, and propose promises and stars that fit them. Raises BadInput for an invalid seed.

    The search makes at most `budget` runs (default: `default_runs`), but it runs each offer in every scenario.
    With `writes`, the author's targets and plays stay, and the result has the new text.
    """
    seed = configure_run(level, seed=seed).seed
    budget = default_runs(level, seed=seed) if budget is None else budget
    others = [other for other in sweep_seeds(level, seed_count) if canonical_seed(other) != canonical_seed(seed)]
    seeds = (seed, *others)[:seed_count]
    runner = Runner(level, pool, on_progress, saved=saved.search.load(level))
    try:
        explored = explore(level, runner, seed, budget, lambda play, result: on_best(SearchedPlay.of(play, result)))
        search_runs = runner.runs
        proposer = _Proposer(level, runner, seeds, explored, partial(_lint_with, level, pool, saved.lint))
        proposal = proposer.for_writing() if writes else proposer.for_pasting()
        shortcut = find_shortcut(level, runner, seed, explored.plays, int(SHORTCUT_SHARE * budget))
    finally:
        saved.search.store(level, runner.completed)
    return SearchResult(
        seeds=seeds,
        budget=budget,
        runs=search_runs,
        exhausted=explored.exhausted,
        frontier=proposer.frontier,
        plays=proposal.plays,
        targets=proposal.targets,
        crashes=tuple(map(str, runner.crashes)),
        unmet=proposal.unmet,
        shortcut=shortcut,
        text=proposal.text,
        other_promises=proposal.other_promises,
        reused=runner.reused,
        kept=_kept_targets(level, proposal.targets) if writes else (),
        other_stars=proposal.other_stars,
        scenarios=open_scenarios(level, seed),
        designs_tried=explored.designs_tried,
    )


def _kept_targets(level: Level, targets: Targets | SearchObstacle) -> tuple[str, ...]:
    has_other_stars = isinstance(targets, Targets) and targets.stars != level.score.stars
    return tuple(name for name in TargetOwners.of_level(level).author if not (name == STARS and has_other_stars))


def find_shortcut(level: Level, runner: Runner, seed: str, measured: TrialOutcomes, runs: int) -> SearchedPlay | None:
    """Return the best play that earns three stars without what `lesson.without` names.

    The main search drifts towards the lesson's moves. So if it met no such play, another searches without them.
    """
    lesson = level.lesson.without
    if not lesson:
        return None

    def shortcuts(plays: TrialOutcomes) -> TrialOutcomes:
        return {
            play: outcome
            for play, outcome in plays.items()
            if outcome.stars == 3 and not (play.knobs if lesson == PLAN_LESSON else uses_lesson(level, play))
        }

    moves = replace(level.moves, allow=tuple(verb for verb in level.moves.allow if verb not in lesson))
    restricted = replace(level, moves=moves, plan_knobs=() if lesson == PLAN_LESSON else level.plan_knobs)
    found = shortcuts(measured) or shortcuts(explore(restricted, runner, seed, runner.runs + runs).plays)
    best = max(found, key=lambda play: (found[play].score, -len(play.moves)), default=None)
    return None if best is None else SearchedPlay.of(best, found[best])


def proposed_keys(level: Level, targets: Targets | SearchObstacle, plays: Sequence[FoundPlay]) -> dict[str, Any]:
    """Return the top-level keys that replace the level's own."""
    score = {"score": score_keys(level, targets)} if isinstance(targets, Targets) else {}
    entries = [_play_keys(play.name, play, **keys_by_cause(play.choices), expect=[*play.expect]) for play in plays]
    return {**score, "plays": entries}


def best_play_keys(level: Level, play: SearchedPlay) -> dict[str, Any]:
    """Return an entry of `plays` for the best play of an unfinished search."""
    seed = play.result.result.seed
    other_seed = "" if canonical_seed(seed) == canonical_seed(level.seed) else seed
    return _play_keys(UNFINISHED_PLAY, play, seed=other_seed, expect=[_claim(_own_night(level, play.result).stars)])


def _own_night(level: Level, outcome: TrialOutcome) -> TrialOutcome:
    """Return what a play's claims are checked against: the whole drill, or else the scenario that its seed selects."""
    if level.drill:
        return outcome
    return next((scenario for scenario in outcome.scenarios if not scenario.result.cause_forced), outcome)


def _play_keys(name: str, play: FoundPlay | SearchedPlay, **others: object) -> dict[str, Any]:
    keys = {"name": name, "strategy": play.offer, "knobs": dict(play.knobs), "moves": [*play.moves], **others}
    return {key: value for key, value in keys.items() if value}


def _claim(stars: int) -> str:
    return f"stars is {stars}" if stars else "outcome is lost"


def expected_runs(level: Level, budget: int, seed_count: int) -> int:
    """Estimate the runs of a search, of pruning and confirming its plays, and of vetting a few of them."""
    budget += int(SHORTCUT_SHARE * budget) * bool(level.lesson.without)
    scenario_count = len(open_scenarios(level, level.seed)) or 1
    confirming = (FRONTIER_PLAYS_MAX + 3 * len(level.offers)) * (seed_count + 1) * scenario_count
    return budget + confirming + 3 * OTHER_NIGHTS * (scenario_count if level.drill else 1)


class _Proposer:
    """Turns the plays of a finished exploration into targets, and lints the level with them."""

    def __init__(
        self,
        level: Level,
        runner: Runner,
        seeds: Sequence[str],
        explored: Exploration,
        lint: Callable[[str], list[LintFinding]],
    ) -> None:
        self._level = level
        self._runner = runner
        self._lint = lint
        idle_runs = len(level.offers) * (len(open_scenarios(level, seeds[0])) or 1)
        has_untried_plays = not explored.exhausted and bool(level.moves.allow or level.plan_knobs)
        self._is_varied = runner.runs > idle_runs or has_untried_plays
        measured = explored.plays
        self._tried = measured
        self._frontier = unbeaten(measured, (play for play in measured if measured[play].keeps_contracts))
        self._pruned: dict[RunChoices, RunChoices] = {}
        self._owners = TargetOwners.of_level(level)
        self._pruner = Pruner(level, runner, seeds)
        self._tuner = Tuner(level, runner, seeds)
        self._tuner.starting_promises = Promises.of_level(without_found_promises(level))
        self._confirm(_finalists(level, self._frontier, measured))
        self._confirm_reference()

    @property
    def frontier(self) -> tuple[SearchedPlay, ...]:
        plays = zip(self._on_frontier, self._frontier, strict=True)
        return tuple(SearchedPlay.of(play, self._tried[tried]) for play, tried in plays)

    @property
    def _on_frontier(self) -> list[RunChoices]:
        """The frontier's plays. Those that were confirmed lack their needless moves."""
        return [self._pruned.get(play, play) for play in self._frontier]

    def for_pasting(self) -> _Proposal:
        """Return a proposal that replaces the whole of `score` and `plays`."""
        return self._propose(writes=False)

    def for_writing(self) -> _Proposal:
        """Return a proposal that keeps what the author wrote, and names other targets if those would do better."""
        self._keep_written()
        proposal = self._propose(writes=True)
        if any(self._flaws(proposal)) and proposal.targets is not SearchObstacle.REFERENCE_LOSES:
            proposal = self._with_other_promises(proposal)
        return self._with_authors_stars(proposal)

    def _with_other_promises(self, kept: _Proposal) -> _Proposal:
        """Propose again with free promises. If that goes better, take the result, or name it to the author."""
        self._tuner.kept_promises = ()
        try:
            free = self._propose(writes=True)
        except BadInput:  # the text can't take other promises
            return kept
        if isinstance(free.targets, SearchObstacle) or self._flaws(free) >= self._flaws(kept):
            return kept
        promises = free.targets.promises
        changed = promises.texts_that_differ(Promises.of_level(self._level), self._owners.given_promises)
        if not changed:
            return free
        if free.unmet:  # those promises would only lead to the next finding
            return kept
        if any(name in weak_promises(promises) for name in changed):
            return kept
        if all(name in self._owners.template for name in changed):
            return free
        return replace(kept, other_promises=promises)

    def _with_authors_stars(self, proposal: _Proposal) -> _Proposal:
        """Put the author's stars in place of the fitted ones."""
        fitted = proposal.targets
        stars = self._level.score.stars
        if STARS not in self._owners.author or isinstance(fitted, SearchObstacle) or fitted.stars == stars:
            return proposal
        targets = replace(fitted, stars=stars)
        plays = _found_plays(self._level, self._runner, self._tuner, targets, self._on_frontier)
        return self._linted(replace(proposal, targets=targets, plays=plays, other_stars=fitted.stars), writes=True)

    def _confirm(self, plays: Iterable[RunChoices]) -> None:
        """Run plays on every seed, without their needless moves."""
        pruned = self._pruner.prune(plays)
        self._pruned |= pruned
        self._tuner.confirm(pruned.values())

    def _confirm_reference(self) -> None:
        """Let the level's reference compete, because the author may know a better play than the search finds."""
        reference = reference_play(self._level)
        if reference is None:
            return
        choices = written_choices(self._level, reference)
        if reference.name in own_play_names(self._level):
            self._tuner.confirm([choices])
        else:
            self._confirm([choices])

    def _keep_written(self) -> None:
        level = self._level
        tuner = self._tuner
        tuner.plans_ahead = True
        tuner.kept_promises = self._owners.given_promises
        if (reference := reference_play(level)) and reference.name in own_play_names(level):
            tuner.kept_reference = written_choices(level, reference)
        rivals = [play for play in level.plays if play.name.startswith((UNFINISHED_PLAY, "best "))]
        commented = _offered_plays(level, _commented_plays(level))
        self._confirm([*_offered_plays(level, (written_choices(level, play) for play in rivals)), *commented])
        tuner.confirm(commented)  # as they stand too, because the comment may be about any of their moves
        for play in [*tuner.plays.values()]:  # an earlier search's moves may no longer be allowed
            if play.nights[0].refused_moves and play.choices != tuner.kept_reference:
                del tuner.plays[play.choices]

    def _learn_from(self, findings: Sequence[LintFinding]) -> bool:
        """Give the tuner the lint's counterexamples, and return whether any was new."""
        level = self._level
        tuner = self._tuner
        known = len(tuner.plays), len(tuner.tricks)
        for finding in findings:
            if run := finding.better_run:
                knobs = ((PLACE, run.knobs[PLACE]),) if level.placement else ()
                self._confirm([RunChoices(run.offer, knobs=knobs, moves=_script_of(level, run))])
            if finding.unwanted_win and (trick := TrialOutcome(finding.unwanted_win)) not in tuner.tricks:
                tuner.tricks.append(trick)
        return known != (len(tuner.plays), len(tuner.tricks))

    def _flaws(self, proposal: _Proposal) -> tuple[int, ...]:
        """Return a key that ranks proposals by their flaws.

        Less is better: no targets, then lint findings, a win without any choice or move, and a cheap third star.
        """
        targets = proposal.targets
        if isinstance(targets, SearchObstacle):
            return (True,)
        idle_wins = any(targets.stars_for(play.nights[0]) for play in proposal.plays if play.is_idle)
        return False, len(proposal.unmet), idle_wins and not self._level.lesson.choice, not _separates_wins(targets)

    def _propose(self, *, writes: bool) -> _Proposal:
        """Draft targets and plays, and revise them for a few rounds while the lint's findings teach anything new."""
        proposal = self._draft(writes=writes, varied=self._is_varied)
        for _ in range(LINT_ROUNDS_MAX):
            if isinstance(proposal.targets, SearchObstacle):
                break
            # Other promises favour other plays.
            self._confirm(_best_by_offer(self._tried, proposal.targets.promises))
            proposal = self._linted(self._draft(writes=writes), writes=writes)
            if not self._learn_from(proposal.unmet):
                break
        return proposal

    def _draft(self, *, writes: bool, varied: bool = True) -> _Proposal:
        find_targets = _targets if writes else _separating_targets
        targets = find_targets(self._level, self._tuner, varied=varied)
        return _Proposal(targets, _found_plays(self._level, self._runner, self._tuner, targets, self._on_frontier))

    def _linted(self, draft: _Proposal, *, writes: bool) -> _Proposal:
        """Return the draft with the lint's findings on the level that it gives, and with `writes` that level's text."""
        level = self._level
        keys = proposed_keys(level, draft.targets, _worth_writing(level, draft.plays) if writes else draft.plays)
        text = ""
        if writes and isinstance(draft.targets, Targets):
            text = with_proposal(level, draft.targets, keys["plays"])
        unmet = self._lint(text or replace_keys(level.source, keys))
        return replace(draft, unmet=tuple(unmet), text=text)


def _script_of(level: Level, run: RunResult) -> tuple[str, ...]:
    """Return a run's moves as a play writes them, so that they fit other nights."""
    if run.scenarios:
        return run.runbook
    pages = page_times(ScoredRun(level, run).level)
    return tuple(f"{format_page_instant(move.at_us, pages)} {move.text}" for move in run.moves)


def _is_idle(play: RunChoices) -> bool:
    return not (play.knobs or play.moves or keys_by_cause(play))


def _best_by_offer(results: Mapping[RunChoices, TrialOutcome], promises: Promises) -> list[RunChoices]:
    scores = {play: promises.score(night) if night.keeps_contracts else 0 for play, night in results.items()}
    offers = dict.fromkeys(play.offer for play in scores)
    return [best_play({play: score for play, score in scores.items() if play.offer == offer}) for offer in offers]


def _spread(frontier: Sequence[RunChoices], measured: TrialOutcomes) -> list[RunChoices]:
    """Return both ends of the frontier, and then repeatedly the play that is farthest from those already taken."""

    def distance_to_taken(play: RunChoices) -> float:
        here = measured[play]
        return min(
            abs(here.uptime - measured[other].uptime) + abs(here.correctness - measured[other].correctness)
            for other in taken
        )

    taken = list(dict.fromkeys([*frontier[:1], *frontier[-1:]]))
    while len(taken) < min(FRONTIER_PLAYS_MAX, len(frontier)):
        taken.append(max(frontier, key=distance_to_taken))
    return taken


def _finalists(level: Level, frontier: Sequence[RunChoices], measured: TrialOutcomes) -> Iterator[RunChoices]:
    """Yield the plays that are worth running on every seed."""
    promises = Promises.of_level(level)
    yield from _spread(frontier, measured)
    yield from _best_by_offer(measured, promises)
    yield from filter(_is_idle, measured)
    yield from _best_by_offer({play: measured[play] for play in measured if uses_lesson(level, play)}, promises)


def _offered_plays(level: Level, plays: Iterable[RunChoices]) -> list[RunChoices]:
    """Return the plays whose knobs a player may set."""
    return [play for play in plays if not unoffered_knobs(level, play.offer, dict(play.knobs))]


def _commented_plays(level: Level, replaced: Collection[str] = ()) -> list[RunChoices]:
    """Return the found plays that stay even if they are beaten, because the author has written about them."""
    names = [name for name in found_play_names(level, commented=True) if name not in replaced]
    return [written_choices(level, play) for play in level.plays if play.name in names]


def _worth_writing(level: Level, plays: Sequence[FoundPlay]) -> list[FoundPlay]:
    kept = _commented_plays(level, [play.name for play in plays if not play.name.startswith(NUMBERED_PLAY)])
    return [play for play in plays if not play.is_beaten_extra or play.choices in kept]


def _targets(level: Level, tuner: Tuner, *, varied: bool = True) -> Targets | SearchObstacle:
    """Return the targets to write. An offer may win unattended; the lint says whether the level allows that."""
    targets = _separating_targets(level, tuner, varied=varied)
    if isinstance(targets, Targets):
        return targets
    targets = tuner.propose([])
    if isinstance(targets, SearchObstacle) and tuner.kept_reference:
        targets = propose_targets(
            [*tuner.plays.values()], tuner.starting_promises, [], kept=tuner.kept_promises, lowest=tuner.lowest_promise
        )
        return SearchObstacle.REFERENCE_LOSES if isinstance(targets, Targets) else targets
    if targets is SearchObstacle.PROMISE_UNMET:
        return tuner.propose([], forgiving=True)
    if isinstance(targets, Targets) and (weak := weak_promises(targets.promises)):
        # A sound play that loses an odd night makes a better reference than one that wins by promising little.
        forgiving = tuner.propose([], forgiving=True)
        if isinstance(forgiving, Targets) and len(weak_promises(forgiving.promises)) < len(weak):
            return forgiving
    return targets


def _separating_targets(level: Level, tuner: Tuner, *, varied: bool) -> Targets | SearchObstacle:
    if level.products:
        return SearchObstacle.SEVERAL_PRODUCTS
    promises = tuner.starting_promises
    idle = [play for play in tuner.plays if _is_idle(play)]
    idle.sort(key=lambda play: uncapped_score(*promises.spent(tuner.plays[play].nights[0])))
    targets = tuner.propose(idle) if varied else SearchObstacle.NOTHING_TO_VARY
    if targets is SearchObstacle.IDLE_AS_GOOD and not _can_win(tuner):
        return SearchObstacle.PROMISE_UNMET
    if _separates_wins(targets) or not level.lesson.choice or level.lesson.without:
        return targets
    # Choosing the right offer may be all that such a level asks.
    for loser in idle:
        proposal = tuner.propose([loser])
        if _separates_wins(proposal):
            return proposal
        if isinstance(targets, SearchObstacle) and isinstance(proposal, Targets):
            targets = proposal
    return targets


def _can_win(tuner: Tuner) -> bool:
    """Return whether any play, even an idle one, keeps the loosest promises that may be proposed."""
    start = tuner.starting_promises
    loosest = Promises(min(start.uptime, tuner.lowest_promise), min(start.correctness, tuner.lowest_promise))
    return any(all(loosest.load(night) <= 1 for night in play.nights) for play in tuner.plays.values())


def _separates_wins(targets: Targets | SearchObstacle) -> bool:
    return isinstance(targets, Targets) and targets.stars[1] >= THIRD_STAR_MIN


def _lint_with(level: Level, pool: Pool, cache: OutcomeCache, text: str) -> list[LintFinding]:
    try:
        report = lint_level(load_text(text, level.path), pool, cache)
    except BadInput as error:
        return schema_findings(error)
    return [finding for finding in report.findings if not finding.is_note]


def _found_plays(
    level: Level, runner: Runner, tuner: Tuner, targets: Targets | SearchObstacle, frontier: Sequence[RunChoices]
) -> tuple[FoundPlay, ...]:
    ordered = sorted(tuner.plays.values(), key=lambda play: (-play.nights[0].correctness, play.nights[0].uptime))
    runs = {play.choices: choices_on_night(level, play.choices, level.seed) for play in ordered}
    results = measure_worst_cases(runner, runs.values())
    own_nights = {play: results[run] for play, run in runs.items() if run in results}
    promises = targets.promises if isinstance(targets, Targets) else Promises.of_level(level)
    reference = targets.reference if isinstance(targets, Targets) else None
    names = _name_plays(list(own_nights), _best_by_offer(own_nights, promises), reference or tuner.kept_reference)
    found = []
    for play, outcome in own_nights.items():
        night = _own_night(level, outcome)
        stars = targets.stars_for(night) if isinstance(targets, Targets) else night.stars
        expect = (_claim(stars),)
        nights = tuner.plays[play].nights
        found.append(FoundPlay(names[play], play, play in frontier, nights, expect))
    return tuple(found)


def _name_plays(
    plays: Sequence[RunChoices], best: Sequence[RunChoices], reference: RunChoices | None
) -> dict[RunChoices, str]:
    """Use the names that the lint looks for: `reference`, `best OFFER` and `idle OFFER`. The others are numbered."""
    names = {play: f"idle {play.offer}" for play in plays if _is_idle(play)}
    names |= {play: f"best {play.offer}" for play in best if not reference or play.offer != reference.offer}
    if reference:
        names[reference] = REFERENCE_PLAY
    unnamed = [play for play in plays if play not in names]
    return names | {play: f"{NUMBERED_PLAY} {number}" for number, play in enumerate(unnamed, 1)}
