"""Parses the keys of one scripted fault into a `Fault`, and reports all problems together.

A problem's `thing` is the path of the offending key (`cut`, `flap.down`), so that the level loader can find its line.
Problems inside a cut also have a column.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from dataclasses import replace

from capgame.errors import BadInput, Problem, close_matches, suggest_name
from capgame.i18n import tr, tr_lazy
from capgame.sim.clock import MIN_DRIFT_PPM
from capgame.sim.nemesis.faults import Fault, Flap
from capgame.sim.nemesis.kinds import COMMON_KEYS, FAULTS, FLAP_KEYS, FaultOption, FaultSpec, OptionKind, TargetKind
from capgame.sim.nemesis.message_target import check_message_target
from capgame.sim.nemesis.partitions.parser import parse_cut, parse_link, parse_machines
from capgame.sim.nemesis.partitions.topology import Topology
from capgame.sim.nemesis.partitions.validation import check_cut, check_machines, check_node
from capgame.sim.nemesis.variation import (
    ALTERNATIVE_SEPARATOR,
    FaultVariation,
    StartTime,
    TimeRange,
    parse_start_time,
    parse_time_range,
)
from capgame.values.units import (
    HOUR_US,
    PERCENT_PPM,
    format_duration,
    format_rate,
    parse_duration,
    parse_instant,
    parse_rate,
    parse_share,
    parse_whole_number,
)

MAX_SLOW_FACTOR = 1_000
MAX_RATE_MILLI = 2_000_000
EXPECTED_TEXT = tr_lazy("faults.a-text")  # what a problem expects if a key has a mapping for its value

FaultMapping = Mapping[str, str | Mapping[str, str]]


def parse_fault(mapping: FaultMapping, topology: Topology) -> Fault:
    """Parse a mapping such as `{"at": "12s", "for": "30s", "cut": "n3 | n1 n2"}`. Raises BadInput."""
    return _FaultReader(mapping, topology).read()


class _FaultReader:
    """Parses one mapping, collecting problems instead of stopping at the first."""

    def __init__(self, mapping: FaultMapping, topology: Topology) -> None:
        self.mapping, self.topology = mapping, topology
        self.problems: list[Problem] = []

    def read(self) -> Fault:
        spec = self._read_kind()
        self._report_unknown_keys(spec)
        at = self._read_required("at", parse_instant)
        fault = Fault(
            at=at or 0,
            word=spec.word if spec else "",
            target=self._read_target(spec) if spec else "",
            for_us=self._read_duration("for"),
            options=self._read_options(spec) if spec else (),
            flap=self._read_flap(spec) if spec else None,
            warn_us=self._read_warning(at),
            page_us=self._read_duration("page"),
            unseen_us=self._read_duration("unseen"),
            say=self._read_text("say") or "",
        )
        if self.problems:
            raise BadInput(*self.problems)
        return fault

    def _read_kind(self) -> FaultSpec | None:
        kinds = [key for key in self.mapping if key in FAULTS]
        if len(kinds) == 1:
            return FAULTS[kinds[0]]
        for second in kinds[1:]:
            advice = tr("faults.one-already", words=kinds[0], second=second)
            self._add_problem(second, "", tr("faults.only-word"), advice)
        if not kinds:
            self._report_missing_kind()
        return None

    def _report_missing_kind(self) -> None:
        """Report a fault without a keyword, unless an unknown key is reported that may be the misspelled keyword."""
        owners = {option.name: candidate for candidate in FAULTS.values() for option in candidate.options}
        owners["flap"] = next(candidate for candidate in FAULTS.values() if candidate.may_flap)
        if self._unknown_keys(tuple(owners)):
            return
        option = next((key for key in self.mapping if key in owners), None)
        if option is None:
            self._add_problem("fault", "", tr("faults.no-word"), tr("faults.there-are", faults=", ".join(FAULTS)))
            return
        candidate = owners[option]
        advice = tr(
            "faults.option-needs", option=option, word=candidate.word, example=f"{candidate.word}: {candidate.example}"
        )
        self._add_problem("fault", "", tr("faults.no-word"), advice)

    def _unknown_keys(self, option_names: tuple[str, ...]) -> list[str]:
        return [key for key in self.mapping if key not in (*FAULTS, *COMMON_KEYS, *option_names)]

    def _report_unknown_keys(self, spec: FaultSpec | None) -> None:
        """Report keys that this kind of fault lacks. If the kind is unknown, any kind's options are accepted."""
        kinds = (spec,) if spec else tuple(FAULTS.values())
        option_names = [option.name for candidate in kinds for option in candidate.options]
        option_names += ["flap"] if any(candidate.may_flap for candidate in kinds) else []
        known = (*option_names, *COMMON_KEYS) if spec else (*FAULTS, *option_names, *COMMON_KEYS)
        expected = tr("faults.key-of", word=spec.word) if spec else tr("faults.a-word")
        for key in self._unknown_keys(tuple(option_names)):
            # Suggest a similar key if there is one; otherwise list only the fault kinds.
            self._add_problem(
                key, "", expected, suggest_name(key, known if spec or close_matches(key, known) else FAULTS)
            )
        if spec and not spec.lasts and "for" in self.mapping:
            self._add_problem("for", "", tr("faults.key-of", word=spec.word), tr("faults.at-once", word=spec.word))

    def _read_target(self, spec: FaultSpec) -> str:
        text = self._read_text(spec.word)
        if text is None:
            return ""
        try:
            self.problems += self._check_target(spec, text)
        except BadInput as error:
            self.problems += error.problems
        return text.strip()

    def _check_target(self, spec: FaultSpec, text: str) -> list[Problem]:
        match spec.target:
            case TargetKind.CUT:
                return check_cut(parse_cut(text, spec.word), self.topology, text, spec.word)
            case TargetKind.LINK:
                return check_cut(parse_link(text, spec.word), self.topology, text, spec.word)
            case TargetKind.MACHINES:
                side = parse_machines(text, spec.word)
                return check_machines(side, self.topology, spec.word, workers=spec.workers)
            case TargetKind.NODE:
                return check_node(parse_machines(text, spec.word), self.topology, spec.word)
            case TargetKind.MESSAGE:
                return list(check_message_target(text, self.topology, spec.word))
            case TargetKind.INSTANT:
                return self._check_earlier_time(spec, text)

    def _check_earlier_time(self, spec: FaultSpec, text: str) -> list[Problem]:
        """Check that the target is a time before the fault's own start."""
        since, at = parse_instant(text, spec.word), self.mapping.get("at")
        try:
            is_earlier = isinstance(at, str) and since < parse_instant(at)
        except BadInput:
            is_earlier = True  # an invalid `at` is reported separately
        problem = Problem(spec.word, text, tr("faults.earlier", at=at), tr("faults.before-that"))
        return [] if is_earlier or at is None else [problem]

    def _read_options(self, spec: FaultSpec) -> tuple[tuple[str, int | str], ...]:
        """Return the given options and the defaults of choices, in declaration order."""
        options: list[tuple[str, int | str]] = []
        for option in spec.options:
            value = self._read_option(option)
            if value is not None:
                options.append((option.name, value))
        if spec.needs_one and not any(option.name in self.mapping for option in spec.options):
            names = ", ".join(f"`{option.name}: {_example_value(option)}`" for option in spec.options)
            advice = tr("faults.add-some", names=names) if len(spec.options) > 1 else tr("faults.add", names=names)
            self._add_problem(spec.word, "", tr("faults.does-nothing"), advice)
        return tuple(options)

    def _read_option(self, option: FaultOption) -> int | str | None:
        text = self._read_text(option.name)
        if text is None:
            return option.default or None
        match option.kind:
            case OptionKind.CHOICE:
                return self._read_choice(option, text)
            case OptionKind.DURATION:
                return self._read_duration(option.name)
            case OptionKind.OFFSET:
                return self._read_optional(
                    option.name, lambda text, subject: parse_duration(text, subject, signed=True)
                )
            case OptionKind.SHARE:
                return self._read_optional(option.name, parse_share)
            case OptionKind.DRIFT:
                return self._read_optional(option.name, _parse_drift)
            case OptionKind.FACTOR:
                return self._read_optional(option.name, _parse_factor)
            case OptionKind.RATE:
                return self._read_optional(option.name, _parse_positive_rate)

    def _read_choice(self, option: FaultOption, text: str) -> str | None:
        if text in option.choices:
            return text
        self._add_problem(
            option.name,
            text,
            tr("faults.one-of", choices=", ".join(option.choices)),
            suggest_name(text, option.choices),
        )
        return None

    def _read_flap(self, spec: FaultSpec) -> Flap | None:
        if not spec.may_flap or "flap" not in self.mapping:
            return None
        flap = self.mapping["flap"]
        if isinstance(flap, str):
            self._add_problem("flap", flap, tr("faults.pair"), tr("faults.flap-advice"))
            return None
        for key in flap:
            if key not in FLAP_KEYS:
                self._add_problem(f"flap.{key}", "", tr("faults.key-of", word="flap"), suggest_name(key, FLAP_KEYS))
        return self._read_flap_times(flap)

    def _read_flap_times(self, flap: Mapping[str, str]) -> Flap | None:
        missing = [key for key in FLAP_KEYS if key not in flap]
        for key in missing:
            self._add_problem("flap", "", tr("faults.lacks", key=key), tr("faults.flap-advice"))
        if missing:
            return None
        down, every = (self._parse_positive_duration(f"flap.{key}", flap[key]) for key in FLAP_KEYS)
        if down is None or every is None:
            return None
        if down >= every:
            self._add_problem("flap.down", flap["down"], tr("faults.shorter", flap=flap["every"]), tr("faults.come-up"))
        return Flap(down, every)

    def _read_warning(self, at: int | None) -> int | None:
        warn = self._read_duration("warn")
        if warn is not None and at is not None and warn > at:
            self._add_problem(
                "warn", self._read_text("warn") or "", tr("faults.within-shift"), tr("faults.warn-advice")
            )
        if warn is not None and "page" in self.mapping:
            self._add_problem("page", self._read_text("page") or "", tr("faults.heard"), tr("faults.take-one"))
        if warn is not None and "say" in self.mapping:
            # The pager rings only once, for the warning, so `say` would never be shown.
            unread = self._read_text("say") or ""
            self._add_problem("say", unread, tr("faults.read"), tr("faults.take-one"))
        return warn

    def _read_duration(self, key: str) -> int | None:
        """Return the key's positive duration, or None if it is absent or cannot be parsed."""
        text = self._read_text(key)
        return None if text is None else self._parse_positive_duration(key, text)

    def _parse_positive_duration(self, subject: str, text: str) -> int | None:
        length = self._collect_errors(lambda: parse_duration(text, subject))
        if length == 0:
            self._add_problem(subject, text, tr("faults.no-time"), tr("moves.for-example", example="3s"))
        return length

    def _read_required[T](self, key: str, parse: Callable[[str, str], T]) -> T | None:
        if key in self.mapping:
            return self._read_optional(key, parse)
        self._add_problem("fault", "", tr("faults.lacks", key=key), tr("moves.for-example", example=f"{key}: 12s"))
        return None

    def _read_optional[T](self, key: str, parse: Callable[[str, str], T]) -> T | None:
        text = self._read_text(key)
        return None if text is None else self._collect_errors(lambda: parse(text, key))

    def _collect_errors[T](self, parse: Callable[[], T]) -> T | None:
        try:
            return parse()
        except BadInput as error:
            self.problems += error.problems
            return None

    def _read_text(self, key: str) -> str | None:
        """Return the key's text, or None if it is absent. A mapping in its place is reported once."""
        value = self.mapping.get(key)
        if value is None or isinstance(value, str):
            return value
        if not any(problem.thing == key for problem in self.problems):
            self._add_problem(key, "", EXPECTED_TEXT, tr("faults.right-after", key=key))
        return None

    def _add_problem(self, subject: str, value: str, expected: str, advice: str) -> None:
        self.problems.append(Problem(subject, value, expected, advice))


