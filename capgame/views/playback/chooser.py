"""Builds the choice page's view. Its limits and its map come from sessions whose clock stays at 0:00.

No simulated time passes here, so a screen may call this directly.
"""

from __future__ import annotations

from collections.abc import Mapping

from capgame.analyses.budgets import night_budgets, possible_budgets
from capgame.levels.forecast import as_announced
from capgame.levels.level import Level
from capgame.levels.offer_names import offer_names_by_product
from capgame.views.briefing.cards import find_matching_offer
from capgame.views.briefing.chooser import ChooserView, LevelExperience, build_chooser_view
from capgame.views.briefing.limits import LimitsView, limits_view
from capgame.views.playback.start import start_view


def chooser_view(level: Level, picks: Mapping[str, str], experience: LevelExperience, night: str = "") -> ChooserView:
    """Return the chooser. `picks` maps each product that has a selection to the name of its offer."""
    picked = find_matching_offer(as_announced(level, night), picks)
    knobs = experience.knobs.get(picked.name) or {}
    openings = []
    for index, product in enumerate(offer_names_by_product(picked)):
        budgets = [by_product[index] for by_product in possible_budgets(level, night)]
        start = None if level.placement else start_view(level, picked.name, knobs, index, is_picked=product in picks)
        openings.append((limits_view(level, index, budgets), start))
    return build_chooser_view(level, picks, experience, night, openings)


def scenario_limits(scenario: Level, night: str, product: int) -> LimitsView:
    """Return a product's exact limits in one scenario of a drill. They follow that scenario's requests."""
    return limits_view(scenario, product, [night_budgets(scenario, night)[product]])
