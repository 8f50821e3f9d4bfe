"""The game on a pseudo-terminal: it starts, and restores the terminal however it ends."""

from __future__ import annotations

import os
import random
import re
import signal
import time
from pathlib import Path

import pytest
from textual._xterm_parser import XTermParser

from capgame.i18n import tr
from capgame.records.progress import Progress
from capgame.tui.progress.first_launch import record_tutorial
from tests.support.terminals import ALTERNATE_OFF, ROOT, Terminal

SHIFT = tr("screens.attention-head").encode()  # is on the screen, once a shift is
QUIT = tr("game.quit-question").encode()
PLAY = ("play", "first-cut", "--strategy", "raft")


def open_shift(folder, *words):
    """Press enter on each page of the briefing."""
    terminal = Terminal(folder, *words)
    assert terminal.shows("The First Cut")
    for _ in range(15):
        terminal.type(b"\r")
        if SHIFT in terminal.read(2, SHIFT):
            return terminal
    raise AssertionError(terminal.shown[-2000:])


@pytest.mark.soak
@pytest.mark.parametrize("words", [(), ("tutorial",)], ids=["first launch", "command"])
def test_the_tutorial_opens(tmp_path, words):
    if words:
        record_tutorial(Progress(tmp_path), finished=True)
    terminal = Terminal(tmp_path, *words)
    assert terminal.shows(tr("tutorial.no-price"))
    terminal.type(b"\x11")
    assert terminal.ended()[0] == 0


@pytest.mark.soak
@pytest.mark.parametrize("number", [signal.SIGTERM, signal.SIGHUP])
def test_signal_restores_the_terminal(tmp_path: Path, number: signal.Signals) -> None:
    """The alternate screen and mouse reporting are switched off."""
    terminal = open_shift(tmp_path, *PLAY)
    terminal.read(0.5)
    os.kill(terminal.process, number)
    code, last = terminal.ended()
    assert code == 128 + number
    assert ALTERNATE_OFF in last
    assert b"Traceback" not in last


WITHOUT_GRACE = """
from capgame.__main__ import main
from capgame.tui.terminal import signals
signals.EXIT_GRACE_S = 3600
raise SystemExit(main(["play", "first-cut", "--strategy", "raft"]))
"""


@pytest.mark.soak
def test_closing_the_terminal_ends_the_game_without_waiting_for_the_grace_period(tmp_path: Path) -> None:
    terminal = open_shift(tmp_path, "-c", WITHOUT_GRACE)
    terminal.read(1)
    assert terminal.close() == 128 + signal.SIGHUP


LIKE_WINDOWS = """
import asyncio, signal
del signal.SIGHUP
def refuse(*_): raise NotImplementedError
asyncio.SelectorEventLoop.add_signal_handler = refuse
from capgame.__main__ import main
raise SystemExit(main(["play", "first-cut", "--strategy", "raft"]))
"""


@pytest.mark.soak
def test_sigint_restores_the_terminal_without_asyncio_signal_support(tmp_path: Path) -> None:
    """As on Windows, which also lacks SIGHUP."""
    terminal = open_shift(tmp_path, "-c", LIKE_WINDOWS)
    os.kill(terminal.process, signal.SIGINT)
    code, last = terminal.ended()
    assert code == 130
    assert ALTERNATE_OFF in last
    assert b"Traceback" not in last


HELD = """
import threading
from capgame.__main__ import main
from capgame.tui.app import launch
from capgame.tui.terminal import signals
signals.EXIT_GRACE_S = 0.1
async def end_at_once(app, **_):
    threading.Thread(target=threading.Event().wait).start()
launch._run_until_exit = end_at_once
raise SystemExit(main([]))
"""


@pytest.mark.slow
def test_leftover_thread_does_not_keep_the_process_alive(tmp_path: Path) -> None:
    """Textual may leave one after a hang-up."""
    terminal = Terminal(tmp_path, "-c", HELD)
    assert terminal.ended()[0] == 0


CRASHING = """
from capgame.__main__ import main
from capgame.tui.shift.screen import ShiftScreen
def action_look(self, at):
    raise ValueError("a glyph too many")
ShiftScreen.action_look = action_look
raise SystemExit(main(["play", "first-cut", "--strategy", "raft"]))
"""


