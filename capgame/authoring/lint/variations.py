"""Derive lint trials from a level: variations of its reference play, and simple scripts that should not win.

The reference is the play named `reference`, the author's proof that the level can be won.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace
from itertools import islice

from capgame.analyses.reruns.trials import make_trial, trial_of_play, trial_on_night
from capgame.analyses.space import useful_first_moves
from capgame.authoring.lint.scenarios import choices_for_any_scenario, level_in_scenario, trial_per_scenario
from capgame.game.headless import RunChoices
from capgame.levels.forecast import forecast_at, is_foretold
from capgame.levels.layouts import night_before_placement
from capgame.levels.level import Level
from capgame.levels.nights import NIGHT_SEEDS, draw_night, resolve_play, seeds_with_cause
from capgame.levels.paging import console_opens_at, fault_page_time, page_times
from capgame.levels.reference_plays import REFERENCE_PLAY
from capgame.levels.scenarios import force_cause, is_cause_forced, nights_by_scenario
from capgame.levels.sections.plays import Play
from capgame.levels.timed_moves import parse_written_move
from capgame.sim.moves import Move, MoveKind
from capgame.sim.moves.parser import parse_timed_move
from capgame.values.seed import canonical_seed
from capgame.values.units import SECOND_US, format_duration

PLAN_LESSON = ("plan",)

REACTION_TIME_US = 8 * SECOND_US  # the time that a person needs to read a page, decide and type
PLANNING_SLACK_US = 3 * SECOND_US
OTHER_NIGHTS = 10


def reference_play(level: Level) -> Play | None:
    """Return the play named `reference`, or None."""
    return next((play for play in level.plays if play.name == REFERENCE_PLAY), None)


def timed_moves(level: Level, play: Play) -> list[tuple[int, Move]]:
    """Return a play's moves with their times in microseconds, in time order. A drill's play needs a scenario."""
    moves = [parse_timed_move(text) for text in trial_of_play(level, play).moves]
    return [(move.at or 0, move) for move in moves]


def latest_page_time(level: Level, at: int, seed: str = "") -> int | None:
    """Return the time of the night's last page at or before `at`, or None."""
    return max((page_time for page_time in page_times(draw_night(level, seed)) if page_time <= at), default=None)


def is_forewarned(level: Level, at: int, seed: str = "") -> bool:
    """Return whether the forecast at this time has a fault or a crowd that a move could answer."""
    forecast = forecast_at(night_before_placement(level, seed), at)
    return bool(forecast.faults or forecast.crowds)


def precedes_surprise(level: Level, at: int, seed: str = "") -> bool:
    """Return whether an unannounced fault comes next, sooner than any announced fault or change of a crowd."""
    night = night_before_placement(level, seed)
    forecast = forecast_at(night, at)
    expected = [fault.begins.low for fault in forecast.faults]
    expected += [step.begins for steps in forecast.crowds.values() for step in steps if step.begins > at]
    hidden = (fault for fault in night.faults if not any(announced.may_be(fault) for announced in forecast.faults))
    return any(at <= fault.at < min(expected, default=night.duration_us) for fault in hidden)


def _can_be_planned(night: Level, page: int, move: Move) -> bool:
    """Return whether the move's page brought no news, or the move meets the start or end of a foretold fault."""
    if not night.forecast:
        return False
    foretold = [fault for fault in night.faults if is_foretold(night, fault, min(page, fault.at) - 1)]
    surprises = (fault for fault in night.faults if fault not in foretold)
    if not any(page - REACTION_TIME_US <= fault.at <= page or fault_page_time(fault) == page for fault in surprises):
        return True
    times = (at for fault in foretold for at in (fault.at, fault.at + (fault.for_us or 0)))
    return any(abs((move.at or 0) + move.row.takes_us - at) <= PLANNING_SLACK_US for at in times)


