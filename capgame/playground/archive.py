"""Export and import everything that a player has as one JSON text, for another machine or a browser.

An archive is the save's document with three more keys: the playgrounds, the own levels and the editor's drafts.
"""

from __future__ import annotations

import hashlib
import json
import os
import re
import time
from contextlib import suppress
from dataclasses import dataclass
from itertools import count
from pathlib import Path
from typing import Any

from capgame.errors import BadInput, CapgameError, Problem, Undecided, describe_os_error
from capgame.i18n import join_names, tr
from capgame.levels.discovery import LEVEL_SUFFIX
from capgame.levels.editing.open_file import DRAFTS_FOLDER, path_digest
from capgame.levels.level import Level
from capgame.levels.loader import load_file
from capgame.levels.schema.value_types import read_slug
from capgame.playground.drafts import ARCHIVE_DRAFTS_KEY, DRAFTS_FILE, DraftStore
from capgame.playground.own_levels import OWN_LEVELS_KEY, list_own_levels, register_own_level
from capgame.records.progress import Progress
from capgame.records.save_entries import PLAYER_KEY, table_at
from capgame.records.save_file import (
    SAVE_FILE_NAME,
    SAVE_FORMAT,
    SaveDocument,
    check_save_size,
    is_from_newer_version,
    parse_save,
    read_save_bytes,
)
from capgame.runtime import files, path_checks
from capgame.runtime.text_encoding import decode_text

ARCHIVE_LEVELS_KEY = "level_files"  # each level's name, title, text and path digest; an empty title hides it
ARCHIVE_EDITS_KEY = "editor_drafts"  # each draft's name and text, and the path digest of its level
_YAML_SUFFIXES = (LEVEL_SUFFIX, ".yml")
_EDITOR_DRAFT_NAME = re.compile(r"(?P<name>.*?)\.(?P<digest>[0-9a-f]{12})(\.[0-9a-f]{12})?\.yaml")

type Row = dict[str, Any]


@dataclass(frozen=True, slots=True)
class Contents:
    """How much an archive or a saves folder holds."""

    runs: int
    playgrounds: int
    levels: int
    editor_drafts: int

    def describe(self, location: object) -> str:
        """Return a sentence saying that these are stored at `location`."""
        parts = [tr("building.runs", count=self.runs)]
        if self.playgrounds:
            parts.append(tr("saves.playgrounds", count=self.playgrounds))
        if self.levels:
            parts.append(tr("saves.levels", count=self.levels))
        if self.editor_drafts:
            parts.append(tr("saves.editor-drafts", count=self.editor_drafts))
        if len(parts) == 1:
            return tr("building.runs-in", count=self.runs, place=location)
        return tr("saves.contents-in", contents=join_names(parts, "and"), place=location)


@dataclass(frozen=True, slots=True)
class Export:
    """An archive's text, with a warning for each file that it lacks."""

    text: str
    contents: Contents
    warnings: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class _TextFile:
    """A level or an editor's draft in an archive. `digest` stands for the level's path on the exporting machine."""

    name: str
    data: bytes
    digest: str
    title: str = ""


def export_archive(progress: Progress) -> Export:
    """Return the archive. The save is not interpreted, since a newer capgame may have written it.

    Raises CapgameError if there is nothing to export, a file cannot be read, or the archive is too large to import.
    """
    level_files, other_files = _own_files(progress)
    playgrounds = DraftStore(progress.folder).exportable_rows
    levels = [_TextFile(file.stem, _read(file), path_digest(file), title) for file, title in level_files.items()]
    edits = _read_editor_drafts(progress.folder)
    save_path = progress.folder / SAVE_FILE_NAME
    if not (path_checks.exists(save_path) or playgrounds or edits):
        raise BadInput(Problem("save", str(save_path), "there", tr("building.nothing-played")))
    document = {"capgame": SAVE_FORMAT} | _read_save(save_path)
    extras = {
        ARCHIVE_DRAFTS_KEY: playgrounds,
        ARCHIVE_LEVELS_KEY: [_to_row(level) for level in levels],
        ARCHIVE_EDITS_KEY: [_to_row(edit) for edit in edits],
    }
    document |= {key: rows for key, rows in extras.items() if rows}
    text = json.dumps(document, indent=1) + "\n"
    try:
        check_save_size(len(text))
    except OSError as error:
        raise CapgameError(tr("saves.not-exported", why=error.strerror)) from None
    contents = Contents(progress.played, len(playgrounds), len(levels), len(edits))
    warnings = [tr("saves.left-out", file=file) for file in other_files]
    if not playgrounds and (progress.folder / DRAFTS_FILE).exists():  # it is never written empty
        warnings.append(tr("saves.playgrounds-left-out", file=progress.folder / DRAFTS_FILE))
    return Export(text, contents, tuple(warnings))


