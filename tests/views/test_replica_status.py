"""The status of a replica says which of its requests fail."""

from capgame.sim.stepped import run_stepped
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.view import ReplicaStatus
from tests.support.shift_moments import run, screen

SECOND = 1_000_000


def statuses(session, start, end):
    """Return every status that a node has in those seconds."""
    found = set()
    for tenth in range(start * 10, end * 10, 3):
        run_stepped(session.advance(tenth * SECOND // 10))
        found |= {node.status for node in build_shift_view(session).nodes}
    return found


def test_an_isolated_quorum_node_is_never_said_to_serve_anything():
    found = statuses(run("scan-now-ask-later", "strict", "SIDE9", 6), 6, 12)
    failing = {ReplicaStatus.READS_FAILING, ReplicaStatus.WRITES_FAILING, ReplicaStatus.REFUSING, ReplicaStatus.SILENT}
    assert ReplicaStatus.REFUSING in found
    assert found <= {*failing, ReplicaStatus.IDLE}


def test_a_node_that_accepts_writes_is_blamed_only_for_its_reads():
    session = run("scan-now-ask-later", "strict", "SIDE9", 12, "tune w 1")
    assert statuses(session, 12, 20) <= {ReplicaStatus.READS_FAILING, ReplicaStatus.ANSWERING, ReplicaStatus.IDLE}
    run_stepped(session.advance(20_400_000))
    assert screen(build_shift_view(session)).count("reads failing") == 3


def test_failing_node_is_shown_as_refusing_in_a_write_only_workload():
    assert build_shift_view(run("sold-out", "raft", "KIWI", 12)).nodes[2].status is ReplicaStatus.REFUSING
