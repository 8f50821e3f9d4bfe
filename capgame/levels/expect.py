"""Expectations: what a play claims about its run, one sentence each.

Grammar, words apart by blanks:

    PATH OP VALUE             on the result of the run:      counts.stale-read >= 20
    AT FUNCTION OP VALUE      on the world at an instant:    24s served(eu, 2s) >= 99%

AT may be told from a page of the night: `page 1 + 4s leader is n2`.
OP is one of `is`, `is not`, `<`, `<=`, `>`, `>=`. PATH is a key of the result, dotted; `uptime` and `truth` alone mean
their value. FUNCTION is `leader`, `primary`, `term(NODE)`, `served(GROUP, WINDOW)`, `wrong(WINDOW)`, `alive(NODE)`,
`queue(NODE)`.
VALUE is a share (`99%`), a number, or a word; `none` is what is not there.

Numbers are compared exactly, as fractions: 100% is not 99.99999%.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from enum import Enum
from fractions import Fraction
from typing import Protocol, TypeAlias

from capgame.errors import BadInput, Problem, nearest
from capgame.levels.workload_key import ANOMALIES, CONTRACTS
from capgame.nemesis.cuts import LETTER
from capgame.values.units import WHOLE_PPM, on_night, parse_duration, parse_instant, parse_share
from capgame.words import say

Value: TypeAlias = Fraction | str | None
Argument: TypeAlias = str | int


class Kind(Enum):
    """What a subject is measured in."""

    SHARE = "share"
    NUMBER = "number"
    WORD = "word"
    ANSWER = "answer"


class World(Protocol):
    """The world at an instant, as far as timed expectations ask. Windows end at that instant; microseconds."""

    def leader(self) -> str | None:
        """The node that leads with the highest term, if any."""

    def primary(self) -> str | None:
        """The node that is primary in the highest epoch, if any."""

    def term(self, node: str) -> int:
        """The node's term or epoch."""

    def served(self, group: str, window_us: int) -> int | None:
        """The share (ppm) of the group's operations of the window that were served; None where it offered none."""

    def wrong(self, window_us: int) -> int:
        """How many wrong answers were charged in the window."""

    def alive(self, node: str) -> bool:
        """Whether the node runs: neither crashed nor paused."""

    def queue(self, node: str) -> int:
        """How many operations wait at the node or are being served; 0 where they take no time."""


@dataclass(frozen=True, slots=True)
class Held:
    """The claim is true."""


@dataclass(frozen=True, slots=True)
class Failed:
    """The claim is false: what was expected, and what the run has instead."""

    expected: str
    got: str
    figure: str = field(default="", compare=False)  # would make it true in the place of its own; empty: none should

    def __str__(self) -> str:
        return say("loader.expected-got", expected=self.expected, got=self.got)


Judgement: TypeAlias = Held | Failed

# The result's keys that a claim may name, and what each is measured in.
PATHS: dict[str, Kind] = {
    "outcome": Kind.WORD,
    "stars": Kind.NUMBER,
    "score": Kind.NUMBER,
    "offer": Kind.WORD,
    "strategy": Kind.WORD,
    "seed": Kind.WORD,
    "digest": Kind.WORD,
    "history_digest": Kind.WORD,
    "events": Kind.NUMBER,
    "virtual_s": Kind.NUMBER,
    "uptime.value": Kind.SHARE,
    "uptime.slo": Kind.SHARE,
    **{f"uptime.{name}": Kind.NUMBER for name in ("points", "spent", "budget")},
    **{f"uptime.{name}": Kind.NUMBER for name in ("offered", "in_time", "late", "refused", "unanswered")},
    **{f"uptime.ceilings.{name}": Kind.SHARE for name in ("majority", "one_history", "any_replica")},
    "truth.value": Kind.SHARE,
    "truth.slo": Kind.SHARE,
    **{f"truth.{name}": Kind.NUMBER for name in ("points", "spent", "budget", "answered", "charged")},
    **{f"counts.{kind}": Kind.NUMBER for kind in ANOMALIES},
    **{f"contracts.{name}": Kind.WORD for name in CONTRACTS},
}
SHORT = {"uptime": "uptime.value", "truth": "truth.value"}