@pytest.mark.slow
def test_crash_restores_the_terminal_and_writes_a_report(tmp_path: Path) -> None:
    """The exit code is 70, and the report has the command that reproduces the shift."""
    terminal = open_shift(tmp_path, "-c", CRASHING)
    terminal.read(0.5)
    terminal.type(b"i")
    code, last = terminal.ended()
    assert code == 70
    assert ALTERNATE_OFF in last
    text = " ".join(last.partition(ALTERNATE_OFF)[2].decode().split())
    assert "ValueError: a glyph too many" in text
    assert str(tmp_path / "crash.txt") in text.replace(" ", "")
    assert "Traceback" not in text
    report = (tmp_path / "crash.txt").read_text()
    for words in ("capgame run first-cut --until", "in action_look", "textual 8"):
        assert words in report, words


@pytest.mark.soak
def test_ctrl_c_asks_before_abandoning_a_shift(tmp_path: Path) -> None:
    """A second press quits."""
    terminal = open_shift(tmp_path, *PLAY)
    terminal.read(0.5)
    terminal.type(b"\x03")
    assert QUIT in terminal.read(10, QUIT)
    terminal.type(b"\x03")
    code, last = terminal.ended()
    assert code == 0
    assert ALTERNATE_OFF in last


@pytest.mark.slow
def test_invalid_utf8_and_mode_reports_are_handled_and_modes_are_restored(tmp_path: Path) -> None:
    terminal = Terminal(tmp_path, *PLAY)
    assert terminal.shows("The First Cut")
    terminal.type(b"\xff\xe9\x1b[?2048;2$y")
    terminal.type(b"\x11")  # ctrl+q: before the shift there is nothing to ask
    assert terminal.ended()[0] == 0
    assert b"\x1b[?1016h" not in terminal.shown, "the mouse would report pixels"


@pytest.mark.parametrize("pixels", ["0;0", "480;800"])
def test_mouse_is_read_in_cells_after_a_size_report(pixels: str) -> None:
    *_, click = XTermParser().feed(f"\x1b[48;30;100;{pixels}t\x1b[<0;43;18M")
    assert click.screen_offset == (42, 17)


BROKEN_THREAD = """
import sys
from textual._xterm_parser import XTermParser
from capgame.__main__ import main
from capgame.tui.app.application import CapgameApp
def fail(*_):
    raise ValueError("planted")
def fail_once(_):
    del sys.__stderr__.write
    fail()
XTermParser.parse_mouse_code = fail
CapgameApp.action_settings = lambda _: setattr(sys.__stderr__, "write", fail_once)
raise SystemExit(main(["play", "first-cut", "--strategy", "raft"]))
"""


@pytest.mark.soak
@pytest.mark.parametrize("keys", [b"\x1b[<0;4;4M", b"\x0f?"], ids=["reader", "writer"])
def test_crash_in_a_thread_of_the_driver_restores_the_terminal_and_writes_a_report(tmp_path: Path, keys: bytes) -> None:
    terminal = Terminal(tmp_path, "-c", BROKEN_THREAD)
    assert terminal.shows("The First Cut")
    terminal.type(keys)
    assert terminal.ended()[0] == 70
    assert "ValueError: planted" in (tmp_path / "crash.txt").read_text()


PASTED = b"\x1b[?2004h"  # from now on the terminal says what is pasted: the game has it
HISTORY = """
{"process": 1, "type": "invoke", "f": "write", "key": "x", "value": 5, "time": 1}
{"process": 1, "type": "ok", "f": "write", "key": "x", "value": 5, "time": 2}
{"process": 2, "type": "invoke", "f": "read", "key": "x", "time": 3}
{"process": 2, "type": "ok", "f": "read", "key": "x", "value": 4, "time": 4}
"""
RECORDED = str(ROOT / "saves/reference/first-cut.capreplay")
OPENED = {
    "the game": (),
    "playground": ("playground",),
    "edit": ("edit", "night.yaml"),
    "replay": ("replay", RECORDED, "--look"),
    "check": ("check", "history.jsonl", "--model", "register", "--look"),
}
BROKEN = """
from capgame.__main__ import main
from capgame.tui.app.application import CapgameApp
def action_settings(self):
    raise ValueError("a glyph too many")
CapgameApp.action_settings = action_settings
raise SystemExit(main({words}))
"""
SAID = (  # by a terminal, or by somebody's hand
    b"\x1b[<0;%d;%dM", b"\x1b[<0;%d;%dm", b"\x1b[<35;%d;%dM", b"\x1b[<64;%d;%dM", b"\x1b[%d;%dR", b"\x1b[?2026;%d%d$y",
    b"\x1b[?2048;2$y", b"\x1b[I", b"\x1b[O", b"\x1b[200~%d %d\x1b[201~", b"\x1b[200~", b"\x1b[A", b"\x1b", b"\r", b"\t",
)  # fmt: skip


