"""Chooses the night, that is the seed, for each attempt.

Rules:
1. A shipped level deals its `checked_nights`, and starts over when no suitable one is left. Any other level gets a new
   seed each time. The player may also ask for the same night, to compare plans.
2. A requested night is used for the first attempt.
3. A player's very first shift uses the level's own seed. So does the first on each text of a level that is not
   shipped, because that is the night on which its author has tested it.
4. An attack always uses the night that it was made for, and a drill its own seed.
5. The choice page shows the night's limits and forecast, so that night is reserved as the page opens. Its shift ends
   the reservation, even a watched one, whose result reveals the night.
6. A night that the player has seen gives them hindsight, if its first forecast leaves its cause open. Such a night
   earns only hollow stars, so it is not dealt again.
"""

from __future__ import annotations

import os
import zlib

from capgame.levels.checked_nights import checked_nights
from capgame.levels.forecast import as_announced, leaves_cause_open
from capgame.levels.index import level_key
from capgame.levels.level import Level
from capgame.levels.nights import cause_for_seed
from capgame.records.progress import Progress
from capgame.sim.rng import RandomStreams, random_below
from capgame.values.seed import pronounceable_seed

NIGHT_COUNTER_SAVE_KEY = "nights"  # the number of the next night
DEALT_SAVE_KEY = "dealt"  # by level: the checked nights dealt since it last started over, separated by spaces
TESTED_SAVE_KEY = "tested"  # by level: the checksum of the text that was last played on its own seed


class NightPicker:
    """Picks one player's nights. `requested` holds the requested nights by level key."""

    def __init__(self, progress: Progress, requested: dict[str, str]) -> None:
        self._progress = progress
        self._requested = requested
        self._reserved: dict[str, str] = {}
        self._tried: dict[str, list[str]] = {}  # by level key, since the game started

    def request(self, level: Level, night: str) -> None:
        """Ask for a night for the next attempt. An empty one withdraws the request."""
        self._requested[level_key(level)] = night

    def allows(self, night: str) -> bool:  # noqa: ARG002 (any)
        return True

    def has_hindsight(self, level: Level, night: str) -> bool:
        """Return whether the player may know a cause that the night's first forecast leaves open."""
        if not night or not level.causes or level.forced is not None:
            return False
        return self._progress.has_seen(level, night) and leaves_cause_open(level, night)

    def requested(self, level: Level) -> str:
        """Return the requested or reserved night if it has not been played yet, else ""."""
        return self._requested.get(level_key(level)) or self._reserved.get(level_key(level), "")

    def reserve(self, level: Level) -> str:
        """Return the night of the next attempt, drawing it now unless one is requested."""
        if not self.requested(level):
            self._reserved[level_key(level)] = level.seed if self._is_first else self._new_night(level)
        return self.requested(level)

    def last(self, level: Level) -> str:
        """Return the night of the last attempt, or "" if there was none."""
        return self._tried.get(level_key(level), [""])[-1]

    def next(self, level: Level, wanted: str = "", *, watch: bool = False) -> str:
        """Return `wanted`, or else the requested night, or else a new one. Watching does not use up a request."""
        if self._is_first:
            self._reserved.clear()  # each is its level's own seed, and has not been counted
        requested = self._requested.get(level_key(level)) if watch else self._requested.pop(level_key(level), "")
        reserved = self._reserved.pop(level_key(level), "")
        night = wanted or requested or reserved or self._new_night(level)
        self._tried.setdefault(level_key(level), []).append(night)
        if night == level.seed and not level.shipped:
            self._progress.choose(**{TESTED_SAVE_KEY: {level_key(level): _checksum(level)}})
        return night

    @property
    def _is_first(self) -> bool:
        return self._progress.chosen(NIGHT_COUNTER_SAVE_KEY) is None and not self._progress.played

    def _is_untested(self, level: Level) -> bool:
        """Return whether this is a user's level whose current text has not been started on its own seed."""
        return not level.shipped and self._progress.table(TESTED_SAVE_KEY).get(level_key(level)) != _checksum(level)

    def _new_night(self, level: Level) -> str:
        """Return a seed: the level's own for an attack, a drill, a new player or an untested text; else a random one.

        A random night avoids recent hidden causes, and is one of the level's checked nights if possible.
        """
        if level.is_attack or level.drill:
            return level.seed
        if self._is_first or self._is_untested(level):
            self._next_number()  # marks the first night as drawn
            return level.seed
        unseen = [night for night in checked_nights(level) if not self.has_hindsight(level, night)]
        if unseen:
            fresh = [night for night in unseen if self._has_fresh_cause(level, night)]
            return self._deal(level, fresh or unseen)
        while True:
            night = pronounceable_seed(self._next_number())
            if self._has_fresh_cause(level, night) and not self.has_hindsight(level, night):
                return night

    def _deal(self, level: Level, nights: list[str]) -> str:
        """Return one of these nights at random, preferring those that the player has not had."""
        dealt = str(self._progress.table(DEALT_SAVE_KEY).get(level_key(level), "")).split()
        if set(nights) <= set(dealt):
            dealt = dealt[-1:]
        unused = [night for night in nights if night not in dealt]
        rng = RandomStreams(pronounceable_seed(self._next_number())).draw("deal")
        night = unused[random_below(rng, len(unused))]
        self._progress.choose(**{DEALT_SAVE_KEY: {level_key(level): " ".join([*dealt, night])}})
        return night

    def _next_number(self) -> int:
        """Advance the saved counter from which seeds are made, and return a number from it."""
        initial_count = int.from_bytes(os.urandom(4))  # so that players get different nights
        return self._progress.count(NIGHT_COUNTER_SAVE_KEY, initial_count)

    def _has_fresh_cause(self, level: Level, night: str) -> bool:
        """Return whether the night's hidden cause, if the level has any, differs from those of recent attempts."""
        return not level.causes or cause_for_seed(level, night).name not in self._stale_causes(level, night)

    def _stale_causes(self, level: Level, night: str) -> list[str]:
        """Return the causes of recent attempts, which the player could solve from memory.

        Of the causes that the night's first forecast leaves open, at least two remain, so that the cause cannot be
        found by elimination.
        """
        tried = self._tried.get(level_key(level), [])
        if not tried:
            return []
        causes = as_announced(level, night).causes if leaves_cause_open(level, night) else level.causes
        candidates = [cause.name for cause in causes]
        recent = dict.fromkeys(cause_for_seed(level, seed).name for seed in reversed(tried))
        stale = [name for name in recent if name in candidates]
        return stale[: max(0, len(candidates) - 2)]


class FixedNightPicker(NightPicker):
    """Returns the same night for every attempt."""

    def __init__(self, seed: str) -> None:
        self._seed = seed

    def request(self, level: Level, night: str) -> None:
        """Do nothing; there is only one night."""

    def allows(self, night: str) -> bool:
        return night == self._seed

    def has_hindsight(self, level: Level, night: str) -> bool:  # noqa: ARG002 (there is no other night to play)
        return False

    def requested(self, level: Level) -> str:  # noqa: ARG002 (there is one)
        return self._seed

    def last(self, level: Level) -> str:  # noqa: ARG002 (every one is the same)
        return ""

    def next(self, level: Level, wanted: str = "", *, watch: bool = False) -> str:  # noqa: ARG002 (as above)
        return self._seed


def _checksum(level: Level) -> int:
    """Return a checksum of the level's text. Unlike its hash, this changes with its seed, plays and prose too."""
    return zlib.crc32(level.source.encode(errors="replace"))
