"""Finds state that a user's strategy keeps in a class or module, where all nodes and all runs share it.

Such a strategy passes any partition without sending a message. The data is summarized before a run and compared
afterwards, so nothing is hooked and the run is as fast as before.
"""

from __future__ import annotations

import sys
from collections import deque
from collections.abc import Collection, Hashable, Iterable, Iterator, Mapping
from itertools import count, islice
from pathlib import Path
from types import FunctionType, ModuleType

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


def _variables(classes: Collection[type]) -> Iterator[tuple[str, object]]:
    """Yield the data of the classes, of their modules, and of the modules beside those that they import."""
    modules = dict.fromkeys(sys.modules[cls.__module__] for cls in classes if cls.__module__ in sys.modules)
    for module in list(modules):
        imported = (value for value in vars(module).values() if isinstance(value, ModuleType))
        modules |= dict.fromkeys(other for other in imported if _file(other).parent == _file(module).parent)
    names = [module.__name__ for module in modules]
    defined = (value for module in modules for value in vars(module).values() if isinstance(value, type))
    for cls in dict.fromkeys((*classes, *(cls for cls in defined if cls.__module__ in names))):
        yield from _attributes(cls.__name__, vars(cls))
    for module in modules:
        yield from _attributes(_file(module).stem, vars(module))


def _file(module: ModuleType) -> Path:
    return Path(vars(module).get("__file__") or f"{module.__name__}/{module.__name__}")


def _attributes(owner: str, namespace: Mapping[str, object]) -> Iterator[tuple[str, object]]:
    for name, value in list(namespace.items()):
        if isinstance(value, FunctionType):
            if value.__defaults__ or value.__kwdefaults__:  # as in `def __init__(self, *args, data={})`
                yield f"{owner}.{name}()", (value.__defaults__, value.__kwdefaults__)
        elif not name.startswith("__") and not isinstance(value, type | ModuleType):
            yield f"{owner}.{name}", value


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
