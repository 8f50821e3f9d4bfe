"""Which outlooks a stopped shift asks for, and which answer it shows."""

from dataclasses import replace
from math import inf

import pytest

from capgame.analyses.outlook.answer import OutlookQuery
from capgame.analyses.reruns import turns
from capgame.game.config import configure_run
from capgame.levels.loader import load_text
from capgame.sim.moves import parse_move
from capgame.tui.engine.outlooks import OutlookRequests
from tests.support.workers import FakeWorker, client_on, settle

LEVEL = load_text("""
capgame: 1
id: short
cluster: {regions: {a: {nodes: [n1, n2], clients: 5/s}, b: {nodes: n3, clients: 9/s}}}
strategies: {raft: {leader: n1}}
workload: {kind: register, keys: 2, reads: 50%}
duration: 8s
faults: [{at: 3s, cut: a | b, for: 4s}]
moves: {budget: 2, allow: [route]}
score: {uptime: 80%}
""")
BEFORE_CUT = OutlookQuery(configure_run(LEVEL), (), 1_000_000)
DURING_CUT = replace(BEFORE_CUT, now=4_000_000)


@pytest.fixture
def worker(monkeypatch):
    """Each turn is a whole outlook."""
    monkeypatch.setattr(turns, "TURN_S", inf)
    return FakeWorker()


async def test_a_late_outlook_is_not_shown_at_the_next_moment(worker):
    requests = OutlookRequests(client_on(worker))
    requests.poll(BEFORE_CUT)
    await settle()
    requests.poll(DURING_CUT)
    await worker.work()
    assert not requests.poll(DURING_CUT)
    assert requests.result(DURING_CUT) is None
    assert not requests.has_failed(DURING_CUT)

    await worker.work()
    assert requests.poll(DURING_CUT)
    failed = [requests.result(query).products[0].failed for query in (BEFORE_CUT, DURING_CUT)]
    assert failed[0] == 0 < failed[1]


async def test_the_outlook_without_a_move_comes_first_and_a_move_that_was_passed_over_is_not_played(worker):
    requests = OutlookRequests(client_on(worker))
    passed, selected = (replace(DURING_CUT, move=parse_move(f"route b {node}")) for node in ("n1", "n2"))
    requests.poll(passed)
    await settle()
    assert worker.current == DURING_CUT
    requests.poll(selected)
    await worker.work()
    assert worker.current == selected
    await worker.work()
    assert worker.current is None


async def test_a_failed_outlook_is_not_asked_for_again_in_every_frame(worker):
    requests = OutlookRequests(client_on(worker))
    requests.poll(DURING_CUT)
    await worker.die()
    assert [requests.poll(DURING_CUT) for _ in range(2)] == [True, False]
    await settle()
    assert requests.has_failed(DURING_CUT)
    assert worker.current is None
