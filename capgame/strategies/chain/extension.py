"""Catching up: sending missing entries to a successor, and the full state to a node that wants to join.

After van Renesse & Schneider 2004, section 3.3.

Installing a state can take longer than the interval between requests. A stream resends everything unacknowledged, so
with one transfer per request a busy machine would rarely admit the next one in order. Transfers in flight are therefore
limited.
"""

from __future__ import annotations

from capgame.sim.handlers import NodeComponent, on
from capgame.strategies.chain.messages import CatchUpRequest, StateTransfer
from capgame.strategies.chain.propagation import UpdatePropagation

MAX_TRANSFERS_IN_FLIGHT = 2


class ChainExtension(NodeComponent):
    """Serves catch-up requests, and installs the state that this replica requested."""

    def __init__(self, propagation: UpdatePropagation) -> None:
        self.propagation = propagation
        self.node, self.register, self.log = propagation.node, propagation.register, propagation.log
        self.state_epoch = 0  # the epoch in which it copied the tail's state as a non-member

    @on(CatchUpRequest)
    def send_missing_state(self, source: str, ask: CatchUpRequest) -> None:
        """Send the successor what it lacks. As tail, send the committed state to a node that wants to join."""
        propagation, log, configuration = self.propagation, self.log, self.register.configuration
        if propagation.is_old(source, ask.epoch) or not propagation.is_caught_up:
            return
        if source == propagation.successor:
            if ask.commit < log.entries.start and not self.send_state(source):
                return
            in_log = log.entries.start <= ask.commit <= log.entries.last
            self.node.stream(source).send(propagation.all_behind(ask.commit if in_log else log.commit))
        elif self.node.name == configuration.tail and source not in configuration.chain and propagation.is_sure:
            self.send_state(source)

    def send_state(self, to: str) -> bool:
        """Send the committed state. Return False if too many transfers are in flight; the receiver will ask again."""
        log, stream = self.log, self.node.stream(to)
        if stream.under_way(StateTransfer) >= MAX_TRANSFERS_IN_FLIGHT:
            return False
        stream.send(
            StateTransfer(self.register.epoch, log.commit, log.entries.term(log.commit), log.state_machine.image())
        )
        return True

    @on(StateTransfer)
    def on_state_transfer(self, source: str, transfer: StateTransfer) -> None:
        propagation = self.propagation
        if propagation.is_old(source, transfer.epoch) or (propagation.is_member and source != propagation.predecessor):
            return
        if transfer.upto > self.log.commit:
            self.log.install(transfer.upto, transfer.upto_epoch, transfer.image)
        if not propagation.is_member:
            self.state_epoch = self.register.epoch

    @property
    def is_caught_up(self) -> bool:
        """Whether this is a synchronized member, or a non-member that could be the tail without delaying commits."""
        ready = self.state_epoch == self.register.epoch and self.node.now >= self.propagation.hold_until
        return self.propagation.is_caught_up or ready

    @property
    def is_under_way(self) -> bool:
        """For display: whether it is requesting state from a reachable tail, or still has transfers queued."""
        configuration, name, queue = self.register.configuration, self.node.name, self.node.machine.queue
        if self.propagation.is_member:
            return queue is not None and queue.holds(StateTransfer)
        detector = self.propagation.detector
        return name in configuration.wanted and configuration.tail not in detector.silent() + detector.deaf(
            detector.present()
        )
