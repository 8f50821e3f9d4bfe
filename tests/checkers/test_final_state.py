"""What is missing, too much or in dispute when a run is over, and what final reads of a recorded history prove."""

from __future__ import annotations

import random

import pytest
from quotes import QuotableText, answer_time, quote, refusal

from capgame.checkers.budget import CheckBudget
from capgame.checkers.final_state import FinalState
from capgame.checkers.models import MODELS
from capgame.checkers.numeric import bank_final_state, counter
from capgame.checkers.numeric.subset_sum import smallest_subset_reaching, smallest_subset_within
from capgame.checkers.reservations import tickets_final_state
from capgame.checkers.sets import final_state
from capgame.checkers.verdict import Verdict
from capgame.i18n import tr
from tests.checkers.recording import Recording

END = 90_000_000


def kinds(anomalies):
    return [str(anomaly.kind) for anomaly in anomalies]


def charged(anomalies):
    return [anomaly.operations[0] for anomaly in anomalies]


# ── counter


def test_an_add_that_no_replica_counts_is_lost():
    shift = Recording()
    shift.did("add", 34)
    shift.did("add", 7, node="n3")
    lost = counter.counter_final_anomalies(FinalState(shift.operations, {"k2": {"n1": 34, "n2": 34}}, at=END))
    assert kinds(lost) == ["lost-add"]
    assert lost[0].at == END
    assert (lost[0].operations, lost[0].nodes) == ((1,), ("n3",))
    assert lost[0].sentence == quote(
        "judge.gone",
        update=f"eu1…7…k2…{answer_time('0.3 s', by='n3')}",
        copies=quote("judge.although", answer="n1 and n2…34", proof=quote("judge.acknowledged-sum", sum=41)),
    )


def test_the_fewest_adds_are_charged_that_explain_what_is_missing():
    shift = Recording()
    for amount in (1, 1, 1, 5, 1):
        shift.did("add", amount)
    assert charged(counter.counter_final_anomalies(FinalState(shift.operations, {"k2": {"n1": 4}}))) == [3]
    (lost,) = counter.counter_final_anomalies(FinalState(shift.operations, {"k2": {"n1": 8}}))
    assert lost.sentence == quote(
        "judge.gone",
        update=quote("judge.or-others", update=f"eu4…1…k2…{answer_time('0.9 s', by='n1')}"),
        copies=quote("judge.although", answer="n1…8", proof=quote("judge.acknowledged-sum", sum=9)),
    )
    assert charged(counter.counter_final_anomalies(FinalState(shift.operations, {"k2": {"n1": 7}}))) == [4, 2]
    assert len(counter.counter_final_anomalies(FinalState(shift.operations, {"k2": {"n1": 0}}))) == 5


def test_an_add_that_must_be_gone_is_named_without_doubt():
    shift = Recording()
    shift.did("add", 7)
    (lost,) = counter.counter_final_anomalies(FinalState(shift.operations, {"k2": {"n1": 0}}))
    assert lost.sentence == quote(
        "judge.gone",
        update=f"eu0…7…k2…{answer_time('0.1 s', by='n1')}",
        copies=quote("judge.although", answer="n1…0", proof=quote("judge.acknowledged-sum", sum=7)),
    )


def test_those_that_a_deposed_node_acknowledged_are_suspected_first():
    shift = Recording()
    shift.did("add", 1, node="n1")
    shift.did("add", 1, node="n1")
    shift.did("add", 1, node="n2")
    lost = counter.counter_final_anomalies(FinalState(shift.operations, {"k2": {"n2": 2}}, [(200_000, "n2")]))
    assert charged(lost) == [1]


def test_adds_that_nobody_knows_about_may_count_or_not():
    shift = Recording()
    shift.did("add", 7)
    shift.info(shift.begin("add", 3))
    for value in (7, 10):
        assert counter.counter_final_anomalies(FinalState(shift.operations, {"k2": {"n1": value}})) == []
    assert kinds(counter.counter_final_anomalies(FinalState(shift.operations, {"k2": {"n1": 11}}))) == ["double-add"]


def test_an_add_that_was_sent_again_is_suspected_of_counting_twice():
    shift = Recording()
    shift.did("add", 1)
    shift.did("add", 1, attempts=2)
    shift.did("add", 1)
    (twice,) = counter.counter_final_anomalies(FinalState(shift.operations, {"k2": {"n1": 4}}))
    assert (str(twice.kind), twice.operations) == ("double-add", (1,))
    assert twice.sentence == quote(
        "judge.applied-twice",
        update="eu1…1…k2, " + quote("judge.sent-again", count=2, fate=f"…{answer_time('0.3 s', by='n1')}"),
        copies=quote("judge.although", answer="n1…4", proof=quote("judge.requested-sum", sum=3)),
    )


