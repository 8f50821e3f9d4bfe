"""Updates that bypass Textual's compositor leave the terminal as the compositor would."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from textual.drivers.headless_driver import HeadlessDriver

from capgame.levels.catalogue import find_level
from capgame.render.glyphs import RenderMode
from capgame.tui.preferences.options import PlayerOptions
from tests.support.players import Player, playing

SEQUENCE = re.compile(r"\x1b\[([\d;?]*)([A-Za-z])|\x1b[^\[]|\n|[^\x1b\n]+")
# Targets, drawers, the command line, a question over the map, a notice over all of it.
DEEDS = ("space", 9, "tab", "i", 2, "r", 2, "escape", "colon", "r", "o", 2, "escape", 3, "notice", 3, 3)


class Terminal:
    """A minimal terminal emulator that keeps cells and their styles."""

    def __init__(self, *written: str) -> None:
        self.cells: dict[tuple[int, int], tuple[str, str]] = {}
        self._x = self._y = 0
        self._style = ""
        for text in written:
            self.write(text)

    def write(self, text: str) -> None:
        for found in SEQUENCE.finditer(text):
            match found[2]:
                case "H":
                    self._y, self._x = (int(part or 1) - 1 for part in (found[1] or ";").split(";"))
                case "m":
                    self._style = found[1].removeprefix("0")
                case None if found[0] == "\n":
                    self._x, self._y = 0, self._y + 1
                case None if found[0][0] != "\x1b":
                    for glyph in found[0]:
                        self.cells[self._x, self._y] = (glyph, self._style)
                        self._x += 1


async def act(player: Player, deed: str | int) -> None:
    if isinstance(deed, int):
        await player.frames(deed)
    elif deed == "notice":
        player.app.notify("Something lies over the map.\n" * 9)
    else:
        await player.press(deed)


@pytest.mark.slow
async def test_the_terminal_shows_what_the_compositor_would_paint(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    terminal = Terminal()
    monkeypatch.setattr(HeadlessDriver, "is_headless", False)
    monkeypatch.setattr(HeadlessDriver, "write", lambda _, text: terminal.write(text))

    level, options = find_level("two-rooms"), PlayerOptions(ink=RenderMode.FULL).without_autopause
    async with playing(tmp_path, size=(80, 24), level=level, skip_home=True, options=options) as player:
        player.app._disable_notifications = False  # as Textual has it in tests
        await player.press("enter")
        for deed in DEEDS:
            await act(player, deed)
            await player.painted()
            whole = player.app.screen._compositor.render_full_update().render_segments(player.app.console)
            assert terminal.cells == Terminal(whole).cells, deed
