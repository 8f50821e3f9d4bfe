#!/usr/bin/env python3
"""lin-kv, txn-list-append and txn-rw-register, on Raft (Ongaro and Ousterhout, 2014). Every request goes through the
log, reads too. Nothing is written to disk, so it survives partitions and pauses, but not `kill`.

A mistake to plant, as an argument:  stale-leader  a leader answers reads from its own copy, without asking anybody
"""

import json
import os
import random
import select
import sys
import time

MISTAKE = sys.argv[1:2]
HEARTBEAT_S, ELECTION_S, BATCH = 0.05, 0.3, 200


class Raft:
    def __init__(self):
        self.id, self.peers = None, []
        self.term, self.voted_for, self.leader, self.votes = 0, None, None, set()
        self.log = [{"term": 0}]
        self.committed = 0
        self.next, self.matched = {}, {}
        self.state = {}
        self.due = float("inf")  # of the next heartbeat, or election

    def send(self, dest, **body):
        print(json.dumps({"src": self.id, "dest": dest, "body": body}))

    def receive(self, src, body):
        if body.get("term", 0) > self.term:
            self.term, self.voted_for, self.leader, self.votes = body["term"], None, None, set()
        getattr(self, f"on_{body['type']}", self.on_client)(src, body)

    def on_init(self, src, body):
        self.id = body["node_id"]
        self.peers = [node for node in body["node_ids"] if node != self.id]
        self.due = time.monotonic() + random.uniform(0, ELECTION_S)
        self.send(src, type="init_ok", in_reply_to=body["msg_id"])

    def is_majority(self, count):
        return 2 * count > len(self.peers) + 1

    # Elections

    def wait_for_leader(self):
        self.due = time.monotonic() + random.uniform(ELECTION_S, 2 * ELECTION_S)

    def time_is_up(self):
        if self.leader == self.id:
            self.due = time.monotonic() + HEARTBEAT_S
            self.replicate()
            return
        self.term, self.voted_for, self.leader, self.votes = self.term + 1, self.id, None, set()
        self.wait_for_leader()
        for peer in self.peers:
            self.send(peer, type="campaign", term=self.term, last=[self.log[-1]["term"], len(self.log)])
        self.on_vote(self.id, {"term": self.term})

    def on_campaign(self, src, body):
        up_to_date = body["last"] >= [self.log[-1]["term"], len(self.log)]
        if body["term"] == self.term and self.voted_for in (None, src) and up_to_date:
            self.voted_for = src
            self.wait_for_leader()
            self.send(src, type="vote", term=self.term)

    def on_vote(self, src, body):
        if body["term"] == self.term and self.leader is None:
            self.votes.add(src)
            if self.is_majority(len(self.votes)):
                self.leader, self.due = self.id, 0
                self.next, self.matched = dict.fromkeys(self.peers, len(self.log)), dict.fromkeys(self.peers, 0)

    # Replication

    def replicate(self):
        for peer, first in self.next.items():
            entries, before = self.log[first : first + BATCH], self.log[first - 1]["term"]
            self.send(
                peer,
                type="append",
                term=self.term,
                first=first,
                before=before,
                entries=entries,
                committed=self.committed,
            )
            self.next[peer] += len(entries)
        self.commit()

    def on_append(self, src, body):
        first, entries = body["first"], body["entries"]
        if body["term"] == self.term:
            self.leader = src
            self.wait_for_leader()
        if body["term"] < self.term or first > len(self.log) or self.log[first - 1]["term"] != body["before"]:
            self.send(src, type="appended", term=self.term, ok=False, upto=self.committed)
            return
        for index, entry in enumerate(entries, first):
            if index == len(self.log) or self.log[index]["term"] != entry["term"]:
                self.log[index:] = [entry]
        upto = first + len(entries) - 1
        self.apply(min(body["committed"], upto))
        self.send(src, type="appended", term=self.term, ok=True, upto=upto)

    def on_appended(self, src, body):
        if body["term"] == self.term and self.leader == self.id:
            self.matched[src] = max(self.matched[src], body["upto"])
            if not body["ok"]:
                self.next[src] = self.matched[src] + 1
            self.commit()

    def commit(self):
        held = sorted([len(self.log) - 1, *self.matched.values()], reverse=True)
        index = held[len(held) // 2]
        if self.log[index]["term"] == self.term:  # an entry of an older term is only committed by a newer one
            self.apply(index)

    def apply(self, upto):
        while self.committed < upto:
            self.committed += 1
            entry = self.log[self.committed]
            reply = self.execute(entry["request"])
            if entry["node"] == self.id:
                self.send(entry["client"], **reply, in_reply_to=entry["request"]["msg_id"])

    # Clients

    def on_client(self, src, body):
        if self.leader is None:
            self.send(src, type="error", code=11, text="no leader", in_reply_to=body["msg_id"])
        elif self.leader != self.id:
            self.send(self.leader, type="forward", client=src, request=body)
        elif body["type"] == "read" and MISTAKE == ["stale-leader"]:
            self.send(src, **self.execute(body), in_reply_to=body["msg_id"])
        else:
            self.on_forward(self.id, {"client": src, "request": body})

    def on_forward(self, src, body):
        if self.leader == self.id:
            self.log.append({"term": self.term, "node": src, "client": body["client"], "request": body["request"]})
            self.replicate()

    def execute(self, request):
        kind, key = request["type"], request.get("key")
        if kind == "txn":
            return {"type": "txn_ok", "txn": [self.step(*step) for step in request["txn"]]}
        if kind != "write" and key not in self.state:
            return {"type": "error", "code": 20, "text": "no such key"}
        if kind == "read":
            return {"type": "read_ok", "value": self.state[key]}
        if kind == "cas" and self.state[key] != request["from"]:
            return {"type": "error", "code": 22, "text": "another value"}
        self.state[key] = request["value" if kind == "write" else "to"]
        return {"type": f"{kind}_ok"}

    def step(self, kind, key, value):
        if kind == "r":
            return [kind, key, self.state.get(key)]
        self.state[key] = value if kind == "w" else [*self.state.get(key, []), value]
        return [kind, key, value]


def main():
    node, unread = Raft(), b""
    while True:
        if select.select([0], [], [], min(1, max(0, node.due - time.monotonic())))[0]:
            if not (read := os.read(0, 1 << 16)):
                return
            *lines, unread = (unread + read).split(b"\n")
            for message in map(json.loads, lines):
                node.receive(message["src"], message["body"])
        if time.monotonic() >= node.due:
            node.time_is_up()
        sys.stdout.flush()


main()
