"""Quorum fails as its papers and incidents say, and in no other way: four short stories, told in full.

See `golden.py`.
"""

from __future__ import annotations

from collections.abc import Callable

import pytest
from golden import check_golden
from harness import GOLDEN, MS, Lab, S

from capgame.game.headless import run_level
from capgame.levels.catalogue import find_edition
from capgame.sim.live import LiveTimeline
from capgame.sim.requests import Ok
from capgame.sim.stepped import SteppedTimeline
from capgame.sim.timeline import Timeline
from capgame.sim.trace import Trace
from capgame.values.sequential import Cart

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
    """n2 is 45 s ahead. What it writes stays, whatever is acknowledged after it, until somebody restamps it."""
    lab = Lab("quorum", kernel=kernel, jitter_ppm=0, sloppy="off")
    clock = lab.cluster.machines["n2"].clock
    lab.later(1 * S, clock.jump, 45 * S)
    lab.later(2 * S, lab.write, "n2", 1)
    lab.later(3 * S, lab.write, "n1", 2)
    lab.later(4 * S, lab.read, "n1")
    lab.later(5 * S, clock.set_right)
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
    """The homes are cut off, two neighbours keep the write, and both are wiped before they could bring it home.

    Another write, kept at the same time, is brought home by `repair` and is there.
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


STORIES: dict[str, Callable[[Kernel], Lab]] = {
    "r-and-w": r_and_w,
    "jumped-clock": jumped_clock,
    "siblings": siblings,
    "dead-keeper": dead_keeper,
}


@pytest.mark.parametrize("name", STORIES)
def test_the_story_is_as_recorded(name: str) -> None:
    """Customers, faults, moves, and what nodes noted."""
    told = STORIES[name](SteppedTimeline).transcript()
    golden = GOLDEN / f"quorum-{name}.txt"
    check_golden(golden, told)


@pytest.mark.parametrize("name", STORIES)
def test_stepped_and_live_tell_the_same_story(name: str) -> None:
    """The digest covers every message."""
    runs = [STORIES[name](kernel) for kernel in (SteppedTimeline, LiveTimeline)]
    assert runs[0].timeline.trace.digest == runs[1].timeline.trace.digest


# ── what they come to


def answers(lab: Lab) -> list[object]:
    """What customers were told, in the order in which they asked."""
    replies = [asked.reply for asked in lab.asked.values()]
    assert all(isinstance(reply, Ok) for reply in replies)
    return [reply.value for reply in replies if isinstance(reply, Ok)]


def test_reads_are_stale_until_r_and_w_overlap() -> None:
    assert answers(r_and_w(SteppedTimeline)) == [1, 0, 2, 1, 3, 3]


def test_acknowledged_writes_come_to_nothing_until_tomorrow_is_restamped() -> None:
    lab = jumped_clock(SteppedTimeline)
    assert answers(lab) == [1, 2, 1, 3, 1, 1, 4, 4]
    assert lab.cluster.reached["write-ignored-by-timestamp"] > 0


def test_a_removed_item_is_back_and_no_add_is_lost() -> None:
    lab = siblings(SteppedTimeline)
    assert answers(lab) == [1, 1, 2, (), (1, 2), (1, 2), (1, 2)]
    assert lab.cluster.reached["sibling-made"] > 0


def test_two_repairs_at_once_bring_all_hints_home() -> None:
    """Each repaired node asks the other for its own hints, which must not stop the handoff that is under way."""
    level = find_edition("somebody-elses-disk", "4d4d42f1c5046439")
    moves = ["14s tune r 1", "14s tune w 1", "42s repair n4", "42s repair n5"]
    result = run_level(level, strategy="sloppy", moves=moves).result
    assert len(result.moves_done) == len(moves)
    assert "lost-write" not in result.counts


def test_a_hint_dies_with_its_keepers() -> None:
    """Acknowledged by two of two; nobody ever hears of it again."""
    lab = dead_keeper(SteppedTimeline)
    assert answers(lab) == [1, 1, 2, 0, 0]
    assert (lab.cluster.reached["hint-delivered"], lab.cluster.reached["hint-lost"]) == (2, 8)
