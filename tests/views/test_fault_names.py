"""A fault that hits the machines of a region is named after the region, on every screen."""

from __future__ import annotations

import pytest

from capgame.game.headless import run_level
from capgame.levels.loader import load_text
from capgame.views.shift.cluster_map import fault_start
from capgame.views.shift.pager import describe_event
from capgame.views.wording.cuts import timeline_labels

LEVEL = """
capgame: 1
id: fault-names
cluster:
  regions:
    port: {nodes: n1, clients: 1/s}
    city: {nodes: n2 n3}
    hills: {nodes: n4 n5}
strategies: {primary-backup: {primary: n1}}
workload: {kind: register}
duration: 1s
faults: [{at: 100ms, for: 300ms, page: 100ms, crash: TARGET}]
score: {uptime: 10%}
"""


@pytest.mark.parametrize(
    ("target", "name", "verb"),
    [
        ("city", "CITY", "is"),
        ("n2 n3", "CITY", "is"),
        ("port", "PORT", "is"),
        ("n1", "n1", "is"),
        ("primary", "n1", "is"),
        ("n3 n4", "n3 and n4", "are"),
        ("primary hills", "n1 and HILLS", "are"),
    ],
)
def test_the_timeline_and_the_pager_name_a_fault_alike(target: str, name: str, verb: str) -> None:
    session = run_level(load_text(LEVEL.replace("TARGET", target)), traced=False).judged
    topology = session.nemesis.topology
    assert timeline_labels([fault_start(session, session.nemesis.begun[0])], topology) == [f"{name} down"]
    lines = [describe_event(event, tuple(topology.regions)).text for event in session.log.events]
    assert f"{name} {verb} down." in lines
    assert f"{name} {verb} back up." in lines
