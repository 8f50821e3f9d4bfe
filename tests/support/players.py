"""Plays the TUI in Textual's test harness, on a clock that the test advances."""

from __future__ import annotations

import asyncio
import time
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from dataclasses import dataclass, replace
from functools import lru_cache
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from textual import _wait, events
from textual.css.stylesheet import Stylesheet
from textual.message_pump import MessagePump
from textual.pilot import Pilot

from capgame.analyses.reruns.jobs import Worker
from capgame.game.headless import run_level
from capgame.game.results.schema import RunResult
from capgame.levels.catalogue import find_level
from capgame.levels.level import Level
from capgame.levels.reference_plays import winning_offers
from capgame.records.progress import Progress
from capgame.render.glyphs import RenderMode
from capgame.sim.moves import VERBS
from capgame.tui.app.application import CapgameApp
from capgame.tui.debrief.screen import DebriefScreen
from capgame.tui.engine.frame_clock import FrameCallback, FrameClock
from capgame.tui.home.screen import HomeScreen, SplashScreen
from capgame.tui.messages import OpenBriefing, ShiftOver, StartShift
from capgame.tui.preferences.options import PlayerOptions
from capgame.tui.shift.screen import ShiftScreen
from capgame.tui.widgets.game_screen import BLOCKS_INPUT
from capgame.tui.widgets.text import Text
from tests.support.quotes import QuotableText, Quote
from tests.support.results import make_result
from tests.support.workers import SHARED_POOL, HeldPool

FRAME_US = 66_667
SECOND_US = 1_000_000  # the frame length while waiting
TIMEOUT_S = 120.0  # only to end a hung test: a long level's analysis is slow on a busy machine, as is Wine
_MAX_LAYOUTS = 12  # each layout may request another

# After each key, Textual sleeps at least 40 ms to see whether the app is idle. That adds a minute to the test run.
_wait.SLEEP_GRANULARITY = 0.004
_wait.SLEEP_IDLE = 0.000_5


async def _sleep_and_catch_up(seconds: float) -> None:
    """Sleep, then run whatever is ready. Textual would mistake an app that got no CPU time for an idle one."""
    await asyncio.sleep(seconds)
    end = time.process_time() + _wait.SLEEP_GRANULARITY  # that much work makes Textual look again
    while asyncio.get_running_loop()._ready and time.process_time() < end:
        await asyncio.sleep(0)


_wait.sleep = _sleep_and_catch_up

# Every game parses the same style sheets, once more for each screen that it opens.
_parse_rules = Stylesheet._parse_rules
_parsed: dict[object, Any] = {}


def _parsed_once(sheet: Stylesheet, *given: Any, **named: Any) -> Any:
    key = (given, *named.items(), *sheet._variables.items())
    if key not in _parsed:
        _parsed[key] = _parse_rules(sheet, *given, **named)
    return _parsed[key]


Stylesheet._parse_rules = _parsed_once


