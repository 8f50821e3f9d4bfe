"""The controls' part of the shift view: the available verbs and the knobs. The help screen uses the same lists."""

from __future__ import annotations

from collections.abc import Container
from dataclasses import replace

from capgame.game.config import RunConfig, build_geography, level_features
from capgame.game.operator.rules import supports_verb
from capgame.game.recovery import REPLAY_POLICY
from capgame.game.service import Service
from capgame.game.session import Session
from capgame.i18n import join_names, tr
from capgame.levels.sections.display import ScreenDetail
from capgame.levels.sections.offers import DIRECTORY_REQUIREMENT
from capgame.sim.moves import MoveKind, Verb
from capgame.sim.moves.attention import UNLIMITED_ATTENTION
from capgame.sim.moves.verbs import READ_MODES
from capgame.strategies.knob import Count, FailureMode, Knob, NodeName, Switch
from capgame.strategies.strategy import implements
from capgame.values.sequential import READ
from capgame.views.shift.view import KnobView, NodeView, VerbView
from capgame.views.shift.visibility import VisibilityFilter
from capgame.views.shift.workload_state import spare_share
from capgame.views.wording.knobs import knob_in_words


def shown_knob_names(config: RunConfig) -> list[str]:
    """Return the knobs that the player may tune or plan; none if the level doesn't list `knobs`.

    If there are none, the level must mean those that the offer sets. The first leader is on the map, and a feature
    that is switched off for good needs no mention.
    """
    level = config.level
    if level.show is None or ScreenDetail.KNOBS not in level.show.details:
        return []
    declared = config.strategy.knobs
    named = {*level.moves.knobs, *level.plan_knobs}
    if not named:
        presets = dict(config.offer.presets)
        named = {name for name in presets if not isinstance(declared[name], Switch) or config.knobs[name]}
    return [name for name, knob in declared.items() if name in named and not isinstance(knob, NodeName)]


def knobs_in_words(session: Session) -> tuple[tuple[str, str], ...]:
    """Return (name, what it does now) for each knob that may be on screen. The playground has too many for that."""
    if _is_playground(session):
        return ()
    config = session.service.config
    named = {*config.level.moves.knobs, *shown_knob_names(config)}
    values = session.cluster.knobs.items()
    return tuple((name, knob_in_words(config, name, value)) for name, value in values if name in named)


def describe_knob_range(config: RunConfig, name: str) -> str:
    """Describe a knob's allowed values.

    A count of nodes is capped at the number of replicas of a key, unless its default is higher and means "no limit".
    """
    knob = config.declared_knobs[name]
    if isinstance(knob, Count) and knob.counts == "nodes":
        copies = len(build_geography(config.level).copies)
        n = config.knobs.get("n")
        limit = min(copies, n) if name != "n" and isinstance(n, int) else copies
        knob = replace(knob, high=max(knob.low, min(knob.high, limit), int(knob.default)))
    return knob.takes


def verb_views(session: Session, nodes: tuple[NodeView, ...]) -> tuple[VerbView, ...]:
    """Return the level's verbs. An undo verb is listed only while there is something to undo."""
    operator, now = session.operator, session.now
    have = operator.attention.at(now).have
    flags = {flag for node in nodes for flag in node.flags}  # membership tests only
    return tuple(
        VerbView(
            verb.name,
            verb.key,
            verb.cost,
            verb.takes_us,
            verb.cost <= have,
            verb.help,
            _sole_product_with_verb(session, verb),
            undoes=bool(verb.undoes),
            brief=_short_help(session, verb, flags),
            futile=_is_futile(session, verb, nodes),
            closed=bool(operator.too_soon(now) or operator.outside_window(verb.name, now)),
        )
        for verb in session.legal_moves.verbs
        if not verb.undoes or verb.origin.sets in flags
    )


def is_risky_by_default(knob: Knob) -> bool:
    """Return whether a switch is on unless it is set, and then allows wrong answers. Its default needs mentioning."""
    risk = knob.risks.get(knob.default)
    return (
        isinstance(knob, Switch)
        and knob.default == "on"
        and risk is not None
        and risk.failure_mode is FailureMode.WRONG
    )


