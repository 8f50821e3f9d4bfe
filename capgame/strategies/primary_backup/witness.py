"""A witness: a machine that votes but stores no data.

Two machines that cannot reach each other cannot tell a dead peer from a broken link (Abraham 2019: two servers cannot
tolerate one omission fault). The witness breaks the tie, so that only one of them continues.

Rules:
1. It allows a failover only after it has had no heartbeat for `detect`, and once per epoch. It then rejects older
   epochs.
2. It lets a primary acknowledge alone unless it has promised a newer epoch. It then refuses every failover until that
   primary reports that its backups have caught up.
3. Both decisions are on disk before they are sent, so it never allows both "n1 continues alone" and "n2 takes over".
"""

from __future__ import annotations

from capgame.i18n import Reason, ReasonCode, tr
from capgame.sim.cluster import Cluster
from capgame.sim.handlers import on
from capgame.sim.machine import Machine
from capgame.sim.node import Node
from capgame.sim.requests import Read, Refused, Vitals, Write
from capgame.strategies.primary_backup.messages import (
    Deposed,
    FailoverRequest,
    FallbackEnd,
    FallbackEndAck,
    FallbackRequest,
    WitnessHeartbeat,
    WitnessVote,
)
from capgame.strategies.strategy import NodeStatus


class WitnessNode(Node):
    """The node that runs on a witness's machine."""

    def __init__(self, machine: Machine, cluster: Cluster, boot: int) -> None:
        super().__init__(machine, cluster, boot)
        self._heard_at = self.now  # last heartbeat, or boot time, so that it waits a full `detect` after a restart
        self._primary: str | None = None  # sender of that heartbeat

    @property
    def epoch(self) -> int:
        """The newest epoch that it has seen or promised."""
        epoch: int = self.disk.get("epoch", 1)
        return epoch

    @property
    def alone(self) -> FallbackRequest | None:
        """The fallback request that is currently granted, or None."""
        alone: FallbackRequest | None = self.disk.get("alone")
        return alone

    @property
    def hears_primary(self) -> bool:
        """Whether the primary has been silent for less than `detect`."""
        return bool(self.now - self._heard_at < self.cluster.knobs["detect"])

    def has_ended(self, ask: FallbackRequest) -> bool:
        """Return whether the primary has already reported the end of this fallback."""
        return bool(ask.turn <= self.disk.get(("over", ask.epoch), (0, 0)))

    @on(WitnessHeartbeat)
    def on_heartbeat(self, source: str, beat: WitnessHeartbeat) -> None:
        if beat.epoch < self.epoch:
            return self.send(source, Deposed(self.epoch, self._primary))
        if beat.epoch > self.epoch:
            self.disk["epoch"], self.disk["alone"] = beat.epoch, None
            self.disk.sync()
        self._heard_at, self._primary = self.now, source
        return None

    @on(FailoverRequest)
    def elect(self, source: str, ask: FailoverRequest) -> WitnessVote:
        """Vote on a failover. Agree, durably, if the epoch is new and the primary is silent and not acting alone."""
        if ask.epoch <= self.epoch:
            return WitnessVote(False, f"it has promised epoch {self.epoch}")
        if self.alone is not None:
            return WitnessVote(False, "the primary acknowledges alone")
        if self.hears_primary:
            return WitnessVote(False, "it hears the primary")
        self.disk["epoch"], self._primary = ask.epoch, None
        self.disk.sync()
        self.note(f"votes for a new primary in {ask.epoch}")
        return WitnessVote(True)

    @on(FallbackRequest)
    def on_fallback_request(self, source: str, ask: FallbackRequest) -> WitnessVote:
        """Vote on the primary's request to acknowledge writes alone. Agree, durably, unless the request is outdated."""
        if ask.epoch < self.epoch:
            return WitnessVote(False, f"it has promised epoch {self.epoch}")
        if self.has_ended(ask):
            return WitnessVote(False, "that is over")  # a delayed request
        self.disk["epoch"], self.disk["alone"] = ask.epoch, ask
        self.disk.sync()
        self.note(f"lets {source} go on alone")
        return WitnessVote(True)

    @on(FallbackEnd)
    def together(self, source: str, news: FallbackEnd) -> FallbackEndAck:
        """Record that the primary waits for its backups again, and acknowledge that."""
        if news.turn > self.disk.get(("over", news.epoch), (0, 0)):
            self.disk["over", news.epoch] = news.turn
            if self.alone is not None and self.alone.epoch == news.epoch and self.alone.turn <= news.turn:
                self.disk["alone"] = None
            self.disk.sync()
        return FallbackEndAck(news.turn)

    @on(Read, Write)
    def request(self, source: str, request: Read | Write) -> Refused:
        return Refused(Reason(ReasonCode.WITNESS, node=self.name))

    def view(self) -> NodeStatus:
        notes = (tr("strategies.pb-lets-alone"),) if self.alone is not None else ()
        return NodeStatus(role="witness", leads=False, epoch=self.epoch, newest=0, notes=notes)

    def vitals(self) -> Vitals:
        return Vitals(role="witness", epoch=self.epoch)
