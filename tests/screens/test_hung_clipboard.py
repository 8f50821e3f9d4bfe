"""A clipboard tool that doesn't answer blocks no key, is reported, and leaves no process."""

import asyncio
import os
import select
import signal
import subprocess
import sys

import pytest

from capgame.i18n import tr
from capgame.tui.widgets import clipboard
from tests.support.platforms import needs_posix
from tests.support.players import CONSOLE_OPEN, playing

pytestmark = pytest.mark.slow


@pytest.fixture
def answer(monkeypatch):
    """A queue on which the desktop's clipboard waits for its text, or for an error to raise."""
    answers = asyncio.Queue()

    async def run(*_, **__):
        reply = await answers.get()
        if isinstance(reply, Exception):
            raise reply
        return reply

    monkeypatch.setattr(clipboard, "_run_pyperclip", run)
    return answers


def has_notice(player, message_id):
    return any(notice.message == tr(message_id) for notice in player.app._notifications)


async def test_keys_work_while_the_tool_hangs_and_its_end_is_reported(tmp_path, answer):
    async with playing(tmp_path, level=CONSOLE_OPEN) as player:
        await player.open_command_line()
        await player.press("ctrl+v")
        await player.type_text("a")
        await player.press("ctrl+v")
        await player.type_text("b")
        assert player.app.focused.value == "ab"
        answer.put_nowait(TimeoutError())
        await player.until(lambda: has_notice(player, "terminal.clipboard-no-answer"))
        assert not has_notice(player, "game.no-clipboard-text")


async def test_a_late_answer_is_pasted_only_where_it_was_asked_for(tmp_path, answer):
    async with playing(tmp_path, level=CONSOLE_OPEN) as player:
        await player.open_command_line()
        await player.press("ctrl+v")
        answer.put_nowait("first")
        await player.until(lambda: player.app.focused.value == "first")
        await player.press("ctrl+v")
        await player.do("command_palette")
        answer.put_nowait("second")
        await player.until(lambda: has_notice(player, "terminal.clipboard-late"))
        assert player.app.focused.value == ""


async def test_a_copy_that_hangs_is_reported_and_not_read_back(tmp_path, answer):
    async with playing(tmp_path) as player:
        answer.put_nowait(TimeoutError())
        answer.put_nowait("text")
        player.app.copy_to_clipboard("text")
        await player.until(lambda: has_notice(player, "terminal.clipboard-no-answer"))
        assert answer.qsize() == 1


@pytest.fixture
def tool(tmp_path, monkeypatch):
    """Install a pyperclip whose tool hangs. Yield a pipe on which the tool writes once, and that ends when it does."""
    path = tmp_path / "pipe"
    os.mkfifo(path)
    command = ["sh", "-c", 'exec >"$0"; echo started; exec sleep 100', str(path)]
    (tmp_path / "pyperclip.py").write_text(f"import subprocess\ndef paste(): subprocess.run({command!r})")
    monkeypatch.setenv("PYTHONPATH", os.pathsep.join([str(tmp_path), *sys.path]))
    pipe = os.open(path, os.O_RDONLY | os.O_NONBLOCK)
    yield pipe
    os.close(pipe)


def read(pipe):
    assert select.select([pipe], [], [], 60)[0]
    return os.read(pipe, 100)


@needs_posix
@pytest.mark.parametrize("error", [TimeoutError, asyncio.CancelledError], ids=["timeout", "quit"])
async def test_the_tool_is_killed(tool, monkeypatch, error):
    monkeypatch.setattr(clipboard, "_WATCHDOG_SCRIPT", "")
    monkeypatch.setattr(clipboard, "DESKTOP_TIMEOUT_S", 4)
    task = asyncio.create_task(clipboard._run_pyperclip(clipboard._PASTE_SCRIPT, capture_output=True))
    assert await asyncio.to_thread(read, tool) == b"started\n"
    if error is asyncio.CancelledError:
        task.cancel()
    with pytest.raises(error):
        await task
    assert read(tool) == b""


@pytest.mark.soak
@needs_posix
def test_the_tool_ends_even_if_the_game_is_killed(tool):
    program = (
        "import asyncio; from capgame.tui.widgets import clipboard; "
        "asyncio.run(clipboard._run_pyperclip(clipboard._PASTE_SCRIPT))"
    )
    with subprocess.Popen([sys.executable, "-c", program]) as game:
        assert read(tool) == b"started\n"
        game.send_signal(signal.SIGKILL)
    assert read(tool) == b""
