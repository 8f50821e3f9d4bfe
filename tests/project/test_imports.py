"""Import rules between the layers, and what fast commands may load."""

from __future__ import annotations

import ast
import importlib
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

import capgame
from capgame.runtime.lazy_exports import lazy_exports

ROOT = Path(__file__).parents[2]
SIMULATED = ("errors", "values", "sim", "checkers", "strategies", "levels")
IMPORT = re.compile(r"^ *from capgame\.(\w+)([\w.]*) import (\([^)]*\)|[^#\n]*)", re.MULTILINE)


@pytest.mark.slow
def test_layer_contracts_hold() -> None:
    """Imports go down only, and trio, Textual and the clock stay where they belong."""
    command = Path(sys.executable).with_name("lint-imports")
    found = subprocess.run([command, "--no-cache"], cwd=ROOT, capture_output=True, text=True, check=False)
    assert found.returncode == 0, found.stdout + found.stderr


def loaded_by(*words: str) -> set[str]:
    """Return the modules and packages that a command imports."""
    program = (
        "import sys; from capgame.__main__ import main; code = main(sys.argv[1:]); "
        "print(sorted(sys.modules)); raise SystemExit(code)"
    )
    command = [sys.executable, "-c", program, *words]
    found = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=True)
    return set(ast.literal_eval(found.stdout.splitlines()[-1]))


def test_version_flag_imports_no_heavy_library() -> None:
    heavy = {"textual", "rich", "trio", "outcome", "pydantic", "ruamel", "pytest", "asyncio", "platformdirs"}
    assert not loaded_by("--version") & heavy


@pytest.mark.slow
def test_headless_run_imports_no_ui_library_or_event_loop() -> None:
    """Every pool worker pays for these imports, which take as long as a short run."""
    assert not loaded_by("run", "first-cut", "--until", "1s") & {"textual", "rich", "trio", "asyncio"}


@pytest.mark.slow
def test_json_run_imports_nothing_for_other_outputs() -> None:
    unused = {"capgame.views", "capgame.render.report", "capgame.records", "capgame.api.policy", "importlib.metadata"}
    loaded = loaded_by("run", "first-cut", "--until", "1s", "--json")
    assert "capgame.game.session" in loaded
    assert not loaded & unused


HOME_SCREEN_PROGRAM = """
import asyncio, pathlib, sys
from capgame.tui.app import launch

async def open_home(app):
    async with app.run_test() as pilot:
        while type(app.screen).__name__ != "HomeScreen":
            await pilot.pause()
        await pilot.pause()

launch.run_app = lambda app, **_: asyncio.run(open_home(app))
launch.launch_game(saves=sys.argv[1], tutorial=False)
print(sorted(sys.modules))
"""


@pytest.mark.slow
def test_home_screen_opens_without_importing_a_shift(tmp_path: Path) -> None:
    command = [sys.executable, "-c", HOME_SCREEN_PROGRAM, str(tmp_path)]
    output = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=True, timeout=120).stdout
    loaded = set(ast.literal_eval(output.splitlines()[-1]))
    assert "capgame.tui.home.screen" in loaded
    assert not loaded & {"trio", "capgame.game.session", "capgame.tui.shift", "capgame.tui.debrief"}


@pytest.mark.parametrize("package", ["capgame", "capgame.week"])
def test_every_lazily_exported_name_can_be_imported(package: str) -> None:
    module = importlib.import_module(package)
    assert [name for name in module.__all__ if not hasattr(module, name)] == []


def test_lazy_package_has_its_exporting_submodules_as_attributes() -> None:
    get, _ = lazy_exports("json", {"json.tool": "main"})
    assert get("tool").main is get("main")


def sources() -> list[Path]:
    return sorted((ROOT / "capgame").rglob("*.py"))


def calls(path: Path, *names: str) -> Iterator[str]:
    """Yield those of the named functions that the file calls."""
    text = path.read_text(encoding="utf-8")
    if any(f"{name}(" in text for name in names):
        called = [node.func for node in ast.walk(ast.parse(text)) if isinstance(node, ast.Call)]
        yield from {ast.unparse(func) for func in called if isinstance(func, ast.Name | ast.Attribute)} & {*names}


def test_trio_is_entered_in_three_places() -> None:
    entered = {
        (path.relative_to(ROOT / "capgame").as_posix(), call)
        for path in sources()
        for call in calls(path, "trio.run", "trio.lowlevel.start_guest_run")
    }
    assert entered <= {
        ("sim/live.py", "trio.run"),
        ("game/real/headless.py", "trio.run"),
        ("tui/engine/trio_guest.py", "trio.lowlevel.start_guest_run"),
    }
    assert ("sim/live.py", "trio.run") in entered


@pytest.mark.parametrize("part", SIMULATED)
def test_simulated_code_never_calls_id_or_hash(part: str) -> None:
    """`id()` and `hash()` differ from run to run, so nothing that reaches a run's result may call them."""
    place = ROOT / "capgame" / part
    for path in [place.with_suffix(".py")] if not place.is_dir() else sorted(place.rglob("*.py")):
        found = [*calls(path, "id", "hash")]
        assert not found, f"{path.relative_to(ROOT)} calls {found}"


@pytest.mark.slow
def test_no_package_imports_a_private_name_of_another() -> None:
    root = Path(capgame.__file__).parent
    offences = [
        f"{path.relative_to(root)}: {package}{module}"
        for path in root.rglob("*.py")
        for package, module, names in IMPORT.findall(path.read_text(encoding="utf-8"))
        if package != path.relative_to(root).parts[0] and re.search(r"\b_[a-z]", f"{module} {names}")
    ]
    assert not offences
