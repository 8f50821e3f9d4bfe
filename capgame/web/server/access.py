"""Access keys, signed cookies and the players' save folders.

1. The link carries its key in the URL fragment, which browsers send neither in requests nor as a Referer. The join page
   posts the key once and receives a cookie.
2. All keys derive from one secret, stored in a file that only its owner can read. Deleting that file invalidates every
   link and cookie, also while the server runs.
3. A player's cookie is what grants access to their save. Names prove nothing and need not be unique.
"""

from __future__ import annotations

import hmac
import json
import os
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from capgame.errors import BadInput, Problem
from capgame.i18n import tr
from capgame.runtime.files import write_atomically
from capgame.values.seed import LOOKALIKE_CHARACTERS, SEED_ALPHABET

SECRET_FILE, PLAYERS_FOLDER, PLAYER_FILE = "secret", "players", "player.json"
SECRET_BYTES = 32
MAX_NAME_LENGTH = 40
MAX_PLAYERS = 2_000  # per saves folder; otherwise anyone with the link could fill the disk
KEY_LENGTH = 12  # characters of five bits each


class AccessKeys:
    """Derives and verifies the players' key, the teacher's key and cookie signatures, comparing in constant time."""

    def __init__(self, secret: bytes) -> None:
        self._secret = secret
        self.play, self.results = self._derive_key("play"), self._derive_key("results")
        self.server = self._derive_key("server").lower()  # distinguishes this server's cookies; not secret

    def is_play(self, typed: str) -> bool:
        return _constant_time_equal(_normalize_key(typed), self.play)

    def is_results(self, typed: str) -> bool:
        return _constant_time_equal(_normalize_key(typed), self.results)

    def sign_cookie(self, player: str) -> str:
        return f"{player}.{self._sign(player)}"

    def verify_cookie(self, cookie: str) -> str:
        """Return the id in the cookie, or "" if its signature is invalid."""
        player, _, signature = cookie.partition(".")
        return player if _constant_time_equal(signature, self._sign(player)) else ""

    def _sign(self, text: str) -> str:
        return hmac.digest(self._secret, f"cookie {text}".encode("utf-8", "replace"), "sha256").hex()

    def _derive_key(self, purpose: str) -> str:
        """Derive a key that can be read aloud: it uses the digits and capitals of the seed alphabet."""
        digest = hmac.digest(self._secret, f"key {purpose}".encode(), "sha256")
        return "".join(SEED_ALPHABET[byte % len(SEED_ALPHABET)] for byte in digest[:KEY_LENGTH])


def _normalize_key(typed: str) -> str:
    return typed.strip().replace("-", "").upper().translate(LOOKALIKE_CHARACTERS)


def _constant_time_equal(left: str, right: str) -> bool:
    return hmac.compare_digest(left.encode("utf-8", "replace"), right.encode("utf-8", "replace"))


@dataclass(frozen=True, slots=True)
class Player:
    id: str
    name: str
    folder: Path


class PlayerStore:
    """The saves of all players, under one folder. Raises BadInput if the folder is not writable."""

    def __init__(self, folder: Path) -> None:
        self._folder, self._secret_path = folder / PLAYERS_FOLDER, folder / SECRET_FILE
        try:
            self._folder.mkdir(parents=True, exist_ok=True)
            self._stored_secret = _load_or_create_secret(self._secret_path)
        except OSError as error:
            expected = tr("errors.a-writable-folder")
            raise BadInput(Problem("--saves", str(folder), expected, error.strerror or "")) from None
        self.keys = AccessKeys(self._stored_secret)

    def refresh_keys(self) -> bool:
        """Replace the keys if the secret's file was deleted or changed, and return whether it was."""
        try:
            if self._secret_path.read_bytes() == self._stored_secret:
                return False
        except FileNotFoundError:
            if not self._stored_secret:
                return False
        except OSError:  # such as too many open files, which is no reason to lock everybody out
            return False
        try:
            self._stored_secret = _load_or_create_secret(self._secret_path)
        except OSError:  # the disk is full; the new keys then last until the server stops
            self._stored_secret = b""
        self.keys = AccessKeys(self._stored_secret or os.urandom(SECRET_BYTES))
        return True

    def add(self, name: str) -> Player | None:
        """Create a player. Return None if there are too many or the disk is full."""
        if sum(1 for _ in self._folder.iterdir()) >= MAX_PLAYERS:
            return None
        player = os.urandom(8).hex()
        folder = self._folder / player
        try:
            folder.mkdir()
            write_atomically(folder / PLAYER_FILE, json.dumps({"name": name}) + "\n")
        except OSError:
            with suppress(OSError):
                folder.rmdir()
            return None
        return Player(player, name, folder)

    def find_by_cookie(self, cookie: str) -> Player | None:
        player = self.keys.verify_cookie(cookie)
        return self._read(self._folder / player) if player else None

    def all(self) -> list[Player]:
        players = map(self._read, self._folder.iterdir())
        return sorted(filter(None, players), key=lambda player: (player.name.casefold(), player.id))

    def _read(self, folder: Path) -> Player | None:
        try:
            name = json.loads((folder / PLAYER_FILE).read_bytes())["name"]
        except OSError, ValueError, KeyError, TypeError:
            return None
        return Player(folder.name, name, folder) if isinstance(name, str) else None


def clean_name(typed: str) -> str:
    """Return the name as one printable line of limited length, or "" if nothing printable remains."""
    printable = "".join(letter for letter in typed if letter.isprintable() or letter.isspace())
    return " ".join(printable.split())[:MAX_NAME_LENGTH]


def _load_or_create_secret(path: Path) -> bytes:
    """Return the stored secret, or create one that only this user can read."""
    try:
        handle = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600)
    except FileExistsError:
        existing = path.read_bytes()
        if len(existing) >= SECRET_BYTES:
            return existing
        path.unlink()  # truncated, for example by a full disk
        return _load_or_create_secret(path)
    with os.fdopen(handle, "wb") as file:
        secret = os.urandom(SECRET_BYTES)
        file.write(secret)
    return secret