def delayed_moves(level: Level, play: Play, *, plans_ahead: bool = False) -> list[Move]:
    """Delay each page's moves together, so that the first comes at least `REACTION_TIME_US` after the page.

    Moves before the first page keep their times. A recovery that the delay would push past the end of the shift keeps
    its time too, and so does an undo: they respond to the heal, which comes no later for a slow player. With
    `plans_ahead`, so do the moves that answer the forecast.
    """
    level = level_in_scenario(level, play.scenario)
    delays: dict[int | None, int] = {None: 0}
    moved: list[Move] = []
    for at, move in timed_moves(level, play):
        page = latest_page_time(level, at, play.seed)
        if page is not None and plans_ahead and _can_be_planned(night_before_placement(level, play.seed), page, move):
            page = None
        if page is not None:
            delays.setdefault(page, max(0, page + REACTION_TIME_US - at))
        follows_heal = (move.row.recovers or move.row.undoes) and bool(moved) and (moved[-1].at or 0) <= at
        is_too_late = at + delays[page] + move.row.takes_us >= level.duration_us
        moved.append(replace(move, at=at if follows_heal and is_too_late else at + delays[page]))
    return sorted(moved, key=lambda move: move.at or 0)


def delayed_trial(level: Level, play: Play, *, plans_ahead: bool = False) -> RunChoices:
    """Return the play as a slow player would play it."""
    return replace(
        trial_of_play(level, play),
        moves=tuple(move.line for move in delayed_moves(level, play, plans_ahead=plans_ahead)),
    )


def other_night_seeds(level: Level, play: Play) -> list[str]:
    """Return `OTHER_NIGHTS` seeds other than the level's and the play's, which are the same on every call."""
    taken = {canonical_seed(level.seed), canonical_seed(play.seed or level.seed)}
    return [*islice((name for name in _seeds_cycling_causes(level) if name not in taken), OTHER_NIGHTS)]


def other_night_trials(level: Level, play: Play) -> list[RunChoices]:
    return [trial_of_play(level, resolve_play(level, play, seed)) for seed in other_night_seeds(level, play)]


def _seeds_cycling_causes(level: Level) -> Iterable[str]:
    """Return seeds that cycle through the causes. The first cause comes last, since the level's own seed has it."""
    if level.drill or not level.causes:
        return NIGHT_SEEDS
    seeds_per_cause = [seeds_with_cause(level, cause.name) for cause in (*level.causes[1:], level.causes[0])]
    return (seed for seeds in zip(*seeds_per_cause, strict=False) for seed in seeds)


def play_per_cause(level: Level, play: Play) -> dict[str, Play]:
    """Return the play in each scenario, by name, with clock times. Without scenarios, the only key is ""."""
    plays = {}
    for name, trial in trial_per_scenario(level, choices_for_any_scenario(level, play)).items():
        variant = resolve_play(level_in_scenario(level, name), play, trial.seed)  # its design may depend on the cause
        plays[name] = replace(variant, moves=trial.moves, scenario=trial.cause)
    return plays


def scored_plays(level: Level, play: Play) -> dict[str, Play]:
    """Return the runs of a play that each get a score: one for each scenario, or a whole drill under the key ""."""
    return {"": play} if level.drill else play_per_cause(level, play)


def play_on_second_night(level: Level, play: Play, scenario: str) -> Play | None:
    """Return the play on the first other night whose seed selects the scenario.

    Return None if there is none, as in a drill, or if `scenario` is empty.
    """
    if not scenario:
        return None
    for seed in other_night_seeds(level, play):
        if not is_cause_forced(draw_night(force_cause(level, scenario), seed), seed):
            return resolve_play(level, play, seed)
    return None


def fixed_timing_trials(level: Level, play: Play) -> list[RunChoices]:
    """Return the play on other nights, but with the exact moves and times of its own night."""
    moves = trial_of_play(level, play).moves
    return [replace(trial, moves=moves) for trial in other_night_trials(level, play)]


