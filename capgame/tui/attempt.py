"""One attempt at a shift: the run that is on, and the way back to where its clock stood.

Rules:
1. Every session of the attempt begins in `_begin`, a move is accepted in `submit`, and when the run has stopped its
   clock (`LiveRun`) `_on_stop` is called: whoever else has to know of these is told there.
2. What is taken back has not happened. The run that goes on is that of the seed and the moves that were kept.
"""

from __future__ import annotations

import asyncio
import time
from collections.abc import Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, NamedTuple

from capgame import garbage
from capgame.errors import SimulationError
from capgame.game.console import Answer
from capgame.game.session import Session
from capgame.game.setting import Setting
from capgame.moments.copies import Moves
from capgame.moments.past import Moment, Past, moves_of
from capgame.moves import Move
from capgame.sim.stepped import step
from capgame.tui.clock import Bridge, LiveRun, Stops
from capgame.tui.settings import Options
from capgame.values.units import clock
from capgame.words import say

if TYPE_CHECKING:
    from capgame.game.result import Result


# ── The way back: the moments of a shift at which its clock stood, each kept ready as a run of its own.
#
# Theory: a run cannot be copied, but the same seed and moves make the same run. Late in a heavy level that takes a
# second or two, so it is done beforehand. A run follows the one that is played; where the clock stands it stays behind,
# and another sets out from 0:00.

SLICE_US = 50_000  # virtual, between two looks at the time
SEEN_US = 1_000_000  # before it arrives a run remembers its messages, for the map: till then that would only cost time
MOST_READY = 8  # the latest; whoever goes back further waits for a short run


def standing(session: Session) -> Moment:
    """Where a run stands. Its moves are counted up to the last that was accepted: a refusal alone is nothing to come
    back from."""
    records = enumerate(session.operator.records, 1)
    return Moment(session.now, max((place for place, record in records if record.accepted), default=0))


@dataclass(slots=True)
class Stand:
    """The clock stood here: what had stopped it by then, and the run as it was, when it is ready."""

    moment: Moment
    stops: Stops
    by_hand: bool
    ready: Session | None = None


class Rerun:
    """A run on its way to a moment of the one that is played."""

    def __init__(self, session: Session) -> None:
        self.session = session
        step(session.advance(session.now))

    @property
    def moment(self) -> Moment:
        """How far it is."""
        return standing(self.session)

    def go(self, to: Moment, moves: Moves, deadline: float = float("inf")) -> bool:
        """Go on, each move being asked for when it was; whether it has arrived."""
        session = self.session
        with garbage.ignored():
            while True:
                if session.now >= to.at - SEEN_US:
                    for service in session.services:
                        service.watch()
                told = len(session.operator.records)
                due = [move for move in moves[told : told + 1] if move[0] < to.at or told < to.asked]
                if due and due[0][0] == session.now:
                    session.operator.submit(due[0][1])
                elif session.now >= to.at:
                    return True
                elif time.perf_counter() > deadline:
                    return False
                else:
                    step(session.advance(min(session.now + SLICE_US, to.at, *(at for at, _ in due))))


