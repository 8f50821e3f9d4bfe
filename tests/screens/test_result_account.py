"""The account on the result and in the details: what it names, where it is drawn, and when it is worked out."""

from __future__ import annotations

import asyncio
import re
from dataclasses import replace
from unittest import mock

import pytest

from capgame.analyses.account.causes import MoveCause
from capgame.analyses.account.items import Account, Basis
from capgame.analyses.measuring import measure_play
from capgame.analyses.reruns.jobs import Worker
from capgame.analyses.reruns.turns import Finished
from capgame.game.headless import RunChoices
from capgame.game.runs import ScoredRun
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.levels.nights import cause_for_seed
from capgame.runtime.pools.base import Pool
from capgame.sim.moves import parse_move
from capgame.tui.debrief import preparation
from capgame.tui.debrief.analysis import DebriefAnalysis
from capgame.tui.debrief.screen import DebriefScreen
from capgame.tui.messages import OpenBriefing
from capgame.tui.preferences.options import PlayerOptions
from capgame.views.debrief.view import debrief_view
from capgame.views.playback.result import account_for_result
from tests.render.report_views import anomaly, lost_by_uptime, report, result, won
from tests.support.accounts import failed_item
from tests.support.debriefs import FixedAnalysis, debrief_text, words
from tests.support.players import FIRST_CUT, idle_result, playing
from tests.support.quotes import quote
from tests.support.result_screen import result_on_screen
from tests.support.workers import SHARED_POOL, job_of

pytestmark = pytest.mark.slow

SMALL = (80, 24)
LARGE = (120, 40)
BOX_OFFICES = find_level("two-box-offices")
FAILOVER = RunChoices("primary-backup", "PLAY", (), ("5s promote n2",))


class TurnRecordingPool(Pool):
    """Keeps the future of each turn of an account that reaches the worker, and the choices of each play."""

    jobs = 1

    def __init__(self):
        self.turns = []
        self.plays = []

    def submit(self, task):
        future = SHARED_POOL.submit(task)
        if job_of(task).function is account_for_result:
            self.turns.append(future)
        if job_of(task).function is measure_play:
            self.plays.append(job_of(task).args[0].choices)
        return future

    def has_completed(self, history_digest):
        answers = [turn.result() for turn in self.turns if turn.done() and not turn.cancelled()]
        return any(answer.result.history_digest == history_digest for answer in answers if isinstance(answer, Finished))

    def close(self):
        """Do nothing; the worker is shared."""


def text_of(player, selector):
    region = player.app.screen.query_one(selector).region
    return "\n".join(player.text.splitlines()[region.y : region.bottom])


def account_letters(player):
    return re.findall(r"^ *([A-Z]) \d", text_of(player, "#account"), re.MULTILINE)


def timeline_letters(player):
    return sorted(re.findall(r"\b[A-Z]\b", text_of(player, "#night")))


def layout_below_account(player):
    regions = [
        player.app.screen.query_one(selector).region for selector in ("#rows", "#next-step", "#night", "#remarks")
    ]
    return regions, text_of(player, "#rows")


def first_line(run_result):
    """Return the line below the title."""
    _, line, *_ = filter(None, debrief_text(report(run_result), SMALL).splitlines())
    return words(line)


def test_the_first_line_names_the_broken_uptime_limit():
    line = first_line(lost_by_uptime())
    assert tr("account.over-limit", used="281 failed requests", limit=126) in line
    assert quote("account.forbidden") not in line


def test_the_first_line_names_the_broken_correctness_limit():
    line = first_line(result(anomalies=(anomaly("stale-read", 13, 1, "n3", ""),) * 19))
    assert quote("account.over-limit", used="19 …", limit=18) in line
    assert tr("common.failed-requests") not in line


def test_the_first_line_names_the_broken_contract():
    line = first_line(result(anomalies=(anomaly("lost-write", 60, 8, "n1", ""),), outcome="lost", stars=0))
    assert tr("account.forbidden", kinds=tr("briefing.never.no-lost-writes")) in line
    assert quote("account.over-limit") not in line


