"""The counts under a picture. They are sums of its parts, so the two can't disagree."""

from __future__ import annotations

from collections.abc import Iterable

from capgame.i18n import tr
from capgame.views.copy_picture import Count, Mark, Part
from capgame.views.wording.values import currency_sign

COUNTED_MARKS = (
    Mark.OVER, Mark.LOST, Mark.RETURNED, Mark.LEAKED, Mark.DIVERGED, Mark.WAITING, Mark.MISSING, Mark.AHEAD,
    Mark.REPLAYED, Mark.REFUNDED,
)  # fmt: skip


def count_parts(parts: Iterable[Part], *, money: bool = False) -> tuple[Count, ...]:
    totals: dict[Mark, int] = {}
    for part in parts:
        totals[part.mark] = totals.get(part.mark, 0) + part.size
        if part.is_over:
            totals[Mark.OVER] = totals.get(Mark.OVER, 0) + part.size
    return tuple(make_count(mark, totals[mark], money=money) for mark in COUNTED_MARKS if totals.get(mark))


def make_count(mark: Mark, number: int, *, money: bool = False) -> Count:
    figure = format_amount(number, money=money)
    name = "overdrawn" if money and mark is Mark.OVER else mark
    return Count(mark, number, figure, tr(f"copies.count-{name}", figure=figure))


def format_amount(amount: int, *, money: bool) -> str:
    if not money:
        return f"{amount:,}"
    sign = "-" if amount < 0 else ""
    return f"{sign}{currency_sign('bank')}{abs(amount):,}"
