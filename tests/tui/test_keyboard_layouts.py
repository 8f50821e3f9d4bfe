"""Keys from other layouts, input methods and the kitty keyboard protocol."""

import pytest
from textual._xterm_parser import XTermParser

from capgame.i18n import tr
from capgame.tui.app.settings_screen import SettingsScreen
from capgame.tui.preferences.keys import Keymap
from capgame.tui.terminal.keyboard_layouts import normalize_key
from tests.support.players import CONSOLE_OPEN, playing

LEFT_SHIFT = "\x1b[57441;2u"


def parse(sequence):
    return list(XTermParser().feed(sequence))


async def send(player, sequence):
    for event in parse(sequence):
        player.app.post_message(event)
        await player.look()
        await player.look()


@pytest.mark.parametrize(
    ("sequence", "key", "character"),
    [
        ("r", "r", "r"), ("к", "r", "к"), ("С", "C", "С"), ("Ж", "colon", "Ж"), ("ρ", "r", "ρ"), ("ר", "r", "ר"),
        ("ق", "r", "ق"), ("ㄱ", "r", "ㄱ"), ("：", "colon", "："), ("？", "question_mark", "？"), ("ｒ", "r", "ｒ"),
        ("。", "full_stop", "。"), ("【", "left_square_bracket", "【"), ("\u3000", "space", " "), ("٢", "2", "٢"),
        ("é", "é", "é"), ("人", "人", "人"),
        ("\x1b[1082;5u", "ctrl+r", None), ("\x1b[1082;;1082u", "r", "к"), ("\x1b[99;2u", "C", "C"),
        ("\x1b[57413u", "plus", "+"), ("\x1b[57413;129;43u", "plus", "+"), ("\x1b[57412u", "minus", "-"),
        ("\x1b[57409u", "full_stop", "."), ("\x1b[9;2u", "shift+tab", None),
    ],
)  # fmt: skip
def test_a_key_gets_the_name_that_bindings_use_and_keeps_its_text(sequence, key, character):
    (event,) = parse(sequence)
    once = normalize_key(event)
    assert (once.key, once.character) == (key, character)
    assert normalize_key(once) is once, "screens post keys back to the app"


def test_a_non_latin_key_that_the_player_has_bound_keeps_its_name():
    assert normalize_key(parse("к")[0], ["к"]).key == "к"


def test_a_modifier_that_an_older_version_saved_is_ignored():
    assert Keymap({"r": "left_shift", "t": "add", "z": "Z"}).rebound == {"z": "Z"}


@pytest.mark.slow
async def test_move_keys_work_on_a_russian_layout(tmp_path):
    async with playing(tmp_path, level=CONSOLE_OPEN) as player:
        await send(player, "ку1")  # r e 1
        await player.press("enter")
        await player.frames(2)
        assert [record.move.text for record in player.shift.live.session.operator.records] == ["route eu n1"]


@pytest.mark.slow
async def test_full_width_colon_opens_the_command_line_and_typed_text_is_kept(tmp_path):
    async with playing(tmp_path, level=CONSOLE_OPEN) as player:
        await send(player, "：к人")
        assert player.shift.move_input.line.value == "к人"
        assert not list(player.app._notifications)


@pytest.mark.slow
async def test_unmapped_characters_get_one_notification(tmp_path):
    async with playing(tmp_path) as player:
        await send(player, "你好")
        assert [note.message for note in player.app._notifications] == [tr("terminal.unmapped-key", character="你")]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("character", "notice"),
    [("é", "hold Shift"), ("š", "hold Shift"), ("Ě", "hold Shift"), ("&", "hold Shift"), ("ö", "ö"), ("ł", "ł")],
)
async def test_a_latin_layout_is_not_told_to_switch(tmp_path, character, notice):
    async with playing(tmp_path) as player:
        await send(player, character)
        (note,) = player.app._notifications
        assert notice in note.message
        assert "Latin" not in note.message


@pytest.mark.slow
async def test_rebinding_to_a_capital_waits_for_the_letter(tmp_path):
    async with playing(tmp_path) as player:
        await player.press("ctrl+o", "end", "enter")
        assert isinstance(player.app.screen, SettingsScreen)
        await send(player, LEFT_SHIFT + "\x1b[106;2;74u")
        assert list(player.app.options.keymap.rebound.values()) == ["J"]


@pytest.mark.parametrize("phrase", ["网络中断了", "分区" * 100], ids=len)
def test_an_input_methods_phrase_arrives_whole(phrase):
    sequence = f"\x1b[32;;{':'.join(str(ord(character)) for character in phrase)}u"
    assert "".join(event.character for event in parse(sequence)) == phrase
