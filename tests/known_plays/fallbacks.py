"""Finds plays for the dealt nights that an offer's best plays lose, although the offer can win them.

The nights of one cause differ only by chance. So the search takes the nearest miss among them, and if it can't win even
that night, it leaves the others.
"""

from dataclasses import replace

from capgame.analyses.known_plays import best_known_play, known_plays
from capgame.analyses.reruns.runner import Runner
from capgame.analyses.space import PlaySpace
from tests.known_plays.search import candidate_of, nights_by_cause, play_values, vary_play

QUICK_RUNS = 20  # and those for the designs


def find_fallbacks(level):
    """Return the plays that the level needs as fallbacks, each with the seed on which it was found."""
    runner = Runner(level)
    fallbacks = []
    for offer in level.offers:
        for seeds in nights_by_cause(level).values():
            fallbacks += _cover_nights(runner, offer.name, seeds)
    return fallbacks


def lost_nights(runner, offer, seeds):
    """Return the seeds on which the offer's known plays lose without their fallbacks, nearest miss first."""
    merits = {}
    for seed in seeds:
        plays = known_plays(runner.level, seed, "", [offer])
        if not any(_wins(runner, play) for play in plays):
            merits[seed] = max((outcome.merit for outcome in runner.measure(plays).values()), default=0)
    return sorted(merits, key=merits.get, reverse=True)


def quick_win(level, offer, seed):
    """Return the best play with which a short search from the offer's best play wins this night, or None."""
    start = candidate_of(level, best_known_play(level, seed, "", offer))
    measured = vary_play(Runner(level), start, seed, QUICK_RUNS)
    values = play_values({play: outcome for play, outcome in measured.items() if outcome.won})
    if not values:
        return None
    return PlaySpace(level, seed).choices(max(values, key=values.get), seed)


def _cover_nights(runner, offer, seeds):
    """Return plays that together win as many as possible of the nights that the offer's known plays lose."""
    lost = lost_nights(runner, offer, seeds)
    fallbacks = []
    while lost and (winner := quick_win(runner.level, offer, lost[0])):
        fallbacks.append(winner)
        lost = [seed for seed in lost if not _wins(runner, replace(winner, seed=seed))]
    return fallbacks


def _wins(runner, play):
    return any(outcome.won for outcome in runner.measure([play]).values())
