"""Every format says what was built and lists every fault, for a reader who did not play."""

from __future__ import annotations

import re
from functools import cache
from html import unescape

import pytest

from capgame.analyses.account.items import Account
from capgame.game.headless import HeadlessRun, RunChoices, run_level
from capgame.game.runs import ScoredRun
from capgame.i18n import tr
from capgame.levels.loader import load_text
from capgame.render.report.answer_times import answer_times
from capgame.render.report.capture import CapturedRun, FrameRecorder
from capgame.render.report.design import describe_cluster, describe_distances
from capgame.render.report.faults import list_faults
from capgame.render.report.markdown import markdown_report
from capgame.render.report.playback_page import playback_page
from capgame.render.report.summary import DebriefSummary
from capgame.render.report.text import text_report
from capgame.views.wording.designs import describe_design

TEXT = """
capgame: 1
id: three-towns
title: Three Towns
cluster:
  regions:
    west: {nodes: n1 n2 n3, clients: 4/s}
    mid: {}
    east: {clients: 3/s}
  rtt: {west~mid: 20ms, mid~east: 70ms, west~east: 90ms}
plan: {place: on}
strategies:
  primary-backup: {primary: west}
workload: {kind: register, keys: 1, reads: 100%}
deadline: 400ms
duration: 9s
faults:
  - {at: 1s, for: 1s, slow: west, factor: 2}
  - {at: 2s, for: 1s, crash: west}
  - {at: 3s, for: 1s, cut: west | mid east}
  - {at: 4s, for: 1s, pause: west}
  - {at: 5s, crash: east}
  - {at: 6s, for: 2s, cut: east | west mid}
score: {model: linearizable, uptime: 95%, correctness: 95%}
"""
LEVEL = load_text(TEXT, "three-towns.yaml")
KNOBS = {"place": "1-0-2", "primary": "east"}
CLUSTER = (
    "The cluster has 3 machines: 1 in WEST (n1), none in MID and 2 in EAST (n2, n3). The first primary is n2, in EAST."
)
PERIODS = ["0:01–0:02", "0:02–0:03", "0:03–0:04", "0:04–0:05", "0:05 to the end", "0:06–0:08"]


@cache
def captured() -> CapturedRun:
    recorder = FrameRecorder(LEVEL)
    run = run_level(LEVEL, knobs=KNOBS, hooks=recorder.hooks, begun=recorder.on_session_start)
    report = recorder.finish(run.result)
    vars(report)["summary"] = DebriefSummary(Account())
    return report


def as_text(report: CapturedRun) -> str:
    return text_report(report.run, report.summary)


def periods(run: HeadlessRun) -> list[str]:
    return [line.partition(": ")[0] for line in list_faults(ScoredRun.of(run))]


@pytest.mark.slow
@pytest.mark.parametrize("export", [playback_page, markdown_report, as_text])
def test_report_has_the_design_every_fault_and_the_answer_times(export) -> None:
    text = " ".join(unescape(export(captured())).split())
    assert CLUSTER in text
    for line in list_faults(captured().scored):
        assert line in text
    assert answer_times(captured().result).rows[0][1] in text
    prose = re.sub(r"<script.*</script>|capgame run .*", "", text)
    assert not re.search(r"west:1|1-0-2|\?-\?|\(neither\)", prose)


def test_a_fault_has_its_period_and_one_that_never_ends_says_so() -> None:
    assert periods(captured().run) == PERIODS


def test_a_run_that_was_stopped_lists_only_the_faults_that_began() -> None:
    assert periods(run_level(LEVEL, knobs=KNOBS, until_us=2_500_000)) == ["0:01–0:02", "0:02 until the run stopped"]


def test_design_and_distances_in_words() -> None:
    assert describe_cluster(captured().scored) == CLUSTER
    design = RunChoices("primary-backup", "", tuple(KNOBS.items())).config(LEVEL).design
    assert describe_design(design) == ["machines: 1 in WEST and 2 in EAST", "primary in EAST"]
    assert describe_distances(LEVEL).endswith("WEST–MID 20 ms, WEST–EAST 90 ms, MID–EAST 70 ms.")


def test_answer_times_have_a_row_for_each_region_with_customers() -> None:
    west, east = answer_times(captured().result).rows
    assert (west[0], east[0]) == ("WEST", "EAST")
    assert 80 < int(west[1].removesuffix(" ms")) < 120  # a round trip to the primary
    assert int(east[1].removesuffix(" ms")) < 20
    assert west[3:] == ("–", "–")  # nobody writes


def test_playback_does_not_address_the_reader_as_the_player() -> None:
    """Without the later faults the night ends calmly, and the headline then says that it is lost."""
    level = load_text(re.sub(r"  - \{at: [3-6]s.*\n", "", TEXT), "three-towns.yaml")
    recorder = FrameRecorder(level)
    run = run_level(level, knobs=KNOBS, hooks=recorder.hooks, begun=recorder.on_session_start)
    sentences = {view.headline.sentence for view in recorder.finish(run.result).views[0]}
    assert any(tr("others.headline.lost-uptime") in sentence for sentence in sentences)
    assert not [sentence for sentence in sentences if re.search(r"\byou", sentence, re.IGNORECASE)]
