"""The target of a fault on one message: `answer n1 -> client`, `2nd copy n1 -> n3`."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import NamedTuple

from capgame.errors import BadInput, Problem, suggest_name
from capgame.i18n import tr
from capgame.sim.nemesis.partitions.topology import Topology
from capgame.values.message_kind import MessageKind

CLIENT = "client"
EXAMPLE = "copy n1 -> n2"
_KINDS = tuple(kind.value for kind in MessageKind if kind is not MessageKind.HEARTBEAT)
_SYNTAX = re.compile(r"(?:([1-9][0-9]{0,3})(?:st|nd|rd|th) )?(\S+) ([^\s<]+?) ?-> ?(\S+)")


class MessageTarget(NamedTuple):
    kind: MessageKind
    source: str  # a node, or `CLIENT`
    target: str
    number: int = 1  # among the messages of this kind on this link that have the same cause

    def __str__(self) -> str:
        suffix = "th" if self.number % 100 in (11, 12, 13) else {1: "st", 2: "nd", 3: "rd"}.get(self.number % 10, "th")
        ordinal = f"{self.number}{suffix} " if self.number > 1 else ""
        return f"{ordinal}{self.kind} {self.source} -> {self.target}"

    @property
    def label(self) -> str:
        """`answer n1→client`, in the player's language."""
        kind = tr("faults.other-message") if self.kind is MessageKind.OTHER else tr(f"messages.label.{self.kind}")
        source, target = (tr("faults.client") if end == CLIENT else end for end in (self.source, self.target))
        return f"{kind}{f' #{self.number}' if self.number > 1 else ''} {source}→{target}"


def parse_message_target(text: str, subject: str = "") -> MessageTarget:
    """Raises BadInput."""
    if not (match := _SYNTAX.fullmatch(" ".join(text.split()))):
        raise BadInput(Problem(subject, text, tr("faults.a-message"), tr("moves.for-example", example=EXAMPLE)))
    number, kind, source, target = match.groups()
    if kind not in _KINDS:
        advice = tr("faults.no-heartbeats") if kind == MessageKind.HEARTBEAT else suggest_name(kind, _KINDS)
        raise BadInput(Problem(subject, kind, tr("faults.a-message-kind"), advice))
    return MessageTarget(MessageKind(kind), source, target, int(number or 1))


def check_message_target(text: str, topology: Topology, subject: str) -> Iterator[Problem]:
    """Yield why no strategy could send this message. Raises BadInput if it is malformed."""
    kind, source, target, _ = parse_message_target(text, subject)
    nodes = topology.nodes
    ends = (*nodes, CLIENT) if topology.groups else nodes
    sources = (CLIENT,) if kind is MessageKind.REQUEST else nodes
    targets = ends if kind is MessageKind.ANSWER else nodes
    if unknown := [end for end in (source, target) if end not in ends]:
        yield from (Problem(subject, end, tr("loader.a-node-here"), suggest_name(end, ends)) for end in unknown)
    elif source not in sources or target not in targets:
        yield Problem(subject, text, tr("faults.a-possible-message"), tr("faults.client-messages"))
    elif source == target != CLIENT:
        yield Problem(subject, text, tr("faults.a-possible-message"), tr("faults.two-ends"))
