#!/usr/bin/env python3
"""A node for `capgame test`, or for Maelstrom. It passes the echo workload, and is ready for the next ones.

Each line on stdin is a message to this node, and each line on stdout a message from it. To debug, print to stderr.
`capgame test --explain broadcast` shows what a workload asks; add a handler for each request.
"""

import json
import sys
from collections.abc import Callable
from typing import Any

Body = dict[str, Any]


class Node:
    def __init__(self) -> None:
        self.id = ""
        self.peers: list[str] = []
        self.sent = 0
        # By the type of a request. What a handler returns goes back as the reply; None sends nothing.
        self.handlers: dict[str, Callable[[Body], Body | None]] = {"init": self.init, "echo": self.echo}

    def init(self, request: Body) -> Body:
        self.id = request["node_id"]
        self.peers = [node for node in request["node_ids"] if node != self.id]
        return {"type": "init_ok"}

    def echo(self, request: Body) -> Body:
        return {"type": "echo_ok", "echo": request["echo"]}

    def send(self, dest: str, body: Body) -> None:
        self.sent += 1
        message = {"src": self.id, "dest": dest, "body": {**body, "msg_id": self.sent}}
        print(json.dumps(message), flush=True)  # without the flush it would sit in a buffer

    def handle(self, src: str, body: Body) -> None:
        if body["type"] in self.handlers:
            reply = self.handlers[body["type"]](body)
        elif "in_reply_to" in body:
            reply = None  # never answer an answer: two nodes would go on for ever
        else:
            print(f"no handler for {body['type']}", file=sys.stderr)
            reply = {"type": "error", "code": 10, "text": f"{body['type']} is not supported"}
        if reply is not None and "msg_id" in body:
            self.send(src, {**reply, "in_reply_to": body["msg_id"]})


if __name__ == "__main__":
    node = Node()
    for line in sys.stdin:
        message = json.loads(line)
        node.handle(message["src"], message["body"])