def is_archive(data: bytes) -> bool:
    """Return whether the bytes are an export, or a save, which can be imported like one."""
    document = parse_save(data)
    return document is not None and "capgame" in document  # otherwise any JSON object would count as an empty save


def import_archive(progress: Progress, text: str, name: str) -> None:
    """Merge an archive into the player's data. `name` stands for it in messages. Raises CapgameError."""
    not_an_archive = BadInput(Problem("save", name, tr("building.an-export"), tr("building.copy-again")))
    if not is_archive(text.encode()):
        raise not_an_archive
    archive = json.loads(text.encode())
    if is_from_newer_version(archive):
        raise Undecided(tr("building.newer", name=name))
    playgrounds = _pop_rows(archive, ARCHIVE_DRAFTS_KEY)
    try:
        levels = [_from_row(row) for row in _pop_rows(archive, ARCHIVE_LEVELS_KEY)]
        edits = [_from_row(row) for row in _pop_rows(archive, ARCHIVE_EDITS_KEY)]
    except UnicodeEncodeError:
        raise not_an_archive from None
    _drop_foreign_paths(archive, levels)
    try:
        if not progress.take_in(archive):
            raise CapgameError(progress.warning)
        if playgrounds:
            DraftStore(progress.folder).import_rows(playgrounds)
        new_digests = _import_levels(progress, levels)
        _import_editor_drafts(progress.folder, edits, new_digests)
    except OSError as error:
        raise CapgameError(tr("records.not-saved", folder=progress.folder, strerror=error.strerror or error)) from None
    if progress.warning:  # the list of levels was not saved
        raise CapgameError(progress.warning)


def import_level(progress: Progress, name: str, title: str, text: str) -> None:
    """Write a level into the saves folder, unless the player already has it. Raises OSError."""
    _import_levels(progress, [_TextFile(name, text.encode("utf-8", "replace"), "", title or name)])


def keep_received_level(progress: Progress, level: Level) -> None:
    """List a level that came with another player's run among the player's own, unless it is one of them."""
    if all(listed.hash != level.hash for listed in list_own_levels(progress)):
        with suppress(OSError):  # it can still be played, and the save reports a folder that can't be written
            import_level(progress, level.id, level.title, level.source)


def describe_contents(progress: Progress, location: object) -> str:
    """Return a sentence saying how much the player has, and that it is stored at `location`."""
    playgrounds = DraftStore(progress.folder).exportable_rows
    levels, _ = _own_files(progress)
    edits = _editor_draft_files(progress.folder)
    return Contents(progress.played, len(playgrounds), len(levels), len(edits)).describe(location)


def _own_files(progress: Progress) -> tuple[dict[Path, str], list[Path]]:
    """Return the titles of the player's levels by file, newest first, and the listed files that are not levels.

    A level that was removed from the list still counts if it is in the saves folder, where it may be the only copy.
    """
    titles = {}
    other_files = []
    for name, title in progress.table(OWN_LEVELS_KEY).items():
        file = Path(name)
        if not os.path.isfile(name):  # noqa: PTH113 (takes any name)
            continue
        if not title and files.resolve_link(file.parent) != files.resolve_link(progress.folder):
            continue
        # Earlier releases imported the list unchecked, so it could name any file on this machine.
        if file.suffix.lower() in _YAML_SUFFIXES or _load_level(file) is not None:
            titles[file] = str(title or "")
        else:
            other_files.append(file)
    newest_first = sorted(titles, key=os.path.getmtime, reverse=True)
    return {file: titles[file] for file in newest_first}, other_files


def _load_level(file: Path) -> Level | None:
    try:
        return load_file(file) if os.path.isfile(file) else None  # noqa: PTH113 (takes any name)
    except BadInput:
        return None


def _editor_draft_files(folder: Path) -> dict[Path, re.Match[str]]:
    """Return the editor's drafts, oldest first, each with the parts of its name."""
    paths = sorted(filter(path_checks.is_file, (folder / DRAFTS_FOLDER).glob("*.yaml")), key=os.path.getmtime)
    return {path: match for path in paths if (match := _EDITOR_DRAFT_NAME.fullmatch(path.name))}


