"""Copying a run's share code, and verifying a pasted one."""

from __future__ import annotations

import asyncio
import base64
import time
from functools import partial
from pathlib import Path
from typing import Any

import pytest
from textual import events

from capgame.game.headless import run_level
from capgame.game.results.schema import RunResult
from capgame.game.runs import ScoredRun
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.records.share_code import decode_run, encode_run
from capgame.records.verification import verify
from capgame.tui.debrief.screen import DebriefScreen
from capgame.tui.home.screen import HomeScreen
from capgame.tui.messages import ShiftOver
from capgame.tui.sharing import screens
from capgame.tui.sharing.screens import PASTED_SCREEN_NAME
from capgame.tui.terminal.capabilities import Platform
from capgame.tui.widgets import clipboard
from capgame.views.share_code import CodeView, code_verdict_view
from tests.support.players import Player, playing
from tests.support.quotes import QuotableText, quote
from tests.support.run_cache import replayed_once  # noqa: F401 - a fixture

pytestmark = pytest.mark.usefixtures("replayed_once")

FIRST = find_level("first-cut")


@pytest.fixture(scope="module")
def result() -> RunResult:
    return run_level(FIRST, moves=["16s route eu n1"]).result


@pytest.fixture
def written(monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """Collect the escape sequences written to the terminal, with no desktop clipboard."""
    sequences: list[str] = []

    async def no_desktop(*_: object, **__: object) -> None:
        return None

    monkeypatch.setattr(clipboard, "_run_pyperclip", no_desktop)
    monkeypatch.setattr("textual.drivers.headless_driver.HeadlessDriver.write", lambda _, data: sequences.append(data))
    return sequences


async def finish(player: Player, result: RunResult) -> None:
    """End the shift with this result, without playing it."""
    player.app.post_message(ShiftOver(result))
    await until(player, lambda: isinstance(player.app.screen, DebriefScreen))


async def paste(player: Player, text: str) -> None:
    player.app.post_message(events.Paste(text))
    await player.look()


async def until(player: Player, so: Any, most_s: float = 300) -> None:
    for _ in range(int(most_s / 0.02)):
        await player.look()
        if so():
            return
        await asyncio.sleep(0.02)
    raise AssertionError(player.text)


def settled(player: Player) -> bool:
    return player.app.screen.name == PASTED_SCREEN_NAME and tr("shared.tag-playing") not in player.text


def kept(sequence: str) -> str:
    """Decode an OSC 52 sequence."""
    assert sequence.startswith("\x1b]52;c;")
    assert sequence.endswith("\a")
    return QuotableText(base64.b64decode(sequence[7:-1]).decode())


def line_on(text: str) -> str:
    """Return the text below the code's heading."""
    rows = text.split(tr("screens.the-line"))[1].splitlines()[1:-1]
    return "\n".join(rows)


@pytest.mark.slow
async def test_y_copies_the_code_by_osc_52_and_shows_it(tmp_path: Path, result: RunResult, written: list[str]) -> None:
    def sent() -> list[str]:
        return [sequence for sequence in written if "]52;" in sequence]

    async with playing(tmp_path, size=(80, 24), analysed=False) as player:
        await finish(player, result)
        await player.do("share")
        await until(player, lambda: quote("game.sent") in player.text)
        line = kept(*sent())
        assert line.startswith(f"#capgame first-cut, night KIWI: won ★★★ {result.score} of 1000\n#uptime ")
        assert decode_run(line) == decode_run(line_on(player.text))
        assert verify(decode_run(line)).result == result
        assert "copied" not in player.text.lower()  # no terminal says whether it has
        await player.press("escape")
        assert isinstance(player.app.screen, DebriefScreen)


def test_failing_clipboard_helper_returns_none() -> None:
    assert asyncio.run(clipboard._run_pyperclip("raise SystemExit(1)", "x")) is None


def test_clipboard_helper_may_leave_a_child_running() -> None:
    """On X11 a background process owns the selection, which isn't a hang."""
    keeps = "import subprocess, sys; subprocess.Popen([sys.executable, '-c', 'import time; time.sleep(3)'])"
    began = time.monotonic()
    assert asyncio.run(clipboard._run_pyperclip(keeps, "x")) == ""
    assert time.monotonic() - began < 2


@pytest.mark.slow
async def test_text_pasted_at_home_is_verified_or_rejected(
    tmp_path: Path, result: RunResult, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Covers a valid code, a typo, newer rules and text without a code."""
    cases = [
        (
            f"`{encode_run(ScoredRun(FIRST, result))}`\n",
            tr("shared.tag-verified"),
            quote("shared.of-1000", outcome=tr("records.ended-won") + " ★★★ 861"),
        ),
        (encode_run(ScoredRun(FIRST, result))[:-9], tr("shared.tag-none"), quote("records.whole")),
        ("cap9:0000", tr("shared.tag-undecided"), quote("records.newer-form", version=9)),
    ]

    monkeypatch.setattr(
        screens, "verify_code", partial(screens.verify_code, timeout_s=300)
    )  # a busy machine takes longer

    async with playing(tmp_path, won=True) as player:
        assert isinstance(player.app.screen, HomeScreen)
        for text, tag, says in cases:
            await paste(player, text)
            await until(player, lambda: settled(player))
            assert f" {tag} " in player.text
            assert says in QuotableText(" ".join(player.text.split()))
        await player.press("escape")
        assert isinstance(player.app.screen, HomeScreen)
        notices: list[str] = []
        player.app.notify = lambda words, **_: notices.append(words)  # type: ignore[method-assign]
        await paste(player, "first-cut")
        await until(player, lambda: notices)
        assert QuotableText(notices[0]).endswith(quote("game.no-code", prefix="cap1:"))
        await paste(player, "")
        await until(player, lambda: notices[1:])
        assert quote("game.no-clipboard-text") in QuotableText(notices[1])


@pytest.mark.slow
def test_slow_verification_times_out(result: RunResult) -> None:
    """A code's author controls how long it takes."""
    view = asyncio.run(screens.verify_code(encode_run(ScoredRun(FIRST, result)), Platform(), 0.01))
    assert quote("game.too-slow", limit_s=0.01) in QuotableText(view.sentences[0])


@pytest.mark.slow
async def test_leaving_during_verification_is_safe(tmp_path: Path, result: RunResult) -> None:
    """Both going back and quitting."""
    async with playing(tmp_path, won=True) as player:
        await paste(player, encode_run(ScoredRun(FIRST, result)))
        await player.press("escape")
        assert isinstance(player.app.screen, HomeScreen)
        await paste(player, encode_run(ScoredRun(FIRST, result)))
        assert player.app.screen.name == PASTED_SCREEN_NAME


@pytest.mark.slow
async def test_shift_resumes_after_verifying_a_pasted_code(
    tmp_path: Path, result: RunResult, monkeypatch: pytest.MonkeyPatch
) -> None:  # fmt: skip
    """From the clipboard, pasted into the command line, or typed there."""
    code = encode_run(ScoredRun(FIRST, result))

    async def fetched(_: object) -> str:
        return code

    async def verified(*_: object) -> CodeView:
        return code_verdict_view(0, result, "")

    monkeypatch.setattr(clipboard.Clipboard, "read", fetched)
    monkeypatch.setattr(screens, "verify_code", verified)

    async with playing(tmp_path) as player:
        shift = player.shift
        await player.press("ctrl+v")
        await until(player, lambda: settled(player))
        await player.press("escape")
        await player.open_command_line()
        assert player.app.focused is shift.move_input.line
        for way in ("paste", "key", "typed"):
            if way == "paste":
                await paste(player, f"\n> {code[:60]}\n> {code[60:]}\n")
            elif way == "key":
                await player.press("ctrl+v")
            else:
                shift.move_input.line.value = code
                await player.press("enter")
            await until(player, lambda: settled(player))
            assert quote("shared.tag-verified") in player.text
            await player.press("escape")
            assert player.app.screen is shift
        assert shift.move_input.state.note == ""
