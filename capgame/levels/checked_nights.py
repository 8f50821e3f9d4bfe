"""The nights of each shipped level on which its reference play is known to earn three stars.

`checked_nights.txt` has a line for each level: its id, its hash and the seeds. CONTRIBUTING.md says how to renew one.
"""

from __future__ import annotations

from functools import cache
from pathlib import Path

from capgame.levels.level import Level

CHECKED_NIGHTS_FILE = Path(__file__).with_name("checked_nights.txt")


def checked_nights(level: Level) -> tuple[str, ...]:
    """Return the seeds on which the reference is known to earn three stars; none for a user's level or old edition."""
    if not level.shipped:
        return ()
    return _read_table().get((level.id, level.hash), ())


@cache
def _read_table() -> dict[tuple[str, str], tuple[str, ...]]:
    table = {}
    for line in CHECKED_NIGHTS_FILE.read_text(encoding="ascii").splitlines():
        level_id, level_hash, *seeds = line.split()
        table[level_id, level_hash] = tuple(seeds)
    return table
