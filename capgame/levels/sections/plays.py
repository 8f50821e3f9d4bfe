"""The `plays` key: scripted runs of a level, with claims about their outcome.

Plays are validated against the level, because a move or knob that it does not allow would be rejected in every run. A
move can be limited to some root causes: `page 1 + 2s restart n1 if dead`.
"""

from __future__ import annotations

from dataclasses import dataclass, field
from functools import partial
from typing import TYPE_CHECKING, Annotated

from capgame.errors import BadInput, Problem, suggest_name
from capgame.i18n import tr, tr_lazy
from capgame.levels.expectations import PROBE_FUNCTIONS, Expectation
from capgame.levels.placement import PLACE, format_placement, placement_knobs
from capgame.levels.schema.declared_names import DeclaredNames
from capgame.levels.schema.diagnostics import DiagnosticCollector
from capgame.levels.schema.json_schema import ANY_SCALAR_SCHEMA, JsonSchema
from capgame.levels.schema.keys import ConvertedFrom, FileKey, ValueType
from capgame.levels.schema.value_types import (
    LineField,
    SeedField,
    declared_names_in,
    read_choice,
    scalar_type_with_names,
)
from capgame.levels.sections.causes import IF_KEY, read_cause, read_cause_condition, split_causes
from capgame.levels.sections.offers import check_knobs, knob_values_schema, sorted_knob_texts
from capgame.levels.yaml.tree import YamlMapping, YamlNode, make_scalar
from capgame.sim.moves import LegalMoves, Move
from capgame.sim.moves.parser import parse_timed_move
from capgame.sim.moves.validation import validate_move
from capgame.sim.moves.verbs import MoveArgument
from capgame.strategies import STRATEGIES
from capgame.strategies.knob import parse_knob
from capgame.values.page_instants import resolve_page_instant
from capgame.values.units import format_duration
from capgame.values.wire import UNSTORED, wire

if TYPE_CHECKING:
    from pydantic import ValidationInfo

KnobTexts = tuple[tuple[str, str], ...]


def read_offer_name(text: str, names: DeclaredNames) -> str:
    """Parse a play's offer: an offer name, or a strategy id, which selects that strategy's first offer.

    With several products, `bank=raft` selects one product's offer and leaves the others at their first.
    """
    parts = set(text.split(","))
    if all("=" in part for part in parts):
        combined = next((name for name in names.offers if parts <= set(name.split(","))), None)
        return combined or read_choice(text, names.offers, tr("loader.offers-here"))
    first = next((offer for offer, strategy in names.offers.items() if strategy == text), None)
    if first and text not in names.offers:
        return first
    return read_choice(text, names.offers, tr("loader.an-offer-here"))


def read_play_knobs(node: YamlNode, info: ValidationInfo) -> KnobTexts:
    names, notes = declared_names_in(info), DiagnosticCollector()
    knobs = _read_knobs(node, _strategy_of_play(info, names), names, notes)
    notes.close()
    return knobs


def read_knobs_by_cause(node: YamlNode, info: ValidationInfo) -> tuple[tuple[str, KnobTexts], ...]:
    """Parse each listed cause's knobs, for the offer under that cause. The other causes get the play's `knobs`."""
    names, notes = declared_names_in(info), DiagnosticCollector()
    by_cause = dict.fromkeys(names.causes, (info.data or {}).get("knobs", ()))
    if isinstance(node, YamlMapping):
        for cause, knobs in node.items():
            written = make_scalar(cause, node.key_marks[cause])
            if notes.attempt(written, partial(read_cause, names=names)):
                strategy = _strategy_of_play(info, names, cause)
                by_cause[cause] = _read_knobs(knobs, strategy, names, notes.within(f".{cause}"))
    else:
        advice = tr("loader.write", example="{CAUSE: {knob: value}}")
        notes.note(node.mark, Problem("", "", tr("loader.a-mapping"), advice))
    notes.close()
    return tuple(by_cause.items())


