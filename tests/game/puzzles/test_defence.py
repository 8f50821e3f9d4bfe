"""An attack is shared as a code and defended as a level. Rankings cover both sides."""

from __future__ import annotations

import csv
from dataclasses import replace
from functools import cache

import pytest

from capgame.cli.app import run
from capgame.errors import BadInput, NotVerified
from capgame.game.headless import run_level
from capgame.game.puzzles.defence import (
    SHORT_FORM_PREFIX,
    attack_price,
    build_defence_level,
    first_forbidden_answer,
    original_puzzle,
)
from capgame.game.puzzles.puzzle import build_puzzle
from capgame.game.puzzles.runner import run_attack
from capgame.game.runs import ScoredRun
from capgame.i18n import tr
from capgame.levels.catalogue import find_level, load_all_puzzles
from capgame.levels.loader import load_text
from capgame.records.share_code import decode_run, encode_run
from capgame.records.verification import Unverified, verify
from tests.game.puzzles.clusters import LEASE, script
from tests.support.quotes import QuotableText, quote

WATCH = find_level("the-slow-watch")
PAR = WATCH.puzzle_spec.script
DEARER = (*PAR, *script("[{at: 12s, for: 1s, pause: n3}]"))
IN_VAIN = script("[{at: 3s, cut: n1 | *}]")


@cache
def code(faults, *moves):
    level = build_defence_level(WATCH, faults)
    return encode_run(ScoredRun(level, run_level(level, moves=moves).result))


@pytest.mark.slow
@pytest.mark.parametrize("puzzle", [one for one in load_all_puzzles() if one.puzzle_spec.par], ids=lambda one: one.id)
def test_undefended_attack_gives_the_anomaly_that_the_attacker_saw(puzzle):
    level = build_defence_level(puzzle, puzzle.puzzle_spec.script)
    result = run_level(level).result
    seen = run_attack(build_puzzle(puzzle), puzzle.puzzle_spec.script).violation
    assert (level.is_attack, level.is_puzzle, attack_price(level)) == (True, False, puzzle.puzzle_spec.par)
    assert not result.won
    assert first_forbidden_answer(ScoredRun(level, result)).kind == seen.kind
    assert seen.sentence in [wrong.sentence for wrong in result.anomalies]


@pytest.mark.slow
def test_defender_wins_by_tuning_the_responsible_knob():
    level = build_defence_level(WATCH, PAR)
    result = run_level(level, moves=["page 1 + 2s tune reads log"]).result
    assert result.won
    assert first_forbidden_answer(ScoredRun(level, result)) is None


@pytest.mark.slow
def test_the_code_of_an_attack_on_a_shipped_puzzle_is_short_and_verifies():
    replay = decode_run(code(PAR))
    assert len(code(PAR)) < 320
    assert original_puzzle(verify(replay).level) == WATCH


@pytest.mark.slow
def test_attack_code_embeds_a_custom_puzzle():
    level = build_defence_level(load_text(f"{LEASE}  par: 5\n"), PAR)
    again = verify(decode_run(encode_run(ScoredRun(level, run_level(level).result)))).level
    assert (again.hash, attack_price(again), original_puzzle(again)) == (level.hash, 5, None)


@pytest.mark.slow
def test_puzzle_with_a_changed_price_is_not_taken_for_the_shipped_one():
    cheap = load_text(WATCH.source.replace("price: 3", "price: 1").replace("par: 5", "par: 3"))
    assert original_puzzle(build_defence_level(cheap, PAR)) is None


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("old", "new", "error"),
    [
        ("at: 4s", "at: 5s", NotVerified),
        (WATCH.hash, "0" * 16, Unverified),
        (WATCH.hash, "../../x", Unverified),
        ("the-slow-watch", "../x", BadInput),
        ("cut:", "cat:", BadInput),
        ("[", "", BadInput),
    ],
)
def test_tampered_attack_script_is_rejected(old, new, error):
    replay = decode_run(code(PAR))
    assert replay.source.startswith(SHORT_FORM_PREFIX)
    assert old in replay.source
    with pytest.raises(error):
        verify(replace(replay, source=replay.source.replace(old, new)))


@pytest.mark.slow
def test_replay_says_what_an_attack_cost_and_what_it_broke(capsys):
    assert run(["replay", code(PAR)]) == 0
    output = capsys.readouterr()
    assert quote("puzzles.attack-summary", puzzle="The Slow Watch", price=5) + " " + quote(
        "puzzles.attack-broke"
    ) in QuotableText(output.out)
    assert output.err == ""


@pytest.mark.slow
def test_attacks_are_ranked_by_price_and_defences_by_score(tmp_path):
    runs = {
        "anna": code(DEARER), "ben": code(IN_VAIN), "cleo": code(PAR),
        "dan": code(PAR, "12s freeze n3"), "eve": code(PAR, "2s tune reads log"),
    }  # fmt: skip
    (tmp_path / "chat.txt").write_text("".join(f"{who}: {text}\n" for who, text in runs.items()))
    assert run(["rank", str(tmp_path / "chat.txt"), "--jobs", "1", "--csv", str(tmp_path / "all.csv")]) == 0
    rows = list(csv.DictReader((tmp_path / "all.csv").read_text(encoding="utf-8-sig").splitlines()))
    assert [(row["rank"], row["who"], row["outcome"], row["price"], row["level"]) for row in rows] == [
        ("1", "eve", "won", "", tr("puzzles.rank-defence", puzzle="the-slow-watch", attacker="cleo")),
        (
            "2",
            "dan",
            "lost",
            "",
            tr("puzzles.rank-defence", puzzle="the-slow-watch", attacker="cleo"),
        ),
        ("1", "cleo", "broken", "5", tr("puzzles.rank-attack", puzzle="the-slow-watch", price=5)),
        ("2", "anna", "broken", "6", tr("puzzles.rank-attack", puzzle="the-slow-watch", price=6)),
        ("3", "ben", "held", "2", tr("puzzles.rank-attack", puzzle="the-slow-watch", price=2)),
    ]
