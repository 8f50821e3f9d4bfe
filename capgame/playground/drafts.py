"""Unsaved playground work. Drafts are stored next to the save and offered on the next visit.

1. A failed write never ends the game; it is retried on the next save.
2. Drafts that this version cannot read are hidden but kept, since a newer version may have written them. So are drafts
   that another running game writes. An unreadable file is renamed to `playground.json.damaged`.
3. A draft records digests of the level files that it was loaded from or saved to, to detect changes by others.
"""

from __future__ import annotations

import hashlib
import json
from collections.abc import Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from capgame.errors import BadInput
from capgame.levels.loader import load_text
from capgame.playground.cluster_form import STARTING_KNOBS
from capgame.playground.settings import StrategySetting
from capgame.playground.state import PlaygroundState
from capgame.records.save_file import SAVE_FILE_NAME
from capgame.runtime import files
from capgame.sim.moves.parser import parse_immediate_move
from capgame.strategies import STRATEGIES

DRAFTS_FILE = "playground.json"
FILE_DIGESTS_KEY = "files"
ARCHIVE_DRAFTS_KEY = "playgrounds"  # the key for drafts in an archive, next to the save's own keys


class DraftStore:
    """The drafts file. `number` identifies the current draft; a new draft gets one when it is first saved."""

    def __init__(self, folder: Path, number: int | None = None) -> None:
        self._path = folder / DRAFTS_FILE
        self.number = number
        self._last_saved: PlaygroundState | None = None
        self._file_digests: dict[str, str] = {}  # digests by path, used until the draft has a row in the file

    def __iter__(self) -> Iterator[tuple[int, PlaygroundState]]:
        """Yield the readable drafts with their numbers, most recent first."""
        for row in self._read_rows():
            with suppress(ValueError, TypeError, KeyError, BadInput):
                yield row["number"], _state_from_row(row)

    def _read_rows(self, *, replacing: bool = False) -> list[dict[str, Any]]:
        """Read the file's rows. With `replacing`, first move a damaged file aside, and raise OSError on failure."""
        if not self._path.exists():
            return self._rows_in_save()
        try:
            rows = json.loads(self._path.read_text(encoding="utf-8"))["drafts"]
            return [row for row in rows if isinstance(row["number"], int)]
        except ValueError, TypeError, KeyError, RecursionError:
            if replacing:
                path = files.resolve_link(self._path)
                path.rename(files.unused_path(path.with_name(f"{path.name}.damaged")))
        except OSError as error:
            if replacing and not isinstance(error, FileNotFoundError):
                raise
        return []

    def _rows_in_save(self) -> list[dict[str, Any]]:
        """Return the drafts that an older capgame left inside the save when it imported an archive."""
        with suppress(OSError, ValueError, TypeError, KeyError, RecursionError):
            rows = json.loads(self._path.with_name(SAVE_FILE_NAME).read_text(encoding="utf-8"))[ARCHIVE_DRAFTS_KEY]
            return [row for row in rows if isinstance(row["number"], int)]
        return []

    def save(self, state: PlaygroundState, *, leaving: bool = False) -> bool:
        """Write the draft if more than its clock has changed, or when `leaving`. Return whether it is on disk."""
        if self._last_saved is not None and self._last_saved._replace(at=state.at) == state and not leaving:
            return True
        with suppress(OSError):
            self._path.parent.mkdir(parents=True, exist_ok=True)
            with files.locked(self._path) as write:
                rows = self._read_rows(replacing=True)
                if self.number is None:
                    self.number = 1 + max((row["number"] for row in rows), default=0)
                others = [row for row in rows if row["number"] != self.number]
                row = _state_to_row(self.number, state) | {FILE_DIGESTS_KEY: self._current_digests(rows)}
                write(json.dumps({"drafts": [row, *others]}, indent=1))
            self._last_saved = state
            return True
        return False

    @property
    def exportable_rows(self) -> list[dict[str, Any]]:
        """The drafts for an archive, without the file digests, which apply only to this machine."""
        return [{name: value for name, value in row.items() if name != FILE_DIGESTS_KEY} for row in self._read_rows()]

    def import_rows(self, imported: list[dict[str, Any]]) -> None:
        """Append drafts from an archive, skipping duplicates. Raises OSError."""
        self._path.parent.mkdir(parents=True, exist_ok=True)
        with files.locked(self._path) as write:
            rows = self._read_rows(replacing=True)
            existing = [_row_content(row) for row in rows]
            new = [row for row in imported if _row_content(row) not in existing]
            first = 1 + max((row["number"] for row in rows), default=0)
            # Rows are ordered newest first, and the newest gets the highest number.
            rows += [row | {"number": first + offset} for offset, row in zip(range(len(new))[::-1], new, strict=True)]
            write(json.dumps({"drafts": rows}, indent=1))

    def is_file_unchanged(self, file: Path) -> bool:
        """Return whether a file still holds what this draft last read from or wrote to it. Raises OSError."""
        return self._current_digests(self._read_rows()).get(str(file.absolute())) == _digest(file.read_bytes())

    def record_file(self, file: Path, data: bytes) -> None:
        """Record the bytes just read from or written to a level file. This may happen after the player has left."""
        self._file_digests = {**self._current_digests(self._read_rows()), str(file.absolute()): _digest(data)}
        if self.number is None:
            return
        with suppress(OSError), files.locked(self._path) as write:
            rows = self._read_rows(replacing=True)
            rows = [
                row | {FILE_DIGESTS_KEY: self._file_digests} if row["number"] == self.number else row for row in rows
            ]
            write(json.dumps({"drafts": rows}, indent=1))

    def _current_digests(self, rows: list[dict[str, Any]]) -> dict[str, str]:
        digests = next((row.get(FILE_DIGESTS_KEY) for row in rows if row["number"] == self.number), None)
        return digests if isinstance(digests, dict) else self._file_digests


def _digest(data: bytes) -> str:
    return hashlib.sha256(data).hexdigest()


def _row_content(row: Mapping[str, Any]) -> tuple[Any, Any]:
    return row.get("text"), row.get("moves")


def _state_to_row(number: int, state: PlaygroundState) -> dict[str, Any]:
    return {
        "number": number,
        "text": state.text,
        "moves": [[at, move.text] for at, move in state.moves],
        "at": state.at,
        "pins": [{"strategy": pin.strategy, "knobs": pin.presets} for pin in state.pins],
    }


def _state_from_row(row: Mapping[str, Any]) -> PlaygroundState:
    """Parse a stored draft. Raises BadInput if this version cannot load its level."""
    moves = tuple((int(at), parse_immediate_move(text)) for at, text in row["moves"])
    text = str(row["text"])
    load_text(text, DRAFTS_FILE)
    return PlaygroundState(text, moves, max(0, int(row["at"])), tuple(map(_pin_from_row, row.get("pins", ()))))


def _pin_from_row(row: Mapping[str, Any]) -> StrategySetting:
    """A knob that a stored pin omits has its default, which may not be what a new cluster starts with."""
    strategy = str(row["strategy"])
    knobs = {str(name): str(value) for name, value in dict(row["knobs"]).items()}
    if starting := STARTING_KNOBS.get(strategy):
        defaults = {name: knob.default for name, knob in STRATEGIES[strategy].knobs.items()}
        knobs = {name: text for name, text in (defaults | knobs).items() if text != (defaults | starting).get(name)}
    return StrategySetting(strategy, tuple(knobs.items()))
