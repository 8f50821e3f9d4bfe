"""Raft's log replication, following Ongaro & Ousterhout 2014."""

from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as st

from capgame.sim.requests import Ok
from capgame.strategies.raft import AppendEntries, Candidate, Leader
from capgame.values.log import LogEntry, TermLog, first_divergence
from tests.strategies.raft_lab import FIVE, MemoryStorage, agreed, fill, idle, leaders, led
from tests.support.harness import MS, Lab, S
from tests.support.sampling import seeds

# ── replication (5.3)


def test_a_write_is_answered_once_a_majority_has_it() -> None:
    """One follower is enough; none is not."""
    lab = led()
    lab.cut("n3", "n1 n2")
    first = lab.write("n1", 7)
    lab.advance(50 * MS)
    assert first.reply == Ok(7, "n1")
    lab.cut("n2", "n1")
    second = lab.write("n1", 8)
    lab.advance(500 * MS)
    assert second.reply is None
    lab.heal("n2", "n1")
    lab.advance(500 * MS)
    assert second.reply == Ok(8, "n1")


def test_a_follower_refuses_entries_that_do_not_follow_its_log() -> None:
    """For a gap or a different previous term, the rejection names the index and term where the logs may still agree."""
    lab = idle()
    follower = fill(lab, "n3", 1, 1, 2, term=2)
    for prev, prev_term in ((5, 3), (3, 3)):
        follower.server.append("n1", AppendEntries(3, prev, prev_term, (LogEntry(3, None),), 0, 0))
        assert follower.log.entries.last == 3
    lab.advance(100 * MS)
    assert lab.timeline.trace.digest  # asking for it writes the present second out
    answers = [line for line in lab.timeline.trace.kept if "n3>n1" in line]
    assert [line.split("Appended")[1] for line in answers] == [" 3 False 3 2 0", " 3 False 3 2 0"]


def test_a_conflicting_entry_and_all_after_it_are_replaced() -> None:
    follower = fill(idle(), "n3", 1, 1, 2, 2, 2, term=2)
    follower.server.append("n1", AppendEntries(3, 2, 1, (LogEntry(3, None),), 0, 0))
    assert [follower.log.entries.term(index) for index in range(1, follower.log.entries.last + 1)] == [1, 1, 3]


def test_a_delayed_shorter_append_does_not_truncate_the_log() -> None:
    follower = fill(idle(), "n3", 1, 1, 2, 2, term=2)
    follower.server.append("n1", AppendEntries(2, 1, 1, (follower.log.entries.entry(2),), 0, 0))
    assert follower.log.entries.last == 4


def test_a_leader_repairs_the_follower_logs_of_figure_7() -> None:
    logs = [(1, 1, 1, 4), (1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6), (1, 1, 1, 4, 4, 4, 4), (1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3)]
    for one, other in zip(logs[::2], logs[1::2], strict=True):
        lab = Lab("raft", election_timeout="10s", jitter_ppm=0)
        lab.advance(10 * MS)
        leader = fill(lab, "n1", 1, 1, 1, 4, 4, 5, 5, 6, 6, 6, term=7)
        fill(lab, "n2", *one, term=6)
        fill(lab, "n3", *other, term=6)
        leader.server.save_vote(8, "n1")
        leader.server.lead()
        lab.advance(15 * S)
        logs = [lab.node(name).log.entries for name in ("n1", "n2", "n3")]
        logs_now = [[log.entry(i) for i in range(1, log.last + 1)] for log in logs]
        assert logs_now[0] == logs_now[1] == logs_now[2]
        assert leader.log.entries.last == 11


@given(st.lists(st.integers(1, 3), max_size=8).map(sorted), st.data())
def test_logs_that_match_at_an_entry_match_up_to_it(terms: list[int], data: st.DataObject) -> None:
    """Log Matching: followers take random windows of one leader's log, in any order, old ones again."""
    source, follower = TermLog(MemoryStorage(LogEntry(term, None) for term in terms)), TermLog(MemoryStorage())
    for _ in range(data.draw(st.integers(0, 12))):
        prev = data.draw(st.integers(0, len(terms)))
        if follower.matches(prev, source.term(prev)):
            assert follower.merge(prev, source.after(prev, data.draw(st.integers(0, 8)))) <= source.last
        assert [follower.term(i) for i in range(follower.last + 1)] == [
            source.term(i) for i in range(follower.last + 1)
        ]


Terms = st.lists(st.integers(1, 3), max_size=8).map(sorted)


@given(Terms, Terms, Terms, st.integers(0, 8), st.integers(0, 8))
def test_first_divergence_is_found_from_the_terms_of_two_logs(
    stem: list[int], one: list[int], other: list[int], one_drops: int, other_drops: int
) -> None:
    """The logs share a prefix, part of which may be compacted, and continue with different terms."""
    ones, others = [*stem, *(2 * term + 2 for term in one)], [*stem, *(2 * term + 3 for term in other)]
    starts = min(one_drops, len(stem)), min(other_drops, len(stem))
    logs = [TermLog(MemoryStorage(LogEntry(term, None) for term in terms)) for terms in (ones, others)]
    for log, start in zip(logs, starts, strict=True):
        log.drop(start)
    terms = [log.terms() for log in logs]
    assert terms == [tuple(ones[starts[0] :]), tuple(others[starts[1] :])]
    assert first_divergence(terms[0], starts[0], terms[1], starts[1]) == (len(stem) if one and other else None)


