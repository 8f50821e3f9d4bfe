"""A claim that names something unknown is an error wherever it is written, because negated it could never fail."""

import json
from dataclasses import replace

import pytest

from capgame.errors import BadInput, list_choices
from capgame.game.headless import run_level
from capgame.game.runs import ScoredRun
from capgame.game.scoring.budgets import RunOutcome
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.levels.editing.rewrite import replace_keys
from capgame.levels.expectations import ALLOWED_WORDS, ClaimFailed, ClaimHeld, Expectation
from capgame.levels.loader import load_text
from capgame.levels.playtest import load_playtest
from capgame.levels.validation.claims import claim_warnings
from capgame.records import replay_file
from capgame.records.verification import verify
from capgame.sim.nemesis.kinds import FAULTS
from tests.support.command import capgame

LEVEL = find_level("first-cut")  # n1 to n3, no contracts
# A claim, and what the error suggests.
UNKNOWN = [
    ("outcome is not lose", "lost"),
    ("outcome is not Won", "won"),
    ("outcome is not none", "won"),
    ("5s alive(n9) is no", "n1"),
    ("5s term(n9) is 0", "n1"),
    ("5s queue(eu) < 5", "n1"),
    ("5s leader is not n9", "n1"),
    ("5s primary is not eu", "n1"),
    ("5s served(europe, 2s) is none", "eu"),
    ("5s alive(n1) is not none", tr("claims.always-there")),
    ("5s wrong(0s) is 0", "2s"),
    ("5m alive(n1) is yes", "46s"),
    ("counts.stale-reads is 0", "counts.stale-read"),
    ("contracts.no-lost-write is not broken", "contracts.no-lost-writes"),
    ("contracts.no-lost-writes is not broken", "score.contracts"),
    ("contracts.no-lost-writes is not broke", "broken"),
    ("offer is not rafd", "raft"),
    ("strategy is not pb-async", "primary-backup"),
    ("stars is not 4", "3"),
    ("stars is not 2.5", "3"),
    ("score is not none", tr("claims.always-there")),
    ("counts.stale-read is not -1", tr("claims.count")),
    ("digest is not abc", "16"),
    ("seed is not TOOLONG", "KIWI"),
]


@pytest.mark.parametrize(("claim", "suggestion"), UNKNOWN)
def test_expect_option_rejects_an_unknown_name_before_the_run(claim, suggestion):
    ran = capgame("run", "first-cut", "--expect", claim)
    assert (ran.returncode, ran.stdout) == (2, "")
    assert suggestion in ran.stderr


@pytest.mark.sampled
@pytest.mark.parametrize(("claim", "suggestion"), UNKNOWN)
def test_unknown_name_in_a_play_or_playtest_claim_is_reported_at_its_line(claim, suggestion, tmp_path):
    plays = f"plays:\n  - name: a\n    expect: [{json.dumps(claim)}]\n"
    path = tmp_path / "a.playtest.yaml"
    path.write_text(f"level: first-cut\n{plays}", encoding="utf-8")
    level = plays + replace_keys(LEVEL.source, {"plays": None})
    for load, line in ((lambda: load_playtest(path), 4), (lambda: load_text(level), 3)):
        with pytest.raises(BadInput) as refused:
            load()
        (problem,) = refused.value.problems
        assert f":{line}:" in problem.where
        assert suggestion in str(problem)


def test_every_bad_claim_is_reported_at_once():
    ran = capgame("run", "first-cut", "--expect", "outcome is not lose", "--expect", "5s alive(n9) is no")
    assert ["lose" in line or "n9" in line for line in ran.stderr.splitlines()] == [True, True]


def test_claims_accept_exactly_the_run_outcomes():
    assert set(ALLOWED_WORDS["outcome"]) == set(RunOutcome)


