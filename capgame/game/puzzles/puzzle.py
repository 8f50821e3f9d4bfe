"""The target of an attack: a level, a safety claim, and a menu of priced faults.

A level with a `chair` key defines all three. Any other level can be attacked too: its faults are removed, its duration
is shortened, and the claim is the one that its strategy makes.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any, cast

from capgame.errors import BadInput, Problem, suggest_name
from capgame.game.config import build_topology, build_workload, configure_run, find_offer, product_level
from capgame.game.puzzles.claims import (
    SafetyClaim,
    can_be_violated,
    checker_model_for,
    claim_forbidding,
    claim_of_model,
)
from capgame.i18n import tr
from capgame.levels.level import PRODUCTS_KEY, Level
from capgame.levels.loader import load_text
from capgame.levels.placement import PLACE, placement_knobs
from capgame.levels.sections.offers import Offer
from capgame.levels.sections.puzzle import FaultMenu, PricedFault
from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.kinds import WIPE, FaultKind
from capgame.sim.nemesis.serialization import fault_to_mapping
from capgame.strategies import STRATEGIES
from capgame.strategies.knob import parse_knob
from capgame.values.units import SECOND_US, format_duration

FaultScript = tuple[Fault, ...]

DEFAULT_DURATION_MAX_US = 20 * SECOND_US  # for a level without a `chair` key
FIRST_FAULT_US = 3 * SECOND_US
_KEEP_DISK = ("disk", "keep")

DEFAULT_FAULT_MENU: FaultMenu = (
    ("pause", PricedFault(1, Fault(0, FaultKind.PAUSE, "X", 6 * SECOND_US))),
    ("restart", PricedFault(1, Fault(0, FaultKind.CRASH, "X", SECOND_US, (_KEEP_DISK,)))),
    ("slow-line", PricedFault(1, Fault(0, FaultKind.LINK, "X <-> *", None, (("delay", 400_000),)))),
    ("cut", PricedFault(2, Fault(0, FaultKind.CUT, "X | *"))),
    ("crash", PricedFault(2, Fault(0, FaultKind.CRASH, "X", None, (_KEEP_DISK,)))),
    ("power-cut", PricedFault(2, Fault(0, FaultKind.CRASH, "X", SECOND_US, (("disk", "lose"),)))),
    ("slow-clock", PricedFault(3, Fault(0, FaultKind.CLOCK, "X", None, (("drift", -800_000),)))),
    ("clock-ahead", PricedFault(3, Fault(0, FaultKind.CLOCK, "X", None, (("skew", 5 * SECOND_US),)))),
    ("lying-disk", PricedFault(3, Fault(0, FaultKind.LOSE_SYNC, "X"))),
    ("wipe", PricedFault(4, Fault(0, FaultKind.CRASH, "X", SECOND_US, (("disk", "wipe"),)))),
)


@dataclass(frozen=True, slots=True)
class Puzzle:
    """A level to attack, run with its first offer."""

    level: Level
    claim: SafetyClaim
    menu: FaultMenu
    known_script: FaultScript = ()  # the level's own solution, which the search tries first


ANY_CLAIM = "any"  # the claim that no answer is wrong


def build_puzzle(
    level: Level,
    *,
    strategy: str = "",
    knobs: Mapping[str, str] | None = None,
    claims: Sequence[str] = (),
) -> Puzzle:
    """Build a puzzle from any level. Raises BadInput.

    `strategy` is an offer or any strategy id, and `knobs` may set any of its knobs. `claims` names contracts, anomalies
    or `ANY_CLAIM`; it defaults to the level's claim, or else the strategy's.
    """
    spec = level.puzzle_spec
    if spec is None or strategy or knobs:
        level = _prepare_level(level, strategy, knobs or {})
    menu = spec.words if spec is not None else DEFAULT_FAULT_MENU
    if spec is None and not claims:
        return _puzzle_for_strategy_claim(level)
    claim = claim_forbidding(
        name for name in (claims or (spec.breaks if spec is not None else ())) if name != ANY_CLAIM
    )
    if not any(
        can_be_violated(claim, build_workload(part.level), part.level.score.model)
        for part in configure_run(level).parts
    ):
        expected = tr("puzzles.claim-about", kind=level.workload.kind, model=level.score.model)
        raise BadInput(Problem("claim", ", ".join(claims), expected, tr("puzzles.claim-any", any=ANY_CLAIM)))
    return Puzzle(level, claim, menu, spec.script if spec is not None else ())


def puzzle_forbidding_all(level: Level) -> Puzzle:
    """Return a puzzle for the unchanged level in which every wrong answer breaks the claim."""
    return Puzzle(level, claim_forbidding(()), DEFAULT_FAULT_MENU)


def _puzzle_for_strategy_claim(level: Level) -> Puzzle:
    """Return the puzzle for what the strategy claims at its knobs, offering only faults that it claims to tolerate."""
    config = configure_run(level)
    workload = build_workload(level)
    strategy = config.strategy
    not_tolerated = strategy.voids(config.knobs, workload.sequential)
    may_duplicate = level.workload.retry and (not level.workload.identity or "retry" in not_tolerated)
    model = "" if may_duplicate or level.products else strategy.claim(config.knobs, workload.sequential)
    if not model:
        subject = tr("puzzles.several-products") if level.products else strategy.title
        advice = tr("puzzles.claim-advice", any=ANY_CLAIM)
        raise BadInput(Problem("claim", "", tr("puzzles.no-claim", why=subject, id=workload.id), advice))
    checked_level = _reload_with_keys(
        level, {"score": {**raw_section(level, "score"), "model": checker_model_for(model, type(workload))}}
    )
    menu = tuple(
        (name, entry)
        for name, entry in DEFAULT_FAULT_MENU
        if not {*_assumptions_broken_by(entry.fault)} & {*not_tolerated, WIPE}
    )
    return Puzzle(checked_level, claim_of_model(model, workload), menu)


def _assumptions_broken_by(fault: Fault) -> tuple[str, ...]:
    """Return the names under which `Strategy.voids` may list this fault."""
    return (fault.word, fault.disk_fate)


def _prepare_level(level: Level, strategy: str, knobs: Mapping[str, str]) -> Level:
    """Return the level with only this offer, and without faults, moves and plays."""
    duration_us = (
        level.duration_us if level.puzzle_spec is not None else min(level.duration_us, DEFAULT_DURATION_MAX_US)
    )
    removed_keys = (
        "causes",
        "drill",
        "faults",
        "pages",
        "forecast",
        "moves",
        "plan",
        "plays",
        "lesson",
        "debrief",
        "chair",
    )
    keys = {**dict.fromkeys(removed_keys), "duration": format_duration(duration_us)}
    if level.placement is not None:
        return _with_fixed_design(level, keys, strategy, knobs)
    offered = _product_offer_keys(level, strategy, knobs) if level.products else _offer_keys(level, strategy, knobs)
    return _reload_with_keys(level, {**keys, **offered})


def _with_fixed_design(level: Level, keys: Mapping[str, Any], strategy: str, knobs: Mapping[str, str]) -> Level:
    """Return a level with placement as one without, because the faults that break a claim name nodes."""
    from capgame.game.fixed_layout import fixed_layout_keys

    design_knobs = placement_knobs(STRATEGIES[_find_offer_or_strategy(level, strategy).strategy], level.placement)
    design = {name: text for name, text in knobs.items() if name in design_knobs}
    presets = {name: text for name, text in knobs.items() if name not in design_knobs}
    offered = _offer_keys(level, strategy, presets)
    plan = {PLACE: raw_section(level, "plan")[PLACE]}
    placed = _reload_with_keys(level, {**keys, **offered, "plan": plan})
    return _reload_with_keys(placed, fixed_layout_keys(placed, design))


def _product_offer_keys(level: Level, strategy: str, knobs: Mapping[str, str]) -> dict[str, Any]:
    """Return a `products` key with one offer per product. Knob names have a product prefix: `bank.reads`."""
    chosen = dict(find_offer(level, strategy).parts)
    tree = raw_section(level, PRODUCTS_KEY)
    for name in (name for name in knobs if name.partition(".")[0] not in chosen):
        raise BadInput(
            Problem(
                "knob",
                name,
                tr("puzzles.knob-of-product"),
                tr("moves.write-usage", usage=f"{next(iter(chosen))}.{name}"),
            )
        )
    parts = {}
    for product in level.products:
        prefix = f"{product.name}."
        product_knobs = {name.removeprefix(prefix): text for name, text in knobs.items() if name.startswith(prefix)}
        offered = _offer_keys(product_level(level, product), chosen[product.name].name, product_knobs)
        parts[product.name] = {**tree[product.name], **offered}
    return {PRODUCTS_KEY: parts}


def _offer_keys(level: Level, text: str, knobs: Mapping[str, str]) -> dict[str, Any]:
    """Return a `strategies` key with one offer: the level's offer or any strategy named `text`, with these knobs."""
    from capgame.levels.yaml.writer import InlineMapping  # imported late: the first frame does not need it

    offer = _find_offer_or_strategy(level, text)
    strategy = STRATEGIES[offer.strategy]
    if reason := strategy.refuses(build_workload(level).sequential):
        raise BadInput(
            Problem(
                "strategy",
                text,
                tr("puzzles.for-kind", kind=level.workload.kind, why=reason),
                tr("puzzles.choose-another"),
            )
        )
    for name, value in knobs.items():
        parse_knob(strategy.knobs, name, value, build_topology(level).homes)
    return {"strategies": {offer.name: InlineMapping({"is": offer.strategy, **dict(offer.presets), **knobs})}}


