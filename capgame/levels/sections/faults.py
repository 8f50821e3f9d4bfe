"""The `faults` key: the fault script of a shift.

`capgame.sim.nemesis` declares and parses faults. Its errors name only keys; this module adds their positions in the
file.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace
from typing import TYPE_CHECKING, Any

from capgame.errors import BadInput, Problem, list_choices
from capgame.i18n import join_names, tr
from capgame.levels.schema.declared_names import DeclaredNames
from capgame.levels.schema.diagnostics import DiagnosticCollector, not_scalar_problem, split_value_advice
from capgame.levels.schema.suggestions import suggest_key, suggest_known_key
from capgame.levels.schema.value_types import DURATION_MAX_US, declared_names_in, read_prose
from capgame.levels.schema.vocabulary import DISPLAY_KEYS, NEVER_PAGE, TOLD_KEYS, TOLD_PATTERN
from capgame.levels.sections.causes import IF_KEY, read_cause_condition
from capgame.levels.yaml.tree import YamlMapping, YamlNode, YamlScalar, YamlSequence, double_quote, scalar_items
from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.kinds import COMMON_KEYS, FAULTS, FLAP_KEYS, FaultSpec, TargetKind
from capgame.sim.nemesis.parser import EXPECTED_TEXT, parse_variable_fault
from capgame.sim.nemesis.partitions.parser import NAME_PATTERN
from capgame.values.units import MINUTE_US, format_duration, parse_instant

if TYPE_CHECKING:
    from pydantic import ValidationInfo


FLAP_KEY = "flap"
PAGE_KEY = "page"
WHOLE_FAULT = "fault"  # the `Problem.thing` of an error about the fault as a whole
NEVER_DELAY_US = 10 * MINUTE_US
_CUT_EXAMPLE = "n3 | *"  # fits a cluster of any size
_KIND_KEYS = ("type", "kind", "fault")  # where other tools put the kind of a fault
_END_TIME_KEYS = ("until", "till", "to", "end", "ends", "end-at", "stop-at", "heal-at")
_HEALING_WORDS = ("heal", "healed", "recover", "restore", "resume", "reconnect", "unpause", "repair")


def read_fault(node: YamlNode, info: ValidationInfo) -> Fault:
    """Parse one fault of the script, including its `if` condition."""
    names = declared_names_in(info)
    notes = DiagnosticCollector()
    causes = None
    if isinstance(node, YamlMapping) and IF_KEY in node:
        causes = notes.within(f".{IF_KEY}").attempt(node[IF_KEY], lambda text: read_cause_condition(text, names))
        node = _without_key(node, IF_KEY)
    display: dict[str, Any] = {}
    for key in DISPLAY_KEYS:
        if isinstance(node, YamlMapping) and key in node:
            read: Callable[[str], object] = _read_told if key in TOLD_KEYS else read_prose
            display[key.replace("-", "_")] = notes.within(f".{key}").attempt(node[key], read)
            node = _without_key(node, key)
    fault = try_read_fault(node, names, notes)
    notes.close()
    assert fault is not None, "an invalid fault always records a problem"
    return replace(fault, causes=causes or (), **display)


def _read_told(text: str) -> int:
    """Parse `story` as 0, and `page 2` as 2."""
    if not (match := re.fullmatch(TOLD_PATTERN, text)):
        raise BadInput(Problem("", text, tr("forecast.a-told"), tr("spelling.either", first="story", second="page 1")))
    return int(match[1] or 0)


def _without_key(node: YamlMapping, key: str) -> YamlMapping:
    rest = YamlMapping({name: value for name, value in node.items() if name != key})
    rest.mark, rest.key_marks = node.mark, node.key_marks
    return rest


def try_read_fault(node: YamlNode, names: DeclaredNames, notes: DiagnosticCollector) -> Fault | None:
    """Parse a fault, recording its problems in `notes`. Return None if it cannot be parsed."""
    if not isinstance(node, YamlMapping):
        example = _with_own_nodes(f"{{at: 2s, for: 10s, cut: {_CUT_EXAMPLE}}}", names)
        notes.note(node.mark, Problem("", "", tr("cli.a-fault"), tr("loader.example", example=example)))
        return None
    readable = {
        key: value for key, value in node.items() if key != FLAP_KEY or _check_flap_shape(value, notes.within(".flap"))
    }
    keys = {str(key): _plain_value(value) for key, value in readable.items()}
    if keys.get(PAGE_KEY) == NEVER_PAGE:
        keys[PAGE_KEY] = format_duration(_never_delay_us(names))
    try:
        fault = parse_variable_fault(keys, names.topology)
    except BadInput as error:
        for problem in error.problems:
            advice = _target_advice(problem, node, names) or problem.advice
            _report_at_key(_with_better_advice(replace(problem, advice=advice), node, names), node, notes)
        return None
    if names.duration_us is not None and _latest_start_us(fault) >= names.duration_us:
        late = Problem(
            "",
            str(node["at"]),
            tr("loader.within-shift-of", duration=format_duration(names.duration_us)),
            tr("loader.start-earlier"),
        )
        notes.within(".at").note(node["at"].mark, late)
    return fault


def _latest_start_us(fault: Fault) -> int:
    """Return the latest time at which the fault can start on any night."""
    random_start = fault.chance.at if fault.chance is not None else None
    return fault.at if random_start is None else random_start.span.high


def _never_delay_us(names: DeclaredNames) -> int:
    """Return a page delay that outlasts the shift.

    Older levels write `page: 10m` for this, and get the same hash as with `page: never`.
    """
    return NEVER_DELAY_US if (names.duration_us or 0) <= NEVER_DELAY_US else DURATION_MAX_US


def _plain_value(node: YamlNode) -> str | dict[str, str]:
    """Convert a node to a plain string or dict. A list becomes an empty dict, which the fault parser rejects."""
    if isinstance(node, YamlScalar):
        return str(node)
    return {str(key): str(value) for key, value in node.items()} if isinstance(node, YamlMapping) else {}


def _target_advice(problem: Problem, fault: YamlMapping, names: DeclaredNames) -> str:
    """Advise how to write a cut whose places lack a `|`, as in `eu` or `us-eu`. Return "" for any other problem."""
    spec = FAULTS.get(problem.thing)
    if spec is None or spec.target is not TargetKind.CUT or not problem.value:
        return ""
    places = (*names.regions, *names.nodes)
    text = str(fault[problem.thing])
    for separator in (r"[ ,~/]+", "-"):  # a name may have a hyphen
        first, *others = re.split(separator, text)
        if all(word in places for word in (first, *others)):
            return tr("loader.write", example=double_quote(f"{first} | {' '.join(others) or '*'}"))
    return ""


def _with_own_nodes(example: str, names: DeclaredNames) -> str:
    """Replace the nodes `n1`, `n2`, ... of an example with nodes that the level has."""
    if not names.nodes:
        return example
    return re.sub(r"\bn(\d)", lambda match: names.nodes[min(int(match[1]), len(names.nodes)) - 1], example)


def _with_better_advice(problem: Problem, fault: YamlMapping, names: DeclaredNames) -> Problem:
    """Improve a problem of the fault parser with what only a level has: `never`, `if` and other tools' words."""
    key = problem.thing
    if key == PAGE_KEY:
        return _page_delay_problem(problem, str(fault[key]))
    kinds = [FAULTS[kind] for kind in fault if kind in FAULTS]
    known = _allowed_keys(kinds or list(FAULTS.values()))
    if key not in fault or key in known:
        return problem
    return replace(problem, advice=_unknown_key_advice(key, fault, kinds, known, names))


