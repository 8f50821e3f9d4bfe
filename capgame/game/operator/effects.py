"""Applies moves to the cluster when they fall due.

1. The console must reach the machines that a move names; for a move that works by consensus, at least one of them.
2. A move that would change nothing (`why_no_effect`) is refused. This is checked before payment and again when the move
   is due, because the state may have changed in between.
3. What each kind of move does is in `handlers.py`.
"""

from __future__ import annotations

from dataclasses import dataclass

from capgame.game.operator.handlers import HANDLERS, MoveContext, combine_refusals
from capgame.game.operator.rules import describe_unsupported_verb
from capgame.i18n import ENGLISH, Reason, ReasonCode, join_names, join_with_and, tr, using_language
from capgame.sim.moves import Move
from capgame.sim.moves.verbs import RequiredReach
from capgame.sim.nemesis.kinds import FaultKind
from capgame.sim.node import Node
from capgame.values.units import parse_instant


@dataclass(frozen=True, slots=True)
class MoveEffects(MoveContext):
    """Applies moves to all services of a run, each through its handler."""

    def carry_out(self, move: Move) -> str | None:
        """Apply a move. Return the reason if it fails, else None."""
        if why := self.out_of_reach(move) or self.why_no_effect(move):
            return why
        if move.row.protocol and not self.supporting(move.verb):
            return describe_unsupported_verb((service.config for service in self.services), move.verb)
        return self._apply(move)

    def report(self, move: Move) -> str:
        """Return the pager text for a move that has just been applied."""
        return HANDLERS[move.verb].report(self, move)

    def why_no_effect(self, move: Move) -> str | None:
        """Return why the move would change nothing now. None means that it would, or that this is not known yet."""
        return HANDLERS[move.verb].noop_reason(self, move)

    def out_of_reach(self, move: Move) -> str | None:
        """Return a refusal if the console cannot reach the nodes that the move needs, else None."""
        cluster = self.services[0].cluster
        if move.row.reach is RequiredReach.NOBODY:
            return None
        if move.row.reach is RequiredReach.ANYBODY:
            candidates = [name for name in move.args if name in cluster.machines] or cluster.copies
            if any(cluster.console_reaches(name) for name in candidates):
                return None
            return tr("console.reaches-none", some=join_names(candidates, ""))
        unreachable = [name for name in move.args if name in cluster.machines and not cluster.console_reaches(name)]
        return tr("console.cannot-reach", far=join_with_and(unreachable)) if unreachable else None

    def attempt(self, word: str, target: str) -> str | None:
        """Apply a scripted fault that needs the strategy (`transfer: n4`), without going through the console.

        Return the reason if it is rejected, else None.
        """
        clusters = [service.cluster for service in self.services]
        for cluster in clusters:
            cluster.scripted = True
        try:
            with using_language(ENGLISH):  # a user's strategy may translate its reason, which goes into the digest
                return self._attempt(word, target)
        finally:
            for cluster in clusters:
                cluster.scripted = False

    def _time_out(self, name: str) -> str | None:
        if not self.machine(name).up:
            return Reason(ReasonCode.NOT_ANSWERING, target=name)
        nodes = (service.cluster.machines[name].node for service in self.services)
        expired = [node.expire_timer() for node in nodes if isinstance(node, Node) and node.ready]
        return None if any(expired) else Reason(ReasonCode.NO_TIMER, target=name)

    def _attempt(self, kind: str, target: str) -> str | None:
        if kind == FaultKind.TIME_OUT:
            return self._time_out(target)
        if kind == FaultKind.STALE_PLAN:
            since = parse_instant(target)
            return combine_refusals(
                [service.config.strategy.stale_plan(service.cluster, since) for service in self.services]
            )
        if not self.supporting(kind):
            titles = list(dict.fromkeys(service.config.strategy.title for service in self.services))
            names = " and ".join(titles)
            if len(titles) == 1:
                return Reason(ReasonCode.CANNOT_HAND_OVER, strategy=names, kind=kind)
            return Reason(ReasonCode.NONE_CAN_HAND_OVER, strategies=names, kind=kind)
        # The handler checks these too, but answers in the console's words, which may be reworded.
        move, machine = Move(kind, (target,)), self.machine(target)
        if not machine.up:
            return Reason(ReasonCode.NOT_ANSWERING, target=target)
        if machine.fenced and move.row.appoints:
            return Reason(ReasonCode.FENCED, node=target)
        return self._apply(move)

    def _apply(self, move: Move) -> str | None:
        """Carry out a move through its handler, after recording any state of the replicas that it may destroy."""
        resets = move.row.wipes or (move.row.sets_members and move.row.irreversible)
        for service in self.services:
            service.forks.before_move(move.args if resets else ())
            service.harm_log.before_move()
        return HANDLERS[move.verb].apply(self, move)
