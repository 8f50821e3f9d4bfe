"""Which moves a level and its strategies allow, and which of them are worth offering.

In a level with several products, a verb is supported if any product's strategy supports it.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace

from capgame.game.config import RunConfig, build_geography, build_workload
from capgame.game.operator.handlers import HANDLERS
from capgame.game.service import Service
from capgame.game.settings import initial_stock, max_refunds
from capgame.i18n import join_with_and, tr
from capgame.sim.moves import VERBS, LegalMoves, Move, MoveKind
from capgame.sim.moves.validation import validate_move
from capgame.sim.moves.verbs import MoveArgument, NodeDuty
from capgame.strategies.knob import Choice, Count, Duration, Knob, Switch


def allowed_moves(config: RunConfig) -> LegalMoves:
    """Return all verbs and arguments that the level permits."""
    knobs: dict[str, tuple[str, ...]] = {}
    for part in config.parts:
        declared = part.strategy.knobs
        knobs |= {
            part.begins + name: _knob_choices(declared[name]) for name in part.level.moves.knobs if name in declared
        }
    topology = config.topology
    return LegalMoves(config.level.moves.allow, topology.groups, topology.nodes, knobs, tuple(topology.regions))


def offered_moves(config: RunConfig) -> LegalMoves:
    """Return `allowed_moves` without those that can never have an effect, and with example values."""
    allowed = allowed_moves(config)
    merges = _merge_policies(config)
    choices = {MoveArgument.MERGE: merges, MoveArgument.KNOB: tuple(allowed.knobs)}
    without_choices = {argument for argument, options in choices.items() if not options}
    allow = tuple(
        verb
        for verb in allowed.allow
        if supports_verb(config, verb)
        and is_verb_useful(config, verb)
        and not without_choices & {*VERBS[verb].arguments}
    )
    return replace(
        allowed,
        allow=allow,
        examples={name: _knob_examples(config, name) for name, values in allowed.knobs.items() if not values},
        in_vain={verb: tuple(node for node in allowed.nodes if why_inapplicable(config, verb, node)) for verb in VERBS},
        amounts=_round_amounts(initial_stock(config) // len(build_geography(config.level).copies))
        or _round_amounts(max_refunds(config) if MoveKind.REFUND in allow else 0)
        or allowed.amounts,
        merges=merges,
    )


def why_inapplicable(config: RunConfig, verb: str, name: str) -> str:
    """Return why `verb` can never affect the node `name` (a witness or lock resource), or an empty string."""
    cluster, spec = config.level.cluster, VERBS[verb]
    if name in cluster.resource and (spec.duty is NodeDuty.ASKED or spec.protocol):
        return tr("console.is-resource", name=name)
    if name in cluster.witnesses and spec.duty in (NodeDuty.ASKED, NodeDuty.ANSWERS):
        return tr("console.witness-serves", name=name)
    return tr("console.witness-holds", name=name) if name in cluster.witnesses and spec.duty is NodeDuty.KEEPS else ""


def supports_verb(config: RunConfig, verb: str) -> bool:
    """Return whether some product's strategy and workload support `verb`. Verbs that act on machines always are."""
    row = VERBS[verb]
    fitting = (part for part in config.parts if row.fits_workload(part.level.workload.kind))
    return any(not row.protocol or verb in part.strategy.verbs for part in fitting)


def is_verb_useful(config: RunConfig, verb: str) -> bool:
    """Return False for a verb that only reveals information (`probe`) in a level that hides nothing.

    A level with several root causes counts as hiding something, even if this night has no hidden fault.
    """
    level = config.level
    hides_something = has_fog(config) or bool(level.causes) or any(fault.unseen_us for fault in level.faults)
    return hides_something or not VERBS[verb].in_fog


def leaves_no_primary(service: Service, verb: str, node: str, leading: Iterable[str]) -> bool:
    """Return whether `verb` wipes the only primary, and no automatic failover will replace it."""
    strategy = service.config.strategy
    manual_failover = strategy.has_primary() and not strategy.failover_scope(service.cluster.knobs)
    return VERBS[verb].wipes and manual_failover and list(leading) == [node]


def describe_unsupported_verb(parts: Iterable[RunConfig], verb: str) -> str:
    """Return the refusal for a verb that none of these products supports."""
    if VERBS[verb].workload:
        return tr("console.other-workload", verb=verb, kind=VERBS[verb].workload)
    titles = list(dict.fromkeys(part.strategy.title for part in parts))
    return tr(
        "console.no-such-verb", titles=join_with_and(titles), verb=verb, needs=VERBS[verb].needs, count=len(titles)
    )


def has_fog(config: RunConfig) -> bool:
    """Return whether the player sees the nodes only through a monitor."""
    return config.level.cluster.fog


def check_move(config: RunConfig, move: Move, names: LegalMoves | None = None) -> None:
    """Raise BadInput unless the level permits the move. Pass `allowed_moves(setting)` as `names` to reuse it."""
    validate_move(move, names or allowed_moves(config))
    HANDLERS[move.verb].validate(config, move)


def _knob_choices(knob: Knob) -> tuple[str, ...]:
    match knob:
        case Choice():
            return knob.words
        case Switch():
            return ("on", "off")
        case _:
            return ()


def _knob_examples(config: RunConfig, name: str) -> tuple[str, ...]:
    """Return values worth trying for a knob whose values cannot be enumerated."""
    part = next(part for part in config.parts if name.startswith(part.begins))
    local_name = name.removeprefix(part.begins)
    knob, value = part.strategy.knobs[local_name], part.knobs[local_name]
    if config.level.show and (listed := config.level.show.setting(name)) and listed.values:
        return listed.values
    if isinstance(knob, Count) and knob.counts == "stock" and initial_stock(part):
        return (str(knob.low), *_round_amounts(initial_stock(part)))
    steps = knob.steps(config.level.cluster.nodes)
    if isinstance(knob, Duration) and isinstance(value, int) and value:
        return _nearby_durations(knob, value, steps)
    return steps


def _nearby_durations(knob: Duration, current_us: int, steps: Sequence[str]) -> tuple[str, ...]:
    """Return the steps within a factor of ten of the current value, plus a longer one if none is clearly longer."""
    near = [us for us in map(knob.parse, steps) if not us or current_us // 10 <= us <= 10 * current_us]
    longer = [] if near and near[-1] > current_us * 3 // 2 else [min(2 * current_us, knob.high_us)]
    return tuple(map(knob.show, dict.fromkeys(near + longer)))


def _merge_policies(config: RunConfig) -> tuple[str, ...]:
    per_product = [part.strategy.merges(part.knobs, build_workload(part.level).sequential) for part in config.parts]
    return tuple(dict.fromkeys(policy for policies in per_product for policy in policies))


def _round_amounts(limit: int) -> tuple[str, ...]:
    """Return the four largest round numbers (1, 2, 5, 10, 20...) up to `limit`."""
    candidates = [digit * 10**zeros for zeros in range(7) for digit in (1, 2, 5)]
    return tuple(str(number) for number in candidates if number <= limit)[-4:]
