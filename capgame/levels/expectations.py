"""The language of claims (expectations) that a play makes about its run.

Grammar, with words separated by spaces:

    PATH OP VALUE             on the result of the run:        counts.stale-read >= 20
    AT FUNCTION OP VALUE      on the cluster at an instant:    24s served(eu, 2s) >= 99%

- AT may be relative to a page: `page 1 + 4s leader is n2`.
- OP is `is`, `is not`, `<`, `<=`, `>` or `>=`.
- PATH is a dotted key of the result. `uptime` and `correctness` alone mean their `value`. The result stores
  `correctness` as `truth`, and claims accept both names. They also accept `availability` for `uptime`.
- An answer time's PATH omits the `_us` of its key, because its VALUE has a unit: `latency.regions.eu.p99 < 200ms`.
- FUNCTION is `leader`, `primary`, `term(NODE)`, `served(GROUP, WINDOW)`, `wrong(WINDOW)`, `alive(NODE)` or
  `queue(NODE)`.
- VALUE is a percentage, a number, a duration, a word, or `none` for an absent value. After `is` and `is not` it must be
  a value that the subject can have, because a typo such as `outcome is not lose` could never fail.

Numbers are compared exactly, as fractions: 100% is not 99.99999%. `validation/claims.py` checks the names in a claim
against a level.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from enum import Enum
from fractions import Fraction
from typing import Protocol

from capgame.errors import BadInput, Problem, suggest_name
from capgame.i18n import tr
from capgame.levels.schema.vocabulary import ANOMALY_NAMES, CONTRACT_NAMES
from capgame.sim.nemesis.partitions.parser import LETTER_PATTERN
from capgame.values.page_instants import resolve_page_instant
from capgame.values.seed import canonical_seed
from capgame.values.units import MILLISECOND_US, WHOLE_PPM, format_duration, parse_duration, parse_instant, parse_share

type ClaimValue = Fraction | str | None
type ClaimArgument = str | int


class ValueKind(Enum):
    """The type of a claim's subject. SHARE is a percentage and ANSWER is `yes` or `no`."""

    SHARE = "share"
    NUMBER = "number"
    DURATION = "duration"
    WORD = "word"
    ANSWER = "answer"


class WorldProbe(Protocol):
    """The queries that timed claims make of a running cluster. Windows end at the current instant."""

    def leader(self) -> str | None:
        """Return the leader with the highest term, or None."""

    def primary(self) -> str | None:
        """Return the primary with the highest epoch, or None."""

    def term(self, node: str) -> int:
        """Return the node's term or epoch."""

    def served(self, group: str, window_us: int) -> int | None:
        """Return the share (ppm) of the group's operations in the window that were served; None if it sent none."""

    def wrong(self, window_us: int) -> int:
        """Return the number of wrong answers charged in the window."""

    def alive(self, node: str) -> bool:
        """Return whether the node is neither crashed nor paused."""

    def queue(self, node: str) -> int:
        """Return the number of operations queued or in service at the node; 0 if service takes no time."""


@dataclass(frozen=True, slots=True)
class ClaimHeld:
    """The claim is true."""


@dataclass(frozen=True, slots=True)
class ClaimFailed:
    """The claim is false. `expected` is its text and `got` the actual value."""

    expected: str
    got: str
    figure: str = field(default="", compare=False)  # a value that would make the claim true; empty if none is useful

    def __str__(self) -> str:
        return tr("loader.expected-got", expected=self.expected, got=self.got)


type ClaimVerdict = ClaimHeld | ClaimFailed

LATENCY_PATHS = tuple(
    f"latency.{requests}{figure}" for requests in ("", "reads.", "writes.") for figure in ("median", "p99", "mean")
)
REGION_PREFIX = "latency.regions."  # followed by a region's name and the rest of one of the LATENCY_PATHS

