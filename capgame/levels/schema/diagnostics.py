"""Collect all problems of a level file, each with its position.

1. The reader of a value raises `BadInput`. `DiagnosticCollector` adds the key path and the position.
2. pydantic gathers those diagnostics, and adds missing keys, unknown keys and wrong container types.
3. Each problem gives the key path (`faults[0].cut`), the value, what was expected and the closest valid name.

pydantic's `loc` includes steps that are not in the file; `node_at` skips them. A missing key is reported at the mapping
that lacks it.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Iterable, Iterator
from dataclasses import dataclass, replace
from functools import cache
from itertools import takewhile
from pathlib import PurePath
from typing import TYPE_CHECKING, Any, get_args, get_origin

from capgame.errors import BadInput, Problem
from capgame.i18n import ENGLISH, join_names, tr, using_language
from capgame.levels.schema.cluster_advice import cluster_advice
from capgame.levels.schema.keys import key_rows
from capgame.levels.schema.noun_advice import noun_advice
from capgame.levels.schema.suggestions import key_for_value, suggest_key, suggest_known_key
from capgame.levels.schema.vocabulary import SCORE_SYNONYMS
from capgame.levels.yaml.tree import (
    FilePosition,
    YamlMapping,
    YamlNode,
    YamlScalar,
    YamlSequence,
    format_position,
    scalar_items,
)
from capgame.levels.yaml.writer import format_flow
from capgame.sim.workloads import WORKLOADS
from capgame.values.wire import wire_name

if TYPE_CHECKING:
    from pydantic import ValidationError
    from pydantic_core import ErrorDetails, PydanticCustomError


KeyPath = tuple[int | str, ...]

_LISTS_OF_SENTENCES = ("expect", "hints", "moves", "sources")  # the other lists of scalars hold single words
_LISTS_OF_MAPPINGS = ("faults", "forecast", "pages", "plays", "requests", "script")
_OVERRIDING_SECTIONS = ("causes", "products")  # their keys repeat those of other sections

_MAPPING_EXAMPLE = re.compile(r"`(\{[^`.]*\})`")  # in a key's description; one with `...` is not valid as it stands
_LEVEL_FILE_NAME = re.compile(r"([a-z0-9]+(?:-[a-z0-9]+)*)\.yaml")

DIAGNOSTICS_ERROR_TYPE = "noted"
PYDANTIC_KEY_MARKER = "[key]"  # a step in `loc` meaning that the error is in a dict key, not its value


@dataclass(frozen=True, slots=True)
class Diagnostic:
    """A problem in a value, with its position and its path relative to the value (`below`).

    If `mark` is None, the position is that of the value itself.
    """

    problem: Problem
    mark: FilePosition | None = None
    below: str = ""


class DiagnosticCollector:
    """Collects the diagnostics of one value in `found`; `close` raises them together."""

    def __init__(self, below: str = "", found: list[Diagnostic] | None = None) -> None:
        self.below = below
        self.found: list[Diagnostic] = [] if found is None else found

    def within(self, step: str) -> DiagnosticCollector:
        """Return a collector for a nested path, such as `.at` or `[2]`, that appends to the same list."""
        return DiagnosticCollector(self.below + step, self.found)

    def note(self, mark: FilePosition | None, problem: Problem) -> None:
        """Record a problem at a position, or at the value's own if `mark` is None."""
        self.found.append(Diagnostic(problem, mark, self.below))

    def attempt[T](self, node: YamlNode, read: Callable[[str], T]) -> T | None:
        """Return `read(text)` for a scalar. If the node is not a scalar or `read` rejects it, record that and return
        None.
        """
        if not isinstance(node, YamlScalar):
            self.note(node.mark, not_scalar_problem(node))
            return None
        try:
            return read(str(node))
        except BadInput as error:
            self.blame(node, error.problems if node else map(_as_missing_value, error.problems))
            return None

    def blame(self, node: YamlScalar, problems: Iterable[Problem]) -> None:
        """Record problems in a scalar, each at the column of the offending text."""
        for problem in problems:
            mark = node.mark_at(_offset_in_text(problem, node))
            self.note(mark, replace(problem, column=0))

    def close(self) -> None:
        """Raise a pydantic error if any problem was recorded."""
        if self.found:
            raise _pydantic_error(tuple(self.found))


def _as_missing_value(problem: Problem) -> Problem:
    if problem.missing:
        return problem
    return replace(problem, expected=tr("loader.no-value", expected=problem.expected), missing=True)


def _offset_in_text(problem: Problem, text: str) -> int:
    """Return the problem's offset in `text`: its own column, else where its value occurs if only once, else 0."""
    if problem.column:
        return problem.column - 1
    value = problem.value
    return text.index(value) if value and text.count(value) == 1 else 0