def _is_futile(session: Session, verb: Verb, nodes: tuple[NodeView, ...]) -> bool:
    if verb.name == MoveKind.READS:
        has_override = any(flag in READ_MODES for node in nodes for flag in node.flags)
        return not has_override and all(map(_always_reads_locally, session.services))
    if verb.name == MoveKind.RECONCILE and session.legal_moves.merges == (REPLAY_POLICY,):
        sees_all = not VisibilityFilter(session).hides_reasons
        return sees_all and not any(service.inspector.discarded_updates() for service in session.services)
    return verb.name == MoveKind.REBALANCE and not _can_give_share(session, nodes)


def _always_reads_locally(service: Service) -> bool:
    """Return whether every replica answers reads on its own already, and `reads NODE strong` would not stop it."""
    strategy, cluster = service.config.strategy, service.cluster
    if strategy.reads_laxly(cluster.knobs) or not implements(strategy, "when_cut"):
        return False
    alone = (strategy.when_cut(cluster.geography, cluster.knobs, (node,), READ) for node in cluster.copies)
    return FailureMode.UNANSWERED not in alone


def _can_give_share(session: Session, nodes: tuple[NodeView, ...]) -> bool:
    """Return whether any node has a share and a reachable peer. If the player cannot know, assume that one does."""
    if VisibilityFilter(session).hides_reasons:
        return True
    givers = [node.name for node in nodes if node.hears]
    return any((spare_share(service, name) or 0) > 0 for service in session.services for name in givers)


def _short_help(session: Session, verb: Verb, flags: Container[str]) -> str:
    """Return the word or two beside a verb's key, made specific where the level or the nodes' `flags` allow."""
    config = session.service.config
    if verb.name == MoveKind.READS and ("stale" in flags or config.strategy.reads_laxly(session.cluster.knobs)):
        return tr("display.move-reads-strong")
    if verb.name == MoveKind.RECONCILE and session.legal_moves.merges == (REPLAY_POLICY,):
        return tr("display.move-replay")
    knobs = [name for name in config.level.moves.knobs if name in config.strategy.knobs]
    if verb.name == MoveKind.TUNE and 0 < len(knobs) <= 2 and config.level.show is not None:
        return tr("display.move-tune-named", knobs=join_names(knobs, "or"))
    return tr(f"display.move-{verb.name}")


def _sole_product_with_verb(session: Session, verb: Verb) -> str:
    """Return the only one of several products that supports the verb, or ""."""
    able = [service.name for service in session.services if supports_verb(service.config, verb.name)]
    return able[0] if len(able) == 1 < len(session.services) else ""


def knob_views(session: Session) -> tuple[KnobView, ...]:
    """Return the live knobs that apply to this cluster: tunable ones first, then planned ones.

    The playground can also change the others, such as a quorum's `n`, so it lists them all, as they are declared.
    """
    config = session.service.config
    declared = config.declared_knobs
    live = config.level.moves.knobs
    values = session.cluster.knobs
    features = level_features(config.level)
    if session.cluster.directory is not None:
        features = (*features, DIRECTORY_REQUIREMENT)
    if _is_playground(session):  # a cluster without a `monitor` section has the default one
        features = (*features, "monitor")
    shown = [name for name in config.listed_knobs if declared[name].needs in ("", *features)]
    if _is_playground(session):
        shown = [name for name in shown if name in values and not isinstance(declared[name], NodeName)]
    else:
        shown = [name for name in shown if declared[name].live]
        shown.sort(key=lambda name: (name not in live, name not in config.level.plan_knobs))
    return tuple(KnobView(name, declared[name].show(values[name]), name in live) for name in shown)


def changed_knob_views(session: Session) -> tuple[KnobView, ...]:
    """Return the playground's knobs that differ from their defaults, or whose default is risky; none in a level."""
    if not _is_playground(session):
        return ()
    declared, values = session.service.config.strategy.knobs, session.cluster.knobs
    return tuple(
        knob
        for knob in knob_views(session)
        if values[knob.name] != declared[knob.name].parse(declared[knob.name].default)
        or is_risky_by_default(declared[knob.name])
    )


def _is_playground(session: Session) -> bool:
    return session.level.moves.budget == UNLIMITED_ATTENTION


def shown_knob_views(session: Session) -> tuple[KnobView, ...]:
    if _is_playground(session):
        return knob_views(session)
    config = session.service.config
    declared = config.strategy.knobs
    live = config.level.moves.knobs
    return tuple(
        KnobView(name, declared[name].show(session.cluster.knobs[name]), name in live)
        for name in shown_knob_names(config)
    )
