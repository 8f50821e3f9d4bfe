"""The result: what it says about the player's moves, what it keeps to itself, and where its rows lead."""

from __future__ import annotations

from dataclasses import replace
from unittest.mock import AsyncMock

import pytest

from capgame.analyses.known_plays import best_known_play, plays_on_night
from capgame.analyses.reruns.jobs import Worker
from capgame.game.headless import RunChoices
from capgame.game.runs import ScoredRun
from capgame.levels.catalogue import find_level, load_all_levels
from capgame.tui.debrief.analysis import DebriefAnalysis
from capgame.tui.preferences.options import PlayerOptions
from capgame.views.debrief.verdict import describe_move_effect, describe_third_star
from tests.support.players import playing
from tests.support.result_screen import result_on_screen
from tests.support.workers import SHARED_POOL, LostPool, client_on

pytestmark = pytest.mark.slow

OVERBOOKED = find_level("overbooked")
LESSON = "While the seats cover both sides"


def play(offer, *moves, night="WOSO7"):
    return RunChoices(offer, night, (), moves)


async def analyse(level, choices, jobs=None):
    offers = [offer.name for offer in level.offers]
    analysis = DebriefAnalysis(ScoredRun(level, choices.run(level).result), best=None, unlocked=offers)
    await analysis.load_rows(jobs or client_on(SHARED_POOL))
    return analysis


@pytest.mark.parametrize(
    ("choices", "effect", "need"),
    [
        (play("crdt"), "You made no move.", "your strategy, with the right moves"),
        (play("crdt", "25s freeze n3"), "Your move turned a loss into a win.", "with better timing"),
        (play("crdt", "31s freeze n3"), "", "with better timing"),
        (play("crdt", "35.9s freeze n2"), "Your move never took effect.", "your strategy, with the right moves"),
        (play("crdt", "35s freeze n2"), "", "your strategy, with other moves"),
        (play("escrow", "4s freeze n3"), "Your move cost 21 points.", "another strategy, played well"),
    ],
)
async def test_says_what_the_move_changed_and_what_three_stars_need(choices, effect, need):
    view = (await analyse(OVERBOOKED, choices)).trade_off
    assert describe_move_effect(view) == effect
    assert describe_third_star(view, 810).endswith(f"{need}.")


@pytest.mark.soak
async def test_the_rows_credit_a_failover_that_loses_its_sales_with_the_uptime():
    analysis = await analyse(find_level("two-box-offices"), play("primary-backup", "5s promote n2", night="PLAY"))
    own, idle = analysis.table.runs
    assert own.uptime.left_ppm > idle.uptime.left_ppm
    assert own.correctness.left_ppm < idle.correctness.left_ppm


@pytest.mark.parametrize(("move", "has_helped"), [("30s reads n3 stale", True), ("4s freeze n1", False)])
async def test_two_losses_are_compared_by_their_meters_and_not_their_scores(move, has_helped):
    analysis = await analyse(OVERBOOKED, play("raft", move))
    own, idle = analysis.table.runs
    assert own.uptime != idle.uptime
    assert (own.uptime.left_ppm > idle.uptime.left_ppm) == has_helped
    assert not describe_move_effect(analysis.trade_off)


@pytest.mark.soak
async def test_a_strategy_that_wins_only_on_other_nights_is_not_worth_a_rewind():
    level = find_level("closing-night")
    analyses = [await analyse(level, play(offer, night="FEST")) for offer in ("escrow", "primary-backup")]
    assert [analysis.is_plan_sound for analysis in analyses] == [False, True]


@pytest.mark.soak
async def test_leaving_early_shows_what_the_own_strategy_can_reach(tmp_path):
    async with playing(tmp_path, level=OVERBOOKED, skip_home=True) as player:
        await player.end_with(play("crdt").run(OVERBOOKED, until_us=5_000_000).result, left=True)
        await player.until(lambda: "★★★ needs 810." in player.text)
        assert "★★★ 882" in player.text


@pytest.mark.soak
async def test_a_row_with_several_products_plays_the_strategies_that_earned_its_score(tmp_path):
    choices = play("cart=raft,seats=crdt,wallet=crdt", night="GALA")
    async with result_on_screen(tmp_path, find_level("opening-night"), choices) as (player, analysis):
        (row,) = analysis.table.others
        await player.press(row.key)
        assert player.shift.config.offer.name == row.play.choices.offer != "cart=crdt,seats=crdt,wallet=crdt"


async def test_the_same_move_a_second_apart_gets_no_row_but_doing_nothing_does():
    level = find_level("just-looking")
    table = (await analyse(level, play("raft", "5s reads n3 stale", night="MIWE8"))).table
    assert [(row.name, row.is_lost) for row in table.runs] == [("You: raft", False), ("└ without your move", True)]
    assert [row.name for row in table.others] == ["crdt"]


