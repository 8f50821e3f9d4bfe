"""Raft (Ongaro & Ousterhout 2014) without snapshots or membership changes. Reads go through the log too."""

from typing import Any, NamedTuple

from capgame.strategies import NodeStatus, NoQuorum, Ok, Read, Refused, Register, Strategy, Unsure, Write, on

HEARTBEAT_US = 150_000
ELECTION_US = 600_000


class Entry(NamedTuple):
    term: int
    f: str
    key: str
    value: Any


class RequestVote(NamedTuple):
    term: int
    last: tuple  # the term and the index of the candidate's last entry


class Vote(NamedTuple):
    term: int
    granted: bool


class Append(NamedTuple):
    term: int
    previous: tuple  # the term and the index of the entry before these
    entries: tuple
    commit: int


class Appended(NamedTuple):
    term: int
    ok: bool
    length: int  # how much of the log matches, or where to try again


class SmallRaft(Strategy):
    id = "small-raft"

    def __init__(self, *args):
        super().__init__(*args)
        self.log = self.disk.log("log")
        self.term = self.disk.get("term", 0)
        self.voted_for = self.disk.get("voted_for")
        self.leader = None
        self.deadline = 0
        self.commit = 0
        self.data, self.answers = {}, {}
        self.next, self.matched, self.awaited = {}, {}, {}

    def save(self):
        self.disk["term"] = self.term
        self.disk["voted_for"] = self.voted_for
        self.disk.sync()

    def position(self, length):
        return (self.log[length - 1].term if length else 0, length)

    def see_term(self, term):
        if term > self.term:
            self.term, self.voted_for, self.leader = term, None, None
            self.save()
            self.signal()

    def postpone_election(self):
        self.deadline = self.now + self.random_us(ELECTION_US, 2 * ELECTION_US)

    async def main(self):
        self.postpone_election()
        while True:
            if self.leader == self.name:
                self.postpone_election()
                for peer in self.peers:
                    self.send(peer, Append(self.term, self.position(self.next[peer]), (), self.commit))
                await self.sleep(HEARTBEAT_US)
            elif self.now < self.deadline:
                await self.sleep(self.deadline - self.now)
            else:
                await self.campaign()

    async def campaign(self):
        self.postpone_election()
        self.term, self.voted_for, self.leader = self.term + 1, self.name, None
        self.save()
        request = RequestVote(self.term, self.position(len(self.log)))
        try:
            await self.quorum(request, need=self.majority, within=ELECTION_US, accept=lambda vote: vote.granted)
        except NoQuorum:
            return
        if self.term == request.term:
            self.leader = self.name
            self.next = dict.fromkeys(self.peers, len(self.log))
            self.awaited = dict.fromkeys(self.peers, False)
            self.matched = dict.fromkeys(self.peers, 0)

    @on(RequestVote)
    def vote(self, source, request):
        self.see_term(request.term)
        is_current = request.term == self.term and request.last >= self.position(len(self.log))
        granted = is_current and self.voted_for in (None, source)
        if granted:
            self.voted_for = source
            self.save()
            self.postpone_election()
        return Vote(self.term, granted)

    def replicate(self, peer):
        if not self.awaited[peer] and self.next[peer] < len(self.log):
            self.awaited[peer] = True
            entries = self.log.slice(self.next[peer], len(self.log))
            self.send(peer, Append(self.term, self.position(self.next[peer]), entries, self.commit))

    @on(Append)
    def append(self, source, message):
        self.see_term(message.term)
        length = message.previous[1]
        if message.term == self.term:
            self.leader = source
            self.postpone_election()
        if message.term < self.term or length > len(self.log) or self.position(length) != message.previous:
            self.send(source, Appended(self.term, False, len(self.log) if length > len(self.log) else self.commit))
            return
        for entry in message.entries:
            if length == len(self.log) or self.log[length].term != entry.term:
                self.log.cut(length)
                self.log.append(entry)
            length += 1
        self.disk.sync()
        self.apply(min(message.commit, length))
        self.send(source, Appended(self.term, True, length))

    @on(Appended)
    def appended(self, source, reply):
        self.see_term(reply.term)
        if reply.term < self.term or self.leader != self.name:
            return
        if reply.ok:
            self.matched[source] = max(self.matched[source], reply.length)
        self.next[source], self.awaited[source] = max(self.matched[source], min(reply.length, len(self.log))), False
        self.replicate(source)
        stored = sorted([len(self.log), *self.matched.values()])[-self.majority]
        if stored > self.commit and self.position(stored)[0] == self.term:
            self.apply(stored)

    def apply(self, length):
        while self.commit < length:
            entry = self.log[self.commit]
            state = self.data.get(entry.key, self.sequential.initial)
            (self.data[entry.key],), self.answers[self.commit] = self.sequential.step(entry.f, entry.value, state)
            self.commit += 1
        self.signal()

    @on(Read)
    async def read(self, client, read):
        return await self.serve(client, read, None)

    @on(Write)
    async def write(self, client, write):
        return await self.serve(client, write, write.value)

    async def serve(self, client, request, value):
        if self.leader != self.name:
            if client in self.members:
                return Refused("not the leader")
            return await self.forward(self.leader, request, ELECTION_US)
        term, index = self.term, len(self.log)
        self.log.append(Entry(term, request.f, request.key, value))
        self.disk.sync()
        for peer in self.peers:
            self.replicate(peer)
        await self.wait_until(lambda: self.commit > index or self.term != term)
        if self.term != term:
            return Unsure("no longer the leader")
        return Ok(self.answers[index].value, self.name, self.answers[index].no)

    def view(self):
        leads = self.leader == self.name
        return NodeStatus(role="leader" if leads else "follower", leads=leads, epoch=self.term, newest=len(self.log))

    @classmethod
    def refuses(cls, sequential):
        return "" if isinstance(sequential, Register) else "only registers"
