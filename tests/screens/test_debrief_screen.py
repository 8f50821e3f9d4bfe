"""The debrief screen: its summary, hints, and keys for playing again."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from capgame.analyses.reruns.jobs import Worker
from capgame.game.headless import run_level
from capgame.game.results.schema import RunResult
from capgame.game.runs import ScoredRun
from capgame.game.scoring.budgets import RunOutcome
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.tui.briefing.screen import BriefingScreen
from capgame.tui.debrief.screen import DebriefScreen
from capgame.tui.home.screen import HomeScreen
from capgame.tui.shift.screen import ShiftScreen
from capgame.views.debrief.other_causes import CauseOutcome
from capgame.views.debrief.view import debrief_view
from tests.support.debriefs import FixedAnalysis, screen_text, words
from tests.support.players import FIRST_CUT, idle_result, playing
from tests.support.quotes import QuotableText, quote
from tests.support.two_causes import CUT_SEED, TWO_CAUSES
from tests.support.workers import SHARED_POOL, HeldPool


@pytest.fixture(scope="module")
def lost() -> RunResult:
    return idle_result()


@pytest.mark.slow
async def test_a_loss_has_its_details_and_hints_one_key_away(tmp_path: Path, lost: RunResult) -> None:
    async with playing(tmp_path, size=(80, 24)) as player:
        await player.end_with(lost)
        await player.do("details")
        await player.until_analysed()
        text = QuotableText(" ".join(player.text.split()))
        assert (
            quote(
                "account.fault",
                at="0:12",
                fault=quote("faults.cut-label", side="n3", other="n1 and n2"),
            )
            in text
        )
        await player.press("escape")
        assert not player.app.screen.shows_details
        await player.do("details")
        assert quote("report.cost") in player.text
        assert player.app.screen.shows_details
        for number in range(1, 4):
            assert "h " + tr("keys.hint") in player.text
            await player.do("hint")
            assert quote("screens.hint-of", number=number, most=3) in player.text
        assert "h hint" not in player.text
        assert quote("report.to-try") not in player.page_text
        await player.do("hint")
        assert quote("report.to-try") in player.page_text
        await player.press("escape", "escape")
        assert isinstance(player.app.screen, HomeScreen)


@pytest.mark.slow
async def test_a_win_that_lacks_a_star_has_hints_too(tmp_path: Path, lost: RunResult) -> None:
    async with playing(tmp_path, size=(80, 24)) as player:
        await player.end_with(replace(lost, outcome=RunOutcome.WON, stars=1))
        await player.do("hint")
        assert quote("screens.hint-of", number=1, most=3) in player.text


@pytest.mark.slow
async def test_a_loss_can_be_retried_on_the_same_seed_or_a_new_one(tmp_path: Path, lost: RunResult) -> None:
    async with playing(tmp_path, analysed=False) as player:
        await player.end_with(lost)
        await player.do("retry")
        assert player.shift.config.seed == lost.seed
        await player.end_with(lost)
        await player.do("again")
        assert player.shift.config.seed != lost.seed


@pytest.mark.slow
async def test_abandoned_shift_is_marked_as_not_counted(tmp_path: Path) -> None:
    """It shows no stars and no best run on either page."""
    result = idle_result(until_us=6_000_000)
    assert result.stars == 3

    async with playing(tmp_path, size=(80, 24), won=True, skip_home=True) as player:
        await player.end_with(result, left=True)
        assert quote("tradeoff.so-far") in player.text
        first = player.text
        await player.do("details")
        await player.until(
            lambda: not player.app.screen.report.is_account_pending and quote("report.cost") in player.text
        )
        assert quote("report.you-left", left="0:06") in player.text
        assert quote("report.you-left") in QuotableText(" ".join(player.text.split()))
        for head in ("".join(text.splitlines()[:6]) for text in (first, player.text)):
            assert tr("screens.not-counted") in head
            assert "★" not in head
            assert "best" not in head


@pytest.mark.slow
async def test_late_retry_key_does_not_override_going_to_the_next_level(tmp_path: Path) -> None:
    async with playing(tmp_path, won=True, analysed=False) as player:
        await player.end_with(run_level(find_level("first-cut"), moves=["page 1 + 2s route eu n1"]).result)
        await player.burst("n1")
        await player.until(lambda: isinstance(player.app.screen, BriefingScreen))
        await player.look()
        assert isinstance(player.app.screen, BriefingScreen)
        assert "The Last Two Seconds" in player.text


@pytest.mark.slow
async def test_the_outcome_is_shown_while_the_analysis_is_running(tmp_path: Path, lost: RunResult) -> None:
    async with playing(tmp_path, size=(80, 24)) as player:
        worker = HeldPool(SHARED_POOL)
        player.app.scheduler.adopt(Worker.ANALYSIS, worker)
        await player.end_with(lost)
        await player.do("details")
        await player.until(lambda: quote("report.cost") in player.text)
        assert quote("causes.lost-uptime") in player.text
        assert quote("account.pending") in player.text
        worker.release()
        await player.until(lambda: not player.app.screen.report.is_account_pending)
        assert quote("account.pending") not in player.text


@pytest.mark.slow
def test_stars_won_with_rewind_are_hollow_under_each_cause(lost: RunResult) -> None:
    analysis = FixedAnalysis(replace(debrief_view(ScoredRun(FIRST_CUT, lost)), other_causes=1, rewound=True))
    analysis.other_causes = tuple(CauseOutcome("A cable.", tonight, True, 2, 750, "") for tonight in (True, False))
    assert screen_text(lambda: DebriefScreen(analysis), (80, 24), "d").count("750 ✧✧☆") == 2


async def finish(player, name, offer, *moves):
    """Open the debrief of a run, and wait for its analysis."""
    player.app.campaign.select_level(name)
    await player.end_with(run_level(find_level(name), strategy=offer, moves=moves).result)
    await player.until_analysed()


@pytest.mark.soak
async def test_a_loser_sees_neither_the_mistake_nor_the_solution_until_the_what_if(tmp_path: Path) -> None:
    level = find_level("opening-bell")
    lesson = words(level.debrief.aha)[:40]
    async with playing(tmp_path, level=level, home=True) as player:
        await finish(player, level.id, "raft", "3s reads n3 stale")
        mistake = quote("whatif.name-new-move", count=1)
        for _ in ("result", "details"):
            text = words(player.text + player.page_text)
            assert not any(secret in text for secret in ("strong", "fence", lesson, mistake))
            await player.do("details")
        await player.do("what_if")  # the first press is "show me how"
        await player.press("escape")
        await player.do("what_if")
        assert mistake in player.text
        assert quote("whatif.ask-new-move") in player.text
        assert "+8%" in player.text  # 244 stale reads of 226
        await player.press("escape")
        await player.do("details")
        assert all(secret in words(player.text) for secret in ("reads n3 strong", lesson))


@pytest.mark.soak
async def test_a_what_if_that_opens_early_moves_to_the_mistake_once_it_is_found(tmp_path: Path) -> None:
    level = find_level("opening-bell")
    async with playing(tmp_path, level=level, home=True) as player:
        worker = HeldPool(SHARED_POOL)
        player.app.scheduler.adopt(Worker.ANALYSIS, worker)
        await player.end_with(run_level(level, strategy="raft", moves=["3s reads n3 stale"]).result)
        await player.do("what_if")
        await player.press("escape")
        await player.do("what_if")
        assert quote("whatif.ask-time") in player.text
        worker.release()
        await player.until(lambda: quote("whatif.ask-new-move") in player.text)


@pytest.mark.slow
async def test_a_strategy_with_settings_is_retried_by_way_of_its_sliders(tmp_path: Path) -> None:
    async with playing(tmp_path, level=find_level("man-overboard"), home=True, analysed=False) as player:
        await player.end_with(idle_result("man-overboard", strategy="crdt", seed="MOSS"))
        await player.press(next(offer.key for offer in player.app.screen.report.offers if offer.name == "quorum"))
        await player.until(lambda: isinstance(player.app.screen, BriefingScreen))
        assert "3 of 5" in player.text
        await player.press("enter")
        assert (player.shift.config.offer.name, player.shift.config.seed) == ("quorum", "MOSS")


@pytest.mark.soak
async def test_a_win_says_what_three_stars_take_on_this_kind_of_night(tmp_path: Path) -> None:
    async with playing(tmp_path, size=(80, 24), level=find_level("read-the-room"), home=True) as player:
        await finish(player, "read-the-room", "crdt", "6s freeze n1")
        await player.do("details")
        others = tr("tradeoff.or", first=780, last=975)
        assert quote("tradeoff.third-star", score=825, others=others) in words(player.text)
        await player.until(lambda: tr("screens.stars-at", stars="★★★", score=975) in words(player.page_text))
        await player.do("help")
        assert "a " + tr("tradeoff.another-night") in words(player.page_text)


@pytest.mark.soak
async def test_debrief_reveals_the_cause_and_the_next_shift_recalls_it(tmp_path):
    tempted = run_level(
        TWO_CAUSES, seed=CUT_SEED, moves=["page 1 + 2s promote n2", "page 1 + 2s route north n2"]
    ).result
    lost = run_level(TWO_CAUSES).result

    async with playing(tmp_path, level=TWO_CAUSES, won=True, skip_home=True, size=(80, 24)) as player:
        await player.end_with(tempted)
        await player.do("details")
        await player.until(lambda: "Only the cable was cut." in player.text)
        await player.until(lambda: "n1 was dead." in player.page_text)
        lines = player.page_text.partition(tr("verdict.causes-title"))[2].splitlines()
        rows = {words: next(row for row in lines if words in row) for words in ("cable", "dead")}
        assert (rows["cable"].split()[0], rows["dead"].split()[0]) == (tr("verdict.lost"), tr("verdict.won"))
        await player.press("escape")
        await player.end_with(lost)
        await player.until(lambda: not player.app.screen.report.is_account_pending)
        await player.press("enter")
        await player.until(lambda: isinstance(player.app.screen, ShiftScreen))
        await player.frames(3)
        assert tr("evidence.last-night") + "  n1 was dead." in player.text
