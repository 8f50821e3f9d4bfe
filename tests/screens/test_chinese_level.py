"""A level written in Chinese plays like any other, without clipped, shifted or replaced characters."""

from __future__ import annotations

from pathlib import Path

import pytest
from rich.cells import cell_len

from capgame.tui.shift.screen import ShiftScreen
from tests.support import chinese
from tests.support.players import Player, playing


async def whole(player: Player) -> str:
    """Return the screen's text, after checking that every row has the full width."""
    await player.until(lambda: player.app.screen._compositor.render_strips())
    width, height = player.app.size
    rows = ["".join(segment.text for segment in strip) for strip in player.app.screen._compositor.render_strips()]
    assert [cell_len(row) for row in rows] == [width] * height
    assert "??" not in "".join(rows)
    return "\n".join(rows)


@pytest.mark.slow
@pytest.mark.parametrize("size", [pytest.param((120, 40), marks=pytest.mark.soak), (80, 24)], ids=["120", "80"])
async def test_chinese_level_renders_correctly_from_briefing_to_debrief(size: tuple[int, int], tmp_path: Path) -> None:
    async with playing(tmp_path, level=chinese.level(), size=size, won=True) as player:
        while not isinstance(player.app.screen, ShiftScreen):
            before = await whole(player)
            await player.press("enter")
            await player.look()
        assert "凌晨两点十三分，光缆断了" in before
        assert "美国" in before
        await player.until_it_stops()
        paged = await whole(player)
        assert chinese.level().title in paged
        assert chinese.PAGE in paged
        assert "♛ 主库" in paged
        for key in ("i", "i", "g", "question_mark", "escape", "left", "escape"):
            await player.press(key)
            await whole(player)
        await player.submit_command("route 欧洲 n2")
        await player.frames(3)
        assert "欧洲" in await whole(player)
        await player.until_it_is_over()
        assert chinese.level().title in await whole(player)
