"""A crash is reported in one line, with its details saved wherever possible."""

from __future__ import annotations

import asyncio
from pathlib import Path

import pytest

from capgame.tui.preferences.options import PlayerOptions
from capgame.tui.terminal import crashes
from tests.support.players import playing
from tests.support.quotes import QuotableText, quote


def broken() -> ValueError:
    """Return an error with a traceback and a two-line message."""
    try:
        raise ValueError("one\ntwo " + "and more " * 99)
    except ValueError as error:
        return error


def test_crash_report_falls_back_to_the_temp_folder_and_then_the_message(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The exit code is the same."""
    (tmp_path / "file").write_text("")
    (tmp_path / "temporary").mkdir()
    monkeypatch.setattr(crashes.tempfile, "gettempdir", lambda: str(tmp_path / "temporary"))
    for folder, kept in (("saves", "saves"), ("file", "temporary")):
        ended = crashes.save_crash_report(broken(), tmp_path / folder, "capgame run first-cut")
        report = tmp_path / kept / crashes.CRASH_REPORT_FILE
        assert QuotableText(ended).endswith(quote("game.crashed", place=report))
        assert "\n" not in str(ended)
        assert "capgame run first-cut" in report.read_text()
        assert "in broken" in report.read_text()
        assert ended.exit_code == 70
    monkeypatch.setattr(crashes.tempfile, "gettempdir", lambda: str(tmp_path / "file"))
    assert "in broken" in str(crashes.save_crash_report(broken(), tmp_path / "file", ""))


@pytest.mark.slow
def test_screen_crash_also_stops_the_trio_guest(tmp_path: Path) -> None:
    def breaks() -> None:
        raise broken()

    apps = []

    async def main() -> None:
        async with playing(tmp_path, options=PlayerOptions()) as player:
            apps.append(player.app)
            player.app.call_later(breaks)
            await player.look()

    with pytest.raises(ValueError, match="one"):
        asyncio.run(main())
    assert isinstance(apps[0].failure.error, ValueError)
    assert apps[0].runs._guest._finished.is_set()
