"""Keeps a search's runs on disk, so that a later `--write` need not make them again.

Only runs are kept, never conclusions. The later search reasons from the start, with its own options and the level's
present text, and so comes to the same result with or without them.
"""

from __future__ import annotations

import hashlib
import sys
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from capgame.lint.outcome_cache import OutcomeCache, default_cache_folder
from capgame.runtime.cache import user_folder
from capgame.runtime.user_files import LOADED_FILES


@dataclass(frozen=True, slots=True)
class SavedRuns:
    search: OutcomeCache
    lint: OutcomeCache


NO_SAVED_RUNS = SavedRuns(OutcomeCache(None), OutcomeCache(None))


def open_saved_runs() -> SavedRuns:
    """Return the user's caches. With `--load` the lint has none, so every claim that is written is checked afresh."""
    search = OutcomeCache(user_folder("search"), _user_code_digest())
    search.remove_expired()
    return SavedRuns(search, OutcomeCache(None if LOADED_FILES else default_cache_folder()))


def _user_code_digest() -> bytes:
    """Hash the loaded files, and the imported modules that are neither capgame's nor installed with Python."""
    if not LOADED_FILES:
        return b""
    sources = [file.source for file in LOADED_FILES.values()]
    installed = (Path(sys.prefix), Path(sys.base_prefix), Path(__file__).parents[1])
    files = {getattr(module, "__file__", None) for module in list(sys.modules.values())}
    for path in sorted(Path(file) for file in files if isinstance(file, str)):
        if not any(map(path.is_relative_to, installed)):
            with suppress(OSError):
                sources.append(path.read_bytes())
    return b"".join(hashlib.sha256(source).digest() for source in sources)
