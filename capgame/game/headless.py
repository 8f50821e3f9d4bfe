"""Plays a level without a screen, to its end or up to a given time. `capgame.api` is built on it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Self, TypedDict, Unpack

from capgame.game.config import RunConfig, configure_run
from capgame.game.operator.rules import check_move
from capgame.game.results.builder import build_result
from capgame.game.results.schema import RunResult, worst_product_index
from capgame.game.script import ScriptRunner, SessionHook
from capgame.game.service import Service
from capgame.game.session import Session
from capgame.levels.level import Level
from capgame.levels.sections.plays import Play
from capgame.levels.timed_moves import check_move_time, moves_on_night, parse_written_move
from capgame.runtime import gc
from capgame.sim.moves import Move
from capgame.sim.stepped import run_headless


@dataclass(frozen=True, slots=True)
class HeadlessRun:
    """A finished or stopped run, with its result.

    `session` is left where the run stopped. `judged` is the settled session that the result was computed from, which is
    a separate one if the run stopped early.
    """

    config: RunConfig
    moves: tuple[Move, ...]
    session: Session
    result: RunResult
    judged: Session
    level_arguments: tuple[str, ...] = ()  # how a command names the level, if faults or strategies were added to it

    @property
    def service(self) -> Service:
        """The service that the result describes: the worst one, if there are several."""
        return self.judged.services[worst_product_index(self.result.products)]

    @property
    def trace(self) -> list[str]:
        """The lines of the trace; empty unless the run had `keep_trace`."""
        return self.session.timeline.trace.kept


def no_hook(_: Session) -> None:
    """Do nothing; the default session hook."""


@gc.gc_paused()
def run_level(
    level: Level,
    *,
    strategy: str = "",
    knobs: Mapping[str, str] | None = None,
    seed: str = "",
    cause: str = "",
    moves: Sequence[str] = (),
    until_us: int | None = None,
    keep_trace: bool = False,
    traced: bool = True,
    kernel: str = "stepped",
    hooks: Sequence[tuple[int, SessionHook]] = (),
    begun: SessionHook = no_hook,
) -> HeadlessRun:
    """Play a level with a script of moves such as `16s route eu n1`. Raises BadInput.

    Moves with the same time are submitted in the order given. Each of `hooks` is called at its time, after that
    instant's moves. `begun` is called with each session before it runs, so that another thread can show progress.

    A run that stops at `until_us` is scored as if its faults ended there. This uses a second session, so that the first
    stays as it stopped.

    This is one night, and so only one scenario of a drill. `PlannedRun.play` plays them all.
    """
    config = configure_run(level, offer=strategy, knobs=knobs, seed=seed, cause=cause)
    script = build_move_script(config, moves)
    session = Session(config, kernel=kernel, keep_trace=keep_trace, traced=traced)
    begun(session)
    if until_us is None or until_us >= level.duration_us:
        _run_script(session, script, level.duration_us, hooks, settle=True)
        return HeadlessRun(config, tuple(move for _, move in script), session, build_result(session), session)
    _run_script(session, script, until_us, hooks)
    settled = Session(config, traced=traced)
    begun(settled)
    _run_script(settled, script, until_us, settle=True)
    return HeadlessRun(config, tuple(move for _, move in script), session, build_result(session, settled), settled)


class SessionOptions(TypedDict, total=False):
    """The keyword arguments of `run_level` that control who observes a run."""

    keep_trace: bool
    traced: bool
    hooks: Sequence[tuple[int, SessionHook]]
    begun: SessionHook  # called with each new session, before it runs


class RunOptions(SessionOptions, total=False):
    """`SessionOptions`, and how far the run goes."""

    until_us: int | None


@dataclass(frozen=True, slots=True)
class RunChoices:
    """Everything that determines a run of a level. Empty strings mean the level's defaults."""

    offer: str = ""
    seed: str = ""
    knobs: tuple[tuple[str, str], ...] = ()
    moves: tuple[str, ...] = ()
    cause: str = field(default="", kw_only=True)  # a name for `force_cause`

    @classmethod
    def of_play(cls, play: Play) -> Self:
        return cls(play.strategy, play.seed, play.knobs, play.moves, cause=play.scenario)

    def config(self, level: Level) -> RunConfig:
        """Return the configuration for these choices. Raises BadInput if the level does not allow them."""
        return configure_run(level, offer=self.offer, knobs=dict(self.knobs), seed=self.seed, cause=self.cause)

    def run(self, level: Level, **options: Unpack[RunOptions]) -> HeadlessRun:
        """Play the level with these choices. Raises BadInput if the level does not allow them."""
        try:
            knobs = dict(self.knobs)
            return run_level(
                level, strategy=self.offer, knobs=knobs, seed=self.seed, cause=self.cause, moves=self.moves, **options
            )
        except Exception as error:
            note = ChoicesNote(repr(self))
            note.choices = self
            error.add_note(note)
            raise


class ChoicesNote(str):
    """A note on an exception that says which run raised it. Notes survive the way back from a worker process."""

    __slots__ = ("choices",)
    choices: RunChoices


def _run_script(
    session: Session,
    script: Sequence[tuple[int, Move]],
    until: int,
    hooks: Sequence[tuple[int, SessionHook]] = (),
    *,
    settle: bool = False,
) -> None:
    async def main() -> None:
        await ScriptRunner(session, script, hooks).advance(until)
        if settle:
            await session.settle()

    run_headless(session.timeline, main)


async def finish_run(session: Session) -> RunResult:
    """Settle a session that has reached the end of its shift, and return its result."""
    await session.settle()
    return build_result(session)


def build_move_script(config: RunConfig, moves: Sequence[str]) -> list[tuple[int, Move]]:
    """Parse script lines into (time, move) pairs, earliest first, without those whose `if` names other causes.

    Raises BadInput if a move is not allowed, or if its time fails `check_move_time`.
    """
    for line in moves:
        check_move(config, parse_written_move(config.level, line))
        check_move_time(config.level, config.seed, line)
    return [(move.at or 0, move) for move in moves_on_night(config.level, moves)]