# The keys of a result that a claim may name, with their types.
RESULT_PATHS: dict[str, ValueKind] = {
    "outcome": ValueKind.WORD,
    "stars": ValueKind.NUMBER,
    "score": ValueKind.NUMBER,
    "offer": ValueKind.WORD,
    "strategy": ValueKind.WORD,
    "seed": ValueKind.WORD,
    "digest": ValueKind.WORD,
    "history_digest": ValueKind.WORD,
    "events": ValueKind.NUMBER,
    "virtual_s": ValueKind.NUMBER,
    "uptime.value": ValueKind.SHARE,
    "uptime.slo": ValueKind.SHARE,
    **{f"uptime.{name}": ValueKind.NUMBER for name in ("points", "spent", "budget")},
    **{f"uptime.{name}": ValueKind.NUMBER for name in ("offered", "in_time", "late", "refused", "unanswered")},
    **{f"uptime.ceilings.{name}": ValueKind.SHARE for name in ("majority", "one_history", "any_replica")},
    "truth.value": ValueKind.SHARE,
    "truth.slo": ValueKind.SHARE,
    **{f"truth.{name}": ValueKind.NUMBER for name in ("points", "spent", "budget", "answered", "charged")},
    **{f"counts.{kind}": ValueKind.NUMBER for kind in ANOMALY_NAMES},
    **{f"contracts.{name}": ValueKind.WORD for name in CONTRACT_NAMES},
    **dict.fromkeys(LATENCY_PATHS, ValueKind.DURATION),
}
PATH_SHORTHANDS = {"uptime": "uptime.value", "truth": "truth.value"}
# The spellings used in completions and error messages.
SUGGESTED_PATHS = tuple(name.replace("truth", "correctness") for name in (*PATH_SHORTHANDS, *RESULT_PATHS))

# The functions of timed claims: their parameter names and their result type.
PROBE_FUNCTIONS: dict[str, tuple[tuple[str, ...], ValueKind]] = {
    "leader": ((), ValueKind.WORD),
    "primary": ((), ValueKind.WORD),
    "term": (("node",), ValueKind.NUMBER),
    "served": (("group", "window"), ValueKind.SHARE),
    "wrong": (("window",), ValueKind.NUMBER),
    "alive": (("node",), ValueKind.ANSWER),
    "queue": (("node",), ValueKind.NUMBER),
}

PENDING = "pending"  # the outcome of a run that was stopped
ALLOWED_WORDS = {
    "outcome": ("won", "lost", PENDING),
    **{f"contracts.{name}": ("kept", "broken") for name in CONTRACT_NAMES},
}
MAXIMUM_VALUES = {"stars": 3, "score": 1000, "uptime.points": 1000, "truth.points": 1000}
FRACTIONAL_PATHS = ("virtual_s", "uptime.spent", "uptime.budget", "truth.spent", "truth.budget", "truth.charged")
OPTIONAL_SUBJECTS = (
    "leader",
    "primary",
    "served",
    *(path for path in RESULT_PATHS if path.startswith("uptime.ceilings.")),
    *LATENCY_PATHS,
)

# What a suggested value is rounded to, if not to a whole number.
FIGURE_STEPS = {ValueKind.SHARE: Fraction(1, 1_000), ValueKind.DURATION: Fraction(MILLISECOND_US)}

ORDERING_OPERATORS = ("<", "<=", ">", ">=")

_SENTENCE = re.compile(
    rf"(?:(?P<at>-?[0-9]\S*) +)?(?P<subject>[A-Za-z](?:{LETTER_PATTERN}|[.-])*)(?P<call> *\([^()]*\))?"
    r" *(?P<op>\bis not\b|\bis\b|<=|>=|<|>) *(?P<value>\S(?:.*\S)?)"
)
_NUMBER = re.compile(r"-?[0-9]{1,12}(?:\.[0-9]{1,9})?")
_DIGEST = re.compile(r"[0-9a-f]{16}")
_WORD = re.compile(rf"(?!_){LETTER_PATTERN}(?:{LETTER_PATTERN}|[.-])*")


