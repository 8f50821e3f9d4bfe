"""Notices that capgame's files were replaced while it runs, as by `pip install` or `git pull`.

Modules and messages are loaded on first use, and workers start late. So a process that outlives an update mixes two
versions, and its errors are not bugs.
"""

from __future__ import annotations

import time
from contextlib import suppress
from pathlib import Path

from capgame.errors import Crashed
from capgame.i18n import tr

PACKAGE_FOLDER = Path(__file__).parents[1]


class Updated(Crashed):
    """capgame could not go on after it was updated. There is no crash report."""


class UpdateDetector:
    """Compares the package's files with those that were there when this object was made."""

    def __init__(self) -> None:
        self._started_s = time.time()
        self._version_file = _identify_version_file()
        tr("errors.updated")  # loads the catalogue, which another version may not have

    def is_reinstalled(self) -> bool:
        """Return whether an installer or a new release has replaced the package. This is cheap enough to poll."""
        return _identify_version_file() != self._version_file

    def is_updated(self) -> bool:
        """Like `is_reinstalled`, but also look at every module, since `git pull` writes only those that differ."""
        if self.is_reinstalled():
            return True
        with suppress(OSError):
            # A date in the future comes from a wrong clock, and would hide every real bug.
            return any(self._started_s < file.stat().st_mtime <= time.time() for file in PACKAGE_FOLDER.rglob("*.py"))
        return False


def _identify_version_file() -> tuple[int, int] | None:
    """Return what changes when the file is replaced, even by an older one; None if it is gone."""
    try:
        status = (PACKAGE_FOLDER / "__init__.py").stat()
    except OSError:
        return None
    return status.st_ino, status.st_mtime_ns
