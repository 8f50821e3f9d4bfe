"""A level file that is open in the editor: saving, drafts, and changes made by other programs.

1. Until the author saves, only a draft is written, in capgame's own folder. The draft survives a crash or a closed
   terminal, and is deleted once the file has the same content. Each sitting has its own draft, and leaves earlier
   ones alone until the author loads or discards them.
2. Changes made by another program are never lost: saving first copies them to a file next to the level.
3. Another editor may write in two steps, or delete and recreate the file. An external change therefore counts only once
   the file is the same on two consecutive polls.
"""

from __future__ import annotations

import hashlib
import os
import stat
from contextlib import suppress
from pathlib import Path

from capgame.errors import BadInput, Problem, describe_os_error
from capgame.i18n import tr
from capgame.levels.editing.encoded_text import EncodedText
from capgame.levels.loader import read_file_bytes
from capgame.levels.yaml.tree import FILE_BYTES_MAX
from capgame.runtime import path_checks
from capgame.runtime.files import resolve_link, unused_path, write_atomically, write_document

DRAFTS_FOLDER = "drafts"  # inside the saves folder
OVERWRITTEN_SUFFIX = ".theirs"  # for the backup of external changes
FileStamp = tuple[int, int, int]  # modification time, size and inode


class OpenFile:
    """An open level file. `begins` is the initial text if the file does not exist yet.

    `known` holds the bytes last read or saved, and `content` their decoded text. Raises BadInput if the path exists
    but cannot be read.
    """

    def __init__(self, path: Path, drafts: Path, begins: str = "") -> None:
        self.path = path
        self._stamp = self._polled_stamp = _file_stamp(path)
        self.known = _read_whole_file(path) if self._stamp is not None else None  # None: no file yet
        self.content = EncodedText.of(begins.encode() if self.known is None else self.known)
        name = path_digest(path)
        self._draft_pattern = f"*.{name}*.yaml"
        self._draft_path = drafts / f"{path.stem[:50]}.{name}.{os.urandom(6).hex()}.yaml"

    def changed(self, text: str) -> bool:
        """Return whether `text` differs from the text last read or saved, or from the initial text."""
        return text != self.content.text

    @property
    def why_not(self) -> str:
        """The reason why the file cannot be written, or "" if its permissions show none."""
        try:
            mode = self.path.stat().st_mode
        except OSError:
            return ""
        has_write_bit = mode & (stat.S_IWUSR | stat.S_IWGRP | stat.S_IWOTH)
        return "" if has_write_bit and os.access(self.path, os.W_OK) else "read-only"

    @property
    def foreign(self) -> bytes | None:
        """The file's current bytes if another program has changed them, otherwise None."""
        current = _read_whole_file(self.path) if path_checks.exists(self.path) else None
        return None if current == self.known else current

    def save(self, text: str) -> Path | None:
        """Write the file. Return the path of the backup if external changes were overwritten, otherwise None.

        Raises BadInput and leaves the file unchanged if it cannot be written.
        """
        if reason := self.why_not:
            raise self._write_error(reason)
        data = self.content.encode(text)
        external = self.foreign
        backup = None
        try:
            if external is not None:
                backup = unused_path(self.path.with_name(self.path.name + OVERWRITTEN_SUFFIX))
                write_atomically(backup, external)
            write_document(self.path, data)
        except OSError as error:
            raise self._write_error(describe_os_error(error)) from None
        self.take(data)
        self.drop_draft()
        self.discard_draft(text)
        return backup

    def _write_error(self, reason: str) -> BadInput:
        return BadInput(Problem("file", str(self.path), tr("loader.writable", why=reason), tr("loader.text-kept")))

    def poll(self) -> bytes | None:
        """Poll the file. Return its bytes if another program has changed it and has stopped writing, otherwise None."""
        stamp = _file_stamp(self.path)
        steady = stamp == self._polled_stamp
        self._polled_stamp = stamp
        if stamp is None or not steady or stamp == self._stamp:
            return None
        self._stamp = stamp
        with suppress(BadInput):
            return self.foreign
        return None

    def take(self, data: bytes) -> str:
        """Accept `data` as the file's current content, and return its text."""
        self.known, self.content = data, EncodedText.of(data)
        self._stamp = self._polled_stamp = _file_stamp(self.path)
        return self.content.text

    def draft(self) -> str | None:
        """Return the newest draft of an earlier sitting that differs from the file, if any."""
        return next(
            (text for text in self._earlier_drafts().values() if self.known is None or self.changed(text)), None
        )

    def discard_draft(self, text: str) -> None:
        """Delete the drafts of earlier sittings that hold this text."""
        for path, draft in self._earlier_drafts().items():
            if draft == text:
                with suppress(OSError):
                    path.unlink()

    def _earlier_drafts(self) -> dict[Path, str]:
        drafts = {}
        with suppress(OSError):
            for path in sorted(self._draft_path.parent.glob(self._draft_pattern), key=os.path.getmtime, reverse=True):
                if path != self._draft_path:
                    drafts[path] = EncodedText.of(path.read_bytes()).text
        return drafts

    def keep_draft(self, text: str) -> None:
        """Write `text` as the draft, or delete the draft if there are no unsaved changes. Raises OSError."""
        if self.changed(text):
            self._draft_path.parent.mkdir(parents=True, exist_ok=True)
            write_atomically(self._draft_path, self.content.encode(text))
        else:
            self.drop_draft()

    def drop_draft(self) -> None:
        with suppress(OSError):
            self._draft_path.unlink(missing_ok=True)


def path_digest(path: Path) -> str:
    """Return the part of a draft's name that says which level file it belongs to."""
    return hashlib.sha256(str(resolve_link(path)).encode("utf-8", "surrogateescape")).hexdigest()[:12]


def _read_whole_file(path: Path) -> bytes:
    data = read_file_bytes(path, "level")
    if len(data) > FILE_BYTES_MAX:  # the rest was not read, so saving would truncate the file
        expected = tr("records.within-bytes", bytes_max=FILE_BYTES_MAX)
        raise BadInput(Problem("level", str(path), expected, tr("loader.usual-size")))
    return data


def _file_stamp(path: Path) -> FileStamp | None:
    try:
        status = path.stat()
    except OSError:
        return None
    return status.st_mtime_ns, status.st_size, status.st_ino
