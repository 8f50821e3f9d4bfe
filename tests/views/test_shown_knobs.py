"""The knobs that the shift shows are those that its help explains."""

from dataclasses import replace

import pytest

from capgame.game.config import configure_run
from capgame.game.session import Session
from capgame.levels.catalogue import find_level
from capgame.views.preview.help import describe_knobs
from capgame.views.shift.builder import build_shift_view
from tests.support.shift_moments import run


@pytest.mark.parametrize(("name", "offer"), [("two-out-of-three", "all"), ("scan-now-ask-later", "strict")])
def test_help_explains_the_knobs_on_the_screen(name, offer):
    session = run(name, offer, "", 1)
    assert [knob.name for knob in build_shift_view(session).shown_knobs] == ["r", "w"]
    assert {"r", "w"} <= dict(describe_knobs(session.config)).keys()


def test_a_switch_that_is_on_is_shown_and_explained():
    level = find_level("scan-now-ask-later")
    level = replace(level, moves=replace(level.moves, knobs=()))  # or only those would be shown
    offer = level.offers[0]
    presets = tuple((name, "on" if name == "sloppy" else value) for name, value in offer.presets)
    setting = configure_run(replace(level, offers=(replace(offer, presets=presets),)), offer=offer.name)
    assert "sloppy" in [knob.name for knob in build_shift_view(Session(setting, kernel="stepped")).shown_knobs]
    assert "sloppy" in dict(describe_knobs(setting))
