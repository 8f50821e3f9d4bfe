"""Generates the cases of `soak --crashes`, which combine every kind of fault with every move.

Unlike the cases in `case.py`, these take no care to keep a strategy's assumptions: disks lie, all of them may be wiped,
and knobs take any value. A protocol may then give wrong answers or stop a node, but the run must end in a result. The
cases are short and have few clients, because a crash needs a rare state rather than a long history.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from capgame.errors import BadInput
from capgame.game.config import build_topology, configure_run
from capgame.game.operator.rules import check_move
from capgame.levels.level import Level
from capgame.levels.sections.cluster import RateStep
from capgame.sim.moves import VERBS, Move, MoveKind
from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.kinds import WIPE, FaultKind
from capgame.sim.nemesis.swarm import FAULT_MAKERS, FaultMix, FaultSampler
from capgame.sim.rng import RandomStreams
from capgame.sim.workloads import WORKLOADS
from capgame.strategies import STRATEGIES
from capgame.strategies.strategy import FuzzScenario, Strategy
from capgame.tools.soak.case import with_moves
from capgame.tools.soak.claims import strategy_nodes
from capgame.tools.soak.generation.case import generate_setup, weighted_workloads
from capgame.tools.soak.generation.cluster import candidate_values
from capgame.tools.soak.generation.faults import LOCK_WORKLOAD
from capgame.tools.soak.generation.moves import generate_move
from capgame.tools.soak.generation.rng import CaseRng
from capgame.values.units import PER_SECOND_MILLI, SECOND_US, TENTH_US

HOLDER_FAULT = "holder"  # needs the lock workload
AMNESIA_PERCENT = 60  # of the cases, in which nodes also forget what they have acknowledged
MAX_RATE_MILLI = 8 * PER_SECOND_MILLI  # per region
PAIR_STRIDE = 1_009  # a prime above the number of pairs, so that none is skipped
DISK_FATES = ("keep", "lose", "lose", WIPE)


def fault_move_pairs(strategy: type[Strategy]) -> tuple[tuple[str, str], ...]:
    """Return every (swarm kind, verb) that the strategy supports."""
    has_locks = LOCK_WORKLOAD in weighted_workloads(strategy)
    kinds = [kind for kind in sorted(FAULT_MAKERS) if has_locks or kind != HOLDER_FAULT]
    return tuple((kind, verb) for verb in _verbs(strategy) for kind in kinds)


def generate_combination(strategy_id: str, seed: str, number: int) -> Level:
    """Return a case with one of `fault_move_pairs` among other random faults and moves.

    Consecutive numbers go through all the pairs, in an order that changes both the fault and the move each time.
    """
    strategy = STRATEGIES[strategy_id]
    pairs = fault_move_pairs(strategy)
    kind, verb = pairs[number * PAIR_STRIDE % len(pairs)]
    rng = CaseRng(RandomStreams(seed).draw(f"combination/{strategy_id}"))
    workload = WORKLOADS[LOCK_WORKLOAD if kind == HOLDER_FAULT else rng.choice(weighted_workloads(strategy))]
    setup = generate_setup(rng, strategy, workload, seed, _draw_knobs(rng, strategy), unrestricted=True)
    until_us = rng.between(6, 12) * SECOND_US
    setup = replace(_with_few_clients(setup), duration_us=until_us + rng.between(3, 6) * SECOND_US)
    drawn = _generate_faults(rng, setup, kind, until_us)
    faults = sorted((fault for fault in drawn if fault.at < setup.duration_us), key=lambda fault: fault.at)
    others = rng.sample(_verbs(strategy), rng.choice((0, 0, 1, 3)))
    others += rng.sample(_drastic_verbs(strategy), rng.between(0, 2))
    verbs = [verb, *(other for other in others for _ in range(rng.between(1, 2)))]
    moves = [move for name in verbs for move in _generate_moves(rng, setup, name, until_us)]
    case = with_moves(replace(setup, faults=tuple(faults)), moves)
    return with_moves(case, _allowed(case, moves))


def _verbs(strategy: type[Strategy]) -> list[str]:
    verbs = (verb for verb in VERBS.values() if not verb.workload)
    return [verb.name for verb in verbs if not verb.protocol or verb.origin.name in strategy.verbs]


def _drastic_verbs(strategy: type[Strategy]) -> list[str]:
    """Return the verbs that restart a node or change who leads, and so bring diverged states together."""
    return [name for name in _verbs(strategy) if VERBS[name].boots or VERBS[name].appoints]


def _draw_knobs(rng: CaseRng, strategy: type[Strategy]) -> FuzzScenario:
    """Return a scenario's knob values, and values for the opt-in knobs, which other cases leave alone."""
    scenario = rng.choice((FuzzScenario(), FuzzScenario(), *strategy.scenarios))
    opted = [knob for knob in strategy.knobs.values() if knob.opt_in and rng.chance(30)]
    values = {knob.name: rng.choice(candidate_values(knob, ()) or (knob.default,)) for knob in opted}
    return FuzzScenario(knobs={**values, **scenario.knobs})


