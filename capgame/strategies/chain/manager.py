"""Proposes configuration changes: removing failed members, adding recovered ones, and following the operator's orders.

Any voter that hears a majority may propose. Voters wait for increasing delays, in the level's order, so they rarely
collide; if they do, ballots decide. Even the first one waits, because a node that resumes from a pause has stale
heartbeats.
"""

from __future__ import annotations

from dataclasses import dataclass

from capgame.sim.handlers import NodeComponent
from capgame.strategies.chain.configuration import ChainConfiguration, NodeNames, remove_unreachable
from capgame.strategies.chain.detector import ChainFailureDetector
from capgame.strategies.chain.knobs import DETECT
from capgame.strategies.chain.messages import ChainHeartbeat
from capgame.strategies.chain.register import ROUND_TIMEOUT_US, ConfigurationRegister
from capgame.strategies.strategy import Strategy

PROPOSAL_DELAY_US = 300_000  # multiplied by the voter's turn
ORDER_TIMEOUT_US = 10 * ROUND_TIMEOUT_US


@dataclass(frozen=True, slots=True)
class ReconfigureOrder:
    """The operator's request for a chain of `names`, received at time `at`."""

    number: int
    names: NodeNames
    at: int


class ChainManager(NodeComponent):
    """Decides when to propose a configuration. `is_caught_up` arguments refer to this node."""

    def __init__(self, node: Strategy, register: ConfigurationRegister, detector: ChainFailureDetector) -> None:
        self.node, self.register, self.detector = node, register, detector
        self.orders: list[ReconfigureOrder] = []
        self.change_needed_at = 0  # when it first saw that a change is needed; 0 if none is

    async def manage(self, is_caught_up: bool) -> None:
        """Work on the oldest operator order, or else propose a needed change once this node's delay has passed."""
        if self.orders:
            await self.propose_order(self.orders[0])
            return
        present = self.detector.present()
        better = self.improved(present, is_caught_up)
        is_open = self.register.is_open or any(beat.open for beat in present.values())
        if not self.detector.hears_majority(present) or (better == self.register.configuration and not is_open):
            self.change_needed_at = 0
            return
        self.change_needed_at = self.change_needed_at or self.node.now
        if self.node.now - self.change_needed_at >= self.turn() * PROPOSAL_DELAY_US:
            await self.propose(better)

    def improved(self, beats: dict[str, ChainHeartbeat], is_caught_up: bool) -> ChainConfiguration:
        """Return the configuration that should follow the current one, judging by the latest heartbeats."""
        current = self.register.configuration
        trouble = self.detector.trouble(beats)
        incarnations = {name: beat.incarnation for name, beat in beats.items()}
        chain = tuple(
            [
                name
                for name in current.chain
                if name not in incarnations or incarnations[name] == current.incarnation_of(name)
            ]
        )
        if self.node.knob(DETECT):
            chain = remove_unreachable(chain, trouble)
        caught_up = [name for name, beat in beats.items() if beat.is_caught_up and beat.epoch == current.epoch]
        caught_up += [self.node.name] if is_caught_up else []
        if chain == current.chain:
            chain += self.ready_to_join(current, trouble, caught_up)[:1]
        return current.settled(caught_up).with_chain(chain).with_incarnations(incarnations)

    def ready_to_join(self, now: ChainConfiguration, trouble: dict[str, NodeNames], caught_up: list[str]) -> NodeNames:
        """Return the wanted non-members that have the tail's state and can communicate with the tail."""
        if not set(now.wanted).difference(now.chain):
            return ()
        incarnations = {
            self.node.name: self.register.incarnation,
            **{name: beat.incarnation for name, beat in self.detector.beats.items()},
        }
        return tuple(
            name
            for name in now.wanted
            if name in caught_up
            and name not in now.chain
            and incarnations[name] == now.incarnation_of(name)
            and now.tail not in trouble[name]
            and name not in trouble.get(now.tail, ())
        )

    def turn(self) -> int:
        """Return this node's position, from 1, among the nodes that it hears, in the level's order."""
        members, present = self.node.members, self.detector.present()
        return 1 + sum(name in present for name in members[: members.index(self.node.name)])

    async def propose(self, better: ChainConfiguration) -> None:
        """Propose `better` as the next configuration, unless another has been accepted meanwhile."""
        current = self.register.configuration
        if not await self.register.change(lambda latest: better if latest == current else latest):
            await self.node.sleep(self.node.random_us(50_000, 250_000))  # random back-off prevents duelling proposers
        elif self.register.configuration == better:
            self.count(current, better)

    def count(self, known: ChainConfiguration, better: ChainConfiguration) -> None:
        """Record the coverage probes for a change from `known` to `better`."""
        removed = [name for name in known.chain if name not in better.chain]
        probes = {
            "head-failed-over": known.head in removed,
            "tail-failed-over": known.tail in removed,
            "middle-removed": any(name in removed for name in known.chain[1:-1]),
            "rejoined-at-tail": better.tail not in known.chain,
            "new-life-voted-in": better.incarnations != known.incarnations,
        }
        for probe, occurred in probes.items():
            if occurred:
                self.node.reached(probe)

    async def propose_order(self, order: ReconfigureOrder) -> None:
        """Propose the operator's order when it is this node's turn. Drop the order once it is done or has timed out."""
        current = self.register.configuration
        waited_us = self.node.now - order.at
        if current.order >= order.number or waited_us >= ORDER_TIMEOUT_US:
            self.orders.remove(order)
            if current.order < order.number:
                self.node.note(f"gives up the chain {'-'.join(order.names)}")
        elif waited_us >= (self.turn() - 1) * ROUND_TIMEOUT_US:
            chain = tuple(name for name in order.names if name in current.chain)
            await self.propose(current.with_chain(chain)._replace(wanted=order.names, order=order.number))