@dataclass(frozen=True, slots=True)
class Expectation:
    """One parsed claim. It is checked at the instant `at`, or against the result if `at` is None."""

    text: str
    at: int | None  # microseconds
    subject: str  # a key of RESULT_PATHS or PROBE_FUNCTIONS
    arguments: tuple[ClaimArgument, ...]  # function arguments: names, and windows in microseconds
    op: str
    value: ClaimValue  # shares, numbers and microseconds as fractions; None is `none`
    region: str = ""  # whose answer time the subject is; empty for all regions

    @classmethod
    def parse(cls, text: str, rings: Sequence[int] | None = ()) -> Expectation:
        """Parse a claim, or raise BadInput. `rings` holds the night's page times, as for `resolve_page_instant`."""
        match = _SENTENCE.fullmatch(resolve_page_instant(text, rings, "expectation").strip())
        if match is None:
            # In a YAML flow list, the comma in an unquoted `served(eu, 2s)` splits the claim in two.
            advice = (
                tr("loader.quote-this", text='"24s served(eu, 2s) >= 99%"')
                if text.count("(") != text.count(")")
                else tr("loader.expect-advice")
            )
            raise BadInput(Problem("expectation", text, tr("loader.an-expectation"), advice))
        if match["at"] is None and match["call"] is None and match["subject"] not in ("leader", "primary"):
            return _parse_result_claim(text, match)
        return _parse_timed_claim(text, match)

    def judge(self, result: object) -> ClaimVerdict:
        """Check an untimed claim against the result of a run."""
        assert self.at is None, f"{self.text} is about an instant"
        scenarios = _list_parts(result, "scenarios")
        if self.subject in LATENCY_PATHS:
            value: object = _look_up_latency(scenarios, _latency_path_in(self.region, self.subject))
        elif self.subject.startswith("counts."):
            value = max(_look_up_count(scenario, self.subject, self.op) for scenario in scenarios)
        elif self.subject.startswith("contracts."):
            value = _look_up_contract(scenarios, self.subject)
        else:
            value = _follow_path(result, self.subject)
        return self._compare(_to_claim_value(value), RESULT_PATHS[self.subject])

    def judge_at(self, world: WorldProbe) -> ClaimVerdict:
        """Check a timed claim. Call this when the simulation has reached `at`."""
        assert self.at is not None, f"{self.text} is about the result"
        return self._compare(
            _to_claim_value(_call_probe(world, self.subject, self.arguments)), PROBE_FUNCTIONS[self.subject][1]
        )

    def always_holds(self, *, stopped: bool = False) -> bool:
        """Return whether no run could falsify the claim, as with `score >= 0`. `stopped` means the run ends early."""
        if self.subject == "outcome":
            return all(map(self.holds_for, (PENDING,) if stopped else ("won", "lost")))
        return self.subject not in OPTIONAL_SUBJECTS and self.holds_for_any_number()

    def holds_for_any_number(self) -> bool:
        """Return whether every possible number meets this bound. The claim still fails if the subject is `none`."""
        if self.op not in ORDERING_OPERATORS:
            return False
        if self.op in (">", ">="):
            return self.holds_for(Fraction(0))
        kind = RESULT_PATHS[self.subject] if self.at is None else PROBE_FUNCTIONS[self.subject][1]
        maximum = 1 if kind is ValueKind.SHARE else MAXIMUM_VALUES.get(self.subject)
        return maximum is not None and self.holds_for(Fraction(maximum))

    def holds_for(self, got: ClaimValue) -> bool:
        return _apply_operator(got, self.op, self.value)

    def _compare(self, got: ClaimValue, kind: ValueKind) -> ClaimVerdict:
        if self.holds_for(got):
            return ClaimHeld()
        return ClaimFailed(
            self.text, _format_value(got, kind), "" if self.subject == "stars" else _suggest_figure(got, self.op, kind)
        )


def _parse_result_claim(text: str, match: re.Match[str]) -> Expectation:
    written = match["subject"]
    if written.partition(".")[0] == "latency":
        return _parse_latency_claim(text, match)
    path = re.sub(r"^correctness(?=\.|$)", "truth", written)
    path = re.sub(r"^availability(?=\.|$)", "uptime", path)
    path = PATH_SHORTHANDS.get(path, path)
    if path not in RESULT_PATHS:
        known = (*PATH_SHORTHANDS, *RESULT_PATHS) if written.startswith("tru") else SUGGESTED_PATHS
        raise BadInput(Problem("path", written, tr("loader.a-result-key"), suggest_name(written, known)))
    return Expectation(text, None, path, (), *_parse_comparison(match, path, RESULT_PATHS[path]))


