"""The entry points: `run` plays a level, `start` opens one for stepping, and `verify` checks a replay."""

from __future__ import annotations

import warnings
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from os import PathLike, fspath
from typing import TYPE_CHECKING

from capgame.api.argument_types import require_type
from capgame.api.durations import TimeSpan, to_microseconds
from capgame.api.faults import FaultSource, add_faults
from capgame.api.game import Game
from capgame.api.headless import play as play_level
from capgame.api.levels import LevelSource, find_play, load_level, play_on_night, with_user_strategies
from capgame.api.policy import PolicySource
from capgame.api.result import Result
from capgame.api.simulation import Simulation
from capgame.errors import BadInput, Notice, Problem, list_choices
from capgame.game.config import capped_knobs
from capgame.game.headless import RunChoices, build_move_script
from capgame.game.real import SIMULATOR, choose_offer
from capgame.game.runs import PlannedRun
from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.levels.scenarios import force_cause, scenario_names
from capgame.runtime.gc import gc_paused
from capgame.runtime.named_files import read_text
from capgame.runtime.user_errors import print_notice
from capgame.strategies.registry import STRATEGIES
from capgame.strategies.strategy import Strategy
from capgame.strategies.user_strategies import is_built_in, register_strategy

if TYPE_CHECKING:
    from capgame.game.session import Session

type Knobs = Mapping[str, str | int | bool | Mapping[str, int]]


class LevelWarning(UserWarning):
    """A key of the level has no effect."""


def run(
    level: LevelSource,
    *,
    strategy: str | type[Strategy] | None = "",
    knobs: Knobs | None = None,
    seed: str | None = "",
    moves: Sequence[str] | None = (),
    faults: Sequence[FaultSource] | None = (),
    policy: PolicySource | None = None,
    until: TimeSpan | None = None,
    backend: str | None = SIMULATOR,
    play: str | None = None,
    cause: str | None = None,
) -> Result:
    """Play a level and return its result, as `capgame run` does. Raises BadInput or SimulationError.

    `level` is an id, a path, YAML text or a dict. `strategy` is one of the level's offers, your own class, or the name
    of one that is registered. `moves` and `faults` start with their time: `16s route eu n1`, `2s cut: n1 | n2 n3, for:
    6s`. A run that stops at `until` has the outcome `pending`. None means the default, for every optional argument.
    `play` names one of the level's plays, in place of `strategy`, `knobs` and `moves`. `cause` replaces the
    seed's cause. A drill plays every scenario, or only the one that `cause` names.

    With `backend` "etcd" or "redis", the level is played in real time on real servers, without `policy` or `until`.
    That raises Undecided if a server fails, or if the machine is too busy for a fair score.
    """
    if backend is not None and backend != SIMULATOR:
        from capgame.api.real_runs import play_real, real_result, reject_simulator_options

        reject_simulator_options(backend, {"policy": policy, "until": until})
        planned = _prepare(level, strategy, knobs, seed, moves, faults, play, cause, backend)
        return real_result(play_real(planned, backend))
    until_us = None if until is None else to_microseconds(until, "until")
    return _simulate(_prepare(level, strategy, knobs, seed, moves, faults, play, cause), policy, until_us)


def start(
    level: LevelSource,
    *,
    strategy: str | type[Strategy] | None = "",
    knobs: Knobs | None = None,
    seed: str | None = "",
    moves: Sequence[str] | None = (),
    faults: Sequence[FaultSource] | None = (),
    play: str | None = None,
    cause: str | None = None,
) -> Game:
    """Return a game at time 0, to be stepped. The arguments are those of `run`. Raises BadInput.

    A game is one night, so a drill needs a `cause`.
    """
    planned = _prepare(level, strategy, knobs, seed, moves, faults, play, cause)
    if planned.is_whole_drill:
        scenarios = list_choices(scenario_names(planned.loaded_level))
        raise BadInput(Problem("cause", "", tr("drill.one-scenario-to-step"), scenarios, missing=True))
    return Game(Simulation(planned))


