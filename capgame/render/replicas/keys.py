"""The keys in the table of replicas, for a store without a log.

    x ≠                             y
    siblings 2 [n1:2] | 3 [n3:1]    5 @7.002 s
    2 written by n1 [n1:2]          5 @7.002 s, hint for n3: 5

`≠` marks a key on which the replicas differ. Equal copies of such a key have the same tint.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence

from capgame.i18n import tr
from capgame.render.canvas import Canvas, Rect
from capgame.render.replicas.logs import term_colours
from capgame.render.replicas.rows import TableRow
from capgame.render.text import clip, first_that_fits, pad, text_width
from capgame.views.store_picture import StorePicture

_MIN_COLUMN_WIDTH = 19  # holds `1234 @123.456 s` with its margins
_MARGINS = 3  # a space on each side of the text, and the gap to the next column


def draw_key_columns(canvas: Canvas, area: Rect, rows: Sequence[TableRow], stores: Collection[StorePicture]) -> int:
    """Draw the most important keys that fit, with their names in the first row of `area`. Return the next column.

    A copy is compared with those in all `stores`, of which `rows` may be only one half.
    """
    all_keys = list(rows[0].store.cells)
    keys = all_keys[: max(1, area.width // _MIN_COLUMN_WIDTH)]
    share = area.width // len(keys)
    x = area.x
    for key in sorted(keys):  # so that a request doesn't reorder the columns
        variants = list(dict.fromkeys(store.cells[key].texts[0] for store in stores if store.cells[key].texts))
        x = _draw_key_column(canvas, Rect(x, area.y, share, area.height), key, rows, variants)
    if len(keys) < len(all_keys):
        canvas.put(x + 1, area.y, tr("stores.more-keys"), canvas.palette.muted)
    return x


def _draw_key_column(canvas: Canvas, area: Rect, key: str, rows: Sequence[TableRow], variants: Sequence[str]) -> int:
    palette = canvas.palette
    room = area.width - _MARGINS
    cells = [(row, row.store.cells[key]) for row in rows if row.store.cells[key].texts]
    texts = [first_that_fits(room, *cell.texts) or clip(cell.texts[-1], room) for _, cell in cells]
    heading = clip(key, room - 2) + (" ≠" if len(variants) > 1 else "")
    width = max(text_width(heading), *map(text_width, texts), min(room, _MIN_COLUMN_WIDTH - _MARGINS))
    canvas.put(area.x + 1, area.y, heading, palette.text, bold=True)
    for (row, cell), text in zip(cells, texts, strict=True):
        _, tint = term_colours(palette, variants.index(cell.texts[0]))
        colour = palette.unanswered if cell.is_unsettled else palette.text
        canvas.put(area.x, row.y, f" {pad(text, width)} ", colour, tint, bold=True)
        if canvas.mode.coloured and row.is_tall:
            canvas.put(area.x, row.y + 1, "▀" * (width + 2), tint)
    return area.x + width + _MARGINS
