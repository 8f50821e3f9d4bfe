"""Starts the game and other full-screen views, after checking that there is a terminal."""

from __future__ import annotations

import argparse
import sys
from collections.abc import Callable
from functools import partial
from typing import TYPE_CHECKING, TextIO

from capgame.cli.arguments import level_folders
from capgame.cli.catalogue import load_and_warn
from capgame.cli.output import print_error
from capgame.errors import BadInput, Problem, suggest_name
from capgame.game.results.schema import RunResult
from capgame.i18n import tr, tr_lazy
from capgame.levels.level import Level
from capgame.render.glyphs import RenderMode
from capgame.runtime import gc

if TYPE_CHECKING:
    from capgame.views.race import Opponent

OPENING_MESSAGE = tr_lazy("cli.opening")
NO_TERMINAL_MESSAGE = tr_lazy("cli.no-terminal")


def open_game(
    options: argparse.Namespace, *, level: str | Level | None = None, offer: str = "", seed: str = "",
    on_over: Callable[[RunResult], None] | None = None, against: Opponent | None = None, link: str = "",
    tutorial: bool | None = None, backend: str = "", is_received: bool = False, notice: str = "",
) -> int:  # fmt: skip
    """Open the game on the home screen, in the tutorial or on a level, and return its exit code.

    `on_over` is called with each run that the player finishes. `against` is another player's run to compare with.
    """
    ink = parse_ink(options.ink)
    folders = level_folders(options)

    def load() -> Callable[[], int]:
        if folders:
            load_and_warn(folders)  # the home screen only names the files
        from capgame.tui.app.launch import launch_game

        return partial(
            launch_game, level, offer=offer, seed=seed, saves=options.saves, folders=folders, ink=ink, on_over=on_over,
            against=against, link=link, tutorial=tutorial, backend=backend, is_received=is_received, notice=notice,
        )  # fmt: skip

    return run_on_terminal(load)


def run_on_terminal(load: Callable[[], Callable[[], int]], otherwise: str = NO_TERMINAL_MESSAGE) -> int:
    """Call `load`, which imports a screen, then run what it returns. Without a terminal, print `otherwise` and return
    2.
    """
    if not has_terminal():
        print_error(otherwise)
        return 2
    # Keeping imported objects away from the garbage collector saves time at start-up and in every frame.
    with gc.gc_paused():
        print(OPENING_MESSAGE, end="\r", flush=True)  # loading can take a while on a busy machine
        try:
            run = load()
        finally:  # clear the line before any error is printed
            print(" " * 2 * len(str(OPENING_MESSAGE)), end="\r", flush=True)
        gc.collect_less_often()
    return run()


def parse_ink(name: str | None) -> str:
    names = [ink.value for ink in RenderMode]
    if name is not None and name not in names:
        raise BadInput(Problem("--ink", name, tr("cli.an-ink"), suggest_name(name, names)))
    return name or ""


def has_terminal() -> bool:
    return _is_terminal(sys.stdin) and _is_terminal(sys.stdout)


def _is_terminal(stream: TextIO | None) -> bool:
    return stream is not None and stream.isatty() and _is_console(stream)


def _is_console(stream: TextIO) -> bool:
    """Return False for Windows' NUL device, which claims to be a terminal but has no console mode."""
    has_mode = True
    if sys.platform == "win32":
        import ctypes
        import msvcrt

        handle = ctypes.c_void_p(msvcrt.get_osfhandle(stream.fileno()))
        has_mode = bool(ctypes.windll.kernel32.GetConsoleMode(handle, ctypes.byref(ctypes.c_ulong())))
    return has_mode
