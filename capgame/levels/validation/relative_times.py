"""Check fault-relative times such as `fault 1 + 20s`: the fault must exist, and the time must be within the shift.

The checks read the raw tree, so that their problems are reported even if other keys are invalid. A malformed time is
skipped, because its reader reports it.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from capgame.errors import BadInput, Problem
from capgame.i18n import tr
from capgame.levels.schema.declared_names import DeclaredNames
from capgame.levels.yaml.tree import FilePosition, YamlMapping, YamlNode, YamlScalar, YamlSequence
from capgame.sim.nemesis.variation import StartTime, TimeRange, parse_start_time
from capgame.values.units import format_duration, parse_duration

_MarkedTimeProblem = tuple[FilePosition, Problem]


def check_fault_relative_times(tree: YamlMapping, names: DeclaredNames) -> Iterator[_MarkedTimeProblem]:
    """Yield the problems of fault-relative times in `faults`, `pages` and `moves.refund-window`."""
    fault_starts: list[TimeRange | None] = []  # each fault's range of start times; None if it is invalid
    for index, fault in enumerate(_mapping_items(tree.get("faults"))):
        key_path = f"faults[{index}]"
        node = fault.get("at")
        when = _parse_time_or_none(node)
        problem = None
        if when is not None and when.after > index:
            problem = Problem(
                f"{key_path}.at", str(node), tr("loader.after-earlier-fault"), _fault_reference_advice(index)
            )
        at = None if problem else _resolve_start_range(when, fault_starts)
        fault_starts.append(at)
        if when is not None and when.after and at is not None:
            problem = _check_within_shift(f"{key_path}.at", node, at, names) or _check_warning_time(
                f"{key_path}.warn", fault.get("warn"), at
            )
        if problem and node is not None:
            yield node.mark, problem
    for index, page in enumerate(_mapping_items(tree.get("pages"))):
        yield from _check_page_time(f"pages[{index}].at", page.get("at"), fault_starts, names)
    moves = tree.get("moves")
    if isinstance(moves, YamlMapping) and isinstance(window := moves.get("refund-window"), YamlMapping):
        yield from _check_refund_window(window, fault_starts, names)


def _check_refund_window(
    window: YamlMapping, fault_starts: list[TimeRange | None], names: DeclaredNames
) -> Iterator[_MarkedTimeProblem]:
    path = "moves.refund-window"
    problems = [
        *_check_page_time(f"{path}.from", window.get("from"), fault_starts, names),
        *_check_page_time(f"{path}.until", window.get("until"), fault_starts, replace(names, duration_us=None)),
    ]
    yield from problems
    opens, closes = _parse_time_or_none(window.get("from")), _parse_time_or_none(window.get("until"))
    if problems or opens is None or closes is None:
        return
    move_together = opens.after == closes.after
    first, last = (when.span if move_together else _resolve_start_range(when, fault_starts) for when in (opens, closes))
    if first and last and first.high > last.low:
        expected = tr("loader.not-before-from", start=str(window["from"]))
        yield window.mark, Problem(path, f"until: {window['until']}", expected)


def _check_page_time(
    key_path: str, node: YamlNode | None, fault_starts: list[TimeRange | None], names: DeclaredNames
) -> Iterator[_MarkedTimeProblem]:
    when = _parse_time_or_none(node)
    if node is None or when is None or not when.after:
        return
    if when.after > len(fault_starts):
        yield (
            node.mark,
            Problem(key_path, str(node), tr("loader.after-a-fault"), _fault_reference_advice(len(fault_starts))),
        )
    elif (at := _resolve_start_range(when, fault_starts)) and (
        problem := _check_within_shift(key_path, node, at, names)
    ):
        yield node.mark, problem


def _mapping_items(node: YamlNode | None) -> list[YamlMapping]:
    """Return a list's items, with an empty mapping in place of each item that is not a mapping."""
    if not isinstance(node, YamlSequence):
        return []
    return [item if isinstance(item, YamlMapping) else YamlMapping() for item in node]


def _parse_time_or_none(node: YamlNode | None) -> StartTime | None:
    try:
        return parse_start_time(str(node)) if isinstance(node, YamlScalar) else None
    except BadInput:
        return None


def _resolve_start_range(when: StartTime | None, fault_starts: list[TimeRange | None]) -> TimeRange | None:
    """Return the range of absolute start times, or None if the time or the fault that it refers to is invalid."""
    if when is None:
        return None
    base = fault_starts[when.after - 1] if when.after else TimeRange(0, 0)
    return TimeRange(base.low + when.span.low, base.high + when.span.high) if base is not None else None


def _check_within_shift(key_path: str, node: YamlNode | None, at: TimeRange, names: DeclaredNames) -> Problem | None:
    if names.duration_us is None or at.high < names.duration_us:
        return None
    latest = tr("loader.some-nights", at=format_duration(at.high))
    return Problem(
        key_path,
        str(node),
        tr("loader.within-shift-of", duration=format_duration(names.duration_us)),
        tr("loader.start-earlier-than", latest=latest),
    )


def _check_warning_time(key_path: str, node: YamlNode | None, at: TimeRange) -> Problem | None:
    """Return a problem if the warning could come before the shift starts."""
    try:
        warn_us = parse_duration(str(node)) if isinstance(node, YamlScalar) else 0
    except BadInput:
        return None
    return (
        Problem(key_path, str(node), tr("loader.within-shift"), tr("loader.warn-advice")) if warn_us > at.low else None
    )


def _fault_reference_advice(fault_count: int) -> str:
    return tr("loader.faults-to-count", count=fault_count) if fault_count else tr("loader.give-time")