# What can be asked of an instant: the names of its arguments, and what it is measured in.
FUNCTIONS: dict[str, tuple[tuple[str, ...], Kind]] = {
    "leader": ((), Kind.WORD),
    "primary": ((), Kind.WORD),
    "term": (("node",), Kind.NUMBER),
    "served": (("group", "window"), Kind.SHARE),
    "wrong": (("window",), Kind.NUMBER),
    "alive": (("node",), Kind.ANSWER),
    "queue": (("node",), Kind.NUMBER),
}

ORDERS = ("<", "<=", ">", ">=")

_SENTENCE = re.compile(
    r"(?:(?P<at>-?[0-9]\S*) +)?(?P<subject>[A-Za-z][\w.-]*)(?P<call> *\([^()]*\))?"
    r" *(?P<op>\bis not\b|\bis\b|<=|>=|<|>) *(?P<value>\S(?:.*\S)?)"
)
_NUMBER = re.compile(r"-?[0-9]{1,12}(?:\.[0-9]{1,9})?")
_WORD = re.compile(rf"(?!_){LETTER}(?:{LETTER}|[.-])*")


@dataclass(frozen=True, slots=True)
class Expectation:
    """One claim. With `at` it is judged at that instant, else on the result."""

    text: str
    at: int | None  # microseconds
    subject: str  # a key of PATHS, or of FUNCTIONS
    arguments: tuple[Argument, ...]  # of a function: names, and windows in microseconds
    op: str
    value: Value  # shares and numbers as fractions; None is `none`

    @classmethod
    def parse(cls, text: str, rings: Sequence[int] | None = ()) -> Expectation:
        """The claim a sentence makes, or BadInput. `rings` are the night's pages, as `on_night` takes them."""
        found = _SENTENCE.fullmatch(on_night(text, rings, "expectation").strip())
        if found is None:
            # In a YAML list the comma of `served(eu, 2s)` ends the text, unless there are quotes around it.
            advice = (
                say("loader.quote-this", text='"24s served(eu, 2s) >= 99%"')
                if text.count("(") != text.count(")")
                else say("loader.expect-advice")
            )
            raise BadInput(Problem("expectation", text, say("loader.an-expectation"), advice))
        if found["at"] is None and found["call"] is None and found["subject"] not in ("leader", "primary"):
            return _on_result(text, found)
        return _at_instant(text, found)

    def judge(self, result: object) -> Judgement:
        """Whether the result of a run keeps the claim (for claims without `at`)."""
        assert self.at is None, f"{self.text} is about an instant"
        return self._compare(_as_value(_look_up(result, self.subject)), PATHS[self.subject])

    def judge_at(self, world: World) -> Judgement:
        """Whether the world keeps the claim; to be asked at the instant `at`."""
        assert self.at is not None, f"{self.text} is about the result"
        return self._compare(_as_value(_ask(world, self.subject, self.arguments)), FUNCTIONS[self.subject][1])

    def _compare(self, got: Value, kind: Kind) -> Judgement:
        if _holds(got, self.op, self.value):
            return Held()
        return Failed(self.text, _show(got, kind), "" if self.subject == "stars" else _figure(got, self.op, kind))


def _on_result(text: str, found: re.Match[str]) -> Expectation:
    path = SHORT.get(found["subject"], found["subject"])
    if path not in PATHS:
        raise BadInput(Problem("path", found["subject"], say("loader.a-result-key"), nearest(path, PATHS)))
    return Expectation(text, None, path, (), *_claim(found, PATHS[path]))


def _at_instant(text: str, found: re.Match[str]) -> Expectation:
    name = found["subject"]
    if name not in FUNCTIONS:
        raise BadInput(Problem("function", name, say("loader.a-function"), nearest(name, FUNCTIONS)))
    if found["at"] is None:
        advice = say("loader.example", example=f"`24s {text}`")
        raise BadInput(Problem("expectation", text, say("loader.no-instant"), advice))
    names, kind = FUNCTIONS[name]
    arguments = _arguments(name, names, found["call"])
    return Expectation(text, parse_instant(found["at"]), name, arguments, *_claim(found, kind))


