"""Maelstrom's four built-in services, each as weak as its consistency model allows.

A service returns the body of its reply, or None for an unknown request. It sends no error for those, because a program
that does the same would exchange errors with it forever.
"""

from __future__ import annotations

import json
from collections import deque
from collections.abc import Callable
from itertools import count
from typing import Any, Protocol

from capgame.errors import shorten
from capgame.sim.rng import RandomStreams, UniformSource, random_below

MessageBody = dict[str, Any]
OnStaleRead = Callable[[str, str, str, str], None]  # called with (client, key, value read, newest value)
SERVICE_NAMES = ("lin-kv", "seq-kv", "lww-kv", "lin-tso")
KEY_VALUE_TYPES = ("read", "write", "cas")
SEQ_KV_HISTORY_LENGTH = 32  # the number of recent states that a read can see

_canonical_json = json.JSONEncoder(sort_keys=True, separators=(",", ":")).encode  # keeps 1, 1.0, true and "1" distinct


class MaelstromService(Protocol):
    def answer(self, client: str, request: MessageBody, /) -> MessageBody | None: ...


def create_services(streams: RandomStreams, stale: OnStaleRead) -> dict[str, MaelstromService]:
    return {
        "lin-kv": LinKvService(),
        "seq-kv": SeqKvService(streams.draw("seq-kv"), stale),
        "lww-kv": LwwKvService(streams.draw("lww-kv")),
        "lin-tso": TimestampService(),
    }


def _apply_request(
    current: str | None, request: MessageBody, *, creates: bool = True
) -> tuple[str | None, MessageBody]:
    """Return a key's value after a request, and the reply. Values are JSON text; None means absent."""
    if request["type"] == "write":
        return _canonical_json(request.get("value")), {"type": "write_ok"}
    if current is None:
        if request["type"] == "cas" and creates and request.get("create_if_not_exists"):
            return _canonical_json(request.get("to")), {"type": "cas_ok"}
        return None, {"type": "error", "code": 20, "text": "key does not exist"}
    if request["type"] == "read":
        return current, {"type": "read_ok", "value": json.loads(current)}
    if current != (expected := _canonical_json(request.get("from"))):
        return current, {"type": "error", "code": 22, "text": f"current value {current} is not {expected}"}
    return _canonical_json(request.get("to")), {"type": "cas_ok"}


class LinKvService:
    def __init__(self) -> None:
        self._values: dict[str, str | None] = {}

    def answer(self, _client: str, request: MessageBody, /) -> MessageBody | None:
        if request.get("type") not in KEY_VALUE_TYPES:
            return None
        key = _canonical_json(request.get("key"))
        self._values[key], reply = _apply_request(self._values.get(key), request)
        return reply


class SeqKvService:
    """A sequentially consistent store.

    A request that changes nothing sees a random recent state, but none older than its client has already seen. Changes
    apply to the newest state.
    """

    def __init__(self, draw: UniformSource, stale: OnStaleRead) -> None:
        self._draw, self._on_stale_read = draw, stale
        self._values: dict[str, str | None] = {}
        self._undo: deque[tuple[str, str | None]] = deque(
            maxlen=SEQ_KV_HISTORY_LENGTH - 1
        )  # key and old value of each change
        self._newest = 0
        self._seen: dict[str, int] = {}

    def answer(self, client: str, request: MessageBody, /) -> MessageBody | None:
        if request.get("type") not in KEY_VALUE_TYPES:
            return None
        key = _canonical_json(request.get("key"))
        age = random_below(self._draw, 1 + min(len(self._undo), self._newest - self._seen.get(client, 0)))
        newest = self._values.get(key)
        changes = (self._undo[index] for index in range(-age, 0))
        old = next((before for changed, before in changes if changed == key), newest)
        after, reply = _apply_request(old, request)
        if after != old:
            age = 0
            self._values[key], reply = _apply_request(newest, request)
            self._undo.append((key, newest))
            self._newest += 1
        elif old != newest and request["type"] == "read":
            self._on_stale_read(client, *(shorten(text or "null", 40) for text in (key, old, newest)))
        self._seen[client] = self._newest - age
        return reply


class LwwKvService:
    """Two last-writer-wins replicas with Lamport clocks. Each request goes to a random one, and they merge at random.

    This is the service that Maelstrom documents. Maelstrom's code computes the merge and then discards it, so its
    replicas never converge. Copying that would fail correct programs, so the verdict mentions the difference instead.
    """

    def __init__(self, draw: UniformSource) -> None:
        self._draw = draw
        self._replicas: tuple[dict[str, tuple[int, int, str]], ...] = ({}, {})  # clock, replica, value
        self._unsent: tuple[set[str], ...] = (set(), set())
        self._clocks = [0, 0]

    def answer(self, _client: str, request: MessageBody, /) -> MessageBody | None:
        if request.get("type") not in KEY_VALUE_TYPES:
            return None
        source, target, chosen = (random_below(self._draw, 2) for _ in range(3))
        if source != target:
            self._merge(source, target)
        key, replica = _canonical_json(request.get("key")), self._replicas[chosen]
        value, reply = _apply_request(replica[key][2] if key in replica else None, request, creates=False)
        if value is not None and reply["type"] in ("write_ok", "cas_ok"):
            self._clocks[chosen] += 1
            replica[key] = self._clocks[chosen], chosen, value
            self._unsent[chosen].add(key)
        return reply

    def _merge(self, source: int, target: int) -> None:
        source_data, target_data = self._replicas[source], self._replicas[target]
        for key in self._unsent[source]:
            target_data[key] = max(source_data[key], target_data.get(key, source_data[key]))
        self._unsent[source].clear()
        self._clocks[target] = max(self._clocks)


class TimestampService:
    def __init__(self) -> None:
        self._next = count()

    def answer(self, _client: str, request: MessageBody, /) -> MessageBody | None:
        return {"type": "ts_ok", "ts": next(self._next)} if request.get("type") == "ts" else None
