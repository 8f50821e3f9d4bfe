"""Scripted scenarios that compare how strategies merge concurrent updates, with golden transcripts."""

from __future__ import annotations

from collections.abc import Callable

import pytest

from capgame.sim.live import LiveTimeline
from capgame.sim.requests import Ok, Read, Write
from capgame.sim.stepped import SteppedTimeline
from capgame.sim.timeline import Timeline
from capgame.sim.trace import Trace
from capgame.values.sequential import Bank, Cart, Counter, SequentialSpec, Tickets
from tests.support.golden import check_golden
from tests.support.harness import GOLDEN, MS, Lab, S

Kernel = Callable[[str, Trace], Timeline]
ISLANDS = {"n1": "us", "n2": "eu", "n3": "ap"}


def carts(strategy: str, kernel: Kernel) -> Lab:
    """While n3 is cut off, n1 removes item 1 from a cart and n3 adds item 2."""
    knobs = {"sloppy": "off", "r": "1", "w": "1", "conflict": "siblings"} if strategy == "quorum" else {}
    lab = Lab(strategy, kernel=kernel, jitter_ppm=0, sequential=Cart(), **knobs)
    lab.later(1 * S, lab.update, "n1", "add", 1)
    lab.later(3 * S, lab.cut, "n3", "n1 n2")
    lab.later(4 * S, lab.update, "n1", "remove", 1)
    lab.later(4 * S, lab.update, "n3", "add", 2)
    lab.later(5 * S, lab.heal, "n3", "n1 n2")
    lab.later(12 * S, lab.query, "n1", "view")
    lab.later(12 * S, lab.query, "n3", "view")
    lab.play(13 * S)
    return lab


def seats(strategy: str, kernel: Kernel) -> Lab:
    """There are four seats, and each region tries to reserve two."""
    return islands(strategy, kernel, Tickets(4), [("reserve", number) for number in range(1, 7)], "list")


def money(strategy: str, kernel: Kernel) -> Lab:
    """An account has 90. Each region withdraws 60, after withdrawing 30 or, in eu, depositing 30."""
    asks = [("withdraw", 30), ("withdraw", 60), ("deposit", 30), ("withdraw", 60), ("withdraw", 30), ("withdraw", 60)]
    return islands(strategy, kernel, Bank(90), asks, "balance")


def islands(
    strategy: str, kernel: Kernel, sequential: SequentialSpec, asks: list[tuple[str, int]], question: str
) -> Lab:
    """Send two updates to each of three isolated regions. Query each before the heal, and one after it."""
    lab = Lab(strategy, kernel=kernel, jitter_ppm=0, nodes=ISLANDS, sequential=sequential)
    lab.later(1 * S, lab.cut, "n1", "n2", "n3")
    for at, node, (f, argument) in zip(range(2, 8), ("n1", "n1", "n2", "n2", "n3", "n3"), asks, strict=True):
        lab.later(at * S, lab.update, node, f, argument)
    for node in ISLANDS:
        lab.later(8 * S, lab.query, node, question)
    lab.later(9 * S, lab.heal, "n1", "n2", "n3")
    lab.later(12 * S, lab.query, "n2", question)
    lab.play(13 * S)
    return lab


def retries(strategy: str, kernel: Kernel) -> Lab:
    """Lose the reply to an add and retry it, once with the same request id and once with a new one."""
    lab = Lab(strategy, kernel=kernel, jitter_ppm=0, sequential=Counter())
    for at, first, again in ((2 * S, 500, 500), (5 * S, 501, 502)):
        lab.later(at, lab.cluster.network.cut, [("n1", "c:us")])
        lab.later(at, lab.update, "n1", "add", 1, "k0", "us", first)
        lab.later(at + 1 * S, lab.cluster.network.heal, [("n1", "c:us")])
        lab.later(at + 1 * S, lab.update, "n1", "add", 1, "k0", "us", again)
        lab.later(at + 2 * S, lab.query, "n1", "read")
    lab.play(8 * S)
    return lab


