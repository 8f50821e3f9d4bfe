"""The time of a move that is being confirmed. It is now, until an arrow or a click puts it in the future.

The first arrow gives the time the focus. Digits then type it, as `31` or `1:05`, and Backspace leads back to the
move's arguments.
"""

from __future__ import annotations

import re
from dataclasses import dataclass, replace

from capgame.errors import BadInput
from capgame.sim.moves.parser import split_time
from capgame.tui.shift.markers import NUDGES_US, SELECTION_COMMANDS
from capgame.values.units import SECOND_US, TENTH_US, format_duration, parse_instant

STEPS_US = {key: NUDGES_US[command] for key, command in SELECTION_COMMANDS.items() if command in NUDGES_US}
STEPS_US |= {"less_than_sign": NUDGES_US["earlier"], "greater_than_sign": NUDGES_US["later"]}
_TYPED_TIME = re.compile(r"(?:(\d{1,3}):(?=[0-5]\d(?!\d)))?(\d{1,5})(?:\.(\d))?s?", re.ASCII)


@dataclass(frozen=True, slots=True)
class DraftTime:
    at: int | None = None  # None means now
    typed: str = ""
    has_focus: bool = False
    replaces: int | None = None  # the index of the planned move that is being changed

    @property
    def is_unreadable(self) -> bool:
        return bool(self.typed) and not _TYPED_TIME.fullmatch(self.typed)

    def press(self, key: str, character: str, now: int, allowed: range) -> DraftTime | None:
        """Return the time after a key, or None if the key is not about the time."""
        if step := STEPS_US.get(key):
            return self.set((now if self.at is None else self.at) // SECOND_US * SECOND_US + step, now, allowed)
        if not self.has_focus:
            return None
        if key == "backspace":
            return self._with_text(self.typed[:-1]) if self.typed else replace(self, has_focus=False)
        # A slip stays, to be refused: dropping it would turn `3o` into 3.
        is_text = character.isdigit() or bool(self.typed and character.strip() and character.isprintable())
        return self._with_text(self.typed + character) if is_text else None

    def set(self, at: int, now: int, allowed: range) -> DraftTime:
        """Return the allowed time that is nearest to `at`. A new move that goes back to the present is made at once."""
        if self.replaces is None and at <= now and allowed.start <= now:
            return DraftTime()
        return DraftTime(nearest_time(at, allowed), has_focus=True, replaces=self.replaces)

    def _with_text(self, text: str) -> DraftTime:
        at = _read_time(text)
        return replace(self, at=self.at if at is None else at, typed=text)


def earliest_time(now: int, allowed: range) -> DraftTime | None:
    """Return the first time for a move that is not allowed yet, or None if it is."""
    return DraftTime(allowed.start) if allowed and allowed.start > now else None


def as_script_line(text: str) -> str:
    """Give a typed command's time a unit, if it is written as the screen shows it."""
    time, command = split_time(text)
    at = _read_time(time.strip())
    return text if at is None else f"{format_duration(at)} {command}"


def typed_time(text: str) -> int | None:
    """Return a typed command's time; None if it has none, or one that can't be read."""
    try:
        return parse_instant(split_time(as_script_line(text))[0].strip(), "time")
    except BadInput:
        return None


def nearest_time(at: int, allowed: range) -> int:
    return max(allowed.start, min(at, allowed.stop - 1))


def _read_time(text: str) -> int | None:
    if not (match := _TYPED_TIME.fullmatch(text)):
        return None
    minutes, seconds, tenths = map(int, match.groups("0"))
    return (60 * minutes + seconds) * SECOND_US + tenths * TENTH_US
