"""The home screen: the campaign map and, below it, the selected level.

A campaign without acts also lists the other game modes. Once all of On Call is won, the screen lists the remaining
goals.
"""

from __future__ import annotations

from collections.abc import Sequence

from capgame.i18n import join_names, tr, tr_around, tr_lazy
from capgame.levels.campaign import has_acts
from capgame.render.canvas import Canvas, Rect, Span, spans_width
from capgame.render.footer import draw_footer, key_hint_spans
from capgame.render.glyphs import RenderMode
from capgame.render.home.campaign_map import draw_campaign, draw_pack_tabs
from capgame.render.indicators import star_spans
from capgame.render.screen import TALL_ROWS, WIDE_COLUMNS, draw_too_small_notice, is_too_small
from capgame.render.state import RenderState
from capgame.render.text import clip, first_that_fits, pad, text_width, wrap, wrap_whole_sentences
from capgame.views.home import HomeView
from capgame.week import NIGHTS, WON_MARK

_MY_LEVELS_WIDTH = 44  # columns for the titles of the player's levels
_MODE_NAME_WIDTH_MAX = 19  # fits a third of the smallest screen


def draw_home(size: tuple[int, int], home: HomeView, state: RenderState) -> Canvas:
    """Draw the home screen."""
    canvas = state.canvas(*size)
    if is_too_small(*size):
        draw_too_small_notice(canvas)
        return canvas
    large = canvas.width >= WIDE_COLUMNS and canvas.height >= TALL_ROWS
    y = _draw_masthead(canvas, home, large=large)
    _draw_tabs(canvas, y, home, large=large)
    y += draw_campaign(canvas, 2 if large else 1, y, canvas.width - (2 if large else 0), home, large=large) + large
    if not has_acts(home.campaign):
        _draw_level_panel(canvas, y, home, bottom=_draw_other_modes(canvas, home, large=large))
    elif home.finished:
        # The player already knows the story, so its rows go to the remaining goals.
        y = _draw_level_panel(canvas, y, home, skip_story=True) + 1 if large else _draw_level_row(canvas, y, home)
        _draw_remaining_goals(canvas, y, home, SUGGESTED_COMMANDS if state.desktop else ())
    else:
        _draw_level_panel(canvas, y, home)
    draw_footer(canvas, state)
    return canvas


def draw_splash(size: tuple[int, int], state: RenderState) -> Canvas:
    """Draw the logo alone, while the levels are loading."""
    canvas = state.canvas(*size)
    if not is_too_small(*size):
        draw_logo(canvas, 3, 0)
        canvas.put(3, 6, tr("screens.reading"), canvas.palette.muted)
    return canvas


def _draw_masthead(canvas: Canvas, home: HomeView, *, large: bool) -> int:
    """Draw the logo, tagline and star count. Return the row where the map begins."""
    palette = canvas.palette
    star_count = f"★ {home.stars - home.hollow_stars}" + (f" + ✧ {home.hollow_stars}" if home.hollow_stars else "")
    stars = [
        Span(star_count, palette.text, bold=True),
        Span(" " + tr("screens.of-most", most=home.max_stars), palette.muted),
    ]
    achievements = [
        Span(f"{home.achievements[0]}", palette.text, bold=True),
        Span(" " + tr("screens.of-deeds", deeds=home.achievements[1]), palette.muted),
    ]
    if large and home.achievements[0]:
        canvas.put_right(canvas.width - 3, 2, *achievements)
    stars_x = canvas.put_right(canvas.width - 3, int(large), *stars)
    if not large:
        x = canvas.put(1, 0, "CAP", palette.text, bold=True)
        x = canvas.put_spans(x, 0, Span("╱", palette.fault, bold=True), Span("GAME", palette.text, bold=True))
        legend = [Span("▲", palette.you), Span(" " + tr("screens.fewest-legend"), palette.muted)]
        note = legend if home.stars else [Span(tr("screens.tagline-short"), palette.muted)]
        if x + 2 + spans_width(note) < stars_x:
            x = canvas.put_spans(x + 2, 0, *note)
        if home.stars and has_acts(home.campaign):
            canvas.put_spans(x + 2, 0, *_tonight_spans(canvas, home, title=False))
        return 1
    if home.stars and has_acts(home.campaign):
        canvas.put_right(canvas.width - 3, 3, *_tonight_spans(canvas, home, title=True))
    if home.own_levels:
        canvas.put_right(canvas.width - 3, 4, *_my_levels_spans(canvas, home.own_levels))
    draw_logo(canvas, 3, 0)
    for row, line in enumerate(TAGLINE, 1):
        canvas.put(3 + LOGO_WIDTH + 3, row, line, palette.muted)
    return 5


