"""The bottom rows of a debrief page: the other strategies on offer and the keys for what to do next."""

from __future__ import annotations

from collections.abc import Sequence

from capgame.i18n import tr
from capgame.render.canvas import Canvas, ClickTarget, Span
from capgame.render.footer import draw_key_hints
from capgame.render.state import RenderState
from capgame.render.text import clip_middle, text_width
from capgame.views.debrief.view import DebriefView, OfferView

ChoiceKeys = tuple[tuple[str, str], ...]


def draw_choices(
    canvas: Canvas, report: DebriefView, state: RenderState, choices: ChoiceKeys, *, named: bool = False
) -> int:
    """Draw the offers, the `choices` keys and the footer. Return the first row they use.

    Set `named` if the page shows the full names of the offers elsewhere.
    """
    label = tr("tradeoff.same-night-explained")
    if _fit_offer_names(report.offers, canvas.width - text_width(label) - 4) != [offer.name for offer in report.offers]:
        label = tr("tradeoff.same-night-with")
    draw_offer_row(canvas, 1, canvas.height - 3, label, report.offers, named=named)
    for y, keys in ((canvas.height - 2, choices), (canvas.height - 1, state.keys)):
        row = state.canvas(canvas.width, 1)
        draw_key_hints(row, keys)
        canvas.paste(0, y, row)
    return canvas.height - 2 - (len(report.offers) > 1)


def draw_offer_row(
    canvas: Canvas, x: int, y: int, label: str, offers: Sequence[OfferView], *, named: bool = False
) -> None:
    """Draw a row such as `same night with   1  raft    2  pb-async`, or nothing if there are fewer than two offers."""
    if len(offers) < 2:
        return
    palette = canvas.palette
    names = _fit_offer_names(offers, canvas.width - x - text_width(label) - 3)
    if not named and any("…" in name for name in names):  # drop the label to make space for the names
        names = _fit_offer_names(offers, canvas.width - x - 1)
    else:
        x = canvas.put(x, y, label, palette.muted) + 2
    for offer, short_name in zip(offers, names, strict=True):
        meta: ClickTarget = ("offer", offer.offer or offer.name)
        name = f"[{short_name}]" if offer.chosen else f" {short_name} "
        x = canvas.put_spans(
            x, y, Span(f" {offer.key} ", palette.background, True, palette.you, meta),
            Span(f" {name}", palette.text if offer.chosen else palette.data, offer.chosen, None, meta),
            Span(tr("screens.new") if offer.newly_unlocked else "", palette.you, bold=True),
        ) + 2  # fmt: skip


def _fit_offer_names(offers: Sequence[OfferView], width: int) -> list[str]:
    """Return the offer names, shortened in the middle if necessary because their ends distinguish them."""
    keys_width = sum(text_width(f" {offer.key}    ") + 3 * offer.newly_unlocked for offer in offers)
    max_width = width - keys_width - 2 * (len(offers) - 1)
    names = [offer.name for offer in offers]
    if sum(map(text_width, names)) > max_width:
        width = max(3, max_width // max(1, len(names)))
        names = [clip_middle(name, width, width // 2) for name in names]
    return names
