"""The memory image: a snapshot of a Python that has imported the game and loaded its levels.

In a browser, importing takes seconds and restoring memory a tenth of a second, so every worker starts from the image.

`image.mjs` builds it under Node with two interpreters. The first (`read_levels`) parses all levels into the cache; that
needs pydantic, whose compiled extension a snapshot cannot hold. The second (`load`) imports everything else and is
snapshotted. `pack` then writes two archives: `data` with the files that the game opens, and `rest` with the modules
that are not in the image, fetched when one is first imported. Only `wake` runs in the browser.

Pyodide's snapshot API is undocumented. Its version is pinned, and `tests/site/` plays a game from an image.
"""

from __future__ import annotations

import gc
import io
import pkgutil
import sys
import tarfile
from collections.abc import Callable, Iterable
from importlib import import_module, invalidate_caches
from importlib.machinery import PathFinder
from pathlib import Path

import capgame
from capgame import i18n
from capgame.levels.catalogue import load_all_levels, load_all_puzzles
from capgame.levels.discovery import EARLIER_EDITIONS_FOLDER, shipped_folder
from capgame.levels.disk_cache import write_cached_level
from capgame.levels.level import Level
from capgame.levels.loader import load_file, load_text
from capgame.runtime import gc as runtime_gc
from capgame.views.playback.tutorial import recording
from capgame.web.static.paths import GAME_ROOT, LEVEL_FOLDERS

OUTPUT_FOLDER = Path("/out")
# Modules and packages that the site never uses.
EXCLUDED_MODULES = (
    "capgame.__main__", "capgame.cli", "capgame.tools", "capgame.pytest_plugin",
    "capgame.sim.live", "capgame.tui.app.launch", "capgame.tui.editor",
    "capgame.tui.engine.trio_guest", "capgame.tui.viewers.history_screen",
    "capgame.tui.viewers.recorded", "capgame.web.server", "capgame.tui.textual_internals.socket_driver",
    "capgame.api", "capgame.game.real", "capgame.tui.real", "pygments.lexers",
)  # fmt: skip
# Modules that import these cannot be in the image, and go into the `rest` archive.
LEVEL_PARSER_MODULES = ("pydantic", "pydantic_core")
# Modules that libraries import on first use.
LAZY_IMPORTS = (
    "email.parser", "encodings.idna", "encodings.utf_16", "encodings.utf_8_sig", "gzip", "importlib.metadata._adapters",
    "importlib.resources._adapters", "importlib.resources.readers", "platform", "rich.traceback",
    "textual.layouts.factory", "textual.pilot", "textual.scrollbar", "textual.widgets._toast",
    "textual.widgets._tooltip",
)  # fmt: skip


def read_levels() -> str:
    """Compile the game and cache its levels. Return the standard library modules that this imported, space-separated.

    They belong in the image, because Pyodide ships them as source, which is slow to import.
    """
    sys.dont_write_bytecode = False
    LEVEL_FOLDERS[0].mkdir(exist_ok=True)
    _import_all()  # compile here, so that the compiler's garbage stays out of the image
    for level in _load_all_levels():
        if not level.shipped:
            write_cached_level(level.source.encode(), level.path, level)
    return " ".join(name for name in sys.modules if name.partition(".")[0] in sys.stdlib_module_names)


def load(stdlib_modules: str) -> None:
    """Import and load everything that the image should contain. `stdlib_modules` is the result of `read_levels`."""
    sys.dont_write_bytecode = True
    with runtime_gc.gc_paused():
        for name in (*stdlib_modules.split(), *LAZY_IMPORTS):
            import_module(name)
        # a None entry makes the import fail
        sys.modules.update(dict.fromkeys(LEVEL_PARSER_MODULES))  # type: ignore[arg-type]
        _import_all()
        import_module("capgame.web.static.tab")  # needed even if the walk skipped it
        for name in LEVEL_PARSER_MODULES:
            del sys.modules[name]
        _load_all_levels()
        for path in i18n.CATALOGUE_FOLDER.glob("*.po"):
            i18n.catalogue(path.stem)
        _load_width_tables()
    gc.collect()
    runtime_gc.collect_less_often()


