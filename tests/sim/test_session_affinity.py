"""Which node a region's clients ask, as "Which node a client asks" in the level reference describes it."""

import pytest

from capgame.game.headless import run_level
from capgame.levels.loader import load_text

LEVEL = """
capgame: 1
id: pool
cluster: {regions: {dc: {nodes: n1 n2, clients: RATE}}}
strategies: [crdt]
workload: {kind: register}
duration: 3s
score: {uptime: 50%}
"""


@pytest.mark.parametrize(("rate", "nodes"), [("3/s", {"n1"}), ("200/s", {"n1", "n2"})])
def test_a_second_node_is_asked_only_once_requests_overlap(rate, nodes):
    level = load_text(LEVEL.replace("RATE", rate))
    operations = run_level(level).service.judge.history.operations
    assert {op.asked for op in operations if op.at < level.duration_us} == nodes
