"""A stream delivers in order and exactly once over an unreliable link."""

from __future__ import annotations

from typing import NamedTuple

from hypothesis import given, settings
from hypothesis import strategies as st

from capgame.sim.cluster import Cluster
from capgame.sim.handlers import on
from capgame.sim.machine import Machine
from capgame.strategies.strategy import Strategy
from tests.support.harness import MS, Lab, S

TWO = {"n1": "us", "n2": "eu"}
UNRELIABLE = {"loss_ppm": 300_000, "duplicate_ppm": 300_000, "reorder_ppm": 500_000}


class Numbered(NamedTuple):
    boot: int  # of the speaker
    number: int


class NumberSender(Strategy):
    """Sends numbers to its peer, and records what it receives."""

    id = title = "parrot"

    def __init__(self, machine: Machine, cluster: Cluster, boot: int) -> None:
        super().__init__(machine, cluster, boot)
        self.heard: list[Numbered] = []
        self.sent_count = 0
        lives(cluster, self.name).append(self.heard)

    def say(self, times: int = 1) -> None:
        for _ in range(times):
            self.sent_count += 1
            self.stream(self.peers[0]).send(Numbered(self.boot, self.sent_count))

    @on(Numbered)
    def hear(self, source: str, message: Numbered) -> None:
        self.heard.append(message)


def lives(cluster: Cluster, name: str) -> list[list[Numbered]]:
    """Return the messages that each incarnation of a node received."""
    books: dict[str, list[list[Numbered]]] = cluster.knobs.setdefault("heard", {})
    return books.setdefault(name, [])


def numbers(lab: Lab, name: str, speaker: int = 1) -> list[list[int]]:
    """Return the numbers that each incarnation of a node received from one incarnation of its peer."""
    return [[message.number for message in heard if message.boot == speaker] for heard in lives(lab.cluster, name)]


def test_stream_delivers_in_order_and_once_over_an_unreliable_link() -> None:
    lab = Lab(NumberSender, nodes=TWO)
    lab.disturb(**UNRELIABLE)
    for _ in range(50):
        lab.node("n1").say(2)
        lab.node("n2").say(3)
        lab.advance(20 * MS)
    lab.advance(60 * S)
    assert numbers(lab, "n2") == [list(range(1, 101))]
    assert numbers(lab, "n1") == [list(range(1, 151))]


def test_messages_sent_during_a_cut_arrive_after_it_heals() -> None:
    """All arrive within two seconds, although they exceed the window."""
    lab = Lab(NumberSender, nodes=TWO)
    lab.cut("n1", "n2")
    lab.node("n1").say(200)
    lab.advance(10 * S)
    assert numbers(lab, "n2") == [[]]
    lab.heal("n1", "n2")
    lab.advance(2 * S)
    assert numbers(lab, "n2") == [list(range(1, 201))]


def test_stream_does_not_retransmit_on_a_healthy_link() -> None:
    lab = Lab(NumberSender, nodes=TWO)
    for _ in range(40):
        lab.node("n1").say()
        lab.advance(50 * MS)
    lab.advance(1 * S)
    assert lab.timeline.trace.digest
    assert sum(" Segment " in line for line in lab.timeline.trace.kept) == 40


def test_restarted_receiver_gets_only_unacknowledged_messages() -> None:
    """The new incarnation's own messages arrive too."""
    lab = Lab(NumberSender, nodes=TWO)
    lab.node("n1").say(5)
    lab.advance(1 * S)
    lab.crash("n2")
    lab.node("n1").say(5)
    lab.advance(1 * S)
    lab.boot("n2")
    lab.node("n2").say(3)
    lab.advance(2 * S)
    assert numbers(lab, "n2") == [[1, 2, 3, 4, 5], [6, 7, 8, 9, 10]]
    assert numbers(lab, "n1", speaker=2) == [[1, 2, 3]]


def test_restarted_sender_drops_its_undelivered_messages() -> None:
    lab = Lab(NumberSender, nodes=TWO)
    lab.node("n1").say(2)
    lab.advance(1 * S)
    lab.cut("n1", "n2")
    lab.node("n1").say(2)
    lab.crash("n1")
    lab.boot("n1")
    lab.heal("n1", "n2")
    lab.node("n1").say(2)
    lab.advance(2 * S)
    assert lives(lab.cluster, "n2") == [[Numbered(1, 1), Numbered(1, 2), Numbered(2, 1), Numbered(2, 2)]]


Event = st.tuples(st.sampled_from(["say", "cut", "heal", "pause", "resume", "restart"]), st.integers(0, 400))


def inflict(lab: Lab, event: str, fate: str) -> None:
    """Apply one event to n1, n2 or their link. Repeating a cut or a heal has no effect."""
    down = lab.cluster.network.links["n1", "n2"].down
    if event == "say":
        lab.node("n1").say(3)
    elif event == "cut" and not down:
        lab.cut("n1", "n2")
    elif event == "heal" and down:
        lab.heal("n1", "n2")
    elif event == "pause":
        lab.pause("n2")
    elif event == "resume":
        lab.resume("n2")
    elif event == "restart":
        lab.crash("n2", fate)
        lab.boot("n2")


@settings(max_examples=30, deadline=None)
@given(st.lists(Event, max_size=25), st.integers(0, 31), st.sampled_from(["keep", "lose"]))
def test_each_receiver_incarnation_gets_consecutive_messages_under_random_faults(
    events: list[tuple[str, int]], seed: int, fate: str
) -> None:
    """n2 is cut off, paused and restarted at random. No message is missing between incarnations or at the end."""
    lab = Lab(NumberSender, nodes=TWO, seed=str(seed))
    lab.disturb(**UNRELIABLE)
    for event, pause_ms in events:
        inflict(lab, event, fate)
        lab.advance(pause_ms * MS)
    for event in ("resume", "heal", "say"):
        inflict(lab, event, fate)
    lab.advance(60 * S)
    reached = 0
    for heard in numbers(lab, "n2"):
        if heard:
            assert heard == list(range(heard[0], heard[-1] + 1))
            assert heard[0] <= reached + 1
            reached = max(reached, heard[-1])
    assert reached == lab.node("n1").sent_count


@settings(max_examples=30, deadline=None)
@given(st.lists(st.integers(0, 600), max_size=6), st.integers(0, 31))
def test_messages_of_an_old_sender_incarnation_never_follow_those_of_a_new_one(pauses_ms: list[int], seed: int) -> None:
    lab = Lab(NumberSender, nodes=TWO, seed=str(seed))
    lab.disturb(**UNRELIABLE)
    for pause_ms in pauses_ms:
        lab.node("n1").say(4)
        lab.advance(pause_ms * MS)
        lab.crash("n1")
        lab.boot("n1")
    lab.node("n1").say(4)
    lab.advance(60 * S)
    (heard,) = lives(lab.cluster, "n2")
    assert heard == sorted(heard)
    for boot in range(1, len(pauses_ms) + 2):
        spoken = [message.number for message in heard if message.boot == boot]
        assert spoken == list(range(1, len(spoken) + 1))
    assert heard[-1] == Numbered(len(pauses_ms) + 1, 4)
