"""The clock of an experiment: slow while there is something to see, fast while there isn't, and then stopped.

After each step the clock runs on for a fixed time, most of which passes unseen. The next step is then late enough for
any strategy to have answered or recovered, so the same times are fair to all of them in the comparison.

A new step takes place in the next microsecond, so it acts on the state that is on screen. Its time is round only
because the clock rests one microsecond before a round time.
"""

from __future__ import annotations

from math import ceil, inf

from capgame.game.session import Session
from capgame.levels.sections.requests import ManualRequest
from capgame.strategies.progress import ELECTION_KINDS
from capgame.values.message_kind import MessageKind
from capgame.values.units import SECOND_US, TENTH_US
from capgame.views.experiment.activity import Activity
from capgame.views.experiment.steps import Step

AFTER_REQUEST_US = 2 * SECOND_US  # a client has given up by then
AFTER_FAULT_US = 6 * SECOND_US  # the default failure detectors take three seconds
AFTER_REPAIR_US = 12 * SECOND_US  # hints and anti-entropy come every ten
MAX_OVERRUN_US = 10 * SECOND_US  # for messages and answers that are still due
FIRST_STEP_US = SECOND_US  # the cluster has started by then
MESSAGE_REAL_US, BALLOT_REAL_US, TIMER_REAL_US = 800_000, 1_300_000, 3_000_000  # how long each takes on screen
PATIENCE_US = 10 * SECOND_US  # of real time; a longer action speeds up
SPEED_UP_PER_S = 5
INSTANT_US = 1_000
EXCHANGE_GAP_US = 20_000  # a reply that waits for a disk is sent within this time
QUIET_SPEED = 40.0


