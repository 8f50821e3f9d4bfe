"""Says what is at a path, and raises OSError if that can't be found out.

`Path.exists` and its like say False for a file in a folder that may not be entered. Use these functions wherever such a
file would then be skipped, or said to be missing.
"""

from __future__ import annotations

import errno
import stat
from pathlib import Path

_ABSENT_ERRORS = (errno.ENOENT, errno.ENOTDIR, errno.ELOOP)


def exists(path: Path) -> bool:
    return _mode(path) is not None


def is_file(path: Path) -> bool:
    return stat.S_ISREG(_mode(path) or 0)


def is_dir(path: Path) -> bool:
    return stat.S_ISDIR(_mode(path) or 0)


def _mode(path: Path) -> int | None:
    """Return the file's mode, or None if there is no such file."""
    try:
        return path.stat().st_mode
    except ValueError:  # the name has a NUL
        return None
    except OSError as error:
        if error.errno in _ABSENT_ERRORS:
            return None
        raise