def test_replicas_that_differ_are_one_charge_a_key_and_what_one_of_them_has_is_not_lost():
    shift = Recording()
    shift.did("add", 7)
    (split,) = counter.counter_final_anomalies(FinalState(shift.operations, {"k2": {"n1": 7, "n2": 0}}))
    assert (str(split.kind), split.operations, split.nodes) == ("diverged-write", (0,), ("n1", "n2"))
    assert split.sentence == quote("judge.disagree", key="k2", copies="n1…7, n2…0")


def test_fewest_explains_exactly_or_not_at_all():
    rng = random.Random("fewest")
    for _ in range(300):
        amounts = [rng.randint(1, 9) for _ in range(rng.randint(1, 8))]
        least = rng.randint(1, 20)
        most = least + rng.randint(0, 3)
        found = smallest_subset_within([(amount, index) for index, amount in enumerate(amounts)], least, most)
        fits = [choice for choice in range(1 << len(amounts)) if least <= _sum(amounts, choice) <= most]
        assert (found is None) == (not fits)
        if found is not None:
            assert least <= sum(amounts[index] for index in found) <= most
            assert len(set(found)) == len(found) == min(choice.bit_count() for choice in fits)


def _sum(amounts, choice):
    return sum(amount for index, amount in enumerate(amounts) if choice >> index & 1)


def test_what_nothing_explains_exactly_is_explained_by_the_largest():
    assert smallest_subset_reaching([(2, "a"), (5, "b"), (3, "c")], 6) == ["b", "c"]


# ── set


def test_an_element_that_no_replica_shows_is_lost():
    shift = Recording()
    shift.did("add", 3)
    shift.did("add", 7, node="n3")
    (lost,) = final_state.set_final_anomalies(FinalState(shift.operations, {"k2": {"n1": (3,), "n2": (3,)}}, at=END))
    assert (str(lost.kind), lost.operations, lost.nodes) == ("lost-add", (1,), ("n3",))
    assert lost.sentence == quote(
        "judge.gone", update=f"eu1…7…k2…{answer_time('0.3 s', by='n3')}", copies="n1 and n2…3"
    )


def test_an_element_that_somebody_may_have_removed_is_not_lost():
    shift = Recording()
    shift.did("add", 3)
    shift.info(shift.begin("remove", 3))
    shift.info(shift.begin("add", 4))
    assert final_state.set_final_anomalies(FinalState(shift.operations, {"k2": {"n1": ()}})) == []


def test_a_removed_element_that_all_replicas_show_is_resurrected():
    shift = Recording()
    shift.did("add", 7)
    shift.did("remove", 7, node="n2")
    finals = {"k2": {"n1": (7,), "n2": (7,)}}
    (undone,) = final_state.set_final_anomalies(FinalState(shift.operations, finals, at=END))
    assert (str(undone.kind), undone.operations) == ("resurrected-item", (1,))
    assert undone.sentence == quote(
        "judge.undone", update=f"eu1…7…k2…{answer_time('0.3 s', by='n2')}", copies="n1 and n2…7"
    )


def test_a_removal_that_was_asked_for_before_the_element_was_there_may_have_come_too_early():
    shift = Recording()
    add = shift.begin("add", 7)
    shift.did("remove", 7)
    shift.end(add)
    assert final_state.set_final_anomalies(FinalState(shift.operations, {"k2": {"n1": (7,)}})) == []


def test_replicas_of_a_set_that_differ_are_one_charge():
    shift = Recording()
    shift.did("add", 3)
    shift.did("add", 7)
    (split,) = final_state.set_final_anomalies(FinalState(shift.operations, {"k2": {"n1": (3, 7), "n2": (3,)}}))
    assert (str(split.kind), split.operations) == ("diverged-write", (1,))
    assert split.sentence == quote("judge.disagree", key="k2", copies="n1…3 and 7, n2…3")


# ── bank


def test_a_deposit_that_is_gone_is_money_lost():
    shift = Recording(key="a4")
    shift.did("deposit", 70, node="n3")
    shift.did("withdraw", 30)
    (lost,) = bank_final_state.bank_final_anomalies(
        FinalState(shift.operations, {"a4": {"n1": 70, "n2": 70}}), opening=100
    )
    assert (str(lost.kind), lost.operations, lost.amount) == ("money-lost", (0,), 70)
    assert lost.sentence == quote(
        "judge.gone",
        update=f"eu0…70…a4…{answer_time('0.1 s', by='n3')}",
        copies=quote("judge.although", answer="n1 and n2…70", proof=quote("judge.acknowledged-sum", sum=140)),
    )


def test_a_withdrawal_that_is_gone_is_money_made():
    shift = Recording(key="a4")
    shift.did("withdraw", 30)
    (made,) = bank_final_state.bank_final_anomalies(FinalState(shift.operations, {"a4": {"n1": 100}}), opening=100)
    assert (str(made.kind), made.operations) == ("money-made", (0,))


