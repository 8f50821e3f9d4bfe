"""The `Workload` interface: operations, keys, level parameters and checkers.

1. `question` chooses a key and an argument from the arrival's own random numbers and from earlier acknowledgements. It
   draws no random numbers itself.
2. The checker from `online_checker` reports answers that the model forbids, as they complete. `finish` reports
   acknowledged data that is missing at the end, and replicas that disagree.
"""

from __future__ import annotations

from collections.abc import Container, Mapping, Sequence
from dataclasses import dataclass, field
from decimal import Decimal
from enum import Enum
from functools import cached_property
from typing import Any, ClassVar

from capgame.checkers.anomaly import Anomaly, AnomalyKind
from capgame.checkers.final_state import FinalState
from capgame.checkers.history.operation import Operation
from capgame.checkers.messages.phrases import NodeContext, no_context
from capgame.checkers.online import OnlineChecker
from capgame.checkers.weak_models import ObjectModelChecker, SessionGuaranteeChecker
from capgame.i18n import tr_term
from capgame.sim.group import Arrival
from capgame.sim.workloads.arrivals import DRAW_RANGE
from capgame.sim.workloads.copies import CopyReader, reader_for
from capgame.values.applied_attempts import AppliedAttempts
from capgame.values.sequential import SequentialSpec, Tickets
from capgame.values.units import WHOLE_PPM
from capgame.values.write_order import WriteOrder

REAL_TIME_MODELS = ("invariant", "linearizable")
OBJECT_MODELS = (*REAL_TIME_MODELS, "sessions", "eventual")  # for objects other than registers; see `checker_for_model`
# For each model that does not depend on real time, the next weaker one.
WEAKER_MODEL = {"sequential": "causal", "transactional-causal": "causal", "causal": "sessions"}
SESSION_ANOMALIES = frozenset((AnomalyKind.LOST_OWN_WRITE, AnomalyKind.WENT_BACK))
# What an outdated read is called by the real-time models, and by the weaker ones that forbid it.
REAL_TIME_READ_KINDS = frozenset((AnomalyKind.STALE_READ, AnomalyKind.NEW_OLD_INVERSION))
BROKEN_GUARANTEE_KINDS = SESSION_ANOMALIES | {AnomalyKind.LEAK}
OUTDATED_READ_KINDS = REAL_TIME_READ_KINDS | BROKEN_GUARANTEE_KINDS


class ArgumentKind(Enum):
    """The kind of argument that an update takes, for manual requests."""

    UNIQUE = "unique"  # a number that no other update of the run has
    EXISTING = "existing"  # the unique number of an earlier update
    AMOUNT = "amount"
    SWAP = "swap"  # the expected number, and a unique one
    TRANSFER = "transfer"  # another key, and an amount


@dataclass(frozen=True, slots=True)
class WorkloadParameter:
    """A key that a level can give a workload. `takes` is its type; a `default` of None makes it required."""

    name: str
    takes: str  # "count", "fresh", "money", "span", "duration", "rate", "share"
    help: str
    default: str | None = None
    high: int = 10_000


@dataclass(frozen=True, slots=True)
class WorkloadConfig:
    """A level's settings for a workload: the parsed parameters, and the client groups in order."""

    parameters: Mapping[str, Any] = field(default_factory=dict)
    groups: tuple[str, ...] = ()
    shares: Mapping[str, int] = field(default_factory=dict)  # ppm, by operation
    manual: tuple[str, ...] = ()  # the operations of the level's `requests`


@dataclass(frozen=True, slots=True)
class WorkloadVocabulary:
    """The terms used to describe a workload to the player. Sentences are given as message ids."""

    key: str = ""  # the noun for a key, if it has its own: "account"
    past: str = "workloads.past"  # describes a client group that gets stale answers
    # a stale answer, by operation; takes {group}, {where} and {value}
    old: Mapping[str, str] = field(default_factory=dict)
    harms: Mapping[AnomalyKind, str] = field(default_factory=dict)  # describes a number of anomalies, by kind
    keys: str = "keys"  # the parameter that sets the number of keys
    held: str = ""  # a replica's total over all keys, if it can be summed
    free: str = ""  # a replica's remaining share of a divided stock
    shares: tuple[str, str] = ("", "")  # title and note of the table of shares; the note may use {taken}
    money: bool = False  # format its numbers as money
    versions: bool = False  # its values are version numbers
    subject: str = ""  # what a value is shown as, unless the level's `show` says: "cart"; empty to show none
    updates: Mapping[str, str] = field(default_factory=dict)  # counts updates, by operation: "412 sales"
    merging: str = "cards.merges"  # what a CRDT makes of both sides' updates
    siblings: str = "cards.siblings"  # what becomes of concurrent versions


