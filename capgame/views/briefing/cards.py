"""Strategy cards: what an offer does in a partition, what it costs when healthy, and which systems do the same.

Every statement follows from the offer's knobs and the level's cluster. `docs/strategies.md` has the sources for the
real systems. A strategy without an entry in `DESCRIBERS` is described by its own `promises` and `fails`.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any

from capgame.analyses.cap_labels import offer_label
from capgame.game.config import RunConfig, build_geography, build_workload
from capgame.i18n import as_sentence, join_sentences, tr
from capgame.levels.level import Level
from capgame.levels.offer_names import offer_names_by_product
from capgame.levels.sections.offers import Offer
from capgame.sim.geography import Geography
from capgame.sim.workloads.base import Workload
from capgame.strategies.cap import CapLabel
from capgame.values.units import SECOND_US, format_duration
from capgame.views.wording.knobs import knob_in_words

RARE_GOSSIP_US = SECOND_US  # with longer intervals, it matters how long a write stays on a single disk


@dataclass(frozen=True, slots=True)
class StrategyDescription:
    summary: str  # what it does, in one line
    partition: str
    healthy: str
    systems: str  # empty if none is known
    stands_for: str = ""  # if the title is an abbreviation


@dataclass(frozen=True, slots=True)
class StrategyCard:
    title: str  # the strategy's title
    label: CapLabel
    description: StrategyDescription


@dataclass(frozen=True, slots=True)
class _OfferContext:
    config: RunConfig
    geography: Geography
    workload: Workload
    label: CapLabel

    @property
    def knobs(self) -> Mapping[str, Any]:
        return self.config.knobs


def strategy_card(config: RunConfig) -> StrategyCard:
    """Return the card for one product's configuration."""
    geography = build_geography(config.level)
    label = offer_label(config)
    describe = DESCRIBERS.get(config.strategy.id, _describe_from_declaration)
    description = describe(_OfferContext(config, geography, build_workload(config.level), label))
    return StrategyCard(str(config.strategy.title), label, description)


def find_matching_offer(level: Level, picks: Mapping[str, str]) -> Offer:
    """Return the level's first offer that agrees with the picks."""
    return next(offer for offer in level.offers if picks.items() <= offer_names_by_product(offer).items())


def quorum_sizes(knobs: Mapping[str, Any], nodes: int) -> tuple[int, int, int]:
    """Return the quorum strategy's N, R and W, as far as that many nodes allow."""
    n = min(knobs["n"], nodes)
    return n, min(knobs["r"], n), min(knobs["w"], n)


def _describe_from_declaration(context: _OfferContext) -> StrategyDescription:
    strategy = context.config.strategy
    values = {name: knob.show(context.knobs[name]) for name, knob in strategy.knobs.items()}
    partition, healthy = (as_sentence(text) if text else "" for text in (strategy.fails, strategy.promised(values)))
    return StrategyDescription(healthy or partition, partition, healthy, "")


def _describe_raft(context: _OfferContext) -> StrategyDescription:
    match context.knobs["reads"]:
        case "local":
            return StrategyDescription(
                tr("cards.does-raft-local"),
                tr("cards.raft-local-cut"),
                tr("cards.raft-local"),
                tr("cards.raft-local-systems"),
            )
        case "lease":
            return StrategyDescription(
                tr("cards.does-raft-lease"),
                tr("cards.majority-only"),
                tr("cards.raft-lease"),
                tr("cards.raft-lease-systems"),
            )
        case _:
            return StrategyDescription(
                tr("cards.does-raft"), tr("cards.majority-only"), tr("cards.raft"), tr("cards.raft-systems")
            )


def _describe_majority(context: _OfferContext) -> StrategyDescription:
    partition = tr("cards.majority-only")
    if not context.workload.reader.stores_argument:
        partition = join_sentences(partition, tr("cards.updates-overwrite"))
    if context.knobs["write-back"]:
        return StrategyDescription(
            tr("cards.does-majority"), partition, tr("cards.majority"), tr("cards.majority-systems")
        )
    partition = join_sentences(partition, tr("cards.reads-can-flip"))
    return StrategyDescription(
        tr("cards.does-majority"),
        partition,
        tr("cards.majority-no-write-back"),
        tr("cards.majority-no-write-back-systems"),
    )