def validation_error(problem: Problem) -> PydanticCustomError:
    """Return the exception that rejects an already parsed value, reported at the value's position."""
    return _pydantic_error((Diagnostic(problem),))


def _pydantic_error(diagnostics: tuple[Diagnostic, ...]) -> PydanticCustomError:
    from pydantic_core import PydanticCustomError  # imported late: a cached level does not need pydantic

    return PydanticCustomError(DIAGNOSTICS_ERROR_TYPE, "noted", {"found": diagnostics})


def translate_validation_error(
    error: ValidationError, made: type, tree: YamlMapping, name: str
) -> list[tuple[FilePosition, Problem]]:
    """Convert pydantic's errors for the dataclass `made` into problems with positions in the file `name`."""
    problems: list[tuple[FilePosition, Problem]] = []
    for detail in error.errors(include_url=False):
        problems += _translate_error_detail(detail, made, tree, name)
    return problems


def locate_problem(mark: FilePosition, problem: Problem, name: str) -> tuple[FilePosition, Problem]:
    """Return `mark`, for sorting, and the problem with `where` set to that position in the file `name`."""
    return mark, replace(problem, where=format_position(name, mark))


def _translate_error_detail(
    detail: ErrorDetails, cls: type, tree: YamlMapping, name: str
) -> Iterator[tuple[FilePosition, Problem]]:
    """Turn one of pydantic's errors into problems with advice, each with its position in the file."""
    loc = _without_key_marker(detail["loc"], tree)
    error_type = detail["type"]
    path = format_key_path(loc)
    if error_type == DIAGNOSTICS_ERROR_TYPE:
        for diagnostic in detail["ctx"]["found"]:
            mark = diagnostic.mark or node_at(tree, loc).mark
            problem = replace(diagnostic.problem, thing=(path + diagnostic.below).removeprefix("."))
            advice = _value_advice(tree, loc, name) or problem.advice
            yield locate_problem(mark, replace(problem, advice=advice), name)
    elif error_type == "missing":
        if not _is_misnamed(cls, tree, loc):
            yield locate_problem(node_at(tree, loc[:-1]).mark, _missing_key_problem(cls, loc, name), name)
    elif error_type == "extra_forbidden":
        parent = node_at(tree, loc[:-1])
        assert isinstance(parent, YamlMapping), "only mappings have keys"
        yield locate_problem(parent.key_marks[str(loc[-1])], _unknown_key_problem(cls, loc, parent, tree), name)
    else:
        node = node_at(tree, loc)
        if error_type == "tuple_type":
            advice = _list_advice(node, loc)
        elif loc == ("lesson",) and isinstance(node, YamlScalar) and " " in node and "teaches" not in tree:
            advice = tr("loader.rename-key", key="teaches")  # a sentence
        else:
            advice = cluster_advice(tree, node, loc) or noun_advice(tree, node, loc) or _mapping_advice(cls, node, loc)
        problem = Problem(path, _abbreviate_node(node), _expected_container(error_type), advice)
        yield locate_problem(node.mark, problem, name)


def _without_key_marker(loc: KeyPath, tree: YamlMapping) -> KeyPath:
    """Return a path without pydantic's final marker, unless the file has a key of that very name there."""
    if loc[-1:] != (PYDANTIC_KEY_MARKER,):
        return loc
    parent = node_at(tree, loc[:-1])
    is_written = isinstance(parent, YamlMapping) and PYDANTIC_KEY_MARKER in parent
    return loc if is_written else loc[:-1]


def node_at(tree: YamlNode, loc: KeyPath) -> YamlNode:
    """Return the node at a path, skipping steps that the file does not have."""
    node = tree
    for step in loc:
        if isinstance(node, YamlMapping) and step in node:
            node = node[str(step)]
        elif isinstance(node, YamlSequence) and isinstance(step, int) and step < len(node):
            node = node[step]
    return node


def format_key_path(loc: KeyPath) -> str:
    """Format a path for messages: `faults[0].cut`."""
    steps = (f"[{step}]" if isinstance(step, int) else f".{step}" for step in loc)
    return "".join(steps).removeprefix(".")


def split_value_advice(key: str, parent: YamlMapping, keys_of_names: Collection[str]) -> str:
    """Return advice if an unknown key is the rest of a value that a comma split, as in `{nodes: n1, n2}`, or else "".

    A value under one of `keys_of_names` should become a list. Any other is prose, and needs quotes.
    """
    if " " in key:
        return tr("loader.comma-advice")
    line = parent.key_marks[key].line
    keys = [name for name in parent if parent.key_marks[name].line == line]
    owners = [name for name in keys[: keys.index(key)] if parent[name] != ""]
    if parent[key] != "" or not owners or not isinstance(first := parent[owners[-1]], YamlScalar):
        return ""
    if owners[-1] not in keys_of_names or " " in first:
        return tr("loader.comma-advice")
    rest = takewhile(lambda name: parent[name] == "", keys[keys.index(owners[-1]) + 1 :])
    return tr("loader.write", example=f"{owners[-1]}: {format_flow([str(first), *rest])}")


