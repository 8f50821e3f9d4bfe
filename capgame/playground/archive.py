"""Progress, playgrounds and one's own levels as one text, to take them to another machine or to a browser."""

from __future__ import annotations

import json
from itertools import count
from typing import Any

from capgame.errors import BadInput, CapgameError, Problem, Undecided
from capgame.files import decoded, replace
from capgame.levels.catalogue import SUFFIX, load_file
from capgame.levels.value_types import read_slug
from capgame.playground.drafts import ARCHIVED, Drafts, own_levels, remember
from capgame.records.progress import FILE, Progress, document_in, is_newer, read_bytes, text_of
from capgame.words import say

LEVELS = "level_files"  # in an archive: name, title and text of each


def archive_of(progress: Progress) -> str:
    """The save as it is: it may be a newer capgame's. Raises BadInput where there is nothing, or nothing to be read."""
    kept, built = progress.folder / FILE, Drafts(progress.folder).movable
    if not kept.exists() and not built:
        raise BadInput(Problem("save", str(kept), "there", say("building.nothing-played")))
    try:
        text = decoded(read_bytes(kept)) if kept.exists() else text_of({})
    except (OSError, ValueError) as error:
        why = str(getattr(error, "strerror", None) or error).lower()
        raise BadInput(Problem("save", str(kept), say("building.readable", why=why))) from None
    document = document_in(text.encode())
    more = {key: rows for key, rows in ((ARCHIVED, built), (LEVELS, _levels_of(progress))) if rows}
    return json.dumps({**document, **more}, indent=1) + "\n" if more and document is not None else text


def _levels_of(progress: Progress) -> list[dict[str, str]]:
    """Only what is a level: a save that came from elsewhere may name any file."""
    sound = (own for own in own_levels(progress) if not own.wrong)
    return [{"name": own.file.stem, "title": own.title, "text": load_file(own.file).source} for own in sound]


def take_in(progress: Progress, text: str, name: str) -> None:
    """Add what an archive has; `name` is how messages call it. Raises CapgameError."""
    theirs = document_in(text.encode())
    if theirs is None or "capgame" not in theirs:  # any other object would pass for an empty save
        raise BadInput(Problem("save", name, say("building.an-export"), say("building.copy-again")))
    if is_newer(theirs):
        raise Undecided(say("building.newer", name=name))
    built, levels = _rows(theirs.pop(ARCHIVED, None)), _rows(theirs.pop(LEVELS, None))
    if not progress.take_in(theirs):
        raise CapgameError(progress.warning)
    try:
        if built:
            Drafts(progress.folder).take_in(built)
        for row in reversed(levels):
            add_level(progress, *(str(row.get(key, "")) for key in ("name", "title", "text")))
    except OSError as error:
        why = error.strerror or error
        raise CapgameError(say("building.not-saved", folder=progress.folder, strerror=why)) from None


def _rows(found: object) -> list[dict[str, Any]]:
    return [row for row in found if isinstance(row, dict)] if isinstance(found, list) else []


def add_level(progress: Progress, name: str, title: str, text: str) -> None:
    """Beside the save, unless the player has it. A file that holds another stays: it may be the only copy. Raises
    OSError."""
    if any(known["text"] == text for known in _levels_of(progress)):
        return
    try:
        read_slug(name)
    except BadInput:  # it may have been a path
        name = "level"
    data = text.encode("utf-8", "replace")
    names = (f"{name}-{number}" if number > 1 else name for number in count(1))
    paths = (progress.folder / f"{one}{SUFFIX}" for one in names)
    file = next(path for path in paths if not path.exists() or path.read_bytes() == data)
    replace(file, data)
    remember(progress, file, title or name)


def told(progress: Progress, place: object) -> str:
    """How much there is in a place now."""
    runs, built = progress.played, len(Drafts(progress.folder).movable)
    if not built:
        return say("building.runs-in", count=runs, place=place)
    return say("building.runs-and-playgrounds-in", runs=say("building.runs", count=runs), count=built, place=place)
