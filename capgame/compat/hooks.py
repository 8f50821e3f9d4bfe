"""The two import hooks that resolve old names through `table.py` and `early_paths.py`.

- A module that no longer exists is made by `_RemovedModuleFinder`, the last finder on `sys.meta_path`.
- A module that still exists may have lost names. It becomes a `_CompatModule`, which looks up what it lacks.
"""

from __future__ import annotations

import sys
from types import ModuleType

TYPE_CHECKING = False  # `import capgame` loads this module, and importing `typing` would double what that takes
if TYPE_CHECKING:
    from importlib.machinery import ModuleSpec
    from typing import Any

PROMISED = frozenset(
    "api checkers errors game history levels moves nemesis records sim strategies values week workloads".split()  # noqa: SIM905
)


class _CompatModule(ModuleType):
    """A module that also has the names that it had in a release."""

    def __getattr__(self, name: str) -> Any:
        if name == "__all__":  # for `from module import *`
            return [*(own for own in vars(self) if not own.startswith("_")), *_old_names(self.__name__)]
        if not name.startswith("_") and (location := _old_names(self.__name__).get(name)):
            from operator import attrgetter

            return attrgetter(location[1])(_import_module(location[0]))
        raise AttributeError(f"module {self.__name__!r} has no attribute {name!r}", name=name, obj=self)

    def __setattr__(self, name: str, value: object) -> None:
        # Whichever loader imports a submodule, Python then binds it to its package.
        _convert_if_submodule(self, name, value)
        super().__setattr__(name, value)


class _RemovedModuleFinder:
    """Finds and loads modules that exist only in the table. It avoids `importlib.abc`, which is slow to import."""

    @classmethod
    def find_spec(cls, name: str, _path: object = None, _target: object = None) -> ModuleSpec | None:
        if not name.startswith("capgame."):
            return None
        from importlib.machinery import ModuleSpec

        from capgame.compat.early_paths import EARLY_PATHS
        from capgame.compat.table import MERGED_INTO, MOVED

        if name in MOVED or name in MERGED_INTO or any(f"{row[0]}.".startswith(f"{name}.") for row in EARLY_PATHS):
            loader: Any = cls
            return ModuleSpec(name, loader, is_package=True)
        return None

    @staticmethod
    def create_module(spec: ModuleSpec) -> ModuleType:
        return _CompatModule(spec.name)

    @staticmethod
    def exec_module(module: ModuleType) -> None:
        """Do nothing; names are looked up when they are used."""


def install() -> None:
    sys.modules["capgame"].__class__ = _CompatModule
    if _RemovedModuleFinder not in sys.meta_path:
        sys.meta_path.append(_RemovedModuleFinder)


def _import_module(name: str) -> ModuleType:
    from importlib import import_module  # imported late, like `operator`, to keep `import capgame` fast

    return import_module(name)


def _convert_if_submodule(package: ModuleType, name: str, value: object) -> None:
    path = f"{package.__name__}.{name}"
    if type(value) is ModuleType and value.__name__ == path and path.split(".")[1] in PROMISED:
        value.__class__ = _CompatModule
        if "__path__" in vars(value):  # its `__init__.py` may have imported submodules already
            for inner_name, inner in list(vars(value).items()):
                _convert_if_submodule(value, inner_name, inner)


def _old_names(module: str) -> dict[str, tuple[str, str]]:
    """Map each name that a module has lost to the module and the name that it has now."""
    from capgame.compat.early_paths import EARLY_PATHS
    from capgame.compat.table import MERGED_INTO, MOVED

    names = {name: (later, name) for early, later, moved in EARLY_PATHS if early == module for name in moved}
    if merged := MERGED_INTO.get(module):
        names |= {name: (merged, name) for name in vars(_import_module(merged)) if not name.startswith("_")}
        names |= _old_names(merged)
    for new_module, entries in MOVED.get(module, {}).items():
        for entry in entries.split():
            old_name, _, new_name = entry.partition("=")
            names[old_name] = (f"capgame.{new_module}", new_name or old_name)
    return names