class Rewind:
    """Where the clock of one attempt stood, in order. Of pauses at which nothing was done only the latest counts."""

    def __init__(self, setting: Setting, stops: Stops) -> None:
        self._setting = setting
        self._stands = [Stand(Moment(0, 0), stops, by_hand=False)]
        self._follower: Rerun | None = None

    @property
    def stands(self) -> tuple[Stand, ...]:
        return tuple(self._stands)

    def restore(self, stands: Sequence[Stand]) -> None:
        """Those of a run that was gone back from, and goes on after all."""
        self._stands, self._follower = list(stands), None

    def keep(self, moment: Moment, stops: Stops, *, by_hand: bool) -> None:
        """One can return here."""
        last = self._stands[-1]
        if last.moment == moment:
            return
        if last.by_hand and last.moment.asked == moment.asked:
            self._stands.pop()
        self._stands.append(Stand(moment, stops.copy(), by_hand))

    def before(self, present: Moment) -> Stand | None:
        """Where one gets to from here: at a stop to before the last move that was given there; else to the last stop,
        as it was when the clock stopped."""
        self._pass(present)
        return next((stand for stand in reversed(self._stands) if stand.moment < present), None)

    def take(self, stand: Stand, moves: Moves) -> Session:
        """The run as it was then, which is the caller's from here on; what came later is no more."""
        self._stands = [kept for kept in self._stands if kept.moment < stand.moment] + [stand]
        if self._follower is not None and self._follower.moment > stand.moment:
            self._follower = None  # it has done what is taken back
        session, stand.ready = stand.ready, None
        if session is None:
            self.approach(stand.moment, moves)
            assert self._follower is not None, "it has just arrived"
            session, self._follower = self._follower.session, None
        return session

    def at(self, moment: Moment) -> Stand:
        """Any moment of the past, as if the player had stopped the clock there."""
        before = [stand for stand in self._stands if stand.moment <= moment]
        if before and before[-1].moment == moment:
            return before[-1]
        return Stand(moment, before[-1].stops.copy(), by_hand=True)

    def approach(self, moment: Moment, moves: Moves, deadline: float = float("inf")) -> bool:
        """Get ready to go on from a moment, beginning with whatever is ready before it; whether that is done."""
        ready = [stand for stand in self._stands if stand.ready is not None and stand.moment <= moment]
        rerun = self._set_out(moment)
        if ready and ready[-1].moment > rerun.moment and (session := ready[-1].ready) is not None:
            rerun, ready[-1].ready = Rerun(session), None
        self._follower = rerun
        return rerun.go(moment, moves, deadline)

    def settled(self, present: Moment, moves: Moves) -> Session:
        """The run as if its faults ended now: judged, and over."""
        rerun = self._set_out(present)
        rerun.go(present, moves)
        step(rerun.session.settle())
        return rerun.session

    def work(self, present: Moment, moves: Moves, deadline: float) -> bool:
        """Get ready what is not yet, the latest first; then follow the run that is played; whether there is more."""
        if time.perf_counter() > deadline:
            return True
        self._pass(present)
        for old in self._stands[:-MOST_READY]:
            old.ready = None
        # At 0:00 a run is made while one looks.
        missing = [stand for stand in self._stands[-MOST_READY:] if stand.ready is None and stand.moment.at]
        aim = missing[-1].moment if missing else present
        rerun = self._set_out(aim)
        arrived = rerun.go(aim, moves, deadline)
        if arrived and missing:
            missing[-1].ready = rerun.session
            return True
        self._follower = rerun
        return not arrived

    def _pass(self, present: Moment) -> None:
        """Once the clock has run on, moves that were given at a stop are taken back together."""
        firsts = {stand.moment.at: stand for stand in reversed(self._stands)}
        self._stands = [s for s in self._stands if s.moment.at == present.at or firsts[s.moment.at] is s]

    def _set_out(self, aim: Moment) -> Rerun:
        """The follower, unless it has gone further than that; else another."""
        rerun, self._follower = self._follower, None
        return rerun if rerun is not None and rerun.moment <= aim else Rerun(Session(self._setting))


# ── On to a moment of a run, in pieces: the screen answers meanwhile.

SLICE_S = 0.03  # between two looks whether somebody presses a key
REST_S = 0.001  # for what there is to paint


async def approach(rewind: Rewind, moment: Moment, moves: Moves) -> None:
    while not rewind.approach(moment, moves, time.perf_counter() + SLICE_S):
        await asyncio.sleep(REST_S)


# ── attempt


class Start(NamedTuple):
    """To go on from a moment of a run that is over; `rewind` may have that ready. `for_a_move`: until one is given
    there, the player may still leave it at that. `anew`: it is another run than the one that was on before."""

    past: Past
    moment: Moment
    rewind: Rewind
    for_a_move: bool = False
    anew: bool = False


class Aside(NamedTuple):
    """A run that waits while a move is put together in its past: only that move, or the clock, takes its place."""

    live: LiveRun
    stands: tuple[Stand, ...]
    left_for: Moment


