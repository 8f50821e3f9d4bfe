"""Counts times prices give the totals that a player sees, and harm is dated when it happened."""

from functools import cache
from pathlib import Path

import pytest

from capgame.game.headless import run_level
from capgame.game.results.schema import standing_anomalies
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.report.text import text_report
from capgame.values.units import SECOND_US
from capgame.views.analysis.impacts import ranked_impacts
from capgame.views.debrief.causes import wrong_answer_causes
from capgame.views.debrief.cost import describe_cost
from capgame.views.debrief.ending import correctness_usage, describe_costliest_interval
from capgame.views.debrief.theorem import theorem_sentence
from tests.recount.recount_runs import generated_run, make_level

CASES = Path(__file__).parents[1] / "recount" / "cases"


@cache
def early_promotion():
    return run_level(find_level("mind-the-gap"), strategy="primary-backup", seed="SATO3", moves=["18s promote n3"])


def test_lost_writes_cost_their_price_and_their_reads_are_listed_as_not_charged():
    run = early_promotion()
    assert correctness_usage(run.config.level, run.result).text == "113 lost writes × 3 = 339 of 341"
    assert tr("harm.refunded", count=48) in describe_cost(run, ranked_impacts(run))
    assert [(cause.kind, cause.count) for cause in wrong_answer_causes(run.result)] == [("lost-write", 113)]


def test_writes_that_a_promotion_lost_are_dated_at_the_promotion():
    run = early_promotion()
    assert {wrong.at_us for wrong in run.result.by_kind["lost-write"]} == {run.service.cluster.takeovers[1].at}
    assert "0:20" in describe_costliest_interval(run.result)


def test_a_write_that_a_wiped_disk_lost_is_dated_at_the_wipe():
    faults = ["{at: 500ms, cut: n1 | n2 n3}", "{at: 3s, for: 1s, crash: n1, disk: wipe}"]
    requests = ["{at: 1s, to: n1, op: write, key: k0, value: 5}"]
    result = run_level(make_level("register", "quorum, r: 1, w: 1", faults=faults, requests=requests, rate=0)).result
    assert [(wrong.kind, wrong.at_us) for wrong in result.anomalies] == [("lost-write", 3 * SECOND_US)]


@pytest.mark.slow
def test_one_count_of_wrong_answers_is_shown():
    run = run_level(find_level(str(CASES / "last-replica.yaml")))
    assert correctness_usage(run.config.level, run.result).text == "167 of 9 wrong answers"
    assert tr("tradeoff.wrong", count=167) in theorem_sentence(run)
    assert tr("pages.wrong", count=167) in text_report(run)


@pytest.mark.parametrize("number", range(30))
def test_every_charge_is_a_whole_price_or_a_refund(number):
    result = generated_run(number).result
    standing = standing_anomalies(result)
    assert {wrong.price for wrong in standing} <= {1}
    assert result.truth.spent == len(standing) == sum(wrong.price for wrong in result.anomalies)


def test_overdrafts_of_different_sizes_are_separate_terms():
    requests = [
        f"{{at: {at}s, to: {node}, op: withdraw, key: {key}, value: {amount}}}"
        for key, amount in (("k0", 300), ("k1", 200))
        for at, node in ((1, "n1"), (2, "n3"))
    ]
    level = make_level(
        "bank, accounts: 2, opening: 300, withdraw: 100%",
        "crdt",
        score="model: eventual, prices: {overdraft: 2}",
        faults=["{at: 0s, for: 4s, cut: a | b}"],
        requests=requests,
        rate=0,
    )
    assert correctness_usage(level, run_level(level).result).terms == ("1 overdraft × 6", "1 overdraft × 2")
