"""Lets a package export names without importing their modules until they are used."""

from __future__ import annotations

import sys

TYPE_CHECKING = False  # `import capgame` loads this module, and importing `typing` would double what that takes
if TYPE_CHECKING:
    from collections.abc import Callable


def lazy_exports(package: str, exports: dict[str, str]) -> tuple[Callable[[str], object], Callable[[], list[str]]]:
    """Return a package's `__getattr__` and `__dir__`. `exports` has each module's names, separated by spaces."""
    modules = {name: module for module, names in exports.items() for name in names.split()}

    def get(name: str) -> object:
        from importlib import import_module  # imported late, to keep `import capgame` fast

        if f"{package}.{name}" in exports:  # an eager package would have this submodule as an attribute
            return import_module(f"{package}.{name}")
        if name not in modules:
            raise AttributeError(f"module {package!r} has no attribute {name!r}")
        return getattr(import_module(modules[name]), name)

    return get, lambda: sorted({*vars(sys.modules[package]), *modules})