def cause_blind_scripts(level: Level, play: Play) -> dict[str, RunChoices]:
    """Return the choices of a player who reads the pages but never diagnoses the cause.

    Each cause's name maps to the play for that cause, whose moves have no condition. The key "" has all causes' moves
    combined. A script that several causes share appears only under the first.
    """
    seed = play.seed or level.seed
    fixes = {cause.name: resolve_play(force_cause(level, cause.name), play, seed) for cause in level.causes}
    fixes[""] = replace(play, moves=tuple(dict.fromkeys(move for fix in fixes.values() for move in fix.moves)))
    scripts: dict[str, RunChoices] = {}
    for name, fix in fixes.items():
        script = replace(trial_of_play(level, fix), moves=fix.moves)
        if script not in scripts.values():
            scripts[name] = script
    return scripts


def trial_without_lesson(level: Level, play: Play) -> RunChoices:
    """Return the play without the verbs, or the plan, that `lesson.without` names."""
    trial = trial_of_play(level, play)
    if level.lesson.without == PLAN_LESSON:
        return replace(trial, knobs=())
    kept = tuple(text for text in trial.moves if parse_written_move(level, text).verb not in level.lesson.without)
    return replace(trial, moves=kept)


def idle_trials(level: Level) -> list[RunChoices]:
    """Return one trial without moves for each offer."""
    return [make_trial(level, offer=offer.name) for offer in level.offers]


def route_all_to_one_node_trials(level: Level) -> Iterator[RunChoices]:
    """Yield, for each offer and node, a trial that routes all clients to that node as soon as the console opens."""
    if MoveKind.ROUTE not in level.moves.allow:
        return
    groups = [region.name for region in level.cluster.regions if region.clients]
    at = _at_page(1) if level.drill else format_duration(console_opens_at(level))
    for idle in idle_trials(level):
        for node in level.cluster.nodes:
            yield trial_on_night(level, replace(idle, moves=tuple(f"{at} route {group} {node}" for group in groups)))


def page_instants(level: Level) -> list[str]:
    """Return the instant of each page as a move writes it. A drill has as many as its scenario with the most."""
    nights = nights_by_scenario(level).values() if level.drill else [level]
    count = max(len(page_times(night)) for night in nights)
    return [_at_page(number) for number in range(1, count + 1)]


def _at_page(number: int) -> str:
    return f"page {number} + 0s"


def single_move_trials(level: Level) -> Iterator[RunChoices]:
    """Yield each single move at each page, for every offer, except the moves of the lesson.

    With several products only the reference's offer is tried, because the offers are all combinations.
    """
    play = reference_play(level)
    bases = (
        idle_trials(level) if not level.products or play is None else [replace(trial_of_play(level, play), moves=())]
    )
    for idle in bases:
        moves = [move for move in useful_first_moves(level, idle.offer) if move.verb not in level.lesson.without]
        for instant in page_instants(level):
            for move in moves:
                yield trial_on_night(level, replace(idle, moves=(f"{instant} {move.text}",)))


def opening_move_trials(level: Level) -> Iterator[RunChoices]:
    """Yield trials that act at time 0, before any page: each single move, and all of the reference's moves.

    Yields nothing if the console opens only at the first page.
    """
    if level.drill or console_opens_at(level):
        return
    yield from route_all_to_one_node_trials(level)
    for offer in level.offers:
        for move in useful_first_moves(level, offer.name):
            yield replace(make_trial(level, offer=offer.name), moves=(replace(move, at=0).line,))
    play = reference_play(level)
    if play is not None and play.moves:
        trial = trial_of_play(level, play)
        yield replace(trial, moves=tuple(replace(parse_timed_move(text), at=0).line for text in trial.moves))


def move_verbs(level: Level, choices: RunChoices) -> list[str]:
    """Return the verbs of the moves, each once. The moves may have pages and conditions."""
    return [*dict.fromkeys(parse_written_move(level, text).verb for text in choices.moves)]


def uses_lesson(level: Level, trial: RunChoices) -> bool:
    return any(verb in level.lesson.without for verb in move_verbs(level, trial))
