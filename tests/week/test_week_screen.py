"""A week on the screen: it matches the headless run, saves continuously, and allows one coffee and one night a day."""

import asyncio
import re
from datetime import date
from functools import partial

import pytest

from capgame import week as weeks
from capgame.checkers.history.operation import OK
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.records import daily
from capgame.records.progress import Progress
from capgame.sim.moves.parser import parse_immediate_move
from capgame.tui.messages import CodePasted, FollowLink
from capgame.tui.preferences.options import PlayerOptions
from capgame.tui.progress.campaign import Campaign
from capgame.tui.week.night import NightAutoPause
from capgame.tui.week.screens import DayScreen, NightScreen, WeekListScreen, opening_screen
from capgame.values.sequential import WRITE
from capgame.views.copy_picture import Mark
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.decisions import no_decision_left
from capgame.week import Week, WeekRecord
from capgame.week.editions import EDITIONS
from capgame.week.troubles import NightPlan
from tests.support.players import playing
from tests.support.quotes import quote

TROUBLES = EDITIONS[weeks.LATEST_EDITION].troubles
FRAME_US = 1_500_000  # few frames: where they cut a night cannot be seen in it


async def to_the_next_stop(player):
    await player.press("space")
    while isinstance(player.app.screen, NightScreen) and player.app.screen.live.running:
        await player.app.clock.tick(FRAME_US)
    await player.look()


async def to_dawn(player, *, by_the_runbook=True):
    week = player.app.screen.week_attempt.week
    moves = list(week.tonight.runbook_scripts[0]) if by_the_runbook else []
    while week.is_night:
        while moves and moves[0][0] <= week.tonight.now:
            await player.app.screen.move_input.submit(parse_immediate_move(moves.pop(0)[1]))
        player.app.screen.attempt.set_running(True)
        while week.is_night and player.app.screen.live.running:
            await player.app.clock.tick(FRAME_US)
    await player.until(lambda: isinstance(player.app.screen, DayScreen) and quote("week.row.runbook") in player.text)


def a_week_of(tmp_path, name, nights):
    """Save a week with this many idle nights."""
    week = Week(weeks.week_seed(name))
    for _ in range(nights):
        week.begin_night()
        week.end_night()
    weeks.save_record(Progress(tmp_path), WeekRecord(name).updated_from(week))


@pytest.mark.soak
@pytest.mark.parametrize("nights", [2, pytest.param(7, marks=pytest.mark.soak)])
def test_week_played_on_screen_matches_its_verified_code(nights, tmp_path):
    async def play():
        async with playing(tmp_path, size=(80, 24), first_screen=partial(opening_screen, "KIWI")) as player:
            assert quote("week.brief.budgets") in player.text
            await player.press("enter")
            for day in range(nights):
                assert quote("week.night-of", night=day + 1) in player.text
                await to_dawn(player)
                go = player.app.screen.week_attempt
                if day + 1 < nights:
                    await player.press("enter")
                    assert quote("week.choose") in player.text
                    await player.press("2", "enter")
            if go.week.over:
                await player.press("enter")
                for job in [job for job in player.app.workers if job.node is player.app.screen]:
                    await job.wait()  # it plays the week again for each policy and morning
                await player.look()
                assert quote("week.end.working") not in player.page_text
                await player.press("pagedown")
                assert player.app.screen.scroll_area.scroll_y > 0
            return go.week

    played = asyncio.run(play())
    replayed = weeks.replay_week_code(weeks.encode_week(weeks.load_record(Progress(tmp_path), "KIWI")))
    again, record = replayed.week, replayed.record
    assert (again.digest, again.results, record.marks[0]) == (played.digest, played.results, weeks.WON_MARK)


def line_with(player, words):
    return next(line for line in player.text.splitlines() if words in line)


