"""Client requests: the receiving node contacts the owners in its region and maintains the session's context.

As in COPS ("Client Library and Interface", "Reading Values"), a get adds its result to the context, and a put depends
on the whole context and then replaces it. COPS keeps the context in a client library; here it travels with each request
and reply.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from capgame.i18n import Reason, ReasonCode
from capgame.sim.call import NoQuorum
from capgame.sim.handlers import NodeComponent, on
from capgame.sim.requests import Ok, Read, Refused, Reply, Unsure, Write
from capgame.strategies.causal.dependencies import LOCAL_TIMEOUT_US, DependencyChecker
from capgame.strategies.causal.knobs import DEPENDENCY_WAIT, GET_TRANSACTIONS
from capgame.strategies.causal.messages import (
    UNWRITTEN,
    OwnerGet,
    OwnerGetVersion,
    OwnerPut,
    SessionContext,
    StoredVersion,
    latest_per_key,
)
from capgame.strategies.causal.placement import OwnerPlacement
from capgame.strategies.causal.store import StorageServer, draft_version
from capgame.strategies.inspector import note_version
from capgame.strategies.strategy import Strategy
from capgame.values.sequential import CAS
from capgame.values.version import MIN_TIMESTAMP, HybridTimestamp


class SessionHandler(NodeComponent):
    def __init__(
        self, node: Strategy, placement: OwnerPlacement, server: StorageServer, checks: DependencyChecker
    ) -> None:
        self.node, self.placement, self.server, self.checks = node, placement, server, checks
        self.region = placement.region

    @on(Read)
    async def read(self, source: str, read: Read) -> Reply:
        """Fetch each key from its local owner, in order."""
        context = self.context_of(read)
        if refusal := await self.arrive(context):
            return refusal
        keys = self.node.sequential.keys(read.f, read.key, None)
        try:
            versions = [(key, await self.ask(key, OwnerGet(key))) for key in keys]
            if self.node.knob(GET_TRANSACTIONS):
                versions = await self.catch_up(versions)
        except NoQuorum:
            return self.out_of_reach()
        value, no = self.node.sequential.step(read.f, None, *(self.value_of(stored) for _, stored in versions))[1]
        return Ok(value, self.node.name, no, self.extend(context, versions))

    async def catch_up(self, found: list[tuple[str, StoredVersion]]) -> list[tuple[str, StoredVersion]]:
        """Run the second round of a get transaction (COPS-GT's `get_trans`).

        Refetch each key whose first result is older than the version that another result depends on.
        """
        needed = dict(latest_per_key(dependency for _, stored in found for dependency in stored.needs))
        for index, (key, stored) in enumerate(found):
            version = needed.get(key, MIN_TIMESTAMP)
            if version > stored.version:
                self.node.reached("second-round")
                found[index] = key, await self.ask(key, OwnerGetVersion(key, version))
        return found

    @on(Write)
    async def write(self, source: str, write: Write) -> Reply:
        """Store a write at the local owners, with the session's context as its dependencies."""
        if write.f == CAS:
            return Refused(Reason(ReasonCode.NO_CAS_REGIONS))
        context = self.context_of(write)
        if refusal := await self.arrive(context):
            return refusal
        keys = self.node.sequential.keys(write.f, write.key, write.value)
        blind = self.node.sequential.blind(write.f)
        try:
            current = [UNWRITTEN if blind else await self.ask(key, OwnerGet(key)) for key in keys]
        except NoQuorum:
            return self.out_of_reach()
        # The versions that it modifies become dependencies too (in COPS, a get and then a put).
        context = self.extend(context, list(zip(keys, current, strict=True)))
        states, answer = self.node.sequential.step(write.f, write.value, *map(self.value_of, current))
        if answer.no:
            return Ok(answer.value, self.node.name, answer.no, context)
        if self.node.disk.full:  # it may have filled during an await, and this node may own some of the keys
            return Refused(Reason(ReasonCode.DISK_FULL, node=self.node.name))
        puts = [OwnerPut(key, state, context.seen, write.identity) for key, state in zip(keys, states, strict=True)]
        if not blind:
            for put, base in zip(puts, current, strict=True):
                note_version(self.node.cluster, put.key, draft_version(put), base.version)
        return await self.store(answer.value, puts)

    async def store(self, value: Any, puts: list[OwnerPut]) -> Reply:
        """Send each put to its owner in turn, and reply with the session's new context."""
        written: list[tuple[str, HybridTimestamp]] = []
        for put in puts:
            try:
                version = (await self.ask(put.key, put)).version
            except NoQuorum:
                return Unsure(Reason(ReasonCode.OWNER_SILENT, node=self.placement.here(put.key), region=self.region))
            if version == MIN_TIMESTAMP:
                reason = Reason(ReasonCode.CLOCK_AHEAD, node=self.placement.here(put.key))
                return Unsure(reason) if written else Refused(reason)
            written.append((put.key, version))
        inherited = puts[0].needs if self.node.knob(GET_TRANSACTIONS) else ()
        return Ok(value, self.node.name, "", SessionContext(self.region, latest_per_key((*inherited, *written))))

    def out_of_reach(self) -> Refused:
        return Refused(Reason(ReasonCode.OWNER_UNREACHABLE, region=self.region))

    async def ask(self, key: str, body: OwnerGet | OwnerGetVersion | OwnerPut) -> Any:
        """Send a request to the key's local owner and return the reply. Raise NoQuorum on a timeout."""
        owner = self.placement.here(key)
        if owner == self.node.name:
            match body:
                case OwnerGet():
                    return self.server.get(owner, body)
                case OwnerGetVersion():
                    return self.server.get_version(owner, body)
                case OwnerPut():
                    return self.server.put(owner, body)
        return await self.node.call(owner, body, LOCAL_TIMEOUT_US)

    def value_of(self, stored: StoredVersion) -> Any:
        return self.node.sequential.initial if stored.version == MIN_TIMESTAMP else stored.value

    def context_of(self, request: Read | Write) -> SessionContext:
        return request.context or SessionContext(self.region, ())

    def extend(self, context: SessionContext, found: Sequence[tuple[str, StoredVersion]]) -> SessionContext:
        """Return the context with the versions in `found` added. Unwritten keys are skipped.

        A later version of a key normally cannot replace an earlier one in the context: they may be concurrent and have
        different dependencies. With get transactions it can, because all dependencies are then listed.
        """
        new = [(key, stored.version) for key, stored in found if stored.version != MIN_TIMESTAMP]
        if self.node.knob(GET_TRANSACTIONS):
            causes = [cause for _, stored in found for cause in stored.needs]
            return SessionContext(self.region, latest_per_key((*context.seen, *new, *causes)))
        return SessionContext(self.region, tuple(sorted({*context.seen, *new})))

    async def arrive(self, context: SessionContext) -> Refused | None:
        """Wait until a context from another region is visible here. Return a refusal on a timeout, else None."""
        within = self.node.knob(DEPENDENCY_WAIT)
        if context.region == self.region or not within:
            return None
        until = self.node.now + within
        for key, version in context.seen:
            if not await self.checks.is_shown(key, version, max(1, until - self.node.now)):
                self.node.reached("session-refused")
                return Refused(Reason(ReasonCode.DEPENDENCY_MISSING, region=self.region, other=context.region))
        return None
