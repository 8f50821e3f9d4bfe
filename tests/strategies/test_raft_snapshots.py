"""Raft's snapshots: Ongaro & Ousterhout 2014, section 7; dissertation, chapter 5."""

from __future__ import annotations

from hypothesis import given
from hypothesis import strategies as st

from capgame.game.headless import run_level
from capgame.sim.requests import Ok
from capgame.strategies.raft import InstallSnapshot, Raft, RaftSnapshot
from capgame.strategies.state_machine import StateSnapshot
from capgame.values.log import LogEntry, TermLog
from capgame.values.quorum import Membership
from capgame.values.sequential import StepResult
from tests.strategies.raft_lab import MemoryStorage, fill, idle, leaders, led
from tests.support.harness import MS, Lab, S
from tests.support.level_files import case

ALL = Membership(("n1", "n2", "n3"))


def write(lab: Lab, count: int, node: str = "n1", first: int = 1) -> None:
    """Spread `count` writes over three keys, and assert that all succeed."""
    asked = []
    for value in range(first, first + count):
        asked.append(lab.write(node, value, key=f"k{value % 3}"))
        lab.advance(5 * MS)
    lab.advance(1 * S)
    assert all(isinstance(one.reply, Ok) for one in asked)


def saved(last: int, term: int, **states: int) -> RaftSnapshot:
    return RaftSnapshot(last, term, ALL, StateSnapshot(states, {}))


def test_the_log_is_compacted_every_so_many_applied_entries() -> None:
    """Half an interval of entries is kept, so a slightly lagging follower needs no snapshot."""
    lab = led(snapshot_every="40")
    write(lab, 100)
    for node in map(lab.node, ("n1", "n2", "n3")):
        assert node.log.saved > 60
        assert node.log.saved - node.log.entries.start == 20
        assert node.log.entries.last == 101
    assert lab.cluster.reached["snapshot-installed"] == 0


def test_a_snapshot_interval_of_zero_disables_compaction() -> None:
    lab = led(snapshot_every="0")
    write(lab, 50)
    assert (lab.node("n1").log.saved, lab.node("n1").log.entries.start) == (0, 0)


def test_a_restart_restores_the_snapshot() -> None:
    """It includes the results for deduplicating retries."""
    lab = led(snapshot_every="10")
    write(lab, 30)
    before = dict(lab.node("n2").log.state_machine.answers)
    lab.crash("n2", "lose")
    lab.cut("n2", "n1 n3")
    lab.boot("n2")
    node: Raft = lab.node("n2")
    assert node.log.commit == node.log.saved > 0
    assert node.log.state_machine.answers.items() <= before.items()
    assert node.log.entries.last == 31
    lab.heal("n2", "n1 n3")
    lab.advance(1 * S)
    assert lab.settled("k0") == {"n1": 30, "n2": 30, "n3": 30}


def test_a_follower_behind_the_compacted_log_gets_a_snapshot() -> None:
    lab = led(snapshot_every="10")
    lab.crash("n3")
    write(lab, 35)
    lab.boot("n3")
    lab.advance(1 * S)
    assert lab.cluster.reached["snapshot-installed"] == 1
    node = lab.node("n3")
    assert (node.log.entries.last, node.log.commit) == (36, 36)
    assert lab.settled("k1") == {"n1": 34, "n2": 34, "n3": 34}
    again = lab.write("n1", 1, key="k1", identity=1)  # a retry of the first write, long since in no log
    lab.advance(500 * MS)
    assert again.reply == Ok(1, "n1")
    assert lab.settled("k1") == {"n1": 34, "n2": 34, "n3": 34}


def test_a_node_restored_from_a_snapshot_can_lead_and_catch_up_others() -> None:
    lab = led(snapshot_every="10", election_timeout="300ms")
    lab.crash("n3")
    write(lab, 35)
    lab.boot("n3")
    lab.crash("n2", "wipe")
    lab.advance(1 * S)
    lab.operate("transfer", "n3")
    lab.advance(1 * S)
    assert leaders(lab) == ["n3 2"]
    lab.boot("n2")
    lab.advance(1 * S)
    assert lab.settled("k1") == {"n1": 34, "n2": 34, "n3": 34}


def test_an_outdated_snapshot_does_not_roll_back_state() -> None:
    lab = led()
    write(lab, 9)
    node = lab.node("n2")
    before = dict(node.log.state_machine.states)
    node.server.install("n1", InstallSnapshot(1, saved(4, 1, k0=3, k1=1, k2=2), 0))
    assert node.log.state_machine.states == before
    assert (node.log.entries.last, node.log.commit) == (10, 10)


