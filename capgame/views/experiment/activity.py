"""Follows an experiment, and picks the messages that matter.

1. A message on a request's path matters until the answer, and afterwards if it brings the update to a replica.
2. Any other matters if it is part of an election, or follows a fault or a move. Heartbeats and their acks never do.
3. A repeat matters only after the next fault or move, or a node that is cut off would slow every later step.
4. A message that a fault loses, holds or repeats always matters.
"""

from __future__ import annotations

from bisect import bisect_right
from collections import deque
from collections.abc import Hashable, Sequence
from itertools import pairwise, takewhile
from typing import NamedTuple

from capgame.game.inspection import ask
from capgame.game.message_selection import kind_of
from capgame.game.operator.console import MoveRecord
from capgame.game.request_path import RequestPath
from capgame.game.session import Session
from capgame.levels.sections.requests import ManualRequest
from capgame.sim.causality import SentMessage
from capgame.sim.nemesis.kinds import FaultKind
from capgame.sim.requests import CLIENT_PREFIX
from capgame.strategies.progress import ELECTION_KINDS, MessageKind, Timer
from capgame.values.units import TENTH_US
from capgame.views.experiment.steps import Step, list_steps

MAX_MESSAGES = 200  # more than are ever in flight


class ShownMessage(NamedTuple):
    sent: SentMessage
    kind: MessageKind

    @property
    def is_lost(self) -> bool:
        return self.sent.dropped or self.sent.target_was_down

    @property
    def name(self) -> str:
        """Tells it from the other recent messages."""
        return f"{self.sent.source} {self.sent.target} {self.sent.sent_us} {self.sent.arrives_us}"

    @property
    def class_name(self) -> str:
        return type(self.sent.payload).__name__


