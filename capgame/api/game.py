"""`Game`: a running level that a test steps, breaks and repairs."""

from __future__ import annotations

import re
from collections.abc import Callable
from dataclasses import dataclass, replace
from typing import Self

from capgame.api.argument_types import require_type
from capgame.api.durations import TimeSpan, to_microseconds
from capgame.api.faults import FaultSource, add_fault, parse_fault_keys, shorten_faults
from capgame.api.observation import Observation, Page, observe, product_index, read_page
from capgame.api.request_result import RequestResult
from capgame.api.result import Result
from capgame.api.simulation import Simulation
from capgame.errors import BadInput, CapgameError, Problem
from capgame.game.operator.console import MoveResponse
from capgame.game.operator.rules import check_move
from capgame.game.session import Session
from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.levels.nights import draw_night, with_all_causes
from capgame.levels.sections.requests import ManualRequest, RequestValue
from capgame.levels.validation.requests import EXAMPLE_VALUES, workload_for
from capgame.sim.moves.parser import parse_immediate_move
from capgame.sim.workloads.base import ArgumentKind
from capgame.values.units import MILLISECOND_US, SECOND_US, format_duration

DEFAULT_INTERVAL = "100ms"  # between the tests of `advance_until`
_EXAMPLE_PAIRS = {ArgumentKind.SWAP: "(12, 15)", ArgumentKind.TRANSFER: '("k1", 5)'}
_POSITION_IN_REQUESTS = re.compile(r"\Arequests\[\d+\]\.?")
_ARGUMENT_BY_REQUEST_KEY = {"": "request", "at": "request.at", "to": "node", "op": "operation", "from": "group"}


class MoveRefused(CapgameError):
    """The console refused a valid move, for example before the first page or for lack of attention."""


class ConditionNotMet(CapgameError):
    """`Game.advance_until` ran out of time. `observation` is the last one that it tested."""

    exit_code = 1
    observation: Observation


class GameOver(CapgameError):
    """The game was used after `finish` or `close`."""


@dataclass(frozen=True, slots=True)
class InjectedFault:
    """A handle for `Game.heal`."""

    index: int  # among the faults of the level's file
    at: float  # seconds since the shift began


