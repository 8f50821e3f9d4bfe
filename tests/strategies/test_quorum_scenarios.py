"""Four well-known failures of quorum stores, with golden transcripts."""

from __future__ import annotations

from collections.abc import Callable

import pytest

from capgame.game.headless import run_level
from capgame.levels.catalogue import find_edition
from capgame.sim.live import LiveTimeline
from capgame.sim.requests import Ok
from capgame.sim.stepped import SteppedTimeline
from capgame.sim.timeline import Timeline
from capgame.sim.trace import Trace
from capgame.values.sequential import Cart
from tests.support.golden import check_golden
from tests.support.harness import GOLDEN, MS, Lab, S

Kernel = Callable[[str, Trace], Timeline]
HALL = {"n1": "left", "n2": "left", "n3": "left", "n4": "right", "n5": "right"}


def r_and_w(kernel: Kernel) -> Lab:
    """One slow link. With R + W = N a read misses what was just acknowledged; with R + W > N it does not."""
    lab = Lab("quorum", kernel=kernel, jitter_ppm=0, sloppy="off", r="1", w="1", read_repair="off")
    lab.later(1 * S, lab.write, "n1", 1)
    lab.later(1_020 * MS, lab.read, "n3")
    lab.later(2 * S, lab.tune, "w", "2")
    lab.later(2 * S, lab.write, "n1", 2)
    lab.later(2_020 * MS, lab.read, "n3")
    lab.later(3 * S, lab.tune, "r", "2")
    lab.later(3 * S, lab.write, "n1", 3)
    lab.later(3_020 * MS, lab.read, "n3")
    lab.play(4 * S)
    return lab


def jumped_clock(kernel: Kernel) -> Lab:
    """n2's clock is 45 s ahead. Its write hides all later ones until the operator reconciles the key."""
    lab = Lab("quorum", kernel=kernel, jitter_ppm=0, sloppy="off")
    clock = lab.cluster.machines["n2"].clock
    lab.later(1 * S, clock.jump, 45 * S)
    lab.later(2 * S, lab.write, "n2", 1)
    lab.later(3 * S, lab.write, "n1", 2)
    lab.later(4 * S, lab.read, "n1")
    lab.later(5 * S, clock.reset_wall_clock)
    lab.later(6 * S, lab.write, "n3", 3)
    lab.later(7 * S, lab.read, "n3")
    lab.later(8 * S, lab.operate, "reconcile", "all", "lww")
    lab.later(9 * S, lab.read, "n3")
    lab.later(10 * S, lab.write, "n3", 4)
    lab.later(11 * S, lab.read, "n1")
    lab.play(12 * S)
    return lab


def siblings(kernel: Kernel) -> Lab:
    """During a cut one side removes 1 and the other adds 2: no add is lost, and what was removed is there again."""
    knobs = {"sloppy": "off", "r": "1", "w": "1", "conflict": "siblings"}
    lab = Lab("quorum", kernel=kernel, jitter_ppm=0, sequential=Cart(), **knobs)
    lab.later(1 * S, lab.update, "n1", "add", 1)
    lab.later(2 * S, lab.cut, "n3", "n1 n2")
    lab.later(3 * S, lab.update, "n1", "remove", 1)
    lab.later(3 * S, lab.update, "n3", "add", 2)
    lab.later(4 * S, lab.query, "n1", "view")
    lab.later(4 * S, lab.query, "n3", "view")
    lab.later(5 * S, lab.heal, "n3", "n1 n2")
    lab.later(12 * S, lab.query, "n1", "view")
    lab.later(13 * S, lab.operate, "reconcile", "all", "merge")
    lab.later(14 * S, lab.query, "n3", "view")
    lab.play(15 * S)
    return lab


