"""Command line keys are handled in order, even while the game is busy."""

from __future__ import annotations

from pathlib import Path

import pytest
from textual import events

from tests.support.players import CONSOLE_OPEN, playing


@pytest.mark.slow
async def test_several_moves_typed_in_a_burst_are_all_made(tmp_path: Path) -> None:
    """Including one corrected with Backspace."""
    async with playing(tmp_path, level=CONSOLE_OPEN) as player:
        await player.press("colon")
        names = {":": "colon", " ": "space", "\r": "enter", "\b": "backspace"}
        for character in "route us n9\b2\r:route eu n1\r":
            player.app.post_message(events.Key(names.get(character, character), character))
        await player.look()
        records = player.shift.live.session.operator.records
        await player.until(lambda: len(records) == 2)
        assert [record.move.text for record in records] == ["route us n2", "route eu n1"]
