"""Which acknowledgements of a replaced leader count as split brain."""

from __future__ import annotations

import pytest

from capgame.checkers.split_brain import SplitBrainChecker
from capgame.sim.cluster import Leadership
from tests.checkers.recording import Recording

INVOKED_US = 200_000  # of a recording's second operation


def reported(leaderships: list[tuple[int, str, int]], *updates: str) -> list[tuple[int, tuple[str, ...]]]:
    """Acknowledge one write at each of these nodes, and return each anomaly's operation and nodes."""
    checker, shift = SplitBrainChecker([Leadership(*fields) for fields in leaderships]), Recording()
    anomalies = [checker.complete(shift.did("write", 7, node=node)) for node in updates]
    return [(anomaly.operations[0], anomaly.nodes) for anomaly in anomalies if anomaly]


@pytest.mark.parametrize(("takeover_us", "first"), [(INVOKED_US - 1, 1), (INVOKED_US, 2)])
@pytest.mark.parametrize("epoch", [5, 6])
def test_the_first_update_invoked_after_a_takeover_is_reported_once(epoch: int, takeover_us: int, first: int) -> None:
    assert reported([(0, "n1", 5), (takeover_us, "n2", epoch)], *["n1"] * 4) == [(first, ("n1", "n2"))]


def test_a_leader_of_a_lower_epoch_replaces_another_only_once_it_has_acknowledged_an_update() -> None:
    assert reported([(0, "n1", 5), (1, "n2", 4)], "n1", "n1", "n2", "n1") == [(3, ("n1", "n2"))]


def test_an_old_primary_that_restarts_is_the_replaced_one() -> None:
    leaderships = [(0, "n1", 1), (1, "n2", 2), (2, "n1", 1)]
    assert reported(leaderships, "n2", "n1", "n2") == [(1, ("n1", "n2"))]


def test_a_leader_does_not_replace_itself_and_other_nodes_are_not_judged() -> None:
    assert reported([(0, "n1", 1), (1, "n2", 2), (2, "n1", 3), (3, "n1", 3)], "n1", "n1", "n3") == []


def test_reads_and_negative_results_of_a_replaced_leader_are_not_split_brain() -> None:
    checker, shift = SplitBrainChecker([Leadership(0, "n1", 1), Leadership(1, "n2", 2)]), Recording()
    shift.did("read", 0)
    assert checker.complete(shift.did("read", 0)) is None
    assert checker.complete(shift.did("cas", (1, 2), no="differs")) is None