def _value_advice(tree: YamlMapping, loc: KeyPath, name: str) -> str:
    """Return advice for an invalid value that takes more to mend than its own reader knows, or ""."""
    if loc == ("id",) and (file := _LEVEL_FILE_NAME.fullmatch(PurePath(name).name)):
        is_written_so = file[1] == node_at(tree, loc)  # then the file's name is too long as well
        return "" if is_written_so else tr("loader.write", example=file[1])
    if loc[-2:-1] == ("score",):
        meant = key_for_value(str(loc[-1]), node_at(tree, loc))
        score = node_at(tree, loc[:-1])
        if isinstance(score, YamlMapping) and not any(suggest_known_key(key, (meant,)) for key in score):
            return tr("loader.rename-key", key=meant)
    return ""


def _is_misnamed(cls: type, tree: YamlMapping, loc: KeyPath) -> bool:
    """Return whether an unknown key stands for this missing one. To add one and rename the other would clash."""
    parent = node_at(tree, loc[:-1])
    if not isinstance(parent, YamlMapping):
        return False
    known = _model_fields_at(cls, loc[:-1])
    free = [key for key in known if key not in parent]
    return any(suggest_known_key(key, free) == loc[-1] for key in parent if key not in known)


def _missing_key_problem(cls: type, loc: KeyPath, name: str) -> Problem:
    key = str(loc[-1])
    field = _model_fields_at(cls, loc[:-1])[key]
    example = field.examples[0] if field.examples else "..."
    if loc == ("id",) and (file := _LEVEL_FILE_NAME.fullmatch(PurePath(name).name)):
        example = file[1]  # any other id would be the next error
    subject = format_key_path(loc[:-1]) or wire_name(cls).lower()
    return Problem(subject, "", tr("loader.missing", key=key), tr("loader.add", example=f"{key}: {example}"))


def _unknown_key_problem(cls: type, loc: KeyPath, parent: YamlMapping, tree: YamlMapping) -> Problem:
    """Return the problem for the unknown key at `loc`, with advice on what its author probably meant."""
    parent_path = format_key_path(loc[:-1])
    expected = (
        tr("loader.a-key-of", home=parent_path) if parent_path else tr("loader.a-key-of-a", what=wire_name(cls).lower())
    )
    key = str(loc[-1])
    if advice := split_value_advice(key, parent, ("nodes",)):
        return Problem("key", key, expected, advice)
    known = _model_fields_at(cls, loc[:-1])
    for name, field in known.items():
        is_former_name = key in getattr(field.validation_alias, "choices", ())
        if is_former_name or SCORE_SYNONYMS.get(key) == name:  # either is extra only next to the usual name
            expected = tr("loader.only-current-name", name=name)
            return Problem("key", key, expected, tr("spelling.same-key", key=key, other=name))
    meant = key_for_value(key, parent[key])
    if loc[-2:] == ("score", "latency"):
        meant = "deadline"  # anywhere else it is the network's `rtt`
    if meant != key and meant in parent:
        return Problem("key", key, expected, tr("spelling.same-key", key=key, other=meant))
    foreign = _paths_of_other_workloads(tree)
    elsewhere = _nearest_first((path for path in _key_paths(cls) if path not in foreign), loc[0])
    return Problem("key", key, expected, suggest_key(meant, known, parent, elsewhere))


def _paths_of_other_workloads(tree: YamlMapping) -> set[str]:
    """Return the paths that only other kinds of workload have, such as a feed's `workload.users`."""
    kind = str(node_at(tree, ("workload", "kind")))
    if kind not in WORKLOADS:
        return set()
    keys = {
        name: {*workload.operations, *(parameter.name for parameter in workload.parameters)}
        for name, workload in WORKLOADS.items()
    }
    others = set().union(*keys.values()) - keys[kind]
    return {f"{parent}.{key}" for key in others for parent in ("workload", "products.*.workload")}


def _nearest_first(paths: Iterable[str], section: int | str) -> list[str]:
    """Sort the paths that a misplaced key may belong to: its own section, then those that every level has."""

    def distance(path: str) -> tuple[bool, bool, int]:
        first = path.partition(".")[0]
        return first != section, first in _OVERRIDING_SECTIONS and first != path, path.count(".")

    return sorted(paths, key=distance)


