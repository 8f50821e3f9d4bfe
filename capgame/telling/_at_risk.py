"""What is lost as it stands, and which promise that breaks, in words."""

from __future__ import annotations

from collections.abc import Sequence

from capgame.checkers.verdict import Kind
from capgame.game.conclusion import Loss
from capgame.game.judge import CONTRACTS, LOSSES
from capgame.game.result import Tally
from capgame.game.service import Service
from capgame.game.session import Session
from capgame.telling.trouble import TOLD, harmed, only_sums
from capgame.words import joined, listed, phrase, say, term

MANY = 3  # names of nodes in a sentence
BOOKS = (Kind.MONEY_LOST, Kind.MONEY_MADE)  # a deposit that is gone, or a withdrawal: to a reader both are payments


def told(service: Service, losses: Sequence[Loss]) -> str:
    """What is lost as it stands, in one sentence; nothing, where nothing is. The dearest kind speaks for all."""
    if not losses:
        return ""
    first = losses[0]
    alike = [loss for loss in losses if _fate(loss) == _fate(first) and (loss.f == first.f or loss.kind in BOOKS)]
    count, nodes = sum(loss.count for loss in alike), list(dict.fromkeys(loss.nodes[0] for loss in alike if loss.nodes))
    whom = listed(sorted(nodes)) if len(nodes) <= MANY else say("common.nodes", count=len(nodes))
    what = term(first.f) if count == 1 else service.workload.plural(first.f)
    if first.kind is Kind.LOST_ADD and only_sums(service):
        return say("harm.sum-short.will", count=count, what=what)
    return say(_fate(first), count=count, what=what, whom=whom or say("scene.somebody"))


def _fate(loss: Loss) -> str:
    """The id of what becomes of it."""
    if loss.kind is Kind.DIVERGED_WRITE and len(loss.nodes) > 1:
        return "harm.apart.will"
    return TOLD[loss.kind].will or "harm.other.will"


def broken(session: Session, tallies: Sequence[Tally], losses: Sequence[Sequence[Loss]]) -> tuple[str, bool]:
    """`You promised “no leaks”, and that no longer holds. A customer in eu saw what was not meant for them (el).`; or
    what would break it, where nobody has met that yet. And whether that is data which is missing."""
    for service, tally, ahead in zip(session.services, tallies, losses, strict=True):
        for name in (name for name, kept in tally.contracts.items() if not kept):
            contract, kinds = term(name.replace("-", " ")), CONTRACTS[name]
            first = next((charge.anomaly for charge in service.judge.charges if charge.anomaly.kind in kinds), None)
            if first is None and (coming := [loss for loss in ahead if loss.kind in kinds]):
                said = joined(phrase("{}.", told(service, coming)), say("scene.would-break", contract=contract))
                return said, all(loss.kind in (*LOSSES, *BOOKS) for loss in coming)
            return joined(say("scene.promised", contract=contract), harmed(service, first) if first else ""), False
    return "", False