def _describe_primary_backup(context: _OfferContext) -> StrategyDescription:
    """Word a primary-backup card, by its replication mode, fallback, reads and failover."""
    knobs = context.knobs
    acks = min(context.knobs["acks"], len(context.geography.copies) - 1)
    if knobs["replication"] == "async":
        writes = tr("cards.async-cut")
        healthy = tr("cards.async")
        systems = tr("cards.async-systems")
    elif knobs["replication"] == "sync":
        writes = tr("cards.sync-cut")
        healthy = tr("cards.sync")
        systems = tr("cards.sync-systems")
    else:
        healthy = tr("cards.semi-sync", count=acks)
        writes, systems = {
            "off": (tr("cards.semi-sync-cut", count=acks), tr("cards.semi-sync-systems")),
            "timeout": (tr("cards.fallback-cut"), tr("cards.fallback-systems")),
            "witness": (tr("cards.witness-cut"), ""),
        }[knobs["fallback"]]
    summary = tr(f"cards.does-{knobs['replication']}", count=acks)
    if knobs["reads"] == "nearest":
        summary = tr(f"cards.does-{knobs['replication']}-nearest", count=acks)
    return StrategyDescription(
        summary,
        join_sentences(writes, _describe_backup_reads(knobs), _describe_failover(context)),
        healthy,
        systems,
    )


def _describe_backup_reads(knobs: Mapping[str, Any]) -> str:
    if knobs["reads"] == "nearest":
        return tr("cards.reads-unconfirmed" if knobs["replication"] == "sync" else "cards.reads-nearest")
    waits = knobs["reads"] == "confirmed" and knobs["replication"] != "async"
    return tr("cards.reads-confirmed" if waits else "cards.reads-primary")


def _describe_failover(context: _OfferContext) -> str:
    strategy = context.config.strategy
    knobs = context.knobs
    automatic = strategy.failover_scope(knobs)
    if strategy.failover_loses_writes(knobs):
        return tr("cards.auto-failover-loses" if automatic else "cards.failover-loses")
    if not automatic:
        some_may_lag = knobs["replication"] == "semi-sync" and knobs["acks"] < len(context.geography.copies) - 1
        return tr("cards.promote-newest") if some_may_lag else ""
    return tr("cards.auto-failover" if context.label is CapLabel.CP else "cards.auto-failover-unsafe")


def _describe_quorum(context: _OfferContext) -> StrategyDescription:
    """Word a quorum card, by its N, R and W, whether it is sloppy, and how it resolves conflicts."""
    knobs = context.knobs
    nodes = len(context.geography.copies)
    n, r, w = quorum_sizes(knobs, nodes)
    sloppy = knobs["sloppy"] and n < nodes
    siblings = knobs["conflict"] == "siblings"
    if context.label is CapLabel.AP:
        partition = tr("cards.quorum-ap-cut", n=n, r=r, w=w)
    elif sloppy:
        partition = tr("cards.sloppy-cut", r=r, w=w)
    else:
        partition = join_sentences(tr("cards.strict-cut", n=n, r=r, w=w), _describe_overlap(n, r, w))
    if siblings:
        partition = join_sentences(partition, tr(context.workload.words.siblings))
    elif sloppy or 2 * w <= n:
        partition = join_sentences(partition, tr("cards.last-write-wins"))
    if siblings:
        systems = tr("cards.siblings-systems")
    else:
        systems = tr("cards.sloppy-systems" if sloppy else "cards.quorum-systems")
    if siblings:
        summary = tr("cards.does-siblings", n=n, r=r, w=w)
    elif context.label is CapLabel.AP:
        summary = tr("cards.does-last-write", n=n, r=r, w=w)
    else:
        summary = tr("cards.does-sloppy" if sloppy else "cards.does-quorum", n=n, r=r, w=w)
    if sloppy and knobs["handoff-every"] > context.config.level.duration_us:  # it is left to the player
        handoff = knob_in_words(context.config, "handoff-every", knobs["handoff-every"])
        summary = join_sentences(summary, as_sentence(handoff))
    return StrategyDescription(summary, partition, tr("cards.quorum", n=n, r=r, w=w), systems)


