"""The building blocks of anomaly messages, worded the same way for every model.

1. A message starts with its subject: a session, its write or a key, never the player. Each kind of anomaly has one
   pattern: the response, then "although" and the evidence.
2. A session is named by group and number ("eu12"), or "process 12" if the history has no groups.
3. Times are in seconds, with enough decimals to distinguish them. A history without times uses event indexes.
4. Values of simulated registers are shown as versions ("v57"; v0 is the initial value), and other values as written.
5. Long keys, strings and collections are abbreviated.
6. Facts from outside the history, such as a partition, come from the caller's `NodeContext` as a closing clause.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from functools import partial
from typing import Any, NamedTuple

from capgame import i18n
from capgame.checkers.history.operation import Completion, Operation
from capgame.checkers.messages.timed_text import (
    compose_text,
    disambiguate_times,
    format_seconds,
    join_names,
    optionally_dated,
    punctuate,
    tr,
)
from capgame.errors import shorten
from capgame.values.sequential import CAS, READ, READ_OPERATIONS


class AnomalyMessage(NamedTuple):
    """An anomaly's sentence, and its closing clause about the node, if any."""

    sentence: str
    because: str = ""


def format_own_value(op: Operation) -> str:
    return format_register_value(op.value, op)


MAX_VALUE_LENGTH = 40  # characters
AMBIGUOUS_STRING = re.compile(r"-?[0-9]{1,40}|nil|true|false")  # strings that look like another type unless quoted
OPERATIONS_WITH_NOUNS = ("add", "remove", "deposit", "withdraw", "reserve", "cancel")

NodeContext = Callable[[str, int], str]  # (node, microseconds) -> "n3 had been cut off since 12.0 s", or ""


def no_context(_node: str, _at: int) -> str:
    """Return no clause; the `NodeContext` for histories without a simulated cluster."""
    return ""


def session_name(op: Operation) -> str:
    """Return the name of the operation's session: "eu12", "process 12", or in an experiment "Bob"."""
    if op.sender:
        return op.sender
    return f"{op.group}{op.process}" if op.group else tr("judge.process", number=op.process)


def format_instant(op: Operation, at: int) -> str:
    """Format a time as "14.2 s", or as "event 17" if the operation's history has no times."""
    return format_seconds(at) if op.timed else tr("judge.event", number=at)


def at_completion(op: Operation) -> str:
    """Return when the client received the response: "at 14.2 s"."""
    assert op.ended is not None
    return tr("judge.at", instant=format_instant(op, op.ended))


def from_node(op: Operation) -> str:
    """Return the source and time of a response: "from n3 at 14.2 s"."""
    return _node_and_time_clause(op, "judge.from", "judge.from-undated")


def by_node(op: Operation) -> str:
    """Return the source and time of an acknowledgement: "by n3 at 14.2 s"."""
    return _node_and_time_clause(op, "judge.by", "judge.by-undated")


def _node_and_time_clause(op: Operation, id_: str, undated_id: str) -> str:
    """Build the clause as one composite text rather than one per part, for speed: every anomaly has two."""
    if not op.node or not op.timed or op.ended is None:
        return i18n.tr(id_, when=at_completion(op), node=op.node) if op.node else at_completion(op)
    node, parts = op.node, (format_seconds(op.ended),)

    def render(parts: Sequence[object]) -> str:
        return i18n.tr(id_, when=i18n.tr("judge.at", instant=parts[0]), node=node)

    return optionally_dated(compose_text(render(parts), parts, render), partial(i18n.tr, undated_id, node=node))


def although(answer: str, proof: str) -> str:
    return tr("judge.although", answer=answer, proof=proof)


def was_acknowledged(value: str, write: Operation) -> str:
    return tr("judge.was-acknowledged", value=value, when=by_node(write))


def had_read(read: Operation) -> str:
    """Cite a read of a value that is certainly newer: its write began after the blamed value had been returned."""
    return tr("judge.had-read", who=session_name(read), value=format_own_value(read), when=from_node(read))


def had_read_after(read: Operation, own: str) -> str:
    """Cite a read that began after the blamed value, `own`, had been returned. Either value may be the newer."""
    return tr(
        "judge.had-read-after", who=session_name(read), value=format_own_value(read), when=from_node(read), own=own
    )


def then_refused(op: Operation, what: str) -> str:
    return tr("judge.then-refused", who=session_name(op), what=what, when=by_node(op))


def with_node_context(text: str, answered: Operation, context: NodeContext) -> AnomalyMessage:
    """Finish a sentence, appending what `context` knows about the node that answered."""
    clause = context(answered.node, answered.ended) if answered.node and answered.ended is not None else ""
    return (
        AnomalyMessage(disambiguate_times(punctuate("{}; {}", text, clause)), str(disambiguate_times(clause, text)))
        if clause
        else AnomalyMessage(disambiguate_times(text))
    )


def format_register_value(value: Any, op: Operation) -> str:
    """Format a register's value: "v57" under simulated traffic, otherwise as written."""
    return f"v{value}" if op.group and not op.sender and type(value) is int else format_unambiguous(value)


def format_unambiguous(value: Any) -> str:
    """Format a value, quoting strings that look like another type: the string "42" is not the number 42."""
    return f'"{value}"' if type(value) is str and AMBIGUOUS_STRING.fullmatch(value) else format_value(value)


