"""The look-back screen: any earlier moment of a run as it appeared on screen, from which the player can resume.

It covers a shift, debrief or replay. Views come from the keeper process more slowly than keys can be pressed, so
only the most recently requested moment is fetched.
"""

from __future__ import annotations

import asyncio
import time
from collections.abc import Callable, Sequence
from dataclasses import replace
from typing import NamedTuple

from textual import events
from textual.binding import Binding

from capgame.game.past import Moment
from capgame.i18n import tr, tr_lazy
from capgame.render.actions import STEP
from capgame.render.canvas import Canvas, ClickTarget
from capgame.render.copies.merge import MergeAnimation
from capgame.render.footer import draw_key_hints
from capgame.render.shift.screen import draw_shift
from capgame.render.state import CommandLineState
from capgame.tui.engine.frame_clock import use_idle_time
from capgame.tui.engine.past_views import PastViews
from capgame.tui.lookback.space_time_screen import SpaceTimeScreen
from capgame.tui.preferences.keys import BACK_KEY, bind_pair, key_for_label
from capgame.tui.widgets.drawing_screen import DrawingScreen, ScreenSize
from capgame.values.units import SECOND_US, format_clock
from capgame.views.moments import MomentKind, moments_of_kind
from capgame.views.shift.view import Headline, ShiftView

LOADING_TEXT, UNAVAILABLE_TEXT = tr_lazy("game.past-waiting"), tr_lazy("game.past-gone")
# Replaces the "cannot win" headline, because rewinding further can still win the shift.
LOST_HEADLINE = Headline(tr_lazy("game.lost-from-here"), "trouble", tr_lazy("game.go-back-further"))
PREPARE_DELAY_S = 0.25  # after this long on one moment, prepare to resume from it
EXACT_VIEW_DELAY_S = 0.7  # after this long, fetch exact figures; doing so delays the next view
MAX_PLAYBACK_STEP_S = 0.5  # longest step between two views during playback
PREPARE_SLICE_S = 0.03  # preparation time per frame
_MORE_KEY = "exclamation_mark"
_HINTS_WHILE_PLAYING = frozenset({"past.on", "past.take_over", "past.close", "past.help"})


class Takeover(NamedTuple):
    """The moment from which the player resumes. `key`, if any, was pressed there and starts a move."""

    moment: Moment
    key: str = ""


