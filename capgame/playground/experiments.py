"""The levels of the Try menu."""

from __future__ import annotations

from pathlib import Path

from capgame.levels.level import Level, has_traffic
from capgame.levels.loader import load_file
from capgame.playground.own_levels import list_own_levels
from capgame.records.progress import Progress

FOLDER = Path(__file__).with_name("try")
# The ids under each heading, which is the message `experiment.topic-NAME`.
TOPICS = {
    "answers": ("stale-read", "own-write", "cost-of-consistency"),
    "conflicts": ("two-writes", "wrong-clock", "counted-twice"),
    "quorums": ("quorum-overlap", "hint-and-repair"),
    "leaders": ("election", "log-overwritten", "lost-write", "broken-chain", "figure-8"),
}


def shipped_experiments(topic: str = "") -> list[Level]:
    """Return those of one topic, or all."""
    return [load_file(FOLDER / f"{name}.yaml") for each in TOPICS if topic in ("", each) for name in TOPICS[each]]


def own_experiments(progress: Progress) -> list[Level]:
    """Return the player's saved levels that have no traffic."""
    levels = (load_file(own.file) for own in list_own_levels(progress) if not own.error)
    return [level for level in levels if not has_traffic(level)]
