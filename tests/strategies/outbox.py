"""Intercepts a node's messages, so that a test can call one handler and see exactly what it sends."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from capgame.sim.node import Node


class Outbox:
    """Collects what the node sends or broadcasts from now on. None of it is delivered."""

    def __init__(self, node: Node) -> None:
        self._node = node
        self._messages: list[tuple[str, Any]] = []
        node.send, node.broadcast = self._send, self._broadcast

    def take(self, kind: type = object) -> list[tuple[str, Any]]:
        """Return the (recipient, message) pairs of this type since the last call, and forget all messages."""
        messages, self._messages = self._messages, []
        return [(to, body) for to, body in messages if isinstance(body, kind)]

    def _send(self, to: str, body: Any) -> None:
        self._messages.append((to, body))

    def _broadcast(self, body: Any, to: Iterable[str] | None = None) -> None:
        self._messages += [(name, body) for name in (self._node.peers if to is None else to)]
