"""The save: which levels were played and won, the best of each, and what the player has set. One small JSON file.

Rules:
1. A player's progress is never lost: its file is kept whole, whoever else plays.
2. What a newer capgame wrote into it, and this one does not know, stays in it.
3. Saving never ends a game. What goes wrong is in `warning`, for the screen to show.
4. A level that was open once stays open, whatever opens levels today.
5. The best run is the one with the most stars, and of those with the most points; causes ask different scores.
"""

from __future__ import annotations

import json
from collections.abc import Callable, Iterable, Mapping
from copy import deepcopy
from dataclasses import dataclass
from functools import reduce
from pathlib import Path
from typing import Any, TypeAlias

from capgame.errors import plain
from capgame.files import free, locked, patiently, target
from capgame.files import saves_folder as saves_folder
from capgame.game.result import Result
from capgame.levels.level import Level
from capgame.words import say

# ── What was won in the other chair: in the save a table by puzzle, with the least price at which each star was won,
# whether a wrong guess has cost one, the script as it was left, and the best one.

SCRIPT, BEST = "script", "best"
STARS = "123"


def won(progress: Progress) -> dict[str, int]:
    """Stars by puzzle. What was broken keeps its first one."""
    known = {name: of(progress, name) for name in progress.table(CHAIR)}
    counts = {name: sum(star in found for star in STARS) for name, found in known.items()}
    return {name: max(count - (MISSED in known[name]), min(count, 1)) for name, count in counts.items()}


def of(progress: Progress, puzzle: str) -> Entry:
    """What is kept of a puzzle, whatever an older or newer game made of it."""
    return progress.table(CHAIR, puzzle)


def note_price(progress: Progress, puzzle: str, found: Mapping[str, object]) -> None:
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


# ── The file of a save, and the changes that are on their way into it.
#
# Rules:
# 1. A change is applied to what the file holds now, with nobody else writing between: two games at once lose nothing.
# 2. What could not be written waits, and goes with the next change, or when the game ends.
# 3. The file of a newer capgame is read as far as it is understood, and left alone. One that is damaged is kept beside.

FILE = "progress.json"
FORM = 1  # of the file; a higher one is read and left alone
BYTES_MAX = 4_000_000
COUNTS = ("played", "won", "stars", "score")
IN_A_RUN = ("moves", "uptime", "truth")
OPENED = "opened"
OPEN_ONCE = ("two-rooms", "odd-one-out")  # what a save without that key had open, or could have

Document: TypeAlias = dict[str, Any]
Change: TypeAlias = Callable[[Document], None]


class SaveFile:
    """`warning` is empty, or says why something is not saved."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.warning = ""
        self.document: Document = {}  # what the file held when it was last read, and every change since
        self.waiting: list[Change] = []  # they are not in the file yet
        self._read()

    def change(self, change: Change) -> None:
        change(self.document)  # known at once, whatever becomes of the file
        self.waiting.append(change)
        self.catch_up()

    def catch_up(self) -> None:
        """Write what is not in the file yet."""
        if not self.waiting:
            return
        self.warning = ""
        try:
            self.folder.mkdir(parents=True, exist_ok=True)
            with locked(self.folder / FILE) as write:
                if self._read():
                    write(text_of(self.document))
                    self.waiting.clear()
        except OSError as error:
            self.warning = plain(say("records.not-saved", folder=self.folder, strerror=error.strerror or error))

    def _read(self) -> bool:
        """Take in what the file holds, with what waits; whether it is ours to replace.

        Where it holds nothing, what this game has seen is all there is.
        """
        try:
            data = patiently(lambda: read_bytes(self.folder / FILE))
        except (FileNotFoundError, NotADirectoryError):
            return True
        except OSError as error:
            return self._refuse(say("records.unreadable", strerror=error.strerror or error))
        found = document_in(data)
        if found is None:
            return self._keep_aside()
        newer = is_newer(found)
        if is_sound(found):
            found.setdefault(OPENED, list(OPEN_ONCE))
            for change in self.waiting:
                change(found)
            self.document = found
        return not newer or self._refuse(say("records.saved-by-newer"))

    def _keep_aside(self) -> bool:
        path = target(self.folder / FILE)
        kept = free(path.with_name(f"{path.name}.damaged"))
        try:
            patiently(lambda: path.rename(kept))
        except OSError as error:
            return self._refuse(say("records.damaged-stuck", strerror=error.strerror or error))
        known = self.folder / kept.name if path.parent == target(self.folder) else kept  # named as the folder was
        self.warning = plain(say("records.damaged", known=known))
        return True

    def _refuse(self, why: str) -> bool:
        self.warning = plain(f"{self.folder / FILE}: {why}")
        return False


class Unsaved(SaveFile):
    """The same without a file."""

    def __init__(self) -> None:
        self.warning, self.document, self.waiting = "", {}, []

    def catch_up(self) -> None:
        """There is nowhere to write it to."""
        self.waiting.clear()


def read_bytes(path: Path) -> bytes:
    with path.open("rb") as file:
        return file.read(BYTES_MAX + 1)


def text_of(document: Document) -> str:
    return json.dumps({"capgame": FORM, OPENED: [], **document}, indent=1, ensure_ascii=True) + "\n"


def document_in(data: bytes) -> Document | None:
    """What a file's bytes say, if they are a save, or one of a newer capgame."""
    if len(data) > BYTES_MAX:
        return None
    try:
        document = json.loads(data)
    except (ValueError, RecursionError):
        return None
    return document if is_sound(document) or is_newer(document) else None


