"""What the shift screen says in the main campaign at 80x24 is true of the run, and explains itself."""

from dataclasses import replace

import pytest

import capgame
from capgame.game.config import configure_run
from capgame.game.results.projection import project_run
from capgame.game.session import Session
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.render.state import RenderState
from capgame.sim.stepped import run_stepped
from capgame.views.briefing.plan import plan_knobs
from capgame.views.copy_picture import Mark
from capgame.views.preview.help import describe_knobs
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.view import ReplicaStatus
from tests.support.previews import instant_preview, preview_without_outlook
from tests.support.shift_moments import run, screen

SECOND = 1_000_000


def statuses(session, start, end):
    """Return every status that a node has in those seconds."""
    found = set()
    for tenth in range(start * 10, end * 10, 3):
        run_stepped(session.advance(tenth * SECOND // 10))
        found |= {node.status for node in build_shift_view(session).nodes}
    return found


def test_an_isolated_quorum_node_is_never_said_to_serve_anything():
    found = statuses(run("scan-now-ask-later", "strict", "SIDE9", 6), 6, 12)
    failing = {ReplicaStatus.READS_FAILING, ReplicaStatus.WRITES_FAILING, ReplicaStatus.REFUSING, ReplicaStatus.SILENT}
    assert ReplicaStatus.REFUSING in found
    assert found <= {*failing, ReplicaStatus.IDLE}


def test_a_node_that_accepts_writes_is_blamed_only_for_its_reads():
    session = run("scan-now-ask-later", "strict", "SIDE9", 12, "tune w 1")
    assert statuses(session, 12, 20) <= {ReplicaStatus.READS_FAILING, ReplicaStatus.ANSWERING, ReplicaStatus.IDLE}
    run_stepped(session.advance(20_400_000))
    assert screen(build_shift_view(session)).count("reads failing") == 3


def test_failing_node_is_shown_as_refusing_in_a_write_only_workload():
    assert build_shift_view(run("sold-out", "raft", "KIWI", 12)).nodes[2].status is ReplicaStatus.REFUSING


def test_rebalance_is_usable_only_while_shares_remain():
    session = run("home-crowd", "escrow", "TEVO4", 5, "rebalance n1 n3 213")
    assert [verb.futile for verb in build_shift_view(session).verbs] == [False]
    assert Mark.SHARE in {part.mark for part in build_shift_view(session).copy_at("n3").parts}
    run_stepped(session.advance(30_500_000))
    seen = build_shift_view(session)
    assert [copy.values[0] for copy in seen.copies] == ["0 left"] * 3
    assert [verb.futile for verb in seen.verbs] == [True]
    assert not {Mark.SHARE, Mark.FREE} & {part.mark for copy in seen.copies for part in copy.parts}


def test_at_risk_count_is_shown_beside_the_used_budget():
    night = "one-cart-two-phones", "siblings", "RAMO6", 9.3
    projection = run_stepped(project_run(run(*night)))
    seen = build_shift_view(run(*night), lambda _: projection)
    at_risk = sum(loss.price for loss in projection.products[0].losses)
    assert seen.savable
    assert f"{at_risk} at risk; max 6" in screen(seen)


def test_an_oversell_is_counted_while_every_replica_shows_seats_left():
    session = run("sold-out", "crdt", "KIWI", 16)
    seen = build_shift_view(session)
    sold = sum(op.f == "reserve" and op.in_time and not op.no for op in session.judge.history.operations)
    assert screen(seen).count("seats left") == 3
    assert screen(seen).count(tr("copies.count-over", figure=sold - 300)) == 3
    assert not any(copy.number(Mark.OVER) for copy in build_shift_view(run("sold-out", "crdt", "KIWI", 12)).copies)


def test_a_contract_stays_on_the_screen_once_wrong_answers_are_counted():
    assert "max 299; promise ✓" in screen(build_shift_view(run("the-like-button", "crdt", "RINA6", 12)))


@pytest.mark.parametrize(("name", "offer"), [("two-out-of-three", "one"), ("scan-now-ask-later", "loose")])
@pytest.mark.slow
def test_messages_do_not_cover_a_region_title(name, offer):
    session = run(name, offer, "", 6)
    for tick in range(120, 200):
        run_stepped(session.advance(tick * SECOND // 20))
        seen = build_shift_view(session)
        text = screen(seen, RenderState())
        for region in (region for region in seen.regions if region.cut_off):
            subject = f"{' '.join(region.nodes)} " if region.customers_connected else ""
            assert f"{region.name.upper()}  {subject}cut off" in text


@pytest.mark.parametrize(("name", "offer"), [("two-out-of-three", "all"), ("scan-now-ask-later", "strict")])
def test_help_explains_the_knobs_on_the_screen(name, offer):
    session = run(name, offer, "", 1)
    assert [knob.name for knob in build_shift_view(session).shown_knobs] == ["r", "w"]
    assert {"r", "w"} <= dict(describe_knobs(session.config)).keys()


def test_a_switch_that_is_on_is_shown_and_explained():
    level = find_level("scan-now-ask-later")
    level = replace(level, moves=replace(level.moves, knobs=()))  # or only those would be shown
    offer = level.offers[0]
    presets = tuple((name, "on" if name == "sloppy" else value) for name, value in offer.presets)
    setting = configure_run(replace(level, offers=(replace(offer, presets=presets),)), offer=offer.name)
    assert "sloppy" in [knob.name for knob in build_shift_view(Session(setting, kernel="stepped")).shown_knobs]
    assert "sloppy" in dict(describe_knobs(setting))


def test_with_a_key_for_each_write_the_isolated_replica_counts_the_writes_that_it_lacks():
    session = run("man-overboard", "crdt", "WAVE", 8)
    keys = [op.key for op in session.judge.history.operations if op.f == "write" and op.in_time]
    lacking = sum(not session.cluster.machines["n5"].node.copy_of(key) for key in keys)
    assert build_shift_view(session).copy_at("n5").number(Mark.MISSING) == lacking > 0


def test_a_region_whose_customers_are_still_connected_names_the_node_that_is_cut_off():
    assert "FERRY  n5 cut off" in screen(build_shift_view(run("man-overboard", "crdt", "WAVE", 14)))
    assert "EU  cut off" in screen(build_shift_view(run("opening-bell", "crdt", "BEAR", 4)))


def test_a_latency_cost_names_the_region_that_pays_it():
    config = configure_run(find_level("man-overboard"), offer="quorum", knobs={"w": "2"})
    assert plan_knobs(config)[0].costs == "+40 ms per write in FERRY"


@pytest.mark.parametrize(
    ("offer", "move", "usable"), [("quorum", "", False), ("quorum", "tune r 2", True), ("raft", "", True)]
)
def test_stale_reads_are_usable_only_where_a_lone_replica_would_refuse_to_read(offer, move, usable):
    verbs = build_shift_view(run("opening-bell", offer, "BEAR", 6, move)).verbs
    assert ("reads" in [verb.verb for verb in verbs if not verb.futile]) is usable


@pytest.mark.slow
def test_a_promotion_that_loses_nothing_explains_how_a_lagging_backup_catches_up():
    session = run("mind-the-gap", "primary-backup", "TRAM", 25)
    assert "behind now, but keeps copying for the 2s" in preview_without_outlook(session, "promote n3").sentence
    assert "disk full" in screen(build_shift_view(session))


def test_a_quorum_above_n_is_previewed_as_n():
    sentence = instant_preview(run("opening-bell", "quorum", "BEAR", 4), "tune r 5").sentence
    assert sentence.startswith("There are only 3 copies, so 5 acts as 3. R 3 + W 1")


@pytest.mark.parametrize(("level", "routable"), [("man-overboard", ["ferry"]), ("overbooked", [])])
def test_customers_behind_a_wall_are_marked_if_they_can_be_routed(level, routable):
    with capgame.start(level, strategy="raft") as game:
        game.advance("13s")
        assert [name for name, group in game.observe().groups.items() if group.routable] == routable


def test_the_timeline_says_that_only_the_end_of_a_cut_is_unknown():
    text = screen(build_shift_view(run("closing-night", "primary-backup", "BORI6", 1)))
    assert f" {tr('forecast.until', fault=tr('forecast.replicas'))} ???" in text
