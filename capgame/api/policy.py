"""Policies: bots that play a level with a player's knowledge and moves.

A policy has `page(desk)`, which is called for each page, or `tick(desk)`, which is called every virtual second, or
both. It is a Python file, or any object with those attributes. A plain function is taken as `page`.
"""

from __future__ import annotations

import inspect
import os
import sys
from collections.abc import Callable
from contextlib import redirect_stdout
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import Protocol

from capgame.api.durations import TimeSpan, to_microseconds
from capgame.api.game import Game, submit_move
from capgame.api.observation import Observation, observe, read_page
from capgame.api.simulation import Simulation
from capgame.errors import BadInput, Problem, shorten
from capgame.i18n import tr
from capgame.runtime.named_files import require_python_file
from capgame.runtime.policy_code import call_policy_code, execute_policy
from capgame.values.units import SECOND_US

CALLBACKS = ("page", "tick")


class Desk:
    """What a policy can see and do. It cannot inject or heal faults, and fog hides from it what it hides on screen."""

    def __init__(self, simulation: Simulation, end_us: int) -> None:
        self._simulation = simulation
        self._end_us = end_us
        self.page = ""  # the text of the latest page that was delivered

    @property
    def now(self) -> float:
        """Virtual seconds since the shift began."""
        return self._simulation.now / SECOND_US

    @property
    def ended(self) -> bool:
        """Whether the run's time is up, so that waiting longer is pointless."""
        return self._simulation.now >= self._end_us

    def observe(self, product: str | None = None) -> Observation:
        return observe(self._simulation.session, product)

    def move(self, *moves: str) -> bool:
        """Submit the moves and return whether all were accepted. Raises BadInput if the level has no such move."""
        responses = [submit_move(self._simulation.session, move) for move in moves]
        return all(response.accepted for response in responses)

    def wait(self, duration: TimeSpan) -> None:
        """Let time pass. Pages that ring meanwhile are delivered afterwards, and ticks are skipped."""
        duration_us = to_microseconds(duration, "duration")
        if self.ended:
            raise _TimeIsUp
        self._simulation.advance(min(self._simulation.now + duration_us, self._end_us))


class _TimeIsUp(BaseException):
    """Ends a policy that still waits for something when the run is over, and would otherwise loop forever."""


type Callback = Callable[[Desk], object]


class PageHandler(Protocol):
    def page(self, desk: Desk, /) -> object: ...


class TickHandler(Protocol):
    def tick(self, desk: Desk, /) -> object: ...


@dataclass(frozen=True, slots=True)
class Policy:
    page: Callback | None = None
    tick: Callback | None = None
    on_error: Callable[[Game], None] | None = None  # receives the game as far as it was played, if a callback raises


@dataclass(frozen=True, slots=True)
class PolicyFile:
    """A file's content, so that every worker runs the same code even if it cannot see the file."""

    name: str  # as the user wrote it
    path: str  # absolute
    source: bytes

    @classmethod
    def read(cls, name: str) -> PolicyFile:
        require_python_file(name, "--policy")
        return cls(name, str(Path(name).resolve()), call_policy_code(name, Path(name).read_bytes))


type PolicySource = str | os.PathLike[str] | PolicyFile | Callback | PageHandler | TickHandler | Policy


def load_policy(source: PolicySource) -> Policy:
    """Return a policy's callbacks. A file is executed on every call, so each run starts afresh. Raises BadInput."""
    if isinstance(source, Policy):
        return source
    if isinstance(source, str | os.PathLike):
        source = PolicyFile.read(os.fspath(source))
    if isinstance(source, PolicyFile):
        return _load_file(source)
    if isinstance(source, type):
        raise BadInput(Problem("policy", source.__name__, tr("week.desk.a-policy"), tr("api.pass-an-instance")))
    callbacks = _find_callbacks(lambda name: getattr(source, name, None))
    if callbacks:
        return Policy(callbacks.get("page"), callbacks.get("tick"))
    if callable(source):
        return Policy(page=_require_ordinary_function("page", source))
    raise BadInput(Problem("policy", repr(source), tr("week.desk.a-policy"), tr("api.define-callback")))


def play_policy(simulation: Simulation, policy: Policy, until_us: int) -> None:
    """Let the policy play until `until_us`. A page comes before the tick of the same instant."""
    desk = Desk(simulation, until_us)
    pages = list(simulation.session.pages)
    next_tick_us = 0 if policy.tick else until_us
    try:
        while (due_us := min(pages[0].at if pages else until_us, next_tick_us)) < until_us and not desk.ended:
            simulation.advance(due_us)
            if pages and pages[0].at <= simulation.now:
                desk.page = read_page(simulation.session, pages.pop(0)).text
                callback = policy.page
            else:
                next_tick_us = due_us + SECOND_US
                callback = policy.tick
            if callback is not None:
                _reject_returned_moves(callback(desk))
            next_tick_us = max(next_tick_us, -(-simulation.now // SECOND_US) * SECOND_US)
    except _TimeIsUp:
        return
    except BaseException:  # `pytest.fail` raises no Exception
        if policy.on_error is not None:
            policy.on_error(Game(simulation))
        raise


def _find_callbacks(look_up: Callable[[str], Callback | None]) -> dict[str, Callback]:
    return {name: _require_ordinary_function(name, found) for name in CALLBACKS if callable(found := look_up(name))}


def _require_ordinary_function(name: str, callback: Callback) -> Callback:
    """Raise BadInput for a coroutine or generator function, because calling one does not run its body."""
    checks = inspect.iscoroutinefunction, inspect.isgeneratorfunction, inspect.isasyncgenfunction
    if any(check(callback) for check in checks):
        raise BadInput(Problem("policy", name, tr("api.an-ordinary-function"), tr("api.no-async")))
    return callback


def _reject_returned_moves(returned: object) -> None:
    """Raise BadInput if a callback returned text, which its author would expect to be played as moves."""
    items = returned if isinstance(returned, list | tuple) else [returned]
    if items and all(isinstance(item, str) for item in items):
        complaint = tr("api.returned-text", value=shorten(repr(returned)))
        raise BadInput(Problem("policy", "", complaint, tr("api.call-move"), missing=True))


def _execute(file: PolicyFile) -> dict[str, Callback]:
    return execute_policy(file.source, file.name, file.path, CALLBACKS)


def _load_file(file: PolicyFile) -> Policy:
    path = file.name
    defined = _call_in_file(path, _execute, file)
    callbacks = {name: partial(_call_in_file, path, found) for name, found in _find_callbacks(defined.get).items()}
    if not callbacks:
        raise BadInput(Problem("--policy", path, tr("week.desk.a-policy"), tr("api.define-callback")))
    return Policy(callbacks.get("page"), callbacks.get("tick"))


def _call_in_file[T](path: str, function: Callable[..., T], argument: object) -> T:
    with redirect_stdout(sys.stderr):  # a debugging `print` must not corrupt the output of `--json`
        return call_policy_code(path, partial(function, argument))
