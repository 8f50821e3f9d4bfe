"""A game that is stopped, continued or killed through job control ends when told to, and restores the terminal."""

import os
import signal
from pathlib import Path

import pytest

from capgame.i18n import tr
from tests.support.terminals import ALTERNATE_OFF, Terminal, termios

pytestmark = pytest.mark.slow

CTRL_Q, CTRL_Z = b"\x11", b"\x1a"
FIRST_SCREEN = tr("tutorial.no-price")
# Bracketed paste is turned on after raw mode. The alternate screen comes before it, when the terminal would still take
# ctrl+q for flow control and discard it.
READY_FOR_KEYS = "\x1b[?2004h"
# Runs the game as a job. Each time that it stops, the shell gives the next of its commands. Unlike bash, it doesn't
# repair the terminal's settings.
SHELL = """
import os, pathlib, signal, sys
signal.signal(signal.SIGTTOU, signal.SIG_IGN)
job = os.fork()
if job == 0:
    os.setpgid(0, 0)
    os.tcsetpgrp(0, os.getpid())
    signal.signal(signal.SIGTTOU, signal.SIG_DFL)
    pathlib.Path("job").write_text(str(os.getpid()))
    os.execv(sys.executable, [sys.executable, "-m", "capgame"])
for command in sys.argv[1:]:
    assert os.WIFSTOPPED(os.waitpid(job, os.WUNTRACED)[1])
    os.tcsetpgrp(0, job if command == "fg" else os.getpgrp())
    if command.startswith("SIG"):
        os.killpg(job, getattr(signal, command))
    os.killpg(job, signal.SIGCONT)
status = os.waitpid(job, os.WUNTRACED)[1]
if os.WIFSTOPPED(status):
    os.killpg(job, signal.SIGKILL)
    raise SystemExit("the job stopped again")
raise SystemExit(os.waitstatus_to_exitcode(status))
"""


def stop_game(folder: Path, way: str, *commands: str) -> Terminal:
    terminal = Terminal(folder, "-c", SHELL, *commands)
    assert terminal.shows(FIRST_SCREEN)
    if way == "ctrl+z":
        terminal.type(CTRL_Z)
    else:
        os.kill(int((folder / "job").read_text()), getattr(signal, way))
    return terminal


@pytest.mark.parametrize(
    ("way", "commands", "code"),
    [
        ("ctrl+z", "SIGTERM", 143),
        ("ctrl+z", "bg bg SIGHUP", 129),
        ("SIGTSTP", "SIGTERM", 143),
        ("SIGSTOP", "SIGTERM", 143),
        ("SIGSTOP", "bg SIGINT", 130),
    ],
)
def test_a_stopped_game_can_be_killed(tmp_path, way, commands, code):
    assert stop_game(tmp_path, way, *commands.split()).ended()[0] == code


def test_a_stopped_game_can_be_killed_where_background_output_stops_a_job(tmp_path):
    terminal = Terminal(tmp_path, "-c", SHELL, "SIGTERM")
    terminal._before[3] |= termios.TOSTOP  # `stty tostop`, long before the game has started
    termios.tcsetattr(terminal._end, termios.TCSANOW, terminal._before)
    assert terminal.shows(FIRST_SCREEN)
    os.kill(int((tmp_path / "job").read_text()), signal.SIGSTOP)
    assert terminal.ended()[0] == 143


@pytest.mark.soak
@pytest.mark.parametrize("way", ["ctrl+z", "SIGTSTP"])
def test_a_game_in_the_background_waits_for_the_foreground(tmp_path, way):
    terminal = stop_game(tmp_path, way, "bg", "fg")
    assert terminal.shows(READY_FOR_KEYS)
    terminal.type(CTRL_Q)
    assert terminal.ended()[0] == 0


def test_continuing_a_running_game_keeps_the_users_settings_for_the_exit(tmp_path):
    """A shell turns the echo on when its job stops, so the game turns it off again."""
    terminal = Terminal(tmp_path)
    assert terminal.shows(FIRST_SCREEN)
    games_settings = termios.tcgetattr(terminal._end)
    termios.tcsetattr(terminal._end, termios.TCSANOW, terminal._before)
    os.kill(terminal.process, signal.SIGCONT)
    assert terminal.shows(READY_FOR_KEYS)
    assert termios.tcgetattr(terminal._end) == games_settings
    terminal.type(CTRL_Q)
    assert terminal.ended()[0] == 0


FROZEN = """
import os, threading
from capgame.__main__ import main
from capgame.tui.app.application import CapgameApp
from capgame.tui.terminal import signals
signals.EXIT_GRACE_S = 0.5
def freeze(self):
    os.write(1, b"frozen")
    threading.Event().wait()
CapgameApp.action_settings = freeze
raise SystemExit(main([]))
"""


@pytest.mark.parametrize("number", [signal.SIGTERM, signal.SIGQUIT])
def test_killing_a_frozen_game_restores_the_terminal(tmp_path, number):
    terminal = Terminal(tmp_path, "-c", FROZEN)
    assert terminal.shows(FIRST_SCREEN)
    terminal.type(b"\x0f")
    assert terminal.shows("frozen")
    os.kill(terminal.process, number)
    code, last = terminal.ended()
    assert (code, ALTERNATE_OFF in last) == (128 + number, True)
