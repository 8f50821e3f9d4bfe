"""The shift screen's widgets, painted from a view and the screen's state.

`capgame.render` lays out and draws the parts. Each part is a separate widget, so that a line of the map can be sent to
the terminal without the side panel's line next to it.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass, field, replace

from capgame.i18n import tr, tr_lazy
from capgame.levels.sections.display import ScreenDetail
from capgame.render.actions import HINT
from capgame.render.canvas import Canvas, Rect
from capgame.render.map.cluster_map import CachedMap
from capgame.render.replicas.table import draw_replica_table
from capgame.render.screen import TALL_ROWS, WIDE_COLUMNS, draw_too_small_notice, is_too_small
from capgame.render.shift.command_line import draw_command_line
from capgame.render.shift.headline import draw_headline, headline_text, suggestions_fit
from capgame.render.shift.move_bar import draw_move_bar, move_bar_height
from capgame.render.shift.screen import ShiftLayout, draw_shift_footer, has_side_panel, shift_layout, with_risk_note
from capgame.render.shift.side_panel import draw_drawer, draw_side_panel
from capgame.render.shift.step_strip import draw_step_strip
from capgame.render.shift.top_bar import draw_top_bar
from capgame.render.state import CommandLineState, RenderState
from capgame.render.text import pad
from capgame.render.timeline.shift import draw_timeline
from capgame.tui.engine.autopause import PauseReason
from capgame.tui.engine.live_run import LiveRun
from capgame.tui.engine.live_view import LiveView, cannot_be_won, describe_loss
from capgame.tui.preferences.keys import KeyHints
from capgame.tui.shift.footer_keys import (
    IDLE_KEYS,
    LATER_KEY,
    LEAVING_KEYS,
    LOST_KEYS,
    REDESIGN_KEYS,
    TIME_KEYS,
    TRAILING_KEYS,
    TYPING_KEYS,
    WATCHING_KEYS,
    pace_keys,
    picking_keys,
    with_plan_keys,
)
from capgame.tui.shift.headlines import (
    OPENING_US,
    choose_headline,
    has_prompt,
    loss_alert,
    plan_headline,
    recalled_page_headline,
)
from capgame.tui.shift.input_state import InputMode, InputState
from capgame.tui.shift.move_draft import MoveDraft
from capgame.tui.shift.move_input import MoveInput
from capgame.tui.shift.screen_state import ShiftScreenState
from capgame.tui.textual_internals.common import begin_direct_update
from capgame.tui.widgets.appearance import Appearance
from capgame.tui.widgets.canvas_widget import CanvasWidget
from capgame.values.units import format_duration
from capgame.views.shift.decisions import can_redesign
from capgame.views.shift.view import Headline, KeySuggestion, ShiftView

PART_NAMES = ("top", "map", "side", "headline", "table", "strip", "timeline", "moves", "command", "keys", "small")
_PAINTERS: dict[str, Callable[[Canvas, ShiftView, RenderState], None]] = {
    "top": draw_top_bar, "headline": draw_headline, "side": draw_side_panel, "timeline": draw_timeline,
    "table": draw_replica_table, "moves": draw_move_bar, "command": draw_command_line, "strip": draw_step_strip,
}  # fmt: skip
MIN_INPUT_WIDTH = 24  # in cells


@dataclass(slots=True)
class ShiftPicture:
    parts: dict[str, CanvasWidget] = field(default_factory=lambda: {name: CanvasWidget(name) for name in PART_NAMES})
    draw_top: Callable[[Canvas, ShiftView, RenderState], None] = draw_top_bar  # replaced during a week's night
    size: tuple[int, int] = (0, 0)
    real_us: int = 0  # total real time elapsed
    _static_map: CachedMap | None = None  # the last map painted, without messages
    _tag_share: float = 0.0  # the headline tag's slide-in progress at the last paint
    _placed: tuple[Rect | None, ...] = ()
    _layout: ShiftLayout | None = None

    @property
    def is_narrow(self) -> bool:
        """Whether the screen is too narrow for the side panel."""
        return self.size[0] < WIDE_COLUMNS

    @property
    def command_row(self) -> Rect | None:
        return self._layout.command if self._layout else None

    def resize(self, width: int, height: int) -> None:
        self.size = (width, height)
        self._placed, self._layout = (), None
        for part in self.parts.values():
            part.invalidate()

    def show(
        self,
        live_view: LiveView,
        live: LiveRun,
        move_input: MoveInput,
        state: ShiftScreenState,
        appearance: Appearance,
        *,
        everything: bool,
    ) -> None:
        """Repaint the map, or with `everything` all parts."""
        width, height = self.size
        if not width or not height:
            return
        if is_too_small(width, height):
            self._show_too_small(appearance)
            return
        view = live_view.view
        render_state = self._frame_state(live_view, live, move_input, state, appearance)
        tag_moved = self._tag_share != render_state.tag_progress
        self._tag_share = render_state.tag_progress
        if everything or tag_moved or self._layout is None:
            self._layout = shift_layout(width, height, view, render_state)
            self._position_parts(self._layout)
            is_cut = headline_text(view, render_state, width).is_cut
            state.cut_headline = (render_state.headline or view.headline) if is_cut else None
        self._paint(self._layout, view, render_state, everything=everything, tag_moved=tag_moved)

    def _frame_state(
        self, live_view: LiveView, live: LiveRun, move_input: MoveInput, state: ShiftScreenState, appearance: Appearance
    ) -> RenderState:
        """Advance the animations, and return this frame's render state, with the plan and the note on risks."""
        width, height = self.size
        view = live_view.view
        render_state = with_risk_note(view, self._render_state(live_view, live, move_input, state, appearance))
        # On a low screen, a tip about planning would take the row that says what the moves do.
        may_show_tip = live.paused and (height >= TALL_ROWS or move_bar_height(view, width) < 2)
        render_state = _with_plan(render_state, view, move_input, state, may_show_tip=may_show_tip)
        speed = live.speed if live.running else 0.0
        render_state = state.animator.frame(view, render_state, self.real_us / 1e6, speed)
        if state.stepping or view.is_experiment:
            return replace(render_state, dots=None)
        return render_state

    def _paint(
        self, layout: ShiftLayout, view: ShiftView, render_state: RenderState, *, everything: bool, tag_moved: bool
    ) -> None:
        """Paint the map, the headline if its tag has moved, or with `everything` all parts, as one update."""
        update = begin_direct_update(self.parts["map"])
        self.parts["map"].show(self._draw_map(layout, view, render_state, everything=everything), update)
        names: Iterable[str] = ()
        if everything:
            names = _PAINTERS
        elif tag_moved:
            names = ("headline",)
        for name in names:
            rect: Rect | None = getattr(layout, name)
            if rect is not None:
                canvas = render_state.canvas(rect.width, rect.height)
                draw = self.draw_top if name == "top" else _PAINTERS[name]
                draw(canvas, view, render_state)
                self.parts[name].show(canvas, update)
        if everything:
            footer = render_state.canvas(layout.keys.width, layout.keys.height)
            footer.key_labels = render_state.active_key_labels
            draw_shift_footer(footer, view, render_state, layout)
            self.parts["keys"].show(footer, update)
        if update is not None:
            update.send()

    def _draw_map(self, layout: ShiftLayout, view: ShiftView, render_state: RenderState, *, everything: bool) -> Canvas:
        """Draw the moving messages over the static map, which is redrawn only when something else has changed."""
        rect = layout.map
        if everything or self._static_map is None or not self._static_map.is_current(render_state):
            self._static_map = CachedMap(render_state.canvas(rect.width, rect.height), view, render_state)
            if layout.drawer is not None:
                _overlay_drawer(self._static_map, rect, layout.drawer, view, render_state)
        return self._static_map.with_messages(view, render_state)

    def _position_parts(self, layout: ShiftLayout) -> None:
        rects = {name: getattr(layout, name, None) for name in PART_NAMES}
        placed = tuple(rects.values())
        if placed == self._placed:
            return
        self._placed = placed
        for name, rect in rects.items():
            self.parts[name].display = rect is not None
            if rect is not None:
                self.parts[name].place(*rect)

    def _show_too_small(self, appearance: Appearance) -> None:
        for name, part in self.parts.items():
            part.display = name == "small"
        self._placed = ()
        canvas = appearance.canvas(*self.size)
        draw_too_small_notice(canvas)
        self.parts["small"].place(0, 0, *self.size)
        self.parts["small"].show(canvas)

    def _render_state(
        self, live_view: LiveView, live: LiveRun, move_input: MoveInput, state: ShiftScreenState, appearance: Appearance
    ) -> RenderState:
        """Gather what the drawing functions need to know besides the view."""
        view, input_state = live_view.view, move_input.state
        folded = not has_side_panel(self.size[0], view)
        outlook = None if state.settling else move_input.outlooks.view()
        headline = _headline_override(view, live, input_state, state, self.size, has_outlook=outlook is not None)
        return RenderState(
            palette=appearance.palette,
            mode=appearance.ink,
            key_labels=appearance.key_labels,
            paused=not live.running,
            speed=state.speed_name,
            pause_reason=_pause_label(live.pause_reason, view),
            projection_pending=live_view.is_stale,
            projected_at=live_view.projected_at,
            outlook=outlook,
            rival=live_view.race.rival_at(view.now),
            headline=_with_ignored_pause(headline, live, input_state, self.size[0]),
            headline_is_prompt=has_prompt(input_state) or (state.banner is not None and state.banner.mood == "you"),
            offers_more=input_state.mode is InputMode.IDLE and not state.settling,
            focus=state.focus,
            script=state.script,
            is_editable=state.is_editable,
            scored=state.scored,
            targets=input_state.targets,
            selected=input_state.selected,
            route_preview=input_state.preview_link,
            command=_command_row(move_input, view, state.tip),
            side_panel_hidden=folded,
            drawer=state.drawer if folded else "",
            keys=self._footer(view, live, input_state, state),
            reduced_motion=appearance.reduced_motion,
        )

    def _footer(self, view: ShiftView, live: LiveRun, input_state: InputState, state: ShiftScreenState) -> KeyHints:
        """Return the footer's key hints: the screen's own, those of the input mode, or those that suit the level."""
        if input_state.mode is InputMode.IDLE and state.idle_keys:
            return state.idle_keys
        keys = self._keys(input_state, state, running=live.running)
        session = live.session
        if input_state.mode is not InputMode.IDLE or not state.offers_help:
            return keys
        if cannot_be_won(view):
            return LOST_KEYS
        hint = (HINT,) if session.level.hints else ()
        trailing = REDESIGN_KEYS if can_redesign(session) else TRAILING_KEYS
        return keys[0], *pace_keys(session, view), *hint, *trailing

    def _keys(self, input_state: InputState, state: ShiftScreenState, *, running: bool) -> tuple[tuple[str, str], ...]:
        """Return the default key hints of the input mode."""
        match input_state.mode:
            case InputMode.PICKING:
                return picking_keys(input_state.draft)
            case InputMode.TYPING:
                return TYPING_KEYS
            case InputMode.LEAVING:
                return LEAVING_KEYS
        keys = WATCHING_KEYS if state.watching else IDLE_KEYS
        return keys if running else (("space", tr_lazy("keys.resume")), *keys[1:])