def verify(replay: str | PathLike[str]) -> Result:
    """Simulate a replay file, its text or a share code again, and return the result if it is as claimed.

    Raises NotVerified if it differs, Undecided if it was made under other rules, and BadInput if it is malformed.
    """
    from capgame.records import verification
    from capgame.records.replay_file import BYTES_MAX
    from capgame.records.submissions.extraction import find_recordings, read_first_recording

    require_type(replay, str | PathLike, "replay", '"run.capreplay"')
    if isinstance(replay, str) and find_recordings(replay, "replay"):
        text, name = replay, "replay"
    else:
        name = fspath(replay)
        text = read_text(name, "replay", BYTES_MAX)
    sessions: list[Session] = []
    recorded = read_first_recording(text, name)
    verified = verification.verify(recorded, each_session=sessions.append)
    return Result.of_sessions(verified.result, sessions, recorded.went_back)


@gc_paused()  # until the session is garbage, so that one collection visits it instead of three
def _simulate(run: PlannedRun, policy: PolicySource | None, until_us: int | None) -> Result:
    sessions: list[Session] = []
    played = play_level(run, policy=policy, until_us=until_us, begun=sessions.append)
    return Result.of_sessions(played.result, sessions)


def _prepare(
    source: LevelSource,
    strategy: str | type[Strategy] | None,
    knobs: Knobs | None,
    seed: str | None,
    moves: Sequence[str] | None,
    faults: Sequence[FaultSource] | None,
    play: str | None,
    cause: str | None,
    backend: str = SIMULATOR,
) -> PlannedRun:
    """Validate the arguments, and return the run. Its level has the added faults and strategy, and the cause."""
    strategy, seed = ("" if strategy is None else strategy), ("" if seed is None else seed)
    require_type(seed, str | int, "seed", '"KIWI"')
    require_type(play, str | None, "play", '"reference"')
    require_type(cause, str | None, "cause", '"calm"')
    require_type(knobs, Mapping | None, "knobs", '{"r": 2}')
    moves, faults = _as_tuple(moves, "moves"), _as_tuple(faults, "faults")
    for move in moves:
        require_type(move, str, "moves", '["16s route eu n1"]')
    offer = strategy if isinstance(strategy, str) else register_strategy(strategy)
    knob_texts = tuple((name, _format_knob(value)) for name, value in (knobs or {}).items())
    choices = RunChoices(offer, str(seed), knob_texts, moves)
    loaded = load_level(source)
    adds_strategy = not isinstance(strategy, str) or _is_unoffered_user_strategy(offer, loaded)
    user_strategies = (offer,) if adds_strategy else ()
    level = add_faults(with_user_strategies(loaded, user_strategies), faults)
    if cause:
        level = force_cause(level, cause)
    if play is None:
        chosen = replace(choices, offer=offer or choose_offer(level, backend, choices.seed))
    else:
        found = find_play(loaded, play, {"strategy": offer, "knobs": knobs, "moves": moves}, "play")
        chosen = RunChoices.of_play(play_on_night(level, found, choices.seed))
    build_move_script(chosen.config(level), chosen.moves)
    if not loaded.shipped:
        _warn_about_unused_keys(loaded)
    for problem in capped_knobs(level, chosen.offer, dict(chosen.knobs)):
        print_notice(str(problem))
    return PlannedRun(level, chosen)


def _warn_about_unused_keys(level: Level) -> None:
    for problem in level.warnings:
        if isinstance(problem, Notice):
            print_notice(str(problem))
        else:
            warnings.warn(str(problem), LevelWarning, stacklevel=4)


def _is_unoffered_user_strategy(name: str, level: Level) -> bool:
    is_offered = any(name in (offer.name, offer.strategy) for offer in level.offers)
    return not is_offered and name in STRATEGIES and not is_built_in(STRATEGIES[name])


def _as_tuple[T](items: Sequence[T] | None, argument: str) -> tuple[T, ...]:
    """Take a lone string or dict as one item, not as a sequence of its letters or keys."""
    if items is None:
        return ()
    require_type(items, Iterable, argument, "[]")
    return (items,) if isinstance(items, str | Mapping) else tuple(items)  # type: ignore[return-value]


def _format_knob(value: str | int | bool | Mapping[str, int]) -> str:
    if isinstance(value, Mapping):  # a placement, or escrow's shares
        return " ".join(f"{name}:{count}" for name, count in value.items())
    if isinstance(value, bool):
        return "on" if value else "off"
    return str(value)
