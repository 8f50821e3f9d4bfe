"""A screen's background jobs go first while it is in sight, and end with it."""

import pytest

from capgame.analyses.reruns.jobs import Worker, job
from capgame.tui.engine.scheduler import Priority
from capgame.views.playback.result import account_for_result
from tests.support.players import idle_result, playing
from tests.support.workers import FakeWorker, HeldPool, job_of


@pytest.mark.slow
async def test_leaving_the_result_cancels_its_jobs(tmp_path):
    worker = FakeWorker()
    async with playing(tmp_path) as player:
        player.app.scheduler.adopt(Worker.ANALYSIS, worker)
        await player.end_with(idle_result())
        result_screen = player.app.screen
        unawaited = result_screen.jobs.submit(job(len, "nobody awaits this"))
        assert job_of(worker.turn[0]).function is account_for_result
        await player.press("escape")
        await player.until(lambda: not result_screen.is_attached)
        await worker.work()
        assert worker.turn is None
        assert unawaited.cancelled()


@pytest.mark.slow
async def test_the_result_gives_way_to_its_what_if_and_goes_first_again_afterwards(tmp_path):
    async with playing(tmp_path) as player:
        player.app.scheduler.adopt(Worker.ANALYSIS, HeldPool())
        player.app.scheduler.adopt(Worker.KEEPER, HeldPool())
        await player.end_with(idle_result())
        result_screen = player.app.screen
        assert result_screen.jobs.priority() is Priority.IN_SIGHT
        await player.do("what_if")
        assert type(player.app.screen).__name__ == "WhatIfScreen"
        assert result_screen.jobs.priority() is Priority.COVERED
        assert player.app.screen.jobs.priority() is Priority.IN_SIGHT
        await player.press("escape")
        assert result_screen.jobs.priority() is Priority.IN_SIGHT
