"""A level's saved designs: the best one and the latest few, each with its moves."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from capgame.levels.placement import Placement
from capgame.levels.sections.causes import IF_KEY
from capgame.records.save_entries import SaveEntry
from capgame.records.save_file import is_count

DESIGNS_KEY = "designs"  # in a level's entry, oldest first
LATEST_DESIGNS_MAX = 5


@dataclass(frozen=True, slots=True)
class KeptMove:
    line: str  # `page 1 + 2s route eu n1`
    scenario: str = ""  # empty outside a drill
    placement: Placement = ()  # under which the move was chosen; the nodes that it names may have moved since

    @property
    def written(self) -> str:
        """The move as a script has it, with its scenario."""
        return f"{self.line} {IF_KEY} {self.scenario}" if self.scenario else self.line


type Runbook = tuple[KeptMove, ...]


@dataclass(frozen=True, slots=True)
class SavedDesign:
    offer: str
    knobs: tuple[tuple[str, str], ...]  # those that the plan sets, sorted by name
    night: str  # the seed
    runbook: Runbook
    stars: int
    score: int
    points: int = 0  # of both meters; they order the losses whose score is capped


def read_designs(entry: SaveEntry) -> list[SavedDesign]:
    """Return a level's designs, oldest first. Malformed ones are treated as absent."""
    stored = entry.get(DESIGNS_KEY)
    designs = map(_parse_design, stored if isinstance(stored, list) else ())
    return [design for design in designs if design is not None]


def best_design(designs: Sequence[SavedDesign]) -> SavedDesign | None:
    """Return the design with the most stars, then the highest score, then the most points; of equals, the latest."""
    return max(reversed(designs), key=lambda design: (design.stars, design.score, design.points), default=None)


def add_design(entry: SaveEntry, design: SavedDesign) -> None:
    _store_designs(entry, [*read_designs(entry), design])


def merge_designs(entry: SaveEntry, local: Sequence[SavedDesign], imported: Sequence[SavedDesign]) -> None:
    """Store the designs of two saves in a merged entry. The local ones count as the later."""
    _store_designs(entry, [*imported, *local])


def _store_designs(entry: SaveEntry, candidates: Sequence[SavedDesign]) -> None:
    """Keep the best and the latest. Of those with the same offer and knobs, only the last counts among the latest."""
    latest: dict[object, SavedDesign] = {}
    for design in candidates:
        latest.pop((design.offer, design.knobs), None)
        latest[design.offer, design.knobs] = design
    kept = list(latest.values())[-LATEST_DESIGNS_MAX:]
    best = best_design(candidates)
    if best is not None and best not in kept:
        kept.insert(0, best)
    if kept:
        entry[DESIGNS_KEY] = [_stored_design(design) for design in kept]


def _stored_design(design: SavedDesign) -> SaveEntry:
    moves = [
        {"move": kept.line, "scenario": kept.scenario, "placement": [list(pair) for pair in kept.placement]}
        for kept in design.runbook
    ]
    return {
        "offer": design.offer,
        "knobs": dict(design.knobs),
        "night": design.night,
        "moves": moves,
        "stars": design.stars,
        "score": design.score,
        "points": design.points,
    }


def _parse_design(stored: Any) -> SavedDesign | None:
    try:
        knobs = tuple(sorted((name, _text(value)) for name, value in stored["knobs"].items()))
        runbook = tuple(map(_parse_move, stored["moves"]))
        return SavedDesign(
            _text(stored["offer"]),
            knobs,
            _text(stored["night"]),
            runbook,
            _count(stored["stars"]),
            _count(stored["score"]),
            _count(stored.get("points", 0)),
        )
    except TypeError, KeyError, ValueError, AttributeError:  # the save file may hold anything
        return None


def _parse_move(stored: Any) -> KeptMove:
    placement = tuple((_text(region), _count(count)) for region, count in stored["placement"])
    return KeptMove(_text(stored["move"]), _text(stored["scenario"]), placement)


def _text(value: object) -> str:
    if not isinstance(value, str):
        raise TypeError(value)
    return value


def _count(value: Any) -> int:
    if not is_count(value):
        raise TypeError(value)
    return int(value)
