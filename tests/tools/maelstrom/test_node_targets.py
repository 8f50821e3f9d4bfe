"""The targets of challenges: stable latency, and the share of the intended load. All recordings are synthetic."""

from __future__ import annotations

import json
from dataclasses import replace
from pathlib import Path

import pytest

from capgame.i18n import tr
from capgame.tools import maelstrom
from tests.support.command import capgame
from tests.tools.maelstrom.programs import Story, text

HOP_US = 100_000


def challenge(folder: Path, name: str, *, asked: bool = True, **more) -> Story:
    return Story(folder, plan=replace(maelstrom.CHALLENGES[name].plan, challenge=name if asked else ""), **more)


def ring(story: Story) -> maelstrom.MaelstromReport:
    """An element visits each node in turn before it is acknowledged. Two nodes are read at every hop."""
    story.invoke(0, "broadcast", 1)
    for hop in range(1, 25):
        story.now += HOP_US
        story.op(hop, "read", None, [1], took_us=0)
        if hop < 24:
            story.op(24, "read", None, [], took_us=0)
    story.complete(0, 1)
    for _ in range(500):
        story.op(1, "read", None, [1], took_us=1000)
    story.rest()
    story.finals(*[[1]] * 25)
    return story.end()


@pytest.mark.parametrize("name", ["broadcast-fast", "broadcast-frugal"])
def test_a_late_acknowledgement_does_not_hide_a_slow_broadcast(tmp_path: Path, name: str) -> None:
    report = ring(challenge(tmp_path, name))
    assert report.stats.stable.most == 2200  # from the read at the first hop to the read at the 23rd
    median, most = maelstrom.CHALLENGES[name].stable_ms
    missed = tr("nodes.missed-latency", had=2200, had_most=2200, median=median, most=most)
    assert ([finding.sentence for finding in report.findings], report.passed) == ([missed], [])


def test_every_missed_target_is_printed(tmp_path: Path) -> None:
    story = challenge(tmp_path, "broadcast-fast")
    story.servers = 100_000
    report = ring(story)
    assert [finding.sentence in text(report) for finding in report.findings] == [True, True]


def test_a_run_with_the_settings_of_a_challenge_says_why_it_did_not_pass(tmp_path: Path) -> None:
    report = ring(challenge(tmp_path, "broadcast-fast", asked=False))
    missed = maelstrom.report_to_json(report)["challenges_missed"]
    assert (report.verdict, report.passed, list(missed)) == ("valid", [], ["broadcast-fast", "broadcast-frugal"])
    assert f"broadcast-frugal: {missed['broadcast-frugal'][0]}" in text(report)


def test_stable_latency_counts_from_the_acknowledgement_if_that_comes_first(tmp_path: Path) -> None:
    story = Story(tmp_path, "g-set")
    story.op(0, "add", 1)
    for result in ([], [1], [], []):
        story.op(1, "read", None, result)
    story.finals([1], [1], [1])
    assert story.end().stats.stable.most == 300


def test_stable_latency_counts_from_the_read_that_was_answered_first(tmp_path: Path) -> None:
    story = Story(tmp_path, "g-set")
    story.op(0, "add", 1, ends="info", error="net-timeout")
    story.invoke(0, "read")
    story.op(1, "read", None, [1])
    story.now += 700_000
    story.op(2, "read", None, [])
    story.complete(0, [1])
    story.finals([1], [1], [1])
    assert story.end().stats.stable.most == 700


def test_a_lost_element_has_no_stable_latency(tmp_path: Path) -> None:
    story = Story(tmp_path, "g-set")
    story.op(0, "add", 1)
    story.finals([], [], [])
    assert story.end().stats.stable is None


def transactions(story: Story, count: int) -> maelstrom.MaelstromReport:
    for key in range(count):
        story.op(0, "txn", [["w", key, 1], ["r", key, None]], [["w", key, 1], ["r", key, 1]], took_us=1000)
    story.rest()
    return story.end()


@pytest.mark.parametrize(("served", "passes"), [(327, False), (4_999, False), (5_000, True)])
@pytest.mark.slow
def test_a_challenge_needs_a_quarter_of_its_intended_load(tmp_path: Path, served: int, passes: bool) -> None:
    report = transactions(challenge(tmp_path, "txn-alone"), served)
    missed = tr("nodes.missed-load", served=served, intended=20_000, sent=served, least=5_000)
    assert [finding.sentence for finding in report.findings] == ([] if passes else [missed])
    assert report.passed == (["txn-alone"] if passes else [])
    assert maelstrom.report_to_json(report)["load"] == {"intended": 20_000, "sent": served, "served": served}


def test_without_a_challenge_a_low_load_is_valid_and_reported(tmp_path: Path) -> None:
    report = transactions(challenge(tmp_path, "txn-alone", asked=False), 327)
    assert (report.verdict, report.passed) == ("valid", [])
    assert tr("nodes.low-load", served=327, intended=20_000) in text(report)


def test_rerun_is_measured_against_its_script_and_passes_no_challenge(tmp_path: Path) -> None:
    report = transactions(challenge(tmp_path, "txn-alone", scripted=327), 327)
    assert (report.verdict, report.passed) == ("valid", [])


@pytest.mark.parametrize(("reads", "kind"), [(1, "nodes.missed-load"), (100, "nodes.missed-operation")])
def test_refused_requests_are_not_served(tmp_path: Path, reads: int, kind: str) -> None:
    story = challenge(tmp_path, "broadcast-alone")
    story.op(0, "broadcast", 0)
    for element in range(1, 100):
        story.op(0, "broadcast", element, ends="fail", error="temporarily-unavailable", took_us=1000)
    for _ in range(reads):
        story.op(0, "read", None, [0], took_us=1000)
    story.rest()
    story.finals([0])
    expected = {
        "nodes.missed-load": tr("nodes.missed-load", served=2, intended=200, sent=101, least=50),
        "nodes.missed-operation": tr("nodes.missed-operation", served=1, sent=100, f="broadcast", least=25),
    }
    assert [finding.sentence for finding in story.end().findings] == [expected[kind]]


def test_a_cas_that_is_rightly_refused_is_served(tmp_path: Path) -> None:
    story = Story(tmp_path, "lin-kv")
    story.op(0, "write", 3, key=0)
    story.op(0, "cas", [1, 2], key=0, ends="fail", error="precondition-failed")
    assert story.end().stats.load.served == {"write": 1, "cas": 1}


def test_the_list_of_challenges_shows_the_load_target(tmp_path: Path) -> None:
    listing = capgame("test", "--challenges", "--saves", str(tmp_path)).stdout
    assert tr("nodes.target-load", least=5_000, intended=20_000) in listing


@pytest.mark.parametrize("scripted", ["many", -1, 1.5])
def test_a_damaged_script_length_is_refused(tmp_path: Path, scripted) -> None:
    story = Story(tmp_path, "echo")
    story.end()
    header = json.loads(story.path.read_text().splitlines()[0])
    story.path.write_text(json.dumps(header | {"scripted": scripted}) + "\n")
    assert capgame("test", "--look", str(story.path)).returncode == 254
