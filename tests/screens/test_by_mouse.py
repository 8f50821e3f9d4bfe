"""Navigating by mouse alone on the smallest terminal."""

import pytest
from players import playing

from capgame.i18n import tr
from capgame.render.canvas import Canvas
from capgame.render.footer import draw_key_hints
from capgame.render.glyphs import RenderMode
from capgame.render.palette import DARK_PALETTE
from capgame.tui.home.screen import HomeScreen, footer_keys
from capgame.tui.playground.screen import PlaygroundScreen
from capgame.tui.widgets.appearance import key_label_overrides


@pytest.mark.slow
async def test_clicks_open_the_playground_return_home_and_quit(tmp_path):
    async with playing(tmp_path, size=(80, 24), won=True) as player:
        await player.click("c " + tr("packs.next-key"))  # any campaign but On Call lists the other modes
        await player.click(tr("home.playground-name"))
        await player.until(
            lambda: isinstance(player.app.screen, PlaygroundScreen) and "esc " + tr("keys.home") in player.text
        )
        await player.click("esc " + tr("keys.home"))
        await player.until(lambda: isinstance(player.app.screen, HomeScreen))
        await player.click("q " + tr("keys.quit"))
        assert player.app._exit


@pytest.mark.parametrize("ink", [RenderMode.FULL, RenderMode.ASCII])
def test_every_home_key_hint_fits_at_every_width(ink):
    """Key labels are longer in ASCII mode."""
    for width in range(80, 200):
        canvas = Canvas(width, 1, DARK_PALETTE, ink)
        canvas.key_labels = key_label_overrides(ink, {})
        draw_key_hints(canvas, footer_keys(width))
        assert all(label in canvas.text() for _, label in footer_keys(width)), width
