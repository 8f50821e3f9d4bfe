"""Set-up for all tests: English messages, fixed seeds, async tests, caches of their own and less garbage collection."""

import asyncio
import gc
import inspect
import itertools
import os
import sys
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from random import Random
from types import SimpleNamespace

import pytest
from hypothesis import HealthCheck, settings

from capgame.analyses.reruns import forking
from capgame.i18n import ENGLISH, NO_WORDS, set_language, set_level_words
from capgame.runtime.saves_folder import SAVES_VARIABLE
from capgame.runtime.user_files import LOADED_FILES, match_loaded_files
from capgame.strategies.registry import STRATEGIES
from tests.support import run_guard
from tests.support.sampling import SHORT_SOAKS
from tests.support.selection import SOAK_DRAW, SOAK_DRAW_S, TimeBudget, mark_unsampled_cases_slow, short_run

os.environ["CAPGAME_LANG"] = "en"  # whatever the machine's locale is
os.environ["TERM"] = "xterm"  # on a terminal with 256 colours, the game would round the theme's
os.environ.pop("COLORTERM", None)
if sys.platform == "win32":  # where TERM has no effect
    os.environ["TEXTUAL_COLOR_SYSTEM"] = "standard"
os.environ.pop("PYTHONDONTWRITEBYTECODE", None)
CACHE = Path(__file__).parents[1] / ".pytest_cache"
os.environ.setdefault("PYTHONPYCACHEPREFIX", str(CACHE / "bytecode"))
for variable in ("XDG_CACHE_HOME", "WIN_PD_OVERRIDE_LOCAL_APPDATA"):  # where platformdirs looks for the user's cache
    os.environ[variable] = str(CACHE / "user")
gc.set_threshold(300_000, 20, 100)  # collecting the tests allocates millions of objects and few cycles
settings.register_profile(
    "capgame",
    parent=settings.get_profile("default"),  # where `CI` is set, the active profile ignores `--hypothesis-seed`
    max_examples=50,
    deadline=None,  # a busy machine is slow, not wrong
    suppress_health_check=[HealthCheck.too_slow],
)
settings.load_profile("capgame")
run_guard.install()
_saves_numbers = itertools.count()

# `capgame test` and real servers need POSIX processes and signals.
collect_ignore = ["tools/maelstrom", "game/real/test_servers.py"] if sys.platform == "win32" else []


@pytest.fixture(autouse=True, scope="module")
def _cheap_collections() -> None:
    """Hide what earlier modules have cached from the collector. The game collects after each job and each screen."""
    gc.collect()
    gc.freeze()


@pytest.fixture(autouse=True)
def _english() -> None:
    """Undo a change of language or of level words by an earlier test."""
    set_level_words(NO_WORDS)
    set_language(ENGLISH)


@pytest.fixture(autouse=True)
def _only_the_engine_starts_runs() -> Iterator[None]:
    run_guard.offenders.clear()
    yield
    assert not run_guard.offenders


@pytest.fixture(autouse=True, scope="module")
def _forks_beside_xdist(request: pytest.FixtureRequest) -> Iterator[None]:
    """Overlook an xdist worker's thread, which only reads its pipe. Otherwise no test here would ever fork.

    The tests of the API and the plugin see what a user's tests see.
    """
    if "PYTEST_XDIST_WORKER" not in os.environ or request.path.parent.name == "api":
        yield
        return
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(forking, "count_threads", threading.active_count)
        yield


@contextmanager
def _restored_strategies() -> Iterator[None]:
    """Undo `--load`, and the registration of any class that was passed as a strategy."""
    files, strategies = list(LOADED_FILES.values()), dict(STRATEGIES)
    yield
    match_loaded_files(files)
    for name in STRATEGIES.keys() - strategies.keys():
        del STRATEGIES[name]
    STRATEGIES.update(strategies)


