"""Progress and playgrounds as one text, to take them to another machine or to a browser."""

from __future__ import annotations

import json

from capgame.errors import BadInput, CapgameError, Problem, Undecided
from capgame.files import decoded
from capgame.playground.drafts import ARCHIVED, Drafts
from capgame.records.progress import FILE, Progress, document_in, is_newer, read_bytes, text_of
from capgame.values.units import show_count


def archive_of(progress: Progress) -> str:
    """The save as it is: it may be a newer capgame's. Raises BadInput where there is nothing, or nothing to be read."""
    kept, built = progress.folder / FILE, Drafts(progress.folder).movable
    if not kept.exists() and not built:
        raise BadInput(Problem("save", str(kept), "there", "nothing was played yet, or --saves DIR names its folder"))
    try:
        text = decoded(read_bytes(kept)) if kept.exists() else text_of({})
    except (OSError, ValueError) as error:
        why = str(getattr(error, "strerror", None) or error).lower()
        raise BadInput(Problem("save", str(kept), f"a file that can be read: {why}")) from None
    document = document_in(text.encode())
    return json.dumps({**document, ARCHIVED: built}, indent=1) + "\n" if built and document is not None else text


def take_in(progress: Progress, text: str, name: str) -> None:
    """Add what an archive has; `name` is how messages call it. Raises CapgameError."""
    theirs = document_in(text.encode())
    if theirs is None:
        raise BadInput(Problem("save", name, "what capgame save export writes", "copy it once more"))
    if is_newer(theirs):
        raise Undecided(f"{name}: a newer capgame wrote it: import it with that one")
    found = theirs.pop(ARCHIVED, None)
    built = [row for row in found if isinstance(row, dict)] if isinstance(found, list) else []
    if not progress.take_in(theirs):
        raise CapgameError(progress.warning)
    if built:
        try:
            Drafts(progress.folder).take_in(built)
        except OSError as error:
            raise CapgameError(f"playgrounds are not saved in {progress.folder}: {error.strerror or error}") from None


def told(progress: Progress, place: object) -> str:
    """How much there is in a place now."""
    runs, built = progress.played, len(Drafts(progress.folder).movable)
    what = " and ".join([show_count(runs, "run"), *([show_count(built, "playground")] if built else [])])
    return f"{what} {'is' if what == '1 run' else 'are'} in {place}"
