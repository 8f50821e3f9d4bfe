"""Offers: the strategies of a level, each under a name of its own, with knobs preset.

Which knobs there are, and what each takes, is the strategy's own declaration.
"""

from __future__ import annotations

from dataclasses import dataclass
from functools import cache, partial
from typing import TYPE_CHECKING

from capgame.errors import BadInput, Problem, nearest
from capgame.levels.diagnostics import Notes
from capgame.levels.names import Mapping, Names, Node, scalar
from capgame.levels.shapes import WORDS, Shape, among, either, hint, keyed, knobs
from capgame.levels.value_types import choose, names_in
from capgame.levels.workload_key import UNLOCKS
from capgame.strategies import STRATEGIES
from capgame.strategies.knob import Knob, parse_knob
from capgame.words import later, say

if TYPE_CHECKING:
    from pydantic import ValidationInfo


OWN_KEYS = ("is", "unlock")
EXAMPLE = "raft: {pre-vote: on}"

# What a knob needs, a level may lack: then the knob means nothing, and does no harm. But a value that is named for it
# cannot do without: a primary that has to ask a directory never serves where there is none.
DIRECTORY = "directory"


@dataclass(frozen=True, slots=True)
class Offer:
    """A strategy as a level offers it: a name of its own, and knobs preset (as text, checked)."""

    name: str
    strategy: str
    presets: tuple[tuple[str, str], ...] = ()
    unlock: str = ""  # "first-win": hidden in the TUI until then
    parts: tuple[tuple[str, Offer], ...] = ()  # of a level with several products: by product, one of its offers


def read_offers(node: Node, info: ValidationInfo) -> tuple[Offer, ...]:
    """The offers in the order of the file; the first is the default."""
    names, notes, offers = names_in(info), Notes(), list[Offer]()
    if isinstance(node, Mapping) and node:
        offers = [_offer(name, node, names, notes.within(f".{name}")) for name in node]
    else:
        notes.note(node.mark, Problem("", "", say("loader.some-offers"), say("loader.example", example=EXAMPLE)))
    notes.close()
    return tuple(offers)


def _offer(name: str, offers: Mapping, names: Names, notes: Notes) -> Offer:
    keys = offers[name]
    if not isinstance(keys, Mapping):
        if keys:  # `raft:` and nothing more presets nothing
            notes.note(keys.mark, Problem("", "", say("loader.a-mapping"), say("loader.example", example=EXAMPLE)))
        keys = Mapping()
    said = keys.get("is", scalar(name, offers.key_marks[name]))
    strategy = notes.attempt(said, _strategy)
    unlock = notes.within(".unlock").attempt(keys["unlock"], _unlock) if "unlock" in keys else ""
    presets = {knob: value for knob, value in keys.items() if knob not in OWN_KEYS}
    if strategy:
        check_knobs(strategy, presets, keys, names, notes)
    return Offer(str(name), strategy or "", texts(presets), unlock or "")


def check_knobs(strategy: str, knobs: dict[str, Node], home: Mapping, names: Names, notes: Notes) -> None:
    """Note what is no knob of the strategy, or out of its range; `home` is the mapping that has them."""
    declared = STRATEGIES[strategy].knobs
    for knob, value in knobs.items():
        if knob in declared:
            notes.within(f".{knob}").attempt(value, partial(_check_value, declared, str(knob), names))
        else:
            known = (*declared, *OWN_KEYS) if "is" in home else tuple(declared)
            notes.note(
                home.key_marks[knob],
                Problem("", knob, say("loader.a-knob-of", strategy=strategy), nearest(knob, known)),
            )


def _check_value(declared: dict[str, Knob], name: str, names: Names, text: str) -> None:
    parse_knob(declared, name, text, names.topology.homes)
    if text == declared[name].needs == DIRECTORY and not names.directory:
        expected = say("loader.no-directory")
        raise BadInput(Problem("", text, expected, say("loader.directory-advice")))


def texts(knobs: dict[str, Node]) -> tuple[tuple[str, str], ...]:
    """Knobs with their values as written, in a fixed order."""
    return tuple(sorted((str(knob), str(value)) for knob, value in knobs.items()))


def read_offered_knob(text: str, names: Names) -> str:
    """A knob that some offered strategy has."""
    strategies = [strategy for strategy in names.offers.values() if strategy in STRATEGIES]
    known = {name: knob for strategy in strategies for name, knob in STRATEGIES[strategy].knobs.items()}
    choose(text, known, say("loader.an-offered-knob"))
    if known[text].needs == DIRECTORY and DIRECTORY in known[text].steps(()) and not names.directory:
        raise BadInput(Problem("", text, say("loader.directory-choice"), say("loader.remove-it")))
    return text


def read_live_knob(text: str, names: Names) -> str:
    """One that can also be turned in the shift."""
    read_offered_knob(text, names)
    strategies = [strategy for strategy in names.offers.values() if strategy in STRATEGIES]
    rows = [knob for strategy in strategies for knob in STRATEGIES[strategy].knobs.values()]
    live = dict.fromkeys(knob.name for knob in rows if knob.live)
    return choose(text, live, say("loader.a-live-knob"))


def _strategy(text: str) -> str:
    return choose(text, STRATEGIES, say("cli.a-strategy"))


def _unlock(text: str) -> str:
    return choose(text, UNLOCKS, say("loader.an-unlock"))


# ── their shapes, for editors


@cache
def knob_shapes() -> dict[str, Shape]:
    return knobs(knob for strategy in STRATEGIES.values() for knob in strategy.knobs.values())


def knob_names() -> Shape:
    """The name of any knob; of several products with its product's before it."""
    return either(among(knob_shapes()), {"type": "string", "pattern": _of_products()})


def preset_shape() -> Shape:
    return {**keyed(knob_shapes()), "patternProperties": {_of_products(): WORDS}}


def _of_products() -> str:
    return rf"^[^.]+\.({'|'.join(knob_shapes())})$"


def offer_shape() -> Shape:
    offer = keyed(
        {
            "is": {**among(STRATEGIES), "description": hint(later("reference.the-strategy-that-it"))},
            "unlock": among(UNLOCKS),
            **knob_shapes(),
        }
    )
    return {"type": "object", "minProperties": 1, "additionalProperties": either(offer, {"type": "null"})}
