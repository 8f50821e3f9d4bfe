"""The chart that draws a checked history's sessions as columns."""

from __future__ import annotations

import io

from capgame.checkers.explanation.history_cursor import HistoryCursor
from capgame.checkers.history.read import read_history
from capgame.render.canvas import Rect
from capgame.render.charts.sessions import draw_sessions
from capgame.render.state import RenderState

HISTORY = """
{"process": 1, "type": "invoke", "f": "write", "key": "x", "value": 5}
{"process": 1, "type": "ok", "f": "write", "key": "x", "value": 5}
{"process": 2, "type": "invoke", "f": "read", "key": "x", "value": null}
{"process": 2, "type": "ok", "f": "read", "key": "x", "value": 0}
"""


def test_anomalous_ok_response_is_marked_as_wrong() -> None:
    reel = HistoryCursor(read_history(io.BytesIO(HISTORY.strip().encode()), "it.jsonl"))
    marks = []
    for wrong in ((), (2,)):
        canvas = RenderState().canvas(60, 8)
        draw_sessions(canvas, Rect(0, 0, 60, 8), reel.rows(7, 1), (), wrong)
        marks.append([mark for mark in "✓≠" for _ in range(canvas.text().count(mark))])
    assert marks == [["✓", "✓"], ["✓", "≠"]]
