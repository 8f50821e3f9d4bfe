"""Which frames a report records."""

from __future__ import annotations

from itertools import pairwise

import pytest

from capgame.cli.app import run
from capgame.game.headless import run_level
from capgame.levels.loader import load_text
from capgame.render.report.capture import FrameRecorder, rebuilt_views

LEVEL = """
capgame: 1
id: quiet
cluster:
  regions:
    us: {nodes: n1 n2, clients: 1/s}
    eu: {nodes: n3, clients: 1/s}
strategies: {crdt: {}}
workload: {kind: register}
duration: %s
score: {uptime: 50%%}
faults: [{at: 3100ms, for: 2s, crash: n3}]
"""


@pytest.mark.slow
@pytest.mark.parametrize(("duration", "gap_us"), [("20s", 500_000), ("100s", 500_000), ("300s", 1_500_000)])
def test_a_long_run_has_fewer_maps_but_shows_a_fault_in_the_next_frame(duration, gap_us):
    level = load_text(LEVEL % duration)
    recorder = FrameRecorder(level)
    result = run_level(level, hooks=recorder.hooks, begun=recorder.on_session_start, until_us=10_000_000).result
    maps = rebuilt_views(recorder.finish(result).views[0])
    assert max(later.now - earlier.now for earlier, later in pairwise(maps)) == gap_us
    down = [view.now for view in maps if view.nodes[2].state == "down"]
    assert down[0] == 3_250_000


@pytest.mark.slow
def test_formats_without_frames_record_none_and_are_the_same_beside_a_page(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "quiet.yaml").write_text(LEVEL % "8s")
    run(["run", "quiet.yaml", "--json", "--save", "a.capreplay"])
    report = ["report", "a.capreplay", "--out", "a.md", "--out", "a.svg"]
    assert run([*report, "--out", "a.html"]) == 0
    beside_page = {path: path.read_bytes() for path in (tmp_path / "a.md", tmp_path / "a.svg")}
    for path in beside_page:
        path.unlink()

    monkeypatch.setattr(FrameRecorder, "_capture_frame", lambda *_: pytest.fail("nothing shows this frame"))
    assert run(report) == 0
    assert {path: path.read_bytes() for path in beside_page} == beside_page
