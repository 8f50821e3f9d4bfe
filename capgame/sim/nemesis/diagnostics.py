"""Describes what a probe of one machine can observe of link and clock faults."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from math import ceil
from typing import TYPE_CHECKING, NamedTuple

from capgame.i18n import join_names, tr
from capgame.sim.nemesis.descriptions import list_endpoints
from capgame.sim.nemesis.partitions.resolution import DirectedLink
from capgame.sim.network import Link, LinkImpairment
from capgame.sim.requests import CLIENT_PREFIX, MONITOR_PREFIX
from capgame.values.units import PERCENT_PPM, format_bare_ms, format_ms, format_rate, format_seconds

if TYPE_CHECKING:
    from capgame.sim.nemesis.runner import ActiveFault


CUT_KINDS_BY_SEVERITY = ("cut-off", "unheard", "deaf", "flapping")


class DegradedLinks(NamedTuple):
    """A group of one machine's links that are degraded in the same way."""

    clause: str  # a clause with the measurements
    short_clause: str  # the same clause without them
    reading: tuple[int, str]  # (start time, measurements); identifies a finding across probes
    to_customers: bool


def diagnose_links(
    faults: Sequence[ActiveFault], node: str, links: Mapping[DirectedLink, Link]
) -> tuple[list[str], list[DegradedLinks]]:
    """Return clauses for a machine's cut links ("nothing from n1 and n2 reaches it"), and its degraded links.

    A peer that is cut off completely is not mentioned again for any lesser problem.
    """
    peers_by_kind, began = _classify_peers(faults, node)
    in_cluster_order = [target for source, target in links if source == node]
    peers = {}
    for kind, members in peers_by_kind.items():
        mentioned = members if kind == "cut-off" else members - peers_by_kind["cut-off"]
        peers[kind] = [peer for peer in in_cluster_order if peer in mentioned]
    degraded = _group_degraded_links(
        {peer: (links[node, peer], links[peer, node]) for peer in peers.pop("link")}, began
    )
    clauses = {
        kind: tr(f"faults.found-{kind}", peers=list_endpoints(affected), count=len(affected))
        for kind, affected in peers.items()
        if affected
    }
    if others := _others_cut_off(faults, node, peers["cut-off"]):
        clauses["cut-off"] = tr(
            "faults.found-so-are", found=clauses["cut-off"], others=join_names(others), count=len(others)
        )
    return [*clauses.values()], degraded


def _classify_peers(faults: Sequence[ActiveFault], node: str) -> tuple[dict[str, set[str]], dict[str, int]]:
    """Return the node's peers by the kind of problem on their link, and when each degraded link's last fault began."""
    peers_by_kind: dict[str, set[str]] = {kind: set() for kind in (*CUT_KINDS_BY_SEVERITY, "link")}
    began: dict[str, int] = {}
    for active in faults:
        blocked_from = [source for source, target in active.pairs if target == node]
        blocked_to = [target for source, target in active.pairs if source == node]
        for peer in filter(_is_reported, blocked_from + blocked_to):
            if active.fault.degrades_links:
                kind = "link"
                began[peer] = max(active.began, began.get(peer, 0))
            elif peer in blocked_from and peer in blocked_to:
                kind = "flapping" if active.fault.flap else "cut-off"
            else:
                kind = "unheard" if peer in blocked_from else "deaf"
            peers_by_kind[kind].add(peer)
    return peers_by_kind, began


def _others_cut_off(faults: Sequence[ActiveFault], node: str, peers: Sequence[str]) -> list[str]:
    """Return the other machines that this node's cuts separate from all of the same peers."""
    cuts = (active.cut_links for active in faults if not active.fault.flap)
    pairs = dict.fromkeys(pair for cut in cuts if any(node in pair for pair in cut) for pair in cut)
    ends = dict.fromkeys(
        end for end, _ in pairs if end != node and _is_reported(end) and not end.startswith(CLIENT_PREFIX)
    )
    return [end for end in ends if peers and all((end, peer) in pairs and (peer, end) in pairs for peer in peers)]


def clients_can_reach(faults: Sequence[ActiveFault], node: str) -> bool:
    """Return whether no cut separates the machine from any client group."""
    pairs = (pair for active in faults for pair in active.cut_links)
    return not any(node in pair and any(end.startswith(CLIENT_PREFIX) for end in pair) for pair in pairs)


def describe_clock_error(off_us: int, pace: float, skew_us: int, others: Sequence[str]) -> list[str]:
    """Return a clause about a wrong clock, or an empty list if it is right.

    `pace` is its speed, which affects leases, and `off_us` its offset, which affects timestamps. `skew_us` is its time
    server's error, which a reset does not fix. `others` are the machines with the same time server.
    """
    offset = format_seconds(abs(off_us))
    if pace != 1:
        message_id = "console.drifts-ahead" if off_us > 0 else "console.drifts-behind"
        return [tr(message_id, percent=f"{100 * pace:.5g}", by=offset)]
    if skew_us and off_us == skew_us:
        clause = tr("console.server-ahead" if off_us > 0 else "console.server-behind", by=offset)
        return [
            tr("console.same-server", found=clause, count=len(others), others=join_names(others)) if others else clause
        ]
    return [tr("console.is-ahead" if off_us > 0 else "console.is-behind", by=offset)] if off_us else []


def _group_degraded_links(
    links_by_peer: Mapping[str, tuple[Link, Link]], began: Mapping[str, int]
) -> list[DegradedLinks]:
    """Group peers by the round-trip impairment of their links. Client links come first, then the newest faults."""
    groups: dict[LinkImpairment, dict[str, int]] = {}
    for peer, (outbound, inbound) in links_by_peer.items():
        combined = outbound.trouble.join(inbound.trouble)
        groups.setdefault(combined, {})[peer] = outbound.one_way_us + inbound.one_way_us + combined.delay_us
    degraded = []
    for impairment, trips in groups.items():
        message_id = "faults.found-slow-link" if impairment.delay_us else "faults.found-bad-link"
        repeat_id = "faults.found-slow-link-again" if impairment.delay_us else "faults.found-bad-link-again"
        peers, figures = (
            list_endpoints([*trips]),
            _describe_measurements(impairment, min(trips.values()), max(trips.values())),
        )
        degraded.append(
            DegradedLinks(
                clause=tr(message_id, peers=peers, count=len(trips), figures=figures),
                short_clause=tr(repeat_id, peers=peers, count=len(trips)),
                reading=(max(began[peer] for peer in trips), figures),
                to_customers=any(peer.startswith(CLIENT_PREFIX) for peer in trips),
            )
        )
    return sorted(degraded, key=lambda links: (links.to_customers, links.reading[0]), reverse=True)


def _describe_measurements(impairment: LinkImpairment, min_us: int, max_us: int) -> str:
    low, high = format_bare_ms(min_us), format_ms(max_us)
    figures = {
        tr("faults.figure-trip", time=high if min_us == max_us else f"{low}–{high}"): impairment.delay_us,
        tr("faults.figure-loss", percent=ceil(impairment.loss_ppm / PERCENT_PPM)): impairment.loss_ppm,
        tr("faults.figure-bandwidth", rate=format_rate(impairment.bandwidth_milli)): impairment.bandwidth_milli,
        tr("faults.figure-duplicate"): impairment.duplicate_ppm,
        tr("faults.figure-reorder"): impairment.reorder_ppm,
    }
    return join_names([figure for figure, applies in figures.items() if applies], "")


def _is_reported(end: str) -> bool:
    """Return whether probes mention this endpoint. The console and the monitor are left out."""
    return end != "ops" and not end.startswith(MONITOR_PREFIX)
