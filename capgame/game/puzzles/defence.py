"""Turn an attack into a level to defend: the puzzle, with the attacker's script as its faults and moves for a defender.

1. The result is an ordinary level, and the attack is its run without moves. Attacks and defences therefore have
   replays, share codes and rankings. The `chair` key is kept, to price the script.
2. The defender plays the puzzle's first offer, and is warned of each fault as early as the night allows.
3. One wrong answer that breaks the claim loses the night. Other wrong answers cost the usual amount.
4. Share codes identify the generated level by its hash. Changing what is generated here makes existing codes
   unreadable.
"""

from __future__ import annotations

import re
from dataclasses import replace
from typing import TYPE_CHECKING, Any

from capgame.checkers.anomaly import AnomalyKind
from capgame.checkers.contracts import CONTRACTS
from capgame.errors import BadInput
from capgame.game.config import build_topology
from capgame.game.puzzles.claims import claim_forbidding
from capgame.game.puzzles.puzzle import FaultScript, raw_section
from capgame.game.results.schema import WrongAnswer
from capgame.i18n import tr
from capgame.levels.catalogue import find_edition, find_level
from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.levels.schema.value_types import read_slug
from capgame.levels.sections.puzzle import script_price
from capgame.sim.moves import MoveKind
from capgame.sim.nemesis.serialization import fault_to_mapping
from capgame.strategies import STRATEGIES
from capgame.values.units import SECOND_US

if TYPE_CHECKING:  # it imports the simulator
    from capgame.game.runs import ScoredRun

ATTACKED_ID_SUFFIX = "-attacked"  # appended to the puzzle's id
WARNING_LEAD_US = 2 * SECOND_US
DEFENDER_ATTENTION = 3
DEFENCE_CORRECTNESS_SLO = "90%"  # for wrong answers that the claim allows
LOSING_PRICE = "1000"  # exceeds any puzzle's error budget
GENERIC_VERBS = (MoveKind.ROUTE, MoveKind.FREEZE, MoveKind.DRAIN, MoveKind.FENCE)
STRATEGY_VERBS = (MoveKind.READS, MoveKind.PROMOTE, MoveKind.TRANSFER, MoveKind.REPAIR)
SHORT_FORM_PREFIX = "attack on "  # cannot be the start of a level's text
_LEVEL_HASH = re.compile("[0-9a-f]{16}")


def build_defence_level(puzzle: Level, script: FaultScript) -> Level:
    """Return the level in which `script` attacks a puzzle. Raises BadInput."""

    warned = (replace(fault, warn_us=min(WARNING_LEAD_US, fault.at) or None) for fault in script)
    return _defence_from_raw_faults(puzzle, [fault_to_mapping(fault) for fault in warned], puzzle.path)


def _defence_from_raw_faults(puzzle: Level, faults: Any, name: str) -> Level:
    from capgame.levels.answers import without_answers
    from capgame.levels.editing.rewrite import replace_keys
    from capgame.levels.yaml.writer import InlineMapping

    offer = puzzle.offers[0].name
    spec = {key: value for key, value in raw_section(puzzle, "chair").items() if key in ("claim", "words", "breaks")}
    keys = {
        "id": f"{puzzle.id}{ATTACKED_ID_SUFFIX}",
        "strategies": {offer: InlineMapping(raw_section(puzzle, "strategies")[offer])},
        "faults": faults,
        "moves": InlineMapping(_moves_section(puzzle)),
        "score": InlineMapping(_score_section(puzzle)),
        "hints": None,  # they are for the attacker
        "chair": spec,
    }
    return without_answers(load_text(replace_keys(puzzle.source, keys), name))  # an attack is made to be sent


def _moves_section(puzzle: Level) -> dict[str, Any]:
    """Return the defender's move rules, including the live knobs that the puzzle's offers preset."""
    strategy = STRATEGIES[puzzle.offers[0].strategy]
    preset_knobs = (name for offer in puzzle.offers if offer.strategy == strategy.id for name, _ in offer.presets)
    knobs = [name for name in dict.fromkeys(preset_knobs) if strategy.knobs[name].live]
    verbs = [
        *GENERIC_VERBS,
        *(verb for verb in STRATEGY_VERBS if verb in strategy.verbs),
        *([MoveKind.TUNE] if knobs else []),
    ]
    return {"budget": str(DEFENDER_ATTENTION), "from": "page", "allow": verbs, **({"knobs": knobs} if knobs else {})}