def _page_delay_problem(problem: Problem, written: str) -> Problem:
    """Restate a problem with a page's delay in terms of what was `written`. A word may be meant as `never`."""
    if written.isalpha() and written != NEVER_PAGE:
        advice = tr("spelling.either", first="2s", second=NEVER_PAGE)
        return replace(problem, expected=tr("spelling.a-page-delay"), advice=advice)
    if problem.value:
        return replace(problem, value=written)
    return problem


def _allowed_keys(kinds: list[FaultSpec]) -> list[str]:
    """Return the keys that a level may give a fault of any of these kinds."""
    keys: list[str] = [spec.word for spec in kinds]
    keys += [*COMMON_KEYS, IF_KEY, *DISPLAY_KEYS]
    for spec in kinds:
        keys += [option.name for option in spec.options]
    if any(spec.may_flap for spec in kinds):
        keys.append(FLAP_KEY)
    return keys


def _unknown_key_advice(
    key: str, fault: YamlMapping, kinds: list[FaultSpec], known: list[str], names: DeclaredNames
) -> str:
    """Return what to do about a fault's key that is not `known`. `kinds` are those that its other keys name."""
    takes_names = [spec.word for spec in kinds if spec.target is TargetKind.MACHINES]
    if advice := split_value_advice(key, fault, takes_names):
        return advice
    if advice := _ending_advice(key, fault, has_kind=bool(kinds)):
        return advice
    if key in _KIND_KEYS and not kinds:
        return _kind_advice(str(fault[key]), names)
    unused = [name for name in known if name not in fault]
    if kinds or suggest_known_key(key, unused):
        return suggest_key(key, known, fault)
    # The fault needs a type, so removing the key is a fix only if another key gives one.
    if any(name in fault for name in _KIND_KEYS):
        return tr("loader.target-after-type")
    return list_choices(FAULTS)


