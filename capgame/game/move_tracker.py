"""Follows the moves whose work continues after they take effect."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, NamedTuple

from capgame.i18n import tr
from capgame.sim.moves import Move, MoveKind
from capgame.values.units import SECOND_US

if TYPE_CHECKING:
    from capgame.game.service_state import ServiceState

SLOW_MOVE_S = 5  # a move that is still running after this long is reported
MEMBERS_KEY = ""  # the `MoveTracker` key of a membership change; no node has this name


class _TrackedMove(NamedTuple):
    """A move whose work continues after it has taken effect."""

    text: str
    since: int
    is_finished: Callable[[], bool]
    done: str  # the pager text for its completion
    # Repair only: counts the updates that no other node has. None once that count has reached zero.
    count_unreplicated: Callable[[], int] | None = None
    boots: int = 0  # repair only: the node's boot count; a reboot ends the tracking


class MoveTracker:
    """Reports the progress and completion of repairs and membership changes, which outlast their moves."""

    def __init__(self, service: ServiceState) -> None:
        self._service = service
        self._running: dict[str, _TrackedMove] = {}  # by the node being repaired, or MEMBERS_KEY
        self.completions: list[tuple[int, str]] = []  # when each move was seen to be finished, and the report

    def begin(self, move: Move) -> None:
        """Start tracking a move that has just taken effect, if its work continues in the background."""
        service, node = self._service, move.args[0]
        strategy, cluster, now = service.config.strategy, service.cluster, service.timeline.now
        alone = not any(machine.up for name, machine in cluster.machines.items() if name != node)
        if move.verb == MoveKind.REPAIR and not alone and (goal := strategy.repair_goal(cluster, node)):
            message_id = "console.repair-swapped" if strategy.leaderless else "console.repair-caught-up"
            done_text = tr(message_id, text=move.text, node=node)
            count_unreplicated = None if service.level.cluster.fog else strategy.repair_left(cluster, node)
            boots = cluster.machines[node].boots
            self._running[node] = _TrackedMove(move.text, now, goal, done_text, count_unreplicated, boots)
        elif move.row.sets_members:
            self._running.pop(MEMBERS_KEY, None)  # the newer move supersedes the older
            if goal := strategy.membership_goal(cluster, move.args):
                done_text = tr("console.move-finished", text=move.text)
                self._running[MEMBERS_KEY] = _TrackedMove(move.text, now, goal, done_text)

    def report_progress(self) -> None:
        """Report moves that have finished or are taking long. Called once per virtual second."""
        cluster, now = self._service.cluster, self._service.timeline.now
        for key, move in [*self._running.items()]:
            if move.boots and cluster.machines[key].boots != move.boots:
                del self._running[key]
            elif move.is_finished():
                del self._running[key]
                self.completions.append((now, move.done))
                self._service.notify(move.done)
            elif (seconds := (now - move.since) // SECOND_US) >= SLOW_MOVE_S:
                self._report_unfinished(key, move, seconds)

    def _report_unfinished(self, key: str, move: _TrackedMove, seconds: int) -> None:
        """Report a slow move once, and again when all of a repaired node's updates exist on another node."""
        unreplicated = None if move.count_unreplicated is None else move.count_unreplicated()
        if seconds > SLOW_MOVE_S and unreplicated != 0:
            return
        message = tr("console.move-unfinished", text=move.text, seconds=seconds)
        if unreplicated:
            message = tr("console.repair-not-out", unfinished=message, count=unreplicated, node=key)
        elif unreplicated is not None:
            message = tr("console.repair-out", unfinished=message, node=key)
            self._running[key] = move._replace(count_unreplicated=None)
        self._service.notify(message)
