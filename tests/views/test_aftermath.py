"""What the screen says after a heal, and what it hides of the far side of a cut."""

from dataclasses import replace

import pytest

from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.render.shift.screen import draw_shift
from capgame.render.state import CommandLineState, RenderState
from capgame.tui.engine.autopause import AutoPause
from capgame.tui.preferences.options import PlayerOptions
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.decisions import next_decision_time, no_decision_left, skip_target
from tests.support.every_verb import run_until
from tests.support.ledger_cases import case_level
from tests.support.previews import change, instant_preview, preview_without_outlook, tried_preview
from tests.support.shift_moments import session_at

BOTH_SELL = ("5s promote n2", "17s freeze n1")
S = 1_000_000


def at(name, seconds, *moves, offer="", level=None):
    return run_until(level or find_level(name), round(seconds * 1_000_000), offer=offer, moves=moves)


def updates(session, f):
    return [op for op in session.judge.history.operations if op.f == f and op.completion == "ok" and not op.no]


def holders(session):
    return len(updates(session, "reserve")) - len(updates(session, "cancel"))


@pytest.mark.slow
def test_the_heal_reveals_the_sales_that_the_primary_lacks_until_they_are_replayed():
    assert not build_shift_view(at("two-box-offices", 37.9, *BOTH_SELL)).aftermath
    session = at("two-box-offices", 38.5, *BOTH_SELL)
    kept = set(session.cluster.machines["n2"].node.copy_of("e0"))
    missing = sum(op.value not in kept for op in updates(session, "reserve"))
    view = build_shift_view(session)
    assert view.aftermath == (
        f"{missing} reservations from DOOR are not on the primary. n2 has {400 - len(kept)} free seats."
    )
    assert (view.headline.tag, view.aftermath in view.headline.sentence) == ("AFTERMATH", True)
    assert {"reconcile", "thaw"} <= {verb.verb for verb in view.verbs if not verb.futile}
    assert not build_shift_view(at("two-box-offices", 40, *BOTH_SELL, "38.5s reconcile all replay")).aftermath


@pytest.mark.slow
def test_the_preview_of_a_replay_counts_only_the_sales_that_find_a_seat():
    session = at("two-box-offices", 38.5, "5s promote n2")
    preview = tried_preview(session, "reconcile all replay")
    after = at("two-box-offices", 41, "5s promote n2", "38.5s reconcile all replay")
    before, kept = (set(run.cluster.machines["n2"].node.copy_of("e0")) for run in (session, after))
    missing = {op.value for op in updates(session, "reserve")} - before
    assert 0 < len(missing & kept) < len(missing)
    assert change(session, "reconcile all replay")[1] == -3 * len(missing & kept)
    assert f"redo {len(missing)} reservations." in preview.sentence
    assert not preview.harmful


@pytest.mark.slow
def test_a_promotion_is_not_called_final_where_its_losses_can_be_replayed():
    sentence = tried_preview(at("two-box-offices", 5), "promote n2").sentence
    assert "unless you reconcile" in sentence
    assert "for good" not in sentence


@pytest.mark.slow
def test_the_overbooking_shrinks_with_cancellations_and_refunds():
    counts = []
    for seconds, moves in ((33, ()), (38, ()), (39, ("38s refund 30",))):
        session = at("volunteers-wanted", seconds, *moves, offer="crdt")
        shown = int(build_shift_view(session).aftermath.split()[2])
        assert abs(shown - (holders(session) - 320)) <= 2  # the replicas gossip every 100 ms
        counts.append(shown)
    assert counts[0] > counts[1] >= counts[2] + 30


@pytest.mark.slow
def test_the_preview_of_a_refund_has_its_price_and_the_remainder():
    level = find_level("volunteers-wanted")
    affordable = replace(level, score=replace(level.score, truth_ppm=500_000))
    session = at("", 33, offer="crdt", level=affordable)
    excess = int(build_shift_view(session).aftermath.split()[2])
    assert preview_without_outlook(session, "refund 30").sentence == (
        f"30 refunds × 2 = 60. {excess - 30} tickets would still have no seat. "
        "Each costs 6, unless a cancellation frees one."
    )
    assert preview_without_outlook(session, f"refund {excess + 1}").sentence.endswith("would have 1 free seat.")
    session.submit("refund 20")
    assert preview_without_outlook(session, f"refund {excess - 17}").sentence.endswith("would have 3 free seats.")
    assert instant_preview(at("volunteers-wanted", 49, offer="crdt"), "refund 30").is_noop


@pytest.mark.slow
def test_the_preview_of_a_refund_counts_no_seats_before_the_replicas_have_caught_up():
    (cut,) = at("volunteers-wanted", 33, offer="crdt").level.faults
    level = find_level("volunteers-wanted")
    level = replace(level, moves=replace(level.moves, refund_window=None))
    session = at("", (cut.at + cut.for_us) / 1_000_000 + 0.01, offer="crdt", level=level)
    assert preview_without_outlook(session, "refund 30").sentence == "30 refunds × 2 = 60."


