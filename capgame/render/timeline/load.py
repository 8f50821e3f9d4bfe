"""The lane of a quantity that changes in steps, such as a region's load: `14/s▅▅▅▅▅▅1/s▁▁▁▁▁2–14/s░░░░░`."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence, Set

from capgame.levels.sections.forecast import CrowdStep
from capgame.render.canvas import Canvas
from capgame.render.text import text_width
from capgame.render.timeline.axis import TimeAxis
from capgame.values.units import format_rate

_BLOCKS = "▁▂▃▄▅"  # without the highest, so that a fault's band shows above them
_NOTABLE_PARTS = 7  # rates that differ by less than one such part of the peak count as the same


def format_rates(least: int, most: int) -> str:
    """Format a range of request rates: `20/s`, `0.3–15/s`."""
    return format_rate(most) if least == most else f"{format_rate(least).removesuffix('/s')}–{format_rate(most)}"


def peak_of(lanes: Iterable[tuple[str, Sequence[CrowdStep]]]) -> int:
    return max((step.most for _, steps in lanes for step in steps), default=0)


def varies(step: CrowdStep, peak: int) -> bool:
    """Return whether nights differ enough to matter."""
    return (step.most - step.least) * _NOTABLE_PARTS > peak


def steps_until(duration: int, changes: Sequence[tuple[int, int, int]]) -> tuple[CrowdStep, ...]:
    """Convert (time, least, most) to steps that each last until the next."""
    ends = (*(at for at, _, _ in changes[1:]), duration)
    return tuple(CrowdStep(at, end, least, most) for (at, least, most), end in zip(changes, ends, strict=False))


def draw_load_lane(
    canvas: Canvas, y: int, axis: TimeAxis, steps: Sequence[CrowdStep], peak: int,
    *, within: range | None = None, describe: Callable[[int, int], str] = format_rates, avoid: Set[int] = frozenset(),
) -> None:  # fmt: skip
    """Draw the steps, or their part `within` some columns. `░` marks one that depends on the night.

    The columns in `avoid` are left as they are.
    """
    left, right = (axis.left, axis.right) if within is None else (within.start, within.stop)
    taken = set(avoid)
    for step in steps:
        columns = range(max(left, axis.column(step.begins)), min(right, axis.column(step.ends)))
        glyph = "░" if varies(step, peak) else _BLOCKS[max(0, step.most) * (len(_BLOCKS) - 1) // max(1, peak)]
        stretches = _free_stretches(columns, avoid)
        for stretch in stretches:
            canvas.put(stretch.start, y, glyph * len(stretch), canvas.palette.dim)
        if label := _place_label(describe(step.least, step.most), stretches, taken):
            x, text = label
            taken.add(canvas.put(x, y, text, canvas.palette.data) - 1)


def _place_label(label: str, stretches: Sequence[range], taken: Set[int]) -> tuple[int, str] | None:
    """Return the column and text for the first stretch that has room."""
    for stretch in stretches:
        text = f" {label}" if stretch.start - 1 in taken else label
        if text_width(text) < len(stretch):
            return stretch.start, text
    return None


def _free_stretches(columns: range, avoid: Set[int]) -> list[range]:
    stretches = []
    start = columns.start
    for stop in (*sorted(x for x in avoid if x in columns), columns.stop):
        if start < stop:
            stretches.append(range(start, stop))
        start = stop + 1
    return stretches