# ── commitment (5.4.2) and what follows from it (5.4.3)


def test_an_entry_of_an_older_term_is_not_committed_by_counting_replicas() -> None:
    """Figure 8: a majority holds it, and it waits for an entry of the leader's own term."""
    lab = idle()
    leader = fill(lab, "n1", 1, 2, term=4)
    role = Leader(leader.server)
    leader.become(role)
    role.on_append_reply("n2", agreed(4, 2))
    assert leader.log.commit == 0
    leader.log.entries.append(LogEntry(4, None))
    role.on_append_reply("n2", agreed(4, 3))
    assert leader.log.commit == 3  # and with it all that came before


def test_figure_8_an_uncommitted_entry_on_a_majority_can_be_overwritten() -> None:
    """S1 replicates an old entry to a majority and is cut off. S5 can still win, and overwrites it."""
    lab = Lab("raft", nodes=FIVE, election_timeout="10s", jitter_ppm=0)
    lab.advance(10 * MS)
    for name, terms in {"n1": (1, 2), "n2": (1, 2), "n3": (1, 2), "n4": (1,), "n5": (1, 3)}.items():
        fill(lab, name, *terms, term=4)
    old = lab.node("n1")
    role = Leader(old.server)
    old.become(role)  # in term 4, its own first entry still at home only
    for peer in ("n2", "n3"):
        role.on_append_reply(peer, agreed(4, 2))
    assert old.log.commit == 0
    lab.cut("n1", "n2 n3 n4 n5")
    lab.node("n5").become(Candidate(lab.node("n5").server, handed=True))
    lab.advance(2 * S)
    assert lab.node("n5").role.word == "leader"
    assert {lab.node(name).log.entries.term(2) for name in ("n2", "n3", "n4", "n5")} == {3}
    assert lab.node("n2").log.state_machine.states == lab.node("n5").log.state_machine.states == {"k1": 11, "k2": 32}


@pytest.mark.parametrize("tried", seeds(6, 100))
@pytest.mark.slow
def test_acknowledged_writes_are_in_the_log_of_every_later_leader(tried: range) -> None:
    """Leader Completeness, with the leaders crashing one after another."""
    for seed in tried:
        lab = Lab("raft", nodes=FIVE, election_timeout="200ms", seed=f"S{seed}")
        lab.advance(1 * S)
        asked = []
        for number in range(1, 9):
            for node in FIVE:
                asked.append(lab.write(node, 100 * number + int(node[1]), key=f"{node}/{number}"))
            lab.advance(30 * MS)
            fallen = leaders(lab)[-1].split()[0]
            lab.crash(fallen, "lose")
            lab.advance(1 * S)
            leader = lab.node(leaders(lab)[-1].split()[0])
            entries = [leader.log.entries.entry(index).command for index in range(1, leader.log.entries.last + 1)]
            assert all(write.request in entries for write in asked if isinstance(write.reply, Ok)), seed
            lab.boot(fallen)
            lab.advance(200 * MS)


def test_a_long_tail_of_a_deposed_leader_is_replaced_in_a_few_round_trips() -> None:
    """Stepping back one entry per round trip would take a minute."""
    lab = led()
    lab.cut("n1", "n2 n3")
    for value in range(1, 400):
        lab.write("n1", value, key=f"k{value}")
    lab.advance(5 * S)
    for value in range(1001, 1200):
        lab.write("n2", value, key=f"k{value}")
    lab.advance(1 * S)
    lab.heal("n1", "n2 n3")
    lab.cut("n3", "n1 n2")
    lab.advance(300 * MS)
    assert len({lab.node(name).log.entries.last for name in ("n1", "n2")}) == 1
    written = lab.write("n2", 5000)
    lab.advance(500 * MS)
    assert written.reply == Ok(5000, "n2")


def test_a_follower_that_lost_acknowledged_entries_gets_them_again() -> None:
    """n3's disk ignored syncs. The leader needs n3 when n2 crashes."""
    lab = led()
    lab.cluster.machines["n3"].set_disk_lies(True)
    for value in range(1, 10):
        lab.write("n1", value)
        lab.advance(200 * MS)
    lab.crash("n3", "lose")
    lab.cluster.machines["n3"].set_disk_lies(False)
    lab.boot("n3")
    lab.advance(1 * S)
    assert leaders(lab) == ["n1 1"]
    assert lab.settled() == {"n1": 9, "n2": 9, "n3": 9}
    lab.crash("n2")
    asked = lab.write("n1", 10)
    lab.advance(1 * S)
    assert asked.reply == Ok(10, "n1")