def _parse_factor(text: str, subject: str) -> int:
    factor = parse_whole_number(text, 2, MAX_SLOW_FACTOR)
    if factor is None:
        expected = tr("faults.factor", factor_max=MAX_SLOW_FACTOR)
        raise BadInput(Problem(subject, text, expected, tr("moves.for-example", example=20)))
    return factor


def _parse_drift(text: str, subject: str) -> int:
    ppm = parse_share(text, subject, signed=True)
    if ppm < MIN_DRIFT_PPM:
        slowest = f"{MIN_DRIFT_PPM // PERCENT_PPM}%"
        advice = tr("moves.write-usage", usage=slowest)
        raise BadInput(Problem(subject, text, tr("faults.slowest", slowest=slowest), advice))
    return ppm


def _parse_positive_rate(text: str, subject: str) -> int:
    milli = parse_rate(text, subject)
    if not 0 < milli <= MAX_RATE_MILLI:
        expected = tr("faults.rate", rate_max_milli=format_rate(MAX_RATE_MILLI))
        raise BadInput(Problem(subject, text, expected, tr("moves.write-usage", usage="72/s")))
    return milli


FixedFaultMapping = dict[str, str | Mapping[str, str]]
Alternative = tuple[int, str]  # (offset in the full text, text)

_PLACEHOLDER_START = format_duration(HOUR_US)  # stands in for a relative start; late enough for any `warn`


