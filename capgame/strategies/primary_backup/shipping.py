"""Log shipping: what the primary sends to each backup, and when.

Rules:
1. A backup is sent the entries after the last one that it is believed to have. It replies with `ShipAck`, or with
   `ShipReject` if it missed a message, lost its disk, or has entries from an older epoch.
2. An asynchronous backup receives entries once they are older than its `lag` in the level. Backups that writes wait for
   receive them at once. For semi-sync those are the least-lagged responsive ones (PostgreSQL's FIRST k), and one that
   is silent for a second is replaced.
3. A backup that lacks more than one batch needs a resync. At most `resync-slots` run at once, in order of arrival.
4. If machines have a capacity, a resync is paced: each heartbeat carries eight entries more than were appended since
   the last one, and rereading them costs the primary extra work. Otherwise it runs as fast as the replies come.
"""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Callable, Sequence
from functools import partial

from capgame.strategies.primary_backup.knobs import RESYNC_SLOTS, required_acks
from capgame.strategies.primary_backup.messages import ShipEntries
from capgame.strategies.primary_backup.replica import ReplicaState
from capgame.values.log import LogEntry

MAX_BATCH_ENTRIES = 64
RESYNC_GAIN_ENTRIES = 8  # entries by which a paced resync gains per heartbeat
DISCONNECT_AFTER_US = 1_000_000  # a backup silent for this long counts as disconnected
MAX_SILENCE_US = 2_500_000  # for `min-replicas`; about when Redis gives up with `min-replicas-max-lag 2`
REREAD_COST = 2  # the primary's cost of one paced message, in operations


