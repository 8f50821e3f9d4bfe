"""Who may come in, and whose save is whose.

Rules:
1. The link has the key behind a `#`, so that no browser sends it to anybody: not in an address, nor as a Referer. The
   page that is opened sends it once, and gets a cookie.
2. All keys are made of one secret, in a file that only the owner of the folder can read. A link holds as long as that
   file is there; without it every link and cookie is worth nothing.
3. Whoever has a player's cookie has their save. A name proves nothing, so two players may have the same.
"""

from __future__ import annotations

import hmac
import json
import os
from collections.abc import Collection, Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from capgame.errors import BadInput, Problem
from capgame.files import replace
from capgame.records.progress import Best, BestRun, Progress
from capgame.report.spreadsheet import csv_line
from capgame.values.seed import ALIKE, ALPHABET, seed_of_name
from capgame.week import WON, WeekRecord, all_kept
from capgame.words import say

SECRET, PLAYERS, ABOUT = "secret", "players", "player.json"
NAME_MOST = 40
PLAYERS_MOST = 2_000  # saves in one folder; whoever has the link could make them without end
KEY_LETTERS = 12  # of five bits


class Keys:
    """Of the link that players get, of the teacher's, and of cookies. All are compared in constant time."""

    def __init__(self, secret: bytes) -> None:
        self._secret = secret
        self.play, self.results = self._word("play"), self._word("results")
        self.server = self._word("server").lower()  # tells it from others, and is no secret

    def is_play(self, typed: str) -> bool:
        return _same(_heard(typed), self.play)

    def is_results(self, typed: str) -> bool:
        return _same(_heard(typed), self.results)

    def cookie(self, player: str) -> str:
        return f"{player}.{self._sign(player)}"

    def player(self, cookie: str) -> str:
        """Whose cookie it is; empty where it is none of ours."""
        player, _, signed = cookie.partition(".")
        return player if _same(signed, self._sign(player)) else ""

    def _sign(self, text: str) -> str:
        return hmac.digest(self._secret, f"cookie {text}".encode("utf-8", "replace"), "sha256").hex()

    def _word(self, what: str) -> str:
        """One can read it out: digits and capitals of the seeds' alphabet."""
        digest = hmac.digest(self._secret, f"key {what}".encode(), "sha256")
        return "".join(ALPHABET[byte % len(ALPHABET)] for byte in digest[:KEY_LETTERS])


def _heard(typed: str) -> str:
    return typed.strip().replace("-", "").upper().translate(ALIKE)


def _same(one: str, other: str) -> bool:
    return hmac.compare_digest(one.encode("utf-8", "replace"), other.encode("utf-8", "replace"))


@dataclass(frozen=True, slots=True)
class Player:
    id: str
    name: str
    folder: Path


class Players:
    """The saves of a class, in one folder. Raises BadInput where that cannot be written."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder / PLAYERS
        try:
            self._folder.mkdir(parents=True, exist_ok=True)
            self.keys = Keys(_secret(folder / SECRET))
        except OSError as error:
            expected = say("errors.a-writable-folder")
            raise BadInput(Problem("--saves", str(folder), expected, error.strerror or "")) from None

    def add(self, name: str) -> Player | None:
        """A new player; None where there is no room: there are too many, or the disk is full."""
        if sum(1 for _ in self._folder.iterdir()) >= PLAYERS_MOST:
            return None
        player = os.urandom(8).hex()
        folder = self._folder / player
        try:
            folder.mkdir()
            replace(folder / ABOUT, json.dumps({"name": name}) + "\n")
        except OSError:
            with suppress(OSError):
                folder.rmdir()
            return None
        return Player(player, name, folder)

    def of(self, cookie: str) -> Player | None:
        player = self.keys.player(cookie)
        return self._read(self._folder / player) if player else None

    def all(self) -> list[Player]:
        found = map(self._read, self._folder.iterdir())
        return sorted(filter(None, found), key=lambda player: (player.name.casefold(), player.id))

    def _read(self, folder: Path) -> Player | None:
        try:
            name = json.loads((folder / ABOUT).read_bytes())["name"]
        except (OSError, ValueError, KeyError, TypeError):
            return None
        return Player(folder.name, name, folder) if isinstance(name, str) else None


def shown_name(typed: str) -> str:
    """A name as it is kept: a line of text, not too long. Empty where nothing can be read."""
    return " ".join("".join(letter for letter in typed if letter.isprintable() or letter.isspace()).split())[:NAME_MOST]


def _secret(path: Path) -> bytes:
    """The one that is there, or a new one that nobody else can read."""
    try:
        handle = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600)
    except FileExistsError:
        known = path.read_bytes()
        if len(known) >= 32:
            return known
        path.unlink()  # a disk was full
        return _secret(path)
    with os.fdopen(handle, "wb") as file:
        secret = os.urandom(32)
        file.write(secret)
    return secret


# ── What a class has come to, read from the players' saves: for the teacher's page, and as a table.

COLUMNS = ("player", "level", "stars", "score", "played", "won", "night", "strategy", "moves", "uptime", "truth")


@dataclass(frozen=True, slots=True)
class Standing:
    """What a player has come to in one level."""

    level: str
    best: Best
    run: BestRun | None


@dataclass(frozen=True, slots=True)
class Row:
    name: str
    playing: bool
    standings: tuple[Standing, ...]
    weeks: tuple[WeekRecord, ...] = ()  # first goes

    @property
    def stars(self) -> int:
        return sum(standing.best.stars for standing in self.standings)

    def of(self, level: str) -> Standing | None:
        return next((standing for standing in self.standings if standing.level == level), None)


def results(players: Iterable[Player], playing: Collection[str], levels: Sequence[str]) -> list[Row]:
    """A row a player, by name; of the levels those that they have finished a shift of."""
    saves = ((player, Progress(player.folder)) for player in players)
    return [
        Row(player.name, player.id in playing, tuple(_standings(save, levels)), tuple(all_kept(save)))
        for player, save in saves
    ]


def _standings(progress: Progress, levels: Sequence[str]) -> Iterable[Standing]:
    for level in levels:
        best = progress.best(level)
        if best.played:
            yield Standing(level, best, progress.best_run(level))


def played_by_any(rows: Sequence[Row], levels: Sequence[str]) -> list[str]:
    return [level for level in levels if any(row.of(level) for row in rows)]


def table(rows: Sequence[Row]) -> str:
    """Comma separated values: a line for each level of each player, and for each week, which counts nights."""
    lines: list[Sequence[str | int]] = [COLUMNS]
    for row in rows:
        for standing in row.standings:
            best, run = standing.best, standing.run
            came = (standing.level, best.stars, best.score, best.played, best.won)
            how: tuple[str | int, ...] = (run.night, run.offer, run.moves, run.uptime, run.truth) if run else ("",) * 5
            lines.append((row.name, *came, *how))
        lines += [
            (row.name, "week", "", week.score, len(week.nights), week.marks.count(WON), week.name, *[""] * 4)
            for week in row.weeks
        ]
    return "".join(map(csv_line, lines))


# ── What a class plays on one evening.


@dataclass(frozen=True, slots=True)
class Evening:
    """What all play: one `level`, on one `seed` or (`seed_per`) each on their own; or whatever they like."""

    level: str = ""
    seed: str = ""
    seed_per: bool = False
    folders: tuple[Path, ...] = ()
    week: str = ""  # its name, where all play that instead

    def night(self, name: str) -> str:
        return seed_of_name(name) if self.seed_per else self.seed