def is_newer(document: object) -> bool:
    form = document.get("capgame") if isinstance(document, dict) else None
    return type(form) is int and form > FORM


def is_sound(document: object) -> bool:
    """Whether all that is read from it is of the right kind; what is not known may be anything."""
    if not isinstance(document, dict) or not _is_count(document.get("capgame", FORM)):
        return False
    levels = document.get("levels", {})
    if not isinstance(levels, dict) or not all(_is_entry(level) for level in levels.values()):
        return False
    if not all(_is_run(level["best"]) for level in levels.values() if "best" in level):
        return False
    offers = [level.get("offers", {}) for level in levels.values()]
    return all(isinstance(each, dict) and all(_is_entry(offer) for offer in each.values()) for each in offers)


def _is_entry(entry: object) -> bool:
    return isinstance(entry, dict) and all(_is_count(entry.get(name, 0)) for name in COUNTS)


def _is_run(run: object) -> bool:
    return (
        isinstance(run, dict)
        and isinstance(run.get("offer"), str)
        and all(_is_count(run.get(name)) for name in ("score", "stars", *IN_A_RUN))
    )


def _is_count(value: object) -> bool:
    return type(value) is int and value >= 0


# ── What a save keeps of a level beside its bests: the fewest moves with three stars, and the last tries.
#
# Both are keys that older games do not know and leave alone. What is strange in them is as good as not there.

Entry = dict[str, Any]

FEWEST, TRIES = "fewest", "tries"
TRIES_MOST = 9
ALL_STARS = 3


@dataclass(frozen=True, slots=True)
class Try:
    """One run that was played to its end."""

    night: str
    offer: str
    stars: int  # none: it was lost


def note(entry: Entry, result: Result) -> None:
    moves, known = len(result.moves_done), fewest(entry)
    if result.stars == ALL_STARS and (known is None or moves < known):
        entry[FEWEST] = {"moves": moves, "offer": result.offer, "night": result.seed}
    this = {"night": result.seed, "offer": result.offer, "stars": result.stars}
    earlier = [{"night": it.night, "offer": it.offer, "stars": it.stars} for it in tries(entry)]
    entry[TRIES] = [*earlier, this][-TRIES_MOST:]


def fewest(entry: Entry) -> int | None:
    """The fewest moves with three stars."""
    run = fewest_run(entry)
    return None if run is None else int(run["moves"])


def fewest_run(entry: Entry) -> Entry | None:
    """The run that took them; of a game that did not keep it, the best one."""
    runs = [entry.get(FEWEST)]
    best = entry.get("best", {})
    if best.get("stars") == ALL_STARS:
        runs.append({name: best.get(name, "") for name in ("moves", "offer", "night")})
    known = [run for run in runs if isinstance(run, dict) and type(run.get("moves")) is int and run["moves"] >= 0]
    return min(known, key=lambda run: int(run["moves"]), default=None)