def save_monday_failover(tmp_path, monkeypatch):
    """Save a night that is well within the week's budgets, and between the safe and the fast par."""
    monkeypatch.setattr(daily, "today", lambda: date(2027, 1, 2))
    week = Week(weeks.week_seed("2026-12-28"))
    week.begin_night()
    week.play(((10_000_000, "route eu n2"), (10_000_000, "promote n2")))
    week.end_night()
    weeks.save_record(Progress(tmp_path), WeekRecord("2026-12-28").updated_from(week))


@pytest.mark.slow
async def test_par_is_introduced_before_monday_and_the_meters_are_the_weeks(tmp_path, monkeypatch):
    monkeypatch.setattr(daily, "today", lambda: date(2027, 1, 2))
    async with playing(tmp_path, size=(80, 24), first_screen=partial(opening_screen, "2026-12-28")) as player:
        assert quote("week.brief.par") in player.text
        assert player.app.screen.scroll_area.max_scroll_y == 0
        assert tr("week.budget-used", used=0, limit=59) in player.text
        await player.press("enter")
        for product in "12":
            await player.press(product)
            assert tr("chooser.max", limit=59) in line_with(player, tr("week.top.budget"))
            assert tr("harm.wrong-answer.name", count=0).upper() in player.text


@pytest.mark.slow
async def test_a_restart_is_offered_with_the_time_that_dusk_announced(tmp_path, monkeypatch):
    monkeypatch.setattr(daily, "today", lambda: date(2027, 1, 2))
    async with playing(tmp_path, size=(80, 24), first_screen=partial(opening_screen, "2026-12-28")) as player:
        await player.press("enter")
        assert tr("week.dusk.primary", primary="n4", seconds=14) in player.text
        await to_the_next_stop(player)
        await player.press("b", "4")
        assert tr("game.price", price="◆◆", seconds=14) in player.text


@pytest.mark.soak
async def test_skipping_stops_at_a_probes_finding(tmp_path, monkeypatch):
    monkeypatch.setattr(daily, "today", lambda: date(2027, 1, 2))
    a_week_of(tmp_path, "2026-12-28", 2)
    async with playing(tmp_path, size=(80, 24), first_screen=partial(opening_screen, "2026-12-28")) as player:
        await player.press("enter", "enter")
        await to_the_next_stop(player)
        live = player.app.screen.live
        probed_at = live.session.now
        await player.app.screen.move_input.submit(parse_immediate_move("probe n1"))
        await player.press("j")
        while live.running:
            await player.app.clock.tick(FRAME_US)
        assert (live.pause_reason.kind, live.session.now) == ("found", probed_at + 1_000_000)
        await player.look()
        assert "×" not in player.text.splitlines()[0]


@pytest.mark.slow
async def test_dawn_measures_every_row_against_one_mark(tmp_path, monkeypatch):
    save_monday_failover(tmp_path, monkeypatch)
    async with playing(tmp_path, size=(80, 24), first_screen=partial(opening_screen, "2026-12-28")) as player:
        await player.until(lambda: tr("week.row.runbook") in player.text)
        rows = [line_with(player, tr(name)) for name in ("week.row.you", "week.label.safe", "week.label.fast")]
        assert [re.findall(r"\d+", row) for row in rows] == [["178", "18"], ["223", "2"], ["108", "32"]]
        assert len({row.index("┃") for row in rows}) == 1
        assert ["┃█" in row for row in rows] == [True, False, False]
        assert tr("week.cost", uptime=228, truth=4) in player.text
        assert tr("week.cost", uptime=113, truth=34) in player.text
        assert f"▂ {tr('result.served')}" in player.text


@pytest.mark.slow
async def test_dawn_shows_no_par_until_the_runbook_has_had_its_chance_to_raise_it(tmp_path, monkeypatch):
    save_monday_failover(tmp_path, monkeypatch)
    may_measure = asyncio.Event()
    analyse = DayScreen._analyse_nights

    async def analyse_later(screen):
        await may_measure.wait()
        await analyse(screen)

    monkeypatch.setattr(DayScreen, "_analyse_nights", analyse_later)
    async with playing(tmp_path, size=(80, 24), first_screen=partial(opening_screen, "2026-12-28")) as player:
        assert player.app.screen.week_attempt.week.results[-1].par[1][0] == 106
        assert line_with(player, tr("week.row.you")).split() == [tr("week.row.you"), "178", "18"]
        assert "106" not in player.text
        await player.press("d")
        assert tr("week.par-pending") in player.text
        assert "106" not in player.text
        may_measure.set()
        await player.until(lambda: tr("week.cost", uptime=113, truth=34) in player.text)


