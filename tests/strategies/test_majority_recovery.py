"""When a wiped replica of the majority protocol has heard enough to serve again."""

from __future__ import annotations

import pytest

from capgame.strategies.majority.messages import RecoveryRequest, RecoveryResponse
from tests.strategies.outbox import Outbox
from tests.support.harness import MS, Lab, S


def with_n1_wiped(size: int) -> Lab:
    lab = Lab("majority", nodes={f"n{number}": "us" for number in range(1, size + 1)})
    lab.crash("n1", "wipe")
    lab.boot("n1")
    return lab


@pytest.mark.parametrize(
    ("size", "intact", "also_wiped", "recovered"),
    [
        (3, 1, 0, False),
        (3, 2, 0, True),
        (3, 1, 1, True),
        (4, 2, 0, True),
        (5, 2, 1, False),
        (5, 3, 0, True),
        (1, 0, 0, True),
    ],
)
def test_recovery_needs_more_than_half_of_the_peers_intact_or_all_of_them(size, intact, also_wiped, recovered) -> None:
    node = with_n1_wiped(size).node("n1")
    for peer, knows in zip(node.peers, [True] * intact + [False] * also_wiped, strict=False):
        node.recovery.on_recovery_response(peer, RecoveryResponse(2, knows, (), ()))
    assert node.recovery.is_intact is recovered


@pytest.mark.parametrize("boot", [1, 3])
def test_a_response_to_another_boot_does_not_count(boot: int) -> None:
    recovery = with_n1_wiped(2).node("n1").recovery
    recovery.on_recovery_response("n2", RecoveryResponse(boot, True, (), ()))
    assert not recovery.is_intact


def test_only_peers_that_have_not_sent_intact_data_are_asked_again_each_second() -> None:
    lab = with_n1_wiped(5)
    recovery, outbox = lab.node("n1").recovery, Outbox(lab.node("n1"))
    lab.advance(1 * S - 1)
    assert len(outbox.take()) == 4
    recovery.on_recovery_response("n2", RecoveryResponse(2, True, (), ()))
    recovery.on_recovery_response("n3", RecoveryResponse(2, False, (), ()))
    lab.advance(1)
    assert outbox.take() == [(peer, RecoveryRequest(2)) for peer in ("n3", "n4", "n5")]


def test_a_recovered_replica_writes_under_a_new_name() -> None:
    lab = with_n1_wiped(3)
    lab.advance(100 * MS)
    assert [node.recovery.author for node in lab.cluster.nodes] == ["n1.2", "n2", "n3"]
