"""The playground's keys for requests, and its hints. The moves that have these keys in a level are in the menus."""

from __future__ import annotations

from textual.binding import Binding

from capgame.i18n import tr, tr_lazy
from capgame.render.shift.playground_top import STRATEGY_KEY
from capgame.tui.preferences.keys import BACK_KEY, HELP_KEY, HOME_KEY, KeyHints
from capgame.views.requests import MESSAGE_KEY, OTHER_UPDATE_KEY, READ_KEY, TRY_KEY, WRITE_KEY
from capgame.views.shift.view import ShiftView

CUT_KEY, HEAL_KEY, SHARE_KEY = "c", "h", "y"
JUST_AFTER_KEY, FOLLOW_KEY, CLEAR_KEY = ",", "U", "0"
TAKEN_KEYS = (WRITE_KEY, OTHER_UPDATE_KEY, READ_KEY, CUT_KEY, HEAL_KEY, TRY_KEY, SHARE_KEY, MESSAGE_KEY)

REQUEST_BINDINGS = (
    Binding(WRITE_KEY, f"send('{WRITE_KEY}')", tr_lazy("experiment.key-write"), id="build.write"),
    Binding(READ_KEY, f"send('{READ_KEY}')", tr_lazy("experiment.key-read"), id="build.read"),
    Binding(OTHER_UPDATE_KEY, f"send('{OTHER_UPDATE_KEY}')", tr_lazy("experiment.key-other"), id="build.other_update"),
    Binding(CUT_KEY, "cut", tr_lazy("playground.partition"), id="build.cut_now"),
    Binding(HEAL_KEY, "heal", tr_lazy("experiment.key-heal"), id="build.heal"),
    Binding("tab", "next_node(1)", tr_lazy("experiment.key-node"), id="build.next_node"),
    Binding("shift+tab", "next_node(-1)", tr_lazy("keys.previous-focus"), id="build.previous_node"),
)


def own_actions(view: ShiftView) -> KeyHints:
    """Return the simulated playground's part of the action bar."""
    common = (STRATEGY_KEY, tr("playground.strategy")), ("V", tr("playground.compare"))
    if view.is_experiment:
        return (TRY_KEY, tr("experiment.try")), *common, ("G", tr("experiment.customers"))
    return *common, ("G", tr("experiment.no-customers")), (TRY_KEY, tr("experiment.try"))


def footer_keys(
    view: ShiftView, *, running: bool, offers_drafts: bool, narrow: bool, goes_back: bool = False
) -> KeyHints:
    clock = ("space", tr("keys.pause" if running else "experiment.run"))
    speed, step = ("-+", tr("keys.speed")), ("→", tr("experiment.step-key"))
    menu = () if view.products else ((f"1–{min(9, len(view.nodes))}".removesuffix("–1"), tr("experiment.node-menu")),)
    undo = ("E", tr("playground.earlier")) if offers_drafts else ("ctrl+z", tr("keys.undo"))
    wide = () if narrow else (("W", tr("keys.the-cluster")), ("ctrl+s", tr("keys.save")))
    leave = BACK_KEY if goes_back else HOME_KEY
    share = SHARE_KEY, tr("experiment.key-share")
    return clock, step if view.is_experiment else speed, *menu, undo, share, *wide, HELP_KEY, leave
