"""Where level files are on disk."""

from __future__ import annotations

import os
from collections.abc import Sequence
from pathlib import Path

from capgame.errors import BadInput, Problem
from capgame.i18n import tr
from capgame.runtime import path_checks

LEVEL_SUFFIX = ".yaml"
PLAYTEST_SUFFIX = ".playtest.yaml"  # holds plays for another level; not a level itself
EARLIER_EDITIONS_FOLDER = "earlier"
EDITION_INDEX_FILE = "index.txt"  # inside EARLIER_EDITIONS_FOLDER
PUZZLE_FOLDER = "chair"


def shipped_folder() -> Path:
    """Return the folder of shipped levels: `levels/` in a checkout, otherwise the package data.

    The checkout comes first because an editable install copies the levels once, and the copies go stale.
    """
    package = Path(__file__).parents[1]
    root = package.parent
    in_checkout = root / "levels"
    # In site-packages, `levels` would belong to another package. Only a checkout also has pyproject.toml.
    return in_checkout if in_checkout.is_dir() and (root / "pyproject.toml").is_file() else package / "_data" / "levels"


def shipped_ids() -> list[str]:
    return [path.stem for path in level_files(shipped_folder())]


def check_folders(folders: Sequence[Path]) -> None:
    """Raise BadInput if one of `folders` is not a directory."""
    for folder in folders:
        if not path_checks.is_dir(folder):
            raise BadInput(Problem("--levels", str(folder), tr("errors.a-folder"), tr("loader.folder-advice")))


def visible_paths(folder: Path) -> list[Path]:
    """Return the files under a folder, sorted, without hidden ones such as `.github/ci.yaml` or macOS's `._a.yaml`."""
    paths: list[Path] = []
    for parent, subfolders, names in os.walk(folder):
        subfolders[:] = [name for name in subfolders if not name.startswith(".")]
        paths += (Path(parent, name) for name in names if not name.startswith("."))
    return sorted(paths)


def level_files(folder: Path) -> list[Path]:
    """Return the level files under a folder, without playtests and puzzles. The suffix may be in any case."""
    return select_level_files(folder, visible_paths(folder))


def select_level_files(folder: Path, files: Sequence[Path]) -> list[Path]:
    """Return the level files among `files`, which are under `folder`."""
    yaml_files = (path for path in files if path.suffix.lower() == LEVEL_SUFFIX)
    paths = (path for path in yaml_files if not path.name.lower().endswith(PLAYTEST_SUFFIX))
    return [path for path in paths if PUZZLE_FOLDER not in path.relative_to(folder).parent.parts]


def is_shipped(path: Path) -> bool:
    try:
        return path.resolve().is_relative_to(shipped_folder().resolve())
    except OSError, ValueError:
        return False  # opening the file will report the error


SCHEMA_FILE = "level.schema.json"  # the JSON Schema for editors, kept next to the levels