@pytest.mark.soak
async def test_dawn_names_the_main_causes_on_the_smallest_screen(tmp_path, monkeypatch):
    save_monday_failover(tmp_path, monkeypatch)
    async with playing(tmp_path, size=(80, 24), first_screen=partial(opening_screen, "2026-12-28")) as player:
        await player.until(lambda: tr("week.account.pending") not in player.text)
        assert "6 lost writes" in line_with(player, tr("week.label.causes"))
        assert "“promote n2”" in player.text
        assert "EU down" in line_with(player, "61 failed requests")
        assert player.app.screen.scroll_area.max_scroll_y == 0


@pytest.mark.slow
async def test_a_night_keeps_the_pager_and_the_knobs_behind_their_keys(tmp_path, monkeypatch):
    monkeypatch.setattr(daily, "today", lambda: date(2027, 1, 2))
    pager, knobs = tr("screens.pager"), tr("screens.knobs-of", product="ORDERS")
    async with playing(tmp_path, size=(120, 40), first_screen=partial(opening_screen, "2026-12-28")) as player:
        await player.press("enter")
        assert tr("week.dusk.primary", primary="n4", seconds=14) in player.text
        await to_the_next_stop(player)
        assert (pager in player.text, knobs in player.text) == (False, False)
        assert f"g {tr('keys.pager')}" in player.text.splitlines()[-1]
        await player.press("g")
        assert (pager in player.text, knobs in player.text) == (True, False)
        await player.press("g", "t")
        assert "orders.replication: semi-sync" in player.text
        await player.press("escape", "asterisk")
        assert (pager in player.text, knobs in player.text) == (True, True)
        assert weeks.Desk(player.app.screen.week_attempt.week).look().display is None


@pytest.mark.slow
def test_orders_that_monday_lost_are_off_the_map_on_tuesday():
    week = Week(weeks.week_seed("2026-12-28"), fair=False)
    week.begin_night()
    week.play(((10_000_000, "promote n2"),), until=35_000_000)
    on_monday = build_shift_view(week.session).copy_at("n2")
    lost_orders = week.end_night().lost_orders
    assert on_monday.number(Mark.LOST) == lost_orders == 6
    week.begin_night()
    on_tuesday = build_shift_view(week.session).copies
    assert [picture.counts for picture in on_tuesday] == [()] * 4
    writes = [op for op in week.session.orders.judge.history.operations if op.f == WRITE and op.completion is OK]
    assert {sum(part.size for part in picture.parts) for picture in on_tuesday} == {len(writes) - lost_orders}


@pytest.mark.slow
async def test_a_debt_names_no_move_for_as_long_as_it_is_refused(tmp_path, monkeypatch):
    save_monday_failover(tmp_path, monkeypatch)
    async with playing(tmp_path, size=(80, 24), first_screen=partial(opening_screen, "2026-12-28")) as player:
        await player.press("enter", "enter")
        week = player.app.screen.week_attempt.week
        assert tr("week.debt.behind", node="n4", count=19) in line_with(player, tr("week.top.debts"))
        assert "repair n4" not in player.text
        assert not week.submit("repair n4").accepted
        await to_the_next_stop(player)
        assert "repair n4" in line_with(player, tr("week.top.debts"))
        assert week.submit("repair n4").accepted


