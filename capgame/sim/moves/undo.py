"""Which move undoes which."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from capgame.sim.moves.verbs import READ_MODES, Move, MoveArgument
from capgame.values.move_kind import MoveKind


def undoing_move(
    move: Move, planned_knobs: Mapping[str, str] | None = None, members: Sequence[str] = ()
) -> Move | None:
    """Return the move, without a time, that restores what this one changes; None if there is none.

    A `tune` is undone by its knob's value in `planned_knobs`, and the removal of a node by putting back the `members`.
    """
    verb = move.row
    if verb.undone_by is not None:
        return Move(verb.undone_by.name, move.args)
    if verb.sets_members:
        removed = [name for name in members if name not in move.args]
        return Move(MoveKind.RECONFIGURE, (*move.args, *removed)) if removed else None
    if not move.args or verb.is_reset(move.args):
        return None
    *target, value = move.args
    if move.knob_change:
        restored = (planned_knobs or {}).get(target[0], "")
    elif verb.arguments[-1] is MoveArgument.MANNER:
        restored = next(mode for mode in READ_MODES if mode != value)
    else:
        restored = verb.resets
    if restored in ("", value):
        return None
    return Move(verb.name, (*target, restored))
