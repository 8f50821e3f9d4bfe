"""The playground's keys for requests. The moves that have these keys in a level are in the menus."""

from __future__ import annotations

from textual.binding import Binding

from capgame.i18n import tr_lazy
from capgame.views.requests import MESSAGE_KEY, OTHER_UPDATE_KEY, READ_KEY, TRY_KEY, WRITE_KEY
from capgame.views.shift.view import ShiftView

CUT_KEY, HEAL_KEY, SHARE_KEY = "c", "h", "y"
ALL_ACTIONS_KEY = "A"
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


def nodes_by_digit(view: ShiftView) -> dict[int, str]:
    """Return the node that each digit opens, in order. n1 to n9 have their own, and other nodes take the free ones."""
    names = [node.name for node in view.nodes]
    digits = range(1, 10)
    nodes = {digit: f"n{digit}" for digit in digits if f"n{digit}" in names}
    free_digits = [digit for digit in digits if digit not in nodes]
    other_names = [name for name in names if name not in nodes.values()]
    nodes.update(zip(free_digits, other_names, strict=False))
    return dict(sorted(nodes.items()))