@pytest.mark.slow
async def test_night_is_saved_at_each_page_and_move_and_cannot_be_rewound(tmp_path):
    def saved():
        return weeks.load_record(Progress(tmp_path), "KIWI")

    async with playing(tmp_path, first_screen=partial(opening_screen, "KIWI")) as player:
        await player.press("enter")
        await to_the_next_stop(player)
        paged = player.app.screen.week_attempt.week.tonight.first_page_us
        assert saved().until == paged
        await player.press("left")
        assert quote("week.no-way-back") in player.text
        await player.press("r", "e", "1", "enter", "l", "l")
        assert saved().tonight.moves == ((paged, "route eu n1"), (paged, "borrow"))
        await player.press("escape")
        assert isinstance(player.app.screen, WeekListScreen)
        await player.press("enter")
        await player.until(lambda: isinstance(player.app.screen, NightScreen) and "◆◆◆◆◇" in player.text)
        assert player.app.screen.week_attempt.week.tonight.now == paged


@pytest.mark.slow
async def test_runbook_opens_at_the_current_page(tmp_path, monkeypatch):
    nights = [NightPlan(((4_000_000, TROUBLES["cable"]),), (0, 0, 0), 1)] * 7
    monkeypatch.setattr("capgame.week.lifecycle.nights_of", lambda _: nights)

    async with playing(tmp_path, size=(80, 24), first_screen=partial(opening_screen, "KIWI")) as player:
        await player.press("enter")
        await to_the_next_stop(player)
        await player.press("h")
        await player.until(lambda: tr("week.runbook.cable")[:40] in player.text)


@pytest.mark.slow
def test_a_kit_asks_before_it_is_used_and_is_saved(tmp_path, monkeypatch):
    nights = [NightPlan(((4_000_000, TROUBLES["door"]),), (0, 0, 0), 1)] * 7
    monkeypatch.setattr("capgame.week.lifecycle.nights_of", lambda _: nights)
    monkeypatch.setattr("capgame.week.lifecycle.morning_offers", lambda *_: ("circuit",))
    a_week_of(tmp_path, "KIWI", 1)

    async def play():
        async with playing(tmp_path, first_screen=partial(opening_screen, "KIWI")) as player:
            await player.press("enter")
            await player.until(lambda: quote("week.field.network") in player.text)
            await player.press("enter")
            await to_the_next_stop(player)
            await player.press("k")
            await player.until(lambda: quote("week.kit.circuit") in player.text)
            await player.press("space")
            assert (player.app.screen.week_attempt.week.moves, player.app.screen.live.running) == ((), False)
            await player.press("k")
            await player.until(lambda: player.app.screen.week_attempt.week.moves)

    asyncio.run(play())
    assert [move for _, move in weeks.load_record(Progress(tmp_path), "KIWI").tonight.moves] == ["use circuit"]


@pytest.mark.slow
async def test_clock_stops_at_a_page_that_arises_during_a_long_frame(tmp_path, monkeypatch):
    rollout = TROUBLES["rollout"]
    nights = [
        NightPlan(((2_000_000, rollout), (14_000_000, rollout.follow_up)), (0, 0, 0), 1, victims="beside far")
    ] * 7
    monkeypatch.setattr("capgame.week.lifecycle.nights_of", lambda _: nights)

    async with playing(tmp_path, first_screen=partial(opening_screen, "KIWI")) as player:
        await player.press("enter")
        await to_the_next_stop(player)
        screen = player.app.screen
        screen.attempt.set_running(True)
        while screen.week_attempt.week.is_night and screen.live.running:
            await screen.live.frame(60_000_000)
            assert screen.week_attempt.week.tonight.now <= 17_000_000
        assert screen.week_attempt.week.tonight.now == 17_000_000


@pytest.mark.slow
def test_stale_window_continues_from_the_progress_of_another_window(tmp_path):
    async def play():
        async with playing(tmp_path, first_screen=partial(opening_screen, "KIWI")) as player:
            await player.press("question_mark")
            assert quote("week.rules.debts") in player.text
            await player.press("v")
            await player.until(lambda: player.app.screen.name == "help")
            await player.press("escape", "escape")
            a_week_of(tmp_path, "KIWI", 1)
            await player.press("enter")
            await player.until(lambda: quote("week.dawn.lost") in player.text)

    asyncio.run(play())
    assert len(weeks.load_record(Progress(tmp_path), "KIWI").nights) == 1