def test_a_shortfall_that_a_withdrawal_explains_which_was_sent_again_is_a_double_charge():
    shift = Recording(key="a4")
    shift.did("deposit", 50)
    shift.did("withdraw", 30, attempts=3)
    shift.did("withdraw", 20)
    (twice,) = bank_final_state.bank_final_anomalies(FinalState(shift.operations, {"a4": {"n1": 70}}), opening=100)
    assert (str(twice.kind), twice.operations, twice.amount) == ("double-charge", (1,), 30)
    assert twice.sentence == quote(
        "judge.applied-twice",
        update="eu1…30…a4, " + quote("judge.sent-again", count=3, fate=f"…{answer_time('0.3 s', by='n1')}"),
        copies=quote("judge.although", answer="n1…70", proof=quote("judge.acknowledged-sum", sum=100)),
    )


def test_a_shortfall_that_it_does_not_explain_is_money_lost():
    shift = Recording(key="a4")
    shift.did("deposit", 50)
    shift.did("withdraw", 30, attempts=2)
    (lost,) = bank_final_state.bank_final_anomalies(FinalState(shift.operations, {"a4": {"n1": 70}}), opening=100)
    assert (str(lost.kind), lost.operations) == ("money-lost", (0,))


@pytest.mark.parametrize(("sent", "final", "lost"), [("withdraw", 70, "deposit"), ("deposit", 130, "withdraw")])
def test_an_answer_is_forgotten_rather_than_a_retry_booked_that_said_it_was_one(sent, final, lost):
    for anew in (0, 1):
        shift = Recording(key="a4")
        shift.did(lost, 30)
        shift.did(sent, 30, attempts=2, anew=anew)
        (wrong,) = bank_final_state.bank_final_anomalies(
            FinalState(shift.operations, {"a4": {"n1": final}}), opening=100
        )
        assert wrong.operations == (anew,)
        assert (quote("judge.applied-twice") if anew else quote("judge.gone")) in QuotableText(wrong.sentence)


def test_a_transfer_may_be_lost_on_either_side():
    shift = Recording(key="a1")
    shift.did("transfer", ("a2", 40))
    (made,) = bank_final_state.bank_final_anomalies(
        FinalState(shift.operations, {"a1": {"n1": 100}, "a2": {"n1": 140}}), opening=100
    )
    assert (str(made.kind), made.key) == ("money-made", "a1")
    (lost,) = bank_final_state.bank_final_anomalies(
        FinalState(shift.operations, {"a1": {"n1": 60}, "a2": {"n1": 100}}), opening=100
    )
    assert (str(lost.kind), lost.key) == ("money-lost", "a2")


def test_a_transfer_that_nobody_knows_about_is_booked_on_both_sides_or_on_none():
    shift = Recording(key="a1")
    shift.info(shift.begin("transfer", ("a2", 40)))
    for left, right in ((100, 100), (60, 140)):
        assert (
            bank_final_state.bank_final_anomalies(
                FinalState(shift.operations, {"a1": {"n1": left}, "a2": {"n1": right}}), opening=100
            )
            == []
        )
    (torn,) = bank_final_state.bank_final_anomalies(
        FinalState(shift.operations, {"a1": {"n1": 60}, "a2": {"n1": 100}}), opening=100
    )
    assert (str(torn.kind), torn.operations, torn.amount) == ("money-lost", (0,), 40)
    assert torn.sentence == tr(
        "judge.torn",
        update="eu0's " + tr("judge.transfer", amount=40, key="a1", to="a2") + ", " + tr("judge.unanswered"),
        total=160,
        expected=200,
    )


def test_an_overdraft_that_was_charged_in_the_run_is_not_charged_again():
    shift = Recording(key="a4")
    shift.did("withdraw", 150)
    shift.did("withdraw", 150)
    assert bank_final_state.bank_final_anomalies(FinalState(shift.operations, {"a4": {"n1": -100}}), opening=200) == []


def test_an_overdraft_that_only_the_end_proves_is_charged_with_its_amount():
    shift = Recording(key="a4")
    shift.info(shift.begin("deposit", 100))
    shift.did("withdraw", 250)
    (overdraft,) = bank_final_state.bank_final_anomalies(FinalState(shift.operations, {"a4": {"n1": -50}}), opening=200)
    assert (str(overdraft.kind), overdraft.operations, overdraft.amount) == ("overdraft", (1,), 50)
    assert overdraft.sentence == quote(
        "judge.below-zero", update=f"eu1…250…a4…{answer_time('0.3 s', by='n1')}", account="a4", copies="n1…-50"
    )


