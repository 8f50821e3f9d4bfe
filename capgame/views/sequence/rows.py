"""Turns recorded messages into the rows of a log, between the faults and moves of that time."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial

from capgame.game.inspection import message_kind
from capgame.game.service import Service
from capgame.game.session import Session
from capgame.i18n import punctuate, tr
from capgame.sim.auditor import AUDITOR_ENDPOINT
from capgame.sim.causality import SentMessage
from capgame.sim.nemesis.descriptions import describe_fault_end, fault_clause
from capgame.sim.nemesis.runner import ActiveFault
from capgame.sim.nemesis.serialization import format_option
from capgame.sim.requests import CLIENT_PREFIX, Refused, Unsure
from capgame.sim.stream import StreamSegment
from capgame.views.sequence.attempts import Attempts
from capgame.views.sequence.fields import describe_body, failure_word, format_body
from capgame.views.sequence.view import MessageLog, MessageRow, RowKind, format_milliseconds
from capgame.views.shift.visibility import VisibilityFilter
from capgame.views.wording.messages import message_label
from capgame.views.wording.regions import capitalize_regions, client_label

SLACK_US = 2_000  # a message counts as delayed after this much more than twice its usual transit time


class LogBuilder:
    """Builds logs of one service. Those `for_player` use plain words, and omit what fog or an unseen fault hides."""

    def __init__(self, session: Session, service: Service, attempts: Attempts, *, for_player: bool) -> None:
        self._session, self._cluster, self._attempts = session, service.cluster, attempts
        self._kind_of = partial(message_kind, service.inspector)
        self._visibility = visibility = VisibilityFilter(session) if for_player else None
        self._hides_peers = visibility is not None and not visibility.shows_messages
        self._hides_losses = visibility is not None and (self._hides_peers or bool(visibility.unseen_faults))

    def build(
        self, messages: Sequence[SentMessage], labels: Mapping[SentMessage, str], since_us: int, until_us: int
    ) -> MessageLog:
        """A client with a labelled message is named by its session, and any other by its region."""
        shown = list(filter(self._is_shown, messages))
        overtaken = {} if self._hides_losses else _find_overtaken(shown)
        each = (self._row(message, labels.get(message, ""), overtaken.get(message)) for message in shown)
        rows = _count_losses(_join_broadcasts(each))
        events = [*self._fault_rows(since_us, until_us), *self._move_rows(since_us, until_us)]
        ends = dict.fromkeys(name for row in rows for name in (row.source, *row.targets))
        clients = [name for name in ends if name not in self._cluster.machines]
        columns = (*(clients if labels else sorted(clients)), *self._cluster.machines)
        return MessageLog(columns, tuple(sorted([*events, *rows], key=lambda row: row.at_us)))

    def _is_shown(self, message: SentMessage) -> bool:
        if message.request is message:
            return True
        if self._hides_peers and (message.call is None or message.call is not message.request):
            return False
        return not (self._hides_losses and self._is_lost(message))

    def _row(self, message: SentMessage, label: str, overtaken: SentMessage | None) -> MessageRow:
        """Return a message's row in the log. `overtaken` is an earlier message that it passed, if any."""
        op = self._attempts.operation_of(message) if label else None
        client = "" if op is None else client_label(op)
        source, target = (self._name(endpoint, client) for endpoint in (message.source, message.target))
        kind = RowKind.LOST if self._is_lost(message) and not self._hides_losses else RowKind.MESSAGE
        remarks = tuple(self._remarks(message))
        if overtaken is not None:
            name, at = type(overtaken.payload).__name__, format_milliseconds(overtaken.sent_us)
            if self._visibility:
                name = message_label(self._kind_of(overtaken.payload), name)
            remarks += (tr("messages.overtakes", name=name, source=overtaken.source, at=at),)
        return MessageRow(message.sent_us, self._text(message), kind, source, (target,), label, remarks)

    def _name(self, endpoint: str, client: str) -> str:
        if endpoint == AUDITOR_ENDPOINT:
            return tr("messages.auditor")
        if endpoint in self._cluster.machines:
            return endpoint
        return client or endpoint.removeprefix(CLIENT_PREFIX)

    def _text(self, message: SentMessage) -> str:
        body = message.payload
        if self._visibility and isinstance(body, Refused | Unsure) and not self._visibility.shows_error(body.why):
            return failure_word(body)
        bodies = (body,) if message.local_reply is None else (body, message.local_reply)
        if self._visibility is None:
            return " -> ".join(map(format_body, bodies))
        is_forwarded = message.source in self._cluster.machines
        return " -> ".join(describe_body(part, self._kind_of(part), is_forwarded=is_forwarded) for part in bodies)

    def _is_lost(self, message: SentMessage) -> bool:
        if message.dropped or message.received or message.arrives_us > self._session.now:
            return message.dropped
        machine, nemesis = self._cluster.machines.get(message.target), self._session.nemesis
        if machine is not None and not (machine.paused or machine.queue):
            return True
        # Clients don't report what they receive, and a machine may still hold the message or have refused it.
        change = next(change for change in reversed(nemesis.changes) if change.at <= message.arrives_us)
        is_down = any(message.target in active.crashed_nodes for active in nemesis.holding(message.arrives_us))
        return is_down or (message.source, message.target) in change.down

    def _remarks(self, message: SentMessage) -> Iterator[str]:
        """Yield what was unusual about a message. Where losses are hidden, only that it is a retry."""
        if self._attempts.is_retry(message):
            yield tr("messages.retry")
        if self._hides_losses:
            return
        if message.rejection:
            yield message.rejection.why
        if self._is_lost(message):
            yield tr("messages.lost")
        if message.is_late:
            yield tr("messages.too-late")
        if len(message.received) > 1:
            yield tr("messages.duplicated")
        link = self._cluster.network.links.get((message.source, message.target))
        taken_us = message.received[0] if message.received else message.arrives_us
        if link and not message.dropped and taken_us - message.sent_us > 2 * link.one_way_us + SLACK_US:
            yield tr("messages.delayed", at=format_milliseconds(taken_us))

    def _fault_rows(self, since_us: int, until_us: int) -> Iterator[MessageRow]:
        for active in self._session.nemesis.begun:
            ended = until_us + 1 if active.ended is None else active.ended
            is_hidden = self._visibility is not None and not self._visibility.shows_fault(active)
            if is_hidden or active.in_vain or active.began > until_us or ended < since_us:
                continue
            regions = self._session.nemesis.topology.regions
            start = capitalize_regions(_describe_fault(active), active.named_target, regions)
            yield MessageRow(active.began, start, RowKind.FAULT)
            if active.began < ended <= until_us:
                end = capitalize_regions(describe_fault_end(active), active.named_target, regions)
                yield MessageRow(ended, end, RowKind.REPAIR)

    def _move_rows(self, since_us: int, until_us: int) -> Iterator[MessageRow]:
        for record in self._session.operator.records:
            if record.done and since_us <= record.due <= until_us:
                yield MessageRow(record.due, tr("story.move", move=record.move.text), RowKind.MOVE)


