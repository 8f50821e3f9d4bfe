"""Chooses the plays to try: a beam search over the planner's variations, which can stop after any round.

1. The opening gives every offer the same chance: its knobs, and each response at the start of each fault.
   With placement, it starts from the offer's best designs (`designs.py`), and any later round may move a machine.
2. After that, a round varies an offer's three best plays with different moves, and one play of the frontier,
   because the level's promises may not be the right ones yet. The best offer has the turn until it stops improving: one
   that needs three responses looks poor beside one that needs none.
3. A change is expected to gain what it gained when it was last tried, and the most promising go first, as in lazy
   greedy search. One that failed is tried again only when the others have run out.
4. A play that leaves updates unhonoured is run again with compensation for just that many.
5. A new leader changes whom every later fault hurts, so a promotion may pay only with the response to the next fault.
   Such plays get their likely responses tried, best play first, even if they are not in the beam.
6. A refused move changes nothing, so the run counts for the play without it.
7. A play that undoes a move at another time than the heal, or never, counts only if that is clearly better.

The rounds don't depend on the number of workers, so the result doesn't either.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Hashable, Iterable, Iterator, Mapping
from functools import cache, lru_cache
from itertools import islice, zip_longest
from typing import NamedTuple

from capgame.analyses.anchors import find_anchors
from capgame.analyses.reruns.outcome import TrialOutcome, spent_share, uncapped_score
from capgame.analyses.reruns.runner import Runner
from capgame.analyses.space import Candidate, PlaySpace
from capgame.authoring.lint.promises import STAR_STEP
from capgame.authoring.search.designs import best_designs, design_batches, design_runs, most_available_design
from capgame.authoring.search.planner import Planner, Prospect, Variation
from capgame.game.headless import RunChoices
from capgame.values.pareto import pareto_frontier

BEAM = (10, 3, 2)  # the proposals of a round for the best play, and for the next ones with other moves
FRONTIER_PROPOSALS = 2
NEW_LEADER_PROPOSALS = 24
PATIENCE = 25  # this many proposals without a clear gain halve an offer's claim to the next round
CLEAR_GAIN = 5  # in points
OPENING_SHARE = 0.3  # of the budget, at most
DESIGN_SHARE = 0.7  # of the budget, at most
OPENED_DESIGNS = 3  # of each offer
ATTENTION_POINTS = 2  # what a point of attention must earn to be worth spending
NOTABLE_GAIN = 0.003  # in uptime or correctness; any move shifts later events a little, and the result with them


class _Proposal(NamedTuple):
    parent: Candidate
    variation: Variation


class Explorer:
    """One search on one night. `measured` holds every play that ran, in the order tried, less its refused moves."""

    def __init__(
        self, space: PlaySpace, runner: Runner, seed: str, on_best: Callable[[Candidate], None] = lambda _play: None
    ) -> None:
        self._on_best = on_best
        self._best: Candidate | None = None  # with the highest score so far, by the level's promises
        self._space = space
        self._planner = Planner(space, find_anchors(space.level, seed))
        self._runner = runner
        self._seed = seed
        self._tried: set[Candidate] = set()  # also those that crashed or cannot be played
        self._parents: dict[Candidate, Hashable] = {}  # the plays worth varying, with their outlines
        self._finished: set[Candidate] = set()  # those without an untried variation
        self._gains: dict[Hashable, float] = {}  # by `_change_key`
        self._records: dict[str, float] = {}  # each offer's value at its last clear gain
        self._stalled = Counter[str]()  # its proposals since the round of that gain
        self._accepted: dict[Candidate, Candidate] = {}  # each play that ran, and the same without its refused moves
        self._undone_at_heals = cache(self._planner.undone_at_heals)
        self._simpler = cache(self._planner.with_a_response_less)
        self._keeps_knobs = False
        self._variations = lru_cache(self._list_variations)
        self.measured: dict[Candidate, TrialOutcome] = {}
        self.exhausted = False  # no play that is worth varying had an untried variation

    def explore(self, budget: int, starts: Iterable[Candidate] = ()) -> None:
        """Try plays until the runner has made `budget` runs, or no variation is left.

        The search begins with each offer left alone, and with `starts`.
        """
        for _ in self.rounds(budget, starts):
            pass

    def rounds(self, budget: int, starts: Iterable[Candidate] = ()) -> Iterator[int]:
        """Like `explore`, but yield the number of runs after each round."""
        first = [Candidate(offer.name) for offer in self._space.level.offers]
        first += starts
        self._tried.update(first)
        opening = int(OPENING_SHARE * (budget - self._runner.runs))
        self._measure(first, self._runner.runs + len(first))
        parents = list(self.measured)
        if self._space.placement_rules is not None:
            yield from self._design_rounds(budget)
            opening = int(OPENING_SHARE * (budget - self._runner.runs))
            parents = [play for play in parents if play.moves]
            for offer in self._space.level.offers:
                parents += best_designs(offer.name, self.measured, OPENED_DESIGNS)
                parents += most_available_design(offer.name, self.measured)
        yield from self._beam_rounds(budget, parents, opening)

    def explore_moves(self, budget: int, start: Candidate) -> None:
        """Like `explore`, but vary only the moves of one play."""
        self._keeps_knobs = True
        self._tried.add(start)
        self._measure([start], budget)
        for _ in self._beam_rounds(budget, list(self.measured), budget - self._runner.runs):
            pass

    def _beam_rounds(self, budget: int, parents: Iterable[Candidate], opening: int) -> Iterator[int]:
        """Vary these plays, first with `opening` likely responses. Yield the number of runs after each round."""
        self._parents = {play: self._planner.outline(play) for play in parents}
        unchanged = [_Proposal(play, Variation(play, None, Prospect.LOW)) for play in self._parents]
        openings = _interleave(self._first_responses(play) for play in self._parents)
        batch = [*unchanged, *self._take(openings, opening)]
        number = 0
        while batch and self._runner.runs < budget:
            self._try(batch, budget)
            yield self._runner.runs
            number += 1
            batch = self._propose(number)
        self.exhausted = not batch

    def _first_responses(self, play: Candidate) -> Iterator[_Proposal]:
        """Return a play's proposals for the opening.

        With placement, several designs share an offer's part of the opening. Each gets only a few proposals, so the
        verbs take turns; otherwise the first verb would use them all.
        """
        proposals = self._untried(play, Prospect.HIGH)
        if self._space.placement_rules is None:
            return proposals
        by_verbs: dict[frozenset[str], list[_Proposal]] = {}
        for proposal in proposals:
            verbs = frozenset(move.row.name for move in proposal.variation.play.moves)
            by_verbs.setdefault(verbs, []).append(proposal)
        return _interleave(map(iter, by_verbs.values()))

    def _design_rounds(self, budget: int) -> Iterator[int]:
        """Try each offer's designs without moves. Yield the number of runs after each round."""
        wanted = design_runs(self._space.level)
        affordable = DESIGN_SHARE * max(0, budget - self._runner.runs)
        share = min(1, affordable / sum(wanted.values()))
        searches = [
            design_batches(self._space, offer, int(share * runs), self.measured) for offer, runs in wanted.items()
        ]
        for batches in zip_longest(*searches):
            plays = [play for batch in batches if batch for play in batch]
            self._tried.update(plays)
            self._measure(plays, budget)
            yield self._runner.runs

    @property
    def plays(self) -> dict[Candidate, TrialOutcome]:
        """Those of `measured` that a person might make: without a needless response, or an odd time for no gain."""
        usual = [play for play in self.measured if self._accepted.get(self._undone_at_heals(play)) == play]
        best_usual = {play.offer: self._value(play) for play in sorted(usual, key=self._value)}
        better = (play for play in self.measured if self._value(play) > best_usual.get(play.offer, 0) + STAR_STEP)
        wanted = {*usual, *better}
        return {
            play: outcome
            for play, outcome in self.measured.items()
            if play in wanted
            and all(self._is_progress(play, other, CLEAR_GAIN) for other in self._simpler(play) if other in wanted)
        }

    def _try(self, batch: list[_Proposal], budget: int) -> None:
        self._measure([variation.play for _, variation in batch], budget)
        ran = [proposal for proposal in batch if proposal.variation.play in self._accepted]
        pairs = [(parent, self._accepted[variation.play]) for parent, variation in ran]
        compensated = [self._compensated(parent, play) for parent, play in pairs]
        self._measure(compensated, budget)
        pairs = [
            (parent, max(play, self._accepted.get(other, play), key=self._value))
            for (parent, play), other in zip(pairs, compensated, strict=True)
        ]
        usual = (self._undone_at_heals(play) for parent, play in pairs if self._value(play) > self._value(parent))
        self._measure(filter(self._space.is_playable, usual), budget)
        for (parent, variation), (_, play) in zip(ran, pairs, strict=True):
            self._gains[self._change_key(parent, variation)] = self._value(play) - self._value(parent)
            is_appointment = any(move.row.appoints and move not in parent.moves for move in play.moves)
            if self._is_progress(play, parent) or (is_appointment and self._planner.changes_later_faults(play)):
                self._parents[play] = self._planner.outline(play)
        self._stalled.update(parent.offer for parent, _ in batch)
        for play in self._parents:
            if self._value(play) >= self._records.get(play.offer, 0) + CLEAR_GAIN:
                self._records[play.offer], self._stalled[play.offer] = self._value(play), 0

    def _measure(self, plays: Iterable[Candidate], budget: int) -> None:
        new = [play for play in dict.fromkeys(plays) if play not in self._accepted]
        by_choices = {self._space.choices(play, self._seed): play for play in new}
        for choices, outcome in self._runner.measure(by_choices, until_runs=budget).items():
            play = by_choices[choices]
            accepted = _without_refused_moves(play, outcome)
            self._accepted |= {play: accepted, accepted: accepted}
            self.measured.setdefault(accepted, outcome)
        best = max(self.plays, key=lambda play: (self.measured[play].score, self._value(play)), default=None)
        if best is not None and best != self._best:
            self._best = best
            self._on_best(best)

    def _compensated(self, parent: Candidate, play: Candidate) -> Candidate:
        """Return the play with compensation, or as it is if even perfect correctness would not beat its parent."""
        outcome = self.measured[play]
        other = self._planner.compensated(play, outcome)
        could_gain = uncapped_score(spent_share(outcome.result.uptime), 0) > self._value(parent)
        return other if other and could_gain and self._space.is_playable(other) else play

    def _value(self, play: Candidate) -> float:
        """A play that breaks a contract keeps some value, because another move may mend that."""
        outcome = self.measured[play]
        discount = 1 - ATTENTION_POINTS * sum(move.cost for move in play.moves) / 1000
        return discount * outcome.balance / (1 + outcome.broken_count)

    def _is_progress(self, play: Candidate, parent: Candidate, margin: float = 0) -> bool:
        """A play that trades one budget for the other counts, because another move may win that back."""
        new, old = self.measured[play], self.measured[parent]
        gains = (
            max(after.uptime.value - before.uptime.value, after.truth.value - before.truth.value)
            for after, before in zip(new.products, old.products, strict=True)
        )
        return self._value(play) > self._value(parent) + margin or max(gains) >= NOTABLE_GAIN

    def _propose(self, round_number: int) -> list[_Proposal]:
        by_outline: dict[Hashable, Candidate] = {}
        for play in sorted(self._parents, key=lambda play: -self._value(play)):
            by_outline.setdefault(self._parents[play], play)
        best = list(filter(self._has_untried, by_outline.values()))
        leader = max(
            best, key=lambda play: self._value(play) ** 2 / (PATIENCE + self._stalled[play.offer]), default=None
        )
        shares = list(zip((play for play in best if leader and play.offer == leader.offer), BEAM, strict=False))
        if frontier := list(filter(self._has_untried, unbeaten(self.measured, self._parents))):
            shares.append((frontier[round_number % len(frontier)], FRONTIER_PROPOSALS))
        batch: list[_Proposal] = []
        for play, count in shares:
            proposals = self._take(self._untried(play), count)
            if len(proposals) < count:
                self._finished.add(play)
            batch += proposals
        likely = (
            proposal
            for play in filter(self._planner.changes_later_faults, best)
            for proposal in self._untried(play, Prospect.HIGH)
            if self._gains.get(self._change_key(play, proposal.variation), Prospect.HIGH) >= Prospect.HIGH
        )
        batch += self._take(likely, NEW_LEADER_PROPOSALS)
        return batch if batch or not shares else self._propose(round_number)

    def _change_key(self, parent: Candidate, variation: Variation) -> Hashable:
        """Return what changes share if they should gain about as much. A node's worth depends on where it is."""
        return parent.offer, self._space.placement(parent), variation.change

    def _has_untried(self, play: Candidate) -> bool:
        return play not in self._finished

    def _list_variations(self, play: Candidate) -> tuple[list[Variation], list[Variation]]:
        adjustments = list(self._planner.adjustments(play))
        if self._keeps_knobs:
            adjustments = [variation for variation in adjustments if variation.play.knobs == play.knobs]
        return list(self._planner.other_plans(play)), adjustments

    def _untried(self, parent: Candidate, least: Prospect = Prospect.LOW) -> Iterator[_Proposal]:
        """Yield other plans and adjustments in turn, each kind by its expected gain, and those that failed last."""

        def expected(variation: Variation) -> float:
            return self._gains.get(self._change_key(parent, variation), variation.prospect)

        kinds = [
            [
                _Proposal(parent, variation)
                for variation in sorted(kind, key=expected, reverse=True)
                if variation.prospect >= least
                and variation.play not in self._tried
                and self._space.is_affordable(variation.play)
            ]
            for kind in self._variations(parent)
        ]
        return iter(sorted(_interleave(kinds), key=lambda proposal: expected(proposal.variation) <= 0))

    def _take(self, proposals: Iterable[_Proposal], count: int) -> list[_Proposal]:
        """Return the first proposals that are new and legal, and mark them as tried."""

        def claim(proposal: _Proposal) -> bool:
            play = proposal.variation.play
            is_new = play not in self._tried
            self._tried.add(play)
            return is_new and self._space.is_legal(play)

        return list(islice(filter(claim, proposals), count))


def unbeaten[P: (Candidate, RunChoices)](measured: Mapping[P, TrialOutcome], among: Iterable[P]) -> list[P]:
    """Return the Pareto frontier, from the most correct to the most available. Of equal plays, the simplest stays."""
    simplest_first = sorted(among, key=lambda play: (len(play.moves), len(play.knobs)))
    return pareto_frontier(simplest_first, lambda play: (measured[play].uptime, measured[play].correctness))


def _without_refused_moves(play: Candidate, outcome: TrialOutcome) -> Candidate:
    submitted = zip(play.moves, outcome.result.moves, strict=False)  # one after the shift's end has no result
    return play.with_moves([move for move, result in submitted if not result.refused])


def _interleave(groups: Iterable[Iterable[_Proposal]]) -> Iterator[_Proposal]:
    """Yield the first of each group, then the second of each, and so on."""
    return (proposal for row in zip_longest(*groups) for proposal in row if proposal is not None)
