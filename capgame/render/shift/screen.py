"""Lay out and draw the whole shift screen.

The two breakpoints are independent. Under 100 columns, a drawer over the map replaces the side panel. Under 32 rows,
the timeline and the move bar become compact. The headline, both budgets, walls, clients, the playhead and
the attention are always visible in a level. Below 80x24 a notice is shown instead.
"""

from __future__ import annotations

from dataclasses import dataclass, replace

from capgame.i18n import punctuate, tr
from capgame.levels.sections.display import ScreenDetail
from capgame.render.canvas import Canvas, Rect
from capgame.render.copies.drawing import legend_spans
from capgame.render.footer import draw_key_hints
from capgame.render.map.cluster_map import draw_map, map_layout
from capgame.render.replicas.table import draw_replica_table
from capgame.render.screen import TALL_ROWS, WIDE_COLUMNS, draw_too_small_notice, is_too_small
from capgame.render.shift.command_line import draw_command_line
from capgame.render.shift.headline import MAX_TEXT_ROWS, draw_headline, headline_height, wants_spare_row
from capgame.render.shift.meters import outlook_height
from capgame.render.shift.move_bar import draw_move_bar, move_bar_height
from capgame.render.shift.row_sharing import least_map_rows, share_rows
from capgame.render.shift.side_panel import draw_drawer, draw_side_panel
from capgame.render.shift.step_strip import draw_step_strip
from capgame.render.shift.top_bar import draw_top_bar, top_bar_height
from capgame.render.state import CommandLineState, RenderState
from capgame.render.timeline.shift import draw_timeline, timeline_height
from capgame.values.units import format_clock
from capgame.views.shift.view import ShiftView

SIDE_WIDTH, DRAWER_WIDTH = 39, 34  # the drawer must not cover the gutter, where walls are


@dataclass(frozen=True, slots=True)
class ShiftLayout:
    """The rectangle of each part of the screen; None if the part is hidden."""

    top: Rect
    headline: Rect
    map: Rect
    side: Rect | None
    drawer: Rect | None
    table: Rect | None  # of what the replicas store
    timeline: Rect | None
    moves: Rect | None
    command: Rect | None
    keys: Rect
    strip: Rect | None = None  # the steps of an experiment, in the timeline's place


@dataclass(frozen=True, slots=True)
class _ControlRows:
    """The height of each part below the map; 0 if the part is hidden."""

    timeline: int
    moves: int
    command: int

    @property
    def total(self) -> int:
        """The height of them all, with the footer's row."""
        return self.timeline + self.moves + self.command + 1


def has_side_panel(width: int, view: ShiftView) -> bool:
    """Return whether there is a side panel. Without one, the pager and the inspector open as drawers."""
    return width >= WIDE_COLUMNS and view.shows(ScreenDetail.PAGER)


def shift_layout(width: int, height: int, view: ShiftView, state: RenderState) -> ShiftLayout:
    """Divide the screen among its parts. The map gets the rows between the headline and the controls."""
    tall = height >= TALL_ROWS
    controls = _control_rows(width, height, view, state)
    has_side = has_side_panel(width, view)
    map_width = width - SIDE_WIDTH if has_side else width
    min_map_rows = least_map_rows(view, map_width)
    map_top = _usual_map_top(view, height - controls.total - min_map_rows, tall=tall)
    top_rows, headline_rows = _share_top_rows(map_top, width, view, state)

    if state.plan is not None and not tall:
        spare_map_rows = height - controls.total - map_top - min_map_rows
        controls = _with_plan_lane(controls, state.command, spare_map_rows)
    headline = state.headline or view.headline
    if headline.makes_room and not headline.is_preview:
        extra_rows, from_timeline = _find_rows_for_headline(
            wanted_rows=top_rows + headline_rows - map_top,
            spare_map_rows=height - controls.total - map_top - min_map_rows,
            spare_timeline_rows=0 if tall else max(0, controls.timeline - 1),
            has_forecast=view.has_forecast,
        )
        map_top += extra_rows
        controls = replace(controls, timeline=controls.timeline - from_timeline)

    free_rows = max(0, height - controls.total - map_top)
    rows = share_rows(view, map_width, free_rows, controls.timeline, keeps_timeline=state.plan is not None)
    area = Rect(0, map_top, map_width, rows.map)
    table, timeline, moves, command = _stack_parts(
        area.bottom, width, (rows.table, rows.timeline, controls.moves, controls.command)
    )
    has_strip = _shows_step_strip(view, state)
    return ShiftLayout(
        top=Rect(0, 0, width, top_rows),
        headline=Rect(0, top_rows, width, headline_rows),
        map=area,
        side=Rect(map_width, map_top, SIDE_WIDTH, rows.map + rows.table) if has_side else None,
        drawer=_drawer_rect(area, view, state) if state.drawer and not has_side else None,
        table=table and table._replace(width=map_width),
        timeline=None if has_strip else timeline,
        moves=moves,
        command=command,
        keys=Rect(0, height - 1, width, 1),
        strip=timeline if has_strip else None,
    )


