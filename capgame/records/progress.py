"""The player's progress and settings, stored in one small JSON file.

1. Progress is never lost: the file stays intact even if several games run at once.
2. Keys that a newer capgame wrote are preserved.
3. A failure to save never ends the game. It is reported in `warning`, for the UI to show.
4. A level that was unlocked once stays unlocked, even if the unlock rules change.
5. Levels are stored by `level_key`, so each pack has its own progress.
6. The best run has the most stars, then the highest score. Stars come first because their thresholds vary by cause.
7. A level that is not shipped may be edited. Its entry covers all its texts, and `for_text` has the results on one.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from contextlib import suppress
from copy import deepcopy
from dataclasses import dataclass, field
from functools import reduce
from pathlib import Path
from typing import Any

from capgame.errors import BadInput
from capgame.game.results.schema import RunResult
from capgame.levels.index import level_key
from capgame.levels.level import Level
from capgame.records.best_known import Distinction, add_distinction, read_distinctions
from capgame.records.designs import SavedDesign, add_design, read_designs
from capgame.records.former_unlocks import OPENED_KEY
from capgame.records.save_entries import (
    ACHIEVEMENTS_KEY,
    CHALLENGES_KEY,
    PLAYER_KEY,
    RecentRun,
    SaveEntry,
    assign_old_results,
    best_without_rewind,
    entry_for_text,
    fewest_moves,
    fewest_moves_run,
    old_results,
    recent_runs,
    record_for_text,
    record_result,
    rescore_best_run,
    stars_and_score,
    table_at,
    text_entries,
    update_player_values,
)
from capgame.records.save_file import (
    COUNTER_KEYS,
    RUN_COUNTER_KEYS,
    InMemorySave,
    SaveDocument,
    SaveFile,
    format_save,
    is_count,
)
from capgame.records.save_merge import merge_saves
from capgame.records.tutorial_state import is_tutorial_due
from capgame.values.seed import canonical_seed


@dataclass(frozen=True, slots=True)
class LevelStats:
    """The totals and best result for a level, or for one of its offers."""

    played: int = 0
    won: int = 0
    stars: int = 0
    score: int = 0


@dataclass(frozen=True, slots=True)
class BestRun:
    """The best run of a level. `uptime` and `truth` are points."""

    score: int
    stars: int
    offer: str
    moves: int
    uptime: int
    truth: int  # correctness
    night: str = ""  # the seed; empty for runs saved by older versions
    # The shares behind the points; None for runs saved by older versions.
    uptime_ppm: int | None = field(default=None, compare=False)
    truth_ppm: int | None = field(default=None, compare=False)


class Progress:
    """A player's progress in one folder. `on_over` is called with every run that is recorded."""

    def __init__(self, folder: Path, on_over: Callable[[RunResult], None] | None = None) -> None:
        self.folder = folder
        self._on_over = on_over
        self._file = SaveFile(folder)
        self._seen_nights: set[tuple[str, str]] = set()  # level hashes and seeds; never saved

    @property
    def permanent(self) -> Progress:
        """The progress that is saved to disk, for what must outlast a `TemporaryProgress`."""
        return self

    @property
    def warning(self) -> str:
        """Why the last change could not be saved, or ""."""
        return self._file.warning

    def catch_up(self) -> None:
        """Retry writing unsaved changes, for example after the disk was full."""
        self._file.catch_up()

    @property
    def played(self) -> int:
        """The number of finished runs. Wins still count if a damaged save has lost its count of runs."""
        return sum(max(stats.played, stats.won) for stats in map(self.best, self._levels))

    @property
    def won_any(self) -> bool:
        """Whether any level was ever won. This decides whether the game starts in the first shift or at home."""
        return any(self.best(level).won for level in self._levels)

    @property
    def is_tutorial_due(self) -> bool:
        return is_tutorial_due(self._document)

    def for_text(self, level: Level) -> Progress:
        """Return the results that can be compared with a run of the level as it is now. They are only to be read."""
        if level.shipped:
            return self
        key = level_key(level)
        results = TemporaryProgress(self)
        results._file.document = {"levels": {key: entry_for_text(self._levels.get(key, {}), key, level.hash)}}
        return results

    def played_texts(self, level: str) -> list[str]:
        """Return the hashes of a level's texts whose results are kept."""
        return list(text_entries(self._levels.get(level, {})))

    def old_best_score(self, level: str) -> int | None:
        """Return the best run's score among an editable level's results whose text is unknown, if it has any."""
        score: int | None = table_at(old_results(self._levels.get(level, {}), level), "best").get("score")
        return score

    def assign_old_results(self, level: str, replayed: RunResult | None) -> None:
        """Set apart a level's results whose text is unknown, and count them for its present text if they hold there.

        `replayed` is their best run played again on that text, or None if it can't be played there.
        """
        self._file.change(lambda document: assign_old_results(document, level, replayed))

    def rescore_best_run(self, level: str, replayed: RunResult) -> None:
        """Replace the result of the best run on one text of a level with the one that it has under today's rules."""
        self._file.change(lambda document: rescore_best_run(document, level, replayed))

    def is_from_earlier_text(self, level: Level) -> bool:
        """Return whether the level was played, but not since it was edited."""
        key = level_key(level)
        return self.best(key).played > 0 and not self.for_text(level).best(key).played

    def best(self, level: str, offer: str = "") -> LevelStats:
        """Return the statistics of a level, or of one of its offers."""
        entry = self._levels.get(level, {})
        if offer:
            entry = entry.get("offers", {}).get(offer, {})
        return LevelStats(*(entry.get(name, 0) for name in COUNTER_KEYS))

    def best_run(self, level: str) -> BestRun | None:
        """Return the level's best run, or None if none was finished."""
        run = self._levels.get(level, {}).get("best")
        if run is None:
            return None
        moves, uptime, truth = (run[name] for name in RUN_COUNTER_KEYS)
        night = run.get("night")
        shares = (run[name] if is_count(run.get(name)) else None for name in ("uptime_ppm", "truth_ppm"))
        return BestRun(
            run["score"], run["stars"], run["offer"], moves, uptime, truth, night if isinstance(night, str) else "",
            *shares,
        )  # fmt: skip

    def fewest(self, level: str) -> int | None:
        """Return the fewest moves of any three-star run, or None if there is none."""
        return fewest_moves(self._levels.get(level, {}))

    def hollow(self, level: str) -> int:
        """Return how many of the level's stars were earned only with rewinding. They are drawn hollow."""
        return max(0, self.best(level).stars - best_without_rewind(self._levels.get(level, {}))[0])

    def best_in_one_go(self, level: str) -> int | None:
        """Return the best winning score without rewinding if a rewound run beat it, otherwise None."""
        stars, score = best_without_rewind(self._levels.get(level, {}))
        return score if stars and self.best_went_back(level) else None

    def best_went_back(self, level: str) -> bool:
        """Return whether the best result was achieved only with rewinding."""
        entry = self._levels.get(level, {})
        return best_without_rewind(entry) < stars_and_score(entry)

    def distinctions(self, level: str) -> list[Distinction]:
        """Return the nights on which the level's best known play was matched or beaten, the largest lead first."""
        return read_distinctions(self._levels.get(level, {}))

    def designs(self, level: str) -> list[SavedDesign]:
        """Return the level's best and latest designs, oldest first. An editable level has them under `for_text`."""
        return read_designs(self._levels.get(level, {}))

    def latest_design(self, level: Level) -> SavedDesign | None:
        """Return the level's latest design. An edited level that has none yet gets that of an earlier text."""
        key = level_key(level)
        designs = self.for_text(level).designs(key)
        if not designs and not level.shipped:
            texts = text_entries(self._levels.get(key, {}))
            designs = [design for results in texts.values() for design in read_designs(results)]
        return designs[-1] if designs else None

    def tries(self, level: str) -> tuple[RecentRun, ...]:
        """Return the level's recent runs, oldest first."""
        return recent_runs(self._levels.get(level, {}))

    def mark_seen(self, level: Level, night: str) -> None:
        """Remember, until the game closes, that some of a night was on screen. A forced cause is not the night's."""
        if level.forced is None:
            self._seen_nights.add((level.hash, canonical_seed(night)))

    def has_seen(self, level: Level, night: str) -> bool:
        """Return whether a night was on screen since the game started, or the save has a run of it."""
        seed = canonical_seed(night)
        if (level.hash, seed) in self._seen_nights:
            return True
        entry = self.for_text(level)._levels.get(level_key(level), {})
        return seed in _played_nights(entry)

    @property
    def opened(self) -> frozenset[str]:
        """The ids of levels that stay unlocked because they once were."""
        stored = self._document.get(OPENED_KEY, ())
        return frozenset(name for name in stored if isinstance(name, str)) if isinstance(stored, list) else frozenset()

    @property
    def achievements(self) -> dict[str, str]:
        """The earned achievements, each with the id of the level in which it was earned."""
        stored = self._document.get(ACHIEVEMENTS_KEY)
        items = stored.items() if isinstance(stored, dict) else ()
        return {name: str(details.get("level", "")) for name, details in items if isinstance(details, dict)}

    @property
    def challenges(self) -> frozenset[str]:
        """The challenges of `capgame test` that were passed."""
        return frozenset(table_at(self._document, CHALLENGES_KEY))

    def unlocked(self, level: Level, offer: str) -> bool:
        """Return whether an offer may be shown. One with `unlock: first-win` needs a win on its level."""
        matching = next(candidate for candidate in level.offers if candidate.name == offer)
        return matching.unlock != "first-win" or self.best(level_key(level)).won > 0

    def chosen(self, name: str) -> Any:
        """Return a stored setting, or None. Another version may have stored any JSON value, so check its type."""
        return table_at(self._document, PLAYER_KEY).get(name)

    def table(self, *names: str) -> SaveDocument:
        """Return the dict at this path in the settings, or {} if there is none."""
        return reduce(table_at, (PLAYER_KEY, *names), self._document)

    @property
    def _levels(self) -> dict[str, Any]:
        levels: dict[str, Any] = self._document.get("levels", {})
        return levels

    @property
    def _document(self) -> SaveDocument:
        return self._file.document

    def record(
        self,
        result: RunResult,
        *,
        went_back: bool = False,
        key: str = "",
        is_editable: bool = False,
        design: SavedDesign | None = None,
    ) -> None:
        """Record a run, unless it was stopped before its end or its cause was forced.

        `went_back` says whether the player rewound. `key` is the level's key, if that is not its id.
        """
        if result.outcome == "pending" or result.cause_forced:
            return

        def change(document: SaveDocument) -> None:
            if is_editable:
                record_for_text(document, result, went_back=went_back, key=key or result.level.id)
            record_result(document, result, went_back=went_back, key=key)
            if design is not None:
                entry = document["levels"][key or result.level.id]
                add_design(text_entries(entry)[result.level.hash] if is_editable else entry, design)

        self._file.change(change)
        if self._on_over is not None:
            self._on_over(result)

    def record_distinction(self, level: str, distinction: Distinction, level_hash: str = "") -> None:
        def change(document: SaveDocument) -> None:
            entry = table_at(table_at(document, "levels"), level)
            add_distinction(entry, distinction)
            add_distinction(entry_for_text(entry, level, level_hash), distinction)

        self._file.change(change)

    def earn(self, achievements: Iterable[str], result: RunResult, key: str = "") -> None:
        """Record achievements with the level and seed of the run that first earned them."""
        done = {name: {"level": key or result.level.id, "night": result.seed} for name in achievements}
        if done:
            self._file.change(
                lambda document: document.update({ACHIEVEMENTS_KEY: done | table_at(document, ACHIEVEMENTS_KEY)})
            )

    def pass_challenges(self, names: Iterable[str], seed: str) -> None:
        """Record challenges of `capgame test` with the seed of the run that first passed them."""
        passed = {name: {"seed": seed} for name in names}
        self._file.change(
            lambda document: document.update({CHALLENGES_KEY: passed | table_at(document, CHALLENGES_KEY)})
        )

    def choose(self, **values: Any) -> None:
        """Store settings, which may be any JSON values. A dict is merged into the one already stored."""
        if any(self.chosen(name) != value for name, value in values.items()):
            self._file.change(lambda document: update_player_values(document, values))

    def amend(self, name: str, key: str, change: Callable[[SaveEntry], SaveEntry]) -> None:
        """Apply `change` to an entry of a settings dict as it is on disk, since another game may have changed it."""

        def entry(document: SaveDocument) -> SaveEntry:
            return table_at(table_at(table_at(document, PLAYER_KEY), name), key)

        if change(entry(self._document)) != entry(self._document):
            self._file.change(lambda document: update_player_values(document, {name: {key: change(entry(document))}}))

    def take_in(self, other: SaveDocument) -> bool:
        """Merge another save into this one. Return whether the result was written to disk.

        Raises OSError, with nothing changed, if the result would be past the size limit.
        """
        format_save(merge_saves(deepcopy(self._document), deepcopy(other)))
        self._file.change(lambda document: document.update(merge_saves(document, deepcopy(other))))
        return not self._file.waiting

    def count(self, name: str, first: int) -> int:
        """Return the next value of a stored counter that starts at `first`. Concurrent games share the counter."""

        def count_on(document: SaveDocument) -> None:
            stored = table_at(document, PLAYER_KEY).get(name)
            update_player_values(document, {name: (stored if isinstance(stored, int) else first) + 1})

        self._file.change(count_on)
        return int(self.chosen(name)) - 1


class TemporaryProgress(Progress):
    """Progress that is kept only in memory, for shifts that do not count. `own` is the player's real progress."""

    def __init__(self, own: Progress) -> None:
        self.folder = own.folder
        self._on_over = own._on_over
        self._real_progress = own
        self._file = InMemorySave()
        self._seen_nights = own._seen_nights

    @property
    def permanent(self) -> Progress:
        return self._real_progress.permanent

    def unlocked(self, level: Level, offer: str) -> bool:
        """Return whether the offer is unlocked here or in the player's real progress."""
        return super().unlocked(level, offer) or self._real_progress.unlocked(level, offer)


def _played_nights(entry: SaveEntry) -> list[str]:
    """Return the canonical seeds of the runs that a level's entry still names."""
    nights = [run.night for run in recent_runs(entry)]
    nights += [design.night for design in read_designs(entry)]
    nights += [distinction.night for distinction in read_distinctions(entry)]
    for run in (table_at(entry, "best"), fewest_moves_run(entry) or {}):
        nights.append(str(run.get("night") or ""))
    seeds = []
    for night in nights:
        with suppress(BadInput):  # older saves have no seed
            seeds.append(canonical_seed(night))
    return seeds