@cache
def _key_paths(cls: type) -> tuple[str, ...]:
    """Return the paths to which a misplaced key may belong. Those in lists and in puzzles are too ambiguous."""
    with using_language(ENGLISH):  # only the paths are used, so no translation needs to be loaded
        paths = [row.path for row in key_rows(cls)]
    return tuple(path for path in paths if "[]" not in path and not path.startswith("chair."))


def _model_fields_at(cls: type, loc: KeyPath) -> dict[str, Any]:
    """Return the fields of the pydantic model at a path, by their keys in the file."""
    return {field.alias or name: field for name, field in _type_at(cls, loc).model_fields.items()}


def _type_at(cls: type, loc: KeyPath) -> Any:
    from capgame.levels.schema.models import pydantic_model_for

    annotation: Any = pydantic_model_for(cls)
    for step in loc:
        annotation = _child_type(annotation, step)
    return annotation


def _child_type(annotation: Any, step: int | str) -> Any:
    if get_origin(annotation) in (tuple, dict):
        return _strip_annotations(get_args(annotation)[0 if get_origin(annotation) is tuple else -1])
    return _strip_annotations(
        next(field.annotation for name, field in annotation.model_fields.items() if step in (name, field.alias))
    )


def _strip_annotations(annotation: Any) -> Any:
    """Return the type inside any `Annotated` wrappers."""
    return _strip_annotations(get_args(annotation)[0]) if hasattr(annotation, "__metadata__") else annotation


def not_scalar_problem(node: YamlMapping | YamlSequence) -> Problem:
    """Return the problem for a list or mapping where a scalar belongs."""
    if items := scalar_items(node):
        text = f"[{', '.join(items)}]"
        # Quoting the brackets would only suit prose, and no name or number.
        advice = tr("loader.write", example=format_flow(str(items[0]))) if len(items) == 1 else tr("loader.one-value")
        return Problem("", text, tr("loader.read-as-list"), advice)
    return Problem("", _abbreviate_node(node), tr("loader.a-text"), tr("loader.one-value-here"))


def _abbreviate_node(node: YamlNode) -> str:
    match node:
        case YamlScalar():
            return str(node)
        case YamlSequence():
            return "[...]"
        case YamlMapping():
            return "{...}"


def _expected_container(kind: str) -> str:
    return {
        "model_type": tr("loader.a-mapping"),
        "dict_type": tr("loader.a-mapping"),
        "tuple_type": tr("loader.a-list"),
    }.get(kind, tr("loader.valid", kind=kind))


def _mapping_advice(cls: type, node: YamlNode, loc: KeyPath) -> str:
    """Return advice for a value that should be a mapping: the value under its main key, or else an example."""
    if hasattr(_type_at(cls, loc), "model_fields"):
        fields = _model_fields_at(cls, loc)
        required = {key: field.examples[0] for key, field in fields.items() if field.examples}
        main_key = next(iter(required or fields))
        if node and len(required) == 1 and not required[main_key].startswith("{"):
            return tr("loader.write", example=format_flow({main_key: node}))
        if required:
            pairs = ", ".join(f"{key}: {example}" for key, example in required.items())
            return tr("loader.example", example=f"{{{pairs}}}")
        if isinstance(node, YamlSequence) and get_origin(fields[main_key].annotation) is tuple:
            return tr("loader.write", example=format_flow({main_key: node}))
        return tr("spelling.mapping-of", keys=join_names(list(fields), "or"))
    field = _model_fields_at(cls, loc[:-1])[str(loc[-1])]
    examples = [*(field.examples or ()), *_MAPPING_EXAMPLE.findall(field.description)]
    return tr("loader.example", example=examples[0]) if examples else tr("loader.mapping-advice")


def _list_advice(node: YamlNode, loc: KeyPath) -> str:
    """Return advice for a value that should have been a list."""
    if isinstance(node, YamlMapping) and loc[-1] in _LISTS_OF_MAPPINGS:
        return tr("loader.one-item-advice")
    if loc[-1] == "allow" and node in ("all", "any", "*"):
        return tr("loader.name-the-moves")
    if loc[-1] == "expect" and node in ("won", "lost"):
        return tr("loader.write", example=f"[outcome is {node}]")
    if isinstance(node, YamlScalar) and node and loc[-1] not in _LISTS_OF_MAPPINGS:
        items = [str(node)] if loc[-1] in _LISTS_OF_SENTENCES else node.replace(",", " ").split()
        return tr("loader.write", example=format_flow(items))
    return tr("loader.list-advice")


def raise_at_keys(findings: Iterable[tuple[KeyPath, Problem]], tree: YamlMapping, name: str) -> None:
    """Raise BadInput with each problem at its key in the file `name`, if there is any."""
    problems = []
    for path, problem in findings:
        named = replace(problem, thing=format_key_path(path))
        problems.append(locate_problem(node_at(tree, path).mark, named, name)[1])
    if problems:
        raise BadInput(*problems)