def _draw_tabs(canvas: Canvas, map_top: int, home: HomeView, *, large: bool) -> None:
    """List the campaigns above the map. On a small canvas, a campaign with acts has no row to spare."""
    if len(home.packs) < 2:
        return
    if large:
        taken = spans_width(_my_levels_spans(canvas, home.own_levels)) + 2 if home.own_levels else 0
        draw_pack_tabs(canvas, Rect(2, map_top - 1, canvas.width - 4 - taken, 1), home)
    elif not has_acts(home.campaign):
        draw_pack_tabs(canvas, Rect(1, map_top, canvas.width - 2, 1), home)


def _tonight_spans(canvas: Canvas, home: HomeView, *, title: bool) -> list[Span]:
    """Return the key hint for the current week, with the result of each night played."""
    palette = canvas.palette
    meta = ("key", canvas.key_labels.get("t", "t"))
    name = tr("week.home") if title else tr("screens.tonight")
    key_label = Span(f" {meta[1]} ", palette.background, True, palette.you, meta)
    marks = [Span(mark, palette.ok if mark == WON_MARK else palette.unanswered, True) for mark in home.week]
    remaining = Span("·" * (NIGHTS - len(marks)), palette.dim)
    return [key_label, Span(f" {name}", palette.text, meta=meta), *((Span("  "), *marks, remaining) if marks else ())]


def _my_levels_spans(canvas: Canvas, titles: Sequence[str]) -> list[Span]:
    """Return the key hint for the player's own levels, with their titles."""
    palette = canvas.palette
    meta = ("key", canvas.key_labels.get("m", "m"))
    key_label = Span(f" {meta[1]} ", palette.background, True, palette.you, meta)
    return [
        key_label,
        Span(" " + tr("screens.yours", titles=clip(", ".join(titles), _MY_LEVELS_WIDTH)), palette.text, meta=meta),
    ]


OTHER_MODES = (
    ("b", tr_lazy("home.playground-name"), tr_lazy("home.playground-about")),
    ("t", tr_lazy("home.week-name"), tr_lazy("home.week-about")),
    ("o", tr_lazy("home.chair-name"), tr_lazy("home.chair-about")),
    ("r", tr_lazy("home.read-manual"), tr_lazy("home.manual-about")),
    ("u", tr_lazy("tutorial.name"), tr_lazy("tutorial.about")),
)


