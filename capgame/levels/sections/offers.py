"""The `strategies` key. An offer is a strategy with preset knobs, under a name that the level chooses.

Each strategy declares its own knobs and their values.
"""

from __future__ import annotations

from dataclasses import dataclass
from functools import cache, partial
from typing import TYPE_CHECKING

from capgame.errors import BadInput, Problem
from capgame.i18n import tr, tr_lazy
from capgame.levels.placement import HEAD, PLACE
from capgame.levels.schema.declared_names import DeclaredNames
from capgame.levels.schema.diagnostics import DiagnosticCollector
from capgame.levels.schema.json_schema import (
    ANY_SCALAR_SCHEMA,
    NON_NULL_SCALAR_SCHEMA,
    JsonSchema,
    any_of_schema,
    enum_schema,
    knob_schemas_by_name,
    object_schema,
    or_list_schema,
    register_schema_message,
)
from capgame.levels.schema.suggestions import suggest_key, suggest_known_key, suggest_strategy
from capgame.levels.schema.value_types import declared_names_in, read_choice, read_switch
from capgame.levels.schema.vocabulary import UNLOCK_CONDITIONS
from capgame.levels.yaml.tree import YamlMapping, YamlNode, make_scalar
from capgame.strategies import STRATEGIES
from capgame.strategies.knob import Knob, Switch, parse_knob
from capgame.values.wire import wire

if TYPE_CHECKING:
    from pydantic import ValidationInfo


OFFER_KEYS = ("is", "unlock")
OFFER_EXAMPLE = "raft: {pre-vote: on}"

# If a level lacks what a knob `needs`, the knob usually just has no effect. The value `directory` is the exception: a
# primary that must ask a directory never serves if there is none.
DIRECTORY_REQUIREMENT = "directory"


@wire("Offer", "name strategy presets unlock parts")
@dataclass(frozen=True, slots=True)
class Offer:
    """A strategy as a level offers it. `presets` holds validated knob values as text."""

    name: str
    strategy: str
    presets: tuple[tuple[str, str], ...] = ()
    unlock: str = ""  # "first-win": hidden in the TUI until then
    parts: tuple[tuple[str, Offer], ...] = ()  # with several products: each product's name and its chosen offer


def read_offers(node: YamlNode, info: ValidationInfo) -> tuple[Offer, ...]:
    """Parse the offers in file order. The first is the default."""
    names = declared_names_in(info)
    notes = DiagnosticCollector()
    offers: list[Offer] = []
    if isinstance(node, YamlMapping) and node:
        offers = [_read_offer(name, node, names, notes.within(f".{name}")) for name in node]
    else:
        notes.note(
            node.mark, Problem("", "", tr("loader.some-offers"), tr("loader.example", example=f"{{{OFFER_EXAMPLE}}}"))
        )
    notes.close()
    return tuple(offers)


def _read_offer(name: str, offers: YamlMapping, names: DeclaredNames, notes: DiagnosticCollector) -> Offer:
    keys = offers[name]
    if isinstance(keys, str) and keys in STRATEGIES:
        advice = tr("loader.write", example=f"{{is: {keys}}}")
        notes.note(keys.mark, Problem("", str(keys), tr("loader.a-mapping"), advice))
        return Offer(str(name), str(keys))
    if not isinstance(keys, YamlMapping):
        if keys:  # a bare `raft:` is valid and has no presets
            notes.note(keys.mark, Problem("", "", tr("loader.a-mapping"), tr("loader.example", example=OFFER_EXAMPLE)))
        keys = YamlMapping()
    strategy_node = keys.get("is", make_scalar(name, offers.key_marks[name]))
    strategy = notes.attempt(strategy_node, partial(_read_strategy, keys))
    unlock = notes.within(".unlock").attempt(keys["unlock"], _read_unlock) if "unlock" in keys else ""
    presets = {knob: value for knob, value in keys.items() if knob not in OFFER_KEYS}
    if strategy:
        check_knobs(strategy, presets, keys, names, notes, OFFER_KEYS)
    return Offer(str(name), strategy or "", sorted_knob_texts(presets), unlock or "")


def check_knobs(
    strategy: str,
    knobs: dict[str, YamlNode],
    home: YamlMapping,
    names: DeclaredNames,
    notes: DiagnosticCollector,
    own_keys: tuple[str, ...] = (),
) -> None:
    """Record a problem for each unknown knob and invalid value. `home` holds the knobs, and may have `own_keys`."""
    declared = names.knobs_of(strategy)
    for knob, value in knobs.items():
        if knob in declared:
            notes.within(f".{knob}").attempt(value, partial(_check_knob_value, declared, str(knob), names))
        else:
            known = (*declared, *own_keys)
            notes.note(
                home.key_marks[knob],
                Problem("", knob, tr("loader.a-knob-of", strategy=strategy), suggest_key(knob, known, home)),
            )


