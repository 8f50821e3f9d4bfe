"""The keys that set a shift's rules: `deadline`, `pages`, `moves`, `plan`, `score`, `lesson` and `debrief`."""

from __future__ import annotations

from dataclasses import dataclass, field
from types import GenericAlias
from typing import TYPE_CHECKING, Annotated, Self

from capgame.checkers.anomaly import AnomalyKind
from capgame.errors import BadInput, Problem, list_choices
from capgame.i18n import tr, tr_lazy
from capgame.levels.placement import PLACE, PlacementRules
from capgame.levels.schema.declared_names import DeclaredNames
from capgame.levels.schema.diagnostics import DiagnosticCollector, validation_error
from capgame.levels.schema.json_schema import (
    ANY_SCALAR_SCHEMA,
    START_TIME_SCHEMA,
    any_of_schema,
    duration_schema,
    enum_schema,
    object_schema,
    or_list_schema,
)
from capgame.levels.schema.keys import ConvertedFrom, FileKey, SchemaExtras, ValueType
from capgame.levels.schema.suggestions import suggest_contract, suggest_word
from capgame.levels.schema.value_types import (
    DURATION_MAX_US,
    DurationField,
    LineField,
    PriceField,
    ProseField,
    SloField,
    SwitchField,
    WeightField,
    as_inline_code,
    choice_type,
    declared_names_in,
    duration_reader,
    duration_type,
    integer_type,
    read_choice,
    scalar_type,
    scalar_type_with_names,
)
from capgame.levels.schema.vocabulary import (
    ALL_OPERATIONS,
    ANOMALY_NAMES,
    CONTRACT_NAMES,
    DEADLINE_OPERATIONS,
    FROM_FIRST_PAGE,
    FROM_START,
    MODEL_NAMES,
)
from capgame.levels.sections.causes import read_cause_condition
from capgame.levels.sections.nouns import Nouns
from capgame.levels.sections.offers import (
    knob_name_schema,
    knob_values_schema,
    read_live_knob,
    read_offered_knob,
    sorted_knob_texts,
)
from capgame.levels.sections.placement import PLACE_SCHEMA, read_placement_rules
from capgame.levels.yaml.tree import YamlMapping, YamlNode, YamlScalar, YamlSequence
from capgame.sim.moves import VERBS, MoveKind
from capgame.sim.nemesis.variation import StartTime, parse_start_time
from capgame.sim.workloads import WORKLOADS
from capgame.values.units import SECOND_US, format_duration
from capgame.values.wire import wire

if TYPE_CHECKING:
    from pydantic import ValidationInfo


PLAN_KEYWORD = "plan"
SECOND_STAR_MIN = 500  # the lowest score that wins
THIRD_STAR_MIN = SECOND_STAR_MIN + 1
LESSON_WITHOUT_SCHEMA = any_of_schema({"type": "array", "items": enum_schema(VERBS)}, enum_schema([PLAN_KEYWORD]))


def priced_kinds(workload_kind: str) -> list[str]:
    """Return the names that `score.prices` can use with a workload, under one model or another."""
    workload = WORKLOADS[workload_kind]
    kinds = {AnomalyKind.SPLIT_BRAIN}.union(*map(workload.possible_anomalies, workload.models))
    if workload_kind == VERBS[MoveKind.REFUND].workload:
        kinds |= {AnomalyKind.REFUND, AnomalyKind.NO_SEAT}
    return sorted(map(str, kinds))


def read_priced_kind(text: str, names: DeclaredNames) -> str:
    """Accept any workload's kind, as releases have. An error lists only those of this level's."""
    if text in ANOMALY_NAMES or names.workload not in WORKLOADS:
        return read_choice(text, ANOMALY_NAMES, tr("loader.a-kind"))
    kinds = priced_kinds(names.workload)
    advice = " ".join(dict.fromkeys((suggest_word(text, kinds), list_choices(kinds))))
    raise BadInput(Problem("", text, tr("loader.a-kind"), advice))


