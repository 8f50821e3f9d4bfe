"""SPACE-TIME, over LOOK BACK: every message and every operation that led to a moment."""

from __future__ import annotations

import asyncio
from contextlib import suppress

from textual.binding import Binding

from capgame.draw.canvas import Canvas, Rect, Span
from capgame.draw.shift import WIDE, draw_keys, draw_too_small, too_small
from capgame.draw.space_time import STEPS_US, draw_space_time
from capgame.moments.causal_past import SpaceTime
from capgame.moments.past import Moment
from capgame.tui.game_screen import PageScreen, Size
from capgame.tui.projector import KeeperGone, Pictures
from capgame.tui.settings import BACK_KEY, HELP_KEY, Keys
from capgame.values.units import SECOND_US
from capgame.words import later, say

KEYS: Keys = (
    ("↑↓", later("keys.earlier-later")),
    ("{}", later("keys.wrong-answer")),
    ("- +", later("keys.zoom")),
    ("tab", later("keys.one-column")),
    ("k", later("keys.one-key")),
    BACK_KEY,
    HELP_KEY,
)
KEYS_BRIEF: Keys = (
    ("↑↓", later("keys.time")),
    ("{}", later("keys.wrong")),
    ("- +", later("keys.zoom")),
    ("tab", later("keys.column")),
    ("k", later("keys.one-key")),
    BACK_KEY,
    HELP_KEY,
)
ONE_KEY: Keys = (
    ("k", later("keys.all-keys")),
    (",.", later("keys.another-key")),
)  # in place of that, while one is shown alone
HEADS = 6  # rows beside the diagram's
WAITING, GONE = later("game.fetching"), later("game.not-fetched")


