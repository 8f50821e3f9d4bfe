"""A leader whose clock runs slow keeps using an expired lease (Ongaro's dissertation, 6.4.1)."""

from __future__ import annotations

from capgame.sim.requests import Ok
from tests.support.golden import check_golden
from tests.support.harness import GOLDEN, MS, Lab, S


def cut_off(lab: Lab, drift_ppm: int) -> None:
    """Let the clock of the leader n1 drift, cut n1 off, and write through the new leader."""
    clock = lab.cluster.machines["n1"].clock
    for at, verb, arguments in (
        (1 * S, lab.write, ("n1", 1)),
        (2 * S, clock.drift, (drift_ppm,)),
        (3 * S, lab.cut, ("n1", "n2 n3")),
        (4_600 * MS, lab.write, ("n2", 2)),
        (4_900 * MS, lab.read, ("n1",)),
        (5_800 * MS, lab.read, ("n1",)),
        (6 * S, lab.heal, ("n1", "n2 n3")),
        (7 * S, lab.read, ("n1",)),
    ):
        lab.later(at, verb, *arguments)  # type: ignore[arg-type]  # verbs of several signatures, as written
    lab.play(8 * S)


def drifting(drift_ppm: int) -> Lab:
    lab = Lab("raft", leader="n1", jitter_ppm=0, reads="lease", seed="PEACH")
    cut_off(lab, drift_ppm)
    return lab


def test_a_lease_read_under_clock_drift_is_stale() -> None:
    """n1's clock runs at less than half speed, so it returns 1 after 2 was acknowledged."""
    lab = drifting(-600_000)
    golden = GOLDEN / "raft-lease-under-drift-is-stale.txt"
    check_golden(golden, lab.transcript())
    _, wrote, stale, *_ = lab.asked.values()
    assert wrote.reply == Ok(2, lab.cluster.leaderships[-1].node)
    assert stale.reply == Ok(1, "n1")
    assert stale.at > wrote.replied


def test_without_drift_the_lease_expires_before_a_new_leader_is_elected() -> None:
    _, _, silent, *_ = drifting(0).asked.values()
    assert not isinstance(silent.reply, Ok)


def test_a_pause_longer_than_the_lease_causes_no_stale_read() -> None:
    """n1's clock runs during the pause, and n1 checks it before answering."""
    lab = Lab("raft", leader="n1", reads="lease")
    lab.write("n1", 1)
    lab.advance(3 * S)
    lab.pause("n1")
    lab.advance(4 * S)
    wrote = lab.write("n2", 2)
    lab.advance(1 * S)
    asked = lab.read("n1")
    lab.advance(1 * S)
    lab.resume("n1")
    lab.advance(2 * S)
    assert isinstance(wrote.reply, Ok)
    assert isinstance(asked.reply, Ok)
    assert asked.reply.value == 2