def _read_knobs(node: YamlNode, strategy: str | None, names: DeclaredNames, notes: DiagnosticCollector) -> KnobTexts:
    """Parse a play's knobs, checking first their values and then that the level's `plan` allows them."""
    if not isinstance(node, YamlMapping):
        notes.note(node.mark, Problem("", "", tr("loader.a-mapping"), tr("loader.write", example="{knob: value}")))
        return ()
    planned = names.planned
    if strategy:
        check_knobs(strategy, dict(node), node, names, notes)
        planned = tuple(dict.fromkeys((*planned, *placement_knobs(STRATEGIES[strategy], names.placement))))
    elif names.placement is not None:
        return ()  # the play's offer has an error of its own, and its design can't be checked without one
    for knob in node:
        if knob not in planned and not notes.found:
            problem = Problem("", knob, tr("loader.a-planned-knob"), suggest_name(knob, planned))
            notes.note(node.key_marks[knob], problem)
    if notes.found:
        return ()
    texts = dict(sorted_knob_texts(dict(node)))
    if names.placement is not None and PLACE in texts:
        texts[PLACE] = format_placement(names.placement.parse(texts[PLACE]))
    return tuple(texts.items())


def read_play_move(node: YamlNode, info: ValidationInfo) -> str:
    """Check a timed move and return its text. Page-relative times are checked in `validation/plays.py`."""
    names, notes = declared_names_in(info), DiagnosticCollector()
    notes.attempt(node, partial(_check_move, names=names, strategy=_strategy_of_play(info, names)))
    notes.close()
    return str(node)


def read_claim(text: str, names: DeclaredNames) -> str:
    """Check a claim's syntax, time and names, and return its text."""
    claim = Expectation.parse(text, None)
    if claim.at is None:
        if claim.subject == "offer" and claim.value is not None:
            read_choice(str(claim.value), names.offers, tr("loader.an-offer-here"))
        if claim.region:
            read_choice(claim.region, names.groups, tr("loader.a-group-here"))
        return text
    _check_time(claim.at, text, names)
    for kind, argument in zip(PROBE_FUNCTIONS[claim.subject][0], claim.arguments, strict=True):
        if kind == "node":
            read_choice(str(argument), names.nodes, tr("loader.a-node-here"))
        elif kind == "group":
            read_choice(str(argument), names.groups, tr("loader.a-group-here"))
    if claim.subject in ("leader", "primary") and claim.value is not None:
        read_choice(str(claim.value), names.nodes, tr("loader.a-node-here"))
    return text


def _check_move(text: str, names: DeclaredNames, strategy: str | None) -> Move:
    text, causes = split_cause_condition(text)
    if causes:
        read_cause_condition(causes, names)
    move = parse_timed_move(resolve_page_instant(text, None))
    assert move.at is not None, "a timed move has a time"
    _check_time(move.at + 1, text, names)  # a move must come before the last instant
    knobs: dict[str, tuple[str, ...]] = dict.fromkeys(names.tunable, ())
    validate_move(move, LegalMoves(names.verbs, names.groups, names.nodes, knobs, names.regions))
    if MoveArgument.KNOB in move.row.arguments and strategy:
        knob, value = move.args
        parse_knob(STRATEGIES[strategy].knobs, knob, value, names.topology.homes)
    return move


def _check_time(at: int, text: str, names: DeclaredNames) -> None:
    if names.duration_us is not None and at > names.duration_us:
        within = tr("loader.within-shift-of", duration=format_duration(names.duration_us))
        raise BadInput(Problem("", text, within, tr("loader.earlier-time")))


def _strategy_of_play(info: ValidationInfo, names: DeclaredNames, cause: str = "") -> str | None:
    """Return the strategy of the play being validated, under `cause` if given, or None if its offer is invalid."""
    keys = info.data or {}
    offer = dict(keys.get("offers_by_cause", ())).get(cause, keys.get("strategy"))
    if offer == "":
        offer = next(iter(names.offers), None)
    strategy = names.offers.get(offer) if offer else None
    return strategy if strategy in STRATEGIES else None


