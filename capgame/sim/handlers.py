"""Message handlers, and the two kinds of object that can have them besides a node: components and roles."""

from __future__ import annotations

import inspect
from collections.abc import Callable, Mapping
from typing import Any, ClassVar, Protocol

from capgame.sim.timeline import TaskScope

HandlerTable = Mapping[type, tuple[str, bool]]  # message type -> (method name, whether it is async)
BoundHandler = tuple[Callable[..., Any], bool, TaskScope | None]

HANDLED_MESSAGES: set[type] = set()  # by any node, role or component; never iterated


class HandlerOwner(Protocol):
    @property
    def handlers(self) -> HandlerTable: ...


def on[F: Callable[..., Any]](*messages: type) -> Callable[[F], F]:
    """Mark a method as the handler of these message types. It is called with the sender's name and the message."""

    def mark(handler: F) -> F:
        handler.handles = messages  # type: ignore[attr-defined]  # read only by `collect_handlers`
        HANDLED_MESSAGES.update(messages)
        return handler

    return mark


def collect_handlers(cls: type) -> HandlerTable:
    """Return the handlers that a class declares or inherits. A subclass's handler takes precedence."""
    handlers: dict[type, tuple[str, bool]] = {}
    for base in reversed(cls.__mro__):
        for name, method in vars(base).items():
            if not (callable(method) or hasattr(type(method), "__get__")):
                continue  # data may have a `__getattr__` that raises anything
            for message in getattr(method, "handles", ()):
                handlers[message] = (name, inspect.iscoroutinefunction(method))
    return handlers


def bind_handlers(owner: HandlerOwner, scope: TaskScope | None) -> dict[type, BoundHandler]:
    """Return the owner's handlers as bound methods. Async handlers will run as tasks in `scope`."""
    return {message: (getattr(owner, name), is_async, scope) for message, (name, is_async) in owner.handlers.items()}


class NodeComponent:
    """A permanent part of a node with its own state and handlers, such as a log or a failure detector.

    Register it with `Node.hold`.
    """

    handlers: ClassVar[HandlerTable] = {}

    def __init_subclass__(cls) -> None:
        cls.handlers = collect_handlers(cls)


class Role:
    """A temporary mode of a node, such as leader. Its handlers and tasks end when the node takes another role."""

    word: ClassVar[str] = ""  # display name
    handlers: ClassVar[HandlerTable] = {}

    def __init_subclass__(cls) -> None:
        cls.handlers = collect_handlers(cls)

    def __init__(self) -> None:
        self.scope = TaskScope()

    async def main(self) -> None:
        """Run the role's background work. It starts when the node takes the role."""