def _kind_advice(kind: str, names: DeclaredNames) -> str:
    """Return what to write instead of `type: KIND`."""
    spec = FAULTS.get(suggest_known_key(kind, FAULTS), FAULTS["cut"])
    target = _CUT_EXAMPLE if spec.target is TargetKind.CUT else spec.example
    return tr("loader.write", example=f"`{spec.word}: {_with_own_nodes(target, names)}`")


def _ending_advice(key: str, fault: YamlMapping, *, has_kind: bool) -> str:
    """Return advice for a key with which other tools end a fault, or "". Here a fault states its own duration."""
    word = str(fault[key]) if key in _KIND_KEYS else key.replace("_", "-")
    if word in _HEALING_WORDS and not has_kind:
        return tr("authoring.no-heal")
    if word not in (*_END_TIME_KEYS, *_HEALING_WORDS):
        return ""
    with suppress(BadInput):
        if (length_us := parse_instant(str(fault[key])) - parse_instant(str(fault.get("at")))) > 0:
            return tr("authoring.use-for", length=format_duration(length_us))
    return tr("authoring.use-for", length="10s")


def _check_flap_shape(flap: YamlNode, notes: DiagnosticCollector) -> bool:
    """Return whether `flap` is a scalar or a mapping of scalars. Otherwise record the problem."""
    if isinstance(flap, YamlScalar):
        return True
    if isinstance(flap, YamlMapping):
        nested = [(key, value) for key, value in flap.items() if not isinstance(value, YamlScalar)]
        for key, value in nested:
            notes.within(f".{key}").note(value.mark, not_scalar_problem(value))
        return not nested
    notes.note(
        flap.mark,
        Problem(
            "", "", tr("loader.a-flap", keys=join_names(FLAP_KEYS)), tr("loader.write", example="{down: 3s, every: 6s}")
        ),
    )
    return False


def _report_at_key(problem: Problem, fault: YamlMapping, notes: DiagnosticCollector) -> None:
    """Record a problem at the key or value that it names."""
    if problem.thing == WHOLE_FAULT:
        notes.note(fault.mark, problem)
        return
    parent, key = _find_key(problem.thing, fault)
    key_notes, value = notes.within(f".{problem.thing}"), parent[key]
    if isinstance(value, YamlScalar) and problem.value:
        key_notes.blame(value, [problem])
    elif isinstance(value, YamlScalar) or problem.expected != EXPECTED_TEXT:
        key_notes.note(parent.key_marks[key], replace(problem, value=""))
    else:
        key_notes.note(value.mark, _not_text_problem(key, value))


def _not_text_problem(key: str, node: YamlMapping | YamlSequence) -> Problem:
    """Return the problem for a list or mapping in a fault. A flat list does not say where the sides of a cut are."""
    problem = not_scalar_problem(node)
    target = FAULTS[key].target if key in FAULTS else None
    text = " ".join(scalar_items(node))
    if not text or target not in (TargetKind.CUT, TargetKind.LINK):
        return problem
    operator, names = "|" if target is TargetKind.CUT else "<->", text.split()
    if not all(re.fullmatch(rf"(c:)?{NAME_PATTERN}", name) for name in names):
        return replace(problem, advice=tr("loader.write", example=double_quote(text)))
    against_rest = double_quote(f"{text} {operator} *")
    if len(names) == 1:
        return replace(problem, advice=tr("loader.write", example=against_rest))
    first_against_others = double_quote(f"{names[0]} {operator} {' '.join(names[1:])}")
    return replace(problem, advice=tr("spelling.either", first=first_against_others, second=against_rest))


def _find_key(path: str, fault: YamlMapping) -> tuple[YamlMapping, str]:
    """Return the mapping that holds the key at `path`, and that key."""
    flap = fault.get(FLAP_KEY)
    inner = path.removeprefix(f"{FLAP_KEY}.")
    if inner != path and isinstance(flap, YamlMapping) and inner in flap:
        return flap, inner
    return fault, path
