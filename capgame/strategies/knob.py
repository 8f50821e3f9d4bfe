"""Knobs: a strategy's settings. Screens, commands, the level schema and the help all use the same declaration."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from enum import Enum
from typing import Any, Protocol

from capgame.errors import BadInput, Problem, suggest_name
from capgame.i18n import tr
from capgame.values.units import format_duration, parse_duration, parse_whole_number

KnobValue = str | int | bool | tuple[tuple[str, int], ...]

SWITCH_VALUES = {"on": True, "off": False}
OFF = "off"
ANY_VALUE = "any value"  # wildcard key for `risks` and `leaves`; never a real value
MAX_SINGLE_STEPS = 20  # a count with a wider range steps through round numbers only
DURATION_STEPS = ("100ms", "200ms", "300ms", "500ms", "700ms", "1s", "1500ms", "2s", "3s", "5s", "10s")


class FailureMode(Enum):
    """What can go wrong for a request: nothing worse than a delay, no answer, or a wrong answer."""

    NONE = "none"
    UNANSWERED = "unanswered"
    WRONG = "wrong"


@dataclass(frozen=True, slots=True)
class Risk:
    """The risk of a knob value: a short sentence, and the failure mode that it can cause."""

    text: str
    failure_mode: FailureMode = FailureMode.NONE


class TypedKnob[V](Protocol):
    """A knob typed by the result of its `parse`, so that `self.knob(TIMEOUT)` is known to be an int."""

    @property
    def name(self) -> str: ...

    @property
    def default(self) -> str: ...

    @property
    def opt_in(self) -> bool: ...

    def parse(self, text: str) -> V: ...


@dataclass(frozen=True, slots=True, kw_only=True)
class Knob:
    """The declaration of a setting. Subclasses define the kind of value.

    A `live` knob can be changed while the cluster runs, if the level allows it. `risks` maps a value, as text, to its
    risk; the key `ANY_VALUE` covers the rest. `leaves` maps a value that weakens the strategy's guarantee to the
    guarantee that remains; there `ANY_VALUE` covers every value except the default.

    An `opt_in` knob appears in results and on screen only in levels that use it, and the fuzzer leaves it alone. Adding
    one therefore changes nothing for existing levels and seeds.
    """

    name: str
    help: str
    default: str
    live: bool = True
    risks: Mapping[str, Risk] = field(default_factory=dict)
    leaves: Mapping[str, str] = field(default_factory=dict)
    needs: str = ""  # the level feature that it requires: "locks", "monitor", "witness", "directory" or "capacity"
    opt_in: bool = False

    @property
    def takes(self) -> str:
        """A description of the accepted values, for help and error messages."""
        raise NotImplementedError

    def of[V](self: TypedKnob[V], knobs: Mapping[str, Any]) -> V:
        """Return this knob's value from a mapping of all knob values. An opt-in knob may be missing from it."""
        if self.opt_in and self.name not in knobs:
            return self.parse(self.default)
        value: V = knobs[self.name]
        return value

    def risk(self, value: KnobValue) -> Risk | None:
        return self.risks.get(self.show(value)) or self.risks.get(ANY_VALUE)

    def left_of_promise(self, text: str) -> str:
        """Return the weakened guarantee at the value `text`, or "" if the full guarantee holds."""
        return self.leaves.get(text) or ("" if text == self.default else self.leaves.get(ANY_VALUE, ""))

    def steps(self, nodes: Sequence[str]) -> tuple[str, ...]:
        """Return the values that the interface steps through, as text, from lowest to highest."""
        raise NotImplementedError

    def parse(self, text: str) -> KnobValue:
        """Parse a value. Raise BadInput if it is invalid."""
        raise NotImplementedError

    def show(self, value: KnobValue) -> str:
        """Format a value so that `parse` can read it back."""
        return str(value)

    def _invalid(self, text: str, advice: str = "") -> BadInput:
        return BadInput(Problem(self.name, text, self.takes, advice or self.help))


@dataclass(frozen=True, slots=True, kw_only=True)
class Choice(Knob):
    """One of a fixed set of words."""

    words: tuple[str, ...]

    @property
    def takes(self) -> str:
        return tr("strategies.takes-choice", words=", ".join(self.words))

    def parse(self, text: str) -> str:
        if text not in self.words:
            raise self._invalid(text, suggest_name(text, self.words))
        return text

    def steps(self, nodes: Sequence[str]) -> tuple[str, ...]:
        return self.words


@dataclass(frozen=True, slots=True, kw_only=True)
class Switch(Knob):
    """A boolean, written `on` or `off`."""

    @property
    def takes(self) -> str:
        return tr("strategies.takes-switch")

    def parse(self, text: str) -> bool:
        if text not in SWITCH_VALUES:
            raise self._invalid(text)
        return SWITCH_VALUES[text]

    def show(self, value: KnobValue) -> str:
        return "on" if value else "off"

    def steps(self, nodes: Sequence[str]) -> tuple[str, ...]:
        return ("off", "on")


@dataclass(frozen=True, slots=True, kw_only=True)
class Duration(Knob):
    """A duration within bounds, in microseconds."""

    low_us: int
    high_us: int

    @property
    def takes(self) -> str:
        return tr("strategies.takes-time", low_us=format_duration(self.low_us), high_us=format_duration(self.high_us))

    def parse(self, text: str) -> int:
        us = parse_duration(text, self.name)
        if not self.low_us <= us <= self.high_us:
            raise self._invalid(text)
        return us

    def show(self, value: KnobValue) -> str:
        assert isinstance(value, int), "a length of time is in microseconds"
        return format_duration(value)

    def steps(self, nodes: Sequence[str]) -> tuple[str, ...]:
        candidates = {parse_duration(text) for text in (*DURATION_STEPS, self.default)}
        return tuple(format_duration(us) for us in sorted(candidates) if self.low_us <= us <= self.high_us)


