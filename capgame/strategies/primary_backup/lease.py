"""The primary's side of a lease: it renews in time or stops serving. The rules are in `directory.py`."""

from __future__ import annotations

from capgame.sim.call import NoQuorum
from capgame.strategies.primary_backup.directory import Lease, LeaseDirectory
from capgame.strategies.primary_backup.knobs import FAILSAFE, LEASE, LEASE_LENGTH
from capgame.strategies.primary_backup.messages import FailsafeRequest
from capgame.strategies.primary_backup.replica import ReplicaState

FAILSAFE_TIMEOUT_US = 500_000  # how long backups have to answer a `FailsafeRequest`


class LeaseKeeper:
    """Acquires and renews one primary's lease."""

    def __init__(self, copy: ReplicaState) -> None:
        self._replica, self._node = copy, copy.node
        self._until = 0  # expiry time on this machine's clock
        self._requested_at: int | None = None
        self._renewing = False

    @property
    def valid(self) -> bool:
        return self._node.knob(LEASE) == "off" or self._node.now < self._until

    def renew_if_due(self) -> None:
        """Start a renewal if a third of the lease length has passed since the last one."""
        if self._node.knob(LEASE) == "off" or self._renewing:
            return
        length = self._node.knob(LEASE_LENGTH)
        if self._requested_at is None or self._node.now - self._requested_at >= length // 3:
            self._renewing = True
            self._requested_at = self._node.now
            self._node.spawn(self._renew, length)

    async def _renew(self, length_us: int) -> None:
        node, asked_at = self._node, self._node.now
        requested = Lease(node.name, self._replica.epoch)
        directory: LeaseDirectory | None = node.cluster.directory
        granted = await directory.renew(node, requested, length_us) if directory is not None else None
        if granted == requested or (
            granted is None and node.knob(FAILSAFE) and await self._all_backups_confirm(length_us)
        ):
            self._until = max(self._until, asked_at + length_us)
            node.signal()
        self._renewing = False

    async def _all_backups_confirm(self, length_us: int) -> bool:
        copy, backups = self._replica, self._replica.backups
        if not backups:
            return True
        try:
            await self._node.quorum(
                FailsafeRequest(copy.epoch, length_us),
                need=len(backups),
                within=FAILSAFE_TIMEOUT_US,
                accept=lambda answer: answer.epoch == copy.epoch,
                to=backups,
            )
        except NoQuorum:
            return False
        return True
