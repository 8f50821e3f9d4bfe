"""Read and update the entries inside the save document.

Older versions do not know the keys for fewest moves, recent runs and results without rewinding, and leave them alone.
Malformed values under those keys are treated as absent.
"""

from __future__ import annotations

from copy import deepcopy
from dataclasses import dataclass
from decimal import Decimal
from typing import Any

from capgame.game.results.schema import RunResult
from capgame.game.scoring.budgets import compute_points
from capgame.levels.index import is_shipped_key
from capgame.records.save_file import SaveDocument, is_count, is_valid_save
from capgame.values.units import WHOLE_PPM

SaveEntry = dict[str, Any]

FEWEST_MOVES_KEY, RECENT_RUNS_KEY = "fewest", "tries"
POSITION_KEY = "ppm"
RECENT_RUNS_MAX = 9
ALL_STARS = 3
TEXTS_KEY = "texts"  # in the entry of a level that can be edited: an entry of the same shape for each hash
TEXTS_MAX = 10
UNKNOWN_TEXT = "unknown"  # in place of a hash, for results from before texts were told apart


@dataclass(frozen=True, slots=True)
class RecentRun:
    """A finished run. `night` is its seed."""

    night: str
    offer: str
    stars: int  # 0 if it was lost
    position: tuple[int, int] | None = None  # uptime and correctness in ppm; older versions don't store it


def update_run_history(entry: SaveEntry, result: RunResult) -> None:
    """Add a run to a level's recent runs, and update its fewest moves."""
    moves = result.move_count
    previous_fewest = fewest_moves(entry)
    if result.stars == ALL_STARS and (previous_fewest is None or moves < previous_fewest):
        entry[FEWEST_MOVES_KEY] = {"moves": moves, "offer": result.offer, "night": result.seed}
    position = round(result.uptime.value * WHOLE_PPM), round(result.truth.value * WHOLE_PPM)
    runs = [*recent_runs(entry), RecentRun(result.seed, result.offer, result.stars, position)]
    entry[RECENT_RUNS_KEY] = [_stored_run(run) for run in runs[-RECENT_RUNS_MAX:]]


def _stored_run(run: RecentRun) -> SaveEntry:
    stored: SaveEntry = {"night": run.night, "offer": run.offer, "stars": run.stars}
    return stored | {POSITION_KEY: list(run.position)} if run.position else stored


def _read_position(stored: object) -> tuple[int, int] | None:
    if isinstance(stored, list) and len(stored) == 2 and all(is_count(ppm) and ppm <= WHOLE_PPM for ppm in stored):
        return stored[0], stored[1]
    return None


def fewest_moves(entry: SaveEntry) -> int | None:
    """Return the fewest moves of any three-star run, or None."""
    run = fewest_moves_run(entry)
    return None if run is None else int(run["moves"])


def fewest_moves_run(entry: SaveEntry) -> SaveEntry | None:
    """Return the three-star run with the fewest moves, or None. In older saves the best run is the only candidate."""
    runs = [entry.get(FEWEST_MOVES_KEY)]
    best = entry.get("best", {})
    if best.get("stars") == ALL_STARS:
        runs.append({name: best.get(name, "") for name in ("moves", "offer", "night")})
    valid = [run for run in runs if isinstance(run, dict) and type(run.get("moves")) is int and run["moves"] >= 0]
    return min(valid, key=lambda run: int(run["moves"]), default=None)


def recent_runs(entry: SaveEntry) -> tuple[RecentRun, ...]:
    """Return a level's recent runs, oldest first."""
    stored = entry.get(RECENT_RUNS_KEY)
    return tuple(
        RecentRun(run["night"], run["offer"], run["stars"], _read_position(run.get(POSITION_KEY)))
        for run in (stored if isinstance(stored, list) else ())
        if isinstance(run, dict)
        and isinstance(run.get("night"), str)
        and isinstance(run.get("offer"), str)
        and type(run.get("stars")) is int
    )


NO_REWIND_KEY = "one_go"  # the best result without rewinding; stars above it are drawn hollow


