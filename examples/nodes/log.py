#!/usr/bin/env python3
"""kafka, on the lin-kv service. A log is one value there, and a send appends to it by compare-and-set. Nodes keep
nothing themselves, so they survive partitions, pauses and `kill`.

A handler is a generator: it yields a request to lin-kv, and goes on when the reply has come.

A mistake to plant, as an argument:  offset-twice  a send writes the longer log back without comparing
"""

import itertools
import json
import os
import sys

MISTAKE = sys.argv[1:2]


def read(key, otherwise):
    return (yield {"type": "read", "key": key}).get("value", otherwise)


def swap(key, old, new):
    return (yield {"type": "cas", "key": key, "from": old, "to": new, "create_if_not_exists": True})["type"] == "cas_ok"


def send(request):
    key = f"log-{request['key']}"
    while True:
        log = yield from read(key, [])
        if MISTAKE == ["offset-twice"]:
            yield {"type": "write", "key": key, "value": [*log, request["msg"]]}
        elif not (yield from swap(key, log, [*log, request["msg"]])):
            continue
        return {"offset": len(log)}


def poll(request):
    logs = {}
    for key, offset in request["offsets"].items():
        logs[key] = list(enumerate((yield from read(f"log-{key}", []))))[offset:]
    return {"msgs": logs}


def commit_offsets(request):
    for key, offset in request["offsets"].items():
        while (old := (yield from read(f"committed-{key}", -1))) < offset:
            if (yield from swap(f"committed-{key}", old, offset)):
                break
    return {}


def list_committed_offsets(request):
    offsets = {}
    for key in request["keys"]:
        offsets[key] = yield from read(f"committed-{key}", None)
    return {"offsets": {key: offset for key, offset in offsets.items() if offset is not None}}


def init(_):
    yield from ()
    return {}


def main():
    handlers = {handler.__name__: handler for handler in (init, send, poll, commit_offsets, list_committed_offsets)}
    waiting, numbers = {}, itertools.count(int.from_bytes(os.urandom(4), "big"))  # a late reply may be for a past life
    for message in map(json.loads, sys.stdin):
        body = message["body"]
        if "in_reply_to" not in body:
            asked, handler, reply = message, handlers[body["type"]](body), None
        elif body["in_reply_to"] in waiting:
            (asked, handler), reply = waiting.pop(body["in_reply_to"]), body
        else:
            continue
        try:
            dest, out = "lin-kv", {**handler.send(reply), "msg_id": next(numbers)}
            waiting[out["msg_id"]] = asked, handler
        except StopIteration as done:
            request = asked["body"]
            dest, out = asked["src"], {**done.value, "type": f"{request['type']}_ok", "in_reply_to": request["msg_id"]}
        print(json.dumps({"src": message["dest"], "dest": dest, "body": out}), flush=True)


main()
