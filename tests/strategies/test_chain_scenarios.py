"""A gray failure of chain replication: the chain is as slow as its slowest member."""

from __future__ import annotations

from collections.abc import Callable

from capgame.sim.live import LiveTimeline
from capgame.sim.requests import Ok
from capgame.sim.stepped import SteppedTimeline
from capgame.sim.timeline import Timeline
from capgame.sim.trace import Trace
from tests.support.golden import check_golden
from tests.support.harness import GOLDEN, MS, Lab, PendingRequest, S

Kernel = Callable[[str, Trace], Timeline]
FOUR = {f"n{number}": "dc" for number in range(1, 5)}
SLOW = 150  # times its millisecond an operation


def slowest_member(kernel: Kernel) -> Lab:
    """Slow down one of four nodes. Its heartbeats stay on time, so only the operator removes it.

    Writes queue behind it, while the tail serves reads as usual. Once it has recovered, it rejoins as the tail.
    """
    lab = Lab("chain", nodes=FOUR, kernel=kernel, jitter_ppm=0)
    lab.later(1 * S, lab.write, "n1", 1)
    lab.later(2 * S, slow, lab, "n3", SLOW)
    for value in range(2, 6):
        lab.later(3 * S + (value - 2) * 100 * MS, lab.write, "n1", value)
    lab.later(3_450 * MS, lab.read, "n2")
    lab.later(10 * S, lab.write, "n1", 6)
    lab.later(11 * S, lab.operate, "reconfigure", "n1", "n2", "n4")
    lab.later(13 * S, lab.write, "n1", 7)
    lab.later(14 * S, slow, lab, "n3", 1)
    lab.later(15 * S, lab.operate, "reconfigure", "n1", "n2", "n4", "n3")
    lab.later(18 * S, lab.write, "n1", 8)
    lab.later(19 * S, lab.read, "n1")
    lab.play(20 * S)
    return lab


def slow(lab: Lab, node: str, factor: int) -> None:
    """Slow down a machine, leaving its links alone."""
    lab.timeline.record(f"slow {node} x{factor}")
    lab.cluster.machines[node].slow(factor)


def test_transcript_matches_the_golden_file() -> None:
    transcript = slowest_member(SteppedTimeline).transcript()
    golden = GOLDEN / "chain-slowest-member.txt"
    check_golden(golden, transcript)


def test_stepped_and_live_kernels_give_equal_digests() -> None:
    runs = [slowest_member(kernel) for kernel in (SteppedTimeline, LiveTimeline)]
    assert runs[0].timeline.trace.digest == runs[1].timeline.trace.digest


def took(asked: PendingRequest) -> int:
    assert isinstance(asked.reply, Ok), asked
    return asked.replied - asked.at


def test_writes_are_as_slow_as_the_slowest_member_until_it_is_removed() -> None:
    lab = slowest_member(SteppedTimeline)
    writes = {one.request.value: took(one) for one in lab.asked.values() if hasattr(one.request, "value")}
    reads = [took(one) for one in lab.asked.values() if not hasattr(one.request, "value")]
    tired = [writes[value] for value in range(2, 7)]
    assert min(tired) >= SLOW * MS
    assert tired[:4] == sorted(tired[:4])
    assert writes[1] == 12 * MS
    assert writes[7] == writes[1] - 2 * MS - 1 * MS  # a hop and a disk less
    assert writes[8] == writes[1]
    assert max(reads) == 4 * MS
    assert lab.roles() == {"n1": "head 3", "n2": "middle 3", "n3": "tail 3", "n4": "middle 3"}
