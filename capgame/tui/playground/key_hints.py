"""The playground's footer: about eight keys, for what makes sense now. The menus and the help have the rest."""

from __future__ import annotations

from typing import NamedTuple

from capgame.i18n import tr, tr_lazy
from capgame.render.shift.playground_top import STRATEGY_KEY
from capgame.tui.playground.request_keys import ALL_ACTIONS_KEY, CUT_KEY, HEAL_KEY, JUST_AFTER_KEY, nodes_by_digit
from capgame.tui.preferences.keys import BACK_KEY, HELP_KEY, HOME_KEY, KeyHints
from capgame.views.requests import MESSAGE_KEY, TRY_KEY
from capgame.views.shift.view import ShiftView

MORE_KEYS = (ALL_ACTIONS_KEY, tr_lazy("playground.more")), HELP_KEY


class HintContext(NamedTuple):
    is_narrow: bool
    is_running: bool
    has_faults: bool
    is_mid_step: bool  # without traffic, a step is playing or messages are in flight
    has_acted: bool  # without traffic, a step or a move has been taken
    offers_drafts: bool  # nothing has happened yet, and there are earlier playgrounds
    goes_back: bool  # leaving returns to the screen below, and not home


def footer_keys(view: ShiftView, context: HintContext) -> KeyHints:
    """Return the hints for the present situation. A narrow screen leaves out one or two."""
    fault, nodes = map_keys(view, has_faults=context.has_faults)
    clock = "space", tr("keys.pause" if context.is_running else "experiment.run")
    strategy = STRATEGY_KEY, tr("playground.strategy")
    compare = "V", tr("playground.compare")
    customers = "G", tr("experiment.customers" if view.is_experiment else "experiment.no-customers")
    just_after = JUST_AFTER_KEY, tr("experiment.just-after")
    last = *MORE_KEYS, BACK_KEY if context.goes_back else HOME_KEY

    def if_wide(*hints: tuple[str, str]) -> KeyHints:
        return () if context.is_narrow else hints

    if not view.is_experiment:
        return clock, fault, *if_wide(nodes, strategy), compare, customers, *last
    if context.is_mid_step:
        step = "→", tr("experiment.step-key")
        message = MESSAGE_KEY, tr("experiment.message")
        return clock, step, message, just_after, fault, nodes, *MORE_KEYS
    if context.has_acted:
        undo = "ctrl+z", tr("keys.undo")
        return fault, nodes, just_after, compare, *if_wide(undo, customers), *last
    examples = TRY_KEY, tr("experiment.try")
    cluster = "W", tr("keys.cluster")
    opening = ("E", tr("playground.earlier")) if context.offers_drafts else customers
    return fault, nodes, examples, strategy, *if_wide(cluster), opening, *last


def map_keys(view: ShiftView, *, has_faults: bool) -> KeyHints:
    """Return the key to cut or to heal, and those that choose a node."""
    fault = (HEAL_KEY, tr("experiment.heal")) if has_faults else (CUT_KEY, tr("experiment.cut"))
    if view.products:  # the digits choose those
        return fault, ("tab", tr("playground.a-node"))
    first, *others = nodes_by_digit(view)
    digits = f"{first}–{others[-1]}" if others else str(first)
    return fault, (digits, tr("playground.a-node"))
