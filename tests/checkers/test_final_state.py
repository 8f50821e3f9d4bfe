"""Lost, duplicated and diverged updates at the end of a run, and the final reads of recorded histories."""

from __future__ import annotations

import random

import pytest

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
from tests.support.quotes import QuotableText, answer_time, quote, refusal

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


def test_the_fewest_adds_that_explain_a_shortfall_are_charged():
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


def test_a_certainly_lost_add_is_named_without_alternatives():
    shift = Recording()
    shift.did("add", 7)
    (lost,) = counter.counter_final_anomalies(FinalState(shift.operations, {"k2": {"n1": 0}}))
    assert lost.sentence == quote(
        "judge.gone",
        update=f"eu0…7…k2…{answer_time('0.1 s', by='n1')}",
        copies=quote("judge.although", answer="n1…0", proof=quote("judge.acknowledged-sum", sum=7)),
    )


def test_adds_acknowledged_by_a_deposed_node_are_blamed_first():
    shift = Recording()
    shift.did("add", 1, node="n1")
    shift.did("add", 1, node="n1")
    shift.did("add", 1, node="n2")
    lost = counter.counter_final_anomalies(FinalState(shift.operations, {"k2": {"n2": 2}}, [(200_000, "n2")]))
    assert charged(lost) == [1]


def test_indeterminate_adds_may_or_may_not_count():
    shift = Recording()
    shift.did("add", 7)
    shift.info(shift.begin("add", 3))
    for value in (7, 10):
        assert counter.counter_final_anomalies(FinalState(shift.operations, {"k2": {"n1": value}})) == []
    assert kinds(counter.counter_final_anomalies(FinalState(shift.operations, {"k2": {"n1": 11}}))) == ["double-add"]


def test_a_retried_add_is_blamed_for_a_double_count():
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


def test_diverged_counters_are_charged_once_per_key_and_not_as_lost():
    shift = Recording()
    shift.did("add", 7)
    (split,) = counter.counter_final_anomalies(FinalState(shift.operations, {"k2": {"n1": 7, "n2": 0}}))
    assert (str(split.kind), split.operations, split.nodes) == ("diverged-write", (0,), ("n1", "n2"))
    assert split.sentence == quote("judge.disagree", key="k2", copies="n1…7, n2…0")


def test_smallest_subset_within_matches_brute_force():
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


def test_smallest_subset_reaching_takes_the_largest_amounts():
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


def test_an_element_with_an_indeterminate_removal_is_not_lost():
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


def test_a_removal_concurrent_with_the_add_may_have_had_no_effect():
    shift = Recording()
    add = shift.begin("add", 7)
    shift.did("remove", 7)
    shift.end(add)
    assert final_state.set_final_anomalies(FinalState(shift.operations, {"k2": {"n1": (7,)}})) == []


def test_diverged_set_replicas_are_charged_once():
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


def test_a_shortfall_equal_to_a_retried_withdrawal_is_a_double_charge():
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


def test_a_shortfall_that_no_retry_explains_is_money_lost():
    shift = Recording(key="a4")
    shift.did("deposit", 50)
    shift.did("withdraw", 30, attempts=2)
    (lost,) = bank_final_state.bank_final_anomalies(FinalState(shift.operations, {"a4": {"n1": 70}}), opening=100)
    assert (str(lost.kind), lost.operations) == ("money-lost", (0,))


@pytest.mark.parametrize(("sent", "final", "lost"), [("withdraw", 70, "deposit"), ("deposit", 130, "withdraw")])
def test_a_retry_is_blamed_for_a_double_booking_only_if_it_was_sent_as_a_new_request(sent, final, lost):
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


def test_an_indeterminate_transfer_applies_to_both_accounts_or_neither():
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


def test_an_overdraft_shown_only_by_the_final_state_is_charged_with_its_amount():
    shift = Recording(key="a4")
    shift.info(shift.begin("deposit", 100))
    shift.did("withdraw", 250)
    (overdraft,) = bank_final_state.bank_final_anomalies(FinalState(shift.operations, {"a4": {"n1": -50}}), opening=200)
    assert (str(overdraft.kind), overdraft.operations, overdraft.amount) == ("overdraft", (1,), 50)
    assert overdraft.sentence == quote(
        "judge.below-zero", update=f"eu1…250…a4…{answer_time('0.3 s', by='n1')}", account="a4", copies="n1…-50"
    )


def test_a_deposit_that_timed_out_and_was_applied_covers_a_withdrawal():
    """The account is below zero only because the second deposit was lost."""
    shift = Recording(key="a4")
    shift.info(shift.begin("deposit", 500))
    shift.did("deposit", 500)
    shift.info(shift.begin("withdraw", 800))
    applied = {shift.operations[0].id, shift.operations[2].id}
    ending = FinalState(shift.operations, {"a4": {"n1": -300}}, imbalances=[], applied_to=lambda _: applied)
    assert bank_final_state.bank_final_anomalies(ending) == []


def test_without_reports_a_debit_that_timed_out_is_blamed_only_if_nothing_else_is():
    shift = Recording(key="a4")
    shift.info(shift.begin("withdraw", 150))
    ending = FinalState(shift.operations, {"a4": {"n1": -50}})
    assert kinds(bank_final_state.bank_final_anomalies(ending, opening=100)) == ["overdraft"]
    shift.did("withdraw", 90, attempts=3)
    ending = FinalState(shift.operations, {"a4": {"n1": -170}})
    assert kinds(bank_final_state.bank_final_anomalies(ending, opening=100)) == ["double-charge"]


def test_a_double_charge_is_not_also_an_overdraft():
    shift = Recording(key="a4")
    shift.did("withdraw", 80, attempts=2)
    assert kinds(
        bank_final_state.bank_final_anomalies(FinalState(shift.operations, {"a4": {"n1": -60}}), opening=100)
    ) == ["double-charge"]


# ── tickets


def test_a_reservation_missing_from_all_replicas_is_a_lost_seat():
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
    (lost,) = tickets_final_state.tickets_final_anomalies(FinalState(shift.operations, {"e1": {"n1": (1, 2)}}), seats=2)
    assert lost.kind == "lost-seat"  # the judge charges the reservation once, but this breaks `no-lost-writes`


def test_an_indeterminate_reservation_may_oversell_the_event():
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
def test_final_reads_decide_durability_and_convergence(story):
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


def test_final_reads_that_an_indeterminate_write_may_separate_are_undecided():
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


def test_durability_rejects_a_lock_history():
    shift = Recording()
    shift.did("acquire")
    with refusal("checkers.fits", fitting="lock…"):
        judged("durability", shift)


def test_an_exhausted_budget_gives_an_unknown_verdict():
    shift = Recording()
    shift.did("add", 1)
    shift.did("read", 1)
    for model in ("counter", "durability", "convergence"):
        assert MODELS[model].check(shift.recorded(), CheckBudget(steps=1)).verdict is Verdict.UNKNOWN
