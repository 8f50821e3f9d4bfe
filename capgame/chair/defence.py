"""An attack as a night to defend: the puzzle, the attacker's script as its faults, and somebody on call.

Rules:
1. It is a level like any other, and the attack is its run without moves: so it has a replay, a code, and a place in a
   ranking, and a defence stands beside it as any run beside another. Its `chair` stays, and says what the script cost.
2. The defender is warned of each fault, as far as the night leaves time for that, and has the puzzle's first offer.
3. One wrong answer that breaks the claim loses the night. Other wrong answers cost what they usually do.
4. What is made here is named by its hash in codes that people keep. Whoever changes it makes those unreadable.
"""

from __future__ import annotations

import re
from dataclasses import replace
from typing import Any

from capgame.chair.claim import claim_against
from capgame.chair.puzzle import Script, tree_at
from capgame.checkers.verdict import Kind
from capgame.errors import BadInput
from capgame.game.result import Result, WrongAnswer
from capgame.game.setting import topology
from capgame.levels.catalogue import find, find_edition, load_text
from capgame.levels.chair_key import price_of
from capgame.levels.level import Level
from capgame.levels.open_file import Line, flow, rewritten
from capgame.levels.value_types import read_slug
from capgame.levels.workload_key import CONTRACTS
from capgame.levels.yaml_reader import read_yaml
from capgame.nemesis.sentences import spell
from capgame.strategies import STRATEGIES
from capgame.values.units import SECOND_US
from capgame.words import say

ATTACKED = "-attacked"  # behind the id of its puzzle
WARNED_US = 2 * SECOND_US
ATTENTION = 3
TRUTH = "90%"  # for wrong answers that the claim says nothing of
DEAR = "1000"  # a price above the whole budget of a puzzle
FOR_ANYBODY = ("route", "freeze", "drain", "fence")
WHERE_KNOWN = ("reads", "promote", "transfer", "repair")
SHORT = "attack on "  # no level's text begins so
HASH = re.compile("[0-9a-f]{16}")


def defence(puzzle: Level, script: Script) -> Level:
    """The level in which a script is played against a puzzle. Raises BadInput."""
    warned = (replace(fault, warn_us=min(WARNED_US, fault.at) or None) for fault in script)
    return _defence(puzzle, [Line(spell(fault)) for fault in warned], puzzle.path)


def _defence(puzzle: Level, faults: Any, name: str) -> Level:
    offer = puzzle.offers[0].name
    chair = {key: value for key, value in tree_at(puzzle, "chair").items() if key in ("claim", "words", "breaks")}
    keys = {
        "id": f"{puzzle.id}{ATTACKED}",
        "strategies": {offer: Line(tree_at(puzzle, "strategies")[offer])},
        "faults": faults,
        "moves": Line(_moves(puzzle)),
        "score": Line({**tree_at(puzzle, "score"), **_promises(puzzle)}),
        "hints": None,  # they are for the attacker
        "chair": chair,
    }
    return load_text(rewritten(puzzle.source, keys), name)


def _moves(puzzle: Level) -> dict[str, Any]:
    """Among them the knobs that the puzzle is about, where they can be turned while it runs."""
    strategy = STRATEGIES[puzzle.offers[0].strategy]
    named = (name for offer in puzzle.offers if offer.strategy == strategy.id for name, _ in offer.presets)
    knobs = [name for name in dict.fromkeys(named) if strategy.knobs[name].live]
    verbs = [*FOR_ANYBODY, *(verb for verb in WHERE_KNOWN if verb in strategy.verbs), *(["tune"] if knobs else [])]
    return {"budget": str(ATTENTION), "from": "page", "allow": verbs, **({"knobs": knobs} if knobs else {})}


def _promises(puzzle: Level) -> dict[str, Any]:
    breaks = puzzle.chair.breaks if puzzle.chair else ()
    if not breaks:
        return {"truth": "99.99%"}
    contracts = [name for name in breaks if name in CONTRACTS]
    prices = {name: DEAR for name in breaks if name not in CONTRACTS}
    return {key: value for key, value in (("truth", TRUTH), ("prices", prices), ("contracts", contracts)) if value}


def _claimed(level: Level) -> frozenset[Kind]:
    return claim_against(level.chair.breaks if level.chair else ()).live


# ── what is told of one


def price(attacked: Level) -> int | None:
    """What its script costs; None where the words on offer do not allow it."""
    assert attacked.chair is not None, "an attack has the chair of its puzzle"
    try:
        return price_of(attacked.faults, attacked.chair.words, topology(attacked))
    except BadInput:
        return None


def first_lie(attacked: Level, result: Result) -> WrongAnswer | None:
    """The wrong answer that broke the claim."""
    claimed = _claimed(attacked)
    return next((wrong for wrong in result.anomalies if wrong.kind in claimed), None)


def told_of(attacked: Level, result: Result) -> tuple[str, str]:
    """What it is, and what became of the claim in this run."""
    cost, lie = price(attacked), first_lie(attacked, result)
    if cost is None:
        what = say("chair.attack-unpriced", puzzle=attacked.title)
    else:
        what = say("chair.attack-told", puzzle=attacked.title, price=cost)
    return what, say("chair.attack-broke", sentence=lie.sentence.rstrip(".")) if lie else say("chair.attack-held")


def shipped_puzzle(attacked: Level) -> Level | None:
    """The puzzle that it was made of, if that is a shipped one and nothing else was changed on the way."""
    try:
        puzzle = find(attacked.id.removesuffix(ATTACKED))
        return puzzle if puzzle.is_puzzle and defence(puzzle, attacked.faults).hash == attacked.hash else None
    except BadInput:
        return None


# ── In a code, an attack on a shipped puzzle is that puzzle's name and the script: a tenth of the whole text.


def shortened(attacked: Level) -> str:
    puzzle = shipped_puzzle(attacked)
    if puzzle is None:
        return attacked.source
    return f"{SHORT}{puzzle.id} {puzzle.hash} {flow([Line(spell(fault)) for fault in attacked.faults])}"


def lengthened(short: str) -> Level | None:
    """The level again; None, if that edition of its puzzle is not here. Raises BadInput."""
    name, edition, faults = (*short.removeprefix(SHORT).split(" ", 2), "", "")[:3]
    puzzle = find_edition(read_slug(name), edition) if HASH.fullmatch(edition) else None
    if puzzle is None or not puzzle.is_puzzle:
        return None
    return _defence(puzzle, read_yaml(f"faults: {faults}".encode(), "the attack")["faults"], "the attack")
