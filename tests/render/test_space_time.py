"""The space-time diagram of the messages before a moment."""

from __future__ import annotations

import re
from contextlib import closing

import pytest

from capgame.analyses.reruns.keeper import ReplayKeeper
from capgame.game.config import configure_run
from capgame.levels.catalogue import find_level
from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.render.canvas import Rect
from capgame.render.charts.space_time import SpaceTimeDiagram
from capgame.render.glyphs import RenderMode
from capgame.render.state import RenderState
from capgame.sim.moves import parse_move
from capgame.views.playback.space_time import SpaceTimeView, space_time_query
from capgame.views.sequence.view import MessageLog, MessageRow, RowKind

S = 1_000_000
CUT_OFF = """
capgame: 1
id: cut-off
cluster: {{regions: {{us: {{nodes: n1 n2 n3, clients: 10/s}}}}, monitor: {{detect: 3s}}, fog: {fog}}}
strategies: {{raft: {{leader: n1}}}}
workload: {{kind: register}}
duration: 5s
faults: [{{at: 1s, cut: n3 | n1 n2{unseen}}}]
score: {{uptime: 50%}}
"""


def two_rooms(at: int, *, explains: bool = True, key: str = "") -> SpaceTimeView:
    """Return the view of Two Rooms with a primary in each room."""
    with closing(ReplayKeeper(configure_run(find_level("two-rooms"), offer="pb-async"))) as keeper:
        moves = ((19 * S, parse_move("promote n2")),)
        return keeper.query_past(moves, at, space_time_query(0, moves, explains=explains, key=key))


def recent_rows(level: Level) -> tuple[MessageRow, ...]:
    with closing(ReplayKeeper(configure_run(level))) as keeper:
        return keeper.query_past((), 2 * S, space_time_query(0, ())).log.rows


def drawn(log: MessageLog, width: int = 78, ink: RenderMode = RenderMode.FULL) -> list[str]:
    diagram = SpaceTimeDiagram(log, width)
    canvas = RenderState(mode=ink).canvas(width, diagram.height + 1)
    diagram.draw(canvas, Rect(0, 0, width, canvas.height), 0)
    return [line.rstrip() for line in canvas.text().splitlines()]


def test_each_message_is_an_arrow_with_its_name_and_fields() -> None:
    rows = (
        MessageRow(100_000, "Write(key='k0')", source="us1", targets=("n2",), label="A"),
        MessageRow(105_000, "Store() -> Stored()", source="n2", targets=("n2",), label="A"),
        MessageRow(106_000, "n2 is cut off.", RowKind.FAULT),
        MessageRow(106_000, "Store()", RowKind.LOST, "n2", ("n1", "n3"), "A", ("lost",)),
    )
    assert drawn(MessageLog(("us1", "n1", "n2", "n3"), rows)) == [
        "          us1 n1  n2  n3",
        "0.100   A ●───────▸   │   Write(key='k0')",
        "0.105   A │   │   ○   │   Store() -> Stored()",
        "0.106     n2 is cut off.",
        "0.106   A │   ✕───●───✕   Store() [lost]",
    ]


def test_a_long_message_is_wrapped_and_not_cut() -> None:
    text = "Append(" + ", ".join(f"field{number}={number}" for number in range(20)) + ")"
    lines = drawn(MessageLog(("n1", "n2"), (MessageRow(0, text, source="n1", targets=("n2",)),)))
    assert " ".join(line[18:] for line in lines[1:]) == text


def test_a_message_names_its_nodes_if_their_columns_are_too_narrow_for_that() -> None:
    nodes = tuple(f"amsterdam-west-{number}" for number in range(1, 13))
    names, row = drawn(MessageLog(nodes, (MessageRow(0, "Ping()", source=nodes[0], targets=nodes[-1:]),)), 140)
    assert [re.search(r"\d+$", name)[0] for name in names.split()] == [str(number) for number in range(1, 13)]
    assert row.endswith("amsterdam-west-1 → amsterdam-west-12: Ping()")


def test_wrong_answer_is_shown_with_only_the_messages_of_its_proof() -> None:
    log = two_rooms(24 * S).log
    messages = [row for row in log.rows if row.source]
    assert [letter for letter, _ in log.legend] == sorted({row.label for row in messages})
    assert len(messages) < 20
    assert log.rows[-1].kind is RowKind.WRONG
    assert {RowKind.FAULT, RowKind.LOST} <= {row.kind for row in log.rows}
    in_ascii = "".join(drawn(log, ink=RenderMode.ASCII))
    assert in_ascii.isascii()
    assert "?" not in in_ascii  # every glyph has a twin


@pytest.mark.slow
def test_key_filter_keeps_only_the_requests_for_that_key() -> None:
    whole = two_rooms(24 * S, explains=False)
    key = whole.keys[1]  # the latest; the wrong answer's is first
    filtered = two_rooms(24 * S, explains=False, key=key)
    requests = [
        [row for row in view.log.rows if row.text.startswith(("read ", "write "))] for view in (whole, filtered)
    ]
    assert requests[1] == [row for row in requests[0] if row.text.split()[1].partition("=")[0] == key]
    assert 0 < len(requests[1]) < len(requests[0])


def test_undiscovered_fault_and_its_lost_messages_are_hidden() -> None:
    seen, unseen = (recent_rows(load_text(CUT_OFF.format(fog="off", unseen=key))) for key in ("", ", unseen: 3s"))
    assert {RowKind.FAULT, RowKind.LOST} <= {row.kind for row in seen}
    assert {row.kind for row in unseen} == {RowKind.MESSAGE}
    assert not [row for row in unseen if row.source == "n1" and "n3" in row.targets]


def test_fog_leaves_only_what_the_clients_send_and_receive() -> None:
    rows = recent_rows(load_text(CUT_OFF.format(fog="on", unseen="")))
    assert rows
    assert all("us" in (row.source, *row.targets) for row in rows)
