"""Load a `Level` from a file, a string or bytes.

Parsing takes about 20 ms and the game loads the same level often, so results are cached in memory by the hash of their
bytes. Shipped levels are also cached on disk.
"""

from __future__ import annotations

import hashlib
from collections import OrderedDict
from dataclasses import replace
from pathlib import Path

from capgame.errors import BadInput, Problem, describe_os_error
from capgame.i18n import tr
from capgame.levels.disk_cache import read_cached_level, write_cached_level
from capgame.levels.index import shipped_campaign
from capgame.levels.level import ON_CALL_CAMPAIGN, Level
from capgame.levels.yaml.tree import FILE_BYTES_MAX
from capgame.strategies.registry import STRATEGIES

MEMORY_CACHE_MAX = 64

_memory_cache: OrderedDict[tuple[str, str, int], Level] = OrderedDict()


def load_file(path: Path, shipped: bool = False) -> Level:
    """Load a level file. Raises BadInput with all of its problems."""
    return load_bytes(read_file_bytes(path, "level", tr("loader.levels-advice")), str(path), shipped)


def read_file_bytes(path: Path, thing: str, advice: str = "") -> bytes:
    """Read a file up to one byte past the size limit. Raises BadInput, in which `thing` names the kind of file."""
    try:
        with path.open("rb") as file:
            return file.read(FILE_BYTES_MAX + 1)  # enough to detect an oversized file
    except (OSError, ValueError) as error:  # a path with a NUL is a ValueError
        raise BadInput(Problem(thing, str(path), tr("loader.readable", why=describe_os_error(error)), advice)) from None


def load_text(text: str, name: str = "level") -> Level:
    """Load a level from a string. `name` stands for the file name in error messages."""
    return load_bytes(text.encode("utf-8", "surrogatepass"), name)


def load_bytes(data: bytes, name: str, shipped: bool = False) -> Level:
    key = (hashlib.sha256(data).hexdigest(), name, STRATEGIES.revision)
    if key not in _memory_cache:
        level = read_cached_level(data, name)
        if level is None:
            from capgame.levels.parser import parse_level  # imported late: pydantic and YAML are slow to import

            level = parse_level(data, name)
            if shipped:
                write_cached_level(data, name, level)
        _memory_cache[key] = level
        if len(_memory_cache) > MEMORY_CACHE_MAX:
            _memory_cache.popitem(last=False)
    level = _memory_cache[key]
    return replace(level, shipped=shipped, campaign=shipped_campaign(level.id) if shipped else ON_CALL_CAMPAIGN)
