"""What the player's moves changed, and what three stars need. Neither gives a better play's moves away."""

from __future__ import annotations

from enum import Enum

from capgame.analyses.plays import PlayPoint
from capgame.game.results.schema import RunResult
from capgame.i18n import punctuate, tr
from capgame.levels.placement import PLACE
from capgame.levels.reference_plays import winning_plays
from capgame.views.analysis.claims import RivalScore, Statement
from capgame.views.debrief.trade_off import TradeOffView
from capgame.views.shift.plan import describe_timed_move


class Difference(Enum):
    """How a play differs from the player's, from least to most. Its sentence is the message `result.needs-VALUE`."""

    TIMING = "timing"
    NO_MOVES = "no-moves"
    A_MOVE = "a-move"
    MOVES = "moves"
    SETTING = "setting"
    SETTING_AND_MOVES = "setting-and-moves"
    LEADER = "leader"
    PLACEMENT = "placement"
    PLACEMENT_AND_MORE = "placement-and-more"
    STRATEGY = "strategy"
    STRATEGY_AND_MORE = "strategy-and-more"


def describe_move_effect(view: TradeOffView) -> str:
    """Compare the run with the same one without moves. Empty if no move was called for, or that run is unknown."""
    yours, idle, count = view.yours, view.without_moves, len(view.yours.result.moves_done)
    if yours.result.moves and not count:
        return tr("result.moves-not-done", count=len(yours.result.moves))
    if idle is None:
        could_move = any(play.choices.moves for play in view.others if play.name == yours.name)
        return tr("result.no-move") if could_move and not count else ""
    gain = yours.score - idle.score
    if yours.won != idle.won:
        text = tr("result.moves-won" if yours.won else "result.moves-lost", count=count)
    elif not yours.won:
        return ""  # the scores of losses are capped; the rows show both meters
    elif gain:
        points = tr("common.points", count=abs(gain))
        text = tr("result.moves-gained" if gain > 0 else "result.moves-cost", count=count, points=points)
    else:
        text = tr("result.moves-equal", count=count)
    return Statement(text, RivalScore(idle.choices, idle.score))


def describe_refusals(result: RunResult) -> str:
    """Name the first move that was refused or failed, with its reason, and count the others."""
    if not (refused := [move for move in result.moves if move.refused]):
        return ""
    first = refused[0]
    text = tr("result.refused", move=describe_timed_move(first.at_us, first.move), why=first.why)
    return punctuate("{} ({})", text, tr("screens.and-more", count=len(refused) - 1)) if refused[1:] else text


def describe_third_star(view: TradeOffView, needed: int) -> str:
    """Name the score, and the least that a known play changes to reach it. Empty once the run has three stars."""
    if view.yours.won and view.yours.stars == 3:
        return ""
    plays = [play for play in view.compared if play.stars == 3]
    is_advised = view.advised is not None and view.advised.stars == 3
    if not (plays or is_advised) and _has_run_all_known_plays(view):
        return tr("result.needs-unknown", score=needed)
    if not plays or view.yours.result.stopped_us is not None:
        return tr("result.needs", score=needed)
    nearest = min(plays, key=lambda play: list(Difference).index(find_difference(view.yours, play)))
    text = tr(f"result.needs-{find_difference(view.yours, nearest).value}", score=needed)
    return Statement(text, RivalScore(nearest.choices, nearest.score))


def needs_another_choice(view: TradeOffView) -> bool:
    """Return whether every known play with three stars has another strategy or setting than the player's."""
    own, plays = view.yours.choices, [play.choices for play in (view.yours, *view.compared) if play.stars == 3]
    return bool(plays) and all((play.offer, play.knobs) != (own.offer, own.knobs) for play in plays)


def find_difference(own: PlayPoint, other: PlayPoint) -> Difference:
    own_moves, other_moves = _deciding_moves(own), _deciding_moves(other)
    is_placed_alike = own.placement == other.placement
    if own.choices.offer != other.choices.offer:
        settings = [name for name, _ in other.choices.knobs if not (other.design and name == PLACE)]
        has_more = other_moves or settings or not is_placed_alike
        return Difference.STRATEGY_AND_MORE if has_more else Difference.STRATEGY
    is_otherwise_equal = own_moves == other_moves and _knobs_beside_design(own) == _knobs_beside_design(other)
    if not is_placed_alike:
        return Difference.PLACEMENT if is_otherwise_equal else Difference.PLACEMENT_AND_MORE
    if own.design != other.design and is_otherwise_equal:
        return Difference.LEADER
    if own.choices.knobs != other.choices.knobs:
        return Difference.SETTING if own_moves == other_moves else Difference.SETTING_AND_MOVES
    if not other_moves:
        return Difference.NO_MOVES
    if not own_moves:
        return Difference.A_MOVE
    return Difference.TIMING if own_moves == other_moves else Difference.MOVES


def _knobs_beside_design(play: PlayPoint) -> dict[str, str]:
    in_design = play.design.settings if play.design else {}
    return {name: value for name, value in play.choices.knobs if name not in in_design}


def _has_run_all_known_plays(view: TradeOffView) -> bool:
    """Return whether every known play has been measured. False if the level claims no win or the run ended early."""
    if view.pending or view.failed or view.yours.result.stopped_us is not None:
        return False
    return bool(winning_plays(view.level))


def _deciding_moves(play: PlayPoint) -> list[str]:
    """Leave out the refused moves, and the probes, which only inform."""
    return sorted(played.move.text for played in play.result.moves_done if not played.move.row.in_fog)
