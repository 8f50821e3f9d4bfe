"""Lists the plays next to a play. An emergency move comes together with what undoes or completes it.

All that the planner knows about a move is its row in `VERBS`, and all that it knows about a level is its `Anchors`.
"""

from __future__ import annotations

import math
from collections.abc import Hashable, Iterator, Sequence
from dataclasses import dataclass, replace
from enum import IntEnum

from capgame.analyses.anchors import NEAR_US, Anchors
from capgame.analyses.reruns.outcome import TrialOutcome
from capgame.analyses.space import Candidate, PlaySpace
from capgame.sim.moves import Move
from capgame.values.units import SECOND_US

COARSE_STEPS, FINE_STEPS = (8, 4), (2, 1)  # in seconds, or in settings of a knob or an amount
COMPENSATION_FACTORS = (0.9, 0.75, 1.1)


class Prospect(IntEnum):
    """The points that a change is assumed to gain until it has been tried."""

    HIGH = 30
    MEDIUM = 12
    LOW = 4


@dataclass(frozen=True, slots=True)
class Variation:
    play: Candidate
    change: Hashable  # equal for the same change to another play, which will probably gain about as much
    prospect: Prospect


class Planner:
    def __init__(self, space: PlaySpace, anchors: Anchors) -> None:
        self._space = space
        self._anchors = anchors

    def other_plans(self, parent: Candidate) -> Iterator[Variation]:
        """Yield the play with a response more or less, or with another in place of one."""
        play = _without_compensation(parent)
        moves = [move for move in self._space.first_moves(play.offer, play.knobs) if not move.row.compensates]
        for move in moves:
            for at, prospect in self._times_for(move):
                yield from self._with_room_for(play, replace(move, at=at), prospect)
        for move in play.moves:
            rest = self._without_response(play, move)
            yield Variation(rest, ("without", move, _appointments(play)), Prospect.MEDIUM)
            for other in (other for other in moves if other.verb == move.verb and other.text != move.text):
                for variation in self._with_response(rest, replace(other, at=move.at), Prospect.MEDIUM):
                    yield replace(variation, change=(variation.change, move))
            if (undo := self._space.undo(play, move)) and not self._undoing(play, move):
                times = (*self._anchors.heals, *self._anchors.later, *self._anchors.onsets)
                for timed in (replace(undo, at=at) for at in times if at > (move.at or 0)):
                    yield Variation(play.with_moves([*play.moves, timed]), (move, timed), Prospect.MEDIUM)

    def adjustments(self, parent: Candidate) -> Iterator[Variation]:
        """Yield the play with one machine, knob, time or amount changed."""
        play = _without_compensation(parent)
        for design in self._space.other_designs(play):
            yield Variation(design, (play.knobs, design.knobs), Prospect.MEDIUM)
        for name, own in self._space.planned_values(play).items():
            if name in self._space.design_knobs(play.offer):
                continue
            dial = self._space.knob_dial(play, name)
            for value in _settings_around(list(dial), own):
                yield Variation(dial[value], (name, own, value), Prospect.HIGH)
        for move in parent.moves:
            base = parent if move.row.compensates else play
            for other, prospect in self._adjusted(parent.offer, move):
                changed = base.with_move_replaced(base.moves.index(move), other)
                is_premature = self._is_undoing(base, move) and self._is_just_before_heal(other.at or 0)
                if self._keeps_order(base, move, other) and not is_premature:
                    yield Variation(changed, (move, other), prospect)

    def compensated(self, play: Candidate, outcome: TrialOutcome) -> Candidate | None:
        """Return the play with compensation for what it left unhonoured; None if it has some, or none is possible."""
        count = outcome.refundable
        move = next((move for move in self._space.first_moves(play.offer, play.knobs) if move.row.compensates), None)
        if not count or move is None or play != _without_compensation(play):
            return None
        at = self._space.nearest_time(move, max(self._anchors.heals or self._space.instants[-2:][:1]))
        return play.with_moves([replace(_with_amount(move, str(count)), at=at), *play.moves])

    def undone_at_heals(self, play: Candidate) -> Candidate:
        """Return the play with each undoing move at the heal after what it undoes. A free one is added if missing."""
        moves = list(play.moves)
        for move in play.moves:
            undoing = self._undoing(play, move)
            if self._is_undoing(play, move) or not self._space.undo(play, move):
                continue
            if (timely := self._follow_up(play, move)) and timely not in moves and (undoing or not timely.cost):
                moves = [*(other for other in moves if other != undoing), timely]
        return play.with_moves(moves)

    def with_a_response_less(self, play: Candidate) -> list[Candidate]:
        return [self._without_response(play, move) for move in play.moves if not self._is_undoing(play, move)]

    def outline(self, play: Candidate) -> Hashable:
        """Return what plays share if they differ only in knobs, amounts and the timing within an incident."""
        moves = (
            (
                sum(at - NEAR_US <= (move.at or 0) for at in self._anchors.onsets),
                move.verb,
                move.args[: len(move.args) - bool(self._space.amounts(play.offer, move))],
            )
            for move in _without_compensation(play).moves
        )
        # A response may save a placement that is poor without one, so each stays a starting point.
        placement = () if play.moves else self._space.placement(play)
        return play.offer, placement, *sorted(moves)

    def changes_later_faults(self, play: Candidate) -> bool:
        """Return whether a later fault meets another leader than it would without the play's moves."""
        return bool(_appointments(play, self._anchors.onsets[-1] - NEAR_US - 1))

    def _times_for(self, move: Move) -> list[tuple[int, Prospect]]:
        anchors = self._anchors
        if move.row.recovers:
            return [(at, Prospect.MEDIUM) for at in anchors.heals or anchors.onsets]
        lead_us = math.ceil(move.row.takes_us / SECOND_US) * SECOND_US
        onsets = tuple(max(anchors.onsets[0], at - lead_us) if at in anchors.announced else at for at in anchors.onsets)
        groups = {Prospect.HIGH: onsets, Prospect.MEDIUM: anchors.later, Prospect.LOW: anchors.heals}
        return [(at, prospect) for prospect, times in groups.items() for at in times]

    def _with_room_for(self, play: Candidate, move: Move, prospect: Prospect) -> Iterator[Variation]:
        """If the attention doesn't pay for one more response, try it in place of the play's recovery."""
        if move.row.recovers or self._space.is_affordable(play.with_moves([*play.moves, move])):
            yield from self._with_response(play, move, prospect)
            return
        rest = play.with_moves([other for other in play.moves if not other.row.recovers])
        for variation in self._with_response(rest, move, min(prospect, Prospect.MEDIUM)):
            yield replace(variation, change=("without recovery", variation.change))

    def _with_response(self, play: Candidate, move: Move, prospect: Prospect) -> Iterator[Variation]:
        """Yield the play with a move and its follow-up, and without the follow-up if that costs attention."""
        if move in play.moves or self._space.undoes_nothing(play, move) or self._is_in_force(play, move):
            return
        change = move, _appointments(play, move.at)
        bare = play.with_moves([*play.moves, move])
        if follow_up := self._follow_up(play, move):
            whole = bare.with_moves([*bare.moves, follow_up])
            if self._space.is_affordable(whole):
                yield Variation(whole, change, prospect)
                if not follow_up.cost or follow_up.row.recovers:  # a later step tries to do without it
                    return
                change = move, (*change[1], follow_up.text)
        yield Variation(bare, change, prospect)

    def _follow_up(self, play: Candidate, move: Move) -> Move | None:
        """Return what undoes a move at the next heal, or what completes it at the last, unless the play has that."""
        if undo := self._space.undo(play, move):
            return next((replace(undo, at=at) for at in self._anchors.heals if at > (move.at or 0)), None)
        at = max(self._anchors.heals, default=0)
        for other in self._space.first_moves(play.offer, play.knobs):
            if other.text == move.row.completed_by and at > (move.at or 0) and replace(other, at=at) not in play.moves:
                return replace(other, at=at)
        return None

    def _is_in_force(self, play: Candidate, move: Move) -> bool:
        """Return whether the same move was made earlier, and has not been undone since."""
        same = [other for other in play.moves if other.text == move.text and (other.at or 0) <= (move.at or 0)]
        if not same or self._space.undo(play, move) is None:
            return False
        undoing = self._undoing(play, same[-1])
        return undoing is None or (undoing.at or 0) > (move.at or 0)

    def _undoing(self, play: Candidate, move: Move) -> Move | None:
        """Return the later move of the play that undoes this one."""
        undo = self._space.undo(play, move)
        return next((other for other in play.moves[play.moves.index(move) :] if undo and other.text == undo.text), None)

    def _is_undoing(self, play: Candidate, move: Move) -> bool:
        return any(self._undoing(play, other) == move for other in play.moves)

    def _is_just_before_heal(self, at: int) -> bool:
        """Return whether a fault is about to end, or has ended tonight but goes on during other nights."""
        heals = zip(self._anchors.heals, self._anchors.overruns, strict=True)
        return any(heal - overrun - NEAR_US < at < heal for heal, overrun in heals)

    def _without_response(self, play: Candidate, move: Move) -> Candidate:
        rest = [other for other in play.moves if other not in (move, self._undoing(play, move))]
        is_needed = any(other.row.completed_by == move.row.completed_by for other in rest)
        return play.with_moves([other for other in rest if is_needed or other.text != move.row.completed_by])

    def _keeps_order(self, play: Candidate, move: Move, moved: Move) -> bool:
        """Return whether a move still comes before the one that undoes it, and after the one that it undoes."""
        at, undoing = moved.at or 0, self._undoing(play, move)
        undone = (other for other in play.moves if self._undoing(play, other) == move)
        return all((other.at or 0) < at for other in undone) and (undoing is None or at < (undoing.at or 0))

    def _adjusted(self, offer: str, move: Move) -> Iterator[tuple[Move, Prospect]]:
        if move.row.compensates:
            for factor in COMPENSATION_FACTORS:
                yield _with_amount(move, str(max(1, round(factor * int(move.args[-1]))))), Prospect.MEDIUM
        elif amounts := self._space.amounts(offer, move):
            for amount in _settings_around(amounts, move.args[-1]):
                yield _with_amount(move, amount), Prospect.HIGH
        if move.row.recovers and not move.row.compensates:
            return
        is_anchored = move.at in self._anchors.heals
        for step in (*COARSE_STEPS, *FINE_STEPS):
            for at in ((move.at or 0) + sign * step * SECOND_US for sign in (1, -1)):
                if self._space.instants[0] <= at == self._space.nearest_time(move, at):
                    is_likely = step in COARSE_STEPS and not is_anchored
                    yield replace(move, at=at), Prospect.MEDIUM if is_likely else Prospect.LOW


def _settings_around(settings: Sequence[str], own: str) -> list[str]:
    """Return the settings at each step from `own`, the farthest first. A step beyond an end stops there."""
    index = settings.index(own) if own in settings else 0
    places = (index + sign * step for step in (*COARSE_STEPS, *FINE_STEPS) for sign in (1, -1))
    return list(dict.fromkeys(settings[max(0, min(len(settings) - 1, place))] for place in places))


def _appointments(play: Candidate, until: int | None = None) -> tuple[str, ...]:
    """Return the moves that decide who leads, on which the worth of any other move depends."""
    return tuple(move.text for move in play.moves if move.row.appoints and (until is None or (move.at or 0) <= until))


def _with_amount(move: Move, amount: str) -> Move:
    return replace(move, args=(*move.args[:-1], amount))


def _without_compensation(play: Candidate) -> Candidate:
    """Any other change alters the amount that is needed, so `Planner.compensated` adds it again afterwards."""
    return play.with_moves([move for move in play.moves if not move.row.compensates])