class Pacer:
    def __init__(self, session: Session) -> None:
        self.activity = Activity(session)
        self._session = session
        self._rest_at: int | None = None  # None unless an action is under way
        self._watched_us = 0.0  # for how long it has been on screen
        self._limit = 0  # where that action ends at the latest
        step = self.activity.last_step
        if step is not None and (self._is_busy or step.at == session.now):  # a replay has ended in the middle of it
            self._play_until(step.at + time_after(step), self.activity.steps[self.activity.steps_taken :])
        self._held_at = session.now if session.now == self.just_after_us else None
        if self.is_held and not self.is_playing:
            self.begin_move()

    @property
    def last_action_us(self) -> int | None:
        """When the last step or move took effect, or will."""
        if move := self.activity.last_move:
            return move.due
        return step.at if (step := self.activity.last_step) else None

    @property
    def just_after_us(self) -> int | None:
        """Where the clock must stand for a new step to come an instant after the last action, if there is one."""
        at = self.last_action_us
        return None if at is None else at + INSTANT_US - 1

    @property
    def is_held(self) -> bool:
        """Whether the run was taken back to its last action and is still there. The next step then follows at once."""
        return self._held_at == self._session.now

    @property
    def is_playing(self) -> bool:
        return self._rest_at is not None

    @property
    def _is_busy(self) -> bool:
        return bool(self.activity.in_flight or self.activity.unanswered)

    def time_for_action(self) -> int:
        """Return when a step that is added now takes place: at once, unless the cluster has yet to start."""
        now, step = self._session.now, self.activity.next_step
        at = now + 1 if now or self._is_busy else FIRST_STEP_US
        return at if step is None or at < step.at else (now + step.at + 1) // 2

    async def begin_step(self) -> None:
        """Take the level's next step, and any that race with it."""
        if steps := self.activity.next_steps:
            later = self.activity.steps[self.activity.steps_taken + len(steps) :]
            self._play_until(max(step.at + time_after(step) for step in steps), later)
            await self._session.advance(steps[0].at)

    def begin_move(self) -> None:
        self._play_until(self._session.now + AFTER_REPAIR_US, self.activity.steps[self.activity.steps_taken :])

    async def advance(self, real_us: float) -> bool:
        """Play for this much real time, and return whether an action has ended. Without one, the clock runs on."""
        if self.is_playing:
            self._watched_us += real_us
            real_us *= 1 + SPEED_UP_PER_S * max(0, self._watched_us - PATIENCE_US) / SECOND_US
        while real_us > 0 and not self._has_ended():
            speed, since = self._speed(), self._session.now
            await self._advance_one_event(since + max(1.0, real_us * speed))
            real_us -= (self._session.now - since) / speed
        return self._stop_if_ended()

    async def finish(self) -> None:
        """Skip the rest of the action."""
        if self.is_playing:
            await self.advance(inf)

    async def skip_quiet(self) -> None:
        """Skip as much of the action as has nothing to show."""
        while self.is_playing and not self._stop_if_ended() and self._speed() == QUIET_SPEED:
            await self._advance_one_event(inf)

    async def step(self) -> None:
        """Run to the next step, answer, countdown or count of votes, or until a message that matters is halfway.

        Once a fault has taken a message, also stop at the end of each exchange, before a retry repairs the damage.
        """
        if not self.is_playing:
            self.begin_move()
            if self._has_ended():
                await self.begin_step()
                return
        since = self._session.now
        await self._run_to_milestone()
        while new := [message.sent for message in self.activity.in_flight if message.sent.sent_us > since]:
            halfway = min(self._limit, *((sent.sent_us + sent.arrives_us) // 2 for sent in new))
            if min(halfway, self._session.duration) <= self._session.now:
                break
            await self._advance_one_event(halfway)  # a quicker message may be sent meanwhile
        self._stop_if_ended()

    async def _run_to_milestone(self) -> None:
        """Advance event by event until the action ends, a milestone changes or a countdown starts."""
        before = self._milestones()
        was_counting = self.activity.countdown()
        arrivals = [message.sent.arrives_us for message in self.activity.in_flight]
        until_us = inf
        if arrivals and self._session.message_faults.taken:
            until_us = max(arrivals) + EXCHANGE_GAP_US  # also stop at the end of this exchange
        while not self._has_ended() and self._session.now < until_us and self._milestones() == before:
            if self.activity.countdown() and not was_counting:
                return
            await self._advance_one_event(until_us)

    def _milestones(self) -> tuple[int, ...]:
        """Return the figures at whose change single-stepping stops."""
        activity = self.activity
        # No message follows an election that fails, so its last reply needs a stop of its own.
        is_contested = any(message.kind is MessageKind.NO for message in activity.since_last_step)
        awaits_votes = any(message.kind in (MessageKind.YES, MessageKind.NO) for message in activity.in_flight)
        return activity.message_count, activity.steps_taken, activity.unanswered, awaits_votes and is_contested

    def _play_until(self, at: int, later: list[Step]) -> None:
        """Set where the current action comes to rest, and how far it may run over.

        The clock rests just before a whole second, or before the level's next step.
        """
        if later:
            round_us = later[0].at - TENTH_US
            self._limit = later[0].at - 2  # leave an instant for a step of the player's
        else:
            round_us = ceil(max(at, self._rest_at or 0) / SECOND_US) * SECOND_US
            self._limit = round_us + MAX_OVERRUN_US
        self._rest_at = round_us - 1
        self._watched_us = 0

    def _has_ended(self) -> bool:
        now = self._session.now
        if self._rest_at is None or now >= self._session.duration:
            return now >= self._session.duration
        return now >= self._limit or (now >= self._rest_at and not self._is_busy)

    def _stop_if_ended(self) -> bool:
        if has_ended := self._has_ended():
            self._rest_at = None
        return has_ended

    def _speed(self) -> float:
        if messages := self.activity.in_flight:
            is_election = any(own.kind in ELECTION_KINDS and not own.is_lost for own in messages)
            shortest_us = min(own.sent.arrives_us - own.sent.sent_us for own in messages)
            return shortest_us / (BALLOT_REAL_US if is_election else MESSAGE_REAL_US)
        if timer := self.activity.countdown():
            return timer.total_us / TIMER_REAL_US
        return QUIET_SPEED if self.is_playing and not self.activity.unanswered else 1.0

    async def _advance_one_event(self, limit_us: float) -> None:
        session = self._session
        stops = [own.sent.arrives_us for own in self.activity.in_flight]  # a lost message arrives without an event
        if self._rest_at is not None:
            stops += [at for at in (self._rest_at, self._limit) if at > session.now]
        await session.advance(int(min(limit_us, session.timeline.next_event_us, *stops)))


def time_after(step: Step) -> int:
    if isinstance(step.event, ManualRequest):
        return AFTER_REQUEST_US
    return AFTER_REPAIR_US if step.ends else AFTER_FAULT_US
