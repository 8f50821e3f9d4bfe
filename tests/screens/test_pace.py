"""No dead time: what counts as a decision, the speed once none is left, skipping ahead and reading a page again."""

from dataclasses import replace

import pytest

from capgame.game.config import configure_run
from capgame.game.events import ConsoleReport
from capgame.game.headless import run_level
from capgame.game.session import Session
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.levels.nights import freeze_night
from capgame.sim.moves import parse_move
from capgame.sim.stepped import run_stepped
from capgame.tui.debrief.screen import DebriefScreen
from capgame.tui.shift.screen import ShiftScreen
from capgame.values.units import SECOND_US
from capgame.views.shift.aftermath import CATCH_UP_US
from capgame.views.shift.decisions import next_decision_time, no_decision_left, timing_matters
from capgame.views.shift.quiet import is_quiet
from tests.support.briefings import open_briefing
from tests.support.players import playing

S = 1_000_000
FRAME_US = 250_000


def session_at(level, offer, seconds, moves=()):
    session = Session(
        configure_run(find_level(level) if isinstance(level, str) else level, offer=offer), kernel="stepped"
    )
    for at, move in moves:
        run_stepped(session.advance(round(at * S)))
        assert session.submit(move).accepted
    run_stepped(session.advance(round(seconds * S)))
    return session


async def begin(player, name, offer):
    await player.app.switch_screen(ShiftScreen(find_level(name), offer))
    await player.look()
    return player.shift


async def run_until_paused(player):
    """Return the real microseconds until the clock pauses or the shift ends."""
    live, real_us = player.shift.live, 0
    while live.running and live.session.now < live.session.duration:
        await player.clock.tick(FRAME_US)
        real_us += FRAME_US
    await player.look()
    return real_us


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("level", "offer", "seconds", "moves", "expected"),
    [
        ("sold-out", "raft", 0, (), True),
        ("not-for-the-boss", "causal", 0, (), True),  # only raft can use the level's move
        ("just-looking", "raft", 0, (), False),  # the console opens later
        ("just-looking", "raft", 5.4, [(5, "reads n3 stale")], False),  # it may still fail and be refunded
        ("just-looking", "raft", 5.5, [(5, "reads n3 stale")], True),
        ("just-looking", "crdt", 6, [(5, "freeze n3")], False),  # thawing is free
        ("just-looking", "crdt", 8, [(5, "freeze n3"), (7, "thaw n3")], True),
        ("opening-bell", "raft", 5, [(3, "reads n3 stale")], False),
        ("just-looking", "raft", 31.5, (), False),  # the last instant at which a move can finish
        ("just-looking", "raft", 31.500001, (), True),
    ],
)
def test_no_decision_is_left_only_if_no_move_can_take_effect(level, offer, seconds, moves, expected):
    assert no_decision_left(session_at(level, offer, seconds, moves)) is expected


def test_attention_that_returns_in_time_is_a_decision():
    level = find_level("just-looking")
    level = replace(level, moves=replace(level.moves, refill_us=20 * S))
    assert not no_decision_left(session_at(level, "raft", 6, [(5, "reads n3 stale")]))
    assert no_decision_left(session_at(level, "raft", 13, [(12, "reads n3 stale")]))


@pytest.mark.sampled
@pytest.mark.parametrize(("seconds", "matters"), [(4, True), (35.5, True), (35.500001, False)])
def test_timing_matters_exactly_while_a_paid_move_can_take_effect(seconds, matters):
    session = session_at("overbooked", "crdt", seconds)
    assert (timing_matters(session), no_decision_left(session)) == (matters, not matters)
    assert not is_quiet(session)


def test_a_decision_is_left_whether_or_not_another_fault_will_come():
    level = find_level("man-overboard")
    without_roadworks = replace(level, faults=level.faults[:2])
    for night in (level, without_roadworks):
        session = session_at(night, "crdt", 17.5, [(13, "route ferry n3")])
        assert not no_decision_left(session)


def test_a_quiet_stretch_is_fast_forwarded_unless_the_level_is_about_timing():
    level = find_level("overbooked")
    assert not is_quiet(session_at(level, "crdt", 17))
    assert is_quiet(session_at(replace(level, show=replace(level.show, details=())), "crdt", 17))


