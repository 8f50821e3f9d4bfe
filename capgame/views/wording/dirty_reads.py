"""Words the wrong answers that were charged for contradicting a read of an update that was never confirmed."""

from __future__ import annotations

from collections.abc import Iterable

from capgame.checkers.messages import phrases, timed_text
from capgame.checkers.messages.register_anomalies import describe_write
from capgame.game.results.schema import DirtyRead, WrongAnswer
from capgame.i18n import join_names, tr
from capgame.values.sequential import CAS, WRITE

MAX_NODES_NAMED = 3


def explain_wrong_answer(wrong: WrongAnswer) -> str:
    """Return the checker's sentence, unless that blames a correct read."""
    if wrong.dirty_read is None:
        return wrong.sentence
    return tr("mechanisms.dirty-contradicted", example=describe_dirty_read(wrong.dirty_read))


def describe_dirty_read(dirty: DirtyRead) -> str:
    """Return a sentence in the checker's manner, without a full stop."""
    read, update = dirty.read, dirty.update
    if update.f in (WRITE, CAS):
        answer, request = phrases.describe_action_and_time(read), describe_write(update)
    else:
        who, value, when = phrases.session_name(read), phrases.format_value(read.value), phrases.from_node(read)
        answer = timed_text.tr("judge.session-read", who=who, value=value, key=read.key, when=when)
        request = tr("mechanisms.dirty-request", who=phrases.session_name(update), act=phrases.update_as_noun(update))
    return timed_text.tr("mechanisms.dirty-example", answer=answer, update=request)


def summarize_dirty_read(dirty: DirtyRead) -> str:
    """Return a clause such as "A read at n2 showed a write that was never confirmed"."""
    what = tr("mechanisms.dirty-writes" if dirty.update.f in (WRITE, CAS) else "mechanisms.dirty-updates", count=1)
    return tr("mechanisms.dirty-reads", count=1, by=name_nodes([dirty.read.node]), what=what)


def name_nodes(nodes: Iterable[str | None]) -> str:
    names = sorted({node for node in nodes if node})
    return join_names(names) if 0 < len(names) <= MAX_NODES_NAMED else tr("common.nodes", count=len(names))
