"""`capgame levels`, `strategies`, `faults` and `moves`, as tables and as JSON."""

from __future__ import annotations

import json

import pytest

from capgame.cli.app import run
from capgame.i18n import tr
from capgame.levels.template import new_level_text
from capgame.sim.moves import VERBS
from capgame.sim.nemesis.kinds import FAULTS
from capgame.strategies import STRATEGIES
from tests.support.quotes import QuotableText, quote

TABLES = (
    "strategies",
    "faults",
    "moves",
    *(f"strategies {name}" for name in STRATEGIES),
    *(f"faults {w}" for w in FAULTS),
    *(f"moves {verb}" for verb in VERBS),
)


def output_of(capsys: pytest.CaptureFixture[str], words: str) -> str:
    assert run(words.split()) == 0
    return capsys.readouterr().out


@pytest.mark.parametrize("words", TABLES)
def test_tables_fit_80_columns(capsys: pytest.CaptureFixture[str], words: str) -> None:
    assert max(map(len, output_of(capsys, words).splitlines())) <= 80


def test_strategies_json_describes_every_strategy_and_knob(capsys: pytest.CaptureFixture[str]) -> None:
    listed = {one["name"]: one for one in json.loads(output_of(capsys, "strategies --json"))["strategies"]}
    assert sorted(listed) == sorted(STRATEGIES)
    assert len(listed) == 8
    for name, one in listed.items():
        assert all(one[word] for word in ("title", "paper", "promises", "fails")), name
        assert set(one["verbs"]) <= set(VERBS)
        assert one["probes"] == dict(STRATEGIES[name].probes)
        for knob in one["knobs"]:
            assert all(knob[word] for word in ("name", "type", "takes", "help")), (name, knob)
            ranged = {
                "choice": "values",
                "switch": "values",
                "count": "low",
                "duration": "low_us",
                "interval": "low_us",
            }
            assert knob["type"] not in ranged or ranged[knob["type"]] in knob, (name, knob)


def test_faults_and_moves_json_list_every_kind(capsys: pytest.CaptureFixture[str]) -> None:
    """Each move lists the strategies that support it; moves on a machine work with all."""
    faults = json.loads(output_of(capsys, "faults --json"))["faults"]
    assert [row["word"] for row in faults] == list(FAULTS)
    assert all(row["help"] and row["example"] for row in faults)
    moves = {row["name"]: row for row in json.loads(output_of(capsys, "moves --json"))["moves"]}
    assert list(moves) == list(VERBS)
    assert moves["fence"]["strategies"] == list(STRATEGIES)
    assert moves["rebalance"]["strategies"] == ["escrow"]


def test_moves_table_names_the_strategies_of_a_strategy_specific_move(capsys: pytest.CaptureFixture[str]) -> None:
    words = QuotableText(" ".join(output_of(capsys, "moves").split()))
    assert quote("moves.rebalance") + " (escrow)" in words
    assert quote("moves.reconfigure") + " (raft, chain)" in words


@pytest.mark.parametrize(
    ("words", "expected"),
    [
        ("moves freeze", tr("cli.head-undone") + " thaw NODE"),
        ("faults cut", tr("cli.head-example") + " cut:"),
        ("strategies raft", "election-timeout"),
    ],
)
def test_name_argument_prints_details_or_suggests_the_nearest(
    capsys: pytest.CaptureFixture[str], words: str, expected: str
) -> None:
    assert expected in " ".join(output_of(capsys, words).split())
    assert run([*words.split()[:1], words.split()[1][:-1]]) == 2
    assert words.split()[1] in capsys.readouterr().err


@pytest.mark.parametrize("word", FAULTS)
def test_fault_details_show_the_pager_text_for_the_example_target(word, capsys):
    assert run(["faults", word]) == 0
    output = capsys.readouterr().out
    spelt = {"link": quote("faults.between", sides="n1 … n3"), "cut": quote("faults.out-of-reach", side="n3")}
    assert quote(
        f"faults.{word}-say", target=spelt.get(word, FAULTS[word].example.replace(" -> ", "→"))
    ) in QuotableText(output)


@pytest.mark.slow
def test_each_level_has_one_row_with_its_id_second_and_then_its_title(capsys, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "my-inn.yaml").write_text(new_level_text("my-inn"), encoding="utf-8")
    levels = json.loads(output_of(capsys, "levels --levels . --json"))["levels"]
    heading, *lines = output_of(capsys, "levels --levels .").splitlines()
    rows = [line.split(maxsplit=2)[1:] for line in lines if line.startswith(" ")]
    assert heading.split() == ["#", "level", "title"]
    assert sorted(rows) == sorted([level["id"], level["title"]] for level in levels)
    assert "my-inn" in lines[lines.index(tr("cli.your-levels")) + 1]


def test_strategies_have_the_games_one_line_and_papers_only_when_named(capsys):
    table = output_of(capsys, "strategies").partition("\n\n")[0]
    rows = dict(line.split(maxsplit=1) for line in table.splitlines()[1:])
    assert list(rows) == list(STRATEGIES)
    assert rows["raft"] == tr("cards.does-raft")
    assert rows["quorum"] == tr("cards.does-quorum", n=3, r=2, w=2)
    assert "Ongaro" in output_of(capsys, "strategies raft")