def complete_offers_by_cause(offers: dict[str, str], info: ValidationInfo) -> tuple[tuple[str, str], ...]:
    """Give the causes that are not listed the play's `strategy`."""
    default = (info.data or {}).get("strategy", "")
    return tuple((str(cause), str(offers.get(cause, default))) for cause in declared_names_in(info).causes)


def knobs_by_cause_schema() -> JsonSchema:
    return {"type": "object", "additionalProperties": knob_values_schema()}


CauseField = Annotated[str, scalar_type_with_names(read_cause)]
OfferField = Annotated[str, scalar_type_with_names(read_offer_name)]


@wire("Play", "name strategy knobs seed cause moves expect where written offers_by_cause knobs_by_cause")
@dataclass(frozen=True, slots=True)
class Play:
    """A scripted run of the level, with claims about its outcome."""

    name: Annotated[LineField, FileKey("name", tr_lazy("reference.the-play-named-reference"), example="idle")]
    strategy: Annotated[  # an offer name, despite the key
        str,
        scalar_type_with_names(read_offer_name),
        FileKey(
            "strategy",
            tr_lazy("reference.what-it-is-played"),
            takes=tr_lazy("reference.an-offer"),
            unset=tr_lazy("reference.the-first"),
        ),
    ] = ""
    knobs: Annotated[
        tuple[tuple[str, str], ...],
        ValueType(read_play_knobs, knob_values_schema),
        FileKey("knobs", tr_lazy("reference.its-plan-only-knobs"), takes="`{reads: lease}`"),
    ] = ()
    seed: Annotated[
        SeedField, FileKey("seed", tr_lazy("reference.its-night"), unset=tr_lazy("reference.the-level-s"))
    ] = ""
    cause: Annotated[
        str,
        scalar_type_with_names(read_cause),
        FileKey("cause", tr_lazy("reference.instead-of-a-seed"), takes=tr_lazy("reference.a-cause")),
    ] = ""
    moves: Annotated[
        tuple[Annotated[str, ValueType(read_play_move, ANY_SCALAR_SCHEMA)], ...],
        FileKey("moves", tr_lazy("reference.what-the-operator-does"), takes="`[16s route eu n1]`"),
    ] = ()
    expect: Annotated[
        tuple[Annotated[str, scalar_type_with_names(read_claim)], ...],
        FileKey("expect", tr_lazy("reference.how-it-ends"), takes=tr_lazy("reference.a-list-of-claims")),
    ] = ()
    where: str = ""  # file:line:column
    written: tuple[str, ...] = ()  # all moves with their `if`; `moves` has only those for the play's own night
    offers_by_cause: Annotated[  # (cause, offer); `strategy` has the one for the play's own night
        tuple[tuple[str, str], ...],
        ConvertedFrom(dict[CauseField, OfferField], complete_offers_by_cause),
        FileKey("strategy-by-cause", tr_lazy("forecast.by-cause-key"), takes="`{calm: raft, rush: crdt}`"),
    ] = ()
    knobs_by_cause: Annotated[  # (cause, knobs); `knobs` has those for the play's own night
        tuple[tuple[str, KnobTexts], ...],
        ValueType(read_knobs_by_cause, knobs_by_cause_schema),
        FileKey("knobs-by-cause", tr_lazy("forecast.knobs-by-cause-key"), takes="`{rush: {r: 1}}`"),
    ] = ()
    scenario: str = field(default="", metadata=UNSTORED)  # forced on its seed, as `cause` is in a drill


def split_cause_condition(move: str) -> tuple[str, str]:
    """Split a play's move into its text and the condition after `if`, which is "" if there is none."""
    text, _, causes = move.partition(f" {IF_KEY} ")
    return text, causes


def moves_for_cause(moves: tuple[str, ...], cause: str) -> tuple[str, ...]:
    """Return the moves that apply under this cause, without their `if`."""
    conditional = map(split_cause_condition, moves)
    return tuple(text for text, condition in conditional if not condition or cause in split_causes(condition))