class LogShipping:
    """The primary's view of its backups. `goes_on()` returns whether the node is still primary."""

    def __init__(self, copy: ReplicaState, goes_on: Callable[[], bool]) -> None:
        self._replica, self._node, self._log = copy, copy.node, copy.log.entries
        self._is_primary = goes_on
        geography = copy.node.cluster.geography
        self._lag_us = geography.lag_us
        self._has_capacity = geography.capacity.service_us > 0
        last = self._log.last
        self._base = last  # entries up to here are older than any lag
        self._append_times: list[int] = []  # append times of the entries after that
        self.next = dict.fromkeys(copy.others, last + 1)
        self.held = dict.fromkeys(copy.others, 0)  # highest index known to be on each backup's disk
        self._last_reply_at = dict.fromkeys(copy.others, copy.node.now)  # time of each backup's last reply
        self._pace = RESYNC_GAIN_ENTRIES  # size of a paced batch
        self._last = last  # end of the log at the previous heartbeat
        self._due_at_last_beat = dict.fromkeys(copy.others, last)  # each backup's due index at the previous heartbeat
        self.behind: list[str] = []  # backups that need a resync, in queue order
        self._urgent: set[str] = set()  # backups that the operator is repairing; never iterated

    def ship_new_entry(self) -> None:
        """Ship a newly appended entry now where it is due, and schedule it for the lagged backups."""
        node = self._node
        self._append_times.append(node.now)
        self.ship(*self.next)
        lagged = [backup for backup in self.next if self.lag_us(backup)]
        synchronous = self.synchronous_backups() if lagged else ()
        for backup in lagged:
            if backup not in synchronous:
                node.after(self.lag_us(backup), partial(self._ship_delayed, backup))

    def _ship_delayed(self, backup: str, _: None) -> None:
        if self._is_primary():
            self.ship(backup)

    def send_heartbeats(self) -> None:
        last = self._log.last
        self._pace, self._last = RESYNC_GAIN_ENTRIES + last - self._last, last
        for backup in self.next:
            self._due_at_last_beat[backup] = self.due(backup)
            self._send(backup, self._next_batch(backup, at_beat=True))

    def ship(self, *backups: str) -> None:
        """Send each backup its next entries. A lost message causes a `ShipReject` by the next heartbeat."""
        for backup in backups:
            if entries := self._next_batch(backup):
                self._send(backup, entries)

    def _send(self, backup: str, entries: tuple[LogEntry, ...]) -> None:
        prev = self.next[backup] - 1
        if not self._node.machine.fenced:
            paced = bool(entries) and self._paced(backup)
            self._node.send(backup, ShipEntries(self._replica.epoch, prev, self._log.term(prev), entries, paced))
            self.next[backup] += len(entries)

    def _next_batch(self, backup: str, at_beat: bool = False) -> tuple[LogEntry, ...]:
        """Return the entries that may be sent to the backup now."""
        prev = self.next[backup] - 1
        if prev >= self._log.last:
            return ()
        limit = MAX_BATCH_ENTRIES
        if backup in self.behind:
            if (self._has_capacity and not at_beat) or backup not in self._active_resyncs():
                return ()
            limit = self._pace if self._has_capacity else MAX_BATCH_ENTRIES
        return self._log.after(prev, max(0, min(limit, self.due(backup) - prev)))

    def _paced(self, backup: str) -> bool:
        return self._has_capacity and backup in self.behind

    def lag_us(self, backup: str) -> int:
        """Return the backup's delay when it is replicated asynchronously."""
        return self._lag_us.get(backup, 0)

    def due(self, backup: str) -> int:
        """Return the highest index that may be sent to the backup now."""
        lag = self.lag_us(backup)
        if not lag or backup in self._urgent or backup in self.synchronous_backups():
            return self._log.last
        return self._base + bisect_right(self._append_times, self._node.now - lag)

    def synchronous_backups(self) -> Sequence[str]:
        """Return the backups that writes wait for, which are sent entries without delay."""
        backups = list(self.next)
        need = required_acks(self._node.cluster.knobs, len(backups))
        if not need:
            return ()
        return sorted(backups, key=lambda name: (not self.connected(name), self.lag_us(name)))[:need]

    def connected(self, backup: str) -> bool:
        return self._node.now - self._last_reply_at[backup] < DISCONNECT_AFTER_US

    def count_responsive(self) -> int:
        """Return how many backups have replied lately. The first primary starts with all; a later one with none."""
        node = self._node
        is_first = self._replica.epoch == 1 and node.boot == 1
        return sum(
            (is_first or self.held[name] > 0) and node.now - replied_at < MAX_SILENCE_US
            for name, replied_at in self._last_reply_at.items()
        )

    def record_ack(self, backup: str, upto: int) -> None:
        self._last_reply_at[backup] = self._node.now
        if upto > self.held[backup]:
            self.held[backup] = upto
        if upto >= self.next[backup]:
            self.next[backup] = upto + 1
        if backup in self._urgent or backup in self.behind:
            self._check_caught_up(backup)

    def _check_caught_up(self, backup: str) -> None:
        """End a backup's resync or repair if it has caught up."""
        caught_up = self.held[backup] >= self.due(backup)
        if caught_up:
            self._urgent.discard(backup)
        # The remainder needs no pacing.
        if backup in self.behind and (caught_up or self.next[backup] > self._due_at_last_beat[backup]):
            self.behind.remove(backup)
            self.ship(*self._active_resyncs())  # a resync slot is now free

    def rewind(self, backup: str, agreed: int) -> None:
        """Rewind a backup to `agreed`, the last index that may match, and queue a resync if it is far behind."""
        self._last_reply_at[backup] = self._node.now
        self.held[backup] = min(self.held[backup], agreed)  # a wiped disk must not count as holding the entries
        self.next[backup] = agreed + 1
        if backup not in self.behind and self._log.last - agreed > MAX_BATCH_ENTRIES:
            self.behind.append(backup)
            if backup not in self._active_resyncs():
                self._node.reached("resync-queued")

    def _active_resyncs(self) -> list[str]:
        return [name for name in self.behind if self.connected(name)][: self._node.knob(RESYNC_SLOTS)]

    def resyncs(self) -> tuple[tuple[str, bool], ...]:
        """Return (backup, whether it is waiting for a slot) for display. Empty if machines have unlimited capacity."""
        active = self._active_resyncs()
        slots_full = len(active) >= self._node.knob(RESYNC_SLOTS)
        return tuple((name, slots_full and name not in active) for name in self.behind if self._has_capacity)

    def prioritize(self, backup: str) -> None:
        """Send the backup everything for a `repair`: ignore its lag, and move it to the front of the resync queue."""
        self._urgent.add(backup)
        if backup in self.behind:
            self.behind.remove(backup)
            self.behind.insert(0, backup)
        self.ship(backup)