def _score_section(puzzle: Level) -> dict[str, Any]:
    """Return the `score` section. It uses the former key `truth`, so that older releases can open the share code."""
    inherited = {key: value for key, value in raw_section(puzzle, "score").items() if key != "correctness"}
    return inherited | _correctness_keys(puzzle)


def _correctness_keys(puzzle: Level) -> dict[str, Any]:
    breaks = puzzle.puzzle_spec.breaks if puzzle.puzzle_spec else ()
    if not breaks:
        return {"truth": "99.99%"}
    contracts = [name for name in breaks if name in CONTRACTS]
    prices = {name: LOSING_PRICE for name in breaks if name not in CONTRACTS}
    return {
        key: value
        for key, value in (("truth", DEFENCE_CORRECTNESS_SLO), ("prices", prices), ("contracts", contracts))
        if value
    }


def _forbidden_anomalies(level: Level) -> frozenset[AnomalyKind]:
    return claim_forbidding(level.puzzle_spec.breaks if level.puzzle_spec else ()).live


def attack_price(attacked: Level) -> int | None:
    """Return the price of the attack's script, or None if the puzzle's menu does not allow it."""
    assert attacked.puzzle_spec is not None, "an attack keeps its puzzle's `chair` key"
    try:
        return script_price(attacked.faults, attacked.puzzle_spec.words, build_topology(attacked))
    except BadInput:
        return None


def first_forbidden_answer(run: ScoredRun) -> WrongAnswer | None:
    """Return the wrong answer that broke the claim, or None if the claim held."""
    forbidden = _forbidden_anomalies(run.level)
    return next((anomaly for anomaly in run.result.anomalies if anomaly.kind in forbidden), None)


def describe_attack(run: ScoredRun) -> tuple[str, str]:
    """Return two sentences: what the attack is, and whether the claim held in this run."""
    cost = attack_price(run.level)
    violation = first_forbidden_answer(run)
    if cost is None:
        summary = tr("puzzles.attack-unpriced", puzzle=run.level.title)
    else:
        summary = tr("puzzles.attack-summary", puzzle=run.level.title, price=cost)
    return summary, tr("puzzles.attack-broke", sentence=violation.sentence) if violation else tr("puzzles.attack-held")


def original_puzzle(attacked: Level) -> Level | None:
    """Return the shipped puzzle that an attack was built from, or None if there is none or anything else differs."""
    try:
        puzzle = find_level(attacked.id.removesuffix(ATTACKED_ID_SUFFIX))
        return (
            puzzle if puzzle.is_puzzle and build_defence_level(puzzle, attacked.faults).hash == attacked.hash else None
        )
    except BadInput:
        return None


def to_short_form(attacked: Level) -> str:
    """Return the level text for a share code. For a shipped puzzle its id, hash and script suffice: a tenth of the
    size.
    """
    from capgame.levels.yaml.writer import format_flow

    puzzle = original_puzzle(attacked)
    if puzzle is None:
        return attacked.source
    script = format_flow([fault_to_mapping(fault) for fault in attacked.faults])
    return f"{SHORT_FORM_PREFIX}{puzzle.id} {puzzle.hash} {script}"


def split_short_form(short: str) -> tuple[str, ...]:
    """Return the puzzle's id, its hash and the faults. A missing part is ""."""
    return (*short.removeprefix(SHORT_FORM_PREFIX).split(" ", 2), "", "")[:3]


def from_short_form(short: str) -> Level | None:
    """Rebuild the level from its short form, or return None if that puzzle edition is missing. Raises BadInput."""
    from capgame.levels.yaml.reader import read_yaml

    name, edition, faults = split_short_form(short)
    puzzle = find_edition(read_slug(name), edition) if _LEVEL_HASH.fullmatch(edition) else None
    if puzzle is None or not puzzle.is_puzzle:
        return None
    return _defence_from_raw_faults(
        puzzle, read_yaml(f"faults: {faults}".encode(), "the attack")["faults"], "the attack"
    )
