"""The quorum store's timers, hint delivery and evidence for debriefs, each at its boundary."""

from __future__ import annotations

import pytest

from capgame.sim.requests import Ok, Refused
from capgame.strategies.mechanisms import RareState
from capgame.strategies.quorum.admin import clocks_disagree
from capgame.strategies.quorum.messages import HintedPut, MerkleDigests, QuorumHeartbeat
from capgame.values.sequential import Cart, Counter
from capgame.values.siblings import EMPTY_VERSION_SET, VersionSet, write_version
from capgame.values.vector import EMPTY_VECTOR
from tests.strategies.outbox import Outbox
from tests.support.harness import MS, Lab, S

FIVE = dict.fromkeys(("n1", "n2", "n3", "n4", "n5"), "us")


def five(**knobs) -> Lab:
    """Return five nodes, of which the first three are the homes of every key."""
    return Lab("quorum", nodes=FIVE, prefer=("n1", "n2", "n3"), jitter_ppm=0, **knobs)


def written(actor: str, value: int, at: int = 0) -> VersionSet:
    return write_version(EMPTY_VERSION_SET, EMPTY_VECTOR, actor, at, value, by_clock=False)


def sighted(lab: Lab) -> list[str]:
    return [sighting.state for sighting in lab.cluster.evidence.sightings]


@pytest.mark.parametrize(("silence_us", "heard"), [(700 * MS, True), (700 * MS + 1, False)])
def test_a_peer_is_suspected_after_more_than_700_ms_of_silence(silence_us: int, heard: bool) -> None:
    lab = Lab("quorum")
    lab.cut("n1", "n2 n3")
    lab.advance(silence_us)
    detector, outbox = lab.node("n1").detector, Outbox(lab.node("n1"))
    assert detector.send_heartbeats(hints=0) is not heard
    assert ("n2" in detector.last_healthy) is ("n2" in outbox.take()[0][1].hears) is heard


@pytest.mark.parametrize(
    ("boot", "before", "after", "lost"), [(2, 3, 0, 1), (2, 3, 3, 0), (2, 0, 0, 0), (1, 3, 0, 0), (0, 3, 0, 0)]
)
def test_hints_count_as_lost_only_if_their_holder_restarts_without_them(boot, before, after, lost) -> None:
    lab = Lab("quorum")
    lab.node("n1").detector.on_heartbeat("n2", QuorumHeartbeat(1, (), before))
    lab.node("n1").detector.on_heartbeat("n2", QuorumHeartbeat(boot, (), after))
    assert lab.cluster.reached["hint-lost"] == lost


def test_a_waiting_request_turns_to_stand_ins_as_soon_as_its_homes_are_suspected() -> None:
    lab = five()
    lab.cut("n2 n3", "n1 n4 n5")
    lab.advance(500 * MS)
    write, read = lab.write("n1", 7), lab.read("n1", "k1")
    lab.advance(2 * S)
    assert (write.reply, read.reply) == (Ok(7, "n1"), Ok(0, "n1"))
    assert 800 * MS < read.replied <= write.replied < 810 * MS


def test_a_poll_fails_exactly_at_its_timeout() -> None:
    lab = five(sloppy="off", timeout="300ms")
    lab.cut("n1", "n2 n3")
    read = lab.read("n1")
    lab.advance(1 * S)
    assert isinstance(read.reply, Refused)
    assert read.replied == 302 * MS


def test_hints_are_sent_only_to_homes_that_are_reachable() -> None:
    node = five().node("n4")
    for home in ("n1", "n2"):
        node.handoff.keep("k0", written("n5.1", 7), home)
    node.detector.last_healthy, outbox = ("n2", "n4"), Outbox(node)
    node.handoff.hand_off()
    assert [(to, hint.home) for to, hint in outbox.take(HintedPut)] == [("n2", "n2")]


def test_fifty_hints_are_sent_per_heartbeat_and_a_requesting_home_goes_first() -> None:
    node = five().node("n4")
    for number in range(120):
        node.handoff.keep(f"k{number}", written("n5.1", 7), "n1")
    node.handoff.keep("k0", written("n5.1", 7), "n2")
    outbox = Outbox(node)
    node.handoff.hand_off()
    first = outbox.take()
    assert [hint.key for _, hint in first] == [f"k{number}" for number in range(50)]
    node.handoff.hand_off("n2")
    assert [to for to, _ in outbox.take()] == ["n2"] + ["n1"] * 49
    node.handoff.run_round()
    assert [hint.key for _, hint in outbox.take()] == [f"k{number}" for number in range(99, 120)]
    assert node.handoff.delivered(first[0][1].poll)
    assert not node.handoff.delivered(first[0][1].poll)


@pytest.mark.parametrize(("knob", "kind"), [("handoff_every", HintedPut), ("anti_entropy_every", MerkleDigests)])
def test_background_repairs_run_exactly_once_per_interval(knob: str, kind: type) -> None:
    lab = five(**{knob: "1s"})
    node = lab.node("n4")
    node.handoff.keep("k0", written("n5.1", 7), "n5")
    outbox, sent_at = Outbox(node), []
    for _ in range(25):
        node.detector.echoed_at["n5"] = node.now
        lab.advance(100 * MS)
        sent_at += [(to, lab.timeline.now) for to, _ in outbox.take(kind)]
    assert sent_at == [("n5", 1 * S), ("n5", 2 * S)]