def _control_rows(width: int, height: int, view: ShiftView, state: RenderState) -> _ControlRows:
    """Return the usual heights of the parts below the map."""
    move_rows = move_bar_height(view, width)
    command_rows = 1
    if move_rows > 1 and height < TALL_ROWS:  # the command line shares the move bar's last row
        if state.command.open or state.command.note:
            move_rows -= 1
        else:
            command_rows = 0
    return _ControlRows(
        timeline=timeline_height(view, height),
        moves=move_rows,
        command=command_rows,
    )


def _with_plan_lane(controls: _ControlRows, command: CommandLineState, spare_map_rows: int) -> _ControlRows:
    """Give the timeline a row for the plan, taken from the map, or else from the move bar or an unused command line."""
    controls = replace(controls, timeline=controls.timeline + 1)
    if spare_map_rows > 0 or controls.moves + controls.command < 2:
        return controls
    is_command_in_use = command.open or command.text or command.refused
    if controls.command and not is_command_in_use:
        return replace(controls, command=0)
    return replace(controls, moves=controls.moves - 1)


def _find_rows_for_headline(
    *, wanted_rows: int, spare_map_rows: int, spare_timeline_rows: int, has_forecast: bool
) -> tuple[int, int]:
    """Return how many extra rows a long headline gets, and how many of those come from the timeline, not the map."""
    extra_rows = max(0, min(wanted_rows, spare_map_rows + spare_timeline_rows))
    from_timeline = min(extra_rows, spare_timeline_rows)  # the map matters more
    if has_forecast:  # the player is planning from the timeline, so it gives up only what the map can't
        from_timeline = min(from_timeline, max(0, extra_rows - spare_map_rows))
    return extra_rows, from_timeline


def _stack_parts(y: int, width: int, heights: tuple[int, ...]) -> list[Rect | None]:
    """Return a rectangle for each height, one below the other from row `y`; None for a height of 0."""
    rects: list[Rect | None] = []
    for height in heights:
        rects.append(Rect(0, y, width, height) if height else None)
        y += height
    return rects


def _usual_map_top(view: ShiftView, lowest: int, *, tall: bool) -> int:
    """Return the map's first row, which no outlook or preview changes. Below `lowest` the map would be too small."""
    least = top_bar_height(view) + MAX_TEXT_ROWS
    if not view.has_budgets:
        return least
    spare_rows = 2 if tall else 1  # for the outlook's note, and a move's row or the ledger
    return max(least, min(least + spare_rows, lowest))