def _draw_other_modes(canvas: Canvas, home: HomeView, *, large: bool) -> int:
    """List the other modes above the footer, with a description if there is room. Return the row of their heading."""
    palette = canvas.palette
    columns = 1 if large else 3
    following = home.next_pack
    modes = (("c", clip(following.title, _MODE_NAME_WIDTH_MAX), following.description), *OTHER_MODES)
    top = canvas.height - 2 - large - -(-len(modes) // columns)
    is_last = following == home.packs[0]
    note = tr("packs.all-won", campaign=modes[0][1]) if home.finished and not is_last else ""
    canvas.heading(2, top, canvas.width - 4, tr("home.more").upper(), note)
    name_width = max(text_width(name) for _, name, _ in modes) + 2
    for index, (key, name, description) in enumerate(modes):
        row, column = divmod(index, columns)
        meta = ("key", canvas.key_labels.get(key, key))
        key_label = Span(f" {meta[1]} ", palette.background, True, palette.you, meta)
        spans = [key_label, Span(" " + pad(name, name_width), palette.text, meta=meta)]
        if large:
            spans.append(Span(clip(description, canvas.width - 4 - spans_width(spans)), palette.muted, meta=meta))
        canvas.put_spans(2 + column * ((canvas.width - 4) // columns), top + 1 + row, *spans)
    return top


def _draw_level_panel(canvas: Canvas, y: int, home: HomeView, *, skip_story: bool = False, bottom: int = 0) -> int:
    """Draw the selected level's story and its best run or unlock condition. Return the row below."""
    palette = canvas.palette
    width = canvas.width - 4
    bottom = bottom or canvas.height - 1
    advice = first_that_fits(width - text_width(home.title) - text_width(home.level_number) - 6, home.advice)
    canvas.heading(2, y, width, home.title.upper(), f"{advice}   {home.level_number}".strip())
    rows = _record_rows(canvas, home, width)
    y += 1
    if not skip_story:
        # If only one fits, prefer the lesson to a story the player has already played.
        bottom -= len(rows) + (canvas.height >= TALL_ROWS)
        paragraphs = [text for text in (home.story, home.lesson) if text]
        if canvas.height < TALL_ROWS or y + sum(len(wrap(text, width)) for text in paragraphs) > bottom:
            paragraphs = paragraphs[-1:]
        for index, text in enumerate(paragraphs):
            for line in wrap_whole_sentences(text, width, bottom - y):
                canvas.put(2, y, line, palette.text if index == 0 else palette.data)
                y += 1
        y += canvas.height >= TALL_ROWS
    for row in rows:
        canvas.put_spans(2, y, *row)
        y += 1
    return y


def _draw_level_row(canvas: Canvas, y: int, home: HomeView) -> int:
    """Draw the selected level in a single row and return the row below."""
    x = canvas.put(2, y, f"{home.title}  ", canvas.palette.text, bold=True)
    canvas.put_spans(x, y, *_record_rows(canvas, home, canvas.width - x - 2)[0])
    return y + 1


def _record_rows(canvas: Canvas, home: HomeView, width: int) -> list[list[Span]]:
    """Return rows for the selected level's best results and for the level that it unlocks or is unlocked by."""
    palette = canvas.palette
    best = home.best
    level = home.unlocked_by or home.unlocks
    before, after = tr_around("screens.locked" if home.unlocked_by else "screens.opens", "level", level=level)
    unlock_row = [Span(before, palette.muted), Span(level, palette.text, bold=True), Span(after, palette.muted)]
    if home.unlocked_by:
        return [unlock_row]
    if best is None:
        return [[Span(tr("screens.never-played"), palette.muted)], *([unlock_row] if home.unlocks else [])]
    moves = tr("screens.moves", count=best.moves) if best.moves else tr("screens.no-moves")
    night = tr("screens.and-night", night=best.night) if best.night else ""
    rows = [[
        Span(pad(tr("screens.best"), 7), palette.muted), Span(f"{best.score} ", palette.text, bold=True),
        *star_spans(canvas, best.stars, hollow=best.hollow_stars),
        Span("  " + tr("screens.best-with", offer=best.offer, moves=moves, night=night), palette.muted),
    ]]  # fmt: skip
    if best.best_without_rewind is not None:
        rows[0].insert(4, Span(f"  {tr('verdict.best-in-one-go', score=best.best_without_rewind)}", palette.data))
    if best.is_replayable:
        rows[0] += [Span("   "), *key_hint_spans(canvas, "y", tr_lazy("keys.share"))]
    played = Span("   " + tr("screens.played", count=best.played), palette.muted)
    if spans_width([*rows[0], played]) <= width:
        rows[0].append(played)
    if best.fewest_moves is not None and (best.fewest_moves or home.par):  # no moves is no feat where none are needed
        rows.append(
            [
                Span(pad(tr("screens.golf"), 7), palette.muted),
                Span("▲ ", palette.you),
                *_fewest_moves_spans(canvas, home, best.fewest_moves),
            ]
        )
    return [*rows, unlock_row] if home.unlocks else rows


def _fewest_moves_spans(canvas: Canvas, home: HomeView, fewest: int) -> list[Span]:
    """Return the fewest moves that earned three stars, compared with the level's par."""
    palette = canvas.palette
    text = tr("screens.for-three", count=fewest) if fewest else tr("screens.for-three-none")
    if home.par is None:
        return [Span(text, palette.text)]
    if fewest < home.par:
        versus_par = tr("screens.under-par")
    elif fewest == home.par:
        versus_par = tr("screens.at-par")
    else:
        versus_par = tr("screens.par-is", par=home.par)
    colour = palette.ok if fewest < home.par else palette.muted
    return [Span(text, palette.text), Span(tr("screens.comma") + versus_par, colour)]


SUGGESTED_COMMANDS = (
    (tr_lazy("screens.write-own"), "capgame new my-level.yaml"),
    (tr_lazy("screens.hunt"), "capgame soak --seconds 2000"),
    (tr_lazy("screens.judge-real"), "capgame check history.edn --model register"),
)


def _draw_remaining_goals(canvas: Canvas, y: int, home: HomeView, commands: Sequence[tuple[str, str]]) -> None:
    """Draw what remains once every level is won: missing stars, unwon strategies and suggested commands."""
    palette = canvas.palette
    width = canvas.width - 4
    stars_left = home.max_stars - home.stars
    stars = tr("screens.stars-left", count=stars_left) if stars_left else tr("screens.all-stars", stars=home.stars)
    canvas.heading(2, y, width, tr("screens.all-won"), stars)
    if home.unwon:
        for line in _unwon_lines(home, width, max(1, canvas.height - 2 - y - len(commands))):
            y += 1
            canvas.put(2, y, line, palette.text)
    label_width = max(text_width(label) for label, _ in SUGGESTED_COMMANDS) + 3
    for row, (label, command) in enumerate(commands, y + 1):
        canvas.put_spans(2, row, Span(pad(label, label_width), palette.muted), Span(command, palette.you))


def _unwon_lines(home: HomeView, width: int, rows: int) -> list[str]:
    """List as many levels with unwon strategies as fit in `rows`, and count the rest."""
    entries = [tr("screens.level-with", title=title, offers=join_names(offers, "")) for title, offers in home.unwon]
    lines: list[str] = []
    for shown in range(len(entries), -1, -1):
        more = [tr("screens.more-levels", count=len(entries) - shown)] * (shown < len(entries))
        lines = wrap(tr("screens.not-won", unwon=tr("screens.semicolon").join([*entries[:shown], *more])), width)
        if len(lines) <= rows:
            break
    return lines


TAGLINE = (tr_lazy("screens.tagline-1"), tr_lazy("screens.tagline-2"))
LOGO_WIDTH = 32
_LOGO_ROWS = ("█▀▀ ▄▀█ █▀█   █▀▀ ▄▀█ █▀▄▀█ █▀▀", "█▄▄ █▀█ █▀▀   █▄█ █▀█ █ ▀ █ ██▄")
_ASCII_LOGO_ROWS = ("", "C A P     G A M E")  # half blocks have no shape in ascii
_LOGO_CUT = "╲╱╲╱"
_LOGO_CUT_X, _ASCII_LOGO_CUT_X = 12, 7  # between the two words


def draw_logo(canvas: Canvas, x: int, y: int) -> None:
    """Draw two rows of letters, and a partition line that extends one row above and below them."""
    palette = canvas.palette
    spelled = canvas.mode is RenderMode.ASCII
    for row, letters in enumerate(_ASCII_LOGO_ROWS if spelled else _LOGO_ROWS, y + 1):
        canvas.put(x, row, letters, palette.text, bold=True)
    cut = x + (_ASCII_LOGO_CUT_X if spelled else _LOGO_CUT_X)
    for row, piece in enumerate(_LOGO_CUT, y):
        canvas.put(cut, row, piece, palette.fault, palette.background, bold=True)
