"""A refused move says why, at once or when it would take effect, and costs nothing."""

from __future__ import annotations

from pathlib import Path

import pytest

from capgame.game.headless import HeadlessRun, run_level
from capgame.game.operator.console import MoveResponse
from capgame.i18n import tr, tr_term
from capgame.levels.loader import load_file
from capgame.sim.moves import MoveStatus, parse_move
from capgame.views.shift.builder import build_shift_view
from tests.support.every_verb import edition, level, move_status, play, run_until
from tests.support.quotes import QuotableText, quote
from tests.support.shift_moments import logged_lines

S = 1_000_000
CUT = ("at: 5s, for: 20s, cut: us | eu",)


def left(run: HeadlessRun) -> int:
    return run.session.operator.attention.at(run.session.now).have


def served(run: HeadlessRun) -> int:
    return run.session.judge.meters.totals().in_time


@pytest.mark.parametrize(
    ("move", "why"),
    [
        ("8s freeze n4", tr("console.cannot-reach", far="n4")),
        ("8s fence n4", tr("console.cannot-reach", far="n4")),
        ("8s drain n5", tr("console.cannot-reach", far="n5")),
        ("8s restart n4", tr("console.cannot-reach", far="n4")),
        ("8s replace n4", tr("console.cannot-reach", far="n4")),
        ("8s clock n4", tr("console.cannot-reach", far="n4")),
        ("8s reads n4 stale", tr("console.cannot-reach", far="n4")),
        ("8s transfer n4", tr("console.cannot-reach", far="n4")),
        ("8s force n4 n1 n5", tr("console.cannot-reach", far="n4 and n5")),
        ("8s reconfigure n4 n5", tr("console.reaches-none", some="n4, n5")),
        ("8s freeze n1", "done"),
        ("8s reconfigure n1 n4", "done"),
        ("8s route eu n1", "done"),
        ("8s shed eu 20", "done"),
        ("8s mend us eu", "done"),
    ],
)
@pytest.mark.slow
def test_move_on_a_node_that_the_console_cannot_reach_is_refused(move: str, why: str) -> None:
    run = play(level("raft", faults=CUT), move, until_s=21)
    assert move_status(run) == why
    assert left(run) == (6 if why != "done" else min(6, 6 - parse_move(move).cost))


