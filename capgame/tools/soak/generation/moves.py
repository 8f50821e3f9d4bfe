"""Generates the operator's moves in a case: several moves of a few verbs, all undone at the end."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from capgame.game.config import build_workload, configure_run
from capgame.levels.level import Level
from capgame.sim.moves import VERBS, Move, MoveKind
from capgame.sim.moves.undo import undoing_move
from capgame.sim.moves.verbs import HOME, MERGE_POLICIES, READ_MODES, MoveArgument
from capgame.strategies import STRATEGIES
from capgame.strategies.strategy import FuzzScenario
from capgame.tools.soak.claims import max_wipes, strategy_nodes
from capgame.tools.soak.generation.cluster import candidate_values
from capgame.tools.soak.generation.rng import CaseRng


def generate_moves(
    rng: CaseRng, level: Level, voiding: Sequence[str], until_us: int, scenario: FuzzScenario
) -> list[Move]:
    """Return random moves before `until_us`, followed by the moves that undo them at that time."""
    verbs = _choose_verbs(rng, level, voiding, scenario)
    if not verbs:
        return []
    moves = []
    for _ in range(rng.between(0, 6)):
        move = generate_move(rng, level, rng.choice(verbs), until_us)
        if move is not None:
            moves.append(move)
    excess_wipes = [move for move in moves if move.row.wipes][max_wipes(level) :]
    moves = [move for move in moves if move not in excess_wipes]
    return moves + _undo_moves(moves, until_us)


def generate_move(rng: CaseRng, level: Level, verb: str, until_us: int) -> Move | None:
    """Return a move with a random time and arguments, or None if it has no valid target."""
    at = rng.between(500, max(501, (until_us - VERBS[verb].takes_us) // 1_000)) * 1_000
    if verb == MoveKind.TUNE:
        return _generate_tune(rng, level, at)
    arguments: list[str] = []
    spec = VERBS[verb]
    for argument in spec.arguments:
        if argument is MoveArgument.NODES:
            nodes = strategy_nodes(level)
            arguments += rng.sample(nodes, rng.between(max(1, len(nodes) // 2), len(nodes)))
        else:
            arguments.append(_generate_argument(rng, level, argument, arguments))
    return Move(verb, tuple(arguments), at)


def _choose_verbs(rng: CaseRng, level: Level, voiding: Sequence[str], scenario: FuzzScenario) -> list[str]:
    """Return the usable verbs that the scenario asks for, or else a few random ones, possibly none."""
    strategy = STRATEGIES[level.offers[0].strategy]
    verbs = [verb for verb in VERBS.values() if not (verb.undoes or verb.in_fog or verb.name in voiding)]
    supported = [verb for verb in verbs if not verb.protocol or verb.name in strategy.verbs]
    # A refund is charged, and would count as a violation.
    usable: list[str] = [verb.name for verb in supported if not verb.workload]
    drawn = rng.sample(usable, rng.choice((0, 0, 1, 2, 4)))  # even if unused: later draws depend on it
    wanted = [name for name in usable if name in scenario.moves]
    return wanted or drawn


def _generate_argument(rng: CaseRng, level: Level, argument: MoveArgument, chosen: Sequence[str]) -> str:
    nodes = [node for node in strategy_nodes(level) if node not in chosen]
    groups = [region.name for region in level.cluster.regions if region.clients]
    match argument:
        case MoveArgument.GROUP:
            return rng.choice(groups)
        case MoveArgument.WAY:
            return rng.choice((*nodes, HOME))
        case MoveArgument.NODE | MoveArgument.PLACE:
            return rng.choice(nodes)
        case MoveArgument.MANNER:
            return rng.choice(READ_MODES[1:])
        case MoveArgument.PERCENT | MoveArgument.COUNT:
            return rng.choice(("5", "25", "60"))
        case MoveArgument.MERGE:
            return rng.choice(MERGE_POLICIES)
        case _:
            return "all"


def _generate_tune(rng: CaseRng, level: Level, at: int) -> Move | None:
    """Return a `tune` move that does not weaken the claim or need more nodes, or None."""
    config = configure_run(level)
    strategy = config.strategy
    sequential = build_workload(level).sequential
    live = [knob for knob in strategy.knobs.values() if knob.live and not knob.opt_in]
    if not live:
        return None
    knob = rng.choice(live)
    text = rng.choice(candidate_values(knob, strategy_nodes(level)) or (knob.default,))
    tuned = {**config.knobs, knob.name: knob.parse(text)}
    same_claim = strategy.claim(tuned, sequential) == strategy.claim(config.knobs, sequential)
    no_new_voids = {*strategy.voids(tuned, sequential)} <= {*strategy.voids(config.knobs, sequential)}
    needs_more = strategy.needs(tuned, len(strategy_nodes(level))) > strategy.needs(
        config.knobs, len(strategy_nodes(level))
    )
    return (
        Move(MoveKind.TUNE, (knob.name, text), at)
        if same_claim and no_new_voids and not needs_more and " " not in text
        else None
    )


def _undo_moves(moves: Sequence[Move], until_us: int) -> list[Move]:
    """Return the moves, at `until_us`, that undo the given ones."""
    undone: dict[tuple[str, ...], Move] = {}
    for move in moves:
        if move.row.undone_by or move.row.resets:
            undo = undoing_move(move) or move  # one that already restores the default is repeated
            undone[move.words[:2]] = replace(undo, at=until_us)
    return list(undone.values())
