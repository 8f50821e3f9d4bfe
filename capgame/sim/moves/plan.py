"""Moves that wait for their time. A plan is immutable, and knows nothing of the run but the attention."""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from operator import itemgetter
from typing import NamedTuple

from capgame.sim.moves.attention import Attention
from capgame.sim.moves.verbs import Move

TimedMove = tuple[int, Move]


class AttentionNeed(NamedTuple):
    needed: int
    available: int  # with the points that return before the last move
    short: tuple[int, ...]  # the indexes of the moves that would be refused


@dataclass(frozen=True, slots=True)
class MovePlan:
    """`moves` are in time order. The first few have been submitted, and are kept so that a rewind can restore them."""

    moves: tuple[TimedMove, ...] = ()
    submitted: tuple[int, ...] = ()  # for each of those, its index among the console's records

    @property
    def waiting(self) -> dict[int, TimedMove]:
        """The moves that are still to come, by index."""
        return dict(enumerate(self.moves[len(self.submitted) :], len(self.submitted)))

    @property
    def next_time(self) -> int | None:
        return next((at for at, _ in self.waiting.values()), None)

    def put(self, at: int, move: Move, replacing: int | None = None) -> tuple[MovePlan, int]:
        """Return the plan with the move, and its index.

        Among moves of the same time a new one goes last, and a changed one keeps its order.
        """
        moves = self.moves if replacing is None else self.without(replacing).moves
        first, last = (bisect(moves, at, key=itemgetter(0)) for bisect in (bisect_left, bisect_right))
        index = last if replacing is None else max(first, min(replacing, last))
        return replace(self, moves=(*moves[:index], (at, move), *moves[index:])), index

    def without(self, index: int) -> MovePlan:
        return replace(self, moves=self.moves[:index] + self.moves[index + 1 :])

    def take(self, record_index: int) -> tuple[MovePlan, Move]:
        """Return the plan with its next move submitted, and that move."""
        return replace(self, submitted=(*self.submitted, record_index)), self.moves[len(self.submitted)][1]

    def rewound(self, record_count: int) -> MovePlan:
        """Return the plan for a run that has kept only its first records."""
        return replace(self, submitted=tuple(index for index in self.submitted if index < record_count))

    def attention_need(self, attention: Attention) -> AttentionNeed:
        """Pay for the waiting moves in turn, assuming that none of them fails and is refunded."""
        short, paid = [], 0
        for index, (at, move) in self.waiting.items():
            attention = attention.at(at)
            if attention.have < move.cost:
                short.append(index)
            else:
                attention, paid = attention.spend(move.cost, at), paid + move.cost
        return AttentionNeed(sum(move.cost for _, move in self.waiting.values()), paid + attention.have, tuple(short))


def flags_after(flags: Mapping[str, Collection[str]], moves: Iterable[Move]) -> dict[str, tuple[str, ...]]:
    """Return each node's flags, such as "frozen", once the moves have taken effect."""
    result = {node: tuple(names) for node, names in flags.items()}
    for move in moves:
        if flag := move.row.origin.sets:
            others = tuple(name for name in result.get(move.args[0], ()) if name != flag)
            result[move.args[0]] = others if move.row.undoes else (*others, flag)
    return result


def switch_ends(moves: Sequence[Move]) -> dict[int, int | None]:
    """Map the index of each switch, such as a freeze, to that of the move that ends it, or to None."""
    subjects = [(move.row.origin.name, *move.args[:1]) for move in moves]
    return {
        index: next((later for later in range(index + 1, len(moves)) if subjects[later] == subjects[index]), None)
        for index, move in enumerate(moves)
        if move.cost and (move.row.sets or move.row.free_reset)
    }


def unmatched_moves(moves: Sequence[Move], others: Sequence[Move]) -> list[Move]:
    """Return the moves that `others` lack. Equal moves are paired off, those nearest in time first."""
    left, right = list(moves), list(others)
    pairs = ((move, other) for move in moves for other in others if move.words == other.words)
    for move, other in sorted(pairs, key=lambda pair: abs((pair[0].at or 0) - (pair[1].at or 0))):
        if move in left and other in right:
            left.remove(move)
            right.remove(other)
    return left
