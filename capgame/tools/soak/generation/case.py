"""Generates a case from a seed: a period of faults and moves, followed by time to recover.

This is swarm testing (Groce et al. 2012): each case first picks which kinds of fault and move exist at all, then uses
those often. It takes the knob settings with the strongest claim out of several draws. A few cases are unrestricted:
they take the first draw, also use faults that void the claim, and then only have to finish without crashing.
"""

from __future__ import annotations

from dataclasses import replace

from capgame.game.config import build_workload, configure_run
from capgame.game.puzzles.claims import checker_model_for
from capgame.levels.level import Level
from capgame.levels.sections.cluster import ClusterSpec
from capgame.levels.sections.offers import Offer
from capgame.levels.sections.rules import MoveRules, ScoreRules
from capgame.sim.rng import RandomStreams
from capgame.sim.workloads import WORKLOADS
from capgame.sim.workloads.base import Workload, WorkloadConfig
from capgame.strategies import STRATEGIES
from capgame.strategies.strategy import FuzzScenario, Strategy
from capgame.tools.soak.case import with_moves
from capgame.tools.soak.claims import RETRY, max_wipes, voiding_conditions
from capgame.tools.soak.generation.cluster import generate_cluster, generate_offer
from capgame.tools.soak.generation.faults import LOCK_WORKLOAD, generate_faults, generate_permanent_faults
from capgame.tools.soak.generation.moves import generate_moves
from capgame.tools.soak.generation.rng import CaseRng
from capgame.tools.soak.generation.workload import generate_customers, generate_workload
from capgame.values.sequential import SequentialSpec
from capgame.values.units import SECOND_US

NODE_COUNTS = (3, 3, 4, 5, 5, 6, 7)  # favour small clusters, where one fault matters more
UNRESTRICTED_PERCENT = 12
SCENARIO_PERCENT = 25  # of the cases, for a strategy that declares scenarios
WEAK_CLAIMS = ("", "convergent")  # weakest first
KNOB_DRAWS = 3  # knob settings drawn per case
RECOVERY_US = 12 * SECOND_US  # in addition to the strategy's own recovery time


def generate_case(strategy_id: str, seed: str) -> Level:
    strategy = STRATEGIES[strategy_id]
    rng = CaseRng(RandomStreams(seed).draw(f"soak/{strategy_id}"))
    unrestricted = rng.chance(UNRESTRICTED_PERCENT)
    workload = WORKLOADS[rng.choice(weighted_workloads(strategy))]
    scenario = rng.choice(strategy.scenarios) if strategy.scenarios and rng.chance(SCENARIO_PERCENT) else FuzzScenario()
    setup = generate_setup(rng, strategy, workload, seed, scenario, unrestricted=unrestricted)
    voiding = () if unrestricted else voiding_conditions(setup)
    until_us = rng.between(8, 30) * SECOND_US
    moves = generate_moves(rng, setup, voiding, until_us, scenario)
    wipes = [move for move in moves if move.row.wipes]
    faults = generate_faults(rng, setup, voiding, until_us, len(wipes), scenario)
    recovers_us = strategy.recovers_us(configure_run(setup).knobs)
    # Permanent faults start after the others have ended; for a strategy that regroups, after it has recovered.
    permanent_at = until_us + (2 * SECOND_US + recovers_us if strategy.regroups else 0)
    faults += generate_permanent_faults(rng, setup, permanent_at, faults, len(wipes))
    assert len(wipes) <= max_wipes(setup), "the moves wipe more disks than the setup allows"
    duration_us = permanent_at + 2 * SECOND_US + recovers_us + RECOVERY_US
    case = replace(setup, faults=tuple(faults), duration_us=duration_us)
    return with_moves(case, moves)


def weighted_workloads(strategy: type[Strategy]) -> list[str]:
    """Return the workloads that the strategy supports, three times each if it claims more than convergence."""
    specs = {name: generate_workload(CaseRng(lambda: 0.0), workload, (0,)) for name, workload in WORKLOADS.items()}
    objects = {name: WORKLOADS[name](WorkloadConfig(spec.parameters)).sequential for name, spec in specs.items()}
    supported = {name: sequential for name, sequential in objects.items() if not strategy.refuses(sequential)}
    defaults = {name: knob.parse(knob.default) for name, knob in strategy.knobs.items()}
    weights = {
        name: 1 if strategy.claim(defaults, sequential) in WEAK_CLAIMS else 3 for name, sequential in supported.items()
    }
    return [name for name, weight in weights.items() for _ in range(weight)]


def generate_setup(
    rng: CaseRng,
    strategy: type[Strategy],
    workload: type[Workload],
    seed: str,
    scenario: FuzzScenario,
    *,
    unrestricted: bool,
    sizes: tuple[int, ...] = NODE_COUNTS,
) -> Level:
    cluster = generate_cluster(rng, strategy, sizes, resource=workload.id == LOCK_WORKLOAD)
    cluster = generate_customers(rng, cluster, workload)
    deadline_us = rng.choice((200_000, 400_000, 1_000_000))
    spec = generate_workload(rng, workload, (0, 0, 1, 3))
    sequential = workload(WorkloadConfig(spec.parameters)).sequential
    offer = _strongest_offer(rng, strategy, cluster, scenario, sequential, tries=1 if unrestricted else KNOB_DRAWS)
    level = Level(
        id=f"soak-{strategy.id}-{seed.lower()}",
        title=f"{strategy.title} under fire",
        act=9,
        number=1,
        cluster=cluster,
        offers=(offer,),
        workload=spec,
        deadline_us={"read": deadline_us, "write": deadline_us},
        duration_us=SECOND_US,
        seed=seed,
        faults=(),
        moves=MoveRules(20, SECOND_US, ()),
        score=ScoreRules(workload.models[0], 500_000, 500_000),
    )
    if not unrestricted and RETRY in voiding_conditions(level):
        level = replace(level, workload=replace(spec, retry=0))
    config = configure_run(level)
    claim = strategy.claim(config.knobs, build_workload(level).sequential)
    return replace(level, score=replace(level.score, model=checker_model_for(claim, workload)))


def _strongest_offer(
    rng: CaseRng,
    strategy: type[Strategy],
    cluster: ClusterSpec,
    scenario: FuzzScenario,
    sequential: SequentialSpec,
    *,
    tries: int,
) -> Offer:
    """Draw `tries` offers and return the first one with the strongest claim."""

    def strength(offer: Offer) -> int:
        presets = dict(offer.presets)
        knobs = {name: knob.parse(presets.get(name, knob.default)) for name, knob in strategy.knobs.items()}
        claim = strategy.claim(knobs, sequential)
        return WEAK_CLAIMS.index(claim) if claim in WEAK_CLAIMS else len(WEAK_CLAIMS)

    return max([generate_offer(rng, strategy, cluster, scenario.knobs) for _ in range(tries)], key=strength)
