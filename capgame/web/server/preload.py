"""Imported once by the fork server, so that all game processes share these modules."""

from __future__ import annotations

from importlib import import_module

from capgame.runtime import gc

PRELOADED_MODULES = (
    "capgame.render.shift.screen",
    "capgame.game.results.builder",
    "capgame.game.headless",
    "capgame.analyses.reruns.keeper",
    "capgame.analyses.reruns.turns",
    "capgame.views.playback.result",
    "capgame.tui.briefing.screen",
    "capgame.tui.home.screen",
    "capgame.tui.lookback.screen",
    "capgame.tui.debrief.screen",
    "capgame.tui.shift.screen",
    "capgame.web.server.game_process",
)

with gc.gc_paused():
    for name in PRELOADED_MODULES:
        import_module(name)
gc.collect_less_often()  # a collection writes to every object, which would unshare their pages
