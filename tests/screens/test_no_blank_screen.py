"""One screen follows another without a blank one between them."""

from __future__ import annotations

import asyncio
from pathlib import Path
from typing import Any

import pytest

from capgame.tui.app.application import CapgameApp
from capgame.tui.playground.start import open_new_playground
from tests.support.players import playing


@pytest.mark.slow
def test_a_screen_is_painted_when_it_is_first_shown(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Covers the playground, a form over it, and the help."""
    first: dict[str, str] = {}
    display = CapgameApp._display

    def look(self: CapgameApp, screen: Any, shown: Any) -> None:
        strips = screen._compositor.render_strips()
        first.setdefault(repr(screen), "".join(segment.text for strip in strips for segment in strip).strip())
        display(self, screen, shown)

    async def main() -> None:
        async with playing(tmp_path) as player:
            monkeypatch.setattr(CapgameApp, "_display", look)
            player.app.switch_screen(open_new_playground(player.app))
            await player.look()
            await player.do("cut")
            await player.press("escape")
            await player.do("help")
            await player.look()

    asyncio.run(main())
    assert len(first) >= 3
    assert all(first.values()), first.keys()