def _with_plan(
    render_state: RenderState, view: ShiftView, move_input: MoveInput, state: ShiftScreenState, *, may_show_tip: bool
) -> RenderState:
    """Add the plan's lane, its keys, and the headline of the move that is being planned."""
    planner, input_state = move_input.planner, move_input.state
    if planner is None:
        return render_state
    plan, keys = planner.view(view, input_state.timed_move, input_state.time.replaces), render_state.keys
    if view.is_simple and may_show_tip and render_state.command == CommandLineState() and planner.needs_explaining:
        render_state = replace(render_state, command=CommandLineState(note=tr("planner.how")))
    if move_input.picks_time:
        keys = TIME_KEYS if input_state.time.has_focus else (keys[0], LATER_KEY, *keys[1:])
    elif plan is None:
        return render_state
    elif input_state.mode is InputMode.IDLE:
        keys = with_plan_keys(keys, plan)
    render_state = replace(render_state, plan=plan, keys=keys, picks_time=move_input.picks_time)
    headline = (
        None if plan is None or state.recalled_page else plan_headline(plan, input_state, move_input.time_problem)
    )
    return render_state if headline is None else replace(render_state, headline=headline, headline_is_prompt=True)


def _pause_label(reason: PauseReason | None, view: ShiftView) -> str:
    """Return the label for an automatic pause; empty if there is none or its loss has since been averted."""
    if reason is not None and reason.kind == "loss" and not cannot_be_won(view):
        return tr("game.stop-risk") if view.savable else ""
    return reason.summary if reason else ""


