"""A viewstamped primary with a disk. Reads go through the log; the primary of view v is member v mod n."""

from typing import NamedTuple

from capgame.strategies import Counter, NodeStatus, NoQuorum, Ok, Read, Refused, Register, Strategy, Unsure, Write, on


class Change(NamedTuple):
    view: int


class Logs(NamedTuple):
    view: int
    normal: int
    log: tuple


class Prepare(NamedTuple):
    view: int
    start: int
    entries: tuple


class PrepareOk(NamedTuple):
    view: int
    length: int


class VR(Strategy):
    id = "vr"

    def __init__(self, *args):
        super().__init__(*args)
        self.leading, self.heard, self.alive = False, 0, {}
        self.acked, self.data, self.answers, self.done = {}, {}, {}, 0

    def v(self):
        return self.disk.get("view", -1)

    def entries(self):
        return self.disk.log("log")

    def store(self, view, start, entries):
        """Replace the log from `start` on, with entries from the primary of `view`."""
        log = self.entries()
        log.cut(start)
        for entry in entries:
            log.append(entry)
        self.disk["normal"] = view
        self.disk.sync()

    def adopt(self, view):
        if view > self.v():
            self.disk["view"] = view
            self.disk.sync()
            self.leading, self.heard = False, self.now
            self.signal()

    def best(self, replies):
        return max(replies, key=lambda r: (r.normal, len(r.log)))

    def too_old(self, view):
        return view < self.v()

    async def main(self):
        self.heard = self.now
        if self.v() < 0 and self.name == self.members[0]:
            await self.change()
        while True:
            await self.sleep(200_000)
            if self.leading:
                self.push()
            elif self.now - self.heard > self.random_us(1_000_000, 2_500_000):
                await self.change()

    async def change(self):
        view = self.v() + 1
        while self.members[view % len(self.members)] != self.name:
            view += 1
        try:
            replies = await self.quorum(
                Change(view), need=self.majority, within=800_000, accept=lambda r: r.view == view
            )
        except NoQuorum:
            return
        if self.v() == view:
            self.store(view, 0, self.best(replies.values()).log)
            self.acked, self.data, self.answers, self.done = {}, {}, {}, 0
            self.leading = True
            self.take_lead(view + 1)
            self.push()

    @on(Change)
    def on_change(self, source, m):
        self.adopt(m.view)
        return Logs(self.v(), self.disk.get("normal", -1), tuple(self.entries()))

    def push(self, beat=True):
        log = self.entries()
        for peer in self.peers:
            start = self.acked.get(peer, 0)
            if len(log) - start <= 12 or self.alive.pop(peer, False):
                self.send(peer, Prepare(self.v(), start, tuple(log[start:])))
            elif beat:
                self.send(peer, Prepare(self.v(), len(log), ()))

    @on(Prepare)
    def on_prepare(self, source, m):
        if self.too_old(m.view):
            self.send(source, PrepareOk(self.v(), 0))
            return
        self.adopt(m.view)
        self.heard = self.now
        length = len(self.entries()) if self.disk.get("normal", -1) == m.view else 0
        if m.start <= length:
            self.store(m.view, length, m.entries[length - m.start :])
            length = len(self.entries())
        self.send(source, PrepareOk(m.view, length))

    @on(PrepareOk)
    def on_ok(self, source, m):
        self.adopt(m.view)
        if self.leading and m.view == self.v():
            self.acked[source], self.alive[source] = m.length, True
            lengths = sorted([len(self.entries()), *(self.acked.get(p, 0) for p in self.peers)])
            for identity, f, key, value in self.entries()[self.done : lengths[-self.majority]]:
                self.done += 1
                if value is None or identity not in self.answers:
                    (self.data[key],), self.answers[identity] = self.sequential.step(
                        f, value, self.data.get(key, self.sequential.initial)
                    )
            self.signal()

    async def serve(self, source, r, value):
        view = self.v()
        if not self.leading:
            primary = self.members[view % len(self.members)]
            if primary == self.name or source in self.members:
                return Refused("no primary")
            return await self.forward(primary, r, within=900_000)
        self.entries().append((r.identity, r.f, r.key, value))
        self.disk.sync()
        index = len(self.entries())
        self.push(False)
        await self.wait_until(lambda: self.v() != view or self.done >= index)
        if self.v() != view:
            return Unsure("the view changed")
        result, no = self.answers[r.identity]
        return Ok(result, self.name, no)

    @on(Read)
    async def read(self, source, r):
        return await self.serve(source, r, None)

    @on(Write)
    async def write(self, source, w):
        return await self.serve(source, w, w.value)

    def view(self):
        return NodeStatus(
            role="primary" if self.leading else "backup",
            leads=self.leading,
            epoch=self.v() + 1,
            newest=len(self.entries()),
        )

    @classmethod
    def refuses(cls, sequential):
        return "" if isinstance(sequential, Register | Counter) else "registers and counters only"


class Longest(VR):
    """Bug: the view change takes the longest log, whatever its view."""

    id = "vr-longest"

    def best(self, replies):
        return max(replies, key=lambda r: len(r.log))


class OldView(VR):
    """Bug: a backup that has joined a view change still accepts the old primary until the new one speaks."""

    id = "vr-old-view"

    def too_old(self, view):
        return view < self.disk.get("normal", -1)