def press_at_random(terminal: Terminal, dice: random.Random) -> None:
    """Send random key and mouse sequences, and resize at random."""
    for _ in range(40):
        keys = dice.choice(SAID)
        terminal.type(keys % (dice.randrange(1, 99), dice.randrange(1, 30)) if b"%d" in keys else keys)
        terminal.type(dice.randbytes(dice.randrange(6)))
        if dice.random() < 0.2:
            terminal.resize(dice.randrange(1, 200), dice.randrange(1, 60))
        terminal.read(0.05)


def leave_by(terminal: Terminal, key: bytes) -> None:
    """Press Escape, `y` and the key in turn until the game exits."""
    terminal.type(b"\x1b[201~")
    for turn in range(60):
        # `q` asks whether to leave a shift, and an Escape straight after it would always decline.
        for one in (b"\x1b", key, b"y") if turn % 2 else (b"\x1b", b"y", key):
            if ALTERNATE_OFF in terminal.shown:
                return
            terminal.type(one)
            terminal.read(0.3, ALTERNATE_OFF)


@pytest.mark.soak
@pytest.mark.parametrize("way", ["q", "ctrl+q", "SIGTERM", "SIGHUP", "SIGINT", "an exception"])
@pytest.mark.parametrize("opened", OPENED)
def test_terminal_is_restored_after_random_input(tmp_path: Path, opened: str, way: str) -> None:
    """No process or temporary file is left either."""
    if (opened, way) == ("edit", "q"):
        pytest.skip("q is typed as text on this screen")
    words = OPENED[opened]
    (tmp_path / "history.jsonl").write_text(HISTORY)
    if way == "an exception":
        words = ("-c", BROKEN.format(words=list(words)))
    terminal = Terminal(tmp_path, *words, EDITOR="true", DISPLAY="")
    assert PASTED in terminal.read(60, PASTED)
    terminal.read(2)  # some go on to another screen
    press_at_random(terminal, random.Random(f"{opened} {way}"))
    if way.startswith("SIG"):
        os.kill(terminal.process, getattr(signal, way))
    else:
        leave_by(terminal, {"q": b"q", "ctrl+q": b"\x11", "an exception": b"\x0f"}[way])
    code, last = terminal.ended()
    # Whatever was pressed may have ended it before, and a signal or ctrl+\\ finds Python on its way out.
    ends = {0, 130, -signal.SIGINT, -signal.SIGQUIT} | ({1} if opened == "check" else set())
    ends |= {70} if way == "an exception" else {128 + getattr(signal, way, 0), -getattr(signal, way, 0)}
    assert code in ends, last
    assert b"Traceback" not in last
    end = time.monotonic() + 10
    while terminal.left_behind() and time.monotonic() < end:
        time.sleep(0.1)
    assert not terminal.left_behind()


@pytest.mark.slow
@pytest.mark.parametrize(("columns", "lines"), [("70", "20"), ("200", "60")])
def test_stale_size_variables_are_ignored(tmp_path: Path, columns: str, lines: str) -> None:
    terminal = Terminal(tmp_path, COLUMNS=columns, LINES=lines)
    assert terminal.shows(tr("tutorial.no-price"))
    terminal.type(b"\x11")
    assert terminal.ended()[0] == 0
    assert max(map(int, re.findall(rb"\x1b\[(\d+);\d+H", terminal.shown)), default=0) <= 24


@pytest.mark.slow
def test_the_game_draws_on_the_terminal_when_standard_error_is_redirected(tmp_path: Path) -> None:
    script = "import os; os.dup2(os.open('log', os.O_CREAT | os.O_WRONLY), 2); import capgame.__main__ as m; m.main([])"
    terminal = Terminal(tmp_path, "-c", script)
    assert terminal.shows(tr("tutorial.no-price"))
    terminal.type(b"\x11")
    assert (terminal.ended()[0], (tmp_path / "log").read_bytes()) == (0, b"")