START_SUGGESTION = KeySuggestion("space", tr_lazy("game.start-clock"))


def _headline_override(
    view: ShiftView,
    live: LiveRun,
    input_state: InputState,
    state: ShiftScreenState,
    size: tuple[int, int],
    *,
    has_outlook: bool,
) -> Headline | None:
    """Return the headline that replaces the shift's own, if any. Move input takes priority over other banners."""
    if state.expanded_headline is not None:
        return state.expanded_headline
    if state.recalled_page:
        return recalled_page_headline(live.session, state.recalled_page)
    if input_state.mode is InputMode.IDLE and not state.settling:
        if state.banner is not None:
            return state.banner
        if view.is_experiment and live.error is None:
            return None
        if notice := _idle_notice(view, live, state, has_outlook=has_outlook):
            return notice
    width, height = size
    return choose_headline(
        view, live, input_state, coach=state.coach, settling=state.settling, brief=height < TALL_ROWS, width=width,
        offers_help=state.offers_help, new_details=state.new_details,
    )  # fmt: skip


def _idle_notice(view: ShiftView, live: LiveRun, state: ShiftScreenState, *, has_outlook: bool) -> Headline | None:
    """Return the headline for a pause at a loss, a fast-forward, or the last night's lesson; None if none applies."""
    reason = live.pause_reason
    is_paused_by_loss = live.paused and reason is not None and reason.kind == "loss"
    if is_paused_by_loss and describe_loss(view):
        return loss_alert(view, has_outlook=has_outlook)
    if state.fast_forwarding and live.running and not live.skipping:
        return Headline(tr("game.quiet", times=live.speed), "you", tr("game.quiet-explanation"))
    is_calm_opening = view.now < OPENING_US and view.headline.mood == "calm" and reason is None
    if state.lesson and is_calm_opening:
        suggestions = () if live.running else (START_SUGGESTION,)
        return Headline(tr("evidence.last-night"), "you", state.lesson, suggestions)
    return None


