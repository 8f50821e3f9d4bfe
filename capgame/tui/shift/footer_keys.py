"""The shift screen's footer key hints, for each input mode: about five. The help has the rest."""

from __future__ import annotations

from capgame.game.session import Session
from capgame.i18n import tr_lazy
from capgame.render.actions import CLEAR_PLAN, INSPECT, PAGER, RETRY, RUN_PLAN, SKIP, STEP
from capgame.tui.preferences.keys import HELP_KEY, KeyHints
from capgame.tui.shift.move_draft import MoveDraft
from capgame.views.shift.decisions import is_only_watching, timing_matters
from capgame.views.shift.plan import PlanView
from capgame.views.shift.view import ShiftView

DEBRIEF_KEY = ("↵", tr_lazy("whatif.to-debrief"))
LOOK_BACK_KEY = ("←", tr_lazy("keys.go-back"))
TRAILING_KEYS = (HELP_KEY, ("esc", tr_lazy("keys.leave")))
REDESIGN_KEYS = (HELP_KEY, ("esc", tr_lazy("placement.key-redesign")))
IDLE_KEYS = (("space", tr_lazy("keys.pause")), ("-+", tr_lazy("keys.speed")), INSPECT, *TRAILING_KEYS)
LOST_KEYS = (DEBRIEF_KEY, LOOK_BACK_KEY, RETRY, *TRAILING_KEYS)
PICKING_KEYS = (
    ("↵", tr_lazy("keys.confirm")),
    ("tab", tr_lazy("keys.next")),
    ("esc", tr_lazy("keys.take-back")),
    HELP_KEY,
)
LATER_KEY = ("→", tr_lazy("planner.key-later"))
TIME_KEYS = (
    ("↵", tr_lazy("planner.key-plan")),
    ("←→", tr_lazy("planner.key-second")),
    ("shift+right", tr_lazy("planner.key-five")),
    ("0–9", tr_lazy("planner.key-type")),
    *PICKING_KEYS[2:],
)
TYPING_KEYS = (
    ("↵", tr_lazy("keys.run")),
    ("tab", tr_lazy("keys.complete")),
    ("↑↓", tr_lazy("keys.earlier")),
    ("esc", tr_lazy("keys.close")),
)
LEAVING_KEYS = (("y", tr_lazy("keys.leave")), ("esc", tr_lazy("keys.stay")))
WATCHING_KEYS = (
    ("space", tr_lazy("keys.pause")),
    ("-+", tr_lazy("keys.speed")),
    INSPECT,
    HELP_KEY,
    ("esc", tr_lazy("keys.plan")),
)


def pace_keys(session: Session, view: ShiftView) -> KeyHints:
    """Return the one or two hints that follow the pause key in a level."""
    if session.now and is_only_watching(session):
        return ((SKIP.key, tr_lazy("display.skip-to-result")),)
    if view.display is None:
        return SKIP, INSPECT
    keys = []
    pages = session.pages_between(-1, session.now)
    knows_something = view.forecast or pages
    if knows_something:
        keys.append(SKIP)
    if timing_matters(session):
        keys.append(STEP)
    elif len(pages) > 1 and not view.has_forecast:  # an earlier page may hold a clue
        keys.append(PAGER)
    return tuple(keys)


def with_plan_keys(keys: KeyHints, plan: PlanView) -> KeyHints:
    """Put the plan's keys in place of those for stepping through the night."""
    if not plan.has_moves:
        return keys
    plan_keys = RUN_PLAN, keys[0], ("↑↓", tr_lazy("planner.key-edit")), CLEAR_PLAN
    return *plan_keys, *(key for key in keys if key in (*TRAILING_KEYS, *REDESIGN_KEYS))


def picking_keys(picking: MoveDraft | None) -> tuple[tuple[str, str], ...]:
    """Return the hints shown while a move's arguments are being picked."""
    if picking is None:
        return PICKING_KEYS
    enter = ("↵", tr_lazy("keys.choose" if picking.ready_move is None else "keys.confirm"))
    if picking.may_end and not picking.is_complete:
        return (enter, ("space", tr_lazy("game.add-node")), *PICKING_KEYS[1:])
    if picking.accepts_text:
        return (enter, ("tab", tr_lazy("keys.an-example")), *PICKING_KEYS[2:])
    return (enter, *PICKING_KEYS[1:])
