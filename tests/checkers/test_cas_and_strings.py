"""Compare-and-set registers and appendable strings: which operations are charged, and with what message."""

from __future__ import annotations

from pathlib import Path

import capgame
from capgame.checkers.anomaly import AnomalyKind
from capgame.checkers.budget import CheckBudget
from capgame.checkers.history.operation import Completion, Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.objects import append_kv
from capgame.checkers.registers import linearizable
from capgame.checkers.registers.cas import CasRegisterChecker
from capgame.checkers.verdict import Verdict
from capgame.i18n import tr
from tests.checkers.recording import Recording
from tests.support.quotes import answer_time, quote


def op(number, f, value, called, returned, completion=Completion.OK, no="", key="x"):
    """Build an operation as another system records it, with a process but no group or node."""
    return Operation(
        number,
        number,
        "",
        f,
        key,
        value,
        called * 1_000_000,
        called,
        0,
        completion,
        (returned or 0) * 1_000_000,
        returned,
        no=no,
    )


def judged(*operations, initial=0):
    return linearizable.check_register(RecordedHistory(operations, initial), CheckBudget())


def got(*operations, initial=""):
    return append_kv.check_append_kv(RecordedHistory(operations, initial), CheckBudget())


# ── what is right


def test_a_successful_cas_writes_its_new_value():
    assert judged(op(1, "cas", (0, 1), 0, 1), op(2, "read", 1, 2, 3)).verdict is Verdict.VALID
    assert judged(op(1, "cas", (0, 1), 0, 1), op(2, "read", 0, 2, 3)).verdict is Verdict.INVALID


def test_a_failed_cas_constrains_the_value_only_if_it_reports_a_mismatch():
    fails = op(1, "cas", (0, 1), 0, 1, Completion.FAIL)
    differs = op(1, "cas", (0, 1), 0, 1, Completion.FAIL, "differs")
    assert judged(fails).verdict is Verdict.VALID
    assert judged(differs).verdict is Verdict.INVALID
    assert judged(differs, initial=None).verdict is Verdict.VALID


def test_a_nil_read_is_checked_only_if_the_initial_value_is_nil():
    wrote, read = op(1, "write", 1, 0, 1), op(2, "read", None, 2, 3)
    tried = op(3, "cas", (1, 2), 4, 5)
    for more in ((), (tried,)):  # by zones, and by search
        assert judged(wrote, read, *more).verdict is Verdict.VALID
        assert judged(wrote, read, *more, initial=None).verdict is Verdict.INVALID


def test_an_indeterminate_cas_may_take_effect_later_or_never():
    lost = op(1, "cas", (1, 2), 0, None, None)
    wrote = op(2, "write", 1, 2, 3)
    for value in (1, 2):
        assert judged(lost, wrote, op(3, "read", value, 4, 5)).verdict is Verdict.VALID


def test_a_value_may_be_written_many_times():
    operations = [op(number, "write", number % 2, 2 * number, 2 * number + 1) for number in range(1, 40)]
    assert judged(*operations, op(50, "read", 1, 100, 101)).verdict is Verdict.VALID
    assert judged(*operations, op(50, "read", 0, 100, 101)).verdict is Verdict.INVALID


# ── what is charged


def sentences(result):
    return [(anomaly.kind, anomaly.operations, anomaly.sentence) for anomaly in result.anomalies]


def test_a_cas_of_an_old_value_names_the_newer_one():
    result = judged(op(1, "write", 1, 0, 1), op(2, "cas", (1, 2), 2, 3), op(3, "cas", (1, 3), 4, 5))
    assert sentences(result) == [
        (
            AnomalyKind.STALE_READ,
            (3, 2),
            quote(
                "judge.although",
                answer=quote("judge.changed", who="…3", key="x", old=1, new=3) + " " + tr("judge.at", instant="5.0 s"),
                proof=quote("judge.was-acknowledged", value=2, when=answer_time("3.0 s")),
            ),
        )
    ]


def test_a_false_cas_mismatch_names_the_write_that_disproves_it():
    result = judged(op(1, "write", 1, 0, 1), op(2, "cas", (1, 2), 2, 3, no="differs"))
    assert sentences(result) == [
        (
            AnomalyKind.STALE_READ,
            (2, 1),
            quote(
                "judge.although",
                answer=quote("judge.was-told-not", who="…2", key="x", old=1) + " " + tr("judge.at", instant="3.0 s"),
                proof=quote("judge.was-acknowledged", value=1, when=answer_time("1.0 s")),
            ),
        )
    ]


def test_a_cas_from_an_unwritten_value_is_a_phantom_read():
    result = judged(op(1, "write", 1, 0, 1), op(2, "cas", (7, 2), 2, 3))
    assert sentences(result) == [
        (
            AnomalyKind.PHANTOM_READ,
            (2,),
            quote(
                "judge.although",
                answer=quote("judge.changed", who="…2", key="x", old=7, new=2) + " " + tr("judge.at", instant="3.0 s"),
                proof=quote("judge.unwritten", value=7, key="x"),
            ),
        )
    ]


