"""The shift offers a move only where it can have an effect."""

import pytest

import capgame
from capgame.sim.stepped import run_stepped
from capgame.views.copy_picture import Mark
from capgame.views.shift.builder import build_shift_view
from tests.support.shift_moments import run


def test_rebalance_is_usable_only_while_shares_remain():
    session = run("home-crowd", "escrow", "TEVO4", 5, "rebalance n1 n3 213")
    assert [verb.futile for verb in build_shift_view(session).verbs] == [False]
    assert Mark.SHARE in {part.mark for part in build_shift_view(session).copy_at("n3").parts}
    run_stepped(session.advance(30_500_000))
    seen = build_shift_view(session)
    assert [copy.values[0] for copy in seen.copies] == ["0 left"] * 3
    assert [verb.futile for verb in seen.verbs] == [True]
    assert not {Mark.SHARE, Mark.FREE} & {part.mark for copy in seen.copies for part in copy.parts}


@pytest.mark.parametrize(
    ("offer", "move", "usable"), [("quorum", "", False), ("quorum", "tune r 2", True), ("raft", "", True)]
)
def test_stale_reads_are_usable_only_where_a_lone_replica_would_refuse_to_read(offer, move, usable):
    verbs = build_shift_view(run("opening-bell", offer, "BEAR", 6, move)).verbs
    assert ("reads" in [verb.verb for verb in verbs if not verb.futile]) is usable


@pytest.mark.parametrize(("level", "routable"), [("man-overboard", ["ferry"]), ("overbooked", [])])
def test_customers_behind_a_wall_are_marked_if_they_can_be_routed(level, routable):
    with capgame.start(level, strategy="raft") as game:
        game.advance("13s")
        assert [name for name, group in game.observe().groups.items() if group.routable] == routable
