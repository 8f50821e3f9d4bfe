"""The lint of a level whose lesson is the choice of strategy."""

import pytest

from capgame.authoring.lint.linter import lint_level
from capgame.authoring.lint.outcome_cache import OutcomeCache
from capgame.authoring.lint.pack_rules import pack_warnings
from capgame.errors import BadInput
from capgame.i18n import tr
from capgame.levels.loader import load_text
from capgame.runtime.pools.processes import ProcessPool

LEVEL = """\
capgame: 1
id: pick
title: Pick
act: 2
cluster:
  regions:
    us: {nodes: n1 n2, clients: 6/s}
    eu: {nodes: n3, clients: 6/s}
  rtt: {inside: 2ms, us~eu: 80ms}
strategies:
  raft: {leader: n1}
  crdt: {}
workload: {kind: counter, keys: 2, add: 10%, read: 90%}
deadline: 400ms
duration: 20s
seed: KIWI
faults:
  - {at: 1s, for: 18s, cut: us | eu}
score: {model: eventual, uptime: 75%}
plays:
  - {name: reference, strategy: crdt, expect: [stars is 3]}
  - {name: best raft, strategy: raft, expect: [outcome is lost]}
lesson: {choice: on}
"""
BEST_RAFT = "  - {name: best raft, strategy: raft, expect: [outcome is lost]}\n"
RAFT_WINS = (BEST_RAFT, "  - {name: best raft, strategy: raft, moves: [page 1 + 4s reads n3 stale]}\n")
ALLOW_READS = ("plays:", "moves: {budget: 1, allow: [reads], from: page}\nplays:")


def changed(*changes):
    text = LEVEL
    for old, new in changes:
        assert old in text, old
        text = text.replace(old, new)
    return load_text(text, "pick.yaml")


@pytest.fixture(scope="module")
def findings(tmp_path_factory):
    remembered = OutcomeCache(tmp_path_factory.mktemp("runs"))
    with ProcessPool(1) as pool:
        yield lambda *changes: lint_level(changed(*changes), pool, remembered).findings


@pytest.mark.soak
def test_choice_level_may_give_three_stars_without_a_move(findings):
    assert findings() == ()
    assert "stars" in {finding.rule for finding in findings(("lesson: {choice: on}\n", ""))}


def test_every_offer_needs_a_best_play_that_uses_it(findings):
    for replacement in ("", "  - {name: best raft, strategy: crdt, expect: [stars is 3]}\n"):
        (finding,) = (finding for finding in findings((BEST_RAFT, replacement)) if not finding.is_note)
        assert (finding.rule, finding.tried) == ("choice", "raft")


@pytest.mark.slow
def test_a_losing_offer_is_tried_with_single_moves(findings):
    (finding,) = findings(ALLOW_READS)
    assert finding.rule == "choice"
    assert "reads n3 stale" in finding.rerun_command


@pytest.mark.slow
def test_a_losing_offer_is_tried_with_numeric_knobs(findings):
    (finding,) = findings(
        ("raft: {leader: n1}", "raft: {is: quorum, r: 2, w: 2, sloppy: off}"),
        ("kind: counter, keys: 2, add: 10%, read: 90%", "kind: register, keys: 2, reads: 90%"),
        ("plays:", "moves: {budget: 1, allow: [tune], knobs: [r], from: page}\nplays:"),
    )
    assert "tune r 1" in finding.rerun_command


@pytest.mark.slow
def test_choice_that_makes_no_difference_is_reported(findings):
    (finding,) = findings(("uptime: 75%", "uptime: 40%"), (", expect: [outcome is lost]", ""))
    assert finding.rule == "choice"
    assert tr("lint.choice-same") in finding.happened


@pytest.mark.slow
def test_one_script_that_wins_with_every_offer_is_reported(findings):
    route = "moves: [page 1 + 1s route eu n1], expect: [stars is 3]"
    (finding,) = findings(
        ("cut: us | eu", "cut: n3 | n1 n2"),
        ("uptime: 75%", "uptime: 72%"),
        ("plays:", "moves: {budget: 1, allow: [route], from: page}\nplays:"),
        ("strategy: crdt, expect: [stars is 3]", f"strategy: crdt, {route}"),
        ("expect: [outcome is lost]", route),
        ("uptime: 72%", "uptime: 72%, stars: [700, 800]"),
        ("lesson:", "  - {name: idle, strategy: crdt, expect: [stars is 3]}\nlesson:"),
    )
    assert (finding.rule, finding.tried) == ("choice", "4s route eu n1")


def test_all_offers_may_win_if_they_need_different_moves(findings):
    assert findings(ALLOW_READS, RAFT_WINS) == ()


def test_lesson_that_names_a_move_restores_the_idle_must_lose_rule(findings):
    found = findings(ALLOW_READS, RAFT_WINS, ("{choice: on}", "{choice: on, without: [reads]}"))
    assert {finding.rule for finding in found} == {"left-alone", "lesson"}


def test_choice_level_gets_no_nothing_new_warning():
    again = ("id: pick", "id: again"), ("act: 2", "act: 3")
    assert list(pack_warnings([changed(), changed(*again)], [])) == []
    plain = changed(*again, ("lesson: {choice: on}\n", ""))
    assert [warning.rule for warning in pack_warnings([changed(), plain], [])] == ["nothing-new"]


@pytest.mark.parametrize("lesson", ["{}", "{choice: off}", "{foresight: Planned.}"])
@pytest.mark.slow
def test_a_lesson_must_name_a_move_or_the_choice(lesson):
    with pytest.raises(BadInput, match=r"pick.yaml:\d+.*lesson"):
        changed(("{choice: on}", lesson))
