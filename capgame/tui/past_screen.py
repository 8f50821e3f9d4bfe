"""LOOK BACK: any moment of a run as it was on the screen, and the way on from there.

It lies over whatever the run is of: a shift, its postmortem, a replay. The pictures come from the process that keeps
the run's moments; a person turns pages faster than they come, so only the last one wanted is asked for.
"""

from __future__ import annotations

import asyncio
import time
from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import NamedTuple

from textual import events
from textual.binding import Binding

from capgame.draw.canvas import Canvas, Meta, Rect, Span
from capgame.draw.sequence import STEPS_US, draw_space_time
from capgame.draw.shift import WIDE, draw_keys, draw_shift, draw_too_small, too_small
from capgame.game.conclusion import Projection
from capgame.levels.level import pages
from capgame.moments.keeper import SpaceTime
from capgame.moments.past import Moment, Past, Race, Sort, marks
from capgame.telling.shift_view import Headline, ShiftView
from capgame.tui.attempt import Attempt, Rewind
from capgame.tui.background import KeeperGone, Pictures
from capgame.tui.clock import Stops, spend_rest
from capgame.tui.game_screen import Game, PageScreen, Size
from capgame.tui.headlines import LiveView, gone
from capgame.tui.painting import hit_of
from capgame.tui.settings import BACK_KEY, HELP_KEY, Keys
from capgame.values.units import SECOND_US, clock
from capgame.words import later, say

WAITING, GONE = later("game.past-waiting"), later("game.past-gone")
# Whoever looks back can still win it.
LOST = Headline(later("game.lost-from-here"), "trouble", later("game.go-back-further"))
RESTS_S = 0.25  # whoever stays so long with a moment may want to go on from there
STAYS_S = 0.7  # and so long, to read its figures: the exact ones keep the next picture waiting
STRIDE_S = 0.5  # at most, from one picture of a run that plays to the next
SLICE_S = 0.03  # of every frame, to make that ready
KEYS: Keys = (
    ("←→", later("keys.second")),
    (",.", later("keys.step")),
    ("[]", later("keys.event")),
    ("()", later("keys.page")),
    ("{}", later("keys.wrong-answer")),
    ("<>", later("keys.a-move")),
    ("tab", later("keys.messages")),
    ("↵", later("keys.play-on-from-here")),
    BACK_KEY,
    HELP_KEY,
)
KEYS_BRIEF: Keys = (
    ("←→", "1 s"),
    ("[]", later("keys.event")),
    ("()", later("keys.page")),
    ("{}", later("keys.wrong")),
    ("tab", later("keys.messages")),
    ("↵", later("keys.resume")),
    BACK_KEY,
    HELP_KEY,
)
PLAYING_KEYS: Keys = (("space", later("site.key-pause")), KEYS[0], *KEYS[-3:])
_PAIRS = {
    Sort.EVENT: ("left_square_bracket,up", "right_square_bracket,down"),
    Sort.PAGE: ("left_parenthesis", "right_parenthesis"),
    Sort.WRONG: ("left_curly_bracket", "right_curly_bracket"),
    Sort.MOVE: ("less_than_sign", "greater_than_sign"),
}


class TakeOver(NamedTuple):
    """The player goes on from this moment; `key` was pressed there, and begins a move."""

    moment: Moment
    key: str = ""