def test_a_failed_write_charges_its_reader_but_not_an_earlier_reader_of_the_same_value():
    earlier = op(1, "write", 2, 1, 2), op(2, "read", 2, 3, 4), op(3, "write", 5, 5, 6)
    (anomaly,) = judged(*earlier, op(4, "write", 2, 7, 10, Completion.FAIL), op(5, "read", 2, 8, 9)).anomalies
    assert (anomaly.kind, anomaly.operations) == (AnomalyKind.PHANTOM_READ, (5, 4))


def test_without_a_single_proof_the_message_says_no_order_exists():
    """Either write may have come last; a cas and a read disagree about it."""
    result = judged(
        op(1, "write", 1, 0, 5),
        op(2, "write", 2, 1, 6),
        op(3, "cas", (1, 3), 7, 8),
        op(4, "read", 2, 9, 10),
    )
    assert [(it.kind, it.operations) for it in result.anomalies] == [(AnomalyKind.STALE_READ, (4, 3))]
    result = judged(
        op(1, "write", 1, 0, 5),
        op(2, "write", 2, 1, 20),
        op(3, "cas", (2, 4), 2, 8),
        op(4, "read", 1, 3, 9),
        op(5, "read", 4, 10, 11),
        op(6, "read", 2, 12, 13),
    )
    assert sentences(result)[0] == (
        AnomalyKind.NEW_OLD_INVERSION,
        (6,),
        quote("judge.although", answer=f"…6…x=2 {answer_time('13.0 s')}", proof=quote("judge.no-order")),
    )


def test_online_check_charges_the_second_cas_from_one_value_but_not_its_readers():
    shift = Recording(CasRegisterChecker(), key="k1")
    for value in ((0, 1), (1, 2), (1, 3)):
        shift.did("cas", value)
    for _ in range(3):
        shift.did("read", 3)
    assert [anomaly.operations[0] for anomaly in shift.charges] == [2]


# ── texts


def test_a_get_returns_everything_that_was_appended():
    appended = [op(1, "append", "a", 0, 1), op(2, "append", "b", 2, 3)]
    assert got(*appended, op(3, "get", "ab", 4, 5)).verdict is Verdict.VALID
    assert sentences(got(*appended, op(3, "get", "b", 4, 5))) == [
        (
            AnomalyKind.STALE_READ,
            (3, 1),
            quote(
                "checkers.did-although",
                did=quote("checkers.text-got", who="…3", key="x=", value='"b"'),
                when=answer_time("5.0 s"),
                reason=quote("checkers.text-appended", value='"a"', when=answer_time("1.0 s")),
            ),
        )
    ]


def test_an_unwritten_string_is_a_phantom_read():
    assert sentences(got(op(1, "append", "a", 0, 1), op(2, "get", "az", 2, 3))) == [
        (
            AnomalyKind.PHANTOM_READ,
            (2,),
            quote(
                "checkers.did-although",
                did=quote("checkers.text-got", who="…2", key="x=", value='"az"'),
                when=answer_time("3.0 s"),
                reason=quote("checkers.text-unwritten"),
            ),
        )
    ]


def test_readers_must_agree_on_the_order_of_appends():
    both = [op(1, "append", "a", 0, 5), op(2, "append", "b", 1, 6)]
    result = got(*both, op(3, "get", "ab", 7, 8), op(4, "get", "ba", 9, 10))
    assert sentences(result) == [
        (
            AnomalyKind.NEW_OLD_INVERSION,
            (4, 3),
            quote(
                "checkers.did-although",
                did=quote("checkers.text-got", who="…4", key="x=", value='"ba"'),
                when=answer_time("10.0 s"),
                reason=quote("checkers.text-had-got", who="…3", value='"ab"', when=answer_time("8.0 s")),
            ),
        )
    ]


def test_a_put_replaces_the_string():
    put = [op(1, "append", "a", 0, 1), op(2, "put", "b", 2, 3), op(3, "append", "c", 4, 5)]
    assert got(*put, op(4, "get", "bc", 6, 7)).verdict is Verdict.VALID
    assert got(*put, op(4, "get", "abc", 6, 7)).verdict is Verdict.INVALID


def test_an_indeterminate_append_may_or_may_not_be_visible():
    lost, kept = op(1, "append", "a", 0, None, None), op(2, "append", "b", 1, 2)
    for text in ("b", "ab", "ba"):
        assert got(lost, kept, op(3, "get", text, 4, 5)).verdict is Verdict.VALID
    assert got(lost, kept, op(3, "get", "a", 4, 5)).verdict is Verdict.INVALID


def test_cas_operations_that_replace_one_value_are_explained_as_such():
    anomalies = capgame.check_history(
        Path(__file__).parents[1] / "recount" / "cases" / "threecas.edn", model="cas-register"
    ).anomalies
    assert [(anomaly.kind, "the same value" in anomaly.sentence) for anomaly in anomalies] == [("stale-read", True)] * 2
