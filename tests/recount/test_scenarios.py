"""Runs that were once scored wrongly."""

from pathlib import Path

import pytest

import capgame
from capgame.cli.app import run
from capgame.game.config import configure_run
from capgame.game.headless import run_level
from capgame.game.results.projection import project_run
from capgame.game.session import Session
from capgame.levels.catalogue import find_level
from capgame.levels.parser import parse_level
from capgame.lint.score_notes import score_notes
from capgame.runtime.user_errors import print_notice
from capgame.sim.stepped import run_headless
from capgame.views.shift.budget_usage import correctness_usage
from tests.recount.recount_runs import generated_run, make_level
from tests.support.beginner_strategies import ReadsNone, RefusesReads, SaysNo

CASES = Path(__file__).parent / "cases"


def case(name, old="", new=""):
    return parse_level((CASES / f"{name}.yaml").read_text(encoding="utf-8").replace(old, new).encode(), name)


def test_overdraft_after_a_deposit_is_charged_and_found_by_check():
    result = capgame.run(case("overdraft-twice"))
    assert result.counts == {"overdraft": 2}
    assert len(capgame.check_history(result.history(), model="bank").anomalies) == 2


@pytest.mark.slow
def test_payday_charges_the_overdrafts_after_the_salaries():
    assert capgame.run("payday", strategy="escrow", knobs={"stand-in-limit": "1000"}).counts == {"overdraft": 227}


@pytest.mark.parametrize("identity", ["on", "off"])
def test_add_that_a_retry_doubled_is_charged_once(identity):
    result = run_level(case("retry-on", "identity: on", f"identity: {identity}")).result
    assert (result.counts, result.score) == ({"double-add": 1}, 880)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("level", "strategy"),
    [("the-like-button", ReadsNone), ("keep-the-receipt", RefusesReads), ("mind-the-gap", SaysNo)],
)
def test_strategy_that_stores_nothing_loses_a_shipped_level(level, strategy):
    result = capgame.run(level, strategy=strategy)
    assert result.outcome == "lost"
    assert "kept" not in result.contracts.values()


@pytest.mark.parametrize("name", ["false-decline", "false-sold-out"])
@pytest.mark.parametrize(
    ("score", "counts", "uncharged", "spent"),
    [
        ("model: eventual", {}, {"false-decline": 1}, 0),
        ("model: linearizable", {"stale-read": 1}, {}, 1),
        ("model: eventual, prices: {false-decline: 4}", {"false-decline": 1}, {}, 4),
        ("model: linearizable, prices: {false-decline: 4}", {"false-decline": 1}, {}, 4),
    ],
)
def test_false_decline_is_counted_and_can_be_priced(name, score, counts, uncharged, spent):
    result = run_level(case(name, "model: eventual", score)).result
    assert (result.counts, result.uncharged, result.truth.spent) == (counts, uncharged, spent)


@pytest.mark.slow
def test_payday_counts_the_customers_that_crdt_turns_away():
    assert capgame.run("payday", strategy="crdt").uncharged == {"false-decline": 156}


@pytest.mark.parametrize(("number", "contract"), [(99, "no-lost-writes"), (144, "money-conserved")])
def test_update_that_was_already_charged_can_still_break_a_contract(number, contract):
    assert generated_run(number, contract).result.contracts == {contract: "broken"}


@pytest.mark.sampled
@pytest.mark.parametrize("model", ["causal", "eventual", "linearizable"])
def test_no_leaks_is_checked_under_every_model(model):
    level = make_level(
        "feed, users: 2, read: 50%, post: 25%, set-acl: 25%",
        "quorum, r: 1, w: 1",
        score=f"model: {model}, contracts: [no-leaks]",
        faults=["{at: 1s, link: a <-> b, loss: 50%}"],
        rate=20,
    )
    assert run_level(level).result.contracts == {"no-leaks": "broken"}


@pytest.mark.parametrize("offer", ["async", "semi-sync"])
@pytest.mark.slow
def test_forecast_does_not_revive_a_wiped_node_for_a_pending_promotion(offer):
    level = find_level("keep-the-receipt")
    session, losses = Session(configure_run(level, offer=offer)), []

    async def main():
        await session.advance(8_000_000)
        session.submit("promote n1")
        losses.extend((await project_run(session)).products[0].losses)

    run_headless(session.timeline, main)
    counts = run_level(level, strategy=offer, moves=["8s promote n1"]).result.counts
    assert sum(loss.count for loss in losses) == counts.get("lost-write", 0) == {"async": 34, "semi-sync": 0}[offer]


@pytest.mark.slow
def test_vote_gets_a_full_timeout_after_a_slow_pre_vote():
    on, off = (run_level(case("prevote-timer"), knobs={"pre-vote": value}).result for value in ("on", "off"))
    assert on.uptime.in_time > 0.8 * off.uptime.in_time > 0


def test_duplicated_replies_do_not_multiply_snapshots():
    once, twice = (run_level(case("dup-100", ", duplicate: 100%", fault)).result for fault in ("", ", duplicate: 100%"))
    assert twice.events < 4 * once.events


def test_cas_operations_that_replace_one_value_are_explained_as_such():
    anomalies = capgame.check_history(CASES / "threecas.edn", model="cas-register").anomalies
    assert [(anomaly.kind, "the same value" in anomaly.sentence) for anomaly in anomalies] == [("stale-read", True)] * 2


def test_fault_that_hits_nothing_says_so(capsys):
    print_notice.cache_clear()
    capgame.run(case("gc-pause"))
    assert "`pause: holder` hit nothing" in capsys.readouterr().err


def test_lint_notes_lost_writes_that_the_score_would_miss():
    def noted(level):
        return [note.tried for note in score_notes(level)]

    assert noted(case("lone-primary")) == ["score.contracts"]
    assert noted(case("lone-primary", "reads: 50%", "keys: fresh")) == []
    assert noted(find_level("two-rooms")) == []


@pytest.mark.slow
def test_meter_counts_overdrafts_and_shows_the_free_declines():
    session = run_level(find_level("payday"), strategy="crdt").session
    tally = session.judge.meters.tally
    wordings, working, *_ = correctness_usage(session, tally, tally, itemized=True)
    assert "51 of 103 allowed overdrafts" in wordings[0]
    assert "156 customers" in working


@pytest.mark.slow
@pytest.mark.parametrize("suffix", ["md", "html"])
def test_report_counts_overdrafts_instead_of_a_share_of_answers(tmp_path, suffix):
    replay, report = str(tmp_path / "r.capreplay"), tmp_path / f"r.{suffix}"
    run(["run", "payday", "--strategy", "crdt", "--json", "--save", replay])
    assert run(["report", replay, "--out", str(report)]) == 0
    text = report.read_text(encoding="utf-8")
    assert "at most 103 overdrafts" in text
    figures = (
        ["51 of 103 overdrafts"] if suffix == "md" else ["OVERDRAFTS</b> (correctness) max 103", "<span>51</span>"]
    )
    assert all(figure in text for figure in figures)
    assert "% correct" not in text