def _with_ignored_pause(banner: Headline | None, live: LiveRun, input_state: InputState, width: int) -> Headline | None:
    """Say why the pause key did nothing among the banner's keys, which is where the player is looking."""
    if banner is None or not live.ignored_pause or input_state.mode is not InputMode.IDLE:
        return banner
    others = (suggestion for suggestion in banner.suggestions if suggestion.key != "space")
    suggestions = (KeySuggestion("space", tr("game.already-paused")), *others)
    while len(suggestions) > 1 and not suggestions_fit(suggestions, width):
        suggestions = suggestions[:-1]
    return banner._replace(suggestions=suggestions, makes_room=True)


def _command_row(move_input: MoveInput, view: ShiftView, idle_note: str) -> CommandLineState:
    """Return the command row: the draft, the typed text or the last note, or else `idle_note`."""
    input_state, line = move_input.state, move_input.line
    if input_state.draft is not None:
        duration_s = move_input.duration_s(input_state.draft.verb)
        shown = draft_command_row(input_state.draft, duration_s, is_valid=input_state.draft_problem is None)
        if entered := input_state.timed_move:
            shown = replace(shown, text=f"{input_state.time.typed or format_duration(entered[0])} {entered[1].text}")
        if view.shows(ScreenDetail.ATTENTION) and not view.is_playground:
            return shown
        takes = tr("display.takes", seconds=duration_s)
        return replace(shown, note=takes, short_note="")
    if input_state.mode is InputMode.TYPING:
        # Blanks keep the note clear of the input that lies over this row.
        note = input_state.note if input_state.refused else input_state.syntax_advice or line.note
        text, refused = pad(line.value, MIN_INPUT_WIDTH), input_state.refused or bool(input_state.syntax_advice)
        return CommandLineState(text=text, note=note, refused=refused, open=True, short_note=input_state.advice)
    return CommandLineState(note=input_state.note or idle_note, refused=input_state.refused)


def draft_command_row(draft: MoveDraft, duration_s: float, *, is_valid: bool = True) -> CommandLineState:
    """Return the command row for a draft: its text, the marked candidate and its cost."""
    is_free_reset = draft.verb.free_reset and draft.marked_candidate == draft.verb.resets
    cost = 0 if is_free_reset else draft.effective_verb.cost
    price = "◆" * cost or tr("game.nothing")
    note = tr("game.price", price=price, seconds=duration_s)
    if draft.ready_move is not None and is_valid:
        return CommandLineState(text=tr("game.confirm", move=draft.ready_move.text), note=note, short_note=price)
    ghost = "" if draft.typed else f"{draft.marked_candidate} …".lstrip()
    return CommandLineState(text=draft.text, completion=ghost, note=note)


def _overlay_drawer(
    static_map: CachedMap, area: Rect, drawer: Rect, view: ShiftView, render_state: RenderState
) -> None:
    part = render_state.canvas(drawer.width, drawer.height)
    draw_drawer(part, view, render_state, edge_right=drawer.x == area.x)
    static_map.overlay(drawer.x - area.x, drawer.y - area.y, part)