def _with_few_clients(level: Level) -> Level:
    regions = [
        replace(region, clients=tuple(RateStep(0, min(step.milli, MAX_RATE_MILLI)) for step in region.clients))
        for region in level.cluster.regions
    ]
    return replace(level, cluster=replace(level.cluster, regions=tuple(regions)))


def _generate_faults(rng: CaseRng, level: Level, kind: str, until_us: int) -> Iterator[Fault]:
    mix = FaultMix(SECOND_US // 2, until_us, shortest_us=300_000, longest_us=12 * SECOND_US, disks=DISK_FATES)
    sampler = FaultSampler(build_topology(level), mix, rng.draw)
    kinds = [name for name in sorted(FAULT_MAKERS) if name != HOLDER_FAULT or level.workload.kind == LOCK_WORKLOAD]
    for name in (kind, *rng.sample(kinds, rng.choice((0, 0, 1, 3)))):
        yield from (FAULT_MAKERS[name](sampler) for _ in range(rng.between(1, 2)))
    if rng.chance(AMNESIA_PERCENT):
        yield from _generate_amnesia(rng, strategy_nodes(level), until_us)


def _generate_amnesia(rng: CaseRng, nodes: tuple[str, ...], until_us: int) -> Iterator[Fault]:
    """Make some nodes forget what they acknowledged and go on without the others, which then return and may lead.

    Independent random faults hardly ever do all of this in order, and only then do logs contradict each other.
    """

    def tenths(low: int, high: int) -> int:
        return rng.between(low, high) * TENTH_US

    forgetful = rng.sample(nodes, rng.between(1, len(nodes)))
    others = " ".join(node for node in nodes if node not in forgetful)
    crash_at = tenths(15, until_us // TENTH_US // 2)
    yield Fault(rng.choice((0, 0, SECOND_US)), FaultKind.LOSE_SYNC, " ".join(forgetful))
    for node in forgetful:
        disk = (("disk", rng.choice(("lose", "lose", "lose", WIPE))),)
        yield Fault(crash_at + tenths(0, 2), FaultKind.CRASH, node, tenths(1, rng.choice((5, 5, 40))), disk)
    back_at = crash_at + tenths(5, 45)
    if others and rng.chance(80):
        word, target = rng.choice(((FaultKind.PAUSE, others), (FaultKind.CUT, f"{others} | *")))
        yield Fault(crash_at, word, target, back_at - crash_at)
    for _ in range(rng.between(0, 3)):
        back_at += tenths(2, 12)
        node = rng.choice(nodes)
        yield rng.choice(
            (
                Fault(back_at, FaultKind.TRANSFER, node),
                Fault(back_at, FaultKind.PAUSE, "leader", tenths(10, 30)),
                Fault(back_at, FaultKind.CRASH, rng.choice((node, "leader")), tenths(1, 30), (("disk", "lose"),)),
            )
        )


def _generate_moves(rng: CaseRng, level: Level, verb: str, until_us: int) -> list[Move]:
    """Return a move. One that undoes another comes after that one, since it would be refused on its own."""
    row = VERBS[verb]
    move = _generate_tune(rng, level, until_us) if verb == MoveKind.TUNE else generate_move(rng, level, verb, until_us)
    if move is None or not row.undoes:
        return [move] if move else []
    return [replace(move, verb=row.undoes), replace(move, at=(move.at or 0) + row.origin.takes_us + SECOND_US // 2)]


def _generate_tune(rng: CaseRng, level: Level, until_us: int) -> Move | None:
    knobs = [knob for knob in STRATEGIES[level.offers[0].strategy].knobs.values() if knob.live]
    values = [(knob.name, text) for knob in knobs for text in candidate_values(knob, strategy_nodes(level))]
    values = [(name, text) for name, text in values if " " not in text]
    return Move(MoveKind.TUNE, rng.choice(values), rng.between(500, until_us // 1_000) * 1_000) if values else None


def _allowed(case: Level, moves: list[Move]) -> list[Move]:
    """Return the moves that a script for this case may contain."""
    config = configure_run(case)
    allowed = []
    for move in moves:
        try:
            check_move(config, move)
        except BadInput:  # such as a quorum that is larger than the cluster
            continue
        allowed.append(move)
    return allowed