def best_without_rewind(entry: SaveEntry) -> tuple[int, int]:
    """Return the stars and score of the best run without rewinding. Results from before this was tracked all count."""
    stored = entry.get(NO_REWIND_KEY)
    if isinstance(stored, dict) and is_count(stored.get("stars")) and is_count(stored.get("score")):
        return stored["stars"], stored["score"]
    return stars_and_score(entry)


def stars_and_score(entry: SaveEntry) -> tuple[int, int]:
    return entry.get("stars", 0), entry.get("score", 0)


def best_entry(*results: tuple[int, int]) -> SaveEntry:
    stars, score = max(results)
    return {"stars": stars, "score": score}


ACHIEVEMENTS_KEY, PLAYER_KEY, CHALLENGES_KEY = "deeds", "player", "challenges"
PUZZLES_KEY, WRONG_GUESS_KEY = "chair", "missed"


def record_result(document: SaveDocument, result: RunResult, *, went_back: bool, key: str = "") -> None:
    _add_result(_level_entry(document, key or result.level.id), result, went_back=went_back)


def record_for_text(document: SaveDocument, result: RunResult, *, went_back: bool, key: str) -> None:
    """Record a run of an editable level under its text's hash. Call it before `record_result`."""
    level = _level_entry(document, key)
    entry = deepcopy(entry_for_text(level, key, result.level.hash))
    _add_result(entry, result, went_back=went_back)
    others = [(name, other) for name, other in text_entries(level).items() if name != result.level.hash]
    level[TEXTS_KEY] = dict([*others, (result.level.hash, entry)][-TEXTS_MAX:])


def text_entries(level: SaveEntry) -> dict[str, SaveEntry]:
    """Return a level's valid entries by hash, the one played last at the end."""
    stored = table_at(level, TEXTS_KEY)
    return {name: entry for name, entry in stored.items() if is_valid_save({"levels": {name: entry}})}


def entry_for_text(level: SaveEntry, key: str, level_hash: str) -> SaveEntry:
    """Return the results on one text of a level.

    Those from before texts were told apart count for any until `assign_old_results`, unless they are those of a
    shipped level with that key.
    """
    if TEXTS_KEY not in level and not is_shipped_key(key):
        return level
    return text_entries(level).get(level_hash, {})


def old_results(level: SaveEntry, key: str) -> SaveEntry:
    """Return the results whose text is unknown."""
    return entry_for_text(level, key, UNKNOWN_TEXT)


def assign_old_results(document: SaveDocument, key: str, replayed: RunResult | None) -> None:
    """Set apart the results whose text is unknown. They count for the text of `replayed` if that may be theirs."""
    level = _level_entry(document, key)
    results = deepcopy(old_results(level, key))
    texts = {UNKNOWN_TEXT: results} | text_entries(level)
    if replayed is not None and _may_be_same_text(table_at(results, "best"), replayed):
        texts.setdefault(replayed.level.hash, deepcopy(results))
    level[TEXTS_KEY] = texts


def rescore_best_run(document: SaveDocument, key: str, replayed: RunResult) -> None:
    """Give the best run on a text the result of its replay.

    The level's own entry keeps the stars that were earned, and the other offers keep their results.
    """
    entry = text_entries(_level_entry(document, key)).get(replayed.level.hash)
    if entry is None or not _changed_figures(table_at(entry, "best"), replayed):
        return
    before = stars_and_score(entry)
    today = best_entry((replayed.stars, replayed.score))
    if NO_REWIND_KEY in entry and best_without_rewind(entry) >= min(before, stars_and_score(today)):
        entry[NO_REWIND_KEY] = dict(today)
    entry["best"] = _run_summary(replayed)
    entry |= today
    offers = table_at(entry, "offers")
    totals = table_at(offers, replayed.offer)
    totals |= today
    totals["won"] = max(1, totals.get("won", 0)) if replayed.won else 0
    other_wins = sum(table_at(offers, name).get("won", 0) for name in offers if name != replayed.offer)
    entry["won"] = totals["won"] + other_wins
    if replayed.stars < ALL_STARS:
        entry.pop(FEWEST_MOVES_KEY, None)


