"""Sends the modules that a user's files import to workers on other machines. Installed packages are not sent."""

from __future__ import annotations

import ast
import pickle
import sys
import sysconfig
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass
from importlib.abc import SourceLoader
from importlib.machinery import ModuleSpec
from importlib.util import find_spec, resolve_name, spec_from_file_location
from pathlib import Path


@dataclass(frozen=True)
class UserModule(SourceLoader):
    """A module's source, which on `sys.meta_path` is imported in place of any file."""

    name: str
    path: str
    source: bytes
    folders: tuple[str, ...]  # a package's `__path__`

    def find_spec(self, name: str, _path: object = None, _target: object = None) -> ModuleSpec | None:
        if name != self.name:
            return None
        return spec_from_file_location(name, loader=self, submodule_search_locations=list(self.folders) or None)

    def get_filename(self, _name: str) -> str:
        return self.path

    def get_data(self, path: str) -> bytes:
        return self.source if path == self.path else Path(path).read_bytes()


def collect_user_modules(scripts: Iterable[bytes]) -> list[UserModule]:
    """Return the user's modules that are imported by now, or that an `import` in a function may ask for later."""
    wanted = [*sys.modules, *(name for script in scripts for name in _imported_names(script, ""))]
    modules: dict[str, UserModule | None] = {"capgame": None, "__main__": None}
    while wanted:
        name = wanted.pop()
        parent = name.rpartition(".")[0]
        if parent and parent not in modules:
            wanted += [name, parent]
        elif name not in modules and (not parent or modules[parent]):
            if module := modules.setdefault(name, _read_module(name)):
                wanted += _imported_names(module.source, name if module.folders else parent)
        else:
            modules.setdefault(name, None)
    return list(filter(None, modules.values()))


def run_with_modules(modules: Sequence[UserModule], task: bytes) -> object:
    sys.meta_path[:0] = [module for module in modules if module not in sys.meta_path]
    return pickle.loads(task)()


def _read_module(name: str) -> UserModule | None:
    with suppress(Exception):  # finding a submodule runs its package; the run that imports it reports any error
        if spec := find_spec(name):
            folders = tuple(spec.submodule_search_locations or ())
            path = Path(spec.origin or Path(folders[0], "__init__.py"))  # a namespace package has no file
            is_installed = {"site-packages", "dist-packages"} & {*path.parts}
            if path.suffix == ".py" and not is_installed and not path.is_relative_to(sysconfig.get_path("stdlib")):
                return UserModule(name, str(path), path.read_bytes() if spec.origin else b"", folders)
    return None


def _imported_names(source: bytes, package: str) -> Iterator[str]:
    with suppress(SyntaxError, ValueError):
        for node in ast.walk(ast.parse(source)):
            if isinstance(node, ast.Import):
                yield from (alias.name for alias in node.names)
            elif isinstance(node, ast.ImportFrom):
                with suppress(ImportError):
                    base = resolve_name("." * node.level + (node.module or ""), package)
                    yield from (f"{base}.{alias.name}" for alias in node.names)
