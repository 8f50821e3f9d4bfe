"""A night whose open cause the player has seen earns hollow stars, and they are told so before they choose it."""

from dataclasses import replace

import pytest

from capgame.game.headless import run_level
from capgame.game.runs import ScoredRun
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.levels.checked_nights import checked_nights
from capgame.levels.forecast import leaves_cause_open
from capgame.levels.nights import cause_for_seed
from capgame.records.progress import Progress
from capgame.records.share_code import encode_run
from capgame.render.actions import WATCH
from capgame.tui.briefing.screen import BriefingScreen
from capgame.tui.messages import CodePasted
from capgame.tui.progress.nights import FixedNightPicker, NightPicker
from tests.support.players import SECOND_US, playing
from tests.support.results import make_result
from tests.support.two_causes import CUT_SEED, TWO_CAUSES

ANY_PORT = find_level("any-port")
SEEN_NOTE = tr("verdict.seen-night", night="")


def record(progress, level, seed, **fields):
    progress.record(make_result(level={"id": level.id, "hash": level.hash, "title": ""}, seed=seed, **fields))


def briefing(folder, level, seed):
    return playing(folder, size=(80, 24), level=level, won=True, skip_home=True, seed=seed, analysed=False)


@pytest.mark.parametrize(
    ("name", "is_open"), [("any-port", True), ("chain-gang", True), ("rain-or-shine", False), ("sold-out", False)]
)
def test_only_a_cause_that_the_first_forecast_leaves_open_gives_hindsight(tmp_path, name, is_open):
    level, progress = find_level(name), Progress(tmp_path)
    record(progress, level, "KIWI")
    nights = NightPicker(Progress(tmp_path), {})
    assert nights.has_hindsight(level, "k1w1") == is_open
    assert not nights.has_hindsight(level, "PEAR")
    assert not FixedNightPicker("KIWI").has_hindsight(level, "KIWI")  # as in a daily shift


def test_a_drill_hides_nothing():
    assert leaves_cause_open(TWO_CAUSES, CUT_SEED)
    assert not leaves_cause_open(replace(TWO_CAUSES, drill=True), CUT_SEED)


def test_the_best_runs_night_stays_seen_after_it_has_left_the_recent_runs(tmp_path):
    progress = Progress(tmp_path)
    record(progress, ANY_PORT, "KIWI", stars=2, score=800)
    for number in range(12):
        record(progress, ANY_PORT, f"N{number}", stars=1, score=600)
    assert progress.has_seen(ANY_PORT, "KIWI")


def test_seeing_a_night_writes_nothing_to_the_save(tmp_path):
    Progress(tmp_path).mark_seen(ANY_PORT, "KIWI")
    assert not Progress(tmp_path).has_seen(ANY_PORT, "KIWI")


def test_a_seen_night_is_not_dealt_again(tmp_path):
    progress = Progress(tmp_path)
    *seen, unseen = checked_nights(ANY_PORT)
    record(progress, ANY_PORT, seen[0])
    for night in seen[1:]:
        progress.mark_seen(ANY_PORT, night)
    assert NightPicker(progress, {}).next(ANY_PORT) == unseen


def test_the_last_cause_is_not_ruled_out_where_the_forecast_leaves_only_two(tmp_path):
    progress = Progress(tmp_path)
    last, *others = checked_nights(ANY_PORT)
    twin = next(night for night in others if cause_for_seed(ANY_PORT, night) == cause_for_seed(ANY_PORT, last))
    stranger = next(night for night in others if cause_for_seed(ANY_PORT, night) != cause_for_seed(ANY_PORT, last))
    for night in checked_nights(ANY_PORT):
        if night not in (twin, stranger):
            progress.mark_seen(ANY_PORT, night)
    record(progress, ANY_PORT, last)
    nights = NightPicker(progress, {})
    nights.next(ANY_PORT, last)
    assert {nights.next(ANY_PORT), nights.next(ANY_PORT)} == {twin, stranger}


