"""The replica logs panel shows where logs diverge, and never marks a committed entry as at risk."""

from __future__ import annotations

from dataclasses import replace

from capgame.i18n import tr
from capgame.render.shift.replica_logs import draw_replica_logs
from capgame.render.state import RenderState
from capgame.views.shift.view import NodeView

OLD = NodeView("n1", "a", "follower", False, 1, "t", 20, 5, forked=True, tail=(1,) * 20, committed=12)
NEW = NodeView("n2", "b", "leader", True, 2, "t", 18, 0, tail=(1,) * 15 + (2,) * 3, committed=15)


def drawn(*nodes: NodeView) -> list[str]:
    canvas = RenderState().canvas(40, 6)
    draw_replica_logs(canvas, 0, 0, 40, nodes)
    return [line.rstrip() for line in canvas.text().splitlines() if line.strip()]


def test_term_is_labelled_with_its_letter() -> None:
    """Beside "-1", a bare 1 could mean anything."""
    assert [row[:8] for row in drawn(OLD, replace(NEW, epoch_letter="e"))[1:3]] == ["n1   t1 ", "n2 ♛ e2 "]


def test_both_sides_of_a_fork_are_at_risk_until_one_is_committed() -> None:
    assert drawn(OLD, NEW)[-1].strip() == "▓ 3 " + tr("screens.or") + " ╳ 5 " + tr("screens.dropped")
    assert drawn(OLD, replace(NEW, committed=16))[-1].strip() == "╳ 5 " + tr("screens.dropped")


def test_committed_entries_are_safe_without_their_leader() -> None:
    """The old leader still thinks that it leads, and the node with the newer log follows nobody."""
    deluded = replace(OLD, leads=True, forked=False)
    orphan = replace(NEW, role="follower", leads=False, forked=True, committed=18)
    rows = drawn(deluded, orphan)
    assert ["╳" in row for row in rows[1:3]] == [True, False]
    assert rows[-1].strip() == "╳ 5 " + tr("screens.dropped")


def test_long_node_names_stay_distinguishable() -> None:
    rows = drawn(replace(OLD, name="us-lists"), replace(NEW, name="us-posts"))
    assert [row[:8] for row in rows[1:3]] == ["us-lists", "us-posts"]


def test_long_term_is_not_clipped_and_does_not_touch_the_log() -> None:
    assert [row[:11] for row in drawn(OLD, replace(NEW, epoch=100))[1:3]] == ["n1   t1   █", "n2 ♛ t100 █"]