def _parse_latency_claim(text: str, match: re.Match[str]) -> Expectation:
    written = match["subject"]
    region = ""
    if written.startswith(REGION_PREFIX):
        region = written.removeprefix(REGION_PREFIX).partition(".")[0]
    subjects = {_latency_path_in(region, path): path for path in LATENCY_PATHS}
    if written not in subjects:
        raise BadInput(Problem("path", written, tr("claims.an-answer-time"), tr("claims.answer-time-advice")))
    subject = subjects[written]
    return Expectation(text, None, subject, (), *_parse_comparison(match, subject, ValueKind.DURATION), region)


def _latency_path_in(region: str, path: str) -> str:
    """Return one of the LATENCY_PATHS as it is written for a region. Without a region, return it unchanged."""
    return f"{REGION_PREFIX}{region}{path.removeprefix('latency')}" if region else path


def _parse_timed_claim(text: str, match: re.Match[str]) -> Expectation:
    name = match["subject"]
    if name not in PROBE_FUNCTIONS:
        raise BadInput(Problem("function", name, tr("loader.a-function"), suggest_name(name, PROBE_FUNCTIONS)))
    if match["at"] is None:
        advice = tr("loader.example", example=f"`24s {text}`")
        raise BadInput(Problem("expectation", text, tr("loader.no-instant"), advice))
    names, kind = PROBE_FUNCTIONS[name]
    arguments = _parse_arguments(name, names, match["call"])
    return Expectation(text, parse_instant(match["at"]), name, arguments, *_parse_comparison(match, name, kind))


def _parse_arguments(name: str, names: tuple[str, ...], call: str | None) -> tuple[ClaimArgument, ...]:
    inside = call.strip().strip("()").strip() if call else ""
    texts = [part.strip() for part in inside.split(",")] if inside else []
    signature = f"{name}({', '.join(names)})" if names else name
    if len(texts) != len(names) or not all(texts):
        raise BadInput(Problem(name, inside or "nothing", signature, tr("loader.write", example=signature)))
    return tuple(_parse_argument(text, kind) for text, kind in zip(texts, names, strict=True))


def _parse_argument(text: str, kind: str) -> ClaimArgument:
    if kind != "window":
        return text
    window_us = parse_duration(text, "window")
    if not window_us:
        raise BadInput(Problem("window", text, tr("claims.a-window"), tr("loader.example", example="2s")))
    return window_us


def _parse_comparison(match: re.Match[str], subject: str, kind: ValueKind) -> tuple[str, ClaimValue]:
    """Return the operator and value. Raises BadInput unless both suit the subject's type."""
    op, text = match["op"], match["value"]
    if op in ORDERING_OPERATORS and (kind in (ValueKind.WORD, ValueKind.ANSWER) or text == "none"):
        raise BadInput(Problem("operator", op, tr("loader.no-order", found=match["subject"]), tr("loader.is-advice")))
    value = _parse_value(text, kind)
    if op not in ORDERING_OPERATORS and (advice := _why_impossible(subject, kind, value)):
        raise BadInput(Problem("value", text, tr("claims.a-possible-value", subject=match["subject"]), advice))
    if subject == "seed":
        canonical_seed(text)
    return op, value


def _why_impossible(subject: str, kind: ValueKind, value: ClaimValue) -> str:
    """Return advice if the subject can never have this value, else an empty string."""
    if subject in ALLOWED_WORDS:
        return "" if value in ALLOWED_WORDS[subject] else suggest_name(str(value or "none"), ALLOWED_WORDS[subject])
    if value is None:
        return "" if subject in OPTIONAL_SUBJECTS else tr("claims.always-there")
    if isinstance(value, str):
        return tr("claims.digest") if subject.endswith("digest") and not _DIGEST.fullmatch(value) else ""
    if kind is ValueKind.SHARE or subject in FRACTIONAL_PATHS:
        return "" if value >= 0 else tr("claims.amount")
    is_count = value >= 0 and value.denominator == 1
    if subject in MAXIMUM_VALUES:
        maximum = MAXIMUM_VALUES[subject]
        return "" if is_count and value <= maximum else tr("claims.whole-number", most=maximum)
    return "" if is_count else tr("claims.count")


def _parse_value(text: str, kind: ValueKind) -> ClaimValue:
    if text == "none":
        return None
    match kind:
        case ValueKind.SHARE:
            return Fraction(parse_share(text), WHOLE_PPM)
        case ValueKind.DURATION:
            return Fraction(parse_duration(text, "value"))
        case ValueKind.NUMBER if _NUMBER.fullmatch(text):
            return Fraction(text)
        case ValueKind.ANSWER if text in ("yes", "no"):
            return text
        case ValueKind.WORD if _WORD.fullmatch(text):
            return text
    raise BadInput(Problem("value", text, tr(f"loader.kind-{kind.value}"), tr("loader.compare-advice")))


