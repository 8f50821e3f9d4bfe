"""Tells an exception in a user's strategy from a bug in capgame, and finds its line. Prints notices."""

from __future__ import annotations

import linecache
import os
import sys
import traceback
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from functools import lru_cache
from importlib.util import decode_source

from capgame.errors import CapgameError, SimulationError, sanitize
from capgame.i18n import tr
from capgame.runtime.user_files import LOADED_FILES

STRATEGY_MODULES: set[str] = set()  # the modules that define the user's strategies and their base classes
_HOLD_VARIABLE = "_CAPGAME_HOLDS_NOTICES"  # in the environment, because workers share the terminal
_held_notices: list[str] = []
_printers: list[Callable[[str], None]] = []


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


def is_written_out(strategy: type, number: float) -> bool:
    """Return whether a user's strategy has this number as an argument, a default or a variable's value.

    An operand, like the 0.5 in `jitter * 0.5`, does not count.
    """
    modules = (sys.modules.get(base.__module__) for base in strategy.__mro__ if base.__module__ in STRATEGY_MODULES)
    paths = (getattr(module, "__file__", None) for module in modules)
    return any(repr(number) in _written_numbers(_read_source(path)) for path in paths if path)


@lru_cache(maxsize=256)
def print_notice(text: str) -> None:
    """Print a likely mistake on standard error, once however many runs make it."""
    line = sanitize(tr("unused.warning", problem=text))
    if _HOLD_VARIABLE in os.environ:
        _held_notices.append(line)
    else:
        _print(line)


@contextmanager
def printing_notices_with(printer: Callable[[str], None]) -> Iterator[None]:
    """Hand this process's notices to `printer`, so that the command line can wrap them like its errors."""
    _printers.append(printer)
    try:
        yield
    finally:
        _printers.pop()


@contextmanager
def holding_notices() -> Iterator[None]:
    """Print notices only after the block. Workers that it starts print none."""
    os.environ[_HOLD_VARIABLE] = "1"
    try:
        yield
    finally:
        del os.environ[_HOLD_VARIABLE]
        with suppress(OSError):  # the terminal was closed
            while _held_notices:
                _print(_held_notices.pop(0))


def _print(line: str) -> None:
    if _printers:
        _printers[-1](line)
    else:
        print(line, file=sys.stderr)


@lru_cache(maxsize=16)
def _written_numbers(source: str) -> frozenset[str]:
    """Return them as text, which tells 2 from 2.0."""
    import ast  # imported late: few runs get here

    values: list[ast.expr | None] = []
    with suppress(SyntaxError, ValueError):  # the file has changed since it was imported
        for node in ast.walk(ast.parse(source)):
            match node:
                case ast.Call(args=arguments) | ast.arguments(defaults=arguments):
                    values += arguments
                case ast.keyword(value=value) | ast.Assign(value=value) | ast.AnnAssign(value=value):
                    values.append(value)
    return frozenset(repr(value.value) for value in values if isinstance(value, ast.Constant))


def _read_source(path: str) -> str:
    loaded = LOADED_FILES.get(path)
    return decode_source(loaded.source) if loaded else "".join(linecache.getlines(path))
