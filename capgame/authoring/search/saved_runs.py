"""Keeps a search's runs on disk, so that a later `--write` need not make them again.

Only runs are kept, never conclusions. The later search reasons from the start, with its own options and the level's
present text, and so comes to the same result with or without them.
"""

from __future__ import annotations

import hashlib
import site
import sys
import sysconfig
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from modulefinder import ModuleFinder
from pathlib import Path

from capgame.authoring.lint.outcome_cache import OutcomeCache, default_cache_folder
from capgame.runtime.cache import user_folder
from capgame.runtime.user_files import LOADED_FILES


@dataclass(frozen=True, slots=True)
class SavedRuns:
    search: OutcomeCache
    lint: OutcomeCache


NO_SAVED_RUNS = SavedRuns(OutcomeCache(None), OutcomeCache(None))


def open_saved_runs() -> SavedRuns:
    """Return the user's caches. With `--load` the lint has none, so every claim that is written is checked afresh."""
    user_code = _user_code_digest()
    if user_code is None:
        return NO_SAVED_RUNS
    search = OutcomeCache(user_folder("search"), user_code)
    search.remove_expired()
    return SavedRuns(search, OutcomeCache(None if LOADED_FILES else default_cache_folder()))


def _user_code_digest() -> bytes | None:
    """Hash the loaded files and the modules that they use. Return None if those can't all be found and read."""
    if not LOADED_FILES:
        return b""
    sources = [file.source for file in LOADED_FILES.values()]
    try:
        sources += [path.read_bytes() for path in sorted({*_named_modules(), *_imported_user_modules()})]
    except OSError, ImportError, SyntaxError, ValueError, AttributeError:  # the last is for a namespace package
        return None
    return b"".join(hashlib.sha256(source).digest() for source in sources)


def _named_modules() -> Iterator[Path]:
    """Yield the files that `import` statements lead to from the loaded files, even those inside a function."""
    for file in LOADED_FILES.values():
        finder = ModuleFinder(excludes=[*sys.stdlib_module_names, "capgame"])
        finder.run_script(file.path)
        yield from _files_of(finder.modules.values())


def _imported_user_modules() -> Iterator[Path]:
    """Yield the files of the imported modules that no installation holds. These include editable installs.

    A user's own files may lie anywhere else, even in the root of a virtual environment.
    """
    libraries = [Path(folder) for folder in (sysconfig.get_path("stdlib"), *site.getsitepackages())]
    libraries.append(Path(__file__).parents[2])
    for path in _files_of(list(sys.modules.values())):
        if path.is_file() and not any(map(path.is_relative_to, libraries)):
            yield path


def _files_of(modules: Iterable[object]) -> list[Path]:
    files = (getattr(module, "__file__", None) for module in modules)
    return [Path(file) for file in files if isinstance(file, str)]
