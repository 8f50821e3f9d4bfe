"""Reads the values that a sweep gives a knob: a list, a range or `all`."""

from __future__ import annotations

from collections.abc import Sequence

from capgame.errors import BadInput, Problem
from capgame.i18n import tr
from capgame.levels.placement import PlacementKnob, RegionKnob
from capgame.strategies.knob import MAX_SINGLE_STEPS, Choice, Count, Knob, NodeName, Switch

ALL = "all"
RANGE_SEPARATOR = ".."


def expand_knob_values(knob: Knob, text: str, nodes: Sequence[str]) -> list[str]:
    """Return the values that `2..5`, `100ms..1s`, `local,lease` or `all` stands for. Raises BadInput."""
    if text == ALL:
        return _all_values(knob, nodes)
    if RANGE_SEPARATOR in text:
        return _values_in_range(knob, text, nodes)
    return [knob.show(knob.parse(part)) for part in text.split(",")]


def _all_values(knob: Knob, nodes: Sequence[str]) -> list[str]:
    """Return every value of the knob, unless one of them is called `all`."""
    if _steps_are_all_values(knob):
        values = knob.steps(nodes)
        return [ALL] if ALL in values else list(values)
    try:
        return [knob.show(knob.parse(ALL))]  # a user's own kind of knob may accept the word
    except BadInput:
        raise BadInput(Problem(knob.name, ALL, knob.takes, tr("sweep.too-many-values"))) from None


def _steps_are_all_values(knob: Knob) -> bool:
    if isinstance(knob, Count):
        return knob.high - knob.low <= MAX_SINGLE_STEPS
    return isinstance(knob, Choice | Switch | NodeName | PlacementKnob | RegionKnob)


def _values_in_range(knob: Knob, text: str, nodes: Sequence[str]) -> list[str]:
    low, _, high = text.partition(RANGE_SEPARATOR)
    ends = [knob.parse(low), knob.parse(high)]
    first, last = ends
    if (
        isinstance(knob, Count)
        and isinstance(first, int)
        and isinstance(last, int)
        and 0 <= last - first <= MAX_SINGLE_STEPS
    ):
        return [str(number) for number in range(first, last + 1)]
    steps = [knob.parse(step) for step in knob.steps(nodes)]
    if all(isinstance(value, int) for value in ends):
        steps = sorted({value for value in [*steps, *ends] if isinstance(value, int)})
    if first not in steps or last not in steps or steps.index(first) > steps.index(last):
        raise BadInput(Problem(knob.name, text, tr("console.a-range"), knob.takes))
    return [knob.show(value) for value in steps[steps.index(first) : steps.index(last) + 1]]
