"""The replicated state machine applies its log lazily, without any visible effect."""

from __future__ import annotations

from capgame.sim.requests import Ok, Read, Write
from capgame.strategies.state_machine import StateMachine
from capgame.values.log import LogEntry
from capgame.values.sequential import Register, StepResult


def wrote(value: int, identity: int) -> LogEntry:
    return LogEntry(1, Write("k0", value, identity))


def test_reads_answers_and_snapshots_apply_pending_entries_first() -> None:
    machine = StateMachine(Register())
    machine.follow([wrote(7, 1), LogEntry(2, None), wrote(8, 2), wrote(7, 1)])  # a retry comes last
    assert machine.read(Read("k0", 9), "n1") == Ok(8, "n1")
    machine.follow([wrote(9, 3)])
    assert machine.answer(Write("k0", 9, 3), "n1") == Ok(9, "n1")
    machine.follow([wrote(10, 4)])
    image = machine.image()
    assert (image.states, set(image.answers)) == ({"k0": 10}, {1, 2, 3, 4})


def test_installing_a_snapshot_or_clearing_drops_pending_entries() -> None:
    """Otherwise an entry that the snapshot covers, or that was discarded, would be applied after it."""
    other, machine = StateMachine(Register()), StateMachine(Register())
    other.follow([wrote(8, 2)])
    machine.follow([wrote(7, 1)])
    machine.install(other.image())
    assert (machine.states, machine.answers) == ({"k0": 8}, {2: StepResult(8)})
    machine.follow([wrote(9, 3)])
    machine.clear()
    assert (machine.states, machine.answers) == ({}, {})