@dataclass(frozen=True, slots=True, kw_only=True)
class Interval(Duration):
    """The period of a recurring action, in microseconds. `off` disables it and parses to 0."""

    @property
    def takes(self) -> str:
        return tr(
            "strategies.takes-interval",
            low_us=format_duration(self.low_us),
            high_us=format_duration(self.high_us),
            off=OFF,
        )

    def parse(self, text: str) -> int:
        return 0 if text == OFF else Duration.parse(self, text)

    def show(self, value: KnobValue) -> str:
        return Duration.show(self, value) if value else OFF

    def steps(self, nodes: Sequence[str]) -> tuple[str, ...]:
        return (OFF, *Duration.steps(self, nodes))


@dataclass(frozen=True, slots=True, kw_only=True)
class Count(Knob):
    """An integer within bounds."""

    low: int
    high: int
    counts: str = ""  # the quantity that limits useful values, if any: "nodes" or "stock"
    at_most: str = ""  # the name of another count; the strategy uses that one's value if it is lower

    @property
    def takes(self) -> str:
        return tr("strategies.takes-count", low=self.low, high=self.high)

    def parse(self, text: str) -> int:
        number = parse_whole_number(text, self.low, self.high)
        if number is None:
            raise self._invalid(text)
        return number

    def steps(self, nodes: Sequence[str]) -> tuple[str, ...]:
        if self.high - self.low <= MAX_SINGLE_STEPS:
            high = max(self.low, min(self.high, len(nodes))) if self.counts == "nodes" else self.high
            return tuple(map(str, sorted({*range(self.low, high + 1), int(self.default)})))
        round_numbers = {digit * 10**zeros for zeros in range(9) for digit in (1, 2, 5)}
        candidates = {self.low, self.high, int(self.default), *round_numbers}
        return tuple(str(number) for number in sorted(candidates) if self.low <= number <= self.high)


@dataclass(frozen=True, slots=True, kw_only=True)
class NodeName(Knob):
    """The name of a node, or "" to let the strategy choose. `parse_knob` checks that the node exists."""

    @property
    def takes(self) -> str:
        return tr("strategies.takes-node")

    def parse(self, text: str) -> str:
        return text

    def steps(self, nodes: Sequence[str]) -> tuple[str, ...]:
        return tuple(nodes)


@dataclass(frozen=True, slots=True, kw_only=True)
class Shares(Knob):
    """Weights by region or node, such as `us:50 eu:50`, or `even`. `parse_knob` checks that the names exist."""

    @property
    def takes(self) -> str:
        return tr("strategies.takes-shares")

    def parse(self, text: str) -> tuple[tuple[str, int], ...]:
        if text == "even":
            return ()
        parts = []
        for word in text.split():
            name, _, part = word.partition(":")
            if not name or not part.isascii() or not part.isdigit() or len(part) > 6:
                raise self._invalid(word)
            parts.append((name, int(part)))
        if not parts or len(dict(parts)) < len(parts) or not sum(part for _, part in parts):
            raise self._invalid(text)
        return tuple(parts)

    def show(self, value: KnobValue) -> str:
        return " ".join(f"{name}:{part}" for name, part in value) if isinstance(value, tuple) and value else "even"

    def steps(self, nodes: Sequence[str]) -> tuple[str, ...]:
        return ("even", *(f"{node}:1" for node in nodes))


def declare_knobs(*knobs: Knob) -> dict[str, Knob]:
    """Index knobs by name, in display order."""
    return {knob.name: knob for knob in knobs}


def find_capped_counts(knobs: Mapping[str, Knob], texts: Mapping[str, str]) -> Iterator[Problem]:
    """Yield a complaint for each count that exceeds its `at_most`. A knob not in `texts` has its default."""
    for knob in knobs.values():
        if isinstance(knob, Count) and knob.at_most:
            value, cap = (knobs[name].parse(texts.get(name, knobs[name].default)) for name in (knob.name, knob.at_most))
            if isinstance(value, int) and isinstance(cap, int) and value > cap:
                complaint = tr("unused.capped", value=value, other=knob.at_most, cap=cap)
                yield Problem(knob.name, "", complaint, missing=True)


def parse_knob(knobs: dict[str, Knob], name: str, text: str, regions: Mapping[str, Sequence[str]]) -> KnobValue:
    """Parse a value of the knob `name`. `regions` maps each region to its nodes that store data.

    Raise BadInput for an unknown knob, an invalid value, or a value naming a node or region that stores no data.
    """
    if name not in knobs:
        raise BadInput(Problem("knob", name, tr("strategies.a-knob"), suggest_name(name, knobs)))
    knob = knobs[name]
    nodes = [node for region_nodes in regions.values() for node in region_nodes]
    if isinstance(knob, NodeName) and text and text not in nodes:
        raise BadInput(Problem(name, text, knob.takes, suggest_name(text, nodes)))
    value = knob.parse(text)
    if isinstance(knob, Shares) and isinstance(value, tuple):
        valid_names = (*regions, *nodes)
        for owner, _ in value:
            if owner not in valid_names:
                raise BadInput(
                    Problem(name, owner, tr("strategies.a-place-with-data"), suggest_name(owner, valid_names))
                )
    return value
