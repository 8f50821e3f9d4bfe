"""Only `capgame.tui.textual_internals` uses Textual's private names, so that an upgrade has one place to check."""

import ast
from functools import cache
from importlib import import_module
from pathlib import Path

import pytest
from textual.app import App
from textual.drivers.web_driver import WebDriver
from textual.screen import Screen
from textual.widgets import Input, OptionList, Select, TextArea

import capgame

ROOT = Path(capgame.__file__).parent
INTERNALS = ROOT / "tui" / "textual_internals"


def is_private(name):
    return name.startswith("_") and not name.startswith("__")


@cache
def private_members(cls):
    """Return the private methods and attributes that a class inherits from Textual."""
    names = set()
    for base in cls.__mro__:
        if base.__module__.startswith("textual"):
            names |= {*vars(base), *getattr(getattr(base.__init__, "__code__", None), "co_names", ())}
    return frozenset(filter(is_private, names))


def private_imports(tree):
    for node in ast.walk(tree):
        if isinstance(node, ast.Import | ast.ImportFrom):
            for alias in node.names:
                parts = [*filter(None, [getattr(node, "module", "")]), alias.name]
                parts = ".".join(parts).split(".")
                if parts[0] == "textual" and any(map(is_private, parts)):
                    yield ".".join(parts)


def is_own_attribute(node):
    return ast.unparse(node.value) in ("self", "cls", "super()")


def private_overrides(tree, namespace):
    """Yield the private members of Textual that a class uses or replaces, on purpose or by accident."""
    for definition in tree.body:
        if isinstance(definition, ast.ClassDef):
            used = {node.name for node in definition.body if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef)}
            used |= {
                node.attr for node in ast.walk(definition) if isinstance(node, ast.Attribute) and is_own_attribute(node)
            }
            yield from (f"{definition.name}.{name}" for name in used & private_members(namespace[definition.name]))


def private_accesses(tree):
    """Yield Textual's private names that are read from another object, unless the module defines them itself."""
    known = set().union(*map(private_members, (App, Screen, WebDriver, Input, OptionList, Select, TextArea)))
    attributes = [node for node in ast.walk(tree) if isinstance(node, ast.Attribute)]
    own = {node.attr for node in attributes if is_own_attribute(node) and isinstance(node.ctx, ast.Store)}
    uses = {ast.unparse(node) for node in attributes if node.attr in known - own and not is_own_attribute(node)}
    yield from uses - {"os._exit"}


def private_uses(source, namespace):
    tree = ast.parse(source)
    return sorted({*private_imports(tree), *private_overrides(tree, namespace), *private_accesses(tree)})


@pytest.mark.parametrize(
    ("source", "expected"),
    [
        ("from textual.keys import _character_to_key", "textual.keys._character_to_key"),
        ("import textual._wait", "textual._wait"),
        ("from textual._xterm_parser import XTermParser", "textual._xterm_parser.XTermParser"),
        ("def show(widget): widget.screen._compositor", "widget.screen._compositor"),
        ("class Game(App):\n def _fatal_error(self): ...", "Game._fatal_error"),
        ("class Page(Screen):\n def name_it(self): self._name = ''", "Page._name"),
    ],
)
def test_each_kind_of_private_use_is_found(source, expected):
    namespace = {"App": App, "Screen": Screen}
    exec(source, namespace)
    assert private_uses(source, namespace) == [expected]


@pytest.mark.slow
def test_no_private_name_is_used_outside_textual_internals():
    uses = {}
    for path in ROOT.rglob("*.py"):
        source = path.read_text(encoding="utf-8")
        if not path.is_relative_to(INTERNALS) and ("textual" in source or "capgame.tui" in source):
            name = ".".join(path.relative_to(ROOT.parent).with_suffix("").parts).removesuffix(".__init__")
            if found := private_uses(source, vars(import_module(name))):
                uses[name] = found
    assert uses == {}
