"""Decides which replicas are judged at the end of a shift, and which of them merely lag.

A replica lags if another has received all its updates, on every key, and it is a follower or has the same values. It is
then on that replica's side. Every other replica heads a side of its own. The sides that have an unfenced replica are
judged, or all sides if none has.
"""

from __future__ import annotations

from collections.abc import Mapping, Set
from typing import NamedTuple

from capgame.checkers.events import took_effect
from capgame.game.ledger.records import ClusterRecords, Copies

Received = Mapping[str, Set[tuple[str, int]]]  # by node: each key and acknowledged update that it reports


class Sides(NamedTuple):
    judged: list[str]  # an update that none of these has is lost
    heads: list[str]  # the judged replicas that don't lag, and so must agree


def find_sides(records: ClusterRecords) -> Sides:
    copies = records.copies
    members = [node for node in records.replicas if node not in copies.outside]
    received = _received(records, members) if copies.reports else {}
    head_of = {node: _head(node, received, copies) for node in members}
    unproven = set[str]() if copies.reports else set[str]().union(*copies.may_lag.values())
    kept = {head_of[node] for node in members if node not in copies.fenced}
    judged = [node for node in members if head_of[node] in kept or node in unproven or not kept]
    return Sides(judged, [node for node in judged if head_of[node] == node])


def _received(records: ClusterRecords, members: list[str]) -> Received:
    """A record's `held` won't do: a set that never heard of an element looks like one that has removed it."""
    received: dict[str, set[tuple[str, int]]] = {node: set() for node in members}
    for key in records.keys_with_gaps(members):
        ids = [op.id for op in records.updates[key] if took_effect(op)]
        for node, report in records.copies.reports[key].items():
            if node in received:
                received[node].update((key, op_id) for op_id in ids if report.includes(op_id))
    return received


def _head(node: str, received: Received, copies: Copies) -> str:
    """A replica that stopped before a fork lags behind both sides. It joins an unfenced one if it can."""

    def rank(name: str) -> tuple[int, bool, str]:  # of copies with the same updates, a leader's comes last
        return len(received[name]), name not in copies.followers, name

    ahead = [
        other
        for other in received
        if rank(node) < rank(other) and received[node] <= received[other]
        if node in copies.followers or all(values.get(node) == values.get(other) for values in copies.values.values())
    ]
    if not ahead:
        return node
    return _head(min(ahead, key=lambda name: (name in copies.fenced, rank(name))), received, copies)
