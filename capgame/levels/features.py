"""The features that a level introduces: settings, moves, knobs and strategies that no earlier level has.

Descriptions come from the declarations of the verbs, knobs, strategies and workloads. The rarest kinds of feature come
first, because a briefing has room for only a few lines. An offer that is hidden until the first win does not count,
since the player may not have seen it.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from enum import Enum
from typing import NamedTuple

from capgame.i18n import tr, tr_lazy
from capgame.levels.campaign import levels_leading_to
from capgame.levels.level import Level
from capgame.levels.placement import declared_knobs
from capgame.levels.sections.display import ScreenDetail
from capgame.sim.moves import VERBS
from capgame.sim.workloads import WORKLOADS
from capgame.strategies import STRATEGIES

BASIC_WORKLOADS = "register", "config"  # plain key-value workloads need no introduction


class FeatureKind(Enum):
    SETTING = "setting"
    MOVE = "move"
    KNOB = "knob"
    STRATEGY = "strategy"


class LevelFeature(NamedTuple):
    """Something that the player must learn for a level. `sort` is its kind and `says` its description."""

    sort: FeatureKind
    name: str
    says: str


def introduced_features(
    level: Level, levels: Sequence[Level], played: Sequence[Level] = ()
) -> tuple[LevelFeature, ...]:
    """Return the features of `level` that no level leading to it has, nor a `played` level of another pack."""
    earlier = levels_leading_to(level, levels)
    known = (*earlier, *(other for other in played if other.campaign != level.campaign))
    seen = {(feature.sort, feature.name) for other in known for feature in level_features(other)}
    return tuple(feature for feature in level_features(level) if (feature.sort, feature.name) not in seen)


def unseen_details(played: Sequence[Level]) -> frozenset[str]:
    """Return the details of the full screen that none of the `played` levels shows."""
    unseen = set(ScreenDetail) - {ScreenDetail.CLOCK}  # advice for a level about timing, not a part of the screen
    for level in played:
        unseen -= set(ScreenDetail if level.show is None else level.show.details)
    return frozenset(unseen)


def level_features(level: Level) -> Iterator[LevelFeature]:
    """Yield each feature of a level once."""
    if level.cluster.fog:
        yield LevelFeature(FeatureKind.SETTING, tr_lazy("screens.fog"), tr_lazy("screens.fog-is"))
    if level.products:
        yield LevelFeature(FeatureKind.SETTING, tr_lazy("screens.products"), tr_lazy("screens.products-are"))
    kinds = [product.workload.kind for product in level.products] or [level.workload.kind]
    for kind in dict.fromkeys(kinds):
        if kind not in BASIC_WORKLOADS:
            wrong = WORKLOADS[kind].wrong_in_brief or WORKLOADS[kind].wrong
            yield LevelFeature(
                FeatureKind.SETTING, str(WORKLOADS[kind].title).lower(), tr("screens.wrong-now", wrong=wrong)
            )
    for verb in level.moves.allow:
        yield LevelFeature(FeatureKind.MOVE, verb, VERBS[verb].help)
    offers = [offer for product in level.products for offer in product.offers] or level.offers
    strategies: dict[str, dict[str, str]] = {}  # the presets of each strategy's first offer
    for offer in offers:
        if not offer.unlock:
            strategies.setdefault(offer.strategy, dict(offer.presets))
    helps = _knob_helps(level, list(strategies))
    for name in dict.fromkeys(name.rpartition(".")[2] for name in (*level.moves.knobs, *level.plan_knobs)):
        yield LevelFeature(FeatureKind.KNOB, name, helps.get(name, ""))
    for strategy, presets in strategies.items():
        yield LevelFeature(FeatureKind.STRATEGY, STRATEGIES[strategy].title, STRATEGIES[strategy].promised(presets))


def _knob_helps(level: Level, strategy_ids: Sequence[str]) -> dict[str, str]:
    """If strategies share a knob name, use the first one's help: the player starts with that strategy."""
    helps = {}
    for strategy_id in reversed(strategy_ids):
        for knob in declared_knobs(STRATEGIES[strategy_id], level.placement).values():
            helps[knob.name] = knob.help
    return helps
