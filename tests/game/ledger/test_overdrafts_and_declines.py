"""Overdrafts are charged. False declines are counted, and charged only if a price or the model says so."""

import pytest

import capgame
from capgame.game.headless import run_level
from tests.support.level_files import case


def test_overdraft_after_a_deposit_is_charged_and_found_by_check():
    result = capgame.run(case("overdraft-twice"))
    assert result.counts == {"overdraft": 2}
    assert len(capgame.check_history(result.history(), model="bank").anomalies) == 2


@pytest.mark.slow
def test_payday_charges_the_overdrafts_after_the_salaries():
    assert capgame.run("payday", strategy="escrow", knobs={"stand-in-limit": "1000"}).counts == {"overdraft": 227}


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
