"""The briefing screen: the strategy chooser and the detail pages.

A large canvas shows the scenario on the left and the plan on the right; a small one shows them as two pages. A hint is
drawn over the bottom of the page. A scenario that does not fit scrolls.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from functools import partial

from capgame.i18n import tr, tr_lazy
from capgame.render.briefing.chooser import draw_chooser
from capgame.render.briefing.cluster import draw_cluster
from capgame.render.briefing.contract import draw_contract
from capgame.render.briefing.latency import baseline_latency_height, draw_baseline_latency
from capgame.render.briefing.load import draw_load
from capgame.render.briefing.plan import draw_knobs, draw_outlook, knobs_height, outlook_height
from capgame.render.canvas import Canvas, ClickTarget, Rect, Span, spans_width
from capgame.render.footer import draw_footer, key_hint_spans
from capgame.render.indicators import star_spans
from capgame.render.screen import TALL_ROWS, WIDE_COLUMNS, draw_too_small_notice, is_too_small
from capgame.render.state import RenderState
from capgame.render.text import clip, pad, text_width, wrap, wrap_whole_sentences
from capgame.views.briefing.chooser import ChooserView
from capgame.views.briefing.details import BriefingView

STORY_PAGE, PLAN_PAGE, CHOOSER_PAGE = 0, 1, 2  # a large canvas shows the first two side by side


@dataclass(frozen=True, slots=True)
class BriefingState:
    """The player's position in the briefing: current page, selected knob and number of hints requested."""

    page: int = CHOOSER_PAGE
    product: int = 0  # index of the product whose cards are shown
    knob: int = 0
    hints: int = 0
    hint_open: bool = True  # it may cover the cards, so choosing one closes it
    nudge: bool = False  # the player tried to start without a strategy


def is_paged(width: int, height: int) -> bool:
    """Return whether the canvas is too small to show the scenario and the plan side by side."""
    return width < WIDE_COLUMNS or height < TALL_ROWS


def draw_briefing(
    size: tuple[int, int], brief: BriefingView, chooser: ChooserView, state: RenderState, briefing_state: BriefingState
) -> Canvas:
    canvas = state.canvas(*size)
    if is_too_small(*size):
        draw_too_small_notice(canvas)
        return canvas
    width = canvas.width
    bottom = canvas.height - 1
    page_area = Rect(1, 1, width - 2, bottom - 1)
    if briefing_state.page == CHOOSER_PAGE:
        product = chooser.products[briefing_state.product]
        draw_chooser(canvas, chooser, product, brief.knobs, briefing_state.knob, nudge=briefing_state.nudge)
        _draw_hint(canvas, page_area, chooser.hints, briefing_state)
    elif not is_paged(*size):
        left = (width - 4) * 29 // 60
        _draw_plan(canvas, Rect(left + 4, 2, width - left - 5, bottom - 2), brief, briefing_state)
        _draw_story_page(canvas, Rect(1, 2, left, bottom - 2), brief, chooser.hints, briefing_state)
    elif briefing_state.page == STORY_PAGE:
        _draw_story_page(canvas, page_area, brief, chooser.hints, briefing_state)
    else:
        _draw_plan(canvas, page_area, brief, briefing_state)
        _draw_hint(canvas, page_area, chooser.hints, briefing_state)
    _draw_title_row(canvas, brief, _tabs(chooser, briefing_state, pages=is_paged(*size)))
    draw_footer(canvas, state)
    return canvas


def _draw_story_page(
    canvas: Canvas, rect: Rect, brief: BriefingView, hints: Sequence[str], briefing_state: BriefingState
) -> None:
    hint_rows = _draw_hint(canvas, rect, hints, briefing_state)
    canvas.paste_scrollable(rect._replace(height=rect.height - hint_rows), _render_scenario(canvas, rect, brief))