def tries(entry: Entry) -> tuple[Try, ...]:
    """The last ones, the newest at the end."""
    found = entry.get(TRIES)
    return tuple(
        Try(it["night"], it["offer"], it["stars"])
        for it in (found if isinstance(found, list) else ())
        if isinstance(it, dict)
        and isinstance(it.get("night"), str)
        and isinstance(it.get("offer"), str)
        and type(it.get("stars")) is int
    )


# ── Stars that were won in one go are full, others hollow. What a game won before it told the two apart is full.

ONE_GO = "one_go"


def in_one_go(entry: Entry) -> tuple[int, int]:
    """Stars and score of the best run without going back."""
    found = entry.get(ONE_GO)
    if isinstance(found, dict) and _is_count(found.get("stars")) and _is_count(found.get("score")):
        return found["stars"], found["score"]
    return _rank(entry)


def _rank(entry: Entry) -> tuple[int, int]:
    return entry.get("stars", 0), entry.get("score", 0)


def _best_of(*known: tuple[int, int]) -> Entry:
    stars, score = max(known)
    return {"stars": stars, "score": score}


# ── Two saves as one: the best that either has come to.
#
# To take in the same file twice changes nothing. So counts of runs are the larger of the two, and not their sum.


def join(ours: Document, theirs: Document) -> Document:
    """What the player has set stays ours; whatever only they have comes along, also keys that are not known here."""
    levels, others = ours.get("levels", {}), theirs.get("levels", {})
    both = _filled(ours, theirs, depth=3)  # the save, what the player has chosen, and each table of that
    if puzzles := _puzzles(ours, theirs):
        _choose(both, {CHAIR: puzzles})
    return {
        **both,
        "levels": {name: _entry(levels.get(name, {}), others.get(name, {})) for name in {**levels, **others}},
        OPENED: _both(theirs.get(OPENED, [*OPEN_ONCE]), ours.get(OPENED, [])),
    }


def _entry(ours: Document, theirs: Document) -> Document:
    """What is known of a level, or of one offer of it."""
    found = {**theirs, **ours, **{name: max(ours.get(name, 0), theirs.get(name, 0)) for name in COUNTS}}
    found |= _best_of(_rank(ours), _rank(theirs))
    if "best" in ours and "best" in theirs:
        found["best"] = max(ours["best"], theirs["best"], key=_rank)
    if fewest := [run for run in (fewest_run(ours), fewest_run(theirs)) if run]:
        found[FEWEST] = min(fewest, key=lambda run: int(run["moves"]))
    if ONE_GO in found:
        found[ONE_GO] = _best_of(in_one_go(ours), in_one_go(theirs))
    if TRIES in found:
        found[TRIES] = _both(theirs.get(TRIES), ours.get(TRIES))[-TRIES_MOST:]
    if "offers" in found:
        offers, others = ours.get("offers", {}), theirs.get("offers", {})
        found["offers"] = {name: _entry(offers.get(name, {}), others.get(name, {})) for name in {**others, **offers}}
    return found


def _both(first: Any, second: Any) -> list[Any]:
    earlier, later = (list(found) if isinstance(found, list) else [] for found in (first, second))
    return [one for one in earlier if one not in later] + later


def _filled(ours: Any, theirs: Any, depth: int) -> Any:
    """Ours, with what only they have, down to that depth: below it things belong together, as a layout of keys does."""
    if not (depth and isinstance(ours, dict) and isinstance(theirs, dict)):
        return ours
    return theirs | {name: _filled(value, theirs.get(name), depth - 1) for name, value in ours.items()}


def _puzzles(ours: Document, theirs: Document) -> Document:
    """Every star that either has won. Their wrong guess takes none of ours."""
    mine, others = (_table(_table(save, PLAYER), CHAIR) for save in (ours, theirs))
    stars = {name: {star: price for star, price in _table(others, name).items() if star != MISSED} for name in mine}
    return others | {name: stars[name] | _table(mine, name) for name in mine}


# ── save