def _find_overtaken(messages: Sequence[SentMessage]) -> dict[SentMessage, SentMessage]:
    """Map each message between nodes to the oldest one that was sent before it, but that its receiver took after it.

    Replies are left out, because those of a quorum always race. So are segments that their stream puts back in order.
    """
    overtaken: dict[SentMessage, SentMessage] = {}
    in_flight: dict[str, list[SentMessage]] = {}  # by target
    for message in messages:
        if not message.received or message.call is not None or message.request is message:
            continue
        earlier = [other for other in in_flight.get(message.target, ()) if other.received[0] > message.sent_us]
        for other in earlier:
            is_ordered = other.source == message.source and type(other.body) is type(message.body) is StreamSegment
            if other.sent_us < message.sent_us and message.received[0] < other.received[0] and not is_ordered:
                overtaken.setdefault(message, other)
        in_flight[message.target] = [*earlier, message]
    return overtaken


def _describe_fault(active: ActiveFault) -> str:
    fault = active.fault
    options = ", ".join(f"{name}: {format_option(fault.word, name, value)}" for name, value in fault.options)
    clause = fault_clause(fault, active.named_target)
    return punctuate("{}.", punctuate("{} ({})", clause, options) if options else clause)


def _join_broadcasts(rows: Iterable[MessageRow]) -> list[MessageRow]:
    joined: list[MessageRow] = []
    for row in rows:
        last = joined[-1] if joined else None
        is_copy = last is not None and replace(last, targets=row.targets) == row and row.targets[0] not in last.targets
        if last is not None and is_copy and row.source not in (*last.targets, *row.targets):
            joined[-1] = replace(last, targets=(*last.targets, *row.targets))
        else:
            joined.append(row)
    return joined


def _count_losses(rows: Iterable[MessageRow]) -> list[MessageRow]:
    """Count a message of an operation that is lost again and again, instead of listing each copy."""
    counted: list[MessageRow] = []
    first_losses: dict[MessageRow, int] = {}  # by the row without its time: its index
    for row in rows:
        index = len(counted)
        if row.kind is RowKind.LOST and row.label:
            index = first_losses.setdefault(replace(row, at_us=0), index)
        if index == len(counted):
            counted.append(row)
        else:
            counted[index] = replace(counted[index], count=counted[index].count + 1)
    return counted
