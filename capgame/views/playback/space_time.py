"""The messages for the space-time diagram of a moment: those behind the latest wrong answer, or all recent ones."""

from __future__ import annotations

from functools import partial
from typing import NamedTuple

from capgame.analyses.reruns.snapshots import SessionQuery
from capgame.game.script import TimedMoves
from capgame.game.session import Session
from capgame.values.units import SECOND_US
from capgame.views.playback.messages import record_messages
from capgame.views.sequence.messages import proof_operations
from capgame.views.sequence.view import MessageLog
from capgame.views.shift.visibility import VisibilityFilter
from capgame.views.wording.anomalies import as_shown

WINDOW_US = SECOND_US // 2
MAX_OPERATIONS = 500  # only the latest operations are scanned for keys


class SpaceTimeView(NamedTuple):
    log: MessageLog  # it has a legend if it explains a wrong answer
    keys: tuple[str, ...]  # the key of the latest wrong answer, then the other requested keys, newest first


def space_time_query(
    shown: int, moves: TimedMoves, *, explains: bool = True, key: str = ""
) -> SessionQuery[SpaceTimeView]:
    """Return a query for one product at the session's time. `moves` are those made so far.

    Unless it `explains` a wrong answer, it lists the last `WINDOW_US`, for all keys or the given one.
    """
    return partial(_build_space_time, shown=shown, moves=moves, explains=explains, key=key)


async def _build_space_time(session: Session, shown: int, moves: TimedMoves, explains: bool, key: str) -> SpaceTimeView:
    """Return the messages behind the latest visible wrong answer if `explains`, or else those of the last moments."""
    judge = session.services[shown].judge
    now = session.now
    visibility = VisibilityFilter(session)
    if explains and now >= session.duration and visibility.shows_wrong_answers:
        await session.settle()  # only the final reads reveal a lost write
    anomalies = [charge.anomaly for charge in judge.charges[-1:] if visibility.shows_wrong_answers]
    operations = judge.history.operations
    recent = (op.key for op in reversed(operations[-MAX_OPERATIONS:]) if (op.ended or now) >= now - WINDOW_US)
    keys = tuple(dict.fromkeys((*(anomaly.key for anomaly in anomalies), *recent)))
    record = partial(record_messages, session.config, moves, product=shown, for_player=True)
    if explains and anomalies:
        proof = proof_operations(operations, anomalies[0])
        anomaly = as_shown(session.services[shown], anomalies[0])
        return SpaceTimeView(record(proof[0].at, anomaly.at).explain(anomaly, proof), keys)
    # Recording starts earlier, so that the messages of operations that were already under way are attributed.
    return SpaceTimeView(record(now - 3 * WINDOW_US, now).everything(now - WINDOW_US, key), keys)
