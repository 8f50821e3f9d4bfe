"""A Maelstrom client: one request at a time, numbered from 1. Replies to earlier requests are discarded."""

from __future__ import annotations

import asyncio
import json
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from capgame.errors import shorten
from capgame.i18n import tr
from capgame.tools.maelstrom.recorder import RecordingWriter, encode_json
from capgame.tools.maelstrom.transport.network import MaelstromNetwork
from capgame.tools.maelstrom.transport.services import MessageBody

REQUEST_TIMEOUT_S = 5.0
MAX_REPLY_DEPTH = 30
DEFINITE_ERRORS = {
    1: "node-not-found", 10: "not-supported", 11: "temporarily-unavailable", 12: "malformed-request", 14: "abort",
    20: "key-does-not-exist", 21: "key-already-exists", 22: "precondition-failed", 30: "txn-conflict",
}  # fmt: skip
INDEFINITE_ERRORS = {0: "timeout", 13: "crash"}
NO_REPLY, MALFORMED = "net-timeout", "malformed-reply"


@dataclass(frozen=True, slots=True)
class RpcSpec:
    """A request type, defined by example. `is_valid_reply(request, reply)` is called if the reply has all fields."""

    request: MessageBody
    reply: MessageBody
    is_valid_reply: Callable[[MessageBody, MessageBody], bool] = lambda _request, _reply: True


INIT_RPC = RpcSpec({"type": "init", "node_id": "n0", "node_ids": ["n0", "n1", "n2"]}, {"type": "init_ok"})


class RequestFailed(Exception):
    """A request got no valid result. `definite` means that it certainly had no effect."""

    def __init__(self, error: str, *, definite: bool = False) -> None:
        super().__init__(error)
        self.error, self.definite = error, definite


class MaelstromClient:
    def __init__(self, node: str, network: MaelstromNetwork, recorder: RecordingWriter) -> None:
        self.node, self._network, self._recorder = node, network, recorder
        self.name = f"c{network.clients_made}"
        network.clients_made += 1
        self.answered_by = ""  # who answered the last request, which may have been forwarded
        self.offsets: dict[str, int] = {}  # the kafka workload's next offset for each log
        self._msg_id = 0
        self._reply: asyncio.Future[MessageBody | None] | None = None
        network.clients[self.name] = self._on_reply

    async def call(
        self, rpc: RpcSpec, fields: MessageBody | None = None, timeout_s: float = REQUEST_TIMEOUT_S
    ) -> MessageBody:
        """Send a request and return the reply. Raises RequestFailed on an error, a timeout or a malformed reply."""
        self._msg_id += 1
        self.answered_by = ""
        request = {"type": rpc.request["type"], **(fields or {}), "msg_id": self._msg_id}
        loop = asyncio.get_running_loop()
        self._reply = loop.create_future()
        timer = loop.call_later(timeout_s, self.give_up)
        self._network.send(self.name, self.node, encode_json(request))
        try:
            reply = await self._reply
        finally:
            timer.cancel()
        if reply is None:
            raise RequestFailed(NO_REPLY)
        if reply.get("type") == "error":
            raise _failure_from_code(reply.get("code"))
        self._validate_reply(rpc, request, reply)
        return reply

    def give_up(self) -> None:
        if self._reply is not None and not self._reply.done():
            self._reply.set_result(None)

    def close(self) -> None:
        del self._network.clients[self.name]

    def _on_reply(self, src: str, body: MessageBody) -> None:
        number = body.get("in_reply_to")
        if type(number) is not int or not 0 < number <= self._msg_id:
            preview = shorten(encode_json(body))
            self._recorder.note(
                "reply", "", lambda: tr("nodes.reply-to-nothing", node=src, body=preview, id=self._msg_id)
            )
        elif number == self._msg_id and self._reply is not None and not self._reply.done():
            self.answered_by = src
            self._reply.set_result(body)

    def _validate_reply(self, rpc: RpcSpec, request: MessageBody, reply: MessageBody) -> None:
        node, type_ = self.answered_by, request["type"]
        has_fields = reply.get("type") == rpc.reply["type"] and rpc.reply.keys() <= reply.keys()
        if not (has_fields and _is_within_depth(reply, MAX_REPLY_DEPTH) and rpc.is_valid_reply(request, reply)):
            preview, example = shorten(encode_json(reply), 120), encode_json(rpc.reply)
            self._recorder.note(
                "reply",
                type_,
                lambda: tr("nodes.reply-malformed", node=node, type=type_, body=preview, example=example),
            )
            raise RequestFailed(MALFORMED)
        extra = reply.keys() - rpc.reply.keys() - {"msg_id", "in_reply_to"}
        if extra and rpc is not INIT_RPC:
            key = shorten(json.dumps(min(extra)))
            self._recorder.note("extra", type_, lambda: tr("nodes.reply-extra", node=node, type=reply["type"], key=key))


def _failure_from_code(code: Any) -> RequestFailed:
    if type(code) is not int:
        return RequestFailed("error")
    return RequestFailed(
        DEFINITE_ERRORS.get(code) or INDEFINITE_ERRORS.get(code) or shorten(f"error-{code}", 20),
        definite=code in DEFINITE_ERRORS,
    )


def _is_within_depth(value: Any, depth: int) -> bool:
    """Return whether a value is nested at most `depth` deep. The checkers are recursive."""
    inner = list(value.values()) if type(value) is dict else value
    if {list, dict}.isdisjoint(map(type, inner)):
        return True
    return depth > 0 and all(_is_within_depth(part, depth - 1) for part in inner if type(part) in (list, dict))