def _may_be_same_text(saved: SaveEntry, result: RunResult) -> bool:
    """Return whether a saved run differs from its replay by no more than a change of rules explains.

    Rules decide which answers are wrong, and what they cost. Only an edit changes the moves that are made, the requests
    that fail, the points for a share of right answers, or the stars for a score.
    """
    changed = _changed_figures(saved, result)
    has_other_night = not changed.isdisjoint(("moves", "uptime", "uptime_ppm"))
    has_other_target = "truth" in changed and not _fits_promise(saved, result.truth.slo)
    has_other_stars = "stars" in changed and "score" not in changed
    return not (has_other_night or has_other_target or has_other_stars)


def _fits_promise(saved: SaveEntry, promise: float) -> bool:
    """Return whether this promise gives a saved run's share of right answers the points that it got.

    The share is rounded, and is 0 for any run that was charged more than its traffic. The oldest saves lack it.
    """
    right_ppm, points = saved.get("truth_ppm"), saved.get("truth")
    if not (isinstance(right_ppm, int) and isinstance(points, int)):
        return True
    wrong = Decimal(WHOLE_PPM - right_ppm)
    allowed = Decimal(WHOLE_PPM - round(promise * WHOLE_PPM))
    fewest = compute_points(wrong + 1, allowed) if right_ppm else 0
    most = compute_points(max(wrong - 1, Decimal(0)), allowed)
    return fewest <= points <= most


def _changed_figures(saved: SaveEntry, result: RunResult) -> set[str]:
    """Return the names of the saved figures in which the result differs. The oldest saves lack some."""
    return {name for name, value in _run_summary(result).items() if saved.get(name, value) != value}


def _level_entry(document: SaveDocument, key: str) -> SaveEntry:
    entry: SaveEntry = document.setdefault("levels", {}).setdefault(key, {})
    return entry


def _add_result(level: SaveEntry, result: RunResult, *, went_back: bool) -> None:
    """Update a level's entry with a run: its history, its best run, and the totals of the level and of the offer."""
    update_run_history(level, result)  # first, because it may need the previous best run
    achieved = (result.stars, result.score)
    if went_back or NO_REWIND_KEY in level:
        without_rewind = (0, 0) if went_back else achieved
        level[NO_REWIND_KEY] = best_entry(best_without_rewind(level), without_rewind)
    previous = stars_and_score(level.get("best", {}))
    # A rewound run that only equals the best one would replace it, and then be shared with solid stars.
    is_best = achieved > previous or (achieved == previous and not went_back)
    if is_best or "best" not in level:
        # older saves may mix the stars and score of two runs
        if previous[0] < result.stars and previous[1] == level.get("score"):
            level["score"] = result.score
        level["best"] = _run_summary(result)
    for entry in (level, level.setdefault("offers", {}).setdefault(result.offer, {})):
        entry["played"] = entry.get("played", 0) + 1
        entry["won"] = entry.get("won", 0) + (result.outcome == "won")
        entry |= best_entry(stars_and_score(entry), achieved)


def update_player_values(document: SaveDocument, values: SaveDocument) -> None:
    """Store settings, merging each dict into the one already there."""
    settings = table_at(document, PLAYER_KEY)
    tables = {name: table_at(settings, name) | value for name, value in values.items() if isinstance(value, dict)}
    document[PLAYER_KEY] = settings | values | tables


def table_at(document: SaveDocument, name: str) -> SaveDocument:
    """Return the dict under a key, or {} if the value is missing or not a dict."""
    value = document.get(name)
    return value if isinstance(value, dict) else {}


def _run_summary(result: RunResult) -> SaveDocument:
    return {
        "score": result.score,
        "stars": result.stars,
        "offer": result.offer,
        "moves": result.move_count,
        "uptime": result.uptime.points,
        "truth": result.truth.points,
        "night": result.seed,
        "uptime_ppm": round(result.uptime.value * WHOLE_PPM),
        "truth_ppm": round(result.truth.value * WHOLE_PPM),
    }