def test_the_first_line_of_a_win_names_no_limit():
    assert quote("account.over-limit") not in first_line(won())


@pytest.mark.soak
@pytest.mark.parametrize("size", [SMALL, LARGE])
async def test_counts_come_first_and_the_causes_move_nothing_below_them(tmp_path, monkeypatch, size):
    lost = FAILOVER.run(BOX_OFFICES).result
    may_start = asyncio.Event()

    load_account = DebriefAnalysis.load_account

    async def load_later(*args):
        await may_start.wait()
        await load_account(*args)

    monkeypatch.setattr(DebriefAnalysis, "load_account", load_later)
    async with playing(tmp_path, size=size, level=BOX_OFFICES, skip_home=True) as player:
        await player.end_with(lost)
        await player.until(lambda: tr("tradeoff.running") not in player.text)
        counts = words(text_of(player, "#account"))
        assert quote("account.failed", count=lost.uptime.offered - lost.uptime.in_time) in counts
        assert f"{len(lost.anomalies)} lost seats" in counts
        assert tr("account.pending") in counts
        before = layout_below_account(player)

        may_start.set()
        await player.until_analysed()
        assert quote("account.move", move="promote n2", at="0:05") in words(text_of(player, "#account"))
        assert tr("account.pending") not in player.text
        assert layout_below_account(player) == before
        assert not player.app.screen.body.max_scroll_y


@pytest.mark.parametrize("size", [SMALL, LARGE])
async def test_exactly_the_shown_items_have_letters_on_the_timeline(tmp_path, size):
    async with result_on_screen(tmp_path, BOX_OFFICES, FAILOVER, size=size) as (player, _):
        await player.painted()
        assert account_letters(player)[:2] == ["A", "B"]
        assert timeline_letters(player) == account_letters(player)


async def test_an_item_that_no_longer_fits_loses_its_letter(tmp_path):
    account = Account(tuple(failed_item(count) for count in (90, 70, 50, 30)))  # all at the same time
    view = debrief_view(ScoredRun(FIRST_CUT, idle_result()), account=account)
    view = replace(view, items=tuple(replace(item, cause="a long cause " * 20) for item in view.items))
    async with playing(tmp_path, size=LARGE, home=True) as player:
        await player.app.push_screen(DebriefScreen(FixedAnalysis(view)))
        await player.painted()
        assert account_letters(player) == timeline_letters(player) == ["A", "B", "C"]
        await player.resize(*SMALL)
        await player.painted()
        assert account_letters(player) == timeline_letters(player) == ["A", "B"]


@pytest.mark.soak
@pytest.mark.parametrize("left", [False, True], ids=["finished", "left"])
async def test_the_result_reveals_the_hidden_cause_unless_the_player_left_early(tmp_path, left):
    level = find_level("stampede")
    ended = idle_result(level.id, until_us=2_000_000 if left else None)
    async with playing(tmp_path, size=SMALL, level=level, skip_home=True) as player:
        await player.end_with(ended, left=left)
        await player.until(lambda: not player.app.screen.report.is_account_pending)
        is_revealed = words(cause_for_seed(level, ended.seed).was) in words(player.text)
        assert is_revealed != left, player.text


def test_the_details_list_the_items_that_the_result_leaves_out():
    items = [failed_item(count, f"error {count}") for count in (90, 70, 50, 30, 20)]
    account = Account((*items, failed_item(3, basis=Basis.POOLED)))
    view = debrief_view(ScoredRun(FIRST_CUT, idle_result()), account=account)
    first_page = debrief_text(view, LARGE)
    assert [item.mark for item in view.items if item.heading in first_page] == ["A", "B", "C"]
    details = words(debrief_text(view, LARGE, "d"))
    for mark, item in zip("ABCDE·", view.items, strict=True):
        assert f"{mark} {item.heading} {item.place}. {item.detail}" in details