@pytest.mark.soak
def test_coffee_replays_one_night_once(tmp_path):
    a_week_of(tmp_path, "KIWI", 1)

    async def play():
        async with playing(tmp_path, first_screen=partial(opening_screen, "KIWI")) as player:
            assert quote("week.dawn.lost") in player.text
            await player.until(lambda: tr("week.row.runbook") in player.text)
            (safe_moves, _), *_ = weeks.runbook_costs("KIWI", tuple(player.app.screen.week_attempt.week.results))
            assert safe_moves not in player.text
            await player.press("d")
            assert safe_moves in player.text
            await player.press("escape")
            await player.press("c", "y")
            await to_dawn(player)
            assert quote("week.dawn.won") in player.text
            assert safe_moves in player.text
            await player.press("c")
            assert isinstance(player.app.screen, DayScreen)

    asyncio.run(play())
    record = weeks.load_record(Progress(tmp_path), "KIWI")
    assert (record.coffee, record.marks) == (0, weeks.WON_MARK)


@pytest.mark.soak
def test_dated_week_waits_for_tomorrow_and_practice_keeps_the_first_attempt(tmp_path, monkeypatch):
    monkeypatch.setattr(daily, "today", lambda: date(2026, 12, 21))
    a_week_of(tmp_path, "2026-12-21", 1)
    first = weeks.load_record(Progress(tmp_path), "2026-12-21")

    async def play():
        async with playing(tmp_path, won=True) as player:
            await player.press("t", "enter", "enter")
            assert quote("week.wait.day", day=weeks.day_name(1)) in player.text
            await player.press("escape", "a", "enter")
            await to_dawn(player)
            assert quote("week.note.practice") in player.text

    asyncio.run(play())
    assert weeks.load_record(Progress(tmp_path), "2026-12-21") == first
    assert weeks.load_record(Progress(tmp_path), "2026-12-21", practice=True).marks == weeks.WON_MARK


@pytest.mark.soak
async def test_link_and_pasted_code_open_their_week(tmp_path):
    a_week_of(tmp_path / "theirs", "MANGO", 1)
    code = weeks.encode_week(weeks.load_record(Progress(tmp_path / "theirs"), "MANGO"))

    async with playing(tmp_path, won=True) as player:
        player.app.post_message(FollowLink("week=2026-12-02"))
        await player.until(
            lambda: quote("week.title.dated", name="2026-11-30") + " · " + quote("week.note.late") in player.text
        )
        player.app.post_message(CodePasted(f"look: {code}"))
        await player.until(lambda: quote("rival.take-on") in player.text)
        await player.press("v")
        await player.until(lambda: quote("week.title.seed", name="MANGO") in player.text)


def test_home_shows_this_week_even_if_it_began_in_an_earlier_edition(tmp_path, monkeypatch):
    monkeypatch.setattr(daily, "today", lambda: date(2026, 12, 30))
    a_week_of(tmp_path, "2026-12-28/1", 1)

    level = find_level("first-cut")
    assert Campaign(level, Progress(tmp_path)).home().week == "✗"


def test_a_page_stops_a_night_whose_attention_is_spent_because_more_can_be_borrowed():
    week = Week("FIG", fair=False)
    week.begin_night()
    week.play(week.tonight.runbook_scripts[-1])
    week.end_night()
    week.begin_night()
    week.advance(week.tonight.first_page_us)
    for move in ("restart {far}", "route eu {far}"):
        week.submit(week.tonight.aim.fill(move))
        week.advance(week.tonight.now + 600_000)
    week.advance(16_000_000)
    session = week.session
    page = session.pages_between(session.now, session.duration)[0]
    week.advance(week.tonight.now + page.at - session.now - 1)
    assert no_decision_left(session)
    assert NightAutoPause(PlayerOptions()).next_page_time(session, page.at + 1) == page.at
