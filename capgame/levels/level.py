"""The `Level` dataclass. Every key of a level file is a field of it or of one of its sections.

A parsed level is frozen data in integers, with every name resolved and every default filled in. Times are virtual
microseconds, shares are ppm, and rates are operations per 1,000 seconds (`milli`).
"""

from __future__ import annotations

from collections.abc import Container
from dataclasses import dataclass, field
from typing import Annotated, Any, Self

from capgame.checkers.anomaly import AnomalyKind
from capgame.checkers.contracts import NO_SPLIT_BRAIN
from capgame.errors import Problem
from capgame.i18n import LevelWords, tr_lazy
from capgame.levels.packs import Branch
from capgame.levels.placement import PlacementRules, placement_knobs
from capgame.levels.schema.json_schema import fault_schema
from capgame.levels.schema.keys import ConvertedFrom, FileKey, Shorthand, ValueType
from capgame.levels.schema.value_types import (
    DURATION_MAX_US,
    LineField,
    ProseField,
    SeedField,
    SlugField,
    SwitchField,
    choice_type,
    duration_type,
    integer_type,
)
from capgame.levels.schema.vocabulary import DEADLINE_OPERATIONS, DURATION_DEFAULT_US
from capgame.levels.sections.causes import RootCause, Scenario, name_causes
from capgame.levels.sections.cluster import ClusterSpec, RegionSpec
from capgame.levels.sections.display import DisplaySpec
from capgame.levels.sections.faults import read_fault
from capgame.levels.sections.forecast import Announcement
from capgame.levels.sections.offers import Offer, offers_schema, read_offers
from capgame.levels.sections.plays import Play
from capgame.levels.sections.puzzle import PuzzleSpec, check_puzzle_spec
from capgame.levels.sections.requests import ManualRequest
from capgame.levels.sections.rules import (
    DEADLINE_SCHEMA,
    DeadlineSpec,
    Debrief,
    Lesson,
    MoveRules,
    PlanRules,
    ScoreRules,
    ScriptedPage,
    expand_deadline,
)
from capgame.levels.sections.unit import UNIT_SCHEMA, UnitSpec, expand_units
from capgame.levels.sections.workload import WORKLOAD_EXAMPLE, WorkloadSpec, read_workload, workload_schema
from capgame.levels.words import build_level_words
from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.targets import hits_nothing
from capgame.strategies import STRATEGIES
from capgame.values.units import SECOND_US, format_duration
from capgame.values.wire import UNSTORED, wire


def checks_split_brain(level: Level) -> bool:
    """Return whether the level forbids or prices split brain. If it does neither, only the effects are charged."""
    names = (
        *level.score.contracts,
        *dict(level.score.prices),
        *(level.puzzle_spec.breaks if level.puzzle_spec else ()),
    )
    return NO_SPLIT_BRAIN in names or AnomalyKind.SPLIT_BRAIN in names


MAIN_CAMPAIGN, ON_CALL_CAMPAIGN = "main", "on-call"  # ids of shipped packs
DEADLINE_DEFAULT_US = 400_000
PRODUCTS_MIN, PRODUCTS_MAX = 2, 4  # for a level with a `products` key


@wire("Product", "name share_ppm workload offers deadline_us score")
@dataclass(frozen=True, slots=True)
class Product:
    """One of several services on a cluster, with its own strategies, deadlines and SLOs."""

    name: str
    share_ppm: int  # share of all client requests
    workload: WorkloadSpec
    offers: tuple[Offer, ...]
    deadline_us: dict[str, int]
    score: ScoreRules


@wire("Written", "faults pages regions")
@dataclass(frozen=True, slots=True)
class AllCausesScript:
    """The parts of a level that depend on the root cause, before one is chosen: the faults and pages of all causes."""

    faults: tuple[Fault, ...]
    pages: tuple[ScriptedPage, ...]
    regions: tuple[RegionSpec, ...]


