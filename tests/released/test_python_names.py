"""The Python names of a release still work (see docs/compatibility.md).

The snapshot has each module on a line of its own. Indented lines list its names, a function with its keywords, or a
class with its members after a colon.
"""

import ast
import inspect
import re
import subprocess
import sys
from annotationlib import Format
from functools import cache
from importlib import import_module
from pathlib import Path

import pytest

import capgame
from capgame.checkers import transactions
from capgame.compat.table import MERGED_INTO, MOVED

PACKAGE = Path(capgame.__file__).parent


def read_snapshot():
    modules = {}
    for line in Path(__file__).with_name("python-names-1f3bce3e.txt").read_text("utf-8").splitlines():
        if line.startswith(" "):
            modules[next(reversed(modules))].append(line.strip())
        else:
            modules[line] = []
    return modules


SNAPSHOT = read_snapshot()


@cache
def source_of(module):
    return Path(sys.modules[module].__file__).read_text("utf-8")


def has_instance_attribute(cls, name):
    bases = [base for base in cls.__mro__ if base.__module__.startswith("capgame.")]
    return any(
        name in inspect.get_annotations(base) or re.search(rf"\bself\.{name}\b", source_of(base.__module__))
        for base in bases
    )


def problems(owner, entries):
    for entry in entries.split():
        name, _, keywords = entry.removesuffix(")").partition("(")
        if not hasattr(owner, name):
            if not (isinstance(owner, type) and has_instance_attribute(owner, name)):
                yield f"{owner.__name__}.{name} is missing"
        elif keywords:
            parameters = inspect.signature(getattr(owner, name), annotation_format=Format.STRING).parameters
            yield from (f"{name} lost the keyword {kw}" for kw in keywords.split(",") if kw not in parameters)


@pytest.fixture(autouse=True)
def without_the_module_judge(monkeypatch):
    """`judge` was a module in one release and a function in another, and importing the module hides the function."""
    monkeypatch.delitem(vars(transactions), "judge", raising=False)


@pytest.mark.sampled
@pytest.mark.parametrize("name", SNAPSHOT)
def test_a_released_module_has_its_names_members_and_keywords(name):
    module = import_module(name)
    missing = []
    for line in SNAPSHOT[name]:
        cls, colon, members = line.partition(":")
        missing += problems(getattr(module, cls), members) if colon else problems(module, line)
    assert missing == []


def test_a_promised_name_is_at_every_path_that_a_release_gave_it():
    lines = (line.split(" ", 1) for line in Path(__file__).with_name("paths.txt").read_text("utf-8").splitlines())
    assert [problem for module, names in lines for problem in problems(import_module(module), names)] == []


@pytest.mark.slow
def test_merged_module_exposes_the_names_of_its_target():
    for old, merged in MERGED_INTO.items():
        names = " ".join(re.sub(r"[:(].*", "", line) for line in SNAPSHOT[merged])
        assert list(problems(import_module(old), names)) == []


@pytest.mark.slow
def test_old_imports_work_in_a_new_process():
    program = (
        "from capgame.words import say; from capgame.values.cart import ADD; from capgame.moves import *;"
        "import capgame.game.setting, capgame.strategies.escrow.holdings;"
        "print(capgame.game.setting.Setting, say, ADD, Move)"
    )
    subprocess.run([sys.executable, "-c", program], check=True, cwd=PACKAGE.parent, capture_output=True)


def test_a_name_that_never_existed_is_an_ordinary_error():
    with pytest.raises(ImportError, match="cannot import name 'nonsense'"):
        from capgame.game.session import nonsense  # noqa: F401
    with pytest.raises(ModuleNotFoundError):
        import_module("capgame.game.nonsense")


@pytest.mark.slow
def test_capgame_itself_uses_no_old_name():
    for path in PACKAGE.rglob("*.py"):
        for node in ast.walk(ast.parse(path.read_text("utf-8"))):
            if isinstance(node, ast.ImportFrom) and (node.module in MOVED or node.module in MERGED_INTO):
                module = import_module(node.module)
                assert hasattr(module, "__file__"), f"{path} imports from the removed {node.module}"
                for alias in node.names:
                    is_submodule = f"{node.module}.{alias.name}" in sys.modules
                    assert is_submodule or re.search(rf"\b{alias.name}\b", source_of(node.module)), (path, alias.name)
