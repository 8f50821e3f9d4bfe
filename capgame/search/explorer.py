"""Chooses the plays to try: a Pareto local search (Paquete, Chiarandini and Stützle 2004) for each offer.

1. It starts from each offer left alone. Every round, each offer proposes the same number of untried neighbours of its
   unbeaten plays, so that a protocol that starts badly still gets its chance.
2. A neighbour has one move more or less, or one dial turned halfway to the nearest setting that was tried. Repeating
   that is a bisection, so a dial is searched coarsely first and finely where it matters.
3. Moves that did most on their own, with any offer, are added first.
4. Half of the proposals come from the play with the best score, and the rest from the whole frontier.

The rounds don't depend on the number of workers, so the result doesn't either.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import chain, islice, zip_longest

from capgame.moves import Move
from capgame.trials.outcome import TrialOutcome
from capgame.trials.runner import Runner
from capgame.trials.space import Candidate, PlaySpace
from capgame.values.pareto import pareto_frontier

PROPOSALS_PER_ROUND = 8  # by each offer
NOTABLE_GAIN = 0.01  # in uptime or correctness; any move shifts later events a little, and the result with them


class Explorer:
    """One search on one night. `measured` holds every play that ran, in the order tried."""

    def __init__(self, space: PlaySpace, runner: Runner, seed: str) -> None:
        self._space = space
        self._runner = runner
        self._seed = seed
        self._tried: dict[Candidate, None] = {}  # also those that crashed or cannot be played
        self._rounds = 0
        self._gains: dict[Move, float] = {}  # the most that a move gained on its own, by the move with its time
        self.measured: dict[Candidate, TrialOutcome] = {}
        self.exhausted = False  # no unbeaten play had an untried neighbour

    def explore(self, budget: int) -> None:
        """Try plays until the runner has made `budget` runs, or no neighbour is left."""
        offers = [offer.name for offer in self._space.level.offers]
        batch = [Candidate(offer) for offer in offers]
        while batch:
            self._tried |= dict.fromkeys(batch)
            plays = {self._space.choices(candidate, self._seed): candidate for candidate in batch}
            self.measured |= {plays[choices]: result for choices, result in self._runner.measure(plays).items()}
            self._rounds += 1
            for play in (play for play in batch if len(play.moves) == 1 and play in self.measured):
                self._gains[play.moves[0]] = max(self._gain(play), self._gains.get(play.moves[0], 0))
            proposals = list(_interleave(self._propose(offer) for offer in offers))
            self.exhausted = not proposals
            batch = proposals[: max(0, budget - self._runner.runs)]

    def _propose(self, offer: str) -> list[Candidate]:
        parents = self._parents(offer)
        others = parents[1:]
        start = self._rounds * PROPOSALS_PER_ROUND // 2 % len(others) if others else 0  # each gets its turn
        spread = _interleave(map(self._neighbours, others[start:] + others[:start]))
        proposals = _interleave([*map(self._neighbours, parents[:1]), spread])
        return list(islice(self._new_and_playable(proposals), PROPOSALS_PER_ROUND))

    def _parents(self, offer: str) -> list[Candidate]:
        """Return the offer's plays worth varying, best first.

        One that breaks a contract counts, because another move may mend that. So do the idle play and the best
        setting of each single move, even if they are beaten: a move that is poor at the page may be good later.
        """
        measured = self.measured
        plays = [play for play, result in measured.items() if play.offer == offer and not result.refusals]
        plays = [play for play in plays if len(play.moves) != 1 or self._gain(play) >= NOTABLE_GAIN]
        safe = [play for play in plays if measured[play].keeps_contracts]
        simple: dict[tuple[str, ...], Candidate] = {}
        for play in sorted(plays, key=lambda play: -measured[play].balance):
            if len(play.moves) <= 1:
                simple.setdefault(tuple(move.text for move in play.moves), play)
        parents = dict.fromkeys([*unbeaten(measured, safe), *unbeaten(measured, plays), *simple.values()])
        return sorted(parents, key=lambda play: (not measured[play].keeps_contracts, -measured[play].balance))

    def _gain(self, play: Candidate) -> float:
        """Return how much a play's moves add to its uptime or to its correctness, whichever is more."""
        result, without = self.measured[play], self.measured.get(play.with_moves(()))
        if without is None or result.keeps_contracts > without.keeps_contracts:
            return NOTABLE_GAIN
        return max(result.uptime - without.uptime, result.correctness - without.correctness)

    def _neighbours(self, parent: Candidate) -> Iterator[Candidate]:
        space = self._space
        turned = _interleave(self._bisect(dial, dial.index(parent)) for dial in space.dials(parent) if parent in dial)
        further = sorted(space.further_moves(parent), key=lambda move: -self._gains.get(move, NOTABLE_GAIN))
        added = (parent.with_moves([move, *parent.moves]) for move in further)
        untried = (play for play in chain(space.with_one_move_less(parent), added) if play not in self._tried)
        undone = (play for play in space.with_a_move_undone(parent) if play not in self._tried)
        return _interleave([undone, turned, untried])

    def _bisect(self, dial: Sequence[Candidate], index: int) -> Iterator[Candidate]:
        """Yield the settings halfway from `index` to the nearest tried one, or to the end, in both directions."""
        for side in (dial[index + 1 :], dial[:index][::-1]):
            gap = next((steps for steps, play in enumerate(side) if play in self._tried), len(side))
            if gap:
                yield side[(gap - 1) // 2]

    def _new_and_playable(self, proposals: Iterable[Candidate]) -> Iterator[Candidate]:
        seen: dict[Candidate, None] = {}
        for candidate in proposals:
            if candidate in self._tried or candidate in seen:
                continue
            seen[candidate] = None
            if self._space.is_playable(candidate):
                yield candidate
            else:
                self._tried[candidate] = None


def _interleave(groups: Iterable[Iterable[Candidate]]) -> Iterator[Candidate]:
    """Yield the first of each group, then the second of each, and so on."""
    return (candidate for row in zip_longest(*groups) for candidate in row if candidate is not None)


def unbeaten(measured: Mapping[Candidate, TrialOutcome], among: Iterable[Candidate]) -> list[Candidate]:
    """Return the Pareto frontier, from the most correct to the most available. Of equal plays, the simplest stays."""
    simplest_first = sorted(among, key=lambda play: play.complexity)
    return pareto_frontier(simplest_first, lambda play: (measured[play].uptime, measured[play].correctness))