@dataclass(frozen=True, slots=True)
class Hazards:
    """What can happen to an acknowledged update in a level; by default, anything. See `hazards.find_hazards`."""

    loses: bool = True  # it can be lost, or left on only some replicas
    repeats: bool = True  # it can be applied twice
    refunds: bool = True  # the operator can take it back


@wire(
    "Level",
    "capgame id title act number teaches story cluster offers workload deadline_us duration_us seed causes faults"
    " pages requests moves plan_knobs score products plays lesson hints debrief show chair cause written hash "
    "source path shipped campaign warnings forecast branch units placement drill",
)
@dataclass(frozen=True, slots=True, kw_only=True)
class Level:
    """A level that is ready to be played. Its random parts are resolved for one night (see `nights.draw_night`).

    With several products, `workload`, `deadline_us` and `score` are the first product's, so check `products` first.
    """

    capgame: Annotated[
        str,
        choice_type(("1",), tr_lazy("loader.this-format")),
        FileKey("capgame", tr_lazy("reference.the-format-of-the"), example="1"),
    ] = "1"
    id: Annotated[SlugField, FileKey("id", tr_lazy("reference.its-name-on-the"), example="first-cut")]
    title: Annotated[
        LineField,
        FileKey(
            "title",
            tr_lazy("reference.its-name-on-the-screen"),
            unset=tr_lazy("spelling.from-id"),
            default="",
            hashed=False,
        ),
    ]
    act: Annotated[
        int, integer_type(1, 9), FileKey("act", tr_lazy("reference.the-act-of-the"), default=1, hashed=False)
    ]
    number: Annotated[
        int, integer_type(1, 99), FileKey("number", tr_lazy("reference.its-place-in-the"), default=1, hashed=False)
    ]
    teaches: Annotated[ProseField, FileKey("teaches", tr_lazy("reference.the-one-sentence-that"), hashed=False)] = ""
    story: Annotated[ProseField, FileKey("story", tr_lazy("reference.the-briefing-who-calls"), hashed=False)] = ""
    cluster: Annotated[
        ClusterSpec,
        FileKey(
            "cluster",
            tr_lazy("reference.the-machines-and-the"),
            example="{regions: {us: {nodes: n1 n2 n3, clients: 20/s}}}",
        ),
    ]
    offers: Annotated[
        tuple[Offer, ...],
        ValueType(read_offers, offers_schema),
        FileKey(
            "strategies",
            tr_lazy("reference.offers-by-name-with"),
            takes="`{raft: {pre-vote: on}}`",
            example="{raft: {}}",
        ),
    ]
    workload: Annotated[
        WorkloadSpec,
        ValueType(read_workload, workload_schema, tr_lazy("reference.keys")),
        FileKey("workload", tr_lazy("reference.what-customers-ask"), example=WORKLOAD_EXAMPLE),
    ]
    deadline_us: Annotated[  # by operation class: {"read": 400_000, "write": 400_000}
        dict[str, int],
        ConvertedFrom(
            Annotated[
                DeadlineSpec,
                Shorthand(expand_deadline, DEADLINE_SCHEMA),
            ],
            lambda deadline: {"read": deadline.read, "write": deadline.write},
        ),
        FileKey(
            "deadline",
            tr_lazy("reference.by-when-an-answer"),
            takes="`400ms`, `{read: 100ms, write: 200ms}`",
            unset=format_duration(DEADLINE_DEFAULT_US),
            default=dict.fromkeys(DEADLINE_OPERATIONS, DEADLINE_DEFAULT_US),
        ),
    ]
    duration_us: Annotated[
        int,
        duration_type(SECOND_US, DURATION_MAX_US),
        FileKey(
            "duration",
            tr_lazy("reference.how-long-the-shift"),
            takes=tr_lazy("reference.up-to-15m"),
            default=DURATION_DEFAULT_US,
        ),
    ]
    seed: Annotated[
        SeedField,
        FileKey(
            "seed",
            tr_lazy("reference.the-name-of-its"),
            takes=tr_lazy("reference.up-to-5-letters"),
            default="KIWI",
        ),
    ]
    causes: Annotated[
        tuple[RootCause, ...],
        ConvertedFrom(dict[str, RootCause], name_causes),
        FileKey("causes", tr_lazy("reference.what-may-be-behind"), takes="`{cut: ..., dead: ...}`"),
    ] = ()
    faults: Annotated[
        tuple[Annotated[Fault, ValueType(read_fault, fault_schema)], ...],
        FileKey(
            "faults",
            tr_lazy("reference.the-script-at-for"),
            takes=tr_lazy("reference.a-list"),
            default=(),
        ),
    ]
    pages: Annotated[
        tuple[ScriptedPage, ...],
        FileKey("pages", tr_lazy("reference.calls-to-the-player"), takes=tr_lazy("reference.a-list")),
    ] = ()
    requests: Annotated[
        tuple[ManualRequest, ...],
        FileKey("requests", tr_lazy("requests.requests-key"), takes=tr_lazy("reference.a-list")),
    ] = ()
    moves: Annotated[
        MoveRules,
        FileKey(
            "moves",
            tr_lazy("reference.what-the-operator-may"),
            unset=tr_lazy("reference.none"),
            default=MoveRules(0, 20 * SECOND_US, ()),
        ),
    ]
    plan_knobs: Annotated[
        tuple[str, ...],
        ConvertedFrom(PlanRules, lambda plan: plan),  # `of_file` takes it apart
        FileKey("plan", tr_lazy("reference.what-may-be-set"), takes=tr_lazy("reference.keys"), default=PlanRules()),
    ] = ()
    score: Annotated[
        ScoreRules, FileKey("score", tr_lazy("reference.the-promises-the-prices"), example="{uptime: 93%}")
    ]
    products: Annotated[
        tuple[Product, ...],
        # A placeholder: `validation/products.py` parses the level once per product and fills this in.
        ValueType(lambda *_: (), {"type": "object", "minProperties": PRODUCTS_MIN, "maxProperties": PRODUCTS_MAX}),
        FileKey(
            "products",
            tr_lazy("reference.several-services-instead-of"),
            takes="`{cart: {share: 60%, workload: ..., strategies: ..., deadline: ..., score: ...}, bank: ...}`",
        ),
    ] = ()
    plays: Annotated[
        tuple[Play, ...],
        FileKey("plays", tr_lazy("reference.runs-of-the-level"), takes=tr_lazy("reference.a-list"), hashed=False),
    ] = ()
    lesson: Annotated[
        Lesson,
        FileKey(
            "lesson",
            tr_lazy("reference.what-the-level-cannot"),
            unset=tr_lazy("reference.none"),
            hashed=False,
        ),
    ] = field(default_factory=Lesson)
    hints: Annotated[
        tuple[ProseField, ...],
        FileKey(
            "hints", tr_lazy("reference.help-one-more-each"), takes=tr_lazy("reference.a-list-of-prose"), hashed=False
        ),
    ] = ()
    debrief: Annotated[
        Debrief,
        FileKey("debrief", tr_lazy("reference.what-the-debrief-ends"), unset=tr_lazy("reference.none"), hashed=False),
    ] = field(default_factory=Debrief)
    show: Annotated[
        DisplaySpec | None,
        ConvertedFrom(DisplaySpec, lambda show: show),
        FileKey("show", tr_lazy("display.show-key"), unset=tr_lazy("display.show-unset"), hashed=False),
    ] = None
    puzzle_spec: Annotated[
        PuzzleSpec | None,
        ConvertedFrom(PuzzleSpec, check_puzzle_spec),
        FileKey("chair", tr_lazy("reference.the-puzzle-of-whoever"), unset=tr_lazy("reference.none")),
    ] = None
    cause: str = ""  # name of this night's root cause
    written: AllCausesScript | None = None  # set only if the level has causes
    hash: str = ""  # see `hashing.compute_level_hash`
    source: str = ""  # the file's text, so that a replay can carry it
    path: str = ""  # where it was read from, for messages
    shipped: bool = False
    campaign: str = ON_CALL_CAMPAIGN  # the id of its pack
    warnings: tuple[Problem, ...] = field(default=(), compare=False)  # for keys that have no effect
    forecast: Annotated[
        tuple[Announcement, ...],
        FileKey("forecast", tr_lazy("forecast.key"), takes=tr_lazy("reference.a-list"), hashed=False),
    ] = ()
    branch: Branch | None = None  # set for a side level of its pack
    units: Annotated[
        tuple[UnitSpec, ...],
        Shorthand(expand_units, UNIT_SCHEMA),
        FileKey("unit", tr_lazy("unit.key"), takes="`room`, `{one: loaf, many: loaves}`", hashed=False),
    ] = ()
    placement: PlacementRules | None = None  # from `plan.place`; in a run's level, `cluster` has that run's layout
    drill: Annotated[SwitchField, FileKey("drill", tr_lazy("drill.key"))] = False
    hazards: Hazards = field(default=Hazards(), metadata=UNSTORED)
    forced: Scenario | None = field(default=None, metadata=UNSTORED)  # it replaces the one that a seed selects

    @classmethod
    def of_file(cls, **keys: Any) -> Self:
        """Build a level from its file's keys. A plan with placement opens the knobs that placement adds."""
        plan: PlanRules = keys.pop("plan_knobs")
        added: dict[str, object] = {}
        for offer in keys["offers"]:
            added |= placement_knobs(STRATEGIES[offer.strategy], plan.placement)
        others = (name for name in plan.knobs if name not in added)
        return cls(**keys, plan_knobs=(*added, *others), placement=plan.placement)

    @property
    def words(self) -> LevelWords:
        """The units and nouns that messages about this level use."""
        units = tuple(unit.resolve(self.workload.kind) for unit in self.units)
        workloads = [part.workload.kind for part in self.products or (self,)]
        return build_level_words(units, self.debrief.nouns, workloads)

    @property
    def effective_faults(self) -> tuple[Fault, ...]:
        """`faults`, without those that hit nothing because a region is empty."""
        if not self.cluster.client_failover:
            return self.faults
        topology = self.cluster.topology
        return tuple(fault for fault in self.faults if not hits_nothing(fault, topology))

    @property
    def is_attack(self) -> bool:
        """Whether this is a puzzle plus an attacker's faults, for another player to defend with moves."""
        return self.puzzle_spec is not None and bool(self.faults and self.moves.allow)

    @property
    def is_puzzle(self) -> bool:
        """Whether this is a puzzle for the player to attack."""
        return self.puzzle_spec is not None and not self.is_attack

    @property
    def stars_at(self) -> tuple[int, int]:
        """The score thresholds of the second and third star on this night. Its cause may raise the third."""
        two, three = self.score.stars
        return two, next((cause.third_star for cause in self.causes if cause.name == self.cause), 0) or three

    @property
    def stars_on_any_night(self) -> tuple[int, ...]:
        """The second star's threshold, then every possible one of the third. This does not reveal the night's cause."""
        return self.score.stars[0], *self.third_stars({cause.name for cause in self.causes})

    def third_stars(self, causes: Container[str]) -> list[int]:
        """Return the distinct thresholds of the third star under these causes, lowest first."""
        three = self.score.stars[1]
        return sorted({cause.third_star or three for cause in self.causes if cause.name in causes} or {three})

    @property
    def timeout_us(self) -> dict[str, int]:
        """The client timeout by operation class: twice the deadline, and at least 1 s."""
        return {operation: max(1_000_000, 2 * deadline) for operation, deadline in self.deadline_us.items()}


PRODUCTS_KEY = "products"
PER_PRODUCT_LEVEL_KEYS = ("workload", "strategies", "deadline", "score")


def has_traffic(level: Level) -> bool:
    return any(step.milli for region in level.cluster.regions for step in region.clients)