class ManualFrameClock(FrameClock):
    """A clock that ticks only when `tick` is awaited."""

    reaction_time_s = 0.0

    def __init__(self, fps: int = 15) -> None:
        super().__init__(fps)
        self._on_frame: FrameCallback | None = None

    def start(self, pump: MessagePump, on_frame: FrameCallback) -> None:
        self._pump, self._on_frame = pump, on_frame

    def stop(self, pump: MessagePump | None = None) -> None:
        if pump in (None, self._pump):
            self._on_frame = self._pump = None

    async def tick(self, real_us: int | None = None) -> None:
        """Run one frame of `real_us`, by default 1/fps seconds, and wait for it and any change of screen it starts."""
        if self._on_frame is None:
            return
        workers = self._pump.app.workers
        earlier = list(workers)
        await self._on_frame(real_us if real_us is not None else 1_000_000 // self.fps)
        while any(worker.group == BLOCKS_INPUT and worker not in earlier for worker in workers):
            await asyncio.sleep(0.001)


@dataclass
class Player:
    """What a player can do and see."""

    app: CapgameApp
    pilot: Pilot[Any]

    @property
    def clock(self) -> ManualFrameClock:
        assert isinstance(self.app.clock, ManualFrameClock), "this app runs on the real clock"
        return self.app.clock

    @property
    def shift(self) -> ShiftScreen:
        """The current shift screen."""
        assert isinstance(self.app.screen, ShiftScreen), self.app.screen
        return self.app.screen

    async def input_handled(self) -> None:
        async with asyncio.timeout(TIMEOUT_S):
            while self.app.input.is_busy and self.app.return_code is None:
                await asyncio.sleep(0.001)

    async def messages_handled(self) -> None:
        """Wait for the messages in the queues, but not for input that waits behind slow work."""
        await self.pilot._wait_for_screen()

    async def look(self) -> None:
        """Wait until all input is handled and the screen is laid out.

        Tests use this instead of `pilot.pause`, which takes a process that gets no CPU time for an idle one.
        """
        for _ in range(_MAX_LAYOUTS):
            await self.input_handled()
            await self.pilot._wait_for_screen()
            if not self.app.screen_stack:  # the game has ended
                return
            screen = self.app.screen
            parts = screen.walk_children(with_self=True)
            waits = (
                self.app.input.is_busy
                or self.app.message_queue_size
                or any(part.message_queue_size or part._layout_required or part._recompose_required for part in parts)
            )
            if not (waits or screen._scroll_required or screen._callbacks):
                return
            screen._on_timer_update()

    async def painted(self) -> None:
        """Also wait for what is written to the terminal, which Textual does on a timer."""
        await self.look()
        await self.until(lambda: not (self.app.screen._dirty_widgets or self.app.screen._repaint_required))

    async def press(self, *keys: str) -> None:
        for key in keys:
            await self.app._press_keys([key])
            await self.look()

    async def do(self, *actions: str) -> None:
        """Press the key of each action in turn.

        Name an action by the end of its binding's id ("skip" for "shift.skip"), or else as the binding runs it
        ("choose_again", "add_fault(2)").
        """
        for action in actions:
            await self.press(self._key_for(action))

    async def type_text(self, text: str) -> None:
        await self.press(*text)

    async def open_command_line(self) -> None:
        await self.press("colon")

    async def type_command(self, text: str) -> None:
        """Open the command line and type the text, without submitting it."""
        await self.open_command_line()
        await self.type_text(text)

    async def submit_command(self, text: str) -> None:
        await self.type_command(text)
        await self.press("enter")

    async def begin_move(self, move: str) -> None:
        """Press the keys of a verb and of any arguments, such as "route eu", without confirming the move."""
        verb, *arguments = move.split()
        await self.press(VERBS[verb].key)
        await self.pick(*arguments)

    async def pick(self, *arguments: str) -> None:
        """Press the keys of the next arguments of the move that has been begun."""
        for argument in arguments:
            draft = self.shift.move_input.state.draft
            assert draft is not None, f"no move is waiting for {argument!r}:\n{self.text}"
            assert argument in draft.shortcuts, f"no key picks {argument!r}; the choices are {list(draft.shortcuts)}"
            await self.press(draft.shortcuts[argument])

    async def make_move(self, move: str) -> None:
        """Press the keys of a move, such as "route eu n1", and confirm it."""
        await self.begin_move(move)
        await self.press("enter")

    async def choose_strategy(self, name: str) -> None:
        """Press the key of a strategy's card in the briefing of a level with one product."""
        (product,) = self.app.screen.plan.chooser.products
        keys = {card.name: card.key for card in product.cards}
        assert name in keys, f"the briefing has no card for {name!r}; it has {list(keys)}"
        await self.press(keys[name])

    async def open_node_menu(self, node: str) -> None:
        """Press the number of a node, such as "n2", in the playground."""
        await self.press(node.removeprefix("n"))

    async def choose(self, label: str) -> None:
        """Press the key of an entry of the open menu."""
        keys = {entry.label: entry.key for entry in self.app.screen.entries if entry.key}
        assert label in keys, f"the menu has no key for {label!r}; it has {list(keys)}"
        await self.press(keys[label])

    async def pause(self) -> None:
        assert self.shift.live.running, "the clock is paused already"
        await self.press("space")

    async def resume(self) -> None:
        assert not self.shift.live.running, "the clock is running already"
        await self.press("space")

    async def leave_shift(self) -> None:
        """Ask to leave the shift, and confirm it."""
        await self.press("escape")
        await self.confirm_leaving()

    async def confirm_leaving(self) -> None:
        await self.press("y")

    def _key_for(self, action: str) -> str:
        """Return the first default key of the action on the current screen. Fail if the action has none now."""
        screen = self.app.screen
        bindings = {key: active.binding for key, active in screen.active_bindings.items() if active.enabled}
        by_action = [key for key, binding in bindings.items() if binding.action == action]
        by_id = [key for key, binding in bindings.items() if (binding.id or "").endswith(f".{action}")]
        if keys := by_id or by_action:
            matches = {bindings[key].action for key in keys}
            assert len(matches) == 1, f"{action!r} is ambiguous; name one of {sorted(matches)}"
            return keys[0]
        available = sorted({f"{binding.id}: {binding.action}" for binding in bindings.values()})
        raise AssertionError(f"{type(screen).__name__} has no key for {action!r} now; it has {available}")

    async def burst(self, text: str) -> None:
        """Send all keys at once, as a terminal does with what was typed while the game was busy."""
        names = {":": "colon", "-": "minus", " ": "space", "\r": "enter"}
        for character in text:
            self.app.post_message(events.Key(names.get(character, character), character))
        await self.look()

    async def start_resize(self, width: int, height: int) -> None:
        """Resize the terminal, without waiting for input or for the new layout."""
        await self.pilot.resize_terminal(width, height)

    async def resize(self, width: int, height: int) -> None:
        """Resize the terminal, and wait for Textual, which debounces resizes."""
        await self.start_resize(width, height)
        await self.until(lambda: self.app.screen.size == (width, height))
        await self.look()  # the screen has its size before it has handled the event

    async def frames(self, count: int, real_us: int = FRAME_US) -> None:
        for _ in range(count):
            await self.clock.tick(real_us)
        await self.look()

    async def until_it_stops(self, most: int = 4_000) -> int:
        """Run until the clock pauses by itself or the shift ends, and return the simulated time."""
        shift = self.shift
        for _ in range(most):
            if not shift.live.running or shift.live.session.now >= shift.live.session.duration:
                break
            await self.clock.tick(SECOND_US)
        if shift.live.session.now < shift.live.session.duration:
            await self.clock.tick(SECOND_US)
        await self.look()
        return shift.live.session.now

    async def until_it_is_over(self, most: int = 4_000) -> None:
        """Run to the debrief, resuming after every pause."""
        shift = self.shift
        for _ in range(most):
            if self.app.screen is not shift:
                break
            if shift.live.paused and not shift.live.over:
                shift.live.set_running(True)
            await self.clock.tick(SECOND_US)
            if shift.live.over:
                await self.pilot.pause()
        assert self.app.screen is not shift, shift.live.session.now
        await self.until(lambda: self.text.strip())  # on a busy machine the next screen is not painted yet

    async def end_with(self, result: RunResult, **how: bool) -> None:
        """End the shift with a given result, without playing it."""
        before = self.app.screen
        self.app.post_message(ShiftOver(result, **how))
        await self.until(lambda: isinstance(self.app.screen, DebriefScreen) and self.app.screen is not before)

    async def until_analysed(self) -> None:
        """Wait until the debrief has its rows, its picture, its account and its advice."""
        screen = self.app.screen
        assert isinstance(screen, DebriefScreen), screen
        await self.until(lambda: not screen.report.is_account_pending)
        await self.until(lambda: all(worker.is_finished for worker in self.app.workers if worker.node is screen))

    async def until(self, ready: Callable[[], object]) -> None:
        """Wait for a condition that depends on another process or a later message."""
        end = time.monotonic() + TIMEOUT_S
        while time.monotonic() < end:
            await self.pilot.pause()
            if ready():
                await self.look()
                return
            await asyncio.sleep(0.02)
        raise AssertionError(self.text)

    @property
    def text(self) -> QuotableText:
        """The text on the screen."""
        strips = self.app.screen._compositor.render_strips()
        return QuotableText("\n".join("".join(segment.text for segment in strip).rstrip() for strip in strips))

    @property
    def page_text(self) -> QuotableText:
        """The whole text of a page of widgets, unwrapped and including what is scrolled out of sight."""
        widgets = self.app.screen.query(Text)
        shown = (text for text in widgets if all(node.display for node in text.ancestors_with_self))
        return QuotableText("\n".join(text.plain for text in shown))

    def where(self, words: Quote | str) -> tuple[int, int]:
        """Return the column and row where the words start."""
        text = self.text
        *above, before = text[: text.index(words)].split("\n")
        return len(before), len(above)

    async def click(self, words: Quote | str, times: int = 1) -> None:
        """Click on the first occurrence of the words."""
        x, y = self.where(words)
        await self.click_at((x + (len(words) // 2 if isinstance(words, str) else 1), y), times)

    async def click_at(self, cell: tuple[int, int], times: int = 1) -> None:
        await self.pilot.click(offset=cell, times=times)
        await self.look()

    async def hover_at(self, cell: tuple[int, int]) -> None:
        await self.pilot.hover(offset=cell)
        await self.look()

    async def drag(self, start: tuple[int, int], end: tuple[int, int]) -> None:
        """Move the pointer from one cell to another with the left button down."""
        await self.pilot.mouse_down(offset=start)
        self.app.post_message(events.MouseMove(None, *end, 1, 1, 1, False, False, False))
        await self.pilot.mouse_up(offset=end)
        await self.look()


@asynccontextmanager
async def running(
    app: CapgameApp, size: tuple[int, int] = (120, 40), *, notifications: bool = False
) -> AsyncIterator[Player]:
    """Start an app that the test has built, and wait until its first screen is laid out."""
    async with app.run_test(size=size, notifications=notifications) as pilot:
        player = Player(app, pilot)
        await player.look()
        yield player


@lru_cache
def idle_result(level: str = "first-cut", **how: Any) -> RunResult:
    """Return the cached result of a run without moves."""
    return run_level(find_level(level), **how).result


FIRST_CUT = find_level("first-cut")
# The same level on the full screen, which a level without `show` gets.
FULL_SCREEN = replace(FIRST_CUT, show=None)
# The same level, with the console open from the start.
CONSOLE_OPEN = replace(FIRST_CUT, moves=replace(FIRST_CUT.moves, from_page=False))


@asynccontextmanager
async def playing(
    folder: Path, *, size: tuple[int, int] = (120, 40), won: bool = False, options: PlayerOptions | None = None,
    level: Level | None = None, projected: bool = False, home: bool = False, chosen: bool = True,
    notifications: bool = False, analysed: bool = True, **more: Any,
) -> AsyncIterator[Player]:  # fmt: skip
    """Open the game on a shift of `level` (The First Cut by default), or on the home screen with `won` or `home`.

    That shift is paused at 0:00. One that a test starts itself runs, unless there is something to plan.

    `won` records an earlier win. `chosen` preselects the first offer that can win. `projected` starts the background
    process that projects the score. Without `options`, the game uses the stepped kernel and doesn't prepare rewinds;
    with them, it runs as it does for a player.

    With `analysed=False` the analysis worker never answers, so a result stays as it opens, without its account, rows
    and advice. That saves many runs in a test that only passes through the result.
    """
    progress = Progress(folder)
    if won:
        progress.record(winning_result())
    clock = ManualFrameClock()
    options = options or PlayerOptions(
        ink=RenderMode.FULL, reduced_motion=True, kernel="stepped", prepares_rewind=False, prepares_result=False
    )
    app = CapgameApp(
        level or find_level("first-cut"), progress, options=options, clock=clock, **({"tutorial": False} | more)
    )
    if chosen and not app.campaign.selected_offer:
        offers = app.campaign.unlocked
        app.campaign.set_plan(
            next((name for name in offers if name in winning_offers(app.campaign.level)), offers[0]), {}
        )
    app.scheduler.adopt(Worker.ANALYSIS, SHARED_POOL if analysed else HeldPool())
    if not projected:
        app.projector.stop()
    async with running(app, size, notifications=notifications) as player:
        await player.until(lambda: not isinstance(app.screen, SplashScreen))
        if isinstance(app.screen, HomeScreen):
            app.screen.select_level((level or FIRST_CUT).id)  # a win has marked the next one
            await player.look()
            if not (progress.won_any or home):  # most tests are about a shift, and not about the way to it
                app.post_message(
                    StartShift() if app.campaign.level.id == FIRST_CUT.id else OpenBriefing(app.campaign.level.id)
                )
                await player.look()
                if isinstance(app.screen, ShiftScreen):
                    await player.press("space")
        await player.look()
        yield player
    assert app.failure.error is None, app.failure.error
    assert not app.failure.contained, "\n".join(app.failure.contained.values())


def briefing_text(
    level: Level, *keys: str, size: tuple[int, int] = (120, 40), whole: bool = False, **how: Any
) -> QuotableText:
    """Return the screen after pressing keys in a level's briefing; with `whole`, its `page_text`."""

    async def look(folder: Path) -> QuotableText:
        async with playing(folder, size=size, level=level, skip_home=True, **({"chosen": False} | how)) as player:
            await player.press(*keys)
            return player.page_text if whole else player.text

    with TemporaryDirectory() as folder:
        return asyncio.run(look(Path(folder)))


def winning_result() -> RunResult:
    level = {"id": "first-cut", "hash": "", "title": ""}
    return make_result(level=level, stars=2, score=750, moves=[{"result": "done"}], uptime={"points": 770})