def _load_all_levels() -> list[Level]:
    """Load every level, including earlier editions, which tonight's shift may use."""
    earlier = [
        load_file(path, shipped=True) for path in sorted((shipped_folder() / EARLIER_EDITIONS_FOLDER).glob("*.level"))
    ]
    return [
        *earlier,
        *load_all_levels(LEVEL_FOLDERS),
        *load_all_puzzles(LEVEL_FOLDERS),
        load_text(recording.LEVEL_TEXT, recording.LEVEL_NAME),
    ]


def _walk_modules(package: str) -> Iterable[str]:
    for module in pkgutil.iter_modules(import_module(package).__path__, f"{package}."):
        if module.name not in EXCLUDED_MODULES:
            yield module.name
            yield from _walk_modules(module.name) if module.ispkg else ()


def _import_all() -> None:
    for name in _walk_modules(capgame.__name__):
        try:
            import_module(name)
        except ModuleNotFoundError as error:
            if (error.name or "").partition(".")[0] not in LEVEL_PARSER_MODULES:
                raise


def _load_width_tables() -> None:
    """Make rich and wcwidth load their tables, which they do on first use."""
    import_module("wcwidth").wrap("日本, e\u0301", 2)
    import_module("rich.cells").cell_len("日")


def pack() -> None:
    """Write the `data` and `rest` archives."""
    imported = {getattr(module, "__file__", None) for module in sys.modules.values()}
    paths = sorted(path for path in GAME_ROOT.rglob("*") if path.is_file())
    code = [path for path in paths if path.suffix in {".py", ".pyc", ".pyi", ".so"}]
    rest = [path for path in code if str(_source_of(path)) not in imported and not _is_unneeded(path)]
    stdlib_archives = [Path(entry) for entry in sys.path if entry.endswith(".zip")]
    _write_archive(OUTPUT_FOLDER / "data", sorted({*paths} - {*code} - {path for path in paths if _is_unneeded(path)}))
    _write_archive(OUTPUT_FOLDER / "rest", [*stdlib_archives, *rest])


def _source_of(path: Path) -> Path:
    return path.parent.with_name(f"{path.name.partition('.')[0]}.py") if path.suffix == ".pyc" else path


def _is_unneeded(path: Path) -> bool:
    module = ".".join(path.relative_to(GAME_ROOT).with_suffix("").parts[1:])
    unused = any(f"{module}.".startswith(f"{name}.") for name in EXCLUDED_MODULES)
    if "docs" in path.parts:
        from capgame.tui.home.manual_screen import MANUAL_PAGES

        return path.stem not in MANUAL_PAGES
    return unused or path.suffix in {".md", ".pyi"} or (".dist-info" in str(path) and path.name != "METADATA")


def _write_archive(file: Path, paths: Iterable[Path]) -> None:
    """Write a tar file. It keeps modification times, because a `.pyc` is only used if its source's time matches."""
    with tarfile.open(file, "w", format=tarfile.USTAR_FORMAT) as tar:
        for path in paths:
            entry, data = tarfile.TarInfo(str(path)), path.read_bytes()
            entry.size, entry.mtime = len(data), int(path.stat().st_mtime)
            tar.addfile(entry, io.BytesIO(data))


def wake(missed: Callable[[str], bool]) -> None:
    """Install the import hook that fetches the `rest` archive on demand.

    `missed` is called with each module that is not in the image, and returns True if it has just unpacked the archive.
    """
    LEVEL_FOLDERS[0].mkdir(exist_ok=True)  # the archives don't contain empty folders

    class Finder:
        """Finds nothing itself, but lets the `PathFinder` after it succeed."""

        def find_spec(self, name: str, *_: object) -> None:
            if missed(name):
                invalidate_caches()

    sys.meta_path.insert(sys.meta_path.index(PathFinder), Finder())
