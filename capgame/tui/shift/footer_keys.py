"""The shift screen's footer key hints, for each input mode."""

from __future__ import annotations

from capgame.i18n import tr_lazy
from capgame.render.actions import CLEAR_PLAN, HINT, INSPECT, RUN_PLAN, SKIP, STEP
from capgame.tui.preferences.keys import HELP_KEY, KeyHints
from capgame.tui.shift.move_draft import MoveDraft
from capgame.views.shift.plan import PlanView
from capgame.views.shift.view import ShiftView

REWIND_KEY, AGAIN_KEY = ("backspace", tr_lazy("keys.rewind")), ("ctrl+r", tr_lazy("keys.again"))
DEBRIEF_KEY = ("↵", tr_lazy("whatif.to-debrief"))
LOOK_BACK_KEY = ("←", tr_lazy("keys.go-back"))
RECALL_KEY = ("!", tr_lazy("game.stop-page"))
TRAILING_KEYS = (HELP_KEY, ("esc", tr_lazy("keys.leave")))
# The footer shows as many as fit; the rest are in the help.
IDLE_KEYS = (
    ("space", tr_lazy("keys.pause")),
    ("- +", tr_lazy("keys.speed")),
    ("tab", tr_lazy("keys.focus")),
    (":", tr_lazy("keys.command")),
    INSPECT,
    LOOK_BACK_KEY,
    AGAIN_KEY,
    *TRAILING_KEYS,
    SKIP,
    STEP,
)
NARROW_KEYS = (
    ("space", tr_lazy("keys.pause")),
    ("-+", tr_lazy("keys.speed")),
    ("←", tr_lazy("keys.rewind")),
    (":", tr_lazy("keys.type")),
    INSPECT,
    ("g", tr_lazy("keys.pager")),
    *TRAILING_KEYS,
)
LOST_KEYS = (
    ("space", tr_lazy("keys.pause")),
    REWIND_KEY,
    AGAIN_KEY,
    HINT,
    (":", tr_lazy("keys.type")),
    *TRAILING_KEYS,
)
DECIDED_KEYS = (
    (SKIP.key, tr_lazy("display.skip-to-result")),
    ("-+", tr_lazy("keys.speed")),
    ("←", tr_lazy("keys.rewind")),
    *TRAILING_KEYS,
)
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
    ("tab", tr_lazy("keys.focus")),
    INSPECT,
    HELP_KEY,
    ("esc", tr_lazy("keys.plan")),
)


def simple_keys(view: ShiftView, *, skips: bool, timing: bool, was_paged: bool, narrow: bool) -> KeyHints:
    """Return the hints of a level with `show` that follow the pause key."""
    details = ("*", tr_lazy("display.show-all" if view.is_simple else "display.show-less"))
    is_shown = {
        ("-+", tr_lazy("keys.speed")): not narrow,
        SKIP: skips,
        STEP: timing,
        ("←", tr_lazy("keys.rewind")): True,
        RECALL_KEY: was_paged,
        details: not (narrow and skips and timing),
    }
    return *(key for key, shown in is_shown.items() if shown), *TRAILING_KEYS


def with_plan_keys(keys: KeyHints, plan: PlanView) -> KeyHints:
    """Put the plan's keys in place of those for stepping through the night."""
    if not plan.has_moves:
        return keys
    own = RUN_PLAN, keys[0], ("↑↓", tr_lazy("planner.key-edit")), CLEAR_PLAN
    return *own, *(key for key in keys if key in (HINT, *TRAILING_KEYS))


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
