"""What was won in the other chair: in the save a table by puzzle, with the least price at which each star was won,
whether a wrong guess has cost one, the script as it was left, and the best one."""

from __future__ import annotations

from collections.abc import Mapping

from capgame.records.progress import CHAIR, MISSED, Entry, Progress

SCRIPT, BEST = "script", "best"
STARS = "123"


def won(progress: Progress) -> dict[str, int]:
    """Stars by puzzle. What was broken keeps its first one."""
    kept = progress.chosen(CHAIR)
    known = {name: of(progress, name) for name in kept} if isinstance(kept, dict) else {}
    counts = {name: sum(star in found for star in STARS) for name, found in known.items()}
    return {name: max(count - (MISSED in known[name]), min(count, 1)) for name, count in counts.items()}


def of(progress: Progress, puzzle: str) -> Entry:
    """What is kept of a puzzle, whatever an older or newer game made of it."""
    kept = progress.chosen(CHAIR)
    found = kept.get(puzzle) if isinstance(kept, dict) else None
    return found if isinstance(found, dict) else {}


def note(progress: Progress, puzzle: str, found: Mapping[str, object]) -> None:
    progress.amend(CHAIR, puzzle, lambda kept: {**kept, **found})


def keep(progress: Progress, puzzle: str, stars: int, price: int, script: object = None) -> None:
    """So many stars, at this price; what was won for less stays. The script is kept if none was as good before."""

    def bettered(kept: Entry) -> Entry:
        known = {star: least for star in STARS if type(least := kept.get(star)) is int}
        cheapest = min(known.values(), default=price + 1)
        is_best = BEST not in kept or price < cheapest or price == cheapest != known.get(str(stars))
        earned = {star: min(known.get(star, price), price) for star in STARS[:stars]}
        return kept | earned | ({BEST: script} if script and is_best else {})

    progress.amend(CHAIR, puzzle, bettered)