def dead_keeper(kernel: Kernel) -> Lab:
    """Two fallback nodes hold the hints for a write, and both are wiped before the handoff.

    An earlier hinted write is delivered by `repair`, and survives.
    """
    lab = Lab("quorum", kernel=kernel, jitter_ppm=0, nodes=HALL, between_us=20 * MS, prefer=("n1", "n2", "n3"))
    lab.later(1 * S, lab.cut, "n1 n2 n3", "n4 n5")
    lab.later(3 * S, lab.write, "n4", 1, "k1")
    lab.later(4 * S, lab.heal, "n1 n2 n3", "n4 n5")
    lab.later(5 * S, lab.operate, "repair", "n4")
    lab.later(6 * S, lab.read, "n1", "k1")
    lab.later(11 * S, lab.cut, "n1 n2 n3", "n4 n5")
    lab.later(13 * S, lab.write, "n4", 2, "k2")
    lab.later(14 * S, lab.heal, "n1 n2 n3", "n4 n5")
    for node, at in (("n4", 15 * S), ("n5", 16 * S)):
        lab.later(at, lab.crash, node, "wipe")
        lab.later(at + 500 * MS, lab.boot, node)
    lab.later(30 * S, lab.read, "n1", "k2")
    lab.later(30 * S, lab.read, "n4", "k2")
    lab.play(31 * S)
    return lab


SCENARIOS: dict[str, Callable[[Kernel], Lab]] = {
    "r-and-w": r_and_w,
    "jumped-clock": jumped_clock,
    "siblings": siblings,
    "dead-keeper": dead_keeper,
}


@pytest.mark.parametrize("name", SCENARIOS)
def test_transcript_matches_the_golden_file(name: str) -> None:
    transcript = SCENARIOS[name](SteppedTimeline).transcript()
    golden = GOLDEN / f"quorum-{name}.txt"
    check_golden(golden, transcript)


@pytest.mark.parametrize("name", SCENARIOS)
def test_stepped_and_live_kernels_give_equal_digests(name: str) -> None:
    runs = [SCENARIOS[name](kernel) for kernel in (SteppedTimeline, LiveTimeline)]
    assert runs[0].timeline.trace.digest == runs[1].timeline.trace.digest


# ── what they come to


def answers(lab: Lab) -> list[object]:
    """Return the results in request order."""
    replies = [asked.reply for asked in lab.asked.values()]
    assert all(isinstance(reply, Ok) for reply in replies)
    return [reply.value for reply in replies if isinstance(reply, Ok)]


def test_reads_are_stale_until_r_and_w_overlap() -> None:
    assert answers(r_and_w(SteppedTimeline)) == [1, 0, 2, 1, 3, 3]


def test_a_future_timestamp_hides_acknowledged_writes_until_reconciled() -> None:
    lab = jumped_clock(SteppedTimeline)
    assert answers(lab) == [1, 2, 1, 3, 1, 1, 4, 4]
    assert lab.cluster.reached["write-ignored-by-timestamp"] > 0


def test_siblings_resurrect_a_removed_item_and_lose_no_add() -> None:
    lab = siblings(SteppedTimeline)
    assert answers(lab) == [1, 1, 2, (), (1, 2), (1, 2), (1, 2)]
    assert lab.cluster.reached["sibling-made"] > 0


@pytest.mark.slow
def test_two_concurrent_repairs_deliver_all_hints() -> None:
    """Each repaired node asks the other for its own hints, which must not stop the handoff that is under way."""
    level = find_edition("somebody-elses-disk", "4d4d42f1c5046439")
    moves = ["14s tune r 1", "14s tune w 1", "42s repair n4", "42s repair n5"]
    result = run_level(level, strategy="sloppy", moves=moves).result
    assert len(result.moves_done) == len(moves)
    assert "lost-write" not in result.counts


def test_an_acknowledged_write_is_lost_when_its_hint_holders_are_wiped() -> None:
    lab = dead_keeper(SteppedTimeline)
    assert answers(lab) == [1, 1, 2, 0, 0]
    assert (lab.cluster.reached["hint-delivered"], lab.cluster.reached["hint-lost"]) == (2, 8)