@pytest.mark.slow
def test_the_far_side_looks_the_same_however_busy_it_is():
    level = find_level("volunteers-wanted")
    views = []
    for rate in (6, 18, 30):
        night = load_text(level.source.replace("n2 n3, clients: 18/s", f"n2 n3, clients: {rate}/s"))
        view = build_shift_view(at("", 20, offer="crdt", level=night))
        far = [node for node in view.nodes if node.region == "eu"]
        assert all(view.copy_at(node.name) is None and node.seen_us_ago == 17_000_000 for node in far)
        assert view.copy_at("n1") is not None
        assert "cut off" in view.headline.sentence
        assert not [flight for flight in view.flights if flight.source != "n1"]
        views.append((far, view.groups[1], view.headline.sentence, view.at_risk, view.score))
    assert views[0] == views[1] == views[2]


@pytest.mark.slow
def test_a_preview_says_only_that_the_far_side_is_out_of_reach():
    session = at("volunteers-wanted", 20, offer="crdt")
    preview = tried_preview(session, "freeze n2")
    assert preview.unreachable
    assert "reach n2" in preview.sentence
    assert not tried_preview(session, "freeze n1").unreachable


@pytest.mark.slow
def test_the_far_side_stays_visible_unless_the_level_hides_it():
    level = find_level("volunteers-wanted")
    view = build_shift_view(at("", 20, offer="crdt", level=replace(level, show=replace(level.show, far_side=True))))
    assert all(view.copy_at(node.name) for node in view.nodes)


@pytest.mark.parametrize(("moves", "pauses"), [(BOTH_SELL, True), ((), False)])
@pytest.mark.slow
def test_a_heal_stops_the_clock_once_if_it_leaves_something_to_do(moves, pauses):
    autopause = AutoPause(PlayerOptions())
    reasons = [autopause.check_aftermath(at("two-box-offices", seconds, *moves)) for seconds in (38.29, 38.3, 39)]
    assert [reason is not None for reason in reasons] == [False, pauses, False]


@pytest.mark.soak
def test_refunds_are_closed_outside_their_window_and_then_leave_no_decision():
    def refund_is_closed(seconds):
        verbs = build_shift_view(at("volunteers-wanted", seconds, offer="crdt")).verbs
        return next(verb.closed for verb in verbs if verb.verb == "refund")

    assert [refund_is_closed(seconds) for seconds in (31, 32, 48, 49)] == [True, False, False, True]
    level = find_level("volunteers-wanted")
    only_refunds = replace(level, moves=replace(level.moves, allow=("refund",)))
    decided = [no_decision_left(at("", seconds, offer="crdt", level=only_refunds)) for seconds in (10, 48, 48.1)]
    assert decided == [False, False, True]


def test_a_skip_does_not_pass_a_second_decision_unless_the_timeline_shows_what_is_ahead():
    session = at("opening-bell", 10, "3s reads n3 stale", offer="raft")
    view = build_shift_view(session)
    assert skip_target(session, view) == next_decision_time(session) > 15_000_000
    assert skip_target(session, replace(view, forecast=None)) == 15_000_000
    assert [verb.brief for verb in view.verbs if verb.verb == "reads"] == ["forbid stale reads"]
    spent = at("opening-bell", 24, "3s reads n3 stale", "23s reads n3 strong", offer="raft")
    assert skip_target(spent, replace(build_shift_view(spent), forecast=None)) is None


@pytest.mark.parametrize(("name", "seconds"), [("cash-in-hand", 10), ("closing-night", 10)])
def test_every_move_stays_on_the_smallest_screen_beside_a_note(name, seconds):
    view = build_shift_view(at(name, seconds, "5s freeze n1", offer="primary-backup"))
    state = RenderState(command=CommandLineState(note="At risk"))
    (bar,) = [
        row for row in draw_shift((80, 24), view, state).text().splitlines() if "promote◆◆" in row.replace(" ", "")
    ]
    assert all(verb.verb in bar for verb in view.verbs if not verb.undoes)


@pytest.mark.slow
def test_a_promotion_with_money_is_not_called_final_either():
    assert "for good" not in tried_preview(at("cash-in-hand", 5, offer="primary-backup"), "promote n2").sentence


def test_no_move_is_lit_before_the_console_opens():
    early, paged = (build_shift_view(at("man-overboard", seconds, offer="quorum")) for seconds in (10, 15))
    assert all(verb.closed for verb in early.verbs)
    assert not any(group.routable for group in early.groups)
    assert not any(verb.closed for verb in paged.verbs)
    assert any(group.routable for group in paged.groups)


def test_previews_count_the_waiting_sales_that_a_refund_leaves():
    session = at("", 12.5, "2s promote n2", level=case_level("second-replay", clients=("10/s", "{0s: 10/s, 12s: 0/s}")))
    seated = len(session.cluster.machines["n2"].node.copy_of("e0"))
    waiting = len(updates(session, "reserve")) - seated
    left = f"{waiting - 5} sales would still wait, and reconcile could seat {80 - seated}."
    assert preview_without_outlook(session, "refund 5").sentence.endswith(left)
    session.submit("refund 5")
    assert f"redo {waiting - 5} " in instant_preview(session, "reconcile all replay").sentence


def test_a_shift_can_be_skipped_as_soon_as_the_replay_is_ordered():
    level = find_level("two-box-offices")
    heal = (level.faults[0].at + level.faults[0].for_us) / S
    session = session_at(replace(level, moves=replace(level.moves, budget=9)), heal + 1, "10s promote n2")
    assert skip_target(session, build_shift_view(session)) == session.now + S
    assert session.submit("reconcile all replay").accepted
    assert skip_target(session, build_shift_view(session)) == session.duration
