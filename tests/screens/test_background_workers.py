"""Projections and analysis in other processes: failures are reported, and nothing waits for them."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from decimal import Decimal
from functools import partial
from pathlib import Path
from types import SimpleNamespace
from typing import Any
from unittest.mock import Mock

import pytest

from capgame.analyses.reruns.jobs import job
from capgame.analyses.reruns.keeper import KeeperRequest
from capgame.analyses.reruns.turns import Finished
from capgame.game.config import configure_run
from capgame.game.frontier import compute_frontier
from capgame.game.headless import run_level
from capgame.game.results.projection import ProductProjection, RunProjection
from capgame.game.scoring.budgets import ZERO
from capgame.game.session import Session
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.render.animation import Animator
from capgame.runtime.pools.base import InlinePool
from capgame.runtime.pools.processes import ProcessPool
from capgame.sim.stepped import run_stepped
from capgame.tui.engine.live_view import LiveView
from capgame.tui.engine.projector import Projector
from capgame.tui.engine.scheduler import JobClient, Priority, Scheduler
from capgame.tui.messages import ShiftOver
from capgame.tui.preferences.options import PlayerOptions
from capgame.tui.shift.renderer import RepaintScope, ShiftRenderer
from capgame.tui.terminal.crashes import CRASH_REPORT_FILE
from tests.support.players import CONSOLE_OPEN, playing
from tests.support.quotes import quote
from tests.support.run_cache import replayed_once  # noqa: F401 - a fixture
from tests.support.workers import SHARED_POOL, LostPool, client_on, job_of

pytestmark = pytest.mark.usefixtures("replayed_once")

S = 1_000_000


def keeper_that(says: Callable[[KeeperRequest], Any]) -> JobClient:
    """Return a client whose keeper has no process, and answers every request with `says(request)`."""

    def answer(turn):
        return Finished(says(job_of(turn).args[1]))

    return client_on(keeper=SimpleNamespace(submit=lambda turn: InlinePool().submit(partial(answer, turn))))


def test_failed_projection_is_not_requested_again_while_paused() -> None:
    questions: list[KeeperRequest] = []

    async def main() -> None:
        session, projector = Session(configure_run(find_level("first-cut"))), Projector(keeper_that(questions.append))
        while not projector.poll(session, running=False, speed=1.0):
            await asyncio.sleep(0)
        assert projector.latest(session, session.now) is None

    asyncio.run(asyncio.wait_for(main(), 30))
    assert len(questions) == 1


def test_projection_of_a_future_instant_is_not_shown_early() -> None:
    """The player may still prevent what it predicts."""

    async def main() -> None:
        keeper = keeper_that(lambda question: RunProjection(question.now + question.ahead_us, ()))
        session, projector = Session(configure_run(find_level("first-cut"))), Projector(keeper)
        while projector.latest(session, session.duration) is None:
            projector.poll(session, running=True, speed=8.0)
            await asyncio.sleep(0)
        assert projector.latest(session, session.now) is None

    asyncio.run(asyncio.wait_for(main(), 30))


@pytest.mark.slow
def test_only_a_current_projection_declares_the_shift_lost() -> None:
    """A late one is shown but declares nothing, and a move makes it stale."""
    lost = ProductProjection(ZERO, Decimal(1_000_000), (), ())
    session = Session(configure_run(CONSOLE_OPEN))
    live, asked, heard = SimpleNamespace(session=session, running=True, speed=1.0), [], []

    def answer(question: KeeperRequest) -> RunProjection:
        at = question.now + question.ahead_us
        if not asked:
            run_stepped(session.advance(at + 1))
        asked.append(question)
        return RunProjection(at, (lost,))

    async def main() -> None:
        projector = Projector(keeper_that(answer))
        seen = LiveView(projector, session, watched=False)

        def look() -> None:
            seen.refresh(session, everything=True)
            heard.append((seen.current_loss(session), seen.view.stars))

        while projector.latest(session, session.now) is None:
            seen.poll(live, 0)
            await asyncio.sleep(0)
        look()
        while seen.next_projection_time(session) is None:
            seen.poll(live, 0)
            await asyncio.sleep(0)
        look()
        run_stepped(session.advance(seen.next_projection_time(session)))
        look()
        assert not seen.is_stale
        session.submit("route eu n1")
        run_stepped(session.advance(session.now + S))
        look()
        assert seen.is_stale  # what is shown knows nothing of the move
        assert seen.projected_at == session.now - S

    asyncio.run(asyncio.wait_for(main(), 30))
    assert heard == [(None, 0), (None, 0), (tr("game.budget-at-risk", name=tr("screens.truth")), 0), (None, 0)]


@pytest.mark.parametrize("frames", range(30, 36))
async def test_projection_is_painted_at_once_while_paused(frames: int) -> None:
    session = Session(configure_run(find_level("first-cut")))
    live = SimpleNamespace(session=session, running=False, speed=1.0, busy=False)

    keeper = keeper_that(lambda question: RunProjection(question.now, (ProductProjection(ZERO, Decimal(0), (), ()),)))
    seen = LiveView(Projector(keeper), session, watched=False)
    renderer = ShiftRenderer(Mock(live=live), seen, Mock(), Mock(animator=Animator()), PlayerOptions(), Mock(), Mock())
    renderer.picture = Mock(real_us=0, command_row=None)

    def frame() -> RepaintScope:
        return renderer.frame(S // 30, was_running=False, due=False)

    for _ in range(frames):
        frame()
    for _ in range(10):
        await asyncio.sleep(0)
    assert [frame(), frame(), frame(), frame()] == [RepaintScope.ALL, *[RepaintScope.NOTHING] * 3]


def test_stopping_the_analysis_worker_does_not_wait_for_its_task() -> None:
    async def main() -> None:
        worker = ProcessPool(1)
        scheduler = Scheduler(worker, LostPool())
        asking = scheduler.client(Priority.IN_SIGHT).submit(job(compute_frontier, find_level("first-cut"), "KIWI"))
        while not worker._workers._all:
            await asyncio.sleep(0)
        scheduler.stop()
        assert await asking is None

    asyncio.run(main())


@pytest.mark.slow
def test_analysis_exception_degrades_the_debrief_and_writes_a_crash_report(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def breaks(_: object) -> None:
        raise KeyError("[/lost]")

    async def main() -> None:
        async with playing(tmp_path) as player:
            monkeypatch.setattr(SHARED_POOL, "submit", breaks)
            player.app.post_message(ShiftOver(run_level(find_level("first-cut")).result))
            await player.until(lambda: quote("tradeoff.not-run") in player.text)
            await player.do("details")
            await player.until(lambda: quote("report.cost") in player.text)
            assert "[/lost]" in (tmp_path / CRASH_REPORT_FILE).read_text()
            player.app.failure.contained.clear()

    asyncio.run(asyncio.wait_for(main(), 60))