def _share_top_rows(map_top: int, width: int, view: ShiftView, state: RenderState) -> tuple[int, int]:
    """Return the rows of the top bar and of the headline. If they need more than there are, they cover the map."""
    top_rows = top_bar_height(view)
    if state.outlook is not None and len(state.outlook.rows) > 1:  # without a move, its note gives way
        top_rows += outlook_height(state)
    headline_rows = headline_height(view, state, width)
    wanted_rows = headline_rows
    if state.outlook is None and wants_spare_row(view, state, width):
        wanted_rows += 1
    top_rows = max(top_rows, map_top - max(MAX_TEXT_ROWS, wanted_rows))  # so the headline keeps its place
    return top_rows, max(headline_rows, map_top - top_rows)


def _shows_step_strip(view: ShiftView, state: RenderState) -> bool:
    """Return whether an experiment's steps take the place of the timeline."""
    uses_timeline = state.playhead is not None or any(fault.selected for fault in state.script or ())
    return view.is_experiment and view.is_simple and not uses_timeline


def with_risk_note(view: ShiftView, state: RenderState) -> RenderState:
    """Let an idle command row say what is at risk, and as of when if a newer projection is pending.

    An outlook replaces this note.
    """
    if not view.at_risk or state.outlook is not None or state.command.note or state.command.open:
        return state
    note = view.at_risk
    if state.projection_pending and state.projected_at is not None:
        note = punctuate("{} ({})", note, tr("screens.as-of", as_of=format_clock(state.projected_at)))
    return replace(state, command=CommandLineState(note=note, short_note=view.at_risk))


def draw_shift(size: tuple[int, int], view: ShiftView, state: RenderState) -> Canvas:
    """Return a canvas with the whole shift screen, or with a notice if `size` is too small."""
    width, height = size
    canvas = state.canvas(width, height)
    if is_too_small(width, height):
        draw_too_small_notice(canvas)
        return canvas
    state = with_risk_note(view, state)
    parts = shift_layout(width, height, view, state)
    state = replace(state, side_panel_hidden=parts.side is None)
    for rect, draw in (
        (parts.top, draw_top_bar),
        (parts.map, draw_map),
        (parts.side, draw_side_panel),
        (parts.headline, draw_headline),
        (parts.table, draw_replica_table),
        (parts.strip, draw_step_strip),
        (parts.timeline, draw_timeline),
        (parts.moves, draw_move_bar),
        (parts.command, draw_command_line),
    ):
        if rect is not None:
            part = state.canvas(rect.width, rect.height)
            draw(part, view, state)
            canvas.paste(rect.x, rect.y, part)
    if parts.drawer is not None:
        part = state.canvas(parts.drawer.width, parts.drawer.height)
        draw_drawer(part, view, state, edge_right=parts.drawer.x == 0)
        canvas.paste(parts.drawer.x, parts.drawer.y, part)
    footer = state.canvas(parts.keys.width, parts.keys.height)
    draw_shift_footer(footer, view, state, parts)
    canvas.paste(parts.keys.x, parts.keys.y, footer)
    return canvas


def draw_shift_footer(canvas: Canvas, view: ShiftView, state: RenderState, layout: ShiftLayout) -> None:
    """Draw the key hints and, if the moves have taken its row, as much of the map's legend as fits beside them."""
    free_x = draw_key_hints(canvas, state.keys)
    if layout.command is None:
        legend = legend_spans(canvas, view, canvas.width - free_x - 1, state.merge)
        canvas.put_right(canvas.width, 0, *legend, bg=canvas.palette.panel)


def _drawer_rect(area: Rect, view: ShiftView, state: RenderState) -> Rect:
    """Return the drawer's rectangle: away from the cut-off regions if they share a half, else from the focused node."""
    width = min(DRAWER_WIDTH, area.width)
    layout = map_layout(area.width, area.height, view)
    cut_off_halves = {layout.is_on_left(region.name) for region in view.regions if region.cut_off}
    chip = layout.chips.get(state.focus)
    on_the_right = chip is not None and chip.x + chip.width // 2 < area.width // 2
    if len(cut_off_halves) == 1:
        on_the_right = cut_off_halves.pop()
    return Rect(area.right - width if on_the_right else 0, area.y, width, area.height)
