"""A machine that is slow because of a resync says so, and a probe tells what a primary's load is made of."""

from __future__ import annotations

from dataclasses import replace

from quotes import Heard, quote
from world import watched

from capgame.draw.canvas import Rect
from capgame.draw.inspector import draw_inspector
from capgame.draw.look import Look
from capgame.draw.shift import draw_shift
from capgame.levels.catalogue import find
from capgame.levels.level import night, nights_with, rings
from capgame.telling.scene import view
from capgame.words import say

S = 1_000_000
STAMPEDE = find("stampede")
COPIES = replace(STAMPEDE, seed=next(nights_with(STAMPEDE, "copies")))
PAGE = rings(night(COPIES))[0]
RECOVERY = ["page 1 + 0s shed dc 100", "page 1 + 1s tune resync-slots 1", "page 1 + 3s shed dc 0"]


def inspected(seen, name):
    canvas = Look().canvas(36, 16)
    draw_inspector(canvas, Rect(0, 0, 36, 16), seen, name)
    return Heard(canvas.text())


def test_a_replica_shows_how_far_its_resync_is_or_that_it_waits_for_a_slot():
    seen = view(watched(COPIES, PAGE + 4 * S, moves=RECOVERY))
    (going,) = (node for node in seen.nodes if node.resync and not node.resync.waits)
    waiting = [node.name for node in seen.nodes if node.resync and node.resync.waits]
    assert going.resync.percent == 100 * going.newest // seen.nodes[0].newest
    for size in ((120, 40), (80, 24)):
        screen = draw_shift(size, seen, Look()).text()
        assert say("screens.resync-chip", percent=going.resync.percent) in screen
        assert screen.count(say("screens.resync-chip-waits")) == len(waiting) == 3
    assert quote("screens.resync-going", percent=going.resync.percent) in inspected(seen, going.name)
    assert quote("screens.resync-waits") in inspected(seen, waiting[0])


def test_the_headline_names_the_resync_where_it_said_slow():
    said = Heard(view(watched(COPIES, PAGE + 7 * S, moves=RECOVERY)).headline.sentence)
    assert quote("trouble.resyncing", count=1) in said
    assert quote("trouble.resync-waiting", count=3) in said


def test_replicas_that_came_back_with_their_data_are_not_resyncing():
    hot = replace(STAMPEDE, seed=next(nights_with(STAMPEDE, "hot")))
    assert not any(node.resync for node in view(watched(hot, rings(night(hot))[0] + S)).nodes)