def parse_variable_fault(mapping: FaultMapping, topology: Topology) -> Fault:
    """Parse a fault that may have ranges and alternatives: `{"at": "10s..16s", "crash": "n1 or n2"}`.

    Every night must yield a valid fault, so each alternative is checked with `parse_fault` at its earliest start and
    shortest duration. Raises BadInput with all problems.
    """
    problems: list[Problem] = []
    at = _collect_problems(problems, lambda: _parse_variable_start(mapping))
    duration = _collect_problems(problems, lambda: _parse_variable_duration(mapping))
    kind, targets = _target_alternatives(mapping, topology)
    fixed = _with_earliest_times(mapping, at, duration, {problem.thing for problem in problems})
    first = {**fixed, kind: targets[0][1]} if targets else fixed
    fault = _collect_problems(problems, lambda: parse_fault(first, topology))
    problems += _check_other_alternatives(kind, targets, fixed, topology)
    if problems or fault is None:
        raise BadInput(*problems)
    variation = FaultVariation(at, duration, tuple(text for _, text in targets))
    return (
        fault if variation == FaultVariation() else replace(fault, at=at.span.low if at else fault.at, chance=variation)
    )


def _collect_problems[T](problems: list[Problem], read: Callable[[], T]) -> T | None:
    try:
        return read()
    except BadInput as error:
        problems += error.problems
        return None


