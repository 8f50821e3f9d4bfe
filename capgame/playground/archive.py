"""Export and import a player's save, playground drafts and own levels as one JSON text, for another machine or a
browser.
"""

from __future__ import annotations

import json
from contextlib import suppress
from itertools import count
from typing import Any

from capgame.errors import BadInput, CapgameError, Problem, Undecided, describe_os_error
from capgame.i18n import tr
from capgame.levels.discovery import LEVEL_SUFFIX
from capgame.levels.level import Level
from capgame.levels.loader import load_file
from capgame.levels.schema.value_types import read_slug
from capgame.playground.drafts import ARCHIVE_DRAFTS_KEY, DraftStore
from capgame.playground.own_levels import list_own_levels, register_own_level
from capgame.records.progress import Progress
from capgame.records.save_file import SAVE_FILE_NAME, format_save, is_from_newer_version, parse_save, read_save_bytes
from capgame.runtime import files
from capgame.runtime.files import decode_text

ARCHIVE_LEVELS_KEY = "level_files"  # holds the name, title and text of each level


def export_archive(progress: Progress) -> str:
    """Return the archive. The save is not interpreted, since a newer capgame may have written it.

    Raises BadInput if there is nothing to export or the save cannot be read.
    """
    save_path = progress.folder / SAVE_FILE_NAME
    drafts = DraftStore(progress.folder).exportable_rows
    if not save_path.exists() and not drafts:
        raise BadInput(Problem("save", str(save_path), "there", tr("building.nothing-played")))
    try:
        text = decode_text(read_save_bytes(save_path)) if save_path.exists() else format_save({})
    except (OSError, ValueError) as error:
        raise BadInput(Problem("save", str(save_path), tr("building.readable", why=describe_os_error(error)))) from None
    document = parse_save(text.encode())
    extras = {
        key: rows
        for key, rows in ((ARCHIVE_DRAFTS_KEY, drafts), (ARCHIVE_LEVELS_KEY, _exportable_levels(progress)))
        if rows
    }
    return json.dumps({**document, **extras}, indent=1) + "\n" if extras and document is not None else text


def _exportable_levels(progress: Progress) -> list[dict[str, str]]:
    """Return only the files that are valid levels: an imported save could list any file on this machine."""
    valid = (level for level in list_own_levels(progress) if not level.error)
    return [{"name": level.file.stem, "title": level.title, "text": load_file(level.file).source} for level in valid]


def import_archive(progress: Progress, text: str, name: str) -> None:
    """Merge an archive into the player's data. `name` stands for it in messages. Raises CapgameError."""
    archive = parse_save(text.encode())
    if archive is None or "capgame" not in archive:  # otherwise any JSON object would count as an empty save
        raise BadInput(Problem("save", name, tr("building.an-export"), tr("building.copy-again")))
    if is_from_newer_version(archive):
        raise Undecided(tr("building.newer", name=name))
    drafts = _dict_rows(archive.pop(ARCHIVE_DRAFTS_KEY, None))
    levels = _dict_rows(archive.pop(ARCHIVE_LEVELS_KEY, None))
    if not progress.take_in(archive):
        raise CapgameError(progress.warning)
    try:
        if drafts:
            DraftStore(progress.folder).import_rows(drafts)
        for row in reversed(levels):
            import_level(progress, *(str(row.get(key, "")) for key in ("name", "title", "text")))
    except OSError as error:
        reason = error.strerror or error
        raise CapgameError(tr("building.not-saved", folder=progress.folder, strerror=reason)) from None


def _dict_rows(value: object) -> list[dict[str, Any]]:
    return [row for row in value if isinstance(row, dict)] if isinstance(value, list) else []


def import_level(progress: Progress, name: str, title: str, text: str) -> None:
    """Write a level into the saves folder, unless the player already has it. Raises OSError.

    A different file with the same name is never overwritten, because it may be the only copy.
    """
    if any(row["text"] == text for row in _exportable_levels(progress)):
        return
    try:
        read_slug(name)
    except BadInput:  # an untrusted name could be a path
        name = "level"
    data = text.encode("utf-8", "replace")
    names = (f"{name}-{number}" if number > 1 else name for number in count(1))
    paths = (progress.folder / f"{stem}{LEVEL_SUFFIX}" for stem in names)
    file = next(path for path in paths if not path.exists() or path.read_bytes() == data)
    files.write_atomically(file, data)
    register_own_level(progress, file, title or name)


def keep_received_level(progress: Progress, level: Level) -> None:
    """List a level that came with another player's run among the player's own, unless it is one of them."""
    if all(listed.hash != level.hash for listed in list_own_levels(progress)):
        with suppress(OSError):  # it can still be played, and the save reports a folder that can't be written
            import_level(progress, level.id, level.title, level.source)


def describe_contents(progress: Progress, location: object) -> str:
    """Return a sentence saying how many runs and drafts are stored at `location`."""
    runs = progress.played
    drafts = len(DraftStore(progress.folder).exportable_rows)
    if not drafts:
        return tr("building.runs-in", count=runs, place=location)
    return tr("building.runs-and-playgrounds-in", runs=tr("building.runs", count=runs), count=drafts, place=location)
