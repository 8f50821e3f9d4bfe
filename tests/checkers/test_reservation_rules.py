"""Tickets and locks: when a "sold out" or "held" is true, and what happens when its cause later fails."""

from __future__ import annotations

import pytest

from capgame.checkers.final_state import FinalState
from capgame.checkers.reservations.lock import LockChecker
from capgame.checkers.reservations.tickets import TicketsChecker, format_seats
from capgame.checkers.reservations.tickets_final_state import tickets_final_anomalies
from tests.checkers.recording import Recording
from tests.support.quotes import QuotableText, quote

FREE_TICKET, TAKEN_TICKET = 9, 1


def seats_free(taken: int, seats: int):
    return quote("judge.seats-free", taken=taken, seats=format_seats(seats))


@pytest.mark.parametrize("ticket", [FREE_TICKET, TAKEN_TICKET])
@pytest.mark.parametrize("sold", [1, 2, 3, 4])
def test_sold_out_is_true_only_if_every_seat_may_be_taken(sold: int, ticket: int) -> None:
    shift = Recording(TicketsChecker(4))
    for number in range(1, sold + 1):
        shift.did("reserve", number)
    shift.did("reserve", ticket, no="sold-out")
    assert [seats_free(sold, 4) in QuotableText(charge.sentence) for charge in shift.charges] == [True] * (sold < 4)
    assert shift.kinds == ["phantom-read"] * (sold < 4)


@pytest.mark.parametrize("ticket", [FREE_TICKET, TAKEN_TICKET])
def test_sold_out_is_a_phantom_once_the_reservation_of_the_last_seat_has_failed(ticket: int) -> None:
    shift = Recording(TicketsChecker(3))
    shift.did("reserve", 1)
    shift.did("reserve", 2)
    last_seat = shift.begin("reserve", 3)
    refused = shift.did("reserve", ticket, no="sold-out")
    assert shift.kinds == []
    anomaly = shift.fail(last_seat)
    assert (str(anomaly.kind), anomaly.operations) == ("phantom-read", (refused.id, last_seat.id))
    assert anomaly.at == last_seat.ended
    assert seats_free(2, 3) in QuotableText(anomaly.sentence)


@pytest.mark.parametrize("ticket", [FREE_TICKET, TAKEN_TICKET])
def test_a_reservation_that_fails_without_an_answer_claims_nothing(ticket: int) -> None:
    shift = Recording(TicketsChecker(2))
    shift.did("reserve", 1)
    last_seat = shift.begin("reserve", 2)
    shift.fail(shift.begin("reserve", ticket))
    shift.fail(last_seat)
    assert shift.kinds == []


def test_sold_out_stands_while_another_pending_reservation_may_have_the_last_seat() -> None:
    shift = Recording(TicketsChecker(1))
    first, second = shift.begin("reserve", 1), shift.begin("reserve", 2)
    shift.did("reserve", 3, no="sold-out")
    assert shift.fail(first) is None
    assert shift.fail(second) is not None


def test_a_list_is_oversold_again_only_if_it_shows_more_tickets_than_before() -> None:
    shift = Recording(TicketsChecker(2))
    for number in range(1, 6):
        shift.begin("reserve", number)
    counts = []
    for length in (2, 4, 4, 5):
        shift.did("list", tuple(range(1, length + 1)))
        counts.append(len(shift.charges))
    assert counts == [0, 1, 1, 2]


def test_held_is_false_once_the_only_acquire_that_could_hold_the_lock_has_failed() -> None:
    shift = Recording(LockChecker())
    pending = shift.begin("acquire")
    refused = shift.did("acquire", no="held")
    anomaly = shift.fail(pending)
    assert (str(anomaly.kind), anomaly.operations) == ("phantom-read", (refused.id, pending.id))
    assert anomaly.at == pending.ended
    assert quote("judge.lock-free") in QuotableText(anomaly.sentence)


@pytest.mark.parametrize(("token", "evidence"), [(6, [1]), (7, [1]), (8, [])])
def test_a_token_must_exceed_the_highest_issued_before_and_not_just_the_latest(token: int, evidence: list) -> None:
    shift = Recording(LockChecker(tokens=True))
    for acquire in [shift.begin("acquire", value) for value in (3, 7, 5)]:
        shift.end(acquire)
    shift.did("acquire", token)
    assert [charge.operations[1] for charge in shift.charges] == evidence


@pytest.mark.parametrize(("jobs", "kinds"), [(False, ["double-execution"]), (True, [])])
def test_a_failed_release_makes_the_next_holder_a_second_one_unless_jobs_decide(jobs: bool, kinds: list) -> None:
    shift = Recording(LockChecker(jobs=jobs))
    shift.did("acquire", process=1)
    release = shift.begin("release", process=1)
    second = shift.did("acquire", process=2)
    shift.fail(release)
    assert shift.kinds == kinds
    assert all((charge.operations, charge.at) == ((second.id, release.id), release.ended) for charge in shift.charges)


@pytest.mark.parametrize(
    ("seats", "oversold"), [(5, []), (4, []), (3, ["late"]), (2, ["late", "early"]), (1, ["late", "early", "second"])]
)
def test_an_oversold_final_list_blames_the_latest_acknowledged_reservations_first(seats: int, oversold: list) -> None:
    shift = Recording()
    names = {shift.begin("reserve", 1).id: "first", shift.begin("reserve", 2).id: "second"}
    for name, ticket in (("early", 3), ("late", 4)):
        names[shift.did("reserve", ticket).id] = name
        shift.begin("cancel", ticket)  # so that no reservation is oversold during the run
    final_state = FinalState(shift.operations, {"k2": {"n1": (1, 2, 3, 4)}})
    assert [names[anomaly.operations[0]] for anomaly in tickets_final_anomalies(final_state, seats)] == oversold