@pytest.mark.slow
@pytest.mark.parametrize("keys", [("s",), ("1",), ("p", "s"), ("p", "b")])
async def test_every_way_back_from_the_result_is_hollow(tmp_path, keys):
    async with briefing(tmp_path, TWO_CAUSES, CUT_SEED) as player:
        await player.press("enter")
        await player.until_it_is_over()
        assert not player.app.screen.report.rewound
        assert tr("verdict.hollow-on-replay") in player.text
        await player.press(*keys)
        if isinstance(player.app.screen, BriefingScreen):
            assert SEEN_NOTE in player.text
            await player.press("enter")
        assert player.shift.config.seed == CUT_SEED
        assert tr("verdict.hollow-with-hindsight") in player.text
        await player.until_it_is_over()
        assert player.app.screen.report.rewound


@pytest.mark.slow
async def test_a_retry_half_way_deals_another_night_and_the_old_one_is_marked(tmp_path):
    async with briefing(tmp_path, ANY_PORT, "WOTI7") as player:
        assert SEEN_NOTE not in player.text
        await player.press("enter", "space")
        await player.frames(2, SECOND_US)
        await player.press("ctrl+r", "enter")
        assert player.app.screen.plan.briefing.night != "WOTI7"
        assert SEEN_NOTE not in player.text
        await player.press("s")
        assert player.app.screen.plan.briefing.night == "WOTI7"
        assert SEEN_NOTE in player.text
        await player.do("another")
        assert player.app.screen.plan.briefing.night != "WOTI7"
        assert SEEN_NOTE not in player.text


@pytest.mark.slow
async def test_watching_a_requested_night_gives_hindsight(tmp_path):
    async with briefing(tmp_path, TWO_CAUSES, CUT_SEED) as player:
        await player.do("watch")
        await player.frames(1, SECOND_US)
        await player.press("escape")
        assert SEEN_NOTE in player.text


@pytest.mark.slow
async def test_watching_a_shared_run_gives_hindsight_but_its_verdict_does_not(tmp_path):
    code = encode_run(ScoredRun(TWO_CAUSES, run_level(TWO_CAUSES, seed=CUT_SEED).result))
    async with briefing(tmp_path, TWO_CAUSES, CUT_SEED) as player:
        player.app.post_message(CodePasted(code))
        await player.until(lambda: tr("rival.take-on") in player.text)
        assert not player.app.campaign.has_hindsight(CUT_SEED)
        await player.press(WATCH.key)
        assert player.app.campaign.has_hindsight(CUT_SEED)


@pytest.mark.slow
async def test_a_saved_night_is_marked_in_a_new_game(tmp_path):
    record(Progress(tmp_path), ANY_PORT, "WOTI7")
    async with briefing(tmp_path, ANY_PORT, "woti7") as player:
        assert SEEN_NOTE in player.text


@pytest.mark.slow
async def test_escape_before_the_clock_starts_returns_to_the_design_of_the_same_night(tmp_path):
    async with briefing(tmp_path, find_level("rolling-blackouts"), "") as player:
        night = player.app.screen.plan.briefing.night
        await player.choose_strategy("raft")
        await player.press("enter")
        await player.submit_command("30s transfer n2")
        planned = player.shift.attempt.intended_moves
        assert planned
        assert f"esc {tr('placement.key-redesign')}" in player.text
        await player.press("escape")
        assert player.app.screen.plan.briefing.night == night
        await player.press("enter")
        assert player.shift.config.seed == night
        assert player.shift.attempt.intended_moves == planned


@pytest.mark.slow
async def test_the_results_link_is_the_run_that_its_share_page_shows(tmp_path):
    async with briefing(tmp_path, TWO_CAUSES, CUT_SEED) as player:
        await player.press("enter")
        await player.end_with(run_level(TWO_CAUSES, seed=CUT_SEED).result, went_back=True)
        code = player.app._navigation.current_link.code
        await player.do("share")
        await player.until(lambda: player.app.clipboard)
        assert code
        assert code in player.app.clipboard


@pytest.mark.slow
async def test_the_meters_show_the_limits_of_the_night_that_is_kept(tmp_path):
    def limits(player):
        return next(line for line in player.text.splitlines() if "max" in line)

    async with briefing(tmp_path, ANY_PORT, "SIJA9") as player:
        expected = limits(player)
    async with briefing(tmp_path, ANY_PORT, "WOTI7") as player:
        assert limits(player) != expected
        player.app.screen._show_night("SIJA9")
        await player.look()
        assert limits(player) == expected