def _read_editor_drafts(folder: Path) -> list[_TextFile]:
    drafts = _editor_draft_files(folder)
    return [_TextFile(match["name"], _read(path), match["digest"]) for path, match in drafts.items()]


def _read_save(path: Path) -> SaveDocument:
    if not path_checks.exists(path):
        return {}
    document = parse_save(_read(path))
    if document is None:
        raise BadInput(Problem("save", str(path), tr("building.readable", why=tr("saves.corrupt"))))
    return document


def _read(path: Path) -> bytes:
    """Return a file's content, as UTF-8 if it is Unicode. Raises BadInput."""
    try:
        return _as_utf8(read_save_bytes(path))
    except OSError as error:
        raise BadInput(Problem("file", str(path), tr("building.readable", why=describe_os_error(error)))) from None


def _as_utf8(data: bytes) -> bytes:
    try:
        return decode_text(data).encode()
    except UnicodeDecodeError:  # the error in a level may be its encoding
        return data


def _to_row(file: _TextFile) -> Row:
    text = file.data.decode("utf-8", "surrogateescape")
    return {"name": file.name, "title": file.title, "text": text, "digest": file.digest}


def _from_row(row: Row) -> _TextFile:
    name = str(row.get("name", ""))
    data = str(row.get("text", "")).encode("utf-8", "surrogateescape")
    return _TextFile(name, data, str(row.get("digest", "")), str(row.get("title", name)))


def _pop_rows(archive: SaveDocument, key: str) -> list[Row]:
    rows = archive.pop(key, None)
    return [row for row in rows if isinstance(row, dict)] if isinstance(rows, list) else []


def _drop_foreign_paths(archive: SaveDocument, levels: list[_TextFile]) -> None:
    """Keep only the listed paths that are valid levels on this machine, and that the archive has no copy of.

    Any other file could be private, and would end up in the next export.
    """
    listed = table_at(table_at(archive, PLAYER_KEY), OWN_LEVELS_KEY)
    copied_digests = {level.digest for level in levels}
    copied_data = {level.data for level in levels}
    for name in list(listed):
        level = _load_level(Path(name))
        if level is None or path_digest(Path(name)) in copied_digests or level.source.encode() in copied_data:
            del listed[name]


def _import_levels(progress: Progress, levels: list[_TextFile]) -> dict[str, str]:
    """Write and list the levels that the player lacks. Return each level's new path digest by its old one."""
    listed = {}
    for file, title in _own_files(progress)[0].items():
        if title:
            with suppress(BadInput):
                listed[_read(file)] = file
    new_digests = {}
    now_s = time.time()
    for age_s, level in enumerate(levels):
        target = listed.get(level.data)
        if target is None:
            target = _write_level(progress.folder, level)
            os.utime(target, (now_s - age_s, now_s - age_s))  # the list shows the newest file first
            register_own_level(progress, target, level.title)
        new_digests[level.digest] = path_digest(target)
    return new_digests


def _write_level(folder: Path, level: _TextFile) -> Path:
    """Number the name if a different file has it, because that may be the only copy."""
    name = _safe_name(level.name)
    stems = (f"{name}-{number}" if number > 1 else name for number in count(1))
    paths = (folder / f"{stem}{LEVEL_SUFFIX}" for stem in stems)
    file = next(path for path in paths if not path.exists() or path.read_bytes() == level.data)
    files.write_atomically(file, level.data)
    return file


def _import_editor_drafts(folder: Path, edits: list[_TextFile], new_digests: dict[str, str]) -> None:
    """Write the drafts that the player lacks, under names that the editor finds when it opens their levels."""
    existing = {(edit.digest, edit.data) for edit in _read_editor_drafts(folder)}
    for edit in edits:
        digest = new_digests.get(edit.digest, edit.digest)
        if (digest, edit.data) in existing:
            continue
        sitting = hashlib.sha256(edit.data).hexdigest()[:12]
        (folder / DRAFTS_FOLDER).mkdir(exist_ok=True)
        name = f"{_safe_name(edit.name)}.{_safe_name(digest)}.{sitting}.yaml"
        files.write_atomically(folder / DRAFTS_FOLDER / name, edit.data)


def _safe_name(name: str) -> str:
    """Return the name if it is a slug. An untrusted name could be a path."""
    try:
        return read_slug(name)
    except BadInput:
        return "level"
