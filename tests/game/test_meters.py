"""Live counters: totals add up, windows expire, and budgets only drain."""

from __future__ import annotations

from decimal import Decimal

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from capgame.checkers.history.operation import Completion, Operation
from capgame.game.scoring.budgets import Tally, parse_amounts
from capgame.game.scoring.meters import Meters, OperationCounts
from capgame.game.scoring.refusals import ResponseStatus, response_status
from capgame.game.scoring.windows import BurnRate
from capgame.levels.sections.rules import ScoreRules

MS = 1_000
S = 1_000_000
DEADLINE = 400 * MS


def meters(offered: int = 100, weights: tuple[tuple[str, str], ...] = ()) -> Meters:
    rules = ScoreRules(model="linearizable", uptime_ppm=900_000, truth_ppm=950_000)
    return Meters(("eu", "us"), 60 * S, Tally.begin(rules, Decimal(offered)), parse_amounts(weights))


def ask(board: Meters, number: int, at: int, group: str = "eu", f: str = "read") -> Operation:
    op = Operation(number, number, group, f, "k1", None, at, called=2 * number, deadline_us=DEADLINE)
    board.invoked(op)
    return op


def end(board: Meters, op: Operation, after: int, completion: Completion = Completion.OK, why: str = "") -> None:
    op.completion, op.ended, op.returned, op.why = completion, op.at + after, op.called + 1, why
    board.completed(op)


def test_operation_is_in_time_late_refused_or_unanswered() -> None:
    board = meters()
    ops = [ask(board, number, 0) for number in range(6)]
    end(board, ops[0], DEADLINE)
    end(board, ops[1], DEADLINE + 1)
    end(board, ops[2], 500 * MS, Completion.FAIL, "no leader")
    end(board, ops[3], 1 * S, Completion.FAIL)
    end(board, ops[4], 1 * S, Completion.INFO, "gave up")
    fates = [response_status(op) for op in ops]
    assert fates == [
        ResponseStatus.IN_TIME,
        ResponseStatus.LATE,
        ResponseStatus.REFUSED,
        *[ResponseStatus.UNANSWERED] * 3,
    ]
    assert board.totals() == OperationCounts(60, offered=6, in_time=1, late=1, refused=1, missed=5)
    assert board.totals().unanswered == 3


def test_operation_counts_in_the_second_it_was_sent() -> None:
    board = meters()
    op = ask(board, 1, 12 * S + 900 * MS)
    end(board, op, 300 * MS)
    assert board.seconds()[12] == OperationCounts(12, offered=1, in_time=1)
    assert board.seconds()[13] == OperationCounts(13)


def test_an_answer_exactly_at_its_deadline_is_in_time() -> None:
    board = meters()
    op = ask(board, 1, 0)
    ask(board, 2, DEADLINE)
    assert board.tally.uptime.spent == 0
    end(board, op, DEADLINE)
    assert board.totals().in_time == 1


def test_missed_deadline_is_charged_before_the_client_gives_up() -> None:
    board = meters()
    op = ask(board, 1, 0)
    assert board.group_window("eu", DEADLINE).decided == 0
    window = board.group_window("eu", DEADLINE + 1)
    assert (window.unanswered, board.tally.uptime.spent) == (1, 1)
    end(board, op, 700 * MS)
    window = board.group_window("eu", 700 * MS)
    assert (window.unanswered, window.late, board.tally.uptime.spent) == (0, 1, 1)


def test_late_answer_does_not_reenter_an_expired_window() -> None:
    board = meters()
    op = ask(board, 1, 0)
    end(board, op, 3 * S)
    assert board.group_window("eu", 3 * S).decided == 0


def test_wrong_answer_counts_as_served_but_not_as_ok() -> None:
    board = meters()
    op = ask(board, 1, 0)
    end(board, op, 100 * MS)
    board.charged(op, Decimal(2))
    window = board.group_window("eu", 100 * MS)
    assert (window.ok, window.wrong, window.served) == (0, 1, 1)
    assert (board.totals().wrong, board.totals().in_time) == (1, 1)
    assert (board.tally.truth.spent, board.tally.uptime.spent) == (2, 0)


def test_an_operation_is_charged_at_most_once() -> None:
    board = meters()
    op = ask(board, 1, 0)
    end(board, op, 100 * MS)
    board.charged(op, Decimal(2))
    with pytest.raises(AssertionError, match="charged twice"):
        board.charged(op, Decimal(2))


def test_operation_weight_scales_the_uptime_charge() -> None:
    board = meters(weights=(("write", "2.5"),))
    end(board, ask(board, 1, 0, f="write"), 5, Completion.FAIL, "frozen")
    assert board.tally.uptime.spent == Decimal("2.5")


def test_operations_pending_at_the_end_count_as_missed() -> None:
    board = meters()
    ask(board, 1, 0)
    assert (board.totals().unanswered, board.totals().missed) == (1, 0)
    board.close()
    board.close()
    assert (board.totals().unanswered, board.totals().missed, board.tally.uptime.spent) == (1, 1, 1)


def fallen(board, now, group="eu"):
    return board.group_window(group, now).is_outage


