"""Merge two saves, keeping the best results of both.

Merging the same file twice must change nothing, so run counts take the larger value rather than the sum.
"""

from __future__ import annotations

from typing import Any

from capgame.records.best_known import add_distinction, read_distinctions
from capgame.records.designs import merge_designs, read_designs
from capgame.records.former_unlocks import OPENED_KEY, with_opened_levels
from capgame.records.save_entries import (
    FEWEST_MOVES_KEY,
    NO_REWIND_KEY,
    PLAYER_KEY,
    PUZZLES_KEY,
    RECENT_RUNS_KEY,
    RECENT_RUNS_MAX,
    TEXTS_KEY,
    WRONG_GUESS_KEY,
    best_entry,
    best_without_rewind,
    fewest_moves_run,
    stars_and_score,
    table_at,
    text_entries,
    update_player_values,
)
from capgame.records.save_file import COUNTER_KEYS, SaveDocument
from capgame.records.tutorial_state import TUTORIAL_SAVE_KEY, merge_tutorial_states


def merge_saves(ours: SaveDocument, theirs: SaveDocument) -> SaveDocument:
    """Merge two saves. Settings in `ours` win; anything only in `theirs` is added, including unknown keys."""
    local_levels, imported_levels = ours.get("levels", {}), theirs.get("levels", {})
    merged = _fill_missing(ours, theirs, depth=3)  # the save, its settings, and each dict in those
    if puzzles := _merge_puzzles(ours, theirs):
        update_player_values(merged, {PUZZLES_KEY: puzzles})
    if tutorial := merge_tutorial_states(ours, theirs):
        update_player_values(merged, {TUTORIAL_SAVE_KEY: tutorial})
    return {
        **merged,
        "levels": {
            name: _merge_entries(local_levels.get(name, {}), imported_levels.get(name, {}))
            for name in {**local_levels, **imported_levels}
        },
        OPENED_KEY: _merge_lists(with_opened_levels(theirs)[OPENED_KEY], ours.get(OPENED_KEY, [])),
    }


def _merge_entries(local: SaveDocument, imported: SaveDocument) -> SaveDocument:
    """Merge the entries of a level, or of one of its offers."""
    merged = {**imported, **local, **{name: max(local.get(name, 0), imported.get(name, 0)) for name in COUNTER_KEYS}}
    merged |= best_entry(stars_and_score(local), stars_and_score(imported))
    if "best" in local and "best" in imported:
        merged["best"] = max(local["best"], imported["best"], key=stars_and_score)
    if fewest := [run for run in (fewest_moves_run(local), fewest_moves_run(imported)) if run]:
        merged[FEWEST_MOVES_KEY] = min(fewest, key=lambda run: int(run["moves"]))
    for distinction in read_distinctions(imported):
        add_distinction(merged, distinction)
    merge_designs(merged, read_designs(local), read_designs(imported))
    if NO_REWIND_KEY in merged:
        merged[NO_REWIND_KEY] = best_entry(best_without_rewind(local), best_without_rewind(imported))
    if RECENT_RUNS_KEY in merged:
        merged[RECENT_RUNS_KEY] = _merge_lists(imported.get(RECENT_RUNS_KEY), local.get(RECENT_RUNS_KEY))[
            -RECENT_RUNS_MAX:
        ]
    if TEXTS_KEY in merged:
        local_texts = text_entries(local)
        imported_texts = text_entries(imported)
        merged[TEXTS_KEY] = {
            name: _merge_entries(local_texts.get(name, {}), imported_texts.get(name, {}))
            for name in imported_texts | local_texts
        }
    if "offers" in merged:
        local_offers, imported_offers = local.get("offers", {}), imported.get("offers", {})
        merged["offers"] = {
            name: _merge_entries(local_offers.get(name, {}), imported_offers.get(name, {}))
            for name in {**imported_offers, **local_offers}
        }
    return merged


def _merge_lists(first: Any, second: Any) -> list[Any]:
    earlier, later = (list(value) if isinstance(value, list) else [] for value in (first, second))
    return [item for item in earlier if item not in later] + later


def _fill_missing(local: Any, imported: Any, depth: int) -> Any:
    """Add keys that only `imported` has, down to `depth`. Deeper values, such as a key layout, are kept as a unit."""
    if not (depth and isinstance(local, dict) and isinstance(imported, dict)):
        return local
    return imported | {name: _fill_missing(value, imported.get(name), depth - 1) for name, value in local.items()}


def _merge_puzzles(local: SaveDocument, imported: SaveDocument) -> SaveDocument:
    """Keep every puzzle star that either save has. An imported wrong guess does not cost a local star."""
    local_puzzles, imported_puzzles = (table_at(table_at(save, PLAYER_KEY), PUZZLES_KEY) for save in (local, imported))
    stars = {
        name: {star: price for star, price in table_at(imported_puzzles, name).items() if star != WRONG_GUESS_KEY}
        for name in local_puzzles
    }
    return imported_puzzles | {name: stars[name] | table_at(local_puzzles, name) for name in local_puzzles}
