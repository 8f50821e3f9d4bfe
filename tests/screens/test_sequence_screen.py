"""Opening a cause's sequence diagram from the debrief, and returning."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest
from players import idle_result, playing
from quotes import QuotableText, quote

from capgame.tui.debrief.screen import DebriefScreen
from capgame.tui.debrief.sequence_screen import SequenceScreen


@pytest.mark.slow
async def test_sequence_screen_explains_each_cause(tmp_path: Path) -> None:
    """The anomaly is marked after its proof. The last cause viewed stays selected in the debrief's details."""
    async with playing(tmp_path, size=(80, 24)) as player:
        await player.end_with(idle_result(strategy="pb-async"))
        await player.until(lambda: player.app.screen.report.summary)
        await player.press("o", "m")
        screen = player.app.screen
        assert isinstance(screen, SequenceScreen)
        await player.until(lambda: screen.ready)
        await player.look()
        assert QuotableText(player.text.splitlines()[0]).startswith(
            " "
            + quote("report.show-me")
            + " The First Cut "
            + quote("harm.stale-read.name", count=178)
            + ": "
            + quote("report.one-of")
        )
        text = player.text
        wrong = quote(
            "judge.although", answer=quote("judge.read", who="eu2", value="k2=v91", when="…n3"), proof="v102…n1"
        )
        assert text.index(wrong) > text.index(quote("checkers.did-write", value="k2=v102"))
        await player.press("right")
        await player.look()
        assert quote("harm.stale-read.name", count=178) not in QuotableText(player.text.splitlines()[0])
        assert quote("faults.cut-off-from", side="n3", other="n1 and n2", count=1) + "." in player.text
        await player.press("escape", "escape", "d")
        assert isinstance(player.app.screen, DebriefScreen)
        marked = next(line for line in player.text.splitlines() if "▸" in line)
        assert "≠" not in marked


@pytest.mark.slow
async def test_sequence_screen_does_not_open_without_a_cause(tmp_path: Path) -> None:
    async with playing(tmp_path) as player:
        result = idle_result()
        await player.end_with(replace(result, refusals=(), anomalies=()))
        await player.press("o", "m")
        assert not isinstance(player.app.screen, SequenceScreen)