def _find_offer_or_strategy(level: Level, text: str) -> Offer:
    offered = {offer.name for offer in level.offers} | {offer.strategy for offer in level.offers}
    if text and text not in {*offered, *STRATEGIES}:
        raise BadInput(
            Problem(
                "strategy", text, tr("puzzles.a-strategy"), suggest_name(text, dict.fromkeys((*offered, *STRATEGIES)))
            )
        )
    return find_offer(level, text) if not text or text in offered else Offer(text, text)


def raw_section(level: Level, key: str) -> Mapping[str, Any]:
    """Return the unvalidated mapping under a top-level key of the level's file, or {} if it is absent."""
    from capgame.levels.spellings import read_level_tree

    return cast("Mapping[str, Any]", read_level_tree(level.source.encode(), level.path).get(key, {}))


def _reload_with_keys(level: Level, keys: Mapping[str, Any]) -> Level:
    from capgame.levels.editing.rewrite import replace_keys

    return load_text(replace_keys(level.source, keys), level.path)


def script_to_level_text(puzzle: Puzzle, script: FaultScript, name: str = "") -> str:
    """Return the text of an ordinary level with `script` as its faults, and with the id `name` if given."""
    from capgame.levels.editing.rewrite import replace_keys

    identity = {"seed": puzzle.level.seed} | ({"id": name} if name else {})
    faults = [fault_to_mapping(fault) for fault in script] or None
    return replace_keys(puzzle.level.source, {**identity, "chair": None, "faults": faults})
