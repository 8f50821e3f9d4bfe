"""The space-time diagram of messages between nodes."""

from __future__ import annotations

import re
from contextlib import closing

from capgame.game.config import configure_run
from capgame.levels.catalogue import find_level
from capgame.moves import parse_move
from capgame.render.canvas import Rect
from capgame.render.charts.space_time import draw_space_time
from capgame.render.glyphs import RenderMode
from capgame.render.state import RenderState
from capgame.rewind.keeper import ReplayKeeper
from capgame.rewind.space_time import SpaceTimeView, space_time_job

S = 1_000_000


def seen(at: int, key: str = "") -> SpaceTimeView:
    """Return the diagram of Two Rooms with a primary in each room."""
    with closing(ReplayKeeper(configure_run(find_level("two-rooms"), offer="pb-async"))) as keeper:
        moves = ((19 * S, parse_move("promote n2")),)
        return keeper.query_past(moves, at - S, space_time_job(0, moves, at, key))


def drawn(view: SpaceTimeView, ink: RenderMode) -> str:
    look, size = RenderState(mode=ink), Rect(0, 0, 118, 38)
    canvas = look.canvas(size.width, size.height)
    draw_space_time(canvas, size, view, look, 20_000)
    return canvas.text()


def test_anomaly_is_shown_with_its_proof_and_the_lost_messages() -> None:
    view = seen(24 * S)
    text, in_ascii = (drawn(view, ink) for ink in (RenderMode.FULL, RenderMode.ASCII))
    assert in_ascii.isascii()
    assert "?" not in in_ascii  # every glyph has a twin
    assert view.wrong
    assert len(view.proof) > 1
    assert all(words in text for words in view.proof)
    assert any(message.lost for message in view.messages)
    assert re.search("✕ +┊ +✕", text)  # on both sides of the customers who stand between
    assert any(call.highlighted for call in view.calls)
    assert f" {view.proof_start_us // S}.{view.proof_start_us % S // 1000:03} " in view.proof[0]
    assert [column for column in view.columns if column in text.splitlines()[2]] == list(view.columns)


def test_key_filter_keeps_only_the_messages_and_calls_of_that_key() -> None:
    whole = seen(24 * S)
    key = whole.keys[1]  # the latest; the wrong answer's is first
    of_it = seen(24 * S, key)
    assert 0 < len(of_it.messages) < len(whole.messages)
    assert of_it.calls == tuple(call for call in whole.calls if call.text.endswith(f" {key}"))
    assert of_it.keys == whole.keys