class LookBackScreen(DrawingScreen, inherit_bindings=False):
    """Browses a run's moments. After it closes, `takeover` says where to resume, or is None.

    `prepare(moment, deadline)` prepares a session for resuming and returns whether work remains. `final_view` is the
    view of the run's last moment, which only a shift that is still open gives.
    """

    WIDE_HINTS = frozenset({"past.move"})
    BINDINGS = [
        Binding("space", "play", tr_lazy("site.key-play-or-pause"), id="past.play"),
        *bind_pair(f"← {STEP.key}", "second", "past.on", tr_lazy("keyhelp.second"), STEP.name),
        *bind_pair("pageup pagedown", "second", "past.ten", tr_lazy("keyhelp.ten-seconds"), by=10),
        *bind_pair("home end", "second", "past.end", tr_lazy("keyhelp.ends"), by=100_000),
        *bind_pair(
            "[,↑ ],↓", "jump_to_mark('EVENT', {})", "past.event", tr_lazy("keyhelp.event"), tr_lazy("keys.event")
        ),
        *bind_pair("( )", "jump_to_mark('PAGE', {})", "past.page", tr_lazy("keyhelp.page"), tr_lazy("keys.page")),
        *bind_pair("{ }", "jump_to_mark('WRONG', {})", "past.wrong", tr_lazy("keyhelp.wrong"), tr_lazy("keys.wrong")),
        *bind_pair(
            "< >", "jump_to_mark('MOVE', {})", "past.move", tr_lazy("keyhelp.your-move"), tr_lazy("keys.a-move")
        ),
        *bind_pair(", .", "visible_event", "past.seen", tr_lazy("keyhelp.change")),
        *(
            Binding(str(n), f"product({n})", tr_lazy("keyhelp.product"), show=False, id=f"past.product{n}")
            for n in range(1, 10)
        ),
        Binding(_MORE_KEY, "more", tr_lazy("keyhelp.more"), show=False, id="past.more"),
        Binding("tab", "messages", tr_lazy("keys.messages"), id="past.messages"),
        Binding("enter", "take_over", tr_lazy("keys.play-on-from-here"), id="past.take_over"),
        Binding("question_mark", "app.help", tr_lazy("keys.help"), id="past.help"),
        Binding("escape", "dismiss", tr_lazy("keys.back"), id="past.close"),
    ]

    def __init__(
        self, past_views: PastViews, begin: Moment, prepare: Callable[[Moment, float], bool], *,
        final_view: ShiftView | None = None,
    ) -> None:  # fmt: skip
        super().__init__()
        self.use_words(past_views.past.config.level.words)
        self._past_views, self._prepare = past_views, prepare
        self._final_view, self.view = final_view, final_view
        self._is_shift_open = final_view is not None
        self.moment = begin  # the requested moment; `view` may lag behind
        self.takeover: Takeover | None = None
        self._played_at: float | None = None  # real time of the last playback step; None when stopped
        self.is_replay = False  # opened to be watched, so the play key is offered even while it is paused
        self.verified = False  # a replay whose claimed result was confirmed
        self._keeper_lost = False
        self._merge = MergeAnimation()
        self._expanded: Headline | None = None  # shown whole until the next key
        self._focus = ""  # the region whose customers' request is shown, if one was clicked
        self._moved_at = 0.0  # so that preparation starts at once
        self._moment_changed = asyncio.Event()

    def on_mount(self) -> None:
        self._moment_changed.set()
        self.run_worker(self._fetch_views(), exit_on_error=False)
        self.set_interval(1 / 15, self._on_tick)

    async def _fetch_views(self) -> None:
        """Show each requested moment, and its exact figures if the player stays on it, until the keeper is lost."""
        while not self._keeper_lost:
            await self._moment_changed.wait()
            self._moment_changed.clear()
            if self._final_view is None:
                self._final_view = await self._past_views.final_view()
            moment = self.moment
            self._show_view(await self._past_views.view_at(moment))
            try:
                await asyncio.wait_for(self._moment_changed.wait(), EXACT_VIEW_DELAY_S)
            except TimeoutError:
                self._show_view(await self._past_views.exact_view_at(moment))

    def _show_view(self, view: ShiftView | None) -> None:
        self.view = view or self.view
        self._keeper_lost = self._past_views.is_keeper_lost
        self.repaint()

    async def _on_tick(self) -> None:
        now = time.perf_counter()
        if self._played_at is not None:
            self._advance_playback(now, now - self._played_at)
        elif now - self._moved_at > PREPARE_DELAY_S:
            await use_idle_time(self, lambda deadline: self._prepare(self.moment, deadline), now + PREPARE_SLICE_S)

    def _advance_playback(self, now: float, elapsed_s: float) -> None:
        """Advance the playback once the previous view is on screen. Slow views make the steps longer."""
        if self.view is not None and self.view.now == self.moment.at and self.is_active:
            self.moment = self._past_views.past.moment(
                self.moment.at + round(min(elapsed_s, MAX_PLAYBACK_STEP_S) * SECOND_US)
            )
            self._moment_changed.set()
            self._played_at = None if self.moment == self._past_views.past.last else now

    def key_hint(self, binding: Binding) -> tuple[str, str] | None:
        is_playing = self._played_at is not None and not self._keeper_lost
        if binding.action == "play":
            label = tr("site.key-pause" if is_playing else "keys.play")
            return (binding.key, label) if is_playing or self.is_replay else None
        if binding.action == "take_over":
            label = binding.description if self.is_wide or is_playing else tr("keys.resume")
            return ("↵", label) if self._can_resume else None
        is_brief = is_playing or (self.is_replay and not self.is_wide)
        return None if is_brief and binding.id not in _HINTS_WHILE_PLAYING else super().key_hint(binding)

    def paint(self, size: ScreenSize) -> Canvas:
        if self.view is None:
            canvas, footer = self.render_state().canvas(*size), self.render_state().canvas(size[0], 1)
            canvas.put(1, 1, UNAVAILABLE_TEXT if self._keeper_lost else LOADING_TEXT, canvas.palette.data)
            draw_key_hints(footer, (BACK_KEY,))
            canvas.paste(0, canvas.height - 1, footer)
            return canvas
        loading_label = tr("game.going-to", at=format_clock(self.moment.at)) if self.view.now != self.moment.at else ""
        status = UNAVAILABLE_TEXT if self._keeper_lost else loading_label or tr("game.looking-back")
        playing = self._played_at is not None and not self._keeper_lost
        merge = self._merge.frame(self.view, self.view.now / SECOND_US)  # it plays at normal speed
        if playing:
            status = tr("site.verified-replay") if self.verified else tr("site.replay")
        if not playing or self.game.appearance.reduced_motion:
            merge = None
            self._merge.skip()
        render_state = replace(
            self.render_state(self.footer_keys()),
            paused=not playing, pause_reason=status, latest_view=self._final_view, playhead=self.moment.at,
            headline=self._expanded or _headline(self.view), offers_more=True, merge=merge,
            command=self._resume_warning(self.view), focus=self._focus,
        )  # fmt: skip
        return draw_shift(size, self.view, render_state)

    def _resume_warning(self, view: ShiftView) -> CommandLineState:
        """Return a note if resuming here makes the stars hollow. What is at risk stays beside it, if both fit."""
        is_present = self._is_shift_open and self.moment.at >= self._past_views.past.until
        if is_present or view.is_playground or not self._can_resume:
            return CommandLineState()
        warning = tr("verdict.hollow-on-resume")
        note = f"{view.at_risk} · {warning}" if view.at_risk else warning
        return CommandLineState(note=note, short_note=warning)

    def action_more(self) -> None:
        """Stop the playback and show the whole headline."""
        if self.view is not None:
            self._played_at = None
            self._expanded = _headline(self.view)._replace(makes_room=True)
            self.repaint()

    def _collapse_headline(self) -> bool:
        """Return whether it was expanded."""
        if self._expanded is None:
            return False
        self._expanded = None
        self.repaint()
        return True

    def action_play(self) -> None:
        """Start or stop real-time playback. At the end of the run it restarts from the beginning."""
        playing = self._played_at is None
        if playing and self.moment == self._past_views.past.last:
            self.go_to(self._past_views.past.moment(0))
        self._played_at = time.perf_counter() if playing else None
        if self.is_mounted:
            self.repaint()

    def go_to(self, moment: Moment) -> None:
        self._played_at = None
        self._collapse_headline()
        if moment != self.moment:
            self.moment, self._moved_at = moment, time.perf_counter()
            self._moment_changed.set()
            self.repaint()

    def action_second(self, delta: int) -> None:
        """Move `delta` seconds and snap to a whole second; the run's last moment may lie between two."""
        seconds = -(-self.moment.at // SECOND_US) if delta < 0 else self.moment.at // SECOND_US
        self.go_to(self._past_views.past.moment((seconds + delta) * SECOND_US))

    async def action_jump_to_mark(self, sort: str, delta: int) -> None:
        wrong = await self._past_views.wrong_answer_times() if MomentKind[sort] is MomentKind.WRONG else ()
        moments = (
            moments_of_kind(self._past_views.past, self._final_view, MomentKind[sort], wrong)
            if self._final_view
            else []
        )
        self.go_to(_adjacent_moment(moments, self.moment, delta) or self.moment)

    async def action_visible_event(self, delta: int) -> None:
        """Move to the next or previous visible event, or by one second if there is none."""
        times = await self._past_views.visible_event_times(self.moment)
        moment = _adjacent_moment([self._past_views.past.moment(at) for at in times], self.moment, delta)
        self.go_to(moment or self._past_views.past.moment(self.moment.at + delta * SECOND_US))

    def action_product(self, number: int) -> None:
        """Show another product, whose views must be fetched again."""
        if self.view is not None and number <= len(self.view.products):
            self._collapse_headline()
            self._past_views.shown, self._final_view = number - 1, None
            self._moment_changed.set()

    def action_messages(self) -> None:

        self.app.push_screen(SpaceTimeScreen(self._past_views, self.moment))

    @property
    def _can_resume(self) -> bool:
        """Whether any of the shift remains to be played from this moment."""
        return self.moment.at < self._past_views.past.config.level.duration_us

    def action_take_over(self, key: str = "") -> None:
        if self._can_resume:
            self.takeover = Takeover(self.moment, key)
            self.dismiss()

    def uses_key(self, key: str) -> bool:
        verbs = () if self.view is None else self.view.verbs
        return super().uses_key(key) or key in ("colon", *(key_for_label(verb.key) for verb in verbs))

    async def on_key(self, event: events.Key) -> None:
        """Resume from this moment when a verb's key or `:` is pressed, and start that move."""
        key = self.resolve_key(event.key)
        if self._collapse_headline() and key in ("escape", _MORE_KEY):
            event.stop().prevent_default()
        elif self.uses_key(key) and key not in self.active_bindings:
            event.stop()
            event.prevent_default()
            self.action_take_over(event.key)
        else:
            await super().on_key(event)

    def handle_click(self, target: ClickTarget, clicks: int) -> None:  # noqa: ARG002 (one click is enough)
        kind, name = target
        if kind == "second":
            self.go_to(self._past_views.past.moment(int(name) * SECOND_US))
        elif kind == "product" and self.view is not None:
            self.action_product([product.name for product in self.view.products].index(name) + 1)
        elif kind in ("region", "group"):
            self._focus = "" if name == self._focus else name
            self.repaint()

    def on_mouse_move(self, event: events.MouseMove) -> None:
        """Drag the playhead."""
        if target := self.game.pointer.dragged_onto(event, "second"):
            self.handle_click(target, 1)

    def on_mouse_scroll_up(self) -> None:
        self.action_second(-1)

    def on_mouse_scroll_down(self) -> None:
        self.action_second(1)


def _headline(view: ShiftView) -> Headline:
    return LOST_HEADLINE if view.headline.hopeless else view.headline


def _adjacent_moment(moments: Sequence[Moment], current: Moment, delta: int) -> Moment | None:
    """Return the first of the sorted `moments` after `current`, or the last before it if `delta` is negative."""
    if delta < 0:
        return next((moment for moment in reversed(moments) if moment < current), None)
    return next((moment for moment in moments if moment > current), None)
