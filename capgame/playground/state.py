"""The playground's work in progress, and how an edit affects its running simulation."""

from __future__ import annotations

from dataclasses import replace
from typing import NamedTuple

from capgame.errors import BadInput
from capgame.game.config import RunConfig, configure_run
from capgame.game.operator.rules import check_move
from capgame.game.past import RewindableRun
from capgame.game.script import TimedMoves
from capgame.levels.level import Hazards, Level, has_traffic
from capgame.levels.loader import load_text
from capgame.levels.sections.display import DisplaySpec, ScreenDetail
from capgame.levels.sections.rules import MoveRules
from capgame.playground.free_play import is_free_play
from capgame.playground.settings import StrategySetting
from capgame.sim.moves import VERBS, Move
from capgame.sim.moves.attention import UNLIMITED_ATTENTION
from capgame.strategies import STRATEGIES
from capgame.values.units import SECOND_US


class PlaygroundState(NamedTuple):
    """The level's text, the moves made so far, and the current time `at` in microseconds.

    `pins` are the player's own points in the comparison of strategies. They are not part of the level.
    """

    text: str
    moves: TimedMoves = ()
    at: int = 0
    pins: tuple[StrategySetting, ...] = ()

    @property
    def level(self) -> Level:
        """The level as others will play it."""
        return load_text(self.text, "playground")

    @property
    def config(self) -> RunConfig:
        """The run configuration for the playground, where moves are unlimited."""
        return configure_run(with_unlimited_moves(self.level))

    @property
    def past(self) -> RewindableRun:
        """The run to replay to reach this state. Moves that an edit has made illegal are left out."""
        config = self.config
        moves = tuple((at, move) for at, move in self.moves if at <= self.at and _is_legal(config, move))
        return RewindableRun(config, moves, min(self.at, config.level.duration_us))


def only_adds_future_events(old: RunConfig, new: RunConfig, now: int) -> bool:
    """Return whether `new` only appends faults and requests after `now`, so that nothing needs replaying."""
    before, after = old.level, new.level
    for old_events, new_events in ((before.faults, after.faults), (before.requests, after.requests)):
        if new_events[: len(old_events)] != old_events or any(
            added.at <= now for added in new_events[len(old_events) :]
        ):
            return False
    without_additions = replace(
        after, faults=before.faults, requests=before.requests, hash=before.hash, source=before.source
    )
    return replace(new, level=without_additions) == old


def resume_time_after_edit(state: PlaygroundState, text: str) -> int:
    """Return the time at which to continue after the level's text changes to `text`.

    That is a second before the first new fault or request in the past, or 0 if the night is over. The clock stays where
    it is if going back would undo a move.
    """
    before = state.config.level
    after = PlaygroundState(text).config.level
    added = [fault.at for fault in after.faults if fault not in before.faults and fault.at <= state.at]
    added += [request.at for request in after.requests[len(before.requests) :] if request.at <= state.at]
    if added:
        resume_at = max(0, min(added) - SECOND_US)
    elif state.at >= before.duration_us - SECOND_US:
        resume_at = 0
    else:
        return state.at
    return state.at if any(at > resume_at for at, _ in state.moves) else resume_at


def without_overruled_tuning(state: PlaygroundState, text: str) -> TimedMoves:
    """Return the moves, except `tune` moves that would undo the choice of strategy or knob that `text` makes."""
    old, new = state.config, PlaygroundState(text).config
    changed = {name for name, value in old.knob_texts.items() if new.knob_texts.get(name) != value}
    return tuple(
        (at, move)
        for at, move in state.moves
        if not (move.knob_change and (old.strategy is not new.strategy or move.args[0] in changed))
    )


def _is_legal(config: RunConfig, move: Move) -> bool:
    try:
        check_move(config, move)
    except BadInput:
        return False
    return True


def with_unlimited_moves(level: Level) -> Level:
    """Return the level with every verb and live knob allowed, unlimited attention, and the playground's display."""
    moves = MoveRules(UNLIMITED_ATTENTION, SECOND_US, tuple(VERBS), live_knobs(level))
    details = [ScreenDetail.KNOBS.value]  # until the player asks for all
    if has_traffic(level) and not is_free_play(level):
        details.append(ScreenDetail.SCORE.value)
    else:  # the player makes up the night and switches strategies, which must not rename the meter
        level = replace(level, hazards=Hazards())
    return replace(level, moves=moves, show=DisplaySpec(tuple(details), level.show.values if level.show else ()))


def live_knobs(level: Level) -> tuple[str, ...]:
    """Return the knobs that can be changed during a run. With several products, each has its product's prefix."""
    owners = [(f"{product.name}.", product.offers) for product in level.products] or [("", level.offers)]
    return tuple(
        dict.fromkeys(
            prefix + knob.name
            for prefix, offers in owners
            for offer in offers
            for knob in STRATEGIES[offer.strategy].knobs.values()
            if knob.live and (not knob.opt_in or knob.name in dict(offer.presets))
        )
    )
