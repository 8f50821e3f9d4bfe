"""Tells an exception in a user's strategy from a bug in capgame, and finds its line."""

from __future__ import annotations

import ast
import inspect
import linecache
import traceback
from functools import lru_cache

from capgame.errors import CapgameError, SimulationError, sanitize
from capgame.i18n import tr
from capgame.runtime.user_files import LOADED_FILES

STRATEGY_MODULES: set[str] = set()  # the modules that define the user's strategies and their base classes


def locate_user_error(error: BaseException) -> str:
    """Return the innermost line of a user's strategy that the error passed through, to append to its message, or ""."""
    frames = traceback.walk_tb(error.__traceback__)
    own = [(frame.f_code, line) for frame, line in frames if frame.f_globals.get("__name__") in STRATEGY_MODULES]
    if not own:
        return ""
    code, line = own[-1]
    loaded = LOADED_FILES.get(code.co_filename)
    lines = _read_source(code.co_filename).split("\n")
    place = tr("authoring.in-strategy", file=loaded.name if loaded else code.co_filename, line=line, name=code.co_name)
    return sanitize(f"\n{place}\n    {''.join(lines[line - 1 : line]).strip()}".rstrip())


def as_user_error(error: BaseException) -> SimulationError | None:
    """Return the error to report instead of a crash, if a user's strategy raised this one outside a handler."""
    location = "" if isinstance(error, CapgameError) else locate_user_error(error)
    return SimulationError(sanitize(f"{type(error).__name__}: {error}") + location) if location else None


def current_user_call() -> ast.Call | None:
    """Return the call that a user's strategy is making, or None if there is none or its source is unavailable."""
    frames = (frame for frame, _ in traceback.walk_stack(inspect.currentframe()))
    frame = next((frame for frame in frames if frame.f_globals.get("__name__") in STRATEGY_MODULES), None)
    if frame is None or (span := inspect.getframeinfo(frame, context=0).positions) is None:
        return None
    return _calls_by_end(_read_source(frame.f_code.co_filename)).get((span.end_lineno, span.end_col_offset))


def _read_source(path: str) -> str:
    loaded = LOADED_FILES.get(path)
    return loaded.source.decode("utf-8-sig", errors="replace") if loaded else "".join(linecache.getlines(path))


@lru_cache(maxsize=8)
def _calls_by_end(source: str) -> dict[tuple[int | None, int | None], ast.Call]:
    """Index the calls by their last line and column, which an `await` of the call shares."""
    try:
        tree = ast.parse(source)
    except SyntaxError:  # the file has been edited since it was imported
        return {}
    return {(node.end_lineno, node.end_col_offset): node for node in ast.walk(tree) if isinstance(node, ast.Call)}