@pytest.mark.soak
async def test_two_stars_show_the_best_score_but_its_move_and_the_lesson_only_on_request(tmp_path):
    async with result_on_screen(tmp_path, OVERBOOKED, play("escrow")) as (player, analysis):
        result = str(player.text)
        assert "★★★ 882" in result
        await player.app.workers.wait_for_complete()
        await player.look()
        assert str(player.text) == result, "the rest of the analysis must not change the result"
        await player.do("details")
        for spoiler in ("freeze", "0:22", LESSON, "not all or nothing"):
            assert spoiler not in result + str(player.page_text)
        await player.do(*["hint"] * len(analysis.report.hints))
        assert LESSON not in player.page_text
        await player.do("hint")
        assert LESSON in player.text


async def test_the_what_if_reveals_the_moves_of_the_selected_row(tmp_path):
    async with result_on_screen(tmp_path, OVERBOOKED, play("escrow")) as (player, _):
        await player.press("down")
        await player.do("what_if")
        assert "Move: freeze n3" in player.text
        assert "freeze n3 at 0:22" in player.text


@pytest.mark.parametrize("by_mouse", [False, True])
async def test_a_selected_row_plays_its_strategy_on_the_same_night(tmp_path, by_mouse):
    async with result_on_screen(tmp_path, OVERBOOKED, play("escrow")) as (player, _):
        await (player.click("raft (CP)") if by_mouse else player.press("down", "down"))
        assert "play raft" in player.text
        await (player.click("raft (CP)") if by_mouse else player.press("enter"))
        assert (player.shift.config.offer.name, player.shift.config.seed) == ("raft", "WOSO7")


async def test_choosing_again_stays_on_the_night(tmp_path):
    async with result_on_screen(tmp_path, find_level("sold-out"), play("crdt")) as (player, _):
        await player.press("enter")
        await player.choose_strategy("raft")
        await player.press("enter")
        assert (player.shift.config.offer.name, player.shift.config.seed) == ("raft", "WOSO7")


@pytest.mark.parametrize(("choices", "is_shown"), [(play("escrow"), False), (play("crdt", "22s freeze n3"), True)])
async def test_the_choice_and_home_have_the_lesson_only_after_three_stars(tmp_path, choices, is_shown):
    async with result_on_screen(tmp_path, OVERBOOKED, choices) as (player, _):
        campaign = player.app.campaign
        assert ["not all or nothing" in str(view) for view in (campaign.briefing(), campaign.home())] == [is_shown] * 2


async def test_a_loss_opens_with_its_verdict_and_ends_with_its_achievement(tmp_path):
    async with result_on_screen(tmp_path, find_level("sold-out"), play("crdt", night="KIWI")) as (player, _):
        lines = str(player.text).splitlines()
        assert lines[1].split()[0] == "LOST"
        assert [index for index, line in enumerate(lines) if "achieved" in line] == [22]
        assert len(player.app.screen.footer_keys()) == 6


@pytest.mark.parametrize(
    ("name", "choices", "is_crowned"),
    [
        ("sold-out", play("raft"), False),
        ("one-cart-two-phones", play("crdt"), False),
        ("not-for-the-boss", play("causal"), False),
        ("overbooked", play("crdt", "22s freeze n3"), True),
    ],
)
async def test_the_best_play_earns_a_crown_only_if_it_took_some_tuning(name, choices, is_crowned):
    view = (await analyse(find_level(name), choices)).trade_off
    assert view.yours.score >= max(other.score for other in view.others)
    assert (view.distinction is not None) == is_crowned


@pytest.mark.soak
@pytest.mark.parametrize("name", ["overbooked", "opening-night", "two-box-offices"])
async def test_the_shift_plays_every_row_that_does_not_depend_on_its_moves(tmp_path, monkeypatch, name):
    monkeypatch.setattr("capgame.tui.debrief.preparation.prepare_account", AsyncMock())  # it lasts as long as the shift
    level, options = find_level(name), PlayerOptions(kernel="stepped", prepares_rewind=False)
    async with playing(tmp_path, level=level, skip_home=True, options=options, seed="OTTER") as player:
        await player.press("enter")
        await player.app.workers.wait_for_complete()
        config = player.shift.config
        own = best_known_play(level, config.seed, config.parts[0].product, config.offer.name)
        player.app.scheduler.adopt(Worker.ANALYSIS, LostPool())  # any further run would fail
        analysis = await analyse(level, replace(own, offer=config.offer.name, moves=own.moves[:1]), player.app.jobs)
        player.app.scheduler.adopt(Worker.ANALYSIS, SHARED_POOL)
    assert analysis.table.others
    assert analysis.trade_off.without_moves
    assert not analysis.trade_off.failed


@pytest.mark.soak
@pytest.mark.parametrize(
    "level",
    [
        pytest.param(
            level,
            id=level.id,
            marks=() if level.id in ("opening-night", "two-out-of-three") else pytest.mark.soak,
        )
        for level in load_all_levels()
    ],
)
async def test_a_result_with_every_kind_of_row_fits_the_smallest_screen(tmp_path, level):
    plays = sorted(plays_on_night(level, level.plays, level.seed), key=lambda choices: not choices.moves)
    last_with_moves = max(reversed(plays), key=lambda choices: bool(choices.moves))
    for index, attempts in enumerate(((plays[0], last_with_moves), (plays[-1], plays[0]))):
        async with result_on_screen(tmp_path / str(index), level, *attempts) as (player, _):
            assert "Last try" in player.text
            assert not player.app.screen.body.max_scroll_y, player.text
