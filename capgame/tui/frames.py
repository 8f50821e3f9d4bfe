"""The frame clock: says "a frame", and how much real time has gone by since the last.

It is an object of ours and not a timer of the screen's, so that a test can stop it and tick it by hand: Textual's Pilot
waits for an idle processor, and a running shift never is.
"""

from __future__ import annotations

import asyncio
import time
from collections.abc import Awaitable, Callable
from itertools import takewhile

from textual.message_pump import MessagePump

from capgame.checkers.sentence import listed
from capgame.game.session import Session
from capgame.telling.shift_view import FlightView, ShiftView
from capgame.values.units import clock
from capgame.words import say

OnFrame = Callable[[int], Awaitable[None]]

BIT_S = 0.005  # of work between two looks for a key
APART_S = 0.010  # at least, from a frame to the next: for keys, on a machine that has no time for so many
READ_US = 400_000  # something has to have been on the screen, for a key to be an answer to it
MOST_US = 250_000  # a frame is never longer: after a suspended terminal the shift goes on where it stood


async def spend_rest(screen: MessagePump, work: Callable[[float], bool], until: float) -> None:
    """Use the rest of a frame, bit by bit, while there is more to do. Whoever presses a key need not wait."""
    while (now := time.perf_counter()) < until and not (screen.message_queue_size or screen.app.message_queue_size):
        if not work(min(until, now + BIT_S)):
            break
        await asyncio.sleep(0)  # what was pressed meanwhile gets into the queue


class FrameClock:
    """Ticks by itself while somebody is listening.

    Where the machine is busy a frame comes late, and the next one sooner. Textual's timer would wait for its next beat,
    and paint half as often.
    """

    def __init__(self, fps: int) -> None:
        self.fps = fps
        self._ticking: asyncio.Task[None] | None = None
        self._pump: MessagePump | None = None

    def start(self, pump: MessagePump, on_frame: OnFrame) -> None:
        """Call `on_frame(microseconds)` for every frame from now on."""
        self.stop()
        self._pump = pump
        self._ticking = asyncio.create_task(self._tick(pump, on_frame), name="frames")

    async def _tick(self, pump: MessagePump, on_frame: OnFrame) -> None:
        last = due = time.perf_counter()
        try:
            while pump.is_running:
                now, frame_s = time.perf_counter(), 1 / self.fps
                due = max(due + frame_s, now - frame_s)  # more than one that was missed is not made up for
                await asyncio.sleep(max(APART_S, due - now))
                now = time.perf_counter()
                passed, last = now - last, now
                await on_frame(min(MOST_US, round(passed * 1_000_000)))
        except Exception as error:
            pump.app._handle_exception(error)

    def stop(self, pump: MessagePump | None = None) -> None:
        """No more frames until the next start; `pump`: unless they are somebody else's by now."""
        if self._ticking is not None and pump in (None, self._pump):
            self._ticking.cancel()
            self._ticking = None


class HandClock(FrameClock):
    """Ticks only when it is told to, and then waits until the frame is done."""

    def __init__(self, fps: int = 15) -> None:
        super().__init__(fps)
        self._on_frame: OnFrame | None = None

    def start(self, pump: MessagePump, on_frame: OnFrame) -> None:
        """Remember whom to tell."""
        self._pump, self._on_frame = pump, on_frame

    def stop(self, pump: MessagePump | None = None) -> None:
        """Tell nobody."""
        if pump in (None, self._pump):
            self._on_frame = None

    async def tick(self, real_us: int | None = None) -> None:
        """One frame of `real_us` (1/fps s, if it is not said)."""
        if self._on_frame is not None:
            await self._on_frame(real_us if real_us is not None else 1_000_000 // self.fps)


# ── One step of a clock that stands: on to the next thing that one can see, and what that is.
#
# Between two of them customers ask and nodes work, a hundred times a second. In fog no message is seen, so a step goes
# to the next line of the pager, or a second on.

STEP_US = 1_000
STEP_US_MAX = 1_000_000
_KINDS = ("ack", "vote", "hint")  # all others are data


async def step_on(session: Session) -> None:
    """Advance until something can be seen: of a message, until it is half way."""
    since, until = session.now, min(session.now + STEP_US_MAX, session.duration)
    while session.now < until and not _news(session, since):
        await session.advance(min(session.now + STEP_US, until))
        until = min([until, *_half_way(session, since)])


def _news(session: Session, since: int) -> bool:
    """Whether a line has come to the pager, or a fault has begun."""
    begun = () if session.level.cluster.fog else session.nemesis.begun[-1:]
    return any(news > since for news in (*(line.at for line in session.log.lines[-1:]), *(one.began for one in begun)))


def _half_way(session: Session, since: int) -> list[int]:
    """When the messages that were sent since an instant are half way."""
    seen = () if session.level.cluster.fog else reversed(session.service.flights)
    flights = takewhile(lambda flight: flight[2] > since, seen)
    return [(sent + arrives) // 2 for _, _, sent, arrives, *_ in flights]


def told(view: ShiftView, since: int) -> str:
    """What has happened since an instant: `0:14.032  n1 sends data to n2 and n3`."""
    at = f"{clock(view.now, tenths=False)}.{view.now // 1_000 % 1_000:03}"
    faults = [
        say("game.step-fault", fault=fault.label)
        for fault in view.faults
        if fault.kind != "warning" and fault.begins > since
    ]
    lines = [line.text for line in reversed(view.log) if line.at > since]
    sent = [flight for flight in view.flights if flight.sent > since]
    what = next(iter([*faults, *lines, *([_sent(sent)] if sent else [])]), say("game.step-nothing"))
    return f"{at}  {what}"


def _sent(flights: list[FlightView]) -> str:
    """The first message, with whoever else is sent the same."""
    first = flights[0]
    alike = [flight for flight in flights if (flight.source, flight.kind) == (first.source, first.kind)]
    others = len(flights) - len(alike)
    targets = listed(list(dict.fromkeys(flight.target for flight in alike)))
    kind = first.kind if first.kind in _KINDS else "data"
    sends = say(f"game.step-sends-{kind}", source=first.source, targets=targets)
    sends = say("game.step-lost", sends=sends) if all(flight.lost for flight in alike) else sends
    return say("game.step-more", sends=sends, count=others) if others else sends
