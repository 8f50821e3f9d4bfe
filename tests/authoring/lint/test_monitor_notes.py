"""The lint notes a monitor in which a minority of the sites can promote."""

import pytest

from capgame.authoring.lint.positions import locate_finding
from capgame.authoring.lint.report import schema_only_report
from tests.support.level_files import case

MONITOR = "sites: [n1, n2], quorum: 1, auto: on"


def notes(level):
    return [
        note
        for note in schema_only_report(level).findings
        if note.tried == "cluster.monitor.quorum" and "minority" in note.happened
    ]


def test_a_quorum_of_one_of_two_sites_gets_a_note_at_the_cluster():
    level = case("two-watchers")
    report = schema_only_report(level)
    (note,) = notes(level)
    assert report.clean
    assert "a quorum of 1 of 2 sites" in note.happened
    assert "Redis Sentinel never allows" in note.happened
    assert "`quorum: 2`" in note.advice
    assert locate_finding(note, report).endswith(":4:1")


@pytest.mark.parametrize(
    ("monitor", "is_noted"),
    [
        ("sites: [n1, n2], quorum: 2, auto: on", False),
        ("sites: [n1, n2], auto: on", True),  # the default leaves out the site on the missing machine
        ("sites: [left, right], auto: on", False),
        ("sites: [n1, n2], quorum: 1", False),
        ("sites: [cloud], quorum: 1, auto: on", False),
        ("sites: [n1, n2, cloud], quorum: 1, auto: on", True),
        ("sites: [n1, n2, cloud], quorum: 2, auto: on", False),
        ("sites: [n1, n2, cloud, ops], quorum: 2, auto: on", True),
    ],
)
def test_only_an_automatic_failover_without_a_majority_is_noted(monitor, is_noted):
    assert bool(notes(case("two-watchers", MONITOR, monitor))) == is_noted


@pytest.mark.parametrize("strategy", ["raft: {}", "primary-backup: {failover: manual}"])
def test_a_strategy_that_the_monitor_never_fails_over_gets_no_note(strategy):
    assert not notes(case("two-watchers", "primary-backup: {}", strategy))