def _render_scenario(canvas: Canvas, rect: Rect, brief: BriefingView) -> Canvas:
    """Return the story, cluster, load and contract in the most spacious layout that fits `rect`, if any does.

    The load is dropped before the contract, because the cluster section already shows part of it.
    """
    full = (draw_cluster, draw_load)
    bare = (draw_cluster, partial(draw_load, bare=True))
    minimal = (draw_cluster,)
    # (spacing, tight, rows per new feature, sections), from most to least spacious.
    layouts = (
        (1, False, 3, full), (0, False, 3, full), (0, True, 3, full), (0, True, 3, bare), (0, True, 1, full),
        (0, True, 1, bare), (0, True, 3, minimal), (0, True, 1, minimal),
    )  # fmt: skip
    area = Rect(0, 0, rect.width, rect.height)

    def draw(page: Canvas, layout: tuple[int, bool, int, Sequence[Callable[..., int]]]) -> int:
        spacing, tight, feature_rows, sections = layout
        return _draw_scenario_sections(page, area, brief, sections, spacing, feature_rows, tight=tight)

    empty = canvas.blank(rect.width, 0)  # drawing on it only measures
    scrolling_layout = layouts[1]
    layout = next((layout for layout in layouts if draw(empty, layout) <= rect.height), scrolling_layout)
    page = canvas.blank(rect.width, draw(empty, layout))
    draw(page, layout)
    return page


def _draw_scenario_sections(
    canvas: Canvas,
    rect: Rect,
    brief: BriefingView,
    sections: Sequence[Callable[..., int]],
    spacing: int,
    feature_rows: int,
    *,
    tight: bool,
) -> int:
    """Draw the story, new features, `sections` and the contract. Return the row below.

    `feature_rows` is the row limit for each new feature.
    """
    x = rect.x
    width = rect.width
    y = rect.y
    for line in wrap(brief.story, width - 1, 10):
        canvas.put(x + 1, y, line, canvas.palette.text, bold=True)
        y += 1
    y = _draw_new_features(canvas, x + 1, y + spacing, width - 1, brief, max_rows=feature_rows)
    for draw in sections:
        y = draw(canvas, x, y + spacing, width, brief, tight=tight)
    return draw_contract(canvas, x, y + spacing, width, brief, tight=tight)


def _draw_new_features(canvas: Canvas, x: int, y: int, width: int, brief: BriefingView, max_rows: int) -> int:
    """Draw the features this level introduces, or its lesson after a win. Return the row below."""
    palette = canvas.palette
    features = brief.novelties or (((tr("screens.learnt"), brief.lesson),) if brief.lesson else ())
    name_width = max((text_width(name) for name, _ in features), default=0)
    for name, description in features:
        label = [
            Span(" " + tr("screens.new") + " ", palette.background, True, palette.you),
            Span(f" {pad(name, name_width)}  ", palette.text, True),
        ]
        label = label if brief.novelties else [Span(f"{name}  ", palette.muted)]
        after = x + spans_width(label)
        canvas.put_spans(x, y, *label)
        for line in wrap_whole_sentences(description, x + width - after, max_rows, clauses=True) or wrap(
            description, x + width - after
        ):
            canvas.put(after, y, line, palette.data)
            y += 1
    return y