def test_group_is_marked_fallen_until_it_recovers() -> None:
    """Four of four requests are refused, then the group recovers, then they are refused again."""
    board = meters()
    for number in range(3):
        end(board, ask(board, number, number * 100 * MS), 5 * MS, Completion.FAIL, "no leader")
    assert not fallen(board, 250 * MS), "three are too few to say"
    end(board, ask(board, 3, 300 * MS), 5 * MS, Completion.FAIL, "no leader")
    assert fallen(board, 310 * MS)
    for number in range(4, 9):
        end(board, ask(board, number, 400 * MS + number * MS), 1 * MS)
    assert not fallen(board, 500 * MS)
    for number in range(9, 20):
        end(board, ask(board, number, 600 * MS + number * MS), 1 * MS, Completion.FAIL, "no leader")
    assert fallen(board, 700 * MS)


def test_group_with_exactly_half_served_has_not_fallen() -> None:
    board = meters()
    for number in range(4):
        completion, why = (Completion.OK, "") if number % 2 else (Completion.FAIL, "no leader")
        end(board, ask(board, number, number * MS), 1, completion, why)
    assert not fallen(board, 1 * S)


def test_group_without_any_answer_has_fallen() -> None:
    board = meters()
    for number in range(4):
        ask(board, number, number * MS, "us")
    assert fallen(board, DEADLINE + 4 * MS, "us")


def test_burn_rate_extrapolates_three_seconds_and_ignores_distant_exhaustion() -> None:
    """With 6 spent in 3 s, 10 are gone in 5 s. 100 would take 50 s, which is too far off to report."""
    burn = BurnRate(3 * S)
    for second in range(4):
        burn.put(second * S, Decimal(2))
    assert burn.gone_in_us(Decimal(10), 3 * S) == 5 * S, "the first one has left the window"
    assert burn.gone_in_us(Decimal(100), 3 * S) is None
    assert burn.gone_in_us(Decimal(0), 3 * S) is None
    assert burn.gone_in_us(Decimal(10), 9 * S) is None


def test_both_budgets_estimate_their_time_to_exhaustion() -> None:
    board = meters(offered=100)
    op = ask(board, 1, 0)
    end(board, op, 0, Completion.FAIL, "no leader")
    board.charged(op, Decimal(2))
    assert board.uptime_gone_in_us(1 * S, board.tally.uptime.left) is None, "nine left, one in 3 s: 27 s"
    assert board.truth_gone_in_us(1 * S, board.tally.truth.left) == 4_500 * MS


def test_meters_reject_an_earlier_timestamp() -> None:
    board = meters()
    ask(board, 1, 2 * S)
    with pytest.raises(AssertionError, match="are at 2000000"):
        ask(board, 2, 1 * S)


answers = st.tuples(
    st.integers(0, 2_000 * MS),  # how long it takes
    st.sampled_from([Completion.OK, Completion.FAIL, Completion.INFO, None]),
    st.sampled_from(["", "no leader"]),
    st.booleans(),  # wrong
)
stories = st.lists(st.tuples(st.integers(0, 20 * S), st.sampled_from(["eu", "us"]), answers), max_size=60)


@settings(deadline=None)  # a busy machine is no failure
@given(stories, st.lists(st.integers(0, 22 * S), max_size=10))
@pytest.mark.slow
def test_meter_totals_add_up_for_random_operations(
    story: list[tuple[int, str, tuple[int, Completion | None, str, bool]]], looks: list[int]
) -> None:
    """At any time, the rows add up to the totals, and the outcomes to what was offered."""
    board = meters(offered=len(story))
    steps: list[tuple[int, int, int]] = [(now, 0, -1) for now in looks]
    for number, (at, _, (took, completion, _, _)) in enumerate(story):
        steps += [(at, 1, number), *([(at + took, 2, number)] if completion else [])]
    ops: dict[int, Operation] = {}
    for now, step, number in sorted(steps):
        if step == 0:
            check(board, now)
        elif step == 1:
            ops[number] = ask(board, number, now, story[number][1])
        else:
            took, completion, why, wrong = story[number][2]
            assert completion is not None
            end(board, ops[number], took, completion, why)
            if wrong:
                board.charged(ops[number], Decimal(1))
    assert_close_adds_up(board, list(ops.values()))


def assert_close_adds_up(board: Meters, ops: list[Operation]) -> None:
    board.close()
    total = board.totals()
    expected = [response_status(op) for op in ops]
    assert [total.in_time, total.late, total.refused, total.unanswered] == [
        expected.count(one) for one in ResponseStatus
    ]
    assert total.missed == board.tally.uptime.spent == len(ops) - total.in_time


def check(board: Meters, now: int) -> None:
    for group in ("eu", "us"):
        window = board.group_window(group, now)
        parts = (window.ok, window.late, window.refused, window.unanswered, window.wrong, window.served)
        assert min(parts) >= 0
        assert window.served <= window.decided
    total, rows = board.totals(), board.seconds()
    assert total.offered == sum(row.offered for row in rows)
    assert total.unanswered == sum(row.unanswered for row in rows) >= 0
    assert board.tally.uptime.spent == total.missed
