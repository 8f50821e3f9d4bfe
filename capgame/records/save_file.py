"""The save file on disk: its format, and safe concurrent updates.

1. A change is applied to the file's current content under a lock, so two games running at once lose nothing.
2. A change that cannot be written is retried with the next change and when the game ends.
3. A file from a newer capgame is read as far as possible and never written. A damaged file is renamed and kept.
4. Nothing is written that could not be read again. A file past the size limit is left as it is.
"""

from __future__ import annotations

import errno
import json
from collections.abc import Callable
from pathlib import Path
from typing import Any

from capgame.errors import sanitize
from capgame.i18n import tr
from capgame.records.former_unlocks import with_opened_levels, with_order_stamp
from capgame.runtime.files import locked, resolve_link, retry_on_windows, unused_path

SAVE_FILE_NAME = "progress.json"
SAVE_FORMAT = 1  # a file with a higher version is read but never written
SAVE_BYTES_MAX = 64_000_000  # of a save, and of an export; `page.js` has the same limit
COUNTER_KEYS = ("played", "won", "stars", "score")
RUN_COUNTER_KEYS = ("moves", "uptime", "truth")

type SaveDocument = dict[str, Any]
type SaveChange = Callable[[SaveDocument], None]


class SaveFile:
    """The save document and its pending changes. `warning` says why something is not saved, or is empty."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.warning = ""
        self.document: SaveDocument = {}  # the file as last read, with all later changes applied
        self.waiting: list[SaveChange] = []  # changes not yet written
        self._read()

    def change(self, change: SaveChange) -> None:
        change(self.document)  # takes effect in memory even if writing fails
        self.waiting.append(change)
        self.catch_up()

    def catch_up(self) -> None:
        """Write the pending changes. A failure sets `warning`."""
        if not self.waiting:
            return
        self.warning = ""
        try:
            self.folder.mkdir(parents=True, exist_ok=True)
            with locked(self.folder / SAVE_FILE_NAME) as write:
                if self._read():
                    write(format_save(self.document))
                    self.waiting.clear()
        except OSError as error:
            self.warning = sanitize(tr("records.not-saved", folder=self.folder, strerror=error.strerror or error))

    def _read(self) -> bool:
        """Reload the file and reapply the pending changes. Return whether the file may be overwritten.

        If the file is missing or damaged, the document in memory is kept.
        """
        try:
            data = retry_on_windows(lambda: read_save_bytes(self.folder / SAVE_FILE_NAME))
        except FileNotFoundError, NotADirectoryError:
            return True
        except OSError as error:
            return self._warn(tr("records.unreadable", strerror=error.strerror or error))
        loaded = parse_save(data)
        if loaded is None:
            return self._move_damaged_file()
        newer = is_from_newer_version(loaded)
        if is_valid_save(loaded):
            loaded = with_opened_levels(loaded)
            for change in self.waiting:
                change(loaded)
            self.document = loaded
        return not newer or self._warn(tr("records.saved-by-newer"))

    def _move_damaged_file(self) -> bool:
        path = resolve_link(self.folder / SAVE_FILE_NAME)
        backup = unused_path(path.with_name(f"{path.name}.damaged"))
        try:
            retry_on_windows(lambda: path.rename(backup))
        except OSError as error:
            return self._warn(tr("records.damaged-stuck", strerror=error.strerror or error))
        # show the folder as the user wrote it
        shown_path = self.folder / backup.name if path.parent == resolve_link(self.folder) else backup
        self.warning = sanitize(tr("records.damaged", known=shown_path))
        return True

    def _warn(self, reason: str) -> bool:
        self.warning = sanitize(f"{self.folder / SAVE_FILE_NAME}: {reason}")
        return False


class InMemorySave(SaveFile):
    """A save that is never written."""

    def __init__(self) -> None:
        self.warning = ""
        self.document = {}
        self.waiting = []

    def catch_up(self) -> None:
        """Discard the pending changes, which are already applied in memory."""
        self.waiting.clear()


def check_save_size(size_bytes: int) -> None:
    """Raise OSError if a save or an export of this size is past the limit."""
    if size_bytes > SAVE_BYTES_MAX:
        raise OSError(errno.EFBIG, tr("saves.too-large", size=size_bytes, bytes_max=SAVE_BYTES_MAX))


def read_save_bytes(path: Path) -> bytes:
    """Return the whole file. Raises OSError, also if it is past the size limit."""
    check_save_size(path.stat().st_size)
    return path.read_bytes()


def format_save(document: SaveDocument) -> str:
    """Return the text of the save file. Raises OSError if the game would refuse to read it."""
    text = json.dumps({"capgame": SAVE_FORMAT} | with_order_stamp(document), indent=1, ensure_ascii=True) + "\n"
    check_save_size(len(text))
    if parse_save(text.encode()) is None:
        raise OSError(errno.EINVAL, tr("saves.would-be-corrupt"))
    return text


def parse_save(data: bytes) -> SaveDocument | None:
    """Return the document if the bytes are a valid save or come from a newer capgame, otherwise None."""
    try:
        document = json.loads(data)
    except ValueError, RecursionError:
        return None
    return document if is_valid_save(document) or is_from_newer_version(document) else None


def is_from_newer_version(document: object) -> bool:
    version = document.get("capgame") if isinstance(document, dict) else None
    return type(version) is int and version > SAVE_FORMAT


def is_valid_save(document: object) -> bool:
    """Return whether the keys that this version relies on have the right types. Unknown keys may hold anything."""
    if not isinstance(document, dict) or not is_count(document.get("capgame", SAVE_FORMAT)):
        return False
    levels = document.get("levels", {})
    if not isinstance(levels, dict) or not all(_is_valid_entry(level) for level in levels.values()):
        return False
    if not all(_is_valid_run(level["best"]) for level in levels.values() if "best" in level):
        return False
    offers = [level.get("offers", {}) for level in levels.values()]
    return all(
        isinstance(by_name, dict) and all(_is_valid_entry(offer) for offer in by_name.values()) for by_name in offers
    )


def _is_valid_entry(entry: object) -> bool:
    return isinstance(entry, dict) and all(is_count(entry.get(name, 0)) for name in COUNTER_KEYS)


def _is_valid_run(run: object) -> bool:
    return (
        isinstance(run, dict)
        and isinstance(run.get("offer"), str)
        and all(is_count(run.get(name)) for name in ("score", "stars", *RUN_COUNTER_KEYS))
    )


def is_count(value: object) -> bool:
    return type(value) is int and value >= 0