class Workload:
    """The requests that clients send to one service, and the checks on their answers."""

    id: ClassVar[str]
    title: ClassVar[str]
    wrong: ClassVar[str]  # what a wrong answer is, in one line
    wrong_in_brief: ClassVar[str] = ""  # a shorter form of `wrong`, if it needs one
    operations: ClassVar[Mapping[str, str]]  # name -> description; `READ_OPERATIONS` change nothing
    arguments: ClassVar[Mapping[str, ArgumentKind]] = {}  # for the operations that take an argument
    nouns: ClassVar[Mapping[str, tuple[str, str]]] = {}  # singular and plural, if the name is not a noun
    client_settings: ClassVar[tuple[str, ...]] = ("retry", "identity", "roaming")  # those that a level may use
    parameters: ClassVar[tuple[WorkloadParameter, ...]] = ()
    models: ClassVar[tuple[str, ...]] = ("invariant",)  # the models that it can check, default first
    final: ClassVar[str] = "read"  # the operation with which the settle phase reads each key
    final_rounds: ClassVar[int] = 1  # consecutive rounds that must agree; sums can match by chance
    key_prefix: ClassVar[str] = "k"  # the prefix of its keys
    anomalies: ClassVar[frozenset[AnomalyKind]] = frozenset()  # its own kinds, beyond those common to all objects
    # the kinds that its real-time checker reports for answers which only a weaker model's checker catches
    weaker_anomalies: ClassVar[frozenset[AnomalyKind]] = frozenset()
    words: ClassVar[WorkloadVocabulary] = WorkloadVocabulary()
    reader_class: ClassVar[type[CopyReader] | None] = None  # by default, the one for a shipped data type
    takes_locks: ClassVar[bool] = False  # its clients are workers, which run each job under a lock
    needs_order_search: ClassVar[bool] = False  # its online checker passes some histories that aren't linearizable

    sequential: SequentialSpec
    hold_us: int = 0  # how long a request keeps its client busy, apart from the network
    applied_attempts: AppliedAttempts | None = None  # only for sums, and only if the strategy records them
    write_order: WriteOrder | None = None  # only for registers; every built-in strategy fills it

    def __init__(self, demand: WorkloadConfig) -> None:
        self.demand = demand
        self.stocks: tuple[str, ...] = ()  # keys with a non-empty initial value
        self.last_number = 0  # the latest that `next_number` returned
        self.reserved_numbers: set[int] = set()  # numbers used by manual requests
        self.roaming = demand.parameters.get("roaming") is not None  # if so, each group has its own keys
        self._group_keys: dict[str, tuple[str, ...]] = {}  # each group's keys, computed on first use
        hot = demand.parameters.get("hot")
        self._hot_threshold = (
            None if hot is None else hot * DRAW_RANGE // WHOLE_PPM
        )  # draws below this pick the hot key

    @cached_property
    def reader(self) -> CopyReader:
        """Says how a copy shows its updates, what a loss is called, and what a key's limit is."""
        return (self.reader_class or reader_for)(self.sequential)

    @classmethod
    def checked_as(cls, model: str) -> str:
        """Return `model` if this workload can check it, else the nearest weaker one that it can, else the default."""
        while model not in cls.models:
            model = WEAKER_MODEL.get(model, cls.models[0])
        return model

    @classmethod
    def possible_anomalies(cls, model: str) -> frozenset[AnomalyKind]:
        """Return the kinds of anomaly that the checker can report under a model."""
        model = cls.checked_as(model)
        kinds = {AnomalyKind.PHANTOM_READ, AnomalyKind.STALE_READ, *cls.anomalies}
        if cls.final:
            kinds.add(AnomalyKind.DIVERGED_WRITE)
        if model in REAL_TIME_MODELS:
            return frozenset(kinds - SESSION_ANOMALIES - {AnomalyKind.LEAK})
        if model != "sequential":  # its checker gives a read that fits no total order its real-time name
            kinds -= REAL_TIME_READ_KINDS
        if model == "eventual":
            return frozenset(kinds - SESSION_ANOMALIES - {AnomalyKind.LEAK})
        return frozenset((kinds - {AnomalyKind.LEAK} if model == "sessions" else kinds) | SESSION_ANOMALIES)

    @classmethod
    def dearer_models(cls, model: str, prices: Mapping[str, Decimal]) -> list[str]:
        """Return the weaker models that name some wrong answers otherwise, where `prices` lists more for that name."""
        own = cls.possible_anomalies(model) & OUTDATED_READ_KINDS
        dearer: list[str] = []
        for weaker in (name for name in ("causal", "sessions") if name in cls.models):
            names = cls.possible_anomalies(weaker) & OUTDATED_READ_KINDS
            own_prices = [prices.get(kind, 1) for kind in own - names]  # none unless `model` is the stronger one
            if own_prices and any(prices[kind] > min(own_prices) for kind in names & prices.keys()):
                dearer.append(weaker)
        return dearer

    @classmethod
    def charged_anomalies(cls, model: str, prices: Mapping[str, Decimal]) -> frozenset[AnomalyKind]:
        """Return `possible_anomalies`, and the kinds that the model takes over from weaker ones."""
        kinds = cls.possible_anomalies(model)
        if cls.checked_as(model) in REAL_TIME_MODELS:
            kinds |= cls.weaker_anomalies
        for weaker in cls.dearer_models(model, prices):
            kinds |= {kind for kind in cls.possible_anomalies(weaker) & OUTDATED_READ_KINDS if kind in prices}
        return kinds

    @classmethod
    def noun(cls, f: str) -> str:
        """Return the translated noun for an operation: "withdrawal"."""
        return tr_term(cls.nouns[f][0] if f in cls.nouns else f)

    @classmethod
    def plural(cls, f: str) -> str:
        """Return the translated plural noun for an operation."""
        return tr_term(cls.nouns[f][1] if f in cls.nouns else f"{f}s")

    @classmethod
    def number_in(cls, f: str, argument: Any) -> int | None:
        """Return the unique number that an operation writes, or None if it writes none."""
        kind = cls.arguments.get(f)
        if kind is ArgumentKind.SWAP and isinstance(argument, tuple):
            return int(argument[1])
        return argument if kind is ArgumentKind.UNIQUE and isinstance(argument, int) else None

    def next_number(self) -> int:
        """Return a number that no other update of the run has."""
        self.last_number += 1
        while self.last_number in self.reserved_numbers:
            self.last_number += 1
        return self.last_number

    def expects(self, f: str) -> bool:
        """Return whether the background traffic or a manual request has this operation."""
        return bool(self.demand.shares.get(f)) or f in self.demand.manual

    def question(self, arrival: Arrival, group: str, process: int) -> tuple[str, Any]:
        """Return the key and argument (None for a read) for an arrival that `process` of `group` will send."""
        raise NotImplementedError

    def completed(self, op: Operation) -> None:
        """Observe a completed operation, so that later requests can depend on it."""

    def forget(self, reservation: Operation) -> None:
        """Keep later requests from depending on an update that the operator is refunding."""

    def online_checker(self, model: str, context: NodeContext = no_context) -> OnlineChecker:
        """Return an online checker for one of `models`."""
        raise NotImplementedError

    def register_operations(self, op: Operation) -> tuple[Operation, ...]:
        """Return the operation as `write_order` knows it: one operation for each register that it touches."""
        return (op,)

    def checker_parameters(self, model: str) -> dict[str, Any]:
        """Return what `capgame check` needs besides the level's parameters to judge a history as the run did."""
        return {}

    def finish(self, ending: FinalState) -> list[Anomaly]:
        """Return the anomalies in the replicas' final state, each once and in a deterministic order."""
        raise NotImplementedError

    def unexplained_answers(
        self, ending: FinalState, anomalies: Sequence[Anomaly], *, allows_overbooking: bool, refunds: Container[int]
    ) -> list[Anomaly]:
        """Return what a search finds not to be linearizable, on the keys that have none of the `anomalies`.

        `refunds` has the ids of the operator's cancellations.
        """
        if not self.needs_order_search:
            return []
        from capgame.checkers.search.unexplained import ObjectRules, find_unexplained_answers

        ignores_limit = allows_overbooking and isinstance(self.sequential, Tickets)
        rules = ObjectRules(self.sequential, ignores_limit, refunds, self.applied_attempts)
        return find_unexplained_answers(ending.operations, rules, anomalies, ending.context)

    def pick(self, draw: int, group: str) -> str:
        """Map a random `draw` to one of the group's keys: uniformly, except that the first key may be hot."""
        keys = self._group_keys.get(group) or self._assign_keys(group)
        if self._hot_threshold is None or len(keys) == 1:
            return keys[draw * len(keys) // DRAW_RANGE]
        return keys[
            0
            if draw < self._hot_threshold
            else 1 + (draw - self._hot_threshold) * (len(keys) - 1) // (DRAW_RANGE - self._hot_threshold)
        ]

    def _assign_keys(self, group: str) -> tuple[str, ...]:
        """Compute and cache a group's keys. With roaming, each group has its own unless there are too few."""
        count, groups = self.demand.parameters[self.words.keys], self.demand.groups
        shared = not self.roaming or len(groups) > count
        numbers = range(count) if shared else range(groups.index(group), count, len(groups))
        self._group_keys[group] = keys = tuple(f"{self.key_prefix}{number}" for number in numbers)
        return keys


def checker_for_model(
    model: str, strict: OnlineChecker, sessions: SessionGuaranteeChecker | None, context: NodeContext
) -> OnlineChecker:
    """Return the checker for one of `OBJECT_MODELS`, given the object's real-time checker `strict`."""
    allows_stale = model not in REAL_TIME_MODELS
    if sessions is None and not allows_stale:
        return strict
    return ObjectModelChecker(strict, None if model == "eventual" else sessions, context, allows_stale=allows_stale)
