"""The interface through which machines, queues and the cluster use a node.

`Node` depends on all three, so they refer to this protocol to avoid an import cycle.
"""

from __future__ import annotations

from typing import Any, Protocol

from capgame.sim.requests import Refused, Reply
from capgame.sim.timeline import EventOwner


class Incarnation(Protocol):
    """A node from one boot to the next crash. See `Node` for the meaning of each member."""

    name: str
    owner: EventOwner
    ready: bool  # messages are dropped until this is set

    @property
    def now(self) -> int: ...

    def start(self) -> None: ...

    def receive(self, envelope: tuple[str, int, Any]) -> None: ...

    def turned(self, knob: str) -> None: ...

    # Used by the machine's queue.

    def has_received_call(self, request: tuple[str, int]) -> bool: ...

    def handling_cost(self, body: Any) -> int: ...

    def turned_away(self, kind: type) -> Refused | None: ...

    def answer(self, source: str, call_id: int, reply: Reply) -> None: ...

    # Used by the operator console and the screens.

    @property
    def role(self) -> object: ...

    def part[T](self, kind: type[T]) -> T | None: ...

    def view(self) -> Any: ...
