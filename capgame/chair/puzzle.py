"""What is attacked: a cluster, what it claims, and the faults on offer with their prices.

A level with a `chair` says all of that. Any other level can be attacked too: in place of its own script, for as long as
a few faults take, and held to what is claimed of it.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import partial
from typing import Any, cast

from capgame import garbage
from capgame.chair.claim import Claim, Violation, claim_against, claim_of_model, crashed, judged_by, may_break
from capgame.errors import BadInput, Problem, nearest
from capgame.game.session import Session
from capgame.game.setting import choose, find_offer, part_of, topology, workload_of
from capgame.levels.catalogue import load_text
from capgame.levels.chair_key import Word, Words
from capgame.levels.level import Level, Offer
from capgame.levels.open_file import Line, rewritten
from capgame.levels.products import PRODUCTS
from capgame.levels.yaml_reader import read_yaml
from capgame.nemesis.sentences import spell
from capgame.nemesis.words import Fault
from capgame.sim.stepped import run
from capgame.strategies import STRATEGIES
from capgame.strategies.knob import parse_knob
from capgame.values.units import SECOND_US, show_duration
from capgame.words import say

Script = tuple[Fault, ...]

LASTS_US = 20 * SECOND_US  # of a level that is no puzzle, so much is played
LOOK_US = SECOND_US // 2  # so often it is looked whether the claim is broken
KEEP = ("disk", "keep")

USUAL: Words = (
    ("pause", Word(1, Fault(0, "pause", "X", 6 * SECOND_US))),
    ("restart", Word(1, Fault(0, "crash", "X", SECOND_US, (KEEP,)))),
    ("slow-line", Word(1, Fault(0, "link", "X <-> *", None, (("delay", 400_000),)))),
    ("cut", Word(2, Fault(0, "cut", "X | *"))),
    ("crash", Word(2, Fault(0, "crash", "X", None, (KEEP,)))),
    ("power-cut", Word(2, Fault(0, "crash", "X", SECOND_US, (("disk", "lose"),)))),
    ("slow-clock", Word(3, Fault(0, "clock", "X", None, (("drift", -800_000),)))),
    ("clock-ahead", Word(3, Fault(0, "clock", "X", None, (("skew", 5 * SECOND_US),)))),
    ("lying-disk", Word(3, Fault(0, "lose-sync", "X"))),
    ("wipe", Word(4, Fault(0, "crash", "X", SECOND_US, (("disk", "wipe"),)))),
)


@dataclass(frozen=True, slots=True)
class Puzzle:
    """Its first offer runs; `loads` are files with strategies of the user's own, which another process needs."""

    level: Level
    claim: Claim
    words: Words
    loads: tuple[str, ...] = ()
    known: Script = ()  # what breaks the level as it is written: a first guess


# ── one script on one night


@dataclass(frozen=True, slots=True)
class Attack:
    """What came of it; after a violation nothing more was played."""

    violation: Violation | None
    answered: int


@garbage.ignored()
def attack(puzzle: Puzzle, script: Script, seed: str = "") -> Attack:
    """Play a script up to the first wrong answer that breaks the claim; what was lost shows once all is quiet."""
    session = Session(choose(replace(puzzle.level, faults=script), seed=seed), traced=False)
    try:
        violation = run(session.timeline, partial(_first_violation, session, puzzle.claim))
    except Exception as error:  # whoever breaks down under faults has kept no promise
        violation = crashed(error, session.now)
    return Attack(violation, sum(service.judge.answered for service in session.services))


async def _first_violation(session: Session, claim: Claim) -> Violation | None:
    judges = [service.judge for service in session.services]
    while session.now < session.duration:
        await session.advance(session.now + LOOK_US)
        if found := _first(claim.broken(judge.charges, len(judge.charges)) for judge in judges):
            return found
    await session.rest()
    live = [len(judge.charges) for judge in judges]
    for service in session.services:
        service.settle()
    return _first(claim.broken(judge.charges, count) for judge, count in zip(judges, live, strict=True))


def _first(found: Iterable[Violation | None]) -> Violation | None:
    """Of several products, the one that broke first."""
    return min((each for each in found if each is not None), key=lambda violation: violation.at, default=None)


# ── any level as a puzzle

ANY = "any"  # the claim that no answer is wrong


def puzzle_of(
    level: Level,
    *,
    strategy: str = "",
    knobs: Mapping[str, str] | None = None,
    claims: Sequence[str] = (),
    loads: tuple[str, ...] = (),
) -> Puzzle:
    """`strategy` is an offer of the level, or any other strategy; knobs may be any of its own. `claims` name contracts
    and kinds of wrong answers, or `ANY`; without them the level's own claim is meant, and where it has none what its
    strategy claims. Raises BadInput."""
    own = level.chair
    if own is None or strategy or knobs:
        level = _staged(level, strategy, knobs or {})
    words = own.words if own is not None else USUAL
    if own is None and not claims:
        return _of_strategy(level, loads)
    found = claim_against(name for name in (claims or (own.breaks if own is not None else ())) if name != ANY)
    if not any(may_break(found, workload_of(part.level), part.level.score.model) for part in choose(level).parts):
        about = say("chair.claim-about", kind=level.workload.kind, model=level.score.model)
        raise BadInput(Problem("claim", ", ".join(claims), about, say("chair.claim-any", any=ANY)))
    return Puzzle(level, found, words, loads, own.script if own is not None else ())


