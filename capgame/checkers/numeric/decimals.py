"""Exact arithmetic for sums of decimals, so that 0.1 + 0.2 equals 0.3.

Amounts are taken exactly as written. A system that adds floats may respond 0.30000000000000004, so a response that is
very close to a number with as many decimals as the amounts is rounded to it.

Complexity: O(n).
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from decimal import Decimal
from fractions import Fraction
from typing import Any

from capgame.checkers.budget import CheckBudget
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.verdict import CheckFunction, CheckResult
from capgame.values.sequential import READ_OPERATIONS

SUM_UPDATES = frozenset({"add", "deposit", "withdraw", "transfer"})
RELATIVE_TOLERANCE = Decimal("1e-9")


def with_decimal_arithmetic(check: CheckFunction) -> CheckFunction:
    """Wrap a check of sums so that it computes with Decimal if the history contains floats."""

    def judge(recorded: RecordedHistory, budget: CheckBudget) -> CheckResult:
        amounts = tuple(op.value for op in recorded.operations if op.f in SUM_UPDATES)
        decimal_places = max(
            map(_decimal_places, _floats_in((*amounts, recorded.initial, *recorded.parameters.values()))), default=0
        )
        if not amounts or not decimal_places:
            return check(recorded, budget)
        operations = [
            replace(
                op,
                value=_round_float_error(op.value, decimal_places) if op.f in READ_OPERATIONS else to_decimal(op.value),
            )
            for op in recorded.operations
        ]
        parameters = {name: to_decimal(value) for name, value in recorded.parameters.items()}
        converted = replace(
            recorded, operations=operations, initial=to_decimal(recorded.initial), parameters=parameters
        )
        result = check(converted, budget)
        return replace(
            result, anomalies=tuple(replace(anomaly, amount=_to_float(anomaly.amount)) for anomaly in result.anomalies)
        )

    return judge


def to_decimal(value: Any) -> Any:
    """Convert floats, as written, and fractions to Decimal, including inside tuples."""
    if type(value) is tuple:
        return tuple(map(to_decimal, value))
    if type(value) is Fraction:
        return Decimal(value.numerator) / value.denominator
    return Decimal(repr(value)) if type(value) is float else value


def _round_float_error(value: Any, decimal_places: int) -> Any:
    """Convert a response to Decimal, rounding away any floating-point error."""
    if type(value) is tuple:
        return tuple(_round_float_error(element, decimal_places) for element in value)
    if type(value) is not float:
        return to_decimal(value)
    exact, rounded = to_decimal(value), to_decimal(round(value, decimal_places))
    return rounded if abs(exact - rounded) <= RELATIVE_TOLERANCE * max(1, abs(exact)) else exact


def _to_float(amount: Any) -> Any:
    """Convert a Decimal to float, because JSON has no decimals."""
    return float(amount) if type(amount) is Decimal else amount


def _floats_in(values: tuple[Any, ...]) -> Iterator[float]:
    for value in values:
        if type(value) is tuple:
            yield from _floats_in(value)
        elif type(value) is float:
            yield value


def _decimal_places(number: float) -> int:
    """Return the number of decimals that a float was written with, at least 1."""
    exponent = Decimal(repr(number)).as_tuple().exponent
    return max(1, -exponent) if isinstance(exponent, int) else 1
