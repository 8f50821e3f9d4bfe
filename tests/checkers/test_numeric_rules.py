"""Counters and banks: where one kind of anomaly turns into another, and which update a wrong total blames."""

from __future__ import annotations

import pytest

from capgame.checkers.final_state import FinalState
from capgame.checkers.numeric.bank import BANK_TYPE, BankChecker, is_jepsen_transfer, postings, transfer_target
from capgame.checkers.numeric.bank_final_state import bank_final_anomalies
from capgame.checkers.numeric.counter import CounterChecker, counter_final_anomalies
from capgame.errors import Undecided
from tests.checkers.recording import Recording
from tests.support.quotes import QuotableText, quote

JEPSEN_TRANSFER = (("from", 1), ("to", 2), ("amount", 5))


def blamed(anomalies) -> list[tuple[str, int, int]]:
    return [(str(anomaly.kind), anomaly.operations[0], anomaly.amount) for anomaly in anomalies]


def final_counter(shift: Recording, value: int, promotions=()) -> list:
    return counter_final_anomalies(FinalState(shift.operations, {"k2": {"n1": value}}, promotions))


def final_bank(shift: Recording, **balances) -> list:
    finals = {account: {"n1": balance} for account, balance in balances.items()}
    return bank_final_anomalies(FinalState(shift.operations, finals), opening=100)


@pytest.mark.parametrize(
    ("value", "kinds"),
    [
        (6, ["double-add"]),
        (7, ["stale-read"]),
        (13, ["stale-read"]),
        (14, []),
        (17, ["stale-read"]),
        (18, ["double-add"]),
    ],
)
def test_a_counter_read_is_stale_as_far_as_some_of_the_adds_reach(value: int, kinds: list[str]) -> None:
    shift = Recording(CounterChecker(initial=10))
    shift.did("add", 7)
    shift.did("add", -3)
    shift.did("read", value)
    assert shift.kinds == kinds


@pytest.mark.parametrize("sign", [1, -1])
def test_a_counter_read_beyond_the_initial_value_is_a_phantom_without_an_add_of_that_sign(sign: int) -> None:
    shift = Recording(CounterChecker())
    shift.did("add", 7 * sign)
    shift.did("read", -sign)
    assert shift.kinds == ["phantom-read"]


@pytest.mark.parametrize(
    ("balance", "kind"),
    [
        (131, "money-made"),
        (130, "stale-read"),
        (111, "stale-read"),
        (80, "stale-read"),
        (79, "double-charge"),
        (70, "double-charge"),
        (69, "money-lost"),
    ],
)
def test_a_wrong_balance_is_classified_by_what_could_explain_it(balance: int, kind: str) -> None:
    shift = Recording(BankChecker(100))
    shift.did("deposit", 30, attempts=2)
    shift.did("withdraw", 20, attempts=3)
    shift.did("balance", balance)
    assert shift.kinds == [kind]


def test_each_overdraft_is_charged_only_for_the_additional_amount() -> None:
    shift = Recording(BankChecker(100))
    for amount in (100, 1, 30):
        shift.did("withdraw", amount)
    assert blamed(shift.charges) == [("overdraft", 1, 1), ("overdraft", 2, 30)]


@pytest.mark.parametrize(
    ("requested", "kinds"), [(131, []), (130, ["stale-read"]), (101, ["stale-read"]), (100, ["phantom-read"])]
)
@pytest.mark.parametrize("f", ["withdraw", "transfer"])
def test_insufficient_funds_needs_a_balance_strictly_below_the_request(f: str, requested: int, kinds: list) -> None:
    shift = Recording(BankChecker(100))
    shift.did("deposit", 30)
    shift.did(f, requested if f == "withdraw" else ("other", requested), no="insufficient")
    assert shift.kinds == kinds


@pytest.mark.parametrize(
    ("f", "value", "target", "fits", "jepsen"),
    [
        ("transfer", ("b", 5), "b", True, False),
        ("transfer", (7, 5), None, True, False),
        ("transfer", ("b", "five"), "b", False, False),
        ("transfer", ("b", 5, 6), None, False, False),
        ("transfer", JEPSEN_TRANSFER, None, True, True),
        ("transfer", (), None, False, False),
        ("transfer", "b5", None, False, False),
        ("transfer", 5, None, False, False),
        ("cas", ("b", 5), None, True, False),
        ("write", JEPSEN_TRANSFER, None, True, False),
    ],
)
def test_a_transfer_is_a_pair_of_account_and_amount_or_a_jepsen_map(f, value, target, fits, jepsen) -> None:
    op = Recording().begin(f, value)
    assert transfer_target(op) == target
    assert BANK_TYPE.operations["transfer"].fits(value) is fits
    assert is_jepsen_transfer(op) is jepsen