@pytest.mark.parametrize(
    ("level", "claim", "stopped", "warned"),
    [
        ("first-cut", "score >= 0", False, True),
        ("first-cut", "score > 0", False, False),
        ("first-cut", "stars < 4", False, True),
        ("first-cut", "stars < 3", False, False),
        ("first-cut", "uptime <= 100%", False, True),
        ("first-cut", "5s served(eu, 2s) >= 0%", False, True),
        ("first-cut", "5s served(eu, 2s) <= 100%", False, True),
        ("first-cut", "5s served(eu, 2s) > 0%", True, False),
        ("first-cut", "counts.split-brain is 0", False, True),
        ("first-cut", "stars is 3", True, True),
        ("first-cut", "counts.stale-read is 0", True, True),
        ("first-cut", "offer is raft", True, False),
        ("first-cut", "outcome is not pending", False, True),
        ("first-cut", "outcome is not lost", True, True),
        ("first-cut", "outcome is not lost", False, False),
        ("first-cut", "counts.overdraft is 0", False, True),
        ("first-cut", "counts.lost-write is 0", False, False),
        ("the-long-night", "counts.overdraft is 0", False, False),
        ("first-cut", "5s leader is not n1", False, False),
        ("r-plus-w", "5s leader is not n1", False, True),
    ],
)
def test_a_valid_claim_that_always_holds_gets_a_warning(level, claim, stopped, warned):
    assert bool(claim_warnings(find_level(level), [claim], stopped=stopped)) is warned


def test_split_brain_can_be_counted_where_the_level_forbids_it():
    level = replace(LEVEL, score=replace(LEVEL.score, contracts=("no-split-brain",)))
    assert not claim_warnings(level, ["counts.split-brain is 0"])


def test_an_upper_bound_holds_for_every_product():
    products = [{"counts": {"stale-read": count}} for count in (1, 5, 4)]
    result = {**products[0], "products": products}
    assert Expectation.parse("counts.stale-read <= 2").judge(result) == ClaimFailed("counts.stale-read <= 2", "5")
    assert Expectation.parse("counts.stale-read < 6").judge(result) == ClaimHeld()


def test_a_claim_about_an_unfinished_run_gets_a_warning():
    ran = capgame("run", "first-cut", "--until", "1s", "--json", "--expect", "counts.stale-read is 0")
    assert (ran.returncode, ran.stderr.strip()) == (0, tr("claims.unfinished", text="counts.stale-read is 0"))


def test_unknown_play_error_names_the_edition():
    ran = capgame("run", "first-cut@1", "--play", "nothing")
    assert (ran.returncode, "first-cut@1" in ran.stderr) == (2, True)


def test_unknown_fault_error_lists_only_fault_kinds():
    with pytest.raises(BadInput) as refused:
        load_text(replace_keys(LEVEL.source, {"faults": [{"at": "5s", "zzz": "n1"}]}), "mine.yaml")
    assert any(problem.advice.endswith(list_choices(FAULTS)) for problem in refused.value.problems)


def test_claim_warning_does_not_change_the_exit_code():
    ran = capgame("run", "first-cut", "--until", "1s", "--json", "--expect", "outcome is not lost")
    assert (ran.returncode, ran.stderr.strip()) == (0, tr("claims.cannot-fail", text="outcome is not lost"))


def test_claims_see_every_product_not_only_the_worst():
    cart = {"contracts": {"no-lost-writes": "kept"}, "counts": {"stale-read": 3}}
    bank = {"contracts": {"money-conserved": "broken"}, "counts": {"overdraft": 2}}
    result = {**cart, "products": [cart, bank]}
    for claim, got in (("contracts.money-conserved is not broken", "broken"), ("counts.overdraft is 0", "2")):
        assert Expectation.parse(claim).judge(result) == ClaimFailed(claim, got)
    for claim in ("contracts.no-lost-writes is kept", "counts.stale-read is 3", "counts.leak is 0"):
        assert Expectation.parse(claim).judge(result) == ClaimHeld()


def test_a_playtest_can_name_the_offers_of_several_products(tmp_path):
    path = tmp_path / "a.playtest.yaml"
    path.write_text("level: the-long-night\nplays: [{name: a, strategy: bank=escrow}]\n", encoding="utf-8")
    assert "bank=escrow" in load_playtest(path).plays[0].strategy


def test_replay_verifies_although_its_level_has_a_now_invalid_claim():
    level = load_text(LEVEL.source)
    result = run_level(level, until_us=1_000_000).result
    text = replay_file.format_replay(ScoredRun(level, result)).replace("outcome is lost", "outcome is not lose")
    assert "outcome is not lose" in text
    assert verify(replay_file.parse_replay(text, "old")).result.digest == result.digest
