"""In ASCII mode every glyph has a substitute, and no two keys look alike."""

import ast
from pathlib import Path

import pytest

import capgame
from capgame.i18n import tr
from capgame.playground.own_levels import register_own_level
from capgame.records.progress import Progress
from capgame.render.footer import draw_key_hints
from capgame.render.glyphs import ASCII_SUBSTITUTES, BRAILLE_BASE, RenderMode
from capgame.render.state import RenderState
from capgame.tui.playground.my_levels_screen import MyLevelsScreen
from capgame.tui.preferences.options import PlayerOptions
from capgame.tui.widgets.appearance import key_label_overrides
from tests.support.players import playing


def strings(path):
    tree = ast.parse(path.read_text(encoding="utf-8"))
    prose = {id(node.value) for node in ast.walk(tree) if isinstance(node, ast.Expr)}  # docstrings
    return (node.value for node in ast.walk(tree) if isinstance(node, ast.Constant) and id(node) not in prose)


@pytest.mark.slow
def test_every_glyph_in_screen_code_has_an_ascii_substitute():
    top = Path(capgame.__file__).parent
    paths = [path for folder in ("render", "tui", "sim/moves", "views") for path in (top / folder).rglob("*.py")]
    not_drawn = ("keyboard_layouts.py", "narrow_glyphs.py", "ambiguous_width.py")  # keys, and a terminal's glyphs
    paths = [path for path in paths if path.name not in not_drawn and path.parent.name != "report"]
    signs = {sign for path in paths for text in strings(path) if isinstance(text, str) for sign in text}
    unknown = {
        sign
        for sign in signs - ASCII_SUBSTITUTES.keys()
        if not sign.isascii() and not BRAILLE_BASE <= ord(sign) <= BRAILLE_BASE + 255
    }
    assert unknown == {"\N{WORD JOINER}"}  # it guides line breaking, and is removed before drawing


def test_enter_and_left_have_distinct_ascii_labels():
    footer = RenderState(mode=RenderMode.ASCII, key_labels=key_label_overrides(RenderMode.ASCII, {})).canvas(40, 1)
    draw_key_hints(footer, (("↵", "play"), ("←", "back")))
    assert footer.text() == " enter play  < back"
    assert footer.click_target_at(2, 0) == ("key", "enter")


@pytest.mark.slow
async def test_home_key_hint_fits_in_my_levels_footer_in_ascii_mode(tmp_path):
    """A player with only a mouse needs it, and ASCII key names are longer."""
    progress = Progress(tmp_path)
    register_own_level(progress, Path(__file__).parents[1] / "game" / "ledger" / "cases" / "force.yaml", "Two clusters")
    async with playing(tmp_path, size=(80, 24), home=True, options=PlayerOptions(ink=RenderMode.ASCII)) as player:
        await player.app.push_screen(MyLevelsScreen(progress))
        await player.until(lambda: tr("keys.build-on") in player.text)
        assert "esc " + tr("keys.home") in player.text
