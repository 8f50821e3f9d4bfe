"""A run of somebody's own level is shared without its plays and comments, unless they are asked for."""

import re
from dataclasses import replace
from pathlib import Path

import pytest

import capgame as api
from capgame.cli.commands import site
from capgame.game.headless import run_level
from capgame.game.puzzles.attempt import check_scored
from capgame.game.puzzles.defence import build_defence_level
from capgame.game.results.schema import RULES_VERSION
from capgame.game.runs import ScoredRun
from capgame.levels.answers import without_answers
from capgame.levels.catalogue import find_level, load_all_levels
from capgame.levels.loader import load_text
from capgame.playground.codes import decode_playground, encode_playground
from capgame.playground.state import PlaygroundState
from capgame.records.share_code import decode_run, encode_run
from capgame.records.verification import verify
from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.kinds import FaultKind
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


def spoilers_shared(text):
    """Return the spoilers in a text, and in the level of every share code in it."""
    levels = [decode_run(code).source for code in re.findall(r"cap1:\w+", text)]
    return spoilers_in("\n".join([text, *levels]))


@pytest.fixture
def whole_replay(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("inn.yaml").write_text(TEXT, encoding="utf-8")
    capgame("run", "inn.yaml", "--save", "whole.capreplay", "--include-answers")
    return "whole.capreplay"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("flags", "expected"), [((), []), (("--hide-answers",), []), (("--include-answers",), list(SPOILERS))]
)
def test_every_command_shares_the_answers_only_when_asked(whole_replay, flags, expected):
    capgame("run", "inn.yaml", "--save", "run.capreplay", *flags)
    printed = capgame("replay", whole_replay, "--save", "replay.capreplay", *flags).stdout
    capgame("report", whole_replay, "--out", "r.md", "--out", "r.html", *flags)
    names = ("run.capreplay", "replay.capreplay", "r.md", "r.html")
    shared = {name: Path(name).read_text("utf-8") for name in names} | {"printed": printed}
    assert {name: spoilers_shared(text) for name, text in shared.items()} == dict.fromkeys(shared, expected)
    assert [capgame("replay", name).returncode for name in names] == [0] * len(names)


@pytest.mark.slow
def test_nothing_else_that_a_command_makes_of_a_replay_has_the_answers(whole_replay):
    capgame("report", whole_replay, "--out", "r.svg", "--out", "r.cast")
    capgame("rank", whole_replay, "--csv", "ranking.csv", "--html", "ranking.html")
    shared = {name: Path(name).read_text("utf-8") for name in ("r.svg", "r.cast", "ranking.csv", "ranking.html")}
    shared["json"] = capgame("replay", whole_replay, "--json").stdout
    shared["diff"] = capgame("diff", whole_replay, whole_replay).stdout
    assert {name: spoilers_shared(text) for name, text in shared.items()} == {name: [] for name in shared}


def test_the_code_in_the_advice_on_an_older_replay_has_no_answers(whole_replay):
    older = Path(whole_replay).read_text("utf-8").replace(f"rules: {RULES_VERSION}", "rules: 20")
    completed = capgame("replay", "-", given=re.sub(r"(?m)^score: \d+", "score: 1", older))
    assert "cap1:" in completed.stderr
    assert spoilers_shared(completed.stderr) == []


@pytest.mark.parametrize(("options", "expected"), [({}, []), ({"include_answers": True}, list(SPOILERS))])
def test_the_api_shares_the_answers_only_when_asked(tmp_path, options, expected):
    (tmp_path / "inn.yaml").write_text(TEXT, encoding="utf-8")
    result = api.run(tmp_path / "inn.yaml")
    saved = result.save_replay(tmp_path / "inn.capreplay", **options).read_text("utf-8")
    assert spoilers_shared(saved) == spoilers_shared(result.share_code(**options)) == expected
    assert api.verify(result.share_code(**options)) == result


def test_a_playground_is_shared_without_the_answers_of_the_level_that_it_came_from():
    received = decode_playground(encode_playground(PlaygroundState(TEXT)))
    assert spoilers_in(received.text) == []
    assert received.level.hash == LEVEL.hash


def test_an_attack_on_somebodys_own_puzzle_is_shared_without_its_comments():
    puzzle = load_text(f"# secret\n{find_level('confirmed').source}".replace("id: confirmed", "id: mine"))
    attacked = build_defence_level(puzzle, [Fault(1_000_000, FaultKind.CRASH, "n1", 1_000_000)])
    assert spoilers_shared(encode_run(ScoredRun(attacked, run_level(attacked).result))) == []


def test_a_puzzle_is_shared_without_its_scripts_and_can_still_be_scored():
    puzzle = load_text(find_level("confirmed").source.replace("id: confirmed", "id: mine"))
    received = load_text(without_answers(puzzle).source)
    assert puzzle.puzzle_spec.script
    assert received.puzzle_spec == replace(puzzle.puzzle_spec, script=(), obvious=(), remedy="")
    check_scored(received)


def test_a_site_publishes_a_level_with_its_plays_but_without_its_comments(tmp_path, monkeypatch):
    published = []
    monkeypatch.setattr(site, "write_site", lambda _folder, _title, levels, *_: published.extend(levels) or 0)
    (tmp_path / "inn.yaml").write_text(TEXT, encoding="utf-8")
    assert capgame("site", str(tmp_path / "public"), "--level", str(tmp_path / "inn.yaml")).returncode == 0
    assert [spoilers_in(level.source) for level in published] == [["1234ms", "lesson:"]]


@pytest.mark.slow
def test_the_invitation_does_not_lead_to_the_answers(tmp_path):
    whole, hidden = tmp_path / "whole.capreplay", tmp_path / "hidden.capreplay"
    (tmp_path / "inn.yaml").write_text(TEXT, encoding="utf-8")
    capgame("run", str(tmp_path / "inn.yaml"), "--save", str(whole), "--include-answers")
    code = re.search(r"cap1:\w+", capgame("replay", str(whole), "--include-answers").stdout)[0]
    for source in (code, str(whole)):
        printed = capgame("replay", source).stdout
        assert spoilers_in(level_in_code(printed.partition("capgame try")[2].splitlines()[0])) == []
        printed = capgame("replay", source, "--save", str(hidden)).stdout
        assert hidden.name in printed.partition("capgame try")[2].splitlines()[0]


def test_the_two_flags_are_refused_together(tmp_path):
    completed = capgame("run", "first-cut", "--save", str(tmp_path / "a"), "--hide-answers", "--include-answers")
    assert (completed.returncode, list(tmp_path.iterdir())) == (2, [])


@pytest.mark.parametrize("flag", ["--hide-answers", "--include-answers"])
def test_a_flag_is_refused_where_nothing_is_written(flag):
    completed = capgame("run", "first-cut", flag)
    assert (completed.returncode, completed.stdout) == (2, "")
    assert "--save" in completed.stderr


@pytest.mark.slow
async def test_the_share_screen_hides_the_answers_until_the_author_adds_them(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    result = run_level(LEVEL).result
    async with playing(tmp_path / "saves", size=(80, 24)) as player:
        screen = share_screen(ScoredRun(LEVEL, result))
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
