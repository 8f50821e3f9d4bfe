"""The share code page can be read and copied completely, at any size and in any mode."""

from __future__ import annotations

import pytest

from capgame.game.runs import ScoredRun
from capgame.i18n import tr
from capgame.render.glyphs import RenderMode
from capgame.tui.preferences.options import PlayerOptions
from capgame.tui.sharing.code_screen import CodeScreen
from capgame.views.share_code import CodeState, CodeView, code_verdict_view, own_code_view, result_facts
from tests.support.players import FIRST_CUT, idle_result, playing
from tests.support.quotes import quote

LINE = "cap1:" + "0123456789ABCDEF" * 40 + " ★★☆ 750 night KIWI"
FACTS = (("level", "The First Cut (first-cut)"), ("moves", "16s route eu n1 · 20s route eu home · and 12 more"))


def page(state: CodeState = CodeState.SHARED) -> CodeView:
    return CodeView("Share this run", state, ("Sent to the clipboard.", "And more."), FACTS, LINE)


async def show(player, view):
    await player.app.push_screen(CodeScreen("code", view))
    await player.look()


@pytest.mark.sampled
@pytest.mark.parametrize("size", [(80, 24), (120, 40), (200, 60)])
async def test_a_long_code_has_backslashes_on_screen_and_none_when_it_is_selected(tmp_path, size):
    async with playing(tmp_path, size=size, home=True) as player:
        await show(player, page())
        rows = player.text[player.text.index("cap1:") :].splitlines()[:-1]
        *continued, last = filter(None, map(str.strip, rows))
        assert all(row.endswith("\\") for row in continued)
        assert "".join(row[:-1] for row in continued) + last == LINE
        player.app.screen.query_one("#line").text_select_all()
        assert player.app.screen.get_selected_text() == LINE


@pytest.mark.slow
@pytest.mark.parametrize("ink", list(RenderMode))
async def test_every_code_state_is_shown_as_text(tmp_path, ink):
    async with playing(tmp_path, size=(80, 24), home=True, options=PlayerOptions(ink=ink)) as player:
        await show(player, page())
        for state in CodeState:
            player.app.screen.show_view(page(state))
            await player.look()
            assert f" {tr(f'shared.tag-{state.value}')} " in player.text
            assert "Sent to the clipboard." in player.text
            assert ink is not RenderMode.ASCII or player.text.isascii()


async def test_escapes_in_a_verdict_are_not_drawn(tmp_path):
    """A level that comes with a code is untrusted."""
    async with playing(tmp_path, home=True) as player:
        await show(player, code_verdict_view(1, None, "  level: the replay claims \x1b[31mred"))
        assert "claims ?[31mred" in player.text


def test_only_somebody_elses_run_is_unassisted_on_their_word():
    own = own_code_view(ScoredRun(FIRST_CUT, idle_result()), "", went_back=False)
    assert quote("shared.unassisted") in [text for _, text in own.facts]
    assert quote("verdict.in-one-go") in [text for _, text in result_facts(idle_result(), False)]
    assert "#correctness" in own.line
