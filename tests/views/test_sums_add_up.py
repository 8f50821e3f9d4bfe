"""Counts times prices give the totals that a player sees, and harm is dated when it happened."""

from functools import cache
from pathlib import Path

import pytest

from capgame.analyses.account.investigation import observed_account
from capgame.game.headless import run_level
from capgame.game.results.schema import standing_anomalies
from capgame.game.runs import ScoredRun
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.values.units import SECOND_US
from capgame.views.copy_picture import Mark
from capgame.views.debrief.ending import correctness_usage, describe_ending
from capgame.views.debrief.notes import describe_hidden_costs
from capgame.views.debrief.outcome import final_picture
from capgame.views.debrief.view import debrief_view
from capgame.views.shift.timeline import fault_spans
from capgame.views.timeline.finished import result_timeline
from capgame.views.wording.correctness import describe_sum, describe_usage
from tests.analyses.account.reading import views_of
from tests.recount.recount_runs import generated_run, make_level
from tests.support.debriefs import debrief_text
from tests.support.previews import outlook_of
from tests.support.quotes import QuotableText

CASES = Path(__file__).parents[1] / "recount" / "cases"


@cache
def early_promotion():
    return run_level(find_level("mind-the-gap"), strategy="primary-backup", seed="SATO3", moves=["18s promote n3"])


@pytest.mark.slow
def test_lost_writes_cost_their_price_and_each_covers_one_read_of_its_key():
    run = early_promotion()
    keys = {op.id: op.key for op in run.service.judge.offered}
    read_keys = [keys[wrong.operations[0]] for wrong in run.result.by_kind["stale-read"]]
    assert (len(read_keys), len(set(read_keys))) == (48, 41)
    assert (
        describe_usage(correctness_usage(ScoredRun.of(run))) == "113 lost writes × 3 + 7 stale reads × 3 = 360 of 341"
    )
    assert tr("harm.refunded", count=41) in describe_hidden_costs(ScoredRun.of(run))
    assert sum(len(item.anomalies) for item in observed_account(run).items) == 113 + 7


@pytest.mark.slow
def test_writes_that_a_promotion_lost_are_dated_at_the_promotion():
    run = early_promotion()
    assert {wrong.at_us for wrong in run.result.by_kind["lost-write"]} == {run.service.cluster.takeovers[1].at}


@pytest.mark.slow
def test_the_outlook_of_a_promotion_uses_the_same_sum():
    session = run_level(
        find_level("mind-the-gap"), strategy="primary-backup", seed="SATO3", until_us=18 * SECOND_US
    ).session
    result = run_level(session.level, strategy="primary-backup", seed="SATO3", moves=["18s promote n3"]).result
    assert outlook_of(session, "promote n3").products[0].charged == result.truth.spent > 0


def test_a_write_that_a_wiped_disk_lost_is_dated_at_the_wipe():
    faults = ["{at: 500ms, cut: n1 | n2 n3}", "{at: 3s, for: 1s, crash: n1, disk: wipe}"]
    requests = ["{at: 1s, to: n1, op: write, key: k0, value: 5}"]
    result = run_level(make_level("register", "quorum, r: 1, w: 1", faults=faults, requests=requests, rate=0)).result
    assert [(wrong.kind, wrong.at_us) for wrong in result.anomalies] == [("lost-write", 3 * SECOND_US)]


@pytest.mark.slow
def test_one_count_of_wrong_answers_is_shown():
    run = run_level(find_level(str(CASES / "last-replica.yaml")))
    assert describe_usage(correctness_usage(ScoredRun.of(run))) == "168 of 9 wrong answers"
    assert sum(row.totals.wrong for row in result_timeline(ScoredRun.of(run)).rows) == 168
    assert sum(len(item.anomalies) for item in observed_account(run).items) == 168


@pytest.mark.sampled
@pytest.mark.parametrize("number", range(30))
def test_every_charge_is_a_whole_price_or_a_refund(number):
    result = generated_run(number).result
    standing = standing_anomalies(result)
    assert {wrong.price for wrong in standing} <= {1}
    assert result.truth.spent == len(standing) == sum(wrong.price for wrong in result.anomalies)


@pytest.mark.slow
def test_a_fallback_to_async_is_named_as_a_mechanism_and_a_span():
    level = find_level(str(CASES / "last-replica.yaml"))
    run = run_level(level)
    clause = tr("mechanisms.fell-back", node="n1")
    assert tr("mechanisms.async-fallback", at="0:09", acknowledger="n1", node="n2") == views_of(run)[0].why
    spans = [(span.begins // SECOND_US, span.ends) for span in fault_spans(run.judged) if span.label == clause]
    assert spans == [(9, run.service.cluster.takeovers[1].at)]
    assert clause not in [span.label for span in fault_spans(run_level(level, strategy="waits").judged)]


def test_sales_beyond_the_seats_are_told_apart_from_the_seats_held_at_the_end():
    run = run_level(find_level(str(CASES / "tixc.yaml")))
    assert [item.count for item in observed_account(run).items if item.kind == "oversold"] == [20]
    assert not final_picture(run.service).number(Mark.OVER)


def test_customers_without_a_seat_are_counted_at_the_end():
    faults = ["{at: 0s, for: 6s, cut: a | b}"]
    run = run_level(make_level("tickets, seats: 3, reserve: 100%", "crdt", score="model: eventual", faults=faults))
    assert final_picture(run.service).number(Mark.OVER) == 3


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
    assert (
        describe_sum(correctness_usage(ScoredRun(level, run_level(level).result)))
        == "1 overdraft × 6 + 1 overdraft × 2"
    )


@pytest.mark.slow
def test_a_late_wrong_answer_is_among_its_regions_failed_requests():
    run = run_level(find_level("43-seconds"), strategy="pb-semi", seed="MANGO", traced=False)
    east = result_timeline(ScoredRun.of(run)).rows[0].totals
    assert east.failed == run.result.uptime.spent
    assert sum(east) > run.result.uptime.offered


@pytest.mark.slow
def test_the_cost_of_wrong_answers_comes_with_the_parts_that_add_up_to_it():
    level = find_level("two-rooms")
    run = run_level(level, seed="BIWA8", moves=["page 1 + 2s promote n2"], traced=False)
    result = run.result
    sentence = QuotableText(describe_ending(ScoredRun(level, result)).sentence)
    parts = {"lost-write": (18, 8), "diverged-write": (25, 8), "stale-read": (6, 0.1)}
    assert "= 344.6 of 55" in sentence
    assert sum(count * price for count, price in parts.values()) == pytest.approx(344.6)
    page = debrief_text(debrief_view(ScoredRun(level, result), account=observed_account(run)), (120, 40), "d")
    for kind, (count, price) in parts.items():
        assert f"{count} {tr(f'harm.{kind}.name', count=count)} × {price}" in sentence
    assert "counted as 144" in page
    assert "counted as 200" in page
    assert "6 stale reads × 0.1 = 344.6" in page  # their own item only says that they cost almost nothing
