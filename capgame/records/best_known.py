"""The distinction for matching or beating a level's best known play on the same night, and its entry in the save."""

from __future__ import annotations

from dataclasses import dataclass

from capgame.records.save_entries import SaveEntry, table_at
from capgame.records.save_file import is_count

BEST_KNOWN_KEY = "best_known"
BEST_KNOWN_MARK = "♛"


@dataclass(frozen=True, slots=True)
class Distinction:
    night: str  # the seed
    score: int
    known: int  # the score of the best known play, at the time

    @property
    def lead(self) -> int:
        return self.score - self.known


def read_distinctions(entry: SaveEntry) -> list[Distinction]:
    """Return a level's distinctions, the largest lead first. Malformed ones are treated as absent."""
    stored = table_at(entry, BEST_KNOWN_KEY)
    runs = {night: table_at(stored, night) for night in stored}
    valid = (
        Distinction(night, run["score"], run["known"])
        for night, run in runs.items()
        if is_count(run.get("score")) and is_count(run.get("known")) and run["score"] >= run["known"]
    )
    return sorted(valid, key=lambda distinction: -distinction.lead)


def add_distinction(entry: SaveEntry, new: Distinction) -> None:
    """Keep the highest score of each night."""
    if not any(old.night == new.night and old.score >= new.score for old in read_distinctions(entry)):
        entry[BEST_KNOWN_KEY] = table_at(entry, BEST_KNOWN_KEY) | {new.night: {"score": new.score, "known": new.known}}
