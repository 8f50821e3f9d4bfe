"""Finds state that a user's strategy keeps in a class or module, where all nodes and all runs share it.

Such a strategy passes any partition without sending a message. The data is summarized before a run and compared
afterwards, so nothing is hooked and the run is as fast as before.
"""

from __future__ import annotations

import sys
from collections import deque
from collections.abc import Collection, Hashable, Iterable, Iterator, Mapping, Sequence
from functools import lru_cache
from itertools import count, islice
from pathlib import Path
from types import CodeType, FunctionType, ModuleType

from capgame.i18n import tr
from capgame.runtime.user_errors import print_notice
from capgame.strategies.user_strategies import is_users_class

MAX_DEPTH = 6
MAX_ITEMS = 1_000  # of one attribute; beyond that only sizes are compared, because a constant table may be huge

# The notices of this process that pytest has not yet put in its summary.
unreported_notices: dict[str, None] = {}


class SharedState:
    """The class and module data of some strategies at one moment. It is empty for the built-in ones."""

    def __init__(self, strategies: Iterable[type]) -> None:
        self._classes = [base for strategy in strategies for base in strategy.__mro__ if is_users_class(base)]
        self._before = self._summarize()

    def changed_names(self) -> tuple[str, ...]:
        """Return the attributes that have changed since, such as `Abd.data`."""
        return tuple(name for name, summary in self._summarize().items() if self._before.get(name) != summary)

    def report(self) -> None:
        """Print a notice for each attribute that has changed."""
        for notice in map(shared_state_notice, self.changed_names()):
            unreported_notices[notice] = None
            print_notice(notice)

    def _summarize(self) -> dict[str, Hashable]:
        return {name: _summary(value, count(), MAX_DEPTH) for name, value in _variables(self._classes)}


def shared_state_notice(name: str) -> str:
    return tr("authoring.shared-state", name=name)


def _variables(classes: Sequence[type]) -> Iterator[tuple[str, object]]:
    """Yield the data of the classes, and whatever their code reaches by name in the modules of their folders.

    Other variables are left out, because a script or test in the same file may change them during a game.
    """
    folders = [_folder(cls.__module__) for cls in classes]
    pending: list[type | FunctionType] = [*dict.fromkeys(classes)]
    for holder in pending:  # grows on the way
        for name, value in _attributes(holder) if isinstance(holder, type) else _globals(holder, folders):
            if not isinstance(value, type | FunctionType):
                yield name, value
            elif value not in pending and _folder(value.__module__) in folders:
                pending.append(value)


def _attributes(cls: type) -> Iterator[tuple[str, object]]:
    for name, value in list(vars(cls).items()):
        value = value.fget if isinstance(value, property) else getattr(value, "__func__", value)
        if isinstance(value, FunctionType) or not name.startswith("__"):
            yield f"{cls.__name__}.{name}", value


def _globals(function: FunctionType, folders: Sequence[str]) -> Iterator[tuple[str, object]]:
    yield f"{function.__qualname__}()", (function.__defaults__, function.__kwdefaults__)  # as in `cache={}`
    namespace = function.__globals__
    global_names, all_names = _names(function.__code__)
    for name in filter(namespace.__contains__, global_names):
        value = namespace[name]
        if not isinstance(value, ModuleType):
            yield f"{_module_label(namespace)}.{name}", value
        elif _folder(value.__name__) in folders:
            members = vars(value)
            yield from ((f"{_module_label(members)}.{used}", members[used]) for used in all_names if used in members)


@lru_cache(maxsize=1024)
def _names(code: CodeType) -> tuple[tuple[str, ...], tuple[str, ...]]:
    """Return the globals that the code uses, and those together with its attribute names. Nested code counts."""
    from dis import get_instructions  # imported late: built-in strategies don't need it

    global_names = tuple(step.argval for step in get_instructions(code) if step.opname.endswith("_GLOBAL"))
    all_names = code.co_names
    for inner_globals, inner_names in (_names(inner) for inner in code.co_consts if isinstance(inner, CodeType)):
        global_names, all_names = global_names + inner_globals, all_names + inner_names
    return tuple(dict.fromkeys(global_names)), tuple(dict.fromkeys(all_names))


def _folder(module: str) -> str:
    """Return the folder of a module's file. One without a file, such as a notebook, counts as its own folder."""
    path = getattr(sys.modules.get(module), "__file__", None)
    return str(Path(path).parent) if path else module


def _module_label(namespace: Mapping[str, object]) -> str:
    return Path(str(namespace.get("__file__") or namespace.get("__name__"))).stem


def _summary(value: object, visits: Iterator[int], depth: int) -> Hashable:
    """Return something that is equal for two states of a value if it has not changed."""
    if value is None or isinstance(value, int | str | bytes):
        return value
    if isinstance(value, float | bytearray | count):
        return repr(value)
    if isinstance(value, dict):
        parts: Collection[object] = value.items()
    elif isinstance(value, list | tuple | set | frozenset | deque):
        parts = value
    elif is_users_class(type(value)):
        parts = _fields(value)
    else:
        return id(value)  # only a rebinding is noticed
    if depth == 0 or next(visits) > MAX_ITEMS:
        return len(parts)
    return len(parts), *(_summary(part, visits, depth - 1) for part in islice(parts, MAX_ITEMS))


def _fields(instance: object) -> list[object]:
    slots = (name for cls in type(instance).__mro__ for name in vars(cls).get("__slots__", ()))
    return [*getattr(instance, "__dict__", {}).values(), *(getattr(instance, name, None) for name in slots)]
