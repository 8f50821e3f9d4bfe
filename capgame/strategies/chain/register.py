"""Agreement on the chain's configuration: a compare-and-set register replicated on all nodes.

After Rystsov 2018 (CASPaxos: Replicated State Machines without Logs). A proposer reads the last accepted value from a
majority, computes the next value from it, and has a majority accept that. This replaces the master that van Renesse &
Schneider 2004 assume (section 4).

Rules:
1. Promises and accepted values are on disk before they are sent.
2. A value is decided once a majority accepts it. Any later majority returns it or a successor.
3. In a forced configuration only the named nodes vote, and they ignore ballots from all others.
4. A wiped node has forgotten its promises. It votes again only after a majority without it has recorded its new
   incarnation (`ChainConfiguration.incarnations`). Nodes that know of the new incarnation ignore promises from the old
   one.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from capgame.sim.call import NoQuorum
from capgame.sim.handlers import NodeComponent, on
from capgame.sim.node import Node
from capgame.strategies.chain.configuration import ChainConfiguration
from capgame.strategies.chain.messages import Accept, Accepted, BallotValue, Prepare, Promise
from capgame.values.quorum import majority
from capgame.values.version import ZERO_VERSION, Version

ROUND_TIMEOUT_US = 900_000  # how long a proposer waits for a majority


class ConfigurationRegister(NodeComponent):
    """The CASPaxos acceptor, proposer and learner. `changed` is called with the previous configuration."""

    def __init__(self, node: Node, changed: Callable[[ChainConfiguration], None]) -> None:
        self.node, self.changed = node, changed
        disk = node.disk
        if node.boot == 1:
            disk.preload("life", 0)
        elif "life" not in disk:
            disk["life"] = node.boot
            disk.sync()
        self.incarnation: int = disk["life"]
        order = node.cluster.geography.chain or node.copies
        initial = BallotValue(ZERO_VERSION, ChainConfiguration(1, order, order))
        self.promised: Version = disk.get("promised", ZERO_VERSION)
        self.accepted: BallotValue = disk.get("accepted", initial)
        self._set_decided(disk.get("decided", initial))
        self.contested = ZERO_VERSION  # highest ballot that has caused a rejection of this node's proposals

    def _set_decided(self, decided: BallotValue) -> None:
        """Cache the latest configuration known to be decided."""
        self.decided = decided
        configuration = decided.configuration
        self.configuration, self.epoch = configuration, configuration.epoch
        self.voters = configuration.voters or self.node.members
        # False after a wipe, until its new incarnation is recorded.
        self.votes = self.incarnation == configuration.incarnation_of(self.node.name)

    @property
    def is_open(self) -> bool:
        """Whether this node has accepted a value that it does not know to be decided."""
        return self.accepted.ballot > self.decided.ballot

    @property
    def majority(self) -> int:
        return majority(len(self.voters))

    # Acceptor.

    @on(Prepare)
    def prepare(self, source: str, ask: Prepare) -> Promise | None:
        if not self._accepts_from(source):
            return None
        granted = ask.ballot >= self.promised
        if granted:
            self._store(ask.ballot, self.accepted)
        return Promise(granted, self.promised, self.accepted, self.incarnation)

    @on(Accept)
    def accept(self, source: str, ask: Accept) -> Accepted | None:
        if not self._accepts_from(source):
            return None
        granted = ask.ballot >= self.promised
        if granted:
            self._store(ask.ballot, BallotValue(ask.ballot, ask.configuration))
        return Accepted(granted, self.promised)

    def _accepts_from(self, source: str) -> bool:
        return self.votes and source in self.voters

    def _store(self, promised: Version, accepted: BallotValue) -> None:
        disk = self.node.disk
        self.promised, self.accepted = promised, accepted
        disk["promised"], disk["accepted"] = promised, accepted
        disk.sync()

    # Proposer.

    async def change(self, change: Callable[[ChainConfiguration], ChainConfiguration]) -> bool:
        """Propose `change(current value)`. Return True if it was decided; after False it may still have been."""
        ballot = max(self.promised, self.contested).next(self.node.name)
        try:
            promises = await self._ask_voters(Prepare(ballot))
            newest: BallotValue = max(promise.accepted for promise in promises.values())
            valid_voters = [
                name
                for name, promise in promises.items()
                if promise.incarnation == newest.configuration.incarnation_of(name)
            ]
            if len(valid_voters) < self.majority:
                return False
            chosen = BallotValue(ballot, change(newest.configuration))
            await self._ask_voters(Accept(*chosen))
        except NoQuorum:
            return False
        self.node.broadcast(chosen)
        self.learn(chosen)
        return True

    async def _ask_voters(self, request: Prepare | Accept) -> dict[str, Any]:
        """Return the granting replies of a majority of the voters. Raise NoQuorum otherwise."""
        return await self.node.quorum(
            request, need=self.majority, within=ROUND_TIMEOUT_US, accept=self._granted, to=self.voters
        )

    def _granted(self, answer: Promise | Accepted) -> bool:
        """Return whether the voter granted the request. After a rejection, remember the ballot to exceed."""
        if not answer.granted:
            self.contested = max(self.contested, answer.promised)
        return answer.granted

    # Learner.

    @on(BallotValue)
    def on_decided(self, source: str, news: BallotValue) -> None:
        self.learn(news)

    def learn(self, news: BallotValue) -> None:
        """Adopt a decided value. It can also be stored as accepted, since any majority would return it."""
        if news.ballot <= self.decided.ballot:
            return
        previous = self.configuration
        self._set_decided(news)
        self.node.disk["decided"] = news
        if news.ballot > self.accepted.ballot:
            self._store(max(self.promised, news.ballot), news)
        self.node.disk.sync()
        self.changed(previous)
