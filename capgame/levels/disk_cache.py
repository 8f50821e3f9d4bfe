"""A disk cache of parsed shipped levels, comparable to Python's .pyc files.

Parsing all shipped levels takes a second, and every process needs some of them at start-up.

1. There is one cache file per level file and language, because a level holds its notes as text. It is valid only for
   the same source bytes and the same parser code.
2. A cache file is checked before it is used, and may contain only capgame's dataclasses and enums.
3. Other levels are not written to the cache, because they may name strategies that only this process has loaded. A
   worker that receives a shipped level as text does get a cache hit.
"""

from __future__ import annotations

import hashlib
import io
import os
import pickle
import sys
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import is_dataclass
from enum import Enum
from functools import cache
from pathlib import Path
from typing import Any

from capgame.i18n import current_language
from capgame.levels.level import Level
from capgame.runtime import cache as cache_files

_PACKAGE_ROOT = Path(__file__).parents[1]
PARSER_PACKAGES = ("checkers", "levels", "sim", "strategies", "values")


def read_cached_level(data: bytes, name: str) -> Level | None:
    """Return the level cached for these bytes and this file name, or None."""
    file = _cache_file(name)
    pickled = None if file is None else cache_files.read(file, _code_fingerprint() + data)
    with suppress(pickle.UnpicklingError):
        if pickled is not None:
            level: Level = _DataUnpickler(io.BytesIO(pickled)).load()
            return level
    return None


def write_cached_level(data: bytes, name: str, level: Level) -> None:
    pickled = io.BytesIO()
    _DataPickler(pickled, pickle.HIGHEST_PROTOCOL).dump(level)
    if file := _cache_file(name):
        cache_files.write(file, _code_fingerprint() + data, pickled.getvalue())


class _DataPickler(pickle.Pickler):
    """Stores an enum member by its value. Some Python versions use `getattr`, which `_DataUnpickler` must refuse."""

    def reducer_override(self, value: Any) -> Any:
        return (type(value), (value.value,)) if isinstance(value, Enum) else NotImplemented


class _DataUnpickler(pickle.Unpickler):
    """An unpickler that instantiates only capgame's dataclasses and enums."""

    def find_class(self, module: str, name: str) -> Any:
        cls = super().find_class(module, name) if module.startswith("capgame.") else None
        if not (isinstance(cls, type) and (is_dataclass(cls) or issubclass(cls, Enum))):
            raise pickle.UnpicklingError(f"{module}.{name} is no data of a level")
        return cls


def _cache_file(name: str) -> Path | None:
    digest = hashlib.sha256(name.encode("utf-8", "surrogatepass")).hexdigest()[:32]
    folder = cache_files.user_folder("levels")
    return None if folder is None else folder / f"{digest}-{current_language()}.level"


@cache
def _code_fingerprint() -> bytes:
    """Return a hash of the Python version and of the parser files' sizes and modification times."""
    files = sorted((file.path, file.stat()) for package in PARSER_PACKAGES for file in _python_files(package))
    lines = [f"{path} {stat.st_size} {stat.st_mtime_ns}" for path, stat in files]
    return hashlib.sha256("\n".join((sys.version, *lines)).encode()).digest()


def _python_files(folder: str | os.DirEntry[str]) -> Iterator[os.DirEntry[str]]:
    for entry in os.scandir(_PACKAGE_ROOT / folder if isinstance(folder, str) else folder):
        if entry.name.endswith(".py"):
            yield entry
        elif entry.name != "__pycache__" and entry.is_dir():
            yield from _python_files(entry)