DEEDS, PLAYER, CHALLENGES = "deeds", "player", "challenges"
CHAIR, MISSED = "chair", "missed"  # the tables of the other chair


@dataclass(frozen=True, slots=True)
class Best:
    """What a level, or one offer of it, has come to so far."""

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
    truth: int
    night: str = ""  # its seed; runs of older games have none


class Progress:
    """A player's progress in one folder. `on_over` hears of every run that is recorded."""

    def __init__(self, folder: Path, on_over: Callable[[Result], None] | None = None) -> None:
        self.folder = folder
        self._on_over = on_over
        self._file = SaveFile(folder)

    @property
    def warning(self) -> str:
        """Why something is not saved; empty where all is."""
        return self._file.warning

    def catch_up(self) -> None:
        """Write what could not be written so far: the disk may have been full for a while."""
        self._file.catch_up()

    # ── asking

    @property
    def played(self) -> int:
        """How many runs were played to their end."""
        return sum(self.best(level).played for level in self._levels)

    @property
    def won_any(self) -> bool:
        """Whether any level was ever won: this chooses between the first shift and home."""
        return any(self.best(level).won for level in self._levels)

    def best(self, level: str, offer: str = "") -> Best:
        entry = self._levels.get(level, {})
        if offer:
            entry = entry.get("offers", {}).get(offer, {})
        return Best(*(entry.get(name, 0) for name in COUNTS))

    def best_run(self, level: str) -> BestRun | None:
        """None, if no run was played to its end."""
        run = self._levels.get(level, {}).get("best")
        if run is None:
            return None
        moves, uptime, truth = (run[name] for name in IN_A_RUN)
        night = run.get("night")
        return BestRun(
            run["score"], run["stars"], run["offer"], moves, uptime, truth, night if isinstance(night, str) else ""
        )  # fmt: skip

    def fewest(self, level: str) -> int | None:
        """The fewest moves that three stars took; None without three stars."""
        return fewest(self._levels.get(level, {}))

    def hollow(self, level: str) -> int:
        """How many of its stars were only won with going back."""
        return max(0, self.best(level).stars - in_one_go(self._levels.get(level, {}))[0])

    def best_in_one_go(self, level: str) -> int | None:
        """The best score of a win without going back, where a run that went back was better."""
        stars, score = in_one_go(self._levels.get(level, {}))
        return score if stars and self.best_went_back(level) else None

    def best_went_back(self, level: str) -> bool:
        """Whether no run in one go was as good as its best."""
        entry = self._levels.get(level, {})
        return in_one_go(entry) < _rank(entry)

    def tries(self, level: str) -> tuple[Try, ...]:
        """The last runs of a level, the newest at the end."""
        return tries(self._levels.get(level, {}))

    @property
    def opened(self) -> frozenset[str]:
        """Levels that are open whatever was won: they were once."""
        known = self._document.get(OPENED, ())
        return frozenset(name for name in known if isinstance(name, str)) if isinstance(known, list) else frozenset()

    @property
    def deeds(self) -> dict[str, str]:
        """Deeds that were done: in which level."""
        known = self._document.get(DEEDS)
        found = known.items() if isinstance(known, dict) else ()
        return {name: str(how.get("level", "")) for name, how in found if isinstance(how, dict)}

    @property
    def challenges(self) -> frozenset[str]:
        """Those of `capgame test` that were passed."""
        return frozenset(_table(self._document, CHALLENGES))

    def unlocked(self, level: Level, offer: str) -> bool:
        """Whether an offer may be shown: `first-win` waits for the first win of its level."""
        found = next(known for known in level.offers if known.name == offer)
        return found.unlock != "first-win" or self.best(level.id).won > 0

    def chosen(self, name: str) -> Any:
        """What the player has set under this name; None, or something strange, where an older or newer game did not."""
        return _table(self._document, PLAYER).get(name)

    def table(self, *names: str) -> Document:
        """The same where it is a table, or one inside of that; else an empty one."""
        return reduce(_table, (PLAYER, *names), self._document)

    @property
    def _levels(self) -> dict[str, Any]:
        levels: dict[str, Any] = self._document.get("levels", {})
        return levels

    @property
    def _document(self) -> Document:
        return self._file.document

    # ── recording

    def record(self, result: Result, *, went_back: bool = False) -> None:
        """Keep how a run ended; one that was not played to its end is passed over."""
        if result.outcome == "pending":
            return
        self._file.change(lambda document: _note(document, result, went_back=went_back))
        if self._on_over is not None:
            self._on_over(result)

    def earn(self, deeds: Iterable[str], result: Result) -> None:
        """Keep deeds with the run that did them."""
        done = {name: {"level": result.level.id, "night": result.seed} for name in deeds}
        if done:
            self._file.change(lambda document: document.update({DEEDS: done | _table(document, DEEDS)}))

    def pass_challenges(self, names: Iterable[str], seed: str) -> None:
        """Keep challenges of `capgame test` with the seed of the run that first passed them."""
        passed = {name: {"seed": seed} for name in names}
        self._file.change(lambda document: document.update({CHALLENGES: passed | _table(document, CHALLENGES)}))

    def choose(self, **values: Any) -> None:
        """Keep what the player has set: names, with whatever JSON can say. A table adds to the one that is there."""
        if any(self.chosen(name) != value for name, value in values.items()):
            self._file.change(lambda document: _choose(document, values))

    def amend(self, name: str, key: str, change: Callable[[Entry], Entry]) -> None:
        """Change an entry of such a table as the file has it: another game may have changed it meanwhile."""

        def known(document: Document) -> Entry:
            return _table(_table(_table(document, PLAYER), name), key)

        if change(known(self._document)) != known(self._document):
            self._file.change(lambda document: _choose(document, {name: {key: change(known(document))}}))

    def take_in(self, other: Document) -> bool:
        """Add what another save has come to; whether that is in the file now."""
        self._file.change(lambda document: document.update(join(document, deepcopy(other))))
        return not self._file.waiting

    def count(self, name: str, first: int) -> int:
        """The next number under this name, beginning with `first`; another game may have counted on meanwhile."""

        def count_on(document: Document) -> None:
            known = _table(document, PLAYER).get(name)
            _choose(document, {name: (known if isinstance(known, int) else first) + 1})

        self._file.change(count_on)
        return int(self.chosen(name)) - 1


