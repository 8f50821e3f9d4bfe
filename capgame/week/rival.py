"""Somebody's verified week, which the player has taken on. It is saved, because a dated week lasts for days."""

from __future__ import annotations

import json
from contextlib import suppress
from typing import NamedTuple

from capgame.records.progress import Progress
from capgame.week.lifecycle import NightCost, Week
from capgame.week.names import canonical_name, name_with_edition
from capgame.week.record import night_mark

RIVALS_SAVE_KEY = "week-rivals"


class NightScore(NamedTuple):
    mark: str
    score: int
    cost: NightCost


class WeekStanding(NamedTuple):
    """How a player or a policy did on each night that they played. `who` is empty if the name is unknown."""

    who: str
    nights: tuple[NightScore, ...]

    @classmethod
    def of(cls, who: str, week: Week) -> WeekStanding:
        return cls(who, tuple(NightScore(night_mark(night), night.score, night.cost) for night in week.results))

    @property
    def score(self) -> int:
        return sum(night.score for night in self.nights)

    def after(self, nights: int) -> WeekStanding:
        return self._replace(nights=self.nights[:nights])


def save_rival(progress: Progress, week_name: str, rival: WeekStanding) -> None:
    progress.choose(**{RIVALS_SAVE_KEY: {_key(week_name): json.dumps(rival)}})


def load_rival(progress: Progress, week_name: str) -> WeekStanding | None:
    with suppress(KeyError, TypeError, ValueError, OverflowError, RecursionError):  # the save may hold anything
        who, nights = json.loads(progress.table(RIVALS_SAVE_KEY)[_key(week_name)])
        scores = (NightScore(str(mark), int(score), NightCost(*map(int, cost))) for mark, score, cost in nights)
        return WeekStanding(str(who), tuple(scores))
    return None


def _key(week_name: str) -> str:
    return name_with_edition(canonical_name(week_name))
