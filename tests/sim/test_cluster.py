"""A cluster's record of leaders, its links, and what its monitor sites conclude."""

from __future__ import annotations

from dataclasses import replace

import pytest

from capgame.sim.cluster import Cluster, Leadership
from capgame.sim.geography import MonitorConfig, monitor_quorum
from capgame.sim.monitor import MonitorReport, console_monitor
from capgame.sim.node import Node
from capgame.sim.requests import Vitals
from tests.support.harness import MS, Lab, S


@pytest.mark.parametrize(
    ("node", "epoch", "takes_over"),
    [("n2", 5, False), ("n1", 5, True), ("n3", 5, True), ("n2", 6, True), ("n3", 6, True), ("n1", 4, False)],
)
def test_a_takeover_is_a_newer_epoch_or_another_node_in_the_same_one(node: str, epoch: int, takes_over: bool) -> None:
    cluster = Lab("majority").cluster
    for leadership in (Leadership(0, "n1", 1), Leadership(1, "n2", 5), Leadership(2, node, epoch)):
        cluster.record_leadership(leadership)
    assert (len(cluster.leaderships), len(cluster.takeovers)) == (3, 2 + takes_over)


def test_each_link_takes_half_a_round_trip_and_an_unplaced_site_is_as_far_as_the_farthest_region() -> None:
    lab = Lab("majority", monitor=MonitorConfig(sites=("us", "cloud", "ops")))
    geography = replace(lab.cluster.geography, ops="eu")
    links = Cluster(lab.timeline, geography, Node, {}).network.links
    near = [("n1", "n2"), ("c:us", "n1"), ("ops", "n3"), ("m:us", "n1"), ("m:ops", "n3")]
    far = [("n1", "n3"), ("c:us", "n3"), ("ops", "n1"), ("m:us", "n3"), ("m:cloud", "n1"), ("m:us", "m:ops")]
    for pairs, one_way_us in ((near, 1 * MS), (far, 40 * MS)):
        assert {links[pair[::way]].one_way_us for pair in pairs for way in (1, -1)} == {one_way_us}
    assert not [source for source, target in links if source == target]


@pytest.mark.parametrize(
    ("sites", "quorum"), [("n1", 1), ("n1 n2", 1), ("n1 n2 n3", 2), ("us eu", 2), ("n1 us", 2), ("us eu x y", 3)]
)
def test_the_monitor_quorum_leaves_out_a_site_on_the_missing_machine(sites: str, quorum: int) -> None:
    geography = Lab("majority").cluster.geography
    assert monitor_quorum(replace(geography, monitor=MonitorConfig(sites=tuple(sites.split())))) == quorum


@pytest.mark.parametrize(
    ("silence_us", "in_sight", "missing"),
    [(1 * S - 1, True, False), (1 * S, False, False), (3 * S - 1, False, False), (3 * S, False, True)],
)
def test_a_leader_is_out_of_sight_after_one_second_and_missing_after_three(silence_us, in_sight, missing) -> None:
    lab = Lab("majority", monitor=MonitorConfig(sites=("us",)))
    lab.crash("n1")
    lab.advance(1 * S)
    monitor = console_monitor(lab.cluster)
    monitor.see("n1", Vitals(leads=True, epoch=2))
    lab.advance(silence_us)
    monitor.see("n2", Vitals(leads=True, epoch=1))
    assert (monitor.in_sight("n1"), monitor.missing("n1"), monitor.headless) == (in_sight, missing, missing)


@pytest.mark.parametrize(("gap_us", "believed"), [(1 * S - 1, True), (1 * S, False)])
def test_a_sites_suspicions_are_ignored_in_its_first_report_after_a_gap(gap_us: int, believed: bool) -> None:
    lab = Lab("majority", monitor=MonitorConfig(sites=("us", "eu"), quorum=1))
    lab.cut("m:us", "m:eu")
    lab.advance(100 * MS)
    monitor, report = console_monitor(lab.cluster), MonitorReport(("n1",), True, 0)
    monitor.record_report("m:eu", report)
    lab.advance(gap_us)
    assert ("m:eu" in monitor.current_reports) is believed
    monitor.record_report("m:eu", report)
    assert monitor.missing("n1") is monitor.headless is believed