@pytest.fixture(autouse=True)
def _isolate_test_strategies() -> Iterator[None]:
    with _restored_strategies():
        yield


@pytest.fixture(autouse=True, scope="module")
def _isolate_module_strategies() -> Iterator[None]:
    """Module-scoped fixtures are set up before `_isolate_test_strategies` takes its copy."""
    with _restored_strategies():
        yield


@pytest.fixture(autouse=True)
def _own_saves(tmp_path_factory: pytest.TempPathFactory, monkeypatch: pytest.MonkeyPatch) -> None:
    """Keep a command without `--saves` away from the developer's saves, and from those of other tests."""
    folder = tmp_path_factory.getbasetemp() / "saves" / str(next(_saves_numbers))  # the game creates it if need be
    monkeypatch.setenv(SAVES_VARIABLE, str(folder))


@pytest.fixture(autouse=True)
def _no_saved_search(monkeypatch: pytest.MonkeyPatch) -> None:
    """Keep a search from reusing the runs of another test."""
    monkeypatch.setattr("capgame.authoring.search.saved_runs.user_folder", lambda _: None)
    monkeypatch.setattr("capgame.authoring.search.saved_runs.default_cache_folder", lambda: None)


@pytest.fixture(autouse=True)
def _the_same_nights(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> None:
    """Make the seeds that the TUI draws at random depend on the test's id only."""
    if nights := sys.modules.get("capgame.tui.progress.nights"):
        monkeypatch.setattr(nights, "os", SimpleNamespace(urandom=Random(request.node.nodeid).randbytes))


@pytest.fixture(autouse=True)
def _pytester_keeps_imports(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> None:
    """Let pytester unload only the files that a test wrote. A later test would get second copies of our classes."""
    if "pytester" not in request.fixturenames:
        return
    from _pytest.pytester import SysModulesSnapshot

    temporary = str(request.getfixturevalue("tmp_path_factory").getbasetemp())
    before = set(sys.modules)

    def unload_temporary_modules(_: SysModulesSnapshot) -> None:
        for name in sys.modules.keys() - before:
            if (getattr(sys.modules[name], "__file__", None) or "").startswith(temporary):
                del sys.modules[name]

    monkeypatch.setattr(SysModulesSnapshot, "restore", unload_temporary_modules)


def pytest_configure(config: pytest.Config) -> None:
    if SOAK_DRAW:
        config.pluginmanager.register(TimeBudget(SOAK_DRAW_S))


@pytest.hookimpl(tryfirst=True)
def pytest_pyfunc_call(pyfuncitem: pytest.Function) -> bool | None:
    """Run each `async def` test in its own event loop."""
    test = pyfuncitem.obj
    if not inspect.iscoroutinefunction(test):
        return None
    asyncio.run(test(**{name: pyfuncitem.funcargs[name] for name in inspect.signature(test).parameters}))
    return True


@pytest.hookimpl(wrapper=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> Iterator[None]:
    _mark_named_tests(config, items)
    mark_unsampled_cases_slow(items)
    yield  # applies `-m`
    if SHORT_SOAKS:
        kept = short_run(items, SOAK_DRAW)
        config.hook.pytest_deselected(items=list(set(items) - set(kept)))
        items[:] = kept


def _mark_named_tests(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Mark what the default `-m` selects however slow it is. A file's soak tests count only if it has no others."""
    for argument in config.args:
        file, _, test = argument.partition("::")
        path = Path(os.path.normpath(config.invocation_params.dir / file))
        named = [item for item in items if item.path == path]
        if not test:
            named = [item for item in named if not item.get_closest_marker("soak")] or named
        for item in named:
            item.add_marker("named")


def pytest_ignore_collect(collection_path: Path) -> bool | None:
    """Keep capgame's own plugin from running the level files here. They are inputs, and some are invalid."""
    if collection_path.suffix in (".yaml", ".yml") and ".playtest." not in collection_path.name:
        return True
    return None