def price_table(
    words: tuple[str, ...], expected: str, amount: object = PriceField, *, key: ValueType | None = None
) -> ConvertedFrom:
    """Return the annotation for a mapping from `words` to prices, or to values of the type `amount`.

    `key` reads the words, if a plain choice would not do.
    """
    prices = GenericAlias(dict, (Annotated[str, key or choice_type(words, expected)], amount))
    extras = SchemaExtras({"propertyNames": enum_schema(words)})
    return ConvertedFrom(Annotated[prices, extras], lambda table: tuple(sorted(table.items())))


def expand_deadline(node: YamlNode) -> YamlNode:
    """Expand a single deadline to one per operation class. It is checked first, so that an error is reported once."""
    if isinstance(node, YamlMapping | YamlSequence):
        return node
    notes = DiagnosticCollector()
    notes.attempt(node, duration_reader(1, DURATION_MAX_US))
    notes.close()
    expanded = YamlMapping()
    expanded.mark, expanded.key_marks = node.mark, dict.fromkeys(DEADLINE_OPERATIONS, node.mark)
    expanded.update(dict.fromkeys(DEADLINE_OPERATIONS, node))
    return expanded


def read_page_time(text: str, names: DeclaredNames) -> StartTime:
    """Parse a page's time, which may be a range or relative to a fault."""
    when = parse_start_time(text, "")
    if names.duration_us is not None and when.span.high >= names.duration_us:
        raise BadInput(Problem("", text, tr("loader.within-shift"), tr("loader.earlier-time")))
    return when


def read_moves_from(text: str) -> bool:
    """Parse `moves.from`. Return True if the console accepts moves only from the first page on."""
    return read_choice(text, (FROM_START, FROM_FIRST_PAGE), tr("loader.a-moves-from")) == FROM_FIRST_PAGE


def check_star_thresholds(stars: tuple[int, ...]) -> tuple[int, int]:
    """Check that there are two ascending score thresholds."""
    if len(stars) != 2 or not stars[0] < stars[1]:
        shown = ", ".join(map(str, stars))
        raise validation_error(
            Problem("", f"[{shown}]", tr("loader.two-scores"), tr("loader.example", example="[700, 850]"))
        )
    return stars[0], stars[1]


def read_lesson_without(node: YamlNode, info: ValidationInfo) -> tuple[str, ...]:
    """Parse `lesson.without`: a list of verbs, or the keyword `plan`."""
    names, notes = declared_names_in(info), DiagnosticCollector()
    if isinstance(node, YamlSequence):
        for index, verb in enumerate(node):
            notes.within(f"[{index}]").attempt(
                verb, lambda text: read_choice(text, names.verbs, tr("loader.an-allowed-verb"))
            )
    elif isinstance(node, YamlScalar) and node in names.verbs:
        notes.note(node.mark, Problem("", node, tr("loader.verbs-or-plan"), tr("loader.write", example=f"[{node}]")))
    elif notes.attempt(node, lambda text: read_choice(text, (PLAN_KEYWORD,), tr("loader.verbs-or-plan"))) and not (
        names.planned or names.placement
    ):
        notes.note(node.mark, Problem("", PLAN_KEYWORD, tr("loader.no-plan"), tr("loader.plan-advice")))
    notes.close()
    return tuple(map(str, node)) if isinstance(node, YamlSequence) else (str(node),)


VerbField = Annotated[str, choice_type(VERBS, tr_lazy("loader.a-verb"))]
_SINGLE_DEADLINE_SCHEMA = duration_schema(1, DURATION_MAX_US)
DEADLINE_SCHEMA = any_of_schema(
    _SINGLE_DEADLINE_SCHEMA,
    object_schema(dict.fromkeys(DEADLINE_OPERATIONS, _SINGLE_DEADLINE_SCHEMA), DEADLINE_OPERATIONS),
)


