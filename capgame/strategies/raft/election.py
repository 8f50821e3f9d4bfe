"""The follower and candidate roles: elections (5.2, 5.4.1) and pre-vote (dissertation 9.6)."""

from __future__ import annotations

from capgame.sim.call import NoQuorum
from capgame.sim.handlers import on
from capgame.strategies.raft.knobs import PRE_VOTE
from capgame.strategies.raft.messages import RequestVote, RequestVoteReply
from capgame.strategies.raft.server import RaftRole, RaftServer


class Follower(RaftRole):
    """Waits for the election timeout, then becomes a candidate. A non-voter or fenced node never does."""

    word = "follower"

    async def main(self) -> None:
        server = self.server
        await server.election_timer.ring()
        while not server.is_voter or self.node.machine.fenced:
            server.reset_election_timer()
            await server.election_timer.ring()
        server.campaign()


class Candidate(RaftRole):
    """Runs pre-votes and elections until it wins or finds a leader or a newer term.

    `handed` marks a leadership transfer, which skips the first pre-vote.
    """

    word = "candidate"

    def __init__(self, server: RaftServer, handed: bool = False) -> None:
        super().__init__(server)
        self.handed = handed
        self.has_rival = False  # another candidate is running in the same term
        self._pre_vote_us = 0  # what the pre-vote took of the election timeout; the vote gets it back

    async def main(self) -> None:
        server, node = self.server, self.node
        server.leader = None
        while not node.machine.fenced:
            server.reset_election_timer()
            started, self._pre_vote_us = node.now, 0
            if self.handed or not node.knob(PRE_VOTE) or await self.request_votes(server.term + 1, pre=True):
                self._pre_vote_us = node.now - started
                self.campaign()
                if await self.request_votes(server.term, pre=False):
                    self.win()
                    return
            self.handed = False
            await server.election_timer.ring()
            if self.has_rival:
                node.reached("split-vote")
        server.follow()

    def campaign(self) -> None:
        """Start a new term and vote for this node."""
        self.has_rival = False
        self.server.save_vote(self.server.term + 1, self.node.name)
        self.node.note(f"campaigns {self.server.term}")

    def win(self) -> None:
        if self.handed:
            self.node.reached("handed-over")
        self.server.lead()

    async def request_votes(self, term: int, *, pre: bool) -> bool:
        """Request votes, and return whether a majority granted them. During a change, poll each voter set in turn."""
        server, log = self.server, self.log.entries
        request = RequestVote(term, log.last, log.last_term, pre, self.handed, self.log.origin)
        try:
            for voters in self.log.membership.quorums:
                server.last_poll = voters, pre
                within = max(1, server.election_timer.left)
                self.node._grace_us = self._pre_vote_us
                await self.node.quorum(
                    request, need=len(voters) // 2 + 1, within=within, accept=self.count_vote, to=voters
                )
        except NoQuorum:
            return False
        return True

    def count_vote(self, vote: RequestVoteReply) -> bool:
        """Return whether the vote was granted. A newer term in the reply ends this candidacy."""
        self.server.observe(vote.term)
        return vote.granted

    @on(RequestVote)
    def vote(self, source: str, ask: RequestVote) -> RequestVoteReply | None:
        """Handle a vote request as usual, and note whether it comes from a rival candidate."""
        if source != self.node.name and ask.term == self.server.term and not ask.pre:
            self.has_rival = True
        return self.server.vote(source, ask)