def _look_up_count(scenario: object, path: str, op: str) -> int:
    """Return how often an anomaly occurred in one scenario, which is 0 if its result does not list it.

    The top level shows only the worst product, which must not hide another's anomalies. An upper bound must hold for
    every product.
    """
    counts = _numbers_by_product(scenario, path)
    if op in ("<", "<="):
        return max(counts, default=0)
    shown = _follow_path(scenario, path)
    return shown if isinstance(shown, int) and shown else sum(counts)


def _look_up_contract(scenarios: Sequence[object], path: str) -> str | None:
    """Return a contract's state, or None if nothing has it. It is broken if any product breaks it in any scenario."""
    states = [_follow_path(product, path) for scenario in scenarios for product in _list_parts(scenario, "products")]
    return next((state for state in ("broken", "kept") if state in states), None)


def _look_up_latency(scenarios: Sequence[object], path: str) -> int | None:
    """Return the slowest product's answer time in microseconds, or None if a scenario answered no such request."""
    times_us = [_numbers_by_product(scenario, f"{path}_us") for scenario in scenarios]
    return max(map(max, times_us)) if all(times_us) else None


def _numbers_by_product(scenario: object, path: str) -> list[int]:
    """Return the number at a path for each product that has one."""
    values = (_follow_path(product, path) for product in _list_parts(scenario, "products"))
    return [value for value in values if isinstance(value, int)]


def _list_parts(result: object, key: str) -> Sequence[object]:
    """Return a result's `scenarios` or `products`. A result that has none is its own only part."""
    parts = _follow_path(result, key)
    return parts if isinstance(parts, Sequence) and parts else [result]


def _follow_path(value: object, path: str) -> object:
    for step in path.split("."):
        value = value.get(step) if isinstance(value, Mapping) else getattr(value, step, None)
    return value


def _call_probe(world: WorldProbe, name: str, arguments: tuple[ClaimArgument, ...]) -> object:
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


def _to_claim_value(value: object) -> ClaimValue:
    match value:
        case None | Fraction():
            return value
        case bool():
            return "yes" if value else "no"
        case int() | float():
            # Use the printed decimal (0.93), which is what users compare with, not the nearest binary float.
            return Fraction(str(value))
    return str(value)


def _apply_operator(got: ClaimValue, op: str, value: ClaimValue) -> bool:
    if op == "is":
        return got == value
    if op == "is not":
        return got != value
    if not isinstance(got, Fraction) or not isinstance(value, Fraction):
        return False
    return {"<": got < value, "<=": got <= value, ">": got > value, ">=": got >= value}[op]


def _suggest_figure(got: ClaimValue, op: str, kind: ValueKind) -> str:
    """Return a round value that would make a claim with this operator hold for `got`.

    Return "" if `got` is not a number, or if the resulting claim would hold for every run.
    """
    if not isinstance(got, Fraction) or op == "is not":
        return ""
    step = FIGURE_STEPS.get(kind, Fraction(1))
    if op == "is":
        figure, vacuous = got, False
    elif op in (">", ">="):
        figure = (got // step if op == ">=" else -(-got // step) - 1) * step
        vacuous = figure < 0 or (op == ">=" and not figure)
    else:
        figure = (-(-got // step) if op == "<=" else got // step + 1) * step
        vacuous = kind is ValueKind.SHARE and (figure > 1 or (op == "<=" and figure == 1))
    text = _format_value(figure, kind)
    return "" if vacuous or _parse_value(text, kind) != figure else text


def _format_value(got: ClaimValue, kind: ValueKind) -> str:
    if got is None:
        return "none"
    if not isinstance(got, Fraction):
        return got
    if kind is ValueKind.SHARE:
        return f"{_format_decimal(got * 100)}%"
    if kind is ValueKind.DURATION:
        return format_duration(int(got))
    return _format_decimal(got)


def _format_decimal(number: Fraction) -> str:
    return str(number.numerator) if number.denominator == 1 else f"{float(number):.6g}"
