"""Every text field and the editor share one clipboard, whatever the desktop does with it."""

import asyncio
from contextlib import asynccontextmanager
from dataclasses import dataclass

import pytest
from textual import events
from textual.widgets import Input

from capgame.tui.widgets import clipboard
from tests.random_input.events import key_event
from tests.random_input.scenes import SCENES, open_scene
from tests.support.level_editor import writing
from tests.support.players import CONSOLE_OPEN, playing

pytestmark = [pytest.mark.slow, pytest.mark.parametrize("place", ["editor", "form", "command line", "palette"])]


@dataclass
class Desktop:
    text: str = "older"
    takes_copies: bool = True

    async def run(self, program, text="", **_):
        for _turn in range(200):  # slower than the next key
            await asyncio.sleep(0)
        if "copy(" in program and self.takes_copies:
            self.text = text
        return self.text


@pytest.fixture
def desktop(monkeypatch):
    desktop = Desktop()
    monkeypatch.setattr(clipboard, "_run_pyperclip", desktop.run)
    monkeypatch.setattr(clipboard, "KEYS_WAIT_S", 120)  # however busy the machine is
    return desktop


@asynccontextmanager
async def selecting(folder, place):
    """Open a field that holds `abc`, with `bc` selected."""
    game = writing(folder) if place == "editor" else playing(folder, level=CONSOLE_OPEN, won=place == "form")
    async with game as player:
        if place == "form":
            await open_scene(player, *SCENES["form"])
        await player.press({"editor": "f7", "form": "down", "command line": "colon", "palette": "ctrl+p"}[place])
        await player.type_text("abc")
        await player.press("shift+left", "shift+left")
        assert text(player) == "abc"
        yield player


def text(player):
    field = player.app.focused
    return field.value if isinstance(field, Input) else field.text


@pytest.mark.parametrize("takes_copies", [True, False])
async def test_the_latest_cut_or_copy_is_pasted(tmp_path, desktop, place, takes_copies):
    desktop.takes_copies = takes_copies
    async with selecting(tmp_path, place) as player:
        await player.press("ctrl+x", "home")
        await player.app.shared_clipboard._last_copy
        await player.press("ctrl+v")
        assert text(player) == "bca"
        desktop.text = "newer"
        await player.press("ctrl+v")
        assert text(player) == "bcnewera"


async def test_ctrl_c_copies_to_the_desktop_and_does_not_quit(tmp_path, desktop, place):
    async with selecting(tmp_path, place) as player:
        await player.press("ctrl+c")
        await player.until(lambda: desktop.text == "bc")
        assert (text(player), player.app.return_code) == ("abc", None)


async def test_pasting_nothing_deletes_nothing(tmp_path, desktop, place):
    desktop.text = ""
    async with selecting(tmp_path, place) as player:
        player.app.post_message(events.Paste("" if place == "editor" else "\r\n"))
        await player.press("ctrl+v")
        assert text(player) == "abc"


@pytest.mark.parametrize(("keys", "expected"), [("ctrl+v z", "aolderz"), ("ctrl+x y ctrl+v z", "aybcz")])
async def test_quick_keys_keep_their_order(tmp_path, desktop, place, keys, expected):
    async with selecting(tmp_path, place) as player:
        for key in keys.split():
            player.app.post_message(key_event(key))
        await player.until(lambda: len(text(player)) >= len(expected))
        assert text(player) == expected


async def test_cutting_nothing_keeps_the_clipboard(tmp_path, desktop, place):
    async with selecting(tmp_path, place) as player:
        await player.press("ctrl+x", "backspace", "ctrl+x", "ctrl+v")
        assert text(player) == "bc"
