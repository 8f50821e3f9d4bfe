"""The playground's footer: about eight keys, for what makes sense now. The menus and the help have the rest."""

from __future__ import annotations

from typing import NamedTuple

from capgame.i18n import tr, tr_lazy
from capgame.render.shift.playground_top import STRATEGY_KEY
from capgame.tui.playground.request_keys import ALL_ACTIONS_KEY, CUT_KEY, HEAL_KEY, JUST_AFTER_KEY
from capgame.tui.preferences.keys import HELP_KEY, KeyHints
from capgame.views.requests import MESSAGE_KEY, TRY_KEY
from capgame.views.shift.view import ShiftView

LAST_KEYS = (ALL_ACTIONS_KEY, tr_lazy("playground.more")), HELP_KEY


class HintContext(NamedTuple):
    is_narrow: bool
    is_running: bool
    has_faults: bool
    is_mid_step: bool  # without traffic, a step is playing or messages are in flight
    has_acted: bool  # without traffic, a step or a move has been taken
    offers_drafts: bool  # nothing has happened yet, and there are earlier playgrounds


def footer_keys(view: ShiftView, context: HintContext) -> KeyHints:
    on_map = map_keys(view, has_faults=context.has_faults)
    clock = "space", tr("keys.pause" if context.is_running else "experiment.run")
    strategy = STRATEGY_KEY, tr("playground.strategy")
    compare = "V", tr("playground.compare")
    customers = "G", tr("experiment.customers")
    if_wide = () if context.is_narrow else (strategy,)  # the title row leads there too
    if not view.is_experiment:
        return clock, *on_map, *if_wide, compare, ("G", tr("experiment.no-customers")), *LAST_KEYS
    if context.is_mid_step:
        step = "→", tr("experiment.step-key")
        message = MESSAGE_KEY, tr("experiment.message")
        just_after = JUST_AFTER_KEY, tr("experiment.just-after")
        return clock, step, message, just_after, *on_map, *LAST_KEYS
    if context.has_acted:
        return *on_map, ("ctrl+z", tr("keys.undo")), *if_wide, compare, customers, *LAST_KEYS
    cluster = "W", tr("keys.cluster")
    opening = ("E", tr("playground.earlier")) if context.offers_drafts else customers
    return *on_map, (TRY_KEY, tr("experiment.try")), strategy, cluster, opening, *LAST_KEYS


def map_keys(view: ShiftView, *, has_faults: bool) -> KeyHints:
    """Return the key to cut or to heal, and those that choose a node."""
    fault = (HEAL_KEY, tr("experiment.heal")) if has_faults else (CUT_KEY, tr("experiment.cut"))
    if view.products:  # the digits choose those
        return fault, ("tab", tr("playground.a-node"))
    digits = f"1–{min(9, len(view.nodes))}".removesuffix("–1")
    return fault, (digits, tr("playground.a-node"))