@pytest.mark.parametrize("until_us", [None, 20_000_000])
async def test_a_run_that_cannot_be_reproduced_has_counts_and_no_cause(tmp_path, until_us):
    lost = replace(idle_result(until_us=until_us), history_digest="0" * 16)
    counts = tr("account.failed", count=lost.uptime.offered - lost.uptime.in_time)
    expected = f"{counts}: {tr('account.not-measured')}"
    async with playing(tmp_path, size=SMALL) as player:
        await player.end_with(lost)
        await player.until(lambda: not player.app.screen.report.is_account_pending)
        assert text_of(player, "#account").strip() == expected
        assert not timeline_letters(player)
        await player.do("details")
        assert expected in player.text


@pytest.mark.soak
async def test_an_account_prepared_during_the_shift_needs_no_turn_at_the_result(tmp_path):
    options = PlayerOptions(kernel="stepped", reduced_motion=True, prepares_rewind=False, prepares_result=True)
    pool = TurnRecordingPool()
    async with playing(tmp_path, options=options) as player:
        player.app.scheduler.adopt(Worker.ANALYSIS, pool)
        await player.resume()
        await player.until_it_stops()
        await player.make_move("route eu n1")
        expected = player.shift.attempt.past.choices.run(FIRST_CUT).result
        await player.until(lambda: pool.has_completed(expected.history_digest))
        pool.turns.clear()

        await player.until_it_is_over()
        await player.until(lambda: not player.app.screen.report.is_account_pending)
        assert [move.label for move in player.app.screen.report.moves] == ["route eu n1"]
        assert quote("account.fault", fault=quote("faults.cut-label")) in words(text_of(player, "#account"))
        assert not pool.turns


async def test_rows_played_while_the_player_chooses_are_not_played_again_during_the_shift(tmp_path):
    options = PlayerOptions(kernel="stepped", reduced_motion=True, prepares_rewind=False, prepares_result=True)
    pool = TurnRecordingPool()
    async with playing(tmp_path, options=options, home=True) as player:
        player.app.scheduler.adopt(Worker.ANALYSIS, pool)
        player.app.post_message(OpenBriefing("first-cut"))
        await player.until(lambda: pool.plays and not player.app.workers)
        assert {choices.offer for choices in pool.plays} == set(player.app.campaign.unlocked)
        pool.plays.clear()

        await player.press("enter")
        await player.until(lambda: pool.turns)  # the account comes after the rows
        assert not pool.plays


@pytest.mark.parametrize(
    ("level_id", "backend", "is_prepared"),
    [("first-cut", "", True), ("fire-drill", "", False), ("first-cut", "etcd", False)],
)
async def test_no_rows_are_prepared_for_a_drill_or_real_servers(tmp_path, monkeypatch, level_id, backend, is_prepared):
    prepare_rows = mock.AsyncMock()
    monkeypatch.setattr(preparation, "prepare_rows", prepare_rows)
    async with playing(tmp_path, level=find_level(level_id), skip_home=True) as player:
        player.app.options = replace(player.app.options, prepares_result=True)
        player.app.campaign.backend = backend
        assert player.app.campaign.requested_night
        player.app.screen._prepare_result()  # as its timer does
        assert prepare_rows.called == is_prepared


def test_a_long_formula_of_causes_is_left_to_the_details():
    a, b, c, d = (MoveCause(index, 9, parse_move(f"restart n{index}"), index) for index in range(1, 5))
    item = failed_item(90, "no share", basis=Basis.ENOUGH, alternatives=((a, b), (b, c), (d,)))
    view = debrief_view(ScoredRun(FIRST_CUT, idle_result()), account=Account((item,)))
    assert tr("account.several-moves") in debrief_text(view, SMALL)
    assert view.items[0].cause in words(debrief_text(view, LARGE, "d"))
