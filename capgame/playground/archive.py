"""Progress and playgrounds as one text, to take them to another machine or to a browser."""

from __future__ import annotations

import json

from capgame.errors import BadInput, CapgameError, Problem, Undecided
from capgame.files import decoded
from capgame.playground.drafts import ARCHIVED, Drafts
from capgame.records.progress import FILE, Progress, document_in, is_newer, read_bytes, text_of
from capgame.words import say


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
    return json.dumps({**document, ARCHIVED: built}, indent=1) + "\n" if built and document is not None else text


def take_in(progress: Progress, text: str, name: str) -> None:
    """Add what an archive has; `name` is how messages call it. Raises CapgameError."""
    theirs = document_in(text.encode())
    if theirs is None:
        raise BadInput(Problem("save", name, say("building.an-export"), say("building.copy-again")))
    if is_newer(theirs):
        raise Undecided(say("building.newer", name=name))
    found = theirs.pop(ARCHIVED, None)
    built = [row for row in found if isinstance(row, dict)] if isinstance(found, list) else []
    if not progress.take_in(theirs):
        raise CapgameError(progress.warning)
    if built:
        try:
            Drafts(progress.folder).take_in(built)
        except OSError as error:
            raise CapgameError(
                say("building.not-saved", folder=progress.folder, strerror=error.strerror or error)
            ) from None


def told(progress: Progress, place: object) -> str:
    """How much there is in a place now."""
    runs, built = progress.played, len(Drafts(progress.folder).movable)
    if not built:
        return say("building.runs-in", count=runs, place=place)
    return say("building.runs-and-playgrounds-in", runs=say("building.runs", count=runs), count=built, place=place)
