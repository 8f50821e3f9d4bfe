"""What survives a crash: everything, what was synced, or nothing."""

from __future__ import annotations

from dataclasses import dataclass, field

import pytest
from hypothesis import given
from hypothesis import strategies as st

from capgame.sim.disk import MAX_QUEUED_SYNCS, Disk

SYNC_US = 1_000
Content = tuple[dict[str, int], list[int]]

STEPS = st.one_of(
    st.tuples(st.just("cell"), st.sampled_from("abc"), st.integers(0, 9)),
    st.tuples(st.just("append"), st.integers(0, 9)),
    st.tuples(st.just("cut"), st.integers(0, 5)),
    st.tuples(st.just("drop"), st.integers(0, 5)),
    st.tuples(st.just("sync")),
    st.tuples(st.just("pass"), st.integers(0, 2_500)),
    st.tuples(st.just("crash"), st.sampled_from(("keep", "lose", "wipe"))),
)


@dataclass
class Machine:
    """A disk, and a reference model of it that takes a full copy at every sync."""

    now: int = 0
    cells: dict[str, int] = field(default_factory=dict)
    log: list[int] = field(default_factory=list)
    synced: Content = field(default_factory=lambda: ({}, []))
    syncing: list[tuple[int, Content]] = field(default_factory=list)

    def __post_init__(self) -> None:
        self.disk = Disk(self, SYNC_US)

    def copy(self) -> Content:
        return dict(self.cells), list(self.log)

    def cell(self, name: str, value: int) -> None:
        self.disk[name] = self.cells[name] = value

    def append(self, entry: int) -> None:
        self.disk.log("log").append(entry)
        self.log.append(entry)

    def cut(self, length: int) -> None:
        self.disk.log("log").cut(length)
        del self.log[length:]

    def drop(self, count: int) -> None:
        self.disk.log("log").drop(count)
        del self.log[:count]

    def sync(self) -> None:
        self.disk.sync()
        last = self.syncing[-1][0] if self.syncing else 0
        self.syncing.append((max(self.now, last) + SYNC_US, self.copy()))

    def pass_(self, us: int) -> None:
        self.now += us

    def crash(self, fate: str) -> None:
        self.disk.crash(fate)
        for done, content in self.syncing:
            if done <= self.now:
                self.synced = content
        if fate == "lose":
            cells, log = self.synced
            self.cells, self.log = dict(cells), list(log)
        elif fate == "wipe":
            self.cells, self.log = {}, []
        self.synced, self.syncing = self.copy(), []

    def shown(self) -> Content:
        log = self.disk.log("log")
        return {str(name): self.disk[name] for name in self.disk}, list(log.slice(0, len(log)))


@given(st.lists(STEPS, max_size=40))
def test_crash_keeps_what_the_last_completed_sync_covered(steps: list[tuple[str, ...]]) -> None:
    """The disk matches the model through any sequence of writes, truncations, syncs and crashes."""
    machine = Machine()
    for verb, *arguments in steps:
        getattr(machine, "pass_" if verb == "pass" else verb)(*arguments)
        cells, log = machine.shown()
        assert (cells, log) == (machine.cells, machine.log), verb


@given(st.lists(st.sampled_from(("cell", "append", "sync")), max_size=20))
def test_syncs_queue_behind_each_other(verbs: list[str]) -> None:
    machine = Machine()
    for verb in verbs:
        {"cell": lambda: machine.cell("a", 1), "append": lambda: machine.append(1), "sync": machine.sync}[verb]()
    assert machine.disk.busy_until == verbs.count("sync") * SYNC_US


def test_lying_disk_completes_syncs_without_persisting_them() -> None:
    """A later honest sync covers everything."""
    machine = Machine()
    for honest in (True, False):
        machine.disk.lies = not honest
        machine.disk["a"] = machine.disk["b"] = int(honest)
        machine.disk.sync()
        assert machine.disk.busy_until == machine.now + SYNC_US
        machine.pass_(2 * SYNC_US)
    machine.disk.crash("lose")
    assert machine.disk["a"] == 1
    machine.disk["a"] = 2
    machine.disk.sync()
    machine.pass_(2 * SYNC_US)
    machine.disk.lies = False
    machine.disk["b"] = 3
    machine.disk.sync()
    machine.pass_(2 * SYNC_US)
    machine.disk.crash("lose")
    assert (machine.disk["a"], machine.disk["b"]) == (2, 3)


def test_initial_disk_contents_survive_any_crash_but_a_wipe() -> None:
    """They need no sync, but overwriting them does."""
    disk = Disk(Machine(), SYNC_US)
    disk.preload("voter", True)
    disk["voter"] = False
    disk.crash("lose")
    assert disk["voter"] is True
    disk.crash("wipe")
    assert "voter" not in disk


def test_sync_backlog_is_bounded_when_writes_outpace_the_disk():
    """A sync takes 1 ms, so without a bound, the wait at 1,080 writes a second would grow forever."""
    machine = Machine()
    for entry in range(200):
        machine.append(entry)
        machine.disk.sync()
    assert machine.disk.busy_until == MAX_QUEUED_SYNCS * SYNC_US
    machine.now = machine.disk.busy_until
    machine.disk.crash("lose")
    assert len(machine.disk.log("log")) == 200, "the last one covers all that was written meanwhile"


def test_disk_log_rejects_changes_that_a_crash_could_not_undo():
    log = Disk(Machine(), SYNC_US).log("log")
    log.append(1)
    for change in (lambda: log.extend([2]), lambda: log.pop(), lambda: log.__setitem__(0, 3), lambda: log.clear()):
        with pytest.raises(TypeError, match="`append`"):
            change()
    assert log == [1]