def _arguments(name: str, names: tuple[str, ...], call: str | None) -> tuple[Argument, ...]:
    inside = call.strip().strip("()").strip() if call else ""
    given = [part.strip() for part in inside.split(",")] if inside else []
    shape = f"{name}({', '.join(names)})" if names else name
    if len(given) != len(names) or not all(given):
        raise BadInput(Problem(name, inside or "nothing", shape, say("loader.write", example=shape)))
    return tuple(_argument(text, kind) for text, kind in zip(given, names, strict=True))


def _argument(text: str, kind: str) -> Argument:
    return parse_duration(text, "window") if kind == "window" else text


def _claim(found: re.Match[str], kind: Kind) -> tuple[str, Value]:
    """The operator and the value, where both fit what is measured."""
    op, text = found["op"], found["value"]
    if op in ORDERS and (kind in (Kind.WORD, Kind.ANSWER) or text == "none"):
        raise BadInput(Problem("operator", op, say("loader.no-order", found=found["subject"]), say("loader.is-advice")))
    return op, _value(text, kind)


def _value(text: str, kind: Kind) -> Value:
    if text == "none":
        return None
    match kind:
        case Kind.SHARE:
            return Fraction(parse_share(text), WHOLE_PPM)
        case Kind.NUMBER if _NUMBER.fullmatch(text):
            return Fraction(text)
        case Kind.ANSWER if text in ("yes", "no"):
            return text
        case Kind.WORD if _WORD.fullmatch(text):
            return text
    raise BadInput(Problem("value", text, say(f"loader.kind-{kind.value}"), say("loader.compare-advice")))


def _look_up(result: object, path: str) -> object:
    """What the result has at a path of attributes and keys; an anomaly that it does not count was not found once."""
    at = result
    for step in path.split("."):
        at = at.get(step) if isinstance(at, Mapping) else getattr(at, step, None)
    return 0 if at is None and path.startswith("counts.") else at


def _ask(world: World, name: str, arguments: tuple[Argument, ...]) -> object:
    match name, arguments:
        case "leader", ():
            return world.leader()
        case "primary", ():
            return world.primary()
        case "term", (str(node),):
            return world.term(node)
        case "served", (str(group), int(window_us)):
            ppm = world.served(group, window_us)
            return None if ppm is None else Fraction(ppm, WHOLE_PPM)
        case "wrong", (int(window_us),):
            return world.wrong(window_us)
        case "alive", (str(node),):
            return world.alive(node)
        case "queue", (str(node),):
            return world.queue(node)
    raise AssertionError(f"{name}{arguments} was never parsed")


def _as_value(found: object) -> Value:
    match found:
        case None | Fraction():
            return found
        case bool():
            return "yes" if found else "no"
        case int() | float():
            # 0.93 as it is printed: what a person compares with, not the nearest binary number.
            return Fraction(str(found))
    return str(found)


def _holds(got: Value, op: str, value: Value) -> bool:
    if op == "is":
        return got == value
    if op == "is not":
        return got != value
    if not isinstance(got, Fraction) or not isinstance(value, Fraction):
        return False
    return {"<": got < value, "<=": got <= value, ">": got > value, ">=": got >= value}[op]


def _figure(got: Value, op: str, kind: Kind) -> str:
    """What a claim with this operator could compare with today: a round figure on the right side of what there is. None
    that would be true of every run, or of what is no number."""
    if not isinstance(got, Fraction) or op == "is not":
        return ""
    step = Fraction(1, 1_000) if kind is Kind.SHARE else Fraction(1)
    if op == "is":
        figure, empty = got, False
    elif op in (">", ">="):
        figure = (got // step if op == ">=" else -(-got // step) - 1) * step
        empty = figure < 0 or (op == ">=" and not figure)
    else:
        figure = (-(-got // step) if op == "<=" else got // step + 1) * step
        empty = kind is Kind.SHARE and (figure > 1 or (op == "<=" and figure == 1))
    text = _show(figure, kind)
    return "" if empty or _value(text, kind) != figure else text


def _show(got: Value, kind: Kind) -> str:
    if got is None:
        return "none"
    if not isinstance(got, Fraction):
        return got
    if kind is Kind.SHARE:
        return f"{_decimal(got * 100)}%"
    return _decimal(got)


def _decimal(number: Fraction) -> str:
    return str(number.numerator) if number.denominator == 1 else f"{float(number):.6g}"
