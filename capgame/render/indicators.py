"""Small elements that many screens share: percentages, proportional bars and stars."""

from __future__ import annotations

from capgame.i18n import tr
from capgame.strategies.cap import CapLabel


def format_percent(ppm: int) -> str:
    """Format parts per million as a percentage with one decimal, rounded down: 98.1%, 100%."""
    tenths = ppm // 1_000
    if ppm >= 1_000_000:
        return "100%"
    if tenths >= 0:
        return f"{tenths // 10}.{tenths % 10}%"
    return "0.0%"


def allocate_cells(counts: tuple[int, ...], width: int) -> list[int]:
    """Divide `width` cells in proportion to `counts`. A non-zero count gets at least one cell if there are enough."""
    total = sum(counts)
    if not total or width <= 0:
        return [0] * len(counts)
    exact = [count * width / total for count in counts]
    cells = [max(int(share), 1 if count else 0) for share, count in zip(exact, counts, strict=True)]
    while sum(cells) < width:
        cells[max(range(len(cells)), key=lambda index: exact[index] - cells[index])] += 1
    while sum(cells) > width:
        cells[max(range(len(cells)), key=lambda index: cells[index])] -= 1
    return cells


def cap_label_text(label: CapLabel, *, long: bool = False) -> str:
    return tr("chooser.neither") if long and label is CapLabel.NEITHER else tr(f"cards.label.{label.value}")
