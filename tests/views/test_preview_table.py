"""The instant preview of each kind of move, before and during a partition with a crash, as one golden table."""

from pathlib import Path

import pytest

from capgame.views.preview.dispatch import preview_move
from tests.support.every_verb import level, run_until
from tests.support.golden import check_golden_with_messages
from tests.support.previews import as_move, instant_preview, known_state
from tests.support.quotes import QuotableText, quote

S = 1_000_000
FAULTS = "at: 1s, cut: n1 n2 n3 | n4 n5", "at: 1s, crash: n5"
MOVES = {
    ("raft", "register"): "route eu n1, route us n4, route eu home, shed eu 50, drain n4, undrain n4, reads n4 stale, "
    "transfer n2, transfer n4, reconfigure n1, reconfigure n1 n2 n4, force n4, restart n1, restart n5, replace n5, "
    "clock n2, tune pre-vote off",
    ("primary-backup", "register"): "promote n1, promote n2, promote n4, promote n5, fence n1, unfence n1, freeze n1, "
    "thaw n1, repair n4, reconcile all replay, reads n4 strong",
    ("quorum", "register"): "repair n4, repair n1, reconcile all lww, reads n4 stale, freeze n4",
    ("chain", "register"): "reconfigure n1 n2 n3, force n4",
    ("escrow", "tickets"): "rebalance n1, rebalance n1 n1, rebalance n1 n4, rebalance n1 n2 5, rebalance n1 n2 999",
}
FLAGS = "looks_good", "harmful", "unreachable", "unsure", "is_noop"


def preview_rows(strategy, workload, at_us):
    known = known_state(run_until(level(strategy, workload, faults=FAULTS), at_us))
    yield f"---- {strategy} at {at_us / S} s"
    for move in MOVES[strategy, workload].split(", "):
        preview = preview_move(known, as_move(move))
        yield " ".join([move, f"[{preview.text}]", *(flag for flag in FLAGS if getattr(preview, flag))])
        yield f"    {preview.sentence}"


@pytest.mark.slow
def test_previews_match_the_table():
    check_golden_with_messages(
        Path(__file__).parents[1] / "golden" / "previews.txt",
        lambda: "\n".join(row for pair in MOVES for at_us in (S // 2, 3 * S) for row in preview_rows(*pair, at_us)),
    )


@pytest.mark.sampled
@pytest.mark.parametrize(("members", "quorum"), [(2, 2), (3, 2), (4, 3)])
def test_the_preview_of_new_members_gives_their_majority(members, quorum):
    move = "reconfigure " + " ".join(f"n{index + 1}" for index in range(members))
    preview = instant_preview(run_until(level("raft"), S // 2), move)
    assert quote("preview.quorum", quorum=quorum, members=members) in QuotableText(preview.sentence)