class Game:
    """A running level. Virtual time passes only in the methods that advance it. Create one with `capgame.start`."""

    def __init__(self, simulation: Simulation) -> None:
        self._simulation = simulation
        self._result: Result | None = None
        self._closed = False
        self._last_page_us = -1
        self._injected: list[InjectedFault] = []
        self._sent: dict[int, RequestResult] = {}  # by index among the level's requests, for a failed test's report

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def __repr__(self) -> str:
        offer, now = self._session.config.offer.name, format_duration(self._now_us)
        return f"<Game {self._session.level.id}, {offer}, seed {self.seed}, at {now}>"

    @property
    def _session(self) -> Session:
        return self._simulation.session

    @property
    def _now_us(self) -> int:
        return min(self._session.now, self._session.duration)  # settling runs past the end of the shift

    @property
    def seed(self) -> str:
        return self._session.config.seed

    @property
    def now(self) -> float:
        """Virtual seconds since the shift began."""
        return self._now_us / SECOND_US

    @property
    def duration(self) -> float:
        """The length of the shift in seconds."""
        return self._session.duration / SECOND_US

    @property
    def ended(self) -> bool:
        """Whether the shift's time is up."""
        return self._now_us == self._session.duration

    def advance(self, duration: TimeSpan) -> None:
        """Let this much virtual time pass, at most to the end of the shift."""
        self._check_open()
        self._simulation.advance(self._now_us + to_microseconds(duration, "duration"))

    def advance_to(self, time: TimeSpan) -> None:
        """Advance to a time since the start of the shift. Raises BadInput if it has passed or is after the end."""
        self._check_open()
        time_us = to_microseconds(time, "time")
        self._check_not_past("time", time_us)
        if time_us > self._session.duration:
            within = tr("loader.within-shift-of", duration=format_duration(self._session.duration))
            raise BadInput(Problem("time", format_duration(time_us), within))
        self._simulation.advance(time_us)

    def advance_to_page(self) -> Page | None:
        """Advance to the next page and return it. If none comes, advance to the end and return None."""
        self._check_open()
        upcoming = self._session.pages_between(self._now_us or self._last_page_us, self._session.duration)
        if not upcoming:
            self._simulation.advance(self._session.duration)
            return None
        self._last_page_us = upcoming[0].at
        self._simulation.advance(upcoming[0].at)
        return read_page(self._session, upcoming[0])

    def advance_until(
        self,
        condition: Callable[[Observation], object],
        *,
        within: TimeSpan | None = None,
        every: TimeSpan | None = DEFAULT_INTERVAL,
        product: str | None = None,
    ) -> Observation:
        """Return the first observation that satisfies `condition`, testing now and then at intervals of `every`.

        Raises ConditionNotMet after `within`, or at the end of the shift.
        """
        require_type(condition, Callable, "condition", 'lambda seen: seen.leader == "n2"')  # type: ignore[arg-type]
        start_us, step_us = self._now_us, to_microseconds(DEFAULT_INTERVAL if every is None else every, "every")
        if not step_us:
            raise BadInput(Problem("every", str(every), tr("faults.no-time"), tr("moves.for-example", example="100ms")))
        limit_us = self._session.duration
        if within is not None:
            limit_us = min(limit_us, start_us + to_microseconds(within, "within"))
        while not condition(observation := self.observe(product)):
            if self._now_us >= limit_us:
                start, end = format_duration(start_us), format_duration(limit_us)
                error = ConditionNotMet(tr("api.condition-not-met", start=start, end=end, observation=observation))
                error.observation = observation
                raise error
            self._simulation.advance(min(self._now_us + step_us, limit_us))
        return observation

    def observe(self, product: str | None = None) -> Observation:
        """Return what a player would see now. In a level with several products, the default is the first."""
        self._check_open()
        return observe(self._session, product)

    def move(self, move: str) -> None:
        """Submit a move such as `route eu n1`. It takes effect after its verb's delay, as time advances.

        Raises BadInput if the level has no such move, and MoveRefused if the console does not accept it now.
        """
        self._check_open()
        response = submit_move(self._session, move)
        if not response.accepted:
            raise MoveRefused(response.why, of=move)

    def inject(
        self, fault: FaultSource, *, duration: TimeSpan | None = None, at: TimeSpan | None = None
    ) -> InjectedFault:
        """Start a fault such as `cut: n1 | n2 n3` now, or at the later time `at`. Raises BadInput.

        Without a duration it lasts until `heal` or the end of the shift. It pages like a scripted fault.
        """
        self._check_open()
        keys = parse_fault_keys(fault)
        for key, argument, span in (("at", "at", at), ("for", "duration", duration)):
            if span is not None and key in keys:
                raise BadInput(Problem(argument, str(span), tr("cli.given-once"), tr("cli.leave-one-out")))
            if span is not None:
                keys[key] = format_duration(to_microseconds(span, argument))
        draft = add_fault(self._simulation.draft, {"at": format_duration(self._now_us), **keys})
        *earlier, added = with_all_causes(draw_night(draft.level, self.seed)).faults
        self._check_not_past("at", added.at)
        self._check_not_past("warn", added.at - (added.warn_us or 0))
        self._simulation.change_level(draft)
        self._injected.append(InjectedFault(len(earlier), added.at / SECOND_US))
        return self._injected[-1]

    def heal(self, fault: InjectedFault | None = None) -> int:
        """End one injected fault now, or by default all active faults, scripted ones too. Return how many ended.

        Raises BadInput if the fault has not started, or is another game's.
        """
        self._check_open()
        script = with_all_causes(self._session.level).faults
        active = [active.fault for active in self._session.nemesis.active]
        active += self._session.message_faults.waiting_holds
        indices = [index for index, scripted in enumerate(script) if scripted in active]
        if fault is not None:
            require_type(fault, InjectedFault, "fault", 'game.heal(game.inject("crash: n1"))')
            if not any(fault is injected for injected in self._injected):  # another game's handle may be equal
                raise BadInput(Problem("fault", repr(fault), tr("api.a-fault-of-this-game")))
            if fault.at > self.now:
                raise BadInput(Problem("fault", repr(fault), tr("api.a-started-fault"), tr("api.advance-first")))
            indices = [index for index in indices if index == fault.index]
        if any(script[index].at == self._now_us for index in indices):
            self._simulation.advance(self._now_us + 1)  # a fault cannot last no time at all
        if indices:
            durations_us = {index: self._now_us - script[index].at for index in indices}
            self._simulation.change_level(shorten_faults(self._simulation.draft, durations_us))
        return len(indices)

    def read(self, node: str, key: str, *, group: str | None = "", product: str | None = None) -> RequestResult:
        """Send one read to a node and wait for its outcome. See `send`."""
        return self.send(node, "read", key, group=group, product=product)

    def write(
        self, node: str, key: str, value: int, *, group: str | None = "", product: str | None = None
    ) -> RequestResult:
        """Send one write to a node and wait for its outcome. Each value can be written only once. See `send`."""
        return self.send(node, "write", key, value, group=group, product=product)

    def send(
        self,
        node: str,
        operation: str,
        key: str,
        value: RequestValue = None,
        *,
        group: str | None = "",
        product: str | None = None,
    ) -> RequestResult:
        """Send one of the workload's operations to a node, and advance until it is answered or times out.

        The client is in the region `group`, by default the node's. The returned operation's `completion` is `ok`,
        `fail` or `info`, or None if the shift ended first. Raises BadInput.
        """
        self._check_open()
        require_type(node, str, "node", '"n1"')
        require_type(operation, str, "operation", '"read"')
        require_type(key, str, "key", '"price"')
        if not key:
            raise BadInput(Problem("key", "", tr("packs.missing"), _argument_advice('key="price"'), missing=True))
        require_type(group, str | None, "group", '"eu"')
        names = [service.name for service in self._session.services]
        product = names[product_index(names, product)]
        request = ManualRequest(self._now_us + 1, node, operation, key, value, group or "", product)
        level = self._session.level
        try:
            self._simulation.change_level(self._simulation.draft.with_request(request))
        except BadInput as error:
            raise BadInput(*(_as_argument_problem(problem, level, request) for problem in error.problems)) from None
        index = len(level.requests)
        sender = self._session.services[names.index(product)].requests
        while True:
            self._simulation.advance(self._now_us + MILLISECOND_US)
            sent = sender.sent[index].operation
            # Stop after the reply's instant, so that a fault injected next cannot come before the reply.
            if self.ended or (sent.ended or self._now_us) < self._now_us:
                answer = RequestResult.of(sent)
                self._sent[index] = answer
                return answer

    def result(self) -> Result:
        """Return the result so far, without changing the game. This also works after `finish` and `close`.

        Before the end of the shift the outcome is `pending`, and the run is scored as if its faults ended now.
        """
        if self._result is not None:
            return self._result
        run = self._simulation.choices.run(self._simulation.level, until_us=self._now_us)
        return Result.of(run.result, run.session)

    def finish(self) -> Result:
        """Play the rest of the shift, let the cluster settle, and return the result."""
        if self._result is None:
            self._check_open()
            self._closed = True
            run = self._simulation.finish()
            self._result = Result.of(run.result, run.session)
        return self._result

    def close(self) -> None:
        """Stop the simulation. Leaving the `with` block does this."""
        self._closed = True
        self._session.close()

    def _check_open(self) -> None:
        if self._closed:
            raise GameOver(tr("api.game-over"))

    def _check_not_past(self, argument: str, time_us: int) -> None:
        if time_us < self._now_us:
            expected = tr("requests.still-to-come", now=format_duration(self._now_us))
            raise BadInput(Problem(argument, format_duration(time_us), expected))


def submit_move(session: Session, text: str) -> MoveResponse:
    """Submit a move now. Unlike `Session.submit`, raise BadInput for one that the level could never accept."""
    require_type(text, str, "move", '"route eu n1"')
    move = parse_immediate_move(text)
    check_move(session.config, move)
    return session.operator.submit(move)


def _as_argument_problem(problem: Problem, level: Level, request: ManualRequest) -> Problem:
    """Speak of the argument of `Game.send`, and not of a key in the level's `requests`, which nobody wrote."""
    key = _POSITION_IN_REQUESTS.sub("", problem.thing)
    problem = replace(problem, thing=_ARGUMENT_BY_REQUEST_KEY.get(key, key))
    if key != "value":
        return problem
    kind = workload_for(level, request.product).arguments.get(request.operation)
    if kind is None:
        return replace(problem, advice=tr("cli.leave-out"))
    if problem.missing:
        example = _EXAMPLE_PAIRS.get(kind, EXAMPLE_VALUES[kind])
        return replace(problem, advice=_argument_advice(f"value={example}"))
    return problem


def _argument_advice(example: str) -> str:
    return tr("api.pass-argument", example=example)
