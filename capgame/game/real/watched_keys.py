"""A server's own values for the keys that screens are asking about. Screens cannot wait, so the values are polled."""

from __future__ import annotations

from collections.abc import Sequence

from capgame.values.units import SECOND_US

WATCH_US = 2 * SECOND_US  # how long a key is polled after it was last asked for
MAX_KEYS_PER_POLL = 128  # a screen asks for every key that some replica lacks


class WatchedKeys:
    def __init__(self) -> None:
        self._asked_us: dict[str, int] = {}
        self._values: dict[str, int] = {}  # the least recently polled first

    def get(self, key: str, now_us: int) -> int | None:
        """Return the key's value at its last poll, or None if it has not been polled yet."""
        self._asked_us[key] = now_us
        return self._values.get(key)

    def select_for_poll(self, now_us: int) -> list[str]:
        """Forget the keys that are no longer asked for, and return those whose values are missing or oldest."""
        self._asked_us = {key: at for key, at in self._asked_us.items() if now_us - at <= WATCH_US}
        self._values = {key: value for key, value in self._values.items() if key in self._asked_us}
        missing = [key for key in self._asked_us if key not in self._values]
        return [*missing, *self._values][:MAX_KEYS_PER_POLL]

    def record(self, keys: Sequence[str], values: Sequence[int]) -> None:
        for key, value in zip(keys, values, strict=True):
            self._values.pop(key, None)
            self._values[key] = value
