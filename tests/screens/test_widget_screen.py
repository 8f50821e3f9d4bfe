"""What all pages of widgets share: key hints, scrolling, selection, inks and small terminals."""

import pytest
from textual import events
from textual.binding import Binding
from textual.geometry import Offset
from textual.selection import Selection

from capgame.render.canvas import Span
from capgame.render.glyphs import RenderMode
from capgame.tui.preferences.keys import Keymap
from capgame.tui.preferences.options import PlayerOptions
from capgame.tui.widgets.drawing import Drawing
from capgame.tui.widgets.text import Text, facts, heading, key_cap
from capgame.tui.widgets.widget_screen import WidgetScreen
from tests.random_input.events import drag_events
from tests.support.players import playing
from tests.support.quotes import quote

pytestmark = pytest.mark.slow


def draw_bar(canvas):
    canvas.put(0, 1, "█" * canvas.width)
    return 2


class Page(WidgetScreen):
    WIDE_HINTS = frozenset({"test.rare"})
    BINDINGS = (
        Binding("escape", "dismiss", "leave", id="test.leave"),
        Binding("m,n", "more", "more rows", id="test.more"),
        Binding("r", "more", "rarely", id="test.rare"),
    )
    rows = 1

    def page_title(self):
        return "A page"

    def compose_body(self):
        yield Text(heading("Café", "a note"), "\n", key_cap("m"), Span(" [b]fine[/b]", "ok"))
        yield Drawing(draw_bar)
        yield Text(facts((f"row {index}", "word " * 20 + "end") for index in range(self.rows)))

    def action_more(self):
        self.rows += 40
        self.repaint()


async def open_page(player):
    await player.app.push_screen(Page())
    await player.look()


def footer(player):
    return player.text.splitlines()[-1].strip()


async def test_hints_follow_the_bindings_the_width_and_the_need_to_scroll(tmp_path):
    options = PlayerOptions(ink=RenderMode.FULL, keymap=Keymap({"m": "x"}))
    async with playing(tmp_path, home=True, options=options) as player:
        await open_page(player)
        assert footer(player) == "x more rows   r rarely   esc leave"
        await player.resize(80, 24)
        await player.click("more rows")
        assert footer(player) == "x more rows  ↑↓ scroll  esc leave"
        assert "row 40" in player.page_text
        assert "row 40" not in player.text
        await player.press("end")
        assert "row 40" in player.text


async def test_dragging_selects_text_and_ctrl_c_copies_it_unwrapped(tmp_path):
    async with playing(tmp_path, home=True, size=(80, 24)) as player:
        await open_page(player)
        (x, y), (end_x, end_y) = player.where("word"), player.where("end")
        assert end_y == y + 1
        await player.drag((x, y), (end_x + 3, end_y))
        await player.until(lambda: quote("keys.copy-selection") in player.text)
        await player.press("ctrl+c")
        await player.until(lambda: player.app.clipboard)
        assert player.app.clipboard == "word " * 20 + "end"
        await player.press("ctrl+c")
        await player.app.workers.wait_for_complete()
        await player.look()
        assert player.app.return_code is None
        assert len(player.app._notifications) == 1
        await player.press("down", "ctrl+c")
        assert player.app.return_code == 0


@pytest.mark.parametrize("by_key", [False, True])
async def test_ctrl_c_neither_copies_nor_quits_once_the_selected_text_has_changed(tmp_path, by_key):
    async with playing(tmp_path, home=True) as player:
        await open_page(player)
        x, y = player.where("fine")
        for event in drag_events((x, y), (x + 3, y)):
            player.app.post_message(event)
        await player.until(player.app.screen.get_selected_text)
        if by_key:
            await player.press("m")
        else:
            player.app.screen.body.children[0].update("one line")
        await player.press("ctrl+c")
        assert (player.app.clipboard, player.app.return_code) == ("", None)
        assert quote("keys.copy-selection") not in player.text
        await player.press("ctrl+c")
        assert player.app.return_code == 0


def test_a_selection_beyond_the_text_is_empty():
    assert Text("one\n").get_selection(Selection(Offset(0, 1), Offset(2, 1)))[0] == ""
    assert Text("one\ntwo").get_selection(Selection(Offset(1, 1), Offset(2, 5)))[0] == "wo"


async def test_a_click_on_text_that_was_just_removed_does_nothing(tmp_path):
    async with playing(tmp_path, home=True) as player:
        await open_page(player)
        x, y = player.where("word")
        with player.app.batch_update():
            await player.app.screen.body.remove_children()
            await player.app.on_event(events.MouseDown(None, x, y, 0, 0, 1, False, False, False))
        await player.look()
        assert not player.app.screen.selections


async def test_ascii_ink_sends_only_ascii_and_reverses_key_caps(tmp_path):
    async with playing(tmp_path, home=True, options=PlayerOptions(ink=RenderMode.ASCII)) as player:
        await open_page(player)
        assert player.text.isascii()
        assert "Cafe ---" in player.text
        assert "#" * 116 in player.text
        x, y = player.where(" m  [b]fine[/b]")
        cap, word = (player.app.screen.get_style_at(x + offset, y) for offset in (1, 8))
        assert (cap.reverse, cap.color, word.reverse, word.color) == (True, None, False, None)


async def test_a_small_terminal_gets_a_notice_until_it_is_enlarged(tmp_path):
    async with playing(tmp_path, home=True, size=(60, 20)) as player:
        await open_page(player)
        assert quote("screens.enlarge") in player.text
        assert "word" not in player.text
        await player.resize(80, 24)
        await player.look()
        assert player.text.startswith(" A page\n")
        assert "word" in player.text


async def test_a_question_leaves_the_shift_visible_behind_it(tmp_path):
    async with playing(tmp_path) as player:
        await player.resume()
        await player.frames(2)
        await player.press("ctrl+c")
        assert quote("game.quit-text") in player.text
        assert quote("common.of-uptime") in player.text
