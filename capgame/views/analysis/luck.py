"""Words for a lucky win."""

from __future__ import annotations

from collections.abc import Mapping

from capgame.game.headless import RunChoices
from capgame.i18n import tr
from capgame.views.analysis.claims import LostOnOtherNights, Statement


def describe_luck(won_by_night: Mapping[RunChoices, bool]) -> str:
    """Say how a win's choices go on other nights, if they lose most of them; otherwise return ""."""
    lost = sum(not won for won in won_by_night.values())
    if 2 * lost <= len(won_by_night):
        return ""
    text = tr("lesson.lucky", lost=lost, count=len(won_by_night))
    return Statement(text, LostOnOtherNights(tuple(won_by_night), lost))