def unclaimed(level: Level) -> Puzzle:
    """A level as it is, in which no answer is to be wrong."""
    return Puzzle(level, claim_against(()), USUAL)


def _of_strategy(level: Level, loads: tuple[str, ...]) -> Puzzle:
    """Held to what its strategy claims at these knobs, by faults that this survives."""
    setting = choose(level)
    workload, strategy = workload_of(level), setting.strategy
    void = strategy.voids(setting.knobs, workload.sequential)
    again = level.workload.retry and (not level.workload.identity or "retry" in void)
    model = "" if again or level.products else strategy.claim(setting.knobs, workload.sequential)
    if not model:
        why = say("chair.several-products") if level.products else strategy.title
        advice = say("chair.claim-advice", any=ANY)
        raise BadInput(Problem("claim", "", say("chair.no-claim", why=why, id=workload.id), advice))
    judged = _rewritten(level, {"score": {**tree_at(level, "score"), "model": judged_by(model, type(workload))}})
    words = tuple((name, word) for name, word in USUAL if not {*_takes(word.fault)} & {*void, "wipe"})
    return Puzzle(judged, claim_of_model(model, workload), words, loads)


def _takes(fault: Fault) -> tuple[str, ...]:
    """What a fault takes from a strategy, in the words of `Strategy.voids`."""
    return (fault.word, str(fault.option("disk", "")))


def _staged(level: Level, strategy: str, knobs: Mapping[str, str]) -> Level:
    """The level with nothing but this offer, and nobody on call."""
    lasts_us = level.duration_us if level.chair is not None else min(level.duration_us, LASTS_US)
    gone = ("causes", "faults", "pages", "moves", "plan", "plays", "lesson", "chair")
    offered = _offered_parts(level, strategy, knobs) if level.products else _offered(level, strategy, knobs)
    return _rewritten(level, {**dict.fromkeys(gone), **offered, "duration": show_duration(lasts_us)})


def _offered_parts(level: Level, strategy: str, knobs: Mapping[str, str]) -> dict[str, Any]:
    """One offer for each of several products, whose knobs are named `bank.reads`."""
    chosen, tree = dict(find_offer(level, strategy).parts), tree_at(level, PRODUCTS)
    for name in (name for name in knobs if name.partition(".")[0] not in chosen):
        raise BadInput(
            Problem(
                "knob",
                name,
                say("chair.knob-of-product"),
                say("moves.write-usage", usage=f"{next(iter(chosen))}.{name}"),
            )
        )
    parts = {}
    for product in level.products:
        begins = f"{product.name}."
        own = {name.removeprefix(begins): text for name, text in knobs.items() if name.startswith(begins)}
        offered = _offered(part_of(level, product), chosen[product.name].name, own)
        parts[product.name] = {**tree[product.name], **offered}
    return {PRODUCTS: parts}


def _offered(level: Level, text: str, knobs: Mapping[str, str]) -> dict[str, Any]:
    """The level's own offer of that name, or any strategy; with these knobs."""
    own = {offer.name for offer in level.offers} | {offer.strategy for offer in level.offers}
    if text and text not in {*own, *STRATEGIES}:
        raise BadInput(
            Problem("strategy", text, say("chair.a-strategy"), nearest(text, dict.fromkeys((*own, *STRATEGIES))))
        )
    offer = find_offer(level, text) if not text or text in own else Offer(text, text)
    strategy = STRATEGIES[offer.strategy]
    if why := strategy.refuses(workload_of(level).sequential):
        raise BadInput(
            Problem(
                "strategy", text, say("chair.for-kind", kind=level.workload.kind, why=why), say("chair.choose-another")
            )
        )
    for name, value in knobs.items():
        parse_knob(strategy.knobs, name, value, topology(level).homes)
    return {"strategies": {offer.name: Line({"is": offer.strategy, **dict(offer.presets), **knobs})}}


def tree_at(level: Level, key: str) -> Mapping[str, Any]:
    """What stands in the level's file at a key of mappings."""
    return cast("Mapping[str, Any]", read_yaml(level.source.encode(), level.path).get(key, {}))


def _rewritten(level: Level, keys: Mapping[str, Any]) -> Level:
    return load_text(rewritten(level.source, keys), level.path)


# ── what is kept of it


def as_level(puzzle: Puzzle, script: Script, name: str = "") -> str:
    """A level file that plays the script, and is called `name`."""
    named = {"seed": puzzle.level.seed} | ({"id": name} if name else {})
    faults = [Line(spell(fault)) for fault in script] or None
    return rewritten(puzzle.level.source, {**named, "chair": None, "faults": faults})
