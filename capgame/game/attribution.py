"""Says what faults a node was under when it answered wrongly. The checkers quote that in an anomaly's sentence.

This is an observation, not a cause. Only the debrief's replays can tell which faults mattered.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from functools import lru_cache
from typing import NamedTuple

from capgame.checkers.messages import timed_text
from capgame.game.service import Service
from capgame.i18n import current_language
from capgame.sim.nemesis.kinds import FaultKind
from capgame.sim.nemesis.partitions.resolution import DirectedLink
from capgame.sim.nemesis.runner import ActiveFault, Nemesis


class Attribution(NamedTuple):
    """A fault that affected a node. `since` is when it began, in microseconds."""

    node: str
    effect: str  # "cut", "cut-from" (the leader), "link", or the word of a fault on the node itself
    leader: str
    since: int

    def __str__(self) -> str:
        return self.clause

    @property
    def clause(self) -> str:
        """A clause such as `n3 had been cut off since 12.0 s`. It is stored in results."""
        began = timed_text.format_seconds(self.since)
        return timed_text.tr(f"faults.{self.effect}-cause", node=self.node, leader=self.leader, at=began)


class DiskLoss(NamedTuple):
    """At `at`, a node lost what it had synced from `since` on."""

    node: str
    since: int
    at: int


class Circumstances(NamedTuple):
    """A clause in two wordings. Results call every disk loss a crash, and a screen names the player's `replace`."""

    stored: str
    shown: str


def describe_circumstances(
    service: Service, nemesis: Nemesis, node: str, at: int, is_undone: Callable[[ActiveFault], bool]
) -> Circumstances:
    """Return a clause on the node's faults at time `at`, and on a disk loss before or after; empty if it had none."""
    entries = list(_attributions(service, node, nemesis.holding(at), is_undone))
    by_effect = {entry.effect: entry for entry in reversed(entries)}  # keeps the first entry for each effect
    losses = [loss for loss in disk_losses(nemesis) if loss.node == node and loss.since <= at]
    # A later loss is known only to the final reads.
    loss = next((loss for loss in losses if loss.at >= at), losses[-1] if losses else None)
    attributions = tuple(by_effect.values())
    stored = _describe(attributions, loss, "mechanisms.disk-lost-at", current_language())
    if loss is None or _is_from_crash(nemesis, loss):
        return Circumstances(stored, stored)
    return Circumstances(stored, _describe(attributions, loss, "faults.replaced-at", current_language()))


def _is_from_crash(nemesis: Nemesis, loss: DiskLoss) -> bool:
    """Return whether a crash fault caused the disk loss, rather than the replacement of the node."""
    return any(active.began == loss.at and loss.node in active.crashed_nodes for active in nemesis.begun)


@lru_cache(maxsize=64)  # hundreds of wrong answers share their circumstances
def _describe(
    attributions: tuple[Attribution, ...], loss: DiskLoss | None, loss_message_id: str, _language: str
) -> str:
    """Join the faults' clauses, oldest first, and any disk loss into one clause. `_language` only keys the cache."""
    clauses = [entry.clause for entry in sorted(attributions, key=lambda entry: entry.since)]
    if loss:
        clauses.append(timed_text.tr(loss_message_id, node=loss.node, at=timed_text.format_seconds(loss.at)))
    return str(timed_text.tr("mechanisms.circumstances", clauses=timed_text.join_names(clauses))) if clauses else ""


def disk_losses(nemesis: Nemesis) -> list[DiskLoss]:
    """Return the wiped disks, and the power failures of disks that were ignoring syncs, earliest first."""
    losses = [DiskLoss(node, 0, change.at) for change in nemesis.changes for node in change.wiped]
    for crash in (active for active in nemesis.begun if active.fault.disk_fate == "lose"):
        for lying in nemesis.holding(crash.began):
            if lying.fault.word == FaultKind.LOSE_SYNC:
                losses += [
                    DiskLoss(node, lying.began, crash.began) for node in crash.machines if node in lying.machines
                ]
    return sorted(losses, key=lambda loss: loss.at)


def attribute(
    service: Service, node: str, faults: Sequence[ActiveFault], is_undone: Callable[[ActiveFault], bool]
) -> Attribution | None:
    """Return the newest of the active `faults` that affected the node. Degraded links come last."""
    return next(_attributions(service, node, faults, is_undone), None)


def _attributions(
    service: Service, node: str, faults: Sequence[ActiveFault], is_undone: Callable[[ActiveFault], bool]
) -> Iterator[Attribution]:
    for active in sorted(faults, key=lambda held: (held.fault.degrades_links, -held.began)):
        leader = service.leader_name()
        # Without a leader, no single degraded link matters more than another.
        leader_matters = not active.fault.degrades_links or not service.config.strategy.leaderless
        effect = _effect_on_node(active, node, service.cluster.members, leader if leader_matters else "")
        if effect and not is_undone(active):
            yield Attribution(node, effect, leader, active.began)


def _effect_on_node(active: ActiveFault, node: str, members: tuple[str, ...], leader: str) -> str:
    """Return how a fault affects `node`, as the stem of a `faults.*-cause` message id; empty if it does not."""
    if node in active.machines:
        return active.fault.word if active.fault.spec.explains_anomalies else ""
    if active.fault.degrades_links:  # one degraded link matters only if it leads to the leader
        peers = [peer for peer in members if peer != node and is_link_affected(active.pairs, node, peer)]
        return "link" if leader in peers or 2 * len(peers) >= len(members) else ""
    if active.fault.cuts_links and active.closed:
        reachable = [peer for peer in members if peer != node and not is_link_affected(active.pairs, node, peer)]
        if 2 * (len(reachable) + 1) <= len(members):
            return "cut"
        return "cut-from" if is_link_affected(active.pairs, node, leader) else ""
    return ""


def is_link_affected(pairs: tuple[DirectedLink, ...], node: str, peer: str) -> bool:
    return (node, peer) in pairs or (peer, node) in pairs
