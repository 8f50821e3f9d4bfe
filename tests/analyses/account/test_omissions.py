"""A clean-up that the player left out is named as the cause, and nothing else is taken for one."""

import pytest

from capgame.analyses.account.items import Meter
from capgame.analyses.account.reasons import NoSeatLeft
from capgame.game.headless import run_level
from capgame.game.runs import ScoredRun
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.views.account.items import describe_theorem
from capgame.views.debrief.lesson import lesson_view
from tests.analyses.account.fund import FUND, play
from tests.analyses.account.reading import cause_seconds, items_of, main_view
from tests.oracle.omissions import MAIN, omissions
from tests.support.account_levels import BOX_OFFICE_MOVES, small_level
from tests.support.level_files import case
from tests.support.sampling import SHORT_SOAKS


@pytest.mark.slow
def test_a_missed_replay_is_named_although_the_overdrafts_after_it_cost_more():
    level, run, view = play("2s promote n2")
    paid = [op for op in run.service.judge.offered if op.node == "n1" and op.in_time and 1e6 < op.at < 9e6]
    assert run.result.counts["overdraft"] * 5 > len(paid) * 2
    assert run.result.ledger.lost == pytest.approx(len(paid), abs=2)
    assert view.cause == tr("account.not-reconciled")
    assert lesson_view(ScoredRun(level, run.result), omission=view.item.omission).with_rule == tr(
        "account.lesson-not-replayed"
    )


@pytest.mark.slow
def test_a_replay_is_due_only_once_the_old_primary_is_told_to_step_down():
    text = FUND.replace("primary: n1", "primary: n1, old-primary: stays").replace("9000", "90000")
    text = text.replace("shed]", "tune], knobs: [old-primary]")
    omission = play("2s promote n2", "13s tune old-primary steps-down", text=text)[2].item.omission
    assert omission.move.text == "reconcile all replay"
    assert omission.at_us > 13_000_000


@pytest.mark.slow
def test_no_replay_is_missed_if_the_cut_outlasts_the_shift():
    _, run, view = play("2s promote n2", text=FUND.replace("for: 8s, ", "").replace("9000", "90000"))
    assert (view.item.count, cause_seconds(view)) == (run.result.ledger.lost, [1, 2])


@pytest.mark.soak
def test_what_a_replay_could_not_save_is_not_put_down_to_a_missing_one():
    _, run, view = play("2s promote n2", "9.5s reconcile all replay", text=FUND.replace("9000", "4000"))
    assert run.result.ledger.lost
    assert view.is_wrong_answer
    assert view.item.omission is None


@pytest.mark.slow
def test_sales_that_a_replay_could_not_seat_are_explained_by_the_lack_of_seats():
    text = FUND.replace("bank, accounts: 1, opening: 9000, sums: 50..50, withdraw", "tickets, seats: 50, reserve")
    text = text.replace("overdraft: 5, money-made: 2", "lost-seat: 4, no-seat: 4")
    item = play("2s promote n2", "9.5s reconcile all replay", text=text)[2].item
    assert (item.kind, item.reason) == ("lost-seat", NoSeatLeft(("n1",)))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("moves", "undo", "until_s"),
    [
        (["5s freeze n1"], "thaw n1", 20),
        (["5s freeze n1", "15s thaw n1"], "thaw n1", 15),
        (["5s shed west 100"], "shed west 0", 20),
    ],
)
def test_a_switch_that_was_left_on_is_named(moves, undo, until_s):
    omission = play(*moves)[2].item.omission
    assert (omission.move.text, omission.until_us // 1_000_000) == (undo, until_s)


@pytest.mark.slow
@pytest.mark.parametrize("moves", [["5s freeze n1", "10s thaw n1"], ["11s freeze n1"]])
def test_a_prompt_undo_or_a_freeze_after_the_heal_is_not_left_on(moves):
    item = play(*moves)[2].item
    assert (item.meter, item.omission) == (Meter.UPTIME, None)


@pytest.fixture(scope="module")
def omitted_moves():
    names = ["overbooked"] if SHORT_SOAKS else [path.stem for path in sorted(MAIN.glob("*.yaml"))]
    return [row for name in names for row in omissions(name)]


@pytest.mark.soak
def test_the_main_item_is_never_false_when_a_reference_move_is_left_out(omitted_moves):
    assert [row for row in omitted_moves if row.errors] == []


@pytest.mark.soak
def test_the_main_item_points_at_a_reference_move_that_was_left_out(omitted_moves):
    assert sum(row.points_at_it for row in omitted_moves) >= 0.9 * len(omitted_moves)


@pytest.mark.slow
@pytest.mark.parametrize("fault", ["link: n2 <-> n3, loss: 1%", "slow: n3, factor: 2", "crash: n3", "cut: n3 | n1 n2"])
def test_an_unrelated_fault_does_not_hide_a_missed_replay(fault):
    level = case("diagnosis-background-fault", "link: n2 <-> n3, loss: 1%", fault)
    assert main_view(level, "2s promote n2").cause == tr("account.not-reconciled")


@pytest.mark.soak
def test_freeze_after_the_heal_is_an_item_that_equals_what_a_thaw_saves():
    level = find_level("two-box-offices")
    price, left_on, *_ = items_of(level, seed="SARO2", moves=BOX_OFFICE_MOVES)
    frozen = run_level(level, seed="SARO2", moves=BOX_OFFICE_MOVES).result
    thawed = run_level(level, seed="SARO2", moves=["38s thaw n1", *BOX_OFFICE_MOVES]).result
    assert price.cause == "the price of your “freeze n1” at 0:17"
    assert left_on.item.omission.move.text == "thaw n1"
    assert left_on.item.count == frozen.uptime.spent - thawed.uptime.spent


@pytest.mark.slow
def test_three_star_win_has_a_price_but_no_omission_or_theorem():
    items = items_of("two-box-offices", seed="SARO2", moves=[*BOX_OFFICE_MOVES, "39s thaw n1"])
    assert items[0].cause.startswith("the price of")
    assert not any(view.item.omission for view in items)
    assert not describe_theorem(items)


@pytest.mark.slow
def test_move_is_not_left_on_after_a_fault_that_it_did_not_answer():
    [main] = items_of(small_level("crdt", "{at: 8s, crash: n3, for: 2s}"), moves=["1s shed a 50"])
    assert main.cause.startswith("the price of")


@pytest.mark.soak
def test_seats_that_a_replay_would_have_saved_are_not_said_to_be_sold_twice():
    unreconciled, resold, *_ = items_of("two-box-offices", moves=["5s promote n2"])
    assert unreconciled.item.omission
    assert "same seats" not in unreconciled.why
    assert "same seats" in resold.why
