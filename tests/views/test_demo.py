"""The demo behind "How it works" shows what the engine did."""

from __future__ import annotations

from contextlib import closing
from dataclasses import replace

import pytest
from clipping import watch_for_clipping

from capgame.game.config import configure_run
from capgame.game.demo import StrategyDemo
from capgame.i18n import PSEUDO_LANGUAGE, tr, using_language
from capgame.levels.catalogue import find_level
from capgame.render.briefing.demo import draw_demo, frame_count
from capgame.render.state import RenderState
from capgame.strategies.knob import FailureMode
from capgame.views.briefing.chooser import LevelExperience, chooser_view
from capgame.views.briefing.demo import demo_step_view

HARM = {FailureMode.NONE: ".", FailureMode.UNANSWERED: "-", FailureMode.WRONG: "x"}
# Registers: write west, read east, cut, write west, read east, write east, heal, read east.
OFFERS = [
    ("sold-out", "raft", "....--.."),
    ("sold-out", "crdt", "....x..."),
    ("two-rooms", "pb-async", "....x-.."),
    ("keep-the-receipt", "async", "....--.."),
    ("keep-the-receipt", "sync", "...---.."),
    ("two-out-of-three", "majority", "....--.."),
    ("two-out-of-three", "all", "...-.-.."),  # the write of 2 was never confirmed, so 1 is still correct
    ("somebody-elses-disk", "strict", "....--.."),
    ("somebody-elses-disk", "sloppy", "....x..x"),
    ("chain-gang", "chain", "....--.."),
    ("go-on-without-me", "chain", "...---.."),
    ("not-for-the-boss", "causal", "....x..."),
    ("the-last-seat", "escrow", ".....-x.."),  # the third reservation in the east finds its share used up
]


def steps(setting):
    with closing(StrategyDemo(setting)) as demo:
        return [demo_step_view(demo, index) for index in range(len(demo.script))]


@pytest.mark.parametrize(("level", "offer", "harms"), OFFERS)
@pytest.mark.slow
def test_demo_outcomes_follow_the_knobs_and_fit_the_smallest_screen(level, offer, harms):
    level = find_level(level)
    (product,) = chooser_view(level, {"": offer}, LevelExperience()).products
    with closing(StrategyDemo(configure_run(level, offer=offer))) as demo:
        for language in ("zh_CN", PSEUDO_LANGUAGE):
            with using_language(language), watch_for_clipping() as cuts:
                views = [demo_step_view(demo, index) for index in range(len(demo.script))]
                for view in views:
                    cuts.look(draw_demo((80, 24), product.selected, "", view, frame_count(view), RenderState()))
            assert not cuts.found, "\n".join(cuts.found.values())
    assert "".join(HARM[view.harm] for view in views) == harms


def test_demo_confirms_a_write_before_or_after_replication_as_the_knob_says():
    level = replace(find_level("two-rooms"), plan_knobs=("replication",))
    labels = {
        replication: [
            arrow.label for arrow in steps(configure_run(level, knobs={"replication": replication}))[0].arrows
        ]
        for replication in ("async", "sync")
    }
    copy, ack, ok = tr("messages.label.copy"), tr("messages.label.ack"), tr("demo.ok")
    assert labels == {"async": ["x=1", ok, copy], "sync": ["x=1", copy, ack, ok]}


def test_demo_replicas_differ_from_the_cut_until_the_heal():
    views = steps(configure_run(find_level("sold-out"), offer="crdt"))
    assert [any(arrow.lost for arrow in view.arrows) for view in views] == [0, 0, 0, 1, 0, 1, 0, 0]
    assert [node.value for node in views[5].after] == ["x=2", "x=2", "x=3"]
    assert [node.value for node in views[6].after] == ["x=3"] * 3
