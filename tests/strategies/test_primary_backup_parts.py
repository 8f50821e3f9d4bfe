"""Unit tests of a primary-backup replica's state: its epoch, and which entries it accepts."""

from __future__ import annotations

from typing import Any

from capgame.sim.requests import Write
from capgame.strategies.primary_backup.knobs import KNOBS
from capgame.strategies.primary_backup.messages import FenceEpoch, Promote, ShipEntries
from capgame.strategies.primary_backup.replica import ReplicaState
from capgame.strategies.strategy import Strategy
from capgame.values.log import LogEntry
from tests.support.harness import Lab


class OneCopy(Strategy):
    """A node with only a replica state, which records the roles that it is given."""

    knobs = KNOBS
    probes = dict.fromkeys(("tail-thrown-away", "failover-by-monitor"), "")

    def __init__(self, *made: Any) -> None:
        super().__init__(*made)
        self.leads: list[bool] = []
        self.replica = self.hold(ReplicaState(self, self.leads.append))


def entry(epoch: int, value: int) -> LogEntry:
    return LogEntry(epoch, Write("k0", value, value))


def test_entries_from_an_older_epoch_are_rejected() -> None:
    copy = Lab(OneCopy).node("n2").replica
    copy.ship("n1", ShipEntries(1, 0, 0, (entry(1, 7),)))
    copy.leave_epoch("ops", FenceEpoch(2))
    copy.ship("n1", ShipEntries(1, 1, 1, (entry(1, 8),)))
    assert (copy.epoch, copy.primary, copy.log.entries.last) == (2, None, 1)


def test_entries_that_the_new_primary_lacks_are_truncated_and_saved_aside() -> None:
    node = Lab(OneCopy).node("n2")
    node.replica.ship("n1", ShipEntries(1, 0, 0, (entry(1, 7), entry(1, 8))))
    node.replica.ship("n3", ShipEntries(2, 1, 1, (LogEntry(2, None),)))
    assert node.replica.log.state_machine.states == {"k0": 7}
    assert [thrown.write.value for thrown in node.disk.log("thrown").slice(0, 9)] == [8]


def test_a_promotion_into_an_epoch_that_has_a_primary_is_rejected() -> None:
    lab = Lab(OneCopy)
    copy = lab.node("n2").replica
    assert copy.on_promote("ops", Promote(2)).done
    assert lab.node("n2").leads == [True]
    copy.observe(3, "n3")
    assert not copy.on_promote("ops", Promote(3)).done
    assert lab.node("n2").leads == [True, False]
