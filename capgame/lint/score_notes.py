"""Notes on a `score` that is valid, but may not charge or reward what its author expects."""

from __future__ import annotations

from collections.abc import Iterator

from capgame.checkers.anomaly import AnomalyKind
from capgame.checkers.contracts import NO_LOST_WRITES
from capgame.game.ledger.losses import LOSS_KINDS
from capgame.game.scoring.budgets import ONE, parse_amounts
from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.lint.findings import SCHEMA_RULE, LintFinding
from capgame.lint.promises import THIRD_STAR_MIN
from capgame.moves import MoveKind
from capgame.values.sequential import BLIND_UPDATES
from capgame.workloads import WORKLOADS


def score_notes(level: Level) -> Iterator[LintFinding]:
    if (third := level.score.stars[1]) < THIRD_STAR_MIN:
        yield LintFinding("stars", level.path, "score.stars", tr("linter.cheap-stars", third=third), is_note=True)
    can_fork = bool({MoveKind.PROMOTE, MoveKind.FORCE} & {*level.moves.allow}) or level.cluster.monitor is not None
    for part in level.products or (level,):
        prices = parse_amounts(part.score.prices)
        if AnomalyKind.LOST_WRITE not in WORKLOADS[part.workload.kind].anomalies:
            dearest = max(prices.get(kind, ONE) for kind in LOSS_KINDS.values())
            if MoveKind.FORCE in level.moves.allow and dearest > ONE and AnomalyKind.DIVERGED_WRITE not in prices:
                yield LintFinding(SCHEMA_RULE, level.path, "score.prices", tr("unused.fork-price"), is_note=True)
            continue
        if NO_LOST_WRITES in part.score.contracts:
            if part.workload.keys is not None and any(f in BLIND_UPDATES and ppm for f, ppm in part.workload.shares):
                yield LintFinding(SCHEMA_RULE, level.path, "score.contracts", tr("unused.overwrites"), is_note=True)
        elif can_fork and prices.get(AnomalyKind.LOST_WRITE, ONE) != ONE and AnomalyKind.DIVERGED_WRITE not in prices:
            yield LintFinding(SCHEMA_RULE, level.path, "score.prices", tr("unused.diverged-price"), is_note=True)