def _parse_variable_start(mapping: FaultMapping) -> StartTime | None:
    text = mapping.get("at")
    when = parse_start_time(text) if isinstance(text, str) else None
    return when if when is not None and when.is_open else None


def _parse_variable_duration(mapping: FaultMapping) -> TimeRange | None:
    text = mapping.get("for")
    if not isinstance(text, str) or ".." not in text:
        return None  # a single duration is parsed with the other keys
    span = parse_time_range(text, "for", parse_duration)
    if not span.low:
        raise BadInput(Problem("for", text, tr("faults.no-time"), tr("moves.for-example", example="3s..6s")))
    return span


def _with_earliest_times(
    mapping: FaultMapping, at: StartTime | None, duration: TimeRange | None, invalid_keys: set[str]
) -> FixedFaultMapping:
    """Return the mapping with ranges replaced by their lower ends. `invalid_keys` have already been reported."""
    fixed = dict(mapping)
    if "at" in invalid_keys or (at is not None and at.after):
        fixed["at"] = _PLACEHOLDER_START
    elif at is not None:
        fixed["at"] = format_duration(at.span.low)
    if "for" in invalid_keys:
        del fixed["for"]
    elif duration is not None:
        fixed["for"] = format_duration(duration.low)
    return fixed


def _target_alternatives(mapping: FaultMapping, topology: Topology) -> tuple[str, list[Alternative]]:
    """Return the fault's keyword and its alternative targets; the list is empty unless there are several."""
    kind = next((key for key in mapping if key in FAULTS), "")
    text = mapping[kind] if kind else None
    if not isinstance(text, str) or FAULTS[kind].target is TargetKind.INSTANT or "or" in topology.names:
        return kind, []
    alternatives = list(_split_alternatives(text))
    return kind, alternatives if len(alternatives) > 1 else []


def _split_alternatives(text: str) -> Iterator[Alternative]:
    offset = 0
    for separator in ALTERNATIVE_SEPARATOR.finditer(text):
        yield offset, text[offset : separator.start()]
        offset = separator.end()
    yield offset, text[offset:]


def _check_other_alternatives(
    kind: str, targets: list[Alternative], fixed: FixedFaultMapping, topology: Topology
) -> Iterator[Problem]:
    """Yield the problems of all alternatives but the first, with columns relative to the full text."""
    for index, (offset, text) in enumerate(targets[1:], 1):
        if text in (earlier for _, earlier in targets[:index]):
            yield Problem(kind, text, tr("faults.unique"), tr("faults.each-once"), column=offset + 1)
            continue
        try:
            parse_fault({**fixed, kind: text}, topology)
        except BadInput as error:  # problems with other keys were reported for the first alternative
            problems = [problem for problem in error.problems if problem.thing == kind]
            yield from (
                replace(problem, column=problem.column + offset) if problem.column else problem for problem in problems
            )


def _example_value(option: FaultOption) -> str:
    match option.kind:
        case OptionKind.CHOICE:
            return option.choices[0]
        case OptionKind.DURATION | OptionKind.OFFSET:
            return "200ms"
        case OptionKind.SHARE | OptionKind.DRIFT:
            return "10%"
        case OptionKind.FACTOR:
            return "4"
        case OptionKind.RATE:
            return "50/s"
