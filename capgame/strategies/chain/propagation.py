"""Update propagation: updates travel down the chain, and commit acknowledgements travel back up.

After van Renesse & Schneider 2004, sections 3.1 and 3.2. When the chain changes, every replica first adopts its new
predecessor's entries and then passes on its own.

An epoch that removed a member commits nothing for its first `LEASE_US`, until that member's lease has expired. Any two
majorities share a voter, and that voter stopped granting old leases when it accepted the new epoch.
"""

from __future__ import annotations

from capgame.sim.handlers import NodeComponent, on
from capgame.sim.requests import Write
from capgame.strategies.chain.configuration import ChainConfiguration
from capgame.strategies.chain.detector import LEASE_US, ChainFailureDetector
from capgame.strategies.chain.log import CommittedLog
from capgame.strategies.chain.messages import CatchUpRequest, ChainUpdate, CommitAck, CommitQuery, CommitQueryReply
from capgame.strategies.chain.register import ConfigurationRegister
from capgame.strategies.strategy import Strategy
from capgame.values.log import LogEntry


class UpdatePropagation(NodeComponent):
    """Exchanges updates and acknowledgements with this replica's neighbours in the chain."""

    def __init__(
        self, node: Strategy, register: ConfigurationRegister, detector: ChainFailureDetector, log: CommittedLog
    ) -> None:
        self.node, self.register, self.detector, self.log = node, register, detector, log
        self.is_caught_up = False  # has synchronized with its predecessor in this epoch; always true for the head
        # As tail it commits nothing before this time. After a restart, an unknown lease may still be valid.
        self.hold_until = node.now if node.boot == 1 else node.now + LEASE_US
        self.holding = False

    @property
    def is_member(self) -> bool:
        """Whether this node is in the chain. A wiped node is not, until it has rejoined."""
        return self.register.votes and self.node.name in self.register.configuration.chain

    @property
    def predecessor(self) -> str | None:
        return self.register.configuration.before(self.node.name) if self.is_member else None

    @property
    def successor(self) -> str | None:
        return self.register.configuration.after(self.node.name) if self.is_member else None

    def enter(self, known: ChainConfiguration) -> None:
        """Start a new epoch after the configuration `known`. Delay commits if a member may have been removed."""
        configuration = self.register.configuration
        if configuration.epoch != known.epoch + 1 or any(name not in configuration.chain for name in known.chain):
            self.hold_until = self.node.now + LEASE_US
        self.begin()

    def begin(self) -> None:
        self.is_caught_up = self.is_member and self.register.configuration.head == self.node.name

    def is_old(self, source: str, epoch: int) -> bool:
        """Return whether `epoch` is not the current one. If it is older, send `source` the current configuration."""
        if epoch < self.register.epoch:
            self.node.reached("old-epoch-refused")
            self.node.send(source, self.register.decided)
        return epoch != self.register.epoch

    def append(self, write: Write) -> int:
        """As head, append a write, send it down the chain, and return its index."""
        log, epoch = self.log.entries, self.register.epoch
        prev, prev_epoch = log.last, log.last_term
        entry = LogEntry(epoch, write)
        self.log.append(entry)
        self.propagate(ChainUpdate(epoch, prev, prev_epoch, (entry,), self.log.commit, False))
        return log.last

    def propagate(self, update: ChainUpdate) -> None:
        """Send an update to the successor, or commit it if this is the tail."""
        successor = self.successor
        if successor is None:
            self.commit_all()
        else:
            self.node.stream(successor).send(update)

    def resend_uncommitted(self) -> None:
        """Send the successor the current configuration and all uncommitted entries (the paper's Sent list)."""
        if self.is_caught_up:
            if self.successor is not None:
                self.node.stream(self.successor).send(self.register.decided)
            self.propagate(self.all_behind(self.log.commit))

    def all_behind(self, index: int) -> ChainUpdate:
        """Return an update that contains all entries after `index`."""
        log = self.log.entries
        entries = log.after(index, log.last - index)
        return ChainUpdate(self.register.epoch, index, log.term(index), entries, self.log.commit, True)

    @on(ChainUpdate)
    def on_update(self, source: str, update: ChainUpdate) -> None:
        if self.is_old(source, update.epoch) or source != self.predecessor:
            return
        if update.whole and self.would_lose_commits(update):
            self.log.forget()
        log = self.log.entries
        fits = log.matches(update.prev, update.prev_epoch) if update.whole else self.is_caught_up
        if not fits or update.prev > log.last:
            self.ask(source)
            return
        if update.whole:
            self.replace_log(update)
        elif update.prev < log.last:
            return  # a duplicate, already delivered to the previous incarnation
        else:
            self.log.append(*update.entries)
        self.log.advance(min(update.commit, log.last))
        if update.whole:
            self.is_caught_up = True
            self.resend_uncommitted()
        else:
            self.propagate(update)

    def replace_log(self, update: ChainUpdate) -> None:
        """Adopt the predecessor's entries, and once per epoch delete any entries beyond them.

        Later entries came from the predecessor too. A stream can redeliver the epoch's first update after a restart,
        and truncating again would then drop entries that the chain relies on.
        """
        log = self.log.entries
        longer = log.last > update.prev + len(update.entries) and not self.was_caught_up
        if longer or log.conflict(update.prev, update.entries):
            self.node.reached("uncommitted-cut")
        self.node.disk["caught up"] = self.register.epoch
        self.log.replace(update.prev, update.entries, cut=longer)

    @property
    def was_caught_up(self) -> bool:
        """Whether the disk records that this replica has synchronized with its predecessor in this epoch."""
        return bool(self.node.disk.get("caught up") == self.register.epoch)

    def would_lose_commits(self, update: ChainUpdate) -> bool:
        """Return whether the predecessor lacks committed entries, which only a lying disk can cause."""
        log = self.log.entries
        end = update.prev + len(update.entries)
        agrees = log.matches(update.prev, update.prev_epoch)
        diverges_at = (log.conflict(update.prev, update.entries) or end + 1) if agrees else update.prev
        return diverges_at <= self.log.commit and not self.was_caught_up

    def ask(self, whom: str) -> None:
        """Request everything after this replica's commit index from the node `whom`."""
        self.node.send(whom, CatchUpRequest(self.register.epoch, self.log.commit))

    def commit_all(self) -> None:
        """As tail, commit all entries, once any old leases have expired."""
        if not self.is_caught_up or self.successor is not None or not self.is_member:
            return
        if (remaining_us := self.hold_until - self.node.now) > 0:
            if not self.holding:
                self.holding = True
                self.node.after(remaining_us, self.end_hold)
            return
        self.log.advance(self.log.entries.last)
        self.acknowledge()

    def end_hold(self, _: None) -> None:
        self.holding = False
        self.commit_all()

    def acknowledge(self) -> None:
        """Send the commit index to the predecessor."""
        if self.predecessor is not None:
            self.node.stream(self.predecessor).send(CommitAck(self.register.epoch, self.log.commit))

    @on(CommitAck)
    def on_commit_ack(self, source: str, ack: CommitAck) -> None:
        if not self.is_old(source, ack.epoch) and source == self.successor:
            self.log.advance(min(ack.upto, self.log.entries.last))
            self.acknowledge()

    @property
    def is_sure(self) -> bool:
        """As tail, whether all entries are committed and no other chain can be serving."""
        committed = self.log.commit == self.log.entries.last
        return self.is_caught_up and self.detector.has_lease() and committed and self.node.now >= self.hold_until

    @on(CommitQuery)
    def which(self, source: str, ask: CommitQuery) -> CommitQueryReply:
        """Answer a query for the commit index. Only the tail of the asker's epoch can vouch for it."""
        is_tail = ask.epoch == self.register.epoch and self.is_member and self.successor is None
        return CommitQueryReply(is_tail and self.is_sure, self.log.commit)