def test_a_skip_stops_at_pages_and_at_faults_that_have_none():
    level = find_level("home-crowd")
    level = replace(level, duration_us=40 * S, forecast=(), moves=replace(level.moves, allow=("freeze",)))
    stops = [next_decision_time(session_at(level, "escrow", seconds)) // S for seconds in (0, 3, 13, 31.5)]
    assert stops == [3, 13, 31, 40]


def test_a_skip_does_not_stop_for_a_hidden_fault():
    level = find_level("home-crowd")
    hidden = replace(level, faults=tuple(replace(fault, unseen_us=30 * S) for fault in level.faults))
    assert next_decision_time(session_at(hidden, "escrow", 3)) == level.duration_us


@pytest.mark.slow
@pytest.mark.parametrize(("key", "stops"), [("j", True), ("space", False)])
async def test_only_a_skip_stops_when_a_repair_finishes(tmp_path, key, stops):
    level = freeze_night(find_level("somebody-elses-disk"))
    calm = replace(level, faults=(), pages=(), duration_us=8 * S, moves=replace(level.moves, from_page=False))
    async with playing(tmp_path, size=(80, 24)) as player:
        await player.app.switch_screen(ShiftScreen(calm, "sloppy"))
        await player.look()
        live = player.shift.live
        await player.submit_command("repair n4")
        await player.press(key)
        await run_until_paused(player)
        (report,) = (event for event in live.session.log.events if isinstance(event, ConsoleReport))
        assert (live.session.now - report.at < S // 10) == stops
        if stops:
            assert "repair n4" in live.pause_reason.message
        assert live.autopause.last is None  # which would silence an outage that follows


@pytest.mark.slow
async def test_a_level_without_moves_speeds_up_after_its_page(tmp_path):
    async with playing(tmp_path, size=(80, 24)) as player:
        shift = await begin(player, "sold-out", "raft")
        await player.resume()
        real_us = await run_until_paused(player)
        assert shift.live.paused_for("page")
        assert tr("display.skip-to-result") in player.text
        shift.live.set_running(True)
        real_us += await run_until_paused(player)
        assert shift.live.session.now == 30 * S
        assert 16 * S < real_us < 18 * S  # 8 s until the page, and the other 22 at 2× to 4×


@pytest.mark.slow
async def test_the_slower_key_returns_to_normal_speed(tmp_path):
    async with playing(tmp_path) as player:
        shift = await begin(player, "sold-out", "raft")
        await player.resume()
        await player.frames(3)
        assert (shift.live.speed, "skip" in player.text) == (1, False)
        await player.until_it_stops()
        await player.resume()
        await player.frames(8, 250_000)
        assert shift.live.speed == 4
        await player.do("slower")
        await player.frames(4)
        assert shift.live.speed == 1


@pytest.mark.slow
async def test_one_key_skips_a_page_and_a_loss_to_the_same_result(tmp_path):
    async with playing(tmp_path, level=find_level("sold-out"), analysed=False) as player:
        shift = await begin(player, "sold-out", "crdt")
        await player.do("skip")
        await run_until_paused(player)
        assert shift.live.session.now == 30 * S
        await player.until_it_is_over()
        assert isinstance(player.app.screen, DebriefScreen)
        assert player.app.screen._result.digests == run_level(find_level("sold-out"), strategy="crdt").result.digests


@pytest.mark.slow
async def test_skipping_stops_when_the_cut_heals(tmp_path):
    async with playing(tmp_path, size=(80, 24)) as player:
        shift = await begin(player, "overbooked", "crdt")
        await player.do("skip")
        await run_until_paused(player)
        assert "j skip" in player.text  # the page has said how long the cut lasts
        await shift.move_input.submit(parse_move("freeze n3"))
        await player.do("skip")
        await run_until_paused(player)  # and not at the refusals that freezing is meant to cause
        assert shift.live.session.now == 35 * S + CATCH_UP_US
        assert tr("display.skip-to-result") not in player.text


@pytest.mark.slow
async def test_the_clock_does_not_stop_for_the_failures_of_the_winning_move(tmp_path):
    async with playing(tmp_path) as player:
        shift = await begin(player, "scan-now-ask-later", "loose")
        await player.do("skip")
        await run_until_paused(player)
        await shift.move_input.submit(parse_move("tune r 2"))
        shift.live.set_running(True)
        await run_until_paused(player)
        assert shift.live.session.now == shift.live.session.duration


@pytest.mark.slow
async def test_pages_can_be_read_again_while_a_move_is_entered(tmp_path):
    async with playing(tmp_path, size=(80, 24)) as player:
        shift = await begin(player, "payday", "crdt")
        await player.do("step", "recall_page")
        assert tr("display.no-page-yet") in player.text
        shift = await begin(player, "payday", "escrow")
        while shift.live.session.now < 25 * S:
            await player.do("skip")
            await run_until_paused(player)
        await player.begin_move("tune")
        await player.do("recall_page")
        assert "Salaries are in" in player.text
        await player.do("recall_page")
        assert "Europe is cut off until 0:37" in player.text
        await player.press("tab")
        assert "Europe is cut off" not in player.text
        assert shift.move_input.state.draft is not None


@pytest.mark.soak
async def test_enter_leads_to_the_debrief_only_once_the_shift_cannot_be_won(tmp_path):
    async with playing(tmp_path, size=(80, 24), level=find_level("opening-bell"), home=True, analysed=False) as player:
        shift = await begin(player, "opening-bell", "crdt")
        while tr("whatif.to-debrief") not in player.text:
            await player.frames(4, FRAME_US)  # long enough to read the page
            if shift.live.session.now:
                await player.press("enter")
                assert shift.live.paused
            await player.resume()
            await run_until_paused(player)
        assert shift.live.session.now < shift.live.session.duration
        await player.frames(4, FRAME_US)
        await player.press("enter")
        await player.frames(8, FRAME_US)
        await player.until(lambda: isinstance(player.app.screen, DebriefScreen))
        assert (player.app.screen.report.outcome, player.app.screen.report.left_at) == ("lost", None)
        await player.press("enter")  # once too often
        assert isinstance(player.app.screen, DebriefScreen)
        await player.press("enter")
        assert not isinstance(player.app.screen, DebriefScreen)


@pytest.mark.slow
async def test_each_press_of_the_right_arrow_runs_one_second_unless_an_alert_comes_first(tmp_path):
    async with playing(tmp_path, size=(80, 24), home=True) as player:
        await open_briefing(player, "overbooked")
        await player.choose_strategy("crdt")
        await player.press("enter", "right", "right")
        assert await player.until_it_stops() == 2 * SECOND_US
        await player.press(*["right"] * 5)
        while player.shift.live.running:
            await player.frames(1, SECOND_US // 4)
        assert player.shift.live.session.now == 4 * SECOND_US
        for _ in range(4):  # the rest of a series of presses does not dismiss the page
            await player.press("right")
            await player.frames(1, SECOND_US // 2)
        assert player.shift.live.paused_for("page")
        assert tr("balance.stopped-early") in player.text
        await player.frames(1, SECOND_US)
        await player.press("right", "right", "right")
        assert await player.until_it_stops() == 7 * SECOND_US
