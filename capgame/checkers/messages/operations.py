"""Descriptions of single operations.

A full description suits a list ("us0 wrote k3=v57, acknowledged at 0.3 s by n1"), and a label suits a diagram ("w
k3=v57").
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from functools import partial
from typing import Any

from capgame.checkers.events import took_effect
from capgame.checkers.history.formats.kafka import POLL, SEND, is_log_operation, is_pair, log_messages
from capgame.checkers.history.operation import TXN, Completion, Operation
from capgame.checkers.messages.phrases import (
    by_node,
    format_instant,
    format_key,
    format_key_value,
    format_register_value,
    format_value,
    from_node,
    session_name,
)
from capgame.checkers.messages.timed_text import disambiguate_times, punctuate, tr, with_undated_form
from capgame.checkers.value_types import is_map
from capgame.errors import shorten
from capgame.i18n import join_sentences
from capgame.values.sequential import CAS, READ_OPERATIONS

MAX_LABEL_WIDTH = 24  # terminal cells
MAX_ELEMENTS_SHOWN = 6  # of a collection in a label
ABBREVIATIONS = {
    "read": "r", "view": "view", "balance": "bal", "list": "list", "get": "get",
    "write": "w", "append": "app", "put": "put", "add": "add", "remove": "rem", "deposit": "dep", "withdraw": "wd",
    "transfer": "tr", "reserve": "res", "cancel": "can", "acquire": "acq", "release": "rel", "job": "job",
    "post": "post", "set-acl": "acl",
}  # fmt: skip
REGISTER_OPERATIONS = ("read", "write")
DEFAULT_OBJECT_NAME_IDS = {
    "view": "judge.the-set",
    "balance": "judge.the-account",
    "list": "judge.the-event",
    "get": "checkers.the-text",
}
TRANSLATED_UPDATES = (
    "add", "remove", "deposit", "withdraw", "reserve", "cancel", "post", "set-acl", "enqueue", "dequeue", "drain",
    "generate", "assign", "subscribe", "crash",
)  # fmt: skip
PREPOSITIONS = {"deposit": "into", "remove": "from", "withdraw": "from", "reserve": "for", "cancel": "for"}
TEXT_OPERATIONS = ("get", "append", "put")


def describe_operation(op: Operation, versions: bool = True, *, who: str = "") -> str:
    """Describe the session, request and outcome. With `versions`, a value that was read is shown as `v57`."""
    who = who or session_name(op)
    return disambiguate_times(
        punctuate("{}, {}", join_sentences(who, _describe_request(op, versions)), describe_completion(op))
    )


def describe_completion(op: Operation) -> str:
    """Describe the outcome: "acknowledged at 0.3 s by n1", "sent at 0.2 s, never answered"."""
    if op.completion is None or op.ended is None:
        return with_undated_form(
            tr("checkers.sent-unanswered", at=format_instant(op, op.at)), partial(tr, "checkers.never-answered")
        )
    if op.no:
        return tr("checkers.rejected", no=op.no, when=from_node(op))
    if op.completion is Completion.INFO:
        given_up = tr("checkers.given-up", at=format_instant(op, op.at), when=by_node(op))
        return with_undated_form(
            given_up, partial(tr, "checkers.abandoned-by" if op.node else "checkers.abandoned", node=op.node)
        )
    if op.completion is Completion.FAIL:
        return tr("checkers.refused", when=by_node(op))
    return (
        tr("checkers.answered", when=from_node(op))
        if op.f in READ_OPERATIONS or op.f == POLL
        else tr("checkers.acknowledged", when=by_node(op))
    )


def _describe_request(op: Operation, versions: bool) -> str:
    if is_log_operation(op.value):
        return _describe_log_steps(op, {SEND: tr("checkers.log-sent"), POLL: tr("checkers.log-polled")})
    if op.f in READ_OPERATIONS:
        read_kind = op.f if op.f in DEFAULT_OBJECT_NAME_IDS else "read"
        return tr(
            f"checkers.asked-{read_kind}",
            what=_describe_read_result(op, versions) if op.completion is Completion.OK else _object_name(op),
        )
    if op.f == CAS and is_pair(op.value):
        old, new = (format_register_value(value, op) for value in op.value)
        return tr(
            "checkers.did-cas" if took_effect(op) else "checkers.tried-cas", key=format_key(op.key), old=old, new=new
        )
    if op.f == "write":
        return tr("checkers.did-write", value=format_key_value(op, op.value))
    if op.f in TEXT_OPERATIONS:
        return tr(f"checkers.text-{op.f}", value=_quote(op.value), key=format_key(op.key, tr("checkers.the-text")))
    if transfer := _parse_transfer(op):
        payer, payee, amount = map(format_value, transfer)
        return tr("checkers.did-transfer", amount=amount, key=format_key(payer), payee=payee)
    if op.f in ("acquire", "release", "job"):
        return tr(f"checkers.lock-{op.f}", key=format_key(op.key, tr("judge.the-lock")))
    what = format_value(op.value) if op.value is not None else ""
    action = tr(f"checkers.update-{op.f}", what=what) if op.f in TRANSLATED_UPDATES else f"{op.f} {what}"
    if not op.key:
        return action.strip()
    preposition = PREPOSITIONS.get(op.f, "to")
    return tr(f"checkers.key-{preposition}", did=action, key=format_key(op.key))


def _describe_log_steps(op: Operation, verbs: Mapping[str, str]) -> str:
    """Describe the messages sent and polled, as offset=value by key: "sent k1: 0=5, polled k2: 3=7 4=8"."""
    steps: dict[tuple[str, str], list[str]] = {}
    for step, key, offset, value in (
        (message.step, message.key, message.offset, message.value) for message in log_messages(op)
    ):
        entries = format_value(value) if offset is None else f"{offset}={format_value(value)}"
        steps.setdefault((verbs[step], format_key(key)), []).append(entries)
    parts = [f"{verb} {key}: {' '.join(entries[:MAX_ELEMENTS_SHOWN])}" for (verb, key), entries in steps.items()]
    return ", ".join(parts) or join_sentences(verbs[POLL], tr("judge.nothing"))


def _describe_read_result(op: Operation, versions: bool) -> str:
    if op.f == "get":
        return f"{format_key(op.key, tr('checkers.the-text'))}={_quote(op.value)}"
    if op.f == "read" and not isinstance(op.value, tuple):
        return _format_read_value(op, versions)
    name = format_key(op.key, tr("checkers.all")) if isinstance(op.value, tuple) else _object_name(op)
    return f"{name}: {format_value(op.value)}"


def _object_name(op: Operation) -> str:
    return format_key(op.key, tr(DEFAULT_OBJECT_NAME_IDS.get(op.f, "judge.the-register")))


def operation_label(op: Operation, versions: bool = True) -> str:
    """Return a short label for a diagram, without session or time."""
    return shorten(_full_label(op, versions), MAX_LABEL_WIDTH)


def short_operation_label(op: Operation, versions: bool = True) -> str:
    """Return the label without the key, for a diagram of a single key."""
    return operation_label(op if op.f == "transfer" else replace(op, key=""), versions)


def _format_step_value(value: Any) -> str:
    """Format a value that a transaction wrote or read, as in EDN."""
    return f"[{' '.join(map(format_value, value))}]" if isinstance(value, tuple) else format_value(value)


def _full_label(op: Operation, versions: bool) -> str:
    answered = op.completion is Completion.OK
    if op.f == CAS and is_pair(op.value):
        old, new = (format_register_value(value, op) for value in op.value)
        return f"cas {_key_prefix(op)}{old}→{new}"
    if transfer := _parse_transfer(op):
        payer, payee, amount = map(format_value, transfer)
        return f"tr {payer}→{payee} {amount}"
    if is_log_operation(op.value):
        return _describe_log_steps(op, {SEND: SEND, POLL: POLL})
    if op.f == TXN and isinstance(op.value, tuple):
        return " ".join(
            f"{str(f).removeprefix(':')[:1]} {format_value(key)}={_format_step_value(value)}"
            for f, key, value in op.value
        )
    short = ABBREVIATIONS.get(op.f, op.f)
    if op.f in READ_OPERATIONS and not answered:
        return f"{short} {op.key}".strip()
    if op.f in REGISTER_OPERATIONS and not isinstance(op.value, tuple):
        return f"{short} {_format_read_value(op, versions)}"
    if op.f in ("acquire", "release", "job"):
        return f"{short} {op.key}".strip()
    return f"{short} {_key_prefix(op)}{_compact_value(op.value)}".strip()


def _key_prefix(op: Operation) -> str:
    if not op.key:
        return ""
    return f"{op.key}=" if op.f in READ_OPERATIONS else f"{op.key} "


def _compact_value(value: Any) -> str:
    if value is None:
        return ""
    if not isinstance(value, tuple):
        return f'"{value}"' if isinstance(value, str) else str(value)
    more = ",…" if len(value) > MAX_ELEMENTS_SHOWN else ""
    return "{" + ",".join(format_value((element,)) for element in value[:MAX_ELEMENTS_SHOWN]) + more + "}"


def _format_read_value(op: Operation, versions: bool) -> str:
    if versions:
        return format_key_value(op, op.value)
    return f"{format_key(op.key)}={format_value(op.value)}" if op.key else format_value(op.value)


def _quote(text: Any) -> str:
    return f'"{format_value(text)}"'


def _parse_transfer(op: Operation) -> tuple[Any, Any, Any] | None:
    """Return a transfer's (payer, payee, amount), or None if the operation is not a well-formed transfer.

    In capgame's histories the key is the payer. Jepsen uses a map: {:from 0 :to 1 :amount 5}.
    """
    if op.f != "transfer" or not isinstance(op.value, tuple):
        return None
    if is_map(op.value):
        fields = {str(name).removeprefix(":"): value for name, value in op.value}
        return (fields["from"], fields["to"], fields["amount"]) if fields.keys() >= {"from", "to", "amount"} else None
    if not is_pair(op.value):
        return None
    to, amount = op.value
    return op.key, to, amount