def _describe_overlap(n: int, r: int, w: int) -> str:
    """Say what these quorums guarantee, and why that is less than CP."""
    if r + w <= n:
        return tr("cards.no-overlap", n=n, r=r, w=w)
    shortfall = tr("cards.no-write-order" if r == n else "cards.no-write-back")  # reads of all replicas can't disagree
    return join_sentences(tr("cards.overlap", n=n, r=r, w=w), shortfall)


def _describe_crdt(context: _OfferContext) -> StrategyDescription:
    """Word a CRDT card, by how the workload's updates merge and how often the replicas gossip."""
    knobs = context.knobs
    workload = context.workload
    counts_twice = knobs["type"] == "op-unchecked" and workload.reader.is_sum
    if counts_twice:
        merging = tr("cards.counts-twice")
    elif workload.reader.overwrites:
        merging = tr("cards.last-write-wins" if knobs["register"] == "lww" else "cards.siblings")
    else:
        merging = tr(workload.words.merging)
    interval = format_duration(knobs["gossip"])
    is_rare = knobs["gossip"] > RARE_GOSSIP_US
    healthy = tr("cards.gossip", interval=interval)
    systems = "" if counts_twice else tr("cards.crdt-systems")
    return StrategyDescription(
        tr("cards.does-crdt-rarely", interval=interval) if is_rare else tr("cards.does-crdt"),
        join_sentences(tr("cards.every-node-answers"), merging),
        healthy,
        systems,
        tr("cards.crdt-stands-for"),
    )


def _describe_causal(context: _OfferContext) -> StrategyDescription:
    healthy = tr("cards.causal")
    systems = tr("cards.causal-systems")
    geography = context.geography
    regions = len({geography.nodes[node] for node in geography.copies})
    if regions == 1:
        return StrategyDescription(tr("cards.does-causal"), tr("cards.causal-one-region"), healthy, systems)
    partition = tr("cards.causal-cut" if regions == len(geography.copies) else "cards.causal-sharded-cut")
    roaming = ""
    if context.config.level.workload.parameters.get("roaming"):
        roaming = tr("cards.roaming-waits" if context.knobs["dependency-wait"] else "cards.roaming-goes-back")
    return StrategyDescription(tr("cards.does-causal"), join_sentences(partition, roaming), healthy, systems)


def _describe_escrow(context: _OfferContext) -> StrategyDescription:
    overdraft = context.knobs["stand-in-limit"]
    if context.label is CapLabel.AP:
        partition = join_sentences(tr("cards.every-node-answers"), tr("cards.merges"))
    else:
        partition = tr("cards.escrow-overdraft-cut", limit=overdraft) if overdraft else tr("cards.escrow-cut")
    return StrategyDescription(tr("cards.does-escrow"), partition, tr("cards.escrow"), tr("cards.escrow-systems"))


def _describe_chain(context: _OfferContext) -> StrategyDescription:
    detect_us = context.knobs["detect"]
    at_tail = context.knobs["reads"] == "tail"
    if detect_us:
        partition = tr("cards.chain-cut", detect=format_duration(detect_us))
    else:
        partition = tr("cards.chain-fixed-cut" if at_tail else "cards.craq-fixed-cut")
    if at_tail:
        return StrategyDescription(tr("cards.does-chain"), partition, tr("cards.chain"), tr("cards.chain-systems"))
    return StrategyDescription(tr("cards.does-craq"), partition, tr("cards.craq"), tr("cards.craq-systems"))


DESCRIBERS: dict[str, Callable[[_OfferContext], StrategyDescription]] = {
    "raft": _describe_raft,
    "majority": _describe_majority,
    "primary-backup": _describe_primary_backup,
    "quorum": _describe_quorum,
    "crdt": _describe_crdt,
    "causal": _describe_causal,
    "escrow": _describe_escrow,
    "chain": _describe_chain,
}