class Activity:
    """Observes the product that is on screen when it is created. It never changes the run."""

    def __init__(self, session: Session) -> None:
        self.session, self.service = session, session.service
        self.message_count = 0
        self.shows_captions = True
        self._messages: deque[ShownMessage] = deque(maxlen=MAX_MESSAGES)
        self._recent: deque[ShownMessage] = deque(maxlen=MAX_MESSAGES)  # including those that have arrived
        self._level, self._steps = session.level, list_steps(session.level)
        self._changes = self._count_changes()
        self._seen: set[Hashable] = set()  # membership tests only
        self._candidates: set[str] = set()  # the same; who has campaigned since the last fault or move
        self.service.requests.listen(self._observe)

    @property
    def steps(self) -> list[Step]:
        if self._level is not self.session.level:
            self._level, self._steps = self.session.level, list_steps(self.session.level)
        return self._steps

    @property
    def steps_taken(self) -> int:
        return bisect_right(self.steps, self.session.now, key=lambda step: step.at)

    @property
    def last_step(self) -> Step | None:
        return self.steps[taken - 1] if (taken := self.steps_taken) else None

    @property
    def next_step(self) -> Step | None:
        return self.steps[taken] if (taken := self.steps_taken) < len(self.steps) else None

    @property
    def next_steps(self) -> list[Step]:
        """The next step, and those that race with it: each within a tenth of a second of the one before."""
        steps = self.steps[self.steps_taken :]
        racing = takewhile(lambda pair: pair[1].at - pair[0].at <= TENTH_US, pairwise(steps))
        return [*steps[:1], *(step for _, step in racing)]

    @property
    def last_move(self) -> MoveRecord | None:
        """The player's last move, unless a step has followed."""
        step, moves = self.last_step, self.session.operator.records
        move = next((record for record in reversed(moves) if record.accepted), None)
        return move if move and (step is None or move.at >= step.at) else None

    @property
    def action_began_us(self) -> int:
        """When the last move or step took place, or the first of the steps that raced with it."""
        if move := self.last_move:
            return move.at
        times = [step.at for step in self.steps[: self.steps_taken]]
        while len(times) > 1 and times[-1] - times[-2] <= TENTH_US:
            times.pop()
        return times[-1] if times else 0

    @property
    def follows_change(self) -> bool:
        """Whether a fault's start or end, or a move, came after the last request."""
        step = self.last_step
        return bool(self.last_move or (step and not isinstance(step.event, ManualRequest)))

    @property
    def new_leader(self) -> str:
        """The node that has taken over since the last step or move and still leads, if any."""
        action, takeovers = self.last_move or self.last_step, self.service.cluster.takeovers
        if not (action and takeovers and takeovers[-1].at > action.at):
            return ""
        status = self.service.statuses().get(takeovers[-1].node)
        return takeovers[-1].node if status and status.leads else ""

    @property
    def in_flight(self) -> list[ShownMessage]:
        now = self.session.now
        while self._messages and self._messages[0].sent.arrives_us <= now:
            self._messages.popleft()
        taken = self.session.message_faults.taken
        flights = (own.second_flight or own.message for own in taken.values() if own.service is self.service)
        return [
            *(own for own in self._messages if own.sent.arrives_us > now and own.sent not in taken),
            *(self._show(sent) for sent in flights if sent.arrives_us > now),
        ]

    @property
    def on_map(self) -> list[ShownMessage]:
        """The messages that are held, and those in flight."""
        taken = self.session.message_faults.taken.values()
        held = (own.message for own in taken if own.message.is_held and own.service is self.service)
        return [*map(self._show, held), *self.in_flight]

    @property
    def since_last_step(self) -> list[ShownMessage]:
        action = self.last_move or self.last_step
        return [own for own in self._recent if action and own.sent.sent_us >= action.at and not own.is_lost]

    def is_held(self, message: ShownMessage) -> bool:
        """Return whether it is held, or will be before it arrives."""
        return self._is_taken_by(FaultKind.HOLD, message)

    @property
    def unanswered(self) -> int:
        return sum(sent.operation.completion is None for sent in self.service.requests.recent)

    def will_be_lost(self, message: ShownMessage) -> bool:
        """A fault may also have begun since it was sent."""
        cluster, sent = self.service.cluster, message.sent
        is_down = sent.target in cluster.machines and cluster.machines[sent.target].node is None
        if self._is_taken_by(FaultKind.LOSE, message):
            return True
        return bool(sent.dropped or is_down or cluster.network.links[sent.source, sent.target].down)

    def countdown(self) -> Timer | None:
        """Return the first timer to run out because of the last fault or move, unless its node has already acted."""
        self._forget_after_change()
        inspector, machines = self.service.inspector, self.service.cluster.machines
        names = (name for name, machine in machines.items() if name not in self._candidates and not machine.paused)
        timers = (
            timer
            for timer in (ask(inspector.timer, name) for name in names)
            if timer and timer.is_overdue and timer.left_us > 0
        )
        return min(timers, key=lambda timer: timer.left_us, default=None)

    def _observe(self, message: SentMessage, paths: Sequence[RequestPath]) -> None:
        ends = {message.source, message.target}
        has_client = bool(paths) and any(end.startswith(CLIENT_PREFIX) for end in ends)
        if len(ends & self.service.cluster.machines.keys()) < 2 and not has_client:
            return
        shown = self._show(message)
        if not (paths or self._matters_by_itself(shown)):
            return
        self._forget_after_change()
        route = message.source, message.target, shown.kind, shown.class_name, shown.is_lost
        ballot = repr(message.payload) if shown.kind in ELECTION_KINDS and not shown.is_lost else ""
        request = self.steps_taken if self.unanswered and shown.kind not in ELECTION_KINDS else None
        keys: list[Hashable] = [(route, path) for path in paths]
        keys = keys or [(route, ballot, request)]
        if self._seen.issuperset(keys) and not has_client:
            return
        self._seen.update(keys, [(route, ballot, request)])
        if shown.kind in ELECTION_KINDS and message.trigger is None:
            self._candidates.add(message.source)
        self._messages.append(shown)
        self._recent.append(shown)
        self.message_count += 1

    def _show(self, message: SentMessage) -> ShownMessage:
        return ShownMessage(message, self._kind_of(message))

    def _is_taken_by(self, kind: FaultKind, message: ShownMessage) -> bool:
        taken = self.session.message_faults.taken.get(message.sent)
        return taken is not None and taken.fault.word == kind

    def _matters_by_itself(self, message: ShownMessage) -> bool:
        question = message.sent.trigger if message.kind is MessageKind.ACK else message.sent
        if question and self._kind_of(question) is MessageKind.CONFIRM:
            return self.unanswered > 0  # a path learns of this round only when it is over
        if message.kind in (MessageKind.HEARTBEAT, MessageKind.ACK):
            return False
        return message.kind in ELECTION_KINDS or self.follows_change

    def _kind_of(self, message: SentMessage) -> MessageKind:
        return kind_of(self.service, message)

    def _count_changes(self) -> tuple[int, int]:
        return len(self.session.nemesis.changes), len(self.session.operator.records)

    def _forget_after_change(self) -> None:
        if (changes := self._count_changes()) != self._changes:
            self._changes, self._seen, self._candidates = changes, set(), set()
