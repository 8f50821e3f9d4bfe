"""The levels that the player has written, played or received. The save records their paths, to list them."""

from __future__ import annotations

import os
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from capgame.errors import BadInput
from capgame.levels.discovery import LEVEL_SUFFIX
from capgame.levels.index import level_key
from capgame.levels.level import Level
from capgame.levels.loader import load_file
from capgame.levels.schema.value_types import title_from_id
from capgame.records.progress import Progress
from capgame.runtime import files

OWN_LEVELS_KEY = "own"  # in the save: titles by path; an empty title hides the file


class OwnLevel(NamedTuple):
    """An entry in the list of the player's levels."""

    file: Path
    title: str
    offers: tuple[str, ...] = ()
    stars: int | None = None  # None: never played
    score: int = 0
    error: str = ""  # why the file does not load; empty if it does
    hash: str = ""
    is_from_earlier_text: bool = False  # the stars and the score are


def register_own_level(progress: Progress, file: Path, title: str) -> None:
    progress.choose(**{OWN_LEVELS_KEY: {str(file.absolute()): title}})


def register_played_level(progress: Progress, level: Level) -> None:
    """List the level's file, unless it has none or the player has removed it from the list."""
    file = Path(level.path).absolute()
    if os.path.isfile(file) and str(file) not in progress.table(OWN_LEVELS_KEY):  # noqa: PTH113 (takes any name)
        register_own_level(progress, file, level.title)


def keep_own_copy(progress: Progress, original: Level, level_id: str) -> Path:
    """List a renamed copy of a level in the saves folder, and return its path. Raises OSError.

    A file with that name is listed as it is, because the player may have edited it.
    """
    from capgame.levels.template import copied_level_text  # imported late: the home screen needs no YAML

    file = progress.folder / f"{level_id}{LEVEL_SUFFIX}"
    if not file.exists():
        files.write_atomically(file, copied_level_text(level_id, original))
    if not progress.table(OWN_LEVELS_KEY).get(str(file.absolute())):
        register_own_level(progress, file, title_from_id(level_id))
    return file


def unregister_own_level(progress: Progress, file: Path) -> None:
    """Remove a level from the list without deleting its file."""
    progress.choose(**{OWN_LEVELS_KEY: {str(file): ""}})


def list_own_titles(progress: Progress) -> tuple[str, ...]:
    """Return the recorded titles without reading the files."""
    return tuple(title for _, title in _existing_files(progress))


def list_own_levels(progress: Progress) -> tuple[OwnLevel, ...]:
    """Load the player's levels, most recently modified first."""
    return tuple(_load_own_level(progress, file, title) for file, title in _existing_files(progress))


def _existing_files(progress: Progress) -> list[tuple[Path, str]]:
    """Return (path, title) for each listed file that still exists, most recently modified first."""
    entries = []
    for name, title in progress.table(OWN_LEVELS_KEY).items():
        with suppress(OSError, ValueError):
            if title:
                entries.append((Path(name).stat().st_mtime, name, str(title)))
    return [(Path(name), title) for _, name, title in sorted(entries, reverse=True)]


def _load_own_level(progress: Progress, file: Path, title: str) -> OwnLevel:
    try:
        level = load_file(file)
    except BadInput as error:
        from capgame.playground.cleanup import describe_first_problem  # imported late: the home screen needs no YAML

        return OwnLevel(file, title, error=describe_first_problem(error))
    is_earlier = progress.is_from_earlier_text(level)
    results = progress if is_earlier else progress.for_text(level)
    best = results.best(level_key(level))
    stars = best.stars if best.played else None
    offers = tuple(offer.name for offer in level.offers)
    return OwnLevel(file, level.title, offers, stars, best.score, hash=level.hash, is_from_earlier_text=is_earlier)
