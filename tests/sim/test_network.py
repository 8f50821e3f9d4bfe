"""Links: what arrives, when, and how faults affect it."""

from __future__ import annotations

from typing import Any

from capgame.sim.network import Network
from capgame.sim.stepped import SteppedTimeline
from capgame.sim.timeline import RANK_FAULT, RANK_TIMER, Timeline
from tests.sim.small import MS, S, drive, timeline

ONE_WAY = 10 * MS


class Receiver:
    """Records what arrives, and when."""

    def __init__(self, line: Timeline) -> None:
        self.line = line
        self.heard: list[tuple[int, Any]] = []

    def arrive(self, envelope: tuple[str, int, Any]) -> None:
        self.heard.append((self.line.now, envelope[2]))


def make_network(jitter_ppm: int = 0, seed: str = "KIWI") -> tuple[Timeline, Network, Receiver]:
    """Return a network with one-way links from n1 to n2 and n3."""
    line = timeline(SteppedTimeline, seed)
    network, receiver = Network(line, jitter_ppm), Receiver(line)
    network.connect("n1", "n2", ONE_WAY)
    network.connect("n1", "n3", ONE_WAY)
    network.attach("n2", receiver)
    return line, network, receiver


def send(line: Timeline, network: Network, at: int, body: Any, to: str = "n2") -> None:
    line.at(at, RANK_TIMER, line.world, lambda _: network.links["n1", to].carry(0, body, str(body)), None)


def test_link_must_be_up_at_departure_and_at_arrival() -> None:
    """A cut drops messages sent during it, and those in flight that would arrive during it."""
    line, network, receiver = make_network()
    for at in (1 * MS, 5 * MS, 25 * MS, 45 * MS):
        send(line, network, at, at)
    line.at(12 * MS, RANK_FAULT, line.world, network.cut, [("n1", "n2")])  # the second is on its way
    line.at(40 * MS, RANK_FAULT, line.world, network.heal, [("n1", "n2")])
    drive(line, S)
    assert [body for _, body in receiver.heard] == [1 * MS, 45 * MS]


def test_message_in_flight_survives_a_cut_that_heals_before_it_arrives() -> None:
    line, network, receiver = make_network()
    send(line, network, 0, "early")
    line.at(2 * MS, RANK_FAULT, line.world, network.cut, [("n1", "n2")])
    line.at(3 * MS, RANK_FAULT, line.world, network.heal, [("n1", "n2")])
    drive(line, S)
    assert receiver.heard == [(ONE_WAY, "early")]


def test_link_stays_down_until_all_overlapping_cuts_heal() -> None:
    line, network, receiver = make_network()
    pair = [("n1", "n2")]
    network.cut(pair)
    network.cut(pair)
    network.heal(pair)
    send(line, network, 1 * MS, "under one")
    drive(line, S)
    assert receiver.heard == []


def test_jitter_stays_within_its_bounds() -> None:
    line, network, receiver = make_network(jitter_ppm=100_000)
    for number in range(2_000):
        send(line, network, 0, number)
    drive(line, S)
    times = [at for at, _ in receiver.heard]
    assert min(times) >= 9 * MS
    assert max(times) <= 11 * MS
    assert max(times) - min(times) > 1_900  # microseconds: the whole width is used


def test_link_delays_add_and_loss_rates_compound() -> None:
    """Two faults of 50% loss deliver a quarter. Ending one leaves the other's effect."""
    line, network, receiver = make_network()
    half = {"loss_ppm": 500_000, "delay_us": 5 * MS}
    network.impair([("n1", "n2")], half)
    network.impair([("n1", "n2")], half)
    link = network.links["n1", "n2"]
    assert (link.trouble.loss_ppm, link.trouble.delay_us) == (750_000, 10 * MS)
    network.calm([("n1", "n2")], half)
    assert (link.trouble.loss_ppm, link.trouble.delay_us) == (500_000, 5 * MS)
    network.calm([("n1", "n2")], half)
    assert not link.is_impaired
    del line, receiver


def test_ending_a_link_fault_leaves_exactly_the_effect_of_the_others() -> None:
    """Probabilities are rounded as each fault is applied, in the order in which they began."""
    ways = [{"loss_ppm": 333_333, "delay_us": 7}, {"loss_ppm": 77_777, "bandwidth_milli": 9}, {"loss_ppm": 123_457}]
    (_, all_but_one, _), (_, others, _) = make_network(), make_network()
    for way in ways:
        all_but_one.impair([("n1", "n2")], way)
    all_but_one.calm([("n1", "n2")], ways[1])
    for way in (ways[0], ways[2]):
        others.impair([("n1", "n2")], way)
    links = [network.links["n1", "n2"] for network in (all_but_one, others)]
    assert len({(link.trouble, link.is_impaired) for link in links}) == 1


def test_loss_duplication_and_reordering_match_their_configured_rates() -> None:
    line, network, receiver = make_network()
    network.impair([("n1", "n2")], {"loss_ppm": 200_000, "duplicate_ppm": 300_000, "reorder_ppm": 400_000})
    for number in range(4_000):
        send(line, network, number * MS, number)
    drive(line, 10 * S)
    bodies = [body for _, body in receiver.heard]
    assert 3_080 < len(set(bodies)) < 3_320
    assert 860 < len(bodies) - len(set(bodies)) < 1_060
    assert bodies != sorted(bodies)


def test_fault_on_one_link_does_not_change_timing_on_another() -> None:

    def arrivals(trouble: bool) -> list[tuple[int, Any]]:
        line, network, _ = make_network(jitter_ppm=100_000)
        other = Receiver(line)
        network.attach("n3", other)
        if trouble:
            network.impair([("n1", "n2")], {"loss_ppm": 500_000, "reorder_ppm": 500_000})
        for number in range(100):
            send(line, network, number * MS, number)
            send(line, network, number * MS, number, to="n3")
        drive(line, S)
        return other.heard

    assert arrivals(trouble=True) == arrivals(trouble=False)


def test_limited_bandwidth_queues_messages_and_drops_the_overflow() -> None:
    """At 10 a second, each message waits 100 ms longer than the last. One that would wait over 500 ms is dropped."""
    line, network, receiver = make_network()
    network.impair([("n1", "n2")], {"bandwidth_milli": 10_000})
    for number in range(8):
        send(line, network, MS, number)
    send(line, network, 900 * MS, "later")
    send(line, network, MS, "elsewhere", to="n3")
    drive(line, 2 * S)
    on_time = [(MS + ONE_WAY + 100 * MS * turn, turn) for turn in range(6)]
    assert receiver.heard == [*on_time, (900 * MS + ONE_WAY, "later")]


def test_lowest_of_two_bandwidth_limits_applies() -> None:
    line, network, receiver = make_network()
    wide, narrow = {"bandwidth_milli": 10_000}, {"bandwidth_milli": 5_000}
    network.impair([("n1", "n2")], wide)
    network.impair([("n1", "n2")], narrow)
    for number in range(2):
        send(line, network, MS, number)
    line.at(S, RANK_FAULT, line.world, lambda _: network.calm([("n1", "n2")], narrow), None)
    line.at(2 * S, RANK_FAULT, line.world, lambda _: network.calm([("n1", "n2")], wide), None)
    for number in range(2):
        send(line, network, S + MS, number)
        send(line, network, 2 * S + MS, number)
    drive(line, 3 * S)
    assert [at - MS - ONE_WAY for at, _ in receiver.heard] == [0, 200 * MS, S, S + 100 * MS, 2 * S, 2 * S]
