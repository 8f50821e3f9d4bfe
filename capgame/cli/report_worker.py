"""Works out a report's account and compared plays in another process, while this one records and draws the frames."""

from __future__ import annotations

from collections.abc import Iterator
from concurrent.futures import Future
from contextlib import contextmanager, suppress
from functools import partial

from capgame.analyses.reruns.forking import can_fork
from capgame.i18n import about_another_player
from capgame.levels.level import Level
from capgame.records.replay_file import Replay
from capgame.records.verification import Unverified, load_replay_level, verify
from capgame.render.report.capture import FrameRecorder, RunAnalysis
from capgame.runtime.pools.processes import ProcessPool
from capgame.runtime.user_errors import printing_notices_with
from capgame.values.units import SECOND_US

MIN_DURATION_WITHOUT_FORK_US = 100 * SECOND_US  # a shorter night is drawn before a new interpreter has started


@contextmanager
def analysis_in_worker(replay: Replay, level: Level, jobs: int) -> Iterator[Future[RunAnalysis] | None]:
    """Start on the analysis of a replay, and end the worker after the block. Yield None if it would save no time."""
    duration_us = level.duration_us if replay.until_us is None else replay.until_us
    is_long = duration_us >= MIN_DURATION_WITHOUT_FORK_US
    if jobs == 1 or not (can_fork() or is_long):
        yield None
        return
    with ProcessPool(1, copies=can_fork()) as pool:
        analysis = None
        with suppress(RuntimeError):  # no thread can be started
            analysis = pool.submit(partial(_analyse_replay, replay, jobs))
        yield analysis


def _analyse_replay(replay: Replay, jobs: int) -> RunAnalysis:
    with printing_notices_with(lambda _: None):  # the command plays this run too, and prints them
        recorder = FrameRecorder(load_replay_level(replay))
        try:
            result = verify(replay, recorder.on_session_start).result
        except Unverified as unverified:
            if unverified.today is None:
                raise
            result = unverified.today
    with about_another_player():
        captured = recorder.finish(result, jobs=jobs)
        return RunAnalysis(captured.trade_off, captured.summary)