class SpaceTimeScreen(PageScreen, inherit_bindings=False):
    """`moment` is the one at the foot of the diagram."""

    BINDINGS = [
        Binding("up,left", "turn(-1)", later("keys.earlier"), id="space_time.earlier"),
        Binding("down,right", "turn(1)", later("keys.later"), id="space_time.later"),
        Binding("minus", "zoom(1)", later("keys.more-time"), id="space_time.out"),
        Binding("plus,equals_sign", "zoom(-1)", later("keys.less-time"), id="space_time.in"),
        Binding("tab", "only(1)", later("keys.only-the-next-column"), id="space_time.next"),
        Binding("shift+tab", "only(-1)", later("keys.only-the-previous-column"), id="space_time.previous"),
        Binding("k", "key", later("keys.one-key-of-the-data-or-all"), id="space_time.key"),
        Binding("full_stop", "other_key(1)", later("keys.only-the-next-key"), id="space_time.next_key"),
        Binding("comma", "other_key(-1)", later("keys.only-the-previous-key"), id="space_time.previous_key"),
        Binding("left_curly_bracket", "wrong(-1)", later("keys.previous-wrong-answer"), id="space_time.last_wrong"),
        Binding("right_curly_bracket", "wrong(1)", later("keys.next-wrong-answer"), id="space_time.next_wrong"),
        Binding("question_mark", "app.help", later("keys.help"), id="space_time.help"),
        Binding("escape,enter,q", "dismiss", later("keys.back"), id="space_time.close"),
    ]

    def __init__(self, pictures: Pictures, moment: Moment) -> None:
        super().__init__()
        self._pictures, self.moment = pictures, moment
        self.view: SpaceTime | None = None
        self._zoom, self._only, self._key = STEPS_US.index(10_000), "", ""
        self._fits = False  # whether the next answer is to be seen with all that led to it
        self._asked = False  # whether there was an answer, or none will come
        self._wanted = asyncio.Event()

    def on_mount(self) -> None:
        self._wanted.set()
        self.run_worker(self._show(), exit_on_error=False)

    async def _show(self) -> None:
        while True:
            await self._wanted.wait()
            self._wanted.clear()
            since = max(0, self.moment.at - self.size.height * STEPS_US[self._zoom])
            with suppress(KeeperGone):
                self.view = await self._pictures.messages(self.moment, since, self._key) or self.view
            self._asked = True
            if self._fits:
                self._fits = False
                self._fit()
            self.repaint()

    def _fit(self) -> None:
        """Show all that led to the wrong answer, where some zoom does."""
        span = 0 if self.view is None or not self.view.wrong else self.moment.at - self.view.led_since
        enough = (place for place, step in enumerate(STEPS_US) if step * (self.size.height - HEADS) >= span)
        zoom = max(self._zoom, next(enough, 0))
        if zoom != self._zoom:
            self.action_zoom(zoom - self._zoom)

    def paint(self, size: Size) -> Canvas:
        canvas, view = self.look().canvas(*size), self.view
        if too_small(*size):
            draw_too_small(canvas)
            return canvas
        paint = canvas.palette
        canvas.fill(0, 0, canvas.width, 1, paint.panel)
        step, until = (
            say("game.per-row", ms=STEPS_US[self._zoom] // 1000),
            say("game.until", at=self.moment.at / SECOND_US) + "   ",
        )
        canvas.spans(
            1,
            0,
            Span(say("game.space-time") + "  ", paint.text, bold=True),
            Span(until, paint.text),
            Span(step, paint.muted),
            Span("   " + say("game.only", shown=self._key) if self._key else "", paint.you),
            bg=paint.panel,
        )
        footer, keys = self.look().canvas(canvas.width, 1), KEYS if canvas.width >= WIDE else KEYS_BRIEF
        draw_keys(footer, tuple(key for one in keys for key in (ONE_KEY if self._key and one[0] == "k" else (one,))))
        canvas.paste(0, canvas.height - 1, footer)
        if view is None:
            canvas.put(1, 2, GONE if self._asked else WAITING, paint.muted)
        else:
            area = Rect(1, 1, canvas.width - 2, canvas.height - 2)
            draw_space_time(canvas, area, view, self.look(), STEPS_US[self._zoom], self._only)
        return canvas

    def action_turn(self, by: int) -> None:
        """By half of what is shown."""
        half = STEPS_US[self._zoom] * (self.size.height - 4) // 2
        self.moment = self._pictures.past.moment(self.moment.at + by * half)
        self._wanted.set()
        self.repaint()

    def action_zoom(self, by: int) -> None:
        self._zoom = max(0, min(len(STEPS_US) - 1, self._zoom + by))
        self._wanted.set()
        self.repaint()

    def action_only(self, by: int) -> None:
        """What went to and from one of them; after the last all of it."""
        names = ["", *(self.view.columns if self.view is not None else ())]
        self._only = names[(names.index(self._only) + by) % len(names)]
        self.repaint()

    def action_key(self) -> None:
        """Only what is about one key, at first that of the wrong answer; or all of it again."""
        keys = self.view.keys if self.view is not None else ()
        self._show_key("" if self._key else next(iter(keys), ""))

    def action_other_key(self, by: int) -> None:
        keys = self.view.keys if self.view is not None else ()
        if self._key and keys:
            self._show_key(keys[((keys.index(self._key) if self._key in keys else 0) + by) % len(keys)])

    def _show_key(self, key: str) -> None:
        self._key = key
        self._wanted.set()
        self.repaint()

    async def action_wrong(self, by: int) -> None:
        """To the last wrong answer, or the next one: it stands at the foot, above it what led to it."""
        with suppress(KeeperGone):
            wrong = await self._pictures.wrong()
            later, before = ([at for at in wrong if at * sign > self.moment.at * sign] for sign in (1, -1))
            if found := later[:1] if by > 0 else before[-1:]:
                self.moment, self._fits = self._pictures.past.moment(found[0]), True
                self._wanted.set()
                self.repaint()

    def on_mouse_scroll_up(self) -> None:
        self.action_turn(-1)

    def on_mouse_scroll_down(self) -> None:
        self.action_turn(1)
