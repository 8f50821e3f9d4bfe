"""The backup role. `ReplicaState` receives the log, so this only handles client requests."""

from __future__ import annotations

from capgame.i18n import Reason, ReasonCode
from capgame.sim.handlers import Role, on
from capgame.sim.requests import Read, Refused, Reply, Request, Write
from capgame.strategies.primary_backup.knobs import READS
from capgame.strategies.primary_backup.messages import FORWARD_TIMEOUT_US
from capgame.strategies.primary_backup.replica import ReplicaState


class Backup(Role):
    word = "backup"

    def __init__(self, copy: ReplicaState) -> None:
        super().__init__()
        self.replica, self.node = copy, copy.node

    @on(Read, Write)
    async def request(self, source: str, request: Request) -> Reply:
        """Serve a read locally if allowed. Otherwise forward to the primary, unless a peer already forwarded it."""
        node = self.node
        override = node.machine.reads  # the operator's setting for this node overrides the knob
        if type(request) is Read and (override == "stale" or (not override and node.knob(READS) == "nearest")):
            return self.replica.log.state_machine.read(request, node.name)
        if source in node.members:
            return Refused(Reason(ReasonCode.NOT_PRIMARY, node=node.name))
        if self.replica.primary is None:
            return Refused(Reason(ReasonCode.KNOWS_NO_PRIMARY, node=node.name))
        return await node.forward(self.replica.primary, request, FORWARD_TIMEOUT_US)
