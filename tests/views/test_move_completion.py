"""The pager reports when a slow move finishes, and how far a clock was moved."""

from __future__ import annotations

import pytest

from capgame.game.session import Session
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.levels.scenarios import force_cause
from capgame.views.shift.builder import build_shift_view
from tests.support.every_verb import level, run_until
from tests.support.quotes import QuotableText, Quote, quote
from tests.support.shift_moments import logged_lines, pager_texts
from tests.support.small_shifts import ONE, small

S = 1_000_000
CUT = "at: 1s, for: 3s, cut: n5 | *"
SWAPPED, UNFINISHED = quote("console.repair-swapped", node="n5"), quote("console.move-unfinished")
BACK = "reconfigure n1 n3 n4 n2"


def when(session: Session, phrase: Quote) -> list[int]:
    return [line.at for line in build_shift_view(session).log if phrase in QuotableText(line.text)]


def rejoining(until_s: float, *more: str) -> Session:
    """Return a run in which n2 was removed from the chain and is added again at 43 s."""
    moves = ["13s reconfigure n1 n3 n4", "13s route b n1", f"41s {BACK}", *more]
    return run_until(force_cause(find_level("chain-gang"), "busy"), round(until_s * S), offer="craq", moves=moves)


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("strategy", "workload", "end"),
    [
        ("quorum", "register", SWAPPED),
        ("crdt", "cart", SWAPPED),
        ("escrow", "tickets", SWAPPED),
        ("causal", "register", SWAPPED),
        ("primary-backup", "register", quote("console.repair-caught-up", node="n5")),
    ],
)
def test_repair_is_reported_finished_once_despite_ongoing_writes(strategy, workload, end):
    session = run_until(level(strategy, workload, faults=(CUT,)), 13 * S, moves=["4s repair n5"])
    (begun,), (ended,) = when(session, quote("console.repair-begun")), when(session, end)
    assert begun <= ended <= begun + 2 * S
    assert not when(session, UNFINISHED)


@pytest.mark.parametrize(("strategy", "workload"), [("quorum", "register"), ("crdt", "cart")])
def test_blocked_repair_is_reported_unfinished(strategy, workload):
    apart = level(strategy, workload, faults=("at: 1s, cut: n1 n2 n3 | n4 n5",))
    session = run_until(apart, 13 * S, moves=["4s repair n1"])
    assert not when(session, quote("console.repair-swapped"))
    assert len(when(session, UNFINISHED)) == 1


@pytest.mark.slow
def test_unfinished_repair_reports_unsent_writes_and_later_their_delivery():
    cuts = ("at: 1s, for: 8s, cut: n4 | n1 n2 n3 n5", "at: 1s, cut: n1 | n2 n3 n4 n5")
    session = run_until(level("crdt", "cart", faults=cuts), 13 * S, moves=["2s repair n4"])
    (held,), (out,) = (when(session, quote(f"console.repair-{how}", node="n4")) for how in ("not-out", "out"))
    assert held < 9 * S < out


@pytest.mark.parametrize(("strategy", "workload"), [("quorum", "register"), ("crdt", "cart")])
def test_repair_without_a_live_peer_is_not_reported_finished(strategy, workload):
    session = run_until(
        level(strategy, workload, faults=("at: 1s, crash: n1 n2 n3 n4",)), 8 * S, moves=["4s repair n5"]
    )
    assert not when(session, SWAPPED)


@pytest.mark.slow
def test_repair_is_not_reported_finished_during_the_resync():
    moves = ["3s shed dc 100", "6s shed dc 0", "19s tune resync-slots 1", "22s repair n3"]
    (ended,) = when(
        run_until(find_level("stampede"), 34 * S, moves=moves), quote("console.repair-caught-up", node="n3")
    )
    assert build_shift_view(run_until(find_level("stampede"), ended, moves=moves)).nodes[2].lag > -10


def test_chain_rejoin_is_reported_once_the_node_has_caught_up():
    moves = ["1s reconfigure n1 n2 n3 n4", "6s reconfigure n1 n2 n3 n4 n5"]
    session = run_until(level("chain"), 14 * S, moves=moves)
    (ended,) = when(session, quote("console.move-finished"))
    assert ended >= when(session, quote("console.move-begun"))[0]
    assert build_shift_view(run_until(level("chain"), ended, moves=moves)).nodes[4].place == 5


