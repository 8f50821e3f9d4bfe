"""Finds the folder that holds a player's saves.

Versions of platformdirs disagree about the user's data folder. 4.2 ignores $XDG_DATA_HOME on macOS, and accepts a
relative value or a missing home directory, while 4.16 does the opposite. So every folder that a version may have chosen
is searched, and an upgrade never hides a save.
"""

from __future__ import annotations

import os
import sys
from contextlib import suppress
from pathlib import Path

from capgame.errors import BadInput, Problem
from capgame.i18n import tr

SAVES_VARIABLE = "CAPGAME_SAVES"
_APP_NAME = "capgame"


def saves_folder(chosen: str | None = None) -> Path:
    """Return the folder of saves: `--saves`, else $CAPGAME_SAVES, else the checkout's, else the user's data folder.

    Raise BadInput if the chosen path isn't a folder, or if none is chosen and the user has no home directory.
    """
    return find_saves_folders(chosen)[0]


def find_saves_folders(chosen: str | None = None) -> list[Path]:
    """Return `saves_folder`, followed by any other data folders that hold an older save."""
    for source, value in (("--saves", chosen), (f"${SAVES_VARIABLE}", os.environ.get(SAVES_VARIABLE))):
        if value:
            return [_named_folder(source, value)]
    root = Path(__file__).parents[2]
    # In site-packages a `saves` folder would be another project's; only a checkout also has our pyproject.toml.
    if (root / "saves").is_dir() and (root / "pyproject.toml").is_file():
        return [root / "saves"]
    candidates = _data_folders()
    if used := _used_folders(candidates):
        return used
    for folder in candidates:
        if folder.is_absolute():
            return [folder]
    raise BadInput(Problem("--saves", "", tr("errors.a-folder"), tr("errors.folder-advice"), missing=True))


def _named_folder(source: str, value: str) -> Path:
    with suppress(RuntimeError, ValueError):  # `~` has no home directory to stand for
        folder = Path(value).expanduser()
        if "\0" not in value and (folder.is_dir() or not folder.exists()):
            return folder
    raise BadInput(Problem(source, value, tr("errors.a-folder"), tr("errors.folder-advice")))


def _data_folders() -> list[Path]:
    """Return the folders that may hold a save, in the order of preference for a new one. Some may be relative."""
    from platformdirs import user_data_path  # imported late: most commands don't need it

    folders = []
    with suppress(RuntimeError, KeyError):  # the user has no home
        folders.append(user_data_path(_APP_NAME, appauthor=False))
    if os.name == "nt":
        return folders
    is_macos = sys.platform == "darwin"
    base = "~/Library/Application Support" if is_macos else "~/.local/share"
    in_home = Path(os.path.expanduser(base), _APP_NAME)  # noqa: PTH111 (this one keeps the `~` if there is no home)
    data_home = os.environ.get("XDG_DATA_HOME", "")
    if not data_home.strip():
        return [*folders, in_home]
    in_data_home = Path(data_home, _APP_NAME)
    if is_macos:
        return [in_home, in_data_home, *folders]
    if in_data_home.is_absolute():
        return [in_data_home]
    return [*folders, in_home, in_data_home]


def _used_folders(candidates: list[Path]) -> list[Path]:
    """Return the distinct folders that hold anything. The one whose progress was saved last comes first."""
    used: list[Path] = []
    for folder in candidates:
        with suppress(OSError):
            if any(folder.iterdir()) and not any(folder.samefile(other) for other in used):
                used.append(folder.absolute())
    return sorted(used, key=_last_saved_ns, reverse=True)


def _last_saved_ns(folder: Path) -> int:
    try:
        return (folder / "progress.json").stat().st_mtime_ns
    except OSError:
        return 0
