"""A verdict that rests on a guess is unknown, and its reason names the option that settles it.

A file seldom says what its keys held at first, or whether its values contain keys, so its reader guesses. A guess that
makes the history valid is borne out by the history. One that makes it invalid proves nothing, if another usual reading
makes it valid.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace

from capgame.checkers.history.formats.keyed_values import may_be_keyed
from capgame.checkers.history.operation import OK, TXN, Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.verdict import Verdict
from capgame.i18n import punctuate, tr
from capgame.values.sequential import CAS, READ, WRITE

Recheck = Callable[[RecordedHistory], Verdict]  # checks another reading of the history against the same model
Doubt = Callable[[RecordedHistory, Verdict, Recheck], str]  # returns why the verdict rests on a guess, or ""


def no_doubt(_recorded: RecordedHistory, _verdict: Verdict, _recheck: Recheck) -> str:
    """Return no reason; the `Doubt` of a model that guesses nothing."""
    return ""


def register_doubt(recorded: RecordedHistory, verdict: Verdict, recheck: Recheck) -> str:
    """Return why an invalid history of registers may be valid: it has another initial value, or keys in its values."""
    if verdict is not Verdict.INVALID:
        return ""
    restarted = with_other_initial_value(recorded)
    if restarted is not None and recheck(restarted) is Verdict.VALID:
        return describe_other_initial_value(recorded, Verdict.VALID)
    keyed = _with_keyed_values(recorded)
    if keyed is not None and recheck(keyed) is Verdict.VALID:
        return tr("checkers.other-values")
    return ""


def with_other_initial_value(recorded: RecordedHistory) -> RecordedHistory | None:
    """Return the history with nil for a guessed initial value of 0, or the reverse. None if that can't matter."""
    if not recorded.guessed_initial or recorded.initial not in (None, 0):
        return None
    if not any(map(_observes_zero, recorded.operations)):
        return None
    return replace(recorded, initial=0 if recorded.initial is None else None)


def describe_other_initial_value(recorded: RecordedHistory, verdict: Verdict) -> str:
    """Say that `with_other_initial_value` has this verdict, and which option selects it."""
    assumed, other = ("nil", "0") if recorded.initial is None else ("0", "nil")
    message = tr("checkers.other-beginning", taken=assumed, spelt=other, verdict=tr(f"pages.verdict-{verdict.value}"))
    return punctuate("{}: {}", message, f"--initial {other}")


def _observes_zero(op: Operation) -> bool:
    if op.completion is not OK:
        return False
    if op.f == TXN:
        return any(value == 0 for _, _, value in op.value)
    if op.f == CAS:
        return bool(op.value[0] == 0)
    return op.f == READ and bool(op.value == 0)


def _with_keyed_values(recorded: RecordedHistory) -> RecordedHistory | None:
    """Return the history with its values read as (key, value) pairs, or None if they can't be that."""
    if not recorded.guessed_values:
        return None
    with_values = [op for op in recorded.operations if op.f == WRITE or op.completion is OK]
    if any(op.key or not may_be_keyed(op.f, None, op.value) or len(op.value) != 2 for op in with_values):
        return None
    operations = [replace(op, key=str(op.value[0]), value=op.value[1]) for op in with_values]
    return replace(recorded, operations=operations, initial=None)
