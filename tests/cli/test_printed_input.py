"""What the game prints can be typed back: times, the line of moves, and level numbers."""

import json
import re

import pytest

from capgame.cli.run_options import split_inline_moves
from capgame.errors import BadInput
from capgame.game.headless import run_level
from capgame.i18n import tr, using_language
from capgame.levels.campaign import position_label
from capgame.levels.catalogue import find_level, load_main_campaign, name_for_number
from capgame.levels.loader import load_text
from capgame.render.report.text import text_report
from capgame.sim.moves.parser import parse_timed_move, split_script
from tests.support.command import capgame

LEVEL = """\
capgame: 1
id: inn
cluster: {regions: {town: {nodes: n1 n2, clients: 2/s}, lake: {nodes: n3, clients: 2/s}}}
strategies: [crdt]
workload: {kind: tickets, seats: 30, reserve: 100%}
duration: 15s
moves: {budget: 20, allow: [freeze]}
score: {uptime: 10%}
"""
MOVES = ["8s freeze n3", "1m5.5s thaw n3"]


def lines_of(text):
    return [parse_timed_move(move).line for _, move in split_script(text)]


@pytest.mark.parametrize(
    "text",
    [
        "# stop the desk\r8s freeze n3\r1m5.5s thaw n3\r",
        "# stop the desk\r\n8s freeze n3  # now\r\n\r\n1m5.5s thaw n3",
        "0:08 freeze n3\n1:05.5 thaw n3\n",
        "moves: 8s freeze n3 · 1m5.5s thaw n3",
        "moves: 8s freeze n3 . 1m5.5s thaw n3",
        "操作：8s freeze n3 · 1m5.5s thaw n3",
        "8s freeze n3, 1m5.5s thaw n3",
    ],
)
def test_a_script_gives_the_same_moves_however_it_is_written(text):
    assert lines_of(text) == MOVES


@pytest.mark.parametrize("time", ["0:8", "0:60", "1:00:00", "0:08s", ":08", "8"])
def test_a_time_that_no_clock_shows_is_refused(time):
    with pytest.raises(BadInput):
        parse_timed_move(f"{time} freeze n3")


@pytest.mark.parametrize(
    ("value", "moves"),
    [
        ("8s freeze n3 · page 1 + 9s thaw n3", ["8s freeze n3", "page 1 + 9s thaw n3"]),
        ("8s freeze n3  # now\n9s thaw n3", ["8s freeze n3", "9s thaw n3"]),
        ("8s freeze\nn3", ["8s freeze\nn3"]),
    ],
)
def test_an_argument_holds_one_move_or_several(value, moves):
    assert list(split_inline_moves([value])) == moves


def test_an_error_names_its_line_whatever_the_line_ends(tmp_path):
    script = tmp_path / "moves.txt"
    script.write_bytes(b"8s route eu n1\r\rnotes: 9s route eu home")
    assert "moves.txt:3" in capgame("run", "first-cut", "--moves", str(script)).stderr


@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "zh_CN"])
def test_the_printed_moves_are_exact_and_complete(language):
    moves = [f"{second}.012345s {verb} n3" for second, verb in enumerate(["freeze", "thaw"] * 6, 1)]
    with using_language(language):
        report = text_report(run_level(load_text(LEVEL), moves=moves))
    printed = [line for line in report.splitlines() if ".012345s" in line and not line.startswith("capgame")]
    assert len(printed) > 3
    assert lines_of("\n".join(printed)) == moves


def test_one_move_option_takes_the_whole_line(tmp_path):
    (tmp_path / "inn.yaml").write_text(LEVEL, encoding="utf-8")
    line = "moves: 0:02 freeze n3 · 4s thaw n3"
    completed = capgame("run", str(tmp_path / "inn.yaml"), "--move", line, "--until", "0:06", "--json")
    assert [move["at_us"] for move in json.loads(completed.stdout)["moves"]] == [2_000_000, 4_000_000]


def test_moves_copied_from_a_sentence_get_advice_that_works(tmp_path):
    (tmp_path / "inn.yaml").write_text(LEVEL, encoding="utf-8")
    command = ("run", str(tmp_path / "inn.yaml"), "--until", "0:06", "--json", "--move")
    refused = capgame(*command, "freeze n3 at 0:02; thaw n3 at 0:04.5.")
    advised = " ".join(refused.stderr.split()).partition(" try ")[2]
    moves = json.loads(capgame(*command, advised).stdout)["moves"]
    assert [move["at_us"] for move in moves] == [2_000_000, 4_500_000]


@pytest.mark.parametrize("text", ["freeze n3 at 0:02 and thaw n3 at 0:04", "2s freeze n3; thaw n3 at 0:04"])
def test_no_spelling_is_advised_that_would_drop_a_move(text):
    with pytest.raises(BadInput) as refusal:
        parse_timed_move(text)
    assert tr("moves.time-first") not in str(refusal.value)


@pytest.mark.parametrize("text", ["freze n3 at 0:24", "freeze n3 at 0:02; thaw at 0:04"])
def test_a_mistyped_move_from_a_sentence_is_named_instead_of_advised(text):
    with pytest.raises(BadInput) as refusal:
        parse_timed_move(text)
    assert tr("moves.time-first") not in str(refusal.value)
    assert ("did you mean freeze" if "freze" in text else "thaw NODE") in str(refusal.value)


def test_every_number_on_the_home_screen_names_its_level():
    levels = load_main_campaign().levels
    assert [name_for_number(position_label(level)) for level in levels] == [level.id for level in levels]
    assert [name_for_number(text) for text in ("99", "0", "1z", "first-cut")] == ["99", "0", "1z", "first-cut"]


def test_an_id_or_a_file_wins_over_a_number(tmp_path, monkeypatch):
    (tmp_path / "3.yaml").write_text(LEVEL.replace("id: inn", "id: '3'"), encoding="utf-8")
    assert name_for_number("3", [tmp_path]) == "3"
    monkeypatch.chdir(tmp_path)
    assert name_for_number("3") == "3.yaml"


def test_other_commands_name_the_id_for_a_number():
    with pytest.raises(BadInput, match="did you mean sold-out"):
        find_level("1")


def test_all_invalid_lines_of_a_script_are_reported_with_their_numbers(tmp_path):
    script = tmp_path / "moves.txt"
    script.write_text("route eu n1\n16s route eu n1\n20s rout eu n1\n")
    refused = capgame("run", "first-cut", "--moves", str(script))
    assert refused.returncode == 2
    assert re.findall(r"moves\.txt:(\d+)", refused.stderr) == ["1", "3"]
