"""The clock stops only where the player has a move that could matter, and a page reports only what has happened."""

import pytest

import capgame
from capgame.game.headless import run_level
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.tui.messages import StartShift
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.decisions import skip_target
from capgame.views.shift.pager import read_page
from tests.support.players import playing

SECOND = 1_000_000


def skips(name, offer, since_s, *moves, seed="", knobs=None):
    """Return the seconds at which repeated skips stop before the end of the shift."""
    level, stops, now = find_level(name), [], round(since_s * SECOND)
    while True:
        made = [move for move in moves if float(move.split("s ")[0]) * SECOND < now]
        session = run_level(level, strategy=offer, seed=seed, knobs=knobs, moves=made, until_us=now).session
        now = skip_target(session, build_shift_view(session))
        if now is None or now == level.duration_us:
            return stops
        stops.append(now / SECOND)


@pytest.mark.slow
@pytest.mark.parametrize("since_s", [4, 35.3])
def test_a_skip_reaches_the_result_with_a_move_unspent(since_s):
    assert skips("overbooked", "escrow", since_s) == []


def test_a_skip_passes_a_cut_for_which_the_only_move_comes_too_late():
    assert skips("home-crowd", "escrow", 5, "4s rebalance n1 n3 212", seed="VABO7") == []


@pytest.mark.soak
def test_a_skip_stops_at_an_announced_heal_only_if_a_move_is_left_to_undo():
    knobs = {"place": "1-1-1"}
    assert 29.3 in skips("moving-day", "crdt", 20, "18s freeze n1", knobs=knobs)
    assert 29.3 not in skips("moving-day", "crdt", 20, knobs=knobs)


@pytest.mark.slow
@pytest.mark.parametrize(("name", "stops"), [("sold-out", True), ("the-like-button", False)])
async def test_a_page_without_moves_stops_only_the_first_level_and_is_shown_in_both(tmp_path, name, stops):
    async with playing(tmp_path, level=find_level(name), home=True) as player:
        player.app.post_message(StartShift(seed="KIWI"))
        await player.look()
        live = player.shift.live
        live.set_running(True)
        page = live.session.pages[0]
        while live.session.now < page.at:
            await player.frames(1, SECOND // 4)
        await player.frames(2, SECOND // 4)
        assert live.paused == stops
        assert tr("game.page") in player.text
        assert page.says[0][:30] in player.text


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "seed", "is_calm"),
    [("43-seconds", "ABC", True), ("43-seconds", "FIBRE", False), ("one-bad-port", "BINO3", True)],
)
def test_a_first_page_reports_no_harm_while_all_are_served_but_scripts_get_its_text(name, seed, is_calm):
    level = find_level(name)
    game = capgame.start(level, seed=seed)
    for_scripts = game.advance_to_page().text
    page = run_level(level, seed=seed, until_us=0).session.pages[0]
    session = run_level(level, seed=seed, until_us=page.at).session
    groups = build_shift_view(session).groups
    assert is_calm == (not any(group.late or group.refused or group.unanswered for group in groups))
    assert for_scripts == page.says[0]
    assert read_page(session, page) == ((level.show.calm_page,) if is_calm else page.says)
    assert read_page(run_level(level, seed=seed).session, page) == read_page(session, page)


@pytest.mark.slow
@pytest.mark.parametrize("offer", ["pb-async", "pb-semi"])
def test_the_failover_that_a_calm_page_announces_has_happened(offer):
    level = find_level("43-seconds")
    for seed in "ABCDEFGH":
        page = run_level(level, seed=seed, until_us=0).session.pages[0]
        session = run_level(level, strategy=offer, seed=seed, until_us=page.at).session
        if read_page(session, page) == (level.show.calm_page,):
            assert session.service.statuses()["n3"].leads, seed


@pytest.mark.slow
def test_an_announced_fault_gets_one_stop_and_its_end_none_once_a_route_is_undone():
    moves = "12s route port n4", "25s route port home"
    # No route can prepare for the cut at 0:51, so only its page stops the clock.
    assert skips("aftershocks", "majority", 26, *moves, knobs={"place": "3-2-2"}) == [33, 51.1]
