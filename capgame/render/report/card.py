"""Export of a run as a 1200×630 SVG card for link previews and chats, with the result and the timeline."""

from __future__ import annotations

from collections.abc import Iterator

from capgame.game.decisions import describe_timed_move
from capgame.game.results.schema import RunResult
from capgame.game.runs import ScoredRun
from capgame.game.scoring.budgets import RunOutcome
from capgame.i18n import in_level_words, tr, tr_prose
from capgame.records.share_text import OUTCOME_LABELS, STARS_MAX
from capgame.render.palette import DARK_PALETTE
from capgame.render.report.capture import CapturedRun
from capgame.render.report.design import describe_other_settings
from capgame.render.report.html import escape_html
from capgame.render.report.svg import CELL_HEIGHT, CELL_WIDTH, canvas_to_svg
from capgame.render.report.timeline import draw_report_timeline
from capgame.render.text import clip_middle, text_width
from capgame.runtime.file_kinds import with_checksum_comment
from capgame.values.units import format_fraction
from capgame.views.debrief.ending import weakest_product
from capgame.views.timeline.finished import result_timeline
from capgame.views.wording.designs import describe_design
from capgame.views.wording.scenarios import describe_scenario

WIDTH = 1200
HEIGHT = 630
MARGIN = 64
TIMELINE_TOP, TIMELINE_HEIGHT = 298, 238
TIMELINE_COLUMNS, FEW_REGIONS_COLUMNS = 100, 76
MAX_CODE_LENGTH = 190  # longest share code that is practical to copy from an image
CODE_LINE_LENGTH = 95
SANS_FONTS = "system-ui, -apple-system, 'Segoe UI', 'DejaVu Sans', 'Noto Sans CJK SC', 'PingFang SC', sans-serif"
MONO_FONTS = "ui-monospace, Menlo, Consolas, 'DejaVu Sans Mono', monospace"
STAR_PATH = "M0-20 6-7 20-6 9 4 13 18 0 10-13 18-9 4-20-6-6-7Z"


@in_level_words
def social_card(captured: CapturedRun) -> str:
    background = f'<rect width="{WIDTH}" height="{HEIGHT}" fill="{DARK_PALETTE.background}"/>'
    parts = [
        *_heading_elements(captured),
        *_star_elements(captured.result, is_hollow=bool(captured.went_back)),
        *_budget_elements(captured.result),
        _timeline_element(captured.scored),
        *_footer_elements(captured),
    ]
    size = f'viewBox="0 0 {WIDTH} {HEIGHT}" width="{WIDTH}" height="{HEIGHT}"'
    svg_tag = f'<svg xmlns="http://www.w3.org/2000/svg" {size} font-family="{SANS_FONTS}">'
    return with_checksum_comment("\n".join([svg_tag, background, *parts, "</svg>", ""]))


def _svg_text(x: float, y: float, text: str, size: float, fill: str = DARK_PALETTE.text, **attributes: str) -> str:
    extra = "".join(f' {name.replace("_", "-")}="{value}"' for name, value in attributes.items())
    return f'<text x="{x:g}" y="{y:g}" font-size="{size:g}" fill="{fill}"{extra}>{escape_html(text)}</text>'


def _heading_elements(captured: CapturedRun) -> Iterator[str]:
    result = captured.result
    title = clip_middle(tr_prose(captured.level.title), 40, 20)
    yield _svg_text(MARGIN, 88, "capgame", 26, DARK_PALETTE.ok, font_weight="700")
    yield _svg_text(MARGIN, 172, title, min(76.0, 1_300 / max(1, text_width(title))), font_weight="700")
    subtitle = tr("pages.card-how", offer=result.offer, count=len(result.moves_done), seed=result.seed.strip())
    yield _svg_text(MARGIN, 220, clip_middle(subtitle, 60, 30), 27, DARK_PALETTE.muted)
    decisions = " · ".join(filter(None, [describe_scenario(result), *_describe_decisions(captured.scored)]))
    yield _svg_text(MARGIN, 250, clip_middle(decisions, 95, 20), 20, DARK_PALETTE.muted)
    right = WIDTH - MARGIN
    yield _svg_text(right, 172, str(result.score), 96, font_weight="700", text_anchor="end")
    yield _svg_text(right, 220, OUTCOME_LABELS[result.outcome], 27, DARK_PALETTE.muted, text_anchor="end")