@pytest.mark.parametrize(
    ("moves", "why"),
    [
        (("2s freeze n1", "4s freeze n1"), tr("console.set-already", node="n1", flag=tr_term("frozen"))),
        (("4s thaw n1",), tr("console.not-set", node="n1", flag=tr_term("frozen"))),
        (("2s fence n1", "24s fence n1"), tr("console.set-already", node="n1", flag=tr_term("fenced"))),
        (("4s unfence n1",), tr("console.not-set", node="n1", flag=tr_term("fenced"))),
        (("2s fence n4", "4s transfer n4"), tr("console.fenced", nodes="n4", count=1)),
        (("2s fence n4", "4s reconfigure n3 n4 n5"), tr("console.fenced", nodes="n4", count=1)),
        (("2s drain n1", "4s drain n1"), tr("console.set-already", node="n1", flag=tr_term("drained"))),
        (("4s undrain n1",), tr("console.not-set", node="n1", flag=tr_term("drained"))),
        (("2s drain n1", "4s route eu n1"), tr("console.drained", node="n1")),
        (("2s route eu n1", "4s route eu n1"), tr("console.asks-already", group="EU", node="n1")),
        (("4s route eu home",), tr("console.at-home-already", group="EU")),
        (("2s shed eu 30", "4s shed eu 30"), tr("console.shed-already", percent=30, group="EU")),
        (("4s reads n1 strong",), tr("console.reads-already", node="n1", manner="strong")),
        (("2s reads n1 stale", "4s reads n1 stale"), tr("console.reads-already", node="n1", manner="stale")),
        (("4s tune pre-vote on",), tr("console.tuned-already", name="pre-vote", text="on")),
        (("4s mend us eu",), tr("console.nothing-to-mend", one="us", other="eu")),
        (("4s mend n1 n4",), tr("console.nothing-to-mend", one="n1", other="n4")),
        (("4s clock n1",), tr("console.clock-right", node="n1", time_server="")),
        (("4s probe n1",), tr("console.no-fog")),
        (
            ("2s force n1 n2 n3", "8s fence n1"),
            tr(
                "console.too-dear", verb="fence", cost=2, have=0, wait=tr("console.never-enough")
            ),  # only after the shift
        ),
        (
            ("2s force n1 n2 n3", "8s freeze n1"),
            tr("console.too-dear", verb="freeze", cost=1, have=0, wait=tr("console.enough-in", when="14.0 s")),
        ),
        (("28s mend us eu",), tr("console.too-late", verb="mend", takes="12s")),
        (
            ("4s promote n2",),
            tr("console.no-such-verb", titles="Raft", verb="promote", needs=tr("moves.promote-needs"), count=1),
        ),
    ],
)
@pytest.mark.slow
def test_pointless_or_impossible_move_is_refused_at_no_cost(moves: tuple[str, ...], why: str) -> None:
    few = level("raft", budget=4) if {"mend", "reconfigure"} & {*moves[-1].split()} else level("raft", budget=3)
    at, move = moves[-1].split("s ", 1)
    until_s = min(29, int(at) + 1 + parse_move(move).row.takes_us // S)
    alone, run = (play(few, *asked, until_s=until_s) for asked in (moves[:-1], moves))
    assert move_status(run) == why
    assert left(run) == left(alone)
    assert served(run) == served(alone)


@pytest.mark.slow
def test_route_to_the_only_node_of_a_group_is_refused() -> None:
    run = play(edition("two-rooms"), "17s route south n2", until_s=20)
    assert move_status(run) == tr("console.asks-already", group="SOUTH", node="n2")


def test_pager_reports_why_a_move_failed() -> None:
    run = play(level("raft", faults=("at: 5s, cut: us | eu",)), "4.8s freeze n4", until_s=6)
    assert any(
        tr("console.move-failed", text="freeze n4", why=tr("console.cannot-reach", far="n4")) in line.text
        for line in logged_lines(run.session)
    )


def test_failed_move_has_no_effect() -> None:
    """The result lists immediate and late refusals alike."""
    faults = ("at: 1s, clock: n4, jump: 1h", "at: 5s, cut: us | eu")
    run = play(level("raft", faults=faults), "4.8s clock n4", "5.6s thaw n1", until_s=6)
    assert [record.fate for record in run.session.operator.records] == [MoveStatus.FAILED, MoveStatus.REFUSED]
    assert [move.result for move in run.result.moves] == ["refused", "refused"]
    assert [fault.ends for fault in build_shift_view(run.session).faults] == [None, None]


@pytest.mark.parametrize(
    ("strategy", "move", "why"),
    [
        ("raft", "tune pre-vote on", tr("console.tuned-already", name="pre-vote", text="on")),
        ("raft", "clock n1", tr("console.clock-right", node="n1", time_server="")),
        ("raft", "reconfigure n5 n4 n3 n2 n1", tr("strategies.raft-voters-already", voters="n1 n2 n3 n4 n5")),
        ("primary-backup", "promote n1", tr("reasons.already-primary", target="n1")),
        ("primary-backup", "reconcile all replay", tr("strategies.pb-nothing-thrown")),
        ("chain", "reconfigure n1 n2 n3 n4 n5", tr("strategies.chain-already", args="n1 n2 n3 n4 n5")),
    ],
)
def test_no_op_move_is_refused_at_once_and_leaves_the_digest_unchanged(strategy: str, move: str, why: str) -> None:
    responses: list[MoveResponse] = []
    shift = level(strategy)
    asked = run_until(shift, 3 * S, hooks=[(2 * S, lambda session: responses.append(session.submit(move)))])
    assert [(answer.accepted, answer.why) for answer in responses] == [(False, why)]
    assert asked.timeline.trace.digest == run_until(shift, 3 * S).timeline.trace.digest


@pytest.mark.parametrize(
    ("moves", "fates"),
    [
        (("2s route eu n1", "2.2s route eu n1"), ["done", tr("console.under-way", text="route eu n1")]),
        (("2s restart n5", "4s restart n5"), ["done", tr("console.under-way", text="restart n5")]),
        (("2s route eu n1", "2.2s route eu home"), ["done", "done"]),
        (("2s freeze n2", "2.2s thaw n2"), ["done", "done"]),
        (("2s route eu n1", "2.2s route us n1"), ["done", "done"]),
    ],
)
def test_duplicate_of_a_pending_move_is_refused_but_its_undo_is_not(moves: tuple[str, ...], fates: list[str]) -> None:
    run = play(level("raft"), *moves, until_s=6)
    assert [move_status(run, place) for place in (0, 1)] == fates


def test_rebalance_can_be_repeated_while_pending() -> None:
    run = play(level("escrow", "tickets"), "2s rebalance n1 n4 5", "2.1s rebalance n1 n4 5", until_s=4)
    assert [move_status(run, place) for place in (0, 1)] == ["done", "done"]


def test_promoting_an_unreachable_primary_fails_only_when_attempted() -> None:
    cut_off = level("primary-backup", faults=("at: 2s, cut: ops | n1",))
    answers: list[MoveResponse] = []
    session = run_until(cut_off, 6 * S, hooks=[(3 * S, lambda s: answers.append(s.submit("promote n1")))])
    assert answers[0].accepted
    assert session.operator.records[-1].why == tr("console.cannot-reach", far="n1")


@pytest.mark.sampled
@pytest.mark.parametrize("verb", ["promote n4", "transfer n4", "repair n4"])
def test_move_on_a_crashed_or_paused_node_fails(verb: str) -> None:
    strategy = "raft" if "transfer" in verb else "primary-backup"
    for word in ("crash", "pause"):
        down = level(strategy, faults=(f"at: 3s, for: 20s, {word}: n4",))
        assert move_status(play(down, f"5s {verb}", until_s=9)) == tr("console.silent", node="n4")


@pytest.mark.slow
def test_node_moves_are_refused_for_a_lock_resource() -> None:
    run = play(level("raft", "lock"), "2s route eu r1", "3s drain r1", "4s transfer r1", until_s=6)
    assert {move_status(run, place) for place in range(3)} == {tr("console.is-resource", name="r1")}


# ── attention and time


def test_attention_is_spent_at_once_and_refunded_if_the_move_fails() -> None:
    moved = level("raft")
    assert left(play(moved, "4s mend us eu", until_s=5)) == 2
    assert left(play(moved, "4s mend us eu", until_s=16.5)) == 6


@pytest.mark.parametrize("nothing", ["0", "00"])
def test_shed_zero_is_free(nothing: str) -> None:
    run = play(level("raft"), "2s shed eu 70", f"4s shed eu {nothing}", until_s=6)
    assert (move_status(run), left(run)) == ("done", 5)
    assert run.session.clients["eu"].shed_ppm == 0


def test_moves_of_one_instant_apply_in_the_order_given() -> None:
    for moves, asks in ((("n1", "n2"), "n2"), (("n2", "n1"), "n1")):
        run = play(level("raft"), *(f"4s route eu {node}" for node in moves), until_s=5)
        assert run.session.clients["eu"].route == asks


def test_simultaneous_effects_apply_in_the_order_given() -> None:
    """A fence takes a second, and a freeze half a second."""
    run = play(level("raft"), "4s fence n2", "4.5s freeze n2", until_s=5)
    texts = [
        entry.text
        for entry in logged_lines(run.session)
        if QuotableText(entry.text).endswith(quote("console.move-done"))
    ]
    assert texts == [tr("console.move-done", text=move) for move in ("fence n2", "freeze n2")]


def test_an_effect_at_the_very_end_of_the_shift_still_happens() -> None:
    run = play(level("raft"), "29.5s drain n2", "29.500001s drain n3", "29s fence n5")
    assert [move_status(run, place) for place in range(3)] == [
        "done", "done", tr("console.too-late", verb="drain", takes="500ms"),
    ]  # fmt: skip
    assert run.session.cluster.machines["n2"].drained
    assert run.session.cluster.machines["n5"].fenced


def test_operator_settings_persist_through_settling() -> None:
    run = play(level("raft"), "20s fence n5", "22s freeze n4", "24s drain n2", "25s shed eu 40")
    machines = run.session.cluster.machines
    assert (machines["n5"].fenced, machines["n4"].frozen, machines["n2"].drained) == (True, True, True)
    assert run.session.clients["eu"].shed_ppm == 400_000
    assert not run.result.counts


# ── several products

TWO = load_file(Path(__file__).parents[2] / "levels" / "two-products.yaml")


def test_move_for_one_product_leaves_the_other_unchanged() -> None:
    run = run_level(TWO, strategy="bank=raft", moves=["5s transfer n2"], until_us=8 * S)
    assert move_status(run) == "done"
    assert [service.leader_name() for service in run.session.services] == ["n1", "n2"]


def test_move_that_no_product_supports_names_all_strategies() -> None:
    run = run_level(TWO, strategy="prices=pb-async,bank=majority", moves=["5s transfer n2"], until_us=8 * S)
    assert move_status(run) == tr(
        "console.no-such-verb",
        titles="Primary-backup and Majority",
        verb="transfer",
        needs=tr("moves.transfer-needs"),
        count=2,
    )


def test_a_routed_group_is_routed_in_all_products() -> None:
    run = run_level(TWO, moves=["5s route eu n1"], until_us=8 * S)
    assert [service.clients["eu"].route for service in run.session.services] == ["n1", "n1"]