@wire("Deadline", "read write")
@dataclass(frozen=True, slots=True)
class DeadlineSpec:
    """How long an answer may take and still count, in microseconds from the first send."""

    read: Annotated[DurationField, FileKey("read", tr_lazy("reference.of-questions"), example="100ms")]
    write: Annotated[DurationField, FileKey("write", tr_lazy("reference.of-every-operation-that"), example="200ms")]


@wire("Page", "at say when causes")
@dataclass(frozen=True, slots=True)
class ScriptedPage:
    """A page listed under `pages`, with the text `say`. `when` is set only if the time depends on the night."""

    at: int
    say: Annotated[LineField, FileKey("say", tr_lazy("reference.what-it-reads"), example="eu is slow")]
    when: Annotated[
        StartTime | None,
        scalar_type_with_names(read_page_time, START_TIME_SCHEMA),
        FileKey("at", tr_lazy("reference.when-it-rings"), takes=tr_lazy("reference.like-a-fault-s"), example="10s"),
    ] = None
    causes: Annotated[
        tuple[str, ...],
        scalar_type_with_names(read_cause_condition, or_list_schema(ANY_SCALAR_SCHEMA)),
        FileKey(
            "if", tr_lazy("reference.with-which-causes-it"), takes="`dead or slow`", unset=tr_lazy("reference.all")
        ),
    ] = ()

    @classmethod
    def of_file(cls, say: str, when: StartTime, causes: tuple[str, ...]) -> Self:
        """Build a page. A variable time starts at its earliest value, until a night is drawn."""
        return cls(when.span.low, say, when if when.is_open else None, causes)


def read_window_time(text: str) -> StartTime:
    """Parse a time in any form that a fault's takes. Unlike that, it may lie beyond the shift."""
    when = parse_start_time(text, "")
    duration_reader(0, DURATION_MAX_US)(format_duration(when.span.high) if when.is_open else text)
    return when


_WINDOW_TIME_SCHEMA = any_of_schema(
    duration_schema(0, DURATION_MAX_US), {"allOf": [START_TIME_SCHEMA, {"pattern": r"fault|\.\."}]}
)
WindowTimeField = Annotated[
    StartTime | None, scalar_type(read_window_time, _WINDOW_TIME_SCHEMA, tr_lazy("reference.like-a-fault-s"))
]


@wire("RefundWindow", "from_us until_us opens closes")
@dataclass(frozen=True, slots=True)
class RefundWindow:
    """The first and the last time at which the console accepts a `refund` move.

    `opens` and `closes` are set only if those times depend on the night.
    """

    from_us: int
    until_us: int
    opens: Annotated[WindowTimeField, FileKey("from", tr_lazy("reference.refunds-from"), unset="0s")] = None
    closes: Annotated[
        WindowTimeField, FileKey("until", tr_lazy("reference.refunds-until"), unset=tr_lazy("reference.shift-end"))
    ] = None

    @classmethod
    def of_file(cls, opens: StartTime | None, closes: StartTime | None) -> Self:
        """Build a window. A variable time starts at its earliest value, until a night is drawn."""
        variable = (when if when and when.is_open else None for when in (opens, closes))
        return cls(opens.span.low if opens else 0, closes.span.low if closes else DURATION_MAX_US, *variable)


