"""Judges finished runs under other promises and stars. Neither affects a run, so none has to be repeated."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace

from capgame.analyses.reruns.outcome import TrialOutcome, uncapped_score
from capgame.game.scoring.budgets import MAX_LOSING_SCORE
from capgame.i18n import tr
from capgame.levels.editing.found_targets import written_target_keys
from capgame.levels.level import Level
from capgame.levels.yaml.layout import read_layout
from capgame.values.units import WHOLE_PPM, format_fraction, format_share

SHARES = (*(percent / 100 for percent in range(1, 100)), 0.995, 0.999)  # the promises that are ever proposed
LOWEST_PROMISE = 0.4  # that is ever advised; a region that is cut off may have just over half the customers
PROMISE_NAMES = ("uptime", "correctness")
STAR_STEP = 10  # thresholds are rounded down to a multiple of this
LOWEST_THRESHOLD = MAX_LOSING_SCORE + 1
THIRD_STAR_MIN = 650  # a lower one leaves little room for a win with fewer stars


@dataclass(frozen=True, slots=True)
class Promises:
    """Shares from 0 to 1."""

    uptime: float
    correctness: float

    @classmethod
    def of_level(cls, level: Level) -> Promises:
        return cls(level.score.uptime_ppm / WHOLE_PPM, level.score.truth_ppm / WHOLE_PPM)

    @property
    def texts(self) -> dict[str, str]:
        """The keys of `score`, as a level writes them."""
        return {name: format_share(round(getattr(self, name) * WHOLE_PPM)) for name in PROMISE_NAMES}

    def texts_that_differ(self, other: Promises, names: Iterable[str] = PROMISE_NAMES) -> dict[str, str]:
        return {name: self.texts[name] for name in names if self.texts[name] != other.texts[name]}

    def spent(self, night: TrialOutcome) -> tuple[float, float]:
        """Return the shares of the uptime and the correctness budget that a run would spend."""
        return (1 - night.uptime) / (1 - self.uptime), (1 - night.correctness) / (1 - self.correctness)

    def load(self, night: TrialOutcome) -> float:
        """Return the share of the fuller budget. Above 1, the run is lost."""
        return max(self.spent(night)) if night.keeps_contracts else float("inf")

    def score(self, night: TrialOutcome) -> int:
        """Return the score of a run, or the lowest of its scenarios' scores."""
        score = min(
            round(uncapped_score((1 - uptime) / (1 - self.uptime), (1 - correctness) / (1 - self.correctness)))
            for uptime, correctness in night.worst_shares
        )
        return score if self.load(night) <= 1 else min(score, MAX_LOSING_SCORE)

    def star_thresholds(self, nights: Iterable[TrialOutcome]) -> tuple[int, int]:
        """Put the third star just below the worst of these wins, and the second halfway there from a bare win."""
        third = max(LOWEST_THRESHOLD + 1, min(map(self.score, nights)) // STAR_STEP * STAR_STEP)
        return (LOWEST_THRESHOLD + third) // 2 // STAR_STEP * STAR_STEP, third


MEANINGFUL_MIN = Promises(uptime=0.5, correctness=0.8)  # a lower promise gets a warning


def weak_promises(promises: Promises) -> list[str]:
    """Return the names of the promises that mean little."""
    return [name for name in PROMISE_NAMES if getattr(promises, name) < getattr(MEANINGFUL_MIN, name)]


def advise_raising(promises: Promises, idle_win: TrialOutcome, reference: TrialOutcome | None = None) -> str:
    """Name a weak promise that the idle run would break if it were higher, while the reference kept it; or ""."""
    for name in weak_promises(promises):
        reached = getattr(idle_win, name)
        highest = getattr(reference, name) if reference else 1
        if any(reached < share <= highest for share in SHARES):
            return tr("linter.raise-promise", name=name, promise=promises.texts[name], reached=format_fraction(reached))
    return ""


def advise_easier(level: Level, wins: Sequence[TrialOutcome], starred: Sequence[TrialOutcome]) -> str:
    """Name the smallest change to `score` with which all these runs win, and `starred` get three stars, or ""."""
    nights = [*wins, *starred]
    if not all(night.keeps_contracts for night in nights):
        return tr("linter.contract-advice")
    promises = Promises.of_level(level)
    for name in PROMISE_NAMES:
        if (worst := min(getattr(night, name) for night in nights)) < getattr(promises, name):
            if worst <= LOWEST_PROMISE:
                return ""
            promises = replace(promises, **{name: max(share for share in SHARES if share < worst)})
    keys = _changed_keys(level, promises)
    if min(map(promises.score, starred)) < level.score.stars[1]:
        keys.append(f"stars: {list(promises.star_thresholds(starred))}")
    return tr("linter.passes-with", keys=", ".join(keys)) if keys else ""


def advise_harder(level: Level, loser: TrialOutcome, wins: Sequence[TrialOutcome]) -> str:
    """Name a promise that `loser` breaks and `wins` keep, or return "" if there is none."""
    for name in PROMISE_NAMES:
        for share in SHARES:
            if getattr(loser, name) < share <= min(getattr(night, name) for night in wins):
                keys = _changed_keys(level, replace(Promises.of_level(level), **{name: share}))
                return tr("linter.passes-with", keys=", ".join(keys))
    return ""


def _changed_keys(level: Level, promises: Promises) -> list[str]:
    """Spell each key as the level does, because a level can't have both `uptime` and `availability`."""
    keys = written_target_keys(read_layout(level.source))
    changed = promises.texts_that_differ(Promises.of_level(level))
    return [f"{keys.get(name, name)}: {text}" for name, text in changed.items()]
