"""Loads strategies from a user's Python file (`--load FILE.py`).

A class without its own `id`, or whose `id` is taken by another strategy, is registered under its class name:
`CountsTwice` becomes `counts-twice`.
"""

from __future__ import annotations

import os
import re
import sys
import traceback
import zlib
from dataclasses import dataclass
from importlib.machinery import SourceFileLoader
from importlib.util import module_from_spec, spec_from_file_location
from pathlib import Path
from types import ModuleType

from capgame.errors import BadInput, Problem
from capgame.i18n import tr
from capgame.runtime.named_files import require_python_file
from capgame.runtime.user_errors import STRATEGY_MODULES
from capgame.runtime.user_files import LOADED_FILES, UserFile
from capgame.strategies.registry import STRATEGIES
from capgame.strategies.strategy import Strategy

# By a file's path: the names that it registered, each with the strategy that had that name before.
_replaced: dict[str, dict[str, type[Strategy] | None]] = {}


@dataclass(frozen=True, slots=True)
class StrategyFile(UserFile):
    def load(self) -> tuple[str, ...]:
        """Register the file's strategies in place of its earlier version's, and return their names."""
        module = self._execute()
        defined = [value for value in vars(module).values() if _is_strategy_defined_in(value, module)]
        if not defined:
            advice = tr("strategies.derive-a-class")
            raise BadInput(Problem("--load", self.name, tr("strategies.file-with-strategy"), advice))
        self.unload()
        LOADED_FILES[self.path] = self
        replaced = _replaced[self.path] = {}
        for strategy in defined:
            name = _registry_name(strategy)
            replaced.setdefault(name, STRATEGIES.get(name))
            _register(strategy)
        return tuple(replaced)

    def unload(self) -> None:
        LOADED_FILES.pop(self.path, None)
        for name, earlier in _replaced.pop(self.path, {}).items():
            if earlier is None:
                STRATEGIES.pop(name, None)
            else:
                STRATEGIES[name] = earlier

    def _execute(self) -> ModuleType:
        stem = re.sub(r"[^0-9A-Za-z]", "_", Path(self.path).stem)
        name = f"capgame_loaded_{stem}_{zlib.crc32(os.fsencode(self.path)):08x}"  # stems may be equal
        spec = spec_from_file_location(name, self.path, loader=SourceFileLoader(name, self.path))
        assert spec is not None, "a file with a loader has a spec"
        module = module_from_spec(spec)
        sys.modules[module.__name__] = module
        try:
            exec(compile(self.source, self.path, "exec", dont_inherit=True), vars(module))
        except (Exception, SystemExit) as error:  # `sys.exit(0)` would pass for the command's own success
            raise BadInput(self._describe_failure(error)) from error
        return module

    def _describe_failure(self, error: BaseException) -> Problem:
        lines = [frame.lineno for frame in traceback.extract_tb(error.__traceback__) if frame.filename == self.path]
        message = str(error)
        if isinstance(error, SyntaxError) and error.filename == self.path:
            lines, message = [error.lineno], error.msg
        where = f"{self.name}:{lines[-1]}" if lines and lines[-1] else ""
        return Problem(
            "--load", self.name, tr("strategies.file-that-runs"), f"{type(error).__name__}: {message}", where
        )


def load_strategies(path: str) -> tuple[str, ...]:
    """Run a file, register the strategies that it defines, and return their names. Raise BadInput on failure.

    Worker processes load it too, before their next task.
    """
    require_python_file(path, "--load")
    try:
        source = Path(path).read_bytes()
    except OSError as error:
        raise BadInput(Problem("--load", path, tr("errors.a-readable-file"), error.strerror or "")) from None
    return StrategyFile(path, str(Path(path).resolve()), source).load()


def register_strategy(strategy: type[Strategy]) -> str:
    """Make a class available to levels, and return its name.

    Raise BadInput if it is not a strategy, or would replace a built-in one. A command's `--load` may do that, but here
    the process goes on to play other games, which would silently use the wrong class.
    """
    if not _is_strategy(strategy):
        raise BadInput(Problem("strategy", repr(strategy), tr("api.a-strategy"), tr("strategies.derive-a-class")))
    name = _registry_name(strategy)
    existing = STRATEGIES.get(name, strategy)
    if existing is not strategy and is_built_in(existing):
        advice = tr("api.rename-class", name=name)
        raise BadInput(Problem("strategy", strategy.__name__, tr("api.a-free-name", name=name), advice))
    return _register(strategy)


def is_built_in(strategy: type) -> bool:
    return strategy.__module__.startswith("capgame.")


def defining_file(strategy: type | None) -> str:
    """Return the file of a user's strategy, as the user named it if it was loaded. "" for any other."""
    if strategy is None or is_built_in(strategy):
        return ""
    path = getattr(sys.modules.get(strategy.__module__), "__file__", None) or ""
    return LOADED_FILES[path].name if path in LOADED_FILES else path


def load_strategies_once(path: str) -> None:
    """Load a file unless this process has loaded it."""
    if str(Path(path).resolve()) not in LOADED_FILES:
        load_strategies(path)


def _register(strategy: type[Strategy]) -> str:
    strategy.id = _registry_name(strategy)
    STRATEGY_MODULES.update(base.__module__ for base in strategy.__mro__ if is_users_class(base))
    STRATEGIES[strategy.id] = strategy
    return strategy.id


def is_users_class(base: type) -> bool:
    return is_users_module(base.__module__)


def is_users_module(name: str) -> bool:
    return not name.startswith("capgame.") and name.partition(".")[0] not in sys.stdlib_module_names


def _is_strategy(value: object) -> bool:
    return isinstance(value, type) and issubclass(value, Strategy)


def _is_strategy_defined_in(value: object, module: ModuleType) -> bool:
    """Return whether `value` is a public Strategy subclass defined in `module`."""
    return (
        isinstance(value, type)
        and issubclass(value, Strategy)
        and value.__module__ == module.__name__
        and not value.__name__.startswith("_")
    )


def _registry_name(strategy: type[Strategy]) -> str:
    declared_id = vars(strategy).get("id")
    existing = STRATEGIES.get(declared_id) if declared_id else None
    if declared_id and (existing is None or existing.__name__ == strategy.__name__):
        return str(declared_id)
    return re.sub(r"(?<=[a-z0-9])(?=[A-Z])", "-", strategy.__name__).lower()