def format_key_value(op: Operation, value: Any) -> str:
    """Format a register and its value as "k3=v57", or only the value if the history has no keys."""
    return (
        f"{shorten(op.key, MAX_VALUE_LENGTH)}={format_register_value(value, op)}"
        if op.key
        else format_register_value(value, op)
    )


def format_key(key: str, otherwise: str = "") -> str:
    """Format a key. If it is empty, return `otherwise`, which defaults to "the register"."""
    return shorten(str(key), MAX_VALUE_LENGTH) or otherwise or tr("judge.the-register")


def format_value(value: Any, most: int = 8) -> str:
    """Format a value for a sentence: "41", "3, 5 and 8", "nothing", or "a1=5 and a2=15" for a map.

    A collection with more than `most` elements is abbreviated.
    """
    if value is None:
        return "nil"
    if not isinstance(value, tuple):
        return shorten(str(value), MAX_VALUE_LENGTH)
    if len(value) > most:
        shown = join_names([_format_element(element) for element in value[: most - 2]], "")
        return tr("judge.and-more", elements=shown, count=len(value) - most + 2)
    return join_names([_format_element(element) for element in value]) if value else tr("judge.nothing")


def _format_element(value: Any) -> str:
    return "=".join(map(format_value, value)) if isinstance(value, tuple) and len(value) == 2 else format_value(value)


def format_replica_values(finals: Mapping[str, Any], spell: Callable[[Any], str] = format_value) -> str:
    """Format the replicas' values, grouping equal ones: "n1 and n2 had 41, n3 had 40"."""
    holders: list[tuple[Any, list[str]]] = []
    for node, value in finals.items():
        names = next((names for held, names in holders if held == value), None)
        if names is None:
            holders.append((value, [node]))
        else:
            names.append(node)
    return tr("words.pause").join(
        tr("judge.had", nodes=join_names(sorted(names)), value=spell(value) or tr("judge.nothing"))
        for value, names in holders
    )


def replicas_disagree(key: str, finals: Mapping[str, Any], spell: Callable[[Any], str] = format_value) -> str:
    """Return the sentence for replicas that ended with different values."""
    return tr(
        "judge.disagree", key=format_key(key, tr("judge.the-object")), copies=format_replica_values(finals, spell)
    )


def describe_action(op: Operation) -> str:
    """Describe a register operation: "eu3 read k1=v5", "eu3 changed k1 from v5 to v6"."""
    if op.f == READ:
        return tr("judge.did-read", who=session_name(op), value=format_key_value(op, op.value))
    if op.f != CAS:
        return tr("judge.write-of", who=session_name(op), value=format_key_value(op, op.value))
    old, new = (format_register_value(value, op) for value in op.value)
    if op.no:
        return tr("judge.was-told-not", who=session_name(op), key=format_key(op.key), old=old)
    return tr("judge.changed", who=session_name(op), key=format_key(op.key), old=old, new=new)


def describe_action_and_time(op: Operation) -> str:
    """Describe a register operation, with the source and time of its response."""
    return tr("judge.did-when", did=describe_action(op), when=from_node(op))


def update_as_noun(op: Operation) -> str:
    """Describe an update as a noun phrase: "withdrawal of 70 from a3"."""
    if op.f == "transfer":
        to, amount = op.value
        return tr("judge.transfer", amount=format_value(amount), key=format_key(op.key), to=to)
    if op.key and op.f in OPERATIONS_WITH_NOUNS:
        return tr(f"judge.act.{op.f}", value=format_value(op.value), key=format_key(op.key))
    return tr("judge.act-without-key", noun=operation_noun(op), value=format_value(op.value))


def describe_answer(op: Operation) -> str:
    """Describe what a client was told, as a clause: a read's result, a decline, or an acknowledgement."""
    who = session_name(op)
    if op.no:
        return tr("judge.declined", who=who, act=update_as_noun(op), no=op.no, when=from_node(op))
    if op.f in READ_OPERATIONS:
        if not op.key:
            return tr("judge.read", who=who, value=format_value(op.value), when=from_node(op))
        return tr("judge.session-read", who=who, value=format_value(op.value), key=op.key, when=from_node(op))
    return tr("judge.accepted", who=who, act=update_as_noun(op), when=by_node(op))


def describe_update(op: Operation) -> str:
    """Describe an update with its session and outcome, as the subject of a final-state message."""
    return tr("judge.update-and-outcome", who=session_name(op), act=update_as_noun(op), fate=describe_outcome(op))


def operation_noun(op: Operation) -> str:
    return tr(f"judge.noun.{op.f}") if op.f in OPERATIONS_WITH_NOUNS else op.f


def describe_outcome(op: Operation) -> str:
    """Describe an update's outcome: "acknowledged at 14.2 s by n3", "sent 3 times and acknowledged at ..."."""
    if op.no:
        outcome = tr("judge.declined-as", no=op.no, when=by_node(op))
    elif op.completion is Completion.OK:
        outcome = tr("judge.acknowledged", when=by_node(op))
    elif op.completion is Completion.FAIL:
        outcome = tr("judge.refused", when=by_node(op))
    else:
        outcome = tr("judge.unanswered")
    return tr("judge.sent-again", count=op.attempts, fate=outcome) if op.attempts > 1 else outcome


def drop_none(operations: Sequence[Operation | None]) -> list[Operation]:
    """Return the operations that are not None, in order."""
    return [op for op in operations if op is not None]
