"""Export of a run as a 1200×630 SVG card for link previews and chats, with the result and both budgets over time."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import accumulate

from capgame.game.decisions import describe_timed_move
from capgame.game.results.schema import RunResult, TimelineRow
from capgame.game.runs import ScoredRun
from capgame.game.scoring.budgets import RunOutcome
from capgame.i18n import in_level_words, tr, tr_prose
from capgame.records.share_text import OUTCOME_LABELS, STARS_MAX
from capgame.render.palette import DARK_PALETTE
from capgame.render.report.budget_history import budgets_over_time
from capgame.render.report.capture import CapturedRun
from capgame.render.report.design import describe_other_settings
from capgame.render.report.html import escape_html
from capgame.render.text import clip_middle, text_width
from capgame.runtime.file_kinds import with_checksum_comment
from capgame.values.units import WHOLE_PPM, format_fraction
from capgame.views.wording.designs import describe_design

WIDTH = 1200
HEIGHT = 630
MARGIN = 64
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
        *_budget_elements(captured),
        *_served_bars(captured.result.timeline),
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
    decisions = " · ".join(_describe_decisions(captured.scored))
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


def _budget_elements(captured: CapturedRun) -> Iterator[str]:
    instants = range(0, captured.level.duration_us + 1, max(1, captured.level.duration_us // 200))
    history = budgets_over_time(captured.run.service, instants)
    width = (WIDTH - 2 * MARGIN - 40) // 2
    budgets = (
        (tr("common.uptime"), captured.result.uptime, DARK_PALETTE.unanswered),
        (tr("common.truth"), captured.result.truth, DARK_PALETTE.wrong),
    )
    for index, (name, budget, colour) in enumerate(budgets):
        left = MARGIN + index * (width + 40)
        yield _svg_text(left, 284, name, 21, font_weight="700")
        text = tr("pages.card-promised", value=format_fraction(budget.value), slo=format_fraction(budget.slo))
        yield _svg_text(left + width, 284, text, 21, DARK_PALETTE.muted, text_anchor="end")
        yield from _budget_chart([row[index] for row in history], left, 300, width, 84, colour)


def _budget_chart(
    left_ppm: Sequence[int], x: float, y: float, width: float, height: float, colour: str
) -> Iterator[str]:
    """Yield an area chart of the remaining budget, with the spent part shaded above it."""
    step = width / max(1, len(left_ppm) - 1)
    points = [f"{x + step * i:.1f} {y + height * (1 - max(0, ppm) / WHOLE_PPM):.1f}" for i, ppm in enumerate(left_ppm)]
    yield f'<rect x="{x}" y="{y}" width="{width}" height="{height}" fill="{colour}" opacity="0.4"/>'
    yield f'<path d="M{x} {y + height}L{"L".join(points)}L{x + width} {y + height}Z" fill="{DARK_PALETTE.background}"/>'
    yield f'<path d="M{x} {y + height}L{"L".join(points)}L{x + width} {y + height}Z" fill="{DARK_PALETTE.ok_fill}"/>'
    yield f'<path d="M{"L".join(points)}" fill="none" stroke="{DARK_PALETTE.ok}" stroke-width="3"/>'


def _served_bars(rows: Sequence[TimelineRow]) -> Iterator[str]:
    """Yield a stacked bar per second: correct, wrong, and not served in time."""
    peak = max((row.offered for row in rows), default=0) or 1
    step = (WIDTH - 2 * MARGIN) / max(1, len(rows))
    for index, row in enumerate(rows):
        wrong = row.wrong - row.waived
        correct = max(0, row.in_time - wrong)
        heights = [96 * count / peak for count in (correct, wrong, max(0, row.offered - correct - wrong))]
        tops = [512 - top for top in accumulate(heights)]
        for top, height, colour in zip(
            tops, heights, (DARK_PALETTE.ok_fill, DARK_PALETTE.wrong, DARK_PALETTE.unanswered), strict=True
        ):
            if height:
                x = MARGIN + index * step
                bar_width = max(0.5, step - 1)
                yield f'<rect x="{x:.1f}" y="{top:.1f}" width="{bar_width:.1f}" height="{height:.1f}" fill="{colour}"/>'


def _footer_elements(captured: CapturedRun) -> Iterator[str]:
    """Yield the share code if it is short enough to retype, else any command that plays the same seed."""
    code = captured.code
    if not 0 < len(code) <= MAX_CODE_LENGTH:
        code = f"capgame {captured.play_arguments}" if captured.play_arguments else ""
    for line, start in enumerate(range(0, len(code), CODE_LINE_LENGTH)):
        yield _svg_text(
            MARGIN,
            558 + 26 * line,
            code[start : start + CODE_LINE_LENGTH],
            18.5,
            DARK_PALETTE.muted,
            font_family=MONO_FONTS,
        )