def test_entries_after_a_matching_snapshot_are_kept() -> None:
    node = fill(idle(), "n3", 1, 1, 2, 2, term=2)
    node.server.install("n1", InstallSnapshot(2, saved(3, 2, k1=7), 0))
    assert (node.log.entries.start, node.log.entries.last, node.log.commit) == (3, 4, 3)
    assert node.log.state_machine.states == {"k1": 7}


def test_a_log_that_conflicts_with_a_snapshot_is_discarded() -> None:
    node = fill(idle(), "n3", 1, 1, 1, 1, term=2)
    node.server.install("n1", InstallSnapshot(3, saved(3, 2, k1=7), 0))
    assert (node.log.entries.start, node.log.entries.last, node.log.entries.last_term) == (3, 3, 2)


def test_a_snapshot_of_an_older_term_is_refused() -> None:
    node = fill(idle(), "n3", 1, term=4)
    node.server.install("n1", InstallSnapshot(3, saved(9, 3), 0))
    assert (node.log.entries.last, node.log.commit) == (1, 0)


def test_a_crash_before_a_snapshot_is_synced_restores_the_old_state() -> None:
    """The snapshot and the log are synced together."""
    lab = idle()
    node = fill(lab, "n3", 1, 1, 1, 1, term=2)
    lab.advance(10 * MS)
    node.server.install("n1", InstallSnapshot(3, saved(3, 2, k1=7), 0))
    lab.crash("n3", "lose")
    lab.boot("n3")
    back: Raft = lab.node("n3")
    assert (back.log.entries.start, back.log.entries.last, back.log.commit, back.log.saved) == (0, 4, 0, 0)


def test_a_snapshot_is_unaffected_by_later_state_changes() -> None:
    """It may be in flight to a follower."""
    lab = led()
    write(lab, 3)
    machine = lab.node("n1").log.state_machine
    image = machine.image()
    machine.states["k0"], machine.answers[99] = 99, StepResult(99)
    assert image.states == {"k0": 3, "k1": 1, "k2": 2}
    assert set(image.answers) == {1, 2, 3}
    machine.install(image)
    machine.states["k0"] = 98
    assert image.states["k0"] == 3


@given(st.lists(st.integers(1, 3), max_size=8).map(sorted), st.data())
def test_a_compacted_log_accepts_the_same_entries_as_a_full_one(terms: list[int], data: st.DataObject) -> None:
    source, whole, short = (
        TermLog(MemoryStorage(LogEntry(term, None) for term in terms)),
        TermLog(MemoryStorage()),
        TermLog(MemoryStorage()),
    )
    for _ in range(data.draw(st.integers(0, 12))):
        prev = data.draw(st.integers(0, len(terms)))
        if not whole.matches(prev, source.term(prev)):
            assert not short.matches(prev, source.term(prev))
            continue
        assert short.matches(prev, source.term(prev))
        entries = source.after(prev, data.draw(st.integers(0, 8)))
        assert short.merge(prev, entries) >= whole.merge(prev, entries)
        short.drop(data.draw(st.integers(short.start, short.last)))
        assert (whole.last, whole.last_term) == (short.last, short.last_term)
        assert [whole.term(at) for at in range(short.start, whole.last + 1)] == [
            short.term(at) for at in range(short.start, short.last + 1)
        ]


def test_a_leader_that_lost_entries_in_a_snapshot_of_a_follower_keeps_working() -> None:
    """Two disks ignored syncs. The third node's snapshot reaches far beyond the end of the new leader's log."""
    lab = led(snapshot_every="10")
    for name in ("n1", "n2"):
        lab.cluster.machines[name].set_disk_lies(True)
    write(lab, 30)
    lab.cut("n3", "n1 n2")
    for name in ("n1", "n2"):
        lab.crash(name, "lose")
        lab.boot(name)
    lab.advance(4 * S)
    lab.heal("n3", "n1 n2")
    lab.advance(1 * S)
    write(lab, 40, node=leaders(lab)[-1].split()[0], first=100)
    assert lab.settled("k1") == dict.fromkeys(("n1", "n2", "n3"), 139)


def test_duplicated_replies_do_not_multiply_snapshots():
    once, twice = (run_level(case("dup-100", ", duplicate: 100%", fault)).result for fault in ("", ", duplicate: 100%"))
    assert twice.events < 4 * once.events
