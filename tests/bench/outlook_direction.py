"""Count how often a reference's move has an outlook, and how often that points the wrong way.

    python tests/bench/outlook_direction.py [LEVEL ...]

It covers each move of the reference on each checked night of the main line. A move's effect is its change to both
meters together, in shares of their limits. The true effect compares the reference with and without that one move.
"""

from __future__ import annotations

import sys
from collections import Counter
from collections.abc import Iterator
from dataclasses import replace
from typing import NamedTuple

from result import main_levels

import capgame
from capgame.analyses.known_plays import plays_on_night
from capgame.analyses.outlook.answer import Outlook, OutlookQuery
from capgame.analyses.outlook.run import play_outlook
from capgame.game.headless import RunChoices, build_move_script
from capgame.game.session import Session
from capgame.levels.checked_nights import checked_nights
from capgame.levels.level import Level
from capgame.reruns.rerun import Rerun
from capgame.reruns.steps import finish
from capgame.views.preview.dispatch import wants_outlook
from capgame.views.preview.known import KnownState
from capgame.views.shift.builder import build_shift_view

TOLERANCE = 0.05  # of a limit


class Effect(NamedTuple):
    """Positive is worse."""

    shown: float
    true: float

    @property
    def points_wrong_way(self) -> bool:
        return abs(self.shown) > TOLERANCE and self.shown * self.true <= 0


def share_of_limits(session: Session, outlook: Outlook) -> float:
    tally = session.service.judge.meters.tally
    [end] = outlook.products
    return float(end.failed / (tally.uptime.size or 1) + end.charged / (tally.truth.size or 1))


def true_share(level: Level, choices: RunChoices) -> float:
    result = choices.run(level, traced=False).result
    return sum(slo.spent / (slo.budget or 1) for slo in (result.uptime, result.truth))


def shown_effect(session: Session, query: OutlookQuery) -> float:
    idle = finish(play_outlook(replace(query, move=None)))
    return share_of_limits(session, finish(play_outlook(query))) - share_of_limits(session, idle)


def effects(level: Level, choices: RunChoices) -> Iterator[Effect | None]:
    """Yield the effect of each move, or None if it gets no outlook."""
    config = choices.config(level)
    script = build_move_script(config, choices.moves)
    whole = true_share(level, choices) if script else 0
    with Rerun.start(config) as rerun:
        session = rerun.session
        for index, (at, timed) in enumerate(script):
            rerun.advance(at)
            move = replace(timed, at=None)
            if wants_outlook(KnownState(session, build_shift_view(session).nodes), move):
                others = replace(choices, moves=choices.moves[:index] + choices.moves[index + 1 :])
                shown = shown_effect(session, OutlookQuery.of(session, move))
                yield Effect(shown, whole - true_share(level, others))
            else:
                yield None
            session.operator.submit(timed)


def main() -> None:
    print(f"{'':<18} moves  outlooks  wrong way")
    total = Counter()
    for name in sys.argv[1:] or main_levels():
        level = capgame.load_level(name)
        reference = [play for play in level.plays if play.name == "reference"]
        nights = [choices for seed in checked_nights(level) for choices in plays_on_night(level, reference, seed)]
        found = [effect for choices in nights for effect in effects(level, choices)]
        shown = [effect for effect in found if effect]
        counts = Counter(moves=len(found), shown=len(shown), wrong=sum(effect.points_wrong_way for effect in shown))
        total.update(counts)
        print(f"{name:<18} {counts['moves']:5} {counts['shown']:9} {counts['wrong']:10}", flush=True)
    print(f"{'all':<18} {total['moves']:5} {total['shown']:9} {total['wrong']:10}")


if __name__ == "__main__":
    main()