@pytest.mark.parametrize(
    ("f", "value"),
    [
        ("transfer", 5),
        ("transfer", ("b",)),
        ("transfer", ("b", 5, 6)),
        ("transfer", ("b", "x")),
        ("deposit", "x"),
        ("add", 5),
        ("withdraw", ("b", 5)),
    ],
)
def test_a_malformed_bank_update_is_undecided(f: str, value: object) -> None:
    with pytest.raises(Undecided):
        postings(Recording().begin(f, value))


def test_a_lost_add_is_the_one_acknowledged_closest_before_its_node_was_replaced() -> None:
    shift = Recording()
    early, late = shift.did("add", 1, node="n1"), shift.did("add", 1, node="n1")
    on_successor = shift.did("add", 1, node="n2")
    promotions = [(late.ended, "n2"), (on_successor.ended + 50_000, "n3")]
    losses = [[anomaly.operations[0] for anomaly in final_counter(shift, value, promotions)] for value in (2, 1, 0)]
    assert losses == [[late.id], [late.id, on_successor.id], [late.id, on_successor.id, early.id]]


def test_nearness_to_a_failover_counts_from_each_adds_own_acknowledgement() -> None:
    shift = Recording()
    first, second = shift.did("add", 1, node="n1"), shift.did("add", 1, node="n2")
    promotions = [(first.ended + 10_000, "n2"), (second.ended + 90_000, "n3")]
    assert blamed(final_counter(shift, 1, promotions)) == [("lost-add", first.id, 1)]
    promotions = [(first.ended + 90_000, "n2"), (second.ended + 10_000, "n3")]
    assert blamed(final_counter(shift, 1, promotions)) == [("lost-add", second.id, 1)]


@pytest.mark.parametrize("sign", [1, -1])
@pytest.mark.parametrize(
    ("present", "kind", "culprit"),
    [
        ("resent opposite retried plain", "double-add", "resent"),
        ("opposite retried plain", "lost-add", "opposite"),
        ("retried plain", "double-add", "retried"),
        ("plain refused", "double-add", "plain"),
    ],
)
def test_a_gap_is_blamed_on_the_likeliest_update_that_fits(sign: int, present: str, kind: str, culprit: str) -> None:
    shift, total = Recording(), 0
    for name in present.split():
        amount = -5 * sign if name == "opposite" else 5 * sign
        op = shift.begin("add", amount, attempts=1 + (name in ("resent", "retried", "refused")), anew=name == "resent")
        if name == "refused":
            shift.fail(op)
        else:
            shift.end(op)
            total += amount
    assert blamed(final_counter(shift, total + 5 * sign)) == [(kind, present.split().index(culprit), 5)]


@pytest.mark.parametrize("sign", [1, -1])
def test_an_update_retried_twice_can_explain_two_repeats_but_one_retried_once_cannot(sign: int) -> None:
    shift = Recording()
    shift.did("add", 5 * sign, attempts=3)
    shift.did("add", 7 * sign, attempts=2)
    shift.did("add", 14 * sign)
    assert blamed(final_counter(shift, (26 + 10) * sign)) == [("double-add", 0, 10)]
    assert blamed(final_counter(shift, (26 + 14) * sign)) == [("double-add", 2, 14)]


@pytest.mark.parametrize(("adds", "doubtful"), [(8, False), (9, True)])
def test_blame_is_stated_as_certain_for_at_most_eight_updates(adds: int, doubtful: bool) -> None:
    shift = Recording()
    for _ in range(adds):
        shift.did("add", 1)
    sentences = [QuotableText(anomaly.sentence) for anomaly in final_counter(shift, 0)]
    assert [quote("judge.or-others") in sentence for sentence in sentences] == [doubtful] * adds


@pytest.mark.parametrize(
    ("balances", "expected"),
    [
        ({"a": 70, "b": 100}, [("money-lost", 0, 30)]),
        ({"a": 100, "b": 130}, [("money-made", 0, 30)]),
        ({"a": 70, "b": 130}, []),
        ({"a": 70}, []),
        ({"a": 70, "b": None}, []),
    ],
)
def test_a_half_applied_transfer_is_found_only_if_every_account_has_a_final_balance(balances, expected) -> None:
    shift = Recording()
    shift.info(shift.begin("transfer", ("b", 30), key="a"))
    shift.fail(shift.begin("transfer", ("b", 30), key="a"))
    assert blamed(final_bank(shift, **balances)) == expected


def test_a_half_applied_transfer_states_the_total_that_the_deposits_imply() -> None:
    shift = Recording()
    shift.did("deposit", 5, key="a")
    shift.info(shift.begin("deposit", 2, key="a"))
    shift.info(shift.begin("transfer", ("b", 30), key="a"))
    assert [anomaly.sentence for anomaly in final_bank(shift, a=75, b=100) + final_bank(shift, a=107, b=130)] == [
        quote("judge.torn", total=175, expected=205),
        quote("judge.torn", total=237, expected=207),
    ]
