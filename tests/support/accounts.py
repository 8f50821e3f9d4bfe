"""Made-up items, for tests of how an account is shown."""

from __future__ import annotations

from dataclasses import replace
from decimal import Decimal
from typing import Any

from capgame.analyses.account.items import Basis, Item, Meter
from capgame.analyses.account.reasons import Explanation, Refusal
from capgame.checkers.anomaly import Anomaly
from capgame.game.results.schema import RunResult


def failed_item(count: int, error: str = "", **changed: Any) -> Item:
    """Return an item of failed requests whose cause was not measured."""
    operations = tuple(range(1, count + 1))
    item = Item(
        product="",
        meter=Meter.UPTIME,
        kind=None,
        operations=operations,
        cost=Decimal(count),
        share=0.5,
        regions=("eu",),
        first_us=12_000_000,
        median_us=20_000_000,
        last_us=41_000_000,
        basis=Basis.UNKNOWN,
        explanation=Explanation(Refusal(error), operations, is_partial=False) if error else None,
    )
    return replace(item, **changed)


def wrong_item(result: RunResult, kind: str, **changed: Any) -> Item:
    """Return an item with a result's wrong answers of one kind."""
    charges = [charge for charge in result.anomalies if charge.kind == kind]
    return failed_item(
        len(charges),
        meter=Meter.CORRECTNESS,
        kind=charges[0].kind,
        cost=Decimal(sum(charge.price for charge in charges)),
        first_us=charges[0].at_us,
        median_us=charges[len(charges) // 2].at_us,
        last_us=charges[-1].at_us,
        anomalies=tuple(
            Anomaly(charge.kind, charge.at_us, "", charge.operations, charge.nodes, charge.sentence)
            for charge in charges
        ),
        **changed,
    )
