"""Keeps the editor's text in sync with its file: drafts, saving and changes made by other programs.

Disks may be slow, so automatic reads and writes run in a thread. Only an explicit save blocks.
"""

from __future__ import annotations

import asyncio
import time
from collections.abc import Callable

from capgame.errors import BadInput, describe_os_error, sanitize
from capgame.i18n import join_sentences, tr, tr_lazy
from capgame.levels.editing.encoded_text import EncodedText
from capgame.levels.editing.open_file import OpenFile
from capgame.tui.editor.text_area import LevelTextArea

POLL_INTERVAL_S, DRAFT_AFTER_S = 0.3, 1.0
CHANGED_ON_DISK_TEXT = tr_lazy("editor.theirs")


class FileSync:
    """Saves drafts and watches the file. `report` shows a status message.

    An old draft or a conflicting version on disk is offered to the author, and `take_other_version` loads it.
    """

    def __init__(self, file: OpenFile, text: LevelTextArea, report: Callable[[str], None]) -> None:
        self._file, self._text = file, text
        self._report = report
        self._draft_is_current = True
        self._edited_at = 0.0  # time of the first edit that is in no draft yet
        self._draft_error = ""  # the draft error that was reported last
        self._reported_contents = file.known  # the file's contents as last reported to the author
        self._other_version: str | None = None

    def begin(self) -> None:
        """Report a leftover draft or an unwritable file when the editor opens."""
        self._other_version = self._file.draft()
        if self._other_version is not None:
            self._report(tr("editor.old-draft"))
        elif reason := self._file.why_not:
            self._report(tr("editor.unwritable", name=self._file.path.name, why=reason))

    @property
    def has_other_version(self) -> bool:
        return self._other_version is not None

    def mark_edited(self) -> None:
        if self._draft_is_current:
            self._draft_is_current, self._edited_at = False, time.monotonic()

    async def watch(self) -> None:
        """Write drafts and pick up external changes until cancelled."""
        while True:
            await asyncio.sleep(POLL_INTERVAL_S)
            if not self._draft_is_current and time.monotonic() - self._edited_at > DRAFT_AFTER_S:
                self._draft_is_current = True
                reason = await asyncio.to_thread(self._write_draft, self._text.text)
                if reason:
                    self.mark_edited()  # retry later, and on exit
                if reason not in ("", self._draft_error):
                    self._report(reason)
                self._draft_error = reason
                if not self._file.changed(self._text.text):  # it was saved while the draft was written
                    self._file.drop_draft()
            known = self._file.known
            on_disk = await asyncio.to_thread(self._file.poll)
            if on_disk is None or known is not self._file.known:  # or the author has saved over it meanwhile
                continue
            if self._file.changed(self._text.text):
                self._report_conflict(on_disk)
            else:
                self._reported_contents = on_disk
                self._text.reload_text(self._file.take(on_disk))

    def flush_draft(self) -> str:
        """Write any pending draft. Return an error message, or an empty string on success."""
        return "" if self._draft_is_current else self._write_draft(self._text.text)

    def _write_draft(self, text: str) -> str:
        """Write a draft. Return an error message, or an empty string on success."""
        try:
            self._file.keep_draft(text)
        except OSError as error:
            return tr("editor.no-draft", why=describe_os_error(error))
        return ""

    def _report_conflict(self, on_disk: bytes) -> None:
        self._reported_contents, self._other_version = on_disk, EncodedText.of(on_disk).text
        self._report(CHANGED_ON_DISK_TEXT)

    def take_other_version(self) -> None:
        if self._other_version is not None:
            self._text.replace_all(self._other_version)
            if not self._write_draft(self._other_version):  # it is this sitting's draft now
                self.discard_other_version()

    def discard_other_version(self) -> None:
        """Drop the version on offer, and offer the next draft, if any."""
        if self._other_version is not None:
            self._file.discard_draft(self._other_version)
            self._other_version = self._file.draft()
            self._report("" if self._other_version is None else tr("editor.old-draft"))

    def save(self) -> bool:
        """Write the file and return whether that worked. After an unreported external change, only warn."""
        text = self._text.text
        try:
            on_disk = self._file.foreign
            if on_disk is not None and on_disk != self._reported_contents:
                self._report_conflict(on_disk)
                return False
            old_encoding = self._file.content.encoding
            backup = self._file.save(text)
        except BadInput as error:
            self._report(sanitize(str(error)))
            return False
        self._draft_is_current, self._other_version, self._reported_contents = (
            True,
            self._file.draft(),
            self._file.known,
        )
        notes = " " + tr("editor.theirs-kept", name=backup.name) if backup else ""
        if self._file.content.encoding != old_encoding:
            notes += " " + tr("editor.encoding", encoding=self._file.content.encoding.upper(), before=old_encoding)
        self._report(join_sentences(tr("editor.saved"), notes.strip()))
        return True