def moves(kernel: Kernel) -> Lab:
    """Alice writes in us and reads in ap: first over a slow link, then across a partition.

    With `dependency-wait` off she gets a reply at once, without her own write.
    """
    lab = Lab("causal", kernel=kernel, jitter_ppm=0, nodes=ISLANDS)
    lab.cluster.network.impair([("n1", "n3")], {"delay_us": 200 * MS})

    def follow(node: str, number: int) -> None:
        seen = lab.asked[number].reply
        assert isinstance(seen, Ok)
        lab._ask(node, Read("k0", 1_000 + len(lab.asked), "read", seen.context), "ap")

    def write(value: int) -> None:
        lab._ask("n1", Write("k0", value, value), "us")

    lab.later(1 * S, write, 1)
    lab.later(1_010 * MS, follow, "n3", 1)
    lab.later(2 * S, lab.cut, "n1", "n2 n3")
    lab.later(3 * S, write, 2)
    lab.later(3_010 * MS, follow, "n3", 3)
    lab.later(4 * S, lab.tune, "dependency-wait", "off")
    lab.later(4_010 * MS, follow, "n3", 3)
    lab.later(5 * S, lab.heal, "n1", "n2 n3")
    lab.later(6 * S, follow, "n3", 3)
    lab.play(7 * S)
    return lab


SCENARIOS: dict[str, Callable[[Kernel], Lab]] = {
    "cart-quorum-siblings": lambda kernel: carts("quorum", kernel),
    "cart-crdt": lambda kernel: carts("crdt", kernel),
    "seats-crdt": lambda kernel: seats("crdt", kernel),
    "seats-escrow": lambda kernel: seats("escrow", kernel),
    "money-crdt": lambda kernel: money("crdt", kernel),
    "money-escrow": lambda kernel: money("escrow", kernel),
    "retries-crdt": lambda kernel: retries("crdt", kernel),
    "retries-raft": lambda kernel: retries("raft", kernel),
    "moves-causal": moves,
}


@pytest.mark.parametrize("name", SCENARIOS)
def test_transcript_matches_the_golden_file(name: str) -> None:
    transcript = SCENARIOS[name](SteppedTimeline).transcript()
    golden = GOLDEN / f"merging-{name}.txt"
    check_golden(golden, transcript)


@pytest.mark.parametrize("name", SCENARIOS)
def test_stepped_and_live_kernels_give_equal_digests(name: str) -> None:
    runs = [SCENARIOS[name](kernel) for kernel in (SteppedTimeline, LiveTimeline)]
    assert runs[0].timeline.trace.digest == runs[1].timeline.trace.digest


# ── what they come to


def answers(lab: Lab) -> list[object]:
    """Return the results in request order, with None for a refusal."""
    replies = [asked.reply for asked in lab.asked.values()]
    return [reply.value if isinstance(reply, Ok) else None for reply in replies]


def test_siblings_resurrect_what_was_removed_and_an_observed_remove_set_does_not() -> None:
    assert answers(carts("quorum", SteppedTimeline))[-2:] == [(1, 2), (1, 2)]
    assert answers(carts("crdt", SteppedTimeline))[-2:] == [(2,), (2,)]


def test_a_pn_counter_overdraws_and_escrow_does_not() -> None:
    """Each region sees enough money, and together they are 120 short. Escrow refuses two withdrawals instead."""
    assert answers(money("crdt", SteppedTimeline)) == [30, 60, 30, 60, 30, 60, 0, 60, 0, -120]
    assert answers(money("escrow", SteppedTimeline)) == [30, None, 30, 60, 30, None, 60, 60, 60, 0]


def test_an_observed_remove_set_oversells_and_escrow_does_not() -> None:
    """The set sells six of four seats. Escrow sells four and refuses two."""
    assert answers(seats("crdt", SteppedTimeline)) == [1, 2, 3, 4, 5, 6, (1, 2), (3, 4), (5, 6), (1, 2, 3, 4, 5, 6)]
    assert answers(seats("escrow", SteppedTimeline)) == [1, 2, 3, None, 5, None, (1, 2), (3,), (5,), (1, 2, 3, 5)]


@pytest.mark.parametrize("strategy", ["crdt", "raft"])
def test_a_retry_with_a_new_request_id_counts_twice(strategy: str) -> None:
    transcript = retries(strategy, SteppedTimeline)
    reads = [
        value
        for asked, value in zip(transcript.asked.values(), answers(transcript), strict=True)
        if asked.request.f == "read"
    ]
    assert reads == [1, 3]


def test_a_moved_session_waits_or_misses_its_own_write() -> None:
    transcript = moves(SteppedTimeline)
    assert answers(transcript) == [1, 1, 2, None, 1, 2]
    waited = transcript.asked[2].replied - transcript.asked[2].at
    assert 200 * MS < waited < 300 * MS