def test_what_was_booked_twice_is_not_an_overdraft_as_well():
    shift = Recording(key="a4")
    shift.did("withdraw", 80, attempts=2)
    assert kinds(
        bank_final_state.bank_final_anomalies(FinalState(shift.operations, {"a4": {"n1": -60}}), opening=100)
    ) == ["double-charge"]


# ── tickets


def test_a_reservation_that_nobody_knows_of_any_more_is_a_lost_seat():
    shift = Recording(key="e1")
    shift.did("reserve", 1, node="n3")
    (lost,) = tickets_final_state.tickets_final_anomalies(
        FinalState(shift.operations, {"e1": {"n1": (), "n2": ()}}), seats=5
    )
    assert (str(lost.kind), lost.operations) == ("lost-seat", (0,))
    assert lost.sentence == quote(
        "judge.gone", update=f"eu0…1…e1…{answer_time('0.1 s', by='n3')}", copies="n1 and n2…" + quote("judge.nothing")
    )


def test_seats_that_were_charged_in_the_run_are_not_charged_again():
    shift = Recording(key="e1")
    for ticket in (1, 2, 3):
        shift.did("reserve", ticket)
    assert (
        tickets_final_state.tickets_final_anomalies(FinalState(shift.operations, {"e1": {"n1": (1, 2, 3)}}), seats=2)
        == []
    )
    assert (
        tickets_final_state.tickets_final_anomalies(FinalState(shift.operations, {"e1": {"n1": (1, 2)}}), seats=2) == []
    )


def test_a_reservation_that_was_never_answered_may_be_the_one_too_many():
    shift = Recording(key="e1")
    shift.did("reserve", 1)
    shift.info(shift.begin("reserve", 2))
    (many,) = tickets_final_state.tickets_final_anomalies(FinalState(shift.operations, {"e1": {"n1": (1, 2)}}), seats=1)
    assert (str(many.kind), many.operations) == ("oversold", (0,))
    assert many.sentence == quote(
        "judge.too-many",
        update=f"eu0…1…e1…{answer_time('0.1 s', by='n1')}",
        tickets=quote("judge.tickets-for", count=2, seats=quote("judge.seats", count=1)),
    )


# ── recorded histories


def judged(model, shift, **parameters):
    return MODELS[model].check(shift.recorded(**parameters), CheckBudget())


STORIES = {
    "register": (("write", 1), ("write", 2), ("read", 2), ("read", 1)),
    "counter": (("add", 3), ("add", 4), ("read", 7), ("read", 3)),
    "set": (("add", 3), ("add", 4), ("view", (3, 4)), ("view", (3,))),
    "bank": (("deposit", 3), ("deposit", 4), ("balance", 7), ("balance", 3)),
    "tickets": (("reserve", 3), ("reserve", 4), ("list", (3, 4)), ("list", (3,))),
}


@pytest.mark.parametrize("story", STORIES.values(), ids=STORIES)
def test_final_reads_show_what_is_durable_and_whether_replicas_agree(story):
    one, two, right, wrong = story
    for finals, durability, convergence in (
        ([right, right], Verdict.VALID, Verdict.VALID),
        ([right, wrong], Verdict.VALID, Verdict.INVALID),
        ([wrong, wrong], Verdict.INVALID, Verdict.VALID),
        ([], Verdict.UNKNOWN, Verdict.UNKNOWN),
    ):
        shift = Recording()
        shift.did(*one)
        shift.did(*wrong)  # not yet the end
        shift.did(*two)
        for node, final in zip(("n1", "n2"), finals, strict=False):
            shift.did(*final, node=node)
        assert judged("durability", shift).verdict is durability, finals
        assert judged("convergence", shift).verdict is convergence, finals


def test_final_reads_that_an_unknown_update_may_separate_prove_nothing():
    shift = Recording()
    shift.did("write", 1)
    shift.info(shift.begin("write", 2))
    shift.did("read", 1, node="n1")
    shift.did("read", 2, node="n2")
    result = judged("convergence", shift)
    assert (result.verdict, result.undecided) == (Verdict.UNKNOWN, ("k2",))


def test_the_last_final_read_of_a_replica_counts():
    shift = Recording()
    shift.did("write", 1)
    shift.did("read", 0, node="n1")
    shift.did("read", 1, node="n1")
    assert judged("durability", shift).verdict is Verdict.VALID


def test_locks_leave_nothing_to_be_read():
    shift = Recording()
    shift.did("acquire")
    with refusal("checkers.fits", fitting="lock…"):
        judged("durability", shift)


def test_a_spent_budget_is_unknown():
    shift = Recording()
    shift.did("add", 1)
    shift.did("read", 1)
    for model in ("counter", "durability", "convergence"):
        assert MODELS[model].check(shift.recorded(), CheckBudget(steps=1)).verdict is Verdict.UNKNOWN
