"""Fallback from semi-synchronous to asynchronous replication, after the backups have made no progress for a second.

Rules:
1. With `timeout` the primary decides alone, like MySQL's rpl_semi_sync_master_timeout. With `witness` it needs a
   majority of witnesses. A witness refuses if it has promised a newer epoch, and blocks failover during the fallback.
2. The fallback ends when enough backups have the whole log. The primary then notifies the witnesses until all have
   acknowledged. Both sides store their state on disk, so it survives a crash.
3. Writes acknowledged during the fallback exist only on the primary, and are lost with it.
"""

from __future__ import annotations

from collections.abc import Callable

from capgame.sim.call import NoQuorum
from capgame.strategies.mechanisms import RareState, sight
from capgame.strategies.primary_backup.knobs import FALLBACK, REPLICATION, required_acks
from capgame.strategies.primary_backup.messages import FallbackEnd, FallbackEndAck, FallbackRequest, WitnessVote
from capgame.strategies.primary_backup.replica import ReplicaState
from capgame.strategies.primary_backup.shipping import LogShipping
from capgame.values.quorum import majority

FALLBACK_AFTER_US = 1_000_000
WITNESS_TIMEOUT_US = 400_000


class AsyncFallback:
    """Decides whether the primary acknowledges `alone`, and calls `changed` when that changes."""

    def __init__(self, copy: ReplicaState, shipping: LogShipping, changed: Callable[[], None]) -> None:
        self._replica, self._node, self._shipping, self._changed = copy, copy.node, shipping, changed
        stored: FallbackRequest | None = copy.node.disk.get("alone")
        self.alone = stored is not None and stored.epoch == copy.epoch
        self._turn = stored.turn if stored is not None and self.alone else (copy.node.boot, 0)
        self._blocked_since: int | None = None
        self._safe_when_blocked = 0  # the safe index at that time
        self._requesting = False
        self._unreported_end: tuple[int, int] | None = None  # a finished fallback that not all witnesses know about
        self._sight()

    def on_heartbeat_due(self, safe: int) -> None:
        """Start or end the fallback as needed. `safe` is the primary's highest sufficiently replicated index."""
        if self.alone:
            if self._backups_caught_up() or not self.wanted:
                self._end_fallback()
        elif self.wanted and self._is_blocked_too_long(safe) and not self._requesting:
            self._requesting = True
            self._node.spawn(self._request_fallback)
        if self._unreported_end is not None and not self.alone and not self._requesting:
            self._node.spawn(self._report_end, self._unreported_end)

    @property
    def wanted(self) -> bool:
        """Whether the knobs allow a fallback."""
        return self._node.knob(REPLICATION) == "semi-sync" and self._node.knob(FALLBACK) != "off"

    def _is_blocked_too_long(self, safe: int) -> bool:
        now = self._node.now
        if safe >= self._replica.log.entries.last:
            self._blocked_since = None
            return False
        if self._blocked_since is None or safe > self._safe_when_blocked:
            self._blocked_since, self._safe_when_blocked = now, safe
        return now - self._blocked_since >= FALLBACK_AFTER_US

    def _backups_caught_up(self) -> bool:
        """Return whether as many backups as a write needs have the whole log."""
        held = sorted((self._shipping.held[name] for name in self._replica.backups), reverse=True)
        need = required_acks(self._node.cluster.knobs, len(held))
        return bool(need) and held[need - 1] >= self._replica.log.entries.last

    async def _request_fallback(self) -> None:
        node = self._node
        turn = self._turn = (node.boot, self._turn[1] + 1)
        granted = node.knob(FALLBACK) == "timeout" or await self._witnesses_agree(turn)
        self._requesting = False
        if granted and self.wanted:
            self._start_fallback(turn)
        else:
            self._unreported_end = turn  # some witnesses may have agreed anyway

    async def _witnesses_agree(self, turn: tuple[int, int]) -> bool:
        node, witnesses = self._node, self._node.cluster.geography.witnesses
        if not witnesses:
            return False
        request, need = FallbackRequest(self._replica.epoch, turn), majority(len(witnesses))
        node.reached("witness-decided")
        try:
            await node.quorum(request, need=need, within=WITNESS_TIMEOUT_US, accept=_is_granted, to=witnesses)
        except NoQuorum:
            return False
        return True

    def _start_fallback(self, turn: tuple[int, int]) -> None:
        node = self._node
        self.alone, self._blocked_since = True, None
        node.disk["alone"] = FallbackRequest(self._replica.epoch, turn)
        node.disk.sync()
        node.reached("fallback-to-async")
        node.note("acknowledges alone")
        self._sight()
        self._changed()

    def _end_fallback(self) -> None:
        node = self._node
        self.alone, self._unreported_end = False, self._turn
        node.disk["alone"] = None
        node.disk.sync()
        node.note("waits for its backups again")
        self._sight()
        self._changed()

    def _sight(self) -> None:
        sight(self._node, RareState.FALLBACK_CHANGED, "", alone=self.alone)

    async def _report_end(self, turn: tuple[int, int]) -> None:
        node, witnesses = self._node, self._node.cluster.geography.witnesses
        if witnesses:
            notice = FallbackEnd(self._replica.epoch, turn)
            try:
                await node.quorum(
                    notice, need=len(witnesses), within=WITNESS_TIMEOUT_US, accept=_is_fallback_end_ack, to=witnesses
                )
            except NoQuorum:
                return
        if self._unreported_end == turn:
            self._unreported_end = None


def _is_granted(answer: WitnessVote) -> bool:
    return answer.granted


def _is_fallback_end_ack(answer: object) -> bool:
    return isinstance(answer, FallbackEndAck)
