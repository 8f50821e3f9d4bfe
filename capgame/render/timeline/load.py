"""The lane of a quantity that changes in steps, such as a region's load: `14/s▇▇▇▇▇▇1/s▁▁▁▁▁2–14/s░░░░░`."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence

from capgame.levels.sections.forecast import CrowdStep
from capgame.render.canvas import Canvas
from capgame.render.text import text_width
from capgame.render.timeline.axis import TimeAxis
from capgame.values.units import format_rate

_BLOCKS = "▁▂▃▄▅▆▇"  # without the full block, so that neighbouring lanes don't merge


def format_rates(least: int, most: int) -> str:
    """Format a range of request rates: `20/s`, `0.3–15/s`."""
    return format_rate(most) if least == most else f"{format_rate(least).removesuffix('/s')}–{format_rate(most)}"


def peak_of(lanes: Iterable[tuple[str, Sequence[CrowdStep]]]) -> int:
    return max((step.most for _, steps in lanes for step in steps), default=0)


def varies(step: CrowdStep, peak: int) -> bool:
    """Return whether nights differ by more than a bar can show."""
    return (step.most - step.least) * len(_BLOCKS) > peak


def steps_until(duration: int, changes: Sequence[tuple[int, int, int]]) -> tuple[CrowdStep, ...]:
    """Convert (time, least, most) to steps that each last until the next."""
    ends = (*(at for at, _, _ in changes[1:]), duration)
    return tuple(CrowdStep(at, end, least, most) for (at, least, most), end in zip(changes, ends, strict=False))


def draw_load_lane(
    canvas: Canvas, y: int, axis: TimeAxis, steps: Sequence[CrowdStep], peak: int,
    *, within: range | None = None, describe: Callable[[int, int], str] = format_rates,
) -> None:  # fmt: skip
    """Draw the steps, or their part `within` some columns. `░` marks one that depends on the night."""
    left, right = (axis.left, axis.right) if within is None else (within.start, within.stop)
    for step in steps:
        x = max(left, axis.column(step.begins))
        if (width := min(right, axis.column(step.ends)) - x) > 0:
            glyph = "░" if varies(step, peak) else _BLOCKS[max(0, step.most) * (len(_BLOCKS) - 1) // max(1, peak)]
            canvas.put(x, y, glyph * width, canvas.palette.dim)
            if text_width(label := describe(step.least, step.most)) < width:
                canvas.put(x, y, label, canvas.palette.text)
