"""The top of the home screen: the logo, the tagline, the player's totals and the list of campaigns."""

from __future__ import annotations

from capgame.i18n import tr
from capgame.render.canvas import Span
from capgame.render.flow import SPACER, StyledText, join_styled, unbroken
from capgame.render.glyphs import RenderMode
from capgame.views.home import HomeView

# The rows of the logo, left and right of the partition line.
_LOGO = (("", ""), ("█▀▀ ▄▀█ █▀█", "█▀▀ ▄▀█ █▀▄▀█ █▀▀"), ("█▄▄ █▀█ █▀▀", "█▄█ █▀█ █ ▀ █ ██▄"), ("", ""))
_ASCII_LOGO = (("", ""), ("", ""), ("C A P", "G A M E"), ("", ""))  # half blocks have no shape in ASCII
_PARTITION_LINE = "╲╱╲╱"


def logo_rows(ink: RenderMode) -> list[StyledText]:
    """Return four rows of equal width."""
    rows = _ASCII_LOGO if ink is RenderMode.ASCII else _LOGO
    left_width, right_width = map(len, rows[2])
    return [
        [
            Span(f" {left:{left_width}} ", bold=True),
            Span(cut, "fault", True),
            Span(f" {right:{right_width}}", bold=True),
        ]
        for (left, right), cut in zip(rows, _PARTITION_LINE, strict=True)
    ]


def large_masthead(home: HomeView, ink: RenderMode) -> StyledText:
    top, first, second, bottom = logo_rows(ink)
    earned, total = home.achievements
    achievements = [Span(str(earned), bold=True), Span(" " + tr("screens.of-deeds", deeds=total), "muted")]
    rows = (
        top,
        [first, Span(f"   {tr('screens.tagline-1')}", "muted"), SPACER, _star_count(home)],
        [second, Span(f"   {tr('screens.tagline-2')}", "muted"), SPACER, achievements if earned else ""],
        bottom,
    )
    return join_styled("\n", rows)


def small_masthead(home: HomeView) -> StyledText:
    name = [Span("CAP", bold=True), Span("╱", "fault", bold=True), Span("GAME", bold=True)]
    legend = [Span("▲", "you"), Span(" " + tr("screens.fewest-legend"), "muted")]
    has_legend = home.stars and not any(station.builds_on for station in home.stations)
    return [name, "  ", legend if has_legend else Span(tr("screens.tagline-short"), "muted"), SPACER, _star_count(home)]


def campaign_tabs(home: HomeView) -> StyledText:
    """Brackets mark the campaign on screen, so that it is visible without colour."""
    tabs = (
        Span(f"[{pack.title}]", "you", bold=True)
        if pack.id == home.campaign
        else Span(f" {pack.title} ", "muted", meta=("pack", pack.id))
        for pack in home.packs
    )
    return join_styled(" ", map(unbroken, tabs))


def _star_count(home: HomeView) -> StyledText:
    count = f"★ {home.stars - home.hollow_stars}" + (f" + ✧ {home.hollow_stars}" if home.hollow_stars else "")
    return unbroken([Span(count, bold=True), Span(" " + tr("screens.of-most", most=home.max_stars), "muted")])
