"""The actions that several modes share. Each has one key and one name, for bindings, hints and help alike."""

from __future__ import annotations

from typing import NamedTuple

from capgame.i18n import tr_lazy
from capgame.render.glyphs import ENTER


class Action(NamedTuple):
    """It is also its own key hint."""

    key: str  # as it is shown
    name: str


STEP = Action("→", tr_lazy("keys.step"))
SKIP = Action("j", tr_lazy("display.skip"))
RUN_PLAN = Action("k", tr_lazy("planner.key-run"))
RETRY = Action("ctrl+r", tr_lazy("keys.again"))
CLEAR_PLAN = Action("0", tr_lazy("planner.key-clear"))
WATCH = Action("v", tr_lazy("keys.watch"))
GO_ON = Action(ENTER, tr_lazy("keys.go-on"))  # a hint may say where it leads instead
INSPECT = Action("i", tr_lazy("keys.inspect"))
PAGER = Action("g", tr_lazy("keys.pager"))
WHAT_IF = Action("w", tr_lazy("whatif.key"))
SHARE = Action("y", tr_lazy("keys.share"))
EXPLAIN = Action("e", tr_lazy("tradeoff.what-happened"))
DETAILS = Action("d", tr_lazy("keys.details"))
HINT = Action("h", tr_lazy("keys.hint"))
