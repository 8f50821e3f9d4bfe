"""Decides whether a run can be played on a real backend, before any server starts."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from capgame.errors import BadInput, Problem, list_choices
from capgame.game.config import RunConfig, configure_run
from capgame.game.real.backends import SIMULATOR, Backend, find_backend
from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.sim.moves import Move
from capgame.sim.nemesis.faults import Fault
from capgame.strategies.knob import KnobValue
from capgame.values.move_kind import MoveKind

WORKLOADS = ("register", "config")  # `config` is the register workload under another name


def check_supported(config: RunConfig, backend: str, moves: Iterable[Move] = ()) -> None:
    """Raise BadInput that names every part of the run that the backend cannot play. It need not be installed.

    Moves that the level merely allows are no obstacle: a real session does not offer the unsupported ones.
    """
    spec = find_backend(backend)
    problems = list(_level_problems(config.level, spec))
    if not config.products:
        problems += _strategy_problems(config, spec)
    if config.strategy.id == spec.strategy:
        problems += (problem for move in moves for problem in move_problems(config, spec, move))
    if problems:
        raise BadInput(*dict.fromkeys(problems))


def is_supported(config: RunConfig, backend: str, moves: Iterable[Move] = ()) -> bool:
    """Return whether `check_supported` accepts the run."""
    spec = find_backend(backend)
    try:
        check_supported(config, spec.name, moves)
    except BadInput:
        return False
    return True


def supported_offers(level: Level, backend: str, seed: str = "") -> tuple[str, ...]:
    """Return the names of the level's offers that the backend can play with this seed (default: the level's own)."""
    strategy = find_backend(backend).strategy
    names = (offer.name for offer in level.offers if offer.strategy == strategy)
    return tuple(name for name in names if is_supported(configure_run(level, offer=name, seed=seed), backend))


def choose_offer(level: Level, backend: str, seed: str = "") -> str:
    """Return the offer to play if the user names none: the first supported one, or else the closest to that.

    For the simulator, return "", which means the level's first.
    """
    if backend == SIMULATOR:
        return ""
    strategy = find_backend(backend).strategy
    same_strategy = [offer.name for offer in level.offers if offer.strategy == strategy]
    return (*supported_offers(level, backend, seed), *same_strategy, level.offers[0].name)[0]


def move_problems(config: RunConfig, spec: Backend, move: Move) -> Iterator[Problem]:
    """Yield why the backend cannot make a move that the level allows."""
    if move.verb not in spec.verbs:
        yield _unsupported(spec, "move", move.text, list_choices(spec.verbs))
    elif move.verb == MoveKind.TUNE:
        name, text = move.args
        if name not in spec.live_knobs:
            yield _unsupported(spec, "move", move.text, list_choices(spec.live_knobs))
        elif name in config.strategy.knobs:
            yield from _knob_problems(config, spec, name, config.strategy.knobs[name].parse(text))


def _level_problems(level: Level, spec: Backend) -> Iterator[Problem]:
    cluster = level.cluster
    features = {
        "products": level.products,
        "cluster.capacity": cluster.capacity_milli,
        "cluster.service": cluster.service_us,
        "cluster.resource": cluster.resource,
        "cluster.witnesses": cluster.witnesses,
        "cluster.monitor": cluster.monitor,
        "cluster.fog": cluster.fog,
        "plan.place": level.placement,
        "cluster.client-failover": cluster.client_failover and level.placement is None,
    }
    yield from (_unsupported(spec, "level", key) for key, present in features.items() if present)
    workload = level.workload
    if workload.kind not in WORKLOADS:
        yield _unsupported(spec, "workload", workload.kind, list_choices(WORKLOADS))
    elif workload.retry and workload.identity:
        yield _unsupported(spec, "level", "workload.retry", tr("real.retry-advice"))
    for fault in level.faults:
        yield from _fault_problems(fault, spec)


def _fault_problems(fault: Fault, spec: Backend) -> Iterator[Problem]:
    if fault.word not in spec.faults:
        yield _unsupported(spec, "fault", fault.word, list_choices(spec.faults))
        return
    for name, value in fault.options:
        if name not in spec.faults[fault.word]:
            yield _unsupported(spec, "fault", f"{fault.word} {name}", list_choices(spec.faults[fault.word]))
        elif name == "disk" and value not in spec.disk_fates:
            yield _unsupported(spec, "fault", f"{fault.word} disk={value}", list_choices(spec.disk_fates))


def _strategy_problems(config: RunConfig, spec: Backend) -> Iterator[Problem]:
    if config.strategy.id != spec.strategy:
        advice = tr("real.stands-in-for", backend=spec.name, strategy=spec.strategy)
        yield _unsupported(spec, "strategy", config.offer.name, advice)
        return
    for name, value in config.knobs.items():
        yield from _knob_problems(config, spec, name, value)


def _knob_problems(config: RunConfig, spec: Backend, name: str, value: KnobValue) -> Iterator[Problem]:
    knob = config.strategy.knobs[name]
    supported = spec.knobs.get(name, (knob.default,))
    if supported and value not in map(knob.parse, supported):
        yield _unsupported(spec, "knob", f"{name}={knob.show(value)}", list_choices(supported))


def _unsupported(spec: Backend, thing: str, value: str, advice: str = "") -> Problem:
    expected = tr("real.supported-by", backend=spec.name)
    return Problem(thing, value, expected, advice or tr("real.list-levels", backend=spec.name))