@wire("MoveRules", "budget refill_us allow knobs from_page refund refund_window")
@dataclass(frozen=True, slots=True)
class MoveRules:
    """The verbs that a level allows, and the attention budget that pays for them."""

    budget: Annotated[
        int, integer_type(0, 20), FileKey("budget", tr_lazy("reference.the-attention-there-is"), default=3)
    ]
    refill_us: Annotated[
        int,
        duration_type(SECOND_US, DURATION_MAX_US),
        FileKey("refill", tr_lazy("reference.how-long-until-one"), default=20 * SECOND_US),
    ]
    allow: Annotated[
        tuple[VerbField, ...],
        FileKey(
            "allow",
            tr_lazy("reference.capgame-moves-lists-them"),
            takes=tr_lazy("reference.a-list-of-verbs"),
            example="[route]",
        ),
    ]
    knobs: Annotated[
        tuple[Annotated[str, scalar_type_with_names(read_live_knob, knob_name_schema)], ...],
        FileKey("knobs", tr_lazy("reference.what-tune-may-turn"), takes=tr_lazy("reference.a-list-of-knobs")),
    ] = ()
    from_page: Annotated[
        bool,
        scalar_type(
            read_moves_from, enum_schema((FROM_START, FROM_FIRST_PAGE)), f"`{FROM_START}`, `{FROM_FIRST_PAGE}`"
        ),
        FileKey("from", tr_lazy("reference.with-page-nobody-is"), unset=f"`{FROM_START}`"),
    ] = False
    refund: Annotated[SwitchField, FileKey("free-failures", tr_lazy("reference.refund"), former="refund")] = True
    refund_window: Annotated[
        RefundWindow | None,
        ConvertedFrom(RefundWindow, lambda window: window),
        FileKey("refund-window", tr_lazy("reference.refund-window"), unset=tr_lazy("reference.whole-shift")),
    ] = None


@wire("Plan", "knobs placement")
@dataclass(frozen=True, slots=True)
class PlanRules:
    """What the player may set before the shift."""

    knobs: Annotated[
        tuple[Annotated[str, scalar_type_with_names(read_offered_knob, knob_name_schema)], ...],
        FileKey("knobs", tr_lazy("reference.they-are-open-in"), takes=tr_lazy("reference.a-list-of-knobs")),
    ] = ()
    placement: Annotated[
        PlacementRules | None,
        ValueType(read_placement_rules, PLACE_SCHEMA),
        FileKey(PLACE, tr_lazy("placement.place-key"), takes="`on`, `{max: 2}`, `{max: {eu: 1}}`", unset="off"),
    ] = None


@wire("ScoreRules", "model uptime_ppm truth_ppm prices weights contracts stars")
@dataclass(frozen=True, slots=True)
class ScoreRules:
    """The uptime and correctness SLOs, the prices of wrong answers, and the star thresholds."""

    model: Annotated[
        str,
        choice_type(MODEL_NAMES, tr_lazy("loader.a-model")),
        FileKey(
            "model", tr_lazy("reference.what-an-answer-may"), unset=tr_lazy("reference.the-workload-s"), default=""
        ),
    ]
    uptime_ppm: Annotated[SloField, FileKey("uptime", tr_lazy("reference.the-promise-to-answer"), example="93%")]
    truth_ppm: Annotated[
        SloField, FileKey("correctness", tr_lazy("reference.the-promise-not-to"), default=990_000, former="truth")
    ]
    prices: Annotated[  # (anomaly kind, price as decimal text), in units of one served operation
        tuple[tuple[str, str], ...],
        price_table(ANOMALY_NAMES, "", key=scalar_type_with_names(read_priced_kind, enum_schema(ANOMALY_NAMES))),
        FileKey(
            "prices",
            tr_lazy("reference.what-a-wrong-answer"),
            takes="`{stale-read: 2}`",
            unset=tr_lazy("reference.usually-1"),
        ),
    ] = ()
    weights: Annotated[
        tuple[tuple[str, str], ...],
        price_table(ALL_OPERATIONS, tr_lazy("formats.an-operation"), WeightField),
        FileKey(
            "weights", tr_lazy("reference.what-an-answer-is"), takes="`{add: 2}`", unset=tr_lazy("reference.1-each")
        ),
    ] = ()
    contracts: Annotated[
        tuple[Annotated[str, choice_type(CONTRACT_NAMES, tr_lazy("loader.a-contract"), suggest_contract)], ...],
        FileKey(
            "contracts",
            tr_lazy("reference.contracts", contracts=", ".join(map(as_inline_code, CONTRACT_NAMES))),
            takes=tr_lazy("reference.a-list"),
        ),
    ] = ()
    stars: Annotated[
        tuple[int, int],
        ConvertedFrom(tuple[Annotated[int, integer_type(SECOND_STAR_MIN, 1000)], ...], check_star_thresholds),
        SchemaExtras({"type": "array", "minItems": 2, "maxItems": 2, "contains": {"minimum": THIRD_STAR_MIN}}),
        FileKey("stars", tr_lazy("reference.the-second-star-s"), takes=tr_lazy("reference.two-scores")),
    ] = (700, 850)