def _draw_plan(canvas: Canvas, rect: Rect, brief: BriefingView, briefing_state: BriefingState) -> None:
    """Draw the selected strategy, its knobs, latencies and forecast. Knob notes collapse to leave room for the bars."""
    par = "" if brief.par is None else tr("verdict.par", count=brief.par)
    canvas.heading(rect.x, rect.y, rect.width, tr("chooser.plan"), par)
    spacing = 1 if rect.height >= 30 else 0
    width = rect.width
    y = rect.y + 1
    for line in (line for text in brief.presets or (tr("chooser.no-plan-yet"),) for line in wrap(text, width - 1)):
        canvas.put(rect.x + 1, y, line, canvas.palette.text)
        y += 1
    y += spacing
    if brief.knobs:
        latency_rows = min(baseline_latency_height(brief.baseline_latencies), max(6, rect.height * 2 // 5))
        free_rows = rect.bottom - y - latency_rows - 2 * spacing
        # A small canvas reserves no rows for the forecast.
        free_rows -= outlook_height(brief.fault_forecasts) if spacing else 0
        rows = max(
            knobs_height(brief.knobs, width, briefing_state.knob), min(knobs_height(brief.knobs, width), free_rows)
        )
        y = draw_knobs(canvas, Rect(rect.x, y, width, rows), brief.knobs, briefing_state.knob) + spacing
    if brief.baseline_latencies:
        latency_area = Rect(rect.x, y, width, max(0, rect.bottom - y))
        y = draw_baseline_latency(canvas, latency_area, brief.baseline_latencies) + spacing
    draw_outlook(canvas, Rect(rect.x, y, width, max(0, rect.bottom - y)), brief.fault_forecasts)


def _draw_hint(canvas: Canvas, rect: Rect, hints: Sequence[str], briefing_state: BriefingState) -> int:
    """Draw the most recently requested hint in a box at the bottom of `rect`. Return the box's height."""
    count = min(briefing_state.hints, len(hints))
    if not (briefing_state.hints and briefing_state.hint_open):
        return 0
    palette = canvas.palette
    text = hints[count - 1] if count else tr("screens.no-hints")
    heading = tr("screens.hint-of", number=count, most=len(hints)) if count else tr("screens.hint")
    lines = wrap(text, rect.width - 4, max(1, rect.height - 2))
    y = rect.bottom - len(lines) - 1
    canvas.fill(rect.x, y, rect.width, len(lines) + 1, palette.you_band)
    for row, line in enumerate((heading, *lines), y):
        canvas.put(rect.x, row, "▌", palette.you, palette.you_band)
        canvas.put(rect.x + 2, row, line, palette.text, palette.you_band, bold=row == y)
    return len(lines) + 1


def _tabs(chooser: ChooserView, briefing_state: BriefingState, *, pages: bool) -> list[tuple[str, ClickTarget, bool]]:
    """Return `(label, click target, is open)` for each tab."""
    tabs = []
    for index, product in enumerate(chooser.products):
        label = f"{clip(product.name, 10)}{' ✓' if product.selected else ''}" if product.name else tr("chooser.tab")
        tabs.append(
            (label, ("product", str(index)), briefing_state.page == CHOOSER_PAGE and index == briefing_state.product)
        )
    if not pages:
        return [*tabs, (tr("keys.details"), ("page", str(STORY_PAGE)), briefing_state.page != CHOOSER_PAGE)]
    details = (tr("keys.details"), STORY_PAGE), (tr("screens.plan"), PLAN_PAGE)
    return [*tabs, *((label, ("page", str(page)), briefing_state.page == page) for label, page in details)]


def _draw_title_row(canvas: Canvas, brief: BriefingView, tabs: Sequence[tuple[str, ClickTarget, bool]]) -> None:
    """Draw the title and the tabs, and the seed and the best run as far as they fit."""
    palette = canvas.palette
    canvas.fill(0, 0, canvas.width, 1, palette.panel)
    night = [Span(tr("screens.night", night=brief.night), palette.muted)] if brief.night else []
    best = []
    if brief.best is not None:
        best = [
            Span("   " + tr("screens.best") + " ", palette.muted),
            Span(f"{brief.best.score} ", palette.text, True),
            *star_spans(canvas, brief.best.stars, hollow=brief.best.hollow_stars),
            *((Span("  "), *key_hint_spans(canvas, "y", tr_lazy("keys.share"))) if brief.best.is_replayable else ()),
        ]
    max_width = canvas.width - sum(text_width(label) + 2 for label, _, _ in tabs) - text_width(brief.level_number) - 7
    explained = [Span(tr("chooser.night-explained", night=span.text), palette.muted) for span in night]
    candidates = [*explained, *best], [*night, *best], night or best
    right = next((candidate for candidate in candidates if spans_width((*candidate, brief.title)) <= max_width), night)
    canvas.put_right(canvas.width - 2, 0, *right, bg=palette.panel)
    x = canvas.put(
        1, 0, clip(brief.title, max(1, max_width - spans_width(right))), palette.text, palette.panel, bold=True
    )
    x = canvas.put(x, 0, f"  {brief.level_number}".rstrip() + "  ", palette.muted, palette.panel)
    for label, meta, selected in tabs:
        fg, bg = (palette.background, palette.you) if selected else (palette.muted, palette.panel)
        x = canvas.put(x, 0, f" {label} ", fg, bg, bold=selected, meta=meta)
