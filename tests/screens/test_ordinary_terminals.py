"""The game on a pseudo-terminal that is not like the developer's."""

import os
import re
import signal
import sys
import unicodedata

import pytest

from capgame.errors import BadInput
from capgame.render.glyphs import ASCII_SUBSTITUTES
from capgame.render.narrow_glyphs import to_narrow
from capgame.render.text import text_width
from capgame.tui.terminal.ambiguous_width import PROBE_CHARACTERS, configured_width
from tests.support.terminals import Terminal

CLUSTER = ("playground", "--strategy", "raft")  # opens on a map
NODE = "n3"


def ambiguous(text):
    return {character for character in text if unicodedata.east_asian_width(character) == "A"}


def stop(terminal):
    os.kill(terminal.process, signal.SIGTERM)
    assert terminal.ended()[0] == 128 + signal.SIGTERM


def test_narrow_glyphs_fill_the_same_cells_and_leave_chinese_alone():
    text = "".join(ASCII_SUBSTITUTES) + "éя“值班”\x1b[0m"
    assert not ambiguous(to_narrow(text))
    assert text_width(to_narrow(text)) == text_width(text)
    assert to_narrow(text).endswith('"值班"\x1b[0m')


def test_invalid_ambiguous_width_is_rejected():
    with pytest.raises(BadInput, match="CAPGAME_AMBIGUOUS_WIDTH"):
        configured_width({"CAPGAME_AMBIGUOUS_WIDTH": "wide"})


@pytest.mark.soak
@pytest.mark.parametrize("cells", [1, 2])
def test_ambiguous_glyphs_are_replaced_if_the_terminal_draws_them_wide(tmp_path, cells):
    terminal = Terminal(tmp_path, "--lang", "zh")
    assert terminal.shows("\x1b[6n")
    terminal.type(f"\x1b[2;{1 + cells * len(PROBE_CHARACTERS)}R".encode())
    terminal.type(b"\x0f")  # the settings: drawn after the reply was read
    assert terminal.shows("cap-night")
    terminal.type(b"\x1b[F")
    terminal.resize(100, 30)
    redrawn = terminal.read(60, b"\x1b[30;1H").decode(errors="ignore")
    assert bool(ambiguous(redrawn)) is (cells == 1)
    assert re.search("[\u4e00-\u9fff]", redrawn)
    stop(terminal)


@pytest.mark.slow
@pytest.mark.parametrize(("ctype", "in_ascii"), [("", True), ("C.UTF-8", False)])
def test_the_c_locale_gets_ascii_unless_the_user_set_a_character_type(tmp_path, ctype, in_ascii):
    if ctype and sys.platform != "linux":
        pytest.skip("only Linux keeps the environment that a process started with")
    terminal = Terminal(tmp_path, *CLUSTER, LC_ALL="", LANG="C", LC_CTYPE=ctype)
    assert terminal.shows(NODE)
    assert terminal.shown.isascii() is in_ascii
    stop(terminal)


@pytest.mark.slow
@pytest.mark.parametrize("editor", ["not-installed", "false"])
def test_the_editor_screen_returns_and_keeps_the_reason_when_the_external_editor_fails(tmp_path, editor):
    terminal = Terminal(tmp_path, "edit", "my.yaml", VISUAL=editor)
    assert terminal.shows("ctrl+s")
    terminal.type(b"\x07")
    assert terminal.shows(editor)
    terminal.resize(100, 30)
    assert editor.encode() in terminal.read(60, b"\x1b[30;1H")
    stop(terminal)


@pytest.mark.slow
def test_regions_have_a_distinct_background_in_256_colours(tmp_path):
    terminal = Terminal(tmp_path, *CLUSTER, COLORTERM="", NO_COLOR="")
    assert terminal.shows(NODE)
    stop(terminal)
    edges = re.findall(r"38;5;(\d+);48;5;(\d+)m *▗", terminal.shown.decode(errors="ignore"))
    assert edges
    assert all(area != background for area, background in edges)
