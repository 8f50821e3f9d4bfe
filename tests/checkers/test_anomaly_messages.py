"""The exact message of each kind of register anomaly."""

from __future__ import annotations

from capgame.checkers.final_state import FinalState
from capgame.checkers.messages import phrases
from capgame.checkers.registers import durability
from capgame.i18n import tr
from tests.checkers.scripted import Scripted
from tests.support.quotes import answer_time, quote


def cut_off(node, at):
    return tr("faults.cut-cause", node="n3", at="0.1 s") if node == "n3" else ""


def test_a_stale_read_names_the_acknowledged_write():
    shift = Scripted()
    shift.wrote(41)
    shift.wrote(57, node="n1")
    assert shift.saw(41, node="n3").sentence == quote(
        "judge.although",
        answer=f"eu2…k3=v41…{answer_time('0.5 s', from_='n3')}",
        proof=quote("judge.was-acknowledged", value="v57", when=answer_time("0.3 s", by="n1")),
    )


def test_close_times_get_enough_decimals_to_show_their_order():
    """With one decimal, both would print as 0.0 s."""
    shift = Scripted(step_us=6_000)
    shift.wrote(57, node="n1")
    assert shift.saw(0, node="n3").sentence == quote(
        "judge.although",
        answer=f"eu1…k3=v0 {answer_time('0.01 s', from_='n3')}",
        proof=f"v57…{answer_time('0.00 s', by='n1')}",
    )


def test_fault_context_is_appended_to_the_message():
    shift = Scripted(cut_off)
    shift.wrote(57, node="n1")
    assert shift.saw(0, node="n3").sentence == (
        quote(
            "judge.although",
            answer=f"eu1…k3=v0…{answer_time('0.3 s', from_='n3')}",
            proof=quote("judge.was-acknowledged", value="v57", when=answer_time("0.1 s", by="n1")),
        )
        + "; "
        + quote("faults.cut-cause", node="n3", at="0.1 s")
    )


def test_an_inversion_names_the_client_that_read_the_newer_value():
    shift = Scripted()
    shift.wrote(41)
    shift.write(57)
    shift.saw(57, node="n2", group="us")
    assert shift.saw(41, node="n3").sentence == quote(
        "judge.although",
        answer=f"eu3…k3=v41…{answer_time('0.6 s', from_='n3')}",
        proof=quote("judge.had-read", who="us2", value="v57", when=answer_time("0.4 s", from_="n2")),
    )


def test_an_inversion_that_takes_two_proofs_names_both():
    """v57's write began before v41 was read, so only a read that was still open contradicts this one."""
    shift = Scripted()
    older, newer = shift.write(41), shift.write(57)
    shift.saw(41, node="n3")
    shift.ok(newer, node="n1")
    slow, seen = shift.read(), shift.read(group="us")
    shift.ok(seen, 57, node="n2")
    assert shift.ok(slow, 41, node="n3").sentence == quote(
        "judge.although",
        answer=f"eu3…k3=v41…{answer_time('0.8 s', from_='n3')}",
        proof=quote(
            "judge.still-read",
            own="v41",
            earlier=quote("judge.was-acknowledged", value="v57", when=answer_time("0.4 s", by="n1")),
            who="us4",
            value="v57",
            when=answer_time("0.7 s", from_="n2"),
        ),
    )
    assert older.completion is None


def test_a_phantom_read_message_says_the_value_was_never_written():
    shift = Scripted()
    assert shift.saw(99, node="n3").sentence == quote(
        "judge.although",
        answer=f"eu0…k3=v99…{answer_time('0.1 s', from_='n3')}",
        proof=quote("judge.unwritten", value="v99", key="k3"),
    )


def test_a_phantom_of_a_failed_write_names_the_refusal():
    shift = Scripted()
    shift.fail(shift.write(99), node="n1")
    assert shift.saw(99, node="n3").sentence == quote(
        "judge.although",
        answer=f"eu1…k3=v99…{answer_time('0.3 s', from_='n3')}",
        proof=quote("judge.its-write-was-refused", when=answer_time("0.1 s", by="n1")),
    )


def test_a_read_of_a_write_that_fails_later_names_the_failure():
    shift = Scripted()
    write = shift.write(99)
    shift.saw(99, node="n3")
    assert shift.fail(write, node="n1").sentence == quote(
        "judge.although",
        answer=f"eu1…k3=v99…{answer_time('0.2 s', from_='n3')}",
        proof=quote("judge.its-write-then-refused", when=answer_time("0.3 s", by="n1")),
    )


def test_the_message_omits_an_unknown_node():
    shift = Scripted()
    shift.wrote(57, node=None)
    assert shift.saw(0, node=None).sentence == quote(
        "judge.although",
        answer=f"eu1…k3=v0…{answer_time('0.3 s')}",
        proof=quote("judge.was-acknowledged", value="v57", when=answer_time("0.1 s")),
    )


def test_a_lost_write_message_lists_the_final_values():
    shift = Scripted()
    shift.wrote(57, node="n1")
    [anomaly] = durability.lost_writes(FinalState(shift.history.operations, {"k3": {"n1": 0, "n2": 0, "n3": 41}}))
    assert anomaly.sentence == quote(
        "judge.write-gone", write="us0…k3=v57", when=answer_time("0.1 s", by="n1"), copies="n1 and n2…v0, n3…v41"
    )


def test_a_diverged_write_names_the_promotion():
    shift = Scripted(cut_off)
    shift.wrote(57, node="n3")
    [anomaly] = durability.lost_writes(
        FinalState(shift.history.operations, {"k3": {"n2": 0}}, [(50_000, "n2")], context=cut_off)
    )
    assert anomaly.sentence == (
        quote(
            "judge.write-diverged",
            write="us0…k3=v57",
            when=answer_time("0.1 s", by="n3"),
            node="n2",
            at="0.0 s",
            copies="n2…v0",
        )
        + "; "
        + quote("faults.cut-cause", node="n3", at="0.1 s")
    )


def test_a_disagreement_names_every_replica():
    assert durability.register_divergences(FinalState([], {"k3": {"n1": 57, "n2": 60, "n3": 60}}))[0].sentence == quote(
        "judge.disagree", key="k3", copies="n1…v57, n2 and n3…v60"
    )


def test_an_empty_string_on_a_replica_is_shown_as_nothing():
    assert phrases.format_replica_values({"n1": "a", "n2": ""}) == tr("judge.had", nodes="n1", value="a") + ", " + tr(
        "judge.had", nodes="n2", value=tr("judge.nothing")
    )


def test_only_numeric_values_get_a_version_prefix():
    op = Scripted().wrote(57)
    assert [phrases.format_register_value(value, op) for value in (57, "a", None)] == ["v57", "a", "nil"]