def _check_knob_value(declared: dict[str, Knob], name: str, names: DeclaredNames, text: str) -> None:
    if isinstance(declared[name], Switch):
        read_switch(text)  # its advice names the word to use
    parse_knob(declared, name, text, names.topology.homes)
    if text == declared[name].needs == DIRECTORY_REQUIREMENT and not names.directory:
        expected = tr("loader.no-directory")
        raise BadInput(Problem("", text, expected, tr("loader.directory-advice")))


def sorted_knob_texts(knobs: dict[str, YamlNode]) -> tuple[tuple[str, str], ...]:
    """Return (knob, value as written) pairs, sorted by knob."""
    return tuple(sorted((str(knob), str(value)) for knob, value in knobs.items()))


def read_offered_knob(text: str, names: DeclaredNames) -> str:
    """Parse the name of a knob that at least one offered strategy has."""
    strategies = [strategy for strategy in names.offers.values() if strategy in STRATEGIES]
    known = {name: knob for strategy in strategies for name, knob in names.knobs_of(strategy).items()}
    if text == PLACE and text not in known:
        raise BadInput(Problem("", text, tr("loader.an-offered-knob"), tr("placement.turn-on")))
    read_choice(text, known, tr("loader.an-offered-knob"))
    if (
        known[text].needs == DIRECTORY_REQUIREMENT
        and DIRECTORY_REQUIREMENT in known[text].steps(())
        and not names.directory
    ):
        raise BadInput(Problem("", text, tr("loader.directory-choice"), tr("loader.remove-it")))
    return text


def read_live_knob(text: str, names: DeclaredNames) -> str:
    """Parse the name of an offered knob that can be changed during a shift."""
    read_offered_knob(text, names)
    strategies = [strategy for strategy in names.offers.values() if strategy in STRATEGIES]
    knobs = [knob for strategy in strategies for knob in names.knobs_of(strategy).values()]
    live = dict.fromkeys(knob.name for knob in knobs if knob.live)
    return read_choice(text, live, tr("loader.a-live-knob"))


def _read_strategy(offer: YamlMapping, text: str) -> str:
    if text not in STRATEGIES:
        raise BadInput(Problem("", text, tr("cli.a-strategy"), _strategy_advice(offer, text)))
    return text


def _strategy_advice(offer: YamlMapping, text: str) -> str:
    """Return advice for an unknown strategy, which may be several in one string, or an offer's name without `is`."""
    words = text.replace(",", " ").split()
    if len(words) > 1 and not offer and all(word in STRATEGIES for word in words):
        return tr("loader.write", example=f"[{', '.join(words)}]")
    fitting = [name for name, strategy in STRATEGIES.items() if offer.keys() <= strategy.knobs.keys()]
    if len(fitting) == 1 and not suggest_known_key(text, fitting):
        return tr("authoring.or-load", advice=tr("loader.add", example=f"is: {fitting[0]}"))
    return suggest_strategy(text, STRATEGIES)


def _read_unlock(text: str) -> str:
    return read_choice(text, UNLOCK_CONDITIONS, tr("loader.an-unlock"))


@cache
def all_knob_schemas() -> dict[str, JsonSchema]:
    counts = any_of_schema(or_list_schema(NON_NULL_SCALAR_SCHEMA), {"type": "object"})
    of_placement = {
        PLACE: {**counts, "description": register_schema_message(tr_lazy("placement.place-help"))},
        HEAD: {**ANY_SCALAR_SCHEMA, "description": register_schema_message(tr_lazy("placement.role-help"))},
    }
    schemas = knob_schemas_by_name(knob for strategy in STRATEGIES.values() for knob in strategy.knobs.values())
    return schemas | of_placement


def knob_name_schema() -> JsonSchema:
    """Return the schema of a knob name, which may have a product prefix."""
    return any_of_schema(enum_schema(all_knob_schemas()), {"type": "string", "pattern": _product_knob_pattern()})


def knob_values_schema() -> JsonSchema:
    return {
        **object_schema(all_knob_schemas()),
        "patternProperties": {_product_knob_pattern(): or_list_schema(NON_NULL_SCALAR_SCHEMA)},
    }


def _product_knob_pattern() -> str:
    return rf"^[^.]+\.({'|'.join(all_knob_schemas())})$"


def offers_schema() -> JsonSchema:
    offer = object_schema(
        {
            "is": {
                **enum_schema(STRATEGIES),
                "description": register_schema_message(tr_lazy("reference.the-strategy-that-it")),
            },
            "unlock": enum_schema(UNLOCK_CONDITIONS),
            **{name: schema for name, schema in all_knob_schemas().items() if name != PLACE},
        }
    )
    offers = {"type": "object", "minProperties": 1, "additionalProperties": any_of_schema(offer, {"type": "null"})}
    strategy = enum_schema(STRATEGIES)
    return any_of_schema(offers, strategy, {"type": "array", "items": strategy, "minItems": 1, "uniqueItems": True})
