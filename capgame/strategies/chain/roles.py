"""How the head, middle, tail and non-members serve clients.

After van Renesse & Schneider 2004, section 3, and Terrace & Freedman 2009, section 2.3.
"""

from __future__ import annotations

from capgame.i18n import Reason, ReasonCode
from capgame.sim.call import NoQuorum
from capgame.sim.handlers import NodeComponent, Role, on
from capgame.sim.requests import Read, Refused, Reply, Request, Write
from capgame.strategies.chain.extension import ChainExtension
from capgame.strategies.chain.knobs import READS
from capgame.strategies.chain.messages import CommitQuery, CommitQueryReply
from capgame.strategies.chain.propagation import UpdatePropagation
from capgame.strategies.locks import with_lease_terms
from capgame.strategies.mechanisms import sight_if_superseded

CATCH_UP_RETRY_US = 500_000
TAIL_TIMEOUT_US = 900_000  # for the reply to a `CommitQuery`
FORWARD_TIMEOUT_US = 900_000  # for the reply to a forwarded request


class ChainForwarding(NodeComponent):
    """Forwards writes to the head and reads to the tail."""

    def __init__(self, propagation: UpdatePropagation) -> None:
        self.propagation = propagation

    @on(Read, Write)
    async def request(self, source: str, request: Request) -> Reply:
        """Forward a request. One that another member has already forwarded is refused."""
        node, configuration = self.propagation.node, self.propagation.register.configuration
        role_name, target = ("tail", configuration.tail) if type(request) is Read else ("head", configuration.head)
        if type(request) is Read and node.machine.reads == "stale":  # the operator allows stale local reads
            return self.propagation.log.state_machine.read(request, node.name)
        if source in node.cluster.members or target == node.name:
            return Refused(Reason(ReasonCode.WRONG_CHAIN_ROLE, node=node.name, place=role_name))
        return await node.forward(target, request, FORWARD_TIMEOUT_US)


class NonMember(Role):
    """A node outside the chain. If it is wanted, it requests the tail's state so that it can join."""

    word = "outside"

    def __init__(self, extension: ChainExtension) -> None:
        super().__init__()
        self.extension = extension

    async def main(self) -> None:
        propagation = self.extension.propagation
        node = propagation.node
        while True:
            configuration = propagation.register.configuration
            needs_state = self.extension.state_epoch != configuration.epoch
            # A wiped node may still be listed as the tail.
            if node.name in configuration.wanted and needs_state and configuration.tail != node.name:
                propagation.ask(configuration.tail)
            await node.sleep(CATCH_UP_RETRY_US)


class ChainMember(Role):
    """A node in the chain. It can serve reads of keys that have no uncommitted writes."""

    def __init__(self, propagation: UpdatePropagation, forwarding: ChainForwarding) -> None:
        super().__init__()
        self.propagation, self.forwarding = propagation, forwarding
        self.node, self.log = propagation.node, propagation.log

    async def main(self) -> None:
        while True:
            if not self.propagation.is_caught_up and (predecessor := self.propagation.predecessor) is not None:
                self.propagation.ask(predecessor)
            await self.node.sleep(CATCH_UP_RETRY_US)

    @on(Read)
    async def read(self, source: str, read: Read) -> Reply:
        """Serve a read as in CRAQ if `reads` is `clean`, and otherwise forward it to the tail."""
        node, propagation = self.node, self.propagation
        if not (node.knob(READS) == "clean" and propagation.is_caught_up) or node.machine.reads == "stale":
            return await self.forwarding.request(source, read)
        if not self.log.is_clean(read):
            return await self.read_dirty(read)
        if not propagation.detector.has_lease():
            return await self.forwarding.request(source, read)
        return self.read_locally(read)

    def read_locally(self, read: Read) -> Reply:
        sight_if_superseded(self.node, self.propagation.register.epoch, read.key, read.identity)
        return self.log.state_machine.read(read, self.node.name)

    async def read_dirty(self, read: Read) -> Reply:
        """Serve a read of a key with uncommitted writes, after asking the tail for the commit index."""
        node, register, epoch = self.node, self.propagation.register, self.propagation.register.epoch
        node.reached("dirty-read-asked-tail")
        try:
            reply: CommitQueryReply = await node.call(register.configuration.tail, CommitQuery(epoch), TAIL_TIMEOUT_US)
        except NoQuorum:
            return Refused(Reason(ReasonCode.TAIL_UNREACHABLE, node=node.name))
        if not reply.sure or register.epoch != epoch:
            return Refused(Reason(ReasonCode.UNSURE_COMMIT, node=register.configuration.tail))
        # Every entry at the tail has passed through here, unless a disk lied.
        self.log.advance(min(reply.upto, self.log.entries.last))
        return self.log.state_machine.read(read, node.name)


class Head(ChainMember):
    """The first member, which orders the writes."""

    word = "head"

    @on(Write)
    async def write(self, source: str, write: Write) -> Reply:
        """Send a write down the chain, and reply once the tail's acknowledgement arrives."""
        node, log = self.node, self.log
        if not self.propagation.detector.has_lease():
            return Refused(Reason(ReasonCode.HEARS_NO_MAJORITY, node=node.name))
        index = self.propagation.append(with_lease_terms(node, write))
        await node.wait_for((log.committed, index))
        return log.state_machine.answer(write, node.name)


class Middle(ChainMember):
    word = "middle"


class Tail(ChainMember):
    """The last member, which commits entries and serves reads."""

    word = "tail"

    @on(Read)
    async def read(self, source: str, read: Read) -> Reply:
        """Serve a read from the local state, which every member also has."""
        node = self.node
        if self.propagation.is_sure or node.machine.reads == "stale":
            return self.read_locally(read)
        return Refused(Reason(ReasonCode.UNSURE_TAIL, node=node.name))


class SoleMember(ChainMember):
    """The only member, which is both head and tail."""

    word = "head"
    write = Head.write
    read = Tail.read
