"""Finds the nights to deal. The reference must earn three stars on each, since the hints lead to that play."""

import zlib
from math import ceil

from capgame.analyses.reruns.branching import run_trials
from capgame.authoring.lint.variations import reference_play
from capgame.game.headless import RunChoices
from capgame.levels.checked_nights import CHECKED_NIGHTS_FILE
from capgame.levels.nights import draw_night, resolve_play
from capgame.levels.reference_plays import winning_offers
from capgame.values.seed import pronounceable_seed
from tests.support.workers import measure_play

NIGHTS = 24
MAX_SEEDS = 1000


def find_nights(level):
    """Return the seeds that pass, equally many for each cause, and those that were tried and failed."""
    causes = [cause.name for cause in level.causes] or [""]
    wanted = dict.fromkeys(causes, ceil(NIGHTS / len(causes)))
    first = zlib.crc32(level.id.encode())  # so that levels don't share their nights' names
    passed = []
    failed = []
    for seed in map(pronounceable_seed, range(first, first + MAX_SEEDS)):
        cause = draw_night(level, seed).cause
        if not wanted[cause]:
            continue
        play = resolve_play(level, reference_play(level), seed)
        if measure_play(level, RunChoices.of_play(play)).stars < 3 or rewards_a_gamble(level, seed):
            failed.append(seed)
            continue
        passed.append(seed)
        wanted[cause] -= 1
        if not any(wanted.values()):
            return passed, failed
    raise SystemExit(f"{level.id}: the reference earns three stars too rarely; nights still wanted: {wanted}")


def rewards_a_gamble(level, seed):
    """Return whether a play without moves happens to earn three stars, although it should not.

    That is a losing offer that keeps the level's contracts by luck, or a design that is meant to need a response.
    """
    trials = []
    if level.score.contracts:
        winners = winning_offers(level)
        trials += [RunChoices(offer.name, seed) for offer in level.offers if offer.name not in winners]
    if level.placement:
        designs = (play for play in level.plays if "stars < 3" in play.expect and not play.moves)
        trials += [RunChoices.of_play(resolve_play(level, play, seed)) for play in designs]
    return any(run_trials(level, {trial: False}, {})[trial].stars == 3 for trial in trials)


def write_nights(level, seeds):
    lines = CHECKED_NIGHTS_FILE.read_text(encoding="ascii").splitlines()
    lines = [line for line in lines if line.split()[0] != level.id]
    lines.append(" ".join([level.id, level.hash, *seeds]))
    CHECKED_NIGHTS_FILE.write_text("\n".join(sorted(lines)) + "\n", encoding="ascii", newline="\n")