@wire("Lesson", "without foresight choice")
@dataclass(frozen=True, slots=True)
class Lesson:
    """What the level cannot be won without: certain moves, the right offer, or both."""

    without: Annotated[  # verbs, or ("plan",)
        tuple[str, ...],
        ValueType(read_lesson_without, LESSON_WITHOUT_SCHEMA),
        FileKey(
            "without",
            tr_lazy("reference.these-moves-or-any"),
            takes=tr_lazy("reference.a-list-of-verbs-or"),
        ),
    ] = ()
    foresight: Annotated[ProseField, FileKey("foresight", tr_lazy("reference.why-a-move-from"))] = ""
    choice: Annotated[SwitchField, FileKey("choice", tr_lazy("lint.choice-key"))] = False

    @classmethod
    def of_file(cls, without: tuple[str, ...], foresight: str, choice: bool) -> Self:
        if not (without or choice):
            advice = tr("loader.example", example="without: [route]")
            raise validation_error(Problem("", "", tr("lint.empty-lesson"), advice))
        return cls(without, foresight, choice)


def read_ending_knobs(node: YamlNode, _: ValidationInfo) -> tuple[tuple[str, str], ...]:
    """Parse the mapping. `validation/endings.py` checks its names and values."""
    if not isinstance(node, YamlMapping):
        raise validation_error(Problem("", "", tr("loader.a-mapping"), tr("loader.write", example="{knob: value}")))
    return sorted_knob_texts(dict(node))


@wire("Ending", "say when knobs")
@dataclass(frozen=True, slots=True)
class Ending:
    """A closing text for the runs that meet its conditions."""

    say: Annotated[ProseField, FileKey("say", tr_lazy("lesson.say-key"), example="Europe was refused.")]
    when: Annotated[
        tuple[LineField, ...], FileKey("when", tr_lazy("lesson.when-key"), takes="`[offer is raft, outcome is won]`")
    ] = ()
    knobs: Annotated[
        tuple[tuple[str, str], ...],
        ValueType(read_ending_knobs, knob_values_schema),
        FileKey("knobs", tr_lazy("lesson.knobs-key"), takes="`{r: 2, w: 1}`"),
    ] = ()

    @classmethod
    def of_file(cls, say: str, when: tuple[str, ...], knobs: tuple[tuple[str, str], ...]) -> Self:
        if not (when or knobs):
            advice = tr("loader.example", example="when: [outcome is lost]")
            raise validation_error(Problem("", "", tr("lesson.a-condition"), advice))
        return cls(say, when, knobs)


@wire("Debrief", "aha ask sources endings frontier nouns")
@dataclass(frozen=True, slots=True)
class Debrief:
    """The closing text of the debrief: the general lesson (`aha`), a question (`ask`) and further reading."""

    aha: Annotated[ProseField, FileKey("aha", tr_lazy("lesson.aha-key"))] = ""
    ask: Annotated[ProseField, FileKey("ask", tr_lazy("reference.a-question-to-take"))] = ""
    sources: Annotated[
        tuple[ProseField, ...],
        FileKey("sources", tr_lazy("reference.the-incident-the-paper"), takes=tr_lazy("reference.a-list-of-prose")),
    ] = ()
    endings: Annotated[tuple[Ending, ...], FileKey("endings", tr_lazy("lesson.endings-key"))] = ()
    frontier: Annotated[SwitchField, FileKey("frontier", tr_lazy("balance.frontier-key"))] = False
    nouns: Annotated[Nouns, FileKey("nouns", tr_lazy("case.nouns-key"), unset=tr_lazy("reference.none"))] = field(
        default_factory=Nouns
    )
