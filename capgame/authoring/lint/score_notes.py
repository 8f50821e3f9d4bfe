"""Notes on a `score` that is valid, but may not charge or reward what its author expects."""

from __future__ import annotations

from collections.abc import Iterator

from capgame.analyses.possible_harms import possible_harms
from capgame.authoring.lint.findings import SCHEMA_RULE, LintFinding
from capgame.authoring.lint.promises import THIRD_STAR_MIN
from capgame.checkers.anomaly import AnomalyKind
from capgame.checkers.contracts import NO_LOST_WRITES
from capgame.game.config import product_level
from capgame.i18n import join_names, tr
from capgame.levels.level import Hazards, Level
from capgame.levels.validation.unused_keys import possible_anomalies
from capgame.strategies import STRATEGIES
from capgame.strategies.inspector import LogInspector
from capgame.values.sequential import BLIND_UPDATES


def score_notes(level: Level) -> Iterator[LintFinding]:
    if (third := level.score.stars[1]) < THIRD_STAR_MIN:
        yield LintFinding("stars", level.path, "score.stars", tr("linter.cheap-stars", third=third), is_note=True)
    for part in level.products or (level,):
        overwrites = part.workload.keys is not None and any(
            f in BLIND_UPDATES and ppm for f, ppm in part.workload.shares
        )
        have_logs = all(issubclass(STRATEGIES[offer.strategy].inspector_class, LogInspector) for offer in part.offers)
        if overwrites and not have_logs and NO_LOST_WRITES in part.score.contracts:
            yield LintFinding(SCHEMA_RULE, level.path, "score.contracts", tr("unused.overwrites"), is_note=True)
    if not level.products:
        yield from _price_notes(level, "score.prices")
    for product in level.products:
        yield from _price_notes(product_level(level, product), f"products.{product.name}.score.prices")


def _price_notes(level: Level, key: str) -> Iterator[LintFinding]:
    """Note each price for a harm that can't happen, unless the loader has warned of it."""
    possible = possible_harms(level)
    worth_pricing = sorted(possible - {AnomalyKind.PHANTOM_READ})
    advice = tr("linter.remove-price")
    if worth_pricing:
        advice = tr("linter.possible-harms", kinds=join_names(worth_pricing, "or"))
    for kind, _ in level.score.prices:
        has_warning = kind not in possible_anomalies(level) or kind == AnomalyKind.REFUND
        if kind in possible or has_warning:
            continue
        if kind in possible_harms(level, Hazards(refunds=level.hazards.refunds)):
            reason = tr("linter.price-without-hazard", anomaly=kind)
        else:
            reason = tr("linter.price-without-operation", anomaly=kind)
        yield LintFinding(SCHEMA_RULE, level.path, f"{key}.{kind}", reason, is_note=True, advice=advice)
