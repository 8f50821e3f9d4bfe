"""Forwards client requests from a node that is not the leader."""

from __future__ import annotations

from capgame.i18n import Reason, ReasonCode
from capgame.sim.handlers import NodeComponent, on
from capgame.sim.requests import Ok, Read, Refused, Reply, Request, Unsure, Write
from capgame.strategies.raft.server import RaftServer

FORWARD_TIMEOUT_US = 900_000  # for the known leader
SEARCH_TIMEOUT_US = 300_000  # for each other node, when searching for the leader


class LeaderForwarding(NodeComponent):
    def __init__(self, server: RaftServer) -> None:
        self.server, self.node = server, server.node

    @on(Read, Write)
    async def request(self, source: str, request: Request) -> Reply:
        """Forward a request to the leader. A request that another member has already forwarded is refused."""
        node, leader = self.node, self.server.leader
        if type(request) is Read and node.machine.reads == "stale":
            return self.server.log.state_machine.read(request, node.name)
        if source in node.cluster.members:
            return Refused(Reason(ReasonCode.NOT_LEADER, node=node.name))
        if not self.server.is_voter:
            return await self.search(request)
        if leader in (None, node.name):
            return Refused(Reason(ReasonCode.HEARS_NO_LEADER, node=node.name))
        return await node.forward(leader, request, FORWARD_TIMEOUT_US)

    async def search(self, request: Request) -> Reply:
        """Try each node in turn, because a non-voter may not know the leader.

        The request's identity prevents double execution. After one timeout the outcome stays `Unsure`, even if later
        nodes refuse.
        """
        node, server = self.node, self.server
        unsure: Reply | None = None
        candidates = dict.fromkeys(
            name for name in (server.leader, *node.cluster.members) if name not in (None, node.name)
        )
        for name in candidates:
            reply = await node.forward(
                name, request, FORWARD_TIMEOUT_US if name == server.leader else SEARCH_TIMEOUT_US
            )
            if type(reply) is Ok:
                server.leader = reply.node
                return reply
            if type(reply) is Unsure:
                unsure = reply
        return unsure or Refused(Reason(ReasonCode.LEARNER_WITHOUT_LEADER, node=node.name))
