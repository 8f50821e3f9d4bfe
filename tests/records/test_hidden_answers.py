"""A run of somebody's own level can be shared without its plays and comments."""

import re
from dataclasses import replace

import pytest

from capgame.game.headless import run_level
from capgame.levels.answers import without_answers
from capgame.levels.catalogue import find_level, load_all_levels
from capgame.levels.loader import load_text
from capgame.records.share_code import decode_run
from capgame.records.verification import verify
from capgame.tui.sharing.screens import share_screen
from tests.support.command import capgame
from tests.support.players import playing

TEXT = """\
# secret: freeze the lake
capgame: 1
id: inn
title: "Inn #1"
story: >  # secret too
  Two desks let the same rooms.
x-moves: &moves [1234ms freeze n3]
cluster:
  regions:
    town: {nodes: n1 n2, clients: &rate 2/s}
    lake: {nodes: n3, clients: *rate}  # secret again
strategies: {crdt: , raft: {leader: n1}}
workload: {kind: tickets, seats: 8, reserve: 100%}
duration: 6s
faults: [{at: 1s, for: 4s, cut: town | lake}]
moves: {allow: [freeze]}
score: {uptime: 40%, correctness: 70%}
plays:
  - {name: reference, moves: *moves}
lesson: {without: [freeze]}
hints: [Which desk is cut off?]
"""
LEVEL = load_text(TEXT)
SPOILERS = "secret", "1234ms", "lesson:"


def spoilers_in(text):
    return [word for word in SPOILERS if word in text]


def level_in_code(text):
    return decode_run(re.search(r"cap1:\w+", text)[0]).source


def test_everything_but_the_answers_stays():
    challenge = load_text(without_answers(LEVEL).source)
    assert spoilers_in(challenge.source) == []
    assert replace(challenge, source=TEXT, plays=LEVEL.plays, lesson=LEVEL.lesson) == LEVEL


@pytest.mark.slow
def test_a_copy_of_every_shipped_level_loses_only_its_answers():
    for shipped in load_all_levels():
        level = load_text(shipped.source)
        challenge = load_text(without_answers(level).source)
        assert not challenge.plays
        assert replace(challenge, source=level.source, plays=level.plays, lesson=level.lesson) == level


@pytest.mark.parametrize("escape", ["\\u2028", "\\x85", "\\x92", "\\x7f", "\\ufeff", "\\t"])
def test_an_escaped_character_stays_escaped(escape):
    level = load_text(TEXT.replace("Inn #1", f"Inn{escape}one"))
    assert load_text(without_answers(level).source).title == level.title


def test_a_level_without_answers_keeps_its_text():
    challenge = without_answers(LEVEL)
    plain = load_text(challenge.source.replace("#", "No. "))
    assert without_answers(plain) is plain
    assert without_answers(find_level("first-cut")).plays


@pytest.mark.slow
@pytest.mark.parametrize(("flag", "expected"), [((), list(SPOILERS)), (("--hide-answers",), [])])
def test_the_commands_hide_the_answers_only_when_asked(tmp_path, flag, expected):
    level, whole, saved, again, report = (
        tmp_path / name for name in ("inn.yaml", "whole.capreplay", "a.capreplay", "b.capreplay", "r.md")
    )
    level.write_text(TEXT, encoding="utf-8")
    capgame("run", str(level), "--save", str(whole))
    capgame("run", str(level), "--save", str(saved), *flag)
    printed = capgame("replay", str(whole), "--save", str(again), *flag).stdout
    capgame("report", str(whole), "--out", str(report), *flag)
    texts = (
        saved.read_text("utf-8"),
        again.read_text("utf-8"),
        *map(level_in_code, (printed, report.read_text("utf-8"))),
    )
    assert [spoilers_in(text) for text in texts] == [expected] * 4
    assert capgame("replay", str(saved)).returncode == 0


@pytest.mark.slow
def test_the_invitation_does_not_lead_to_the_answers(tmp_path):
    whole, hidden = tmp_path / "whole.capreplay", tmp_path / "hidden.capreplay"
    (tmp_path / "inn.yaml").write_text(TEXT, encoding="utf-8")
    capgame("run", str(tmp_path / "inn.yaml"), "--save", str(whole))
    code = re.search(r"cap1:\w+", capgame("replay", str(whole)).stdout)[0]
    for source in (code, str(whole)):
        printed = capgame("replay", source, "--hide-answers").stdout
        assert spoilers_in(level_in_code(printed.partition("capgame try")[2].splitlines()[0])) == []
        printed = capgame("replay", source, "--hide-answers", "--save", str(hidden)).stdout
        assert hidden.name in printed.partition("capgame try")[2].splitlines()[0]


def test_the_flag_is_refused_where_nothing_is_written():
    completed = capgame("run", "first-cut", "--hide-answers")
    assert (completed.returncode, completed.stdout) == (2, "")
    assert "--save" in completed.stderr


@pytest.mark.slow
async def test_the_share_screen_hides_the_answers_until_the_author_adds_them(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    result = run_level(LEVEL).result
    async with playing(tmp_path / "saves", size=(80, 24)) as player:
        screen = share_screen(LEVEL, result)
        await player.app.push_screen(screen)
        await player.until(lambda: "without its plays" in player.text and "cap1:" in player.text)
        assert spoilers_in(level_in_code(screen.view.line)) == []
        assert verify(decode_run(screen.view.line)).result.digest == result.digest
        assert screen.scroll_area.max_scroll_y == 0
        await player.press("s", "a")
        await player.until(lambda: "with its plays" in player.text)
        assert level_in_code(screen.view.line) == TEXT
        await player.press("s")
        assert sorted(len(spoilers_in(path.read_text("utf-8"))) for path in tmp_path.glob("*.capreplay")) == [0, 3]