class Attempt:
    """`live` is the run that is on; another one takes its place when something is taken back.

    One that is only `watched` has nothing to take back.
    """

    def __init__(
        self, bridge: Bridge, setting: Setting, options: Options, *, watched: bool = False, start: Start | None = None
    ) -> None:  # fmt: skip
        self._bridge, self.watched, self._prepares = bridge, watched, options.prepares
        self._aside: Aside | None = None
        self._settled = False
        if start is None:
            self.rewind = Rewind(setting, Stops(options))
            self.live = self._begin(Session(setting, kernel=options.kernel, watched=True), Stops(options))
        else:
            self.rewind = start.rewind
            stand = self.rewind.at(start.moment)
            self.live = self._begin(self.rewind.take(stand, start.past.moves), stand.stops.copy())
        self._on_stop()

    def _begin(self, session: Session, stops: Stops) -> LiveRun:
        """A session begins: the shift's own, or the one with which it goes on after something was taken back."""
        return self._bridge.open(session, stops)

    def close(self) -> None:
        self._drop_aside()
        self._bridge.close(self.live)

    # ── the clock

    async def frame(self, real_us: int, most: int | None = None) -> None:
        """Let time go by; not beyond `most`, where there is something to look at."""
        live, was_running = self.live, self.live.running
        await live.frame(real_us, most)
        if live.busy or live is not self.live:
            return
        if was_running and live.paused:
            self._on_stop()

    def get_ready(self, deadline: float) -> bool:
        """Use what is left of a frame to make ready what the player may come back to; whether there is more to do."""
        wanted = self._prepares or not self.live.running
        if not wanted or self.live.over or self.live.busy or self.watched:
            return False
        return self.rewind.work(self._present, self._moves, deadline)

    def hear(self, gone: str | None, split: str) -> bool:
        """What is gone if the run ends as it stands, and who is in charge twice, or nothing; whether the clock has
        stopped for it. None: it is not known of this very moment.

        What two in charge have cost is known a moment after the clock has stopped for them: it is the same stop."""
        if not self.live.running and not self.live.stopped_for("split"):
            return False
        news = {"split": split} if gone is None else {"split": split, "loss": gone}  # the last one says why as well
        found = [self.live.stops.stop_for_news(self.live.session, kind, say) for kind, say in news.items()]
        stop = next(filter(None, reversed(found)), None)
        if stop is None:
            return False
        self.live.halt(stop)
        self._on_stop()
        return True

    def go(self, on: bool) -> None:
        was_running = self.live.running
        if on:
            self._drop_aside()
        self.live.go(on)
        if was_running and not self.live.busy:  # else the frame that is under way will see it
            self._on_stop()

    def _on_stop(self) -> None:
        """One can come back here."""
        by_hand = self.live.stop is None and self.live.session.now > 0
        self.rewind.keep(self._present, self.live.stops, by_hand=by_hand)

    @property
    def _present(self) -> Moment:
        return standing(self.live.session)

    @property
    def _moves(self) -> Moves:
        return moves_of(self.live.session)

    async def settle(self) -> Result | None:
        """After the shift, or in the middle of it when the player leaves: what it came to, or would have come to.

        It is told once: None from then on, while it is not known, or if the strategy broke."""
        from capgame.game.conclusion import conclude  # here: the first frame does not need the ceilings

        live = self.live
        await live.idle()
        if self._settled:
            return None
        if live.session.now < live.session.duration:
            try:
                settled = self.rewind.settled(self._present, self._moves)
            except SimulationError as error:
                live.broke(error)
                return None
            self._settled = True
            return conclude(live.session, settled)
        await live.settle()
        self._settled = live.error is None and live.over
        return conclude(live.session) if self._settled else None

    # ── moves

    async def submit(self, move: Move) -> Answer:
        """Ask for a move now; the clock stands while it is given, so one can come back to before it."""
        await self.live.idle()
        if not self.live.open:
            return Answer(False, say("game.shift-over"))
        before = self._present
        answer = self.live.session.operator.submit(move)
        if answer.accepted:
            self._drop_aside()
            self.rewind.keep(before, self.live.stops, by_hand=False)
        return answer

    async def take_back(self) -> str:
        """Back to the last stop of the clock, or to before the last move that was given at this one; what that was."""
        await self.live.idle()
        stand = self.rewind.before(self._present)
        return say("game.nothing-to-take-back") if stand is None else await self._go_back(stand)

    async def go_back(self, moment: Moment, *, for_a_move: bool = False) -> str:
        """Go on from any moment of the past; what that took back. `for_a_move`: until one is given there, the run as it
        was can be had again."""
        await self.live.idle()
        if for_a_move and self._aside is None:
            self._aside = Aside(self.live, self.rewind.stands, moment)
        elif not for_a_move:
            self._drop_aside()
        return await self._go_back(self.rewind.at(moment))

    @property
    def aside(self) -> Aside | None:
        """What `return_to_it` leads to; nothing once the clock has gone on."""
        aside = self._aside
        return None if aside is None or self.live.session.now > aside.left_for.at else aside

    async def return_to_it(self) -> None:
        """No move was given in the past after all: the run as it was is on again."""
        await self.live.idle()
        aside, self._aside = self.aside, None
        if aside is not None:
            self._bridge.close(self.live)
            self.live = aside.live
            self.rewind.restore(aside.stands)

    def _drop_aside(self) -> None:
        if self._aside is not None:
            self._bridge.close(self._aside.live)
            self._aside = None

    @property
    def past(self) -> Past:
        """What was played so far, without the quiet time after it."""
        session = self.live.session
        return Past(session.setting, self._moves, min(session.now, session.duration))

    async def _go_back(self, stand: Stand) -> str:
        later = self.live.session.operator.records[stand.moment.asked :]
        undone = [record.move.text for record in later if record.accepted]
        old, session = self.live, self.rewind.take(stand, self._moves)
        session.shown, self._settled = old.session.shown, False
        self.live = self._begin(session, stand.stops.copy())
        self.live.speed, self.live.holds = old.speed, old.holds  # these are the player's
        if self._aside is None or self._aside.live is not old:
            self._bridge.close(old)
        await self.live.idle()
        return _told(stand.moment.at, undone)


def _told(at: int, undone: Sequence[str]) -> str:
    """Where one is now, and which moves are no more."""
    if not undone:
        return say("game.back-to", at=clock(at, tenths=False))
    others = " " + say("game.and-more", count=len(undone) - 1) if len(undone) > 1 else ""
    return say("game.back-before", at=clock(at, tenths=False), undone=undone[0], others=others)