class PastScreen(PageScreen, inherit_bindings=False):
    """When it closes, `taken` says where the player goes on, if anywhere. `get_ready` prepares that until a deadline,
    and says whether there is more to do; `whole` is the picture of the last moment, where it is known."""

    BINDINGS = [
        Binding("left", "second(-1)", later("keys.a-second-back"), id="past.back"),
        Binding("right", "second(1)", later("keys.a-second-forward"), id="past.on"),
        Binding("pageup", "second(-10)", later("keys.ten-seconds-back"), id="past.ten_back"),
        Binding("pagedown", "second(10)", later("keys.ten-seconds-forward"), id="past.ten_on"),
        Binding("home", "second(-100000)", later("keys.to-the-beginning"), id="past.first"),
        Binding("end", "second(100000)", later("keys.to-the-end"), id="past.last"),
        *(
            Binding(
                key,
                f"mark('{sort.name}', {by})",
                later(f"game.{word}-{sort.name.lower()}-mark"),
                id=f"past.{word}_{sort.name.lower()}",
            )
            for sort, keys in _PAIRS.items()
            for key, by, word in zip(keys, (-1, 1), ("last", "next"), strict=True)
        ),
        *(Binding(str(n), f"product({n})", later("game.product-n", n=n), id=f"past.product{n}") for n in range(1, 10)),
        Binding("comma", "seen(-1)", later("keys.previous-visible-change"), id="past.last_seen"),
        Binding("full_stop", "seen(1)", later("keys.next-visible-change"), id="past.next_seen"),
        Binding("tab", "messages", later("keys.the-messages-before-it"), id="past.messages"),
        Binding("space", "play", later("site.key-play-or-pause"), id="past.play"),
        Binding("enter", "take_over", later("keys.play-on-from-here"), id="past.take_over"),
        Binding("question_mark", "app.help", later("keys.help"), id="past.help"),
        Binding("escape", "dismiss", later("keys.back"), id="past.close"),
    ]

    def __init__(
        self, pictures: Pictures, begin: Moment, get_ready: Callable[[Moment, float], bool], *,
        whole: ShiftView | None = None,
    ) -> None:  # fmt: skip
        super().__init__()
        self._pictures, self._get_ready = pictures, get_ready
        self._whole, self.view = whole, whole
        self.moment = begin  # that is wanted
        self.taken: TakeOver | None = None
        self._played_at: float | None = None  # while it plays by itself: when it last went on
        self.verified = False  # it is somebody's recording, which came out as it claims
        self._gone = False  # who has the pictures
        self._moved_at = 0.0  # who opens it may go on at once
        self._wanted = asyncio.Event()

    # ── pictures

    def on_mount(self) -> None:
        self._wanted.set()
        self.run_worker(self._show(), exit_on_error=False)
        self.set_interval(1 / 15, self._rest)

    async def _show(self) -> None:
        """Until there is nobody to ask any more."""
        try:
            await self._show_what_is_wanted()
        except KeeperGone:
            self._gone = True
            self.repaint()

    async def _show_what_is_wanted(self) -> None:
        """The picture of a moment, and when the player stays with it the exact one."""
        while True:
            await self._wanted.wait()
            self._wanted.clear()
            if self._whole is None:
                self._whole = await self._pictures.whole()
            moment = self.moment
            self._show_it(await self._pictures.of(moment))
            try:
                await asyncio.wait_for(self._wanted.wait(), STAYS_S)
            except TimeoutError:
                self._show_it(await self._pictures.exact(moment))

    def _show_it(self, view: ShiftView | None) -> None:
        self.view = view or self.view
        self.repaint()

    async def _rest(self) -> None:
        now = time.perf_counter()
        if self._played_at is not None:
            self._play_on(now, now - self._played_at)
        elif now - self._moved_at > RESTS_S:
            await spend_rest(self, lambda deadline: self._get_ready(self.moment, deadline), now + SLICE_S)

    def _play_on(self, now: float, passed_s: float) -> None:
        """Once the last picture is there, and while it is seen. Where pictures are slow, each goes further."""
        if self.view is not None and self.view.now == self.moment.at and self.is_active:
            self.moment = self._pictures.past.moment(self.moment.at + round(min(passed_s, STRIDE_S) * SECOND_US))
            self._wanted.set()
            self._played_at = None if self.moment == self._pictures.past.last else now

    def paint(self, size: Size) -> Canvas:
        if self.view is None:
            canvas, footer = self.look().canvas(*size), self.look().canvas(size[0], 1)
            canvas.put(1, 1, GONE if self._gone else WAITING, canvas.palette.data)
            draw_keys(footer, (BACK_KEY,))
            canvas.paste(0, canvas.height - 1, footer)
            return canvas
        on_its_way = say("game.going-to", at=clock(self.moment.at)) if self.view.now != self.moment.at else ""
        stopped = GONE if self._gone else on_its_way or say("game.looking-back")
        keys, plays = KEYS if size[0] >= 110 else KEYS_BRIEF, self._played_at is not None and not self._gone
        if plays:
            keys, stopped = PLAYING_KEYS, say("site.verified-replay") if self.verified else say("site.replay")
        look = replace(
            self.look(tuple(key for key in keys if key[0] != "↵" or self._goes_on)),
            paused=not plays, stopped=stopped, whole=self._whole, playhead=self.moment.at,
            headline=LOST if self.view.headline.hopeless else None,
        )  # fmt: skip
        return draw_shift(size, self.view, look)

    # ── keys

    def action_play(self) -> None:
        """In real time, from its beginning if it is over; or no longer."""
        plays = self._played_at is None
        if plays and self.moment == self._pictures.past.last:
            self.go_to(self._pictures.past.moment(0))
        self._played_at = time.perf_counter() if plays else None
        if self.is_mounted:
            self.repaint()

    def go_to(self, moment: Moment) -> None:
        self._played_at = None
        if moment != self.moment:
            self.moment, self._moved_at = moment, time.perf_counter()
            self._wanted.set()
            self.repaint()

    def action_second(self, by: int) -> None:
        """To a whole second; the last moment may lie between two."""
        seconds = -(-self.moment.at // SECOND_US) if by < 0 else self.moment.at // SECOND_US
        self.go_to(self._pictures.past.moment((seconds + by) * SECOND_US))

    async def action_mark(self, sort: str, by: int) -> None:
        wrong = await _told(self._pictures.wrong) if Sort[sort] is Sort.WRONG else ()
        found = marks(self._pictures.past, self._whole, Sort[sort], wrong) if self._whole else []
        self.go_to(_next(found, self.moment, by) or self.moment)

    async def action_seen(self, by: int) -> None:
        """To the next thing that one can see, as one step of the clock does it; a second on where there is none."""
        around = await _told(lambda: self._pictures.seen_around(self.moment))
        seen = _next([self._pictures.past.moment(at) for at in around], self.moment, by)
        self.go_to(seen or self._pictures.past.moment(self.moment.at + by * SECOND_US))

    def action_product(self, number: int) -> None:
        """Another one of several: of it there are no pictures yet."""
        if self.view is not None and number <= len(self.view.products):
            self._pictures.shown, self._whole = number - 1, None
            self._wanted.set()

    def action_messages(self) -> None:

        self.app.push_screen(SpaceTimeScreen(self._pictures, self.moment))

    @property
    def _goes_on(self) -> bool:
        """Whether anything is left to play from here."""
        return self.moment.at < self._pictures.past.setting.level.duration_us

    def action_take_over(self, key: str = "") -> None:
        if self._goes_on:
            self.taken = TakeOver(self.moment, key)
            self.dismiss()

    async def on_key(self, event: events.Key) -> None:
        """The key of a verb begins that move, then and there; so does the one for a typed move."""
        begins = ["colon"] if self.view is None else ["colon", *(verb.key for verb in self.view.verbs)]
        key = self.meant(event.key)
        if key in begins and key not in self.active_bindings and self.app.screen is self:
            event.stop()
            self.action_take_over(event.key)
        else:
            await super().on_key(event)

    # ── the mouse

    def on_hit(self, hit: Meta, clicks: int) -> None:  # noqa: ARG002 (one click is enough)
        kind, name = hit
        if kind == "second":
            self.go_to(self._pictures.past.moment(int(name) * SECOND_US))
        elif kind == "product" and self.view is not None:
            self.action_product([product.name for product in self.view.products].index(name) + 1)

    def on_mouse_move(self, event: events.MouseMove) -> None:
        """To pull the playhead along."""
        hit = hit_of(event.style)
        if event.button and hit is not None:
            self.on_hit(hit, 1)

    def on_mouse_scroll_up(self) -> None:
        self.action_second(-1)

    def on_mouse_scroll_down(self) -> None:
        self.action_second(1)


async def _told(ask: Callable[[], Awaitable[tuple[int, ...]]]) -> tuple[int, ...]:
    """Instants; none where nobody is left who knows."""
    try:
        return await ask()
    except KeeperGone:
        return ()


def _next(moments: Sequence[Moment], here: Moment, by: int) -> Moment | None:
    """The next of these, which are in order, or the last before."""
    if by < 0:
        return next((moment for moment in reversed(moments) if moment < here), None)
    return next((moment for moment in moments if moment > here), None)


# ── A run that was played: what it takes to look back at it, and to go on from a moment of it.


class Played(NamedTuple):
    """`of` one that was played here, over or not; `known` is what was known of how it stood."""

    past: Past
    rewind: Rewind
    race: Race
    shown: int
    known: tuple[Projection, ...]

    @classmethod
    def of(cls, game: Game, attempt: Attempt, seen: LiveView) -> Played:
        session = attempt.live.session
        # The clock of a run that is only watched never stops; that of one that goes on from there does.
        rewind = Rewind(session.setting, Stops(game.options)) if attempt.watched else attempt.rewind
        return cls(attempt.past, rewind, seen.race, session.shown, game.projector.all_known(session))

    def felt(self, since: int) -> Moment:
        """The first page of what began then, to the moment: before it rings there may be nothing that one can do."""
        rings = (page.at for page in pages(self.past.setting.level) if page.at >= since)
        return self.past.moment(min(rings, default=since))

    def look_back(self, game: Game, at: int | Moment | None = None, whole: ShiftView | None = None) -> PastScreen:
        """Beginning at a second, at a moment, or at the second before the last; of a run that is lost as it
        stands, at its last page."""
        past, pictures = self.past, Pictures(game.keeper, self.past, self.shown, self.known)
        if at is None and whole is not None and gone(whole):
            at = next((page for page in reversed(marks(past, whole, Sort.PAGE)) if page < past.last), None)
        second = -(-past.until // SECOND_US) - 1 if at is None else at
        begin = second if isinstance(second, Moment) else past.moment(second * SECOND_US)

        def get_ready(moment: Moment, deadline: float) -> bool:
            return not self.rewind.approach(moment, past.moves, deadline)

        return PastScreen(pictures, begin, get_ready, whole=whole)


# ── SPACE-TIME, over LOOK BACK: every message and every operation that led to a moment.

DIAGRAM_KEYS: Keys = (
    ("↑↓", later("keys.earlier-later")),
    ("{}", later("keys.wrong-answer")),
    ("- +", later("keys.zoom")),
    ("tab", later("keys.one-column")),
    ("k", later("keys.one-key")),
    BACK_KEY,
    HELP_KEY,
)
DIAGRAM_KEYS_BRIEF: Keys = (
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
DIAGRAM_WAITING, DIAGRAM_GONE = later("game.fetching"), later("game.not-fetched")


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
        footer, keys = self.look().canvas(canvas.width, 1), DIAGRAM_KEYS if canvas.width >= WIDE else DIAGRAM_KEYS_BRIEF
        draw_keys(footer, tuple(key for one in keys for key in (ONE_KEY if self._key and one[0] == "k" else (one,))))
        canvas.paste(0, canvas.height - 1, footer)
        if view is None:
            canvas.put(1, 2, DIAGRAM_GONE if self._asked else DIAGRAM_WAITING, paint.muted)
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
