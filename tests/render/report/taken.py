"""A short captured run shared by the report tests."""

from __future__ import annotations

from functools import cache

from capgame.analyses.account.investigation import account_of
from capgame.game.headless import run_level
from capgame.levels.loader import load_text
from capgame.render.report.capture import CapturedRun, FrameRecorder
from capgame.render.report.summary import DebriefSummary
from tests.support.every_verb import TEXT, WORKLOADS

EVIL = "</script><img src=x onerror=alert(1)>"


@cache
def shot() -> CapturedRun:
    """Return a ten-second run with markup in its title, a partition, and a promotion during the partition."""
    text = TEXT.format(
        more="", cluster="", strategy="primary-backup, reads: nearest", knob="reads", budget=6,
        workload=WORKLOADS["register"], allow="promote", duration="10s", us="20/s", eu="10/s",
        faults="faults: [{at: 2s, for: 5s, cut: us | eu}]",
    ).replace("title: Every verb", f"title: '{EVIL}'")  # fmt: skip
    level = load_text(text, "evil.yaml")
    recorder = FrameRecorder(level)
    run = run_level(level, moves=["3s promote n4"], hooks=recorder.hooks, begun=recorder.on_session_start)
    captured = recorder.finish(run.result)
    vars(captured)["summary"] = DebriefSummary(account_of(run))  # the advice would take seconds
    return captured
