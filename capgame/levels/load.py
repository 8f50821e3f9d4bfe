"""From a file, a text or standard input to a `Level`: read, checked, in integers, with every default filled in.

Parsed levels are kept by the hash of their bytes: reading one takes some 20 ms, and the game asks often.
"""

from __future__ import annotations

import hashlib
import io
import os
import pickle
import sys
from collections import OrderedDict
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import is_dataclass, replace
from functools import cache
from pathlib import Path
from typing import Any

from platformdirs import user_cache_path

from capgame import sealed
from capgame.errors import BadInput, Problem
from capgame.levels.level import Level
from capgame.levels.names import BYTES_MAX
from capgame.words import say

KEPT_MAX = 64

_kept: OrderedDict[tuple[str, str], Level] = OrderedDict()


def load_file(path: Path, shipped: bool = False) -> Level:
    """The level in a file. Raises BadInput with everything that is wrong with it."""
    return load_bytes(read_file(path, "level", say("loader.levels-advice")), str(path), shipped)


def read_file(path: Path, thing: str, advice: str = "") -> bytes:
    """The bytes of a file, at most one more than may be. Raises BadInput."""
    try:
        with path.open("rb") as file:
            return file.read(BYTES_MAX + 1)  # the cap refuses the rest without reading it
    except (OSError, ValueError) as error:  # a path with a NUL is a ValueError
        why = str(getattr(error, "strerror", None) or error).lower()
        raise BadInput(Problem(thing, str(path), say("loader.readable", why=why), advice)) from None


def load_text(text: str, name: str = "level") -> Level:
    """The level that a text spells; `name` is how messages call it."""
    return load_bytes(text.encode("utf-8", "surrogatepass"), name)


def load_bytes(data: bytes, name: str, shipped: bool = False) -> Level:
    key = (hashlib.sha256(data).hexdigest(), name)
    if key not in _kept:
        level = known(data, name)
        if level is None:
            from capgame.levels.reading import read  # here: pydantic and YAML take their time, and most are known

            level = read(data, name)
            if shipped:
                keep(data, name, level)
        _kept[key] = level
        if len(_kept) > KEPT_MAX:
            _kept.popitem(last=False)
    return replace(_kept[key], shipped=shipped)


# ── Shipped levels as they were read the last time, in the user's cache folder, as Python keeps its modules compiled.
#
# To read all takes a second, and every process begins with some of them.
#
# Rules:
# 1. Each file of a level has one here, which the next edition of it or another capgame replaces. Its seal is of the
#    bytes that it was made of, and the code that read them.
# 2. A file is believed only as far as its seal goes, and may hold nothing but data of ours.
# 3. Other levels are not kept: they may speak of strategies that this process alone has loaded. A worker that is handed
#    a shipped one as text finds it.

TOP = Path(__file__).parents[1]
READING = ("checkers", "levels", "moves", "nemesis", "sim", "strategies", "values", "workloads")


def known(data: bytes, name: str) -> Level | None:
    """What `keep` was given for the same bytes and name, if it is still there."""
    pickled = sealed.read(_file(name), _code() + data)
    with suppress(pickle.UnpicklingError):
        if pickled is not None:
            level: Level = _OursOnly(io.BytesIO(pickled)).load()
            return level
    return None


def keep(data: bytes, name: str, level: Level) -> None:
    sealed.write(_file(name), _code() + data, pickle.dumps(level, pickle.HIGHEST_PROTOCOL))


class _OursOnly(pickle.Unpickler):
    """Makes our frozen data, and calls nothing else."""

    def find_class(self, module: str, name: str) -> Any:
        found = super().find_class(module, name) if module.startswith("capgame.") else None
        if not (isinstance(found, type) and is_dataclass(found)):
            raise pickle.UnpicklingError(f"{module}.{name} is no data of a level")
        return found


def _file(name: str) -> Path:
    named = hashlib.sha256(name.encode("utf-8", "surrogatepass")).hexdigest()[:32]
    return user_cache_path("capgame", appauthor=False) / "levels" / f"{named}.level"


@cache
def _code() -> bytes:
    """Stands for the code that reads levels: its files' sizes and times, as Python tells whether a module is new."""
    files = sorted((file.path, file.stat()) for each in READING for file in _below(each))
    lines = [f"{path} {found.st_size} {found.st_mtime_ns}" for path, found in files]
    return hashlib.sha256("\n".join((sys.version, *lines)).encode()).digest()


def _below(folder: str | os.DirEntry[str]) -> Iterator[os.DirEntry[str]]:
    for entry in os.scandir(TOP / folder if isinstance(folder, str) else folder):
        if entry.name.endswith(".py"):
            yield entry
        elif entry.name != "__pycache__" and entry.is_dir():
            yield from _below(entry)