def test_each_additional_sibling_is_reported_once() -> None:
    lab = five(conflict="siblings")
    store, counts = lab.node("n1").store, []
    two = store.merge([written("n2.1", 7), written("n3.1", 8)])
    successor = write_version(two, written("n3.1", 8).context, "n3.1", 0, 9, by_clock=False)
    for cell in (written("n2.1", 7), two, two, successor, written("n4.1", 6)):
        store.learn("k0", cell)
        counts.append(lab.cluster.reached["sibling-made"])
    assert counts == [0, 1, 1, 1, 2]
    assert sighted(lab) == [RareState.SIBLINGS_KEPT] * 2
    assert lab.strategy.inspector_class(lab.cluster).sibling_count("n1") == 1


@pytest.mark.parametrize(("stamp", "reported"), [(1 * S, 0), (1 * S + 1, 1)])
def test_a_write_that_loses_is_reported_only_if_the_winner_is_stamped_in_the_future(stamp: int, reported: int) -> None:
    lab = five()
    lab.advance(1 * S)
    lab.node("n1").store.take_write("k0", written("n2.1", 7, stamp))
    lab.node("n1").store.take_write("k0", written("n3.1", 8))
    assert lab.cluster.reached["write-ignored-by-timestamp"] == reported
    assert lab.node("n1").coordinator.is_settled(lab.node("n1").store.cell("k0")) is (not reported)


@pytest.mark.parametrize(("age_us", "kept"), [(1 * S - 1, True), (1 * S, False)])
def test_a_tombstone_expires_exactly_after_the_grace_period(age_us: int, kept: bool) -> None:
    lab = five(grace="1s")
    lab.node("n1").store.learn("k0", written("n2.1", 0))
    lab.advance(age_us)
    assert bool(lab.node("n1").store.cell("k0").versions) is kept


@pytest.mark.parametrize(
    ("conflict", "skew_us", "disagree"),
    [("lww", 100 * MS, False), ("lww", 100 * MS + 1, True), ("lww", -100 * MS - 1, True), ("siblings", 9 * S, False)],
)
def test_clocks_matter_to_reconcile_when_they_differ_by_more_than_100_ms(conflict, skew_us, disagree) -> None:
    lab = five(conflict=conflict)
    lab.advance(1 * S)
    lab.node("n2").clock.jump(skew_us)
    assert clocks_disagree(lab.cluster) is disagree
    assert bool(lab.strategy.move_outcome(lab.cluster, "reconcile", ("all", "lww"))) is disagree
    assert not lab.strategy.move_outcome(lab.cluster, "repair", ("n1",))


@pytest.mark.parametrize(
    ("knobs", "state"),
    [({"r": "1", "sloppy": "off"}, RareState.DISJOINT_QUORUMS), ({"r": "2"}, RareState.STAND_IN_COUNTED)],
)
def test_a_missed_write_is_explained_by_disjoint_quorums_or_by_stand_ins(knobs: dict, state: RareState) -> None:
    lab = five(**knobs)
    lab.cut("n1 n2", "n3 n4 n5")
    lab.advance(1 * S)
    lab.write("n1", 7)
    lab.advance(100 * MS)
    lab.read("n2")
    lab.advance(100 * MS)
    assert sighted(lab) == []
    lab.read("n3")
    lab.advance(100 * MS)
    assert sighted(lab) == [state]
    assert lab.cluster.evidence.sightings[0].details == {"r": int(knobs["r"]), "w": 2, "n": 3}


@pytest.mark.parametrize(
    ("data_type", "conflict", "overwritten"),
    [(Counter(), "lww", 1), (Counter(), "siblings", 1), (Cart(), "lww", 1), (Cart(), "siblings", 0)],
)
def test_concurrent_updates_are_reported_once_unless_siblings_keep_both(data_type, conflict, overwritten) -> None:
    lab = five(sequential=data_type, conflict=conflict)
    lab.cut("n1 n2", "n3 n4 n5")
    lab.advance(1 * S)
    for element, name in enumerate(("n1", "n3", "n3"), 1):
        lab.update(name, "add", element)
        lab.advance(100 * MS)
    assert sighted(lab).count(RareState.UPDATE_OVERWRITTEN) == overwritten


@pytest.mark.parametrize(("behind_us", "reported"), [(100 * MS, 0), (100 * MS + 1, 1)])
@pytest.mark.parametrize("strategy", ["quorum", "crdt"])
def test_a_write_is_reported_if_it_is_stamped_before_an_acknowledged_one(strategy, behind_us, reported) -> None:
    lab = Lab(strategy, jitter_ppm=0)
    lab.advance(1 * S)
    lab.node("n2").clock.jump(-behind_us)
    for value, name in enumerate(("n1", "n2"), 1):
        lab.write(name, value)
        lab.advance(100 * MS)
    assert sighted(lab) == [RareState.STAMPED_TOO_EARLY] * reported