class Apart(Progress):
    """For shifts that count for nothing: what comes of them is forgotten with the game."""

    def __init__(self, own: Progress) -> None:
        self.folder, self._on_over, self._own = own.folder, own._on_over, own
        self._file = Unsaved()

    def unlocked(self, level: Level, offer: str) -> bool:
        """See Progress: what the player has opened is open here, too."""
        return super().unlocked(level, offer) or self._own.unlocked(level, offer)


# ── changes


def _note(document: Document, result: Result, *, went_back: bool) -> None:
    level = document.setdefault("levels", {}).setdefault(result.level.id, {})
    note(level, result)  # first: the fewest moves may be those of the best run so far
    if went_back or ONE_GO in level:
        level[ONE_GO] = _best_of(in_one_go(level), (0, 0) if went_back else (result.stars, result.score))
    if (result.stars, result.score) >= (kept := _rank(level.get("best", {}))):
        if kept[0] < result.stars and kept[1] == level.get("score"):  # an older save has stars and points of two runs
            level["score"] = result.score
        level["best"] = _run(result)
    for entry in (level, level.setdefault("offers", {}).setdefault(result.offer, {})):
        entry["played"] = entry.get("played", 0) + 1
        entry["won"] = entry.get("won", 0) + (result.outcome == "won")
        entry |= _best_of(_rank(entry), (result.stars, result.score))


def _choose(document: Document, values: Document) -> None:
    known = _table(document, PLAYER)
    tables = {name: _table(known, name) | value for name, value in values.items() if isinstance(value, dict)}
    document[PLAYER] = known | values | tables


def _table(document: Document, name: str) -> Document:
    """What is there under a name, if it is a table."""
    found = document.get(name)
    return found if isinstance(found, dict) else {}


def _run(result: Result) -> Document:
    return {
        "score": result.score,
        "stars": result.stars,
        "offer": result.offer,
        "moves": len(result.moves_done),
        "uptime": result.uptime.points,
        "truth": result.truth.points,
        "night": result.seed,
    }
