"""Moves: the commands that the player can give to a cluster.

- `verbs`: the table of verbs with their arguments, cost and duration, and `Move`.
- `parser`: the command language that the screen, scripts, replays and the command line share.
- `validation`: checks and completes moves against what a level allows.
- `attention`: the budget that pays for moves.
- `undo`: which move undoes which.

This package knows nothing of levels, faults or strategies; the legal names are passed in as `LegalMoves`. A verb is a
member of `MoveKind`, a row in `VERBS` and an entry in `HANDLERS` (`game/operator/handlers.py`). A strategy that
lists a `protocol` verb implements it in `Strategy.operate`.
"""

from capgame.sim.moves.attention import Attention
from capgame.sim.moves.parser import parse_move
from capgame.sim.moves.validation import LegalMoves
from capgame.sim.moves.verbs import VERBS, Move, MoveStatus, Verb
from capgame.values.move_kind import MoveKind

__all__ = ["VERBS", "Attention", "LegalMoves", "Move", "MoveKind", "MoveStatus", "Verb", "parse_move"]