def _describe_decisions(run: ScoredRun) -> list[str]:
    design = describe_design(run.planned.design) if run.planned.design else []
    moves = [describe_timed_move(move.text, move.at_us) for move in run.result.moves_done]
    return [*design, *describe_other_settings(run), *moves]


def _star_elements(result: RunResult, *, is_hollow: bool) -> Iterator[str]:
    """Yield the stars, of which a shift that was stopped early has none, and say why they are hollow."""
    if is_hollow:
        yield _svg_text(WIDTH - MARGIN - 164, 80, tr("records.assisted"), 21, DARK_PALETTE.muted, text_anchor="end")
    earned = result.stars
    for index in range(0 if result.outcome is RunOutcome.PENDING else STARS_MAX):
        x = WIDTH - MARGIN - 20 - 52 * (STARS_MAX - 1 - index)
        fill = DARK_PALETTE.unanswered if index < earned else DARK_PALETTE.chip
        paint = f'fill="none" stroke="{fill}" stroke-width="3"' if is_hollow and index < earned else f'fill="{fill}"'
        yield f'<path d="{STAR_PATH}" transform="translate({x} 72)" {paint}/>'


def _budget_elements(result: RunResult) -> Iterator[str]:
    width = (WIDTH - 2 * MARGIN - 40) // 2
    budgets = ((tr("common.uptime"), result.uptime), (tr("common.truth"), result.truth))
    for index, (name, budget) in enumerate(budgets):
        left = MARGIN + index * (width + 40)
        yield _svg_text(left, 284, name, 21, font_weight="700")
        text = tr("pages.card-promised", value=format_fraction(budget.value), slo=format_fraction(budget.slo))
        colour = DARK_PALETTE.fault if budget.overspent else DARK_PALETTE.muted
        yield _svg_text(left + width, 284, text, 21, colour, text_anchor="end")


def _timeline_element(run: ScoredRun) -> str:
    """Return the timeline of the product that the result is about. That of few regions has larger cells."""
    view = result_timeline(run, weakest_product(run.result))
    columns = FEW_REGIONS_COLUMNS if len(view.rows) <= 2 else TIMELINE_COLUMNS
    scale = (WIDTH - 2 * MARGIN) / (columns * CELL_WIDTH)
    rows = int(TIMELINE_HEIGHT / (scale * CELL_HEIGHT))
    canvas = draw_report_timeline(view, (), DARK_PALETTE, columns, rows).canvas
    top = TIMELINE_TOP + (TIMELINE_HEIGHT - canvas.height * CELL_HEIGHT * scale) / 2
    picture = canvas_to_svg(canvas, DARK_PALETTE.text, DARK_PALETTE.background)
    return f'<g transform="translate({MARGIN} {top:.0f}) scale({scale:.3f})">{picture}</g>'


def _footer_elements(captured: CapturedRun) -> Iterator[str]:
    """Yield the share code if it is short enough to retype, else any command that plays the same seed."""
    code = captured.code
    if not 0 < len(code) <= MAX_CODE_LENGTH:
        code = f"capgame {captured.play_arguments}" if captured.play_arguments else ""
    for line, start in enumerate(range(0, len(code), CODE_LINE_LENGTH)):
        yield _svg_text(
            MARGIN,
            570 + 26 * line,
            code[start : start + CODE_LINE_LENGTH],
            18.5,
            DARK_PALETTE.muted,
            font_family=MONO_FONTS,
        )