@pytest.mark.parametrize(("jump", "id_"), [("30s", "console.clock-set-back"), ("-30s", "console.clock-set-forward")])
def test_clock_move_reports_the_adjustment(jump, id_):
    session = run_until(level("quorum", faults=(f"at: 1s, clock: n2, jump: {jump}",)), 4 * S, moves=["2s clock n2"])
    assert when(session, quote(id_, text="clock n2", by="30.0 s"))


def test_repaired_replica_shows_no_lag_for_overwritten_writes():
    down = load_text(
        level("quorum", faults=("at: 1s, for: 8s, crash: n1",)).source.replace("is: quorum", "is: quorum, n: 5")
    )
    lags = []
    hooks = [(at * S, lambda session: lags.append(build_shift_view(session).nodes[0].lag)) for at in (9, 12)]
    run_until(down, 12 * S, moves=["10s repair n1"], hooks=hooks)
    assert lags[0] < -20
    assert lags[1] > -3


def test_repair_is_not_reported_finished_after_the_node_is_wiped():
    cut, wipe = "at: 1s, for: 6s, cut: 'n2 -/> *'", "at: 4s, for: 1s, crash: n1, disk: wipe"
    swapped = quote("console.repair-swapped")
    lines = [
        bool(when(run_until(level("crdt", faults=faults), 12 * S, moves=["2s repair n1"]), swapped))
        for faults in ((cut,), (cut, wipe))
    ]
    assert lines == [True, False]


def test_repair_report_ignores_wiped_writes_and_does_not_reveal_an_unseen_crash():
    def is_reported(*faults):
        session = run_until(level("crdt", "cart", faults=faults), 12 * S, moves=["4s repair n1"])
        return [bool(when(session, quote(f"console.repair-{how}", node="n1"))) for how in ("not-out", "out")]

    assert is_reported("at: 1s, cut: n1 n2 | n3 n4 n5", "at: 6s, crash: n2, unseen: 1m") == [False, True]
    alone = "at: 1s, cut: n1 | n2 n3 n4 n5", "at: 1s, cut: c:us -/- n1"
    assert is_reported(*alone, "at: 2s, for: 1s, crash: n1, disk: wipe") == [False, False]


@pytest.mark.slow
def test_rejoining_chain_node_is_shown_as_catching_up():
    session = rejoining(43.8, "42.5s probe n2")
    seen = build_shift_view(session)
    assert [node.name for node in seen.nodes if node.catching_up] == ["n2"]
    assert seen.headline.tag == tr("headline.tag-catching-up", node="N2")
    assert tr("trouble.is-catching-up", who="n2") in seen.headline.sentence
    assert tr("console.move-begun", text=BACK, nodes="n2", count=1) in pager_texts(session)
    assert tr("console.move-done", text="reconfigure n1 n3 n4") in pager_texts(session)
    assert tr("console.is-catching-up") in session.cluster.move_reports[-1][1]


@pytest.mark.slow
@pytest.mark.parametrize("second", [40, 50])
def test_a_node_that_is_left_out_or_has_joined_is_not_catching_up(second):
    assert not any(node.catching_up for node in build_shift_view(rejoining(second)).nodes)


def test_a_repair_onto_a_full_disk_is_not_called_done() -> None:
    session = run_until(small("{at: 1s, disk-full: n2}"), 12 * S, moves=["2s repair n2", "7s repair n3"])
    lines = [line.text for line in logged_lines(session) if line.kind == "you"]
    begun, ended = (
        tr("console.repair-begun", text="repair n3"),
        tr("console.repair-caught-up", text="repair n3", node="n3") + ".",
    )
    assert lines == [tr("strategies.pb-repair-full", node="n2"), begun, ended]


@pytest.mark.parametrize(
    ("fault", "expected"),
    [
        ("cut: n1 | *", "console.repair-alone"),
        ("crash: n3", "console.repair-partly"),
        ("cut: n1 | *, unseen: 9s", "console.repair-begun"),
    ],
)
def test_repair_reports_the_peers_that_it_is_known_not_to_reach(fault: str, expected: str) -> None:
    shift = small(
        f"{{at: 2500ms, {fault}}}", ONE % ("crdt: {}", "kind: counter, add: 70%, read: 30%, keys: 2", "no-lost-writes")
    )
    line = next(line for line in logged_lines(run_until(shift, 4 * S, moves=["2s repair n1"])) if line.kind == "you")
    assert quote(expected) in QuotableText(line.text)
